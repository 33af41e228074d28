// Tests undoing an import from the history.

import { screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import { lotRow, READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";

it("names what stays before anything is undone", async () => {
  const past = { id: 7, name: "lots.csv", as: "lots", when: "2025-03-01T10:00:00.000Z", records: 3, state: "imported" };
  const values = { blocker: "ab", blocker_kind: "logistics.packed", blocker_number: "S-1" };
  const kept = [{ row: lotRow(1), reason: { code: "import.undo-used", field: null, values, retry: false } }];
  const report = { import: past, done: 3, of: 3, removed: { lot: 2 }, restored: {}, kept, kept_total: 1, error: null };
  const transport = renderPage(READY_SESSION, "#/import", {
    "import-history": () => ({ imports: [past], total: 1 }),
    "import-undo-preview": () => ({ ...report, state: "planned" }),
    "import-undo": () => ({ ...report, state: "running" }),
    "import-undo-progress": () => ({ ...report, state: "done", import: { ...past, state: "partly-undone" } }),
  });
  await userEvent.click(await screen.findByTestId("undo-import-7"));
  expect(await screen.findByTestId("undo-kept")).toHaveTextContent(/used or changed after the import.*Blocked by.*S-1/);
  expect(requestsOf(transport, "import-undo")).toEqual([]);
  await userEvent.click(screen.getByTestId("undo-start"));
  expect(await screen.findByTestId("undo-done")).toHaveTextContent("Not fully undone");
  expect(requestsOf(transport, "import-undo")).toEqual([{ call: "import-undo", import: 7 }]);
});
