// Tests evidence verification: the verdicts, and that each check catches its own kind of tampering.

// @vitest-environment node
import { describe, expect, test } from "vitest";
import { concatBytes } from "../bytes";
import { readAnchor } from "../commit";
import { FIRST_CHECK, type VerificationResult, verifyEvidence } from "../evidence";
import {
  bytesOf,
  hashOf,
  type PlainJson,
  partyState,
  Signer,
  sampleLedger,
  signRecord,
  TestLedger,
  toBase58,
} from "./ledger";
import { bitFlips, caseCount } from "./random";

type PlainObject = { [key: string]: PlainJson };
type Rows = PlainObject[];

const { about, ledger, author, evidence } = sampleLedger();
const validBytes = bytesOf(evidence);
const anchor = readAnchor(bytesOf({ form: "sealroad-anchor.1", genesis: ledger.genesis }));

/** The first check that fails after the file is modified. */
function firstFailedCheck(change: (file: PlainObject) => void, options = {}): string | null {
  const file = structuredClone(evidence) as PlainObject;
  change(file);
  return verifyEvidence(bytesOf(file), options).report.first_failed;
}

const listMember = (file: PlainObject, key: string): Rows => file[key] as Rows;
const entryAt = (file: PlainObject, key: string, i: number): PlainObject => listMember(file, key).at(i) as PlainObject;
const partyRow = (file: PlainObject): PlainObject =>
  listMember(file, "subjects").find((one) => String(one.subject).startsWith("party:")) as PlainObject;
const flipHex = (text: PlainJson): string => `${String(text).startsWith("0") ? "1" : "0"}${String(text).slice(1)}`;

/** Builds a ledger with the given shipment records and verifies its evidence. */
function verifyBuilt(build: (l: TestLedger, shipment: string) => void): VerificationResult {
  const testLedger = new TestLedger([new Signer("v")], [author.did]);
  const shipment = `shipment:${author.did}:S-1`;
  const self = `party:${author.did}:self`;
  testLedger.commit([testLedger.buildRecord(author, "party.founded.1", [self])], { [self]: partyState(author, 1) });
  build(testLedger, shipment);
  return verifyEvidence(bytesOf(testLedger.evidence(shipment)), {});
}

describe("verdict", () => {
  test("is consistent without an anchor and accepted with one", () => {
    const unanchored = verifyEvidence(validBytes, {}).report;
    expect(unanchored.checks.map((one) => one.name)).toEqual([
      FIRST_CHECK,
      "signature",
      "mandate",
      "inclusion",
      "history",
      "quorum",
      "completeness",
      "closure",
      "state",
      "freshness",
      "openings",
    ]);
    expect(unanchored).toMatchObject({ verdict: "consistent", network: null, first_failed: null });
    expect(unanchored.not_proved).toEqual(["signed-is-not-true", "network-unknown", "later-than-as-of"]);
    const pinned = verifyEvidence(validBytes, { trusted: [anchor] }).report;
    expect(pinned).toMatchObject({ verdict: "accepted", network: "Test road", as_of: { height: 10 } });
    const required = verifyEvidence(validBytes, { expected: anchor }).report;
    expect(required.verdict).toBe("accepted");
    expect(required.checks.map((one) => one.name)).toContain("network");
    expect(required.not_proved).toEqual(["signed-is-not-true", "later-than-as-of"]);
  });

  test("refuses another network only when one is required", () => {
    const other = readAnchor(bytesOf({ form: "sealroad-anchor.1", genesis: { ...ledger.genesis, name: "Other" } }));
    expect(verifyEvidence(validBytes, { expected: other }).report).toMatchObject({
      verdict: "refused",
      first_failed: "network",
      as_of: { height: 10 },
      not_proved: [],
    });
    expect(verifyEvidence(validBytes, { trusted: [other] }).report.verdict).toBe("consistent");
  });

  test("is unreadable only without either brace", () => {
    const verdict = (bytes: Uint8Array) => verifyEvidence(bytes, {}).report.verdict;
    expect(verdict(new Uint8Array())).toBe("unreadable");
    expect(verdict(new TextEncoder().encode("%PDF-1.7"))).toBe("unreadable");
    expect(verdict(validBytes.subarray(0, 500))).toBe("refused");
    expect(verdict(validBytes.subarray(1))).toBe("refused");
    expect(verdict(new Uint8Array(16_777_217).fill(0x7b))).toBe("unreadable");
  });

  test("reports an absent subject as not recorded", () => {
    const report = verifyEvidence(bytesOf(ledger.evidence("tracking:NEVER")), {}).report;
    expect(report.verdict).toBe("consistent");
    expect(report.not_proved.at(-1)).toBe("not-recorded");
  });

  test("flags an author who is the only validator", () => {
    const report = verifyBuilt((testLedger, shipment) =>
      testLedger.commit([testLedger.buildRecord(author, "logistics.departed.1", [shipment])]),
    );
    expect(report.report.not_proved).toContain("order-and-time-own-word");
  });

  test("flags a simulated clock", () => {
    const testLedger = new TestLedger([new Signer("v")], [], "simulated");
    testLedger.commit([]);
    const { not_proved } = verifyEvidence(bytesOf(testLedger.evidence("tracking:X")), {}).report;
    expect(not_proved).toEqual([
      "signed-is-not-true",
      "network-unknown",
      "simulated-clock",
      "later-than-as-of",
      "not-recorded",
    ]);
  });
});

describe("each check detects its own tampering", () => {
  const cases: readonly (readonly [string, (file: PlainObject) => void])[] = [
    [FIRST_CHECK, (file) => (file.extra = 1)],
    [FIRST_CHECK, (file) => (entryAt(file, "records", 0).index = -1)],
    [FIRST_CHECK, (file) => listMember(file, "records").reverse()],
    [FIRST_CHECK, (file) => ((entryAt(file, "records", 0).record as PlainObject).until = "2026-11-02T08:00:00.000Z")],
    [FIRST_CHECK, (file) => ((entryAt(file, "records", 0).record as PlainObject).until = "2027-02-30T08:00:00.000Z")],
    [FIRST_CHECK, (file) => ((file.head as PlainObject).time = "2026-11-02T24:00:00.000Z")],
    ["signature", (file) => ((entryAt(file, "records", 0).record as PlainObject).nonce = "ff".repeat(16))],
    ["mandate", (file) => ((partyRow(file).state as PlainObject).keys = [])],
    ["mandate", (file) => (file.blocks = listMember(file, "blocks").slice(1))],
    [
      "mandate",
      (file) => (file.subjects = listMember(file, "subjects").filter((one) => !String(one.subject).includes("party"))),
    ],
    ["inclusion", (file) => (entryAt(file, "records", -1).index = 1)],
    ["inclusion", (file) => (entryAt(file, "records", 0).path = [])],
    ["history", (file) => (entryAt(file, "blocks", 0).path = [])],
    ["history", (file) => ((file.head as PlainObject).height = 11)],
    ["quorum", (file) => ((file.genesis as PlainObject).name = "Test r0ad")],
    ["quorum", (file) => ((file.head as PlainObject).index_root = "00".repeat(32))],
    ["quorum", (file) => ((file.commit as PlainObject).round = 1)],
    [
      "quorum",
      (file) =>
        ((file.commit as PlainObject).signatures = ((file.commit as PlainObject).signatures as Rows).slice(0, 2)),
    ],
    ["completeness", (file) => listMember(file, "records").pop()],
    [
      "completeness",
      (file) => {
        const proof = entryAt(file, "subjects", 1).proof as PlainObject;
        proof.siblings = (proof.siblings as string[]).map(flipHex);
      },
    ],
    ["closure", (file) => (file.about = `lot:${author.did}:L-1`)],
    ["state", (file) => ((entryAt(file, "subjects", -1).state as PlainObject).more = 1)],
  ];

  test.each(cases)("%s", (name, change) => {
    expect(firstFailedCheck((file) => void change(file))).toBe(name);
  });

  test("still passes without one of four votes", () => {
    expect(firstFailedCheck((f) => ((f.commit as PlainObject).signatures as Rows).pop())).toBe(null);
  });

  test("freshness: enforces a minimum height", () => {
    expect(firstFailedCheck(() => undefined, { notBefore: 10 })).toBe(null);
    expect(firstFailedCheck(() => undefined, { notBefore: 11 })).toBe("freshness");
  });

  test("openings: accepts only a matching opening", () => {
    const id = hashOf(withoutProof(ledger.records.at(-2)?.record as PlainObject));
    const opening = { name: "price", record: id, salt: "22".repeat(32), value: "12.50 €" };
    expect(firstFailedCheck((file) => (file.openings = [opening]))).toBe(null);
    expect(firstFailedCheck((file) => (file.openings = [{ ...opening, value: "11.50 €" }]))).toBe("openings");
    expect(firstFailedCheck((file) => (file.openings = [{ ...opening, name: "cost" }]))).toBe("openings");
    expect(firstFailedCheck((file) => (file.openings = [{ ...opening, record: "00".repeat(32) }]))).toBe("openings");
    expect(firstFailedCheck((file) => (file.openings = [opening, opening]))).toBe(FIRST_CHECK);
  });

  test("closure: refuses a link to an absent subject", () => {
    const links = (subject: string) => ({ form: "shipment.1", links: [subject] });
    const dangling = verifyBuilt((testLedger, shipment) => {
      testLedger.commit([testLedger.buildRecord(author, "logistics.departed.1", [shipment])], {
        [shipment]: links("tracking:NONE"),
      });
    });
    expect(dangling.report.first_failed).toBe("closure");
    expect(dangling.refusal?.code).toBe("absent-subject");
  });

  test("inclusion: refuses a record duplicated in its block", () => {
    const twice = verifyBuilt((testLedger, shipment) => {
      const one = testLedger.buildRecord(author, "logistics.departed.1", [shipment]);
      testLedger.commit([one, one]);
    });
    expect(twice.report.first_failed).toBe("inclusion");
  });
});

function withoutProof(record: PlainObject): PlainObject {
  const { proof: _, ...rest } = record;
  return rest;
}

describe("mandate", () => {
  const clerk = new Signer("clerk");
  const entry = { from: 1, key: clerk.did, kinds: ["logistics.departed"], revoked: null, until: null };

  /** First failed check when the clerk signs in block 3 with this mandate. */
  function failedWithMandate(change: PlainObject, kind = "logistics.departed.1"): string | null {
    return verifyBuilt((testLedger, shipment) => {
      const self = `party:${author.did}:self`;
      const grant = testLedger.buildRecord(author, "party.mandated.1", [self]);
      testLedger.commit([grant], { [self]: partyState(author, 1, [{ ...entry, ...change }]) });
      testLedger.commit([testLedger.buildRecord(clerk, kind, [shipment], {}, author.did)]);
    }).report.first_failed;
  }

  test.each([
    [{}, null],
    [{ from: 2 }, null],
    [{ from: 3 }, "mandate"],
    [{ revoked: 3 }, null],
    [{ revoked: 2 }, "mandate"],
    [{ until: "2026-11-02T08:03:00.000Z" }, null],
    [{ until: "2026-11-02T08:02:59.999Z" }, "mandate"],
    [{ kinds: ["logistics.*"] }, null],
    [{ kinds: ["*"] }, null],
    [{ kinds: ["trace.*", "logistics.arrived"] }, "mandate"],
    [{ kinds: ["logistics.departed.1"] }, "mandate"],
    [{ kinds: [] }, "mandate"],
    [{ kinds: ["*", 1] }, "mandate"],
    [{ kinds: "*" }, "mandate"],
    [{ from: -1 }, "mandate"],
    [{ from: "1" }, "mandate"],
    [{ revoked: "9" }, "mandate"],
    [{ until: "9999" }, "mandate"],
    [{ until: "9999-02-30T00:00:00.000Z" }, "mandate"],
    [{ until: 9999 }, "mandate"],
    [{ key: new Signer("other").did }, "mandate"],
  ])("%j: %s", (change, expected) => {
    expect(failedWithMandate(change as PlainObject)).toBe(expected);
  });
});

describe("keys", () => {
  test.each([
    ["identity", "01"],
    ["order 2", `ec${"ff".repeat(30)}7f`],
    ["order 8", "26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05"],
    ["y not below p", `ee${"ff".repeat(30)}7f`],
    ["not on the curve", `02`],
  ])("a key that is %s is refused", (_, hex) => {
    const bytes = Uint8Array.from({ length: 32 }, (_one, i) => Number.parseInt(hex.slice(2 * i, 2 * i + 2) || "0", 16));
    const did = new Signer("x");
    Object.assign(did, { did: didOf(bytes) });
    const forged = signRecord(withoutProof(ledger.records[0]?.record as PlainObject), did);
    const change = (file: PlainObject) => (entryAt(file, "records", 0).record = forged);
    expect(firstFailedCheck(change)).toBe(FIRST_CHECK);
  });
});

describe("mutation", () => {
  test("flipped bits are refused every time", () => {
    for (const mutated of bitFlips(validBytes, caseCount(2000))) {
      expect(["refused", "unreadable"]).toContain(verifyEvidence(mutated, { trusted: [anchor] }).report.verdict);
    }
  });
});

describe("performance", () => {
  test("verifies a hundred records in time", () => {
    const many = bytesOf(sampleLedger(97).evidence);
    verifyEvidence(validBytes, {});
    const started = performance.now();
    expect(verifyEvidence(many, {}).report.verdict).toBe("consistent");
    const elapsed = performance.now() - started;
    // The target is 300 ms on an idle machine; the bound allows for a busy one.
    console.info(`100 records: ${Math.round(elapsed)} ms`);
    expect(elapsed).toBeLessThan(3000);
  });
});

test("the sample evidence is about the shipment", () => {
  expect((evidence as PlainObject).about).toBe(about);
});

function didOf(key: Uint8Array): string {
  return `did:key:z${toBase58(concatBytes(Uint8Array.of(0xed, 1), key))}`;
}
