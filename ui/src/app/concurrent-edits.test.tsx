// Tests forms that save a whole copy while a colleague changes the same data.

import { act, screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import { READY_SESSION } from "../test/mock-core";
import { renderPage, requestsOf } from "../test/render";

it("does not save an earlier letterhead text again over a colleague's", async () => {
  let stored = { logo: "", stamp: "", signature: "", signatory: "", contact: [] as string[], contract_terms: [] };
  const transport = renderPage(READY_SESSION, "#/settings", {
    letterhead: () => stored,
    "letterhead-save": () => {
      stored = { ...stored, signatory: "Li" };
      return { records: [] };
    },
  });
  await userEvent.type(await screen.findByTestId("letterhead-signatory"), "Li{Tab}");
  await screen.findByText("Saved.");
  stored = { ...stored, signatory: "Wu", contact: ["Tel."] };
  act(() => transport.emit({ event: "touched", subjects: [] }));
  await waitFor(() => expect(screen.getByTestId("letterhead-contact")).toHaveValue("Tel."));
  await userEvent.type(screen.getByTestId("letterhead-contact"), "1{Tab}");
  expect(requestsOf(transport, "letterhead-save").at(-1)?.letterhead).toMatchObject({
    signatory: "Wu",
    contact: ["Tel.1"],
  });
});

it("takes a colleague's price into an open price list", async () => {
  let list = { name: "R", currency: "EUR", prices: [{ number: "LAMP", from: 0, price: 10_000 }] };
  const transport = renderPage(READY_SESSION, "#/orders/price-lists", {
    "price-lists": () => ({ lists: [list] }),
    "order-products": () => [{ subject: "product:x:LAMP", number: "LAMP", name: { en: "Lamp" }, unit: "H87" }],
    "price-list-save": () => ({ records: [] }),
  });
  await userEvent.click(await screen.findByRole("link", { name: "R" }));
  await userEvent.type(await screen.findByTestId("field-name"), "2");
  list = { ...list, prices: [{ number: "LAMP", from: 0, price: 70_000 }] };
  act(() => transport.emit({ event: "touched", subjects: [] }));
  await screen.findByDisplayValue("7.00");
  await userEvent.click(screen.getByTestId("save"));
  await waitFor(() => expect(requestsOf(transport, "price-list-save")[0]?.list).toEqual({ ...list, name: "R2" }));
});
