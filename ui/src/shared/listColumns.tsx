// The columns of the lists: their cells, widths and default visibility.

import type { ReactNode } from "react";
import { errorMessage } from "../api/errors";
import type { LocalText, NamesakeMarks, Row, Table as TableName, TradeFacts } from "../api/generated";
import type { Column } from "../components/Table";
import { CargoStates, FREIGHT_COLUMNS, FreightCell, type FreightColumn, LineValue } from "./FreightCells";
import { displayNumber, type Formats, joinParts, useLocale } from "./format";
import { ListPrice, PicturedName } from "./ListingCells";
import { StateChip } from "./State";
import { useSession } from "./session";

/** A row with its date, amounts and references, in the tables that have them. */
export type ListRow = Row & { trade?: TradeFacts; marks?: NamesakeMarks };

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
  | "date"
  | "amount"
  | "balance"
  | "days_late"
  | "order"
  | "container"
  | "consignor"
  | "consignee"
  | "conveyance"
  | "carrier"
  | FreightColumn;

/** Columns hidden by default. */
const HIDDEN_COLUMNS: Partial<Record<TableName, readonly ColumnName[]>> = {
  products: ["at", "owner"],
  lots: ["at", "owner"],
  items: ["code", "owner"],
  shipments: ["consignee", "carrier", "order", "days_late", "place", "due", "quantity", "at", "owner"],
  parties: ["owner"],
  listings: ["at", "code"],
  certificates: ["at"],
  tenders: ["at"],
  orders: ["at", "quantity", "place", "name"],
  invoices: ["at", "owner", "order", "container", "bill_of_lading"],
  contracts: ["at", "place"],
  filings: ["at", "place"],
  guarantees: ["at", "owner"],
  finance: ["at", "owner"],
  loans: ["at", "owner"],
};

/** What a filter of the board is about. */
const CHIP_COLUMNS: Record<string, readonly ColumnName[]> = {
  demurrage: ["last_free_day", "demurrage"],
  "empty-to-return": ["return_by", "detention"],
};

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

const NUMERIC_COLUMNS: readonly ColumnName[] = ["quantity", "price", "amount", "balance", "days_late"];

/** The day of departure; a planned one is marked, and the day of entry is none. */
export function Departure({ departed, planned }: { departed?: string; planned?: string; date?: string }) {
  const { t, f } = useLocale();
  if (departed) return <time title={departed}>{f.shortDate(departed)}</time>;
  const text = planned && t("lists.planned", { day: f.shortDate(planned) });
  return text ? <time title={text}>{text}</time> : null;
}

/** The code of a row; for a shipment its first container and how many more it has. */
function Codes({ row }: { row: Row }) {
  const more = row.transport?.more_containers ?? [];
  return (
    <span title={[row.code, ...more].join(", ")}>
      {row.code}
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
  const { f } = useLocale();
  const { transport } = row;
  if (row.type === "listing") return <PicturedName row={row} />;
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

function renderCell(name: ColumnName, row: ListRow, f: Formats, narrow: boolean): ReactNode {
  const facts = row.trade?.freight;
  if (isFreightColumn(name)) return <FreightCell name={name} facts={facts} />;
  if (facts?.lines.length && (name === "conveyance" || name === "expected"))
    return <LineValue lines={facts.lines} name={name} />;
  if (name === "other" && facts?.customer) return <span title={facts.customer}>{facts.customer}</span>;
  if (name === "bill_of_lading" && facts && !row[name]) return <FreightCell name="master_bill" facts={facts} />;
  return renderRowCell(name, row, f, narrow);
}

function renderRowCell(name: Exclude<ColumnName, FreightColumn>, row: ListRow, f: Formats, narrow: boolean): ReactNode {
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
    case "price":
      return <ListPrice row={row} />;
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
          <CargoStates
            row={row}
            lines={row.trade?.freight?.lines}
            brief={narrow}
            problemsFirst={row.type === "shipment"}
          />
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
      const text = row[name] ?? row.trade?.[name];
      return <span title={text}>{text}</span>;
    }
    default:
      return <span title={row[name] ?? undefined}>{row[name]}</span>;
  }
}

/** Per-table column widths, for example for long serial numbers or a shipment with three status chips. */
const WIDTH_OVERRIDES: Partial<Record<TableName, Partial<Record<ColumnName, string>>>> = {
  products: { status: "minmax(160px, 1.2fr)" },
  listings: { name: "minmax(200px, 2.4fr)", owner: "minmax(120px, 1.8fr)", status: "minmax(200px, 1.4fr)" },
  items: { number: "minmax(190px, 1.3fr)" },
  shipments: {
    number: "minmax(84px, 1fr)",
    name: "minmax(164px, 1.6fr)",
    status: "minmax(156px, 1.6fr)",
    other: "minmax(72px, 1.4fr)",
    consignor: "minmax(64px, 1.4fr)",
    bill_of_lading: "minmax(80px, 1fr)",
    reference: "minmax(72px, 0.8fr)",
    date: "minmax(76px, 1fr)",
    code: "minmax(100px, 1fr)",
    place: "minmax(84px, 1fr)",
    due: "minmax(144px, 0.9fr)",
    expected: "minmax(76px, 1fr)",
    quantity: "minmax(60px, 0.5fr)",
  },
  orders: {
    number: "minmax(108px, 0.8fr)",
    status: "minmax(216px, 1.6fr)",
    other: "minmax(108px, 1.6fr)",
    place: "minmax(92px, 1fr)",
    due: "minmax(112px, 0.9fr)",
  },
  invoices: { number: "minmax(108px, 0.8fr)", status: "minmax(120px, 1.3fr)", due: "minmax(112px, 0.9fr)" },
  contracts: { number: "minmax(88px, 0.8fr)" },
  filings: { name: "minmax(120px, 1.4fr)", code: "minmax(140px, 1.2fr)", status: "minmax(176px, 1.3fr)" },
};

/** Widths of the three columns that fit beside an open detail panel. */
const NARROW_WIDTHS = ["minmax(84px, 1fr)", "minmax(80px, 1.2fr)", "minmax(124px, 2fr)"] as const;
/** A listing's name shares its column with a picture. */
const NARROW_LISTING_WIDTHS = ["minmax(140px, 2fr)", "minmax(80px, 1.4fr)", "minmax(100px, 1fr)"] as const;

/** Credit has short statuses, and its rows are told apart by the other company. */
const NARROW_CREDIT_WIDTHS = ["minmax(84px, 0.7fr)", "minmax(80px, 1.8fr)", "minmax(124px, 1.4fr)"] as const;
const NARROW_OVERRIDES: Partial<Record<TableName, readonly string[]>> = {
  listings: NARROW_LISTING_WIDTHS,
  inquiries: NARROW_CREDIT_WIDTHS,
  guarantees: NARROW_CREDIT_WIDTHS,
  finance: NARROW_CREDIT_WIDTHS,
  loans: NARROW_CREDIT_WIDTHS,
};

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
  price: "minmax(150px, 1.2fr)",
  date: "minmax(112px, 0.8fr)",
  amount: "minmax(112px, 1fr)",
  balance: "minmax(112px, 1fr)",
  days_late: "minmax(64px, 0.6fr)",
  order: "minmax(100px, 0.8fr)",
  container: "minmax(104px, 1fr)",
  consignor: "minmax(96px, 1.4fr)",
  consignee: "minmax(96px, 1.4fr)",
  conveyance: "minmax(62px, 0.8fr)",
  carrier: "minmax(96px, 1fr)",
  last_free_day: "minmax(84px, 1fr)",
  demurrage: "minmax(140px, 1fr)",
  return_by: "minmax(92px, 1fr)",
  detention: "minmax(140px, 1fr)",
  master_bill: "minmax(132px, 1fr)",
  booking: "minmax(110px, 1fr)",
  load: "minmax(56px, 1fr)",
};

/** A vessel and voyage need more room than a train. */
const VESSEL_WIDTH = "minmax(96px, 1.4fr)";

/** The most that a column grows for its content, in pixels: any number of a row, and other firms' usual references. */
const FITTED_PX = { number: 640, bill_of_lading: 160, reference: 120 };

/** An upper estimate of the width of a text in a cell, in pixels. */
function textWidth(text: string, isBold: boolean): number {
  const widthOf = (letter: string) => (/[MWmw]|[^ -~]/.test(letter) ? 13.5 : /[A-Z]/.test(letter) ? 9.8 : 8.6);
  return Math.ceil([...text].reduce((sum, letter) => sum + widthOf(letter), 0) * (isBold ? 1 : 0.95));
}

/** Widens the track of a column of identifiers, which differ at their end and so must not be cut. */
function fitted(track: string, name: ColumnName, rows: readonly Row[]): string {
  if (name !== "number" && name !== "bill_of_lading" && name !== "reference") return track;
  const widths = rows.map((row) =>
    name === "number" ? textWidth(displayNumber(row), true) : textWidth(row[name] ?? "", false),
  );
  const needed = Math.min(FITTED_PX[name], Math.max(0, ...widths));
  return track.replace(/\d+(?=px)/, (px) => String(Math.max(Number(px), needed)));
}

/** The columns of a table, wide enough for the identifiers of `rows`. */
export function useColumns(
  names: readonly ColumnName[],
  table: TableName,
  narrow: boolean,
  rows: readonly ListRow[],
  chip: string,
): Column<ListRow>[] {
  const { t, f } = useLocale();
  const visible = narrow ? [...names.filter((name) => name !== "status").slice(0, 2), "status" as const] : names;
  const { party, sample } = useSession();
  const isGoods = table === "products" || table === "lots" || table === "items";
  const showsOwner = isGoods && !sample && rows.some((row) => !row.subject.includes(party ?? ""));
  const narrowWidths = NARROW_OVERRIDES[table] ?? NARROW_WIDTHS;
  const track = (name: ColumnName, n: number) =>
    narrow ? (narrowWidths[n] ?? "1fr") : (WIDTH_OVERRIDES[table]?.[name] ?? DEFAULT_WIDTHS[name]);
  return visible.map((name, n) => ({
    key: name,
    label: t([`columns.${table}.${name}`, `columns.${name}`]),
    width:
      name === "conveyance" && isHiddenOnBoard("date", rows, chip) ? VESSEL_WIDTH : fitted(track(name, n), name, rows),
    right: NUMERIC_COLUMNS.includes(name),
    sortable: name !== "country" && name !== "price",
    always: n === 0,
    extra:
      (HIDDEN_COLUMNS[table]?.includes(name) && !(name === "owner" && showsOwner)) ||
      (table === "shipments" && isHiddenOnBoard(name, rows, chip)),
    cell: (row: ListRow) => renderCell(name, row, f, narrow),
  }));
}
