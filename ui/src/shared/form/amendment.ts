// Derives the form that amends a product, partner or shipment from the form that creates it, prefilled with the current
// details.

import type { JsonValue } from "../../api/generated";
import type { Body } from "../payload";
import { bodyOf } from "../payload";
import { assembleBody } from "./assemble";
import { toFormValues } from "./fill";
import { type Field, type Form, type FormContext, type FormValues, membersOf } from "./spec";

/** Fields that cannot be amended, because other records refer to them. */
const IMMUTABLE_FIELDS = ["number", "orders"];

const currentDetails = (from: FormContext): Body => (from.detail?.amendment ? bodyOf(from.detail.amendment) : {});

/**
 * Applies only the fields changed since the form opened to the newest values. This preserves a concurrent edit, and the
 * seconds of an untouched time, which the form does not show.
 */
function applyEdits(fields: Field[], newest: Body, opened: FormValues, values: FormValues): Body {
  const entered = assembleBody(fields, values).body;
  const merged = { ...newest };
  const changed = fields.filter(({ path }) => JSON.stringify(values[path]) !== JSON.stringify(opened[path]));
  for (const member of changed.flatMap(membersOf)) {
    if (member in entered) merged[member] = entered[member];
    else delete merged[member];
  }
  return merged;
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
    fixed: (from, values) => {
      const newest = currentDetails(from);
      const opened = (values.opened ?? {}) as FormValues;
      const [before, entered] = [(opened.details ?? {}) as FormValues, (values.details ?? {}) as FormValues];
      const merged = applyEdits(details, (newest.details ?? {}) as Body, before, entered);
      return { ...applyEdits(fields, newest, opened, values), details: merged as JsonValue };
    },
  };
}

/** Adds private texts to an amendment. Only changed ones are signed, since each is read from its newest version. */
export function withPrivateTexts(
  form: Form,
  paths: string[],
  current: (from: FormContext, path: string) => string | undefined,
): Form {
  return {
    ...form,
    private: paths.map((path) => ({ path, type: "text", optional: true, when: (from) => !newStatus(from) })),
    start: (from) => {
      const openedPrivate = Object.fromEntries(paths.map((path) => [path, current(from, path) ?? ""]));
      return { ...form.start?.(from), ...openedPrivate, openedPrivate };
    },
    signedPrivate: (entered, values) => {
      const opened = (values.openedPrivate ?? {}) as FormValues;
      const changed = paths.filter((path) => values[path] !== opened[path]);
      return Object.fromEntries(changed.map((path) => [path, entered[path] ?? ""]));
    },
  };
}
