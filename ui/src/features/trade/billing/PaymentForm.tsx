// The form of a refund, of a payment that a lender receives, and of the correction of a buyer's report.
// For a customer without a key it is signed in one step.

import { Checkbox } from "@mantine/core";
import { useState } from "react";
import type {
  BankTransfer,
  BillingPage,
  Detail,
  Money,
  PaymentInput,
  PaymentLine,
  Review,
  SupplierLine,
  UserError,
} from "../../../api/generated";
import { useCall, useSubject } from "../../../api/hooks";
import { call } from "../../../api/host";
import { Hint, PageHead } from "../../../components/Blocks";
import { focusFirstInvalid, useStepFocus } from "../../../components/focus";
import { Select } from "../../../components/Select";
import { useShortcuts } from "../../../components/shortcuts";
import { useReplaced } from "../../../shared/correction/context";
import { ErrorBanner, LoadingSkeleton, QueryError } from "../../../shared/errors/CallStatus";
import { dateInputInDays } from "../../../shared/form/assemble";
import { FormFooter } from "../../../shared/form/Footer";
import { DeclaredFormPage } from "../../../shared/form/FormPage";
import type { FormPageProps } from "../../../shared/form/spec";
import { idOf, joinParts, nameOf, useLocale } from "../../../shared/format/format";
import { replaceRoute } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";
import { hasWarnings, useSigning } from "../../../shared/signing/signing";
import { AccountFacts, BankWarning } from "./BankNotice";
import {
  DayField,
  dayText,
  moneyText,
  Parser,
  type SupplierTarget,
  subjectOf,
  TextField,
  useCorrects,
  useTyped,
} from "./inputs";
import { DEPOSIT_KIND, REFUND_KIND } from "./kinds";
import { ReceiptForm } from "./ReceiptForm";
import { RejectedNotice } from "./RejectedNotice";

interface PaymentValues {
  currency: string;
  amount: string;
  charges: string;
  day: string;
  reference: string;
  /** The buyer's report that is confirmed, or `NO_REPORT`. */
  confirms: string;
  writeOff: boolean;
}

const NO_REPORT = "none";
const FIELDS = ["amount", "charges", "day", "reference"];

/** What is to be paid, and by whom. */
export interface Claim {
  currency: string;
  /** The amount to propose. */
  open: number;
  /** The buyer's unconfirmed reports, if we are the payee. */
  reports: PaymentLine[];
}

function claimOf(page: BillingPage, kind: string, isBuyer: boolean): Claim | null {
  const { order } = page;
  if (order) return { currency: order.currency, open: order.deposit_received - order.deposit_used, reports: [] };
  const [invoice] = page.invoices;
  if (!invoice?.balance || kind === DEPOSIT_KIND) return null;
  const { currency, open, reported } = invoice.balance;
  if (kind === REFUND_KIND) return { currency, open: Math.max(-open, 0), reports: [] };
  if (isBuyer) return { currency, open: open - reported, reports: [] };
  return { currency, open, reports: invoice.payments.filter((payment) => !payment.confirmed) };
}

function assemble(about: string, kind: string, claim: Claim, typed: Partial<PaymentValues>) {
  const parser = new Parser();
  const report = claim.reports.find((one) => typed.confirms === undefined || one.record === typed.confirms);
  const charges = parser.money("charges", typed.charges, claim.currency) ?? 0;
  // Banks take their charges out of the amount that was sent.
  const proposed = Math.max(Math.min(report?.amount ?? claim.open, claim.open) - charges, 0);
  const amount = parser.money("amount", typed.amount, claim.currency) ?? proposed;
  const left = claim.open - amount - charges;
  const input: PaymentInput = {
    about,
    currency: claim.currency,
    amount: kind === REFUND_KIND ? -amount : amount,
    charges,
    day: parser.day("day", typed.day),
    reference: typed.reference ?? report?.transfer.reference,
    confirms: report?.record,
    write_off: left > 0 && typed.writeOff,
  };
  if (kind === REFUND_KIND && amount === 0) parser.fail("amount", "billing.amount");
  return { input, proposed, left, problems: parser.problems };
}

interface FieldsProps {
  kind: string;
  claim: Claim;
  choices?: Claim[];
  typed: Partial<PaymentValues>;
  assembled: ReturnType<typeof assemble>;
  problems: UserError[];
  set(change: Partial<PaymentValues>): void;
}

function PaymentFields({ kind, claim, choices = [], typed, assembled, problems, set }: FieldsProps) {
  const { t, f } = useLocale();
  const { currency } = claim;
  const { input, proposed, left } = assembled;
  const field = { problems, set };
  const money = (amount: number) => f.money({ amount, currency });
  const reports = claim.reports.map((one) => ({
    value: one.record,
    label: joinParts(money(one.amount), f.date(one.transfer.day)),
  }));
  const isSent = kind === "marketplace.paid";
  const isReceipt = kind === "marketplace.payment-confirmed";
  const label = t(isSent || kind === REFUND_KIND ? "fields.amount" : "billing.received");
  const amount = typed.amount ?? (proposed > 0 ? moneyText(proposed, currency) : "");
  return (
    <div className="sr-bill-stack">
      {choices.length > 1 && (
        <Select
          label={t("forms.currency")}
          data={choices.map((choice) => choice.currency)}
          value={currency}
          onChange={(next) => next && set({ currency: next })}
        />
      )}
      {reports.length > 0 && (
        <Select
          label={t("orders.reported")}
          data={[...reports, { value: NO_REPORT, label: t("billing.no-report") }]}
          value={input.confirms ?? NO_REPORT}
          onChange={(confirms) => confirms && set({ confirms })}
          allowDeselect={false}
          data-testid="field-confirms"
        />
      )}
      <div className="sr-bill-fields">
        <TextField {...field} name="amount" label={label} unit={currency} value={amount} />
        {!isSent && (
          <TextField
            {...field}
            name="charges"
            label={t("billing.charges")}
            unit={currency}
            value={typed.charges ?? ""}
          />
        )}
        <DayField
          {...field}
          name="day"
          label={t("billing.day")}
          value={typed.day ?? dayText(dateInputInDays(0).text)}
        />
        <TextField {...field} name="reference" label={t("billing.reference")} value={input.reference ?? ""} />
      </div>
      {left > 0 && kind !== REFUND_KIND && (
        <Hint data-testid="payment-left">{t("orders.left-to-pay", { amount: money(left) })}</Hint>
      )}
      {left > 0 && isReceipt && (
        <Checkbox
          label={t("billing.write-off", { amount: money(left) })}
          checked={typed.writeOff ?? false}
          onChange={(event) => set({ writeOff: event.currentTarget.checked })}
          data-testid="field-write-off"
        />
      )}
    </div>
  );
}

interface PaymentFormProps extends FormPageProps {
  about: string;
  detail: Detail;
  page?: BillingPage;
  claim: Claim;
  /** Of money on account: that in each currency. */
  choices?: Claim[];
  /** Set if a supplier pays money back. */
  supplier?: SupplierTarget;
  /** Its refund that is corrected. */
  earlier?: SupplierLine;
  subtitle?: string;
}

/** The values and the claim, on top of the record that is corrected. */
function usePayment(props: PaymentFormProps) {
  const replaced = useReplaced();
  const form = useTyped<PaymentValues>(props, props.about);
  const corrects = useCorrects(props.supplier);
  const line = props.earlier && { amount: props.earlier, transfer: props.earlier.transfer };
  const { amount, transfer } = (line ?? replaced?.entry.private ?? {}) as { amount?: Money; transfer?: BankTransfer };
  const text = (sum = 0) => amount && moneyText(Math.abs(sum), amount.currency);
  const earlier = { currency: amount?.currency, amount: text(amount?.amount), charges: text(transfer?.charges) };
  const typed = { ...earlier, day: transfer && dayText(transfer.day), reference: transfer?.reference, ...form.typed };
  const claim = props.choices?.find(({ currency }) => currency === typed.currency) ?? props.claim;
  const open = claim.open + Math.abs((amount?.amount ?? 0) + (transfer?.charges ?? 0));
  return { ...form, typed, claim: { ...claim, open }, corrects };
}

export function PaymentForm(props: PaymentFormProps) {
  const { t, f } = useLocale();
  const { about, detail, page, choices } = props;
  const kind = props.supplier ? REFUND_KIND : props.form.kind;
  const { typed, set, footer, draft, claim, corrects, ...form } = usePayment(props);
  const [review, setReview] = useState<Review | null>(null);
  const signing = useSigning();
  const formRef = useStepFocus(review ? null : kind);
  const assembled = assemble(props.supplier?.item ?? about, kind, claim, typed);
  if (props.supplier) assembled.input.side = "supplier";
  const { view } = detail;
  const buyer = !props.supplier && (view.type === "order" || view.type === "invoice") ? view.buyer : null;
  const isRoutine = !corrects && (!!props.supplier || (buyer !== null && "partner" in buyer));
  const send = async (atOnce: boolean): Promise<UserError[]> => {
    const prepared = await call({ call: "payment-review", input: assembled.input, corrects });
    const needsReview = !atOnce || hasWarnings(prepared);
    if (needsReview) setReview(prepared);
    if (needsReview || prepared.problems.length > 0) return prepared.problems;
    await draft.close((id) => signing.sign({ review: prepared.review, draft: id, kind, count: 1 }));
    replaceRoute(["subject", about]);
    return [];
  };
  const submit = (atOnce: boolean) =>
    assembled.problems.length > 0 ? focusFirstInvalid(formRef.current) : form.submit(() => send(atOnce));
  useShortcuts({ "ctrl+enter": () => submit(false), ...(isRoutine && { "ctrl+s": () => submit(true) }) }, !review);
  const bank = kind === "marketplace.paid" ? page?.bank : null;
  if (review) {
    const shown = { review, kind, names: detail.names, draft: draft.id.current, after: ["subject", about] };
    return (
      <>
        <BankWarning notice={bank} isSeller={false} />
        <ReviewScreen
          {...shown}
          summary={props.supplier && <Hint>{props.subtitle}</Hint>}
          onBack={() => setReview(null)}
        />
      </>
    );
  }
  const invoice = page?.invoices[0];
  const other = kind === "marketplace.paid" ? (invoice?.lender ?? invoice?.seller) : buyer && idOf(buyer);
  const subtitle = joinParts(
    other && nameOf(other, detail.names, f.language),
    page ? detail.row.number : f.local(detail.row.name),
  );
  const problems = [...assembled.problems, ...form.refused];
  return (
    <div className="sr-form" ref={formRef} data-testid={`form-${kind}`}>
      <PageHead title={t(`actions.${kind}`)} subtitle={props.subtitle ?? subtitle} />
      <RejectedNotice count={page?.rejected} />
      <BankWarning notice={bank} isSeller={false} />
      {bank && (
        <section className="sr-card" aria-label={t("fields.bank")}>
          <AccountFacts account={bank.account} />
        </section>
      )}
      <ErrorBanner error={problems.find((one) => !FIELDS.includes(one.field ?? "")) ?? draft.failed} />
      <PaymentFields {...{ kind, claim, choices, typed, assembled, problems }} set={set} />
      <FormFooter
        {...footer}
        save={isRoutine ? { label: t("forms.save"), run: () => submit(true) } : undefined}
        onReview={() => submit(false)}
      />
    </div>
  );
}

function AccountRefund(props: FormPageProps & { about: string }) {
  const detail = useSubject(props.about);
  const account = useCall({ call: "customer-account", subject: props.about, limit: 1 });
  const refunded = useReplaced()?.entry.private?.amount as Money | undefined;
  if (detail.isError || account.isError) return <QueryError query={detail.isError ? detail : account} />;
  if (!detail.data || !account.data) return <LoadingSkeleton />;
  const all = account.data.balances.map(({ currency, on_account: open = 0 }) => ({ currency, open, reports: [] }));
  const choices = all.filter(({ open }) => open > 0);
  const [claim] = refunded ? [{ currency: refunded.currency, open: 0, reports: [] }] : [...choices, ...all];
  if (!claim) return <ErrorBanner error={{ code: "billing.refund-too-much", values: { expected: "0" } }} />;
  return <PaymentForm {...props} detail={detail.data} claim={claim} choices={choices} />;
}

/** A lender does not read the invoice's amount, and confirms payments in the record's plain form. */
export function PaymentPage(props: FormPageProps) {
  const about = subjectOf(props);
  const { party } = useSession();
  const detail = useSubject(about);
  const isCorrection = !!useReplaced();
  const isCustomer = /^part(y|ner):/.test(about ?? "");
  const page = useCall({ call: "billing", subject: about ?? "" }, { enabled: about !== null && !isCustomer });
  if (!about) return <DeclaredFormPage {...props} />;
  if (isCustomer) return <AccountRefund {...props} about={about} />;
  if (detail.isError || page.isError) return <QueryError query={detail.isError ? detail : page} />;
  if (!detail.data || !page.data) return <LoadingSkeleton />;
  const [invoice] = page.data.invoices;
  const claim = claimOf(page.data, props.form.kind, !!invoice && idOf(invoice.buyer) === party);
  const confirms = props.form.kind === "marketplace.payment-confirmed" && invoice?.seller === party;
  if (claim && (confirms || props.form.kind === DEPOSIT_KIND))
    return <ReceiptForm {...props} about={about} currency={claim.currency} rejected={page.data.rejected} />;
  if (claim && props.form.kind === "marketplace.paid" && !isCorrection)
    return (
      <ReceiptForm {...props} about={about} currency={claim.currency} rejected={page.data.rejected} supplier={{}} />
    );
  if (claim) return <PaymentForm {...props} {...{ about, claim }} detail={detail.data} page={page.data} />;
  if (props.form.fields.length > 0) return <DeclaredFormPage {...props} />;
  return <ErrorBanner error={{ code: "billing.no-prices", values: { value: detail.data.row.number } }} />;
}
