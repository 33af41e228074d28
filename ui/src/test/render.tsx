// Test helpers: render a page or the app on a mock core, inspect its requests, simulate key presses and run axe.

import { act, render } from "@testing-library/react";
import axe from "axe-core";
import { onTestFinished } from "vitest";
import type { Call, Session } from "../api/generated";
import { createQueryClient } from "../api/hooks";
import { setTransport } from "../api/host";
import { App } from "../app/App";
import { Frame } from "../app/Frame";
import { type MockTransport, mockTransport } from "./mock-core";
import { PageOnly } from "./PageOnly";

function rendererWith(frame: typeof Frame) {
  return (session: Session, hash = "#/", overrides: MockTransport["overrides"] = {}): MockTransport => {
    const transport = mockTransport(session);
    transport.overrides = overrides;
    setTransport(transport);
    window.location.hash = hash;
    const client = createQueryClient();
    // The cache's timers would keep what the test has rendered in memory for five minutes.
    onTestFinished(() => client.clear());
    render(<App client={client} env="test" frame={frame} />);
    return transport;
  };
}

/** Mounts the page at `hash`, and those to which it leads. */
export const renderPage = rendererWith(PageOnly);

/** Also mounts the navigation, banners, status line, palette, scanner and global keys. Needed to test their absence. */
export const renderApp = rendererWith(Frame);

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
