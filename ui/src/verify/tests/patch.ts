// A minimal JSON Patch (RFC 6902) implementation for the test vectors.

import type { PlainJson } from "./ledger";

/** A JSON Patch operation, limited to those the vectors use. */
export type Operation = {
  readonly op: "add" | "remove" | "replace";
  readonly path: string;
  readonly value?: PlainJson;
};

/** Applies the operations in order to a copy of the document. */
export function applyPatch(document: PlainJson, operations: readonly Operation[]): PlainJson {
  const copy = structuredClone(document);
  for (const operation of operations) applyOperation(copy, operation);
  return copy;
}

function applyOperation(document: PlainJson, { op, path, value }: Operation): void {
  const steps = path
    .slice(1)
    .split("/")
    .map((step) => step.replaceAll("~1", "/").replaceAll("~0", "~"));
  const last = steps.pop() ?? "";
  const parent = steps.reduce(childAt, document);
  if (Array.isArray(parent)) {
    const at = last === "-" ? parent.length : Number(last);
    if (at > parent.length || (op !== "add" && at === parent.length)) throw new Error(`no element ${path}`);
    parent.splice(at, op === "add" ? 0 : 1, ...(op === "remove" ? [] : [value as PlainJson]));
    return;
  }
  if (parent === null || typeof parent !== "object") throw new Error(`nothing holds ${path}`);
  if (op !== "add" && !(last in parent)) throw new Error(`no member ${path}`);
  if (op === "remove") delete parent[last];
  else parent[last] = value as PlainJson;
}

function childAt(value: PlainJson, step: string): PlainJson {
  const found = Array.isArray(value)
    ? value[Number(step)]
    : value !== null && typeof value === "object"
      ? value[step]
      : undefined;
  if (found === undefined) throw new Error(`no ${step}`);
  return found;
}
