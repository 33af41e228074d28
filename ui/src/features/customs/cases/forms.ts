// Form definitions for customs records. A new declaration is prefilled from the ledger (Declare.tsx).

import { lazy } from "react";
import type { JsonValue } from "../../../api/generated";
import { formatTimeInput, nowInput } from "../../../shared/form/assemble";
import { AT, NUMBER, QUANTITY, REASON, UNTIL } from "../../../shared/form/commonFields";
import { toFormValues } from "../../../shared/form/fill";
import type { Field, Form, FormContext, FormValues } from "../../../shared/form/spec";
import { customField } from "../../../shared/form/spec";
import type { Body } from "../../../shared/records/payload";
import { currentTime } from "../../../shared/time/clock";
import { DAY_MS } from "../../../shared/time/day";
import { detailsField } from "../export-declaration/detailsField";
import { importFormField } from "../filings/importFormField";
import {
  appealableDecisions,
  authorityField,
  citationField,
  exchangeRateField,
  filingViewOf,
  openAppeals,
  openRequests,
  procedureCodesField,
  readOnlyField,
  recordChoiceField,
} from "./fields";
import { LiveChecks } from "./LiveChecks";
import { valuationField } from "./Valuation";

const LIST_PATH = ["customs"];
const REGIMES = ["eu-h7", "eu-h1", "cn0110", "cn9610", "cn9710", "cn9810", "cn1210"];
/** The usual deadline in days for answering an authority's request. */
const DEFAULT_ANSWER_DAYS = 14;

const LINES_FIELD: Field = {
  path: "lines",
  type: "list",
  minEntries: 1,
  collapsible: true,
  fields: [
    { path: "product", type: "subject", from: ["products"], units: true, addsProduct: true, wide: true },
    { path: "description", type: "long" },
    { path: "tariff", type: "hs" },
    { path: "origin", type: "country" },
    QUANTITY,
    { path: "net_grams", type: "grams" },
    { path: "gross_grams", type: "grams" },
    customField("procedures", procedureCodesField),
    {
      path: "identifiers",
      type: "group",
      fields: ["merchant", "manufacturer", "standard"].map((path) => ({ path, type: "text", optional: true })),
    },
    { path: "certificates", type: "subjects", from: ["certificates"], optional: true, empty: true },
  ],
};

/** The declaration group; `chosen` are the fields that amendments cannot change. */
const declarationField = (chosen: Field[]): Field => ({
  path: "declaration",
  type: "group",
  fields: [
    ...chosen,
    { path: "transport_document", type: "text" },
    { path: "packages", type: "count" },
    { path: "gross_grams", type: "grams" },
    { path: "rules", type: "custom", custom: readOnlyField, wide: false },
    LINES_FIELD,
  ],
});

const PERSON_FIELDS: Field[] = [
  { path: "name", type: "text", optional: true },
  { path: "number", type: "text", optional: true },
  { path: "address", type: "text", optional: true, wide: true },
  { path: "phone", type: "text", optional: true },
];
const PRIVATE_FIELDS: Field[] = [
  { path: "values", type: "prices", priced: (body) => (body.declaration as Body | undefined)?.lines },
  { path: "valuation", type: "custom", custom: valuationField, optional: true },
  {
    path: "persons",
    type: "group",
    fields: [
      { path: "exporter", type: "group", fields: PERSON_FIELDS, collapsible: true, wide: false },
      { path: "consignee", type: "group", fields: PERSON_FIELDS, collapsible: true, wide: false },
      { path: "consumer", type: "yes-no", options: ["consumer", "firm"] },
      { path: "ioss", type: "text", optional: true },
      { path: "euro", type: "custom", custom: exchangeRateField, optional: true, wide: false },
    ],
  },
  { path: "import_form", type: "custom", custom: importFormField, optional: true },
  { path: "export_form", type: "custom", custom: detailsField, optional: true },
];

/** Only an authority on the ledger can receive files. */
function certificatesOf(body: Body): string | undefined {
  const authority = (body.declaration as Body | undefined)?.authority;
  return authority ? ((body.filing ?? body.shipment) as string | undefined) : undefined;
}

const filingForm: Form = {
  kind: "customs.filed",
  creates: "filing",
  documents: true,
  certificatesOf,
  home: LIST_PATH,
  fields: [
    NUMBER,
    { path: "shipment", type: "subject", from: ["shipments"] },
    declarationField([
      { path: "regime", type: "select", options: REGIMES },
      { path: "authority", type: "custom", custom: authorityField, optional: true, wide: false },
    ]),
  ],
  private: PRIVATE_FIELDS,
  Layout: LiveChecks,
};

const AMENDMENT_FIELDS: Field[] = [
  declarationField([
    { path: "regime", type: "custom", custom: readOnlyField, wide: false },
    { path: "authority", type: "custom", custom: readOnlyField, optional: true, wide: false },
  ]),
];

/** The form values of the current version, including its private fields. */
function currentValues(from: FormContext): FormValues {
  const view = filingViewOf(from);
  if (!view) return {};
  const body = { declaration: view.declaration as unknown as JsonValue };
  const newest = view.versions.at(-1)?.record;
  const privateFields = from.detail?.timeline.find((entry) => entry.id === newest)?.private ?? {};
  return { ...toFormValues(AMENDMENT_FIELDS, body), ...toFormValues(PRIVATE_FIELDS, privateFields as Body, body) };
}

const filingRef = (from: FormContext): Body => ({ filing: filingViewOf(from)?.subject });

const amendFilingForm: Form = {
  kind: "customs.amended",
  home: LIST_PATH,
  fields: [REASON, ...AMENDMENT_FIELDS],
  private: PRIVATE_FIELDS,
  documents: true,
  certificatesOf,
  start: currentValues,
  fixed: filingRef,
  Layout: LiveChecks,
};

const withdrawFilingForm: Form = {
  kind: "customs.withdrawn",
  home: LIST_PATH,
  fields: [REASON],
  fixed: filingRef,
};

const requestDocumentForm: Form = {
  kind: "customs.requested",
  home: LIST_PATH,
  fields: [{ path: "what", type: "local", wide: true }, UNTIL],
  start: () => {
    const { zone } = nowInput();
    const last = new Date(currentTime().getTime() + DEFAULT_ANSWER_DAYS * DAY_MS);
    return { until: { text: formatTimeInput(last.toISOString(), zone).slice(0, 10), zone } };
  },
  fixed: filingRef,
};

const supplyDocumentForm: Form = {
  kind: "customs.supplied",
  home: LIST_PATH,
  documents: true,
  certificatesOf: (body) => body.filing as string | undefined,
  fields: [
    customField("request", recordChoiceField(openRequests)),
    { path: "certificates", type: "subjects", from: ["certificates"], optional: true, folds: "never", empty: true },
  ],
  private: [{ path: "note", type: "long", optional: true, folds: "never" }],
  start: (from) => ({ request: openRequests(filingViewOf(from))[0]?.record }),
  fixed: filingRef,
};

/** A release is never the declarant's fault. For any other decision, the officer has to choose. */
function withFault(before: FormValues, next: FormValues): FormValues {
  if (before.decision === next.decision) return next;
  if (next.decision === "release") return { ...next, at_fault: "nobody" };
  return before.decision === "release" ? { ...next, at_fault: undefined } : next;
}

/** The first change to the suggested reason drops its translations, which would now say something else. */
function withOwnReason(before: FormValues, next: FormValues): FormValues {
  if (before.isOwnReason) return next;
  const suggested = (before.reason ?? {}) as FormValues;
  const changed = Object.entries(next.reason ?? {}).filter(([language, text]) => text !== suggested[language]);
  return changed.length ? { ...next, reason: Object.fromEntries(changed), isOwnReason: true } : next;
}

const decisionForm: Form = {
  kind: "customs.decided",
  home: LIST_PATH,
  fields: [
    { path: "decision", type: "select", options: ["inspect", "hold", "detain", "release", "refuse"] },
    AT,
    { path: "basis", type: "custom", custom: citationField, wide: true },
    { path: "reason", type: "local", wide: true },
    { path: "at_fault", type: "yes-no", options: ["declarant", "nobody"] },
    { path: "place", type: "place", optional: true },
  ],
  start: () => ({ at: nowInput() }),
  deriveValues: (_, before, next) => withOwnReason(before, withFault(before, next)),
  fixed: (from) => ({
    ...filingRef(from),
    declaration: filingViewOf(from)?.versions.at(-1)?.record,
    ...(from.prefill?.corrects && { corrects: from.prefill.corrects }),
  }),
  Extra: lazy(async () => ({ default: (await import("../worklist/Numbers")).DecisionMrn })),
};

const appealForm: Form = {
  kind: "customs.appealed",
  home: LIST_PATH,
  fields: [
    customField("decision", recordChoiceField(appealableDecisions)),
    { path: "grounds", type: "local", wide: true },
  ],
  start: (from) => ({ decision: appealableDecisions(filingViewOf(from)).at(-1)?.record }),
  fixed: filingRef,
};

const answerAppealForm: Form = {
  kind: "customs.appeal-answered",
  home: LIST_PATH,
  fields: [
    customField("appeal", recordChoiceField(openAppeals)),
    { path: "upheld", type: "yes-no", options: ["upheld", "rejected"] },
    { path: "reason", type: "local", wide: true },
  ],
  start: (from) => ({ appeal: openAppeals(filingViewOf(from))[0]?.record }),
  fixed: (from, values) => {
    const decision = filingViewOf(from)?.decisions.find((one) => one.appeal?.record === values.appeal);
    return { ...filingRef(from), decision: decision?.record };
  },
};

export const forms: Form[] = [
  filingForm,
  amendFilingForm,
  withdrawFilingForm,
  requestDocumentForm,
  supplyDocumentForm,
  decisionForm,
  appealForm,
  answerAppealForm,
];
