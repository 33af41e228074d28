// Tests light client verification: steps, the order of checks, the trusting period and checkpoints.

// @vitest-environment node
import { describe, expect, test } from "vitest";
import { readAnchor } from "../commit";
import {
  applyStep,
  MAX_CHECKPOINT_BYTES,
  MAX_CLOCK_DRIFT_MS,
  readCheckpoint,
  readStep,
  TRUSTING_PERIOD_MS,
  type TrustedState,
  trustAnchor,
} from "../light";
import { Refusal } from "../refusal";
import {
  bytesOf,
  certificateOf,
  type PlainJson,
  Signer,
  TestLedger,
  type TestValidator,
  toJson,
  validatorSetJson,
} from "./ledger";
import { caseCount, seededRandom } from "./random";

type PlainObject = { [key: string]: PlainJson };

const validatorsNamed = (names: string): TestValidator[] =>
  [...names].map((name) => {
    const signer = new Signer(`validator ${name}`);
    return { signer, party: signer.did, weight: 1 };
  });
const signersOf = (some: readonly TestValidator[]): Signer[] => some.map((one) => one.signer);

const firstSet = validatorsNamed("abc");
const secondSet = validatorsNamed("bcde");

/** Blocks 1, 2, 4 and 5 are ordinary; block 3 changes to the second validator set. */
const ledger = new TestLedger(signersOf(firstSet), []);
for (const next of [null, null, secondSet, null, null]) ledger.commit([], {}, next);

const OTHER_HASH = "22".repeat(32);
const blockHeader = (height: number): PlainObject => ledger.headers[height - 1] as PlainObject;
const blockTime = (height: number): number => Date.parse(String(blockHeader(height).time));
/** An hour after the last block above. */
const NOW = blockTime(5) + 3_600_000;

const headerStep = (height: number): PlainObject => ({
  commit: ledger.certificate(height),
  header: blockHeader(height),
});
const changeStep = (height: number, next = ledger.validatorsAt(height + 1), more: PlainObject = {}): PlainObject => ({
  change: { ...headerStep(height), validators: validatorSetJson(next), ...more },
});
/** A step whose header has overridden members, certified by these validators. */
const forgedStep = (
  height: number,
  more: PlainObject,
  by: readonly TestValidator[] = ledger.validatorsAt(height),
): PlainObject => {
  const other = { ...blockHeader(height), ...more };
  return { commit: certificateOf(other, signersOf(by)), header: other };
};

/** The set change, backdated to the genesis time. */
const stepAtGenesis = forgedStep(3, { time: ledger.genesis.created ?? "" });
const changeAtGenesis: PlainObject = { change: { ...stepAtGenesis, validators: validatorSetJson(secondSet) } };

const anchor: TrustedState = trustAnchor(readAnchor(bytesOf({ form: "sealroad-anchor.1", genesis: ledger.genesis })));
const applySteps = (steps: readonly PlainObject[], from: TrustedState = anchor, now = NOW): TrustedState =>
  steps.reduce((trust, step) => applyStep(trust, readStep(toJson(step)), now), from);

/** The refusal code of the last step; null if it is accepted. */
function refusalCode(steps: readonly PlainObject[], now = NOW, from: TrustedState = anchor): string | null {
  const trust = applySteps(steps.slice(0, -1), from);
  try {
    applySteps(steps.slice(-1), trust, now);
    return null;
  } catch (error) {
    if (error instanceof Refusal) return error.code;
    throw error;
  }
}

describe("steps", () => {
  test("advances from an anchor across a set change", () => {
    const trust = applySteps([changeStep(3), headerStep(5)]);
    expect(trust.newest?.header.height).toBe(5);
    expect(trust.set.validators.map((one) => one.key)).toEqual(secondSet.map((one) => one.signer.did).sort());
    expect(applySteps([headerStep(1), headerStep(2), changeStep(3), headerStep(4), headerStep(5)])).toEqual(trust);
  });

  test("skips headers while the validator set is unchanged", () => {
    expect(refusalCode([headerStep(2)])).toBeNull();
    expect(refusalCode([headerStep(1), headerStep(2)])).toBeNull();
    expect(refusalCode([headerStep(4)])).toBe("validator-set");
    expect(refusalCode([changeStep(3), headerStep(4)])).toBeNull();
  });

  test.each<readonly [string, string, readonly PlainObject[]]>([
    ["other-network", "another network", [forgedStep(1, { network: "00".repeat(32) })]],
    ["not-forward", "backwards", [headerStep(2), headerStep(1)]],
    ["not-forward", "the same block again", [headerStep(2), headerStep(2)]],
    ["fork", "another block of the same height", [headerStep(2), forgedStep(2, { rules: OTHER_HASH })]],
    [
      "fork",
      "another change of the same height",
      [changeStep(3), forgedStep(3, { next_validators: blockHeader(1).validators ?? "" })],
    ],
    [
      "not-forward",
      "another block that too few certify",
      [headerStep(2), forgedStep(2, { rules: OTHER_HASH }, firstSet.slice(1))],
    ],
    [
      "not-forward",
      "another block that the next set certifies",
      [changeStep(3), forgedStep(3, { rules: OTHER_HASH }, secondSet)],
    ],
    ["set-missing", "a change without its set", [headerStep(3)]],
    ["not-later", "the same time", [headerStep(1), forgedStep(2, { time: blockHeader(1).time as string })]],
    ["not-later", "an earlier time", [headerStep(2), forgedStep(3, { time: blockHeader(1).time as string })]],
    ["not-later", "the first at the time of the anchor", [forgedStep(1, { time: ledger.genesis.created ?? "" })]],
    ["not-later", "the first before the anchor", [forgedStep(1, { time: "2026-10-31T23:59:59.999Z" })]],
    ["not-later", "a first change at the time of the anchor", [changeAtGenesis]],
    ["validator-set", "over a change", [headerStep(2), headerStep(4)]],
    [
      "validator-set",
      "the set before, after a change",
      [changeStep(3), forgedStep(4, { validators: blockHeader(1).validators ?? "" })],
    ],
    ["certificate-block", "a certificate of another block", [{ ...headerStep(2), commit: ledger.certificate(1) }]],
    ["certificate-stranger", "votes of others", [forgedStep(2, {}, secondSet)]],
    ["certificate-weight", "two thirds and no more", [forgedStep(2, {}, firstSet.slice(0, 2))]],
    ["set-named", "another set than certified", [changeStep(3, validatorsNamed("xyz"))]],
    ["set-unchanged", "the set before shown as the next", [changeStep(3, firstSet)]],
    ["set-unchanged", "no change at all", [changeStep(2)]],
    [
      "certificate-stranger",
      "a change by those who come",
      [changeStep(3, secondSet, { commit: certificateOf(blockHeader(3), signersOf(secondSet)) })],
    ],
    ["members", "a step with more members", [{ ...headerStep(2), path: [] }]],
    ["order", "a signer twice", [{ ...headerStep(2), commit: withDuplicateSignature(ledger.certificate(2)) }]],
  ])("%s: %s", (expected, _, steps) => {
    expect(refusalCode(steps)).toBe(expected);
  });

  test("checks network, height, time, set and certificate in order", () => {
    const network = "00".repeat(32);
    expect(refusalCode([headerStep(2), forgedStep(1, { network })])).toBe("other-network");
    expect(
      refusalCode([headerStep(2), forgedStep(1, { time: blockHeader(1).time as string, validators: network })]),
    ).toBe("not-forward");
    expect(
      refusalCode([headerStep(2), forgedStep(3, { time: blockHeader(1).time as string, validators: network })]),
    ).toBe("not-later");
    const wrongSetStep = { ...forgedStep(3, { validators: network }), commit: ledger.certificate(2) };
    expect(refusalCode([headerStep(2), wrongSetStep])).toBe("validator-set");
  });

  test("allows at most ten seconds of clock drift", () => {
    expect(refusalCode([headerStep(2)], blockTime(2) - MAX_CLOCK_DRIFT_MS)).toBeNull();
    expect(refusalCode([headerStep(2)], blockTime(2) - MAX_CLOCK_DRIFT_MS - 1)).toBe("ahead-of-clock");
  });

  test("trust in a header or anchor expires after thirty days", () => {
    expect(refusalCode([headerStep(1), headerStep(2)], blockTime(1) + TRUSTING_PERIOD_MS)).toBeNull();
    expect(refusalCode([headerStep(1), headerStep(2)], blockTime(1) + TRUSTING_PERIOD_MS + 1)).toBe("trust-expired");
    const created = Date.parse(String(ledger.genesis.created));
    expect(refusalCode([headerStep(1)], created + TRUSTING_PERIOD_MS)).toBeNull();
    expect(refusalCode([headerStep(1)], created + TRUSTING_PERIOD_MS + 1)).toBe("trust-expired");
  });
});

test("follows random set changes and refuses any gap", () => {
  const next = seededRandom(20_261_121);
  const sets = ["abc", "bcd", "cde", "abcde", "e"].map(validatorsNamed);
  let omitted = 0;
  for (let i = 0; i < caseCount(30); i++) {
    const randomLedger = new TestLedger(signersOf(firstSet), []);
    for (let blocks = 3 + Math.floor(next() * 8); blocks > 0; blocks--) {
      randomLedger.commit([], {}, next() < 0.4 ? (sets[Math.floor(next() * sets.length)] ?? null) : null);
    }
    randomLedger.commit([]);
    const height = randomLedger.headers.length;
    const changes = randomLedger.changesBelow(height).map((one) => ({ change: one }));
    const head = { commit: randomLedger.certificate(), header: randomLedger.headers[height - 1] as PlainObject };
    const from = trustAnchor(readAnchor(bytesOf({ form: "sealroad-anchor.1", genesis: randomLedger.genesis })));
    expect(refusalCode([...changes, head], NOW, from), `ledger ${i}`).toBeNull();
    changes.forEach((_, at) => {
      omitted += 1;
      const remaining = changes.slice(at + 1);
      // The step after the gap is the one refused.
      const steps = [...changes.slice(0, at), remaining[0] ?? head];
      expect(refusalCode(steps, NOW, from), `ledger ${i} without ${at}`).toBe("validator-set");
    });
  }
  expect(omitted).toBeGreaterThan(caseCount(30));
});

function withDuplicateSignature(certificate: PlainObject): PlainObject {
  const signatures = certificate.signatures as PlainObject[];
  return { ...certificate, signatures: [signatures[0] as PlainObject, ...signatures] };
}

describe("checkpoint", () => {
  const good = (height: number): PlainObject => ({
    ...headerStep(height),
    form: "sealroad-checkpoint.1",
    genesis: ledger.genesis,
    validators: validatorSetJson(ledger.validatorsAt(height)),
  });
  const code = (checkpoint: PlainObject): string | null => {
    try {
      readCheckpoint(bytesOf(checkpoint));
      return null;
    } catch (error) {
      if (error instanceof Refusal) return error.code;
      throw error;
    }
  };

  test("can be continued from", () => {
    const trust = readCheckpoint(bytesOf(good(4)));
    expect(trust.newest?.header.height).toBe(4);
    expect(refusalCode([headerStep(5)], NOW, trust)).toBeNull();
    expect(refusalCode([headerStep(2)], NOW, trust)).toBe("not-forward");
    expect(refusalCode([forgedStep(4, { rules: OTHER_HASH })], NOW, trust)).toBe("fork");
  });

  test("has at most 65,536 bytes", () => {
    const [signature] = ledger.certificate(4).signatures as PlainObject[];
    const padded = (signatures: number, more: number): PlainObject => ({
      ...good(4),
      commit: { ...ledger.certificate(4), signatures: Array(signatures).fill(signature) },
      genesis: { ...ledger.genesis, name: "x".repeat(1 + more) },
    });
    const size = (signatures: number): number => bytesOf(padded(signatures, 0)).length;
    const signatures = 1 + Math.floor((MAX_CHECKPOINT_BYTES - size(1)) / (size(2) - size(1)));
    const rest = MAX_CHECKPOINT_BYTES - size(signatures);
    expect(code(padded(signatures, rest))).not.toBe("size");
    expect(code(padded(signatures, rest + 1))).toBe("size");
  });

  test.each<readonly [string, PlainObject]>([
    ["form", { form: "sealroad-checkpoint.2" }],
    ["members", { more: 1 }],
    ["genesis-hash", { genesis: { ...ledger.genesis, name: "Other" } }],
    ["certificate-block", { commit: ledger.certificate(5) }],
    ["validator-set", { validators: validatorSetJson(firstSet) }],
    ["certificate-weight", forgedStep(4, {}, secondSet.slice(0, 2))],
    ["set-missing", forgedStep(4, { next_validators: OTHER_HASH })],
  ])("refused: %s", (expected, more) => {
    expect(code(good(4))).toBeNull();
    expect(code({ ...good(4), ...more })).toBe(expected);
  });
});
