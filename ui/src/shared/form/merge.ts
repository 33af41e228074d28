// Merges what the user entered in a form with what a colleague has saved since it was opened, field by field.

import { sortedJson } from "../records/versions";
import type { FormValues } from "./spec";

/** Which parts of a value merge independently. With none of these it is one value, such as a place or an amount. */
export interface Shape {
  /** An object whose members merge one by one, with the shapes of those that have parts. */
  members?: Record<string, Shape>;
  /** An object with any keys, such as languages. */
  entries?: Shape;
  /** A list whose rows these members identify. */
  key?: string[];
  row?: Shape;
  /** Whether two lists merge only if they have the same rows. */
  sameKeys?: boolean;
}

export const FLAT: Shape = { members: {} };
export const rowsBy = (...key: string[]): Shape => ({ key, row: FLAT });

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
export function mergeEdits<Values>(opened: unknown, entered: Values, newest: unknown, formShape = FLAT) {
  const conflicts: Conflict[] = [];
  function mergeValue(name: string, shape: Shape, rows: unknown[], sides: Sides): unknown {
    const [base, ours, theirs] = sides;
    if (isSame(base, ours)) return theirs;
    if (isSame(base, theirs) || isSame(ours, theirs)) return ours;
    if ((shape.members || shape.entries) && isObject(ours) && isObject(theirs)) {
      const members = Object.keys({ ...theirs, ...ours }).map((member) => {
        const inner = sides.map((side) => (side as FormValues | undefined)?.[member]);
        return [
          member,
          shape.entries
            ? mergeValue(name, shape.entries, [...rows, member], inner)
            : mergeValue(member, shape.members?.[member] ?? {}, rows, inner),
        ];
      });
      return Object.fromEntries(members.filter(([, value]) => value !== undefined));
    }
    const list = mergeList(name, shape, rows, sides);
    if (!list) conflicts.push({ name, rows, kept: theirs });
    return list ?? ours;
  }
  function mergeList(name: string, shape: Shape, rows: unknown[], sides: Sides): unknown[] | undefined {
    const identity = shape.key;
    const lists = sides.map((side) => side ?? []) as FormValues[][];
    if (!identity || !lists.every(Array.isArray)) return undefined;
    const keyed = lists.map((list) => byIdentity(list, identity));
    const [, ours = [], theirs = []] = keyed.map((side) => [...side.keys()]);
    if (shape.sameKeys && !isSame(ours, theirs)) return undefined;
    return [...new Set([...ours, ...theirs])].flatMap((key) => {
      const inner = keyed.map((side) => side.get(key));
      return mergeValue(name, shape.row ?? {}, [...rows, inner.find(Boolean)?.[identity[0] ?? ""]], inner) ?? [];
    });
  }
  return { merged: mergeValue("", formShape, [], [opened, entered, newest]) as Values, conflicts };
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
