// Building blocks of the passport page: icons, cards and rows.

import type { Json } from "../canonical";
import { element } from "../page/dom";
import { typeOf } from "../page/evidence-index";
import { asLocalText, valueAt } from "../page/values";
import type { Names, PageData } from "./data";
import { lotNumber, ownNumber, serialOf, textAt, type VerifiedGoods } from "./goods";
import { joined, type Translator } from "./translator";

/** What a reader can ask for with a tap. */
export type Online = {
  /** The text of a file that belongs to the whole site; null if it is not there. */
  readonly siteFile: ((path: string) => Promise<string | null>) | null;
  /** What the websites of witnesses have answered, by statement. */
  readonly websiteAnswers: Map<string, string>;
};

/** What the sections about verified goods are made from. */
export type View = {
  readonly translator: Translator;
  readonly goods: VerifiedGoods;
  readonly data: PageData;
  readonly names?: Names;
  /** Whether a website or a pinned network confirms the source. */
  readonly isConfirmed?: boolean;
  /** Only a page that may reach the web has these. */
  readonly online?: Online;
  /** What only full evidence tells of a lot, in the reader's language. */
  readonly recorded?: Readonly<Record<"maker" | "place" | "quantity", string | null>>;
};

/** Null if it has no content. */
export type Card = HTMLElement | null;

const CIRCLE = "M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18";
const SHIELD = "M12 3c2.4 2 5.3 3 8.5 3 1.3 6.5-2 13-8.5 15C5.5 19 2.2 12.5 3.5 6 6.7 6 9.6 5 12 3";
const WARNING = "M12 4 2.5 20h19zM12 10v4M12 17v.01";
const ICONS = {
  corrections: "M4 20h4L19 9l-4-4L4 16zM13 7l4 4",
  genuine: `${SHIELD}M8.5 12l2.5 2.5 4.5-5`,
  unconfirmed: `${SHIELD}M12 8v4.5M12 15.5v.01`,
  doubtful: WARNING,
  old: `${CIRCLE}M12 7v5l3 3`,
  altered: "M6 6l12 12M18 6 6 18",
  void: `${CIRCLE}M5.7 5.7l12.6 12.6`,
  passed: "M5 12l5 5L20 7",
  notices: WARNING,
  records: "M6 3h8l4 4v14H6zM9 12h6M9 16h6",
  copied: "M9 9h11v11H9zM15 9V4H4v11h5",
  recalled: "M8.5 3h7L21 8.5v7L15.5 21h-7L3 15.5v-7zM12 8v4.5M12 16v.01",
  destroyed: "M4 7h16M6 7l1 13h10l1-13M9 7V4h6v3M10 11v5M14 11v5",
  unknown: `${CIRCLE}M9.5 9.5a2.5 2.5 0 1 1 3.6 2.2c-.7.4-1.1 1-1.1 1.8M12 16.5v.01`,
  about: `${CIRCLE}M12 11v5M12 8v.01`,
  warnings: WARNING,
  materials: "M12 4 4 8l8 4 8-4zM4 12l8 4 8-4M4 16l8 4 8-4",
  certificates: "M12 3a6 6 0 1 0 0 12 6 6 0 0 0 0-12M8.5 14 7 21l5-2.5 5 2.5-1.5-7",
  claims: "M5 20c0-9 4-15 15-16 0 9-3 14-11 14H6M5 20c2-5 5-8 9-10",
  journey: "M12 21s7-6 7-11a7 7 0 0 0-14 0c0 5 7 11 7 11M12 7.5a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5",
  "data-sheet": "M4 4h16v16H4zM4 9.5h16M4 15h16M11 4v16",
  contacts: "M3 6h18v12H3zM3 7l9 6 9-6",
  checks: "M6 11h12v9H6zM8.5 11V7.5a3.5 3.5 0 0 1 7 0V11",
  code: "M15 4a5 5 0 1 0 0 10 5 5 0 0 0 0-10M11.5 12.5 4 20M7 17l2.5 2.5",
} as const;
export type IconName = keyof typeof ICONS;

export function svg(
  tag: string,
  attributes: Readonly<Record<string, string | number>>,
  ...children: (Node | string)[]
) {
  const node = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, String(value));
  node.append(...children);
  return node;
}

export const icon = (name: IconName) =>
  svg("svg", { viewBox: "0 0 24 24", class: "icon", "aria-hidden": "true" }, svg("path", { d: ICONS[name] }));

/** A titled section; null if it has no content. */
export function card(translator: Translator, name: IconName, ...children: (Node | null)[]): HTMLElement | null {
  if (children.every((child) => child === null)) return null;
  const title = element("h2", {}, icon(name), translator.text(`section.${name}`));
  return element("section", { class: "card", id: name }, title, ...children);
}

/** A section that shows only its title until it is opened. */
export function foldedCard(name: IconName, title: string, ...children: (Node | null)[]): HTMLDetailsElement {
  const summary = element("summary", {}, element("h2", {}, icon(name), title));
  return element("details", { class: "card", id: name }, summary, element("div", { class: "cards" }, ...children));
}

/** Named values; those without one are left out. */
export function factsList(
  facts: readonly (readonly [string, string | null | undefined])[],
  term: (name: string) => string,
) {
  const lines = facts.flatMap(([name, value]) =>
    value ? element("div", {}, element("dt", {}, term(name)), element("dd", { id: `fact-${name}` }, value)) : [],
  );
  return element("dl", {}, ...lines);
}

export const paragraph = (text: string | null | false | undefined, style = "") =>
  text ? element("p", { class: style }, text) : null;

/** A line of a list, with a second line and a tag at its end. */
export function row(title: string, detail: string | null, tag?: HTMLElement | null): HTMLElement {
  const lines = element("div", {}, element("strong", {}, title), detail ? element("small", {}, detail) : null);
  return element("li", {}, lines, tag ?? null);
}

export const tag = (text: string | null, tone = "") => (text ? element("span", { class: `tag ${tone}` }, text) : null);

export const rows = (items: readonly HTMLElement[]) =>
  items.length > 0 ? element("ul", { class: "rows" }, ...items) : null;

export const placeName = ({ translator, names }: View, locode: string) =>
  translator.local(names?.places?.[locode]?.name) ?? locode;

/** `LED driver · Lot D-77`. */
export function goodsLabel({ translator, goods }: Pick<View, "translator" | "goods">, subject: string): string {
  const named = goods.find(subject) ?? new Map([["subject", subject]]);
  const numbers: Record<string, readonly [string, string | null]> = {
    lot: ["lot", lotNumber(named)],
    item: ["serial", serialOf(named)],
  };
  const [kind, number] = numbers[typeOf(subject)] ?? ["article", ownNumber(named)];
  return joined(
    translator.local(asLocalText(valueAt(named, "name"))),
    `${translator.text(`number.${kind}`)} ${number}`,
  );
}

/** Another firm's material has no name, since that could identify the supplier; its tariff heading stands in. */
export function materialName({ translator, names }: Pick<View, "translator" | "names">, material: Json): string {
  const hs = textAt(material, "hs");
  const heading = translator
    .local(names?.headings?.[hs ?? ""])
    ?.split(/[;(]/)[0]
    ?.replace(/^(.{40,}?),.*/, "$1")
    .trim();
  const unnamed = hs === null ? translator.text("material.unnamed") : translator.text("material.hs", { hs });
  return translator.local(asLocalText(valueAt(material, "name"))) ?? heading ?? unnamed;
}
