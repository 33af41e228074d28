// The form that reports or confirms a payment under a guarantee.

import type { Call, EventTime, GuaranteeDebt, GuaranteeStep, Money } from "../../../api/generated";
import { useCall, useHasLoaded, useSubject } from "../../../api/hooks";
import { useReplaced } from "../../../shared/correction/context";
import { LoadingSkeleton, QueryError } from "../../../shared/errors/CallStatus";
import { dateInputInDays, formatTimeInput } from "../../../shared/form/assemble";
import type { StoredDraft } from "../../../shared/form/draft";
import { NOTE_FIELD } from "../../../shared/form/notes";
import type { Field, FormPageProps } from "../../../shared/form/spec";
import { joinParts, nameOf, useLocale } from "../../../shared/format/format";
import { toMoneyInput } from "../../../shared/format/money";
import { type Body, bodyOf, viewOf } from "../../../shared/records/payload";
import { CallForm, prefillOf } from "../lending/CallForm";

const FIELDS: Field[] = [{ path: "amount", type: "money" }, { path: "day", type: "day" }, NOTE_FIELD];

/** A payee confirms what was reported, and a payer reports the rest. */
function proposedAmount({ open, reported }: GuaranteeDebt, isConfirmation: boolean): Money | null {
  if (isConfirmation) return reported ?? open;
  return open && { ...open, amount: open.amount - (reported?.amount ?? 0) };
}

export function GuaranteePaymentForm(page: FormPageProps) {
  const { t, f } = useLocale();
  const replaced = useReplaced();
  const saved = page.savedDraft as StoredDraft | null;
  const prefill = replaced
    ? ({ ...bodyOf(replaced.entry.payload), ...replaced.entry.private } as Body)
    : prefillOf(page);
  const guarantee = String(prefill.guarantee ?? saved?.about ?? page.about ?? "");
  const step = (saved?.values.step ?? prefill.payment ?? "paid") as GuaranteeStep;
  const clause = Number(saved?.values.clause ?? prefill.clause ?? 0);
  const detail = useSubject(guarantee);
  const query = useCall({ call: "guarantee", subject: guarantee });
  // The proposed amount must not come from before the last payment.
  const hasLoaded = useHasLoaded(query);
  const view = viewOf(detail.data, "guarantee");
  if (detail.isLoadingError || query.isLoadingError) return <QueryError query={detail.isError ? detail : query} />;
  if (!view || !query.data || !hasLoaded) return <LoadingSkeleton />;
  const isRecourse = step === "repaid" || step === "recovered";
  const isConfirmation = step === "received" || step === "recovered";
  const debt = query.data.calls.find((call) => call.clause === clause)?.[isRecourse ? "recourse" : "claim"];
  const amount = (prefill.amount as Money | undefined) ?? (debt && proposedAmount(debt, isConfirmation));
  const at = prefill.at as EventTime | undefined;
  const day = at ? formatTimeInput(at.time, at.zone).split(" ")[0] : dateInputInDays(0).text;
  const name = (party: string) => nameOf(party, detail.data?.names ?? {}, f.language);
  const payer = name(isRecourse ? view.debtor : view.guarantor);
  const payee = name(isRecourse ? view.guarantor : view.creditor);
  const isWhole = isConfirmation && !debt?.open;
  const request = (body: Body): Call => ({
    call: "guarantee-payment-review",
    input: {
      guarantee,
      clause,
      step,
      amount: body.amount as unknown as Money,
      day: (body.day as string).slice(0, 10),
      note: body.note as string | undefined,
    },
    corrects: replaced?.corrects,
  });
  return (
    <CallForm
      page={page}
      title={t(`credit.payment.${step}`)}
      subtitle={joinParts(view.number, t("credit.debt.sides", { payer, payee }), isWhole && t("credit.debt.whole"))}
      about={guarantee}
      fields={FIELDS}
      initial={{ step, clause, amount: amount ? toMoneyInput(amount) : undefined, day, note: prefill.note ?? "" }}
      request={request}
    />
  );
}
