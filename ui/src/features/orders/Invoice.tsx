// The detail view of an invoice: amount, debtor, payee, due date and the payments that each side reports.

import { useTranslation } from "react-i18next";
import type { Detail, InvoiceView, Money, PaymentView } from "../../api/generated";
import { Banner, Facts, PageHead, Section } from "../../components/Blocks";
import { Actions } from "../../shared/Actions";
import { AwaitingAction } from "../../shared/AwaitingAction";
import { idOf, nameOf, useFormats } from "../../shared/format";
import { PartyLink, SubjectLink } from "../../shared/RecordBody";
import { subjectUrl } from "../../shared/route";
import { RowStates } from "../../shared/State";
import type { DetailProps } from "../../shared/SubjectLoader";
import { useSession } from "../../shared/session";
import { Timeline } from "../../shared/Timeline";
import { amountOutstanding, privateField } from "./prefill";
import { UnconfirmedNotice, useInvoiceAmount } from "./Terms";

/** One payment, as reported by the buyer and as confirmed by the payee. */
function PaymentItem(props: { detail: Detail; payment: PaymentView }) {
  const { t } = useTranslation();
  const f = useFormats();
  const { payment, detail } = props;
  const amount = privateField<Money>(detail, payment.record, "amount");
  return (
    <li>
      <span>{payment.paid ? t("orders.paid-at", { time: f.when(payment.paid) }) : t("orders.paid-unsaid")}</span>
      <span className="sr-soft">
        {payment.came ? t("orders.came-at", { time: f.when(payment.came) }) : t("orders.not-come")}
      </span>
      {amount && <span className="sr-num">{f.money(amount)}</span>}
    </li>
  );
}

function InvoiceAmount(props: { detail: Detail; view: InvoiceView }) {
  const { t } = useTranslation();
  const f = useFormats();
  const { detail, view } = props;
  const amount = useInvoiceAmount(detail);
  const outstanding = amountOutstanding(detail, view);
  if (!amount) return <p className="sr-soft sr-tight">{t("orders.amount-closed")}</p>;
  const partlyPaid =
    outstanding && outstanding.amount > 0 && outstanding.amount < amount.amount && view.standing !== "settled";
  return (
    <p className="sr-sum" data-testid="invoice-amount">
      {f.money(amount)}
      {partlyPaid && (
        <small className="sr-soft sr-block">{t("orders.left-to-pay", { amount: f.money(outstanding) })}</small>
      )}
    </p>
  );
}

export function InvoicePage(props: DetailProps & { view: InvoiceView }) {
  const { t } = useTranslation();
  const f = useFormats();
  const { detail, view } = props;
  const { names, row } = detail;
  const name = (id: string) => nameOf(id, names, f.language);
  const { party } = useSession();
  const isBuyer = idOf(view.buyer) === party;
  const payee = view.lender ?? view.seller;
  const pledged = isBuyer ? "orders.pledged" : "orders.pledged-others";
  return (
    <div className="sr-detail" data-testid={`detail-${row.subject}`}>
      <PageHead
        title={`${t("types.invoice")} ${view.number}`}
        subtitle={t("orders.invoice-between", { seller: name(view.seller), buyer: name(idOf(view.buyer)) })}
      />
      <div className="sr-line sr-detail-states">
        <RowStates row={row} />
      </div>
      <UnconfirmedNotice detail={detail} />
      <InvoiceAmount detail={detail} view={view} />
      <AwaitingAction detail={detail} />
      <Actions detail={detail} pdfs={["invoice"]} />
      <div className="sr-detail-top">
        {view.lender && view.standing !== "settled" && (
          <Banner tone="signed" id="pledged" title={t(pledged, { name: name(view.lender) })}>
            {t("orders.pledged-why")}{" "}
            {view.pledged && (
              <a className="sr-link" href={subjectUrl(view.pledged)}>
                {t("types.finance")}
              </a>
            )}
          </Banner>
        )}
        <Facts
          items={[
            [t("fields.marketplace.invoiced.due"), f.zoned(view.due)],
            [t("orders.owes"), !isBuyer && <PartyLink key="b" who={view.buyer} names={names} />],
            [t("orders.payee"), payee !== party && <SubjectLink key="p" id={payee} names={names} />],
            [t("types.order"), <SubjectLink key="o" id={view.order} names={names} />],
            [t("orders.made"), f.zoned(view.made)],
            [t("orders.buyer-says"), view.owed !== null && t(`values.owed.${view.owed ? "yes" : "no"}`)],
          ]}
        />
      </div>
      {view.payments.length > 0 && (
        <Section title={t("orders.payments")} id="payments">
          <ul className="sr-plain sr-trade-list">
            {view.payments.map((payment, n) => (
              <PaymentItem key={payment.record ?? n} detail={detail} payment={payment} />
            ))}
          </ul>
        </Section>
      )}
      <Section title={t("records.timeline")}>
        <Timeline entries={detail.timeline} names={names} />
      </Section>
    </div>
  );
}
