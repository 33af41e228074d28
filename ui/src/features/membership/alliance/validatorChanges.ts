// Converts between the lines of the proposal form and the validator changes in the record.

import type { JsonValue, UserError, ValidatorChange, ValidatorEndpoint } from "../../../api/generated";
import type { ParsedField } from "../../../shared/form/spec";

export const CHANGE_ACTIONS = ["add", "remove", "weight", "replace"] as const;
export type ChangeAction = (typeof CHANGE_ACTIONS)[number];

/** One line of the form. */
export interface ChangeEntry {
  what: ChangeAction;
  /** The vote key; for a replacement, the old key. */
  key?: string;
  party?: string;
  /** A new validator's name, node key and addresses, if its validator file was read. */
  seat?: ValidatorEndpoint | undefined;
  weight?: string;
  /** For a replacement, the new vote key. */
  next?: string;
}

/** Maximum weight of a validator (protocol section 6). */
const MAX_WEIGHT = 1_000_000;
const DID_KEY_PATTERN = /^did:key:z6Mk[1-9A-HJ-NP-Za-km-z]{44}$/;

/** A change with the form line it comes from and the field that holds its key. */
interface SourcedChange {
  change: ValidatorChange;
  line: number;
  key: "key" | "next";
}

const parseWeight = (entry: ChangeEntry): number => Number((entry.weight ?? "").replace(/[\s.,'’\u00a0\u202f]/g, ""));

/** The changes sorted by key, as the record requires, each with its source line. */
function sortedChanges(entries: readonly ChangeEntry[]): SourcedChange[] {
  const all = entries.flatMap((entry, line): SourcedChange[] => {
    const { what, party = "" } = entry;
    const old = (entry.key ?? "").trim();
    const next = (entry.next ?? "").trim();
    const one = (key: string, weight: number, field: SourcedChange["key"]): SourcedChange => ({
      change: { key, party: party.trim(), weight },
      line,
      key: field,
    });
    if (what === "remove") return [one(old, 0, "key")];
    if (what === "replace") return [one(old, 0, "key"), one(next, parseWeight(entry), "next")];
    const sourced = one(old, parseWeight(entry), "key");
    if (what === "add" && entry.seat) sourced.change.seat = entry.seat;
    return [sourced];
  });
  return all.sort((a, b) => (a.change.key < b.change.key ? -1 : 1));
}

const REQUIRED_FIELDS: Record<ChangeAction, Array<Exclude<keyof ChangeEntry, "seat">>> = {
  add: ["key", "party", "weight"],
  remove: ["key"],
  weight: ["key", "weight"],
  replace: ["key", "next"],
};

function lineProblems(entry: ChangeEntry, path: string): UserError[] {
  return REQUIRED_FIELDS[entry.what].flatMap((field): UserError[] => {
    const text = (entry[field] ?? "").trim();
    const at = (code: string) => [{ code, field: `${path}.${field}`, values: {}, retry: false }];
    if (!text) return at("required");
    if (field === "weight") {
      const weight = parseWeight(entry);
      return Number.isInteger(weight) && weight >= 1 && weight <= MAX_WEIGHT ? [] : at("not-a-weight");
    }
    return DID_KEY_PATTERN.test(text) ? [] : at("not-a-key");
  });
}

/** Parses the form lines into changes and reports invalid input. */
export function parseChanges(value: unknown, path: string): ParsedField {
  const entries = (value ?? []) as ChangeEntry[];
  if (!entries.length) return { problem: "required" };
  const inner = entries.flatMap((entry, line) => lineProblems(entry, `${path}.${line}`));
  const changes = sortedChanges(entries).map((one) => one.change);
  const hasDuplicateKey = changes.some((change, n) => n > 0 && change.key !== "" && change.key === changes[n - 1]?.key);
  if (hasDuplicateKey && !inner.length) return { value: changes as unknown as JsonValue, problem: "key-twice" };
  return { value: changes as unknown as JsonValue, inner };
}

/** Maps a rule's error on `changes.N` back to the form line that produced the change. */
export function mapErrorToLine(
  problem: UserError,
  path: string,
  entries: readonly ChangeEntry[],
  isFormError: boolean,
): UserError {
  const match = new RegExp(`^${path}\\.(\\d+)(?:\\.(\\w+))?$`).exec(problem.field ?? "");
  // The form's own errors already name the line.
  if (isFormError || !match) return problem;
  const from = sortedChanges(entries)[Number(match[1])];
  if (!from) return problem;
  const field = match[2] === "key" || !match[2] ? from.key : match[2];
  return { ...problem, field: `${path}.${from.line}.${field}` };
}

/** Converts prefilled changes to form lines, inferring each action from the weight. */
export function changesToEntries(value: JsonValue): ChangeEntry[] {
  const changes = (Array.isArray(value) ? value : []) as unknown as Array<ValidatorChange & { what?: ChangeAction }>;
  return changes.map(({ key, party, weight, what, seat }) => ({
    what: what ?? (weight === 0 ? "remove" : key ? "weight" : "add"),
    key,
    party,
    weight: weight ? String(weight) : "",
    ...(seat && { seat }),
  }));
}
