// Tests the section of Settings that shows and changes the series of document numbers.

import { fireEvent, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import { READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";

const LEARNT = { pattern: "R-{#}", restart: "period", is_set: false, learnt_from: "R-7", next: "R-8", counter: 8 };

it("previews a pattern with its counter, and saves it", async () => {
  const transport = renderPage(READY_SESSION, "#/settings", {
    "number-series": ({ setting }) => (setting?.counter === 41 ? { ...LEARNT, next: "A27-041" } : LEARNT),
    "number-series-save": () => LEARNT,
  });
  fireEvent.click(await screen.findByTestId("series-change-invoice", {}, { timeout: 10_000 }));
  fireEvent.change(await screen.findByTestId("series-pattern"), { target: { value: "A{YY}-{###}" } });
  fireEvent.change(screen.getByTestId("series-counter"), { target: { value: "41" } });
  await waitFor(() => expect(screen.getByTestId("series-next")).toHaveTextContent("A27-041"));
  fireEvent.click(screen.getByTestId("series-save"));
  const setting = { pattern: "A{YY}-{###}", restart: "period", counter: 41 };
  await waitFor(() =>
    expect(requestsOf(transport, "number-series-save")).toMatchObject([{ series: "invoice", setting }]),
  );
});
