// The table of an order's lines: quantities ordered, in transit, received, rejected and returned, with prices.

import type { Detail, OrderView, Prices, Quantity } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Subline } from "../../../components/Blocks";
import { subtractQuantity } from "../../../shared/form/numbers";
import { totalPrice } from "../../../shared/form/prices";
import { idOf, useLocale } from "../../../shared/format/format";
import { SubjectLink } from "../../../shared/records/RecordBody";
import { useSession } from "../../../shared/session/session";
import { useReturns } from "../billing/OrderBilling";
import { CalculationTable, useCalculation } from "./CalculationTable";
import { shownPrice } from "./orderTerms";
import { pricesOf, quantityToNumber, termsOf } from "./prefill";

type LineView = OrderView["lines"][number];

function sumOf(quantities: Quantity[]): Quantity | null {
  const [first] = quantities;
  if (!first) return null;
  const scale = Math.max(...quantities.map((amount) => amount.scale));
  const value = quantities.reduce((sum, amount) => sum + amount.value * 10 ** (scale - amount.scale), 0);
  return { value, scale, unit: first.unit };
}

/** The quantity of a line that is packed in shipments not yet counted. */
export function quantityInTransit(view: OrderView, index: number): Quantity | null {
  return sumOf(view.shipments.filter((one) => !one.counted).flatMap((one) => one.holds[index] ?? []));
}

export const isLost = (detail: Detail, sent: OrderView["shipments"][number]): boolean =>
  detail.names[sent.subject]?.transport?.working?.code === "lost";

/** For display: a purchase with our receipts that its order cannot count before the arrival is reported. */
export function useViewWithReceipts(view: OrderView): OrderView {
  const { party } = useSession();
  const uncounted = view.shipments.filter((sent) => !sent.counted);
  const enabled = idOf(view.buyer) === party && uncounted.length > 0;
  const asked = useCall({ call: "goods-receipts", order: view.subject }, { enabled });
  const receipts = (asked.data ?? []).filter(({ shipment }) => uncounted.some((sent) => sent.subject === shipment));
  const rows = receipts.flatMap((receipt) => receipt.lines);
  const total = (line: LineView, part: "received" | "rejected") => {
    const entered = rows.filter((row) => row.ordered_as === line.product).map((row) => row[part]);
    return sumOf([line[part], ...entered]) ?? line[part];
  };
  return {
    ...view,
    lines: view.lines.map((line) => ({
      ...line,
      received: total(line, "received"),
      rejected: total(line, "rejected"),
    })),
    shipments: view.shipments.map((sent) => ({
      ...sent,
      counted: sent.counted || receipts.some(({ shipment }) => shipment === sent.subject),
    })),
  };
}

/** Whether a shipment still travels, as it does after a delivery at the port of loading. */
export const isMoving = (detail: Detail, sent: OrderView["shipments"][number]): boolean =>
  !sent.counted && detail.names[sent.subject]?.status === "under-way";

/** For each line, what was delivered before the order was imported. Empty for an order without a past. */
function useDeliveredBefore(view: OrderView): Quantity[] {
  const enabled = "partner" in view.buyer || "partner" in view.seller;
  const shipped = useCall({ call: "shipped", order: view.subject }, { enabled }).data;
  return shipped?.lines.flatMap((line) => line.before ?? []) ?? [];
}

interface QuantityColumn {
  name: string;
  quantity(line: LineView, index: number): Quantity | null;
  /** Show the column even when it is empty. */
  always?: boolean;
}

function quantityColumns(detail: Detail, view: OrderView, before: Quantity[], back: Quantity[] = []): QuantityColumn[] {
  const stageOf = (sent: OrderView["shipments"][number]) => {
    if (isLost(detail, sent)) return "lost";
    // A buyer without a key counts nothing, so the arrival ends the transit.
    return "partner" in view.buyer && sent.arrived && !isMoving(detail, sent) ? "delivered" : "on-the-way";
  };
  const uncounted = (stage: ReturnType<typeof stageOf>, index: number) => {
    const shipments = view.shipments.filter((sent) => stageOf(sent) === stage);
    return quantityInTransit({ ...view, shipments }, index);
  };
  const pending = view.returns.flatMap(({ standing, lines }) => (["asked", "agreed"].includes(standing) ? lines : []));
  // The ledger counts goods as returned from the request on. A request and its return shipment mean the same goods.
  const returned = (line: LineView, index: number) => {
    const settled = pending
      .filter(({ product }) => product === line.product)
      .reduce((rest, { quantity }) => subtractQuantity(rest, quantity), line.returned);
    const booked = back[index] ?? settled;
    return quantityToNumber(booked) > quantityToNumber(settled) ? booked : settled;
  };
  const all: QuantityColumn[] = [
    { name: "ordered", quantity: (line) => line.ordered, always: true },
    { name: "before", quantity: (_, index) => before[index] ?? null },
    { name: "on-the-way", quantity: (_, index) => uncounted("on-the-way", index) },
    { name: "lost", quantity: (_, index) => uncounted("lost", index) },
    { name: "delivered", quantity: (_, index) => uncounted("delivered", index) },
    { name: "received", quantity: (line) => line.received, always: view.stage === "agreed" },
    { name: "rejected", quantity: (line) => line.rejected },
    { name: "return-pending", quantity: (line, index) => subtractQuantity(line.returned, returned(line, index)) },
    { name: "returned", quantity: returned },
  ];
  return all.filter(
    ({ always, quantity: quantityOf }) => always || view.lines.some((line, index) => quantityOf(line, index)?.value),
  );
}

/** Names the products of an order; in a purchase from a member, with our article numbers. */
function useProductName(detail: Detail, view: OrderView) {
  const { t, f } = useLocale();
  const { party } = useSession();
  const enabled = "party" in view.seller && "party" in view.buyer && view.buyer.party === party;
  const sheet = useCall({ call: "order-sheet", order: view.subject }, { enabled });
  const ours = new Map(sheet.data?.lines.map((line) => [line.product, line.our_number]));
  return (id: string) => {
    const number = ours.get(id);
    return (
      <>
        <SubjectLink id={id} names={detail.names} />
        {number && <Subline>{f.pair(t("sales.articles.ours"), number)}</Subline>}
      </>
    );
  };
}

export function OrderLines({ detail, view }: { detail: Detail; view: OrderView }) {
  const prices = pricesOf(detail, view);
  const lines = view.lines.map(({ product, ordered }) => ({ product, quantity: ordered }));
  const calculation = useCalculation(termsOf(detail, view), lines, prices);
  const nameOf = useProductName(detail, view);
  const hasPast = useDeliveredBefore(view).length > 0;
  if (!calculation) return <ProductTable {...{ detail, view, prices }} />;
  return (
    <>
      <CalculationTable calculation={calculation} nameOf={nameOf} />
      {(view.shipments.length > 0 || hasPast) && <ProductTable detail={detail} view={view} />}
    </>
  );
}

function ProductTable({ detail, view, prices }: { detail: Detail; view: OrderView; prices?: Prices }) {
  const { t, f } = useLocale();
  const nameOf = useProductName(detail, view);
  const isQuotation = view.stage === "enquired" || view.stage === "quoted";
  const shown = useViewWithReceipts(view);
  const columns = quantityColumns(detail, shown, useDeliveredBefore(view), useReturns(view)?.quantities);
  const money = (amount: number) => prices && f.money({ amount, currency: prices.currency });
  const terms = termsOf(detail, view);
  const unitPrice = (line: LineView, index: number) => {
    const price =
      prices && shownPrice(terms, index, line.ordered, { amount: prices.lines[index] ?? 0, currency: prices.currency });
    return price && f.digits(price);
  };
  const totalRow = (label: string, amount: number) => (
    <tr>
      <th scope="row" colSpan={columns.length + 2}>
        {label}
      </th>
      <td>{money(amount)}</td>
    </tr>
  );
  return (
    <div className="sr-trade-scroll">
      <table className="sr-trade" data-testid="order-lines">
        <thead>
          <tr>
            <th scope="col">{t("fields.lines")}</th>
            {columns.map(({ name }) => (
              <th key={name} scope="col">
                {t(name === "ordered" && isQuotation ? "fields.quantity" : `orders.amounts.${name}`)}
              </th>
            ))}
            {prices && <th scope="col">{t("forms.price-each")}</th>}
            {prices && <th scope="col">{t("forms.price-line")}</th>}
          </tr>
        </thead>
        <tbody>
          {shown.lines.map((line, index) => (
            <tr key={line.product}>
              <th scope="row">{nameOf(line.product)}</th>
              {columns.map(({ name, quantity: quantityOf }) => {
                const amount = quantityOf(line, index);
                return <td key={name}>{amount?.value ? f.quantity(amount) : "–"}</td>;
              })}
              {prices && <td>{unitPrice(line, index)}</td>}
              {prices && <td>{money(prices.lines[index] ?? 0)}</td>}
            </tr>
          ))}
        </tbody>
        {prices && (
          <tfoot>
            {prices.freight > 0 && totalRow(t("fields.freight"), prices.freight)}
            {totalRow(t("forms.prices-sum"), totalPrice(prices))}
          </tfoot>
        )}
      </table>
    </div>
  );
}

/** To the ledger an order is fully received even if rejected goods leave it short. */
export function lacksRejectedGoods(view: OrderView): boolean {
  return view.lines.some(
    ({ ordered, received, rejected }) =>
      rejected.value > 0 && subtractQuantity(ordered, subtractQuantity(received, rejected)).value > 0,
  );
}
