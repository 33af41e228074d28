// Merges what the user entered in a form with what a colleague has saved since it was opened, field by field.

import { sortedJson } from "../versions";
import type { FormValues } from "./spec";

/** Members that are groups of fields. Any other object, such as a place or an amount, is one value. */
const GROUPS = ["", "cargo", "pallets", "profile", "maker", "responsible"];
/** Members that have a text for each language. */
const TRANSLATED = ["name", "description", "about", "warnings"];

/** The members that identify a row, by the name of its list. Any other list is one value. */
export type RowIdentities = Record<string, string[]>;
const ROW_IDENTITIES: RowIdentities = { contacts: ["name"], identifiers: ["scheme"], legs: ["from", "to"] };

/** A field that both changed. */
export interface Conflict {
  name: string;
  /** Its label, if that does not follow from its name. */
  label?: string;
  /** What names the rows that it is in, or its language. */
  rows: unknown[];
  /** The colleague's value. */
  kept: unknown;
}

/** A value as it was opened, as it is entered, and as it is stored now. */
type Sides = unknown[];

const isSame = (left: unknown, right: unknown) => sortedJson(left ?? "") === sortedJson(right ?? "");
const isObject = (value: unknown): value is FormValues => value?.constructor === Object;

/** Applies the changes from `opened` to `entered` to `newest`. In a conflict the entered value stays. */
export function mergeEdits<Values>(opened: unknown, entered: Values, newest: unknown, identities = ROW_IDENTITIES) {
  const conflicts: Conflict[] = [];
  function mergeValue(name: string, rows: unknown[], sides: Sides): unknown {
    const [base, ours, theirs] = sides;
    if (isSame(base, ours)) return theirs;
    if (isSame(base, theirs) || isSame(ours, theirs)) return ours;
    const hasFields = GROUPS.includes(name) || TRANSLATED.includes(name) || name in identities;
    if (hasFields && isObject(ours) && isObject(theirs)) {
      const members = Object.keys({ ...theirs, ...ours }).map((member) => {
        const inner = sides.map((side) => (side as FormValues | undefined)?.[member]);
        return [
          member,
          TRANSLATED.includes(name) ? mergeValue(name, [...rows, member], inner) : mergeValue(member, rows, inner),
        ];
      });
      return Object.fromEntries(members.filter(([, value]) => value !== undefined));
    }
    const list = mergeList(name, rows, sides);
    if (!list) conflicts.push({ name, rows, kept: theirs });
    return list ?? ours;
  }
  function mergeList(name: string, rows: unknown[], sides: Sides): unknown[] | undefined {
    const [identity, lists] = [identities[name], sides.map((side) => side ?? []) as FormValues[][]];
    if (!identity || !lists.every(Array.isArray)) return undefined;
    const keyed = lists.map((list) => byIdentity(list, identity));
    const [, ours = [], theirs = []] = keyed.map((side) => [...side.keys()]);
    // Legs of different routes do not join up.
    if (name === "legs" && !isSame(ours, theirs)) return undefined;
    return [...new Set([...ours, ...theirs])].flatMap((key) => {
      const inner = keyed.map((side) => side.get(key));
      return mergeValue(name, [...rows, inner.find(Boolean)?.[identity[0] ?? ""]], inner) ?? [];
    });
  }
  return { merged: mergeValue("", [], [opened, entered, newest]) as Values, conflicts };
}

/** Rows that are alike, such as empty ones, are told apart by their order. */
function byIdentity(list: FormValues[], identity: string[]): Map<string, FormValues> {
  const keyed = new Map<string, FormValues>();
  for (const row of list) {
    let key = String(sortedJson(identity.map((member) => row[member] ?? "")));
    while (keyed.has(key)) key += "+";
    keyed.set(key, row);
  }
  return keyed;
}
