// The grid of lines of enquiries, quotations, orders, changes and price lists. It takes a pasted block or a file.

import { FileButton } from "@mantine/core";
import { useCallback, useId, useMemo, useState } from "react";
import { asUserError } from "../../../../api/errors";
import type { CatalogProduct, LinesSource, PastedLines, UserError } from "../../../../api/generated";
import { useCall } from "../../../../api/hooks";
import { call } from "../../../../api/host";
import { ButtonRow, Hint, SecondaryButton, Section } from "../../../../components/Blocks";
import { base64Of } from "../../../../components/FileDrop";
import { useLocale } from "../../../../shared/format/format";
import { minorDigits } from "../../../../shared/format/money";
import { Grid, type GridColumn, type GridRow } from "../../../../shared/grid/Grid";
import { FieldError } from "../../../../shared/inputs/controls";
import { SELLING_UNITS } from "../sellingUnits";
import { sellingKind, stockUnit, withKnownArticle, withoutProductDetails } from "./lineDetails";
import {
  editLine,
  isBlank,
  isFree,
  isUnknown,
  type LineContext,
  type LineRow,
  listPriceOf,
  parseLine,
  pastedRow,
  priceText,
  productFinder,
  UNITS,
  withProduct,
} from "./lines";
import { PasteReport } from "./PasteReport";
import { useUsualCartons } from "./useUsualCartons";

/** More suggestions would slow the window; any product can still be typed. */
const MAX_SUGGESTIONS = 2_000;

interface LinesGridProps {
  path: string;
  /** An enquiry has no prices; a price list has least quantities and no amounts. */
  layout: "priced" | "unpriced" | "price-list";
  rows: LineRow[];
  products: CatalogProduct[];
  /** The firm whose products are meant, if not ours. Only our own can be created. */
  seller?: string;
  /** Must be memoised. */
  context: LineContext;
  sum?: number;
  total?: number;
  problems: UserError[];
  onChange(rows: LineRow[]): void;
  onCurrency?(currency: string): void;
}

function useColumns({ layout, context, rows }: LinesGridProps, list: string, hasArticles: boolean): GridColumn[] {
  const packaged = rows.filter(sellingKind);
  const hasContent = packaged.length > 0;
  // A known product has its unit, while a new one that is sold in packages must be given one.
  const asksStockUnit = packaged.some(isUnknown);
  const contentUnits = asksStockUnit ? "" : [...new Set(packaged.map(stockUnit).filter(Boolean))].join(" ");
  const { t, f } = useLocale();
  return useMemo(() => {
    const { currency } = context;
    const isList = layout === "price-list";
    const listPrice = (row: LineRow) => {
      const price = row.amount || isFree(row) ? undefined : listPriceOf(row, context);
      return price === undefined ? undefined : priceText(price, currency);
    };
    const amount = (row: LineRow) => {
      if (isFree(row)) return t("sales.free");
      const value = parseLine(row, "", context).amount;
      return value === undefined ? undefined : f.digits({ value, scale: minorDigits(currency) });
    };
    const units = [
      ...UNITS.map((value) => ({ value, label: t(`units.${value}`) })),
      ...SELLING_UNITS.map((value) => ({ value, label: t(`sales.selling-unit.${value}`) })),
    ];
    const hint = (row: LineRow) => (isBlank(row) ? t("sales.paste-here") : undefined);
    const columns: Array<Omit<GridColumn, "label"> | false> = [
      { key: "product", width: 130, list, placeholder: hint },
      hasArticles && { key: "customer_article", width: 112, optional: true },
      { key: "name", show: (row) => (row.subject ? (row.name ?? "") : undefined) },
      { key: "quantity", width: 84, numeric: true },
      { key: "unit", width: 84, options: units },
      hasContent && {
        key: "content",
        width: 72,
        numeric: true,
        show: (row) => (sellingKind(row) ? undefined : ""),
      },
      asksStockUnit && {
        key: "stock_unit",
        width: 84,
        options: units.slice(0, UNITS.length),
        show: (row) => (!sellingKind(row) ? "" : row.subject ? t(`units.${row.stock_unit}`) : undefined),
      },
      layout !== "unpriced" && { key: "price", width: 116, numeric: true, placeholder: listPrice },
      layout === "priced" && { key: "amount", width: 112, numeric: true, placeholder: amount },
      layout === "priced" && { key: "discount", width: 96, list: `${list}-discount`, optional: true },
      context.isTaxed === true && { key: "vat_rate", width: 64, numeric: true },
      layout === "priced" && { key: "text", width: 104, optional: true },
    ];
    const label = (key: string) => {
      const name = t(
        `sales.columns.${{ product: "number", customer_article: "customer-article", quantity: isList ? "from" : key }[key] ?? key}`,
      );
      if (key === "content" && contentUnits)
        return `${name} (${contentUnits
          .split(" ")
          .map((unit) => t(`units.${unit}`))
          .join(", ")})`;
      return key === "price" || key === "amount" ? `${name} (${currency})` : name;
    };
    return columns.filter((column) => column !== false).map((column) => ({ ...column, label: label(column.key) }));
  }, [layout, context, list, hasArticles, hasContent, asksStockUnit, contentUnits, t, f]);
}

/** Reads a block in the core and puts its lines into the rows from `start` on. It can be read again with other columns. */
function useBlockReader({ layout, seller, context: { customer }, onChange }: LinesGridProps) {
  const { f } = useLocale();
  const [last, setLast] = useState<{ source: LinesSource; start: number; before: LineRow[]; read: PastedLines }>();
  const [failed, setFailed] = useState<UserError>();
  const read = async (source: LinesSource, start: number, before: LineRow[]) => {
    try {
      const read = await call({
        call: "order-lines",
        source: { ...source, seller, customer: customer?.who, price_list: layout === "price-list" },
      });
      const rows = read.lines.map((line) => pastedRow(line, (product) => f.local(product.name)));
      const shown = rows.map((row) => ({
        ...withKnownArticle(row, customer?.articles ?? []),
        ...(layout === "unpriced" && { price: "" }),
        ...(layout !== "priced" && { amount: "", discount: undefined, text: undefined }),
      }));
      onChange([...before.slice(0, start), ...shown, ...before.slice(start + rows.length)]);
      setLast({ source, start, before, read });
      setFailed(undefined);
    } catch (problem) {
      setFailed(asUserError(problem));
    }
  };
  return { last, failed, read };
}

/** The two ways out for a product that is not known: use the one of that name, or create it. */
function useUnknownProducts({ products, seller, layout }: LinesGridProps) {
  const { t, f } = useLocale();
  const find = useMemo(() => productFinder(products), [products]);
  const mayCreate = !seller && layout !== "price-list";
  const suggested = useCallback(
    (row: LineRow): LineRow => {
      const product = isUnknown(row) && !row.create && row.suggestion ? find(row.suggestion) : undefined;
      return product ? withProduct(row, product, f.local(product.name)) : row;
    },
    [find, f],
  );
  const note = useCallback(
    (row: LineRow, replace: (row: GridRow) => void) => {
      if (!isUnknown(row)) return null;
      return (
        <ButtonRow>
          {row.create && <Hint>{t("sales.will-create")}</Hint>}
          {!row.create && row.suggestion && (
            <SecondaryButton size="compact-xs" onClick={() => replace(suggested(row))}>
              {t("sales.use", { what: row.suggestion })}
            </SecondaryButton>
          )}
          {!row.create && mayCreate && (
            <SecondaryButton size="compact-xs" onClick={() => replace({ ...row, create: "yes" })}>
              {t("sales.create")}
            </SecondaryButton>
          )}
          {layout === "priced" && (
            <SecondaryButton size="compact-xs" onClick={() => replace({ ...row, fee: "yes" })} data-testid="as-fee">
              {t("sales.as-fee")}
            </SecondaryButton>
          )}
        </ButtonRow>
      );
    },
    [t, mayCreate, suggested, layout],
  );
  return { find, mayCreate, suggested, note };
}

/** The web view searches the list itself, so only a catalogue that is too long for it is searched here. */
function Suggestions({ id, products, typed }: { id: string; products: CatalogProduct[]; typed: string }) {
  const { f } = useLocale();
  const text = products.length > MAX_SUGGESTIONS ? typed.trim().toLowerCase() : "";
  return useMemo(() => {
    const labelOf = ({ number, name }: CatalogProduct) => `${number} · ${f.local(name)}`;
    const found = products.filter((product) => labelOf(product).toLowerCase().includes(text));
    return (
      <datalist id={id}>
        {found.slice(0, MAX_SUGGESTIONS).map((product) => (
          <option key={product.subject} value={product.number} label={labelOf(product)} />
        ))}
      </datalist>
    );
  }, [id, products, text, f]);
}

/** Edits a cell. Our article number finds the product, and so does the customer's. */
function useCellEdit({ products, context }: LinesGridProps, find: (text: string) => CatalogProduct | undefined) {
  const { f } = useLocale();
  const [typed, setTyped] = useState("");
  const articles = context.customer?.articles ?? [];
  const edit = (row: GridRow, key: string, text: string): GridRow => {
    if (key !== "product") return editLine(row, key, text);
    setTyped(text);
    const ours = find(text);
    const theirs = ours ? undefined : articles.find(({ number }) => number.toUpperCase() === text.trim().toUpperCase());
    const product = ours ?? products.find(({ subject }) => subject === theirs?.product);
    const edited = editLine(withoutProductDetails(row, articles), key, text, product, f.local(product?.name));
    return theirs && product ? { ...edited, customer_article: theirs.number } : withKnownArticle(edited, articles);
  };
  return { typed, edit };
}

/** A firm without products cannot have mistyped the number of one, so it is not asked whether a number is new. */
function useFirstProducts({ seller, layout, onChange }: LinesGridProps): LinesGridProps["onChange"] {
  const mayCreate = !seller && layout !== "price-list";
  const { data } = useCall({ call: "order-products" }, { enabled: mayCreate });
  if (!mayCreate || data?.length !== 0) return onChange;
  return (rows) => onChange(rows.map((row) => (isUnknown(row) && row.product ? { ...row, create: "yes" } : row)));
}

export function LinesGrid(props: LinesGridProps) {
  const { t } = useLocale();
  const { path, rows, problems } = props;
  const onChange = useFirstProducts(props);
  const list = useId();
  const hasArticles = props.context.customer !== undefined || rows.some((row) => row.customer_article !== undefined);
  const columns = useColumns(props, list, hasArticles);
  useUsualCartons(rows, props.onChange);
  const { last, failed, read } = useBlockReader({ ...props, onChange });
  const { find, mayCreate, suggested, note } = useUnknownProducts(props);
  const { typed, edit } = useCellEdit(props, find);
  // A block pasted further right is a column of quantities or prices.
  const paste = (text: string, row: number, key: string) => key === "product" && Boolean(read({ text }, row, rows));
  const filled = rows.filter((row) => !isBlank(row));
  const readFile = async (file: File | null) => file && read({ file: await base64Of(file) }, filled.length, filled);
  const open = rows.filter((row) => isUnknown(row) && !row.create);
  const createAll = () => onChange(rows.map((row) => (isUnknown(row) ? { ...row, create: "yes" } : row)));
  const actions = (
    <ButtonRow>
      {open.some((row) => row.suggestion) && (
        <SecondaryButton onClick={() => onChange(rows.map(suggested))} data-testid="use-suggestions">
          {t("sales.use-suggestions")}
        </SecondaryButton>
      )}
      {mayCreate && open.length > 0 && (
        <SecondaryButton onClick={createAll} data-testid="create-products">
          {t("sales.create-all", { products: open.length })}
        </SecondaryButton>
      )}
      <FileButton key={filled.length} onChange={readFile} inputProps={{ "aria-label": t("sales.from-file") }}>
        {(button) => <SecondaryButton {...button}>{t("sales.from-file")}</SecondaryButton>}
      </FileButton>
    </ButtonRow>
  );
  return (
    <Section title={t("fields.lines")} actions={actions} id="lines">
      <Grid {...{ path, columns, rows, problems, onChange, edit, note }} label={t("fields.lines")} onPaste={paste} />
      <Suggestions id={list} products={props.products} typed={typed} />
      <datalist id={`${list}-discount`}>
        <option value={t("sales.free")} />
      </datalist>
      <FieldError error={failed ?? problems.find(({ field }) => field === path)} />
      {last && (
        <PasteReport
          read={last.read}
          currency={props.context.currency}
          sum={props.sum}
          total={props.total}
          onColumns={(chosen) => read({ ...last.source, columns: chosen }, last.start, last.before)}
          onCurrency={props.onCurrency}
        />
      )}
    </Section>
  );
}
