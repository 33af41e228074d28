// Tests that forms ask about ambiguous quantities and serial number ranges.

import { screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import { READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";
import { looksLikeRange } from "./SerialField";

it("flags the quantity 1,000 as ambiguous", async () => {
  renderPage(READY_SESSION, "#/form/supply-chain.lot-made");
  await userEvent.type(await screen.findByTestId("field-quantity"), "1,000");
  expect(screen.getByText("“1,000” can be read in two ways. Please write 1000 or 1.")).toBeVisible();
});

it.each([
  ["SN0001-SN0500", true],
  ["sn0001 – SN0500", true],
  ["SN0001～0500", true],
  ["TL-0001-TL-0500", true],
  ["0001至0500", true],
  ["1 bis 500", true],
  ["A1..A9", true],
  ["SN1, SN2", true],
  ["SN0001", false],
  ["DC1101-0014", false],
  ["2026-0001", false],
  ["TL200-SN0500", false],
])("%s is a range of serial numbers: %s", (text, range) => expect(looksLikeRange(text)).toBe(range));

it("accepts a range-like serial number only after confirmation", async () => {
  const at = { time: "2026-11-19T06:31:00.000Z", zone: "+08:00" };
  const body = { lot: "lot:a:1", product: "product:a:1", place: { name: "Ningbo" }, at };
  const transport = renderPage(
    READY_SESSION,
    `#/form/supply-chain.serial-made?said=${encodeURIComponent(JSON.stringify(body))}`,
  );
  const field = await screen.findByTestId("field-serial");
  await userEvent.type(field, "SN0001-SN050");
  await userEvent.click(screen.getByTestId("one-serial"));
  // Editing the text clears the confirmation.
  await userEvent.type(field, "0");
  await userEvent.click(screen.getByTestId("review"));
  expect(screen.getByText(/“SN0001-SN0500” looks like several serial numbers/)).toBeVisible();
  expect(requestsOf(transport, "review")).toEqual([]);
  await userEvent.click(screen.getByTestId("one-serial"));
  await userEvent.click(screen.getByTestId("review"));
  await expect
    .poll(() => requestsOf(transport, "review"))
    .toMatchObject([{ payloads: [{ body: { serial: "SN0001-SN0500" } }] }]);
});
