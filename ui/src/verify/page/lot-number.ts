// Reads the number that the owner of a lot has published for its cartons (protocol, section 34).

import type { Json } from "../canonical";
import { asList, asText, valueAt } from "./values";

/** The newest value among a lot's entries in a statement, or among the bodies of its publications. */
function newest(publications: readonly Json[]): Json {
  const isOwn = (one: Json) => valueAt(one, "topic") === "lot-number" && valueAt(one, "material") === null;
  return valueAt(publications.findLast(isOwn), "value");
}

export const cartonNumber = (publications: readonly Json[]) => asText(valueAt(newest(publications), "number")) || null;

export const formerNumbers = (publications: readonly Json[]): string[] =>
  asList(valueAt(newest(publications), "former")).flatMap((one) => asText(one) ?? []);
