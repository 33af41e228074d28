// Renders the summary at the top of the verifier page: the goods, their recall status, maker, place, date and inputs.

import { createIcon, element } from "./dom";
import { numberOf } from "./evidence-index";
import {
  companyName,
  countryName,
  dayText,
  joinParts,
  labelText,
  localText,
  materialText,
  momentText,
  numberText,
  placeText,
  quantityText,
} from "./format";
import type { Translator } from "./i18n";
import { eventTitle } from "./journey-view";
import type { EvidenceSummary, LotSummary } from "./summary";

/** Lots listed before the rest are collapsed. */
const MAX_VISIBLE_LOTS = 3;

/** A term's message key and its value. A row without a value is omitted. */
type SummaryRow = readonly [string, Node | string | null];

/** `asOf` is the time of the last block: later recalls cannot be in the file. */
export function summaryView(i18n: Translator, summary: EvidenceSummary, asOf: string): HTMLElement {
  const { label, lot, status } = summary;
  const name = localText(i18n, label.name);
  const size = label.type === "lot" ? quantityText(i18n, lot?.quantity ?? null) : null;
  const ofLot = label.type === "item" && lot !== null ? numberText(i18n, lot.label) : null;
  const subtitle = joinParts(
    name === null ? null : numberText(i18n, label),
    ofLot,
    status === "recorded" ? size : null,
  );
  const section = element("section", { class: "summary" }, element("h2", {}, name ?? numberText(i18n, label)));
  if (subtitle !== "") section.append(element("p", { class: "soft" }, subtitle));
  const day = dayText(i18n, { time: asOf, offset: 0 });
  if (status !== "recorded") {
    section.append(
      element("p", { class: "warning" }, createIcon("refused"), i18n.translate(`summary.${status}`, { day })),
    );
    return section;
  }
  if (summary.recalls.length === 0) {
    section.append(element("p", { class: "no-recall" }, i18n.translate(`recalls.covers.${summary.coverage}`, { day })));
  }
  if (summary.attested?.isCopied) section.append(element("p", { class: "warning" }, i18n.translate("summary.copied")));
  const list = element("dl", { class: "answers" });
  for (const [term, value] of summaryRows(i18n, summary)) {
    if (value) list.append(element("dt", {}, i18n.translate(`summary.${term}`)), element("dd", {}, value));
  }
  if (summary.attested) {
    const withheld = i18n.translate(`withheld.${summary.attested.audience}`);
    list.append(element("dt", {}, i18n.translate("withheld")), element("dd", { class: "soft" }, withheld));
  }
  section.append(list);
  for (const { what, day, standard } of summary.attested?.notices ?? []) {
    const values = { day: utcDayText(i18n, day), standard };
    const text = i18n.find(`notice.${what}`, values) ?? i18n.translate("notice.other", values);
    section.append(element("p", { class: what.startsWith("correction") ? "soft" : "warning" }, text));
  }
  section.append(...correctionNotes(i18n, summary));
  return section;
}

const utcDayText = (i18n: Translator, day: string) => day && dayText(i18n, { time: day, offset: 0 });

/** Corrected details are marked in the journey. */
function correctionNotes(i18n: Translator, { corrections = [] }: EvidenceSummary): HTMLElement[] {
  const texts = corrections.flatMap(({ what, day, lot, origin }) => {
    const values = {
      day: utcDayText(i18n, day),
      lot: numberOf(lot ?? "") ?? "",
      country: origin ? countryName(i18n, origin) : "",
    };
    return what === "details" ? [] : i18n.translate(`corrected.${what}`, values);
  });
  return [...new Set(texts)].map((text) => element("p", { class: "soft" }, text));
}

function summaryRows(i18n: Translator, summary: EvidenceSummary): readonly SummaryRow[] {
  const { lot, product, shipment } = summary;
  if (lot !== null) return lotRows(i18n, lot, inputsView(i18n, summary), localText(i18n, product?.description ?? null));
  if (shipment !== null) {
    const last = summary.journey.at(-1);
    const latest = last && joinParts(eventTitle(i18n, last), placeText(i18n, last.place));
    const side = (name: typeof shipment.consignor) =>
      summary.attested?.audience === "public" ? i18n.translate("withheld") : companyName(i18n, name);
    return [
      ["from", twoLines(side(shipment.consignor), placeText(i18n, shipment.from))],
      ["to", twoLines(side(shipment.consignee), placeText(i18n, shipment.to))],
      ["latest", last && latest ? twoLines(latest, momentText(i18n, last.at)) : i18n.translate("summary.planned")],
      ["contents", lotsView(i18n, shipment.contents, true)],
      ["container", shipment.container],
    ];
  }
  return [
    ["owner", localText(i18n, summary.owner)],
    ["description", localText(i18n, product?.description ?? null)],
    ["gtin", product?.gtin ?? null],
  ];
}

/** Without input lots, the product description is shown instead, since it names the materials. */
function lotRows(
  i18n: Translator,
  lot: LotSummary,
  inputs: HTMLElement | null,
  description: string | null,
): readonly SummaryRow[] {
  const { made, origin } = lot;
  const unconfirmed = made?.enteredBy
    ? i18n.translate("entered-by", { firm: companyName(i18n, made.enteredBy) })
    : null;
  return [
    ["maker", twoLines(companyName(i18n, made?.by ?? null), unconfirmed)],
    ["place", placeText(i18n, made?.place ?? null)],
    ["day", made?.what === "made" ? dayText(i18n, made.at) : null],
    ["origin", origin && countryName(i18n, origin)],
    inputs === null && description !== null
      ? ["made-of", description]
      : ["inputs", inputs ?? i18n.translate("summary.no-inputs")],
  ];
}

function inputsView(i18n: Translator, { attested, inputs }: EvidenceSummary): HTMLElement | null {
  if (!attested) return lotsView(i18n, inputs, false);
  const texts = new Set(attested.materials.map((material) => materialText(i18n, material)));
  return foldedLines(
    i18n,
    [...texts].map((text) => twoLines(text, null)),
  );
}

function twoLines(first: string, second: string | null): HTMLElement {
  return element("div", {}, first, second ? element("small", {}, second) : null);
}

/** Inputs have no quantity, because processing does not record how much of each went into one output. */
function lotsView(i18n: Translator, lots: readonly LotSummary[], isContent: boolean): HTMLElement | null {
  const lines = lots.map(({ label, made, origin, quantity }) => {
    const where =
      origin === null
        ? placeText(i18n, made?.place ?? null)
        : i18n.translate("summary.origin-of", { country: countryName(i18n, origin) });
    const source = joinParts(
      localText(i18n, made?.by ?? null),
      where,
      isContent && made?.what === "made" ? dayText(i18n, made.at) : null,
    );
    return twoLines(joinParts(labelText(i18n, label), isContent ? quantityText(i18n, quantity) : null), source);
  });
  return foldedLines(i18n, lines);
}

function foldedLines(i18n: Translator, lines: HTMLElement[]): HTMLElement | null {
  if (lines.length === 0) return null;
  const rest = lines.splice(MAX_VISIBLE_LOTS);
  const more = element("summary", {}, i18n.translate("summary.more", { count: rest.length }));
  return element("div", { class: "lots" }, ...lines, rest.length > 0 ? element("details", {}, more, ...rest) : null);
}
