// Tests the documents of a page and the letterhead settings.

import { screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import type { PaperOptions, PaperWarning } from "../../../api/generated";
import { subjectUrl } from "../../../shared/navigation/route";
import { findAction } from "../../../test/actions";
import { READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";
import * as M from "../sales/fixtures";

const FILE = { name: "documents-S-1.zip", content: btoa("%PDF"), path: null, size: 4 };
const OURS = { language: "en", ours: true, shipment: null };
const daysAgo = (days: number) => new Date(Date.now() - days * 86_400_000).toISOString();
URL.createObjectURL = () => "blob:x";
URL.revokeObjectURL = () => undefined;

it("saves the whole set in one action, in the remembered language, and links what it lacks", async () => {
  const options: PaperOptions = {
    language: "en+zh",
    papers: [{ paper: "pro-forma" }, { paper: "sales-contract" }],
    ours: true,
    shipment: "shipment:S-1",
    gaps: [{ code: "bank", subject: M.ORDER }],
  };
  const transport = renderPage(READY_SESSION, subjectUrl(M.ORDER), {
    open: () => M.orderDetail(),
    "paper-options": () => options,
    paper: () => FILE,
    "paper-set": () => FILE,
  });
  await userEvent.click(await findAction("make-document-set"));
  expect(await screen.findByTestId("exported")).toHaveTextContent(FILE.name);
  expect(screen.getByTestId("paper-gap-bank")).toHaveAttribute("href", "#/settings");
  await findAction("papers");
  await userEvent.click(await screen.findByTestId("paper-xlsx"));
  await userEvent.click(screen.getByTestId("paper-language-de"));
  await userEvent.click(screen.getByTestId("paper-sales-contract"));
  await screen.findByTestId("exported");
  expect(requestsOf(transport, "paper-set")).toEqual([
    { call: "paper-set", shipment: "shipment:S-1", language: "en+zh", ask_first: true },
  ]);
  expect(requestsOf(transport, "paper")).toEqual([
    {
      call: "paper",
      paper: "sales-contract",
      subject: M.ORDER,
      language: "de",
      evidence: false,
      format: "xlsx",
      dry_run: true,
    },
  ]);
});

it("says what differs, revises in one click, and saves a set with a warning only when told to", async () => {
  const outdated: PaperWarning = { code: "outdated", text: { en: "It differs." }, details: { en: "B/L no.: – → C1" } };
  const disagree: PaperWarning = { code: "disagree", text: { en: "They disagree." }, details: null };
  const revisions = ["1", "2"].map((revision) => ({ revision, at: null }));
  const options: PaperOptions = {
    language: "en",
    papers: [{ paper: "pro-forma" }],
    ours: true,
    shipment: "shipment:S-1",
    gaps: [],
    issued: [
      { paper: "invoice", subject: "invoice:R-1", number: "R-1", revisions, next: 3, cancelled: false, outdated },
    ],
  };
  const revised = { ...FILE, name: "revised.zip" };
  const transport = renderPage(READY_SESSION, subjectUrl(M.ORDER), {
    open: () => M.orderDetail(),
    "paper-options": () => options,
    paper: () => FILE,
    "paper-set": ({ revision }) =>
      revision === "next" ? revised : { ...FILE, name: "old.zip", warnings: [disagree, outdated] },
  });
  expect(await screen.findByTestId("papers-outdated")).toHaveTextContent("B/L no.: – → C1");
  await userEvent.click(await findAction("make-document-set"));
  expect(await screen.findByTestId("paper-disagree")).toHaveTextContent("They disagree.");
  expect(screen.queryByText(/old\.zip/)).toBeNull();
  expect(screen.getByTestId("export-revise")).toHaveAttribute("data-variant", "filled");
  expect(screen.getByTestId("export-confirm")).toHaveAttribute("data-variant", "default");
  await userEvent.click(screen.getByTestId("export-revise"));
  await screen.findByText(/revised\.zip/);
  await userEvent.click(screen.getByText("Issue revision 3"));
  await findAction("papers");
  await userEvent.click(await screen.findByTestId("paper-invoice-1"));
  expect(requestsOf(transport, "paper")).toMatchObject(
    ["next", "1"].map((revision) => ({ paper: "invoice", subject: "invoice:R-1", revision })),
  );
});

it("issues a set with a warning only when it is saved", async () => {
  const warnings: PaperWarning[] = [{ code: "disagree", text: { en: "They disagree." }, details: null }];
  const transport = renderPage(READY_SESSION, subjectUrl(M.ORDER), {
    open: () => M.orderDetail(),
    "paper-options": () => ({
      language: "en",
      papers: [{ paper: "pro-forma" }],
      ours: true,
      shipment: "shipment:S-1",
      gaps: [],
    }),
    "paper-set": ({ ask_first }) => ({
      ...FILE,
      name: ask_first ? "shown.zip" : "issued.zip",
      warnings,
      unissued: ask_first,
    }),
  });
  await userEvent.click(await findAction("make-document-set"));
  await userEvent.click(await screen.findByTestId("export-confirm"));
  await screen.findByText(/issued\.zip/);
  expect(requestsOf(transport, "paper-set")).toMatchObject([{ ask_first: true }, { ask_first: false }]);
});

it("signs a letterhead text when its field is left, and keeps the pictures", async () => {
  const stored = { logo: "AAAA", stamp: "", signature: "", signatory: "", contact: [], contract_terms: [] };
  const transport = renderPage(READY_SESSION, "#/settings", {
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

it("says once that an order lacks a bank account, and asks for it there", async () => {
  renderPage({ ...READY_SESSION, party: M.INVOICE_VIEW.seller }, subjectUrl(M.ORDER), {
    open: () => M.orderDetail({ invoices: [] }),
    billing: () => ({ order: { currency: "EUR", deposits: [] }, invoices: [], bank: null }),
    "paper-options": () => ({ ...OURS, papers: [{ paper: "pro-forma" }], gaps: [{ code: "bank", subject: M.ORDER }] }),
  });
  const notices = (await screen.findByText("bank account for EUR")).closest(".sr-notices");
  expect(notices).toContainElement(screen.getByTestId("account-add"));
  expect(screen.getAllByText(/^(?!Add).*bank account/)).toHaveLength(1);
});

it("leads from a new invoice to its PDF, and names what that lacks beforehand", async () => {
  const issued: object[] = [];
  const gaps = [{ code: "product-name", subject: M.TOWEL }];
  const transport = renderPage({ ...READY_SESSION, party: M.INVOICE_VIEW.seller }, subjectUrl(M.INVOICE), {
    open: () => M.invoiceDetail({ standing: "open", made: daysAgo(0) }),
    "paper-options": () => ({ ...OURS, papers: [{ paper: "invoice" }], gaps, issued: [...issued] }),
    paper: ({ dry_run }) => {
      if (dry_run) return { ...FILE, unissued: true, disclosure: { prices: true } };
      issued.push({ paper: "invoice", subject: M.INVOICE, number: "R-1", revisions: [], next: 2, cancelled: false });
      return FILE;
    },
  });
  const save = await screen.findByTestId("save-pdf");
  expect(save).toHaveAttribute("data-variant", "filled");
  expect(screen.getByTestId("paper-gaps")).toHaveTextContent("a product’s name in English or German");
  await userEvent.click(save);
  expect(await screen.findByTestId("exported")).toHaveTextContent(FILE.name);
  expect(requestsOf(transport, "paper").map(({ dry_run }) => dry_run)).toEqual([true, false]);
  // No other action slips under the pointer once the core reports the PDF as issued.
  await waitFor(() => expect(requestsOf(transport, "paper-options").length).toBeGreaterThan(1));
  await userEvent.click(screen.getByTestId("export"));
  expect(await screen.findByRole("menu")).toBeInTheDocument();
  expect(screen.getByTestId("save-pdf")).toBe(save);
});

it.each([
  ["is a month old", 30, []],
  ["has an issued PDF", 0, [{ paper: "invoice", subject: M.INVOICE, number: "R-1", revisions: [], next: 2 }]],
])("does not lead with the PDF of an invoice that %s", async (_, age, issued) => {
  const gaps = [{ code: "product-name", subject: M.TOWEL }];
  renderPage({ ...READY_SESSION, party: M.INVOICE_VIEW.seller }, subjectUrl(M.INVOICE), {
    open: () => M.invoiceDetail({ standing: "open", made: daysAgo(age) }),
    "paper-options": () => ({ ...OURS, papers: [{ paper: "invoice" }], gaps, issued }),
  });
  await screen.findByTestId("paper-gaps");
  await screen.findByTestId("export");
  expect(screen.queryByTestId("save-pdf")).toBeNull();
});
