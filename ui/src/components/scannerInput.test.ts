// Tests that scanner input does not trigger keyboard shortcuts.

import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { MAX_SCAN_GAP_MS, runUnlessScan, watchKeys } from "./scannerInput";

describe("a shortcut key", () => {
  let unwatch = () => {};
  let clock = 0;
  let acted: string[] = [];

  /** Presses a shortcut key `after` milliseconds after the previous one. */
  function press(key: string, after: number) {
    vi.advanceTimersByTime(after);
    clock += after;
    const event = new KeyboardEvent("keydown", { key });
    Object.defineProperty(event, "timeStamp", { value: clock });
    window.dispatchEvent(event);
    runUnlessScan(MAX_SCAN_GAP_MS, () => acted.push(key));
  }

  beforeEach(() => {
    vi.useFakeTimers();
    clock += 10_000;
    acted = [];
    unwatch = watchKeys();
  });
  afterEach(() => {
    unwatch();
    vi.useRealTimers();
  });

  it("fires when no other key is close in time", () => {
    press("j", 1_000);
    press("k", MAX_SCAN_GAP_MS + 20);
    press("s", MAX_SCAN_GAP_MS + 20);
    vi.advanceTimersByTime(1_000);
    expect(acted).toEqual(["j", "k", "s"]);
  });

  it("is ignored at any position in a scan", () => {
    press("s", 1_000);
    for (const key of "J9506s") press(key, MAX_SCAN_GAP_MS - 10);
    vi.advanceTimersByTime(1_000);
    expect(acted).toEqual([]);
  });

  it("fires again after a scan", () => {
    for (const key of "9506s") press(key, 5);
    press("s", 500);
    vi.advanceTimersByTime(1_000);
    expect(acted).toEqual(["s"]);
  });
});
