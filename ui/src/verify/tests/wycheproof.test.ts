// @vitest-environment node
// Tests signature verification against the Ed25519 vectors of Project Wycheproof (tests/fixtures/wycheproof).
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { isSignedBy } from "../keys";

interface Vector {
  id: number;
  did: string;
  message: string;
  signature: string;
  result: string;
  comment: string;
}

/** The vector that ZIP-215 accepts and RFC 8032 rejects: R is y = 1 with the sign bit of x set. */
const ZIP215_ONLY_VECTOR = 151;

const decodeHex = (hex: string): Uint8Array => Uint8Array.from(Buffer.from(hex, "hex"));

test("every Wycheproof vector gives the expected result", () => {
  const file = new URL("../../../../tests/fixtures/wycheproof/ed25519.json", import.meta.url);
  const vectors = JSON.parse(readFileSync(file, "utf8")) as Vector[];
  expect(vectors).toHaveLength(151);
  for (const { id, did, message, signature, result, comment } of vectors) {
    const signed = decodeHex(signature);
    const verdict = signed.length === 64 && isSignedBy(did, signed, decodeHex(message));
    expect(verdict, `${id}: ${comment}`).toBe(result === "valid" || id === ZIP215_ONLY_VECTOR);
  }
});
