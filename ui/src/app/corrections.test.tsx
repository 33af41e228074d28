// Tests where Correct leads: to a prefilled form, to a void, or to what stands in the way.

import { screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import type { CorrectionOptions } from "../api/generated";
import { buildPayload } from "../shared/records/payload";
import { ENTRY, lotRow, ME, READY_SESSION } from "../test/mock-core";
import { renderPage, requestsOf } from "../test/render";

const resolved = { shipment: `shipment:${ME}:S`, exception: "cd".repeat(32), note: "Found again" };
const OPTIONS: CorrectionOptions = {
  entry: { ...ENTRY, payload: buildPayload("logistics.exception-resolved", resolved) },
  about: lotRow(0),
  remedy: "void",
  problem: null,
};
const open = (hash: string, options: Partial<CorrectionOptions> = {}, more = {}) =>
  renderPage(READY_SESSION, hash, { correction: () => ({ ...OPTIONS, ...options }), ...more });
const problem = (code: string, values = {}) => ({ code, field: null, values, retry: false });

describe("Correct", () => {
  it("keeps in a draft what it replaces", async () => {
    const corrects = { record: ENTRY.id, reason: "Typo" };
    const form = { about: null, corrects, fixed: resolved, values: resolved };
    const draft = { id: "d", kind: "logistics.exception-resolved", form, changed: ENTRY.claimed };
    const transport = open("#/draft/d", {}, { drafts: () => [draft] });
    await userEvent.type(await screen.findByDisplayValue("Found again"), "!");
    await userEvent.click(screen.getByTestId("review"));
    await screen.findByTestId("review-screen");
    expect(requestsOf(transport, "review")).toMatchObject([{ corrects }]);
    expect(requestsOf(transport, "save-draft").at(-1)).toMatchObject({ form: { corrects } });
  });

  it("shows what a void takes back before it is signed", async () => {
    const payload = { kind: "logistics.voided.1", body: { record: ENTRY.id, original: OPTIONS.entry.payload } };
    const records = [{ payload, text: "", subjects: [], consequences: [], documents: [] }];
    const review = { review: "r", records, fingerprint: "", problems: [], correction: [] };
    const transport = open(`#/correct/${ENTRY.id}?void=1&reason=Typo`, {}, { "review-void": () => review });
    expect(await screen.findByTestId("review-correction")).toHaveTextContent("× 1");
    expect(requestsOf(transport, "review-void")).toMatchObject([{ record: ENTRY.id, reason: "Typo" }]);
    await userEvent.click(screen.getByTestId("sign"));
    await waitFor(() => expect(requestsOf(transport, "sign")).toHaveLength(1));
  });

  it("links to the record that stands in the way", async () => {
    const blocker = { blocker: "ef".repeat(32), blocker_kind: "marketplace.received", blocker_number: "PO-7" };
    open(`#/correct/${ENTRY.id}`, { problem: problem("shared.void-author", blocker) });
    const link = await screen.findByTestId("blocker");
    expect(link).toHaveTextContent("PO-7");
    expect(link).toHaveAttribute("href", `#/record/${blocker.blocker}`);
    expect(screen.queryByTestId("void")).toBeNull();
  });

  it("names the day on which it happened there", async () => {
    const at = { time: "2026-11-30T16:00:00.000Z", zone: "+08:00" };
    const payload = buildPayload("supply-chain.lot-made", { at });
    open(`#/correct/${ENTRY.id}?void=1`, { entry: { ...ENTRY, payload }, problem: problem("shared.void-again") });
    expect(await screen.findByRole("heading", { level: 1, name: /^Correct/ })).toHaveTextContent("1 Dec 2026");
  });

  it("names the procedure of a record that has no void", async () => {
    open(`#/correct/${ENTRY.id}?void=1`, { remedy: "recall", problem: problem("shared.void-kind") });
    expect(await screen.findByTestId("correct-how")).toHaveTextContent("End it with the reason");
  });
});
