// Tests that every record kind, its private fields and its responses render as readable text.

import { MantineProvider } from "@mantine/core";
import { QueryClientProvider } from "@tanstack/react-query";
import { render, screen } from "@testing-library/react";
import { beforeEach, describe, expect, it } from "vitest";
import type { JsonValue, TimelineEntry } from "../../api/generated";
import { createQueryClient } from "../../api/hooks";
import { setTransport } from "../../api/host";
import { FORMS, PARTS } from "../../app/features";
import { i18next, type Language } from "../../app/i18n";
import { ENTRY, lotRow, mockTransport, READY_SESSION } from "../../test/mock-core";
import { RECORDS } from "../../test/records";
import { PartsContext } from "../navigation/parts";
import { SessionProvider } from "../session/session";
import { ReferencedRecords } from "../signing/ReferencedRecords";
import { ReviewScreen } from "../signing/ReviewScreen";
import { SigningProvider } from "../signing/signing";
import { RowStates } from "../subject/State";
import { Timeline } from "../subject/Timeline";
import { PrivateFields } from "./PrivateFields";
import { bodyOf, buildPayload, kindOf } from "./payload";
import { FormsContext, RecordBody } from "./RecordBody";

function renderWithProviders(inside: React.ReactNode, overrides: object = {}): HTMLElement {
  const transport = mockTransport(READY_SESSION);
  Object.assign(transport.overrides, overrides);
  setTransport(transport);
  return render(
    <QueryClientProvider client={createQueryClient()}>
      <SessionProvider session={READY_SESSION}>
        <FormsContext.Provider value={FORMS}>
          <PartsContext value={PARTS}>
            <MantineProvider withCssVariables={false} withGlobalClasses={false}>
              {inside}
            </MantineProvider>
          </PartsContext>
        </FormsContext.Provider>
      </SessionProvider>
    </QueryClientProvider>,
  ).container;
}

/** Collects the member names and enum values of a body, which must never be displayed raw. */
function rawIdentifiers(value: JsonValue | undefined): string[] {
  if (typeof value === "string") return /^[a-z]{1,20}(-[a-z0-9]+)*$/.test(value) ? [value] : [];
  if (Array.isArray(value)) return value.flatMap(rawIdentifiers);
  if (value === null || typeof value !== "object") return [];
  return Object.entries(value).flatMap(([name, inner]) => [name, ...rawIdentifiers(inner)]);
}

function textsOf(page: HTMLElement): string[] {
  const walker = document.createTreeWalker(page, NodeFilter.SHOW_TEXT);
  const texts: string[] = [];
  while (walker.nextNode())
    if (!walker.currentNode.parentElement?.closest("pre")) texts.push(walker.currentNode.textContent?.trim() ?? "");
  return texts;
}

describe.each(["en", "zh", "de"] as const)("every kind of record in %s", (language: Language) => {
  // The set-up returns to English before each test.
  beforeEach(async () => {
    await i18next.changeLanguage(language);
  });

  it.each(RECORDS.map((recordPayload) => [kindOf(recordPayload), recordPayload] as const))(
    "renders without raw identifiers: %s",
    (_, recordPayload) => {
      const texts = textsOf(renderWithProviders(<RecordBody payload={recordPayload} names={{}} />));
      const machine = new Set(rawIdentifiers(bodyOf(recordPayload) as JsonValue));
      expect(texts.filter((text) => machine.has(text) || /[{}_]|\[object/.test(text))).toEqual([]);
      expect(texts.length).toBeGreaterThan(0);
    },
  );
});

describe("private fields", () => {
  const quoted = RECORDS.find((recordPayload) => recordPayload.kind === "marketplace.quoted.1");
  const entry = (more: Partial<TimelineEntry>) => ({ ...ENTRY, ...(quoted && { payload: quoted }), ...more });

  it("show prices by line with their total", () => {
    const prices = { currency: "EUR", freight: 8_000, lines: [120_500] };
    const page = renderWithProviders(
      <PrivateFields entry={entry({ private: { prices, note: "As always" } })} names={{}} />,
    );
    const table = page.querySelector("table");
    expect(table).toHaveTextContent("120.5 kg × 10.00");
    expect(table?.querySelector("tfoot")).toHaveTextContent("EUR 1,285.00");
    expect(page).toHaveTextContent("As always");
  });

  it("are marked when undisclosed and omitted when absent", () => {
    const page = renderWithProviders(<PrivateFields entry={entry({ private_closed: ["prices"] })} names={{}} />);
    expect(page).toHaveTextContent("not yet received from Jilin Textiles: Prices");
    expect(renderWithProviders(<PrivateFields entry={ENTRY} names={{}} />)).toBeEmptyDOMElement();
  });
});

describe("a response", () => {
  const about = { order: "order:did:key:z6Mk:A1", request: "cd".repeat(32) };

  it("shows the refund that it answers", async () => {
    const closed = buildPayload("marketplace.return-closed", { ...about, refund: 10_000 });
    const entry = { ...ENTRY, payload: closed, private: { amount: { amount: 4_200, currency: "EUR" }, note: "Shown" } };
    const recordPayload = buildPayload("marketplace.refund-answered", { ...about, came: true });
    renderWithProviders(<ReferencedRecords payload={recordPayload} names={{}} shown={["note"]} />, {
      open: () => ({ timeline: [entry] }),
      record: ({ id }: { id: string }) =>
        id === entry.id ? { entry, subjects: [] } : Promise.reject({ code: "gone" }),
    });
    const referred = await screen.findByTestId("review-referred");
    expect(referred).toHaveTextContent("By Jilin Textiles");
    expect(referred).toHaveTextContent("EUR 42.00");
    expect(referred).not.toHaveTextContent("Shown");
  });

  it("shows the author of the referenced record in the review", async () => {
    const recordPayload = buildPayload("marketplace.return-answered", { ...about, agreed: true });
    const record = { payload: recordPayload, text: "", subjects: [], consequences: [], documents: [] };
    const review = { review: "r1", records: [record], fingerprint: "", problems: [] };
    renderWithProviders(
      <MantineProvider env="test">
        <SigningProvider>
          <ReviewScreen
            review={review}
            names={{}}
            kind={kindOf(recordPayload)}
            draft={null}
            after={[]}
            onBack={() => {}}
          />
        </SigningProvider>
      </MantineProvider>,
      { record: () => ({ entry: ENTRY, subjects: [] }) },
    );
    expect(await screen.findByTestId("review-referred")).toHaveTextContent("By Jilin Textiles");
  });

  it.each([
    ["invoice-answered", { owed: false }, "Disputed"],
    ["return-answered", { agreed: true }, "Return approved"],
    ["refund-answered", { came: false }, "Refund not received"],
  ])("shows its outcome in the timeline: %s", (kind, body, text) => {
    const entry = { ...ENTRY, payload: buildPayload(`marketplace.${kind}`, body) };
    expect(renderWithProviders(<Timeline entries={[entry]} names={{}} />)).toHaveTextContent(text);
  });

  it("names a clause by its title", async () => {
    const view = { type: "contract", clauses: [{ title: { en: "Late delivery" } }] };
    const recordPayload = buildPayload("contracts.met", { contract: "contract:did:key:z6Mk:V1", clause: 0 });
    renderWithProviders(<RecordBody payload={recordPayload} names={{}} without={["contract"]} />, {
      open: () => ({ view }),
    });
    expect(await screen.findByText("1. Late delivery")).toBeVisible();
  });
});

it("shows a short delivery as delivered first, and a recalled one as recalled", () => {
  const discrepancy = { missing: 2, shortage: true, damage: false };
  const first = (recalled: boolean) => {
    const row = { ...lotRow(0), type: "shipment", status: "delivered", discrepancy, recalled };
    const page = renderWithProviders(<RowStates row={row} problemsFirst />);
    return page.querySelector<HTMLElement>("[data-testid^=state-]")?.dataset.testid;
  };
  expect([false, true].map(first)).toEqual(["state-delivered", "state-recalled"]);
});

it.each([
  [0, false],
  [14, true],
])("shows an invoice's payment period of %i days only as the minimum that it is", (days, isShown) => {
  const payment_period = { days, start: "2027-01-04T09:57:00.000Z" };
  const payload = buildPayload("marketplace.invoiced", {
    number: "R-1",
    due: "2027-01-29T23:59:59.999Z",
    payment_period,
  });
  const { textContent } = renderWithProviders(<RecordBody payload={payload} names={{}} />);
  expect(textContent).toContain("Due date");
  expect([textContent?.includes("Minimum payment period"), textContent?.includes("Days")]).toEqual([isShown, isShown]);
});
