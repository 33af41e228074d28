// Tests the dialog that lists what an export discloses before it is saved.

import { screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Disclosure } from "../../api/generated";
import * as M from "../../features/trade/sales/fixtures";
import { findAction } from "../../test/actions";
import { lotRow, READY_SESSION } from "../../test/mock-core";
import { axeViolations, renderApp, renderPage, requestsOf } from "../../test/render";

const LOT_URL = `#/subject/${encodeURIComponent(lotRow(0).subject)}`;
const DISCLOSURE: Disclosure = {
  firms: [
    { name: { en: "Cixi Drivers" }, named: true, address: true },
    { name: { en: "Rhine Home" }, named: false, address: false },
  ],
  groups: [
    { type: "product", count: 1, first: [{ number: "L-100", name: { en: "Desk lamp" } }] },
    { type: "shipment", count: 52, first: [{ number: "S-2", name: {} }] },
  ],
  quantities: [{ number: "L-7", quantity: { value: 10, scale: 0, unit: "KGM" } }],
  quantity_count: 1,
  places: [{ en: "Ningbo" }],
  place_count: 3,
  prices: false,
  confidential: false,
};
const exportedFile = (name: string, disclosure?: Disclosure) => ({
  name,
  content: "e30=",
  path: null,
  size: 2,
  disclosure,
});
const overrides = {
  export: ({ as }: { as: string }) => exportedFile(as, ["anchor", "verifier"].includes(as) ? undefined : DISCLOSURE),
};

let savedFiles: string[] = [];
beforeEach(() => {
  savedFiles = [];
  URL.createObjectURL = () => "blob:file";
  URL.revokeObjectURL = () => undefined;
  vi.spyOn(HTMLAnchorElement.prototype, "click").mockImplementation(function (this: HTMLAnchorElement) {
    savedFiles.push(this.download);
  });
});
afterEach(() => vi.restoreAllMocks());

it("lists the disclosures of a proof of origin and offers verify.html", async () => {
  const transport = renderPage(READY_SESSION, LOT_URL, overrides);
  await userEvent.click(await findAction("export-evidence"));
  const dialog = await screen.findByTestId("export-dialog");
  for (const line of [
    "Companies, with name and addressCixi Drivers",
    "Companies, by identifier onlyRhine Home",
    "ProductL-100 Desk lamp",
    "ShipmentS-2 and 51 more",
    "QuantitiesL-7: 10 kg",
    "PlacesNingbo and 2 more",
    "Prices and amountsNot included",
  ])
    expect(dialog).toHaveTextContent(line);
  expect(savedFiles).toEqual([]);
  expect(await axeViolations()).toEqual([]);
  await userEvent.click(within(dialog).getByRole("button", { name: "Save verify.html" }));
  await waitFor(() => expect(savedFiles).toEqual(["verifier"]));
  await userEvent.click(screen.getByTestId("export-confirm"));
  expect(savedFiles).toEqual(["verifier", "evidence"]);
  expect(requestsOf(transport, "export").map(({ as }) => as)).toEqual(["evidence", "verifier"]);
  await waitFor(() => expect(screen.queryByTestId("export-dialog")).toBeNull());
});

it("offers a lot's evidence once, and folds the formats for other systems", async () => {
  renderPage(READY_SESSION, LOT_URL, overrides);
  await userEvent.click(await screen.findByTestId("export"));
  const entries = () => screen.getAllByRole("menuitem").map((item) => item.querySelector("span")?.textContent);
  expect(entries()).toEqual(["Traceability evidence for my buyer", "Other formats"]);
  await userEvent.click(screen.getByTestId("export-other-formats"));
  expect(entries()).toHaveLength(8);
  expect(await axeViolations()).toEqual([]);
});

it.each(["epcis", "credential"])("saves nothing when %s is cancelled", async (as) => {
  renderPage(READY_SESSION, LOT_URL, overrides);
  await userEvent.click(await screen.findByTestId("export"));
  await userEvent.click(await screen.findByTestId("export-other-formats"));
  await userEvent.click(await screen.findByTestId(`export-${as}`));
  await userEvent.click(await screen.findByTestId("export-cancel"));
  await waitFor(() => expect(screen.queryByTestId("export-dialog")).toBeNull());
  expect(savedFiles).toEqual([]);
});

it("asks for confirmation from the palette too", async () => {
  renderApp(READY_SESSION, LOT_URL, overrides);
  await screen.findByTestId("export");
  await userEvent.keyboard("{Control>}k{/Control}");
  await userEvent.type(await screen.findByTestId("palette-field"), "traceability evidence");
  await userEvent.keyboard("{Enter}");
  const confirm = await screen.findByTestId("export-confirm");
  expect(savedFiles).toEqual([]);
  await userEvent.click(confirm);
  expect(savedFiles).toEqual(["evidence"]);
});

it("saves a PDF at once, and says what it discloses only if evidence is attached", async () => {
  const paper = () => exportedFile("order.pdf", { ...DISCLOSURE, prices: true });
  renderPage(READY_SESSION, `#/subject/${encodeURIComponent(M.ORDER)}`, { open: () => M.orderDetail(), paper });
  await findAction("papers");
  await userEvent.click(await screen.findByTestId("paper-order-confirmation"));
  await waitFor(() => expect(savedFiles).toEqual(["order.pdf"]));
  expect(screen.queryByTestId("export-dialog")).toBeNull();
  await findAction("papers");
  await userEvent.click(await screen.findByTestId("paper-evidence"));
  await userEvent.click(screen.getByTestId("paper-order-confirmation"));
  expect(await screen.findByTestId("export-dialog")).toHaveTextContent("Prices and amountsIncluded");
  expect(savedFiles).toHaveLength(1);
  await userEvent.click(screen.getByTestId("export-confirm"));
  expect(savedFiles).toHaveLength(2);
});

it("suggests the customer, and offers another audience when that fails", async () => {
  const audiences = () => ({
    suggested: "did:rhine",
    public: true,
    parties: [{ id: "did:rhine", name: { en: "Rhine" } }],
  });
  const exported = (request: { for?: string }) => {
    if (request.for === "did:rhine") throw { code: "export-unreachable", field: null, values: {}, retry: true };
    return exportedFile(request.for ?? "", DISCLOSURE);
  };
  renderPage(READY_SESSION, LOT_URL, { audiences, export: exported });
  await userEvent.click(await findAction("export-evidence"));
  const audience = await screen.findByLabelText("For whom");
  expect(audience).toHaveDisplayValue("Rhine");
  await screen.findByText(/No validator is reachable/);
  expect(screen.queryByTestId("export-confirm")).toBeNull();
  await userEvent.selectOptions(audience, "full");
  await screen.findByText(/It names your suppliers/);
  await userEvent.click(await screen.findByTestId("export-confirm"));
  expect(savedFiles).toEqual(["full"]);
});

it("says so when a PDF got no evidence", async () => {
  const paper = () => ({ ...exportedFile("order.pdf", DISCLOSURE), evidence_omitted: true });
  renderPage(READY_SESSION, `#/subject/${encodeURIComponent(M.ORDER)}`, { open: () => M.orderDetail(), paper });
  await findAction("papers");
  await userEvent.click(await screen.findByTestId("paper-evidence"));
  await userEvent.click(await screen.findByTestId("paper-order-confirmation"));
  expect(await screen.findByTestId("export-dialog")).toHaveTextContent("No evidence is attached");
  expect(screen.queryByTestId("export-how")).toBeNull();
});
