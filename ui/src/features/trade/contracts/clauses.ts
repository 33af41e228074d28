// Converts between the ledger's clause grammar and the form's field values.

import type { Clause, ClauseTemplate, JsonValue, LocalText, UserError } from "../../../api/generated";
import { assembleBody } from "../../../shared/form/assemble";
import { toFormValues } from "../../../shared/form/fill";
import type { Field, FormValues, ParsedField } from "../../../shared/form/spec";
import type { Body } from "../../../shared/records/payload";

/** A selectable clause with its field values. */
export interface ClauseDraft {
  /** The template's name; null for a clause that came from a prefilled record. */
  name: LocalText | null;
  chosen: boolean;
  /** The trigger event. */
  when: string;
  /** How the amount owed is calculated. */
  owes: string;
  values: FormValues;
}

const GRACE_FIELD: Field = { path: "grace", type: "count" };
const SHARE_FIELD: Field = { path: "share", type: "share" };
const CAP_FIELD: Field = { path: "cap", type: "share" };
const DEADLINE_FIELD: Field = { path: "by", type: "time", endOfDay: true };

/** The adjustable fields of each trigger, and of each calculation. */
const TRIGGER_FIELDS: Record<string, Field[]> = {
  late: [GRACE_FIELD, { path: "held_apart", type: "yes-no", options: ["apart", "counted"] }],
  unpaid: [GRACE_FIELD],
  failed: [{ path: "inspector", type: "party" }],
  uncertified: [{ path: "standard", type: "text" }, { path: "issuer", type: "party", optional: true }, DEADLINE_FIELD],
  due: [{ path: "debtor", type: "select", options: ["buyer", "seller"] }, DEADLINE_FIELD],
};
const AMOUNT_FIELDS: Record<string, Field[]> = {
  once: [SHARE_FIELD],
  "per-day": [SHARE_FIELD, CAP_FIELD],
  "in-proportion": [{ path: "times", type: "share" }, CAP_FIELD],
};

export const clauseFields = (row: ClauseDraft): Field[] => [
  ...(AMOUNT_FIELDS[row.owes] ?? []),
  ...(TRIGGER_FIELDS[row.when] ?? []),
];

function toDraft(clause: Clause, name: LocalText | null, chosen: boolean): ClauseDraft {
  const [[when, event] = ["", {}]] = Object.entries(clause.when) as Array<[string, Body]>;
  const [[owes, owed] = ["", {}]] = Object.entries(clause.owes) as Array<[string, Body]>;
  const row = { name, chosen, when, owes, values: {} };
  return { ...row, values: toFormValues(clauseFields(row), { ...event, ...owed }) };
}

export const draftFromTemplate = (template: ClauseTemplate): ClauseDraft =>
  toDraft(template.clause, template.name, false);

/** Builds a clause from its fields, or returns the validation problems. */
export function buildClause(row: ClauseDraft, path = ""): { clause: Clause | null; problems: UserError[] } {
  const { body, problems } = assembleBody(clauseFields(row), row.values, path);
  if (problems.length) return { clause: null, problems };
  const part = (fields: Field[] = []): Body =>
    Object.fromEntries(fields.flatMap(({ path }) => (body[path] === undefined ? [] : [[path, body[path]]])));
  const clause = {
    when: { [row.when]: part(TRIGGER_FIELDS[row.when]) },
    owes: { [row.owes]: part(AMOUNT_FIELDS[row.owes]) },
  };
  return { clause: clause as unknown as Clause, problems };
}

/** Builds the record's `clauses` value from the chosen rows. */
export function buildClauses(value: unknown, path: string): ParsedField {
  const chosen = ((value ?? []) as ClauseDraft[]).filter((row) => row.chosen);
  const results = chosen.map((row, n) => buildClause(row, `${path}.${n}.`));
  const inner = results.flatMap((one) => one.problems);
  if (!chosen.length) return {};
  return { value: results.map((one) => one.clause) as unknown as JsonValue, inner };
}

/** Converts the clauses of a prefilled record to form rows. */
export const draftsFromClauses = (value: JsonValue): ClauseDraft[] =>
  (value as unknown as Clause[]).map((clause) => toDraft(clause, null, true));

/** The problems of the n-th chosen clause, with record paths mapped to field paths. */
export function clauseProblems(problems: UserError[], path: string, n: number): UserError[] {
  const here = `${path}.${n}`;
  return problems
    .filter((problem) => problem.field === here || problem.field?.startsWith(`${here}.`))
    .map((problem) => ({
      ...problem,
      field: (problem.field ?? "").replace(/\.(owes|when)(\.(once|per-day|in-proportion|uncertified))?(?=\.)/, ""),
    }));
}
