// The grid in which commodity codes, declaration elements and statutory units are entered for all products at once.

import { useMemo, useState } from "react";
import type { CebUnit, Quantity, UserError } from "../../../api/generated";
import { Hint, SecondaryButton } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { splitBlock } from "../../../shared/grid/block";
import { Grid, type GridColumn, type GridRow } from "../../../shared/grid/Grid";
import { forEditing, isDecimal, type Typed } from "./input";

const UNIT_LIST = "statutory-units";
const WIDTHS: Partial<Record<string, number>> = { code: 120, name: 170, description: 170, taric: 120 };
/** The cells that goods under one HS code often have in common. */
const COMMON_CELLS = ["code", "elements", "first-unit", "second-unit"];
const NO_CELLS: GridRow = {};

type Goods = Typed["goods"];

interface Product {
  product: string;
  number: string;
  quantity?: Quantity;
  cells: GridRow;
}

interface GoodsProps {
  draft: { columns: string[]; labels?: Record<string, string>; rows: Product[]; units: CebUnit[] };
  goods: Goods;
  problems: UserError[];
  set(goods: Goods): void;
}

/** Builds a product's row, and the same object again while nothing is typed into it. */
function rowCache(row: Product, quantity: string): (typed: GridRow) => GridRow {
  const cells = Object.entries(row.cells).map(([cell, text]) => [cell, forEditing(cell, text)]);
  const known: GridRow = { ...Object.fromEntries(cells), number: row.number, quantity };
  let last: [GridRow, GridRow] = [NO_CELLS, known];
  return (typed) => {
    if (last[0] !== typed) last = [typed, { ...known, ...typed }];
    return last[1];
  };
}

/** Another product's declaration elements, with this one's article number where they state theirs as the model. */
function elementsFor(row: GridRow, source: GridRow): string {
  const own = (element: string) =>
    source.number && element.endsWith(source.number) ? element.slice(0, -source.number.length) + row.number : element;
  // The first two elements are codes, which may equal a short article number.
  return (source.elements ?? "")
    .split("|")
    .map((element) => (/^\d$/.test(element) ? element : own(element)))
    .join("|");
}

/** Completes each row from the last complete one above it that has the same HS code. */
function fillDown(rows: GridRow[]): GridRow[] {
  const complete = new Map<string, GridRow>();
  const code = (row: GridRow) => row.code?.replace(/\D/g, "") ?? "";
  return rows.map((row) => {
    const hs = code(row).slice(0, 6);
    const above = complete.get(hs);
    const lacks = (cell: string) => (cell === "code" ? code(row).length < 10 : !row[cell]);
    const isSame = above && (lacks("code") || code(above) === code(row));
    const source: GridRow = isSame ? { ...above, elements: elementsFor(row, above) } : NO_CELLS;
    const copied = COMMON_CELLS.filter((cell) => isSame && lacks(cell)).map((cell) => [cell, source[cell] ?? ""]);
    if (hs && !lacks("code") && !lacks("elements")) complete.set(hs, row);
    return copied.length ? { ...row, ...Object.fromEntries(copied) } : row;
  });
}

/** The rows after pasting a block that begins with article numbers, in any order; null for another block. */
function pasteByNumber(rows: GridRow[], text: string, keys: string[]): GridRow[] | null {
  const pasted = new Map(splitBlock(text).map(([number = "", ...cells]) => [number.toLowerCase(), cells]));
  const cellsOf = (row: GridRow) => pasted.get(row.number?.toLowerCase() ?? "");
  if (!rows.some(cellsOf)) return null;
  return rows.map((row) => {
    const cells = cellsOf(row)?.slice(0, keys.length);
    // An empty cell in a list of all articles leaves what is known.
    return cells ? { ...row, ...Object.fromEntries(cells.flatMap((cell, n) => (cell ? [[keys[n], cell]] : []))) } : row;
  });
}

function useColumns({ columns: cells, labels, rows }: GoodsProps["draft"]): GridColumn[] {
  const hasQuantities = rows.some((row) => row.quantity);
  const { t } = useLocale();
  return useMemo(
    () => [
      { key: "number", label: t("declaration.article"), width: 110, show: (row) => row.number },
      ...(hasQuantities
        ? [
            {
              key: "quantity",
              label: t("fields.quantity"),
              width: 90,
              numeric: true,
              show: (row: GridRow) => row.quantity,
            },
          ]
        : []),
      ...cells.map((key) => ({
        key,
        label: labels?.[key] ?? t(`declaration.cells.${key}`),
        width: key === "elements" ? undefined : (WIDTHS[key] ?? 96),
        numeric: isDecimal(key),
        list: key.endsWith("-unit") ? UNIT_LIST : undefined,
      })),
    ],
    [cells, labels, hasQuantities, t],
  );
}

export function GoodsGrid({ draft, goods, problems, set }: GoodsProps) {
  const { t, f } = useLocale();
  const [notice, setNotice] = useState("");
  const columns = useColumns(draft);
  const builders = useMemo(
    () => draft.rows.map((row) => rowCache(row, row.quantity ? f.quantity(row.quantity) : "")),
    [draft.rows, f],
  );
  const rows = draft.rows.map(({ product }, n) => builders[n]?.(goods[product] ?? NO_CELLS) ?? NO_CELLS);
  const change = (next: GridRow[]) => {
    const changed = draft.rows.flatMap(({ product }, n) => {
      const cells = Object.entries(next[n] ?? {}).filter(([cell, text]) => text !== rows[n]?.[cell]);
      return cells.length ? [[product, { ...goods[product], ...Object.fromEntries(cells) }]] : [];
    });
    set({ ...goods, ...Object.fromEntries(changed) });
  };
  const paste = (text: string) => {
    const next = pasteByNumber(rows, text, draft.columns);
    const matched = next?.filter((row, n) => row !== rows[n]).length;
    setNotice(next ? t("declaration.matched", { matched, all: rows.length }) : "");
    if (next) change(next);
    return next !== null;
  };
  const copyDown = () => {
    change(fillDown(rows));
    setNotice(t("declaration.filled-down"));
  };
  return (
    <>
      <Grid
        path="goods"
        label={t("declaration.goods")}
        fixed
        {...{ columns, rows, problems }}
        onChange={change}
        onPaste={paste}
      />
      <datalist id={UNIT_LIST}>
        {draft.units.map(({ code, name }) => (
          <option key={code} value={name.zh} label={`${code} ${f.local(name)}`} />
        ))}
      </datalist>
      <Hint>{t("declaration.goods-why")}</Hint>
      <div className="sr-line sr-export-tools">
        {rows.length > 1 && (
          <SecondaryButton onClick={copyDown} data-testid="fill-down">
            {t("declaration.fill-down")}
          </SecondaryButton>
        )}
        <span role="status" className="sr-soft">
          {notice}
        </span>
      </div>
    </>
  );
}
