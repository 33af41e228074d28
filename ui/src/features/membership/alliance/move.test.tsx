// Tests joining an alliance with the company's data.

import { screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import type { MoveStatus } from "../../../api/generated";
import { READY_SESSION } from "../../../test/mock-core";
import { renderPage } from "../../../test/render";

it("says what validators will see before it applies", async () => {
  let status: MoveStatus = {
    stage: "none",
    network: "Rail lane",
    code: null,
    copied: 0,
    total: 0,
    archived: 0,
    bringing: false,
    obstacle: null,
  };
  renderPage(READY_SESSION, "#/network/move", {
    "move-status": () => status,
    "move-preview": () => ({
      network: "Rail lane",
      validators: ["Duisburg"],
      follows: false,
      kinds: { "marketplace.invoiced": 412, "parties.annotated": 30, "logistics.annotated": 7 },
      clear_names: 0,
      new_party: "did:key:zNew",
      suspect: 0,
      archived: 380,
      obstacles: [],
    }),
    "move-start": () => {
      status = { ...status, stage: "applying", code: "4711" };
      return status;
    },
  });
  await screen.findByTestId("move-drop");
  const input = screen.getByTestId("move-page").querySelector("input[type=file]") as HTMLInputElement;
  await userEvent.upload(input, new File(["{}"], "invitation.json", { type: "application/json" }));
  expect(await screen.findByTestId("move-preview")).toHaveTextContent(/Duisburg.*do not see: 380.*412/);
  expect(screen.getByTestId("move-preview")).toHaveTextContent(/new ID.*did:key:zNew.*Note or details\s*37/);
  await userEvent.click(screen.getByTestId("move-start"));
  expect(await screen.findByTestId("move-progress")).toHaveTextContent("4711");
});
