// Form definitions for amendments and disputes.

import type { JsonValue } from "../../../api/generated";
import { localMinuteDigits } from "../../../shared/form/assemble";
import { NUMBER } from "../../../shared/form/commonFields";
import { NOTE_FIELD } from "../../../shared/form/notes";
import type { Field, Form, FormContext, FormLayoutProps, FormValues } from "../../../shared/form/spec";
import { viewOf } from "../../../shared/records/payload";
import { AddedClauses, AnswerLayout, answerField, endedField } from "./Amendment";
import { actionsOfKind, contractViewOf, targetField } from "./Choice";
import { ClausesField } from "./ClausesField";
import { buildClauses, draftsFromClauses } from "./clauses";
import { ClaimSection, EntryFacts } from "./DisputeCase";
import { ShareOfValue } from "./ShareAmount";

const CONTRACTS = ["orders", "contracts"];
const DISPUTES = ["orders", "disputes"];

/** The terms that an offer and an amendment have in common. */
export const GENERAL_TERMS: Field[] = [
  { path: "dispute_days", type: "count" },
  { path: "law", type: "country" },
  { path: "forum", type: "text", wide: true },
  {
    path: "third_party",
    type: "group",
    optional: true,
    fields: [
      { path: "party", type: "party", wide: true },
      { path: "role", label: "fields.third_party.role", type: "select", options: ["arbitrator", "mediator"] },
      { path: "days", label: "fields.third_party.days", type: "count" },
    ],
  },
];

/** Gives a third party that was just ticked its usual terms. */
export const withThirdPartyDefaults = (_from: FormContext, before: FormValues, next: FormValues): FormValues =>
  next.third_party && !before.third_party ? { ...next, third_party: { role: "arbitrator", days: "30" } } : next;

const STATEMENT: Field = { path: "statement", type: "long", optional: true, folds: "never" };
const disputeOf = (from: FormContext) => viewOf(from.detail, "dispute");
const disputeNumber = ({ detail }: FormContext) => `${detail?.row.number.slice(0, 40)}-${localMinuteDigits().slice(4)}`;

const statedFactsForm: Form = {
  kind: "contracts.facts-stated",
  home: CONTRACTS,
  fields: [],
  fixed: (from) => ({ contract: contractViewOf(from)?.subject, order: contractViewOf(from)?.order }),
};

const offerAmendmentForm: Form = {
  kind: "contracts.amendment-offered",
  home: CONTRACTS,
  fields: [
    ...GENERAL_TERMS,
    {
      path: "ended",
      label: "fields.contracts.amendment-offered.ended",
      type: "custom",
      optional: true,
      custom: endedField,
    },
    {
      path: "clauses",
      type: "custom",
      optional: true,
      custom: { Input: ClausesField, parse: buildClauses, fill: draftsFromClauses, Display: AddedClauses },
    },
  ],
  private: [NOTE_FIELD],
  start(from) {
    const view = contractViewOf(from);
    const third = view?.third_party;
    const terms = { dispute_days: String(view?.dispute_days), law: view?.law, forum: view?.forum };
    return { ...terms, third_party: third && { ...third, days: String(third.days) } };
  },
  deriveValues: withThirdPartyDefaults,
  fixed: (from) => ({ contract: contractViewOf(from)?.subject }),
};

const isOwnAmendment = (from: FormContext) => contractViewOf(from)?.amendment?.by === from.me;

const answerAmendmentForm: Form = {
  kind: "contracts.amendment-answered",
  home: CONTRACTS,
  fields: [
    { path: "agreed", type: "custom", optional: true, custom: answerField, when: (from) => !isOwnAmendment(from) },
  ],
  start: (from) => ({ agreed: isOwnAmendment(from) ? "decline" : "accept" }),
  step: (from) => (isOwnAmendment(from) ? "contracts.amendment-answered.withdraw" : undefined),
  fixed(from, values) {
    const view = contractViewOf(from);
    const agreed = values.agreed === "accept" ? (view?.amendment?.terms as JsonValue) : undefined;
    return { contract: view?.subject, offer: view?.amendment?.record, agreed };
  },
  Layout: AnswerLayout,
};

const referForm: Form = {
  kind: "contracts.referred",
  home: DISPUTES,
  creates: "dispute",
  documents: true,
  fields: [{ path: "claim", type: "custom", custom: targetField("contracts.referred") }, NUMBER],
  private: [STATEMENT],
  start: (from) => ({ claim: actionsOfKind("contracts.referred", from)[0]?.target, number: disputeNumber(from) }),
  fixed(from) {
    const view = contractViewOf(from);
    const against = view?.buyer === from.me ? view.seller : view?.buyer;
    return { contract: view?.subject, against, third_party: view?.third_party };
  },
};

function ContestLayout({ body, children }: FormLayoutProps) {
  return (
    <>
      {Array.isArray(body.records) && <EntryFacts fault={String(body.fault)} records={body.records as string[]} />}
      {children}
    </>
  );
}

/** The list of credit entries prefills the entry. */
const contestForm: Form = {
  kind: "contracts.contested",
  home: DISPUTES,
  creates: "dispute",
  documents: true,
  fields: [NUMBER],
  private: [{ ...STATEMENT, optional: false }],
  start: (from) => ({ number: disputeNumber(from) }),
  Layout: ContestLayout,
};

const statementForm: Form = {
  kind: "contracts.statement",
  home: DISPUTES,
  documents: true,
  fields: [],
  private: [{ ...STATEMENT, optional: false }],
  fixed: (from) => ({ dispute: disputeOf(from)?.subject }),
};

const answerOf = (from: FormContext) => String(from.prefill?.answer ?? disputeOf(from)?.answers[0]);
const hasShare = (from: FormContext) => ["propose", "award"].includes(answerOf(from));

function CaseLayout({ from, children }: FormLayoutProps) {
  const view = disputeOf(from);
  return (
    <>
      {view?.fault && <EntryFacts fault={view.fault} records={view.records} />}
      {view && hasShare(from) && <ClaimSection view={view} />}
      {children}
    </>
  );
}

const answerDisputeForm: Form = {
  kind: "contracts.dispute-answered",
  home: DISPUTES,
  documents: true,
  fields: [{ path: "share", type: "share", when: hasShare }],
  private: [STATEMENT],
  step: (from) => `contracts.dispute-answered.${answerOf(from)}`,
  fixed(from) {
    const view = disputeOf(from);
    const claim = view?.claim ? { contract: view.about, claim: view.claim } : {};
    return { dispute: view?.subject, answer: answerOf(from), ...claim };
  },
  Layout: CaseLayout,
  Extra: (props) => hasShare(props.from) && <ShareOfValue {...props} value={disputeOf(props.from)?.value ?? null} />,
};

export const disputeForms: Form[] = [
  statedFactsForm,
  offerAmendmentForm,
  answerAmendmentForm,
  referForm,
  contestForm,
  statementForm,
  answerDisputeForm,
];
