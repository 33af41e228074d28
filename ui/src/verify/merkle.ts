// The Merkle tree over a block's records: root computation and inclusion proofs (protocol, section 4).

import { bytesEqual, hash } from "./bytes";
import { ensure } from "./refusal";

const LEAF_PREFIX = Uint8Array.of(0);
const NODE_PREFIX = Uint8Array.of(1);

/** Proof of a record's position in its block: protocol, section 4. */
type InclusionProof = {
  readonly index: number;
  readonly count: number;
  readonly path: readonly Uint8Array[];
};

/** The leaf hash, for both the records tree and the history tree. */
export function leafHash(bytes: Uint8Array): Uint8Array {
  return hash(LEAF_PREFIX, bytes);
}

/** The inner node hash, for both the records tree and the history tree. */
export function nodeHash(left: Uint8Array, right: Uint8Array): Uint8Array {
  return hash(NODE_PREFIX, left, right);
}

/** Root over the leaf hashes of a block: an odd last hash is paired with itself. */
export function recordsRoot(leaves: readonly Uint8Array[]): Uint8Array {
  if (leaves.length === 0) return hash();
  let level = leaves;
  while (level.length > 1) {
    const parents: Uint8Array[] = [];
    for (let i = 0; i < level.length; i += 2) {
      const left = level[i] ?? hash();
      parents.push(nodeHash(left, level[i + 1] ?? left));
    }
    level = parents;
  }
  return level[0] ?? hash();
}

/** Refuses unless the leaf hash is at the proof's index under the root. */
export function checkInclusion(leaf: Uint8Array, proof: InclusionProof, root: Uint8Array, where: string): void {
  ensure(proof.index < proof.count, "inclusion", where);
  let value = leaf;
  let used = 0;
  let index = proof.index;
  // Halve by division rather than shifting, since counts may exceed 32 bits.
  for (let width = proof.count; width > 1; width = Math.ceil(width / 2)) {
    const even = index % 2 === 0;
    if (even && index === width - 1) {
      value = nodeHash(value, value);
    } else {
      const sibling = proof.path[used];
      ensure(sibling !== undefined && !bytesEqual(sibling, value), "inclusion", where);
      used += 1;
      value = even ? nodeHash(value, sibling) : nodeHash(sibling, value);
    }
    index = Math.floor(index / 2);
  }
  ensure(used === proof.path.length && bytesEqual(value, root), "inclusion", where);
}
