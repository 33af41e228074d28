// Tests attaching documents to records, and listing and saving them.

import { cleanup, fireEvent, screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import { i18next } from "../../app/i18n";
import { OPERATORS, SOLO_PAGE } from "../../features/membership/alliance/fixtures";
import * as M from "../../features/membership/direct-exchange/direct-exchange.fixtures";
import { ENTRY, READY_SESSION } from "../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../test/render";

const PAGE_URL = "#/network/desks";
const ME = OPERATORS[0];
const freshSession = { ...READY_SESSION, party: ME, time: new Date().toISOString() };
const BODY = { shipment: `shipment:${ME}:DU-0042`, offer: M.OFFER, packages: 40 };
const FORM_URL = `#/form/logistics.handover-accepted?said=${encodeURIComponent(JSON.stringify(BODY))}&back=network/desks`;
const pdfFile = (name: string, content = "hello") => new File([content], name, { type: "application/pdf" });
const findDocumentList = async () => within(await screen.findByTestId("desk-documents"));
const findDocument = async (n: number) => within((await findDocumentList()).getAllByRole("listitem")[n] as HTMLElement);

async function attachFiles(...files: File[]) {
  const input = await screen.findByTestId("attach-file");
  fireEvent.change(input, { target: { files } });
}

describe("documents of records", () => {
  it("shows each document's size, readers and transfer status", async () => {
    renderPage(freshSession, PAGE_URL);
    const here = await findDocument(0);
    expect(here.getByText("Packliste DU-0042.pdf")).toBeVisible();
    expect(here.getByText("3.1 MiB")).toBeVisible();
    expect(here.getByText(/From Duisburg Port Logistics/)).toHaveTextContent(
      "Can be read by Duisburg Port Logistics and us",
    );
    const coming = await findDocument(1);
    expect(coming.getByText("5 MiB of 11.6 MiB received")).toBeVisible();
    expect(coming.getByRole("progressbar")).toHaveAttribute("aria-valuenow", String((5_242_880 / 12_133_900) * 100));
    expect(coming.queryByRole("button")).toBeNull();
    const stuck = await findDocument(2);
    expect(stuck.getByText("4.7 KiB")).toBeVisible();
    expect(stuck.getByText(/Last attempt: neither a validator nor its sender/)).toBeVisible();
    expect((await findDocument(3)).getByText("Duisburg Port Logistics: received")).toBeVisible();
    expect((await findDocument(4)).getByText(/notified, not downloaded yet/)).toBeVisible();
    expect(here.getByRole("link", { name: "Record" })).toHaveAttribute("href", `#/record/${M.OFFER}`);
  });

  it("lists a document with the offer that references it", async () => {
    renderPage(freshSession, PAGE_URL);
    const offer = within(await screen.findByTestId(`waiting-${M.OFFER}`));
    expect(offer.getByText("Packliste DU-0042.pdf")).toBeVisible();
    expect(
      within(await screen.findByTestId(`waiting-${M.SIGNED_RECORD}`)).queryByTestId("document-document.1"),
    ).toBeNull();
  });

  it("saves to the chosen path, or else to downloads", async () => {
    const user = userEvent.setup();
    const transport = renderPage(freshSession, PAGE_URL);
    const here = await findDocument(0);
    await user.click(here.getByRole("button", { name: "Save Packliste DU-0042.pdf as …" }));
    await user.keyboard("/media/a/papers{Enter}");
    expect(await here.findByTestId("document-saved")).toHaveTextContent("Saved unencrypted: /media/a/papers");
    await user.click(here.getByRole("button", { name: /^Save/ }));
    await user.clear(here.getByTestId("document-to"));
    await user.click(here.getByTestId("document-save-do"));
    await waitFor(() => expect(requestsOf(transport, "document-save")).toHaveLength(2));
    expect(requestsOf(transport, "document-save").map((one) => [one.record, one.place, one.to])).toEqual([
      [M.OFFER, "document.1", "/media/a/papers"],
      [M.OFFER, "document.1", null],
    ]);
  });

  it("shows a save error and closes on Escape", async () => {
    const user = userEvent.setup();
    const refuse = () => {
      throw { code: "keys.file-exists", field: "to", values: { path: "/media/a/b.pdf" }, retry: false };
    };
    renderPage(freshSession, PAGE_URL, { "document-save": refuse });
    const here = await findDocument(0);
    await user.click(here.getByRole("button", { name: /^Save/ }));
    await user.keyboard("/media/a/b.pdf{Enter}");
    expect(await here.findByText(/already exists and will not be overwritten/)).toBeVisible();
    await user.keyboard("{Escape}");
    expect(here.queryByTestId("document-to")).toBeNull();
    expect(screen.getByTestId("desks-page")).toBeVisible();
  });

  it("marks a peer without a reading key", async () => {
    renderPage(freshSession, PAGE_URL);
    const not = "Cannot read attachments offline: its connection card has no reading key";
    expect(await screen.findByTestId(`desk-${M.NODES[1]}`)).toHaveTextContent(not);
    expect(screen.getByTestId(`desk-${M.NODES[0]}`)).not.toHaveTextContent(not);
  });

  it("lists documents on the record page, or notes undisclosed ones", async () => {
    const record = (more: object) => () => ({
      entry: ENTRY,
      text: "{}",
      subjects: [],
      proof: [],
      documents: [],
      ...more,
    });
    renderPage(freshSession, `#/record/${M.OFFER}`, { record: record({ documents: M.DOCUMENTS.slice(0, 2) }) });
    expect(await screen.findByText("Packliste DU-0042.pdf")).toBeVisible();
    cleanup();
    renderPage(freshSession, `#/record/${M.SIGNED_RECORD}`, {
      record: record({ text: '{"commits":[{"hash":"00","name":"document.1"}]}' }),
    });
    expect(await screen.findByText(/attachments that are not, or not yet, disclosed to us/)).toBeVisible();
    cleanup();
    renderPage(freshSession, `#/record/${M.SHARED_RECORD}`, { record: record({}) });
    await screen.findByTestId("record-page");
    expect(screen.queryByTestId("record-documents")).toBeNull();
  });

  it.each(["en", "zh", "de"])("has no violations in %s", async (language) => {
    await i18next.changeLanguage(language);
    renderPage({ ...freshSession, language }, PAGE_URL);
    await findDocumentList();
    expect(await axeViolations()).toEqual([]);
    await i18next.changeLanguage("en");
  });
});

describe("attaching", () => {
  it("uploads files, saves them with the draft and reviews them", async () => {
    const user = userEvent.setup();
    const transport = renderPage(freshSession, FORM_URL);
    await attachFiles(pdfFile("a.pdf"), pdfFile("b.pdf", "other"));
    expect(await screen.findByText("b.pdf will be attached when you save.")).toBeVisible();
    expect(requestsOf(transport, "document-attach").map((one) => [one.name, one.media_type, atob(one.file)])).toEqual([
      ["a.pdf", "application/pdf", "hello"],
      ["b.pdf", "application/pdf", "other"],
    ]);
    await user.click(screen.getByRole("button", { name: "Remove a.pdf" }));
    expect(requestsOf(transport, "document-detach").map((one) => one.id)).toEqual(["a.pdf"]);
    await user.click(screen.getByTestId("review"));
    await screen.findByTestId("review-screen");
    expect(requestsOf(transport, "review").at(-1)?.attached).toEqual(["b.pdf"]);
    const draft = requestsOf(transport, "save-draft").at(-1)?.form as { attached: { id: string }[] };
    expect(draft.attached.map((one) => one.id)).toEqual(["b.pdf"]);
  });

  it("restores attachments with the draft", async () => {
    const savedForm = {
      about: null,
      fixed: BODY,
      values: {},
      attached: [{ id: "k", name: "kept.pdf", media_type: "a/b", size: 9 }],
    };
    const draft = { id: "d7", kind: "logistics.handover-accepted", form: savedForm, changed: freshSession.time };
    renderPage(freshSession, "#/draft/d7", { drafts: () => [draft] });
    expect(await screen.findByTestId("attached")).toHaveTextContent("kept.pdf");
  });

  it("reports an invalid file and keeps the others", async () => {
    const refuse = () => {
      throw { code: "documents.empty", field: null, values: { value: "none.pdf" }, retry: false };
    };
    const transport = renderPage(freshSession, FORM_URL);
    await attachFiles(pdfFile("a.pdf"));
    await screen.findByTestId("attached");
    const large = pdfFile("large.pdf");
    Object.defineProperty(large, "size", { value: 48 * 1_048_576 });
    await attachFiles(large);
    expect(await screen.findByTestId("attach-problem")).toHaveTextContent("large.pdf is larger than 47 MiB.");
    const lost = pdfFile("lost.pdf");
    lost.arrayBuffer = () => Promise.reject(new DOMException("gone", "NotFoundError"));
    await attachFiles(lost);
    await waitFor(() => expect(screen.getByTestId("attach-problem")).toHaveTextContent("lost.pdf cannot be read."));
    transport.overrides["document-attach"] = refuse;
    await attachFiles(pdfFile("none.pdf"));
    await waitFor(() => expect(screen.getByTestId("attach-problem")).toHaveTextContent("none.pdf is empty."));
    expect(screen.getAllByTestId("attached")).toHaveLength(1);
    expect(requestsOf(transport, "document-attach")).toHaveLength(2);
  });

  it("shows attachments and their readers in the review", async () => {
    const user = userEvent.setup();
    const documents = [{ name: "a.pdf", media_type: "application/pdf", size: 2048, readers: [{ en: "Hafen" }] }];
    const record = {
      payload: { kind: "logistics.handover-accepted.1", body: BODY },
      text: "{}",
      subjects: [],
      consequences: [],
      documents,
    };
    renderPage(freshSession, FORM_URL, {
      review: () => ({ review: "r1", records: [record], fingerprint: "1", problems: [] }),
    });
    await user.click(await screen.findByTestId("review"));
    expect(await screen.findByTestId("review-documents")).toHaveTextContent(
      /a\.pdf.*2 KiB.*Can be read by Hafen and us/,
    );
  });

  it("is hidden on solo ledgers and for one-party records", async () => {
    renderPage(freshSession, FORM_URL, {
      network: () => SOLO_PAGE,
      desks: () => ({ ...M.EMPTY_EXCHANGE_PAGE, card: null }),
    });
    await screen.findByTestId("review");
    expect(screen.queryByTestId("attach")).toBeNull();
    cleanup();
    renderPage(freshSession, "#/form/supply-chain.product-defined");
    await screen.findByTestId("review");
    expect(screen.queryByTestId("attach")).toBeNull();
  });
});
