// Types for declarative forms. A form is a list of fields; `FormPage` renders any form and `assemble` turns its input
// into a record body.

import { type ComponentType, createContext, type ReactNode } from "react";
import type { Call, Detail, JsonValue, Payload, Place, Table, UserError } from "../../api/generated";
import type { RouteTarget } from "../navigation/route";
import type { Body } from "../records/payload";
import type { Conflict } from "./merge";

type FieldType =
  | "text"
  | "long"
  | "local"
  | "quantity"
  | "place"
  | "when"
  | "time"
  | "day"
  | "who"
  | "party"
  | "parties"
  | "subject"
  | "subjects"
  | "record"
  | "select"
  | "many"
  | "yes-no"
  | "country"
  | "count"
  | "grams"
  | "decimal"
  | "share"
  | "money"
  | "prices"
  | "hs"
  | "texts"
  | "group"
  | "list"
  | "flow"
  | "custom";

/** The result of parsing one field: its value for the record, or an error code. */
export interface ParsedField {
  value?: JsonValue;
  problem?: string;
  /** Parameters of the error message. */
  values?: UserError["values"];
  inner?: UserError[];
  /** The value of the member at `nationalPath`. */
  nationalCode?: string;
}

export interface CustomFieldProps {
  label: string;
  path: string;
  /** Errors of this value and of its parts. */
  problems: UserError[];
  value: unknown;
  /** The subject the form was opened from. */
  detail: Detail | null;
  set(value: unknown): void;
}

/** A custom field, rendered and parsed by its feature. */
export interface CustomField {
  Input: ComponentType<CustomFieldProps>;
  parse(value: unknown, path: string): ParsedField;
  /** Converts a prefilled record value to the field's input value. */
  fill(value: JsonValue): unknown;
  /** Merges the default value with a prefilled one, where both are needed. */
  merge?(fresh: unknown, prefilled: unknown): unknown;
  /** Renders the value in a record, where the generic rendering would be unclear. */
  Display?: ComponentType<{ value: JsonValue; body: Body }>;
}

export interface Field {
  path: string;
  /** The label's i18n key, if it does not follow from the path. */
  label?: string;
  /** The label itself, where it names the user's own data. */
  labelText?: string;
  type: FieldType;
  optional?: boolean;
  /**
   * An optional field is folded while it is empty. `never`: the usual case has it. `if-empty`: also a custom field.
   * `until-error`: it only answers an error, and is not offered before.
   */
  folds?: "never" | "if-empty" | "until-error";
  /** The field is shown only if this returns true; otherwise `fixed` may supply its member. */
  when?(from: FormContext): boolean;
  /** `select`, `many`: the values, in the order the record requires. `yes-no`: the two option names, yes first. */
  options?: readonly string[];
  /** `select`, `many`: the i18n key prefix of the options, if not `values.<path>`. */
  optionPrefix?: string;
  /** `subject`, `subjects`: the tables to search. `text`: those whose numbers are suggested, if they are ours. */
  from?: readonly Table[];
  /** The field beside a number that narrows what it offers, as a product does its lots. */
  within?: string;
  /** `subjects`: offers a lot once, however many deliveries it has, and finds it by a serial number too. */
  wholeLots?: boolean;
  /** `subjects`, `texts`, `list`: whether no entries give an empty list rather than an omitted member. */
  empty?: boolean;
  /** `time`: the time is a deadline, so a date alone means the end of that day. */
  endOfDay?: boolean;
  /** `subject`: selecting a subject sets the unit of the sibling quantity field. */
  units?: boolean;
  /** `subject`: a product that does not exist yet can be added. */
  addsProduct?: boolean;
  /** `subject`: the sibling value with the localised name of the goods to look for. It is not part of the record. */
  searchFor?: string;
  /** `hs`: the member that stores a code with national digits; the field's own member stores the first six. */
  nationalPath?: string;
  /** `local`: the text is read abroad, so the English input is always shown as well. */
  abroad?: boolean;
  /** `place`: a factory or warehouse, so a town is offered before its port. */
  site?: boolean;
  /** `place`: the places that are offered before anything is typed. */
  offers?(detail: Detail): Place[];
  /** `long`: the call takes line breaks. Elsewhere lines are joined, since a record's text has none. */
  keepsLines?: boolean;
  /** `who`: only parties with a key of their own. */
  withKey?: boolean;
  /** `parties`: firms with this role come first, and are marked. */
  preferredRole?: string;
  /** `record`: lists the records of the subject's timeline that can be selected. */
  candidates?: (detail: Detail, me: string) => Array<{ id: string; kind: string; note: string }>;
  /** `list`, `group`: the nested fields. */
  fields?: Field[];
  /** `group`: members that it always has and that no field shows. */
  constants?: Body;
  /** `custom`: the custom field's implementation. */
  custom?: CustomField;
  /** `prices`: the priced lines, if they are not the body's `lines`. Without lines there is nothing to price. */
  priced?(body: Body): JsonValue | undefined;
  /** `list`, `group`: show valid, prefilled nested fields as text until the user edits them. */
  collapsible?: boolean;
  /** `list`: an entry's empty, optional fields are folded even if none of its fields is required. */
  foldsAll?: boolean;
  /** `list`: the minimum number of entries. */
  minEntries?: number;
  /** Span the form's full width. The default depends on the type. */
  wide?: boolean;
}

export const customField = (path: string, custom: CustomField): Field => ({ path, type: "custom", custom });

/** The body members that a field sets. */
export const membersOf = (field: Field): string[] =>
  field.nationalPath ? [field.path, field.nationalPath] : [field.path];

/** A form's input values by path. They must be JSON-serialisable, because drafts store them. */
export type FormValues = { [path: string]: unknown };

export interface FormContext {
  detail: Detail | null;
  /** The subject that `Form.relatedSubject` names, if visible to us. Only available in `start`. */
  related?: Detail | null;
  /** did:key of the party that signs. */
  me: string;
  /** The letter in this computer's numbers. */
  letter?: string;
  /** Our firm's country. */
  country?: string;
  /** Prefilled members that no field shows. */
  prefill?: Body;
}

/** Props of a form's layout component, which wraps the fields and sees their current values. */
export interface FormLayoutProps {
  /** The body and the private fields, as far as the input parses. */
  body: Body;
  privateBody: Body;
  from: FormContext;
  children: ReactNode;
}

export interface FormExtraProps {
  values: FormValues;
  from: FormContext;
  set(values: FormValues): void;
}

/** Non-blocking hints about fields, by path. */
export interface FieldHints {
  /** Renders the hint shown beside a field. */
  render(path: string): ReactNode;
  /** Whether there is a warning about the field's value. */
  hasWarning(path: string): boolean;
}
export const FieldHintsContext = createContext<FieldHints>({ render: () => null, hasWarning: () => false });

export interface Form {
  kind: string;
  fields: Field[];
  /** Private fields, disclosed only to the record's readers. Their paths must not also occur in `fields`. */
  private?: Field[];
  /** The private fields to sign, if not all that were entered. */
  signedPrivate?(entered: Body, values: FormValues): Body;
  /** A second subject that supplies initial values, such as a shipment's order. */
  relatedSubject?(detail: Detail): string | null | undefined;
  /** The initial values, including private fields. */
  start?(from: FormContext): FormValues;
  /** Adjusts the values after a change, where one field depends on others. */
  deriveValues?(from: FormContext, before: FormValues, next: FormValues): FormValues;
  /** Members that the user does not enter, such as the shipment concerned or the offer answered. */
  fixed?(from: FormContext, values: FormValues): Body;
  /** The fields that the user has changed, and a colleague too since the form was opened. */
  conflicts?(from: FormContext, values: FormValues): Conflict[];
  /** Further records that are reviewed and signed together with this one. */
  companions?(from: FormContext, values: FormValues): Payload[];
  /** A call that reviews the record with whatever else the input needs. */
  reviewCall?(
    body: Body,
    values: FormValues,
    attached: string[],
    record: { private: Record<string, unknown>; corrects?: unknown },
  ): Call | undefined;
  /** A page of its own in place of the declared fields, which then only order the members of a shown record. */
  Page?: ComponentType<FormPageProps>;
  /** Wraps the fields and may provide hints for them (`FieldHintsContext`). */
  Layout?: ComponentType<FormLayoutProps>;
  /** Shown below the fields and updated while typing. */
  Extra?: ComponentType<FormExtraProps>;
  /** The record has no financial or legal effect and can be corrected, so it is signed without a review. */
  routine?: boolean;
  /** Nothing has to be entered in this context, so the review opens at once; its Edit button leads to the form. */
  startsWithReview?(from: FormContext): boolean;
  /** The type of the subject that the record creates, whose page opens after signing. */
  creates?: string;
  /** The page to open after saving, if not that of the created subject. */
  nextPage?(from: FormContext, created: string): RouteTarget | undefined;
  /** The title's key under `actions`, if it depends on how the form was opened. */
  step?(from: FormContext): string | undefined;
  /** Files can be attached, for the record's counterparty, or through `reviewCall`. */
  documents?: boolean;
  /** The shipment or filing whose certificates' files are proposed as attachments. */
  certificatesOf?(body: Body): string | undefined;
  /** The form needs no subject, and the command palette offers it to these users. */
  standalone?: "everyone" | "operators";
  /** The path to open after signing when there is no subject to return to. */
  home: string[];
}

/** Offers a form in the command palette. Forms derived from it, such as its amendment, are not affected. */
export const asStandalone = (form: Form): Form => ({ ...form, standalone: "everyone" });

export interface FormPageProps {
  form: Form;
  about: string | null;
  draft: string | null;
  savedDraft: unknown;
  /** A prefilled body, as JSON text. */
  prefill?: string | null;
  /** Prefilled private fields, as JSON text. */
  privatePrefill?: string | null;
  resubmits?: string | null;
  back?: string | null;
}
