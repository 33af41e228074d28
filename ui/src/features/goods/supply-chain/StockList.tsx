// The stock of all products by lot, now or at the end of a past day.

import type { ReactNode } from "react";
import type { ListedLot, ProductStock, Quantity, StockList } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { EmptyState, Link, Subline, Warning } from "../../../components/Blocks";
import { ascending } from "../../../components/Table";
import { CreateFirstButton } from "../../../shared/actions/CreateButton";
import { QueryStatus } from "../../../shared/errors/CallStatus";
import { parseDate } from "../../../shared/form/dates";
import { useLocale } from "../../../shared/format/format";
import { ExportButton } from "../../../shared/list/ListTools";
import { ListFrame, openUrl, type RowsColumn, RowsTable } from "../../../shared/list/RowsTable";
import { ListToolbar, SearchField } from "../../../shared/list/Toolbar";
import { usePages } from "../../../shared/list/usePages";
import { subjectUrl, useFilterParameter } from "../../../shared/navigation/route";
import { StateChip } from "../../../shared/subject/State";
import { ExpiryDate } from "./ExpiryDate";
import { STOCK_PAGE_SIZE } from "./Stock";
import { isMistypedDay, StockDayField } from "./StockDayField";
import { unknownLotsUrl } from "./UnknownLots";

const OTHER_PLACES = ["blocked", "awaiting_delivery", "in_transit"] as const;
type Place = "on_hand" | (typeof OTHER_PLACES)[number];

/** A product with its sum, or one part of its stock. A product that has only one lot is a single row. */
interface StockRow {
  key: string;
  /** What the row opens. */
  url: string;
  product?: ProductStock;
  lot?: ListedLot;
  /** Goods that belong to no lot. */
  rest?: { label: ReactNode; quantity: Quantity };
}

function useRows(products: ProductStock[]): StockRow[] {
  const { t } = useLocale();
  return products.flatMap((product) => {
    const { gone, items = [] } = product;
    const url = subjectUrl(product.product);
    const head = { key: product.product, url, product };
    if (product.lots.length === 1 && items.length === 0 && !gone) return [{ ...head, lot: product.lots[0] }];
    const parts: Omit<StockRow, "key">[] = [
      ...product.lots.map((lot) => ({ url: lot.suppliers ? url : subjectUrl(lot.lot), lot })),
      ...items.map((quantity) => ({ url, rest: { label: t("stock.list.items"), quantity } })),
    ];
    if (gone) {
      const url = unknownLotsUrl(product.product);
      const quantity = { ...gone, value: -gone.value };
      parts.push({ url, rest: { label: <Link href={url}>{t("stock.list.lot-unknown")}</Link>, quantity } });
    }
    return [head, ...parts.map((part, n) => ({ ...part, key: `${product.product}-${n}` }))];
  });
}

function ProductName({ product: { name, shipped_by_events: byEvents } }: { product: ProductStock }) {
  const { t, f } = useLocale();
  return (
    <>
      {f.local(name)}
      {byEvents && <Subline>{f.pair(t("stock.list.shipped-by-events"), f.list(byEvents.map(f.quantity)))}</Subline>}
    </>
  );
}

function LotCell({ lot }: { lot: ListedLot }) {
  const { t, f } = useLocale();
  return (
    <>
      {lot.suppliers ? lot.number : <Link href={subjectUrl(lot.lot)}>{lot.number}</Link>}{" "}
      {lot.recalled && <StateChip state={lot.undecided ? "possibly-recalled" : "recalled"} />}
      {lot.suppliers?.map((part) => (
        <Subline key={part.lot}>
          <Link href={subjectUrl(part.lot)}>{f.pair(f.local(part.name), f.quantity(part.on_hand))}</Link>
        </Subline>
      ))}
      {lot.recalled && lot.recalled.value > 0 && (
        <Subline>{f.pair(t("stock.list.recalled"), f.quantity(lot.recalled))}</Subline>
      )}
    </>
  );
}

function useColumns(rows: StockRow[], day: string): RowsColumn<StockRow>[] {
  const { t, f } = useLocale();
  const inPlace = (lot: ListedLot | undefined, place: Place) => lot && lot[place].value > 0 && f.quantity(lot[place]);
  const onHand = ({ product, lot, rest }: StockRow) => {
    if (product) return <strong>{f.list(product.remaining.map(f.quantity))}</strong>;
    return rest ? f.quantity(rest.quantity) : inPlace(lot, "on_hand");
  };
  const places = OTHER_PLACES.filter((place) => rows.some(({ lot }) => inPlace(lot, place)));
  return [
    {
      key: "number",
      label: t("columns.number"),
      cell: ({ product, url }) => product && <Link href={url}>{product.number}</Link>,
    },
    { key: "name", label: t("columns.name"), cell: ({ product }) => product && <ProductName product={product} /> },
    { key: "lot", label: t("stock.list.lot"), cell: ({ lot, rest }) => (lot ? <LotCell lot={lot} /> : rest?.label) },
    {
      key: "expires",
      label: t("stock.list.expires"),
      extra: !rows.some(({ lot }) => lot?.expires),
      cell: ({ lot }) => lot && <ExpiryDate expires={lot.expires} day={day} />,
    },
    { key: "on_hand", label: t("stock.list.on_hand"), right: true, always: true, cell: onHand },
    ...places.map((place) => ({
      key: place,
      label: t(`stock.list.${place}`),
      right: true,
      always: true,
      cell: ({ lot }: StockRow) => inPlace(lot, place),
    })),
  ];
}

function StockTable({ products, day, loadMore }: Omit<StockList, "total"> & { loadMore?(): void }) {
  const { t, f } = useLocale();
  const rows = useRows(products);
  return (
    <RowsTable
      id="stock"
      label={`${t("stock.list.day")} ${f.date(day)}`}
      columns={useColumns(rows, day)}
      rows={rows}
      keyOf={({ key }) => key}
      sort={ascending("number")}
      onOpen={({ url }) => openUrl(url)}
      loadMore={loadMore}
    />
  );
}

const ANY_LOT = { table: "lots", text: "", chip: "all", sort: "at", descending: true, offset: 0, limit: 1 } as const;

export function StockListPage() {
  const { t, f } = useLocale();
  const [dayText, setDayText] = useFilterParameter("day");
  const [search, setSearch] = useFilterParameter("text");
  const day = parseDate(dayText)?.day;
  const request = { call: "stock-list", day, search } as const;
  const { query, first, pages, loadMore } = usePages(request, STOCK_PAGE_SIZE, ({ total }) => total);
  const products = pages.flatMap((page) => page.products);
  const hasNoStock = first?.total === 0 && !search && !dayText && !query.isPlaceholderData;
  // A firm that has sold everything still has the stock of earlier days.
  const isEmpty = useCall({ call: "list", ...ANY_LOT }, { enabled: hasNoStock }).data?.total === 0 && hasNoStock;
  const dayField = <StockDayField label={t("stock.list.day")} text={dayText} set={setDayText} />;
  return (
    <ListFrame data-testid="stock-list">
      {!isEmpty && (
        <ListToolbar
          search={<SearchField placeholder={t("stock.list.search")} value={search} onText={setSearch} />}
          filters={[{ key: "day", control: dayField, isInUse: dayText !== "" }]}
        >
          <ExportButton
            request={(_, language) => ({ call: "stock-list-export", day, language })}
            isWorkbookOnly
            disabled={isMistypedDay(dayText)}
          />
        </ListToolbar>
      )}
      <QueryStatus query={query} />
      {first?.is_incomplete && <Warning>{t("stock.list.incomplete")}</Warning>}
      {first?.products.length === 0 && (
        <EmptyState action={isEmpty && <CreateFirstButton kind="supply-chain.lot-made" />}>
          {search ? t("stock.list.no-match", { search }) : t("stock.list.empty", { date: f.date(first.day) })}
        </EmptyState>
      )}
      {first && products.length > 0 && <StockTable key={search} day={first.day} {...{ products, loadMore }} />}
    </ListFrame>
  );
}
