// Test helpers: render the whole app on a mock core, inspect its requests, simulate key presses and run axe.

import { act, render } from "@testing-library/react";
import axe from "axe-core";
import type { Call, Session } from "../api/generated";
import { createQueryClient } from "../api/hooks";
import { setTransport } from "../api/host";
import { App } from "../app/App";
import { type MockTransport, mockTransport } from "./mock-core";

export function renderApp(session: Session, hash = "#/", overrides: MockTransport["overrides"] = {}): MockTransport {
  const transport = mockTransport(session);
  transport.overrides = overrides;
  setTransport(transport);
  window.location.hash = hash;
  render(<App client={createQueryClient()} env="test" />);
  return transport;
}

export const requestsOf = <C extends Call["call"]>(transport: MockTransport, name: C) =>
  transport.requests.filter((c): c is Extract<Call, { call: C }> => c.call === name);

let clock = 1_000_000;

/** Dispatches keys with timestamps `gap` milliseconds apart, regardless of real time, after an initial pause. */
export function pressKeys(keys: readonly string[], gap: number, pause = 5_000): void {
  clock += pause;
  act(() => {
    for (const key of keys) {
      const event = new KeyboardEvent("keydown", { key, bubbles: true, cancelable: true });
      Object.defineProperty(event, "timeStamp", { value: clock });
      (document.activeElement ?? document.body).dispatchEvent(event);
      clock += gap;
    }
  });
}

/** Runs axe and lists its accessibility violations. */
export async function axeViolations(): Promise<string[]> {
  // jsdom does not paint, so colour contrast is checked by the end-to-end tests in the real window.
  const found = await axe.run(document.body, {
    // Describing the elements that pass is dear, and nobody reads it.
    resultTypes: ["violations"],
    rules: { "color-contrast": { enabled: false }, region: { enabled: false } },
  });
  return found.violations.map((v) => `${v.id}: ${v.nodes.map((n) => n.html.slice(0, 160)).join(" | ")}`);
}
