// Turns the result of checking a file into a passport: the verdict, a failed check or the contents, and then the checks.

import { findTradePlace } from "../../shared/format/places";
import type { Answer } from "../passport/answer";
import { recallViews } from "../passport/answer-view";
import type { Names, PageData } from "../passport/data";
import { contactsView } from "../passport/details-view";
import { textAt, VerifiedGoods } from "../passport/goods";
import { journeyLocodes } from "../passport/journey-view";
import { type Card, card, paragraph, type View } from "../passport/parts";
import { joined, Translator as PassportTranslator } from "../passport/translator";
import { type Context, verdictHead } from "../passport/verdict-view";
import { columnsView, goodsCards, type Passport } from "../passport/view";
import { answerFile, answerUnshown, type LedgerKnowledge } from "./answer";
import { correctionsIn } from "./corrections";
import { numberOf } from "./evidence-index";
import { factsOf } from "./facts";
import { companyName, countryName, placeText, quantityText } from "./format";
import type { Translator } from "./i18n";
import { type JourneyEvent, journeyOf } from "./journey";
import { eventsView } from "./journey-view";
import type { PdfProblem } from "./pdf";
import { type CheckedFile, checksView, failureView } from "./report-view";
import { withOpenedTexts } from "./sealed-texts";
import { quantityOf, subjectView } from "./subject-view";
import { valueAt } from "./values";

/** The kinds of notice that the cards about goods show. */
const NOTICES_OF_GOODS = ["revocation", "voiding", "correction"];
/** These checks fail for a sound file that is not the one asked for. */
const DEMANDS = ["network", "freshness"];

/** What the page that checked a file adds to it. */
export type Extras = Context & {
  readonly pdf?: PdfProblem | "found" | null;
  /** What a passport file holds besides its evidence. */
  readonly data?: PageData;
  /** What the core knows of the places. */
  readonly names?: Names;
  readonly ledger?: LedgerKnowledge;
};

function refusal(i18n: Translator, file: CheckedFile, pdf: Extras["pdf"]): Passport {
  const translator = new PassportTranslator(i18n.language);
  const { verdict, first_failed } = file.report;
  const page = { kind: i18n.translate("title"), footer: [] };
  if (verdict === "refused") {
    const title = DEMANDS.includes(first_failed ?? "")
      ? i18n.translate("word.refused")
      : translator.text("verdict.altered");
    const body = [paragraph(i18n.translate("verdict.refused"), "why")];
    return { ...page, head: { look: "altered", title, body }, cards: [failureView(i18n, file)] };
  }
  const isPdf = pdf && pdf !== "found";
  const title = i18n.translate(isPdf ? "word.pdf" : "word.unreadable");
  const body = [paragraph(i18n.translate(isPdf ? `pdf.${pdf}` : "verdict.unreadable"), "why")];
  return { ...page, head: { look: "unknown", title, body }, cards: [] };
}

/** A file of evidence has only the codes of places, or their names in one language. */
function withPlaceNames(names: Names, goods: VerifiedGoods, journey: readonly JourneyEvent[]): Names {
  const stated = journey.flatMap(({ place }) => (place?.locode ? [[place.locode, place.name] as const] : []));
  const coded = [goods.making.locode ?? [], journeyLocodes(goods)].flat().map((locode) => [locode, locode] as const);
  const places = [...coded, ...stated].map(([locode, written]) => {
    const known = names.places?.[locode];
    return [locode, { name: known?.name ?? findTradePlace(locode)?.name ?? { en: written }, point: known?.point }];
  });
  return { places: { ...names.places, ...Object.fromEntries(places) } };
}

/** Full evidence also tells which supplier made a lot, at which address, and how much of it. */
function recordedFacts(i18n: Translator, goods: VerifiedGoods, journey: readonly JourneyEvent[]): View["recorded"] {
  if (goods.evidence.disclosure) return undefined;
  const made = journey.find((event) => event.creates === textAt(goods.lot, "subject"));
  const claimant = made?.enteredBy && i18n.translate("entered-by", { firm: companyName(i18n, made.enteredBy) });
  return {
    maker: made ? joined(companyName(i18n, made.by), claimant) : null,
    place: placeText(i18n, made?.place ?? null),
    quantity: goods.item === null ? quantityText(i18n, quantityOf(goods.lot)) : null,
  };
}

/** The corrections of full evidence, and the notices that no other card shows. The journey marks corrected details. */
function noticesView({ translator, goods }: View, i18n: Translator): Card {
  const corrections = goods.evidence.disclosure ? [] : correctionsIn(goods.evidence);
  const corrected = corrections.flatMap(({ what, day, lot, origin }) => {
    const values = { lot: numberOf(lot ?? "") ?? "", country: origin ? countryName(i18n, origin) : "" };
    return what === "details" ? [] : i18n.translate(`corrected.${what}`, { ...values, day: translator.day(day) });
  });
  const noticed = goods.notices.flatMap((notice) => {
    const kind = textAt(notice, "kind") ?? "";
    if (kind === "recall" || (goods.isGoods && NOTICES_OF_GOODS.includes(kind))) return [];
    const origin = textAt(notice, "corrects") === "origin" ? "-origin" : "";
    const key = `notice.${kind}${origin}${valueAt(notice, "hidden") === true ? "-hidden" : ""}`;
    const values = { day: translator.day(textAt(notice, "since")), standard: textAt(notice, "standard") ?? "" };
    return i18n.find(key, values) ?? i18n.translate("notice.other", values);
  });
  return card(translator, "notices", ...[...new Set([...corrected, ...noticed])].map((text) => paragraph(text)));
}

function contentCards(view: View, i18n: Translator, answer: Answer, journey: readonly JourneyEvent[]): Card[] {
  const { goods } = view;
  const recalls = () => recallViews(view, goods.recalls(null));
  if (!goods.isReadable) return recalls();
  const after = noticesView(view, i18n);
  const events = eventsView(view, i18n, journey);
  if (!goods.isGoods) return [...recalls(), columnsView([subjectView(view, i18n, journey), after], events)];
  // Without events after the making, the passport shows the routes that the owner has published.
  const hasLaterEvents = journey.some((event) => event.goods !== null || event.creates === undefined);
  return goodsCards(view, answer, { after, journey: hasLaterEvents ? events : null });
}

/** Never shows the contents of a file that failed a check. */
export function resultOf(i18n: Translator, file: CheckedFile, extras: Extras = {}): Passport {
  const { evidence, report } = file;
  if (report.verdict !== "accepted" && report.verdict !== "consistent") return refusal(i18n, file, extras.pdf);
  if (evidence === null) return withoutEvidence(i18n, extras.ledger ?? { recalls: [], isRecalledSince: false });
  const opened = withOpenedTexts(evidence);
  const goods = new VerifiedGoods(opened, report, factsOf(opened), extras.ledger?.recalls).withNotices(
    extras.data ?? {},
  );
  const journey = journeyOf(goods);
  const translator = new PassportTranslator(i18n.language, goods.publishedByKey("translations"));
  const names = withPlaceNames(extras.names ?? {}, goods, journey);
  const view = { translator, goods, data: extras.data ?? {}, names, recorded: recordedFacts(i18n, goods, journey) };
  const answer = answerFile(goods, extras.ledger);
  const isConfirmed = report.verdict === "accepted";
  const trust = { domain: null, network: isConfirmed ? (report.network ?? "") : null };
  const notes = [...(extras.notes ?? []), ...(extras.pdf === "found" ? [i18n.translate("pdf.found")] : [])];
  return {
    kind: goods.isGoods ? translator.text("title") : i18n.translate("title"),
    head: verdictHead(translator, answer, trust, { ...extras, notes }),
    cards: [
      ...contentCards(view, i18n, answer, journey),
      contactsView(view, isConfirmed, answer.serial),
      checksView(i18n, file, translator.text("section.checks")),
    ],
    footer: [paragraph(!isConfirmed && i18n.translate("verdict.consistent")), i18n.translate("statements")],
  };
}

/** For a label without evidence, or evidence that only the core can read. */
export function withoutEvidence(i18n: Translator, ledger: LedgerKnowledge): Passport {
  const translator = new PassportTranslator(i18n.language);
  return {
    kind: translator.text("title"),
    head: verdictHead(translator, answerUnshown(ledger), { domain: null, network: null }),
    cards: recallViews({ translator }, ledger.recalls),
    footer: [],
  };
}
