// Tests adding a logger's file on a shipment's page and reporting its excursion.

import { act, screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import type { Detail, TemperaturePage } from "../../../api/generated";
import { parseRoute } from "../../../shared/navigation/route";
import { lotDetail, lotRow, ME, READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";

const SUBJECT = `shipment:${ME}:S-1`;
const START = 1_741_046_400;
const EMPTY: TemperaturePage = { limits: null, series: [], incomplete: false, readers: [], file: null };
const excursions = [{ from: START, to: START + 5400, peak: 1150, too_warm: true }];
const SAVED: TemperaturePage = {
  ...EMPTY,
  limits: { min: null, max: 850, tolerance_minutes: 0 },
  series: [
    {
      id: "1",
      name: "log.csv",
      author: null,
      excursions,
      readings: [
        [START, 1150],
        [START + 5400, 500],
      ],
    },
  ],
};

function shipmentDetail(): Detail {
  const we = { party: ME };
  const legs = [{ from: { name: "Ningbo" }, to: { name: "Bremen" }, mode: "vessel" as const }];
  const parties = { owner: ME, holder: we, consignor: we, consignee: we };
  const empty = { movements: [], custody: [], packages: [], filings: [], exceptions: [], offer: null };
  const unknown = { container: null, tracking: null, due: null, expected: null };
  const lot = lotDetail(SUBJECT);
  return {
    ...lot,
    row: { ...lotRow(0), subject: SUBJECT, type: "shipment", status: "packed" },
    view: {
      type: "shipment",
      subject: SUBJECT,
      number: "S-1",
      stage: "packed",
      legs,
      ...parties,
      ...empty,
      ...unknown,
    },
    timeline: [],
    actions: lot.actions.slice(0, 1).map((one) => ({ ...one, kind: "logistics.exception-raised", refused: null })),
  };
}

it("saves a file with its limit, closes the dialog and prefills the exception", async () => {
  let page = EMPTY;
  const core = renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, {
    open: shipmentDetail,
    temperature: () => page,
    "temperature-preview": ({ input }) => ({
      ...SAVED,
      file: input.file ? { zone: "+08:00", zone_assumed: true, skipped: 0, unit: "celsius" } : null,
    }),
    "temperature-save": () => {
      page = SAVED;
      return null;
    },
  });
  await userEvent.click(await screen.findByTestId("unfold-temperature"));
  await userEvent.click(screen.getByTestId("temperature-edit"));
  await userEvent.upload(await screen.findByTestId("temperature-drop-file"), new File(["x"], "log.csv"));
  await userEvent.type(screen.getByTestId("temperature-max"), "8,5");
  await screen.findByTestId("temperature-unit");
  await userEvent.click(screen.getByTestId("temperature-save"));
  await waitFor(() => expect(screen.queryByRole("dialog")).toBeNull());
  const file = { name: "log.csv", content: "eA==", zone: "+08:00", unit: "celsius" };
  expect(requestsOf(core, "temperature-save")[0]?.input).toMatchObject({ file, limits: SAVED.limits });
  await userEvent.click(await screen.findByTestId("temperature-raise"));
  expect(JSON.parse(parseRoute(window.location.hash).query.get("said") ?? "")).toMatchObject({
    code: "temperature",
    at: { time: "2025-03-04T00:00:00.000Z" },
    note: expect.stringMatching(/^Too warm for 1 h 30 min .* 11\.5\s°C\. Upper limit: 8\.5\s°C$/),
  });
});

it("keeps a limit that a colleague saves while the dialog is open, and shows one that both changed", async () => {
  let page = SAVED;
  const core = renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, {
    open: shipmentDetail,
    temperature: () => page,
    "temperature-preview": () => page,
    "temperature-save": () => null,
  });
  await userEvent.click(await screen.findByTestId("temperature-edit"));
  await userEvent.type(await screen.findByTestId("temperature-min"), "2");
  page = { ...SAVED, limits: { min: 300, max: 700, tolerance_minutes: 0 } };
  act(() => core.emit({ event: "touched", subjects: [] }));
  expect(await screen.findByTestId("changed-meanwhile")).toHaveTextContent("3");
  await userEvent.click(screen.getByTestId("temperature-save"));
  expect(requestsOf(core, "temperature-save")[0]?.input.limits).toMatchObject({ min: 200, max: 700 });
});

it("shows the serial numbers that a colleague saves while others are typed on the same page", async () => {
  let runs: string[] = [];
  const core = renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, {
    open: shipmentDetail,
    temperature: () => EMPTY,
    "shipment-serials": () => [{ lot: `lot:${ME}:L`, number: "L", packed: 9, count: runs.length, runs }],
  });
  await userEvent.click(await screen.findByTestId("shipped-serials-edit"));
  await userEvent.type(screen.getByTestId("shipped-serials-text"), "A1");
  runs = ["A7"];
  act(() => core.emit({ event: "touched", subjects: [] }));
  expect(await screen.findByTestId("changed-meanwhile")).toHaveTextContent("A7");
});

it("does not say that there was no excursion if values are unclear", async () => {
  const series = SAVED.series.map((saved) => ({ ...saved, excursions: [], unclear: 2 }));
  renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, {
    open: shipmentDetail,
    temperature: () => ({ ...SAVED, series }),
  });
  const { textContent } = await screen.findByTestId("temperature-series", {}, { timeout: 9000 });
  expect(textContent).toContain("They may hide an excursion");
  expect(textContent).not.toContain("No excursion");
});
