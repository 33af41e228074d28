// Form definitions for party profiles, partners, mandates and keys.

import { createElement } from "react";
import { AMENDMENT_SHAPE, type JsonValue, type Profile } from "../../../api/generated";
import { amendmentForm, applyEdits } from "../../../shared/form/amendment";
import { assembleBody } from "../../../shared/form/assemble";
import { NUMBER, REASON, VISIBILITY } from "../../../shared/form/commonFields";
import { asStandalone, type Field, type Form, type FormContext, type FormValues } from "../../../shared/form/spec";
import type { Body } from "../../../shared/records/payload";
import { OUR_KEY } from "./keys/KeyField";
import { SimilarPartners } from "./SimilarPartners";

const IDENTIFIER_SCHEMES = ["uscc", "lei", "eu-vat", "gln", "eori", "cn-customs"] as const;
const ROLES = "manufacturer exporter buyer carrier forwarder warehouse inspector authority lender borrower".split(" ");

const PROFILE_FIELDS: Field[] = [
  { path: "name", type: "local", abroad: true },
  { path: "country", type: "country" },
  { path: "address", type: "text", optional: true, wide: true, folds: "never" },
  { path: "roles", type: "many", options: ROLES },
  {
    path: "identifiers",
    type: "list",
    fields: [
      { path: "scheme", type: "select", options: IDENTIFIER_SCHEMES },
      { path: "value", type: "text" },
    ],
  },
  {
    path: "contacts",
    type: "list",
    optional: true,
    empty: false,
    fields: [
      { path: "name", type: "text" },
      { path: "position", type: "text", optional: true },
      { path: "email", type: "text", optional: true },
      { path: "phone", type: "text", optional: true },
    ],
  },
];

/** Partners are always sealed; the core falls back to the public form where the network's rules lack that. */
const SEALED = { visibility: "unlisted" };

function profileOf(from: FormContext): Profile | undefined {
  const view = from.detail?.view;
  return view && "profile" in view ? view.profile : undefined;
}

const OWN_PROFILE_FIELDS = [...PROFILE_FIELDS, VISIBILITY];
const profileValues = (from: FormContext) => ({ visibility: "public", ...profileOf(from) });

/** Without `opened`, as in a record that is signed again, the form holds the whole profile. */
function editedProfile(from: FormContext, { opened, profile }: FormValues) {
  const newest = profileValues(from);
  return applyEdits(
    OWN_PROFILE_FIELDS,
    assembleBody(OWN_PROFILE_FIELDS, newest).body,
    opened ?? newest,
    profile,
    AMENDMENT_SHAPE.members.profile,
  );
}

const updateProfileForm: Form = {
  kind: "parties.updated",
  home: ["parties"],
  routine: true,
  fields: [{ path: "profile", type: "group", fields: OWN_PROFILE_FIELDS }],
  start: (from) => ({ profile: profileValues(from), opened: profileValues(from) }),
  fixed: (from, values) => ({ profile: editedProfile(from, values).merged as JsonValue }),
  conflicts: (from, values) => editedProfile(from, values).conflicts,
};

const partnerForm: Form = {
  kind: "parties.partner-named",
  home: ["parties"],
  routine: true,
  creates: "partner",
  Extra: ({ values }) => createElement(SimilarPartners, { profile: values.profile }),
  fields: [NUMBER, { path: "profile", type: "group", fields: PROFILE_FIELDS, constants: SEALED }],
  start: () => ({ profile: { identifiers: [] } }),
};

const plainAmendment = amendmentForm(partnerForm, "parties.partner-amended");

/** Archiving leaves the details untouched, and must not publish them again either. */
const amendPartnerForm: Form = {
  ...plainAmendment,
  fixed(from, values) {
    const body = plainAmendment.fixed?.(from, values) ?? {};
    const details = (body.details ?? {}) as Body;
    return { ...body, details: { ...details, profile: { ...(details.profile as Body), ...SEALED } } as JsonValue };
  },
};

const linkPartnerForm: Form = {
  kind: "parties.partner-linked",
  home: ["parties"],
  fields: [{ path: "party", type: "party" }],
  fixed: (from) => ({ partner: from.detail?.row.subject }),
};

export const MERGE_KIND = "parties.partner-merged";

const mergePartnerForm: Form = {
  kind: MERGE_KIND,
  home: ["parties"],
  fields: [{ path: "into", type: "subject", from: ["parties"] }],
  fixed: (from) => ({ partner: from.detail?.row.subject }),
};

const KEY: Field = { path: "key", type: "text", wide: true };
const REVOCATION_FIELDS: Field[] = [REASON, { path: "suspected_since", type: "time", optional: true, folds: "never" }];

const grantMandateForm: Form = {
  kind: "parties.mandate-granted",
  home: ["keys"],
  fields: [
    { path: "label", type: "text" },
    { path: "holder", type: "select", options: ["clerk", "device"] },
    KEY,
    {
      path: "kinds",
      type: "many",
      optionPrefix: "mandates",
      options: [
        "*",
        "logistics.*",
        "logistics.arrived",
        "logistics.departed",
        "logistics.packed",
        "parties.*",
        "supply-chain.*",
      ],
    },
    { path: "until", type: "time", optional: true, folds: "never", endOfDay: true },
  ],
  start: () => ({ holder: "clerk", kinds: ["logistics.*", "parties.*"] }),
};

const revokeMandateForm: Form = {
  kind: "parties.mandate-revoked",
  home: ["keys"],
  fields: [OUR_KEY, ...REVOCATION_FIELDS],
};

/** Opened from the keys page with a newly generated key. */
const replaceRootForm: Form = {
  kind: "parties.root-replaced",
  home: ["keys"],
  fields: [KEY, ...REVOCATION_FIELDS],
};

/** Opened from the keys page with the key of a tested recovery kit. */
const recoveryKeyForm: Form = {
  kind: "parties.recovery-named",
  home: ["keys"],
  fields: [KEY],
};

export const forms: Form[] = [
  updateProfileForm,
  asStandalone(partnerForm),
  amendPartnerForm,
  linkPartnerForm,
  mergePartnerForm,
  grantMandateForm,
  revokeMandateForm,
  replaceRootForm,
  recoveryKeyForm,
];
