// Tests the credit pages: the own credit file, inquiries, invoice financing, guarantees and the deposit calculator.

import { fireEvent, screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import type {
  Call,
  CreditPage,
  CreditPart,
  CreditRole,
  DepositModelPage,
  Detail,
  FinanceView,
  JsonValue,
  TimelineEntry,
  View,
} from "../../../api/generated";
import { ENTRY, lotDetail, lotRow, ME, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";

const BANK = "did:key:z6MkbankBankBankBankBankBankBankBankBankBankBankBa";
const OTHER_PARTY = "did:key:z6MkotherOtherOtherOtherOtherOtherOtherOtherOther";
const RECORD = "cd".repeat(32);
const freshSession = { ...READY_SESSION, time: new Date().toISOString() };
const NEXT_MONTH = new Date(Date.now() + 86_400_000 * 30).toISOString();
const subjectUrl = (subject: string) => `#/subject/${encodeURIComponent(subject)}`;
const formUrl = (kind: string, about: string) => `#/form/${kind}?about=${encodeURIComponent(about)}`;

function creditRole(side: "seller" | "buyer", parts: CreditPart[]): CreditRole {
  const score = parts.reduce((sum, part) => sum + part.points, 0);
  return {
    score: { score, model: "score-2", as_of: 7, side, faults: 0, parts },
    facts: {
      orders: 12,
      open: 2,
      settled: 9,
      in_time: 9_000,
      late: 1,
      made_good: 0,
      held: 0,
      disputed: 1,
      partners: 3,
    },
  };
}

const scorePart = (points: number, en: string, records: string[] = []): CreditPart => ({
  points,
  reason: { en },
  records,
});
const BASE_SCORE = scorePart(200, "Where every firm begins");
const CREDIT_PAGE: CreditPage = {
  report: {
    party: ME,
    height: 7,
    time: ENTRY.claimed,
    merchant: creditRole("seller", [
      BASE_SCORE,
      scorePart(300, "Delivered in time: 9", [RECORD]),
      scorePart(-40, "Late: 1", [RECORD]),
    ]),
    buyer: creditRole("buyer", [BASE_SCORE]),
    overall: "seller",
  },
  missing: 0,
  answer: null,
};

/** Builds the detail of a credit subject. */
function creditDetail(subject: string, view: View, more: Partial<TimelineEntry> = {}): Detail {
  const partyRow = (party: string, en: string) => ({
    ...lotRow(0),
    subject: `party:${party}:self`,
    type: "party",
    name: { en },
  });
  return {
    ...lotDetail(subject),
    row: { ...lotRow(0), subject, type: view.type, number: "7", name: { en: "Rheinbett" }, recalled: false },
    view,
    names: {
      [ME]: partyRow(ME, "Jilin Textiles"),
      [OTHER_PARTY]: partyRow(OTHER_PARTY, "Rheinbett"),
      [BANK]: partyRow(BANK, "Silk Bank"),
    },
    timeline: [{ ...ENTRY, ...more }],
    actions: [],
  };
}

const INQUIRY = `inquiry:${OTHER_PARTY}:7`;
const inquiryView = (by: string, about: string, report: string | null): View => ({
  type: "inquiry",
  subject: INQUIRY,
  number: "7",
  by,
  about,
  purpose: "trade",
  stage: report ? "consented" : "asked",
  asked: ENTRY.claimed,
  until: NEXT_MONTH,
  over: false,
  answered: report ? ENTRY.claimed : null,
  report,
  as_of: report ? ENTRY.height : null,
});

/** Opens the review and returns the body of its record. */
async function reviewedBody(transport: ReturnType<typeof renderPage>): Promise<JsonValue> {
  await userEvent.setup().click(await screen.findByTestId("review"));
  await waitFor(() => expect(requestsOf(transport, "review")).toHaveLength(1));
  return requestsOf(transport, "review")[0]?.payloads[0]?.body as unknown as JsonValue;
}

describe("own credit file", () => {
  const file: View = {
    type: "credit",
    subject: `credit:${ME}:self`,
    party: ME,
    settled: 9,
    since: ENTRY.claimed,
    inquiries: [inquiryView(BANK, ME, null)].flatMap((view) => (view.type === "inquiry" ? [view] : [])),
  };

  it("rewords an earlier report: not rated, why, and a default beside it", async () => {
    const role = creditRole("buyer", [BASE_SCORE]);
    const stored = { ...role, score: { ...role.score, model: "score-1" } };
    const report = { ...CREDIT_PAGE.report, merchant: stored, buyer: stored };
    const summary = {
      unrated: "no-operator-trade",
      defaults: 1,
      overdue_invoices: 0,
      overdue_awards: 0,
      open_awards: 0,
    } as const;
    renderPage(freshSession, "#/credit", {
      credit: () => ({ ...CREDIT_PAGE, report }),
      "credit-reworded": () => ({ ...report, buyer: { ...stored, score: { ...stored.score, summary } } }),
      open: () => creditDetail(file.subject, file),
    });
    const buyer = await screen.findByTestId("score-buyer");
    expect(buyer).toHaveTextContent(/Not ratedLoan defaults: 1.*independent network operator/);
    expect(buyer).not.toHaveTextContent("of 1,000");
    expect(screen.getByTestId("advice")).toHaveTextContent("vouch for your partners");
    expect(screen.getByTestId("advice")).not.toHaveTextContent("Trade with more");
  });

  it("shows the operators, overdue orders, contests and counted partners of the third model", async () => {
    const { score, facts } = CREDIT_PAGE.report.merchant;
    const counted = { ...facts, orders: 4, partners: 1 };
    const none = { unrated: null, defaults: 0, overdue_invoices: 0, overdue_awards: 0, open_awards: 0 };
    const role = (more: object) => ({ facts, score: { ...score, model: "score-3", summary: { ...none, ...more } } });
    const merchant = role({ overdue_orders: 2, contested: 1, operators: 1, counted });
    const buyer = role({ overdue_orders: 0, contested: 0, operators: 3, counted: facts });
    renderPage(freshSession, "#/credit", {
      credit: () => ({ ...CREDIT_PAGE, report: { ...CREDIT_PAGE.report, merchant, buyer } }),
      open: () => creditDetail(file.subject, file),
    });
    const seller = await screen.findByTestId("score-merchant");
    expect(seller).toHaveTextContent(/Overdue orders: 2In dispute.*: 1Different operators behind this score: 1/);
    expect(seller).toHaveTextContent(/partners that count.*Orders4.*all partners:Orders12.*whole ordered quantity/);
    expect(screen.getByTestId("score-buyer")).not.toHaveTextContent(/Overdue|contested|partners that count/);
    expect(screen.getByTestId("advice")).toHaveTextContent(/vouch for your partners.*in full.*Accept the invoices/);
  });

  it("shows both scores, their reasons, inquiries and dispute links", async () => {
    const user = userEvent.setup();
    const order = { ...lotRow(0), type: "order", subject: `order:${ME}:1` };
    const payload = { kind: "marketplace.accepted.1", body: {} } as unknown as TimelineEntry["payload"];
    renderPage(freshSession, "#/credit", {
      credit: () => CREDIT_PAGE,
      open: () => creditDetail(file.subject, file),
      record: () => ({ entry: { ...ENTRY, payload }, text: "{}", subjects: [order], proof: [], documents: [] }),
    });
    const seller = within(await screen.findByTestId("score-merchant"));
    expect(seller.getByText("460")).toBeVisible();
    expect(within(screen.getByTestId("score-buyer")).getByText("200")).toBeVisible();
    expect(screen.getByTestId("score-scale")).toHaveTextContent(/starts at 200.*428 with two/);
    expect(seller.queryByTestId("dispute")).toBeNull();
    await user.click(seller.getByRole("button", { name: /Late: 1/ }));
    expect(await seller.findByTestId("dispute")).toHaveAttribute("href", subjectUrl(order.subject));
    expect(await screen.findByTestId("asked")).toHaveTextContent(/Silk Bank.*Before an order or a contract/);
    expect(screen.getByTestId("advice")).toHaveTextContent(
      "Deliver the 2 open orders. On-time delivery counts in your favour.",
    );
    expect(screen.queryByTestId("missing")).toBeNull();
    expect(await axeViolations()).toEqual([]);
  });

  it("shows the newest 30 records of a long history first", async () => {
    const many = Array.from({ length: 33 }, (_, n) => ({ ...ENTRY, id: `${n}`.padStart(64, "0"), party: `${n}` }));
    renderPage(freshSession, subjectUrl(file.subject), {
      open: () => ({ ...creditDetail(file.subject, file), timeline: many }),
    });
    const shown = () => screen.getByTestId("timeline").children.length;
    const older = await screen.findByRole("button", { name: "3 more records" });
    expect(shown()).toBe(30);
    await userEvent.setup().click(older);
    expect(shown()).toBe(33);
  });

  it("reports missing files and renders before the first trade", async () => {
    const none = () => {
      throw { code: "unknown-subject", field: null, values: {}, retry: false };
    };
    renderPage(freshSession, "#/credit", { credit: () => ({ ...CREDIT_PAGE, missing: 3 }), open: none });
    expect(await screen.findByTestId("missing")).toHaveTextContent(
      "3 credit files of other companies are not on this computer",
    );
    expect(await screen.findByText("None in the last five years.")).toBeVisible();
  });

  it.each([
    ["Silk Bank", "Silk Bank"],
    ["Rheinbett", OTHER_PARTY],
  ])("makes a proof for %s, by its key if it is a member", async (typed, verifier) => {
    const user = userEvent.setup();
    const own = READY_SESSION.party_view;
    const transport = renderPage(freshSession, "#/credit", {
      credit: () => CREDIT_PAGE,
      open: () => Promise.reject({ code: "unknown-subject", field: null, values: {}, retry: false }),
      parties: () => [{ ...own, party: OTHER_PARTY, profile: { ...own?.profile, name: { en: "Rheinbett" } } }],
      "credit-prove": () => Promise.reject({ code: "proof.below", field: "at_least", values: { score: "460" } }),
    });
    await user.click(await screen.findByTestId("prove-score"));
    expect(await screen.findByText(/A member can also ask you/)).toBeVisible();
    await user.type(await screen.findByTestId("proof-verifier"), typed);
    await user.type(screen.getByTestId("proof-at-least"), "600");
    await user.click(screen.getByTestId("proof-save"));
    expect(await screen.findByText(/The score is 460/)).toBeVisible();
    expect(requestsOf(transport, "credit-prove")).toMatchObject([{ terms: { at_least: 600, verifier } }]);
  });
});

describe("credit inquiry", () => {
  const own = {
    credit: () => CREDIT_PAGE,
    open: () => creditDetail(INQUIRY, inquiryView(OTHER_PARTY, ME, null), { height: 41 }),
  };

  it("is answered with the report as of the inquiry's block", async () => {
    const user = userEvent.setup();
    const transport = renderPage(freshSession, formUrl("credit.answered", INQUIRY), own);
    await user.click(await screen.findByRole("radio", { name: "Send our credit report" }));
    expect(await screen.findByTestId("credit-report")).toHaveTextContent("Delivered in time: 9");
    expect(requestsOf(transport, "credit").at(-1)?.about).toBe(INQUIRY);
    expect(await axeViolations()).toEqual([]);
    expect(await reviewedBody(transport)).toEqual({ inquiry: INQUIRY, consent: true, as_of: 41 });
  });

  it("can grant the current score in the same step, but not with a refusal", async () => {
    const user = userEvent.setup();
    const transport = renderPage(freshSession, formUrl("credit.answered", INQUIRY), own);
    const option = await screen.findByRole("checkbox", { name: "Also share our current credit score" });
    await user.click(option);
    await user.click(await screen.findByRole("radio", { name: "Refuse" }));
    expect(option).not.toBeChecked();
    await user.click(option);
    expect(await reviewedBody(transport)).toEqual({ inquiry: INQUIRY, consent: true, as_of: 41 });
    const body = { subject: `credit:${ME}:self`, reader: OTHER_PARTY, until: expect.stringMatching(/:59\.999Z$/) };
    expect(requestsOf(transport, "review")[0]?.payloads.slice(1)).toEqual([{ kind: "grants.given.1", body }]);
  });

  it("can be refused without sending a report", async () => {
    const user = userEvent.setup();
    const transport = renderPage(freshSession, formUrl("credit.answered", INQUIRY), own);
    await user.click(await screen.findByRole("radio", { name: "Refuse" }));
    expect(screen.queryByTestId("credit-report")).toBeNull();
    expect(await reviewedBody(transport)).toEqual({ inquiry: INQUIRY, consent: false });
  });

  it.each([
    ["same", "The report matches our own records."],
    ["differs", "The report does not match our own records."],
    ["other-block", "differs from that of your inquiry"],
    ["unsure", "It cannot be checked yet"],
  ] as const)("shows whether the report matches the records: %s", async (answer, text) => {
    const view = inquiryView(ME, OTHER_PARTY, RECORD);
    renderPage(freshSession, subjectUrl(INQUIRY), {
      credit: () => ({ ...CREDIT_PAGE, answer }),
      open: () => creditDetail(INQUIRY, view, { id: RECORD, private: { report: CREDIT_PAGE.report } }),
    });
    expect(await screen.findByTestId(`report-${answer}`)).toHaveTextContent(text);
    expect(screen.getAllByTestId("credit-report").length).toBeGreaterThan(0);
  });

  it("shows that the report has not arrived yet", async () => {
    renderPage(freshSession, subjectUrl(INQUIRY), {
      open: () => creditDetail(INQUIRY, inquiryView(ME, OTHER_PARTY, RECORD), { id: RECORD }),
    });
    expect(await screen.findByTestId("report")).toHaveTextContent("has not arrived");
  });
});

const FINANCE = `finance:${ME}:7`;
const INVOICE = `invoice:${ME}:R1`;
const financeView: View = {
  type: "finance",
  subject: FINANCE,
  number: "7",
  seller: ME,
  invoice: INVOICE,
  payer: { party: OTHER_PARTY },
  due: NEXT_MONTH,
  received: true,
  paid: false,
  stage: "asked",
  obstacle: null,
  lenders: [BANK],
  declined: [],
  offers: [{ record: RECORD, lender: BANK, advance: 8_000, fee: 150, until: NEXT_MONTH, over: false }],
  arrears: 0,
};

describe("invoice financing", () => {
  const payload = { kind: "credit.finance-asked.1", body: {} } as unknown as TimelineEntry["payload"];
  const amount = { amount: 4_500_000, currency: "EUR" };

  it("shows the invoice's status and each offer's amounts", async () => {
    const lender = { id: { party: BANK }, name: { en: "Silk Bank" } };
    const transport = renderPage(freshSession, subjectUrl(FINANCE), {
      open: () => creditDetail(FINANCE, financeView, { payload, private: { amount } }),
      "finance-checks": () => ({
        checks: [{ finding: "received", passed: false, by: { en: "Rhine" }, at: NEXT_MONTH }],
        unshared: [{ type: "shipment", number: "S-2", lender, can_grant: true }],
      }),
      "finance-share-review": () => ({ review: "r", records: [], fingerprint: "", problems: [] }),
    });
    expect(await screen.findByTestId(`offer-${BANK}`)).toHaveTextContent(
      /80% \(EUR.36,000\.00\).*1\.5% \(EUR.675\.00\)/,
    );
    expect(await screen.findByTestId("received-false")).toHaveTextContent(
      /Rhine signed.*but there is, or may be, a problem/,
    );
    expect(screen.getByTestId("not-shared")).toHaveTextContent("Not shared with Silk Bank: Shipment S-2");
    expect(await axeViolations()).toEqual([]);
    await userEvent.click(screen.getByTestId("share-goods"));
    expect(await within(await screen.findByRole("dialog")).findByTestId("sign")).toBeInTheDocument();
    expect(requestsOf(transport, "finance-share-review")[0]?.finance).toBe(FINANCE);
  });

  it("shares the shipments with a request unless that is cleared", async () => {
    const request = { number: "7", invoice: INVOICE, lenders: [BANK] };
    const url = `#/form/credit.finance-asked?said=${encodeURIComponent(JSON.stringify(request))}`;
    const transport = renderPage({ ...freshSession, shared: true }, url, {
      grants: () => ({ available: true, given: [], received: [] }),
      "finance-request-review": () => {
        throw { code: "grants.full", values: { most: "500" } };
      },
    });
    expect(await screen.findByTestId("field-share_goods")).toBeChecked();
    await userEvent.click(screen.getByTestId("review"));
    await waitFor(() => expect(requestsOf(transport, "finance-request-review")[0]?.request).toEqual(request));
    await userEvent.click(screen.getByTestId("field-share_goods"));
    expect(await reviewedBody(transport)).toEqual(request);
  });

  const financing = (more: Partial<FinanceView>, kinds: string[] = []): Detail => ({
    ...creditDetail(FINANCE, { ...financeView, ...more } as View, { payload, private: { amount } }),
    actions: kinds.map((kind) => ({ kind, refused: null })),
  });
  const ownOffer = { record: RECORD, lender: ME, advance: 8_000, fee: 150, until: NEXT_MONTH, over: false };
  const offered = { seller: BANK, lenders: [ME], offers: [ownOffer] };

  it("shows a lender that it has offered, and lets it change the offer in money", async () => {
    const user = userEvent.setup();
    const problem = { code: "shared.share", field: "advance", values: { least: "1", most: "10000" }, retry: false };
    renderPage(freshSession, subjectUrl(FINANCE), {
      open: () => financing(offered, ["credit.finance-offered", "credit.finance-declined"]),
      check: (request: Call) => ({ problems: JSON.stringify(request).includes('"advance":12000') ? [problem] : [] }),
    });
    expect(await screen.findByTestId("state-offered")).toHaveTextContent("Offer made");
    expect(screen.getByTestId("action-credit.finance-declined")).toHaveAttribute("data-variant", "default");
    await user.click(screen.getByRole("button", { name: "Change the offer" }));
    const amounts = await screen.findByTestId("finance-amount");
    expect(amounts).toHaveTextContent(/45,000\.00Advance.*36,000\.00Fee.*675\.00$/);
    fireEvent.change(screen.getByTestId("field-advance"), { target: { value: "120" } });
    expect(await screen.findByText("Enter a percentage from 0.01% to 100%.")).toBeVisible();
    expect(amounts).not.toHaveTextContent("Advance");
  });

  it("shows the borrower's record on the form of an offer", async () => {
    const firm = { id: { partner: "partner:x:1" }, name: { en: "Rhine" } };
    const payments = { on_time: 3, late: 0, overdue: 0, worst_days: 0 };
    renderPage(freshSession, formUrl("credit.finance-offered", FINANCE), {
      open: () => financing(offered, ["credit.finance-offered"]),
      "lending-assessment": () => ({ firms: [{ firm, payments, exposures: [] }], asked: null, alerts: [] }),
    });
    expect(await screen.findByTestId("assessment")).toHaveTextContent("Rhine");
    expect(screen.getByTestId("field-advance")).toBeVisible();
  });

  it("shows the advance on the form that records its payout", async () => {
    const open = () => financing({ ...offered, stage: "pledged" });
    renderPage(freshSession, formUrl("credit.finance-drawn", FINANCE), { open });
    expect(await screen.findByTestId("finance-amount")).toHaveTextContent(/AdvanceEUR.36,000\.00/);
  });

  it.each([
    [900_000, 90_000, /Received from the buyerEUR.9,000\.00Advance.*Balance to sellerEUR.900\.00$/],
    [700_000, -110_000, /Owed to the lenderEUR.1,100\.00$/],
    [null, null, /Received from the buyerAmount unknown.*BalanceAmount unknown$/],
  ])("shows the core's balance after %s was received", async (received, to_seller, text) => {
    const replies = {
      open: () => financing({ ...offered, stage: "drawn" }, ["credit.finance-repaid"]),
      "finance-balance": () => ({ currency: "EUR", advance: 800_000, fee: 10_000, received, repaid: 0, to_seller }),
    };
    renderPage(freshSession, subjectUrl(FINANCE), replies);
    expect(await screen.findByTestId("finance-balance")).toHaveTextContent(text);
    await userEvent.click(screen.getByTestId("action-credit.finance-repaid"));
    await screen.findByTestId("review");
    expect(await screen.findByTestId("finance-balance")).toHaveTextContent(text);
  });

  it("lets a lender, who does not read the invoice's sheet, state what it has received", async () => {
    const sides = { seller: BANK, buyer: { party: OTHER_PARTY }, lender: ME };
    const view = { type: "invoice", subject: INVOICE, pledged: FINANCE, payments: [], ...sides } as unknown as View;
    const transport = renderPage(freshSession, formUrl("marketplace.payment-confirmed", INVOICE), {
      open: (request: Call) =>
        "subject" in request && request.subject === FINANCE ? financing({}) : creditDetail(INVOICE, view),
      billing: () => ({ invoices: [] }),
    });
    await userEvent.type(await screen.findByTestId("field-amount"), "9000");
    await userEvent.click(screen.getByTestId("field-whole"));
    await userEvent.keyboard("{ArrowDown}{Enter}");
    await reviewedBody(transport);
    expect(requestsOf(transport, "review")[0]?.private).toEqual([{ amount: { amount: 900_000, currency: "EUR" } }]);
  });

  it("says why an action is blocked, and leaves out one that is done", async () => {
    const actions = [
      { kind: "credit.finance-asked", refused: "credit.invoice-over" },
      { kind: "marketplace.invoice-answered", refused: "marketplace.owed" },
    ];
    renderPage(freshSession, subjectUrl(FINANCE), { open: () => ({ ...financing({}), actions }) });
    await userEvent.click(await screen.findByTestId("action-more"));
    const blocked = await screen.findByRole("group", { name: "Not available now" });
    expect(blocked).toHaveTextContent(/Request financingThis invoice is due, or has had a payment/);
    expect(within(blocked).getAllByRole("menuitem")).toHaveLength(1);
  });

  it("shows the seller why a lender has declined", async () => {
    const declined = { kind: "credit.finance-declined.1", body: { finance: FINANCE } } as const;
    const entry = { ...ENTRY, payload: declined, party_name: { en: "Silk Bank" }, private: { note: "Over limit" } };
    const open = () => ({ ...financing({ offers: [], declined: [BANK] }), timeline: [entry] });
    renderPage(freshSession, subjectUrl(FINANCE), { open });
    expect(await screen.findByTestId("decline-reason")).toHaveTextContent("Silk Bank has declinedOver limit");
  });

  it("offers only invoices that can be financed, with their amounts after the deposit", async () => {
    const user = userEvent.setup();
    const rowOf = (number: string) => ({ ...lotRow(0), type: "invoice", subject: `invoice:${ME}:${number}`, number });
    const rows = ["R0", "R1"].map(rowOf);
    const facts = { amount: { ...amount, amount: 6_000_000 }, balance: amount };
    const transport = renderPage(freshSession, "#/form/credit.finance-asked", {
      list: () => ({ rows, trade: [facts, facts], total: 2, chips: {} }),
      open: (request: Call) => {
        const isFree = "subject" in request && request.subject === INVOICE;
        const actions = [{ kind: "credit.finance-asked", refused: isFree ? null : "credit.invoice-pledged" }];
        return { ...lotDetail(INVOICE), row: rows[Number(isFree)], actions };
      },
    });
    await user.click(await screen.findByTestId("field-invoice"));
    const option = await screen.findByText(/^R1 .*EUR.45,000\.00/);
    expect(screen.queryByText(/^R0 /)).toBeNull();
    await user.click(option);
    expect(screen.getByTestId<HTMLInputElement>("field-invoice").value).toMatch(/^R1 .*45,000/);
    expect(screen.getByTestId<HTMLInputElement>("field-number").value).toMatch(/^FIN-\d{6}-\d{6}$/);
    expect(requestsOf(transport, "list")[0]).toMatchObject({ table: "invoices", by: ME, chip: "owed" });
  });

  it("accepts the only offer, preselected, together with the invoice", async () => {
    const transport = renderPage(freshSession, formUrl("credit.finance-accepted", FINANCE), {
      open: () => creditDetail(FINANCE, financeView, { payload }),
    });
    expect(await screen.findByRole("radio", { name: /Silk Bank/ })).toBeChecked();
    const body = { finance: FINANCE, invoice: INVOICE, offer: RECORD, lender: BANK };
    expect(await reviewedBody(transport)).toEqual(body);
  });
});

describe("guarantee", () => {
  const GUARANTEE = `guarantee:${BANK}:7`;
  const CONTRACT = `contract:${ME}:V1`;
  const view: View = {
    type: "guarantee",
    subject: GUARANTEE,
    number: "7",
    guarantor: BANK,
    debtor: OTHER_PARTY,
    creditor: ME,
    contract: CONTRACT,
    stage: "standing",
    until: NEXT_MONTH,
    over: false,
    cap: 1_000,
    left: 700,
    calls: [{ record: RECORD, clause: 0, share: 300, upto: 300, open: 300 }],
  };
  const partlyDue = { stage: "disputed", share: 1_200, due_before: 900 };
  const clause = { title: { en: "Late" }, debtor: OTHER_PARTY, met: 100, claim: partlyDue };
  const contract = { type: "contract", clauses: [clause] } as unknown as View;
  const open = (request: Call) =>
    request.call === "open" && request.subject === CONTRACT
      ? creditDetail(CONTRACT, contract)
      : creditDetail(GUARANTEE, view);

  it("shows a call in money, and proposes to confirm what the guarantor has reported", async () => {
    const euros = (amount: number) => ({ amount, currency: "EUR" });
    const claim = { share: 300, open: euros(30_000), reported: euros(12_345), confirmed: null, step: "received" };
    const calls = [{ clause: 0, value: euros(1_000_000), claim, is_closed: false, recourse: null }];
    const guarantee = () => ({ own_value: null, calls });
    const transport = renderPage(freshSession, subjectUrl(GUARANTEE), { open, guarantee });
    expect(await screen.findByTestId("calls")).toHaveTextContent(/300\.00Payable.*Reported by Silk Bank.*123\.45/);
    expect(screen.getByTestId("cap")).toHaveTextContent(/Limit 10%.*Called 3% \(EUR.300\.00\)Remaining 7%/);
    await userEvent.click(screen.getByTestId("guarantee-received"));
    await userEvent.click(await screen.findByTestId("review"));
    const input = { guarantee: GUARANTEE, clause: 0, step: "received", amount: euros(12_345) };
    await waitFor(() => expect(requestsOf(transport, "guarantee-payment-review")[0]?.input).toMatchObject(input));
  });

  it("calls the outstanding amount within the cap", async () => {
    const transport = renderPage(freshSession, formUrl("credit.guarantee-called", GUARANTEE), { open });
    // 9% is due and 3% was already called, which leaves 6%, within the remaining cap of 7%. 1% is met.
    await screen.findByRole("radio", { name: /1\. Late/, checked: true });
    expect(await reviewedBody(transport)).toEqual({ guarantee: GUARANTEE, clause: 0, met: 100, share: 600 });
  });
});

describe("deposit calculator", () => {
  const curve = [0, 1, 2].map((n) => ({ at: 100_000 + n * 450_000, deposit: 3_000 - n * 1_000 }));
  const promise = (request: Call): DepositModelPage => {
    const trade = request.call === "promise" ? request.trade : null;
    const deposit = (trade?.discount ?? 0) > 500_000 ? 2_223 : 0;
    const proposal = {
      keeps: deposit === 0,
      threshold: 280_000,
      deposit,
      at_risk: 300_000,
      explanation: { en: "Because." },
    };
    return { proposal, curve, note: { en: "Note on the original research paper" } };
  };

  it("recalculates the deposit when an input changes", async () => {
    const transport = renderPage(freshSession, "#/credit/promise", { promise });
    expect(await screen.findByTestId("promise-outcome")).toHaveTextContent(
      /No deposit is needed.*gains .{4}25,000\.00 at once.*worth .{4}15,000\.00/,
    );
    expect(screen.getByText(/Because\..*28%/)).not.toBeVisible();
    fireEvent.change(screen.getByTestId("slider-discount"), { target: { value: "100" } });
    fireEvent.change(screen.getByTestId("field-worth"), { target: { value: "20000" } });
    await waitFor(() =>
      expect(screen.getByTestId("promise-outcome")).toHaveTextContent(
        /Ask for a deposit of .{4}4,600\.00 \(23% of the order\)/,
      ),
    );
    expect(screen.getByTestId("promise-outcome")).toHaveTextContent(
      /\(.{4}10,000\.00 − .{4}6,000\.00\) ÷ 90% ≈ .{4}4,444\.44/,
    );
    expect(screen.getByTestId("promise-chart")).not.toHaveTextContent("50.5");
    expect(screen.getByTestId("promise-derivation")).not.toHaveTextContent("paper");
    const last = requestsOf(transport, "promise").at(-1);
    expect([last?.dragged, last?.trade.discount, last?.trade.cost]).toEqual(["discount", 1_000_000, 8_000]);
    expect(screen.getByRole("slider", { name: /Chance of another order/ })).toHaveAttribute("aria-valuetext", "80%");
    expect(screen.getByRole("img", { name: /A deposit of 23%/ })).toBeVisible();
    expect(await axeViolations()).toEqual([]);
  });
});
