// The shared table for a list that has no side panel and holds its own rows, such as stock, balances or recalls.

import { type ComponentProps, useCallback, useState } from "react";
import { type Column, type Sort, Table } from "../../components/Table";
import { useLocale } from "../format/format";
import "./list.css";

/** Several numbers are compared in turn. */
type SortValue = string | number | number[];

export interface RowsColumn<R> extends Column<R> {
  /** Lets the user sort by the column. Only for a list that has loaded all its rows. */
  sortValue?(row: R): SortValue | null;
}

interface RowsTableProps<R> {
  id: string;
  label: string;
  columns: RowsColumn<R>[];
  rows: readonly R[];
  keyOf(row: R): string;
  /** The first order. If its column has no `sortValue`, the rows come in this order. */
  sort: Sort;
  onOpen(row: R): void;
  /** Called when the last rows come into view. */
  loadMore?(): void;
  totals?: R[];
  /** The keys of the ticked rows, in a list with tick boxes. */
  selection?: { ticked: ReadonlySet<string>; set(ticked: ReadonlySet<string>): void };
}

/** Does what a click on a link does. */
export function openUrl(url: string): void {
  window.location.hash = url;
}

/** Takes the height that is left of a list page. */
export const ListFrame = (props: ComponentProps<"div">) => (
  <div className="sr-split">
    <div className="sr-list" {...props} />
  </div>
);

function compare(a: SortValue, b: SortValue, collator: Intl.Collator): number {
  if (typeof a === "string" || typeof b === "string") return collator.compare(String(a), String(b));
  const others = [b].flat();
  const differences = [a].flat().map((value, n) => value - (others[n] ?? 0));
  return differences.find((difference) => difference !== 0) ?? 0;
}

/** Rows without a value come last in both directions. */
function sortRows<R>({ rows, columns }: RowsTableProps<R>, sort: Sort, language: string): readonly R[] {
  const sortValue = columns.find(({ key }) => key === sort.key)?.sortValue;
  if (!sortValue) return rows;
  const collator = new Intl.Collator(language, { numeric: true });
  const valued = rows.map((row) => ({ row, value: sortValue(row) }));
  valued.sort((a, b) => {
    if (a.value === null || b.value === null) return Number(a.value === null) - Number(b.value === null);
    return compare(a.value, b.value, collator) * (sort.descending ? -1 : 1);
  });
  return valued.map(({ row }) => row);
}

function useTicks<R>({ selection, keyOf }: RowsTableProps<R>, rows: readonly R[]) {
  const { t } = useLocale();
  if (!selection) return undefined;
  const { ticked, set } = selection;
  const tick = (keys: string[], on: boolean) => {
    const next = new Set(ticked);
    for (const key of keys) on ? next.add(key) : next.delete(key);
    set(next);
  };
  return {
    ticked,
    tick,
    tickRange: (first: number, count: number, on: boolean) => tick(rows.slice(first, first + count).map(keyOf), on),
    tickAll: () => tick(rows.map(keyOf), true),
    clear: () => set(new Set()),
    rowLabel: t("lists.selection.row"),
    allLabel: t("lists.selection.all"),
  };
}

export function RowsTable<R>(props: RowsTableProps<R>) {
  const { t, f } = useLocale();
  const { id, label, keyOf, onOpen, totals, loadMore } = props;
  const [chosenSort, setSort] = useState<Sort>();
  const [selected, setSelected] = useState<string | null>(null);
  const sort = chosenSort ?? props.sort;
  const rows = sortRows(props, sort, f.language);
  const count = rows.length;
  const onRange = useCallback((_: number, last: number) => void (last >= count - 1 && loadMore?.()), [count, loadMore]);
  const columns = props.columns.map((column, n) => ({
    ...column,
    always: column.always || n === 0,
    sortable: column.sortValue !== undefined,
  }));
  // Figures begin with the largest.
  const isFigure = (key: string) => columns.some((column) => column.key === key && column.right);
  return (
    <Table
      {...{ id, label, columns, count, keyOf, selected, sort, onOpen, onRange, totals }}
      columnsLabel={t("lists.columns")}
      rowAt={(index) => rows[index]}
      onSort={(key) => setSort({ key, descending: sort.key === key ? !sort.descending : isFigure(key) })}
      onSelect={(row) => setSelected(keyOf(row))}
      ticks={useTicks(props, rows)}
      opensOnClick
    />
  );
}
