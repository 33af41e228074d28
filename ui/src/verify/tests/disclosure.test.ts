// Runs the verifier against the vectors of evidence for an audience.

// @vitest-environment node
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { canonicalBytes } from "../canonical";
import { readAnchor } from "../commit";
import { verifyEvidence } from "../evidence";
import { type PlainJson, toJson } from "./ledger";

type Members = Readonly<Record<string, PlainJson>>;
type Case = {
  readonly name: string;
  readonly members: Members;
  readonly anchor: string | null;
  readonly not_before: number | null;
  readonly verdict: string;
  readonly first_failed: string | null;
  readonly not_proved: readonly string[];
};

const read = (name: string): Buffer => readFileSync(new URL(`../../../../docs/vectors/${name}`, import.meta.url));
const vectors = JSON.parse(read("evidence-audience.json").toString()) as { good: string; cases: readonly Case[] };
const good = JSON.parse(read(vectors.good).toString()) as Members;

test.each(vectors.cases)("$name", ({ members, anchor, not_before, verdict, first_failed, not_proved }) => {
  const file = Object.fromEntries(Object.entries({ ...good, ...members }).filter(([, value]) => value !== null));
  const expected = anchor === null ? undefined : readAnchor(new Uint8Array(read(anchor)));
  const { report } = verifyEvidence(canonicalBytes(toJson(file)), { expected, notBefore: not_before ?? undefined });
  expect(report).toMatchObject({ verdict, first_failed, not_proved });
});

test("hands the statement to the page", () => {
  const { evidence } = verifyEvidence(new Uint8Array(read(vectors.good)), {});
  expect(evidence?.about).toMatch(/^lot:/);
  expect(evidence?.disclosure?.audience).toMatch(/^did:key:/);
  expect(evidence?.disclosure?.facts.get("notices")).toHaveLength(1);
});
