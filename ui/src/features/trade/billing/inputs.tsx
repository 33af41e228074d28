// What the forms of invoices and payments share: typed text kept as a draft, its parsing, and the review.

import { TextInput, type TextInputProps } from "@mantine/core";
import { useTranslation } from "react-i18next";
import { errorMessage } from "../../../api/errors";
import type { Correcting, UserError } from "../../../api/generated";
import { useReplaced } from "../../../shared/correction/context";
import { DateField } from "../../../shared/form/DateField";
import { localiseDateInput, parseDate } from "../../../shared/form/dates";
import type { StoredDraft } from "../../../shared/form/draft";
import { Foldable } from "../../../shared/form/MoreFields";
import type { FormPageProps, FormValues } from "../../../shared/form/spec";
import { useCallForm } from "../../../shared/form/useCallForm";
import { parseMinorUnits, toMoneyInput } from "../../../shared/format/money";
import { replaceRoute, routeTarget } from "../../../shared/navigation/route";

/** Marks the values of a draft as those of these forms, and not of the record's plain form. */
const MARK = "billing";

/** The subject that the form is about, or null if the record's plain form applies: to prefilled and older drafts. */
export function subjectOf(props: FormPageProps): string | null {
  const saved = props.savedDraft as StoredDraft | null;
  if (saved) return MARK in saved.values ? saved.about : null;
  return props.prefill ? null : props.about;
}

/** What a form on a supplier's account is about, beside the subject of its page. Its draft keeps both. */
export interface SupplierTarget {
  /** The id of an invoice, or the purchase for all its invoices. */
  item?: string;
  /** The id of the payment that is corrected. */
  payment?: string;
}

/** The record, or the payment to a supplier, that the form replaces. */
export function useCorrects(supplier?: SupplierTarget): Correcting | undefined {
  const replaced = useReplaced();
  return supplier?.payment ? { record: supplier.payment } : replaced?.corrects;
}

/** What the user has typed, saved as a draft. A field that is absent shows the core's proposal. */
export function useTyped<T extends object>(props: FormPageProps & { supplier?: SupplierTarget }, about: string) {
  const saved = (props.savedDraft as StoredDraft | null)?.values;
  const form = useCallForm<FormValues>(
    props.form.kind,
    { about },
    props.draft,
    saved ?? { [MARK]: true, ...props.supplier },
  );
  const set = (change: Partial<T>) => form.change((before) => ({ ...before, ...change }));
  const mayDiscard = form.draft.saved !== null || props.draft !== null;
  const exit = props.back ? routeTarget(props.back) : { parts: ["subject", about] };
  const footer = {
    busy: form.busy,
    draft: form.draft,
    mayDiscard,
    onDiscarded: () => replaceRoute(exit.parts, exit.query),
  };
  return { ...form, typed: form.values as Partial<T>, set, footer, exit };
}

/** Parses typed fields and collects their errors. An untouched field gives `undefined`. */
export class Parser {
  readonly problems: UserError[] = [];

  fail(field: string, code: string, values: UserError["values"] = {}): undefined {
    this.problems.push({ code, field, values, retry: false });
    return undefined;
  }

  money(field: string, text: string | undefined, currency: string): number | undefined {
    if (text === undefined) return undefined;
    const amount = text.trim() ? parseMinorUnits(text, currency) : 0;
    return typeof amount === "number" ? amount : this.fail(field, amount);
  }

  day(field: string, text: string | undefined): string | undefined {
    if (text === undefined) return undefined;
    return parseDate(text)?.day ?? this.fail(field, "billing.day", { value: text });
  }
}

export const moneyText = (amount: number, currency: string): string => toMoneyInput({ amount, currency }).text;
export const dayText = (day: string | null): string => localiseDateInput(day ?? "");

interface TextFieldProps {
  name: string;
  label: string;
  value: string;
  problems: readonly UserError[];
  /** Shown after the input. */
  unit?: string;
  hint?: string;
  set(change: Record<string, string>): void;
}

function useInputProps({ name, label, value, problems, hint }: TextFieldProps) {
  const { t } = useTranslation();
  const problem = problems.find((one) => one.field === name);
  const inputWrapperOrder: TextInputProps["inputWrapperOrder"] = ["label", "input", "description", "error"];
  const error = problem && errorMessage(t, problem);
  return { label, value, error, description: hint, inputWrapperOrder, "data-testid": `field-${name}` };
}

export function TextField(props: TextFieldProps) {
  const { name, unit, set } = props;
  return (
    <TextInput
      {...useInputProps(props)}
      onChange={(event) => set({ [name]: event.currentTarget.value })}
      inputMode={unit ? "decimal" : undefined}
      rightSection={unit && <small>{unit}</small>}
      rightSectionWidth={unit ? 44 : undefined}
      autoComplete="off"
    />
  );
}

/** A field that the usual case leaves empty. */
export function OptionalField(props: TextFieldProps) {
  const { name, label, value, problems } = props;
  return (
    <Foldable name={label} isEmpty={!value && problems.every(({ field }) => field !== name)}>
      <TextField {...props} />
    </Foldable>
  );
}

export function DayField(props: TextFieldProps) {
  return <DateField {...useInputProps(props)} onChange={(text) => props.set({ [props.name]: text })} />;
}
