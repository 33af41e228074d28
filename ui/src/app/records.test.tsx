import { MantineProvider } from "@mantine/core";
import { QueryClientProvider } from "@tanstack/react-query";
import { render, screen } from "@testing-library/react";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { JsonValue, TimelineEntry } from "../api/generated";
import { newClient } from "../api/hooks";
import { enterBy } from "../api/host";
import { ENTRY, mockDoor, READY } from "../api/mock";
import { RECORDS } from "../api/mock-records";
import { Confided } from "../shared/Confided";
import { bodyOf, kindOf, payload } from "../shared/payload";
import { Referred } from "../shared/Referred";
import { ReviewScreen } from "../shared/ReviewScreen";
import { FormsContext, Said } from "../shared/Said";
import { SessionProvider } from "../shared/session";
import { SigningProvider } from "../shared/signing";
import { Timeline } from "../shared/Timeline";
import { i18next, type Language, learn } from "./i18n";
import { FORMS } from "./Pages";

function shown(inside: React.ReactNode, own: object = {}): HTMLElement {
  const door = mockDoor(READY);
  Object.assign(door.own, own);
  enterBy(door);
  return render(
    <QueryClientProvider client={newClient()}>
      <SessionProvider session={READY}>
        <FormsContext.Provider value={FORMS}>{inside}</FormsContext.Provider>
      </SessionProvider>
    </QueryClientProvider>,
  ).container;
}

/** Names of members and of choices, as only machines write them. */
function machineWords(value: JsonValue | undefined): string[] {
  if (typeof value === "string") return /^[a-z]{1,20}(-[a-z0-9]+)*$/.test(value) ? [value] : [];
  if (Array.isArray(value)) return value.flatMap(machineWords);
  if (value === null || typeof value !== "object") return [];
  return Object.entries(value).flatMap(([name, inner]) => [name, ...machineWords(inner)]);
}

function textsOf(page: HTMLElement): string[] {
  const walker = document.createTreeWalker(page, NodeFilter.SHOW_TEXT);
  const texts: string[] = [];
  while (walker.nextNode())
    if (!walker.currentNode.parentElement?.closest("pre")) texts.push(walker.currentNode.textContent?.trim() ?? "");
  return texts;
}

describe.each(["en", "zh", "de"] as const)("every kind of record in %s", (language: Language) => {
  beforeAll(async () => {
    await learn(language);
    await i18next.changeLanguage(language);
  });
  afterAll(() => i18next.changeLanguage("en"));

  it.each(RECORDS.map((said) => [kindOf(said), said] as const))("reads in words: %s", (_, said) => {
    const texts = textsOf(shown(<Said payload={said} names={{}} />));
    const machine = new Set(machineWords(bodyOf(said) as JsonValue));
    expect(texts.filter((text) => machine.has(text) || /[{}_]|\[object/.test(text))).toEqual([]);
    expect(texts.length).toBeGreaterThan(0);
  });
});

describe("what a record says to some only", () => {
  const quoted = RECORDS.find((said) => said.kind === "marketplace.quoted.1");
  const entry = (more: Partial<TimelineEntry>) => ({ ...ENTRY, ...(quoted && { payload: quoted }), ...more });

  it("shows prices by line with their sum", () => {
    const prices = { currency: "EUR", freight: 8_000, lines: [120_500] };
    const page = shown(<Confided entry={entry({ private: { prices, note: "As always" } })} names={{}} />);
    const table = page.querySelector("table");
    expect(table).toHaveTextContent("120.5 kg × 10.00");
    expect(table?.querySelector("tfoot")).toHaveTextContent("EUR 1,285.00");
    expect(page).toHaveTextContent("As always");
  });

  it("says what is not open, and shows nothing where nothing is private", () => {
    const page = shown(<Confided entry={entry({ private_closed: ["prices"] })} names={{}} />);
    expect(page).toHaveTextContent("still on its way from Jilin Textiles: Prices");
    expect(shown(<Confided entry={ENTRY} names={{}} />)).toBeEmptyDOMElement();
  });
});

describe("an answer", () => {
  const about = { order: "order:did:key:z6Mk:A1", request: "cd".repeat(32) };

  it("is signed with the refund in sight that it answers", async () => {
    const closed = payload("marketplace.return-closed", { ...about, refund: 10_000 });
    const entry = { ...ENTRY, payload: closed, private: { amount: { amount: 4_200, currency: "EUR" }, note: "Shown" } };
    const said = payload("marketplace.refund-answered", { ...about, came: true });
    shown(<Referred payload={said} names={{}} shown={["note"]} />, {
      open: () => ({ timeline: [entry] }),
      record: ({ id }: { id: string }) =>
        id === entry.id ? { entry, subjects: [] } : Promise.reject({ code: "gone" }),
    });
    const referred = await screen.findByTestId("review-referred");
    expect(referred).toHaveTextContent("By Jilin Textiles");
    expect(referred).toHaveTextContent("EUR 42.00");
    expect(referred).not.toHaveTextContent("Shown");
  });

  it("shows on the page where it is signed who said what it answers", async () => {
    const said = payload("marketplace.return-answered", { ...about, agreed: true });
    const record = { payload: said, text: "", subjects: [], consequences: [], documents: [] };
    const review = { review: "r1", records: [record], fingerprint: "", problems: [] };
    shown(
      <MantineProvider env="test">
        <SigningProvider>
          <ReviewScreen review={review} names={{}} kind={kindOf(said)} draft={null} after={[]} onBack={() => {}} />
        </SigningProvider>
      </MantineProvider>,
      { record: () => ({ entry: ENTRY, subjects: [] }) },
    );
    expect(await screen.findByTestId("review-referred")).toHaveTextContent("By Jilin Textiles");
  });

  it.each([
    ["invoice-answered", { owed: false }, "Disputed"],
    ["return-answered", { agreed: true }, "The goods may go back"],
    ["refund-answered", { came: false }, "The money has not come"],
  ])("says yes or no on the time line: %s", (kind, body, words) => {
    const entry = { ...ENTRY, payload: payload(`marketplace.${kind}`, body) };
    expect(shown(<Timeline entries={[entry]} names={{}} />)).toHaveTextContent(words);
  });

  it("names a clause by its title", async () => {
    const view = { type: "contract", clauses: [{ title: { en: "Late delivery" } }] };
    const said = payload("contracts.met", { contract: "contract:did:key:z6Mk:V1", clause: 0 });
    shown(<Said payload={said} names={{}} without={["contract"]} />, { open: () => ({ view }) });
    expect(await screen.findByText("1. Late delivery")).toBeVisible();
  });
});
