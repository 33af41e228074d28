// Lists what verified evidence shows as corrected, as all three verifiers do (protocol section 43).

import type { Json } from "../canonical";
import type { Evidence } from "../evidence-parser";
import { EvidenceIndex, isVoiding, kindOf } from "./evidence-index";
import { asCountry, asList, asText, valueAt } from "./values";

export type ShownCorrection = {
  readonly what: "void" | "origin" | "details";
  readonly day: string;
  /** The record that was wrong, in full evidence. */
  readonly record: string | null;
  /** Of an origin: the lot, unless it is withheld, and the origin that it has now. */
  readonly lot: string | null;
  readonly origin: string | null;
};

const whatOf = (isVoid: boolean, isOrigin: boolean) => (isVoid ? "void" : isOrigin ? "origin" : "details");

function attestedCorrections(facts: Json): readonly ShownCorrection[] {
  return asList(valueAt(facts, "notices")).flatMap((notice) => {
    const [kind, isOrigin] = [valueAt(notice, "kind"), valueAt(notice, "corrects") === "origin"];
    if (kind !== "voiding" && kind !== "correction") return [];
    const names = isOrigin ? asList(valueAt(notice, "names")) : [];
    const lot = asList(valueAt(facts, "goods")).find((goods) => names.includes(valueAt(goods, "subject")));
    return {
      what: whatOf(kind === "voiding", isOrigin),
      day: asText(valueAt(notice, "since"))?.slice(0, 10) ?? "",
      record: null,
      lot: asText(valueAt(lot, "subject")),
      origin: asCountry(valueAt(lot, "origin")),
    };
  });
}

export function correctionsIn(evidence: Evidence): readonly ShownCorrection[] {
  if (evidence.disclosure) return attestedCorrections(evidence.disclosure.facts);
  const index = new EvidenceIndex(evidence);
  return evidence.records.flatMap(({ record }) => {
    if (!/\.(voided|corrected)$/.test(kindOf(record))) return [];
    const lot = record.body.has("origin") ? asText(valueAt(record.body, "about")) : null;
    return {
      what: whatOf(isVoiding(record), lot !== null),
      day: record.claimed.slice(0, 10),
      record: asText(valueAt(record.body, "record")),
      lot,
      origin: lot === null ? null : asCountry(index.state(lot, "origin")),
    };
  });
}
