// The form of an invoice or a credit note. The core proposes and calculates everything; the user only corrects it.

import { Checkbox, Textarea } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useMemo, useState } from "react";
import type { BillingDraft, Review, Row, UserError } from "../../../api/generated";
import { useCall, useLastError } from "../../../api/hooks";
import { call } from "../../../api/host";
import { Banner, Hint, PageHead, SecondaryButton } from "../../../components/Blocks";
import { focusFirstInvalid, useStepFocus } from "../../../components/focus";
import { Select } from "../../../components/Select";
import { useShortcuts } from "../../../components/shortcuts";
import { BankAccountSelect } from "../../../shared/billing/BankAccounts";
import { amountText, BilledSums, BillTable, priceDigits } from "../../../shared/billing/Tables";
import { ErrorBanner, QueryStatus } from "../../../shared/CallStatus";
import { FormFooter } from "../../../shared/form/Footer";
import { DeclaredFormPage } from "../../../shared/form/FormPage";
import { openForm } from "../../../shared/form/open";
import type { FormPageProps } from "../../../shared/form/spec";
import { joinParts, useLocale } from "../../../shared/format";
import { Grid, type GridColumn, type GridRow } from "../../../shared/grid/Grid";
import { ReviewScreen } from "../../../shared/ReviewScreen";
import { dayText, moneyText, subjectOf, TextField, useTyped } from "./inputs";
import { DEPOSIT_KIND } from "./kinds";
import { assemble, type BillingValues, isCredit, rowsOf } from "./values";

const FIELDS_WITH_ERRORS = /^(number|day|due|freight|reduction|deposit|reason|lines\.)/;
const NO_SHIPMENT = "none";
/** What a change of the order or shipment proposes anew. */
const RESET = { rows: undefined, freight: undefined, reduction: undefined, deposit: undefined, due: undefined };

interface PartProps {
  about: string;
  draft: BillingDraft;
  typed: Partial<BillingValues>;
  problems: UserError[];
  set(change: Partial<BillingValues>): void;
}

function HeadFields({ about, draft, typed, problems, set }: PartProps) {
  const { t } = useLocale();
  const field = { problems, set };
  const isOrder = about.startsWith("order:");
  const sources = draft.sources.map((row) => ({ value: row.subject, label: row.number }));
  if (isOrder) sources.push({ value: NO_SHIPMENT, label: t("billing.no-shipment") });
  return (
    <div className="sr-bill-fields">
      {sources.length > 1 && (
        <Select
          label={t(isOrder ? "types.shipment" : "types.order")}
          data={sources}
          value={(typed.source ?? draft.source) || NO_SHIPMENT}
          onChange={(source) => source && set({ ...RESET, source: source === NO_SHIPMENT ? "" : source })}
          allowDeselect={false}
          data-testid="field-source"
        />
      )}
      <TextField {...field} name="number" label={t("fields.number")} value={typed.number ?? draft.number} />
      <TextField {...field} name="day" label={t("billing.day")} value={typed.day ?? dayText(draft.billed.day)} />
      {!isCredit(about) && (
        <TextField {...field} name="due" label={t("billing.due")} value={typed.due ?? dayText(draft.due)} />
      )}
    </div>
  );
}

/** What the proposed due date counts from, and a warning if the agreed deposit is not recorded. */
function TermsNotes({ draft, typed }: PartProps) {
  const { t, f } = useLocale();
  const { departure, deposit_open: amount } = draft;
  const missing = t("billing.deposit-missing", { amount: f.money({ amount, currency: draft.billed.currency }) });
  return (
    <>
      {departure && typed.due === undefined && (
        <Hint data-testid="due-basis">{t(`billing.departure.${departure.basis}`, { day: f.date(departure.day) })}</Hint>
      )}
      {amount > 0 && (
        <Banner tone="late" id="deposit-missing" title={missing}>
          <SecondaryButton onClick={() => openForm(DEPOSIT_KIND, draft.target.subject)} data-testid="record-deposit">
            {t(`actions.${DEPOSIT_KIND}`)}
          </SecondaryButton>
        </Banner>
      )}
    </>
  );
}

function useColumns(draft: BillingDraft, credits: boolean): GridColumn[] {
  const { t, f } = useLocale();
  return useMemo(() => {
    const lines = new Map(draft.lines.map((line) => [line.product, line]));
    const amounts = new Map(draft.billed.lines.map((line) => [line.product, line.amount]));
    const { currency } = draft.billed;
    const column = (key: string, label: string, text: (line: BillingDraft["lines"][number]) => string): GridColumn => ({
      key,
      label,
      ...(key !== "name" && { width: 112, numeric: true }),
      show(row: GridRow) {
        const line = lines.get(row.product ?? "");
        return line ? text(line) : "";
      },
    });
    return [
      column("name", t("billing.product"), (line) => `${line.number} ${f.local(line.name)}`),
      column("whole", t(credits ? "billing.invoiced" : "billing.ordered"), (line) => f.quantity(line.whole)),
      column("before", t(credits ? "billing.credited" : "billing.invoiced"), (line) => f.digits(line.before)),
      { key: "quantity", label: t("fields.quantity"), width: 96, numeric: true },
      column("price", t("billing.price"), (line) => f.digits(priceDigits(line.price, currency))),
      column("amount", t("fields.amount"), (line) => amountText(f, amounts.get(line.product) ?? 0, currency)),
    ];
  }, [draft, credits, t, f]);
}

function Lines({ about, draft, typed, problems, set }: PartProps) {
  const { t } = useLocale();
  const columns = useColumns(draft, isCredit(about));
  const rows = useMemo(() => typed.rows ?? rowsOf(draft), [typed.rows, draft]);
  if (!rows.length) return null;
  const grid = { path: "lines", label: t("fields.lines"), columns, rows, problems };
  return <Grid {...grid} fixed onChange={(next) => set({ rows: next })} />;
}

function AmountFields({ about, draft, typed, problems, set }: PartProps) {
  const { t, f } = useLocale();
  const { currency, freight, adjustment, deposit } = draft.billed;
  const credits = isCredit(about);
  const money = (name: "freight" | "reduction" | "deposit", proposed: number) => ({
    ...{ name, problems, set, unit: currency },
    value: typed[name] ?? (proposed > 0 ? moneyText(proposed, currency) : ""),
  });
  const available = t("billing.deposit-left", { amount: f.money({ amount: draft.available, currency }) });
  return (
    <div className="sr-bill-fields">
      {draft.lines.length > 0 && <TextField {...money("freight", freight)} label={t("fields.freight")} />}
      <TextField
        {...money("reduction", credits ? 0 : -adjustment)}
        label={t(credits ? "billing.credit-amount" : "billing.reduction")}
      />
      {!credits && draft.available > 0 && (
        <TextField {...money("deposit", deposit)} label={t("billing.deposit-set-off")} hint={available} />
      )}
    </div>
  );
}

function BillingFields(part: PartProps) {
  const { t, f } = useLocale();
  const { about, draft, typed, problems, set } = part;
  const credits = isCredit(about);
  const box = (name: "cancels" | "exceed") => (
    <Checkbox
      label={t(`billing.${name}`)}
      checked={typed[name] ?? false}
      onChange={(event) => set({ [name]: event.currentTarget.checked })}
      data-testid={`field-${name}`}
    />
  );
  return (
    <div className="sr-bill-stack">
      <HeadFields {...part} />
      <TermsNotes {...part} />
      {draft.earlier.length > 0 && (
        <Hint data-testid="earlier">{t("billing.earlier", { numbers: f.list(draft.earlier) })}</Hint>
      )}
      {credits && box("cancels")}
      {!typed.cancels && <Lines {...part} />}
      {!typed.cancels && <AmountFields {...part} />}
      {(typed.exceed || problems.some((one) => one.code === "billing.exceeds")) && box("exceed")}
      {(credits || draft.billed.adjustment !== 0 || typed.reason) && (
        <TextField {...{ problems, set }} name="reason" label={t("fields.reason")} value={typed.reason ?? ""} />
      )}
      <BillTable label={t("billing.total")}>
        <BilledSums billed={draft.billed} isCredit={credits} />
      </BillTable>
      {!credits && (
        <div className="sr-fields">
          <BankAccountSelect
            value={typed.bank ?? draft.bank}
            onChange={(bank) => set({ bank })}
            currency={draft.billed.currency}
          />
          <Textarea
            label={t("fields.partner_note")}
            value={typed.note ?? ""}
            onChange={(event) => set({ note: event.currentTarget.value })}
            data-testid="field-note"
          />
        </div>
      )}
    </div>
  );
}

/** The draft for what is typed. The last one stays while the next is calculated, or refused. */
function useBillingDraft(about: string, typed: Partial<BillingValues>) {
  const [draft, setDraft] = useState<BillingDraft>();
  const { input, problems } = useMemo(() => assemble(about, typed, draft), [about, typed, draft]);
  const [settled] = useDebouncedValue(input, 200);
  const query = useCall({ call: "billing-draft", input: settled });
  if (query.data && query.data !== draft) setDraft(query.data);
  const checked = query.error ? [query.error] : (draft?.problems ?? []);
  return { draft, query, input, unparsed: problems, problems: [...problems, ...checked] };
}

/** The rows by which the review names the products. */
function productNames(draft: BillingDraft): Record<string, Row> {
  const row = ({ product, number, name }: BillingDraft["lines"][number]) =>
    [product, { ...draft.target, subject: product, type: "product", number, name }] as const;
  return Object.fromEntries(draft.lines.map(row));
}

function BillingForm(props: FormPageProps & { about: string }) {
  const { t, f } = useLocale();
  const { about } = props;
  const { kind } = props.form;
  const { typed, set, footer, ...form } = useTyped<BillingValues>(props, about);
  const { draft, query, input, unparsed, problems } = useBillingDraft(about, typed);
  const [review, setReview] = useState<Review | null>(null);
  const formRef = useStepFocus(review || !draft ? null : kind);
  const submit = () =>
    form.submit(async () => {
      if (problems.length > 0) focusFirstInvalid(formRef.current);
      if (unparsed.length === 0 && draft) setReview(await call({ call: "billing-review", input }));
      return [];
    });
  useShortcuts({ "ctrl+enter": submit }, !review);
  const error = useLastError(query);
  // Without the order's prices an invoice can only name an amount.
  if (!draft && error?.code === "billing.no-prices" && !isCredit(about)) return <DeclaredFormPage {...props} />;
  if (!draft) return <QueryStatus query={query} />;
  if (review) {
    const invoice = review.records[0]?.subjects.find((row) => row.type === "invoice")?.subject ?? about;
    const shown = {
      review,
      kind,
      names: productNames(draft),
      draft: form.draft.id.current,
      after: ["subject", invoice],
    };
    return (
      <>
        {review.records.length > 1 && <Hint>{t("billing.closes")}</Hint>}
        <ReviewScreen {...shown} onBack={() => setReview(null)} />
      </>
    );
  }
  // A credit note starts empty, which is no mistake yet.
  const shown = problems.filter((one) => one.code !== "billing.empty" || !isCredit(about));
  const general = [...form.refused, ...shown].find((one) => !FIELDS_WITH_ERRORS.test(one.field ?? ""));
  const target = `${t(`types.${draft.target.type}`)} ${draft.target.number}`;
  return (
    <div className="sr-form" ref={formRef} data-testid={`form-${kind}`}>
      <PageHead title={t(`actions.${kind}`)} subtitle={joinParts(f.local(draft.customer), target)} />
      <ErrorBanner error={general ?? form.draft.failed} />
      <BillingFields {...{ about, draft, typed }} problems={shown} set={set} />
      <FormFooter {...footer} pinned onReview={submit} />
    </div>
  );
}

export function BillingPage(props: FormPageProps) {
  const about = subjectOf(props);
  return about ? <BillingForm {...props} about={about} /> : <DeclaredFormPage {...props} />;
}
