// Renders recall warnings on the verifier page.

import { createIcon, element } from "./dom";
import { joinParts, labelText, localText, materialText } from "./format";
import type { Translator } from "./i18n";
import type { RecallSummary } from "./summary";

/** The section of recalls that concern the subject; empty if there are none. */
export function recallsView(i18n: Translator, recalls: readonly RecallSummary[]): readonly HTMLElement[] {
  if (recalls.length === 0) return [];
  return [element("section", { class: "recalls" }, ...recalls.map((recall) => recallView(i18n, recall)))];
}

function recallView(i18n: Translator, recall: RecallSummary): HTMLElement {
  const { hazard, reason, instruction, scope, goods, hidden } = recall;
  const risk = i18n.find(`hazard.${hazard}`) ?? i18n.translate("hazard.other");
  const instructionText = localText(i18n, instruction);
  const heading = element("h2", {}, createIcon("recalled"), i18n.translate(`recalls.${scope}`));
  if (hidden) {
    const what = element("p", {}, joinParts(risk, hidden.material && materialText(i18n, hidden.material)));
    return element(
      "div",
      {},
      heading,
      what,
      element("p", { class: "instruction" }, i18n.translate("recalls.withheld")),
    );
  }
  return element(
    "div",
    {},
    heading,
    element("p", {}, goods.map((one) => labelText(i18n, one)).join("; ")),
    element("p", {}, joinParts(risk, localText(i18n, reason) ?? i18n.translate("recalls.unshown"))),
    instructionText && element("p", { class: "instruction" }, instructionText),
    instructionText && !instruction?.[i18n.language] ? element("p", {}, i18n.translate("recalls.untranslated")) : null,
  );
}
