// The answers to a tender: quotations side by side, or the pledges to a group order.

import { Button } from "@mantine/core";
import type { ReactNode } from "react";
import type { Money, TenderOrder } from "../../../api/generated";
import { Link, Subline, TableHead } from "../../../components/Blocks";
import { openForm } from "../../../shared/form/open";
import { joinParts, useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { StateChip } from "../../../shared/subject/State";
import { priceDigits } from "../sales/orderTerms";

/** Offers are compared without VAT, which only a domestic seller charges. */
const netOf = (total: Money, { calculation }: TenderOrder["sheet"]): Money => ({
  ...total,
  amount: calculation?.net ?? total.amount,
});

const ORDER_KIND = "marketplace.ordered";

const Stage = ({ order }: { order: TenderOrder }) => (
  <StateChip state={order.stage === "quoted" && order.over ? "expired" : order.stage} subjectType="order" />
);

function Lines({ order: { sheet } }: { order: TenderOrder }) {
  const { f } = useLocale();
  const { currency } = sheet;
  return sheet.lines.map(({ product, name, quantity, price }) => (
    <div key={product}>
      {f.local(name)}
      <Subline>
        {f.quantity(quantity)}
        {currency && price !== null && ` × ${f.digits(priceDigits(price, currency))} ${currency}`}
      </Subline>
    </div>
  ));
}

function OrderButton({ order }: { order: TenderOrder }) {
  const { t } = useLocale();
  if (order.stage !== "quoted" || order.over) return null;
  return (
    <WhenUnlocked>
      <Button size="compact-sm" onClick={() => openForm(ORDER_KIND, order.subject)} data-testid="order-quoted">
        {t(`actions.${ORDER_KIND}`)}
      </Button>
    </WhenUnlocked>
  );
}

/** One column for each quotation, the cheapest of each currency first. `seesAll`: we are the buyer. */
export function Comparison({ orders, seesAll }: { orders: TenderOrder[]; seesAll: boolean }) {
  const { t, f } = useLocale();
  const money = ({ sheet }: TenderOrder, amount: number) =>
    amount > 0 && sheet.currency && f.money({ amount, currency: sheet.currency });
  const rows: Array<[string, (order: TenderOrder) => ReactNode]> = [
    [t("buyers.column.number"), (order) => <Link href={subjectUrl(order.subject)}>{order.number}</Link>],
    [t("buyers.column.total"), ({ sheet }) => sheet.total && <strong>{f.money(netOf(sheet.total, sheet))}</strong>],
    [t("buyers.column.goods"), (order) => <Lines order={order} />],
    [t("buyers.column.freight"), (order) => money(order, order.sheet.freight)],
    [t("buyers.column.delivery"), ({ delivery }) => delivery && `${delivery.incoterm} ${f.town(delivery.place)}`],
    [t("buyers.column.by"), ({ delivery }) => f.day(delivery?.by)],
    [t("buyers.column.payment"), ({ sheet }) => f.local(sheet.payment_terms)],
    [t("fields.marketplace.quoted.until"), ({ until }) => f.day(until)],
    [t("fields.note"), ({ sheet }) => sheet.note],
    [
      t("buyers.column.status"),
      (order) => (
        <div className="sr-line">
          <Stage order={order} />
          {seesAll && <OrderButton order={order} />}
        </div>
      ),
    ],
  ];
  return (
    <div className="sr-quotations">
      <table className="sr-tender-table" data-testid="comparison">
        <TableHead columns={[null, ...orders.map((order) => f.local(order.firm))]} />
        <tbody>
          {rows
            .filter(([, cell]) => orders.some(cell))
            .map(([label, cell]) => (
              <tr key={label}>
                <th scope="row">{label}</th>
                {orders.map((order) => (
                  <td key={order.subject}>{cell(order)}</td>
                ))}
              </tr>
            ))}
        </tbody>
      </table>
    </div>
  );
}

/** `seesAll`: we are the seller. */
export function PledgeTable({ orders, seesAll }: { orders: TenderOrder[]; seesAll: boolean }) {
  const { t, f } = useLocale();
  const isPriced = orders.some((order) => order.sheet.total);
  const columns = ["firm", "quantity", ...(isPriced ? ["total"] : []), "status"];
  return (
    <table className="sr-tender-table" data-testid="pledges">
      <TableHead columns={columns.map((name) => t(`buyers.column.${name}`))} />
      <tbody>
        {orders.map((order) => (
          <tr key={order.subject}>
            <td>
              <Link href={subjectUrl(order.subject)}>{joinParts(f.local(order.firm), order.number)}</Link>
            </td>
            <td>{f.quantity(order.sheet.lines[0]?.quantity)}</td>
            {isPriced && <td>{order.sheet.total && f.money(netOf(order.sheet.total, order.sheet))}</td>}
            <td>
              <div className="sr-line">
                <Stage order={order} />
                {!seesAll && <OrderButton order={order} />}
              </div>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
