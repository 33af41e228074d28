// Tests what is left of the window when a page or dialog cannot be drawn.

import { MantineProvider } from "@mantine/core";
import { fireEvent, render, screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { ErrorBoundary } from "../shared/errors/ErrorBoundary";
import { Dialog } from "../shared/inputs/controls";
import { READY_SESSION } from "../test/mock-core";
import { renderApp } from "../test/render";
import { FORMS } from "./features";

let isBroken = false;

function Fragile() {
  if (isBroken) throw new Error("cannot be drawn");
  return null;
}

beforeEach(() => {
  vi.spyOn(console, "error").mockImplementation(() => undefined);
});

it("keeps the navigation and the last keystroke when a form fails", async () => {
  const form = FORMS.find(({ kind }) => kind === "parties.partner-named");
  const fields = form?.fields ?? [];
  Object.assign(form ?? {}, {
    fields: [...fields, { path: "fragile", type: "custom", custom: { Input: Fragile, parse: () => ({}) } }],
  });
  onTestFinished(() => void Object.assign(form ?? {}, { fields }));
  let drafts: unknown[] = [];
  isBroken = false;
  renderApp(READY_SESSION, "#/form/parties.partner-named", {
    drafts: () => drafts,
    "save-draft": (request) => {
      drafts = [{ ...request, id: "d1", changed: READY_SESSION.time }];
      return drafts[0];
    },
  });
  // The second time, an older version of the draft is cached.
  for (const value of ["K-1", "K-12"]) {
    const input = await screen.findByTestId("field-number");
    isBroken = true;
    fireEvent.change(input, { target: { value } });
    expect(await screen.findByTestId("problem")).toHaveTextContent("cannot be drawn");
    expect(screen.getByTestId("search-field")).toBeVisible();
    await waitFor(() => expect(drafts).toMatchObject([{ form: { values: { number: value } } }]));
    isBroken = false;
    await userEvent.click(screen.getByText("Try again"));
    expect(await screen.findByTestId("field-number")).toHaveValue(value);
  }
});

it("keeps the page under a dialog that fails", () => {
  isBroken = true;
  render(
    <MantineProvider env="test">
      <input defaultValue="typed" />
      <Dialog opened onClose={() => undefined}>
        <Fragile />
      </Dialog>
    </MantineProvider>,
  );
  expect(screen.getByRole("dialog")).toHaveTextContent("cannot be drawn");
  expect(screen.getByDisplayValue("typed")).toBeInTheDocument();
});

it("says that the application does not answer when a part of it cannot be fetched", () => {
  const payload = new TypeError("Failed to fetch dynamically imported module");
  const Unfetched = () => {
    throw payload;
  };
  window.dispatchEvent(Object.assign(new Event("vite:preloadError"), { payload }));
  render(
    <MantineProvider env="test">
      <ErrorBoundary>
        <Unfetched />
      </ErrorBoundary>
    </MantineProvider>,
  );
  expect(screen.getByTestId("problem")).toHaveTextContent("The application is not responding. Is it still running?");
});
