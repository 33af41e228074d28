// Tests the verification of double-vote proofs.

// @vitest-environment node
import { expect, test } from "vitest";
import { toHex } from "../bytes";
import { doubleVoteError } from "../votes";
import { bytesOf, type PlainJson, Signer, toJson } from "./ledger";

type Obj = { [key: string]: PlainJson };

const voter = new Signer("voter");
const network = "aa".repeat(32);
const blockA = "11".repeat(32);
const blockB = "22".repeat(32);

/** A vote or a proposal by this key in the network. */
function vote(kind: string, more: Obj = {}, by = voter, networkId = network): Obj {
  const fields = { block: blockA, height: 7, round: 3, ...(kind === "proposal" ? { proof_round: null } : {}), ...more };
  const signed = bytesOf({ ...fields, domain: `sealroad-${kind}.1`, network: networkId });
  const kindMember: Obj = kind === "proposal" ? {} : { kind };
  return { ...fields, ...kindMember, key: by.did, signature: toHex(by.sign(signed)) };
}

const proof = (first: Obj, second: Obj, more: Obj = {}): Obj => ({
  first,
  form: "sealroad-double-vote.1",
  second,
  ...more,
});
const refusalCode = (object: Obj): string | null => doubleVoteError(network, toJson(object));

test.each<readonly [string, Obj, Obj]>([
  ["two precommits", vote("precommit"), vote("precommit", { block: blockB })],
  ["a block precommit and a nil precommit", vote("precommit"), vote("precommit", { block: null })],
  ["two prevotes", vote("prevote"), vote("prevote", { block: blockB })],
  ["a block prevote and a nil prevote", vote("prevote"), vote("prevote", { block: null })],
  ["two proposals", vote("proposal"), vote("proposal", { block: blockB })],
  ["one block with two proof rounds", vote("proposal", { proof_round: 0 }), vote("proposal", { proof_round: 2 })],
])("accepts %s, only in ascending order", (_, first, second) => {
  expect(refusalCode(proof(first, second))).toBeNull();
  expect(refusalCode(proof(second, first))).toBe("order");
});

const otherSigner = new Signer("stranger");
const precommitA = vote("precommit");
const precommitB = vote("precommit", { block: blockB });
const firstRound = [vote("proposal", { round: 0 }), vote("proposal", { proof_round: 0, round: 0 })] as const;

test.each<readonly [string, string, Obj]>([
  ["vote-same", "one vote", proof(precommitA, precommitA)],
  ["vote-apart", "another height", proof(precommitA, vote("precommit", { block: blockB, height: 8 }))],
  ["vote-apart", "another round", proof(precommitA, vote("precommit", { block: blockB, round: 4 }))],
  ["vote-apart", "another key", proof(precommitA, vote("precommit", { block: blockB }, otherSigner))],
  ["vote-apart", "a prevote and a precommit", proof(precommitA, vote("prevote", { block: blockB }))],
  ["vote-apart", "a prevote and a proposal", proof(vote("prevote"), vote("proposal", { block: blockB }))],
  ["vote-signature", "the first in another network", proof(vote("precommit", {}, voter, blockB), precommitB)],
  ["vote-signature", "the second in another network", proof(precommitA, vote("precommit", { block: blockB }, voter, blockB))],
  [
    "vote-signature",
    "the first signed by another key",
    proof({ ...vote("precommit", {}, otherSigner), key: voter.did }, precommitB),
  ],
  ["vote-signature", "both under another name", proof({ ...precommitA, key: otherSigner.did }, { ...precommitB, key: otherSigner.did })],
  ["vote-signature", "a prevote presented as a precommit", proof({ ...vote("prevote"), kind: "precommit" }, precommitB)],
  ["form", "an unknown kind", proof({ ...precommitA, kind: "vote" }, { ...precommitB, kind: "vote" })],
  ["form", "another form", proof(precommitA, precommitB, { form: "sealroad-double-vote.2" })],
  ["type", "a proposal for nothing", proof(vote("proposal"), vote("proposal", { block: null }))],
  ["members", "a precommit with a proof round", proof({ ...precommitA, proof_round: null }, precommitB)],
  ["members", "a vote of no kind", proof(precommitA, without(precommitB, "kind"))],
  ["members", "a vote of nobody", proof(precommitA, without(precommitB, "key"))],
  ["members", "a vote that names its network", proof(precommitA, { ...precommitB, network })],
  ["range", "a height of 0", proof(vote("precommit", { height: 0 }), precommitB)],
  ["range", "a round below 0", proof(precommitA, vote("precommit", { round: -1 }))],
  ["range", "a round beyond a million", proof(precommitA, vote("precommit", { round: 1_000_001 }))],
  ["range", "a proof of its own round", proof(vote("proposal"), vote("proposal", { proof_round: 3 }))],
  ["range", "a proof of a later round", proof(vote("proposal"), vote("proposal", { proof_round: 4 }))],
  ["range", "a proof in the first round", proof(...firstRound)],
  ["range", "a proof round below 0", proof(vote("proposal"), vote("proposal", { proof_round: -1 }))],
  ["hex", "a block that is no hash", proof(precommitA, vote("precommit", { block: "2".repeat(63) }))],
  ["hex", "a signature that is none", proof(precommitA, { ...precommitB, signature: "00" })],
  ["key", "a key that is none", proof(precommitA, { ...precommitB, key: "did:key:z6Mk" })],
  ["members", "more than the proof", proof(precommitA, precommitB, { third: precommitA })],
])("%s: %s", (expected, _, object) => {
  expect(refusalCode(object)).toBe(expected);
});

function without(object: Obj, member: string): Obj {
  const { [member]: _, ...rest } = object;
  return rest;
}
