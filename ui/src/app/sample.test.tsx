// Tests the sample company: switching between its firms and following the guided tour.

import { act, screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import type { HomeEntry, PartyView, Session } from "../api/generated";
import * as M from "../features/trade/sales/fixtures";
import { navigate, parseRoute } from "../shared/route";
import { READY_SESSION } from "../test/mock-core";
import { axeViolations, renderApp, requestsOf } from "../test/render";

const BANK = "did:key:z6MkbankBankBankBankBankBankBankBankBankBankBankBan";

function partyView(party: string, en: string, role: "exporter" | "lender"): PartyView {
  const profile = { name: { en }, country: "CN", identifiers: [], roles: [role] };
  return { subject: `party:${party}:self`, party, profile, mandates: [] };
}

const OWN_PARTY = READY_SESSION.party ?? "";
const SAMPLE_SESSION: Session = {
  ...READY_SESSION,
  sample: true,
  shoes: [partyView(OWN_PARTY, "Jilin Textiles", "exporter"), partyView(BANK, "Elbufer Trade Bank", "lender")],
};

it("switches to any sample firm and shows its roles", async () => {
  const transport = renderApp(SAMPLE_SESSION);
  transport.overrides["step-into"] = ({ party }) => {
    transport.session = { ...SAMPLE_SESSION, party };
    return transport.session;
  };
  const switcher = await screen.findByTestId("shoes");
  expect(switcher).toHaveValue("Jilin Textiles");
  expect(switcher).toHaveAttribute("data-at", "0");
  await userEvent.click(switcher);
  expect(await screen.findByTestId("shoes-1")).toHaveTextContent("Elbufer Trade BankLender");
  expect(await axeViolations()).toEqual([]);
  await userEvent.click(screen.getByTestId("shoes-1"));
  await waitFor(() => expect(screen.getByTestId("shoes")).toHaveAttribute("data-at", "1"));
  expect(requestsOf(transport, "step-into")).toEqual([{ call: "step-into", party: BANK }]);
});

it("shows the tour step and opens its prefilled form", async () => {
  const tourStep: HomeEntry = {
    code: "thread.invoice",
    subject: "order:x:RB-1",
    row: null,
    draft: null,
    time: null,
    names: { party: { en: "Jilin Textiles" } },
    values: {
      shoes: OWN_PARTY,
      place: "13",
      of: "27",
      kind: "marketplace.invoiced",
      body: '{"number":"R1"}',
      private: "{}",
    },
  };
  renderApp(SAMPLE_SESSION, "#/", { home: () => ({ now: [], waiting: [], watch: [], thread: tourStep }) });
  expect(await screen.findByTestId("thread")).toHaveTextContent("Step 13 of 27");
  expect(screen.getByTestId("thread")).toHaveTextContent("Send the invoice.");
  for (const task of screen.getAllByTestId(/^home-new-/)) expect(task).toHaveAttribute("data-variant", "default");
  await userEvent.click(screen.getByTestId("thread-go"));
  const query = new URLSearchParams(window.location.hash.split("?")[1]);
  expect([query.get("about"), query.get("said"), query.get("confided")]).toEqual([
    "order:x:RB-1",
    '{"number":"R1"}',
    "{}",
  ]);
});

const PREFILL_QUERY = { said: '{"number":"R1"}', confided: "{}" };

it.each([
  ["with the tour step if that is ours", OWN_PARTY, PREFILL_QUERY],
  ["without the tour step if that belongs to another company", BANK, {}],
])("opens the form from the subject's own page %s", async (_, actingParty, prepared) => {
  const kind = "marketplace.invoiced";
  const tourStep: HomeEntry = {
    code: "thread.invoice",
    subject: M.ORDER,
    row: null,
    draft: null,
    time: null,
    names: { party: { en: actingParty === OWN_PARTY ? "Jilin Textiles" : "Elbufer Trade Bank" } },
    values: {
      shoes: actingParty,
      place: "13",
      of: "27",
      kind: `${kind}.1`,
      body: PREFILL_QUERY.said,
      private: PREFILL_QUERY.confided,
    },
  };
  const sold = { buyer: { party: M.SELLER }, seller: { party: OWN_PARTY }, invoices: [] };
  const order = M.orderDetail(sold, { actions: [{ kind, refused: null }] });
  renderApp(SAMPLE_SESSION, "#/", {
    home: () => ({ now: [], waiting: [], watch: [], thread: tourStep }),
    open: () => order,
  });
  // Start on the home page, so that an empty form cannot be caused by the tour not having loaded.
  await screen.findByTestId("thread");
  act(() => navigate(["subject", M.ORDER]));
  await userEvent.click(await screen.findByTestId(`action-${kind}`));
  const { parts, query } = parseRoute(window.location.hash);
  expect(parts).toEqual(["form", kind]);
  expect(Object.fromEntries(query)).toEqual({ about: M.ORDER, ...prepared });
});
