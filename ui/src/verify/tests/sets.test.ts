// Tests evidence across validator-set changes: valid chains, forged or omitted changes, and self-certified records.

// @vitest-environment node
import { describe, expect, test } from "vitest";
import { readAnchor } from "../commit";
import { certificationOf, FIRST_CHECK, type ProofLimitation, verifyEvidence } from "../evidence";
import {
  bytesOf,
  certificateOf,
  hashOf,
  type PlainJson,
  partyState,
  Signer,
  TestLedger,
  type TestValidator,
  validatorSetJson,
} from "./ledger";
import { caseCount, seededRandom } from "./random";

type PlainObject = { [key: string]: PlainJson };

const author = new Signer("author");
const shipmentSubject = `shipment:${author.did}:S-1`;
const partySubject = `party:${author.did}:self`;

/** Validators by name and weight. Each is its own party unless `party` is given. */
const validatorsWeighted = (weights: Readonly<Record<string, number>>, party?: string): TestValidator[] =>
  Object.entries(weights).map(([name, weight]) => {
    const signer = new Signer(`validator ${name}`);
    return { signer, party: party ?? signer.did, weight };
  });
const signersOf = (some: readonly TestValidator[]): Signer[] => some.map((one) => one.signer);

/** A ledger with these genesis validators on which the author is registered. */
function newLedger(first: readonly TestValidator[]): TestLedger {
  const sorted = [...first].sort((a, b) => (a.signer.did < b.signer.did ? -1 : 1));
  const ledger = new TestLedger(
    signersOf(sorted),
    sorted.map((one) => one.party),
    "system",
    sorted.map((one) => one.weight),
  );
  ledger.commit([ledger.buildRecord(author, "party.founded.1", [partySubject])], {
    [partySubject]: partyState(author, 1),
  });
  return ledger;
}

function commitRecord(ledger: TestLedger, next: readonly TestValidator[] | null = null): void {
  ledger.commit([ledger.buildRecord(author, "logistics.departed.1", [shipmentSubject])], {}, next);
}

const firstSet = validatorsWeighted({ a: 4, b: 3, c: 2 });
const secondSet = validatorsWeighted({ a: 1, b: 1, d: 1, e: 1 });
const thirdSet = validatorsWeighted({ d: 5, e: 5, f: 5 });

/**
 * Heights: 1 registration, 2 a record, 3 change to the second set, 4 a record, 5 change to the third set, 6 a record, 7
 * the head.
 */
function ledgerWithChanges(overrides: { readonly [height: number]: PlainObject } = {}): TestLedger {
  const ledger = newLedger(firstSet);
  commitRecord(ledger);
  ledger.changeValidators(secondSet, overrides[3]);
  commitRecord(ledger);
  ledger.changeValidators(thirdSet, overrides[5]);
  commitRecord(ledger);
  ledger.commit([]);
  return ledger;
}

const ledger = ledgerWithChanges();
const evidenceFile = ledger.evidence(shipmentSubject);
const anchor = readAnchor(bytesOf({ form: "sealroad-anchor.1", genesis: ledger.genesis }));

const listMember = (value: PlainObject, key: string): PlainObject[] => value[key] as PlainObject[];
const changeAt = (value: PlainObject, i: number): PlainObject => listMember(value, "sets")[i] as PlainObject;
const objectMember = (value: PlainObject, key: string): PlainObject => value[key] as PlainObject;
const headerOf = (value: PlainObject, i: number): PlainObject => objectMember(changeAt(value, i), "header");

/** Certifies the i-th change again, by these validators, after its header was changed. */
function recertifyChange(value: PlainObject, i: number, by: readonly TestValidator[], vote = {}): void {
  changeAt(value, i).commit = certificateOf(headerOf(value, i), signersOf(by), vote);
}

function reportAfter(change: (value: PlainObject) => void, source: PlainObject = evidenceFile) {
  const copy = structuredClone(source);
  change(copy);
  return verifyEvidence(bytesOf(copy), { expected: anchor }).report;
}

describe("a changed validator set", () => {
  test("is accepted and reports the last set's figures", () => {
    const examination = verifyEvidence(bytesOf(evidenceFile), { expected: anchor });
    expect(evidenceFile.form).toBe("sealroad-evidence.2");
    expect(examination.report).toMatchObject({ verdict: "accepted", as_of: { height: 7 } });
    expect(examination.report.not_proved).toEqual(["signed-is-not-true", "later-than-as-of"]);
    expect(examination.evidence && certificationOf(examination.evidence)).toEqual({
      votes: 3,
      validators: 3,
      changes: 2,
    });
  });

  test("omits a change made in the head itself", () => {
    const own = newLedger(firstSet);
    own.changeValidators(secondSet);
    const { form } = own.evidence(shipmentSubject);
    expect(form).toBe("sealroad-evidence.1");
    expect(verifyEvidence(bytesOf(own.evidence(shipmentSubject)), {}).report.verdict).toBe("consistent");
  });

  test("is accepted when changed and changed back", () => {
    const own = newLedger(firstSet);
    own.changeValidators(secondSet);
    own.changeValidators(firstSet);
    commitRecord(own);
    expect(listMember(own.evidence(shipmentSubject), "sets").length).toBe(2);
    expect(verifyEvidence(bytesOf(own.evidence(shipmentSubject)), {}).report.verdict).toBe("consistent");
  });

  test("needs two thirds of the weight, not of the votes", () => {
    expect(reportAfter((value) => recertifyChange(value, 0, firstSet.slice(0, 2))).verdict).toBe("accepted");
    const heavy = newLedger(validatorsWeighted({ a: 1_000_000, b: 1, c: 1 }));
    heavy.changeValidators(secondSet);
    commitRecord(heavy);
    const evidence = heavy.evidence(shipmentSubject);
    recertifyChange(
      evidence,
      0,
      heavy.validatorsAt(2).filter((one) => one.weight > 1),
    );
    expect(verifyEvidence(bytesOf(evidence), {}).report.verdict).toBe("consistent");
  });
});

test("accepts alliance subjects as public codes", () => {
  const reportFor = (subject: string) => verifyEvidence(bytesOf(ledger.evidence(subject)), { expected: anchor }).report;
  for (const subject of ["alliance:validators", `alliance:member/${author.did.slice(8)}`]) {
    expect(reportFor(subject)).toMatchObject({ verdict: "accepted", first_failed: null });
    expect(reportFor(subject).not_proved).toContain("not-recorded");
  }
  expect(reportFor("alliances:validators").first_failed).toBe(FIRST_CHECK);
  expect(reportFor("alliance:").first_failed).toBe(FIRST_CHECK);
});

type Tampering = readonly [name: string, change: (value: PlainObject) => void];

const malformedCases: readonly Tampering[] = [
  ["form 2 without sets", (v) => delete v.sets],
  ["form 1 with sets", (v) => (v.form = "sealroad-evidence.1")],
  ["no change at all", (v) => (v.sets = [])],
  ["null for the changes", (v) => (v.sets = null)],
  ["an object for the changes", (v) => (v.sets = {})],
  ["an unknown form", (v) => (v.form = "sealroad-evidence.3")],
  ["changes in reverse", (v) => listMember(v, "sets").reverse()],
  ["a change twice", (v) => listMember(v, "sets").push(changeAt(v, 1))],
  ["a change with more members", (v) => (changeAt(v, 0).path = [])],
  ["a change without certificate", (v) => delete changeAt(v, 0).commit],
  ["a change without header", (v) => delete changeAt(v, 0).header],
  ["a change without the set", (v) => delete changeAt(v, 0).validators],
  ["an empty set", (v) => (changeAt(v, 0).validators = [])],
  ["a set out of order", (v) => listMember(changeAt(v, 0), "validators").reverse()],
  [
    "a validator twice",
    (v) => listMember(changeAt(v, 0), "validators").push(listMember(changeAt(v, 0), "validators")[3] as PlainObject),
  ],
  ["a zero weight", (v) => ((listMember(changeAt(v, 0), "validators")[0] as PlainObject).weight = 0)],
  [
    "a weight above a million",
    (v) => ((listMember(changeAt(v, 0), "validators")[0] as PlainObject).weight = 1_000_001),
  ],
  ["a validator with more members", (v) => ((listMember(changeAt(v, 0), "validators")[0] as PlainObject).name = "x")],
  [
    "an invalid key",
    (v) => ((listMember(changeAt(v, 0), "validators")[0] as PlainObject).key = `did:key:z6Mk${"1".repeat(44)}`),
  ],
  ["more than 100 validators", (v) => (changeAt(v, 0).validators = validatorSetJson(manyValidators(101)))],
  ["the previous set given as the next", (v) => (changeAt(v, 0).validators = validatorSetJson(firstSet))],
  ["a header of height 0", (v) => (headerOf(v, 0).height = 0)],
  ["a time that does not exist", (v) => (headerOf(v, 0).time = "2026-02-30T08:00:00.000Z")],
  ["a signer twice", (v) => duplicateFirst(listMember(objectMember(changeAt(v, 0), "commit"), "signatures"))],
  ["no signer", (v) => (objectMember(changeAt(v, 0), "commit").signatures = [])],
  ["a round beyond a million", (v) => (objectMember(changeAt(v, 0), "commit").round = 1_000_001)],
];

function duplicateFirst(list: PlainObject[]): void {
  list.unshift(list[0] as PlainObject);
}

function manyValidators(count: number): TestValidator[] {
  return validatorsWeighted(Object.fromEntries(Array.from({ length: count }, (_, i) => [`many ${i}`, 1])));
}

const quorumCases: readonly Tampering[] = [
  ["the first change left out", (v) => listMember(v, "sets").shift()],
  ["the last change left out", (v) => listMember(v, "sets").pop()],
  ["all changes left out", removeSetChanges],
  ["a weight other than certified", (v) => ((listMember(changeAt(v, 1), "validators")[0] as PlainObject).weight = 6)],
  [
    "a party other than certified",
    (v) => ((listMember(changeAt(v, 1), "validators")[0] as PlainObject).party = author.did),
  ],
  [
    "an extra, uncertified validator",
    (v) => (changeAt(v, 1).validators = validatorSetJson([...thirdSet, ...validatorsWeighted({ x: 1 })])),
  ],
  ["a certified validator missing", (v) => (changeAt(v, 1).validators = validatorSetJson(thirdSet.slice(1)))],
  ["an uncertified set in both change and head", (v) => forgeSetChange(v, validatorsWeighted({ x: 1 }))],
  ["an uncertified set that certifies the head", (v) => forgeHeadSet(v, validatorsWeighted({ x: 1 }))],
  ["a change certified by the new set", (v) => recertifyChange(v, 0, secondSet)],
  ["exactly two thirds of the weight", (v) => recertifyChange(v, 0, [firstSet[0], firstSet[2]] as TestValidator[])],
  ["a majority of votes without a quorum of weight", (v) => recertifyChange(v, 0, firstSet.slice(1))],
  [
    "a quorum plus an unknown validator's vote",
    (v) => recertifyChange(v, 0, [...firstSet, ...validatorsWeighted({ x: 1 })]),
  ],
  [
    "a quorum plus a vote from the next set",
    (v) => recertifyChange(v, 0, [...firstSet, ...validatorsWeighted({ d: 1 })]),
  ],
  [
    "a quorum plus an invalid signature",
    (v) => corruptSignature(listMember(objectMember(changeAt(v, 0), "commit"), "signatures")[2] as PlainObject),
  ],
  ["a certificate of another round than signed", (v) => (objectMember(changeAt(v, 0), "commit").round = 1)],
  ["prevotes instead of precommits", (v) => recertifyChange(v, 0, firstSet, { domain: "sealroad-prevote.1" })],
  ["votes in another network", (v) => recertifyChange(v, 0, firstSet, { network: "00".repeat(32) })],
  ["a certificate of another change", (v) => (changeAt(v, 0).commit = changeAt(v, 1).commit as PlainObject)],
  ["a certificate of another height", (v) => (objectMember(changeAt(v, 0), "commit").height = 4)],
  ["a header other than certified", (v) => (headerOf(v, 0).index_root = "00".repeat(32))],
  ["a change in another network", (v) => forgeChange(v, 0, { network: "00".repeat(32) }, firstSet)],
  ["a change at the head's height", (v) => forgeChange(v, 1, { height: 7 }, secondSet)],
  ["a change above the head", (v) => forgeChange(v, 1, { height: 8 }, secondSet)],
  ["two changes with the same time", (v) => forgeChange(v, 1, { time: headerOf(v, 0).time as string }, secondSet)],
  ["a change dated before its predecessor", (v) => forgeChange(v, 1, { time: "2026-11-02T08:02:59.999Z" }, secondSet)],
  ["a head at the time of the last change", (v) => forgeHead(v, { time: headerOf(v, 1).time as string })],
  ["a head before the last change", (v) => forgeHead(v, { time: "2026-11-02T08:04:59.999Z" })],
  [
    "the head certified by the first set",
    (v) => (v.commit = certificateOf(objectMember(v, "head"), signersOf(firstSet))),
  ],
  [
    "the head certified by the set before",
    (v) => (v.commit = certificateOf(objectMember(v, "head"), signersOf(secondSet))),
  ],
  ["a head that names the set before", (v) => certifyHeadBy(v, secondSet)],
  ["a head that names the first set", (v) => certifyHeadBy(v, firstSet)],
  ["different genesis validators", (v) => (objectMember(v, "genesis").validators = validatorSetJson(secondSet))],
];

function removeSetChanges(value: PlainObject): void {
  delete value.sets;
  value.form = "sealroad-evidence.1";
}

function corruptSignature(vote: PlainObject): void {
  vote.signature = `${String(vote.signature).startsWith("0") ? "1" : "0"}${String(vote.signature).slice(1)}`;
}

/** The attacker substitutes its own set for the third one and certifies the head itself. */
function forgeHeadSet(value: PlainObject, own: readonly TestValidator[]): void {
  changeAt(value, 1).validators = validatorSetJson(own);
  certifyHeadBy(value, own);
}

/** The attacker names its own set as the third and signs for the second, of which it holds only one key. */
function forgeSetChange(value: PlainObject, own: readonly TestValidator[]): void {
  changeAt(value, 1).validators = validatorSetJson(own);
  headerOf(value, 1).next_validators = hashOf(validatorSetJson(own));
  recertifyChange(value, 1, secondSet.slice(0, 1));
  objectMember(value, "head").validators = hashOf(validatorSetJson(own));
  value.commit = certificateOf(objectMember(value, "head"), signersOf(own));
}

/** Overrides members of a change's header and has these validators certify it. */
function forgeChange(value: PlainObject, i: number, members: PlainObject, by: readonly TestValidator[]): void {
  Object.assign(headerOf(value, i), members);
  recertifyChange(value, i, by);
}

/** Overrides members of the head and has the last set certify it. */
function forgeHead(value: PlainObject, members: PlainObject): void {
  Object.assign(objectMember(value, "head"), members);
  value.commit = certificateOf(objectMember(value, "head"), signersOf(thirdSet));
}

function certifyHeadBy(value: PlainObject, by: readonly TestValidator[]): void {
  objectMember(value, "head").validators = hashOf(validatorSetJson(by));
  value.commit = certificateOf(objectMember(value, "head"), signersOf(by));
}

describe("forged validator sets", () => {
  test.each(malformedCases)("canonical bytes: %s", (_, change) => {
    expect(reportAfter(change)).toMatchObject({ first_failed: FIRST_CHECK, as_of: null, not_proved: [] });
  });
  test.each(quorumCases)("quorum: %s", (_, change) => {
    expect(reportAfter(change)).toMatchObject({ first_failed: "quorum", as_of: null, not_proved: [] });
  });
  test("refuses another network with the same validators", () => {
    const other = readAnchor(bytesOf({ form: "sealroad-anchor.1", genesis: { ...ledger.genesis, name: "Other" } }));
    expect(verifyEvidence(bytesOf(evidenceFile), { expected: other }).report.first_failed).toBe("network");
  });
});

describe("order and time", () => {
  const own = validatorsWeighted({ own: 1 }, author.did);
  const others = validatorsWeighted({ a: 1, b: 1 });
  type Step = (l: TestLedger) => void;
  const code: ProofLimitation = "order-and-time-own-word";

  function isSelfCertified(steps: readonly Step[], genesis: readonly TestValidator[]): boolean {
    const built = newLedger(genesis);
    for (const step of steps) step(built);
    built.commit([]);
    const { report } = verifyEvidence(bytesOf(built.evidence(shipmentSubject)), {});
    expect(report.verdict).toBe("consistent");
    return report.not_proved.includes(code);
  }

  const changeTo =
    (next: readonly TestValidator[]): Step =>
    (l) =>
      l.changeValidators(next);
  const recordAndChangeTo =
    (next: readonly TestValidator[]): Step =>
    (l) =>
      commitRecord(l, next);

  test.each<readonly [boolean, string, readonly TestValidator[], readonly Step[]]>([
    [true, "a record before others joined", own, [commitRecord, changeTo(others)]],
    [true, "a record in the block that adds other validators", own, [recordAndChangeTo(others)]],
    [false, "a record in the block after", own, [changeTo(others), commitRecord]],
    [false, "a record before the others left", others, [commitRecord, changeTo(own)]],
    [false, "a record in the block that removes the others", others, [recordAndChangeTo(own)]],
    [true, "a record in the block after they left", others, [changeTo(own), commitRecord]],
    [true, "one of two records", others, [commitRecord, changeTo(own), commitRecord, changeTo(others)]],
    [false, "one independent validator", [...own, ...validatorsWeighted({ a: 1 })], [commitRecord]],
    [false, "nothing recorded, though the author's party is the only validator", own, []],
  ])("self-certified %s: %s", (expected, _, genesis, steps) => {
    expect(isSelfCertified(steps, genesis)).toBe(expected);
  });
});

describe("a change omitted together with the change back", () => {
  const own = validatorsWeighted({ own: 1 }, author.did);

  /**
   * Evidence from a ledger that goes through these sets, with a record under each, omitting the changes at these
   * indices.
   */
  function withOmittedChanges(
    setSequence: readonly (readonly TestValidator[])[],
    omitted: readonly number[],
    withRecords = true,
  ): PlainObject {
    const built = newLedger(setSequence[0] ?? firstSet);
    for (const nextSet of setSequence.slice(1)) {
      built.changeValidators(nextSet);
      if (withRecords) commitRecord(built);
    }
    built.commit([]);
    const evidence = built.evidence(shipmentSubject);
    expect(listMember(evidence, "sets").length).toBe(setSequence.length - 1);
    evidence.sets = listMember(evidence, "sets").filter((_, i) => !omitted.includes(i));
    if (listMember(evidence, "sets").length === 0) removeSetChanges(evidence);
    return evidence;
  }

  test.each<readonly [string, readonly (readonly TestValidator[])[], readonly number[]]>([
    ["as form 1", [firstSet, own, firstSet], [0, 1]],
    ["to others, as form 1", [firstSet, thirdSet, firstSet], [0, 1]],
    ["before one shown", [firstSet, own, firstSet, secondSet], [0, 1]],
    ["after one shown", [firstSet, secondSet, own, secondSet], [1, 2]],
    ["between two shown", [firstSet, secondSet, own, secondSet, thirdSet], [1, 2]],
    ["twice", [firstSet, own, firstSet, own, firstSet], [0, 1, 2, 3]],
  ])("is detected by the blocks in between: %s", (_, setSequence, omitted) => {
    const { evidence, refusal } = verifyEvidence(bytesOf(withOmittedChanges(setSequence, [])), {});
    expect([evidence?.sets.length, refusal]).toEqual([setSequence.length - 1, null]);
    const tampered = verifyEvidence(bytesOf(withOmittedChanges(setSequence, omitted)), {});
    expect(tampered.report.first_failed).toBe("quorum");
    expect(tampered.refusal?.code).toBe("validator-set");
    expect(tampered.refusal?.where).toMatch(/^blocks\[/);
  });

  test("goes unreported when no included block is in between", () => {
    const { report } = verifyEvidence(bytesOf(withOmittedChanges([firstSet, own, firstSet], [0, 1], false)), {});
    expect(report.verdict).toBe("consistent");
    expect(report.not_proved).not.toContain("order-and-time-own-word");
  });
});

describe("random changes of the set", () => {
  const weight = (some: readonly TestValidator[]): number => some.reduce((sum, one) => sum + one.weight, 0);

  /** 1–5 of eight validators with weights 1–9. */
  function randomValidators(next: () => number): TestValidator[] {
    const names = [..."abcdefgh"].filter(() => next() < 0.4).slice(0, 5);
    return validatorsWeighted(
      Object.fromEntries((names.length === 0 ? ["a"] : names).map((n) => [n, 1 + Math.floor(next() * 9)])),
    );
  }

  /** A random ledger of up to eight blocks, some of which change the set. */
  function randomLedger(next: () => number): TestLedger {
    const own = newLedger(randomValidators(next));
    const blocks = 2 + Math.floor(next() * 7);
    for (let i = 0; i < blocks; i++) {
      const change = next() < 0.5 ? randomValidators(next) : null;
      if (next() < 0.5) commitRecord(own, change);
      else own.commit([], {}, change);
    }
    commitRecord(own);
    return own;
  }

  test("passes valid chains and refuses omitted or under-certified changes", () => {
    const next = seededRandom(20_261_121);
    let changes = 0;
    for (let i = 0; i < caseCount(40); i++) {
      const own = randomLedger(next);
      const evidence = own.evidence(shipmentSubject) as PlainObject;
      expect(verifyEvidence(bytesOf(evidence), {}).report.verdict, `ledger ${i}`).toBe("consistent");
      for (let at = 0; at < ((evidence.sets as PlainObject[] | undefined)?.length ?? 0); at++) {
        changes += 1;
        const height = headerOf(evidence, at).height as number;
        const by = own.validatorsAt(height);
        const enough = (some: readonly TestValidator[]) => 3 * weight(some) > 2 * weight(by);
        const voters = by.filter(() => next() < 0.7);
        if (voters.length > 0) {
          const tampered = structuredClone(evidence);
          recertifyChange(tampered, at, voters);
          const expected = enough(voters) ? null : "quorum";
          expect(verifyEvidence(bytesOf(tampered), {}).report.first_failed, `ledger ${i}, change ${at}`).toBe(expected);
        }
        const tampered = structuredClone(evidence);
        listMember(tampered, "sets").splice(at, 1);
        if (listMember(tampered, "sets").length === 0) removeSetChanges(tampered);
        expect(verifyEvidence(bytesOf(tampered), {}).report.first_failed, `ledger ${i} without ${at}`).toBe("quorum");
      }
    }
    expect(changes).toBeGreaterThan(caseCount(80));
  });
});
