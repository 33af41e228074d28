// Verifies a file and renders its passport, for tests that run in jsdom.

import { verifyEvidence } from "../evidence";
import { type Language, Translator } from "../page/i18n";
import { type Extras, resultOf } from "../page/result-view";
import { showPassport } from "../passport/view";

type Options = Extras & { language?: Language; isTrusted?: boolean };

export function renderFile(bytes: Uint8Array, { language = "en", isTrusted, ...extras }: Options = {}): HTMLElement {
  const genesis = isTrusted ? verifyEvidence(bytes, {}).evidence?.genesis : undefined;
  const file = { ...verifyEvidence(bytes, { trusted: genesis && [genesis] }), name: "a.json", size: bytes.length };
  const root = document.createElement("div");
  showPassport(root, resultOf(new Translator(language), file, extras), document.createElement("span"));
  return root;
}

export const textsOf = (root: ParentNode, selector: string) =>
  [...root.querySelectorAll(selector)].map((one) => one.textContent);
