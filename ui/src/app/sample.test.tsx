// Tests switching between the firms of the sample, and what they see.

import { screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import type { PartyView, Session } from "../api/generated";
import { subjectUrl } from "../shared/navigation/route";
import { lotDetail, lotRow, READY_SESSION } from "../test/mock-core";
import { axeViolations, renderApp, renderPage, requestsOf } from "../test/render";

const OWN_PARTY = READY_SESSION.party ?? "";
/** In the order of `assets/sample/story.json`. */
const COMPANIES = ["Jilin Textiles", "Forwarder", "Railway", "Buyer", "Inspector", "Customs", "Trade Bank", "Ceramics"];
const partyAt = (at: number) => (at === 0 ? OWN_PARTY : `did:key:z6Mk${at}`);

function partyView(en: string, at: number): PartyView {
  const party = partyAt(at);
  const profile: PartyView["profile"] = { name: { en }, country: "CN", identifiers: [], roles: ["lender"] };
  return { subject: `party:${party}:self`, party, profile, mandates: [] };
}

const SAMPLE_SESSION: Session = { ...READY_SESSION, sample: true, shared: false, shoes: COMPANIES.map(partyView) };

const offeredCompanies = async () =>
  (await screen.findAllByTestId(/^shoes-\d/)).map((option) => option.firstChild?.textContent);

it("offers the companies of the tour and the bank, with their roles", async () => {
  const transport = renderApp(SAMPLE_SESSION);
  transport.overrides["step-into"] = ({ party }) => {
    transport.session = { ...SAMPLE_SESSION, party };
    return transport.session;
  };
  const switcher = await screen.findByTestId("shoes");
  expect(switcher).toHaveValue("Jilin Textiles");
  expect(switcher).toHaveAttribute("data-at", "0");
  await userEvent.click(switcher);
  expect(await offeredCompanies()).toEqual(["Jilin Textiles", "Railway", "Buyer", "Customs", "Trade Bank"]);
  expect(screen.getByTestId("shoes-6")).toHaveTextContent("Trade BankLender");
  expect(await axeViolations()).toEqual([]);
  await userEvent.click(screen.getByTestId("shoes-6"));
  await waitFor(() => expect(screen.getByTestId("shoes")).toHaveAttribute("data-at", "6"));
  expect(requestsOf(transport, "step-into")).toEqual([{ call: "step-into", party: partyAt(6) }]);
});

const LOT = lotRow(0).subject;

it.each([
  [subjectUrl(LOT), false, "#/"],
  [subjectUrl(LOT), true, subjectUrl(LOT)],
  [`#/goods/lots?open=${LOT}`, false, "#/goods/lots"],
])("from %s, a company that may read the lot (%s) arrives at %s", async (hash, mayRead, arrival) => {
  const transport = renderApp(SAMPLE_SESSION, hash);
  transport.overrides["step-into"] = ({ party }) => {
    transport.session = { ...SAMPLE_SESSION, party };
    transport.overrides.open = () => (mayRead ? lotDetail(LOT) : Promise.reject({ code: "unknown-subject" }));
    return transport.session;
  };
  await userEvent.click(await screen.findByTestId("shoes"));
  await userEvent.click(await screen.findByTestId("shoes-6"));
  await waitFor(() => expect(screen.getByTestId("shoes")).toHaveAttribute("data-at", "6"));
  expect(window.location.hash).toBe(arrival);
});

it("names another company that a call has chosen", async () => {
  renderApp({ ...SAMPLE_SESSION, party: partyAt(7) });
  expect(await screen.findByTestId("shoes")).toHaveValue("Ceramics");
});

it("lists as a company's lots what it holds, with the owner of others' goods", async () => {
  const own = { ...lotRow(0), subject: `lot:${OWN_PARTY}:L-1` };
  const bought = { ...lotRow(1), subject: "lot:did:key:other:L-1", owner: { en: "Yongkang Flask" } };
  const transport = renderPage(SAMPLE_SESSION, "#/goods/lots", {
    list: ({ by }) => ({ rows: [own, bought], total: by ? 2 : 3, chips: {} }),
  });
  expect(await screen.findByTestId(`row-${bought.subject}`)).toHaveTextContent("Yongkang Flask");
  await userEvent.click(await screen.findByTestId("more-filters"));
  await screen.findByTestId("other-goods");
  expect(requestsOf(transport, "list").at(-1)).toMatchObject({ our_stock: true, by: OWN_PARTY });
});
