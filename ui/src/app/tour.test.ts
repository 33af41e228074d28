// Tests that each step of the sample's guided tour round-trips through its form.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { assembleBody, assemblePrivate } from "../shared/form/assemble";
import { toFormValues } from "../shared/form/fill";
import type { Body } from "../shared/payload";
import { FORMS } from "./features";

/** A step of the guided tour, as in `assets/sample/thread.json`. `say` is the record kind. */
interface TourStep {
  code: string;
  say: string;
  zone: string;
  body: Body;
  private?: Body;
}

const PARTY = "did:key:z6MkhaXgBZDvotDkL5257faiztiGiC2QtKLGpbnnEGta2doK";
const steps: TourStep[] = JSON.parse(
  readFileSync(join(import.meta.dirname, "../../../assets/sample/thread.json"), "utf8"),
);

/** Replaces the placeholders for parties, records, times and shares, as the core does. */
function resolvePlaceholders(value: unknown, zone: string): unknown {
  if (value === "=") return { time: "2026-12-20T11:00:00.000Z", zone };
  if (typeof value === "string") {
    if (value.startsWith("~")) return "2026-12-20T11:00:00.000Z";
    if (value.startsWith("%")) return 150;
    if (value.startsWith("#")) return "5".repeat(64);
    return value.replace(/@[a-z]+/g, PARTY);
  }
  if (Array.isArray(value)) return value.map((one) => resolvePlaceholders(one, zone));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, resolvePlaceholders(one, zone)]));
}

describe("guided tour", () => {
  it.each(steps)("$code round-trips through its form", (step) => {
    const form = FORMS.find((one) => `${one.kind}.1` === step.say);
    if (!form) throw new Error(`${step.say} has no form`);
    const [body, privateFields] = [step.body, step.private ?? {}].map(
      (template) => resolvePlaceholders(template, step.zone) as Body,
    ) as [Body, Body];
    const own = form.private ?? [];
    const assembled = assembleBody(form.fields, toFormValues(form.fields, body));
    const rest = Object.entries(body).filter(([name]) => form.fields.every((field) => field.path !== name));
    expect(assembled.problems).toEqual([]);
    expect({ ...assembled.body, ...Object.fromEntries(rest) }).toEqual(body);
    const hidden = assemblePrivate(own, toFormValues(own, privateFields, body), body);
    expect(hidden.body).toEqual(privateFields);
  });
});
