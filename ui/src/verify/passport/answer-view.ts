// Renders the first screen of a passport: the verdict, recalls, and what the goods are.

import type { Json } from "../canonical";
import { element } from "../page/dom";
import { asLocalText, asMoment, valueAt } from "../page/values";
import type { Answer } from "./answer";
import type { ServerReport } from "./data";
import { formerLotNumbers, listAt, lotNumber, ownNumber, textAt } from "./goods";
import { card, icon, materialName, paragraph, placeName, type View } from "./parts";
import { joined, type Translator } from "./translator";
import type { Trust } from "./trust";

/** Materials that are named on the first screen. */
const FIRST_MATERIALS = 3;
/** A name that is set smaller: with a long word, as is usual in German, or long in all. */
const LONG_NAME = /[a-zäöüß]{13}|.{40}/i;
const CODE_KEY = "sealroad-hidden-code";

export const timeZone = () => Intl.DateTimeFormat().resolvedOptions().timeZone ?? "";

export const isConfirmed = (trust: Trust) => trust.domain !== null || trust.network !== null;

function trustText(translator: Translator, { domain, network }: Trust): string {
  if (domain !== null) return translator.text("trust.domain", { domain });
  return network === null ? translator.text("trust.none") : translator.text("trust.network", { network });
}

export function verdictView(
  translator: Translator,
  answer: Answer,
  trust: Trust,
  server?: ServerReport | null,
): HTMLElement {
  const { verdict, goods, why } = answer;
  const isUsed = isCodeInDoubt(answer, server);
  const look = verdict === "genuine" && (isUsed || !isConfirmed(trust)) ? "unconfirmed" : verdict;
  const title =
    (verdict === "unknown" && translator.text(`verdict.${why}`)) ||
    translator.text(`verdict.${isUsed ? "code-used" : look}`);
  const time = goods?.evidence.head.time;
  const ground = time && [
    element("li", { id: "trust" }, trustText(translator, trust)),
    element(
      "li",
      { id: "as-of" },
      translator.text(server ? "as-of-served" : "as-of", { day: translator.day(time), age: translator.age(time) }),
    ),
  ];
  const alarms = (server?.alarms ?? []).map(
    (code) => translator.text(`alarm.${code}`) || translator.text("alarm.other"),
  );
  // "All is well" would contradict a copy.
  const isMoot = server?.is_copied && server.code_result === "again";
  const result =
    !isMoot &&
    server?.code_result &&
    translator.text(`code.${server.code_result}`, { day: translator.day(server.first_day) });
  const reported = [result, ...alarms].filter(Boolean).map((text) => paragraph(text));
  return element(
    "section",
    { class: "verdict", role: "status" },
    element(
      "div",
      { class: "headline" },
      element("span", { class: "seal" }, icon(look)),
      element("h1", { id: "verdict" }, title),
    ),
    ...[why, ...answer.also].map((key) => paragraph(translator.text(`why.${key}`), "why")),
    reported.length > 0
      ? element("div", { id: "reported" }, element("small", {}, translator.text("reported")), ...reported)
      : null,
    paragraph(goods?.report.not_proved.includes("simulated-clock") && translator.text("simulated"), "why"),
    ground ? element("ul", { class: "ground" }, ...ground) : null,
  );
}

export function recallView(view: View, recall: Json): HTMLElement {
  const { translator } = view;
  const [instruction, reason] = ["instruction", "reason"].map((name) => asLocalText(valueAt(recall, name)));
  const material = valueAt(recall, "material");
  const isHidden = valueAt(recall, "hidden") === true;
  const heading = joined(
    translator.text(`hazard.${textAt(recall, "hazard")}`),
    translator.day(textAt(recall, "since")),
  );
  const cause = isHidden
    ? translator.text("recall.material", { material: materialName(view, material) })
    : translator.local(reason);
  const offered = listAt(recall, "remedies").map((one) => translator.text(`remedy.${one}`));
  const remedies = offered.filter(Boolean).join(translator.text("list-comma"));
  const contact = textAt(recall, "contact");
  return element(
    "section",
    { class: "card recall" },
    element("h2", {}, icon("recalled"), joined(translator.text("recall"), heading)),
    paragraph(translator.local(instruction) ?? translator.text("recall.stop"), "instruction"),
    paragraph(cause),
    paragraph(remedies && translator.text("recall.remedies", { remedies })),
    paragraph(contact && translator.text("recall.contact", { contact })),
    paragraph(instruction && !instruction[translator.language] && translator.text("recall.untranslated"), "soft"),
  );
}

function pictureView({ translator, goods, data }: View): HTMLElement | null {
  const source = goods.pictureUrl(data.picture);
  if (source === null) return null;
  const image = element("img", { src: source, alt: translator.local(goods.name) ?? "" });
  const button = element("button", { type: "button", class: "picture", "aria-expanded": "false" }, image);
  button.addEventListener("click", () => button.setAttribute("aria-expanded", String(button.ariaExpanded !== "true")));
  return button;
}

function summaryFacts(view: View): readonly (readonly [string, string | null])[] {
  const { translator, goods } = view;
  const locode = goods.making.locode;
  const at = asMoment(goods.making.at);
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
      translator.local(goods.firmName(goods.owner)) ??
        textAt(goods.content, "maker", "name") ??
        translator.text("unnamed"),
    ],
    ["place", place ?? translator.country(origin)],
    ["origin", place && origin !== country ? translator.country(origin) : null],
    names.length > 0
      ? ["materials", names.length > FIRST_MATERIALS ? `${first} …` : first]
      : ["description", description],
    ["day", at && translator.day(at.time, at.offset)],
    ["expires", translator.day(textAt(goods.published("expiry")[0], "day"))],
  ];
}

export function summaryView(view: View, { verdict, serial }: Answer): HTMLElement {
  const { translator, goods } = view;
  const numbers = [
    goods.lot === null ? ["article", ownNumber(goods.product)] : ["lot", lotNumber(goods.lot)],
    ["former", formerLotNumbers(goods.lot, view.data).join(", ")],
    ["serial", serial?.slice(0, 40)],
    ["gtin", textAt(goods.product, "code")?.replace(/^gs1:01\/0?/, "")],
  ].flatMap(([name, value]) =>
    value ? element("li", { id: name ?? "" }, `${translator.text(`number.${name}`)} `, element("b", {}, value)) : [],
  );
  const facts = summaryFacts(view).flatMap(([name, value]) =>
    value
      ? element(
          "div",
          {},
          element("dt", {}, translator.text(`fact.${name}`)),
          element("dd", { id: `fact-${name}` }, value),
        )
      : [],
  );
  const name = translator.local(goods.name) ?? "";
  const title = element(
    "div",
    {},
    paragraph(verdict === "unknown" && translator.text("claims-to-be"), "soft"),
    element("h2", { id: "name", class: LONG_NAME.test(name) ? "long" : "" }, name),
    element("ul", { class: "numbers" }, ...numbers),
  );
  return element(
    "section",
    { class: "card summary" },
    element("div", { class: "identity" }, pictureView(view), title),
    element("dl", {}, ...facts),
  );
}

/** Entering one's own code twice is no alarm, so a second buyer is asked whether the code was still covered. */
export const asksIfCovered = (server?: ServerReport | null) => server?.code_result === "again" && !server.is_copied;

/** Until that question is answered, the label may be a copy and is not called genuine. */
export const isCodeInDoubt = (answer: Answer, server?: ServerReport | null) =>
  answer.verdict === "genuine" && asksIfCovered(server);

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
