// Tests how the record page shows the effects of a record.

import { screen, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import type { RecordEffects, Row, SubjectEffect } from "../../../api/generated";
import { subjectUrl } from "../../../shared/navigation/route";
import { ENTRY, lotRow, ME, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";

const subjectRow = (type: string, number: string, more: Partial<Row> = {}): Row => ({
  ...lotRow(0),
  subject: `${type}:${ME}:${number}`,
  type,
  number,
  ...more,
});
const ANSWER_ENTRY = { ...ENTRY, id: "cd".repeat(32) };
const ORDER_ROW = subjectRow("order", "A1");
const fieldChange = (what: string, before: unknown, after: unknown) => ({ what, before, after });

const SUBJECT_EFFECTS: SubjectEffect[] = [
  {
    row: subjectRow("shipment", "S1"),
    took: "changed",
    collects: false,
    changes: [
      fieldChange("status", "under-way", "at-place"),
      fieldChange("place", { en: "Xi'an" }, { en: "Duisburg" }),
      fieldChange("exceptions", 1, 0),
    ],
  },
  {
    row: ORDER_ROW,
    took: "changed",
    collects: false,
    changes: [fieldChange("gist", ["not-there", 0], ["there-late", 5])],
  },
  {
    row: subjectRow("contract", "V1"),
    took: "changed",
    collects: false,
    changes: [fieldChange("gist", ["owed-growing", 250], ["owed", 250])],
  },
  {
    row: subjectRow("invoice", "R1"),
    took: "began",
    collects: false,
    changes: [fieldChange("status", null, "open"), fieldChange("number", null, "R1")],
  },
  { row: subjectRow("credit", "self"), took: "heard", collects: true, changes: [] },
];
const RECORD_EFFECTS: RecordEffects = {
  moved: SUBJECT_EFFECTS,
  followed: [
    {
      record: ANSWER_ENTRY,
      answers: ENTRY.id,
      moved: [{ row: ORDER_ROW, took: "noted", collects: false, changes: [] }],
    },
  ],
  cut: true,
};

describe("effects of a record", () => {
  it("are drawn as a graph and described per system", async () => {
    const transport = renderPage(READY_SESSION, `#/record/${ENTRY.id}`, { consequences: () => RECORD_EFFECTS });
    const part = await screen.findByTestId("moved");
    const effectOf = (type: string) => within(part).getAllByTestId(`moved-${type}`)[0];
    expect(effectOf("shipment")).toHaveTextContent("In transit → At Duisburg · Open exceptions: 1 → 0");
    expect(effectOf("order")).toHaveTextContent("Not arrived yet → Arrived 5 days late");
    expect(effectOf("contract")).toHaveTextContent("2.5% of the value owed, still accruing → 2.5% of the value owed");
    expect(effectOf("invoice")).toHaveTextContent("New: Issued");
    expect(effectOf("credit")).toHaveTextContent("Counts towards the score");
    expect(within(part).getByTestId("answer")).toHaveTextContent("Noted, unchanged");
    const drawn = within(part).getByTestId("trace-flow");
    expect(within(drawn).getByTestId(`trace-${ORDER_ROW.subject}`)).toHaveTextContent("Arrived 5 days late");
    // Five edges from the record to its subjects, and one from the order to the response.
    expect(drawn.querySelectorAll("path")).toHaveLength(6);
    expect(requestsOf(transport, "consequences")).toEqual([{ call: "consequences", record: ENTRY.id }]);
    expect(await axeViolations()).toEqual([]);
  });

  it("lead to another company's page instead of its credit file, which only it reads", async () => {
    const files = [ME, "did:key:other"].map((party) => ({
      row: subjectRow("credit", "self", { subject: `credit:${party}:self` }),
      took: "heard" as const,
      collects: true,
      changes: [],
    }));
    const consequences = () => ({ moved: files, followed: [], cut: false });
    renderPage(READY_SESSION, `#/record/${ENTRY.id}`, { consequences });
    const links = (await screen.findAllByTestId("moved-credit")).map((line) => within(line).getByRole("link"));
    const pages = [subjectUrl(`credit:${ME}:self`), subjectUrl("party:did:key:other:self")];
    expect(links.map((link) => link.getAttribute("href"))).toEqual(pages);
    await userEvent.click(screen.getByTestId("trace-credit:did:key:other:self"));
    expect(window.location.hash).toBe(pages[1]);
  });

  it("are not requested for an unconfirmed record", async () => {
    const waiting = { ...ENTRY, height: null, status: "signed" };
    const record = () => ({ entry: waiting, text: "", subjects: [], proof: [], documents: [] });
    const transport = renderPage(READY_SESSION, `#/record/${ENTRY.id}`, { record });
    await screen.findByTestId("record-page");
    await screen.findByTestId("proof");
    expect(requestsOf(transport, "consequences")).toEqual([]);
  });
});
