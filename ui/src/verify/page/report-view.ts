// Renders the verdict and the verification report: file facts, checks and what is not proved.

import { checksOf } from "../checks";
import { certificationOf, FIRST_CHECK, type Report, type VerificationResult } from "../evidence";
import type { Evidence } from "../evidence-parser";
import { createIcon, element, type IconName } from "./dom";
import type { Translator } from "./i18n";
import type { PdfProblem } from "./pdf";

/** Message key suffixes for the counts 0 and 1. */
const COUNT_KEYS = ["none", "once"] as const;

/** The facts of the file, the checks, and what is not proved. */
export function reportView(
  i18n: Translator,
  file: string,
  bytes: number,
  result: VerificationResult,
): readonly HTMLElement[] {
  const views = [factsView(i18n, file, result)];
  if (result.report.verdict === "unreadable") return views;
  views.push(checksView(i18n, bytes, result));
  if (result.report.not_proved.length > 0) views.push(notProvedView(i18n, result));
  return views;
}

/** The verdict as one word and one sentence, or the reason why a PDF gave no evidence. */
export function verdictView(i18n: Translator, report: Report, pdf: PdfProblem | null): HTMLElement {
  const text = pdf === null ? verdictSentence(i18n, report) : i18n.translate(`pdf.${pdf}`);
  const word = i18n.translate(pdf === null ? `word.${report.verdict}` : "word.pdf");
  return element(
    "section",
    { class: `verdict ${report.verdict}`, "aria-labelledby": "verdict" },
    element("p", { class: "word" }, createIcon(report.verdict), word),
    element("p", { id: "verdict", tabindex: "-1" }, text),
    report.verdict === "refused" ? element("p", { class: "instruction" }, i18n.translate("verdict.refused")) : null,
    report.not_proved.includes("simulated-clock") ? element("p", {}, i18n.translate("verdict.simulated")) : null,
  );
}

function factsView(i18n: Translator, file: string, { report, evidence }: VerificationResult): HTMLElement {
  const facts = element("dl", { class: "facts" });
  const add = (term: string, value: string, title = ""): void => {
    facts.append(element("dt", {}, term), element("dd", title === "" ? {} : { title }, value));
  };
  add(i18n.translate("file"), file);
  if (evidence !== null && report.verdict !== "refused") {
    add(i18n.translate("about"), evidence.about);
    const { votes, validators, changes } = certificationOf(evidence);
    add(i18n.translate("certified"), i18n.translate("certified.votes", { votes, validators }));
    add(i18n.translate("set-changes"), i18n.translate(`set-changes.${COUNT_KEYS[changes] ?? "many"}`, { changes }));
  }
  const section = element("section");
  if (report.as_of !== null && report.verdict !== "refused") {
    const { height, time } = report.as_of;
    const asOf = i18n.translate("as-of", { height, time: i18n.formatTime(time) });
    section.append(element("p", { class: "as-of", title: time }, asOf));
  }
  section.append(facts);
  return section;
}

function verdictSentence(i18n: Translator, report: Report): string {
  if (report.verdict === "refused") return i18n.translate(`check.${report.first_failed}.refused`);
  const absent = report.verdict === "accepted" && report.not_proved.includes("not-recorded") ? "-absent" : "";
  return i18n.translate(`verdict.${report.verdict}${absent}`, { network: report.network ?? "" });
}

function checksView(i18n: Translator, bytes: number, result: VerificationResult): HTMLElement {
  const { report } = result;
  const run = new Map(report.checks.map((one) => [one.name, one]));
  const list = element("ol", { class: "checks" });
  for (const name of [FIRST_CHECK, ...checksOf(result.evidence).map(([check]) => check)]) {
    const outcome = run.get(name);
    // The network check runs only if a network was required.
    if (outcome === undefined && (name === "network" || report.first_failed === null)) continue;
    const state: IconName = outcome === undefined ? "not-run" : outcome.passed ? "accepted" : "refused";
    const word = { accepted: "passed", refused: "failed" }[state as string] ?? "not-run";
    const summary = element(
      "summary",
      {},
      createIcon(state),
      element(
        "span",
        { class: "name" },
        i18n.translate(`check.${name}.title`),
        element("small", {}, i18n.translate(`check.${name}.compared`)),
      ),
      element("span", { class: `outcome ${state}` }, i18n.translate(word)),
    );
    const details = element("details", {}, summary);
    if (outcome !== undefined) details.append(detailView(i18n, name, bytes, result));
    details.open = state === "refused";
    list.append(element("li", {}, details));
  }
  return element("section", {}, element("h3", {}, i18n.translate("checks")), list);
}

function detailView(
  i18n: Translator,
  name: string,
  bytes: number,
  { evidence, report, refusal }: VerificationResult,
): HTMLElement {
  const detail = element("p", { class: "detail" });
  if (refusal !== null && report.first_failed === name) {
    const place = i18n.translate("detail.place", { where: refusal.where });
    detail.append(i18n.translate(`reason.${refusal.code}`), element("br"), element("code", {}, place));
  } else if (evidence !== null) {
    detail.append(i18n.translate(`count.${name}`, countParams(i18n, bytes, evidence)));
  }
  return detail;
}

/** The parameters of the `count.…` messages. */
function countParams(i18n: Translator, bytes: number, evidence: Evidence): Readonly<Record<string, string | number>> {
  const records = evidence.records.map((one) => one.record);
  return {
    bytes,
    records: records.length,
    blocks: evidence.blocks.length,
    allblocks: new Set(evidence.records.map((one) => one.height)).size,
    subjects: evidence.subjects.length,
    openings: evidence.openings.length,
    keys: new Set(records.map((one) => one.signer)).size,
    parties: new Set(records.map((one) => one.party)).size,
    ...certificationOf(evidence),
    block: evidence.commit.block,
    network: evidence.head.network,
    height: evidence.head.height,
    time: i18n.formatTime(evidence.head.time),
  };
}

function notProvedView(i18n: Translator, { report }: VerificationResult): HTMLElement {
  const list = element("ul");
  for (const code of report.not_proved) list.append(element("li", {}, i18n.translate(`not-proved.${code}`)));
  return element("section", { class: "not-proved" }, element("h3", {}, i18n.translate("not-proved")), list);
}
