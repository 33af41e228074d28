// Tests the form of a recall under both rule sets, and passing on a supplier's notice.

import { screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import type { RecallHolding, RecallHoldings, RecallPage, RecallTerms, SignResult } from "../../api/generated";
import { subjectUrl } from "../../shared/navigation/route";
import { lotDetail, lotRow, ME, READY_SESSION } from "../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../test/render";

const LOT = lotRow(0).subject;
const FORM_URL = `#/form/supply-chain.recalled?about=${encodeURIComponent(LOT)}`;
const terms: RecallTerms = {
  hazard: "serious",
  reason: { en: "It burns", de: "Es brennt" },
  instruction: { en: "Return it" },
  remedies: ["replacement", "refund"],
  contact: "0800 1",
};
const pieces = (value: number) => ({ value, scale: 0, unit: "H87" }) as const;
const holding = (id: string, name: string): RecallHolding => ({
  ...{ id, name: { en: name }, country: "DE", language: "de", has_app: false, lines: [], note: "", reported: null },
  amounts: [{ product: "p", article: "TL", name: { en: "Lamp" }, affected: pieces(320), recovered: pieces(0) }],
  answer: "awaited",
});
const figures = ["quantity", "stock", "used", "packed", "in_transit", "delivered", "returned"];
const lot = { goods: { lot: LOT, number: "K-77" }, ...Object.fromEntries(figures.map((name) => [name, pieces(1)])) };
const empty = ["awaiting_delivery", "in_transit", "processed", "sent_back", "written_off"];
const sums = { total: 400, on_hand: 70, blocked: 10, with_customers: 320, not_received: 20 };
const balance = {
  goods: lot.goods,
  lots: [LOT],
  ...Object.fromEntries(empty.map((name) => [name, pieces(0)])),
  ...Object.fromEntries(Object.entries(sums).map(([name, sum]) => [name, pieces(sum)])),
};
const holdings = {
  balances: [balance],
  lots: [lot],
  gaps: [],
  own: holding(ME, "We"),
  customers: [holding("c", "Hansa")],
} as unknown as RecallHoldings;
const replies = {
  "recall-templates": () => [{ risk: "fire", terms }],
  "recall-preview": () => holdings,
  "recall-review": () => ({ id: "1", holdings, review: { review: "r", records: [], fingerprint: "", problems: [] } }),
};

it("shows who has how much, and reviews the standard wording once a risk is chosen", async () => {
  const transport = renderPage(READY_SESSION, FORM_URL, replies);
  expect(await screen.findByTestId("recall-holder")).toHaveTextContent(/Hansa.*German.*320 pcs/);
  expect(screen.getByTestId("recall-balance")).toHaveTextContent(
    /Never arrived.*20 pcs400 pcs = 70 pcs \+ 10 pcs \+ 320 pcs/,
  );
  expect(screen.getByText(/Other returned goods still count/)).toBeVisible();
  expect(await axeViolations()).toEqual([]);
  await userEvent.click(screen.getByTestId("review"));
  expect(requestsOf(transport, "recall-review")).toEqual([]);
  await userEvent.click(await screen.findByRole("radio", { name: "Fire or overheating" }));
  await userEvent.clear(screen.getByTestId("field-contact"));
  expect(screen.getByText(/No contact is given/)).toBeVisible();
  await userEvent.type(screen.getByTestId("field-contact"), terms.contact);
  expect(screen.queryByText(/No contact is given/)).toBeNull();
  await userEvent.click(screen.getByTestId("review"));
  await screen.findByTestId("recall-summary");
  expect(requestsOf(transport, "recall-review")).toMatchObject([{ scope: { subjects: [LOT] }, terms }]);
});

it("finds a lot by a serial number, and says that all of it is recalled", async () => {
  const row = { ...lotRow(7), number: "WITH-SERIES" };
  const search = () => ({ rows: [row], read_as: "serial", exact: null });
  renderPage(READY_SESSION, "#/form/supply-chain.recalled", { ...replies, search });
  await userEvent.type(await screen.findByTestId("field-subjects"), "V0011");
  await userEvent.click(await screen.findByRole("option", { name: /WITH-SERIES/ }));
  expect(await screen.findByTestId("recall-holder")).toBeVisible();
  expect(screen.getByText(/The whole lot is recalled/)).toBeVisible();
});

it("says in the review, without unfolding, that this computer cannot update the labels' pages", async () => {
  const consequences = [{ code: "consequence.recall-not-from-here", values: {}, names: {}, amounts: {} }];
  const record = { payload: { kind: "supply-chain.recalled.1", body: {} }, subjects: [], documents: [], consequences };
  const prepared = replies["recall-review"]();
  const review = () => ({ ...prepared, review: { ...prepared.review, records: [record, record] } }) as never;
  renderPage(READY_SESSION, FORM_URL, { ...replies, "recall-review": review });
  await userEvent.click(await screen.findByRole("radio", { name: "Fire or overheating" }));
  await userEvent.click(screen.getByTestId("review"));
  await screen.findByTestId("recall-summary");
  expect(screen.getByText(/cannot update their pages/)).toBeVisible();
});

it("takes the wording of a risk that was chosen on the lot's page", async () => {
  const transport = renderPage(READY_SESSION, `${FORM_URL}&said=${encodeURIComponent('{"risk":"fire"}')}`, replies);
  await userEvent.click(await screen.findByTestId("review"));
  await screen.findByTestId("recall-summary");
  expect(requestsOf(transport, "recall-review")).toMatchObject([
    { scope: { subjects: [LOT] }, terms: { reason: terms.reason } },
  ]);
});

it("reviews in the user's language first, and saves letters and mailing once on signing", async () => {
  const ofShop = {
    ...holdings,
    customers: [{ ...holding("s", "Shop"), is_shop: true }],
    possible: [holding("p", "Kiosk")],
  };
  const fields = { recall_case: { terms: { ...terms, reason: { de: "Es brennt", en: "It burns" } } } };
  const payload = { kind: "supply-chain.recalled.1", body: {} };
  const records = [{ payload, subjects: [], documents: [], consequences: [], private: { fields } }];
  const summary = { id: "1", number: "RC-1", since: "2026-11-03T08:00:00.000Z", status: "open", terms };
  const transport = renderPage(READY_SESSION, FORM_URL, {
    ...replies,
    "recall-review": () => ({ id: "1", holdings: ofShop, review: { review: "r", records, problems: [] } }) as never,
    sign: () => ({ records: [] }) as never,
    "recall-case": () => ({ summary, scope: { subjects: [LOT] }, holdings: ofShop }) as never,
    "parcels-recall": () => ({ orders: 1, languages: [], untranslated: [], in_english: [] }) as never,
    "recall-paper": () => new Promise(() => undefined),
    "parcels-recall-mailing": () => new Promise(() => undefined),
  });
  const risk = await screen.findByRole("radio", { name: "Fire or overheating" });
  expect(screen.getAllByRole("button", { name: /Review/ })).toHaveLength(1);
  await userEvent.click(risk);
  await userEvent.click(screen.getByTestId("review"));
  await expect.poll(() => requestsOf(transport, "recall-review")).toMatchObject([{ terms }]);
  expect(await screen.findByTestId("recall-terms")).toHaveTextContent("It burnsEs brennt");
  await userEvent.click(screen.getByTestId("sign"));
  await screen.findByTestId("recall-mailing");
  await expect.poll(() => requestsOf(transport, "parcels-recall-mailing")).toMatchObject([{ id: "1" }]);
  expect(requestsOf(transport, "recall-paper")).toMatchObject([{ id: "1", paper: "letters" }]);
  expect(screen.getAllByTestId("recall-progress")).toHaveLength(2);
  expect(location.hash).toBe("#/recall/1");
});

it("signs a recall without a case under rule set 1, and offers no letters", async () => {
  const prepared = { ...replies["recall-review"](), id: null };
  const sign = () => ({ records: [] }) as never;
  renderPage(READY_SESSION, FORM_URL, { ...replies, "recall-review": () => prepared, sign });
  await userEvent.click(await screen.findByRole("radio", { name: "Fire or overheating" }));
  await userEvent.click(screen.getByTestId("review"));
  expect(await screen.findByTestId("recall-summary")).toHaveTextContent("inform the holders yourself");
  expect(screen.queryByRole("checkbox", { name: /letters/i })).toBeNull();
  await userEvent.click(screen.getByTestId("sign"));
  await expect.poll(() => location.hash).toBe("#/goods/recalls");
});

it("passes a notice on with our contact instead of the supplier's", async () => {
  const heading = { id: "n", number: "RC-1", since: "2026-11-03T08:00:00.000Z", customers: 0, acknowledged: 0 };
  const supplier = { name: { en: "Cixi" }, status: "open" } as const;
  const summary = { ...heading, status: "received", supplier, terms: { ...terms, contact: "cixi.example" } } as const;
  const page: RecallPage = { summary, scope: { subjects: [LOT] }, holdings, closing: null };
  const transport = renderPage(READY_SESSION, "#/recall/n", { ...replies, "recall-case": () => page });
  await userEvent.click(await screen.findByTestId("recall-pass-on"));
  await screen.findByTestId("recall-summary");
  expect(requestsOf(transport, "recall-review")).toMatchObject([{ notice: "n", terms }]);
});

it("offers to update published passports that lack the recall", async () => {
  const heading = { id: "1", number: "RC-1", since: "2026-11-03T08:00:00.000Z", customers: 1, acknowledged: 0 };
  const summary = { ...heading, status: "open", supplier: null, terms } as const;
  const page: RecallPage = { summary, scope: { subjects: [LOT] }, holdings, closing: null };
  const entry = { code: "passport-recall", row: lotRow(0), values: { count: "1" }, names: {} };
  const transport = renderPage(READY_SESSION, "#/recall/1", {
    "recall-case": () => page,
    "parcels-recall": () => ({ orders: 0 }) as never,
    home: () => ({ now: [entry], waiting: [], watch: [] }) as never,
    passport: () => ({ base_url: "https://example.org", folder: "/site" }) as never,
    "passport-publish": () => ({}) as never,
  });
  await userEvent.click(await screen.findByTestId("recall-update-site"));
  await userEvent.click(await screen.findByTestId("passport-publish"));
  await expect.poll(() => requestsOf(transport, "passport-publish")).toMatchObject([{ subject: LOT, outdated: true }]);
});

it("suggests closing a recall that all have finished, and shows returns in our stock", async () => {
  const summary = { id: "1", number: "RC-1", since: "2026-11-03T08:00:00.000Z", status: "open", terms };
  const amounts = [{ ...holdings.own.amounts[0], taken_back: pieces(15) }];
  const own = { ...holdings.own, amounts, lines: [{ goods: lot.goods, stage: "returned", quantity: pieces(15) }] };
  const customers = [{ ...holding("c", "Hansa"), answer: "done" }];
  renderPage(READY_SESSION, "#/recall/1", {
    "recall-case": () => ({ summary, scope: {}, holdings: { ...holdings, own, customers } }),
  });
  expect((await screen.findAllByTestId("recall-holder"))[1]).toHaveTextContent(/Plus returns of 15 pcs.*320 pcs/);
  expect(screen.getByTestId("recall-close")).toBeVisible();
  expect(screen.getByTestId("recall-letters")).toHaveAttribute("data-variant", "default");
});

it("shows a recall once on a lot that it names and that inherits it", async () => {
  const recall = { ...terms, record: "a".repeat(64), since: "2026-11-03T08:00:00.000Z" };
  const detail = lotDetail(LOT);
  const inherited_recalls = [
    [lotRow(1).subject, { ...recall, record: "b".repeat(64) }],
    [lotRow(2).subject, { ...recall, reason: { en: "It leaks" } }],
  ];
  const open = () => ({ ...detail, view: { ...detail.view, recalls: [recall] }, inherited_recalls }) as never;
  renderPage(READY_SESSION, subjectUrl(LOT), { open });
  const banners = await screen.findAllByTestId("recall-banner");
  expect(banners).toHaveLength(2);
  expect(banners[0]).toHaveTextContent(/It burns.*L-1/);
});

it("asks about a lot that may be the same, and includes it with one click", async () => {
  const other = lotRow(1).subject;
  const gaps = [{ code: "possibly-same-lot", subject: other, number: "K-77/2" } as const];
  const transport = renderPage(READY_SESSION, FORM_URL, {
    ...replies,
    "recall-preview": () => ({ ...holdings, gaps }),
  });
  await userEvent.click(await screen.findByRole("button", { name: "Include lot K-77/2" }));
  await userEvent.click(screen.getByRole("radio", { name: "Fire or overheating" }));
  await userEvent.click(screen.getByTestId("review"));
  await screen.findByTestId("recall-summary");
  expect(requestsOf(transport, "recall-review")).toMatchObject([{ scope: { subjects: [LOT, other] } }]);
});

it("asks once about all lots whose production is unknown, also if nothing else is found", async () => {
  const others = [lotRow(1).subject, lotRow(2).subject];
  const gaps = others.map((subject, index) => ({ code: "making-unknown", subject, number: `OLD-${index}` }) as const);
  const transport = renderPage(READY_SESSION, FORM_URL, {
    ...replies,
    "recall-preview": () => ({ ...holdings, lots: [], gaps }),
  });
  const question = await screen.findByTestId("recall-making-unknown");
  expect(question).toHaveTextContent(/2 lots are left out.*OLD-0, OLD-1/);
  expect(screen.queryByTestId("recall-nothing")).toBeNull();
  await userEvent.click(screen.getByRole("button", { name: "Include all these lots" }));
  await userEvent.click(screen.getByRole("radio", { name: "Fire or overheating" }));
  await userEvent.click(screen.getByTestId("review"));
  await screen.findByTestId("recall-summary");
  expect(requestsOf(transport, "recall-review")).toMatchObject([{ scope: { subjects: [LOT, ...others] } }]);
});

it("reviews the inclusion of a lot in a recall that has begun", async () => {
  const summary = { id: "1", number: "RC-1", since: "2026-11-03T08:00:00.000Z", status: "open", terms };
  const gaps = [{ code: "not-marked", subject: LOT, number: "K-77" }];
  const page = { summary, scope: { subjects: [LOT] }, holdings: { ...holdings, gaps }, closing: null } as RecallPage;
  const more = { "recall-case": () => page, "recall-extend": replies["recall-review"] };
  const transport = renderPage(READY_SESSION, "#/recall/1", { ...replies, ...more });
  await userEvent.click(await screen.findByTestId("recall-include"));
  await screen.findByTestId("recall-summary");
  expect(requestsOf(transport, "recall-extend")).toMatchObject([{ id: "1", subjects: [LOT] }]);
});

it("asks before it releases the goods of a supplier's notice", async () => {
  const supplier = { name: { en: "Ningbo Lamps" }, status: "open" };
  const summary = { id: "1", number: "RC-1", since: "2026-11-03T08:00:00.000Z", status: "received", terms, supplier };
  const ours = { ...holdings, lots: holdings.lots.map((lot) => ({ ...lot, own: true })) };
  const page = { summary, scope: { subjects: [LOT] }, holdings: ours, closing: null } as RecallPage;
  const more = { "recall-case": () => page, "recall-release": () => ({}) as SignResult };
  const transport = renderPage(READY_SESSION, "#/recall/1", { ...replies, ...more });
  await userEvent.click(await screen.findByTestId("recall-release"));
  expect(requestsOf(transport, "recall-release")).toEqual([]);
  await userEvent.click(await screen.findByTestId("recall-release-confirm"));
  expect(requestsOf(transport, "recall-release")).toMatchObject([{ notice: "1", released: true }]);
});

it("answers that a lot is not the same, and takes such an answer back", async () => {
  const summary = { id: "1", number: "RC-1", since: "2026-11-03T08:00:00.000Z", status: "open", terms };
  const gap = { code: "possibly-same-lot", subject: LOT, number: "j-14" };
  const other = lotRow(1).subject;
  const asking = { ...holdings, gaps: [gap], excluded: [{ ...gap, subject: other }] };
  const page = { summary, scope: { subjects: [LOT] }, holdings: asking, closing: null } as RecallPage;
  const more = { "recall-case": () => page, "recall-exclude": () => ({}) as SignResult };
  const transport = renderPage(READY_SESSION, "#/recall/1", { ...replies, ...more });
  await userEvent.click(await screen.findByTestId("recall-exclude"));
  await userEvent.click(await screen.findByTestId("recall-exclude-confirm"));
  await userEvent.click(await screen.findByRole("button", { name: "Block again" }));
  expect(requestsOf(transport, "recall-exclude")).toMatchObject([
    { id: "1", lots: [LOT], excluded: true },
    { id: "1", lots: [other], excluded: false },
  ]);
});

it("says without unfolding that a customer's goods are only packed", async () => {
  const lines = [
    { goods: lot.goods, stage: "packed", quantity: pieces(320), shipment: { subject: LOT, number: "S-2" } },
  ];
  const customers = [{ ...holding("c", "Hansa"), lines }];
  renderPage(READY_SESSION, FORM_URL, { ...replies, "recall-preview": () => ({ ...holdings, customers }) as never });
  expect(await screen.findByText(/no departure recorded: S-2/)).toBeVisible();
});

it("says which of our affected goods have gone back to the supplier", async () => {
  const summary = { id: "1", number: "RC-1", since: "2026-11-03T08:00:00.000Z", status: "open", terms };
  const amounts = [{ ...holdings.own.amounts[0], affected: pieces(38), recovered: pieces(5) }];
  const lines = [2, 3].map((count) => ({
    goods: { lot: `lot${count}`, product: "p" },
    stage: "stock",
    quantity: pieces(count === 2 ? 33 : 0),
    returned: pieces(count),
  }));
  const own = { ...holdings.own, amounts, lines };
  renderPage(READY_SESSION, "#/recall/1", {
    "recall-case": () => ({ summary, scope: {}, holdings: { ...holdings, own } }),
  });
  expect((await screen.findAllByTestId("recall-holder"))[1]).toHaveTextContent(/Includes 5 pcs sent back.*38 pcs/);
});
