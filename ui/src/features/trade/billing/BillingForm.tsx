// The form of an invoice or a credit note. The core proposes and calculates everything; the user only corrects it.

import { Checkbox, Textarea } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useEffect, useMemo, useState } from "react";
import type { BillingDraft, Row } from "../../../api/generated";
import { useCall, useHasLoaded, useLastError } from "../../../api/hooks";
import { call } from "../../../api/host";
import { Banner, ButtonRow, Hint, PageHead, QuietButton, SecondaryButton } from "../../../components/Blocks";
import { focusFirstInvalid, useStepFocus } from "../../../components/focus";
import { useShortcuts } from "../../../components/shortcuts";
import { useReplaced } from "../../../shared/correction/context";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { FormFooter } from "../../../shared/form/Footer";
import { DeclaredFormPage } from "../../../shared/form/FormPage";
import { Foldable, MoreFields } from "../../../shared/form/MoreFields";
import type { FormPageProps } from "../../../shared/form/spec";
import { joinParts, useLocale } from "../../../shared/format/format";
import { rememberCurrency, tradeCurrency } from "../../../shared/format/money";
import { navigate } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";
import { partyRef } from "../sales/entry/values";
import { useReviewWithGoods } from "../sales/GoodsQuestion";
import { BankAccountSelect } from "./BankAccounts";
import { BillingAmounts } from "./BillingAmounts";
import { BillingScope, CustomerField, RESET } from "./BillingScope";
import { CreditChoices } from "./CreditChoices";
import { DayField, dayText, OptionalField, subjectOf, TextField, useTyped } from "./inputs";
import { DEPOSIT_KIND } from "./kinds";
import { ImportedSeriesHint, SeriesButton } from "./NumberSeries";
import { SetOffChoice } from "./SetOffs";
import { BilledSums, BillTable } from "./Tables";
import { VatFields } from "./VatFields";
import { assemble, type BillingTask, type BillingValues, hasNoOrder, notifyOf, type PartProps } from "./values";

const FIELDS_WITH_ERRORS =
  /^(number|day|due|currency|discount|vat|supply_day|reduction|deposit|reason|is_final|keeps_|letter_of|consignee|notify|lines\.|fees\.\d+\.)/;

function HeadFields({ credits, draft, typed, problems, set }: PartProps) {
  const { t } = useLocale();
  const field = { problems, set };
  return (
    <div className="sr-bill-fields">
      <div>
        <TextField {...field} name="number" label={t("fields.number")} value={typed.number ?? draft.number} />
        {typed.number === undefined ? (
          <SeriesButton series={credits ? "credit-note" : "invoice"} day={draft.billed.day} />
        ) : (
          <QuietButton size="compact-xs" onClick={() => set({ number: undefined })} data-testid="number-propose">
            {t("number-series.propose")}
          </QuietButton>
        )}
      </div>
      <DayField {...field} name="day" label={t("billing.day")} value={typed.day ?? dayText(draft.billed.day)} />
      {!credits && <DayField {...field} name="due" label={t("billing.due")} value={typed.due ?? dayText(draft.due)} />}
    </div>
  );
}

type FieldsProps = PartProps & { saveDraft(): Promise<void> };

/** What the proposed due date counts from, and a warning if the agreed deposit is not recorded. */
function TermsNotes({ draft, typed, saveDraft }: FieldsProps) {
  const { t, f } = useLocale();
  const { departure, deposit_open: amount } = draft;
  const orders = draft.orders.filter(({ chosen }) => chosen).map(({ row }) => row);
  const recordDeposit = async (about: string) => {
    // Saving puts the draft into the address to which the deposit returns.
    await saveDraft();
    navigate(["form", DEPOSIT_KIND], { about, back: window.location.hash });
  };
  const missing = t("billing.deposit-missing", { amount: f.money({ amount, currency: draft.billed.currency }) });
  return (
    <>
      {departure && typed.due === undefined && (
        <Hint data-testid="due-basis">{t(`billing.departure.${departure.basis}`, { day: f.date(departure.day) })}</Hint>
      )}
      {amount > 0 && (
        <Banner tone="late" id="deposit-missing" title={missing}>
          <ButtonRow>
            {orders.map(({ subject, number }) => (
              <SecondaryButton key={subject} onClick={() => recordDeposit(subject)} data-testid="record-deposit">
                {joinParts(t(`actions.${DEPOSIT_KIND}`), orders.length > 1 && number)}
              </SecondaryButton>
            ))}
          </ButtonRow>
        </Banner>
      )}
    </>
  );
}

/** What the invoice tells the buyer and its bank. */
function PrintedFields({ draft, typed, problems, set }: PartProps) {
  const { t } = useLocale();
  const field = { problems, set };
  const text = (name: "letter_of_credit" | "consignee") => ({
    ...field,
    name,
    value: typed[name] ?? draft.billed[name] ?? "",
  });
  const note = typed.note ?? draft.note ?? "";
  const notify = notifyOf(typed, draft);
  return (
    <>
      <div className="sr-bill-fields">
        <OptionalField {...text("letter_of_credit")} label={t("sales.letter-of-credit")} />
        <OptionalField {...text("consignee")} label={t("sales.consignee")} hint={t("billing.consignee-hint")} />
        {(text("consignee").value || notify.name || notify.address) && (
          <>
            <TextField {...field} name="notify.name" label={t("billing.notify-name")} value={notify.name} />
            <TextField {...field} name="notify.address" label={t("billing.notify-address")} value={notify.address} />
          </>
        )}
      </div>
      <div className="sr-fields">
        <BankAccountSelect
          value={typed.bank ?? draft.bank}
          onChange={(bank) => set({ bank })}
          currency={draft.billed.currency}
        />
        <Foldable name={t("fields.partner_note")} isEmpty={!note}>
          <Textarea
            label={t("fields.partner_note")}
            value={note}
            onChange={(event) => set({ note: event.currentTarget.value })}
            data-testid="field-note"
          />
        </Foldable>
      </div>
    </>
  );
}

function BillingFields(part: FieldsProps) {
  const { t, f } = useLocale();
  const { credits, replaces, draft, typed, problems, set } = part;
  const reason = typed.reason ?? draft.billed.reason;
  const box = (name: "cancels" | "exceed" | "afresh") => (
    <Checkbox
      label={t(`billing.${name}`)}
      checked={typed[name] ?? false}
      onChange={(event) => set({ ...(name === "afresh" && RESET), [name]: event.currentTarget.checked })}
      data-testid={`field-${name}`}
    />
  );
  return (
    <div className="sr-bill-stack">
      <HeadFields {...part} />
      {!credits && !replaces && <ImportedSeriesHint />}
      {!credits && <BillingScope {...part} />}
      <TermsNotes {...part} />
      {draft.earlier.length > 0 && (
        <Hint data-testid="earlier">{t("billing.earlier", { numbers: f.list(draft.earlier) })}</Hint>
      )}
      {credits ? box("cancels") : replaces && !hasNoOrder(draft) && box("afresh")}
      {!typed.cancels && <BillingAmounts {...part} />}
      {credits && <CreditChoices {...part} />}
      <VatFields {...part} />
      {(typed.exceed || problems.some(({ code }) => code === "billing.exceeds")) && box("exceed")}
      {(credits || draft.billed.adjustment < 0 || reason) && (
        <TextField {...{ problems, set }} name="reason" label={t("fields.reason")} value={reason} />
      )}
      <BillTable label={t("billing.total")}>
        <BilledSums billed={draft.billed} isCredit={credits} />
      </BillTable>
      {!credits && !replaces && <SetOffChoice {...part} />}
      {!credits && <PrintedFields {...part} />}
    </div>
  );
}

/** A new invoice without an order starts in the currency in which an order of its customer would. */
function useUsualCurrency({ credits, replaces }: BillingTask, draft: BillingDraft | undefined) {
  const country = useSession().party_view?.profile.country;
  const customer = draft && hasNoOrder(draft) && !credits && !replaces ? draft.target.subject : "";
  const party = partyRef(customer.replace(/^party:(.*):self$/, "$1"));
  const { data } = useCall({ call: "order-draft", purpose: "sale", party }, { enabled: customer !== "" });
  return data && (data.usual.currency ?? tradeCurrency(country));
}

/** The draft for what is typed. The last one stays while the next is calculated, or refused. */
function useBillingDraft(task: BillingTask, typed: Partial<BillingValues>, record: string | undefined) {
  const [draft, setDraft] = useState<BillingDraft>();
  const usual = useUsualCurrency(task, draft);
  const currency = typed.currency ?? usual;
  const { input, problems } = useMemo(
    () => assemble(task, { ...typed, currency }, draft),
    [task, typed, currency, draft],
  );
  const [settled] = useDebouncedValue(input, 200);
  const query = useCall({ call: "billing-draft", input: settled, corrects: record ? { record } : undefined });
  if (query.data && query.data !== draft) setDraft(query.data);
  // The first draft comes before the form has proposed a currency.
  const stated = draft?.problems.filter(({ code }) => code !== "billing.currency-needed");
  const checked = query.error ? [query.error] : (stated ?? []);
  return { draft, query, input, unparsed: problems, problems: [...problems, ...checked] };
}

/** The rows by which the review names the products. */
function productNames(draft: BillingDraft): Record<string, Row> {
  const row = ({ product, number, name }: BillingDraft["lines"][number]) =>
    [product, { ...draft.target, subject: product, type: "product", number, name }] as const;
  return Object.fromEntries(draft.lines.map(row));
}

/** The record's own form. That of an invoice starts with the next number. */
function PlainForm(props: FormPageProps) {
  const enabled = props.form.kind === "marketplace.invoiced";
  const series = useCall({ call: "number-series", series: "invoice" }, { enabled, fresh: true });
  const hasLoaded = useHasLoaded(series);
  if (!enabled) return <DeclaredFormPage {...props} />;
  if (!hasLoaded) return <QueryStatus query={series} />;
  const number = series.data?.next;
  return (
    <DeclaredFormPage {...props} form={{ ...props.form, start: (from) => ({ ...props.form.start?.(from), number }) }} />
  );
}

function BillingForm(props: FormPageProps & { about: string }) {
  const { t, f } = useLocale();
  const { about } = props;
  const { kind } = props.form;
  const { typed, set, footer, ...form } = useTyped<BillingValues>(props, about);
  const corrects = useReplaced()?.corrects;
  const credits = kind === "marketplace.credited";
  const replaces = corrects !== undefined;
  const task = useMemo(() => ({ about, credits, replaces }), [about, credits, replaces]);
  const { draft, query, input, unparsed, problems } = useBillingDraft(task, typed, corrects?.record);
  const { review, ask, dialog, reset } = useReviewWithGoods();
  const formRef = useStepFocus(review || !draft ? null : kind);
  const submit = () =>
    form.submit(async () => {
      if (problems.length > 0) focusFirstInvalid(formRef.current);
      if (unparsed.length === 0 && draft) {
        await ask((answers) => call({ call: "billing-review", input, corrects, goods: Object.values(answers)[0] }));
        if (typed.currency && input.currency) rememberCurrency(input.currency);
      }
      return [];
    });
  useEffect(() => {
    if (form.refused.length > 0) focusFirstInvalid(formRef.current);
  }, [form.refused, formRef]);
  useShortcuts({ "ctrl+enter": submit }, !review && !dialog);
  const error = useLastError(query);
  // Without the order's prices an invoice can only name an amount.
  if (!draft && error?.code === "billing.no-prices" && !credits && !replaces) return <PlainForm {...props} />;
  if (!draft) return <QueryStatus query={query} />;
  if (review) {
    const issuing = review.records.find(({ payload }) => payload.kind === `${kind}.1`);
    const invoice = issuing?.subjects.find((row) => row.type === "invoice")?.subject ?? about;
    const isClosed = review.records.some(({ payload }) => payload.kind === "marketplace.payment-confirmed.1");
    const shown = {
      review,
      kind,
      names: productNames(draft),
      draft: form.draft.id.current,
      after: ["subject", invoice],
    };
    return (
      <>
        {isClosed && !replaces && !typed.set_off && <Hint>{t("billing.closes")}</Hint>}
        <ReviewScreen {...shown} onBack={reset} />
      </>
    );
  }
  // These start empty, which is no mistake yet.
  const shown = problems.filter(({ code }) => code !== "billing.empty" || !(credits || hasNoOrder(draft)));
  const unlisted = form.refused.filter(({ code }) => shown.every((problem) => problem.code !== code));
  const general = unlisted[0] ?? shown.find(({ field }) => !FIELDS_WITH_ERRORS.test(field ?? ""));
  const target = credits && `${t("types.invoice")} ${draft.target.number}`;
  return (
    <div className="sr-form" ref={formRef} data-testid={`form-${kind}`}>
      <PageHead title={t(`actions.${kind}`)} subtitle={joinParts(f.local(draft.customer), target)} />
      <ErrorBanner error={general ?? form.draft.failed} />
      <MoreFields>
        <BillingFields {...task} {...{ draft, typed }} problems={shown} set={set} saveDraft={form.draft.save} />
      </MoreFields>
      <FormFooter {...footer} onReview={submit} />
      {dialog}
    </div>
  );
}

export function BillingPage(props: FormPageProps) {
  const { t } = useLocale();
  const [customer, setCustomer] = useState<string>();
  const about = subjectOf(props) ?? customer;
  if (!about && !props.prefill && !props.savedDraft && props.form.kind === "marketplace.invoiced") {
    return (
      <div className="sr-form" data-testid={`form-${props.form.kind}`}>
        <PageHead title={t("actions.marketplace.invoiced")} />
        <CustomerField onChange={setCustomer} />
      </div>
    );
  }
  return about ? <BillingForm {...props} about={about} /> : <PlainForm {...props} />;
}
