// Tests the entries for H1, the omissions of a total, China's receipts and the page of rules.

import { fireEvent, screen, waitFor, within } from "@testing-library/react";
import { expect, it } from "vitest";
import type { Call, DataElement, FilingData } from "../../../api/generated";
import { READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";
import { customsCase, filingDraft, SHIPMENT } from "../cases/fixtures";

const error = (code: string, values = {}) => ({ code, field: null, values, retry: false });
const RULES = { edition: "2026-11-01", custom: false, bundled: "2026-11-01", rates: null };

function mockData({ typed }: Extract<Call, { call: "filing-data" }>): FilingData {
  const form = (typed?.private.import_form ?? {}) as Record<string, string>;
  const element = (name: string, entered: boolean): DataElement => {
    const value = form[name] ?? "";
    const problem = value ? null : error("format.missing");
    return { item: null, name, number: "", value, required: true, entered, codes: [], compared: false, problem };
  };
  const elements = [element("office", true), element("preference", true), element("exporter.address", false)];
  return { data_set: "H1", elements, summary: [] };
}

const choose = (id: string, name: string, text: string) =>
  fireEvent.change(screen.getByTestId(id), { target: { files: [new File([text], name)] } });

it("asks only for missing entries, signs them with the proposed ones, and names what the total lacks", async () => {
  const transport = renderPage(READY_SESSION, `#/customs/declare?side=eu&shipment=${encodeURIComponent(SHIPMENT)}`, {
    "filing-draft": () => {
      const draft = filingDraft("eu-h1");
      return { ...draft, private: { ...draft.private, import_form: { preference: "100" } } };
    },
    "customs-check": () => [customsCase()],
    "filing-data": mockData,
    "customs-rules": () => RULES,
  });
  fireEvent.click(within(await screen.findByTestId("way-eu-h1")).getByRole("button"));
  fireEvent.change(await screen.findByTestId("field-import_form.office"), { target: { value: " DE002851" } });
  expect(screen.getByText("No preference (100)")).toBeTruthy();
  expect(screen.queryByTestId("field-import_form.preference")).toBeNull();
  expect(screen.getByTestId("form-gaps").textContent).toBe(
    "Missing: Exporter’s street (under Exporter → Change → Postal address)",
  );
  expect((await screen.findByTestId("landed-lacks")).textContent).toContain("The total lacks");
  expect((await screen.findAllByTestId("rules-date")).at(-1)?.textContent).toContain("No duty rates imported");
  fireEvent.click(screen.getByTestId("review"));
  await waitFor(() => expect(requestsOf(transport, "review")).toHaveLength(1));
  const signed = requestsOf(transport, "review")[0]?.private?.[0];
  expect(signed?.import_form).toEqual({ office: "DE002851", preference: "100" });
});

it("recognises a receipt on the import page", async () => {
  const receipt = { answers: "declaration", number: "X-1", status: "100", outcome: "rejected", info: "毛重有误" };
  const unmatched = [{ ...receipt, at: "2026-12-01T01:00:00.000Z", list_number: null }];
  const transport = renderPage(READY_SESSION, "#/import", {
    "customs-receipts-import": () => ({ added: 0, known: 0, filings: [], unmatched, problems: [] }),
  });
  await screen.findByTestId("import-drop");
  choose("import-drop-file", "604.xml", "<a><ceb:returnStatus>100</ceb:returnStatus></a>");
  const row = (await screen.findByTestId("receipt-table")).textContent;
  for (const part of ["Rejected by customs (100)", "毛重有误", "No declaration"]) expect(row).toContain(part);
  expect(requestsOf(transport, "import-preview")).toEqual([]);
});

it("shows why rates were refused, and offers the way back to the built-in pack", async () => {
  const transport = renderPage(READY_SESSION, "#/customs/rules", {
    "customs-rules": () => ({ ...RULES, custom: true, edition: "2026-01-01" }),
    "customs-rules-change": ({ file }) => {
      if (file) throw error("filings.rates-twice", { code: "9405" });
      return RULES;
    },
  });
  expect(await screen.findByText(/built-in rules are newer/)).toBeTruthy();
  choose("rules-rates-file", "rates.csv", "Code,Rate");
  expect((await screen.findByTestId("problem")).textContent).toContain("two different rates");
  fireEvent.click(screen.getByTestId("rules-pack-reset"));
  await waitFor(() =>
    expect(requestsOf(transport, "customs-rules-change")[1]).toMatchObject({ part: "pack", file: null }),
  );
});
