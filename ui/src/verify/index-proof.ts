// Verifies inclusion and exclusion proofs of the subject index, a Jellyfish Merkle tree (protocol, section 7).

import { bytesEqual, hash, utf8 } from "./bytes";
import { ensure } from "./refusal";

/** The misspelling is that of jmt 0.12. */
const NODE_DOMAIN = utf8("JMT::IntrnalNode");
const LEAF_DOMAIN = utf8("JMT::LeafNode");
const PLACEHOLDER_HASH = utf8("SPARSE_MERKLE_PLACEHOLDER_HASH__");

/** Another subject's leaf at the position where the queried one would be. */
type OtherLeaf = { readonly key: Uint8Array; readonly value: Uint8Array };

/** Proof that a subject has a value in the index, or none: protocol, section 7. */
export type IndexProof = { readonly leaf: OtherLeaf | null; readonly siblings: readonly Uint8Array[] };

/** The index key of a subject. */
export function indexKey(subject: string): Uint8Array {
  return hash(utf8(subject));
}

/** Refuses unless the subject has the value with these canonical bytes (null: no value) under the root. */
export function checkIndex(subject: string, value: Uint8Array | null, proof: IndexProof, root: Uint8Array): void {
  ensure(isIndexed(indexKey(subject), value === null ? null : hash(value), proof, root), "index", subject);
}

/** Whether the index key has the value with this hash (null: no value) under the root. */
export function isIndexed(key: Uint8Array, value: Uint8Array | null, proof: IndexProof, root: Uint8Array): boolean {
  let node = value === null ? exclusionStartHash(key, proof) : hash(LEAF_DOMAIN, key, value);
  if (node === null) return false;
  const depth = proof.siblings.length;
  for (const [j, sibling] of proof.siblings.entries()) {
    node = bitAt(key, depth - j - 1) === 0 ? hash(NODE_DOMAIN, node, sibling) : hash(NODE_DOMAIN, sibling, node);
  }
  return bytesEqual(node, root);
}

/** The starting hash of an exclusion proof; null if the other leaf is not on the key's path. */
function exclusionStartHash(key: Uint8Array, proof: IndexProof): Uint8Array | null {
  const other = proof.leaf;
  if (other === null) return PLACEHOLDER_HASH;
  if (bytesEqual(other.key, key)) return null;
  for (let i = 0; i < proof.siblings.length; i++) if (bitAt(other.key, i) !== bitAt(key, i)) return null;
  return hash(LEAF_DOMAIN, other.key, other.value);
}

/** Bit `i` of the key, most significant bit of the first byte first. */
function bitAt(key: Uint8Array, i: number): number {
  return ((key[i >> 3] ?? 0) >> (7 - (i & 7))) & 1;
}
