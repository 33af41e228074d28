// Tests flags and endorsements, and the pages of group orders and requests for quotation.

import { fireEvent, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import type { BuyerVoice, Detail, OpinionsPage, TenderOrder, TenderView } from "../../../api/generated";
import { formPageUrl } from "../../../shared/form/open";
import { lotDetail, ME, READY_SESSION } from "../../../test/mock-core";
import { IDENTIFIERS } from "../../../test/record-values";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";
import { OPERATORS } from "../../membership/alliance/fixtures";

const [, SELLER, BUYER] = OPERATORS;
const SESSION = { ...READY_SESSION, shared: true };
const LISTING = `listing:${SELLER}:MUG`;
const ORDER = `order:${ME}:PO-1`;
const TENDER = `tender:${ME}:T-1`;
const TIME = "2099-01-01T12:00:00.000Z";
const pieces = (value: number) => ({ value, scale: 0, unit: "H87" as const });
const subjectUrl = (subject: string) => `#/subject/${encodeURIComponent(subject)}`;

function detailOf(subject: string, status: string, view: object): Detail {
  const lot = lotDetail(subject);
  const row = { ...lot.row, type: subject.split(":")[0], status, quantity: pieces(500), single_sourced: false };
  return { ...lot, row, view: { type: row.type, subject, ...view }, actions: [], timeline: [] } as unknown as Detail;
}

describe("opinions", () => {
  const page = { origin: "CN", materials: [], pictures: [], identifiers: IDENTIFIERS, claims: [] };
  const listing = detailOf(LISTING, "on-offer", {
    ...{ number: "MUG", product: `product:${SELLER}:MUG`, name: { en: "Mug" }, seller: SELLER, unit: "H87" },
    ...{ on_offer: true, net_grams: null, claims: [], identifiers: {}, missing: [], reviews: [] },
    stars: [0, 0, 0, 0, 0],
    page: { ...page, price: { amount: 1_250, currency: "EUR" }, price_per: 100 },
  });
  const voice: BuyerVoice = { party: BUYER, name: { en: "Hansa" }, text: null, time: TIME, status: "dependent" };
  const opinions = ({ about }: { about: string }): OpinionsPage => ({
    current: true,
    own: null,
    order: ORDER,
    tally: {
      about,
      quorum: 3,
      flags: { counted: 2, total: 3, voices: [voice] },
      endorsements: { counted: about === LISTING ? 0 : 3, total: about === LISTING ? 0 : 3, voices: [] },
      reply: { text: { en: "The glaze was changed." }, time: TIME },
    },
  });

  it("show the quorum, why a voice does not count and the reply, and let a buyer join", async () => {
    const transport = renderPage(SESSION, subjectUrl(LISTING), { open: () => listing, opinions });
    const flags = await screen.findByTestId("voices-flag");
    expect(flags).toHaveTextContent("2 of the 3 needed");
    expect(flags).toHaveTextContent(/Hansa.*does not count: no network operator vouches/);
    expect(screen.getByTestId("seller-reply")).toHaveTextContent("The glaze was changed.");
    expect(await screen.findByTestId("joint-endorse")).toHaveTextContent("Seller endorsed by 3 buyers");
    expect(screen.queryByTestId("joint-flag")).toBeNull();
    expect(screen.getByTestId("list-price")).toHaveTextContent("EUR 12.50 / 100 pcs");
    fireEvent.click(screen.getByRole("button", { name: "Join the flag" }));
    fireEvent.change(await screen.findByTestId("field-text"), { target: { value: "It cracks." } });
    fireEvent.click(screen.getByTestId("review"));
    await waitFor(() => expect(requestsOf(transport, "review")).toHaveLength(1));
    const body = { about: LISTING, stance: "flag", order: ORDER, text: { en: "It cracks." } };
    expect(requestsOf(transport, "review")[0]?.payloads[0]?.body).toEqual(body);
  });
});

describe("tenders", () => {
  const delivery = { incoterm: "DAP" as const, place: { name: "Duisburg" }, by: TIME };
  const tender = (seller: string | null, terms: Partial<TenderView["terms"]>) =>
    detailOf(TENDER, seller ? "gathering" : "seeking", {
      ...{ buyer: ME, seller, closed: false, open: true },
      terms: { number: "T-1", delivery, until: TIME, ...terms },
    });

  it("show the totals of a group order and take a pledge in its unit", async () => {
    const transport = renderPage(SESSION, subjectUrl(TENDER), {
      open: () => tender(SELLER, { listing: LISTING, target: pieces(500) }),
      "tender-orders": () => [],
      "pledge-totals": () => ({ tender: TENDER, buyers: 2, quantity: pieces(300), reached: false }),
      "tender-review": () => ({ problems: [{ code: "marketplace.pledge-closed", field: "group", values: {} }] }),
    });
    expect(await screen.findByTestId("pledge-totals")).toHaveTextContent("300 pcs of 500 pcs pledged by 2 buyers");
    fireEvent.click(screen.getByTestId("action-buyers.pledge"));
    fireEvent.change(await screen.findByTestId("field-quantity"), { target: { value: "200" } });
    fireEvent.click(screen.getByTestId("review"));
    expect(await screen.findByTestId("problem")).toHaveTextContent("takes no more pledges");
    expect(requestsOf(transport, "tender-review")[0]?.step).toEqual({ pledge: { quantity: pieces(200) } });
  });

  it("propose the list price and its currency to the seller of a group order", async () => {
    const page = { price: { amount: 1_250, currency: "GBP" }, price_per: 100 };
    const group = tender(ME, { listing: LISTING, target: pieces(500) });
    const transport = renderPage(SESSION, formPageUrl("buyers.price", TENDER), {
      open: ({ subject }) => (subject === TENDER ? group : detailOf(LISTING, "on-offer", { page })),
      "tender-review": () => ({ problems: [{ code: "tender.no-pledges", field: "", values: {} }] }),
    });
    fireEvent.click(await screen.findByTestId("review"));
    expect(await screen.findByTestId("problem")).toHaveTextContent("No pledge is waiting");
    expect(requestsOf(transport, "tender-review")[0]?.step).toMatchObject({ price: { ...page, days: 30 } });
  });

  it("compare quotations side by side, and offer to order only those that are valid", async () => {
    const quotation = (name: string, amount: number, over: boolean): TenderOrder => ({
      ...{ subject: `order:${SELLER}:${name}`, number: name, firm: { en: name }, delivery, until: TIME, over },
      stage: "quoted",
      sheet: {
        ...{ date: TIME, record: "", currency: "EUR", freight: 0, schedule: [], terms: {}, note: null },
        lines: [{ product: "P", number: "P", name: { en: "Mug" }, quantity: pieces(100), price: amount, amount }],
        total: { amount, currency: "EUR" },
        payment_terms: null,
      },
    });
    renderPage(SESSION, subjectUrl(TENDER), {
      open: () => tender(null, { lines: [{ name: { en: "Mugs" }, quantity: pieces(100) }] }),
      "tender-orders": () => [quotation("Rival", 95_000, true), quotation("Steppe", 120_000, false)],
    });
    const table = within(await screen.findByTestId("comparison"));
    expect(table.getByRole("row", { name: /Total/ })).toHaveTextContent(/EUR 950.00.*EUR 1,200.00/);
    expect(table.getAllByTestId("order-quoted")).toHaveLength(1);
    expect(table.queryByText("Of which freight")).toBeNull();
    expect(await axeViolations()).toEqual([]);
  });
});
