// Renders the head of a passport: a short verdict, its reason, and how old and how well confirmed the evidence is.

import { DAY_MS } from "../day";
import { element } from "../page/dom";
import type { Answer } from "./answer";
import type { ServerReport } from "./data";
import { type IconName, icon, paragraph } from "./parts";
import type { Translator } from "./translator";
import { isConfirmed, type Trust } from "./trust";

/** Older evidence is not shown in green, since it cannot know of a later recall. */
const OLD_AFTER_DAYS = 180;

/** The answers that rule out a recall up to the time of the evidence, with the key of the text that says so. */
const NO_RECALL: Readonly<Record<string, string>> = {
  unit: "no-recall",
  lot: "no-recall",
  shipment: "no-recall",
  product: "no-recall-product",
};

/** `look` names both the icon and the colour. */
export type Head = { readonly look: IconName; readonly title: string; readonly body: readonly (HTMLElement | null)[] };

/** What is known of a label besides its evidence. */
export type Context = {
  readonly server?: ServerReport | null;
  /** The records were read just now, so their age is only the time since the last entry. */
  readonly isLive?: boolean;
  /** Reasons to doubt a genuine label, in the reader's language. */
  readonly alarms?: readonly string[];
  readonly notes?: readonly string[];
};

/** Entering one's own code twice is no alarm, so a second buyer is asked whether the code was still covered. */
export const asksIfCovered = (server?: ServerReport | null) => server?.code_result === "again" && !server.is_copied;

const isLive = (context: Context) => Boolean(context.server || context.isLive);

function isOld({ goods, why }: Answer, context: Context): boolean {
  if (goods === null || !(why in NO_RECALL) || isLive(context)) return false;
  return Date.now() - Date.parse(goods.evidence.head.time) > OLD_AFTER_DAYS * DAY_MS;
}

function headline(translator: Translator, answer: Answer, trust: Trust, context: Context): Omit<Head, "body"> {
  const { verdict, why, goods } = answer;
  const age = goods ? translator.age(goods.evidence.head.time) : "";
  const title = (key: string) => translator.text(`verdict.${key}`, { age });
  if (verdict !== "genuine" && verdict !== "intact")
    return { look: why === "altered" || why === "void" ? why : verdict, title: title(why) || title(verdict) };
  // Until the reader has answered, the label may be a copy.
  if (asksIfCovered(context.server)) return { look: "doubtful", title: title("code-used") };
  if (context.alarms?.length || context.server?.alarms.length) return { look: "doubtful", title: title("doubtful") };
  if (isOld(answer, context))
    return { look: "old", title: title(`${isConfirmed(trust) ? verdict : "unconfirmed"}-old`) };
  if (isConfirmed(trust)) return { look: "genuine", title: title(verdict) };
  return { look: "unconfirmed", title: title(`${verdict}-unconfirmed`) };
}

function trustText(translator: Translator, { domain, network }: Trust): string {
  if (domain !== null) return translator.text("trust.domain", { domain });
  return network === null ? translator.text("trust.none") : translator.text("trust.network", { network });
}

function groundView(translator: Translator, { goods, why }: Answer, trust: Trust, context: Context) {
  if (goods === null) return null;
  const { time } = goods.evidence.head;
  const age = isLive(context) ? translator.text("age.live") : translator.age(time);
  return element(
    "ul",
    { class: "ground" },
    element("li", { id: "as-of" }, translator.text(NO_RECALL[why] ?? "as-of", { time: translator.time(time), age })),
    element("li", { id: "trust", class: isConfirmed(trust) ? "" : "unconfirmed" }, trustText(translator, trust)),
    goods.report.not_proved.includes("simulated-clock") ? element("li", {}, translator.text("simulated")) : null,
  );
}

function reportedView(translator: Translator, server?: ServerReport | null): HTMLElement | null {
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
  if (reported.length === 0) return null;
  return element("div", { id: "reported" }, element("small", {}, translator.text("reported")), ...reported);
}

export function verdictHead(translator: Translator, answer: Answer, trust: Trust, context: Context = {}): Head {
  const { look, title } = headline(translator, answer, trust, context);
  const reasons = [look === "old" ? "old" : answer.why, ...answer.also].map((key) => translator.text(`why.${key}`));
  const texts = [...reasons, ...(context.alarms ?? []), ...(context.notes ?? [])];
  return {
    look,
    title,
    body: [
      ...texts.map((text) => paragraph(text, "why")),
      reportedView(translator, context.server),
      groundView(translator, answer, trust, context),
    ],
  };
}

export function headView({ look, title, body }: Head): HTMLElement {
  const seal = element("span", { class: "seal" }, icon(look));
  const heading = element("h1", { id: "verdict", tabindex: "-1" }, title);
  return element(
    "section",
    { class: "verdict", role: "status" },
    element("div", { class: "headline" }, seal, heading),
    ...body,
  );
}
