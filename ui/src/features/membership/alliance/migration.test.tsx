// Tests migrating products and lots from a solo ledger.

import { screen, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import { ENTRY, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";
import { MIGRATION_PAGE, OPERATORS } from "./fixtures";

const freshSession = { ...READY_SESSION, time: new Date().toISOString() };
const PROVENANCE = {
  evidence: "ab".repeat(32),
  network: "cd".repeat(32),
  record: "ef".repeat(32),
  time: "2026-09-01T08:00:00.000Z",
};

describe("migration from a solo ledger", () => {
  it("lists, selects and signs the goods", async () => {
    const transport = renderPage(freshSession, "#/network/bring", {
      bring: () => ({
        records: 1,
        refused: [{ number: "L-1", why: { code: "supply-chain.left", field: null, values: {}, retry: false } }],
        page: MIGRATION_PAGE,
      }),
    });
    await userEvent.type(await screen.findByTestId("field-folder"), " /ledgers/old ");
    await userEvent.click(screen.getByRole("button", { name: "Preview" }));
    const lot = within(await screen.findByTestId("bring-L-1"));
    expect(lot.getByText("Also migrated: DUVET-220")).toBeVisible();
    expect(within(screen.getByTestId("bring-L-2")).getByRole("checkbox")).toBeDisabled();
    expect(within(screen.getByTestId("bring-DUVET-220")).getByRole("checkbox")).not.toBeChecked();
    await userEvent.click(within(screen.getByTestId("bring-DUVET-240")).getByRole("checkbox"));
    expect(await axeViolations()).toEqual([]);
    await userEvent.click(screen.getByTestId("bring-do"));
    expect(await screen.findByTestId("brought")).toHaveTextContent("1 record was signed here.");
    expect(screen.getByTestId("bring-refused")).toHaveTextContent("L-1: ");
    expect(requestsOf(transport, "bring")).toEqual([
      { call: "bring", folder: "/ledgers/old", subjects: [`lot:${OPERATORS[0]}:L-1`] },
    ]);
  });

  it("shows the provenance of a migrated record as self-declared", async () => {
    const payload = { kind: "supply-chain.product-defined.1", body: { number: "P-1", name: {}, brought: PROVENANCE } };
    const transport = renderPage(freshSession, `#/record/${ENTRY.id}`, {
      record: () => ({ entry: { ...ENTRY, payload }, text: "{}", subjects: [], proof: [], documents: [] }),
    });
    const provenance = await screen.findByTestId("first-recorded");
    expect(provenance).toHaveTextContent("self-declared, unless you check the company's evidence");
    expect(provenance).toHaveTextContent(PROVENANCE.evidence);
    await userEvent.click(screen.getByTestId("export"));
    await userEvent.click(await screen.findByTestId("export-first-evidence"));
    expect(requestsOf(transport, "export")[0]).toMatchObject({ record: ENTRY.id, as: "first-evidence" });
  });
});
