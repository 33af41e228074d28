// Derives the form that amends a product, partner or shipment from the form that creates it, prefilled with the current
// details.

import { AMENDMENT_SHAPE, type JsonValue, type Money } from "../../api/generated";
import { minorDigits } from "../format/money";
import type { Body } from "../records/payload";
import { bodyOf } from "../records/payload";
import { sortedJson } from "../records/versions";
import { assembleBody } from "./assemble";
import { toFormValues } from "./fill";
import { mergeEdits, type Shape } from "./merge";
import { type Field, type Form, type FormContext, type FormValues, membersOf } from "./spec";

/** Fields that cannot be amended, because other records refer to them. */
const IMMUTABLE_FIELDS = ["number", "orders"];

const currentDetails = (from: FormContext): Body => (from.detail?.amendment ? bodyOf(from.detail.amendment) : {});

/**
 * Applies only the fields changed since the form opened to the newest values. This preserves a concurrent edit, and the
 * seconds of an untouched time, which the form does not show.
 */
export function applyEdits(
  fields: Field[],
  newest: Body,
  opened: unknown,
  values: unknown,
  shape: Shape = AMENDMENT_SHAPE,
) {
  const asBody = (input: unknown) => assembleBody(fields, (input ?? {}) as FormValues).body;
  const before = asBody(opened);
  const entered = asBody(values);
  const merged = { ...mergeEdits(before, entered, newest, shape).merged };
  // The members of one field, such as a tariff code and its national digits, change together.
  const joined = fields.map(membersOf).filter((members) => members.length > 1);
  for (const member of joined.filter((members) => members.some((name) => before[name] !== entered[name])).flat()) {
    if (member in entered) merged[member] = entered[member];
    else delete merged[member];
  }
  // Compared as the form shows it, or the seconds of a time would be a colleague's change.
  return { merged, conflicts: mergeEdits(before, entered, asBody(toFormValues(fields, newest)), shape).conflicts };
}

/** The new lifecycle status, if the form was opened only to set it. */
const newStatus = ({ prefill }: FormContext): string | undefined =>
  prefill?.lifecycle && !prefill.revision ? String(prefill.lifecycle) : undefined;

export function amendmentForm(createForm: Form, kind: string): Form {
  const details = createForm.fields.filter((field) => !IMMUTABLE_FIELDS.includes(field.path));
  const fields: Field[] = [
    { path: "details", type: "group", fields: details, when: (from) => !newStatus(from) },
    { path: "reason", type: "text", optional: true },
  ];
  const edited = (from: FormContext, values: FormValues) =>
    applyEdits(
      details,
      (currentDetails(from).details ?? {}) as Body,
      (values.opened as FormValues | undefined)?.details,
      values.details,
    );
  return {
    kind,
    home: createForm.home,
    fields,
    routine: true,
    step: (from) => newStatus(from) && `${kind}.${newStatus(from)}`,
    start: (from) => {
      const opened = toFormValues(fields, currentDetails(from));
      return { ...opened, opened };
    },
    fixed: (from, values) => ({ ...currentDetails(from), details: edited(from, values).merged as JsonValue }),
    conflicts: (from, values) => edited(from, values).conflicts,
  };
}

/** A private value as an import stores it: always a text, and an amount as `USD 85.5`. */
function toText(value: JsonValue | undefined): string {
  if (typeof value !== "object" || value === null) return String(value ?? "");
  const { amount, currency } = value as unknown as Money;
  return `${currency} ${amount / 10 ** minorDigits(currency)}`;
}

function fromText(field: Field, text: string): JsonValue {
  const [currency = "", amount] = text.split(" ");
  return field.type === "money" ? { currency, amount: Math.round(Number(amount) * 10 ** minorDigits(currency)) } : text;
}

export const asTexts = (entered: Body): Body =>
  Object.fromEntries(Object.entries(entered).map(([path, value]) => [path, toText(value)]));

/** Adds private texts to an amendment. Only changed ones are signed, since each is read from its newest version. */
export function withPrivateTexts(
  form: Form,
  fields: Field[],
  current: (from: FormContext, path: string) => string | undefined,
): Form {
  const stored = (from: FormContext) => {
    const filled = fields.flatMap((field) => {
      const text = current(from, field.path);
      return text ? [[field.path, fromText(field, text)]] : [];
    });
    return toFormValues(fields, Object.fromEntries(filled));
  };
  return {
    ...form,
    private: fields.map((field) => ({ ...field, when: (from) => !newStatus(from) })),
    start: (from) => {
      const openedPrivate = stored(from);
      return { ...form.start?.(from), ...openedPrivate, openedPrivate };
    },
    conflicts: (from, values) => [
      ...(form.conflicts?.(from, values) ?? []),
      ...mergeEdits(values.openedPrivate, values, stored(from)).conflicts,
    ],
    signedPrivate: (entered, values) => {
      const opened = (values.openedPrivate ?? {}) as FormValues;
      const isChanged = ({ path }: Field) => sortedJson(values[path] ?? "") !== sortedJson(opened[path] ?? "");
      const changed = fields.filter((field) => isChanged(field) && (field.path in entered || opened[field.path]));
      return Object.fromEntries(changed.map(({ path }) => [path, toText(entered[path])]));
    },
  };
}
