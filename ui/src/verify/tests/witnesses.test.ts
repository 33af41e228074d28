// Checks witness statements against the cases that the three verifiers share, and which websites may be asked.

// @vitest-environment node
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { toJson } from "../page/values";
import { checkStatement, websiteOf } from "../passport/witnesses";

type Case = { name: string; lot: string; statement: string; signature: string; is_valid: boolean };

const file = new URL("../../../../tests/fixtures/witness-cases.json", import.meta.url);
const cases: Case[] = JSON.parse(readFileSync(file, "utf8"));

test.each(cases)("judges a statement: $name", (one) => {
  expect(checkStatement(one.statement, one.signature, one.lot) !== null).toBe(one.is_valid);
});

test.each([
  ["https://freight.example/p", "freight.example"],
  ["http://freight.example", undefined],
  ["https://freight.example@evil.example", undefined],
  ["https://freight.example:99999", undefined],
])("the website %s is asked as %s", (website, host) => {
  expect(websiteOf(toJson({ website }))?.host).toBe(host);
});
