// Tests that the window does not act like a browser, and that a browser still does.

import { fireEvent, screen } from "@testing-library/react";
import { expect, it, onTestFinished } from "vitest";
import { READY_SESSION } from "../test/mock-core";
import { renderApp } from "../test/render";

// `fireEvent` returns whether the default action takes place.
it.each(["window", "browser"])("handles reloading, the context menu and stray files in a %s", async (host) => {
  const isBrowser = host === "browser";
  if (!isBrowser) Reflect.set(window, "__TAURI_INTERNALS__", {});
  onTestFinished(() => void Reflect.deleteProperty(window, "__TAURI_INTERNALS__"));
  renderApp(READY_SESSION, "#/form/parties.partner-named");
  const input = await screen.findByTestId("field-number");
  expect(fireEvent.keyDown(input, { key: "F5" })).toBe(isBrowser);
  expect(fireEvent.keyDown(input, { key: "R", ctrlKey: true, shiftKey: true })).toBe(isBrowser);
  expect(fireEvent.keyDown(input, { key: "r" })).toBe(true);
  expect(fireEvent.contextMenu(screen.getByTestId("app"))).toBe(isBrowser);
  expect(fireEvent.contextMenu(input)).toBe(true);
  expect(fireEvent.drop(input, { dataTransfer: { types: ["Files"] } })).toBe(false);
  expect(fireEvent.drop(input, { dataTransfer: { types: ["text/plain"] } })).toBe(true);
});
