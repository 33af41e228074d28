// Finds the form in which a record is corrected.

import type { CorrectionOptions } from "../api/generated";
import type { RouteTarget } from "../shared/navigation/route";
import { kindOf } from "../shared/records/payload";
import { amendingKind } from "../shared/records/versions";
import { FEATURES, FORMS } from "./features";

/** Records whose subject has one form for all its details. */
const EDITED_IN: Record<string, string> = {
  "parties.registered": "parties.updated",
  "parties.updated": "parties.updated",
  "marketplace.listed": "marketplace.listing-changed",
  "marketplace.listing-changed": "marketplace.listing-changed",
};

export function correctionForm({ entry, about, remedy }: CorrectionOptions): RouteTarget | null {
  for (const feature of FEATURES) {
    const named = feature.correction?.(entry, about.subject);
    if (named !== undefined) return named;
  }
  const kind = kindOf(entry.payload);
  const edit = amendingKind(entry.payload) ?? EDITED_IN[kind];
  if (edit) return { parts: ["form", edit], query: { corrects: "", amends: entry.id } };
  const form = FORMS.find((declared) => declared.kind === kind);
  if (remedy !== "void" || !form || form.Page) return null;
  const query = { said: JSON.stringify(entry.payload.body), confided: JSON.stringify(entry.private ?? {}) };
  return { parts: ["form", kind], query };
}
