// Renders the complete result for one file, in the order a buyer needs it.

import type { VerificationResult } from "../evidence";
import { element } from "./dom";
import type { Translator } from "./i18n";
import { journeyView } from "./journey-view";
import type { PdfProblem } from "./pdf";
import { recallsView } from "./recalls-view";
import { recordsView } from "./records-view";
import { reportView, verdictView } from "./report-view";
import { summarize } from "./summary";
import { summaryView } from "./summary-view";

/** The file the reader chose. For a PDF, `bytes` is the embedded evidence, or empty if `pdf` names a problem. */
export type ChosenFile = {
  readonly name: string;
  readonly bytes: Uint8Array;
  readonly pdf: PdfProblem | "found" | null;
};

export function resultView(i18n: Translator, chosen: ChosenFile, result: VerificationResult): readonly HTMLElement[] {
  const { evidence, report } = result;
  const views = [verdictView(i18n, report, chosen.pdf === "found" ? null : chosen.pdf)];
  const details = element("details", { class: "technical" }, element("summary", {}, i18n.translate("technical")));
  details.append(...reportView(i18n, chosen.name, chosen.bytes.length, result));
  // Never show the contents of a refused file.
  if (evidence === null || (report.verdict !== "accepted" && report.verdict !== "consistent")) {
    return [...views, details];
  }
  const summary = summarize(evidence);
  views.push(...recallsView(i18n, summary.recalls), summaryView(i18n, summary, evidence.head.time));
  if (chosen.pdf === "found") views.push(element("p", { class: "notice" }, i18n.translate("pdf.found")));
  views.push(element("p", { class: "notice" }, i18n.translate("statements")), ...journeyView(i18n, summary));
  details.append(recordsView(i18n, evidence));
  return [...views, details];
}
