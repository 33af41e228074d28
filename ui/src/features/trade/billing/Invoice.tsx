// The detail view of an invoice: amount, debtor, payee, due date and the payments that each side reports.

import { useState } from "react";
import type { BillingPage, Detail, InvoiceSheet, InvoiceView, Money, PaymentView } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import {
  Banner,
  DetailPage,
  DetailTop,
  Digits,
  Facts,
  Hint,
  KeyFigures,
  Link,
  PageHead,
  Section,
  Soft,
  Warning,
} from "../../../components/Blocks";
import { NoticeArea } from "../../../components/NoticeArea";
import { Actions } from "../../../shared/actions/Actions";
import { AwaitingAction } from "../../../shared/actions/AwaitingAction";
import { CorrectButton } from "../../../shared/correction/CorrectButton";
import { daysFromToday, idOf, joinParts, nameOf, useLocale } from "../../../shared/format/format";
import { useParts } from "../../../shared/navigation/parts";
import { subjectUrl } from "../../../shared/navigation/route";
import { PartyLink, SubjectLink } from "../../../shared/records/RecordBody";
import { useSession } from "../../../shared/session/session";
import { RowStates } from "../../../shared/subject/State";
import type { DetailProps } from "../../../shared/subject/SubjectLoader";
import { TimelineSection } from "../../../shared/subject/Timeline";
import { Concerns } from "../../goods/concerns/Concerns";
import { InvoiceMatch } from "../payables/InvoiceMatch";
import { GoodsIssueSection } from "../sales/GoodsIssue";
import { useAwaitsButtons } from "../sales/NextStep";
import { privateField } from "../sales/prefill";
import { InvoiceOrders, UnconfirmedNotice, useInvoiceAmount } from "../sales/Terms";
import { BankWarning } from "./BankNotice";
import { InvoiceMoney } from "./InvoiceMoney";
import { RejectedNotice } from "./RejectedNotice";
import { SetOffs } from "./SetOffs";
import { numberOf, refinedState } from "./Tables";

/** One payment as a lender sees it, who does not read the invoice's balance. */
function PaymentItem({ payment, detail }: { detail: Detail; payment: PaymentView }) {
  const { t, f } = useLocale();
  const amount = privateField<Money>(detail, payment.record, "amount");
  return (
    <li>
      <span>{payment.paid ? t("orders.paid-at", { time: f.when(payment.paid) }) : t("orders.paid-unsaid")}</span>
      <Soft>{payment.came ? t("orders.came-at", { time: f.when(payment.came) }) : t("orders.not-come")}</Soft>
      {amount && <Digits>{f.money(amount)}</Digits>}
    </li>
  );
}

/** The invoice by our books, if we are its buyer. */
function usePayable({ subject, seller }: InvoiceView) {
  const enabled = useSession().party !== seller;
  const book = useCall({ call: "payable-book", subject }, { enabled }).data;
  return book?.invoices.find((invoice) => invoice.subject === subject && !invoice.is_incomplete);
}

function PurchaseMatches({ view }: { view: InvoiceView }) {
  return <InvoiceMatch orders={usePayable(view)?.shares.map(({ order }) => order) ?? []} />;
}

function InvoiceFigures({ detail, view, sheet }: { detail: Detail; view: InvoiceView; sheet?: InvoiceSheet }) {
  const { t, f } = useLocale();
  const amount = useInvoiceAmount(detail);
  const balance = sheet?.balance;
  const owed = usePayable(view)?.open;
  const open = owed ?? balance?.open;
  const money = (minor: number) => amount && f.money({ ...amount, amount: minor });
  const isUnpaid = !view.void && (open === undefined ? view.standing !== "settled" : open > 0);
  const daysLate = balance?.days_late ?? 0;
  const daysLeft = isUnpaid ? daysFromToday(view.due) : 0;
  const tone = isUnpaid && daysLate > 0 ? "late" : undefined;
  // The buyer's own books count the payments that the seller has yet to confirm.
  const reported = owed === undefined ? (balance?.reported ?? 0) : 0;
  return (
    <>
      <KeyFigures
        figures={[
          amount &&
            open !== undefined && {
              label: t("billing.open"),
              value: money(Math.max(open, 0)),
              note: joinParts(
                open < 0 && t("billing.overpaid", { amount: money(-open) }),
                reported > 0 && t("orders.reported-paid", { amount: money(reported) }),
              ),
              tone,
              id: "invoice-open",
            },
          !sheet?.cancelled && {
            label: t("fields.marketplace.invoiced.due"),
            value: f.zoned(view.due),
            note:
              daysLate > 0
                ? t("billing.days-late", { count: daysLate })
                : daysLeft > 0 && t("orders.in-days", { count: daysLeft }),
            tone,
          },
          amount && { label: t("billing.total"), value: money(balance?.total ?? amount.amount), id: "invoice-amount" },
        ]}
      />
      {!amount && <Hint>{t("orders.amount-closed")}</Hint>}
    </>
  );
}

function InvoiceHead({ detail, view, page }: { detail: Detail; view: InvoiceView; page?: BillingPage }) {
  const sheet = page?.invoices[0];
  const replacement = page?.replaced_by;
  const { t, f } = useLocale();
  const name = (id: string) => nameOf(id, detail.names, f.language);
  const owed = usePayable(view)?.open;
  const balance = sheet?.balance;
  const isInTime = balance && (balance.days_late === 0 || (owed ?? balance.open) <= 0);
  const status = (sheet && refinedState(sheet)) ?? detail.row.status;
  return (
    <>
      <PageHead
        title={`${t("types.invoice")} ${view.number}`}
        subtitle={t("orders.invoice-between", { seller: name(view.seller), buyer: name(idOf(view.buyer)) })}
        status={<RowStates row={{ ...detail.row, status, due: isInTime ? null : detail.row.due }} />}
      />
      {view.void && (
        <Banner tone="late" id="invoice-void" title={t("billing.void")}>
          {replacement && (
            <Link href={subjectUrl(replacement)}>{t("billing.replaced-by", { number: numberOf(replacement) })}</Link>
          )}
        </Banner>
      )}
    </>
  );
}

/** The rules take no answer to an invoice that names a partner, even from the member that it is linked to. */
function SellerKeptHint({ view }: { view: InvoiceView }) {
  const { t } = useLocale();
  const isOurs = useSession().party === view.seller;
  return "partner" in view.buyer && !isOurs ? <Hint>{t("billing.seller-kept")}</Hint> : null;
}

/** After so many days, an invoice without a PDF has reached its customer in another way. */
const DAYS_TO_SEND = 7;

/**
 * Whether it is our new, unpaid invoice, and had no PDF when its page was opened: saving must not put another button
 * under the pointer. An opening invoice was sent before it came here.
 */
function useIsUnsent(view: InvoiceView, sheet: InvoiceSheet | undefined): boolean {
  const isOurs = useSession().party === view.seller;
  const options = useCall({ call: "paper-options", subject: view.subject }).data;
  const [withoutPdf, setWithoutPdf] = useState<string>();
  const lacksPdf = options && !options.issued?.some(({ paper }) => paper === "invoice");
  if (lacksPdf && withoutPdf !== view.subject) setWithoutPdf(view.subject);
  const isUnpaid = ["open", "owed"].includes(view.standing) && !view.void && !sheet?.cancelled;
  const isNew = -daysFromToday(view.made) <= DAYS_TO_SEND && !sheet?.billed?.opening;
  return isOurs && isUnpaid && isNew && withoutPdf === view.subject;
}

function PledgedNotice({ detail, view }: { detail: Detail; view: InvoiceView }) {
  const { t, f } = useLocale();
  const isBuyer = idOf(view.buyer) === useSession().party;
  if (!view.lender || view.standing === "settled") return null;
  const name = nameOf(view.lender, detail.names, f.language);
  return (
    <Banner tone="signed" id="pledged" title={t(isBuyer ? "orders.pledged" : "orders.pledged-others", { name })}>
      {t("orders.pledged-why")}{" "}
      {isBuyer
        ? t("orders.pledged-account")
        : view.pledged && <Link href={subjectUrl(view.pledged)}>{t("types.finance")}</Link>}
    </Banner>
  );
}

export function InvoicePage({ detail, view }: DetailProps & { view: InvoiceView }) {
  const { SanctionsHits } = useParts();
  const { t, f } = useLocale();
  const { names, row } = detail;
  const { party } = useSession();
  const isBuyer = idOf(view.buyer) === party;
  const page = useCall({ call: "billing", subject: view.subject }).data;
  const sheet = page?.invoices[0];
  const request = !view.lender && page?.financing_request;
  const money = (amount?: number) =>
    !!amount && sheet?.balance && f.money({ amount, currency: sheet.balance.currency });
  const isLoading = useAwaitsButtons(view.subject);
  const payable = usePayable(view);
  const isOpen = view.standing !== "settled";
  const isUnsent = useIsUnsent(view, sheet);
  const payee = view.lender ?? view.seller;
  return (
    <DetailPage subject={row.subject}>
      <InvoiceHead detail={detail} view={view} page={page} />
      <Actions
        isLoading={isLoading}
        detail={detail}
        next={"partner" in view.buyer ? "marketplace.payment-confirmed" : undefined}
        later={["marketplace.credited", ...(request ? ["credit.finance-asked"] : [])]}
        pdfs={["invoice"]}
        mainPdf={isUnsent ? "invoice" : undefined}
        after={view.seller === party && !view.void && <CorrectButton record={view.record} isPinned />}
      />
      <InvoiceFigures detail={detail} view={view} sheet={sheet} />
      <NoticeArea />
      <UnconfirmedNotice detail={detail} />
      <PurchaseMatches view={view} />
      <RejectedNotice count={page?.rejected} />
      {sheet?.is_incomplete && sheet.balance && <Warning role="status">{t("billing.incomplete")}</Warning>}
      {isOpen && <BankWarning notice={sheet?.bank} isSeller={view.seller === party} />}
      {isOpen && <SellerKeptHint view={view} />}
      {!view.void && <SetOffs subject={view.subject} />}
      <AwaitingAction detail={detail} />
      <DetailTop>
        <Concerns subject={view.subject} />
        <SanctionsHits subject={view.subject} />
        <PledgedNotice detail={detail} view={view} />
        <Facts
          items={[
            [t("billing.split-deposit"), money(page?.split?.deposit)],
            [t("billing.split-balance"), money(page?.split?.balance)],
            [t("billing.deposit-open"), money(page?.split?.deposit_open)],
            [t("orders.owes"), !isBuyer && <PartyLink key="b" who={view.buyer} names={names} />],
            [t("orders.payee"), payee !== party && <SubjectLink key="p" id={payee} names={names} />],
            [t("types.order"), view.order && <InvoiceOrders key="o" view={view} names={names} />],
            [t("types.finance"), request && <Link href={subjectUrl(request)}>{t("orders.financing-asked")}</Link>],
            [t("orders.made"), f.zoned(view.made)],
            [t("orders.buyer-says"), view.owed !== null && t(`values.owed.${view.owed ? "yes" : "no"}`)],
          ]}
        />
      </DetailTop>
      {view.seller === party && !view.order && (
        <GoodsIssueSection subject={view.subject} mayReturn={"partner" in view.buyer} />
      )}
      {sheet && <InvoiceMoney sheet={sheet} payable={payable} names={names} />}
      {!sheet?.balance && view.payments.length > 0 && <Payments detail={detail} view={view} />}
      <TimelineSection detail={detail} />
    </DetailPage>
  );
}

function Payments({ detail, view }: Pick<DetailProps, "detail"> & { view: InvoiceView }) {
  const { t } = useLocale();
  return (
    <Section title={t("orders.payments")} id="payments">
      <ul className="sr-plain sr-trade-list">
        {view.payments.map((payment, n) => (
          <PaymentItem key={payment.record ?? n} detail={detail} payment={payment} />
        ))}
      </ul>
    </Section>
  );
}
