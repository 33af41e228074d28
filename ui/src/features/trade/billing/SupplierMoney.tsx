// The page of a payment to a supplier, of its refund or of a reallocation, and of their correction.

import type { CustomerAccount, PayableBook, PlacedLine } from "../../../api/generated";
import { useCall, useCallMutation, useHasLoaded, useSubject } from "../../../api/hooks";
import { SecondaryButton } from "../../../components/Blocks";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import type { StoredDraft } from "../../../shared/form/draft";
import type { FormPageProps } from "../../../shared/form/spec";
import { joinParts, useLocale } from "../../../shared/format/format";
import { useRoute } from "../../../shared/navigation/route";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";
import { type SupplierTarget, subjectOf } from "./inputs";
import { SUPPLIER_REFUND_KIND } from "./kinds";
import { type Claim, PaymentForm } from "./PaymentForm";
import { ReceiptForm, ReceiptPage } from "./ReceiptForm";
import "../../../shared/correction/correction.css";

interface Props extends FormPageProps {
  about: string;
  supplier: SupplierTarget;
}

/** What the supplier holds of ours on an item, the largest first. */
function refundable(book: PayableBook | null, item: string, account?: CustomerAccount): Claim[] {
  const invoice = book?.invoices.find(
    ({ id, source, subject }) => id === item || (source === "ledger" && subject === item),
  );
  if (invoice) return [{ currency: invoice.currency, open: Math.max(-invoice.open, 0), reports: [] }];
  const ofAccount = account?.balances.map(({ currency, on_account = 0 }) => ({
    currency,
    free: on_account + (account.credits?.[currency] ?? 0),
  }));
  const claims = (ofAccount ?? book?.advances ?? []).map(({ currency, free }) => ({
    currency,
    open: free,
    reports: [],
  }));
  return claims.sort((a, b) => b.open - a.open);
}

function Refund({ replaced, ...props }: Props & { replaced?: PlacedLine }) {
  const detail = useSubject(props.about);
  const book = useCall({ call: "payable-book", subject: props.about });
  const { f } = useLocale();
  const firm = useSubject(book.data?.supplier).data?.row;
  const item = replaced?.item ?? props.supplier.item ?? props.about;
  const enabled = !replaced && item === props.about && /^part(y|ner):/.test(item);
  const account = useCall({ call: "customer-account", subject: item, side: "supplier", limit: 1 }, { enabled });
  if (!detail.data) return <QueryStatus query={detail} />;
  if (!book.isSuccess) return <QueryStatus query={book} />;
  if (account.isLoading || account.isError) return <QueryStatus query={account} />;
  const choices = replaced
    ? [{ currency: replaced.line.currency, open: 0, reports: [] }]
    : refundable(book.data, item, account.data);
  const [claim] = choices;
  if (!claim) return <ErrorBanner error={{ code: "billing.refund-too-much", values: { expected: "0" } }} />;
  const supplier = { ...props.supplier, item };
  const documents = [...(book.data?.invoices ?? []), ...(book.data?.advances ?? [])];
  const subtitle = joinParts(firm && f.local(firm.name), documents.find(({ id }) => id === item)?.number);
  return (
    <PaymentForm {...props} {...{ claim, choices, supplier, subtitle }} detail={detail.data} earlier={replaced?.line} />
  );
}

/** The transfer that the parts make up. With several, it concerns the supplier's whole account. */
function joined(whole: PlacedLine, { line, supplier }: PlacedLine): PlacedLine {
  const transfer = { ...whole.line.transfer, charges: whole.line.transfer.charges + line.transfer.charges };
  return { ...whole, item: supplier, line: { ...whole.line, amount: whole.line.amount + line.amount, transfer } };
}

function Correction({ payment, ...props }: Props & { payment: string }) {
  const { t, f } = useLocale();
  const parts = useCall({ call: "supplier-payment", payment }, { fresh: true });
  const hasLoaded = useHasLoaded(parts);
  const review = useCallMutation<"supplier-payment-void">();
  const draft = useRoute().query.get("draft") ?? props.draft;
  if (review.data) {
    const signing = { review: review.data, kind: "marketplace.voided", after: ["subject", props.about], draft };
    return <ReviewScreen {...signing} names={{}} summary={<span />} onBack={review.reset} />;
  }
  const whole = parts.data?.length ? parts.data.reduce(joined) : undefined;
  if (!whole || !hasLoaded) return <QueryStatus query={parts} />;
  const { amount, transfer } = whole.line;
  const title = joinParts(t("correct.action"), f.date(transfer.day), transfer.reference);
  return (
    <>
      <section className="sr-card sr-correcting" aria-label={title} data-testid="correcting">
        <strong>{title}</strong>
        <SecondaryButton
          loading={review.isPending}
          onClick={() => review.mutate({ call: "supplier-payment-void", payment })}
          data-testid="void"
        >
          {t("correct.void-only")}
        </SecondaryButton>
      </section>
      <ErrorBanner error={review.error} />
      {amount < 0 && !transfer.moved ? <Refund {...props} replaced={whole} /> : <ReceiptForm {...props} />}
    </>
  );
}

export function SupplierMoneyPage(props: FormPageProps) {
  const { query } = useRoute();
  const saved = (props.savedDraft as StoredDraft | null)?.values;
  const { item, payment } = (saved ?? Object.fromEntries(query)) as SupplierTarget;
  const supplier = { item, payment };
  const about = subjectOf(props);
  if (about && payment) return <Correction {...props} {...{ about, supplier, payment }} />;
  if (about && props.form.kind === SUPPLIER_REFUND_KIND) return <Refund {...props} {...{ about, supplier }} />;
  return <ReceiptPage {...props} supplier={supplier} />;
}
