// The form of one step of a loan: a payout, a repayment, a default, a settlement or an answer.

import type { Call, EventTime, Money } from "../../../api/generated";
import { useCall, useHasLoaded, useSubject } from "../../../api/hooks";
import { useReplaced } from "../../../shared/correction/context";
import { LoadingSkeleton, QueryError } from "../../../shared/errors/CallStatus";
import { dateInputInDays, formatTimeInput } from "../../../shared/form/assemble";
import type { StoredDraft } from "../../../shared/form/draft";
import { NOTE_FIELD } from "../../../shared/form/notes";
import type { Field, FormPageProps } from "../../../shared/form/spec";
import { joinParts, useLocale } from "../../../shared/format/format";
import { parseMinorUnits, toMoneyInput } from "../../../shared/format/money";
import { type Body, bodyOf } from "../../../shared/records/payload";
import { CallForm, prefillOf } from "./CallForm";
import { ledgerStep, type PageStep, proposedAmount } from "./steps";

const DAY: Field = { path: "day", type: "day" };

function fieldsOf(step: PageStep, amountLabel: string): Field[] {
  const amount: Field = { path: "amount", type: "text", labelText: amountLabel, optional: step === "settled" };
  if (step === "accepted") return [];
  if (step === "paid-out" || step === "received") return [DAY];
  const isPayment = ["repayment-reported", "repayment-confirmed", "settled"].includes(step);
  return isPayment ? [amount, DAY, NOTE_FIELD] : [NOTE_FIELD];
}

/** Throws the error of the field if its text is no amount. */
function parseAmount(text: unknown, currency: string): number | undefined {
  const amount = typeof text === "string" ? parseMinorUnits(text, currency) : undefined;
  if (typeof amount === "string") throw { code: amount, field: "amount", values: {}, retry: false };
  return amount;
}

export function StepForm(page: FormPageProps) {
  const { t, f } = useLocale();
  const replaced = useReplaced();
  const saved = page.savedDraft as StoredDraft | null;
  const prefill = replaced
    ? ({ ...bodyOf(replaced.entry.payload), ...replaced.entry.private } as Body)
    : prefillOf(page);
  const at = replaced && (prefill.at as EventTime | undefined);
  const day = at ? formatTimeInput(at.time, at.zone).split(" ")[0] : dateInputInDays(0).text;
  const loan = saved?.about ?? page.about ?? String(prefill.loan ?? "");
  const step = (saved?.values.step ?? prefill.step ?? "repayment-confirmed") as PageStep;
  const detail = useSubject(loan);
  const query = useCall({ call: "loan", subject: loan });
  // The proposed amount must not come from before the last repayment.
  const hasLoaded = useHasLoaded(query);
  if (detail.isLoadingError || query.isLoadingError) return <QueryError query={detail.isError ? detail : query} />;
  if (!detail.data || !query.data || !hasLoaded) return <LoadingSkeleton />;
  const { row } = detail.data;
  const sheet = query.data;
  const currency = sheet.schedule?.amount.currency ?? "";
  const proposed = (prefill.amount as Money | undefined)?.amount ?? proposedAmount(step, sheet);
  const amount = proposed > 0 ? toMoneyInput({ amount: proposed, currency }).text : "";
  const request = (body: Body): Call => {
    const input = {
      loan,
      step: ledgerStep(step),
      amount: parseAmount(body.amount, currency),
      day: (body.day as string | undefined)?.slice(0, 10),
      note: body.note as string | undefined,
    };
    return { call: "loan-step-review", input, corrects: replaced?.corrects };
  };
  const open = sheet.open > 0 && f.pair(t("lending.open"), f.money({ amount: sheet.open, currency }));
  return (
    <CallForm
      page={page}
      title={t(`lending.steps.${step}`)}
      subtitle={joinParts(f.local(row.other), row.number, open)}
      about={loan}
      fields={fieldsOf(step, `${t("fields.amount")} (${currency})`)}
      initial={{ step, amount, day, note: prefill.note ?? "" }}
      request={request}
    />
  );
}
