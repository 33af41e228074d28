// Tests the marketplace pages: listings, search, listing forms and certificates.

import { fireEvent, screen, waitFor, within } from "@testing-library/react";
import { beforeEach, describe, expect, it, vi } from "vitest";
import type {
  Badge,
  CertificateView,
  Detail,
  JsonValue,
  ListingView,
  Page,
  RowFigures,
  TimelineEntry,
  View,
} from "../../../api/generated";
import { ENTRY, lotDetail, ME, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";
import { OPERATORS } from "../../membership/alliance/fixtures";
import * as shrink from "./shrink";

// jsdom cannot render images.
beforeEach(() => void vi.spyOn(shrink, "shrinkPicture").mockImplementation(async (file) => file));

const [, LAB, BUYER] = OPERATORS;
const LISTING = `listing:${ME}:MUG`;
const PRODUCT = `product:${ME}:MUG`;
const CERTIFICATE = `certificate:${LAB}:C%2F1`;
const HASH = "cd".repeat(32);

const LISTING_PAGE: Page = {
  origin: "VN",
  brand: "Steppe",
  text: { en: "Holds half a litre." },
  materials: [{ name: { en: "steel" }, percent: 90 }],
  gross_grams: 450,
  pictures: [{ hash: HASH, shows: { en: "A blue mug" } }],
  manufacturer: { name: "Mug Works", address: "1 Kiln Road", country: "VN", contact: "mail@example.org" },
  warnings: { en: "Gets hot." },
  identifiers: { manufacturer: "S-1" },
  claims: [
    { about: "safety", text: { en: "No lead" }, evidence: CERTIFICATE },
    { about: "quality", text: { en: "The best" } },
  ],
};
const NO_BACKING = { by: [], against: [], standard: null, until: null, lots: [] };
const LISTING_VIEW: ListingView = {
  subject: LISTING,
  number: "MUG",
  product: PRODUCT,
  name: { en: "Enamel mug", zh: "搪瓷杯" },
  gtin: null,
  hs: null,
  unit: "H87",
  net_grams: 400,
  seller: ME,
  on_offer: true,
  recalled: false,
  page: LISTING_PAGE,
  claims: [
    { ...NO_BACKING, standing: "expired", by: [LAB], standard: "EN 1388", until: "2026-10-01T00:00:00.000Z" },
    { ...NO_BACKING, standing: "unbacked" },
  ],
  identifiers: { merchant: "MUG", manufacturer: "S-1" },
  missing: [{ what: "responsible", law: "Regulation (EU) 2023/988, Article 19 (b)" }],
  stars: [0, 0, 0, 1, 1],
  reviews: [
    {
      subject: `review:${BUYER}:1`,
      author: BUYER,
      listing: LISTING,
      order: `order:${BUYER}:PO-1`,
      stars: 4,
      text: { en: "As described." },
      at: "2026-11-01T00:00:00.000Z",
      reply: null,
    },
  ],
};
const CERTIFICATE_VIEW: CertificateView = {
  subject: CERTIFICATE,
  number: "C/1",
  standard: "EN 1388",
  issuer: LAB,
  holder: ME,
  scope: [PRODUCT],
  about: ["safety"],
  valid_from: "2026-01-01T00:00:00.000Z",
  valid_until: "2027-01-01T23:59:00.000Z",
  validity: "valid",
  revoked: null,
  // SHA-256 of the text "hello".
  document: "2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824",
};
const BADGE: Badge = {
  kind: "certificate",
  certificate: CERTIFICATE,
  record: null,
  key: null,
  standard: "EN 1388",
  number: "C/1",
  goods: [{ subject: PRODUCT, number: "MUG", name: { en: "Enamel mug" } }],
  issuer: { party: LAB, name: { en: "Lab" }, roles: ["inspector"], standing: "vouched", vouched_by: [{ en: "Port" }] },
  attributed_to: null,
  valid_from: "2026-01-01",
  valid_until: "2027-01-01",
  inspected: null,
  outcome: null,
  note: null,
  status: "valid",
  trusted: true,
};

function marketDetail(view: View, more: Partial<Detail> = {}): Detail {
  const subject = "subject" in view ? view.subject : LISTING;
  const lot = lotDetail(subject);
  const row = {
    ...lot.row,
    type: view.type,
    number: "MUG",
    name: LISTING_VIEW.name,
    status: "on-offer",
    single_sourced: false,
  };
  return { ...lot, row, view, actions: [], timeline: [], ...more };
}
const subjectUrl = (subject: string) => `#/subject/${encodeURIComponent(subject)}`;
const formUrl = (kind: string, about: string) => `#/form/marketplace.${kind}?about=${encodeURIComponent(about)}`;
const listingDetail = marketDetail({ type: "listing", ...LISTING_VIEW });
const pictureOverrides = { picture: () => ({ address: null }) };

const fillField = async (path: string, value: string) =>
  fireEvent.change(await screen.findByTestId(`field-${path}`), { target: { value } });

/** Opens the review and returns the body of its record. */
async function reviewedBody(transport: ReturnType<typeof renderPage>): Promise<JsonValue | undefined> {
  fireEvent.click(await screen.findByTestId("review"));
  await waitFor(() => expect(requestsOf(transport, "review")).toHaveLength(1));
  return requestsOf(transport, "review")[0]?.payloads[0]?.body as JsonValue | undefined;
}

function renderClaim(badge: Badge) {
  const view: View = { type: "listing", ...LISTING_VIEW, claims: [{ ...NO_BACKING, standing: "backed" }] };
  renderPage(READY_SESSION, subjectUrl(LISTING), {
    open: () => marketDetail(view),
    badges: () => ({ badges: [], claims: [[badge]] }),
    ...pictureOverrides,
  });
}

describe("listing page", () => {
  it("puts the green badge on what was signed, apart from the seller's wording", async () => {
    renderClaim(BADGE);
    const badge = await screen.findByTestId("badge");
    expect(badge).toHaveTextContent(/EN 1388.*product MUG Enamel mug · until 1 Jan 2027.*Lab.*Inspector.*by Port/);
    expect(badge).not.toHaveTextContent("No lead");
    const claim = screen.getByTestId("claim-backed");
    expect(claim).toHaveTextContent("Safety, in the seller’s words:No lead");
    expect([...claim.querySelectorAll(".sr-tone-confirmed")]).toEqual([within(badge).getByTestId("badge-trusted")]);
    expect(await axeViolations()).toEqual([]);
  });

  it.each([
    ["not-vouched", "No operator of the network vouches"],
    ["vouched", "Not for this claim"],
  ] as const)("says why an issuer that is %s gets no green", async (standing, reason) => {
    renderClaim({ ...BADGE, trusted: false, issuer: { ...BADGE.issuer, standing, vouched_by: [] } });
    expect(await screen.findByTestId("badge")).toHaveTextContent(reason);
    expect(screen.getByTestId("claims").querySelector(".sr-tone-confirmed")).toBeNull();
  });

  it("shows each claim's backing and missing legal information", async () => {
    renderPage(READY_SESSION, subjectUrl(LISTING), { open: () => listingDetail, ...pictureOverrides });
    const expired = within(await screen.findByTestId("claim-expired"));
    expect(expired.getByText("The certificate has expired")).toBeVisible();
    expect(expired.getByText("No lead")).toBeVisible();
    expect(screen.getByTestId("claim-unbacked")).toHaveTextContent("No evidence");
    expect(screen.getByTestId("missing")).toHaveTextContent(/Responsible person in the EU.*2023\/988/);
    expect(screen.getByTestId("warnings")).toHaveTextContent("Gets hot.");
    expect(screen.getByRole("button", { name: "Reply" })).toBeVisible();
    expect(await axeViolations()).toEqual([]);
  });

  it.each([
    [
      { rating: 40, buyers: 1 },
      false,
      ["★ 4 from 1 vouched buyer", "☆ 5 from 5 buyers that no independent operator vouches for"],
    ],
    [{ rating: 0, buyers: 0 }, true, ["☆ 5 from 5 buyers"]],
  ])("shows the stars of vouched buyers %j apart", async (vouched, is_provisional, expected) => {
    const buyer_ratings = { vouched, others: { rating: 50, buyers: 5 }, is_provisional };
    renderPage(READY_SESSION, subjectUrl(LISTING), {
      open: () => listingDetail,
      "list-figures": () => [{ buyer_ratings } as RowFigures],
      ...pictureOverrides,
    });
    expect((await screen.findAllByTestId("rating")).map((one) => one.textContent)).toEqual(expected);
  });

  it("shows available pictures and placeholders for missing ones", async () => {
    const two = [...LISTING_PAGE.pictures, { hash: "ef".repeat(32), shows: { en: "Its bottom" } }];
    const view: View = { type: "listing", ...LISTING_VIEW, page: { ...LISTING_PAGE, pictures: two } };
    const address = "data:image/png;base64,AA==";
    const transport = renderPage(READY_SESSION, subjectUrl(LISTING), {
      open: () => marketDetail(view),
      picture: ({ hash }) => ({ address: hash === HASH ? address : null }),
    });
    expect(await screen.findByRole("img", { name: "A blue mug" })).toHaveAttribute("src", address);
    expect(await screen.findByText(/The picture has not arrived/)).toBeVisible();
    expect(screen.getByText("Its bottom")).toBeVisible();
    expect(requestsOf(transport, "picture")[0]).toEqual({ call: "picture", hash: HASH, seller: ME });
  });
});

describe("listing search", () => {
  it("defaults to active listings and applies the chosen filters", async () => {
    const transport = renderPage(READY_SESSION, "#/market");
    const last = () => requestsOf(transport, "list").at(-1);
    const choose = async (filter: string, option: RegExp) => {
      fireEvent.click(await screen.findByTestId(filter));
      fireEvent.click(await screen.findByText(option));
    };
    fireEvent.click(await screen.findByTestId("more-filters"));
    await choose("filter-certified", /^Safety: by a vouched-for inspector$/);
    await choose("filter-stars", /4 of 5 stars or more$/);
    await waitFor(() => expect(last()?.offers).toEqual({ certified: "safety", stars: 4 }));
    expect(last()).toMatchObject({ table: "listings", chip: "on-offer" });
    fireEvent.click(screen.getByTestId("filter-none"));
    fireEvent.click(screen.getByTestId("ours"));
    await waitFor(() => expect(last()).toMatchObject({ offers: {}, by: ME }));
  });

  it("has no violations (axe)", async () => {
    renderPage(READY_SESSION, "#/market/certificates", { list: () => ({ rows: [], total: 0, chips: { all: 0 } }) });
    await screen.findByText(/No certificates yet/);
    expect(await axeViolations()).toEqual([]);
  });
});

describe("listing forms", () => {
  it("prefills a change with the whole current page", async () => {
    const transport = renderPage(READY_SESSION, formUrl("listing-changed", LISTING), {
      open: () => listingDetail,
      ...pictureOverrides,
    });
    await screen.findByDisplayValue("Steppe");
    expect(await axeViolations()).toEqual([]);
    expect(await reviewedBody(transport)).toEqual({ listing: LISTING, page: LISTING_PAGE });
  });

  it("suggests certified claims and stores pictures by hash", async () => {
    const body = { number: "C/1", standard: "EN 1388", about: ["safety"], holder: ME, scope: [PRODUCT] };
    const entry = {
      ...ENTRY,
      party: LAB,
      payload: { kind: "marketplace.certified.1", body },
    } as unknown as TimelineEntry;
    const product = marketDetail({ type: "product", subject: PRODUCT } as View, { timeline: [entry] });
    const transport = renderPage(READY_SESSION, formUrl("listed", PRODUCT), {
      open: () => product,
      ...pictureOverrides,
      "picture-keep": () => ({ hash: HASH }),
    });
    fireEvent.click(await screen.findByTestId("field-page.origin"));
    fireEvent.click(await screen.findByText("Vietnam (VN)"));
    const file = new File(["hello"], "mug.png", { type: "image/png" });
    fireEvent.change(screen.getByTestId("picture-file"), { target: { files: [file] } });
    await fillField("page.pictures.0.shows", "A blue mug");
    const text = { en: "EN 1388", zh: "EN 1388", de: "EN 1388" };
    expect(await reviewedBody(transport)).toEqual({
      product: PRODUCT,
      page: {
        origin: "VN",
        materials: [],
        pictures: LISTING_PAGE.pictures,
        identifiers: {},
        claims: [{ about: "safety", text, evidence: CERTIFICATE }],
      },
    });
    expect(requestsOf(transport, "picture-keep")).toEqual([{ call: "picture-keep", file: btoa("hello") }]);
  });

  it("prefills the certificate's holder and hashes its document", async () => {
    const transport = renderPage(READY_SESSION, formUrl("certified", LISTING), { open: () => listingDetail });
    await fillField("standard", "EN 1388");
    await fillField("number", "C/1");
    await fillField("valid_until", "2027-12-31");
    fireEvent.change(screen.getByTestId("document-file"), { target: { files: [new File(["hello"], "c.pdf")] } });
    await within(screen.getByTestId("field-document")).findByText("c.pdf");
    expect(await reviewedBody(transport)).toMatchObject({
      holder: ME,
      scope: [PRODUCT],
      valid_until: "2027-12-31T23:59:00.000Z",
      document: CERTIFICATE_VIEW.document,
    });
  });
});

describe("a certificate", () => {
  it("checks a file against its document hash", async () => {
    renderPage(READY_SESSION, subjectUrl(CERTIFICATE), {
      open: () => marketDetail({ type: "certificate", ...CERTIFICATE_VIEW }),
      badges: () => ({ badges: [BADGE], claims: [] }),
    });
    const input = await screen.findByTestId("compare-file");
    const compare = (content: string) =>
      fireEvent.change(input, { target: { files: [new File([content], `${content}.pdf`)] } });
    compare("hello");
    expect(await screen.findByText("hello.pdf is the document of this certificate.")).toBeVisible();
    compare("other");
    expect(await screen.findByText("other.pdf is not the document of this certificate.")).toBeVisible();
    expect(screen.getByTestId("badge-trusted")).toHaveTextContent("Certified");
    expect(await axeViolations()).toEqual([]);
  });
});

it("shows on a firm's page who signed a certificate, and that it is unconfirmed", async () => {
  const subject = `party:${LAB}:self`;
  const profile = { name: { en: "Lab" }, country: "DE", identifiers: [], roles: [] };
  const detail = marketDetail({ type: "party", subject, party: LAB, profile, mandates: [] });
  const row = { ...detail.row, subject: CERTIFICATE, type: "certificate", status: "ok" };
  const badge: Badge = { ...BADGE, trusted: false, issuer: { ...BADGE.issuer, standing: "not-vouched" } };
  renderPage(READY_SESSION, subjectUrl(subject), {
    open: () => detail,
    list: ({ table }) => ({ rows: [row], total: Number(table === "certificates"), chips: {} }),
    badges: () => ({ badges: [badge], claims: [] }),
  });
  expect(await screen.findByTestId("badge")).toHaveTextContent(/In date, unconfirmed.*Lab/);
});
