// Tests the verification of double-vote proofs.

// @vitest-environment node
import { expect, test } from "vitest";
import { toHex } from "../bytes";
import { doubleVoteError } from "../votes";
import { bytesOf, type PlainJson, Signer, toJson } from "./ledger";

type PlainObject = { [key: string]: PlainJson };

const voter = new Signer("voter");
const network = "aa".repeat(32);
const blockA = "11".repeat(32);
const blockB = "22".repeat(32);

/** A vote or a proposal by this key in the network. */
function signedVote(kind: string, more: PlainObject = {}, by = voter, networkId = network): PlainObject {
  const fields = { block: blockA, height: 7, round: 3, ...(kind === "proposal" ? { proof_round: null } : {}), ...more };
  const signed = bytesOf({ ...fields, domain: `sealroad-${kind}.1`, network: networkId });
  const kindMember: PlainObject = kind === "proposal" ? {} : { kind };
  return { ...fields, ...kindMember, key: by.did, signature: toHex(by.sign(signed)) };
}

const doubleVoteProof = (first: PlainObject, second: PlainObject, more: PlainObject = {}): PlainObject => ({
  first,
  form: "sealroad-double-vote.1",
  second,
  ...more,
});
const refusalCode = (object: PlainObject): string | null => doubleVoteError(network, toJson(object));

test.each<readonly [string, PlainObject, PlainObject]>([
  ["two precommits", signedVote("precommit"), signedVote("precommit", { block: blockB })],
  ["a block precommit and a nil precommit", signedVote("precommit"), signedVote("precommit", { block: null })],
  ["two prevotes", signedVote("prevote"), signedVote("prevote", { block: blockB })],
  ["a block prevote and a nil prevote", signedVote("prevote"), signedVote("prevote", { block: null })],
  ["two proposals", signedVote("proposal"), signedVote("proposal", { block: blockB })],
  [
    "one block with two proof rounds",
    signedVote("proposal", { proof_round: 0 }),
    signedVote("proposal", { proof_round: 2 }),
  ],
])("accepts %s, only in ascending order", (_, first, second) => {
  expect(refusalCode(doubleVoteProof(first, second))).toBeNull();
  expect(refusalCode(doubleVoteProof(second, first))).toBe("order");
});

const otherSigner = new Signer("stranger");
const precommitA = signedVote("precommit");
const precommitB = signedVote("precommit", { block: blockB });
const firstRoundProposals = [
  signedVote("proposal", { round: 0 }),
  signedVote("proposal", { proof_round: 0, round: 0 }),
] as const;

test.each<readonly [string, string, PlainObject]>([
  ["vote-same", "one vote", doubleVoteProof(precommitA, precommitA)],
  ["vote-apart", "another height", doubleVoteProof(precommitA, signedVote("precommit", { block: blockB, height: 8 }))],
  ["vote-apart", "another round", doubleVoteProof(precommitA, signedVote("precommit", { block: blockB, round: 4 }))],
  ["vote-apart", "another key", doubleVoteProof(precommitA, signedVote("precommit", { block: blockB }, otherSigner))],
  ["vote-apart", "a prevote and a precommit", doubleVoteProof(precommitA, signedVote("prevote", { block: blockB }))],
  [
    "vote-apart",
    "a prevote and a proposal",
    doubleVoteProof(signedVote("prevote"), signedVote("proposal", { block: blockB })),
  ],
  [
    "vote-signature",
    "the first in another network",
    doubleVoteProof(signedVote("precommit", {}, voter, blockB), precommitB),
  ],
  [
    "vote-signature",
    "the second in another network",
    doubleVoteProof(precommitA, signedVote("precommit", { block: blockB }, voter, blockB)),
  ],
  [
    "vote-signature",
    "the first signed by another key",
    doubleVoteProof({ ...signedVote("precommit", {}, otherSigner), key: voter.did }, precommitB),
  ],
  [
    "vote-signature",
    "both under another name",
    doubleVoteProof({ ...precommitA, key: otherSigner.did }, { ...precommitB, key: otherSigner.did }),
  ],
  [
    "vote-signature",
    "a prevote presented as a precommit",
    doubleVoteProof({ ...signedVote("prevote"), kind: "precommit" }, precommitB),
  ],
  ["form", "an unknown kind", doubleVoteProof({ ...precommitA, kind: "vote" }, { ...precommitB, kind: "vote" })],
  ["form", "another form", doubleVoteProof(precommitA, precommitB, { form: "sealroad-double-vote.2" })],
  ["type", "a proposal for nothing", doubleVoteProof(signedVote("proposal"), signedVote("proposal", { block: null }))],
  ["members", "a precommit with a proof round", doubleVoteProof({ ...precommitA, proof_round: null }, precommitB)],
  ["members", "a vote of no kind", doubleVoteProof(precommitA, withoutMember(precommitB, "kind"))],
  ["members", "a vote without a key", doubleVoteProof(precommitA, withoutMember(precommitB, "key"))],
  ["members", "a vote that names its network", doubleVoteProof(precommitA, { ...precommitB, network })],
  ["range", "a height of 0", doubleVoteProof(signedVote("precommit", { height: 0 }), precommitB)],
  ["range", "a round below 0", doubleVoteProof(precommitA, signedVote("precommit", { round: -1 }))],
  ["range", "a round beyond a million", doubleVoteProof(precommitA, signedVote("precommit", { round: 1_000_001 }))],
  [
    "range",
    "a proof of its own round",
    doubleVoteProof(signedVote("proposal"), signedVote("proposal", { proof_round: 3 })),
  ],
  [
    "range",
    "a proof of a later round",
    doubleVoteProof(signedVote("proposal"), signedVote("proposal", { proof_round: 4 })),
  ],
  ["range", "a proof in the first round", doubleVoteProof(...firstRoundProposals)],
  [
    "range",
    "a proof round below 0",
    doubleVoteProof(signedVote("proposal"), signedVote("proposal", { proof_round: -1 })),
  ],
  ["hex", "a block that is no hash", doubleVoteProof(precommitA, signedVote("precommit", { block: "2".repeat(63) }))],
  ["hex", "a signature that is none", doubleVoteProof(precommitA, { ...precommitB, signature: "00" })],
  ["key", "a key that is none", doubleVoteProof(precommitA, { ...precommitB, key: "did:key:z6Mk" })],
  ["members", "more than the proof", doubleVoteProof(precommitA, precommitB, { third: precommitA })],
])("%s: %s", (expected, _, object) => {
  expect(refusalCode(object)).toBe(expected);
});

function withoutMember(object: PlainObject, member: string): PlainObject {
  const { [member]: _, ...rest } = object;
  return rest;
}
