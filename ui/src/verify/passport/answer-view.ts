// Renders the first screen of a passport: the verdict, recalls, and what the goods are.

import type { Json } from "../canonical";
import { element } from "../page/dom";
import { asLocalText, asMoment, valueAt } from "../page/values";
import type { Answer } from "./answer";
import type { ServerReport } from "./data";
import { listAt, ownNumber, textAt } from "./goods";
import { card, icon, materialName, paragraph, placeName, type View } from "./parts";
import type { Trust } from "./trust";
import { joined, type Words } from "./words";

/** Materials that are named on the first screen. */
const FIRST_MATERIALS = 3;
/** A name that is set smaller: with a long word, as is usual in German, or long in all. */
const LONG_NAME = /[a-zäöüß]{13}|.{40}/i;

export const timeZone = () => Intl.DateTimeFormat().resolvedOptions().timeZone ?? "";

export const isConfirmed = (trust: Trust) => trust.domain !== null || trust.network !== null;

function trustText(words: Words, { domain, network }: Trust): string {
  if (domain !== null) return words.text("trust.domain", { domain });
  return network === null ? words.text("trust.none") : words.text("trust.network", { network });
}

export function verdictView(words: Words, answer: Answer, trust: Trust, server?: ServerReport | null): HTMLElement {
  const { verdict, goods, why } = answer;
  const look = verdict === "genuine" && !isConfirmed(trust) ? "unconfirmed" : verdict;
  const title = (verdict === "unknown" && words.text(`verdict.${why}`)) || words.text(`verdict.${look}`);
  const time = goods?.evidence.head.time;
  const ground = time && [
    element("li", { id: "trust" }, trustText(words, trust)),
    element("li", { id: "as-of" }, words.text(server ? "as-of-served" : "as-of", { day: words.day(time), age: words.age(time) })),
  ];
  const alarms = (server?.alarms ?? []).map((code) => words.text(`alarm.${code}`) || words.text("alarm.other"));
  // "All is well" would contradict a copy.
  const isMoot = server?.is_copied && server.code_result === "again";
  const result = !isMoot && server?.code_result && words.text(`code.${server.code_result}`, { day: words.day(server.first_day) });
  const reported = [result, ...alarms].filter(Boolean).map((text) => paragraph(text));
  return element(
    "section",
    { class: "verdict", role: "status" },
    element("div", { class: "headline" }, element("span", { class: "seal" }, icon(look)), element("h1", { id: "verdict" }, title)),
    ...[why, ...answer.also].map((key) => paragraph(words.text(`why.${key}`), "why")),
    reported.length > 0 ? element("div", { id: "reported" }, element("small", {}, words.text("reported")), ...reported) : null,
    paragraph(goods?.report.not_proved.includes("simulated-clock") && words.text("simulated"), "why"),
    ground ? element("ul", { class: "ground" }, ...ground) : null,
  );
}

export function recallView(view: View, recall: Json): HTMLElement {
  const { words } = view;
  const [instruction, reason] = ["instruction", "reason"].map((name) => asLocalText(valueAt(recall, name)));
  const material = valueAt(recall, "material");
  const isHidden = valueAt(recall, "hidden") === true;
  const heading = joined(words.text(`hazard.${textAt(recall, "hazard")}`), words.day(textAt(recall, "since")));
  const cause = isHidden ? words.text("recall.material", { material: materialName(view, material) }) : words.local(reason);
  return element(
    "section",
    { class: "card recall" },
    element("h2", {}, icon("recalled"), joined(words.text("recall"), heading)),
    paragraph(words.local(instruction) ?? words.text("recall.ask"), "instruction"),
    paragraph(cause),
    paragraph(instruction && !instruction[words.language] && words.text("recall.untranslated"), "soft"),
  );
}

function pictureView({ words, goods, data }: View): HTMLElement | null {
  const source = goods.pictureUrl(data.picture);
  if (source === null) return null;
  const image = element("img", { src: source, alt: words.local(goods.name) ?? "" });
  const button = element("button", { type: "button", class: "picture", "aria-expanded": "false" }, image);
  button.addEventListener("click", () => button.setAttribute("aria-expanded", String(button.ariaExpanded !== "true")));
  return button;
}

function summaryFacts(view: View): readonly (readonly [string, string | null])[] {
  const { words, goods } = view;
  const [locode, at] = [textAt(goods.lot, "locode"), asMoment(valueAt(goods.lot, "at"))];
  const [origin, country] = [textAt(goods.lot, "origin"), locode?.slice(0, 2) ?? null];
  const place = locode && words.text("town-in-country", { town: placeName(view, locode), country: words.country(country) ?? "" });
  const names = [...new Set(listAt(goods.lot, "materials").map((one) => materialName(view, one)))];
  const first = names.slice(0, FIRST_MATERIALS).join(words.text("list-comma"));
  const description = words.local(asLocalText(valueAt(goods.product, "description")));
  return [
    ["maker", words.local(goods.firmName(goods.owner)) ?? textAt(goods.content, "maker", "name") ?? words.text("unnamed")],
    ["place", place ?? words.country(origin)],
    ["origin", place && origin !== country ? words.country(origin) : null],
    names.length > 0
      ? ["materials", names.length > FIRST_MATERIALS ? `${first} …` : first]
      : ["description", description],
    ["day", at && words.day(at.time, at.offset)],
  ];
}

export function summaryView(view: View, { verdict, serial }: Answer): HTMLElement {
  const { words, goods } = view;
  const numbers = [
    goods.lot === null ? ["article", ownNumber(goods.product)] : ["lot", ownNumber(goods.lot)],
    ["serial", serial?.slice(0, 40)],
    ["gtin", textAt(goods.product, "code")?.replace(/^gs1:01\/0?/, "")],
  ].flatMap(([name, value]) => (value ? element("li", { id: name ?? "" }, `${words.text(`number.${name}`)} `, element("b", {}, value)) : []));
  const facts = summaryFacts(view).flatMap(([name, value]) =>
    value ? element("div", {}, element("dt", {}, words.text(`fact.${name}`)), element("dd", { id: `fact-${name}` }, value)) : [],
  );
  const name = words.local(goods.name) ?? "";
  const title = element(
    "div",
    {},
    paragraph(verdict === "unknown" && words.text("claims-to-be"), "soft"),
    element("h2", { id: "name", class: LONG_NAME.test(name) ? "long" : "" }, name),
    element("ul", { class: "numbers" }, ...numbers),
  );
  return element("section", { class: "card summary" }, element("div", { class: "identity" }, pictureView(view), title), element("dl", {}, ...facts));
}

/** The form for the hidden code, which only a server can check. */
export function codeView(words: Words, server?: ServerReport | null): HTMLElement | null {
  if (!server?.asks_code || server.code_result === "first") return null;
  const typing = { autocomplete: "off", autocapitalize: "characters", spellcheck: "false", maxlength: "20", required: "" };
  const form = element(
    "form",
    { method: "post" },
    element("input", { name: "code", placeholder: "XXXX-XXXX", "aria-label": words.text("section.code"), ...typing }),
    element("input", { name: "zone", type: "hidden", value: timeZone() }),
    element("button", { class: "action" }, words.text("code.check")),
  );
  // Entering one's own code twice is no alarm, so a second buyer has to say that the code was still covered.
  if (server.code_result === "again" && !server.is_copied) {
    const box = element("input", { type: "checkbox", name: "new", value: "1", required: "" });
    form.prepend(element("label", {}, box, words.text("code.just-uncovered")));
  }
  return card(words, "code", paragraph(words.text("code.how"), "soft"), form);
}
