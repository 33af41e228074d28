// Tests the dialog that prints the papers of a selection.

import { fireEvent, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import { ME, READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";

it("stores what the customs forms lack and prints again", async () => {
  const entry = { about: `party:${ME}`, name: "packaging-grams", value: "50" };
  const gap = {
    ...entry,
    group: "general" as const,
    owner: "",
    label: "Packaging",
    value: "",
    options: [],
    problem: null,
  };
  const core = renderPage(READY_SESSION, "#/parcels?stage=shipped", {
    "parcels-list": () => ({ rows: [], total: 1, stages: { all: 1 }, statuses: {}, undeclared: {}, days: {} }),
    "parcels-select": () => [`order:${ME}:LUMA-1`],
    "parcels-print": () => ({ files: [], problems: [], notes: [], gaps: [gap], needs_website: false }),
    "parcels-customs-save": () => ({}),
  });
  fireEvent.click(await screen.findByRole("checkbox"));
  fireEvent.click(await screen.findByTestId("parcels-print"));
  fireEvent.click(await screen.findByTestId("parcels-print-save"));
  fireEvent.change(await screen.findByLabelText("Packaging"), { target: { value: "50" } });
  fireEvent.click(screen.getByTestId("parcels-print-save"));
  await waitFor(() => expect(requestsOf(core, "parcels-print")).toHaveLength(2));
  expect(requestsOf(core, "parcels-customs-save")).toMatchObject([{ entries: [entry] }]);
});
