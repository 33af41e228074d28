// Tests the messages of errors.

import { expect, it } from "vitest";
import { errorMessage } from "../../api/errors";
import { i18next, loadLanguage } from "../../app/i18n";

it("names the unit of a quantity, and leaves other values alone", async () => {
  await loadLanguage("en");
  const message = (code: string, values: object) => errorMessage(i18next.t, { code, values });
  expect(message("packing.lot-short", { value: "7 SET", expected: "1300 H87" })).toContain(
    "Lot 7 SET has only 1,300 pcs left",
  );
  expect(message("supply-chain.left", { left: "2.5 KGM" })).toContain("2.5 kg available");
  expect(message("billing.payment-too-much", { expected: "12.50 EUR" })).toContain("Only 12.50 EUR is open");
});
