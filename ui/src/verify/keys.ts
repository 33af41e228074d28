// Decodes and validates Ed25519 `did:key` identifiers and verifies signatures by ZIP-215.

import { ed25519 } from "@noble/curves/ed25519.js";
import { ensure } from "./refusal";

const BASE58_ALPHABET = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
const BASE58_DIGITS = new Map([...BASE58_ALPHABET].map((letter, value) => [letter, value] as const));
/** The cache is cleared at this size, so that a file of forged keys cannot grow it without bound. */
const MAX_CACHED_KEYS = 4096;
/** Maps a did:key to its 32 bytes, or to null if invalid. The subgroup check costs as much as verifying a signature. */
const keyCache = new Map<string, Uint8Array | null>();

/** Decodes base58btc (Bitcoin alphabet, no multibase prefix) of exactly `length` bytes; null otherwise. */
export function fromBase58(text: string, length: number): Uint8Array | null {
  // A byte takes log 256 / log 58 < 1.38 digits. Longer input cannot fit and must not cost quadratic time.
  if (text.length > Math.ceil(length * 1.38)) return null;
  const bytes = new Uint8Array(length);
  for (const letter of text) {
    let carry = BASE58_DIGITS.get(letter);
    if (carry === undefined) return null;
    for (let i = length - 1; i >= 0; i--) {
      carry += 58 * (bytes[i] ?? 0);
      bytes[i] = carry & 0xff;
      carry >>= 8;
    }
    if (carry > 0) return null;
  }
  // Each leading zero byte is encoded as one `1`, so any other count means another length.
  return countLeading(text, "1") === leadingZeros(bytes) ? bytes : null;
}

function countLeading(text: string, letter: string): number {
  let count = 0;
  while (text[count] === letter) count += 1;
  return count;
}

function leadingZeros(bytes: Uint8Array): number {
  const first = bytes.findIndex((byte) => byte !== 0);
  return first < 0 ? bytes.length : first;
}

/** The 32 bytes of a `did:key` that names an acceptable Ed25519 key (protocol, section 2); null for anything else. */
export function keyBytes(did: string): Uint8Array | null {
  const cached = keyCache.get(did);
  if (cached !== undefined) return cached;
  if (keyCache.size >= MAX_CACHED_KEYS) keyCache.clear();
  const bytes = decodeKey(did);
  keyCache.set(did, bytes);
  return bytes;
}

/** Refuses a string that is not an acceptable key. */
export function checkKey(did: string, where: string): void {
  ensure(keyBytes(did) !== null, "key", where);
}

function decodeKey(did: string): Uint8Array | null {
  if (did.length !== 56 || !did.startsWith("did:key:z6Mk")) return null;
  const bytes = fromBase58(did.slice("did:key:z".length), 34);
  if (bytes === null || bytes[0] !== 0xed || bytes[1] !== 0x01) return null;
  const key = bytes.slice(2);
  return isPrimeOrderPoint(key) ? key : null;
}

/** Whether the bytes canonically encode a point of the prime-order subgroup other than the identity. */
function isPrimeOrderPoint(key: Uint8Array): boolean {
  try {
    const point = ed25519.Point.fromBytes(key, false);
    return !point.is0() && point.isTorsionFree();
  } catch (error) {
    // That is a function which the browser lacks, and says nothing of the signature.
    if (error instanceof TypeError) throw error;
    return false;
  }
}

/** Verifies a 64-byte Ed25519 signature by ZIP-215. The key must be acceptable. */
export function isSignedBy(did: string, signature: Uint8Array, message: Uint8Array): boolean {
  const key = keyBytes(did);
  return key !== null && ed25519.verify(signature, message, key, { zip215: true });
}
