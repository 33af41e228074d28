// The columns of the lists: their cells and default visibility.

import type { ReactNode } from "react";
import { errorMessage } from "../../api/errors";
import type { LocalText, NamesakeMarks, Row, Table as TableName, TradeFacts } from "../../api/generated";
import type { Column } from "../../components/Table";
import { displayNumber, type Formats, joinParts, useLocale } from "../format/format";
import { type Parts, useParts } from "../navigation/parts";
import { useSession } from "../session/session";
import { RowStates, StateChip } from "../subject/State";
import { FIGURE_COLUMNS, FigureCell, type FigureColumn, type WithFigures } from "./FigureCells";
import { FREIGHT_COLUMNS, type FreightColumn } from "./freightNames";

/** A row with its date, amounts and references, in the tables that have them. */
export type ListRow = Row & WithFigures & { trade?: TradeFacts; marks?: NamesakeMarks };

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
  | "hs"
  | "price"
  | "certified"
  | "date"
  | "expires"
  | "amount"
  | "balance"
  | "days_late"
  | "order"
  | "container"
  | "client"
  | "mrn"
  | "consignor"
  | "consignee"
  | "conveyance"
  | "carrier"
  | "rating"
  | FigureColumn
  | FreightColumn;

/** Columns hidden by default. */
const HIDDEN_COLUMNS: Partial<Record<TableName, readonly ColumnName[]>> = {
  products: ["at", "owner"],
  lots: ["at", "owner"],
  items: ["code", "owner"],
  shipments: ["consignee", "carrier", "order", "days_late", "place", "due", "quantity", "at", "owner"],
  parties: ["at", "owner"],
  listings: ["at", "number", "country", "code"],
  certificates: ["at"],
  tenders: ["at"],
  orders: ["at", "days_late", "quantity", "place", "name"],
  invoices: ["at", "owner", "order", "container", "bill_of_lading"],
  contracts: ["at", "place"],
  filings: ["place", "quantity", "code"],
  guarantees: ["at", "owner"],
  finance: ["at", "owner"],
  loans: ["at", "owner"],
};

const MAIN_FIGURES: Partial<Record<TableName, ColumnName>> = {
  products: "stock",
  lots: "quantity",
  parties: "receivable",
  listings: "price",
  certificates: "due",
  tenders: "quantity",
  invoices: "balance",
  contracts: "due",
  disputes: "due",
  filings: "amount",
  inquiries: "due",
  guarantees: "balance",
  finance: "balance",
  loans: "balance",
};
/** The filters of orders under which no goods need be outstanding. */
const ORDER_CHIP_FIGURES: Record<string, ColumnName> = {
  uninvoiced: "uninvoiced",
  quoted: "amount",
  ordered: "amount",
};
const SALES_CHIPS = ["sales", "due-to-ship", "unshipped", "uninvoiced"];
const PURCHASE_CHIPS = ["purchases", "unreceived"];

/** What says more than the status beside an open page. */
const NARROW_STATUS: Partial<Record<TableName, ColumnName>> = { listings: "rating", parties: "overdue" };

/** What a filter of the board is about. */
const CHIP_COLUMNS: Record<string, readonly ColumnName[]> = {
  demurrage: ["last_free_day", "demurrage"],
  "back-in-terminal": ["last_free_day", "demurrage"],
  "empty-to-return": ["return_by", "detention"],
};

const isFigureColumn = (name: ColumnName): name is FigureColumn => FIGURE_COLUMNS.some((known) => known === name);
const isFreightColumn = (name: ColumnName): name is FreightColumn => FREIGHT_COLUMNS.some((known) => known === name);

/** Free time takes the place of other columns, so that the board still fits its window. */
function isHiddenOnBoard(name: ColumnName, rows: readonly ListRow[], chip: string): boolean {
  const own = CHIP_COLUMNS[chip];
  if (!own && !rows.some((row) => row.trade?.freight?.free_time.length)) return isFreightColumn(name);
  if (isFreightColumn(name)) return !(own ?? ["last_free_day"]).includes(name);
  return ["reference", "date", ...(own ? ["conveyance", "expected"] : [])].includes(name);
}

/** Subject types whose quantity is a package count; the column header gives the unit. */
const PACKAGE_COUNT_TYPES = ["shipment", "filing"];

const NUMERIC_COLUMNS: readonly ColumnName[] = [
  "quantity",
  "price",
  "amount",
  "balance",
  "days_late",
  ...FIGURE_COLUMNS,
];
const UNSORTED_COLUMNS: readonly ColumnName[] = ["country", "certified", "expires", "in_transit"];

/** The day of departure; a planned one is marked, and the day of entry is none. */
export function Departure({ departed, planned }: { departed?: string; planned?: string; date?: string }) {
  const { t, f } = useLocale();
  if (departed) return <time title={departed}>{f.shortDate(departed)}</time>;
  const text = planned && t("lists.planned", { day: f.shortDate(planned) });
  return text ? <time title={text}>{text}</time> : null;
}

/** The code of a row; for a shipment the container whose status the row shows, and how many more it has. */
function Codes({ row }: { row: ListRow }) {
  const more = row.transport?.more_containers ?? [];
  return (
    <span title={[row.code, ...more].join(", ")}>
      {row.trade?.freight?.lines[0]?.containers[0] ?? row.code}
      {more.length > 0 && <span className="sr-soft"> +{more.length}</span>}
    </span>
  );
}

/** A name, with what tells a firm from its namesakes. */
function MarkedName({ name, mark }: { name: LocalText | undefined; mark?: string }) {
  const text = joinParts(useLocale().f.local(name), mark);
  return <span title={text}>{text}</span>;
}

/** The name of a row; for a shipment its route. */
function Name({ row }: { row: ListRow }) {
  const { ConnectionChip, PicturedName } = useParts();
  const { f } = useLocale();
  const { transport } = row;
  if (row.type === "listing") return <PicturedName row={row} />;
  if (row.type === "partner") {
    return (
      <>
        <MarkedName name={row.name} mark={row.marks?.name} /> <ConnectionChip partner={row.subject} />
      </>
    );
  }
  if (!transport) return <MarkedName name={row.name} mark={row.marks?.name} />;
  return (
    <span className="sr-cell-route" title={f.local(row.name)}>
      <span>{f.town(transport.origin)}</span> <span>{`→ ${f.town(transport.destination)}`}</span>
    </span>
  );
}

function Unreadable({ error }: { error: unknown }) {
  const { t } = useLocale();
  return <StateChip state="unreadable" title={errorMessage(t, error)} />;
}

function renderCell(name: ColumnName, row: ListRow, f: Formats, narrow: boolean, parts: Parts): ReactNode {
  const { BackedClaims, ExpiryDate, FreightCell, LineValue, ListPrice, RatingAndFlags } = parts;
  const facts = row.trade?.freight;
  if (isFreightColumn(name)) return <FreightCell name={name} facts={facts} />;
  // A shop's order has no such figure, and a dash would say that nothing is left.
  if (name === "outstanding" && row.status === "to-ship") return null;
  if (isFigureColumn(name)) return <FigureCell name={name} row={row} />;
  if (name === "price") return <ListPrice row={row} />;
  if (name === "rating") return <RatingAndFlags row={row} />;
  if (name === "certified") return <BackedClaims row={row} />;
  if (name === "expires") return <ExpiryDate expires={row.trade?.expires} />;
  if (name === "client" || name === "mrn") return <span title={row.trade?.[name]}>{row.trade?.[name]}</span>;
  if (facts?.lines.length && (name === "conveyance" || name === "expected"))
    return <LineValue lines={facts.lines} name={name} />;
  if (name === "other" && facts?.customer) return <span title={facts.customer}>{facts.customer}</span>;
  if (name === "bill_of_lading" && facts && !row[name]) return <FreightCell name="master_bill" facts={facts} />;
  return renderRowCell(name, row, f, narrow);
}

type RowColumn = Exclude<
  ColumnName,
  FreightColumn | FigureColumn | "price" | "rating" | "certified" | "expires" | "client" | "mrn"
>;

function renderRowCell(name: RowColumn, row: ListRow, f: Formats, narrow: boolean): ReactNode {
  switch (name) {
    case "number":
      return <strong title={displayNumber(row)}>{displayNumber(row)}</strong>;
    case "name":
      return <Name row={row} />;
    case "owner":
    case "other":
      return <MarkedName name={row[name]} mark={name === "other" ? row.marks?.other : undefined} />;
    case "consignor":
    case "consignee":
      return <MarkedName name={row.transport?.[name]} mark={row.marks?.[name]} />;
    case "conveyance":
    case "carrier":
      return <span title={row.transport?.[name]}>{row.transport?.[name]}</span>;
    case "code":
      return <Codes row={row} />;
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
          {row.trade?.unreadable && <Unreadable error={row.trade.unreadable} />}
          {row.trade?.under_way && <StateChip state="under-way" subjectType="shipment" />}
          <RowStates row={row} brief={narrow} problemsFirst={row.type === "shipment"} />
        </span>
      );
    case "at":
    case "due":
    case "expected":
      if (row.type === "certificate" && name === "due")
        return <time title={row.due ?? undefined}>{f.date(row.due)}</time>;
      if (row.trade && name === "due")
        return <time title={row.due ?? row.trade.due}>{f.day(row.due ?? row.trade.due ?? null)}</time>;
      return <time title={row[name] ?? undefined}>{f.time(row[name])}</time>;
    case "date":
      if (row.type === "shipment") return <Departure {...row.trade} />;
      if (row.trade?.stocktaking) return null;
      return <time title={row.trade?.date}>{f.date(row.trade?.date)}</time>;
    case "amount":
    case "balance": {
      const money = row.trade?.[name];
      return money ? f.money(money) : row.trade?.unreadable && "?";
    }
    case "days_late":
      return row.trade?.days_late && <span className="sr-warn">{f.number(row.trade.days_late)}</span>;
    case "order":
    case "container":
      return <span title={row.trade?.[name]}>{row.trade?.[name]}</span>;
    case "bill_of_lading":
    case "reference": {
      const text = f.local({ en: row[name] ?? row.trade?.[name] ?? "" });
      return <span title={text}>{text}</span>;
    }
    default:
      return <span title={row[name] ?? undefined}>{row[name]}</span>;
  }
}

/** The figure that a list is opened for. It stays beside an open page. */
function mainFigure(table: TableName, rows: readonly ListRow[], chip: string): ColumnName | undefined {
  if (table === "orders") return ORDER_CHIP_FIGURES[chip] ?? "outstanding";
  if (table === "shipments")
    return CHIP_COLUMNS[chip]?.[1] ?? (chip === "last-free-day" ? "last_free_day" : "expected");
  if (table === "parties" && hasFigure("payable", rows) && !hasFigure("receivable", rows)) return "payable";
  return MAIN_FIGURES[table];
}

const hasFigure = (name: FigureColumn, rows: readonly ListRow[]) => rows.some((row) => row.figures?.[name].length);

function isHidden(name: ColumnName, table: TableName, rows: readonly ListRow[], chip: string): boolean {
  if (name === "expires" || name === "client") return !rows.some((row) => row.trade?.[name]);
  if (name === "reference" && !rows.some((row) => row.reference ?? row.trade?.reference)) return true;
  if (name === "in_transit") return !hasFigure(name, rows);
  if (name === "uninvoiced") return PURCHASE_CHIPS.includes(chip);
  return !!HIDDEN_COLUMNS[table]?.includes(name) || (table === "shipments" && isHiddenOnBoard(name, rows, chip));
}

function headerKeys(name: ColumnName, table: TableName, chip: string): string[] {
  if (name === "outstanding" && SALES_CHIPS.includes(chip)) return ["columns.unshipped"];
  if (name === "outstanding" && PURCHASE_CHIPS.includes(chip)) return ["columns.unreceived"];
  return [`columns.${table}.${name}`, `columns.${name}`];
}

/** Whether the first click on a header puts the largest values on top. */
export const isLargestFirst = (key: string) =>
  key === "rating" || (key !== "price" && NUMERIC_COLUMNS.some((name) => name === key));

/** The columns of a table. Beside an open page: the first with the second below it, the main figure and the status. */
export function useColumns(
  names: readonly ColumnName[],
  table: TableName,
  narrow: boolean,
  rows: readonly ListRow[],
  chip: string,
): Column<ListRow>[] {
  const { t, f } = useLocale();
  const { party } = useSession();
  const parts = useParts();
  const figure = mainFigure(table, rows, chip);
  const [first, second] = names;
  const besidePage = [first, figure ?? second, NARROW_STATUS[table] ?? "status"];
  const visible = narrow ? besidePage.flatMap((wanted) => names.filter((name) => name === wanted)) : names;
  const below = narrow && first === "number" && figure && second;
  const isGoods = table === "products" || table === "lots" || table === "items";
  const showsOwner = isGoods && rows.some((row) => !row.subject.includes(party ?? ""));
  const cell = (name: ColumnName, row: ListRow) => {
    // Most orders that we enter ourselves are one-sided. Their page says so.
    const isOwnOrder = row.type === "order" && row.subject.includes(`:${party}:`);
    const content = renderCell(name, isOwnOrder ? { ...row, single_sourced: false } : row, f, narrow, parts);
    if (name === figure) return <span className="sr-cell-figure">{content}</span>;
    if (name !== first) return content;
    const isAmongSales = row.figures?.is_purchase && !PURCHASE_CHIPS.includes(chip);
    return (
      <>
        {content}
        {isAmongSales && <small className="sr-soft sr-cell-mark">{t("lists.figures.purchase")}</small>}
        {row.subject === `party:${party}:self` && (
          <small className="sr-soft sr-cell-mark">{t("lists.own-company")}</small>
        )}
        {below && <span className="sr-cell-note">{renderCell(below, row, f, narrow, parts)}</span>}
      </>
    );
  };
  return visible.map((name) => ({
    key: name,
    label: t(headerKeys(name, table, chip)),
    right: NUMERIC_COLUMNS.includes(name),
    sortable: !UNSORTED_COLUMNS.includes(name),
    always: name === first || (name === figure && (narrow || isFigureColumn(name))),
    extra: isHidden(name, table, rows, chip) && !(name === "owner" && showsOwner),
    cell: (row: ListRow) => cell(name, row),
  }));
}
