// The form that asks for a loan, offers one or records one, with its schedule below.

import { useDebouncedValue } from "@mantine/hooks";
import type { Call, LoanInput, LoanTerms, Money, PartyRef } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Section } from "../../../components/Blocks";
import { dateInputInDays } from "../../../shared/form/assemble";
import { parseDate } from "../../../shared/form/dates";
import { toFormValues } from "../../../shared/form/fill";
import { NOTE_FIELD } from "../../../shared/form/notes";
import type { Field, FormPageProps, FormValues } from "../../../shared/form/spec";
import { idOf, useLocale } from "../../../shared/format/format";
import type { Body } from "../../../shared/records/payload";
import { useSession } from "../../../shared/session/session";
import { CallForm, prefillOf } from "./CallForm";
import { ScheduleTable } from "./Figures";

const FIELDS: Field[] = [
  { path: "direction", type: "select", options: ["lend", "borrow"], optionPrefix: "lending.direction" },
  { path: "other", type: "who" },
  { path: "amount", type: "money" },
  { path: "rate", type: "share" },
  { path: "start", type: "day" },
  { path: "maturity", type: "day" },
  { path: "method", type: "select", options: ["annuity", "equal-principal", "bullet"], optionPrefix: "lending.method" },
  { path: "interval_months", type: "select", options: ["1", "3", "6", "12", "0"], optionPrefix: "lending.interval" },
  { path: "grace_days", type: "count" },
  { path: "number", type: "text", optional: true },
  NOTE_FIELD,
];

/** Monthly instalments for a year from today, or the terms of the proposal that is answered or signed again. */
function initialValues(prefill: Body, me: string | null, usuallyLends: boolean): FormValues {
  const start = parseDate(dateInputInDays(0).text)?.day ?? "";
  const maturity = `${Number(start.slice(0, 4)) + 1}${start.slice(4).replace("02-29", "02-28")}`;
  const { lender, borrower } = prefill as { lender?: PartyRef; borrower?: PartyRef };
  const lends = lender ? idOf(lender) === me : usuallyLends;
  const usual = { start, maturity, method: "annuity", interval_months: 1, grace_days: 30 };
  const stated = { ...usual, ...prefill, ...(prefill.loan_terms as Body) };
  const sides = { direction: lends ? "lend" : "borrow", other: lends ? borrower : lender };
  const body = { ...stated, ...sides, interval_months: String(stated.interval_months) };
  return { ...toFormValues(FIELDS, body as Body), replaces: prefill.replaces };
}

const termsOf = (body: Body) =>
  ({
    rate: body.rate,
    method: body.method,
    start: String(body.start).slice(0, 10),
    maturity: String(body.maturity).slice(0, 10),
    interval_months: Number(body.interval_months),
  }) as LoanTerms;

function reviewCall(body: Body, values: FormValues): Call {
  const { other, amount, number, note } = body;
  // A larger number would not be a call at all, and so get no message at its field.
  const grace_days = Math.min(Number(body.grace_days), 9_999);
  const stated = { other, amount, grace_days, number, note, replaces: values.replaces };
  const input = { ...stated, lends: body.direction === "lend", terms: termsOf(body) };
  return { call: "loan-review", input: input as unknown as LoanInput };
}

function Preview({ body }: { body: Body }) {
  const { t } = useLocale();
  const isComplete = ["amount", "rate", "start", "maturity"].every((name) => body[name] !== undefined);
  const [text] = useDebouncedValue(
    isComplete ? JSON.stringify({ amount: body.amount, terms: termsOf(body) }) : "",
    250,
  );
  const stated = JSON.parse(text || "{}") as { amount: Money; terms: LoanTerms };
  const schedule = useCall({ call: "loan-preview", ...stated }, { enabled: text !== "", keepPrevious: true });
  if (!isComplete || !schedule.data) return null;
  return (
    <Section title={t("lending.schedule")} id="schedule">
      <ScheduleTable schedule={schedule.data} />
    </Section>
  );
}

export function LoanForm(page: FormPageProps) {
  const { t } = useLocale();
  const { party, party_view, shared } = useSession();
  // A firm on its own mostly records what it has lent to a customer.
  const usuallyLends = !shared || !!party_view?.profile.roles.includes("lender");
  const prefill = prefillOf(page);
  return (
    <CallForm
      page={page}
      title={t(prefill.replaces ? "lending.steps.countered" : "actions.credit.loan-proposed")}
      subtitle={t("lending.form-why")}
      about={null}
      fields={FIELDS}
      initial={initialValues(prefill, party, usuallyLends)}
      request={reviewCall}
      below={(body) => <Preview body={body} />}
    />
  );
}
