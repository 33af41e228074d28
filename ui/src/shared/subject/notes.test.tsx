// Tests that a subject's notes are folded only while there are none.

import { screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import { lotRow, READY_SESSION } from "../../test/mock-core";
import { axeViolations, renderPage } from "../../test/render";
import { navigate, subjectUrl } from "../navigation/route";

const LOT = lotRow(0).subject;

it("shows a note without a click", async () => {
  const note = { id: "n1", mine: true, shared: false, text: "Call first", documents: [], at: READY_SESSION.time };
  renderPage(READY_SESSION, subjectUrl(LOT), { notes: () => ({ notes: [note], readers: [] }) });
  expect(await screen.findByTestId("note")).toHaveTextContent("Call first");
});

it("folds empty notes, opens them at the field, and does not fold what was typed", async () => {
  renderPage(READY_SESSION, subjectUrl(LOT), { notes: () => ({ notes: [], readers: [] }) });
  const folded = await screen.findByRole("button", { name: "Notes and files" });
  expect(screen.queryByTestId("note-text")).toBeNull();
  expect(await axeViolations()).toEqual([]);
  await userEvent.click(folded);
  await userEvent.keyboard("Half");
  navigate(["goods", "lots"]);
  await screen.findByTestId("tab-lots");
  navigate(["subject", LOT]);
  expect(await screen.findByTestId("note-text")).toHaveValue("Half");
  // An unsaved note outlives its page, and later test files open the same lot.
  await userEvent.clear(screen.getByTestId("note-text"));
});
