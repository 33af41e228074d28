// Summarises evidence for an audience (form 3) from the facts that the validators attest.

import { isArray, type Json } from "../canonical";
import type { Disclosure } from "../disclosure";
import { numberOf, ownerOf, type SubjectLabel, typeOf } from "./evidence-index";
import type { JourneyEvent } from "./journey";
import { cartonNumber } from "./lot-number";
import { asStated, stocktakingOf } from "./stocktaking";
import type { EvidenceSummary, LotSummary, RecallSummary, ShipmentSummary } from "./summary";
import type { LocalText, Material, Place, Quantity } from "./values";
import { asCountry, asList, asLocalText, asMoment, asQuantity, asText, valueAt } from "./values";
import { atPlace } from "./zones";

const EVENT_LABELS: Readonly<Record<string, string>> = {
  "logistics.handover-accepted": "taken-over",
  "logistics.custody-stated": "taken-over",
  "logistics.exception-raised": "exception",
};

const textAt = (value: Json | undefined, ...path: readonly string[]) => asText(valueAt(value, ...path));
const listAt = (value: Json | undefined, name: string) => asList(valueAt(value, name));
const textsAt = (value: Json, name: string) => listAt(value, name).flatMap((one) => asText(one) ?? []);

/** For the public a place has only its code. */
function asAttestedPlace(value: Json | undefined, nameMember = "name"): Place | null {
  const locode = textAt(value, "locode");
  const name = textAt(value, nameMember) ?? locode;
  return name === null ? null : { name, locode, country: asCountry(locode?.slice(0, 2) ?? null) };
}

function asMaterial(value: Json): Material {
  return {
    name: asLocalText(valueAt(value, "name")),
    hs: textAt(value, "hs"),
    origin: asCountry(valueAt(value, "origin")),
  };
}

/** Look-ups in the facts of a statement. */
class Facts {
  private readonly facts: Json;
  private readonly goodsBySubject: ReadonlyMap<string | null, Json>;

  constructor(facts: Json) {
    this.facts = facts;
    this.goodsBySubject = new Map(this.list("goods").map((one) => [textAt(one, "subject"), one]));
  }

  list(name: string): readonly Json[] {
    return listAt(this.facts, name);
  }

  goods(subject: string | null): Json {
    return (subject !== null && this.goodsBySubject.get(subject)) || null;
  }

  /** The name of a party or partner; null if it is withheld. */
  firm(id: string | null): LocalText | null {
    const firm = this.list("firms").find((one) => id !== null && idOf(valueAt(one, "id")) === id);
    return asLocalText(valueAt(firm, "name"));
  }

  label(subject: string): SubjectLabel {
    const goods = this.goods(subject);
    const number = numberOf(subject);
    const product = numberOf(textAt(goods, "product") ?? "");
    // An item's number is its product's and its serial number.
    const isPrefixed = typeOf(subject) === "item" && number?.startsWith(`${product}.`);
    const own = isPrefixed ? number?.slice(`${product}.`.length) : number;
    const carton = typeOf(subject) === "lot" ? cartonNumber(asList(valueAt(goods, "publications"))) : null;
    return { type: typeOf(subject), number: carton ?? own ?? null, name: asLocalText(valueAt(goods, "name")) };
  }

  lotOf(subject: string): string | null {
    return typeOf(subject) === "lot" ? subject : textAt(this.goods(subject), "lot");
  }
}

const idOf = (reference: Json) => textAt(reference, "party") ?? textAt(reference, "partner");

function eventOf(what: string, stated: Json, by: LocalText | null, place: Place | null): JourneyEvent[] {
  const at = asMoment(valueAt(stated, "at"));
  const rest = { goods: null, enteredBy: null, timeIsOfSigning: false, note: null, corrected: false };
  return at === null ? [] : [{ ...rest, what, by, place, at: atPlace(at, place) }];
}

function describeLot(facts: Facts, lot: string, quantity: Quantity | null): LotSummary {
  const goods = facts.goods(lot);
  const [event] = eventOf("made", goods, facts.firm(ownerOf(lot)), asAttestedPlace(goods, "locode"));
  const made = event ? asStated(event, stocktakingOf(asList(valueAt(goods, "publications")))) : null;
  return { label: facts.label(lot), made, origin: asCountry(valueAt(goods, "origin")), quantity };
}

function describeShipment(facts: Facts, shipment: Json): ShipmentSummary {
  const sums = new Map<string, Quantity | null>();
  for (const content of listAt(shipment, "contents")) {
    const lot = facts.lotOf(textAt(content, "goods") ?? "");
    if (lot === null) continue;
    const [value = null, scale = null, unit = null] = ["value", "scale", "unit"].map((name) =>
      valueAt(content, "quantity", name),
    );
    const added = asQuantity(value, scale, unit);
    sums.set(lot, added && { ...added, millionths: added.millionths + (sums.get(lot)?.millionths ?? 0n) });
  }
  return {
    consignor: facts.firm(idOf(valueAt(shipment, "consignor"))),
    consignee: facts.firm(idOf(valueAt(shipment, "consignee"))),
    from: asAttestedPlace(valueAt(shipment, "origin")),
    to: asAttestedPlace(valueAt(shipment, "destination")),
    container: null,
    contents: [...sums].map(([lot, quantity]) => describeLot(facts, lot, quantity)),
  };
}

function shipmentEvents(facts: Facts, shipment: Json): readonly JourneyEvent[] {
  return listAt(shipment, "events").flatMap((event) => {
    const kind = textAt(event, "kind") ?? "";
    const what = [EVENT_LABELS[kind] ?? kind.replace("logistics.", ""), textAt(event, "exception")].filter(Boolean);
    return eventOf(
      what.join("."),
      event,
      facts.firm(textAt(event, "author")),
      asAttestedPlace(valueAt(event, "place")),
    );
  });
}

function inspectionEvents(facts: Facts, goods: string | null): readonly JourneyEvent[] {
  return listAt(facts.goods(goods), "inspections").flatMap((one) =>
    eventOf(`inspected.${textAt(one, "outcome")}`, one, facts.firm(textAt(one, "author")), null),
  );
}

function describeRecall(facts: Facts, about: string, notice: Json): RecallSummary {
  const names = textsAt(notice, "names");
  const material = valueAt(notice, "material");
  const own = [about, facts.lotOf(about), textAt(facts.goods(about), "product")];
  const isGoods = facts.goods(about) !== null;
  const scope = isGoods ? (names.some((one) => own.includes(one)) ? "own" : "input") : null;
  return {
    hazard: textAt(notice, "hazard"),
    reason: asLocalText(valueAt(notice, "reason")),
    instruction: asLocalText(valueAt(notice, "instruction")),
    scope: scope ?? (typeOf(about) !== "shipment" ? "related" : material === null ? "content" : "input"),
    goods: names.map((one) => facts.label(one)),
    hidden:
      valueAt(notice, "hidden") === true ? { material: material === null ? null : asMaterial(material) } : undefined,
  };
}

function coverageOf(facts: Facts, about: string, notices: Json): EvidenceSummary["coverage"] {
  // Facts of another form may have recalls that this page does not find.
  if (!isArray(notices)) return "unknown";
  const type = typeOf(about);
  if (type === "shipment" || (type === "item" && facts.goods(about) !== null)) return "all";
  return (type === "lot" || type === "product") && facts.goods(about) !== null ? type : "none";
}

export function summarizeAttested(disclosure: Disclosure): EvidenceSummary {
  const facts = new Facts(disclosure.facts);
  // A label's code stands for the goods that claimed it first.
  const about = asText(facts.list("claims")[0] ?? null) ?? disclosure.about;
  const goods = facts.goods(about);
  const lot = facts.lotOf(about);
  const product = typeOf(about) === "product" ? goods : facts.goods(textAt(goods, "product"));
  const shipment = facts.list("shipments").find((one) => textAt(one, "subject") === about);
  const lotSummary = lot === null || facts.goods(lot) === null ? null : describeLot(facts, lot, null);
  const isRecall = (notice: Json) => textAt(notice, "kind") === "recall";
  const journey = [
    ...(lotSummary?.made ? [lotSummary.made] : []),
    ...[...new Set([about, lot])].flatMap((one) => inspectionEvents(facts, one)),
    ...(shipment ? [shipment] : goods ? facts.list("shipments") : []).flatMap((one) => shipmentEvents(facts, one)),
  ];
  const gtin = textAt(product, "code")?.replace("gs1:01/", "") ?? null;
  const claimants = valueAt(disclosure.facts, "claimants");
  return {
    label: facts.label(about),
    owner: facts.firm(ownerOf(about)),
    status: [goods, facts.goods(lot)].some((one) => valueAt(one, "void") === true) ? "void" : "recorded",
    coverage: coverageOf(facts, about, valueAt(disclosure.facts, "notices")),
    recalls: facts
      .list("notices")
      .filter(isRecall)
      .map((one) => describeRecall(facts, about, one)),
    lot: lotSummary,
    inputs: [],
    product: product === null ? null : { gtin, description: asLocalText(valueAt(product, "description")) },
    shipment: shipment === undefined ? null : describeShipment(facts, shipment),
    journey: journey.sort((a, b) => Date.parse(a.at.time) - Date.parse(b.at.time)),
    attested: {
      audience: disclosure.audience === "public" ? "public" : "party",
      materials: listAt(facts.goods(lot), "materials").map(asMaterial),
      isCopied: goods !== null && typeof claimants === "number" && claimants > 1,
      notices: facts.list("notices").flatMap((one) => {
        const origin = textAt(one, "corrects") === "origin" ? "-origin" : "";
        const what = `${textAt(one, "kind")}${origin}${valueAt(one, "hidden") === true ? "-hidden" : ""}`;
        const since = textAt(one, "since")?.slice(0, 10) ?? "";
        return isRecall(one) ? [] : [{ what, day: since, standard: textAt(one, "standard") ?? "" }];
      }),
    },
  };
}

/** The names of the parties that a statement names. */
export const attestedPartyName = (disclosure: Disclosure, party: string) => new Facts(disclosure.facts).firm(party);
