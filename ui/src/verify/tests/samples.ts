// Loads sample files that the released program wrote on a lamp factory's solo ledger. Lot 2026/03 is made from a
// supplier's drivers and from aluminium whose record was corrected. `lot.json` predates the recall of the drivers; the
// others follow it. `described-lot.json` is from another company, under rule set 2: a lot without inputs whose product
// has a description.

import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

export function readSample(name: "lot.json" | "described-lot.json" | "piece.json" | "packing-list.pdf"): Uint8Array {
  return Uint8Array.from(readFileSync(join(dirname(fileURLToPath(import.meta.url)), "files", name)));
}
