// An invoice: how much, who owes it to whom and until when, and what has been paid as both sides say.

import { useTranslation } from "react-i18next";
import type { Detail, InvoiceView, Money, PaymentView } from "../../api/generated";
import { Banner, Facts, PageHead, Section } from "../../components/Blocks";
import { Actions } from "../../shared/Actions";
import { idOf, nameOf, useFormats } from "../../shared/format";
import type { DetailProps } from "../../shared/Opened";
import { subjectPage } from "../../shared/route";
import { SubjectLink, WhoName } from "../../shared/Said";
import { RowStates } from "../../shared/State";
import { useSession } from "../../shared/session";
import { Timeline } from "../../shared/Timeline";
import { Turn } from "../../shared/Turn";
import { confided, toPay } from "./start";
import { NotFinal, useBilled } from "./Terms";

/** One payment: what the buyer says of it, and what who got the money says. */
function Payment(props: { detail: Detail; of: PaymentView }) {
  const { t } = useTranslation();
  const f = useFormats();
  const { of, detail } = props;
  const amount = confided<Money>(detail, of.record, "amount");
  return (
    <li>
      <span>{of.paid ? t("orders.paid-at", { time: f.when(of.paid) }) : t("orders.paid-unsaid")}</span>
      <span className="sr-soft">{of.came ? t("orders.came-at", { time: f.when(of.came) }) : t("orders.not-come")}</span>
      {amount && <span className="sr-num">{f.money(amount)}</span>}
    </li>
  );
}

function Sum(props: { detail: Detail; view: InvoiceView }) {
  const { t } = useTranslation();
  const f = useFormats();
  const { detail, view } = props;
  const amount = useBilled(detail);
  const left = toPay(detail, view);
  if (!amount) return <p className="sr-soft sr-tight">{t("orders.amount-closed")}</p>;
  const part = left && left.amount > 0 && left.amount < amount.amount && view.standing !== "settled";
  return (
    <p className="sr-sum" data-testid="invoice-amount">
      {f.money(amount)}
      {part && <small className="sr-soft sr-block">{t("orders.left-to-pay", { amount: f.money(left) })}</small>}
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
  const buys = idOf(view.buyer) === party;
  const payee = view.lender ?? view.seller;
  const pledged = buys ? "orders.pledged" : "orders.pledged-others";
  return (
    <div className="sr-detail" data-testid={`detail-${row.subject}`}>
      <PageHead
        title={`${t("types.invoice")} ${view.number}`}
        under={t("orders.invoice-between", { seller: name(view.seller), buyer: name(idOf(view.buyer)) })}
      />
      <div className="sr-line sr-detail-states">
        <RowStates row={row} />
      </div>
      <NotFinal detail={detail} />
      <Sum detail={detail} view={view} />
      <Turn detail={detail} />
      <Actions detail={detail} papers={["invoice"]} />
      <div className="sr-detail-top">
        {view.lender && view.standing !== "settled" && (
          <Banner tone="signed" id="pledged" title={t(pledged, { name: name(view.lender) })}>
            {t("orders.pledged-why")}{" "}
            {view.pledged && (
              <a className="sr-link" href={subjectPage(view.pledged)}>
                {t("types.finance")}
              </a>
            )}
          </Banner>
        )}
        <Facts
          of={[
            [t("fields.marketplace.invoiced.due"), f.zoned(view.due)],
            [t("orders.owes"), !buys && <WhoName key="b" who={view.buyer} names={names} />],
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
              <Payment key={payment.record ?? n} detail={detail} of={payment} />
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
