// Tests how a page and a review show what stands against goods.

import { screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import type { Concern, Review, SigningEffect } from "../../../api/generated";
import { reviewConcerns } from "../../../shared/signing/concernWarnings";
import { hasWarnings, recallWarnings } from "../../../shared/signing/signing";
import { ENTRY, lotRow, READY_SESSION } from "../../../test/mock-core";
import { renderPage } from "../../../test/render";

const { subject } = lotRow(0);
const FAILED: Concern = {
  kind: "failed-inspection",
  subject,
  number: "A",
  what: { en: "Leaks" },
  by: { en: "Lab" },
  since: null,
  hazard: null,
};

function reviewWith(...consequences: SigningEffect[]): Review {
  const record = { payload: ENTRY.payload, text: "", subjects: [], documents: [], consequences };
  return { review: "r", fingerprint: "AB", problems: [], records: [record] };
}

it.each([true, false])("folds a long list by kind, and names unknowns only in an alliance (%s)", async (shared) => {
  const found: Concern[] = [..."ABCDE"].map((number) => ({ ...FAILED, number }));
  found.push({ ...FAILED, kind: "expiry" });
  renderPage({ ...READY_SESSION, shared }, `#/subject/${encodeURIComponent(subject)}`, {
    concerns: () => ({ found, unknown: ["material-recall"], clear: ["recall"] }),
  });
  expect(await screen.findByTestId("concern-expiry")).toHaveTextContent(
    "Lot A has expired, or will before it arrives.",
  );
  const failures = screen.getAllByTestId("concern-failed-inspection");
  expect(failures).toHaveLength(3);
  expect(failures[0]).toHaveTextContent("A has failed an inspection. Leaks · Lab");
  expect(screen.queryByText("Sealroad could not check for: Recall of a material") !== null).toBe(shared);
  await userEvent.click(screen.getByText("Show all 6"));
  expect(screen.getAllByTestId("concern-failed-inspection")).toHaveLength(5);
});

it("interrupts signing in one step for a concern, but not for an unknown", () => {
  const unknown = { code: "consequence.concerns-unknown", values: { kinds: "seizure,hold" }, names: {} };
  const recall = { code: "consequence.concern-recall", values: { subject, number: "A" }, names: {} };
  expect(reviewConcerns(reviewWith(unknown)).unknown).toEqual(["seizure", "hold"]);
  expect(hasWarnings(reviewWith(unknown))).toBe(false);
  expect(hasWarnings(reviewWith(recall))).toBe(true);
  expect(recallWarnings(reviewWith(recall, { ...recall, code: "consequence.recall-covers" }))).toEqual([]);
});

it("says that concerns may be missing while no validator is reached", async () => {
  renderPage(
    { ...READY_SESSION, shared: true, height: 7, validators: [0, 4], no_quorum: true },
    `#/subject/${encodeURIComponent(subject)}`,
  );
  expect(await screen.findByTestId("concerns-stale")).toHaveTextContent("This computer is not up to date.");
});
