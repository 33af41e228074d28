// Tests the entries of Home.

import { screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import { lotRow, READY_SESSION } from "../../../test/mock-core";
import { renderApp, renderPage, requestsOf } from "../../../test/render";

it("dates a hidden recall by its day, which is all that is disclosed", async () => {
  const time = "2026-03-05T00:00:00.000Z";
  const entry = { code: "recall-hidden", row: lotRow(0), time, values: {}, names: {}, draft: null };
  renderPage(READY_SESSION, "#/", { home: () => ({ now: [], waiting: [], watch: [entry], thread: null }) });
  expect(await screen.findByTitle(time)).toHaveTextContent(/^5 Mar/);
});

it("names the place of a hold, and has no first steps once the list is filled", async () => {
  const values = { exception: "held", note: "Inspection", place: "Alashankou" };
  const entry = { code: "exception", row: lotRow(0), time: null, values, names: {}, draft: null };
  renderPage({ ...READY_SESSION, height: 2 }, "#/", {
    home: () => ({ now: [], waiting: [], watch: [entry], thread: null }),
    list: () => ({ rows: [lotRow(0)], total: 60, chips: { all: 60 } }),
  });
  expect(await screen.findByTestId("home-exception")).toHaveTextContent(/Held.*Inspection.*Alashankou$/);
  await screen.findByTestId("home-recent");
  expect(screen.queryByTestId("home-begin")).toBeNull();
});

it("leads from a payment that counts as late to its contest, and dismisses it", async () => {
  const row = lotRow(0);
  const names = { party: { en: "Jilin" } };
  const entry = { code: "credit-paid-late", subject: row.subject, row, time: null, values: {}, names, draft: null };
  const transport = renderPage(READY_SESSION, "#/", {
    home: () => ({ now: [entry], waiting: [], watch: [], thread: null }),
    "credit-entry-dismiss": () => null,
  });
  const link = await screen.findByRole("link", { name: /^Jilin has booked your payment as late/ });
  expect(link).toHaveAttribute("href", "#/credit?show=entries");
  await userEvent.click(screen.getByRole("button", { name: "Do not contest" }));
  await waitFor(() => expect(requestsOf(transport, "credit-entry-dismiss")).toMatchObject([{ order: row.subject }]));
});

it("shows the documents that partners have returned before it enters them", async () => {
  const entry = { code: "connection-returned", row: null, time: null, values: {}, names: {}, draft: null };
  const amount = { amount: 120_000, currency: "EUR" };
  const entries = [{ kind: "marketplace.invoiced", signed: "2026-03-05T08:00:00.000Z", amount }];
  const documents = [{ subject: { ...lotRow(0), number: "INV-7" }, is_new: true, entries, problem: null }];
  const transport = renderPage(READY_SESSION, "#/", {
    home: () => ({ now: [entry], waiting: [], watch: [], thread: null }),
    "returned-documents": () => ({ documents }),
    "returned-documents-answer": () => ({ documents: [] }),
  });
  await userEvent.click(await screen.findByRole("button", { name: "Review the documents" }));
  expect(await screen.findByTestId("returned-documents")).toHaveTextContent(/INV-7.*1,200\.00/);
  await userEvent.click(screen.getByRole("button", { name: "Discard all" }));
  await userEvent.click(screen.getByRole("button", { name: "Back" }));
  await userEvent.click(screen.getByRole("button", { name: "Enter them again" }));
  await waitFor(() => expect(requestsOf(transport, "returned-documents-answer")).toMatchObject([{ accept: true }]));
});

it("leads to the worklist instead of listing many cases, but keeps an appeal", async () => {
  const owed = (kind: string) => {
    return { code: "answer-owed", row: lotRow(0), time: null, values: { kind }, names: {}, draft: null };
  };
  const now = [owed("customs.decided"), owed("customs.appeal-answered")];
  const groups = now.map(({ values }, n) => ({
    key: `now answer-owed ${values.kind}`,
    column: "now",
    total: n ? 1 : 100,
    offset: 0,
    shown: 1,
    ranks: [n],
    urgencies: [],
    urgency: "due",
  }));
  renderPage(READY_SESSION, "#/", { home: () => ({ now, waiting: [], watch: [], thread: null, groups }) });
  const link = await screen.findByRole("link", { name: /^100 declarations await your decision/ });
  expect(link).toHaveAttribute("href", "#/customs/desk");
  expect(screen.getByTestId("home-answer-owed")).toHaveTextContent("Answer the appeal");
});

it("offers an admitted authority no exporter's tasks, whatever role it chose", async () => {
  const members = [{ party: READY_SESSION.party, standing: "authority" }];
  renderApp({ ...READY_SESSION, shared: true }, "#/", { network: () => ({ members }) });
  await screen.findByTestId("home-now");
  await waitFor(() => expect(document.querySelector("[aria-keyshortcuts='2']")).toHaveTextContent("Customs"));
  expect(screen.queryByTestId("home-new-order")).toBeNull();
});

it.each(["entries", "mail"])("discards damaged %s", async (settings) => {
  const now = [{ code: `${settings}-damaged`, row: null, values: { total: "1" }, names: {} }];
  renderPage(READY_SESSION, "#/", {
    home: () => ({ now: [...now], waiting: [], watch: [], thread: null }),
    "reset-damaged": (call) => call.settings === settings && now.pop() && null,
  });
  await userEvent.click(await screen.findByRole("button", { name: "Discard damaged items" }));
  await waitFor(() => expect(screen.queryByTestId(`home-${settings}-damaged`)).toBeNull());
});

it("names the draft of a form that has no record kind of its own", async () => {
  const entry = { code: "draft", row: null, time: null, values: { kind: "customs.export" }, names: {}, draft: "d1" };
  renderPage(READY_SESSION, "#/", { home: () => ({ now: [entry], waiting: [], watch: [], thread: null }) });
  expect(await screen.findByTestId("home-draft")).toHaveTextContent("Draft: Export declaration");
});

it("shows both values of a field that two computers changed", async () => {
  const fields = JSON.stringify([{ name: "packages", rows: [], kept: 111, dropped: 222 }]);
  const entry = { code: "edit-conflict", row: lotRow(0), values: { id: "7", fields, names: "{}" }, names: {} };
  const now = [entry];
  renderPage(READY_SESSION, "#/", {
    home: () => ({ now: [...now], waiting: [], watch: [], thread: null }),
    "edit-conflict-seen": () => now.pop() && null,
  });
  expect(await screen.findByTestId("home-edit-conflict")).toHaveTextContent(/Packages.*Kept.*111.*Not saved.*222/);
  await userEvent.click(screen.getByTestId("edit-conflict-seen"));
  await waitFor(() => expect(screen.queryByTestId("home-edit-conflict")).toBeNull());
});

it("counts a whole group and reaches its last entry", async () => {
  renderPage(READY_SESSION, "#/", {
    home: (call) => {
      const { offset, limit } = (call.call === "home" && call.expanded) || { offset: 0, limit: 10 };
      const watch = Array.from({ length: Math.min(limit, 52 - offset) }, (_, n) => {
        return { code: "late", row: lotRow(offset + n), time: null, values: {}, names: {}, draft: null };
      });
      const groups = [
        {
          key: "watch late",
          column: "watch",
          total: 52,
          offset,
          shown: watch.length,
          ranks: [],
          urgencies: [],
          urgency: "late",
        },
      ];
      return { now: [], waiting: [], watch, thread: null, groups };
    },
  });
  await userEvent.click(await screen.findByText("Show all 52 of this kind"));
  expect(screen.getByTestId("home-now")).toHaveTextContent(/^Tasks 52/);
  await userEvent.click(await screen.findByText("2", { selector: "button" }));
  await screen.findByText("51–52 of 52");
  expect(window.location.hash).toBe("#/?group=watch+late&offset=50");
  expect(screen.getAllByTestId("home-late")[1]).toHaveTextContent(lotRow(51).number);
});

it("sums up the slipped ETAs of a train", async () => {
  const values = { count: "3", first: "2027-01-05", current: "2027-01-08" };
  const watch = [0, 1, 2, 3].map((n) => ({ code: "eta-slipped", row: lotRow(n), values, names: {} }));
  renderPage(READY_SESSION, "#/", { home: () => ({ now: [], waiting: [], watch, thread: null }) });
  expect(await screen.findByTestId("home-etas-slipped")).toHaveTextContent("4 shipments has slipped by 3 days");
  await userEvent.click(screen.getByText("Show all 4 of this kind"));
  expect(await screen.findAllByTestId("home-eta-slipped")).toHaveLength(4);
});

it("does not say that nothing is due while the ledger is being read", async () => {
  const now = [{ code: "indexing", row: null, time: null, values: { total: "9000" }, names: {}, draft: null }];
  renderPage(READY_SESSION, "#/", { home: () => ({ now, waiting: [], watch: [], thread: null }) });
  expect(await screen.findByTestId("home-indexing")).toHaveTextContent("9,000");
  expect(screen.queryByTestId("home-now")).toBeNull();
});

it("discards a draft once that is confirmed", async () => {
  const now = [{ code: "draft", draft: "d1", values: { kind: "customs.export" }, names: {} }];
  const transport = renderPage(READY_SESSION, "#/", {
    home: () => ({ now: [...now], waiting: [], watch: [] }),
    "discard-draft": () => now.pop(),
  });
  await userEvent.dblClick(await screen.findByText("Discard the draft"));
  expect(requestsOf(transport, "discard-draft")).toHaveLength(0);
  await userEvent.click(screen.getByText("Yes, discard this draft"));
  await waitFor(() => expect(screen.queryByTestId("home-draft")).toBeNull());
  expect(requestsOf(transport, "discard-draft")).toMatchObject([{ id: "d1" }]);
});

it("keeps the first steps while there is no work, and tells two drafts apart", async () => {
  const kind = "logistics.shipment-amended";
  const changed = "2026-03-01T08:00:00.000Z";
  const drafts = ["a", "b"].map((id) => ({ id, kind, changed, form: { about: "shipment:did:key:z6:YT-1" } }));
  const now = drafts.map(({ id }) => ({ code: "draft", draft: id, values: { kind }, names: {} }));
  renderPage({ ...READY_SESSION, height: 20 }, "#/", {
    home: () => ({ now, waiting: [], watch: [], thread: null }),
    list: () => ({ rows: [], total: 0, chips: { all: 0 } }),
    drafts: () => drafts,
  });
  expect(await screen.findByTestId("home-begin")).toBeVisible();
  expect(await screen.findByText(/^YT-1 · .* \(2\)$/)).toBeVisible();
});

it("lists the tasks of all columns by their rank", async () => {
  const entry = (code: string) => ({ code, row: lotRow(0), values: {}, names: {} });
  const groups = [
    { column: "waiting", ranks: [1], urgencies: [], urgency: "waiting" },
    { column: "watch", ranks: [0], urgencies: [], urgency: "late" },
  ].map((group) => ({ ...group, key: group.column, total: 1, offset: 0, shown: 1 }));
  renderPage(READY_SESSION, "#/", {
    home: () => ({ now: [], waiting: [entry("tender-open")], watch: [entry("late")], groups }),
  });
  const tasks = await screen.findByTestId("home-now");
  const items = within(tasks).getAllByRole("listitem");
  expect(items.map((item) => item.dataset.testid)).toEqual(["home-late", "home-tender-open"]);
  expect(tasks).not.toHaveTextContent("Nothing is due");
});

it("has three degrees of urgency, and keeps a subject's further matters within its task", async () => {
  const entry = (code: string, n: number) => ({ code, row: lotRow(n), values: {}, names: {} });
  const further = ["late", "rolled", "will-be-late", "shortage"].map((code) => entry(code, 0));
  const urgencies = ["critical", "costly", "urgent", "late", "due", "watch", "waiting"];
  const now = urgencies.map((_, n) => (n ? entry("late", n) : { ...entry("recall", 0), further }));
  const groups = [{ key: "now", column: "now", total: 7, offset: 0, shown: 7, ranks: [], urgencies }];
  const transport = renderPage(READY_SESSION, "#/", { home: () => ({ now, waiting: [], watch: [], groups }) });
  const tasks = await screen.findByTestId("home-now");
  expect(requestsOf(transport, "home")[0]).toMatchObject({ by_subject: true });
  expect(tasks).toHaveTextContent(/^Tasks 7/);
  const degrees = within(tasks).getAllByRole("heading", { level: 3 });
  expect(degrees.map((one) => `${one.textContent} ${one.nextElementSibling?.childElementCount}`)).toEqual([
    "Urgent 3",
    "To do 2",
    "Watch 2",
  ]);
  const recall = within(screen.getByTestId("home-recall"));
  expect(recall.getByTestId("home-rolled")).toBeVisible();
  expect(recall.getByTestId("home-shortage")).not.toBeVisible();
  await userEvent.click(recall.getByText("2 more"));
  expect(recall.getByTestId("home-shortage")).toBeVisible();
});

it("shows each currency apart, drops what is zero, and takes no failed read for zero", async () => {
  const owed = {
    currency: "USD",
    open: 90_000,
    ageing: [50_000, 30_000, 0, 0, 10_000],
    deposits: 15_000,
    on_account: 5_000,
  };
  renderPage(READY_SESSION, "#/", {
    list: () => ({ rows: [], total: 4, chips: { all: 9, unshipped: 4, "due-to-ship": 2, uninvoiced: 0 } }),
    "sales-report": ({ currency = "USD" }) => ({
      currencies: ["USD", "EUR"],
      currency,
      total: { net: currency === "USD" ? 120_000 : 5_000, months: [0] },
    }),
    "account-balances": ({ side }) =>
      side === "customer" ? { totals: [owed] } : Promise.reject({ code: "node.io", values: {} }),
  });
  await waitFor(() => expect(screen.getByTestId("home-sales")).toHaveTextContent(/1,200\.00.*50\.00/));
  expect(screen.queryByTestId("home-sales-this-month")).toBeNull();
  expect(screen.getByTestId("home-customer-balance")).toHaveTextContent(
    /700\.00.*Overdue.*400\.00.*deposits.*150\.00.*unallocated.*50\.00/,
  );
  expect(screen.getByTestId("home-orders-due-to-ship")).toHaveAttribute("href", "#/orders?chip=due-to-ship");
  expect(screen.queryByTestId("home-orders-uninvoiced")).toBeNull();
  expect(await screen.findByTestId("home-supplier-balance")).not.toHaveTextContent("0.00");
});

it("shows what is paid in advance as a credit, and never as a negative debt", async () => {
  const totals = [
    { currency: "EUR", open: 20_000, ageing: [0, 20_000], deposits: 156_303 },
    { currency: "USD", open: 70_000, ageing: [70_000], deposits: 0 },
  ];
  renderPage(READY_SESSION, "#/", {
    list: () => ({ rows: [], total: 4, chips: { all: 9, unshipped: 4 } }),
    "account-balances": ({ side }) => ({ totals: side === "supplier" ? totals : [] }),
  });
  expect(await screen.findByTestId("home-supplier-balance")).toHaveTextContent(/^We owe USD.700\.00$/);
  expect(screen.getByTestId("home-supplier-credit")).toHaveTextContent(
    /^Our credit with suppliers EUR.1,363\.03Less open invoices EUR.200\.00Overdue EUR.200\.00$/,
  );
  expect(screen.queryByTestId("home-customer-credit")).toBeNull();
});
