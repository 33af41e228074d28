// The expiry dates in the forms that make lots. They are records of their own, which the form's call adds.

import type { Call, Processed } from "../../../api/generated";
import { parseDate } from "../../../shared/form/dates";
import type { Field, FormValues } from "../../../shared/form/spec";
import type { Body } from "../../../shared/records/payload";

export const EXPIRES_FIELD: Field = { path: "expires", type: "day", optional: true };

export const typedExpiry = (values: FormValues) => parseDate(String(values.expires ?? ""))?.day;

export function processingReviewCall(body: Body, values: FormValues): Call | undefined {
  const dated = (values.outputs as FormValues[]).flatMap((output) => {
    const day = typedExpiry(output);
    return day ? [[String(output.number).trim(), day]] : [];
  });
  if (dated.length === 0) return undefined;
  return { call: "review-processing", processing: body as unknown as Processed, expires: Object.fromEntries(dated) };
}
