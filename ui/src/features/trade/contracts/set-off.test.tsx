// Tests the ways from a contract to a set-off, and from a refused correction to the request for consent.

import { fireEvent, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import type { SetOff } from "../../../api/generated";
import { READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";
import { CLAIM, CONTRACT, claimView, contractDetail, lateClause, ORDER, orderDetail } from "./fixtures";

const PENALTY: SetOff = {
  contract: CONTRACT,
  number: "V-1",
  clause: 0,
  title: { en: "Late delivery" },
  currency: "EUR",
  open: 25_000,
  set_off: 0,
  excess: 0,
  met_otherwise: 0,
  may_be_deducted: false,
  step: "declare",
  invoice: "R-1",
  amount: 10_000,
};

it("offers as much of a penalty as the invoice takes", async () => {
  const contract = contractDetail([lateClause({ claim: claimView({ stage: "due" }) })]);
  const transport = renderPage(READY_SESSION, `#/subject/${encodeURIComponent(CONTRACT)}`, {
    open: ({ subject }) => (subject === ORDER ? orderDetail(true) : contract),
    "set-offs": () => [PENALTY],
  });
  const button = await screen.findByTestId("set-off-declare");
  expect(screen.getByTestId("set-off")).toHaveTextContent("EUR 250.00 is due");
  expect(button).toHaveTextContent("Set off EUR 100.00 against R-1");
  fireEvent.click(button);
  const request = { call: "set-off-review", subject: CONTRACT, contract: CONTRACT, clause: 0 };
  await waitFor(() => expect(requestsOf(transport, "set-off-review")).toEqual([request]));
});

it("leads from a refused restatement to the record that needs consent", async () => {
  const refusal = { code: "shared.void-consent", field: null, values: { restated: CLAIM }, retry: false };
  renderPage(READY_SESSION, `#/correct/${"ef".repeat(32)}`, { correction: () => Promise.reject(refusal) });
  expect(await screen.findByTestId("correct-with-consent")).toHaveAttribute("href", `#/correct/${CLAIM}`);
});
