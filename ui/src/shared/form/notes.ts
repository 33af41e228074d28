// Note fields for forms. A note for the partner and an internal note are separate fields.

import type { Field, Form } from "./spec";

/** For the other readers of the record. */
export const NOTE_FIELD: Field = { path: "note", type: "long", optional: true, label: "fields.partner_note" };
/** Printed on documents, so it also reaches a partner that has no key and reads no records. */
export const PRINTED_NOTE_FIELD: Field = { path: "partner_note", type: "long", optional: true };
export const INTERNAL_NOTE: Field = { path: "internal_note", type: "long", optional: true };

/** Every form that has a note has an internal one too. */
export function withInternalNote(form: Form): Form {
  const privateFields = form.private ?? [];
  const hasNote = [...form.fields, ...privateFields].some(
    ({ path }) => path === NOTE_FIELD.path || path === PRINTED_NOTE_FIELD.path,
  );
  return hasNote ? { ...form, private: [...privateFields, INTERNAL_NOTE] } : form;
}
