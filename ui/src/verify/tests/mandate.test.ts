// Tests tables of mandates with the cases that all three verifiers share.

import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { MAX_DEPTH, parseCanonical } from "../canonical";
import { checkMandate } from "../mandate";
import type { LedgerRecord } from "../record";
import { Refusal } from "../refusal";

const FILE = join(dirname(fileURLToPath(import.meta.url)), "../../../../tests/fixtures/mandate-rows.json");

it("reads the rows of a table as the other verifiers do", () => {
  const { signer, kind, height, time, scopes, cases } = JSON.parse(readFileSync(FILE, "utf8"));
  const record = { signer, kind } as LedgerRecord;
  for (const { row, holds } of cases) {
    const table = JSON.stringify({ rows: [null, row], scopes });
    const state = new Map([["keys", parseCanonical(new TextEncoder().encode(table), MAX_DEPTH)]]);
    const check = () => checkMandate(record, state, height, time, "records.0");
    if (holds) expect(check, table).not.toThrow();
    else expect(check, table).toThrow(Refusal);
  }
});
