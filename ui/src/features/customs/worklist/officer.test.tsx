// Tests the officer's lists, the page of a declaration from a table, and the risk model.

import { fireEvent, screen, waitFor, within } from "@testing-library/react";
import { expect, it } from "vitest";
import type { Call, OfficerCase } from "../../../api/generated";
import { READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";
import { customsCase, FILING, GROSS_MASS_FINDING } from "../cases/fixtures";

const CHEAP: OfficerCase = {
  id: "ab12",
  number: "D-7",
  mrn: null,
  firm: "Rhein Home",
  eori: "DE777",
  goods: "Bed linen",
  value: { amount: 200_00, currency: "EUR" },
  points: 33,
  reasons: [
    { source: "finding", points: 20, text: GROSS_MASS_FINDING.reason },
    { source: "price", points: 13, text: { en: "Far below the median." } },
  ],
  prices: [
    {
      line: 1,
      tariff: "630231",
      currency: "EUR",
      per_kg: true,
      price: "1.996",
      median: "20.5",
      count: 22,
      percent: 10,
    },
  ],
  sanctions_names: [],
  decisions: [],
  row: null,
  table: "week.csv",
  waited: null,
  appeals: [],
  cells: [["Office", ["Duisburg"]]],
};

const pageOf = (cases: OfficerCase[]) => ({ cases, open: cases.length, closed: 0, tables: [], is_mixed: false });

it("lists a filing with its reasons, waiting time and appeal", async () => {
  const filing = { ...CHEAP, id: FILING, row: customsCase().row, waited: 180, appeals: [{ en: "The code is right." }] };
  renderPage(READY_SESSION, "#/customs/desk", { worklist: () => pageOf([filing]) });
  const line = within(await screen.findByTestId(`row-${FILING}`));
  for (const text of ["33", /441 kg were packed/, "Far below the median.", "3 hours", "Answer the appeal", /is right/])
    expect(line.getByText(text)).toBeTruthy();
  expect(await axeViolations()).toEqual([]);
});

it("leaves out minor reasons that most cases have", async () => {
  const unpacked = { source: "finding", points: 3, text: { en: "No lots are packed." } } as const;
  const usual = Array.from({ length: 10 }, (_, n) => ({ ...CHEAP, id: `u${n}`, points: 3, reasons: [unpacked] }));
  const split = { ...CHEAP, reasons: [unpacked, { ...unpacked, text: { en: "It may be split." } }] };
  renderPage(READY_SESSION, "#/customs/desk", { worklist: () => pageOf([split, ...usual]) });
  expect(await screen.findByText("It may be split.")).toBeTruthy();
  expect(screen.getAllByText(/Only minor findings/)).toHaveLength(10);
  expect(screen.queryByText("No lots are packed.")).toBeNull();
});

it("screens the parties that have a sanctions hit on the case's page", async () => {
  const transport = renderPage(READY_SESSION, "#/customs/case?id=ab12", {
    "officer-case": () => ({ ...CHEAP, sanctions_names: ["Rhein Home"] }),
  });
  const asked = { call: "sanctions-screen", names: ["Rhein Home"], subject: null };
  await waitFor(() => expect(requestsOf(transport, "sanctions-screen")).toEqual([asked]));
});

it("says when nothing waits, and searches the closed cases", async () => {
  const worklist = ({ query }: Extract<Call, { call: "worklist" }>) => ({
    ...pageOf(query.closed && query.text === "DE777" ? [CHEAP] : []),
    closed: 1,
  });
  renderPage(READY_SESSION, "#/customs/desk", { worklist });
  expect(await screen.findByText(/No cases await/)).toBeTruthy();
  fireEvent.click(screen.getByTestId("chip-closed"));
  fireEvent.change(screen.getByTestId("case-search"), { target: { value: "DE777" } });
  expect((await screen.findByRole("link", { name: "D-7" })).getAttribute("href")).toBe("#/customs/case?id=ab12");
});

it("offers only to open a table while there is no case at all", async () => {
  renderPage(READY_SESSION, "#/customs/desk", { worklist: () => pageOf([]) });
  await screen.findByText(/No cases await/);
  expect(screen.getByTestId("declarations-file")).toBeInTheDocument();
  expect(screen.queryByTestId(/^(chip-|case-search|export)/)).toBeNull();
});

it("leads from a search of the open cases to the closed one that matches", async () => {
  const mrn = "24GB1FR25DIMDJF1M4";
  const decisions = [{ decision: "refuse" as const, at_fault: true, note: "", at: "2026-12-22T10:00:00Z" }];
  const worklist = ({ query }: Extract<Call, { call: "worklist" }>) => ({
    ...pageOf(query.closed ? [{ ...CHEAP, number: mrn, mrn, decisions }] : []),
    closed: 1,
    tables: ["week.csv"],
  });
  renderPage(READY_SESSION, "#/customs/desk", { worklist });
  await screen.findByText("Remove the table week.csv");
  fireEvent.change(screen.getByTestId("case-search"), { target: { value: mrn } });
  expect(screen.getByText("Updating the list…")).toBeTruthy();
  expect(screen.queryByText("Remove the table week.csv")).toBeNull();
  fireEvent.click(await screen.findByText("Show them"));
  const line = (await screen.findByTestId("row-ab12")).textContent ?? "";
  expect(line).toContain("Entry refused");
  expect(line.split(mrn)).toHaveLength(2);
});

it("filters by source, and asks before it removes a table", async () => {
  const unpacked = { source: "finding", points: 3, text: { en: "No lots are packed." } } as const;
  const filing = { ...CHEAP, row: customsCase().row, table: null, reasons: [unpacked] };
  const cases = Array.from({ length: 20 }, (_, n) => ({ ...(n % 2 ? filing : CHEAP), id: `u${n}` }));
  const transport = renderPage(READY_SESSION, "#/customs/desk", {
    worklist: () => ({ ...pageOf(cases), tables: ["week.csv"], is_mixed: true }),
    "declarations-remove": () => ({ removed: 2, kept: 6 }),
  });
  fireEvent.click(await screen.findByTestId("chip-table"));
  await waitFor(() => expect(requestsOf(transport, "worklist").at(-1)).toMatchObject({ query: { source: "table" } }));
  expect(screen.queryByText("No lots are packed.")).toBeNull();
  fireEvent.click(screen.getByText("Remove the table week.csv"));
  const confirm = await screen.findByTestId("remove-table");
  expect(requestsOf(transport, "declarations-remove")).toEqual([]);
  fireEvent.click(confirm);
  expect(await screen.findByText(/Declarations removed: 2\. Kept.*: 6\./)).toBeTruthy();
  await waitFor(() => expect(screen.getByTestId("chip-table")).toHaveAttribute("aria-pressed", "false"));
});

it("compares the price of a declaration from a table and notes a decision", async () => {
  const transport = renderPage(READY_SESSION, "#/customs/case?id=ab12", {
    "officer-case": () => CHEAP,
    "declaration-decide": () => ({}),
  });
  expect((await screen.findByTestId("price-comparison")).textContent).toMatch(/2\.00 EUR per kg20\.50 EUR per kg10%22/);
  fireEvent.change(screen.getByTestId("field-note"), { target: { value: "Revalued" } });
  fireEvent.click(screen.getByTestId("field-at_fault"));
  fireEvent.click(screen.getByTestId("decide-release"));
  const noted = { call: "declaration-decide", id: "ab12", decision: "release", at_fault: true, note: "Revalued" };
  await waitFor(() => expect(requestsOf(transport, "declaration-decide")).toEqual([noted]));
  expect(await axeViolations()).toEqual([]);
});

it("warns of a model that is no better than chance", async () => {
  const trial = { rows: 400, base: 1_000, top_5: 500, top_10: 1_000 };
  const model = { label: "Fraud", rows: 2_000, offences: 200, terms: ["HS6 & Office"], held_out: trial };
  renderPage(READY_SESSION, "#/customs/model", { "risk-model": () => model });
  expect((await screen.findByTestId("risk-model")).textContent).toMatch(/HS subheading and Office.*no better than/);
});
