// Tests taking in a partner's file.

import { screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import { READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";

it("confirms a new sender and imports its PDF with one click", async () => {
  const entries = [{ kind: "purchase", id: "order:us:PO-1", number: "PO-1", outcome: "new", goods: [], total: null }];
  const sender = { sender: { en: "Ningbo Lamps" }, recipient: null, code: "AB12 CD34", pinned: false, partner: null };
  const report = {
    ...sender,
    conflict: null,
    as_of: "2025-03-01T10:00:00.000Z",
    entries,
    products: [],
    warnings: [],
    events: 0,
  };
  const transport = renderPage(READY_SESSION, "#/import", {
    "partner-file-preview": () => report,
    "partner-file-import": () => report,
  });
  await userEvent.upload(await screen.findByTestId("import-drop-file"), new File(["%PDF-1.7"], "order.pdf"));
  expect(await screen.findByText(/AB12 CD34/)).toBeVisible();
  await userEvent.click(screen.getByTestId("partner-file-import"));
  await waitFor(() => expect(window.location.hash).toContain("PO-1"));
  expect(requestsOf(transport, "partner-file-import")).toMatchObject([{ choices: { code: "AB12 CD34" } }]);
  expect(requestsOf(transport, "import-preview")).toEqual([]);
});

it("imports a lot with our own number only after the answer whose goods it holds", async () => {
  const sender = { sender: { en: "Rhein Import" }, recipient: null, code: "AB12", pinned: true, partner: null };
  const lists = { entries: [], products: [], warnings: [], may_be_returned: ["B-1"] };
  const report = { ...sender, ...lists, conflict: null, as_of: "2025-03-01T10:00:00.000Z", events: 0 };
  const transport = renderPage(READY_SESSION, "#/import", {
    "partner-file-preview": () => report,
    "partner-file-import": () => report,
  });
  await userEvent.upload(await screen.findByTestId("import-drop-file"), new File(["%PDF-1.7"], "return.pdf"));
  const answer = await screen.findByRole("radio", { name: "Ours, sent back" });
  const button = screen.getByTestId("partner-file-import");
  expect(button).toBeDisabled();
  await userEvent.click(answer);
  await waitFor(() => expect(button).toBeEnabled());
  await userEvent.click(button);
  expect(requestsOf(transport, "partner-file-import")).toMatchObject([{ choices: { returned: true } }]);
});
