// Tests the direct exchange page: pending records, offers, conflicts, rejected records and contacts.

import { cleanup, fireEvent, screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import type { DirectExchangeOverview } from "../../../api/generated";
import { i18next } from "../../../app/i18n";
import { FIRST_PAGES } from "../../../shared/signing/exchangePages";
import { READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderApp, renderPage, requestsOf } from "../../../test/render";
import { ALLIANCE_PAGE, OPERATORS, SOLO_PAGE } from "../alliance/fixtures";
import * as M from "./direct-exchange.fixtures";

const PAGE_URL = "#/network/desks";
const ME = OPERATORS[0];
const freshSession = { ...READY_SESSION, party: ME, time: new Date().toISOString() };
const withPage = (more: Partial<DirectExchangeOverview>) => ({ desks: () => ({ ...M.EMPTY_EXCHANGE_PAGE, ...more }) });
const reviewedPayload = (transport: ReturnType<typeof renderPage>) =>
  requestsOf(transport, "review").at(-1)?.payloads[0];
const throwUnknownSubject = () => {
  throw { code: "unknown-subject", field: "subject", values: {}, retry: false };
};

describe("pending records", () => {
  it.each([
    [M.SIGNED_RECORD, "signed", "Signed", "Only on this computer so far."],
    [M.SHARED_RECORD, "shared", "Received by partner", "Duisburg Port Logistics: received and checked."],
    [M.AGREED_RECORD, "agreed", "Agreed", "Both sides have signed. Not final until it is recorded."],
    [M.ANSWER, "agreed", "Agreed", "Signed by Duisburg Port Logistics"],
    [M.OFFER, "received", "Received", "Received from Duisburg Port Logistics and checked here."],
  ])("shows the progress of a record: %s", async (id, state, label, sentence) => {
    renderPage(freshSession, PAGE_URL);
    const card = await screen.findByTestId(`waiting-${id}`);
    expect(within(card).getByTestId(`state-${state}`)).toHaveTextContent(label);
    expect(card).toHaveTextContent(sentence);
  });

  it("shows the peer's refusal only on the refused record", async () => {
    renderPage(freshSession, PAGE_URL);
    const card = await screen.findByTestId(`waiting-${M.REFUSED_BY_PEER}`);
    expect(within(card).getByTestId("not-kept")).toHaveTextContent(
      "refused it: A handover is pending. Wait for the response, or withdraw it.",
    );
    expect(screen.getAllByTestId("not-kept")).toHaveLength(1);
  });

  it("expands a record's details and links to it", async () => {
    const user = userEvent.setup();
    renderPage(freshSession, PAGE_URL);
    const card = await screen.findByTestId(`waiting-${M.SHARED_RECORD}`);
    expect(card).not.toHaveTextContent("Number of packages");
    await user.click(within(card).getByRole("button", { name: "Details" }));
    expect(card).toHaveTextContent(/Number of packages\s*40/);
    expect(within(card).getByRole("link", { name: "See the record" })).toHaveAttribute(
      "href",
      `#/record/${M.SHARED_RECORD}`,
    );
  });

  it("refetches on a session event", async () => {
    let waiting = M.PENDING_LINES;
    const transport = renderPage(freshSession, PAGE_URL, { desks: () => ({ ...M.EXCHANGE_PAGE, waiting }) });
    await screen.findByTestId(`waiting-${M.SIGNED_RECORD}`);
    waiting = waiting.map((line) => (line.id === M.SIGNED_RECORD ? { ...line, progress: "agreed" as const } : line));
    transport.emit({ event: "session" });
    const card = screen.getByTestId(`waiting-${M.SIGNED_RECORD}`);
    await waitFor(() => expect(within(card).getByTestId("state-agreed")).toBeVisible());
  });

  it("shows the empty state", async () => {
    renderPage(freshSession, PAGE_URL, withPage({}));
    expect(await screen.findByTestId("desk-waiting")).toHaveTextContent("Nothing pending");
    expect(screen.getByTestId("desktops")).toHaveTextContent("No connections yet.");
    for (const part of ["desk-offers", "desk-choices", "desk-aside"]) expect(screen.queryByTestId(part)).toBeNull();
  });
});

describe("an offer from a peer", () => {
  it("can be accepted before the ledger has the shipment", async () => {
    const user = userEvent.setup();
    const transport = renderPage(freshSession, PAGE_URL, { open: throwUnknownSubject });
    const offer = within(await screen.findByTestId("desk-offers"));
    // There is no link to a shipment that the ledger does not know.
    expect(offer.queryByRole("link", { name: /DU-0042/ })).toBeNull();
    await user.click(offer.getByTestId(`desk-accept-${M.OFFER}`));
    expect(await screen.findByTestId("field-packages")).toHaveValue("40");
    expect(screen.getByTestId("form-about")).toHaveTextContent("DU-0042");
    await user.click(screen.getByTestId("review"));
    await screen.findByTestId("review-screen");
    expect(reviewedPayload(transport)).toEqual({
      kind: "logistics.handover-accepted.1",
      body: {
        shipment: `shipment:${ME}:DU-0042`,
        offer: M.OFFER,
        packages: 40,
        at: expect.objectContaining({ time: expect.any(String) }),
      },
    });
    await user.click(screen.getByTestId("sign"));
    expect(await screen.findByTestId("desks-page")).toBeVisible();
    expect(screen.getByTestId("signing-signed")).toBeVisible();
  });

  it("can be declined, and the draft retains the offer", async () => {
    const user = userEvent.setup();
    const transport = renderPage(freshSession, PAGE_URL, { open: throwUnknownSubject });
    await user.click(await screen.findByTestId(`desk-decline-${M.OFFER}`));
    await user.type(await screen.findByTestId("field-reason"), "Seal broken.");
    const body = { shipment: `shipment:${ME}:DU-0042`, offer: M.OFFER };
    await waitFor(() =>
      expect(requestsOf(transport, "save-draft").at(-1)?.form).toMatchObject({ fixed: body, back: "network/desks" }),
    );
    const form = requestsOf(transport, "save-draft").at(-1)?.form ?? null;
    cleanup();
    const draft = { id: "d1", kind: "logistics.handover-ended", form, changed: freshSession.time };
    const later = renderPage(freshSession, "#/draft/d1", { open: throwUnknownSubject, drafts: () => [draft] });
    expect(await screen.findByTestId("field-reason")).toHaveValue("Seal broken.");
    await user.click(screen.getByTestId("review"));
    await screen.findByTestId("review-screen");
    expect(reviewedPayload(later)).toEqual({
      kind: "logistics.handover-ended.1",
      body: { ...body, reason: "Seal broken." },
    });
  });

  it("can be answered by keyboard", async () => {
    const user = userEvent.setup();
    renderApp(freshSession, PAGE_URL, { open: throwUnknownSubject });
    const accept = await screen.findByRole("button", { name: "Accept: Shipment DU-0042" });
    for (let n = 0; n < 60 && document.activeElement !== accept; n += 1) await user.tab();
    expect(accept).toHaveFocus();
    await user.keyboard("{Enter}");
    expect(await screen.findByTestId("form-logistics.handover-accepted")).toBeVisible();
  });
});

describe("a record entered by another firm on our behalf", () => {
  const overrides = { ...withPage({ waiting: [M.PENDING_DELIVERY] }), open: throwUnknownSubject };

  it("can be confirmed before the ledger has it", async () => {
    const user = userEvent.setup();
    const transport = renderPage(freshSession, PAGE_URL, overrides);
    const offer = within(await screen.findByTestId("desk-offers"));
    expect(offer.queryByTestId(`desk-accept-${M.DELIVERY}`)).toBeNull();
    await user.click(offer.getByRole("button", { name: "Confirm: Shipment DU-0042" }));
    expect(await screen.findByTestId("form-about")).toHaveTextContent("DU-0042");
    expect(screen.getByTestId("field-record")).toBeVisible();
    await user.click(screen.getByTestId("review"));
    await screen.findByTestId("review-screen");
    expect(reviewedPayload(transport)).toEqual(M.PENDING_DELIVERY.to_confirm);
    await user.click(screen.getByTestId("sign"));
    expect(await screen.findByTestId("desks-page")).toBeVisible();
  });

  it("can be answered with an exception", async () => {
    const user = userEvent.setup();
    renderPage(freshSession, PAGE_URL, overrides);
    await user.click(await screen.findByTestId(`desk-report-${M.DELIVERY}`));
    expect(await screen.findByTestId("form-logistics.exception-raised")).toBeVisible();
    expect(screen.getByTestId("form-about")).toHaveTextContent("DU-0042");
  });
});

describe("conflicting records", () => {
  it("are compared side by side with only differences marked", async () => {
    renderPage(freshSession, PAGE_URL);
    const choice = within(await screen.findByTestId(`choice-${M.PEER_CONFLICTING}`));
    const conveyance = choice.getByTestId("pair-conveyance");
    expect(conveyance).toHaveTextContent("differs");
    expect(conveyance).toHaveTextContent("TRAIN 75041TRAIN 75043");
    expect(choice.getByTestId("pair-at")).toHaveTextContent("differs");
    for (const alike of ["kind", "claimed", "place", "mode", "seals"])
      expect(choice.getByTestId(`pair-${alike}`)).not.toHaveTextContent("differs");
  });

  it.each([
    ["take-theirs", true, "Theirs applies."],
    ["keep-ours", false, "Your record stays."],
  ])("are resolved by %s, with a confirmation", async (button, theirs, message) => {
    const user = userEvent.setup();
    const transport = renderPage(freshSession, PAGE_URL, { "desk-choose": () => M.EMPTY_EXCHANGE_PAGE });
    await user.click(await screen.findByTestId(`${button}-${M.PEER_CONFLICTING}`));
    expect(await screen.findByTestId("chosen")).toHaveTextContent(message);
    expect(requestsOf(transport, "desk-choose")).toEqual([
      { call: "desk-choose", pages: FIRST_PAGES, rival: M.PEER_CONFLICTING, theirs },
    ]);
    expect(screen.queryByTestId(`choice-${M.PEER_CONFLICTING}`)).toBeNull();
  });

  it("report an error if already resolved", async () => {
    const user = userEvent.setup();
    renderPage(freshSession, PAGE_URL, {
      "desk-choose": () => {
        throw { code: "desk.settled", field: null, values: {}, retry: false };
      },
    });
    await user.click(await screen.findByTestId(`take-theirs-${M.PEER_CONFLICTING}`));
    expect(await screen.findByTestId("problem")).toHaveTextContent("This conflict has already been resolved");
  });

  it("mark differing kinds and one-sided fields", async () => {
    const theirs = { ...M.CONFLICT.theirs, payload: (M.PENDING_LINES[1] as (typeof M.PENDING_LINES)[0]).payload };
    renderPage(freshSession, PAGE_URL, withPage({ choices: [{ ...M.CONFLICT, theirs }] }));
    const choice = within(await screen.findByTestId(`choice-${M.PEER_CONFLICTING}`));
    expect(choice.getByTestId("pair-kind")).toHaveTextContent("differs");
    expect(choice.getByTestId("pair-conveyance")).toHaveTextContent("not specified");
  });
});

describe("a rejected record", () => {
  it("shows the reason and links to its replacement", async () => {
    renderPage(freshSession, PAGE_URL);
    const card = await screen.findByTestId(`aside-${M.REJECTED_ID}`);
    expect(card).toHaveTextContent("This was changed after you opened it.");
    expect(within(card).getByTestId(`instead-${M.REJECTED_ID}`)).toHaveAttribute(
      "href",
      `#/record/${M.REPLACEMENT_ID}`,
    );
  });

  it("is signed again with all others in one click, unless it would overwrite newer details", async () => {
    const user = userEvent.setup();
    const error = (code: string) => ({ ...M.REJECTED_LINE.why, code });
    const aside = ["a", "b", "c"].map((id) => ({ ...M.REJECTED_LINE, id, why: error("node.too-late") }));
    const records = aside.map(({ id, subject }) => ({
      id,
      subject,
      kind: "logistics.handover-accepted",
      problem: id === "b" ? error("rejected.newer") : null,
    }));
    const transport = renderPage(freshSession, PAGE_URL, { ...withPage({ aside }), "sign-again": () => ({ records }) });
    const signAll = await screen.findByText("Sign all again (2)");
    await user.click(signAll);
    expect(await screen.findByTestId("signed-again")).toHaveTextContent("Signed again: 2");
    await user.click(within(screen.getByTestId("aside-b")).getByText("Sign anyway"));
    expect(requestsOf(transport, "sign-again").filter((request) => !request.dry_run)).toEqual([
      { call: "sign-again", ids: ["a", "c"] },
      { call: "sign-again", ids: ["b"], overwrite: true },
    ]);
  });

  it("is listed in pages, and signed again with those of all pages", async () => {
    const user = userEvent.setup();
    const paged = withPage({ aside: [M.REJECTED_LINE], totals: { waiting: 0, aside: 30_000, documents: 0 } });
    const transport = renderPage(freshSession, PAGE_URL, { ...paged, "sign-again": () => ({ records: [] }) });
    await user.click(await screen.findByText("2", { selector: "button" }));
    await screen.findByText("51–100 of 30,000");
    expect(requestsOf(transport, "desks").at(-1)?.pages).toEqual({ waiting: 0, aside: 1 });
    await user.click(screen.getByTestId("sign-all-again"));
    expect(requestsOf(transport, "sign-again").filter((request) => !request.dry_run)).toEqual([{ call: "sign-again" }]);
  });

  it("is signed under a new number if its own is taken", async () => {
    const { id, subject, why } = M.REJECTED_LINE;
    const problem = { ...why, code: "shared.already-exists" };
    const records = [{ id, subject, kind: "marketplace.invoiced", new_number: "INV-3", problem }];
    const transport = renderPage(freshSession, PAGE_URL, { "sign-again": () => ({ records }) });
    await userEvent.click(await screen.findByText("Sign all under new numbers"));
    expect(await screen.findByTestId("signed-again")).toHaveTextContent("Its new number is INV-3");
    expect(requestsOf(transport, "sign-again")).toContainEqual({ call: "sign-again", renumber: true });
  });

  it("is dismissed only after its copy is signed", async () => {
    const user = userEvent.setup();
    const transport = renderPage(freshSession, PAGE_URL, { open: throwUnknownSubject });
    await user.click(await screen.findByTestId(`again-${M.REJECTED_ID}`));
    await screen.findByTestId("form-logistics.handover-accepted");
    await user.click(screen.getByTestId("review"));
    await screen.findByTestId("review-screen");
    expect(reviewedPayload(transport)).toEqual(M.REJECTED_LINE.payload);
    expect(requestsOf(transport, "aside-done")).toEqual([]);
    await user.click(await screen.findByTestId("sign"));
    await waitFor(() =>
      expect(requestsOf(transport, "aside-done")).toEqual([
        { call: "aside-done", pages: FIRST_PAGES, id: M.REJECTED_ID },
      ]),
    );
    expect(transport.requests.findIndex((c) => c.call === "sign")).toBeLessThan(
      transport.requests.findIndex((c) => c.call === "aside-done"),
    );
  });

  it("remains if re-signing fails", async () => {
    const user = userEvent.setup();
    const transport = renderPage(freshSession, PAGE_URL, {
      open: throwUnknownSubject,
      sign: () => {
        throw { code: "review-gone", field: null, values: {}, retry: false };
      },
    });
    await user.click(await screen.findByTestId(`again-${M.REJECTED_ID}`));
    await user.click(await screen.findByTestId("review"));
    await user.click(await screen.findByTestId("sign"));
    await screen.findByTestId("signing-failed");
    expect(requestsOf(transport, "aside-done")).toEqual([]);
  });

  it("is dismissed with its draft, after a warning", async () => {
    const user = userEvent.setup();
    const transport = renderPage(freshSession, PAGE_URL, { open: throwUnknownSubject, "discard-draft": () => ({}) });
    await user.click(await screen.findByTestId(`again-${M.REJECTED_ID}`));
    await user.type(await screen.findByTestId("field-remark"), "x");
    await user.click(await screen.findByTestId("discard"));
    const sure = screen.getByTestId("discard-sure");
    expect(sure).toHaveTextContent("discard the draft and the rejected record");
    expect(requestsOf(transport, "aside-done")).toEqual([]);
    await user.click(sure);
    await waitFor(() =>
      expect(requestsOf(transport, "aside-done")).toEqual([
        { call: "aside-done", pages: FIRST_PAGES, id: M.REJECTED_ID },
      ]),
    );
    expect(requestsOf(transport, "discard-draft")).toHaveLength(1);
  });

  it("is dismissed only after confirmation", async () => {
    const user = userEvent.setup();
    const transport = renderPage(freshSession, PAGE_URL, { "aside-done": () => M.EMPTY_EXCHANGE_PAGE });
    await user.click(await screen.findByTestId(`let-go-${M.REJECTED_ID}`));
    expect(screen.getByTestId(`aside-${M.REJECTED_ID}`)).toHaveTextContent("will no longer be shown");
    await user.click(screen.getByRole("button", { name: "No, keep it" }));
    expect(requestsOf(transport, "aside-done")).toEqual([]);
    await user.click(screen.getByTestId(`let-go-${M.REJECTED_ID}`));
    await user.click(screen.getByTestId(`let-go-sure-${M.REJECTED_ID}`));
    await waitFor(() => expect(screen.queryByTestId(`aside-${M.REJECTED_ID}`)).toBeNull());
    expect(requestsOf(transport, "aside-done")).toEqual([
      { call: "aside-done", pages: FIRST_PAGES, id: M.REJECTED_ID },
    ]);
  });
});

describe("contacts", () => {
  it("are listed with last contact time and last error", async () => {
    renderPage(freshSession, PAGE_URL);
    const [near, silent, far] = M.NODES;
    const first = await screen.findByTestId(`desk-${near}`);
    expect(first).toHaveTextContent("4 seconds ago");
    expect(within(first).getByTestId("state-heard")).toBeVisible();
    expect(screen.getByTestId(`desk-${silent}`)).toHaveTextContent(
      /no address: it connects to us.*never.*No contact yet/,
    );
    const last = screen.getByTestId(`desk-${far}`);
    expect(within(last).getByTestId("state-unreached")).toBeVisible();
    expect(last).toHaveTextContent("Last attempt: could not be reached");
  });

  it("explain when the peer has not added us", async () => {
    const unknownPeer = {
      ...(M.EXCHANGE_PAGE.desks[2] as (typeof M.EXCHANGE_PAGE.desks)[0]),
      failed: "exchange.stranger",
    };
    renderPage(freshSession, PAGE_URL, withPage({ desks: [unknownPeer] }));
    expect(await screen.findByTestId(`desk-${unknownPeer.node}`)).toHaveTextContent(
      "The other computer has not added this connection.",
    );
  });

  it("are added by a pasted or scanned card", async () => {
    const user = userEvent.setup();
    const transport = renderPage(freshSession, PAGE_URL, {
      desks: () => M.EMPTY_EXCHANGE_PAGE,
      "desk-meet": () => ({ ...M.EMPTY_EXCHANGE_PAGE, desks: [M.EXCHANGE_PAGE.desks[0]] }),
    });
    const field = await screen.findByTestId("meet-card");
    expect(screen.getByTestId("meet")).toBeDisabled();
    await user.click(field);
    await user.paste(` ${M.CONTACT_CARD}\n`);
    await user.keyboard("{Enter}");
    expect(await screen.findByTestId("met")).toHaveTextContent("Duisburg Port Logistics was added.");
    expect(requestsOf(transport, "desk-meet")).toEqual([
      { call: "desk-meet", pages: FIRST_PAGES, card: M.CONTACT_CARD },
    ]);
    expect(field).toHaveValue("");
  });

  it("are not added from invalid text, which stays in the field", async () => {
    const user = userEvent.setup();
    renderPage(freshSession, PAGE_URL, {
      "desk-meet": () => {
        throw { code: "desk.bad-card", field: "card", values: {}, retry: false };
      },
    });
    await user.type(await screen.findByTestId("meet-card"), "hello{Enter}");
    expect(await screen.findByText(/This is not a connection card/)).toBeVisible();
    expect(screen.getByTestId("meet-card")).toHaveValue("hello");
  });

  it("are removed only after confirmation", async () => {
    const user = userEvent.setup();
    const transport = renderPage(freshSession, PAGE_URL);
    await user.click(await screen.findByRole("button", { name: "Remove Xi'an Rail Terminal" }));
    expect(requestsOf(transport, "desk-forget")).toEqual([]);
    await user.click(screen.getByTestId(`forget-sure-${M.NODES[2]}`));
    await waitFor(() =>
      expect(requestsOf(transport, "desk-forget")).toEqual([
        { call: "desk-forget", pages: FIRST_PAGES, node: M.NODES[2] },
      ]),
    );
  });

  it("get our card by copy or QR code", async () => {
    const user = userEvent.setup();
    renderPage(freshSession, PAGE_URL);
    expect(await screen.findByTestId("own-card")).toHaveTextContent(M.CONTACT_CARD);
    await user.click(screen.getByTestId("own-card-copy"));
    expect(await navigator.clipboard.readText()).toBe(M.CONTACT_CARD);
    await user.click(screen.getByTestId("own-card-qr"));
    expect(screen.getByTestId("qr")).toBeVisible();
  });
});

describe("listening for peers", () => {
  it("starts on a given or free port and rejects invalid ones", async () => {
    const user = userEvent.setup();
    const transport = renderPage(freshSession, PAGE_URL, withPage({}));
    transport.overrides["desk-listen"] = () => M.EMPTY_EXCHANGE_PAGE;
    const port = await screen.findByTestId("listen-port");
    await user.type(port, "70000{Enter}");
    expect(screen.getByText(/from 1 to 65535/)).toBeVisible();
    await user.clear(port);
    await user.type(port, "4800{Enter}");
    await waitFor(() => expect(requestsOf(transport, "desk-listen")).toHaveLength(1));
    await user.clear(port);
    await user.click(screen.getByTestId("listen-start"));
    await waitFor(() => expect(requestsOf(transport, "desk-listen").map((c) => c.port)).toEqual([4_800, 0]));
  });

  it("shows the address and can be stopped", async () => {
    const user = userEvent.setup();
    const transport = renderPage(freshSession, PAGE_URL, {
      "desk-listen": () => ({ ...M.EXCHANGE_PAGE, listening: null }),
    });
    expect(await screen.findByTestId("listening")).toHaveTextContent("10.0.4.11:52311");
    await user.click(screen.getByTestId("listen-stop"));
    await waitFor(() => expect(screen.getByTestId("listening")).toHaveTextContent("Outgoing connections only."));
    expect(requestsOf(transport, "desk-listen")).toEqual([{ call: "desk-listen", pages: FIRST_PAGES, port: null }]);
  });

  it("explains why a port is unavailable", async () => {
    const user = userEvent.setup();
    renderPage(freshSession, PAGE_URL, {
      ...withPage({}),
      "desk-listen": () => {
        const values = { value: "80", what: "permission denied" };
        throw { code: "desk.cannot-listen", field: "port", values, retry: false };
      },
    });
    await user.type(await screen.findByTestId("listen-port"), "80{Enter}");
    expect(await screen.findByText(/Port 80 cannot be opened: permission denied/)).toBeVisible();
  });
});

describe("links to the page", () => {
  it.each([
    ["desk-offers", 1, "A handover was received by direct exchange", "waiting"],
    ["desk-offers", 3, "3 handovers were received by direct exchange", "waiting"],
    ["desk-statements", 2, "2 records entered on your behalf were received", "waiting"],
    ["desk-choices", 1, "One of your records conflicts with another company's", "choices"],
  ])("lead from Home: %s, %i", async (code, count, message, at) => {
    const user = userEvent.setup();
    const entry = { code, subject: null, row: null, draft: null, time: null, values: { count: `${count}` }, names: {} };
    renderPage(freshSession, "#/", { home: () => ({ now: [entry], waiting: [], watch: [], thread: null }) });
    const line = await screen.findByTestId(`home-${code}`);
    expect(line).toHaveTextContent(message);
    await user.click(within(line).getByRole("link"));
    await screen.findByTestId("desks-page");
    await waitFor(() => expect(document.activeElement).toHaveAttribute("data-part", at));
  });

  it("lead from the status line to the rejected records alone", async () => {
    renderApp({ ...freshSession, unsent: 0, rejected: 2 }, "#/");
    await userEvent.click(await screen.findByText("2 rejected"));
    expect(await within(await screen.findByTestId("rejected-page")).findByTestId("desk-aside")).toBeVisible();
    expect(screen.queryByText("All sent")).toBeNull();
  });

  it("lead from the operators' page, with a shortcut and a count", async () => {
    const user = userEvent.setup();
    renderApp(freshSession, "#/network/operators", { network: () => ALLIANCE_PAGE });
    await waitFor(() => expect(screen.getByTestId("desks-open")).toHaveTextContent("3 open tasks"));
    await user.keyboard("d");
    expect(await screen.findByTestId("desks-page")).toBeVisible();
    expect(screen.getByTestId("nav-settings")).toHaveAttribute("aria-current", "page");
  });

  it("are hidden on a solo ledger", async () => {
    renderPage({ ...freshSession, validators: [1, 1], shared: false }, "#/network/operators", {
      network: () => SOLO_PAGE,
    });
    await screen.findByTestId("validators");
    expect(screen.queryByTestId("desks-open")).toBeNull();
    cleanup();
    renderPage({ ...freshSession, validators: [1, 1], shared: false }, PAGE_URL, withPage({ card: null }));
    expect(await screen.findByText(/This is a single-company ledger/)).toBeVisible();
    expect(screen.queryByTestId("desktops")).toBeNull();
  });
});

describe("accessibility of the direct exchange page (axe)", () => {
  it.each(["en", "zh", "de"])("has no violations in %s", async (language) => {
    renderPage({ ...freshSession, language }, PAGE_URL, {
      settings: () => ({ language, scheme: "light", sounds: false }),
    });
    await screen.findByTestId(`choice-${M.PEER_CONFLICTING}`);
    await waitFor(() => expect(i18next.language).toBe(language));
    expect(await axeViolations()).toEqual([]);
  });

  it("has no violations when empty, confirming or showing a QR code", async () => {
    renderPage(freshSession, PAGE_URL, withPage({}));
    fireEvent.click(await screen.findByTestId("own-card-qr"));
    expect(await axeViolations()).toEqual([]);
    cleanup();
    renderPage(freshSession, PAGE_URL);
    fireEvent.click(await screen.findByTestId(`let-go-${M.REJECTED_ID}`));
    fireEvent.click(screen.getByTestId(`forget-${M.NODES[0]}`));
    expect(await axeViolations()).toEqual([]);
  });
});
