// Tests the preview of a status sheet and the page of open status reports.

import { screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import type { ImportPreview, ShipmentStatus, StatusLine } from "../../../api/generated";
import { READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";

const place = { name: "Dostyk" };
const arrival = (time: string): ShipmentStatus => ({
  kind: "arrived",
  place,
  at: { time: `2025-03-05T${time}:00.000Z`, zone: "+05:00" },
  text: null,
});

const conflict = (number: string): StatusLine => ({
  id: `id-${number}`,
  event: {
    row: 2,
    container: null,
    bill_of_lading: null,
    number,
    reference: null,
    kind: "arrived",
    place,
    time: "",
    mode: null,
    conveyance: null,
    text: null,
    withdrawn: false,
    error: null,
  },
  outcome: "conflict",
  shipment: [`shipment:did:key:z:${number}`, number],
  reported: arrival("06:00"),
  signed: arrival("03:00"),
  reason: { code: "status.other-time", field: null, values: {}, retry: false },
  can_overwrite: true,
});
const LINES = [conflict("S1"), conflict("S2")];

describe("status reports", () => {
  it("are previewed with the signed and the reported time side by side", async () => {
    const status = { new: 0, repeats: 3, conflicts: 2, unmatched: 0, shipments: 0, lines: LINES };
    const report = { rows: 5, accepted: 0, refused: [], doubtful: [], already_imported: null, status };
    const mapping = { columns: {}, defaults: {} };
    const preview: ImportPreview = { import: "i", as: "events", columns: [], fields: [], mapping, sample: [], report };
    renderPage(READY_SESSION, "#/import", { "import-preview": () => preview });
    const input = (await screen.findByTestId("import-drop")).querySelector("input") as HTMLInputElement;
    await userEvent.upload(input, new File(["a,b"], "status.csv"));
    expect(await screen.findByTestId("import-start")).toBeEnabled();
    expect(screen.getByTestId("import-counts")).toHaveTextContent("0 new3 known already2 in conflict");
    const rows = within(screen.getByRole("group", { name: "Conflicts" })).getAllByRole("row");
    expect(rows).toHaveLength(2);
    expect(rows[1]).toHaveTextContent(/S1, S2.*08:00 \(\+05:00\).*11:00 \(\+05:00\)Already recorded with another time/);
  });

  it("with the same conflict are resolved by one click", async () => {
    const problems = LINES.map((line) => ({ source: "status.csv", received: "", line }));
    const transport = renderPage(READY_SESSION, "#/status", {
      "status-problems": () => ({ total: 2, problems }),
      "status-resolve": () => ({ total: 0, problems: [] }),
    });
    await userEvent.click(await screen.findByTestId("status-overwrite"));
    const expected = { call: "status-resolve", ids: ["id-S1", "id-S2"], resolution: { action: "overwrite" } };
    await waitFor(() => expect(requestsOf(transport, "status-resolve")).toEqual([expected]));
  });
});
