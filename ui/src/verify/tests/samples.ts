// Loads sample files that the released program wrote on a lamp factory's solo ledger. Lot 2026/03 is made from a
// supplier's drivers and from aluminium whose record was corrected. `lot.json` predates the recall of the drivers; the
// others follow it. `described-lot.json` is from another company, under rule set 2: a lot without inputs whose product
// has a description. The two `-for-` files are evidence for an audience, of a like story whose times were entered in
// UTC; only the piece follows the recall. A test in `src-tauri/app/tests/calls/goods/stock.rs` writes the corrected ones.

import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

type SampleName =
  | "lot"
  | "described-lot"
  | "piece"
  | "piece-for-public"
  | "shipment-for-buyer"
  | "corrected"
  | "corrected-for-buyer"
  | "corrections";

export function readSample(name: `${SampleName}.json` | "packing-list.pdf"): Uint8Array {
  return Uint8Array.from(readFileSync(join(dirname(fileURLToPath(import.meta.url)), "files", name)));
}
