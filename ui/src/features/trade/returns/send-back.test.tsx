// Tests the form that sends goods back to a supplier.

import { screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import { lotDetail, lotRow, READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";

const { subject: lot } = lotRow(0);
const pieces = (value: number) => ({ value, scale: 0, unit: "H87" as const });

function openForm(awaits_delivery: boolean) {
  const stock = { lot, received_in: null, delivery: lot.replace("lot:", "shipment:"), number: "YB", article: "PAN" };
  const goods = [{ ...stock, rejected: pieces(10), accepted: pieces(70), awaits_delivery }];
  return renderPage(READY_SESSION, `#/orders/send-back?order=${encodeURIComponent(lot)}`, {
    open: () => lotDetail(lot),
    "supplier-returnable": () => ({ goods, returns: [] }),
    "review-supplier-return": () => ({ review: "r", records: [], fingerprint: "AB", problems: [] }),
  });
}

it("proposes the rejected goods, and takes accepted ones too", async () => {
  const transport = openForm(false);
  const accepted = await screen.findByTestId("send-back-accepted-YB");
  await userEvent.type(accepted, "5x");
  expect(screen.getByTestId("review")).toBeDisabled();
  await userEvent.type(accepted, "{Backspace}");
  await userEvent.click(screen.getByTestId("review"));
  await userEvent.click(await screen.findByTestId("sign"));
  await waitFor(() => expect(requestsOf(transport, "sign")).toHaveLength(1));
  expect(requestsOf(transport, "review-supplier-return")).toMatchObject([
    { goods: [{ lot, rejected: pieces(10), accepted: pieces(5) }] },
  ]);
});

it("says why goods that await their delivery cannot leave", async () => {
  openForm(true);
  expect(await screen.findByText(/cannot leave until shipment/)).toBeVisible();
  expect(screen.getByTestId("review")).toBeDisabled();
});
