// Tests the quorum margin, sync status and membership status.

import { describe, expect, it } from "vitest";
import { STALE_AFTER_MS, syncStatus } from "../../../shared/session/syncStatus";
import { READY_SESSION } from "../../../test/mock-core";
import { ALLIANCE_PAGE, SOLO_PAGE } from "./fixtures";
import { membershipStatus, quorumMargin } from "./networkStatus";

/** A page with these validator weights, where all signed the latest block and `reached` marks the reachable ones. */
function pageWithValidators(weights: number[], reached: boolean[]) {
  const first = ALLIANCE_PAGE.validators[0];
  if (!first) throw new Error("no validator");
  return { validators: weights.map((weight, n) => ({ ...first, weight, agreed: true, reached: reached[n] ?? false })) };
}
const firstNTrue = (count: number, total: number) => Array.from({ length: total }, (_, n) => n < count);

describe("quorumMargin", () => {
  it.each([
    [4, 4, 3, 1],
    [3, 4, 3, 0],
    [2, 4, 3, -1],
    [7, 7, 5, 2],
    [6, 7, 5, 1],
    [4, 7, 5, -1],
    [1, 1, 1, 0],
  ])("%i of %i available, %i needed: %i may fail", (agree, all, needed, spare) => {
    const heavy = pageWithValidators(Array(all).fill(5), firstNTrue(agree, all));
    expect(quorumMargin(heavy)).toEqual({ agree, all, needed, spare, weighed: false });
  });

  it("assumes the heaviest fail and reports unequal weights", () => {
    expect(quorumMargin(pageWithValidators([40, 20, 20, 20], firstNTrue(4, 4)))).toEqual({
      agree: 100,
      all: 100,
      needed: 67,
      spare: 0,
      weighed: true,
    });
    expect(quorumMargin(pageWithValidators([25, 25, 25, 24, 1], firstNTrue(5, 5))).spare).toBe(1);
  });
});

describe("syncStatus", () => {
  const now = () => new Date().toISOString();
  const aged = (milliseconds: number) => new Date(Date.now() - milliseconds).toISOString();

  it("is lost without a quorum by weight, whatever the number of validators", () => {
    expect(syncStatus({ ...READY_SESSION, validators: [2, 4], time: now() })).toBe("fresh");
    expect(syncStatus({ ...READY_SESSION, validators: [3, 4], no_quorum: true, time: now() })).toBe("lost");
    expect(syncStatus({ ...READY_SESSION, validators: [0, 1], shared: false, time: aged(10 * STALE_AFTER_MS) })).toBe(
      "fresh",
    );
    expect(syncStatus({ ...READY_SESSION, no_quorum: true, height: 0, time: null })).toBe("fresh");
  });

  it("is old after two minutes without a block", () => {
    expect(syncStatus({ ...READY_SESSION, validators: [4, 4], time: aged(STALE_AFTER_MS - 30_000) })).toBe("fresh");
    expect(syncStatus({ ...READY_SESSION, validators: [4, 4], time: aged(STALE_AFTER_MS + 30_000) })).toBe("old");
  });
});

describe("membershipStatus", () => {
  const member = (status: "proposed" | "admitted" | "suspended") => ({
    ...ALLIANCE_PAGE,
    operator: false,
    members: [{ party: ALLIANCE_PAGE.party, name: {}, standing: status, votes: [] }],
  });

  it("lets operators, admitted members and solo ledgers submit", () => {
    expect(membershipStatus(ALLIANCE_PAGE)).toBe("speaks");
    expect(membershipStatus(SOLO_PAGE)).toBe("speaks");
    expect(membershipStatus(member("admitted"))).toBe("speaks");
  });

  it("reports waiting and suspended members", () => {
    expect(membershipStatus(member("proposed"))).toBe("waiting");
    expect(membershipStatus({ ...ALLIANCE_PAGE, operator: false, members: [] })).toBe("waiting");
    expect(membershipStatus(member("suspended"))).toBe("suspended");
  });
});
