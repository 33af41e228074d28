// Tests repairing a damaged ledger from the UI.

import { act, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import { READY_SESSION, REPAIR_RESULT } from "../test/mock-core";
import { axeViolations, renderApp, requestsOf } from "../test/render";

const DAMAGE_ERROR = {
  code: "node.damaged",
  field: null,
  values: { file: "ledger.db", reason: "block 7" },
  retry: false,
};

it("repairs a damaged ledger and shows progress and result", async () => {
  let repaired = false;
  let finish = () => {};
  const transport = renderApp(READY_SESSION, "#/", {
    session: () => {
      if (!repaired) throw DAMAGE_ERROR;
      return READY_SESSION;
    },
    repair: () =>
      new Promise((done) => {
        finish = () => {
          repaired = true;
          done(REPAIR_RESULT);
        };
      }),
  });
  await userEvent.click(await screen.findByTestId("repair"));
  expect(screen.getByTestId("repair-at")).toHaveTextContent("Checking for damage…");
  act(() => transport.emit({ event: "repair", height: 1200, of: 48_120 }));
  expect(screen.getByTestId("repair-at")).toHaveTextContent("Block 1,200 of 48,120");
  expect(await axeViolations()).toEqual([]);
  act(() => finish());
  const result = await screen.findByTestId("mended");
  expect(result).toHaveTextContent("The ledger has been repaired.2 blocks came from other validators.");
  await userEvent.click(screen.getByTestId("mended-on"));
  expect(await screen.findByTestId("search-field")).toBeVisible();
  expect(requestsOf(transport, "repair")).toHaveLength(1);
});
