// A paged, sortable table of subjects with status chips, a text filter and a detail panel for the selected row.

import { TextInput } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { IconSearch } from "@tabler/icons-react";
import { useQueries } from "@tanstack/react-query";
import { type ComponentType, type ReactNode, type RefObject, useCallback, useMemo, useRef, useState } from "react";
import type { OfferFilter, Row, Table as TableName } from "../api/generated";
import { call } from "../api/host";
import { EmptyState } from "../components/Blocks";
import { FilterChip } from "../components/Chip";
import { useShortcuts } from "../components/shortcuts";
import { type Column, Table } from "../components/Table";
import { LoadingSkeleton, QueryError } from "./CallStatus";
import { EditButton } from "./EditButton";
import { displayNumber, type Formats, useLocale } from "./format";
import { navigate, replaceRoute, useRoute } from "./route";
import { RowStates } from "./State";
import { type DetailProps, PanelControls, SubjectLoader } from "./SubjectLoader";

const PAGE_SIZE = 100;

export interface SubjectListProps {
  table: TableName;
  path: string[];
  /** The status chips. The first is the default. */
  chips: readonly string[];
  /** An additional row filter, whose controls go in `tools`. */
  only?: RowFilter;
  tools?: ReactNode;
  columns: readonly ColumnName[];
  /** The initial sort column. The default is most recently changed first. */
  sort?: ColumnName;
  /** Shown when the table has no rows at all. */
  empty: ReactNode;
  emptyAction?: ReactNode;
  /** Whether `only` is a filter the user chose, rather than the page's fixed scope. */
  narrowed?: boolean;
  /** Renders the detail panel of the selected row. */
  Detail: ComponentType<DetailProps>;
}

export interface RowFilter {
  by?: string;
  offers?: OfferFilter;
}

const hasRowFilter = (only: RowFilter | undefined) =>
  only !== undefined && (only.by !== undefined || Object.keys({ ...only.offers }).length > 0);

export type ColumnName =
  | "number"
  | "name"
  | "code"
  | "quantity"
  | "status"
  | "place"
  | "country"
  | "at"
  | "due"
  | "expected"
  | "owner"
  | "other"
  | "bill_of_lading"
  | "reference"
  | "hs";

/** Columns hidden by default. */
const HIDDEN_COLUMNS: Partial<Record<TableName, readonly ColumnName[]>> = {
  products: ["at", "owner"],
  lots: ["owner"],
  items: ["code", "owner"],
  shipments: ["place", "due", "quantity", "at", "owner"],
  parties: ["owner"],
  listings: ["at", "code"],
  certificates: ["at"],
  orders: ["at", "quantity"],
  invoices: ["at"],
  contracts: ["at", "place"],
  filings: ["at", "place"],
  guarantees: ["at"],
  finance: ["at"],
};

/** Subject types whose quantity is a package count; the column header gives the unit. */
const PACKAGE_COUNT_TYPES = ["shipment", "filing"];

function renderCell(name: ColumnName, row: Row, f: Formats, narrow: boolean): ReactNode {
  switch (name) {
    case "number":
      return <strong title={displayNumber(row)}>{displayNumber(row)}</strong>;
    case "name":
    case "owner":
    case "other":
      return <span title={f.local(row[name])}>{f.local(row[name])}</span>;
    case "place":
      return <span title={f.local(row.place)}>{f.localPart(f.local(row.place))}</span>;
    case "country":
      return row.country && <span>{f.country(row.country)}</span>;
    case "quantity":
      return PACKAGE_COUNT_TYPES.includes(row.type) && row.quantity
        ? f.number(row.quantity.value)
        : f.quantity(row.quantity);
    case "status":
      return (
        <span className="sr-cell-chips">
          <RowStates row={row} brief={narrow} />
        </span>
      );
    case "at":
    case "due":
    case "expected":
      if (row.type === "certificate" && name === "due")
        return <time title={row.due ?? undefined}>{f.date(row.due)}</time>;
      return <time title={row[name] ?? undefined}>{f.time(row[name])}</time>;
    default:
      return <span title={row[name] ?? undefined}>{row[name]}</span>;
  }
}

/** Per-table column widths, for example for long serial numbers or a shipment with three status chips. */
const WIDTH_OVERRIDES: Partial<Record<TableName, Partial<Record<ColumnName, string>>>> = {
  products: { status: "minmax(160px, 1.2fr)" },
  listings: { status: "minmax(240px, 1.6fr)" },
  items: { number: "minmax(190px, 1.3fr)" },
  shipments: {
    number: "minmax(92px, 1fr)",
    name: "minmax(120px, 2fr)",
    status: "minmax(200px, 1fr)",
    other: "minmax(112px, 1.4fr)",
    code: "minmax(104px, 1fr)",
    place: "minmax(84px, 1fr)",
    due: "minmax(144px, 0.9fr)",
    expected: "minmax(104px, 1fr)",
    quantity: "minmax(60px, 0.5fr)",
  },
  orders: {
    number: "minmax(88px, 0.8fr)",
    status: "minmax(128px, 1.3fr)",
    other: "minmax(108px, 1.6fr)",
    place: "minmax(92px, 1fr)",
    due: "minmax(144px, 0.9fr)",
  },
  invoices: { number: "minmax(88px, 0.8fr)", status: "minmax(176px, 1.3fr)", due: "minmax(152px, 0.9fr)" },
  contracts: { number: "minmax(88px, 0.8fr)" },
  filings: { name: "minmax(120px, 1.4fr)", code: "minmax(140px, 1.2fr)", status: "minmax(176px, 1.3fr)" },
};

/** Widths of the three columns that fit beside an open detail panel. */
const NARROW_WIDTHS = ["minmax(84px, 1fr)", "minmax(80px, 1.2fr)", "minmax(124px, 2fr)"] as const;

const DEFAULT_WIDTHS: Record<ColumnName, string> = {
  number: "minmax(110px, 1fr)",
  name: "minmax(150px, 2fr)",
  code: "minmax(130px, 1fr)",
  quantity: "minmax(100px, 0.8fr)",
  status: "minmax(136px, 1.2fr)",
  place: "minmax(110px, 1.1fr)",
  country: "minmax(110px, 1fr)",
  at: "minmax(120px, 0.9fr)",
  due: "minmax(120px, 0.9fr)",
  expected: "minmax(120px, 0.9fr)",
  owner: "minmax(120px, 1fr)",
  other: "minmax(120px, 1.6fr)",
  bill_of_lading: "minmax(124px, 1.2fr)",
  reference: "minmax(88px, 1fr)",
  hs: "minmax(110px, 0.6fr)",
};

function useColumns(names: readonly ColumnName[], table: TableName, narrow: boolean): Column<Row>[] {
  const { t, f } = useLocale();
  return useMemo(() => {
    const visible = narrow ? [...names.filter((name) => name !== "status").slice(0, 2), "status" as const] : names;
    return visible.map((name, n) => ({
      key: name,
      label: t([`columns.${table}.${name}`, `columns.${name}`]),
      width: narrow ? (NARROW_WIDTHS[n] ?? "1fr") : (WIDTH_OVERRIDES[table]?.[name] ?? DEFAULT_WIDTHS[name]),
      right: name === "quantity",
      sortable: name !== "country",
      always: n === 0,
      extra: HIDDEN_COLUMNS[table]?.includes(name),
      cell: (row: Row) => renderCell(name, row, f, narrow),
    }));
  }, [names, table, narrow, t, f]);
}

/** Loads the visible rows in pages of 100. */
function usePagedRows(
  table: TableName,
  text: string,
  only: RowFilter | undefined,
  chip: string,
  sort: { key: string; descending: boolean },
) {
  const [pages, setPages] = useState<number[]>([0]);
  const pageRequest = (page: number) =>
    ({
      call: "list",
      table,
      text,
      ...only,
      chip,
      sort: sort.key,
      descending: sort.descending,
      offset: page * PAGE_SIZE,
      limit: PAGE_SIZE,
    }) as const;
  const results = useQueries({
    queries: pages.map((page) => ({
      queryKey: ["list", pageRequest(page)],
      queryFn: () => call(pageRequest(page)),
      placeholderData: (previous: Awaited<ReturnType<typeof call<ReturnType<typeof pageRequest>>>> | undefined) =>
        previous,
    })),
  });
  const first = results[0];
  const rowAt = (index: number): Row | undefined =>
    results[pages.indexOf(Math.floor(index / PAGE_SIZE))]?.data?.rows[index % PAGE_SIZE];
  const onRange = useCallback((from: number, to: number) => {
    const wanted: number[] = [0];
    for (let page = Math.floor(from / PAGE_SIZE); page <= Math.floor(to / PAGE_SIZE); page += 1)
      if (page > 0) wanted.push(page);
    setPages((previous) => (previous.join() === wanted.join() ? previous : wanted));
  }, []);
  return { first, rowAt, onRange };
}

/** Chips that any list shows while they have matching rows. */
const CONDITIONAL_CHIPS = ["recalled", "pending"];

function StatusChips({
  table,
  chips,
  counts,
  selected,
  set,
}: {
  table: TableName;
  chips: readonly string[];
  selected: string;
  counts: { [key in string]?: number };
  set(chip: string): void;
}) {
  const { t, f } = useLocale();
  // A chip uses the same wording as its rows: a shipment is late, an invoice overdue.
  const type = table.replace(/s$/, "");
  const conditional = CONDITIONAL_CHIPS.filter((chip) => !chips.includes(chip) && (counts[chip] || chip === selected));
  return (
    <fieldset className="sr-chips" aria-label={t("lists.chips")}>
      {[...chips, ...conditional].map((chip) => {
        const count = counts[chip] ?? 0;
        const label = chip === "all" ? t("lists.all") : t([`states.${type}.${chip}`, `states.${chip}`]);
        return (
          <FilterChip
            key={chip}
            id={`chip-${chip}`}
            pressed={chip === selected}
            label={label}
            count={f.number(count)}
            onClick={() => set(chip)}
          />
        );
      })}
    </fieldset>
  );
}

/** The full-text filter input. */
function TextFilter(props: { inputRef: RefObject<HTMLInputElement | null>; text: string; set(text: string): void }) {
  const { t } = useLocale();
  return (
    <TextInput
      ref={props.inputRef}
      size="xs"
      className="sr-list-filter"
      leftSection={<IconSearch size={14} />}
      placeholder={t("lists.filter")}
      aria-label={t("lists.filter")}
      value={props.text}
      onChange={(e) => props.set(e.currentTarget.value)}
      onKeyDown={(e) => e.key === "Escape" && e.currentTarget.blur()}
      data-testid="list-filter"
    />
  );
}

export function SubjectList(props: SubjectListProps) {
  const { t } = useLocale();
  const route = useRoute();
  const filter = useRef<HTMLInputElement>(null);
  const [text, setText] = useState("");
  const [debouncedText] = useDebouncedValue(text, 150);
  const [sort, setSort] = useState<{ key: string; descending: boolean }>({
    key: props.sort ?? "at",
    descending: !props.sort,
  });
  const [defaultChip = "all"] = props.chips;
  const chip = route.query.get("chip") ?? defaultChip;
  const chipParam = chip === defaultChip ? null : chip;
  const selected = route.query.get("open");
  const { first, rowAt, onRange } = usePagedRows(props.table, debouncedText, props.only, chip, sort);
  const columns = useColumns(props.columns, props.table, selected !== null);
  useShortcuts({
    "/": () => filter.current?.focus(),
    Escape: () => selected && replaceRoute(props.path, { chip: chipParam }),
  });
  const result = first?.data;
  const isEmpty =
    result?.total === 0 && !result.chips.all && !debouncedText && !(props.narrowed ?? hasRowFilter(props.only));
  return (
    <div className={selected ? "sr-split sr-split-open" : "sr-split"}>
      <div className="sr-list">
        <div className="sr-list-tools">
          <StatusChips
            table={props.table}
            chips={props.chips}
            selected={chip}
            counts={result?.chips ?? {}}
            set={(next) => replaceRoute(props.path, { chip: next === defaultChip ? null : next })}
          />
          <TextFilter inputRef={filter} text={text} set={setText} />
        </div>
        {props.tools}
        {first?.isError && <QueryError query={first} />}
        {!result && !first?.isError && <LoadingSkeleton lines={10} />}
        {isEmpty && <EmptyState action={props.emptyAction}>{props.empty}</EmptyState>}
        {result && !isEmpty && result.total === 0 && <EmptyState>{t("lists.nothing")}</EmptyState>}
        {result && result.total > 0 && (
          <Table
            id={props.table}
            label={t(`tables.${props.table}`)}
            columnsLabel={t("lists.columns")}
            columns={columns}
            count={result.total}
            rowAt={rowAt}
            keyOf={(row) => row.subject}
            selected={selected}
            sort={sort}
            onSort={(key) => setSort((s) => ({ key, descending: s.key === key ? !s.descending : false }))}
            onSelect={(row) => replaceRoute(props.path, { chip: chipParam, open: row.subject })}
            onOpen={(row) => navigate(["subject", row.subject])}
            onRange={onRange}
            rowAction={(row) => <EditButton row={row} />}
          />
        )}
      </div>
      {selected && (
        <aside className="sr-side-panel" aria-label={t("lists.beside")} data-testid="beside">
          <PanelControls subject={selected} onClose={() => replaceRoute(props.path)} />
          <SubjectLoader subject={selected}>{(detail) => <props.Detail detail={detail} full={false} />}</SubjectLoader>
        </aside>
      )}
    </div>
  );
}
