// Form definitions for giving and ending a grant.

import { UNTIL } from "../../../shared/form/commonFields";
import { customField, type Field, type Form } from "../../../shared/form/spec";
import { GrantedSubject, GrantedSubjectField } from "./GrantedSubject";
import { Readers } from "./Readers";

const SUBJECT = customField("subject", {
  Input: GrantedSubjectField,
  Display: GrantedSubject,
  parse: (value) => (typeof value === "string" ? { value } : {}),
  fill: (value) => value,
});
const READER: Field = { path: "reader", type: "party" };

const giveForm: Form = {
  kind: "grants.given",
  home: ["sharing"],
  fields: [SUBJECT, READER, { ...UNTIL, optional: true, folds: "never" }],
  start: (from) => ({ subject: from.detail?.row.subject }),
  Extra: Readers,
};

const endForm: Form = {
  kind: "grants.ended",
  home: ["sharing"],
  fields: [SUBJECT, READER],
};

export const forms: Form[] = [giveForm, endForm];
