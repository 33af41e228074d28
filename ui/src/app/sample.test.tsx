import { act, screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import type { HomeEntry, PartyView, Session } from "../api/generated";
import { READY } from "../api/mock";
import * as M from "../api/mock-orders";
import { go, parse } from "../shared/route";
import { asked, start, violations } from "./test-start";

const BANK = "did:key:z6MkbankBankBankBankBankBankBankBankBankBankBankBan";

function shoe(party: string, en: string, role: "exporter" | "lender"): PartyView {
  const profile = { name: { en }, country: "CN", identifiers: [], roles: [role] };
  return { subject: `party:${party}:self`, party, profile, mandates: [] };
}

const us = READY.party ?? "";
const SAMPLE: Session = {
  ...READY,
  sample: true,
  shoes: [shoe(us, "Jilin Textiles", "exporter"), shoe(BANK, "Elbufer Trade Bank", "lender")],
};

it("puts one in the shoes of any firm of the sample, and says what it does", async () => {
  const door = start(SAMPLE);
  door.own["step-into"] = ({ party }) => {
    door.session = { ...SAMPLE, party };
    return door.session;
  };
  const shoes = await screen.findByTestId("shoes");
  expect(shoes).toHaveValue("Jilin Textiles");
  expect(shoes).toHaveAttribute("data-at", "0");
  await userEvent.click(shoes);
  expect(await screen.findByTestId("shoes-1")).toHaveTextContent("Elbufer Trade BankLender");
  expect(await violations()).toEqual([]);
  await userEvent.click(screen.getByTestId("shoes-1"));
  await waitFor(() => expect(screen.getByTestId("shoes")).toHaveAttribute("data-at", "1"));
  expect(asked(door, "step-into")).toEqual([{ call: "step-into", party: BANK }]);
});

it("follows the thread: whose step it is, how far one is, and the form with what is said in clear and to some only", async () => {
  const thread: HomeEntry = {
    code: "thread.invoice",
    subject: "order:x:RB-1",
    row: null,
    draft: null,
    time: null,
    names: { party: { en: "Jilin Textiles" } },
    values: { shoes: us, place: "13", of: "27", kind: "marketplace.invoiced", body: '{"number":"R1"}', private: "{}" },
  };
  start(SAMPLE, "#/", { home: () => ({ now: [], waiting: [], watch: [], thread }) });
  expect(await screen.findByTestId("thread")).toHaveTextContent("Step 13 of 27");
  expect(screen.getByTestId("thread")).toHaveTextContent("Send the invoice.");
  await userEvent.click(screen.getByTestId("thread-go"));
  const query = new URLSearchParams(window.location.hash.split("?")[1]);
  expect([query.get("about"), query.get("said"), query.get("confided")]).toEqual([
    "order:x:RB-1",
    '{"number":"R1"}',
    "{}",
  ]);
});

const PREPARED = { said: '{"number":"R1"}', confided: "{}" };

it.each([
  ["with the thread's step if that is ours", us, PREPARED],
  ["without the thread's step if that is another firm's", BANK, {}],
])("opens the form from the subject's own page %s", async (_, shoes, prepared) => {
  const kind = "marketplace.invoiced";
  const thread: HomeEntry = {
    code: "thread.invoice",
    subject: M.ORDER,
    row: null,
    draft: null,
    time: null,
    names: { party: { en: shoes === us ? "Jilin Textiles" : "Elbufer Trade Bank" } },
    values: { shoes, place: "13", of: "27", kind: `${kind}.1`, body: PREPARED.said, private: PREPARED.confided },
  };
  const sold = { buyer: { party: M.SELLER }, seller: { party: us }, invoices: [] };
  const order = M.order(sold, { actions: [{ kind, refused: null }] });
  start(SAMPLE, "#/", { home: () => ({ now: [], waiting: [], watch: [], thread }), open: () => order });
  // By way of the home page, so that an empty form cannot mean that the thread had not come yet.
  await screen.findByTestId("thread");
  act(() => go(["subject", M.ORDER]));
  await userEvent.click(await screen.findByTestId(`action-${kind}`));
  const { parts, query } = parse(window.location.hash);
  expect(parts).toEqual(["form", kind]);
  expect(Object.fromEntries(query)).toEqual({ about: M.ORDER, ...prepared });
});
