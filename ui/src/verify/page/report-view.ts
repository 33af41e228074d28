// Renders the checks of a file: the one that failed in the open, or those that passed folded, with what is not proved.

import { certificationOf, type VerificationResult } from "../evidence";
import type { Evidence } from "../evidence-parser";
import { foldedCard, icon, paragraph, row, rows } from "../passport/parts";
import { element } from "./dom";
import type { Translator } from "./i18n";

/** Message key suffixes for the counts 0 and 1. */
const COUNT_KEYS = ["none", "once"] as const;

/** A file with the report of this page's verifier or of the core's. */
export type CheckedFile = Omit<VerificationResult, "report"> & {
  readonly name: string;
  readonly size: number;
  readonly report: Omit<VerificationResult["report"], "not_proved"> & { readonly not_proved: readonly string[] };
  /** Tells which record a refusal concerns, in the reader's language. */
  readonly refusedRecord?: string;
};

/** By these the window's tests find a check. */
const marks = (name: string, state: string) => ({
  "data-testid": `verify-check-${name.replaceAll(" ", "-")}`,
  "data-state": state,
});

function factsView(facts: readonly (readonly [term: string, value: string])[]): HTMLElement {
  const parts = facts.flatMap(([term, value]) => [element("dt", {}, term), element("dd", {}, value)]);
  return element("dl", { class: "facts" }, ...parts);
}

/** The checks that passed before it are left out: they vouch for nothing in such a file. */
export function failureView(i18n: Translator, { name, report, refusal, refusedRecord }: CheckedFile): HTMLElement {
  const check = report.first_failed ?? "";
  const reason = refusal
    ? `${i18n.translate(`reason.${refusal.code}`)} (${refusal.where})`
    : (report.checks.find((one) => one.name === check)?.reason ?? "");
  const title = i18n.translate("failed", { check: i18n.find(`check.${check}.title`) ?? check });
  const technical = factsView([
    [i18n.translate("file"), name],
    [i18n.translate("reason"), reason],
  ]);
  return element(
    "section",
    { class: "card failure", ...marks(check, "failed") },
    element("h2", {}, icon("altered"), title),
    paragraph(i18n.find(`check.${check}.refused`), "instruction"),
    paragraph(refusedRecord),
    element("details", {}, element("summary", { class: "soft" }, i18n.translate("for-sender")), technical),
  );
}

function fileFacts(i18n: Translator, name: string, evidence: Evidence): HTMLElement {
  const { votes, validators, changes } = certificationOf(evidence);
  return factsView([
    [i18n.translate("file"), name],
    [i18n.translate("about"), evidence.about],
    [i18n.translate("certified"), i18n.translate("certified.votes", { votes, validators })],
    [i18n.translate("set-changes"), i18n.translate(`set-changes.${COUNT_KEYS[changes] ?? "many"}`, { changes })],
  ]);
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

/** For a file that has passed every check. */
export function checksView(i18n: Translator, { name, size, report, evidence }: CheckedFile, title: string) {
  if (evidence === null) return null;
  const counts = countParams(i18n, size, evidence);
  const passed = report.checks.map((check) => {
    const line = row(i18n.translate(`check.${check.name}.title`), i18n.translate(`check.${check.name}.compared`));
    line.firstElementChild?.append(element("small", {}, i18n.translate(`count.${check.name}`, counts)));
    return element("li", marks(check.name, "passed"), ...line.children, icon("passed"));
  });
  const limits = report.not_proved.map((code) => element("li", {}, i18n.find(`not-proved.${code}`) ?? code));
  return foldedCard(
    "checks",
    title,
    element("h3", {}, i18n.translate("not-proved")),
    element("ul", { class: "not-proved" }, ...limits),
    element("h3", {}, i18n.translate("checks")),
    rows(passed),
    fileFacts(i18n, name, evidence),
  );
}
