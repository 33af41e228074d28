// Tests the question after a jump of the clock.

import { screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import { READY_SESSION } from "../test/mock-core";
import { renderApp } from "../test/render";

it("says that a jump stops signing, and goes once the date is confirmed", async () => {
  const jump = { now: "2031-06-15T12:00:00.000Z", last: "2030-06-15T12:00:00.000Z", stops_signing: true };
  const transport = renderApp({ ...READY_SESSION, clock_jump: jump });
  transport.overrides["confirm-clock"] = () => {
    transport.session = READY_SESSION;
    return transport.session;
  };
  const banner = await screen.findByTestId("clock-jump");
  expect(banner.textContent).toMatch(/2031.*2030/);
  await within(banner).findByText(/Nothing is signed until/);
  await userEvent.click(within(banner).getByRole("button", { name: "The date is right" }));
  await waitFor(() => expect(screen.queryByTestId("clock-jump")).toBeNull());
});

it("records future entries again only after the date is confirmed", async () => {
  const jump = { now: "2030-06-15T12:00:00.000Z", last: "2030-06-22T12:00:00.000Z", stops_signing: false };
  const transport = renderApp({ ...READY_SESSION, shared: true, clock_jump: { ...jump, future_records: 0 } });
  transport.overrides["record-again-today"] = () => {
    transport.session = READY_SESSION;
    return transport.session;
  };
  const banner = within(await screen.findByTestId("clock-jump"));
  const button = banner.getByRole("button", { name: "Record again today" });
  expect(button).toHaveProperty("disabled", true);
  await userEvent.click(banner.getByRole("checkbox"));
  await userEvent.click(button);
  await waitFor(() => expect(screen.queryByTestId("clock-jump")).toBeNull());
});
