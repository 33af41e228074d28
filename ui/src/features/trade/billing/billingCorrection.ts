// Says where Correct leads from an invoice or credit note.

import type { TimelineEntry } from "../../../api/generated";
import type { RouteTarget } from "../../../shared/navigation/route";

export function billingCorrection({ payload, private: fields }: TimelineEntry): RouteTarget | undefined {
  if (payload.kind === "marketplace.credited.1") return { parts: ["form", "marketplace.credited"] };
  if (payload.kind !== "marketplace.invoiced.1") return undefined;
  const parts = ["form", "marketplace.invoiced"];
  const { body } = payload;
  if (fields?.billed || !body.order) return { parts };
  // One that names only an amount is entered again in the plain form.
  const number = body.number.replace(/(?:-R(\d+))?$/, (_, revision = 1) => `-R${Number(revision) + 1}`);
  return {
    parts,
    query: { about: body.order, said: JSON.stringify({ ...body, number }), confided: JSON.stringify(fields ?? {}) },
  };
}
