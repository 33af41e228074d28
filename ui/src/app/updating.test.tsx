// Tests that a list says that it is updating, and shows its rows once the core has them.

import { act, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import { lotRow, READY_SESSION } from "../test/mock-core";
import { renderApp } from "../test/render";

it("replaces outdated rows by the progress until the right ones are there", async () => {
  let left = 0;
  let row = lotRow(0);
  const transport = renderApp(READY_SESSION, "#/shipments", {
    list: () => {
      if (left > 0) throw { code: "updating", field: null, values: { left: String(left) }, retry: true };
      return { rows: [row], total: 1, chips: { all: 1 } };
    },
  });
  const outdated = await screen.findByTestId(`row-${row.subject}`);

  left = 9_000;
  act(() => transport.emit({ event: "touched", subjects: [] }));
  expect(await screen.findByTestId("updating")).toHaveTextContent("9,000");
  expect(outdated).not.toBeInTheDocument();
  expect(screen.queryByTestId("problem")).toBeNull();

  left = 4_500;
  await waitFor(() => expect(screen.getByRole("progressbar")).toHaveAttribute("aria-valuenow", "50"));

  left = 0;
  row = lotRow(1);
  await screen.findByTestId(`row-${row.subject}`);
  await waitFor(() => expect(screen.queryByTestId("updating")).toBeNull());
});
