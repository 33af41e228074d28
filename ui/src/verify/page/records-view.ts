// Renders the subject's signed records on the standalone verifier, folded.

import { canonicalText } from "../canonical";
import { type Evidence, type EvidenceRecord, headerAt, recordsOf } from "../evidence-parser";
import { VerifiedGoods } from "../passport/goods";
import { foldedCard } from "../passport/parts";
import { element } from "./dom";
import { EvidenceIndex } from "./evidence-index";
import { companyName } from "./format";
import type { Translator } from "./i18n";

/** The records about the subject as they were signed, with their ids and opened fields. Only for evidence that passed. */
export function recordsView(i18n: Translator, evidence: Evidence): HTMLElement | null {
  const index = new EvidenceIndex(evidence);
  const attested = evidence.disclosure && new VerifiedGoods(evidence, { not_proved: [] }, evidence.disclosure.facts);
  const nameOf = (party: string) => companyName(i18n, attested ? attested.firmName(party) : index.partyName(party));
  const entries = recordsOf(evidence, evidence.about).map((included) =>
    recordView(i18n, evidence, index, included, nameOf(included.record.party)),
  );
  if (entries.length === 0) return null;
  return foldedCard("records", i18n.translate("story"), element("ol", { class: "stops events" }, ...entries));
}

function recordView(
  i18n: Translator,
  evidence: Evidence,
  index: EvidenceIndex,
  included: EvidenceRecord,
  party: string,
): HTMLElement {
  const { record, height } = included;
  const witnessed = headerAt(evidence, height)?.time ?? evidence.head.time;
  const entry = element(
    "li",
    {},
    element("strong", { title: record.kind }, kindLabel(i18n, record.kind)),
    " ",
    element("span", { title: record.party }, i18n.translate("story.by", { party })),
    element(
      "small",
      { title: record.claimed },
      i18n.translate("story.claimed", { time: i18n.formatTime(record.claimed) }),
    ),
    element(
      "small",
      { title: witnessed },
      i18n.translate("story.witnessed", { time: i18n.formatTime(witnessed), height }),
    ),
  );
  if (index.correctionsOf(record, evidence.about).length > 0) {
    const mark = i18n.translate(index.isVoid(record, evidence.about) ? "story.void" : "story.corrected");
    entry.append(element("p", { class: "bad" }, mark));
  }
  for (const opening of evidence.openings.filter((one) => one.record === record.id)) {
    const value = typeof opening.value === "string" ? opening.value : canonicalText(opening.value);
    entry.append(element("p", { class: "opened" }, i18n.translate("story.opened", { name: opening.name, value })));
  }
  entry.append(element("code", {}, record.id.slice(0, 16)));
  return entry;
}

function kindLabel(i18n: Translator, kind: string): string {
  const [system = "", name = ""] = kind.split(".");
  const plain = (text: string): string => text.replaceAll("-", " ");
  return `${i18n.find(`system.${system}`) ?? plain(system)}: ${i18n.find(`kind.${name}`) ?? plain(name)}`;
}
