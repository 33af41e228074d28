// Reads from any evidence the facts that a passport shows. Evidence for an audience states them (protocol, section 25);
// from full evidence they are derived, in the same form.

import type { Json } from "../canonical";
import type { Evidence } from "../evidence-parser";
import { EvidenceIndex, kindOf, ownerOf, typeOf } from "./evidence-index";
import { asList, asText, toJson, valueAt } from "./values";

const GOODS_TYPES = ["product", "lot", "item"];

/** Full evidence need not hold the revocation of a certificate, so the owner's copies of certificates are left out. */
const isShownTopic = (topic: string) => topic.split("/")[0] !== "certificate";

/** The owner's newest value of each topic. */
function publicationsOf(index: EvidenceIndex, goods: string) {
  const newest = new Map<string, Json>();
  for (const record of index.records(goods)) {
    const isOwn = record.party === ownerOf(goods) && valueAt(record.body, "about") === goods;
    if (isOwn && kindOf(record).endsWith(".published") && !index.isVoid(record, goods))
      newest.set(asText(valueAt(record.body, "topic")) ?? "", valueAt(record.body, "value"));
  }
  return [...newest].flatMap(([topic, value]) => (value !== null && isShownTopic(topic) ? { topic, value } : []));
}

function descriptionOf(index: EvidenceIndex, product: string): Json {
  const amended = index.record(index.state(product, "version", "record"));
  return valueAt(amended ? valueAt(amended.body, "details") : index.records(product)[0]?.body, "description");
}

function materialsOf(index: EvidenceIndex, lot: string) {
  const inputs = index.withSources(lot).filter((one) => one !== lot && typeOf(one) === "lot");
  return inputs.map((input) => ({
    name: index.label(input).name,
    hs: index.state(index.links(input, "product")[0], "hs"),
    origin: index.state(input, "origin"),
  }));
}

/** The materials are listed only for `about`, the goods of the passport, or their lot. */
function describeGoods(index: EvidenceIndex, subject: string, about: readonly string[]) {
  const type = typeOf(subject);
  const creation = type === "lot" ? index.creatingRecord(subject) : undefined;
  const booked = creation && index.correctedTime(creation, subject);
  const made = (name: string) => (creation ? index.correctedMember(creation, subject, name) : null);
  return {
    subject,
    name: index.label(subject).name,
    code: type === "product" ? index.state(subject, "gtin") : null,
    description: type === "product" ? descriptionOf(index, subject) : null,
    product: index.links(subject, "product")[0],
    lot: type === "item" ? index.links(subject, "lot")[0] : null,
    origin: index.state(subject, "origin"),
    at: booked?.isCounted === false ? booked.time : null,
    locode: valueAt(made("place"), "locode"),
    quantity: { value: index.state(subject, "made"), scale: 6, unit: index.state(subject, "unit") },
    void: index.state(subject, "void"),
    materials: type === "lot" && about.includes(subject) ? materialsOf(index, subject) : [],
    publications: publicationsOf(index, subject),
  };
}

/** From the packing records, because the state's amounts decrease as the consignee uses the goods. */
function contentsOf(index: EvidenceIndex, shipment: string) {
  const packings = index
    .records(shipment)
    .filter((one) => kindOf(one) === "logistics.packed" && valueAt(one.body, "shipment") === shipment)
    .filter((packing) => !index.isVoid(packing, shipment));
  const reserved = index.links(shipment, "reservation").map((one) => index.creatingRecord(one));
  const packages = [...packings, ...reserved].flatMap((one) => asList(valueAt(one?.body, "packages")));
  return packages.flatMap((one) =>
    asList(valueAt(one, "contents")).map((content) => ({
      goods: valueAt(content, "subject"),
      quantity: valueAt(content, "quantity"),
      count: valueAt(one, "count"),
    })),
  );
}

function describeShipment(index: EvidenceIndex, subject: string) {
  const members = ["consignor", "consignee", "origin", "destination", "container"];
  const stated = Object.fromEntries(members.map((name) => [name, index.state(subject, name)]));
  return { ...stated, subject, contents: contentsOf(index, subject) };
}

/** From the states, so that an omitted record hides no recall. */
function recallsOf(index: EvidenceIndex, concerned: readonly string[]) {
  const open = new Map<string, { hazard: Json; names: string[] }>();
  for (const subject of concerned) {
    for (const recall of asList(index.state(subject, "standing", "recalls")).filter((one) => one instanceof Map)) {
      const id = asText(valueAt(recall, "record")) ?? "";
      const known = open.get(id) ?? { hazard: valueAt(recall, "hazard"), names: [] };
      known.names.push(subject);
      open.set(id, known);
    }
  }
  return [...open].map(([id, known]) => {
    const record = index.record(id);
    const texts = ["reason", "instruction", "remedies", "contact"].map((name) => [name, valueAt(record?.body, name)]);
    return { ...Object.fromEntries(texts), ...known, kind: "recall", record: id, since: record?.claimed };
  });
}

export function factsOf(evidence: Evidence): Json {
  if (evidence.disclosure) return evidence.disclosure.facts;
  const index = new EvidenceIndex(evidence);
  const { about } = evidence;
  const isShipment = typeOf(about) === "shipment";
  const recorded = evidence.subjects.flatMap(({ subject, present }) => (present ? subject : []));
  const own = typeOf(about) === "item" ? [about, ...index.links(about, "lot")] : [about];
  const concerned = isShipment || GOODS_TYPES.includes(typeOf(about)) ? index.withSources(about, true) : recorded;
  const sides = isShipment ? [index.state(about, "consignor"), index.state(about, "consignee")] : [];
  const owners = recorded.flatMap((one) => (typeOf(one) === "party" ? toJson({ party: ownerOf(one) }) : []));
  return toJson({
    goods: recorded.filter((one) => GOODS_TYPES.includes(typeOf(one))).map((one) => describeGoods(index, one, own)),
    shipments: isShipment && recorded.includes(about) ? [describeShipment(index, about)] : [],
    firms: [...owners, ...sides].map((id) => ({ id, name: index.companyName(id) })),
    notices: recallsOf(index, concerned),
  });
}
