// The fields that the forms of orders and of a customer's terms have in common.

import { errorMessage } from "../../../../api/errors";
import { Autocomplete } from "../../../../components/Select";
import { INCOTERMS } from "../../../../shared/form/commonFields";
import type { CustomField, CustomFieldProps, Field, FormValues } from "../../../../shared/form/spec";
import { useLocale } from "../../../../shared/format/format";
import { CURRENCY_CHOICES } from "../../../../shared/format/money";
import { SearchSelect } from "../../../../shared/inputs/SearchSelect";
import { languageText } from "../orderTerms";
import { scheduleField } from "./schedule";

const LANGUAGES = ["en", "zh", "de", "en+zh", "en+de", "de+zh"];

export function Choice(
  props: CustomFieldProps & { options: Array<{ value: string; label: string }>; required?: boolean },
) {
  const { t } = useLocale();
  const { options, required = false } = props;
  const value = (props.value as string | undefined) || null;
  const data = value && options.every((one) => one.value !== value) ? [{ value, label: value }, ...options] : options;
  return (
    <SearchSelect
      {...{ data, value }}
      label={props.label}
      allowDeselect={!required}
      clearable={!required}
      withAsterisk={required}
      error={props.problems[0] && errorMessage(t, props.problems[0])}
      onChange={(next) => props.set(next ?? undefined)}
      data-testid={`field-${props.path}`}
    />
  );
}

/** A narrow field whose value is one text. */
export function textChoice(path: string, label: string, Input: CustomField["Input"], optional = true): Field {
  const custom: CustomField = {
    Input,
    parse: (value) => (value ? { value: String(value) } : {}),
    fill: (value) => value,
  };
  return { path, label, type: "custom", custom, optional, wide: false, folds: "if-empty" };
}

export const plainOptions = (values: string[]) => values.map((value) => ({ value, label: value }));

export const currencyField = (optional: boolean): Field =>
  textChoice(
    "currency",
    "forms.currency",
    (props) => <Choice {...props} options={CURRENCY_CHOICES} required={!optional} />,
    optional,
  );

export const LANGUAGE_FIELD = textChoice("language", "sales.language", function LanguageChoice(props) {
  const { t } = useLocale();
  return <Choice {...props} options={LANGUAGES.map((value) => ({ value, label: languageText(t, value) }))} />;
});

/** Banks want these words in English, whatever the language of the documents. */
const TO_ORDER = ["TO ORDER", "TO ORDER OF SHIPPER", "TO ORDER OF ISSUING BANK"];

export function ConsigneeInput({ label, value, problems, path, set }: CustomFieldProps) {
  const { t } = useLocale();
  const error = problems[0] && errorMessage(t, problems[0]);
  return (
    <Autocomplete
      {...{ label, error }}
      data={TO_ORDER}
      value={String(value ?? "")}
      onChange={set}
      data-testid={`field-${path}`}
    />
  );
}

export const INCOTERM_FIELD: Field = { path: "incoterm", type: "select", options: INCOTERMS };
export const PLACE_FIELD: Field = { path: "place", type: "place" };

export const SCHEDULE_FIELD: Field = {
  path: "schedule",
  label: "sales.schedule",
  type: "custom",
  custom: scheduleField,
  optional: true,
};

export const PAYMENT_TEXT_FIELD: Field = {
  path: "payment_text",
  label: "sales.payment-text",
  type: "text",
  optional: true,
};

/** A new schedule replaces the words, and new words the schedule, so that they cannot contradict each other. */
export function withOnePaymentTerm(before: FormValues, next: FormValues): FormValues {
  if (next.payment_text && next.payment_text !== before.payment_text) return { ...next, schedule: [] };
  const isScheduled = Array.isArray(next.schedule) && next.schedule.length > 0 && next.schedule !== before.schedule;
  return isScheduled ? { ...next, payment_text: "" } : next;
}

export const ADDRESS_FIELDS: Field[] = [
  { path: "name", type: "text" },
  { path: "address", type: "text" },
];
