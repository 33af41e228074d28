// Checks notices against the cases that the three verifiers share.

// @vitest-environment node
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { listAt } from "../passport/goods";
import { checkNotice, type Grounds } from "../passport/notices";

type Case = Grounds & { name: string; notice: string; recalls: string[] };

const file = new URL("../../../../tests/fixtures/notice-cases.json", import.meta.url);
const cases: Case[] = JSON.parse(readFileSync(file, "utf8"));

test.each(cases)("judges a notice: $name", (one) => {
  expect(listAt(checkNotice(one.notice, one), "names")).toEqual(one.recalls);
});
