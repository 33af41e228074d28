// Parses signed votes and proposals and verifies double-vote proofs (protocol, section 6).

import { toHex } from "./bytes";
import { canonicalBytes, type Json } from "./canonical";
import { isSignedBy } from "./keys";
import { ensure, Refusal, type RefusalCode } from "./refusal";
import * as form from "./schema";

const MAX_INTEGER = Number.MAX_SAFE_INTEGER;
const MAX_ROUND = 1_000_000;
const VOTE_MEMBERS = ["block", "height", "key", "round", "signature"];
const VOTE_KINDS = ["precommit", "prevote"] as const;

/** A vote or proposal with the bytes its key signed: protocol, section 6. */
type SignedVote = {
  readonly kind: (typeof VOTE_KINDS)[number] | "proposal";
  readonly height: number;
  readonly key: string;
  readonly round: number;
  /** The signed canonical bytes as hex, which sorts like the bytes. */
  readonly signed: string;
  readonly isSigned: boolean;
};

/**
 * Verifies a double-vote proof for the network (protocol, section 6) and returns the refusal code, or null if it is
 * valid. It has exactly `first`, `form` = `"sealroad-double-vote.1"` and `second`, where `first` has the lesser signed
 * bytes.
 */
export function doubleVoteError(network: string, document: Json): RefusalCode | null {
  try {
    checkDoubleVote(network, document);
    return null;
  } catch (error) {
    if (error instanceof Refusal) return error.code;
    throw error;
  }
}

function checkDoubleVote(network: string, document: Json): void {
  const object = form.exactObject(document, ["first", "form", "second"], "document");
  form.readConstant(form.member(object, "form", "document"), ["sealroad-double-vote.1"], "form");
  const first = readVote(form.member(object, "first", "document"), network, "first");
  const second = readVote(form.member(object, "second", "document"), network, "second");
  const isSameStep = first.height === second.height && first.round === second.round && first.kind === second.kind;
  ensure(first.key === second.key && isSameStep, "vote-apart", "document");
  ensure(first.signed !== second.signed, "vote-same", "document");
  ensure(first.signed < second.signed, "order", "document");
  ensure(first.isSigned && second.isSigned, "vote-signature", "document");
}

/**
 * Reads a vote (exactly `block`, `height`, `key`, `kind`, `round` and `signature`) or a proposal, which has
 * `proof_round` (null or an earlier round) instead of `kind`, and checks its signature for the network.
 */
export function readVote(value: Json, network: string, where: string): SignedVote {
  const isProposal = !form.anyObject(value, where).has("kind");
  const object = form.exactObject(value, [...VOTE_MEMBERS, isProposal ? "proof_round" : "kind"], where);
  const field = (member: string): Json => form.member(object, member, where);
  const round = form.readInteger(field("round"), 0, MAX_ROUND, where);
  const kind = isProposal ? "proposal" : form.readConstant(field("kind"), VOTE_KINDS, where);
  // A vote may be for nil; a proposal may not.
  if (isProposal || field("block") !== null) form.readHex32(field("block"), where);
  if (isProposal && field("proof_round") !== null) form.readInteger(field("proof_round"), 0, round - 1, where);
  const height = form.readInteger(field("height"), 1, MAX_INTEGER, where);
  const key = form.readKey(field("key"), where);
  const members: [string, Json][] = [
    ["block", field("block")],
    ["domain", `sealroad-${kind}.1`],
    ["height", height],
    ["network", network],
    ["round", round],
  ];
  if (isProposal) members.push(["proof_round", field("proof_round")]);
  const bytes = canonicalBytes(new Map(members));
  const isSigned = isSignedBy(key, form.readHex(field("signature"), 64, where), bytes);
  return { kind, height, key, round, signed: toHex(bytes), isSigned };
}
