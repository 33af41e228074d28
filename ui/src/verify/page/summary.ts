// Summarises verified evidence for a buyer: origin, inputs, recalls and journey. The code is pure and
// language-independent.

import { isObject } from "../canonical";
import type { Evidence } from "../evidence-parser";
import { summarizeAttested } from "./attested-summary";
import { correctionsIn, type ShownCorrection } from "./corrections";
import { EvidenceIndex, kindOf, ownerOf, type SubjectLabel, typeOf } from "./evidence-index";
import { eventOf, type JourneyEvent, journeyOf } from "./journey";
import type { LocalText, Material, Place, Quantity } from "./values";
import { asCountry, asList, asLocalText, asPlace, asQuantity, asText, valueAt } from "./values";

export type LotSummary = {
  readonly label: SubjectLabel;
  /** The production event; null if the lot was corrected as never made. */
  readonly made: JourneyEvent | null;
  /** The declared country of origin. Processing declares none, and none is guessed. */
  readonly origin: string | null;
  readonly quantity: Quantity | null;
};

export type RecallSummary = {
  readonly hazard: string | null;
  readonly reason: LocalText | null;
  readonly instruction: LocalText | null;
  /** The recalled goods: the subject itself, a shipment's contents, an input of either, or other goods in the file. */
  readonly scope: "own" | "content" | "input" | "related";
  readonly goods: readonly SubjectLabel[];
  /** Set if the recalled goods are withheld. */
  readonly hidden?: { readonly material: Material | null };
};

export type ShipmentSummary = {
  readonly consignor: LocalText | null;
  readonly consignee: LocalText | null;
  readonly from: Place | null;
  readonly to: Place | null;
  readonly container: string | null;
  /** The lots with their packed quantities; serialised items count towards their lot. */
  readonly contents: readonly LotSummary[];
};

export type EvidenceSummary = {
  readonly label: SubjectLabel;
  readonly owner: LocalText | null;
  /** `void` means that the maker corrected it as never made. */
  readonly status: "recorded" | "absent" | "void";
  /**
   * The recalls the file is guaranteed to contain. A product does not link to its lots, nor a lot to its serialised
   * items.
   */
  readonly coverage: "all" | "product" | "lot" | "none" | "unknown";
  readonly recalls: readonly RecallSummary[];
  /** The lot itself, or an item's lot. */
  readonly lot: LotSummary | null;
  /** All input lots, nearest first. */
  readonly inputs: readonly LotSummary[];
  readonly product: { readonly gtin: string | null; readonly description: LocalText | null } | null;
  readonly shipment: ShipmentSummary | null;
  readonly journey: readonly JourneyEvent[];
  /** Of full evidence; that for an audience has notices. */
  readonly corrections?: readonly ShownCorrection[];
  /** Set for evidence for an audience. */
  readonly attested?: AttestedExtras;
};

/** What evidence for an audience states in place of the records that it withholds. */
type AttestedExtras = {
  readonly audience: "public" | "party";
  readonly materials: readonly Material[];
  /** Several companies claim the code on the label. */
  readonly isCopied: boolean;
  /** Revocations, voidings and corrections; `what` is the key of the text, after `notice.`. */
  readonly notices: readonly { readonly what: string; readonly day: string; readonly standard: string }[];
};

const GOODS_TYPES = ["product", "lot", "item", "shipment"];

export function summarize(evidence: Evidence): EvidenceSummary {
  if (evidence.disclosure) return summarizeAttested(evidence.disclosure);
  const index = new EvidenceIndex(evidence);
  const { about } = evidence;
  const type = typeOf(about);
  const isGoods = GOODS_TYPES.includes(type);
  const lot = lotOf(index, about);
  const inputs = lot === undefined ? [] : index.withSources(lot).filter((one) => one !== lot && typeOf(one) === "lot");
  const product = type === "product" ? about : lot && index.links(lot, "product")[0];
  const concerned = isGoods ? index.withSources(about, true) : evidence.subjects.map((one) => one.subject);
  const isVoid = [about, lot].some((one) => index.state(one, "void") === true);
  return {
    label: index.label(about),
    owner: index.partyName(ownerOf(about)),
    status: index.state(about) === null ? "absent" : isVoid ? "void" : "recorded",
    coverage: isGoods ? coverageOf(index, about) : "none",
    recalls: recallsOf(index, about, concerned),
    lot: lot === undefined ? null : describeLot(index, lot),
    inputs: inputs.map((one) => describeLot(index, one)),
    product: product ? describeProduct(index, product) : null,
    shipment: type === "shipment" ? describeShipment(index, about) : null,
    journey: isGoods ? journeyOf(index, about) : [],
    corrections: correctionsIn(evidence),
  };
}

function coverageOf(index: EvidenceIndex, goods: string): EvidenceSummary["coverage"] {
  if (typeOf(goods) === "product") return "product";
  return typeOf(goods) === "lot" && index.state(goods, "items") ? "lot" : "all";
}

function lotOf(index: EvidenceIndex, subject: string): string | undefined {
  if (typeOf(subject) === "lot") return subject;
  return typeOf(subject) === "item" ? index.links(subject, "lot")[0] : undefined;
}

function describeLot(index: EvidenceIndex, lot: string): LotSummary {
  const creation = index.creatingRecord(lot);
  return {
    label: index.label(lot),
    made: creation === undefined ? null : eventOf(index, creation, lot),
    origin: asCountry(index.state(lot, "origin")),
    quantity: asQuantity(index.state(lot, "made"), 6, index.state(lot, "unit")),
  };
}

function describeProduct(index: EvidenceIndex, product: string): EvidenceSummary["product"] {
  const amended = index.record(asText(index.state(product, "version", "record")) ?? "");
  const details = amended === undefined ? index.records(product)[0]?.body : valueAt(amended.body, "details");
  return { gtin: asText(index.state(product, "gtin")), description: asLocalText(valueAt(details, "description")) };
}

function describeShipment(index: EvidenceIndex, shipment: string): ShipmentSummary {
  return {
    consignor: index.companyName(index.state(shipment, "consignor")),
    consignee: index.companyName(index.state(shipment, "consignee")),
    from: asPlace(index.state(shipment, "origin")),
    to: asPlace(index.state(shipment, "destination")),
    container: asText(index.state(shipment, "container")),
    contents: contentsOf(index, shipment),
  };
}

/**
 * Reads the contents from the packing records, because the state's amounts decrease as the consignee uses the goods.
 */
function contentsOf(index: EvidenceIndex, shipment: string): readonly LotSummary[] {
  const packings = index
    .records(shipment)
    .filter((one) => kindOf(one) === "logistics.packed" && valueAt(one.body, "shipment") === shipment)
    .filter((packing) => !index.isVoid(packing, shipment));
  const reserved = index.links(shipment, "reservation").map((one) => index.creatingRecord(one));
  const packed = [...packings, ...reserved]
    .flatMap((one) => asList(valueAt(one?.body, "packages")))
    .flatMap((one) => asList(valueAt(one, "contents")).map((content) => ({ content, count: valueAt(one, "count") })));
  const sums = new Map<string, { lot: string; quantity: Quantity }>();
  for (const { content, count } of packed) {
    const lot = lotOf(index, asText(valueAt(content, "subject")) ?? "");
    const amount = valueAt(content, "quantity");
    const added = asQuantity(valueAt(amount, "value"), valueAt(amount, "scale"), valueAt(amount, "unit"));
    if (lot === undefined || added === null) continue;
    const key = `${lot} ${added.unit}`;
    const times = typeof count === "number" && Number.isSafeInteger(count) ? BigInt(count) : 1n;
    const millionths = (sums.get(key)?.quantity.millionths ?? 0n) + added.millionths * times;
    sums.set(key, { lot, quantity: { millionths, unit: added.unit } });
  }
  return [...sums.values()].map(({ lot, quantity }) => ({ ...describeLot(index, lot), quantity }));
}

/** The goods, their lot and their product. A recall of any of them applies to these goods. */
function recallSubjects(index: EvidenceIndex, goods: string): readonly string[] {
  return [goods, lotOf(index, goods) ?? goods, ...index.links(goods, "product")];
}

function recallsOf(index: EvidenceIndex, about: string, concerned: readonly string[]): readonly RecallSummary[] {
  const own = new Set(recallSubjects(index, about));
  const packed = typeOf(about) === "shipment" ? index.links(about, "lot", "item") : [];
  const contents = new Set(packed.flatMap((one) => recallSubjects(index, one)));
  const active = new Map<string, { hazard: string | null; goods: string[] }>();
  for (const subject of concerned) {
    for (const recall of asList(index.state(subject, "standing", "recalls")).filter(isObject)) {
      const id = asText(valueAt(recall, "record")) ?? "";
      const known = active.get(id) ?? { hazard: asText(valueAt(recall, "hazard")), goods: [] };
      known.goods.push(subject);
      active.set(id, known);
    }
  }
  const scopeOf = (goods: readonly string[]): RecallSummary["scope"] => {
    if (!GOODS_TYPES.includes(typeOf(about))) return "related";
    if (goods.some((one) => own.has(one))) return "own";
    return goods.some((one) => contents.has(one)) ? "content" : "input";
  };
  return [...active].map(([id, { hazard, goods }]) => ({
    hazard,
    reason: asLocalText(valueAt(index.record(id)?.body, "reason")),
    instruction: asLocalText(valueAt(index.record(id)?.body, "instruction")),
    scope: scopeOf(goods),
    goods: goods.map((one) => index.label(one)),
  }));
}
