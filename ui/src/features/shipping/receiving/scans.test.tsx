// Tests scanning labels of recalled goods and of unknown serial numbers.

import { screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import type { RecallView, SearchResults } from "../../../api/generated";
import { lotRow, READY_SESSION } from "../../../test/mock-core";
import { renderApp, renderPage, requestsOf } from "../../../test/render";

const RECALL: RecallView = {
  record: "ab".repeat(32),
  hazard: "serious",
  reason: { en: "Dye" },
  instruction: { en: "Return it" },
  since: "",
};
const RECALLED_RESULTS: SearchResults = {
  rows: [lotRow(0)],
  read_as: "digital-link",
  exact: lotRow(0).subject,
  recalls: [RECALL],
};
const UNKNOWN_SERIAL_RESULTS: SearchResults = {
  ...RECALLED_RESULTS,
  exact: null,
  unknown: { type: "item", number: "SN9", product: "DV-100" },
};
const UNKNOWN_SERIAL_MESSAGE = "Serial number SN9 of product DV-100 is not known here.";

describe("a scanned label", () => {
  it("of recalled goods shows the recall and keeps its separator", async () => {
    const transport = renderPage(READY_SESSION, "#/scan", { search: () => RECALLED_RESULTS });
    await userEvent.type(await screen.findByTestId("scan-field"), "10L7{Control>}]{/Control}01{Enter}");
    expect(await screen.findByTestId("scan-recalled")).toHaveTextContent("Recalled");
    expect(screen.getByTestId("recall-banner")).toHaveTextContent("Return it");
    expect(requestsOf(transport, "search").at(-1)?.text).toBe("10L7<GS>01");
  });

  it("with an unknown serial number is not counted as its lot", async () => {
    renderPage(READY_SESSION, "#/scan", { search: () => UNKNOWN_SERIAL_RESULTS });
    await userEvent.type(await screen.findByTestId("scan-field"), "x{Enter}");
    expect(await screen.findByTestId("scan-unknown")).toBeVisible();
    expect(screen.getByTestId("unknown-goods")).toHaveTextContent(UNKNOWN_SERIAL_MESSAGE);
    expect(screen.getByTestId("scan-count")).toHaveTextContent("0 scanned");
  });

  it("is recorded only if it is ours, and then answered with the alarm that it raised", async () => {
    const label = { also: [], serial: "S1", is_undecided: false, alarms: [], sold: null };
    let state = "genuine";
    const transport = renderPage(READY_SESSION, "#/scan", {
      search: ({ text }) => ({ ...RECALLED_RESULTS, recalls: [], label: { ...label, state, is_own: text === "ours" } }),
      "sighting-record": () => {
        state = "copied";
        return {};
      },
    });
    const field = await screen.findByTestId("scan-field");
    await userEvent.type(field, "theirs{Enter}");
    expect(await screen.findByTestId("scan-ok")).toHaveTextContent("Genuine");
    await userEvent.type(field, "ours{Enter}");
    expect(await screen.findByTestId("scan-copied")).toHaveTextContent("on more than one label");
    expect(requestsOf(transport, "sighting-record").map(({ code }) => code)).toEqual(["ours"]);
  });

  it("is reported as unknown in the palette", async () => {
    renderApp(READY_SESSION, "#/", { search: () => UNKNOWN_SERIAL_RESULTS });
    await screen.findByTestId("app");
    await userEvent.keyboard("{Control>}k{/Control}");
    await userEvent.type(await screen.findByTestId("palette-field"), "x");
    expect(await screen.findByTestId("unknown-goods")).toHaveTextContent(UNKNOWN_SERIAL_MESSAGE);
  });

  it("is reported as unknown on Verify, below its lot's recall", async () => {
    const error = { code: "unknown-serial", values: { value: "SN9", product: "DV-100", recalls: "1" } };
    renderPage(READY_SESSION, "#/verify", {
      search: () => UNKNOWN_SERIAL_RESULTS,
      "verify-code": () => Promise.reject(error),
    });
    await userEvent.type(await screen.findByTestId("verify-code"), "x{Enter}");
    expect(await screen.findByTestId("recall-banner")).toHaveTextContent("Dye");
    expect(screen.getByTestId("problem")).toHaveTextContent(UNKNOWN_SERIAL_MESSAGE);
  });
});
