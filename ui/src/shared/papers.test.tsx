// Tests the documents of a page and the letterhead settings.

import { screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import type { PaperOptions } from "../api/generated";
import * as M from "../features/trade/sales/fixtures";
import { READY_SESSION } from "../test/mock-core";
import { renderApp, requestsOf } from "../test/render";
import { subjectUrl } from "./route";

const FILE = { name: "documents-S-1.zip", content: btoa("%PDF"), path: null, size: 4 };

it("saves the whole set in one action, in the remembered language, and links what it lacks", async () => {
  URL.createObjectURL = () => "blob:x";
  URL.revokeObjectURL = () => undefined;
  const options: PaperOptions = {
    language: "en+zh",
    papers: [{ paper: "pro-forma" }, { paper: "sales-contract" }],
    ours: true,
    shipment: "shipment:S-1",
    gaps: [{ code: "bank", subject: M.ORDER }],
  };
  const transport = renderApp(READY_SESSION, subjectUrl(M.ORDER), {
    open: () => M.orderDetail(),
    "paper-options": () => options,
    paper: () => FILE,
    "paper-set": () => FILE,
  });
  await userEvent.click(await screen.findByTestId("make-document-set"));
  expect(await screen.findByTestId("exported")).toHaveTextContent(FILE.name);
  expect(screen.getByTestId("paper-gap-bank")).toHaveAttribute("href", "#/settings");
  await userEvent.click(screen.getByTestId("papers"));
  await userEvent.click(await screen.findByTestId("paper-xlsx"));
  await userEvent.click(screen.getByTestId("paper-language-de"));
  await userEvent.click(screen.getByTestId("paper-sales-contract"));
  await screen.findByTestId("exported");
  expect(requestsOf(transport, "paper-set")).toEqual([
    { call: "paper-set", shipment: "shipment:S-1", language: "en+zh" },
  ]);
  expect(requestsOf(transport, "paper")).toEqual([
    { call: "paper", paper: "sales-contract", subject: M.ORDER, language: "de", evidence: false, format: "xlsx" },
  ]);
});

it("signs a letterhead text when its field is left, and keeps the pictures", async () => {
  const stored = { logo: "AAAA", stamp: "", signature: "", signatory: "", contact: [], contract_terms: [] };
  const transport = renderApp(READY_SESSION, "#/settings", {
    letterhead: () => stored,
    "letterhead-save": () => ({ records: [] }),
  });
  await userEvent.type(await screen.findByTestId("letterhead-contact"), "Tel. 1{Enter}Fax 2");
  await userEvent.tab();
  await screen.findByText("Saved.");
  expect(requestsOf(transport, "letterhead-save")).toEqual([
    { call: "letterhead-save", letterhead: { ...stored, contact: ["Tel. 1", "Fax 2"] } },
  ]);
});
