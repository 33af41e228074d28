// Starts every test at the same time, whenever it runs. `vite.config.ts` fixes the time zone.

import { afterAll, beforeEach } from "vitest";

/** Some weeks after the events of the mock core, and far from midnight. */
const START = Date.parse("2027-01-04T08:00:00Z");

const SystemDate = Date;
let startedAt = performance.now();

// Vitest's fake date stands still. jsdom stamps events with the date, so all typing would be as fast as a scanner.
const now = () => START + Math.floor(performance.now() - startedAt);

globalThis.Date = new Proxy(SystemDate, {
  construct: (target, values, subclass) => Reflect.construct(target, values.length > 0 ? values : [now()], subclass),
  get: (target, name) => (name === "now" ? now : Reflect.get(target, name)),
});

beforeEach(() => {
  startedAt = performance.now();
});
// Files share their globals, and this one runs again for each.
afterAll(() => {
  globalThis.Date = SystemDate;
});
