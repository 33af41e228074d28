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

const DAY_LENGTH = "2027-03-15".length;

function classify(isVoid: boolean, changesOrigin: boolean): ShownCorrection["what"] {
  if (isVoid) return "void";
  return changesOrigin ? "origin" : "details";
}

/** Evidence for an audience withholds the records; its attested facts have a notice for each correction. */
function attestedCorrections(facts: Json): readonly ShownCorrection[] {
  const goods = asList(valueAt(facts, "goods"));
  return asList(valueAt(facts, "notices")).flatMap((notice) => {
    const kind = valueAt(notice, "kind");
    if (kind !== "voiding" && kind !== "correction") return [];
    const changesOrigin = valueAt(notice, "corrects") === "origin";
    const correctedLots = changesOrigin ? asList(valueAt(notice, "names")) : [];
    const lot = goods.find((entry) => correctedLots.includes(valueAt(entry, "subject")));
    return {
      what: classify(kind === "voiding", changesOrigin),
      day: asText(valueAt(notice, "since"))?.slice(0, DAY_LENGTH) ?? "",
      record: null,
      lot: asText(valueAt(lot, "subject")),
      origin: asCountry(valueAt(lot, "origin")),
    };
  });
}

/** Full evidence holds the voiding and correcting records themselves. */
function recordedCorrections(evidence: Evidence): readonly ShownCorrection[] {
  const index = new EvidenceIndex(evidence);
  return evidence.records.flatMap(({ record }) => {
    if (!/\.(voided|corrected)$/.test(kindOf(record))) return [];
    const lot = record.body.has("origin") ? asText(valueAt(record.body, "about")) : null;
    return {
      what: classify(isVoiding(record), lot !== null),
      day: record.claimed.slice(0, DAY_LENGTH),
      record: asText(valueAt(record.body, "record")),
      lot,
      // From the state, as a later record may have corrected the origin again.
      origin: lot === null ? null : asCountry(index.state(lot, "origin")),
    };
  });
}

export function correctionsIn(evidence: Evidence): readonly ShownCorrection[] {
  return evidence.disclosure ? attestedCorrections(evidence.disclosure.facts) : recordedCorrections(evidence);
}
