// Tests inviting a partner, accepting a link, and what documents and Home say of letters.

import { fireEvent, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import type { PartnerConnection, Session } from "../../../../api/generated";
import { subjectUrl } from "../../../../shared/navigation/route";
import { FIRST_RUN_SESSION, lotDetail, lotRow, READY_SESSION } from "../../../../test/mock-core";
import { axeViolations, renderApp, renderPage, requestsOf } from "../../../../test/render";
import { hasPartnerLink } from "./link";

const OWN: Session = { ...READY_SESSION, sample: false };
const PARTNER = `partner:${OWN.party}:C1`;
const NAME = { en: "Weber" };
const LINK = "sealroad-partner:aHR0cHM6Ly9sYW1wcy5leGFtcGxlL2xldHRlcnM";
const CODE = "4821 0937";
const PREVIEW = { inviter: NAME, invited: null, partner: null, conflict: null };
const CONFLICT = { code: "partner-file.other-document", field: null, values: {}, retry: false };

const connection = (more: Partial<PartnerConnection>) => ({
  ...{ partner: PARTNER, name: NAME, link: null, until: null, code: null, accepted_by: null, conflict: null },
  ...{ heard: null, waiting: 0, problem: null, ...more },
});
const listing = (...connections: object[]) => ({ connections, is_main: true, has_storage: false, storage: null });
const fill = (id: string, value: string) => fireEvent.change(screen.getByTestId(id), { target: { value } });
const click = async (id: string) => fireEvent.click(await screen.findByTestId(id));

function openPartner() {
  const row = { ...lotRow(1), type: "partner", subject: PARTNER, name: NAME };
  const profile = { name: NAME, country: "DE", identifiers: [], roles: [] };
  const view = { type: "partner", subject: PARTNER, party: null, profile, mandates: [] };
  return { ...lotDetail(PARTNER), row, view, timeline: [], actions: [] };
}

it("tells a link from the code on a document", () => {
  expect(hasPartnerLink(`Dear Anna, paste this:\n${LINK}\nThanks`)).toBe(true);
  expect(hasPartnerLink(`sealroad:${"ab".repeat(32)}?network=00aa11bb22cc33dd`)).toBe(false);
  expect(hasPartnerLink(`urn:sealroad:lot:${OWN.party}:L1`)).toBe(false);
});

it("leads from Invite through the storage to the link", async () => {
  let all = listing();
  const core = renderPage(OWN, subjectUrl(PARTNER), {
    open: openPartner,
    "partner-connections": () => all,
    "partner-storage": () => all,
    "partner-invite": () => {
      all = listing(connection({ stage: "invited", link: LINK, until: "2027-01-12T10:00:00.000Z" }));
      return all.connections[0];
    },
  });
  await click("partner-invite");
  fill("storage-address", "lamps-125.cos.ap-hongkong.myqcloud.com");
  fill("storage-secret", "secret");
  await click("letter-storage-connect");
  expect(await screen.findByTestId("connection-link")).toHaveTextContent(LINK);
  const setting = { provider: "cos", region: "ap-hongkong", bucket: "lamps-125", base_url: "" };
  expect(requestsOf(core, "partner-storage")).toMatchObject([{ setting, secret: "secret" }]);
  expect(await axeViolations()).toEqual([]);
});

it("confirms with the code, and despite a conflict only once that is acknowledged", async () => {
  const accepted = connection({ stage: "to-confirm", code: CODE, accepted_by: { en: "Webber" }, conflict: CONFLICT });
  const core = renderPage(OWN, subjectUrl(PARTNER), {
    open: openPartner,
    "partner-connections": () => listing(accepted),
    "partner-confirm": () => accepted,
  });
  expect(await screen.findByTestId("connection-confirm")).toBeDisabled();
  expect(screen.getByTestId("connection")).toHaveTextContent(/Webber.*4821 0937/);
  fireEvent.click(screen.getByLabelText(/I have asked the partner/));
  await click("connection-confirm");
  await waitFor(() => expect(requestsOf(core, "partner-confirm")).toMatchObject([{ code: CODE, replace: true }]));
});

it("accepts a link from the search box, keeps it out of the URL, and shows the code", async () => {
  const accepted = connection({ stage: "accepted", code: CODE });
  const core = renderApp(OWN, "#/", {
    open: openPartner,
    "partner-connections": () => listing(accepted),
    "partner-link-preview": () => PREVIEW,
    "partner-accept": () => accepted,
  });
  await screen.findByTestId("nav-settings");
  fireEvent.keyDown(document.body, { key: "k", ctrlKey: true });
  await screen.findByTestId("palette-field");
  fill("palette-field", `Please paste ${LINK}`);
  await click("hit-connect");
  expect(await screen.findByTestId("link-preview")).toHaveTextContent("Weber invites you");
  expect(window.location.hash).not.toContain(LINK.slice(9));
  await click("link-accept");
  expect(await screen.findByTestId("connection-code")).toHaveTextContent(CODE);
  expect(requestsOf(core, "search")).toEqual([]);
});

it("carries a link that is pasted on the first screen through the set-up", async () => {
  const core = renderPage(FIRST_RUN_SESSION, "#/", {
    "set-up": () => Object.assign(core, { session: OWN }).session,
    "partner-link-preview": () => PREVIEW,
  });
  fireEvent.paste(await screen.findByTestId("first-run-connect"), { clipboardData: { getData: () => LINK } });
  fill("field-name", "Nordlicht");
  await click("field-country");
  fill("field-country", "Germany");
  fireEvent.click(await screen.findByText(/Germany/));
  fill("field-passphrase", "a long passphrase");
  await click("set-up");
  await click("safeguards-leave");
  expect(await screen.findByTestId("field-link")).toHaveValue(LINK);
  expect(await screen.findByTestId("link-accept")).toBeEnabled();
});

it("asks on Home which order a letter is, without a default", async () => {
  const entries = [{ id: "1", kind: "sale", number: "PO-7", outcome: "new", goods: [] }];
  const values = {
    id: "m1",
    orders: '["SO-3"]',
    report: JSON.stringify({ entries, products: [], warnings: [], conflict: null }),
  };
  const entry = {
    code: "partner-mail-letter",
    subject: PARTNER,
    row: null,
    draft: null,
    time: null,
    values,
    names: {},
  };
  const core = renderPage(OWN, "#/", {
    home: () => ({ now: [entry], waiting: [], watch: [], thread: null }),
    "partner-mail-answer": () => null,
  });
  expect(await screen.findByTestId("partner-mail-accept")).toBeDisabled();
  fireEvent.click(screen.getByLabelText(/SO-3/));
  await click("partner-mail-accept");
  const answer = { id: "m1", accept: true, order: "SO-3" };
  await waitFor(() => expect(requestsOf(core, "partner-mail-answer")).toMatchObject([answer]));
});

it("asks for our article number with a customer's new order", async () => {
  const entries = [{ id: "1", kind: "sale", number: "SO-7", outcome: "new", goods: [] }];
  const products = [{ theirs: "4711", name: { en: "Lamp" }, ours: "4711", known_as: null }];
  const values = { id: "m1", report: JSON.stringify({ entries, products, warnings: [], conflict: null }) };
  const entry = {
    code: "partner-mail-letter",
    subject: PARTNER,
    row: null,
    draft: null,
    time: null,
    values,
    names: {},
  };
  const core = renderPage(OWN, "#/", {
    home: () => ({ now: [entry], waiting: [], watch: [], thread: null }),
    "partner-mail-answer": () => null,
  });
  fireEvent.blur(await screen.findByLabelText(/4711/), { target: { value: "LAMP" } });
  await click("partner-mail-accept");
  await waitFor(() => expect(requestsOf(core, "partner-mail-answer")).toMatchObject([{ products: { 4711: "LAMP" } }]));
});

it("shows both versions of an order that was ignored, and still lets it be accepted", async () => {
  const version = (currency: string, incoterm: string) => ({
    goods: [],
    total: { amount: 550_000, currency },
    delivery: { incoterm, place: { name: "Ningbo" }, by: "2027-03-01T00:00:00.000Z" },
  });
  const versions = [version("EUR", "DAP"), version("USD", "FOB")];
  const entries = [{ id: "1", kind: "sale", number: "SO-3", outcome: "changed", goods: [], versions }];
  const values = { id: "m1", report: JSON.stringify({ entries, products: [], warnings: [], conflict: null }) };
  const waiting = [{ code: "partner-mail-ignored", subject: PARTNER, values, names: { party: NAME } }];
  renderPage(OWN, "#/", { home: () => ({ now: [], waiting, watch: [], thread: null }) });
  expect(await screen.findByText(/Ours now.*EUR.*DAP Ningbo/)).toBeVisible();
  expect(screen.getByText(/If you accept.*USD.*FOB Ningbo/)).toBeVisible();
  expect(screen.getByTestId("partner-mail-accept")).toBeEnabled();
  expect(screen.queryByText("Ignore")).toBeNull();
});

it("shows on Home the code to compare, and why a connection is stuck", async () => {
  const entry = (code: string, values: object) => ({ code, subject: PARTNER, values, names: { party: NAME } });
  const error = JSON.stringify({ code: "storage.secret", values: {} });
  const now = [entry("connection-confirm", { code: CODE }), entry("connection-stuck", { error })];
  renderPage(OWN, "#/", { home: () => ({ now, waiting: [], watch: [], thread: null }) });
  expect(await screen.findByTestId("home-connection-confirm")).toHaveTextContent(CODE);
  expect(screen.getByTestId("home-connection-stuck")).toHaveTextContent("The secret does not belong");
});
