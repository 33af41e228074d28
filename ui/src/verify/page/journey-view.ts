// Renders the journey of goods on the verifier page.

import { element } from "./dom";
import { companyName, joinParts, labelText, momentText, placeText } from "./format";
import type { Translator } from "./i18n";
import type { JourneyEvent } from "./journey";
import type { EvidenceSummary } from "./summary";

/** The journey section, oldest event first; empty if there are no events. */
export function journeyView(i18n: Translator, { journey, label, attested }: EvidenceSummary): readonly HTMLElement[] {
  if (journey.length === 0) return [];
  const list = element("ol", {}, ...journey.map((event) => eventView(i18n, event)));
  const section = element("section", { class: "story" }, element("h3", {}, i18n.translate("journey")), list);
  // A lot does not link to its shipments, so its file ends at the packing.
  if (label.type === "lot" && !attested && journey.some((event) => event.what === "packed")) {
    section.append(element("p", { class: "soft" }, i18n.translate("journey.ends")));
  }
  if (journey.some((event) => event.what.startsWith("inspected."))) {
    section.append(element("p", { class: "soft" }, i18n.translate("journey.inspectors")));
  }
  return [section];
}

export function eventTitle(i18n: Translator, { what }: JourneyEvent): string {
  return i18n.find(`event.${what}`) ?? i18n.translate("type.other");
}

function eventView(i18n: Translator, event: JourneyEvent): HTMLElement {
  const time = momentText(i18n, event.at);
  const when = joinParts(
    event.timeIsOfSigning ? i18n.translate("journey.signed", { time }) : time,
    event.corrected ? i18n.translate("journey.corrected") : null,
  );
  return element(
    "li",
    {},
    element("strong", {}, eventTitle(i18n, event)),
    event.goods && ` · ${labelText(i18n, event.goods)}`,
    element("p", {}, joinParts(companyName(i18n, event.by), placeText(i18n, event.place))),
    element("small", {}, when),
    event.enteredBy && element("small", {}, i18n.translate("entered-by", { firm: companyName(i18n, event.enteredBy) })),
    event.note && element("small", {}, event.note),
  );
}
