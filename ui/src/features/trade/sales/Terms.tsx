// Displays the terms of an order, invoice or return, on its page and above the forms that answer it.

import type { ReactNode } from "react";
import type { Delivery, Detail, JsonValue, Money } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Banner, Facts, Hint, PlainList, Section } from "../../../components/Blocks";
import { pricedLines } from "../../../shared/form/prices";
import type { FormLayoutProps } from "../../../shared/form/spec";
import { idOf, useLocale } from "../../../shared/format/format";
import { PartyLink, SubjectLink } from "../../../shared/records/RecordBody";
import { LocalTime } from "../../../shared/time/LocalTime";
import { BankWarning } from "../billing/BankNotice";
import { orderValue } from "./orderValue";
import { PriceTable } from "./PriceTable";
import { invoiceOf, orderOf, pricesOf, privateField, termsOf } from "./prefill";
import { useTermsFacts } from "./TermsFacts";

/** Formats delivery terms: `DAP Duisburg (DEDUI)`. */
export function useFormatDelivery(): (delivery: Delivery) => string {
  const { f } = useLocale();
  return (delivery) => `${delivery.incoterm} ${f.place(delivery.place)}`;
}

/** An order's payment schedule or period and its further terms, as rows for `Facts`. */
export function useOrderTermsFacts(detail: Detail | null): Array<[string, ReactNode]> {
  const { t } = useLocale();
  const view = orderOf({ detail });
  const terms = termsOf(detail, view);
  const periods = view?.periods;
  return [
    [
      t("orders.payment-term"),
      periods && !terms.schedule && !terms.payment_text && t("orders.days", { count: periods.payment }),
    ],
    ...useTermsFacts(!!view && "partner" in view.seller)(terms, orderValue(detail)),
    [t("orders.return-term"), !!periods?.withdrawal && t("orders.days", { count: periods.withdrawal })],
  ];
}

/**
 * Notes that the page includes unconfirmed records: what two peers agreed is shown before any validator has seen it.
 */
export function UnconfirmedNotice(props: { detail: Detail }) {
  const { t } = useLocale();
  if (props.detail.timeline.every((entry) => entry.height !== null)) return null;
  return <Hint data-testid="not-final">{t("orders.not-final")}</Hint>;
}

/** Warns that the prices are not disclosed to us, since no one should agree to prices unseen. */
export function PricesHiddenBanner(props: { by: string }) {
  const { t } = useLocale();
  return (
    <Banner tone="late" id="prices-closed" title={t("orders.prices-closed")}>
      {t("orders.prices-closed-why", { name: props.by })}
    </Banner>
  );
}

/** An invoice's amount. A lender reads it from the financing request instead. */
export function useInvoiceAmount(detail: Detail | null): Money | undefined {
  const view = invoiceOf({ detail });
  const own = privateField<Money>(detail, view?.record, "amount");
  const loan = useCall(
    { call: "open", subject: view?.pledged ?? "" },
    { enabled: !own && Boolean(view?.pledged) },
  ).data;
  return own ?? (loan?.timeline[0]?.private?.amount as Money | undefined);
}

/** Shows the invoice above a form that answers it. */
export function InvoiceFormLayout({ from, children, body }: FormLayoutProps) {
  const { t, f } = useLocale();
  const { detail } = from;
  const view = invoiceOf(from);
  const amount = useInvoiceAmount(detail);
  const bank = useCall({ call: "billing", subject: view?.subject ?? "" }, { enabled: view !== null }).data?.bank;
  if (!view || !detail) return children;
  const paid = privateField<Money>(detail, body.payment as string | undefined, "amount");
  // State that the paid amount is hidden, or the invoice amount would be mistaken for it.
  const reported = paid ? (
    <strong data-testid="invoice-reported">{f.money(paid)}</strong>
  ) : (
    Boolean(body.payment) && t("orders.reported-closed")
  );
  return (
    <>
      <BankWarning notice={bank} isSeller={view.seller === from.me} />
      <section className="sr-card" data-testid="invoice-asked">
        <Facts
          items={[
            [
              t("fields.amount"),
              amount ? <strong key="a">{f.money(amount)}</strong> : !paid && t("orders.amount-closed"),
            ],
            [t("orders.reported"), reported],
            [t("fields.marketplace.invoiced.due"), f.zoned(view.due)],
            [t("orders.owes"), <PartyLink key="b" who={view.buyer} names={detail.names} />],
            [t("orders.payee"), <SubjectLink key="p" id={view.lender ?? view.seller} names={detail.names} />],
            [t("types.order"), view.order && <InvoiceOrders key="o" view={view} names={detail.names} />],
          ]}
        />
      </section>
      {children}
    </>
  );
}

/** Shows the return request and its reason above a form that answers it. */
export function ReturnFormLayout({ from, body, children }: FormLayoutProps) {
  const { t, f } = useLocale();
  const { detail } = from;
  const goodsReturn = orderOf(from)?.returns.find((one) => one.record === body.request);
  if (!goodsReturn || !detail) return children;
  const refund = detail.timeline.find(
    ({ payload, voided_by }) =>
      !voided_by && payload.kind === "marketplace.return-closed.1" && payload.body.request === goodsReturn.record,
  );
  const amount = privateField<Money>(detail, refund?.id, "amount");
  const goods = goodsReturn.lines.map((line) => (
    <div key={line.product}>
      {f.quantity(line.quantity)} <SubjectLink id={line.product} names={detail.names} />
    </div>
  ));
  return (
    <>
      <section className="sr-card" data-testid="return-asked">
        <Facts
          items={[
            [t("fields.lines"), goods],
            [t("fields.reason"), t(`values.reason.${goodsReturn.reason}`)],
            [t("fields.note"), privateField<string>(detail, goodsReturn.record, "note")],
            [
              t("orders.refund"),
              goodsReturn.refund !== null && (amount ? f.money(amount) : f.share(goodsReturn.refund)),
            ],
          ]}
        />
      </section>
      {children}
    </>
  );
}

/** Shows the order's terms above a form that signs them unchanged. */
export function TermsFormLayout({ from, children }: FormLayoutProps) {
  const { t, f } = useLocale();
  const terms = useFormatDelivery();
  const termsFacts = useOrderTermsFacts(from.detail);
  const { detail, me } = from;
  const view = orderOf(from);
  if (!view || !detail) return children;
  const prices = pricesOf(detail, view);
  const lines = view.lines.map(({ product, ordered }) => ({ product, quantity: ordered }));
  const other = [view.buyer, view.seller].map(idOf).find((id) => id !== me) ?? "";
  const termsSection = (
    <Section title={t("orders.terms")} id="order-terms">
      {view.prices && !prices && <PricesHiddenBanner by={f.local(detail.names[other]?.name)} />}
      {prices ? (
        <PriceTable
          prices={prices}
          terms={termsOf(detail, view)}
          lines={pricedLines({ path: "prices", type: "prices" }, { lines: lines as unknown as JsonValue })}
          names={detail.names}
        />
      ) : (
        <PlainList>
          {lines.map((line) => (
            <li key={line.product}>
              <SubjectLink id={line.product} names={detail.names} /> · {f.quantity(line.quantity)}
            </li>
          ))}
        </PlainList>
      )}
      <div className="sr-above">
        <Facts
          items={[
            [t("fields.incoterm"), view.delivery && terms(view.delivery)],
            [t("fields.by"), <LocalTime key="by" time={view.by} place={view.delivery?.place} />],
            ...termsFacts,
          ]}
        />
      </div>
    </Section>
  );
  return (
    <>
      <div className="sr-trade-part">{termsSection}</div>
      {children}
    </>
  );
}

export function InvoiceOrders({
  view,
  names,
}: {
  view: { order: string; more_orders?: string[] };
  names: Detail["names"];
}) {
  return [view.order, ...(view.more_orders ?? [])].map((order) => (
    <div key={order}>
      <SubjectLink id={order} names={names} />
    </div>
  ));
}
