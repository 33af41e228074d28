// Tests the page that counts a shipment's packages and signs its receipt.

import { screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import type { Call, CountProgress, CountSheet, ScanAnswer } from "../../../api/generated";
import { ME, READY_SESSION } from "../../../test/mock-core";
import { renderApp, renderPage, requestsOf } from "../../../test/render";

const SHIPMENT = `shipment:${ME}:S-1`;
const MARKS = ["P-1", "P-2"];

function progress(scanned: string[]): CountProgress {
  const missing = MARKS.filter((mark) => !scanned.includes(mark));
  return {
    expected: 2,
    counted: scanned.length,
    items: 0,
    missing: missing.length,
    missing_marks: missing,
    knows_marks: true,
    entries: scanned.map((mark, scan) => ({ mark, condition: "good", scan })),
    pallet: null,
    pallets: [],
  };
}

function renderCount(hash: string) {
  const scanned: string[] = [];
  const sheet = (): CountSheet => ({
    draft: "d",
    number: "S-1",
    progress: progress(scanned),
    place: { name: "Duisburg" },
    is_open_return: false,
    pasted: [],
    values: { seals: "A1" },
    attached: null,
  });
  const scan = (request: Call): ScanAnswer => {
    const mark = request.call === "count-scan" ? request.code : "";
    if (MARKS.includes(mark)) scanned.push(mark);
    const result = MARKS.includes(mark) ? "counted" : "foreign";
    return { result, mark, belongs_to: null, is_recalled: false, progress: progress(scanned) };
  };
  // The frame listens for scans too, and must leave them to the count.
  return renderApp(READY_SESSION, hash, {
    count: sheet,
    "count-change": sheet,
    "count-scan": scan,
    "count-sign": () => ({ records: [] }),
    drafts: () => [{ id: "d", kind: "receipt", form: { about: SHIPMENT }, changed: "" }],
  });
}

describe("a count", () => {
  it("reports missing and foreign packages, and takes scans wherever the focus is", async () => {
    const transport = renderCount(`#/scan?shipment=${encodeURIComponent(SHIPMENT)}`);
    expect(await screen.findByTestId("scan-missing")).toHaveTextContent("Not scanned yet: P-1 · P-2");
    await userEvent.type(screen.getByTestId("scan-field"), "P-1{Enter}P-9{Enter}");
    expect(await screen.findByTestId("scan-unknown")).toHaveTextContent("Not in this shipment");
    expect(screen.getByTestId("scan-missing")).toHaveTextContent(/: P-2$/);
    await userEvent.click(screen.getByTestId("mark-damaged"));
    expect(requestsOf(transport, "count-change").at(-1)?.change).toMatchObject({ mark: "P-1", condition: "damaged" });
    screen.getByTestId("count-sign").focus();
    await userEvent.keyboard("P-2{Enter}");
    expect(await screen.findByTestId("scan-all")).toBeVisible();
    expect(requestsOf(transport, "count-sign")).toEqual([]);
  });

  it("continues from its draft, and is not stored again once it is signed", async () => {
    const transport = renderCount("#/draft/d");
    await userEvent.type(await screen.findByTestId("field-unscanned"), "2");
    expect(screen.getByTestId("field-place")).toBeVisible();
    await userEvent.click(screen.getByTestId("count-sign"));
    await waitFor(() => expect(screen.queryByTestId("scan-field")).toBeNull());
    expect(requestsOf(transport, "count-sign").map(({ input }) => input)).toEqual([{ seals: "A1", unscanned: 2 }]);
    const names = transport.requests.map((request) => request.call);
    expect(names.lastIndexOf("count-change")).toBeLessThan(names.indexOf("count-sign"));
  });
});

it("corrects a miscount from the figures of its receipt", async () => {
  const receipt = {
    counted: 7,
    damaged: 1,
    surplus: 0,
    surplus_marks: [],
    seals_found: ["A1"],
    seal: "intact",
    grams_found: null,
    remarks: [],
  };
  const payload = { kind: "logistics.annotated.1", body: { about: SHIPMENT } };
  const entry = { id: "r1", payload, claimed: "2026-02-01T04:00:00.000Z", private: { receipt } };
  const about = { subject: SHIPMENT, type: "shipment", number: "S-1" };
  const transport = renderPage(READY_SESSION, "#/correct/r1", {
    correction: () => ({ entry, about, remedy: "void", problem: null }) as never,
    "count-correct": () => {
      throw { code: "logistics.void-used", values: {} };
    },
  });
  await userEvent.type(await screen.findByDisplayValue("7"), "0");
  await userEvent.click(screen.getByTestId("review"));
  await screen.findByText(/processed, packed again or refunded/);
  expect(requestsOf(transport, "count-correct")).toMatchObject([
    { corrects: { record: "r1" }, input: { unscanned: 70, unscanned_damaged: 1, seals: "A1", is_seal_broken: false } },
  ]);
});
