// Tests what the passport reads from full evidence: lots, items, shipments, recalls, corrections and malformed states.

// @vitest-environment jsdom
import { expect, test } from "vitest";
import { hash, toHex, utf8 } from "../bytes";
import { verifyEvidence } from "../evidence";
import type { Evidence } from "../evidence-parser";
import { correctionsIn } from "../page/corrections";
import { evidenceInPdf } from "../page/pdf";
import { bytesOf, hashOf, type PlainJson, partyState, Signer, TestLedger } from "./ledger";
import { renderFile, textsOf } from "./render";
import { readSample } from "./samples";

const FACTORY = "Ningbo Minghui Lighting Co., Ltd.";
const eventsOf = (root: HTMLElement) => textsOf(root, "#journey li strong");
const titleOf = (root: HTMLElement) => root.querySelector("#verdict")?.textContent;

test("shows a lot with its inputs and corrections", () => {
  const root = renderFile(readSample("lot.json"));
  expect(textsOf(root, ".summary :is(h2, #lot, dd)")).toEqual([
    "LED desk lamp",
    "Lot 2026/03",
    FACTORY,
    "Ningbo, China",
    "Aluminium profile, LED driver",
    "10 Oct 2026",
    "1,200\u00a0pieces",
  ]);
  expect(textsOf(root, "#materials .tag")).toEqual(["Vietnam", "China"]);
  const [driver, aluminium] = textsOf(root, "#journey li");
  expect(driver).toContain(`Shenzhen Guangda ElectronicsAccording to ${FACTORY}; not confirmed`);
  expect(aluminium).toMatch(/Lot A-5.*4 Oct 2026, .* corrected/);
});

test("shows an item with an input's recall and a corrected journey", () => {
  const root = renderFile(readSample("piece.json"));
  expect(textsOf(root, ".numbers :is(#lot, #serial) b")).toEqual(["2026/03", "SN0001"]);
  expect(textsOf(root, ".recall p")).toEqual([
    "Stop using it and return it to the seller.",
    "It was made with a recalled material: LED driver · Lot D-77",
    "The driver can overheat.",
  ]);
  expect(eventsOf(root).map((title) => title.replace(/ · .* Lot/, ""))).toEqual([
    "Made D-77",
    "Made A-5",
    "Made 2026/03",
    "Inspection passed 2026/03",
    "Serial number assigned",
    "Packed",
    "Departed",
    "Arrived",
    "Recalled D-77",
  ]);
  expect(textsOf(root, "#journey li")[7]).toContain("21 Nov 2026, 14:30 UTC+1 · corrected");
});

test("shows a shipment, counting an item with its lot", async () => {
  const root = renderFile((await evidenceInPdf(readSample("packing-list.pdf"))) as Uint8Array);
  expect(titleOf(root)).toBe("Contains recalled goods");
  expect(textsOf(root, "#fact-from, #fact-to")).toEqual([
    `${FACTORY} · Ningbo, China`,
    "Lichthaus Duisburg GmbH · Hamburg, Germany",
  ]);
  expect(textsOf(root, ".summary li :is(strong, small, .tag)")).toEqual([
    "LED desk lamp · Lot 2026/03",
    FACTORY,
    "1,001\u00a0pieces",
  ]);
  expect(root.querySelector(".recall")?.textContent).toContain("LED driver · Lot D-77");
});

test.each(["corrected", "corrected-for-buyer"] as const)("shows %s.json without what is void", (name) => {
  const expected = JSON.parse(new TextDecoder().decode(readSample("corrections.json")));
  const file = readSample(`${name}.json`);
  expect(correctionsIn(verifyEvidence(file, {}).evidence as Evidence)).toEqual(expected[name]);
  const root = renderFile(file);
  expect(textsOf(root, ".summary li")).toEqual([expect.stringMatching(/origin: Vietnam6\u00a0pieces$/)]);
  expect(eventsOf(root)).toEqual(["Packed", "Departed", "Arrived"]);
  expect(root.querySelector("#notices")?.textContent).toMatch(/origin .*was corrected/);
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
  return (about: string) => renderFile(bytesOf(ledger.evidence(about)), { isTrusted: true });
}

test.each([
  [lot, item, "Recalled", 1],
  [product, lot, "Recalled", 1],
  [product, product, "Recalled", 1],
  [lot, shipment, "Contains recalled goods", 1],
  [other, shipment, "Contains recalled goods", 1],
  [other, order, "Related goods are recalled", 1],
  [other, item, "Genuine", 0],
])("a recall of %s concerns %s as %j", (recalled, about, title, notices) => {
  const recallState = { recalls: [{ hazard: "other", record: "ab".repeat(32) }] };
  const root = buildScenario(() => ({ states: { [recalled]: { standing: recallState } } }))(about);
  expect([titleOf(root), textsOf(root, ".recall").length]).toEqual([title, notices]);
  expect(root.textContent).not.toContain("recalled material");
});

test("correcting one output leaves the other unchanged", () => {
  const about = buildScenario((record) => ({
    records: [["supply-chain.corrected.1", other, { about: other, record, place: { name: "Yard" } }]],
  }));
  expect([lot, other].map((one) => textsOf(about(one), "#fact-place, #fact-day"))).toEqual([
    ["Mill", "30 Sept 2026"],
    ["Yard", "30 Sept 2026"],
  ]);
});

const counted = { time: "2026-10-01T12:00:00.000Z", zone: "+00:00" };
const mark = { about: lot, topic: "stocktaking", value: { day: true, place: true } };

test.each<[string, Members, Members[]]>([
  ["has none", { counted }, []],
  ["is marked", { at: counted, place: { name: "Office" } }, [mark]],
])("a lot shows no day or place of making if its record %s", (_, body, marks) => {
  const ledger = new TestLedger([new Signer("validator")], []);
  const self = `party:${maker.did}:self`;
  ledger.commit([ledger.buildRecord(maker, "parties.registered.1", [self])], { [self]: partyState(maker, 1) });
  const made = ledger.buildRecord(maker, "supply-chain.lot-made.1", [lot], { body });
  const { proof: _proof, ...unsigned } = made;
  const more = marks.map((body) => ledger.buildRecord(maker, "supply-chain.published.1", [lot], { body }));
  const inspection = { about: lot, outcome: "passed", at: { ...counted, time: "2026-10-02T12:00:00.000Z" } };
  more.push(ledger.buildRecord(maker, "supply-chain.inspected.1", [lot], { body: inspection }));
  ledger.commit([made, ...more], { [lot]: { form: "thing.1", links: [], founded: hashOf(unsigned) } });
  const root = renderFile(bytesOf(ledger.evidence(lot)), { isTrusted: true });
  expect(textsOf(root, "#fact-place, #fact-day")).toEqual([]);
  expect(textsOf(root, "#journey li")[0]).toMatch(/^Entered in stock.*1 Oct 2026/);
  expect(root.textContent).not.toContain("Office");
});

test("an event without a time has that of its signing", () => {
  const packing = { shipment, packages: [{ contents: [lot, other].map(singlePiece) }] };
  const root = buildScenario(() => ({ records: [["logistics.packed.1", shipment, packing]] }))(shipment);
  expect(textsOf(root, "#journey li").at(-1)).toMatch(/^PackedSigned /);
  expect(textsOf(root, ".summary li strong")).toEqual(["Lot L", "Lot M"]);
});

test.each([
  [38, "Delivered with packages missing"],
  [40, "Delivered"],
])("a delivery of %s of 40 packages is %s", (packages, what) => {
  const about = buildScenario(() => ({
    records: [["logistics.delivered.1", shipment, { shipment, packages }]],
    states: { [shipment]: { packages: 40 } },
  }));
  expect(eventsOf(about(shipment)).at(-1)).toBe(what);
});

test("reports which recalls the file covers", () => {
  const about = buildScenario(() => ({}));
  const lines = [item, lot, shipment, product, order].map((one) => textsOf(about(one), "#as-of")[0]?.split(/ \d/)[0]);
  const none = "No recall known as of";
  expect(lines).toEqual([none, none, none, "No recall of the whole product known as of", "As of"]);
});

function singlePiece(subject: string): Members {
  return { subject, quantity: { value: 1, scale: 0, unit: "H87" } };
}

test("tells withdrawn goods from those that were never recorded", () => {
  const about = buildScenario((record) => ({
    records: [["supply-chain.corrected.1", lot, { about: lot, record, reason: "did-not-occur" }]],
    states: { [lot]: { void: true } as Members, [product]: { founded: null } as Members },
  }));
  const root = about(lot);
  expect([titleOf(root), root.dataset.look, eventsOf(root)]).toEqual(["Withdrawn by the brand", "void", []]);
  expect(root.textContent).not.toContain("No recall");
  expect(titleOf(about(ownedSubject("lot", "never")))).toBe("Nothing recorded");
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
  for (const subject of [lot, item, shipment]) expect(textsOf(about(subject), ".recall")).toHaveLength(count);
});

test.each([
  ["opens", "Rosenhof", ["Rosenhof, Germany"]],
  ["does not open", null, []],
  ["lists another text for", "Elsewhere", []],
])("a file that %s a sealed place shows no token", (_, listed, shown) => {
  const salt = new Uint8Array(32).fill(7);
  const token = `sealed:${toHex(hash(utf8("sealroad-text.1"), salt, utf8("Rosenhof"))).slice(0, 40)}`;
  const ledger = new TestLedger([new Signer("validator")], []);
  const self = `party:${maker.did}:self`;
  ledger.commit([ledger.buildRecord(maker, "parties.registered.1", [self])], { [self]: partyState(maker, 1) });
  const value = { readers: [maker.did], value: [{ salt: toHex(salt), text: listed }] };
  const zero = Uint8Array.of(0);
  const commitment = hash(utf8("sealroad-commitment.1"), zero, salt, zero, bytesOf({ name: "texts", value }));
  const commits = [{ hash: toHex(commitment), name: "texts" }];
  const body = { at: counted, place: { name: token, country: "DE" } };
  const made = ledger.buildRecord(maker, "supply-chain.lot-made.1", [lot], { body, commits });
  const { proof: _proof, ...unsigned } = made;
  ledger.commit([made], { [lot]: { form: "thing.1", links: [], founded: hashOf(unsigned) } });
  const openings = listed === null ? [] : [{ name: "texts", record: hashOf(unsigned), salt: toHex(salt), value }];
  const root = renderFile(bytesOf(ledger.evidence(lot, openings)), { isTrusted: true });
  expect(textsOf(root, "#fact-place")).toEqual(shown);
  expect(root.textContent).not.toMatch(/sealed:|Elsewhere/);
});
