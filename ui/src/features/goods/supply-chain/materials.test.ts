// Tests the rows of a lot's materials.

import { expect, it } from "vitest";
import { lotReviewCall, withRowDefaults } from "./materials";

const BLANK = { quantity: { text: "" }, origin: "", received: { text: "" } };
const PIECES = { quantity: { text: "500", unit: "H87" }, received: { text: "", unit: "H87" } };
const DRIVER = { ...PIECES, material: "Driver", number: "B9", origin: "CN" };

it("adds no row by itself, and does not take the origin of the lot for that of a material", () => {
  expect(withRowDefaults({ origin: "CN", materials: [DRIVER] }).materials).toEqual([DRIVER]);
  expect(withRowDefaults({ origin: "CN", materials: [DRIVER, {}] }).materials).toEqual([DRIVER, BLANK]);
});

it("reviews only the rows that are filled in", () => {
  expect(lotReviewCall({}, { materials: [BLANK] }, [])).toBeUndefined();
  expect(lotReviewCall({}, { materials: [BLANK, DRIVER] }, [])).toMatchObject({
    materials: [{ material: "Driver", number: "B9", quantity: { value: 500, scale: 0, unit: "H87" }, origin: "CN" }],
  });
});
