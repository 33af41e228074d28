// Renders a parcel's page, on the consumer's phone and in the clerk's preview.

import { element } from "../page/dom";
import { icon, paragraph } from "../passport/parts";
import passportStyle from "../passport/passport.css?inline";
import { joined } from "../passport/translator";
import type { Lot, Parcel, ParcelData, Returns } from "./data";
import { lotView, recallView } from "./goods-view";
import parcelStyle from "./parcel.css?inline";
import { returnsView } from "./returns-view";
import { MESSAGES, type Texts, textsIn } from "./texts";

type Page = {
  /** Null for an unknown address. */
  data: ParcelData | null;
  lots: Lot[];
  language: string;
  send?: (form: URLSearchParams) => Promise<Returns>;
};

const STAGES: Record<string, string> = {
  unpaid: "ordered",
  "on-hold": "ordered",
  "to-ship": "ordered",
  "shipped-elsewhere": "shipped",
};

function statusOf({ stage, events }: Parcel): string {
  const last = events.at(-1)?.status;
  return (!["cancelled", "returned"].includes(stage) && last) || (STAGES[stage] ?? stage);
}

function trackingView({ text, time, country }: Texts, { events, shipped_at, carrier }: Parcel): HTMLElement | null {
  // A parcel may be entered here after the carrier has taken it.
  const isFirst = shipped_at !== null && events.every(({ at }) => at >= shipped_at);
  const all: Parcel["events"] = isFirst ? [{ at: shipped_at, status: "shipped", country: null }, ...events] : events;
  // Without their towns, the scans of one leg look alike.
  const steps = all.filter((one, at) => one.status !== all[at + 1]?.status || one.country !== all[at + 1]?.country);
  const items = steps.map((step) => {
    const what = joined(text(`status.${step.status}`), country(step.country));
    return element("li", {}, element("span", {}, what), element("small", {}, time(step.at)));
  });
  if (items.length === 0) return null;
  const heading = element("h2", {}, icon("journey"), joined(text("tracking"), carrier));
  return element(
    "section",
    { class: "card" },
    heading,
    element("ol", { class: "stops" }, ...items.reverse()),
    paragraph(text("tracking.number"), "soft"),
  );
}

function headView({ text, time }: Texts, data: ParcelData | null, isRecalled: boolean): HTMLElement {
  const status = text(data ? `status.${statusOf(data.parcel)}` : "unknown");
  const seal = element("span", { class: "seal" }, icon(isRecalled ? "recalled" : data ? "journey" : "unknown"));
  return element(
    "section",
    {},
    element("div", { class: "headline" }, seal, element("h1", {}, isRecalled ? text("recalled") : status)),
    paragraph(data && joined(text("order", { number: data.parcel.number }), isRecalled && status)),
    paragraph(data && joined(...data.parcel.lines.map(({ quantity, title }) => `${quantity} × ${title}`))),
    paragraph(data && text("as-of", { time: time(data.time) }), "ground"),
  );
}

/** Replaces the content of `root`. */
export function showParcel(root: ParentNode, page: Page): void {
  const { data, lots, language, send } = page;
  const texts = textsIn(page.language);
  const update = (change: Partial<Page>, focus: string) => {
    showParcel(root, { ...page, ...change });
    root.querySelector<HTMLElement>(focus)?.focus();
  };
  const options = Object.entries(MESSAGES).map(([value, { name }]) => element("option", { value }, name ?? value));
  const choice = element("select", { id: "language", "aria-label": texts.text("language") }, ...options);
  choice.value = language;
  choice.addEventListener("change", () => update({ language: choice.value }, "#language"));
  const recalls = lots.filter((lot) => lot.isRecalled).map((lot) => recallView(texts, lot));
  const isRecalled = recalls.length > 0;
  const request =
    send &&
    (async (form: URLSearchParams) => update({ data: data && { ...data, returns: await send(form) } }, "#receipt"));
  const sections = data
    ? [
        ...recalls,
        trackingView(texts, data.parcel),
        ...lots.map((lot) => lotView(texts, lot)),
        lots.length === 0 && !["unpaid", "to-ship", "cancelled"].includes(data.parcel.stage)
          ? lotView(texts, { name: "", goods: null, isRecalled: false })
          : null,
        returnsView(texts, data, lots, request),
      ]
    : [element("section", { class: "card" }, texts.text("unknown.advice"))];
  const bar = element("div", { class: "bar" }, element("span", {}, data?.parts?.[data.shop]?.name ?? null), choice);
  const verdict = isRecalled ? "recalled" : data ? "parcel" : "unknown";
  root.replaceChildren(
    element("style", {}, passportStyle, parcelStyle),
    element(
      "div",
      { id: "passport", lang: texts.tag, "data-verdict": verdict, "data-look": verdict },
      element("header", {}, bar, headView(texts, data, isRecalled)),
      element("main", { class: "cards sheet" }, ...sections),
      element("footer", {}, data && texts.text("footer")),
    ),
  );
}
