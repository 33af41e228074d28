// The form that records money from a customer or to a supplier, moves earlier money, or corrects any of these.

import { Checkbox, TextInput } from "@mantine/core";
import { useState } from "react";
import type { CashReceiptDraft, Review, UserError } from "../../../api/generated";
import { useCall, useHasLoaded, useSubject } from "../../../api/hooks";
import { call } from "../../../api/host";
import { Banner, Hint, PageHead, SecondaryButton } from "../../../components/Blocks";
import { focusFirstInvalid, useStepFocus } from "../../../components/focus";
import { useShortcuts } from "../../../components/shortcuts";
import { ErrorBanner, LoadingSkeleton, QueryError } from "../../../shared/errors/CallStatus";
import { FormFooter } from "../../../shared/form/Footer";
import { decimalToInput } from "../../../shared/form/numbers";
import type { FormPageProps } from "../../../shared/form/spec";
import { useLocale } from "../../../shared/format/format";
import { CURRENCIES, CURRENCY_CHOICES } from "../../../shared/format/money";
import { SearchSelect } from "../../../shared/inputs/SearchSelect";
import { replaceRoute } from "../../../shared/navigation/route";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";
import { sanctionsWarnings, useSigning } from "../../../shared/signing/signing";
import { Credits, Difference, ItemTable, isSent, type ReceiptProps } from "./Allocations";
import { CustomerSelect } from "./CustomerSelect";
import {
  DayField,
  dayText,
  moneyText,
  type SupplierTarget,
  subjectOf,
  TextField,
  useCorrects,
  useTyped,
} from "./inputs";
import { MOVE_KIND, PAYMENT_KIND, RECEIPT_KIND, SUPPLIER_MOVE_KIND } from "./kinds";
import { Payees } from "./Payees";
import { RejectedNotice } from "./RejectedNotice";
import { assembleReceipt, type ReceiptValues, shownMoney, unitRatio, wantedSum } from "./receiptValues";
import { numberOf } from "./Tables";

const FIELD = /^(amount|charges|fee|day|returned|reference|worth|rate|inverse|allocations\.\d+)$/;
const WARNINGS = [
  "billing-rejected",
  "balance-incomplete",
  "receipt-early",
  "receipt-pledged",
  "receipt-repeated",
  "supplier-repeated",
];
const MISSING = ["billing.amount", "account.nothing-chosen", "account.rate-missing", "account.pledged"];
const RATE_DIGITS = 4;

function MoneyFields({ draft, typed, problems, set }: ReceiptProps) {
  const { t } = useLocale();
  const { currency, amount, charges } = shownMoney(typed, draft);
  // Other money would pay in full at a rate that nobody has confirmed.
  const conversion = typed.conversion?.isInFull ? undefined : typed.conversion;
  // A typed amount keeps the currency that stood beside it.
  const money = { problems, unit: currency, set: (change: ReceiptValues) => set({ ...change, currency, conversion }) };
  return (
    <>
      <CustomerSelect
        side={draft.side}
        value={typed.customer ?? draft.customer}
        onChange={(customer) =>
          customer &&
          set({ customer, allocations: undefined, credits: undefined, conversion: undefined, isNotPledged: false })
        }
      />
      <div className="sr-bill-fields">
        <TextField
          {...money}
          name="amount"
          label={t(draft.source || isSent(draft) ? "fields.amount" : "billing.received")}
          value={amount}
        />
        <SearchSelect
          label={t("forms.currency")}
          data={CURRENCIES.includes(currency) ? CURRENCY_CHOICES : [currency, ...CURRENCY_CHOICES]}
          value={currency}
          onChange={(next) => next && set({ currency: next, conversion: undefined })}
          data-testid="field-currency"
        />
        {!draft.source && isSent(draft) && (
          <TextField
            {...money}
            name="fee"
            label={t("account.supplier.fee")}
            value={typed.fee ?? (draft.fee ? moneyText(draft.fee, currency) : "")}
          />
        )}
        {!draft.source && !isSent(draft) && (
          <TextField {...money} name="charges" label={t("billing.charges")} value={charges} />
        )}
      </div>
      <div className="sr-bill-fields">
        <DayField {...{ problems, set }} name="day" label={t("billing.day")} value={typed.day ?? dayText(draft.day)} />
        <TextField
          {...{ problems, set }}
          name="reference"
          label={t("billing.reference")}
          value={typed.reference ?? draft.reference}
        />
      </div>
    </>
  );
}

/** Banks quote a rate in either direction, so both can be typed. */
function Conversion({ draft, typed, problems, set }: ReceiptProps) {
  const { t, f } = useLocale();
  if (!draft.worth) return null;
  const { amount, currency } = draft.worth;
  const rateOf = (worth: number) => worth / (draft.amount + draft.charges) / unitRatio(draft.currency, currency);
  const rate = rateOf(amount);
  const wanted = wantedSum(draft);
  const inFull = { field: "worth", text: moneyText(wanted, currency), currency, isInFull: true } as const;
  const rateText = (value: number) =>
    value > 0 && Number.isFinite(value) ? decimalToInput(Math.round(value * 10 ** RATE_DIGITS), RATE_DIGITS) : "";
  const fields = [
    ["worth", t("account.worth"), currency, amount ? moneyText(amount, currency) : ""],
    ["rate", t("account.rate", { currency: draft.currency }), currency, rateText(rate)],
    ["inverse", t("account.rate", { currency }), draft.currency, rateText(1 / rate)],
  ] as const;
  return (
    <>
      <div className="sr-bill-fields">
        {fields.map(([field, label, unit, shown]) => (
          <TextField
            key={field}
            {...{ name: field, label, unit, problems }}
            value={typed.conversion?.field === field ? typed.conversion.text : shown}
            set={(change) =>
              set({ ...shownMoney(typed, draft), conversion: { field, text: change[field] ?? "", currency } })
            }
          />
        ))}
      </div>
      {amount === 0 && <Hint>{t("account.rate-needed")}</Hint>}
      {amount === 0 && wanted > 0 && draft.amount > 0 && (
        <SecondaryButton
          onClick={() => set({ ...shownMoney(typed, draft), conversion: inFull })}
          data-testid="pays-in-full"
        >
          {t("account.pays-in-full", {
            amount: f.money({ amount: wanted, currency }),
            rate: `1 ${draft.currency} = ${rateText(rateOf(wanted))} ${currency}`,
          })}
        </SecondaryButton>
      )}
    </>
  );
}

type FieldsProps = ReceiptProps & {
  about: string;
  isCorrection: boolean;
  search: string;
  onSearch(text: string): void;
};

function ReceiptFields(props: FieldsProps) {
  const { t } = useLocale();
  const { draft, typed, problems, set } = props;
  return (
    <div className="sr-bill-stack">
      <MoneyFields {...props} />
      {props.isCorrection && !draft.source && (
        <div className="sr-bill-fields">
          <DayField
            {...{ problems, set }}
            name="returned"
            label={t("account.returned-on")}
            hint={t("account.returned-hint")}
            value={typed.returned ?? dayText(draft.returned ?? null)}
          />
        </div>
      )}
      {!draft.returned && <AllocationFields {...props} />}
    </div>
  );
}

function AllocationFields(props: FieldsProps) {
  const { t, f } = useLocale();
  const { draft, typed, search } = props;
  const isFixed = props.isCorrection || (!draft.worth && !!(draft.source ?? typed.amount));
  const items = draft.allocations.map(({ item }) => item);
  const main = items.length === 1 ? items[0] : items.find(({ subject }) => subject === props.about);
  return (
    <>
      {(draft.more > 0 || search !== "") && (
        <TextInput
          label={t("account.search")}
          description={draft.more > 0 && t("account.more", { number: f.number(draft.more) })}
          value={search}
          onChange={(event) => props.onSearch(event.currentTarget.value)}
        />
      )}
      <ItemTable {...props} movesFrom={isFixed && draft.rest === 0 ? main : undefined} />
      <Credits {...props} />
      {draft.in_credit?.map(([invoice, amount]) => (
        <Banner
          key={invoice}
          tone="late"
          title={t("account.may-be-deducted", {
            number: numberOf(invoice),
            amount: f.money({ amount, currency: draft.worth?.currency ?? draft.currency }),
            action: t("account.move-excess"),
          })}
        />
      ))}
      <Conversion {...props} />
      <Difference {...props} />
      <Payees draft={draft} />
      {draft.pledged && isSent(draft) && (
        <Banner tone="late" title={t("consequences.supplier-pledged", { numbers: draft.pledged })} />
      )}
      {draft.pledged && !isSent(draft) && (
        <Banner tone="late" title={t("consequences.receipt-pledged", { numbers: draft.pledged })}>
          <Checkbox
            label={t("account.not-pledged")}
            checked={typed.isNotPledged ?? false}
            onChange={(event) => props.set({ isNotPledged: event.currentTarget.checked })}
            data-testid="field-not-pledged"
          />
        </Banner>
      )}
      {draft.repeats && (
        <Banner
          tone="late"
          id="receipt-repeated"
          title={t(isSent(draft) ? "consequences.supplier-repeated" : "consequences.receipt-repeated", {
            day: f.date(draft.repeats),
          })}
        />
      )}
    </>
  );
}

function warningsOf(review: Review): string[] {
  const effects = [...(review.correction ?? []), ...review.records.flatMap((record) => record.consequences)];
  return WARNINGS.filter((warning) => effects.some(({ code }) => code === `consequence.${warning}`));
}

/** The sentences above stand for the records, so their warnings are repeated here. */
function RecordWarnings({ review, draft }: { review: Review; draft?: CashReceiptDraft }) {
  const { t, f } = useLocale();
  const warnings = warningsOf({ ...review, correction: [] });
  const supplier = useSubject(draft && isSent(draft) ? draft.customer : null).data?.row;
  return (
    <>
      {supplier && <Hint>{f.pair(t("account.supplier.name"), f.local(supplier.name))}</Hint>}
      {warnings.map((warning) => (
        <Banner key={warning} tone="late" title={t(`consequences.${warning}`)} />
      ))}
      {draft && <Payees draft={draft} />}
    </>
  );
}

interface ReceiptFormProps extends FormPageProps {
  about: string;
  currency?: string;
  rejected?: number;
  /** Set on the supplier's side. */
  supplier?: SupplierTarget;
}

function assembleInput({ about, supplier, form, currency = "USD" }: ReceiptFormProps, typed: ReceiptValues) {
  const moves = form.kind === MOVE_KIND || form.kind === SUPPLIER_MOVE_KIND;
  const assembled = assembleReceipt(supplier?.item ?? about, moves, typed, typed.currency ?? currency);
  if (supplier) assembled.input.side = "supplier";
  if (supplier?.item === about) assembled.input.pays_invoices = true;
  return assembled;
}

function kindOfDraft(draft: CashReceiptDraft | undefined): string {
  if (draft && isSent(draft)) return draft.source ? SUPPLIER_MOVE_KIND : PAYMENT_KIND;
  return draft?.source ? MOVE_KIND : RECEIPT_KIND;
}

export function ReceiptForm(props: ReceiptFormProps) {
  const { t } = useLocale();
  const corrects = useCorrects(props.supplier);
  const signing = useSigning();
  const { typed, set, footer, exit, ...form } = useTyped<ReceiptValues>(props, props.about);
  const [search, onSearch] = useState("");
  const [review, setReview] = useState<Review | null>(null);
  const { input, problems: malformed } = assembleInput(props, typed);
  const request = { call: "receipt-draft", input: { ...input, search }, corrects } as const;
  const asked = useCall(request, { keepPrevious: true, fresh: true, enabled: !review });
  // The form stays when an input is refused, so that it can be changed.
  const [draft, setDraft] = useState<CashReceiptDraft>();
  if (useHasLoaded(asked) && asked.data && asked.data !== draft) setDraft(asked.data);
  const kind = kindOfDraft(draft);
  const formRef = useStepFocus(review || !draft ? null : kind);
  const isRoutine = !corrects && !!draft?.customer.startsWith("partner:");
  const send = async (atOnce: boolean): Promise<UserError[]> => {
    const prepared = await call({ call: "receipt-review", input, corrects });
    // An allocation that has not been on screen is not signed unseen.
    if (!atOnce || asked.isPlaceholderData || warningsOf(prepared).length + sanctionsWarnings(prepared).length > 0) {
      setReview(prepared);
      return [];
    }
    await form.draft.close((id) => signing.sign({ review: prepared.review, draft: id, kind, count: 1 }));
    replaceRoute(exit.parts, exit.query);
    return [];
  };
  const submit = (atOnce: boolean) =>
    malformed.length > 0 ? focusFirstInvalid(formRef.current) : form.submit(() => send(atOnce));
  useShortcuts({ "ctrl+enter": () => submit(false), ...(isRoutine && { "ctrl+s": () => submit(true) }) }, !review);
  if (review) {
    const shown = { review, kind, names: {}, draft: form.draft.id.current, after: exit.parts, query: exit.query };
    return (
      <ReviewScreen
        {...shown}
        summary={<RecordWarnings review={review} draft={draft} />}
        onBack={() => setReview(null)}
      />
    );
  }
  if (!draft) return asked.isError ? <QueryError query={asked} /> : <LoadingSkeleton />;
  // What is merely missing counts once the form is submitted.
  const live = draft.problems.filter(({ code }) => !MISSING.includes(code));
  const problems = [...malformed, ...form.refused, ...(asked.error ? [asked.error] : live)];
  return (
    <div className="sr-form" ref={formRef} data-testid={`form-${props.form.kind}`}>
      <PageHead title={t(`actions.${kind}`)} />
      <RejectedNotice count={props.rejected} />
      <ReceiptFields
        {...{ draft, typed, problems, set, search, onSearch }}
        about={input.about}
        isCorrection={!!corrects}
      />
      <ErrorBanner error={problems.find(({ field }) => !FIELD.test(field ?? "")) ?? form.draft.failed} />
      <FormFooter
        {...footer}
        save={isRoutine ? { label: t("forms.save"), run: () => submit(true) } : undefined}
        onReview={() => submit(false)}
      />
    </div>
  );
}

/** Opened from a list, it first asks for the customer or supplier. */
export function ReceiptPage(props: FormPageProps & { supplier?: SupplierTarget }) {
  const { t } = useLocale();
  const [chosen, choose] = useState<string>();
  const about = subjectOf(props) ?? chosen;
  if (about) return <ReceiptForm {...props} about={about} />;
  return (
    <div className="sr-form" data-testid={`form-${props.form.kind}`}>
      <PageHead title={t(`actions.${props.form.kind}`)} />
      <CustomerSelect side={props.supplier && "supplier"} value={undefined} onChange={choose} />
    </div>
  );
}
