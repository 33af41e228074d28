// Lays out a passport. The phone, the standalone verifier and the window all show evidence through it.

import { element } from "../page/dom";
import type { Language } from "../page/i18n";
import type { Answer } from "./answer";
import { recallViews, summaryView } from "./answer-view";
import { aboutView, certificatesView, claimsView, correctionsView, materialsView, warningsView } from "./details-view";
import { journeyView } from "./journey-view";
import type { Card, View } from "./parts";
import { dataSheetView } from "./sheet-view";
import type { PageLanguage, Translator } from "./translator";
import { type Head, headView } from "./verdict-view";

const LANGUAGE_NAMES = { en: "EN", zh: "中文", de: "DE" } as const;
const MORE_LANGUAGES = ["es", "fr", "it", "nl", "pl"] as const;

export type Passport = {
  /** What the page is, above the verdict. */
  readonly kind: string;
  readonly head: Head;
  readonly cards: readonly Card[];
  readonly footer: readonly (HTMLElement | string | null)[];
};

/** The journey stands between the other cards, or beside them where there is room. */
export function columnsView(before: readonly Card[], journey: Card = null, after: readonly Card[] = []): HTMLElement {
  const stack = (cards: readonly Card[]) => (cards.some(Boolean) ? element("div", { class: "cards" }, ...cards) : null);
  return element("div", { class: "cards columns" }, stack(before), journey, stack(after));
}

/** The cards about goods. A page may add to the summary, and give another journey than the published one. */
export function goodsCards(view: View, answer: Answer, own: { before?: Card; after?: Card; journey?: Card }): Card[] {
  const first = [own.before ?? null, summaryView(view, answer), own.after ?? null];
  const recalls = recallViews(view, view.goods.recalls(answer.serial));
  // Certificates and journey would lend credit to a label that is not the maker's.
  if (answer.verdict === "unknown") return [...recalls, columnsView(first)];
  return [
    ...recalls,
    columnsView(
      [...first, warningsView(view), correctionsView(view), aboutView(view)],
      own.journey ?? journeyView(view),
      [
        dataSheetView(view, answer.serial ?? view.goods.serial),
        materialsView(view),
        certificatesView(view),
        claimsView(view),
      ],
    ),
  ];
}

export function languageSwitch(
  translator: Translator,
  choose: (language: Language) => void,
  more: HTMLElement | null = null,
): HTMLElement {
  const buttons = Object.entries(LANGUAGE_NAMES).map(([language, name]) => {
    const id = `language-${language}`;
    const isChosen = String(language === translator.language);
    const button = element("button", { type: "button", id, lang: language, "aria-pressed": isChosen }, name);
    button.addEventListener("click", () => {
      choose(language as Language);
      document.getElementById(id)?.focus();
    });
    return button;
  });
  return element("nav", { "aria-label": translator.text("language") }, ...buttons, more);
}

/** The languages that only a consumer's page has. A phone has no room for a button each. */
export function moreLanguages(translator: Translator, choose: (language: PageLanguage) => void): HTMLElement {
  const options = MORE_LANGUAGES.map((one) =>
    element("option", { id: `language-${one}`, value: one }, one.toUpperCase()),
  );
  const none = element("option", { value: "", disabled: "" }, "…");
  const select = element("select", { id: "languages", "aria-label": translator.text("language") }, none, ...options);
  select.value = MORE_LANGUAGES.find((one) => one === translator.language) ?? "";
  select.addEventListener("change", () => {
    choose(select.value as PageLanguage);
    document.getElementById("languages")?.focus();
  });
  return select;
}

/** Replaces the content of `root`, the element `#passport`. `corner` stands opposite the kind. */
export function showPassport(root: HTMLElement, { kind, head, cards, footer }: Passport, corner: HTMLElement): void {
  // Inside the window, the page around it has the main landmark.
  const main = root.parentNode instanceof ShadowRoot ? "div" : "main";
  const bar = element("div", { class: "bar" }, element("span", {}, kind), corner);
  root.dataset.look = head.look;
  root.replaceChildren(
    element("header", {}, bar, headView(head)),
    element(main, { class: "cards sheet" }, ...cards),
    element("footer", {}, ...footer),
  );
}
