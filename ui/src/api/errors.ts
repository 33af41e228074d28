// Normalises thrown values to `UserError` and translates them. The message is chosen by error code; no code inspects
// message text.

import i18next, { type TFunction } from "i18next";
import type { UserError } from "./generated";

const loadFailures = new Set<unknown>();
// The bundler announces the error of every dynamic import before it is thrown.
globalThis.addEventListener?.("vite:preloadError", (event) => loadFailures.add(event.payload));

/** Whether a part of the program could not be fetched. Browsers try that again only after a reload. */
export const isLoadFailure = (problem: unknown): boolean => loadFailures.has(problem);

/**
 * Converts any thrown value to a `UserError`. Other errors get the code `unexpected` and retain their text for support.
 */
export function asUserError(problem: unknown): UserError {
  if (isLoadFailure(problem)) return { code: "no-answer", field: null, values: {}, retry: true };
  if (typeof problem === "object" && problem !== null && "code" in problem && typeof problem.code === "string") {
    const partial = problem as Partial<UserError> & { code: string };
    return {
      code: partial.code,
      field: partial.field ?? null,
      values: partial.values ?? {},
      retry: partial.retry ?? false,
    };
  }
  return { code: "unexpected", field: null, values: { what: String(problem) }, retry: true };
}

const percentOf = (basisPoints: unknown): string =>
  (Number(basisPoints) / 10_000).toLocaleString(i18next.language, { style: "percent", maximumFractionDigits: 2 });

/** A quantity as the core writes it: `300 H87`. */
const QUANTITY = /^(\d+(?:\.\d+)?) ([A-Z][A-Z\d]{1,2})$/;

function withUnitName(t: TFunction, text: string | undefined): string | undefined {
  const [, digits, unit] = QUANTITY.exec(text ?? "") ?? [];
  const count = Number(digits);
  const name = unit && t(`units.${unit}`, { count, defaultValue: "" });
  return name ? `${count.toLocaleString(i18next.language, { maximumFractionDigits: 6 })} ${name}` : text;
}

/** Writes a day as the UI language does. What the user has typed is quoted as it is. */
function withLocalDay([name, text]: [string, string]): [string, string] {
  const day = new Date(name !== "value" && /^\d{4}-\d\d-\d\d$/.test(text) ? text : Number.NaN);
  const tag = i18next.language === "en" ? "en-GB" : i18next.language;
  const style = { day: "numeric", month: "short", year: "numeric", timeZone: "UTC" } as const;
  return [name, Number.isNaN(day.getTime()) ? text : day.toLocaleDateString(tag, style)];
}

/** The translated message for an error. */
export function errorMessage(t: TFunction, problem: unknown): string {
  const error = asUserError(problem);
  const { least, most } = error.values;
  // The rule states its bounds in basis points, but users type percent.
  if (error.code === "shared.share" && most !== undefined)
    return t("forms.share-range", { least: percentOf(least), most: percentOf(most) });
  if (error.code === "shared.amendment-fixed" && error.field?.endsWith("consignee"))
    return t("shipments.consignee-fixed");
  if (error.code === "review-gone" && error.values.outcome) return t(`errors.review-gone-${error.values.outcome}`);
  const shown = Object.fromEntries(Object.entries(error.values).map(withLocalDay));
  const [left, expected] = [shown.left, shown.expected].map((text) => withUnitName(t, text));
  const values = { ...shown, ...(left && { left }), ...(expected && { expected }), code: error.code };
  return t([`rules.${error.code}`, `errors.${error.code}`, "errors.other"], values);
}

/** How many subjects the core has yet to read, if that is why it has put off a query. */
export function backlogOf(problem: unknown): number | undefined {
  const { code, values } = asUserError(problem);
  return code === "updating" ? Number(values.left) : undefined;
}
