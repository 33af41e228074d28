// Puts the sealed places and texts that a file opens in place of their tokens (protocol, section 27).

import { isToken } from "../../shared/format/sealed";
import { fromHex, hash, toHex, utf8 } from "../bytes";
import { isArray, isObject, type Json, type JsonObject } from "../canonical";
import type { Evidence } from "../evidence-parser";
import { asList, asText, valueAt } from "./values";

/** A text counts only under the token that it hashes to, whichever record lists it. */
function textsByToken(evidence: Evidence): ReadonlyMap<string, string> {
  const texts = new Map<string, string>();
  for (const opening of evidence.openings.filter((one) => one.name === "texts")) {
    for (const listed of asList(valueAt(opening.value, "value"))) {
      const text = asText(valueAt(listed, "text"));
      const salt = fromHex(asText(valueAt(listed, "salt")) ?? "", 32);
      if (text === null || salt === null) continue;
      texts.set(`sealed:${toHex(hash(utf8("sealroad-text.1"), salt, utf8(text))).slice(0, 40)}`, text);
    }
  }
  return texts;
}

/** Evidence that has passed its checks, for display. Its bodies and states no longer match their hashes. */
export function withOpenedTexts(evidence: Evidence): Evidence {
  const texts = textsByToken(evidence);
  if (texts.size === 0) return evidence;
  const openMembers = (object: JsonObject): JsonObject =>
    new Map([...object].map(([name, member]) => [name, open(member)]));
  const open = (value: Json): Json => {
    if (isArray(value)) return value.map(open);
    if (isObject(value)) return openMembers(value);
    return isToken(value) ? (texts.get(value) ?? value) : value;
  };
  return {
    ...evidence,
    records: evidence.records.map((one) => ({ ...one, record: { ...one.record, body: openMembers(one.record.body) } })),
    subjects: evidence.subjects.map((one) => ({
      ...one,
      present: one.present && { ...one.present, state: openMembers(one.present.state) },
    })),
  };
}
