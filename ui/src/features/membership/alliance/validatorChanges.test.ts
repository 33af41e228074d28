// Tests the conversion between proposal form lines and validator changes.

import { describe, expect, it } from "vitest";
import { NEWCOMER, OPERATORS, VOTE_KEYS } from "./fixtures";
import { type ChangeEntry, changesToEntries, mapErrorToLine, parseChanges } from "./validatorChanges";

const [FIRST, , , LAST] = VOTE_KEYS;
const weightEntry = (key: string, weight: string): ChangeEntry => ({
  what: "weight",
  key,
  party: OPERATORS[0],
  weight,
});

describe("validator changes", () => {
  it("sorts by key and expands a replacement into two changes", () => {
    const result = parseChanges(
      [{ what: "replace", key: LAST, party: OPERATORS[3], weight: "7", next: NEWCOMER }, weightEntry(FIRST, "1,000")],
      "changes",
    );
    expect(result.inner).toEqual([]);
    expect(result.value).toEqual([
      { key: FIRST, party: OPERATORS[0], weight: 1000 },
      { key: LAST, party: OPERATORS[3], weight: 0 },
      { key: NEWCOMER, party: OPERATORS[3], weight: 7 },
    ]);
  });

  it("reports invalid input per field", () => {
    const result = parseChanges(
      [
        { what: "add", key: "did:key:z6MkO0", party: "", weight: "0" },
        { what: "remove" },
        weightEntry(FIRST, "1000001"),
      ],
      "changes",
    );
    expect(result.inner?.map((p) => [p.field, p.code])).toEqual([
      ["changes.0.key", "not-a-key"],
      ["changes.0.party", "required"],
      ["changes.0.weight", "not-a-weight"],
      ["changes.1.key", "required"],
      ["changes.2.weight", "not-a-weight"],
    ]);
  });

  it("rejects an empty list and duplicate keys", () => {
    expect(parseChanges([], "changes").problem).toBe("required");
    expect(parseChanges([weightEntry(FIRST, "2"), { what: "remove", key: FIRST }], "changes").problem).toBe(
      "key-twice",
    );
  });

  it("maps a rule's error back to its form line", () => {
    const entries: ChangeEntry[] = [
      { what: "replace", key: LAST, party: OPERATORS[3], weight: "1", next: NEWCOMER },
      weightEntry(FIRST, "1"),
    ];
    const ruleError = (field: string) => ({ code: "alliance.change-nothing", field, values: {}, retry: false });
    const at = (field: string) => mapErrorToLine(ruleError(field), "changes", entries, false).field;
    expect(at("changes.0.weight")).toBe("changes.1.weight");
    expect(at("changes.1.key")).toBe("changes.0.key");
    expect(at("changes.2.key")).toBe("changes.0.next");
    expect(at("changes")).toBe("changes");
    expect(mapErrorToLine(ruleError("changes.1.key"), "changes", entries, true).field).toBe("changes.1.key");
  });

  it("converts prefilled changes to form lines", () => {
    expect(changesToEntries([{ key: LAST, party: OPERATORS[3], weight: 0 }])).toMatchObject([
      { what: "remove", key: LAST },
    ]);
    expect(changesToEntries([{ key: LAST, party: OPERATORS[3], weight: 4, what: "replace" }])).toMatchObject([
      { what: "replace", weight: "4" },
    ]);
  });
});
