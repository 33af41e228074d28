// Runs the verifier against the protocol's shared test vectors in `docs/vectors`.

// @vitest-environment node
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { fromHex, toHex, utf8 } from "../bytes";
import { parseCanonical } from "../canonical";
import { checkCertificate, type Genesis, readAnchor, readCertificate, readHeader } from "../commit";
import { commitmentHash } from "../commitment";
import { certificationOf, verifyEvidence } from "../evidence";
import { historyRoot, isInHistory } from "../history";
import { isIndexed } from "../index-proof";
import { keyBytes } from "../keys";
import { applyStep, readCheckpoint, readStep, type TrustedState, trustAnchor } from "../light";
import { checkInclusion, leafHash, recordsRoot } from "../merkle";
import { checkSignature, readRecord } from "../record";
import { Refusal } from "../refusal";
import { doubleVoteError, readVote } from "../votes";
import { bytesOf, hashOf, type PlainJson, parsePlainJson, roundTrip, toJson } from "./ledger";
import { applyPatch, type Operation } from "./patch";
import { bitFlips, caseCount } from "./random";

const VECTORS_DIR = new URL("../../../../docs/vectors/", import.meta.url);
const readVector = (name: string): Uint8Array => new Uint8Array(readFileSync(new URL(name, VECTORS_DIR)));
const loadJson = <T>(name: string): T => JSON.parse(readFileSync(new URL(name, VECTORS_DIR), "utf8")) as T;
const decodeHex = (text: string): Uint8Array => fromHex(text, text.length / 2) as Uint8Array;

/** Runs `act` and returns its refusal code, or null. */
function refusalCode(act: () => void): string | null {
  try {
    act();
    return null;
  } catch (error) {
    if (error instanceof Refusal) return error.code;
    throw error;
  }
}

test("every vector file is covered by a test", () => {
  const known = [
    "anchor-other.json",
    "anchor.json",
    "canonical.json",
    "commit.json",
    "commitments.json",
    "evidence-absent.json",
    // `disclosure.test.ts` reads these two.
    "evidence-audience-good.json",
    "evidence-audience.json",
    "evidence-good.json",
    "evidence-lies.json",
    "evidence-sets-good.json",
    "evidence-sets.json",
    "evidence-solo.json",
    "history.json",
    "index.json",
    "keys.json",
    "light.json",
    "merkle.json",
    "record.json",
    // An evidence verifier does not read encrypted documents.
    "sealed.json",
    "unicode-15.1-assigned.json",
    "votes.json",
  ];
  const present = readdirSync(VECTORS_DIR).filter((name) => name.endsWith(".json"));
  expect(present.sort()).toEqual(known);
});

type CanonicalVectors = {
  accept: string[];
  depth: number;
  refuse: { hex: string; text: string | null; why: string }[];
};

describe("canonical", () => {
  const { accept, depth, refuse } = loadJson<CanonicalVectors>("canonical.json");
  test.each(accept)("accepts %j", (text) => {
    expect(roundTrip(utf8(text), depth)).toBe(text);
  });
  test.each(refuse.map((one) => [one.why, one.hex]))("refuses: %s", (_, encoded) => {
    expect(refusalCode(() => void parseCanonical(decodeHex(encoded), depth))).not.toBeNull();
  });
});

test("keys", () => {
  type Keys = { accept: { key: string; bytes: string }[]; refuse: { key: string; why: string }[] };
  const { accept, refuse } = loadJson<Keys>("keys.json");
  for (const { key, bytes: expected } of accept) expect(toHex(keyBytes(key) ?? new Uint8Array())).toBe(expected);
  for (const { key, why: reason } of refuse) expect(keyBytes(key), reason).toBeNull();
  expect(refuse.length).toBeGreaterThan(0);
});

test("record", () => {
  type Signed = { id: string; leaf: string; signature: string; signed: string; text: string };
  const expected = loadJson<Signed>("record.json");
  const record = readRecord(parseCanonical(utf8(expected.text), 16), "record");
  expect(record.id).toBe(expected.id);
  expect(toHex(record.signature)).toBe(expected.signature);
  expect(toHex(record.signed)).toBe(expected.signed);
  expect(toHex(leafHash(record.leaf))).toBe(expected.leaf);
  expect(refusalCode(() => checkSignature(record, "record"))).toBeNull();
});

test("merkle", () => {
  type Tree = { leaves: string[]; proofs: { count: number; index: number; path: string[] }[]; root: string };
  const { trees } = loadJson<{ trees: Tree[] }>("merkle.json");
  for (const { leaves, proofs, root } of trees) {
    expect(toHex(recordsRoot(leaves.map(decodeHex)))).toBe(root);
    proofs.forEach(({ count, index, path }) => {
      const proof = { count, index, path: path.map(decodeHex) };
      const leaf = decodeHex(leaves[index] ?? "");
      expect(refusalCode(() => checkInclusion(leaf, proof, decodeHex(root), "leaf"))).toBeNull();
      expect(refusalCode(() => checkInclusion(leafHash(leaf), proof, decodeHex(root), "leaf"))).toBe("inclusion");
      expect(refusalCode(() => checkInclusion(leaf, { ...proof, index: count }, decodeHex(root), "leaf"))).toBe(
        "inclusion",
      );
    });
  }
  expect(trees.length).toBeGreaterThan(0);
});

test("history", () => {
  const { trees } = loadJson<{ trees: { ids: string[]; paths: string[][]; root: string }[] }>("history.json");
  for (const { ids, paths, root } of trees) {
    expect(toHex(historyRoot(ids.map(decodeHex)))).toBe(root);
    paths.forEach((path, i) => {
      const verifies = (id: string, at: number) =>
        isInHistory(decodeHex(id), at, ids.length, path.map(decodeHex), decodeHex(root));
      expect(verifies(ids[i] ?? "", i)).toBe(true);
      expect(verifies(ids[i] ?? "", ids.length)).toBe(false);
      expect(verifies(root, i)).toBe(false);
    });
  }
  expect(trees.length).toBeGreaterThan(0);
});

test("index", () => {
  type Leaf = { key: string; value: string };
  type Lookup = { key: string; value: string | null; proof: { leaf: Leaf | null; siblings: string[] } };
  const { trees } = loadJson<{ trees: { entries: Leaf[]; lookups: Lookup[]; root: string }[] }>("index.json");
  for (const { lookups, root } of trees) {
    for (const { key, value, proof } of lookups) {
      const leaf = proof.leaf && { key: decodeHex(proof.leaf.key), value: decodeHex(proof.leaf.value) };
      const read = { leaf, siblings: proof.siblings.map(decodeHex) };
      const verifies = (expected: Uint8Array | null) => isIndexed(decodeHex(key), expected, read, decodeHex(root));
      expect(verifies(value === null ? null : decodeHex(value))).toBe(true);
      expect(verifies(value === null ? decodeHex(root) : null)).toBe(false);
    }
  }
  expect(trees.length).toBeGreaterThan(0);
});

test("commitments", () => {
  const all = loadJson<{ hash: string; name: string; salt: string; value: PlainJson }[]>("commitments.json");
  for (const { hash, name, salt, value } of all) {
    expect(toHex(commitmentHash(name, decodeHex(salt), toJson(value)))).toBe(hash);
  }
  expect(all.length).toBeGreaterThan(0);
});

test("commit", () => {
  type Case = { certificate: PlainJson; error: string | null };
  type Commit = { block: string; cases: Case[]; header: PlainJson; validators: Genesis["validators"] };
  const { block, cases, header, validators } = loadJson<Commit>("commit.json");
  const read = readHeader(toJson(header), "header");
  expect(toHex(read.id)).toBe(block);
  const set = { validators, validatorsHash: hashOf(validators as unknown as PlainJson) } as Genesis;
  for (const { certificate, error } of cases) {
    const act = () => checkCertificate(readCertificate(toJson(certificate), "commit"), read, set, "commit");
    expect(refusalCode(act) === null, error ?? "good").toBe(error === null);
  }
  expect(cases.length).toBeGreaterThan(0);
});

describe("votes", () => {
  type SignedMessage = { bytes: string; vote?: PlainJson; proposal?: PlainJson };
  type Votes = {
    double_votes: { document: PlainJson; error: string | null; name: string }[];
    key: string;
    network: string;
  };
  const { double_votes, key, network, signed } = loadJson<Votes & { signed: SignedMessage[] }>("votes.json");

  test.each(signed.map((one) => [one.bytes, one.vote ?? one.proposal ?? null] as const))(
    "signed: %s",
    (text, message) => {
      expect(readVote(toJson(message), network, "vote")).toMatchObject({
        key,
        signed: toHex(utf8(text)),
        isSigned: true,
      });
    },
  );

  const CODES: Readonly<Record<string, string>> = {
    "both say the same": "vote-same",
    "not of its form": "range",
    "the first is not the lesser": "order",
    "a signature does not verify": "vote-signature",
  };
  test.each(double_votes.map((one) => [one.name, one] as const))("%s", (_, { document, error }) => {
    const expected = error === null ? null : (CODES[error] ?? "vote-apart");
    expect(doubleVoteError(network, toJson(document))).toBe(expected);
  });
});

describe("light nodes", () => {
  type Case = {
    name: string;
    error: string | null;
    changes: number;
    checkpoint: PlainJson;
    height: number;
    now: string;
    step: PlainJson;
    validators: string;
  };
  const { anchor, cases, changes, now } = loadJson<{
    anchor: PlainJson;
    cases: Case[];
    changes: PlainJson[];
    now: string;
  }>("light.json");
  const CODES: Readonly<Record<string, string>> = {
    "bad signature": "certificate-signature",
    fork: "fork",
    "from the future": "ahead-of-clock",
    "next set missing": "set-missing",
    "no change": "set-unchanged",
    "not above": "not-forward",
    "time not later": "not-later",
    "too little weight": "certificate-weight",
    "too long": "size",
    "trust expired": "trust-expired",
    "unknown key": "certificate-stranger",
    "wrong block": "certificate-block",
    "wrong height": "certificate-block",
    "wrong network": "other-network",
    "wrong next set": "set-named",
    "wrong set": "validator-set",
  };

  test.each(cases.map((one) => [one.name, one] as const))("%s", (_, expected) => {
    let trust: TrustedState | null = null;
    const code = refusalCode(() => {
      const start =
        expected.checkpoint === null
          ? trustAnchor(readAnchor(bytesOf(anchor)))
          : readCheckpoint(bytesOf(expected.checkpoint));
      trust = changes
        .slice(0, expected.changes)
        .reduce<TrustedState>(
          (from, change) => applyStep(from, readStep(toJson(stepOf(change))), Date.parse(now)),
          start,
        );
      if (expected.step !== null) trust = applyStep(trust, readStep(toJson(expected.step)), Date.parse(expected.now));
    });
    expect(code).toBe(expected.error === null ? null : CODES[expected.error]);
    if (trust === null) return;
    const { newest, set } = trust as TrustedState;
    expect(newest?.header.height ?? 0).toBe(expected.height);
    expect(set.validatorsHash).toBe(expected.validators);
  });

  const stepOf = (change: PlainJson): PlainJson => ({ change });
});

describe("evidence", () => {
  const anchor = readAnchor(readVector("anchor.json"));
  const other = readAnchor(readVector("anchor-other.json"));

  test.each(["evidence-good.json", "evidence-absent.json"])("%s is accepted", (name) => {
    expect(verifyEvidence(readVector(name), {}).report.verdict).toBe("consistent");
    expect(verifyEvidence(readVector(name), { trusted: [anchor] }).report.verdict).toBe("accepted");
    expect(verifyEvidence(readVector(name), { expected: anchor }).report.verdict).toBe("accepted");
    expect(verifyEvidence(readVector(name), { expected: other }).report.first_failed).toBe("network");
    const isAbsent = name.includes("absent");
    expect(verifyEvidence(readVector(name), {}).report.not_proved.includes("not-recorded")).toBe(isAbsent);
  });

  test("reports the limits of a solo ledger's evidence", () => {
    const { verdict, not_proved } = verifyEvidence(readVector("evidence-solo.json"), {}).report;
    expect(verdict).toBe("consistent");
    expect(not_proved).toEqual([
      "signed-is-not-true",
      "network-unknown",
      "order-and-time-own-word",
      "simulated-clock",
      "later-than-as-of",
    ]);
  });

  test("accepts a file across two set changes", () => {
    const { evidence, report } = verifyEvidence(readVector("evidence-sets-good.json"), { expected: anchor });
    expect(report.verdict).toBe("accepted");
    expect(evidence && certificationOf(evidence).changes).toBe(2);
  });

  /** A test file, given as a patch to the valid one or as text. */
  type EvidenceCase = {
    name: string;
    text?: string;
    patch?: Operation[];
    anchor: string | null;
    not_before?: number | null;
  };
  type ForgedCase = EvidenceCase & { first_failed: string };
  type ValidCase = EvidenceCase & { verdict: string; not_proved: string[] };
  const loadCases = (file: string) => loadJson<{ good: string; lies: ForgedCase[]; truths?: ValidCase[] }>(file);

  function reportOn(good: string, { anchor: named, not_before, patch, text }: EvidenceCase) {
    const expected = named === null ? undefined : readAnchor(readVector(named));
    const modified =
      text === undefined ? bytesOf(applyPatch(parsePlainJson(readVector(good)), patch ?? [])) : utf8(text);
    return verifyEvidence(modified, { expected, notBefore: not_before ?? undefined }).report;
  }

  const invalidCases = ["evidence-lies.json", "evidence-sets.json"].flatMap((file) => {
    const { good, lies: all } = loadCases(file);
    return all.map((invalidCase) => [invalidCase.first_failed, invalidCase.name, good, invalidCase] as const);
  });

  test.each(invalidCases)("%s: %s", (expected, _, good, invalidCase) => {
    expect(reportOn(good, invalidCase)).toMatchObject({ verdict: "refused", first_failed: expected, not_proved: [] });
  });

  const { good, truths: validCases = [] } = loadCases("evidence-sets.json");

  test.each(validCases.map((validCase) => [validCase.verdict, validCase.name, validCase] as const))(
    "%s: %s",
    (verdict, _, validCase) => {
      expect(reportOn(good, validCase)).toMatchObject({
        verdict,
        first_failed: null,
        not_proved: validCase.not_proved,
      });
    },
  );

  test("flipped bits are refused every time", () => {
    for (const name of ["evidence-good.json", "evidence-sets-good.json"]) {
      for (const mutated of bitFlips(readVector(name), caseCount(1000))) {
        expect(["refused", "unreadable"]).toContain(verifyEvidence(mutated, { trusted: [anchor] }).report.verdict);
      }
    }
  });
});
