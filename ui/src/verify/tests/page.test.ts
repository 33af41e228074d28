// Tests how the verifier page reports certification and validator-set changes.

// @vitest-environment jsdom
import { describe, expect, test } from "vitest";
import { LANGUAGES, type Language, Translator } from "../page/i18n";
import { bytesOf, type PlainJson, Signer, TestLedger } from "./ledger";
import { renderFile, textsOf } from "./render";

const signers = [..."abcd"].map((name) => new Signer(`validator ${name}`));

/** Evidence of an absent subject, from a ledger with this many set changes. Three of four validators certify it. */
function buildEvidence(changes: number): { [key: string]: PlainJson } {
  const ledger = new TestLedger(signers, []);
  for (let i = 1; i <= changes; i++) {
    ledger.changeValidators(signers.map((signer) => ({ signer, party: signer.did, weight: i + 1 })));
  }
  ledger.commit([]);
  const file = ledger.evidence("tracking:NEVER");
  ((file.commit as { [key: string]: PlainJson }).signatures as PlainJson[]).pop();
  return file;
}

/** Renders a file's report and returns its text. */
function renderReport(file: { [key: string]: PlainJson }, language: Language): { facts: string[]; text: string } {
  const root = renderFile(bytesOf(file), { language });
  return { facts: textsOf(root, ".facts dd"), text: root.textContent };
}

describe("the report shows the votes and the number of set changes", () => {
  test.each<readonly [number, Language, string, string]>([
    [0, "en", "3 of 4 validators", "the same as in the founding document"],
    [1, "en", "3 of 4 validators", "changed once, certified by those before"],
    [12, "en", "3 of 4 validators", "changed 12 times, each time certified by those before"],
    [0, "zh", "4 个验证节点中的 3 个", "与创始文件所列相同"],
    [2, "zh", "4 个验证节点中的 3 个", "变更过 2 次，每次均由变更前的验证节点认证"],
    [1, "de", "3 von 4 Validatoren", "einmal geändert, von den vorherigen bestätigt"],
    [2, "de", "3 von 4 Validatoren", "2-mal geändert, jedes Mal von den vorherigen bestätigt"],
  ])("%s changes, %s", (changes, language, votes, times) => {
    const { facts, text } = renderReport(buildEvidence(changes), language);
    expect(facts).toEqual(["a.json", "tracking:NEVER", votes, times]);
    expect(text).not.toMatch(/[{}]/);
  });

  test.each(LANGUAGES)("omits both for a refused file: %s", (language) => {
    const file = buildEvidence(2);
    (file.sets as PlainJson[]).shift();
    const { facts } = renderReport(file, language);
    expect(facts).toEqual([
      "a.json",
      expect.stringContaining(new Translator(language).translate("reason.validator-set")),
    ]);
  });
});
