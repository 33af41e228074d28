// Renders the first cards of a passport: recalls, what the goods are, and the form for the hidden code.

import type { Json } from "../canonical";
import { element } from "../page/dom";
import { asLocalText, asText, valueAt } from "../page/values";
import type { Answer } from "./answer";
import type { ServerReport } from "./data";
import { formerLotNumbers, listAt, lotNumber, ownNumber, textAt } from "./goods";
import { card, factsList, goodsLabel, icon, materialName, paragraph, placeName, type View } from "./parts";
import { joined, type Translator } from "./translator";
import { asksIfCovered } from "./verdict-view";

/** Materials that are named on the first screen. */
const FIRST_MATERIALS = 3;
/** A name that is set smaller: with a long word, as is usual in German, or long in all. */
const LONG_NAME = /[a-zäöüß]{13}|.{40}/i;
const CODE_KEY = "sealroad-hidden-code";

export const timeZone = () => Intl.DateTimeFormat().resolvedOptions().timeZone ?? "";

/** A label without evidence has no goods. */
type RecallContext = Pick<View, "translator"> & Partial<View>;

/** Which goods are recalled, unless they are those of the passport. */
function recalledGoods(view: RecallContext, recall: Json): string | null {
  const { translator, goods } = view;
  const material = (name: string) => translator.text("recall.material", { material: name });
  const kind = valueAt(recall, "material");
  if (valueAt(recall, "hidden") === true)
    return kind === null && !goods?.isGoods ? null : material(materialName(view, kind));
  const names = listAt(recall, "names").flatMap((one) => asText(one) ?? []);
  if (!goods || names.length === 0 || goods.all.some((one) => names.includes(textAt(one, "subject") ?? "")))
    return null;
  const labels = names.map((one) => goodsLabel({ translator, goods }, one)).join("; ");
  return goods.isGoods ? material(labels) : labels;
}

function recallView(view: RecallContext, recall: Json): HTMLElement {
  const { translator } = view;
  const [instruction, reason] = ["instruction", "reason"].map((name) => asLocalText(valueAt(recall, name)));
  // Days count in the maker's zone, so that no recall seems to precede the making.
  const heading = joined(
    translator.text(`hazard.${textAt(recall, "hazard")}`),
    translator.day(textAt(recall, "since"), view.goods?.making.at?.offset),
  );
  const offered = listAt(recall, "remedies").map((one) => translator.text(`remedy.${one}`));
  const remedies = offered.filter(Boolean).join(translator.text("list-comma"));
  const contact = textAt(recall, "contact");
  return element(
    "section",
    { class: "card recall" },
    element("h2", {}, icon("recalled"), joined(translator.text("recall"), heading)),
    paragraph(translator.local(instruction) ?? translator.text("recall.stop"), "instruction"),
    paragraph(recalledGoods(view, recall)),
    paragraph(translator.local(reason)),
    paragraph(remedies && translator.text("recall.remedies", { remedies })),
    paragraph(contact && translator.text("recall.contact", { contact })),
    paragraph(valueAt(recall, "unconfirmed") === true && translator.text("recall.unconfirmed"), "soft"),
    paragraph(instruction && !translator.own(instruction) && translator.text("recall.untranslated"), "soft"),
  );
}

/** One recall may be signed in several records, and is still one notice. */
export function recallViews(view: RecallContext, recalls: readonly Json[]): HTMLElement[] {
  const cards = recalls.map((recall) => recallView(view, recall));
  return [...new Map(cards.map((one) => [one.textContent, one])).values()];
}

function pictureView({ translator, goods, data }: View): HTMLElement | null {
  const source = goods.pictureUrl(data.picture);
  if (source === null) return null;
  const image = element("img", { src: source, alt: translator.local(goods.name) ?? "" });
  const button = element("button", { type: "button", class: "picture", "aria-expanded": "false" }, image);
  button.addEventListener("click", () =>
    button.setAttribute("aria-expanded", String(button.getAttribute("aria-expanded") !== "true")),
  );
  return button;
}

function summaryFacts(view: View): readonly (readonly [string, string | null])[] {
  const { translator, goods, recorded } = view;
  const { at, locode } = goods.making;
  const origin = textAt(goods.lot, "origin");
  const country = locode?.slice(0, 2) ?? null;
  const town = locode && placeName(view, locode);
  const countryName = translator.country(country) ?? "";
  const place =
    !town || town === countryName ? town : translator.text("town-in-country", { town, country: countryName });
  const names = [...new Set(listAt(goods.lot, "materials").map((one) => materialName(view, one)))];
  const first = names.slice(0, FIRST_MATERIALS).join(translator.text("list-comma"));
  const description = translator.local(asLocalText(valueAt(goods.product, "description")));
  return [
    [
      "maker",
      recorded?.maker ??
        translator.local(goods.firmName(goods.owner)) ??
        textAt(goods.content, "maker", "name") ??
        translator.text("unnamed"),
    ],
    ["place", recorded?.place ?? place ?? translator.country(origin)],
    ["origin", (recorded?.place ?? place) && origin !== country ? translator.country(origin) : null],
    names.length > 0
      ? ["materials", names.length > FIRST_MATERIALS ? `${first} …` : first]
      : ["description", description],
    ["day", at && translator.day(at.time, at.offset)],
    ["quantity", recorded?.quantity ?? null],
    ["expires", translator.day(textAt(goods.published("expiry")[0], "day"))],
  ];
}

export function summaryView(view: View, { verdict, why, serial }: Answer): HTMLElement {
  const { translator, goods } = view;
  const numbers = [
    goods.lot === null ? ["article", ownNumber(goods.product)] : ["lot", lotNumber(goods.lot)],
    ["former", formerLotNumbers(goods.lot).join(", ")],
    ["serial", serial?.slice(0, 40)],
    ["gtin", textAt(goods.product, "code")?.replace(/^(gs1:01\/)?0?/, "")],
  ].flatMap(([name, value]) =>
    value ? element("li", { id: name ?? "" }, `${translator.text(`number.${name}`)} `, element("b", {}, value)) : [],
  );
  const name = translator.local(goods.name) ?? "";
  const title = element(
    "div",
    {},
    paragraph(verdict === "unknown" && why !== "void" && translator.text("claims-to-be"), "soft"),
    element("h2", { id: "name", class: LONG_NAME.test(name) ? "long" : "" }, name),
    element("ul", { class: "numbers" }, ...numbers),
  );
  return element(
    "section",
    { class: "card summary" },
    element("div", { class: "identity" }, pictureView(view), title),
    factsList(summaryFacts(view), (fact) => translator.text(`fact.${fact}`)),
  );
}

/** The code last sent from this tab, which the server does not repeat. Without storage the reader types it again. */
function lastCode(sent?: string): string {
  try {
    if (sent !== undefined) sessionStorage.setItem(CODE_KEY, sent);
    return sessionStorage.getItem(CODE_KEY) ?? "";
  } catch {
    return "";
  }
}

/** The form for the hidden code, which only a server can check. */
export function codeView(translator: Translator, server?: ServerReport | null): HTMLElement | null {
  if (!server?.asks_code || server.code_result === "first") return null;
  const isQuestion = asksIfCovered(server);
  const code = element("input", {
    name: "code",
    value: isQuestion ? lastCode() : "",
    placeholder: "XXXX-XXXX",
    "aria-label": translator.text("section.code"),
    autocomplete: "off",
    autocapitalize: "characters",
    spellcheck: "false",
    maxlength: "20",
    required: "",
  }) as HTMLInputElement;
  const form = element(
    "form",
    { method: "post" },
    code,
    element("input", { name: "zone", type: "hidden", value: timeZone() }),
    isQuestion ? element("input", { name: "new", type: "hidden", value: "1" }) : null,
    element("button", { class: "action" }, translator.text(isQuestion ? "code.was-covered" : "code.check")),
  );
  form.addEventListener("submit", () => lastCode(code.value));
  const text = isQuestion
    ? paragraph(translator.text("code.ask-covered"))
    : paragraph(translator.text("code.how"), "soft");
  return card(translator, "code", text, form);
}
