// Tests the buyer's summary of evidence: lots, items, shipments, recalls, corrections and malformed states.

// @vitest-environment node
import { expect, test } from "vitest";
import { verifyEvidence } from "../evidence";
import type { Evidence } from "../evidence-parser";
import { correctionsIn } from "../page/corrections";
import { evidenceInPdf } from "../page/pdf";
import { type EvidenceSummary, summarize } from "../page/summary";
import { bytesOf, hashOf, type PlainJson, partyState, Signer, TestLedger } from "./ledger";
import { readSample } from "./samples";

function summaryOf(file: Uint8Array): EvidenceSummary {
  const { evidence, report } = verifyEvidence(file, {});
  expect(report.verdict).toBe("consistent");
  return summarize(evidence as Evidence);
}

const FACTORY_NAME = { en: "Ningbo Minghui Lighting Co., Ltd." };
const pieces = (count: bigint) => ({ millionths: count * 1_000_000n, unit: "H87" });

test("summarises a lot with its inputs and corrections", () => {
  const summary = summaryOf(readSample("lot.json"));
  expect(summary).toMatchObject({
    label: { type: "lot", number: "2026/03", name: { en: "LED desk lamp" } },
    status: "recorded",
    recalls: [],
    coverage: "lot",
    lot: {
      made: { by: FACTORY_NAME, place: { locode: "CNNBO" }, at: { time: "2026-10-09T22:30:00.000Z", offset: 480 } },
      origin: null,
      quantity: pieces(1200n),
    },
  });
  expect(summary.inputs).toMatchObject([
    {
      label: { number: "A-5" },
      origin: "VN",
      quantity: { millionths: 950_500_000n, unit: "KGM" },
      made: { at: { time: "2026-10-03T23:00:00.000Z" }, corrected: true, enteredBy: null },
    },
    {
      label: { number: "D-77" },
      origin: "CN",
      made: { by: { en: "Shenzhen Guangda Electronics" }, enteredBy: FACTORY_NAME },
    },
  ]);
});

test("summarises an item with an input's recall and a corrected journey", () => {
  const { label, lot, recalls, journey } = summaryOf(readSample("piece.json"));
  expect([label.number, lot?.label.number]).toEqual(["SN0001", "2026/03"]);
  expect(recalls).toMatchObject([{ scope: "input", hazard: "serious", goods: [{ number: "D-77" }] }]);
  expect(journey.map((one) => `${one.what} ${one.goods?.number ?? ""}`.trim())).toEqual([
    "made D-77",
    "made A-5",
    "made 2026/03",
    "inspected.passed 2026/03",
    "numbered",
    "packed",
    "departed",
    "arrived",
    "recalled D-77",
  ]);
  expect(journey[7]).toMatchObject({ at: { time: "2026-11-21T13:30:00.000Z", offset: 60 }, corrected: true });
});

test("summarises a shipment, counting an item with its lot", async () => {
  const { shipment, recalls } = summaryOf((await evidenceInPdf(readSample("packing-list.pdf"))) as Uint8Array);
  expect(shipment).toMatchObject({
    consignor: FACTORY_NAME,
    consignee: { de: "Lichthaus Duisburg GmbH" },
    to: { name: "Hamburg", country: "DE" },
    contents: [{ label: { number: "2026/03" }, quantity: pieces(1001n), made: { by: FACTORY_NAME } }],
  });
  expect(recalls).toMatchObject([{ scope: "input" }]);
});

test.each(["corrected", "corrected-for-buyer"] as const)("shows %s.json without what is void", (name) => {
  const expected = JSON.parse(new TextDecoder().decode(readSample("corrections.json")));
  const file = readSample(`${name}.json`);
  expect(correctionsIn(verifyEvidence(file, {}).evidence as Evidence)).toEqual(expected[name]);
  const { shipment, journey } = summaryOf(file);
  expect(shipment?.contents).toMatchObject([{ origin: "VN", quantity: pieces(6n) }]);
  expect(journey.map(({ what }) => what)).toEqual(["packed", "departed", "arrived"]);
});

type Members = { [key: string]: PlainJson };
const maker = new Signer("maker");
const ownedSubject = (type: string, number: string) => `${type}:${maker.did}:${number}`;
const product = ownedSubject("product", "P");
const lot = ownedSubject("lot", "L");
const other = ownedSubject("lot", "M");
const item = ownedSubject("item", "P.7");
const shipment = ownedSubject("shipment", "S");
const order = ownedSubject("order", "O");
const LINKS = {
  [product]: [],
  [lot]: [product],
  [other]: [],
  [item]: [lot, product, shipment],
  [shipment]: [item, other],
  [order]: [shipment],
};

/**
 * Builds a ledger where an item of one lot travels with another lot, and one record makes both lots. `later` adds
 * records and state members.
 */
function buildScenario(
  later: (made: string) => { records?: [string, string, Members][]; states?: { [key: string]: Members } },
) {
  const ledger = new TestLedger([new Signer("validator")], []);
  const self = `party:${maker.did}:self`;
  ledger.commit([ledger.buildRecord(maker, "parties.registered.1", [self])], { [self]: partyState(maker, 1) });
  const body = { at: { time: "2026-10-01T00:00:00.000Z", zone: "-03:30" }, place: { name: "Mill" } };
  const made = ledger.buildRecord(maker, "supply-chain.processed.1", Object.keys(LINKS), { body });
  const { proof: _, ...unsigned } = made;
  const founded = hashOf(unsigned);
  const { records = [], states = {} } = later(founded);
  const all = Object.entries(LINKS).map(([one, links]) => [one, { form: "thing.1", links, founded, ...states[one] }]);
  const more = records.map(([kind, subject, body]) => ledger.buildRecord(maker, kind, [subject], { body }));
  ledger.commit([made, ...more], Object.fromEntries(all));
  return (about: string) => summaryOf(bytesOf(ledger.evidence(about)));
}

test.each([
  [lot, item, ["own"]],
  [product, lot, ["own"]],
  [product, product, ["own"]],
  [lot, shipment, ["content"]],
  [other, shipment, ["content"]],
  [other, order, ["related"]],
  [other, item, []],
])("a recall of %s concerns %s as %j", (recalled, about, scopes) => {
  const recallState = { recalls: [{ hazard: "other", record: "ab".repeat(32) }] };
  const summary = buildScenario(() => ({ states: { [recalled]: { standing: recallState } } }))(about);
  expect(summary.recalls.map((one) => one.scope)).toEqual(scopes);
});

test("correcting one output leaves the other unchanged", () => {
  const { journey, shipment: summary } = buildScenario((record) => ({
    records: [
      ["supply-chain.corrected.1", other, { about: other, record, place: { name: "Yard" } }],
      ["logistics.packed.1", shipment, { shipment, packages: [{ contents: [lot, other].map(singlePiece) }] }],
    ],
  }))(shipment);
  expect(summary?.contents.map(({ made }) => [made?.place?.name, made?.at.offset])).toEqual([
    ["Mill", -210],
    ["Yard", -210],
  ]);
  expect(journey.at(-1)).toMatchObject({ what: "packed", timeIsOfSigning: true });
});

test.each([
  [38, "delivered-short"],
  [40, "delivered"],
])("a delivery of %s of 40 packages is %s", (packages, what) => {
  const about = buildScenario(() => ({
    records: [["logistics.delivered.1", shipment, { shipment, packages }]],
    states: { [shipment]: { packages: 40 } },
  }));
  expect(about(shipment).journey.at(-1)?.what).toBe(what);
});

test("reports which recalls the file covers", () => {
  const about = buildScenario(() => ({}));
  expect([item, lot, product, order].map((one) => about(one).coverage)).toEqual(["all", "all", "product", "none"]);
});

function singlePiece(subject: string): Members {
  return { subject, quantity: { value: 1, scale: 0, unit: "H87" } };
}

test("omits voided events and reports unrecorded subjects as absent", () => {
  const about = buildScenario((record) => ({
    records: [["supply-chain.corrected.1", lot, { about: lot, record, reason: "did-not-occur" }]],
    states: { [lot]: { void: true } as Members, [product]: { founded: null } as Members },
  }));
  expect(about(lot)).toMatchObject({ status: "void", journey: [] });
  expect(about(ownedSubject("lot", "never")).status).toBe("absent");
});

test.each<readonly [PlainJson, number]>([
  [{ recalls: [] }, 0],
  [{ recalls: { record: "x" } }, 0],
  [{ recalls: [null, 7, "x"] }, 0],
  ["x", 0],
  [{ recalls: [{}] }, 1],
  [{ recalls: [{ hazard: [{}], record: 7 }] }, 1],
])("tolerates malformed states and bodies: %j", (malformed, count) => {
  const about = buildScenario(() => ({
    records: [["logistics.packed.1", shipment, { shipment, at: malformed, place: malformed, packages: [malformed] }]],
    states: {
      [lot]: { standing: malformed, made: malformed, origin: malformed, founded: malformed } as Members,
      [shipment]: { consignor: malformed } as Members,
    },
  }));
  for (const subject of [lot, item, shipment]) expect(about(subject).recalls).toHaveLength(count);
});
