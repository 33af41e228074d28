// Tests the entries of Home.

import { screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { lotRow, READY_SESSION } from "../../test/mock-core";
import { renderApp } from "../../test/render";

it("dates a hidden recall by its day, which is all that is disclosed", async () => {
  const time = "2026-03-05T00:00:00.000Z";
  const entry = { code: "recall-hidden", row: lotRow(0), time, values: {}, names: {}, draft: null };
  renderApp(READY_SESSION, "#/", { home: () => ({ now: [], waiting: [], watch: [entry], thread: null }) });
  expect(await screen.findByTitle(time)).toHaveTextContent(/^5 Mar/);
});
