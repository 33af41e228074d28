// The stock of all products by lot, now or at the end of a past day.

import { Group, TextInput } from "@mantine/core";
import { type ReactNode, useState } from "react";
import type { ProductStock, Quantity, StockList } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { Hint, Link, SecondaryButton } from "../../../components/Blocks";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { saveFile } from "../../../shared/files/saving";
import { parseDate } from "../../../shared/form/dates";
import { joinParts, useLocale } from "../../../shared/format/format";
import { ExpiryDate } from "../../../shared/goods/ExpiryDate";
import { Pager } from "../../../shared/list/Pager";
import { subjectUrl } from "../../../shared/navigation/route";
import { StateChip } from "../../../shared/subject/State";
import { STOCK_PAGE_SIZE } from "./Stock";
import { isMistypedDay, StockDayField } from "./StockDayField";
import { unknownLotsUrl } from "./UnknownLots";
import "./stock.css";

const OTHER_PLACES = ["blocked", "awaiting_delivery", "in_transit"] as const;
type Place = "on_hand" | (typeof OTHER_PLACES)[number];

/** A part of a product's stock that belongs to no row of a lot. */
function SumRow({ label, quantity, places }: { label: ReactNode; quantity: Quantity; places: Place[] }) {
  const { f } = useLocale();
  return (
    <tr>
      <td />
      <td colSpan={2}>{label}</td>
      {places.map((place) => (
        <td key={place} className="sr-right">
          {place === "on_hand" && f.quantity(quantity)}
        </td>
      ))}
    </tr>
  );
}

function ProductRows({ product, places, day }: { product: ProductStock; places: Place[]; day: string }) {
  const { t, f } = useLocale();
  const { gone, shipped_by_events: byEvents } = product;
  return (
    <tbody>
      <tr>
        <th colSpan={3} scope="rowgroup">
          <Link href={subjectUrl(product.product)}>{joinParts(product.number, f.local(product.name))}</Link>
          {byEvents && <Hint>{f.pair(t("stock.list.shipped-by-events"), f.list(byEvents.map(f.quantity)))}</Hint>}
        </th>
        {places.map((place) => (
          <td key={place} className="sr-right">
            {place === "on_hand" && <strong>{f.list(product.remaining.map(f.quantity))}</strong>}
          </td>
        ))}
      </tr>
      {product.lots.map((lot) => (
        <tr key={lot.lot}>
          <td />
          <td>
            {lot.suppliers ? lot.number : <Link href={subjectUrl(lot.lot)}>{lot.number}</Link>}{" "}
            {lot.recalled && <StateChip state={lot.undecided ? "possibly-recalled" : "recalled"} />}
            {lot.suppliers?.map((part) => (
              <Hint key={part.lot}>
                <Link href={subjectUrl(part.lot)}>{f.pair(f.local(part.name), f.quantity(part.on_hand))}</Link>
              </Hint>
            ))}
            {lot.recalled && lot.recalled.value > 0 && (
              <Hint>{f.pair(t("stock.list.recalled"), f.quantity(lot.recalled))}</Hint>
            )}
          </td>
          <td>
            <ExpiryDate expires={lot.expires} day={day} />
          </td>
          {places.map((place) => (
            <td key={place} className="sr-right">
              {lot[place].value > 0 && f.quantity(lot[place])}
            </td>
          ))}
        </tr>
      ))}
      {product.items?.map((items) => (
        <SumRow key={items.unit} label={t("stock.list.items")} quantity={items} places={places} />
      ))}
      {gone && (
        <SumRow
          label={<Link href={unknownLotsUrl(product.product)}>{t("stock.list.lot-unknown")}</Link>}
          quantity={{ ...gone, value: -gone.value }}
          places={places}
        />
      )}
    </tbody>
  );
}

function StockTable({ list: { day, products }, search }: { list: StockList; search: string }) {
  const { t, f } = useLocale();
  if (products.length === 0 && search) return <Hint>{t("stock.list.no-match", { search })}</Hint>;
  if (products.length === 0) return <Hint>{t("stock.list.empty", { date: f.date(day) })}</Hint>;
  const lots = products.flatMap((product) => product.lots);
  const places: Place[] = ["on_hand", ...OTHER_PLACES.filter((place) => lots.some((lot) => lot[place].value > 0))];
  return (
    <div className="sr-stock sr-stock-list" data-testid="stock-list">
      <table className="sr-num">
        <caption>{`${t("stock.list.day")} ${f.date(day)}`}</caption>
        <thead>
          <tr>
            <th>{t("fields.product")}</th>
            <th>{t("stock.list.lot")}</th>
            <th>{t("stock.list.expires")}</th>
            {places.map((place) => (
              <th key={place} className="sr-right">
                {t(`stock.list.${place}`)}
              </th>
            ))}
          </tr>
        </thead>
        {products.map((product) => (
          <ProductRows key={product.product} {...{ product, places, day }} />
        ))}
      </table>
    </div>
  );
}

export function StockListPage() {
  const { t, f } = useLocale();
  const [{ text, search, offset }, setQuery] = useState({ text: "", search: "", offset: 0 });
  const day = parseDate(text)?.day;
  const asked = useCall({ call: "stock-list", day, search, offset }, { keepPrevious: true });
  const file = useCallMutation<"stock-list-export">(({ name, content }) => saveFile(name, content));
  return (
    <>
      <Group align="end" justify="space-between" mb="sm">
        <StockDayField
          label={t("stock.list.day")}
          text={text}
          set={(typed) => setQuery({ text: typed, search, offset: 0 })}
        />
        <TextInput
          mr="auto"
          label={t("stock.list.search")}
          value={search}
          onChange={(event) => setQuery({ text, search: event.currentTarget.value, offset: 0 })}
          data-testid="stock-list-search"
        />
        <SecondaryButton
          size="sm"
          onClick={() => file.mutate({ call: "stock-list-export", day, language: f.language })}
          disabled={isMistypedDay(text)}
          loading={file.isPending}
          data-testid="stock-list-export"
        >
          {t("lists.export.xlsx")}
        </SecondaryButton>
      </Group>
      <ErrorBanner error={file.error} />
      {asked.data ? <StockTable list={asked.data} search={search} /> : <QueryStatus query={asked} />}
      <Pager
        offset={offset}
        size={STOCK_PAGE_SIZE}
        total={asked.data?.total ?? 0}
        onTurn={(next) => setQuery({ text, search, offset: next })}
      />
    </>
  );
}
