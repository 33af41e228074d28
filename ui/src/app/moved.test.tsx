import { screen, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import type { Consequences, Moved, Row } from "../api/generated";
import { ENTRY, lotRow, ME, READY } from "../api/mock";
import { asked, start, violations } from "./test-start";

const row = (type: string, number: string, more: Partial<Row> = {}): Row => ({
  ...lotRow(0),
  subject: `${type}:${ME}:${number}`,
  type,
  number,
  ...more,
});
const ANSWER = { ...ENTRY, id: "cd".repeat(32) };
const ORDER = row("order", "A1");
const shift = (what: string, before: unknown, after: unknown) => ({ what, before, after });

const MOVED: Moved[] = [
  {
    row: row("shipment", "S1"),
    took: "changed",
    collects: false,
    changes: [
      shift("status", "under-way", "at-place"),
      shift("place", { en: "Xi'an" }, { en: "Duisburg" }),
      shift("exceptions", 1, 0),
    ],
  },
  { row: ORDER, took: "changed", collects: false, changes: [shift("gist", ["not-there", 0], ["there-late", 5])] },
  {
    row: row("contract", "V1"),
    took: "changed",
    collects: false,
    changes: [shift("gist", ["owed-growing", 250], ["owed", 250])],
  },
  {
    row: row("invoice", "R1"),
    took: "began",
    collects: false,
    changes: [shift("status", null, "open"), shift("number", null, "R1")],
  },
  { row: row("credit", "self"), took: "heard", collects: true, changes: [] },
];
const SEEN: Consequences = {
  moved: MOVED,
  followed: [
    { record: ANSWER, answers: ENTRY.id, moved: [{ row: ORDER, took: "noted", collects: false, changes: [] }] },
  ],
  cut: true,
};

describe("what a record moved", () => {
  it("is drawn, and told in words for each room", async () => {
    const door = start(READY, `#/record/${ENTRY.id}`, { consequences: () => SEEN });
    const part = await screen.findByTestId("moved");
    const says = (type: string) => within(part).getAllByTestId(`moved-${type}`)[0];
    expect(says("shipment")).toHaveTextContent("Under way → At Duisburg · Open exceptions: 1 → 0");
    expect(says("order")).toHaveTextContent("Not there yet → Arrived 5 days late");
    expect(says("contract")).toHaveTextContent("2.5% of the value owed, growing → 2.5% of the value owed");
    expect(says("invoice")).toHaveTextContent("New: Not answered");
    expect(says("credit")).toHaveTextContent("Kept for its score");
    expect(within(part).getByTestId("answer")).toHaveTextContent("Noted, unchanged");
    const drawn = within(part).getByTestId("trace-flow");
    expect(within(drawn).getByTestId(`trace-${ORDER.subject}`)).toHaveTextContent("Arrived 5 days late");
    // The record to five subjects, and the order to the answer.
    expect(drawn.querySelectorAll("path")).toHaveLength(6);
    expect(asked(door, "consequences")).toEqual([{ call: "consequences", record: ENTRY.id }]);
    expect(await violations()).toEqual([]);
  });

  it("is not asked for while the record is in no block", async () => {
    const waiting = { ...ENTRY, height: null, status: "signed" };
    const record = () => ({ entry: waiting, text: "", subjects: [], proof: [], documents: [] });
    const door = start(READY, `#/record/${ENTRY.id}`, { record });
    await screen.findByTestId("record-page");
    await screen.findByTestId("proof");
    expect(asked(door, "consequences")).toEqual([]);
  });
});
