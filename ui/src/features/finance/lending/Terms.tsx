// A loan's terms and instalments in a line each. No validator has checked the terms, so their shape is checked here.

import type { LoanInstalment, LoanTerms } from "../../../api/generated";
import { joinParts, useLocale } from "../../../shared/format/format";

export function TermsText({ value }: { value: unknown }) {
  const { t, f } = useLocale();
  const { rate, method, start } = (value ?? {}) as Partial<LoanTerms>;
  if (typeof rate !== "number" || typeof start !== "string" || Number.isNaN(Date.parse(start)))
    return t("lending.terms-unread");
  return joinParts(t(`lending.method.${method}`, ""), t("lending.terms", { rate: f.share(rate), day: f.date(start) }));
}

export function InstalmentsText({ value }: { value: unknown }) {
  const { t, f } = useLocale();
  const instalments = value as LoanInstalment[];
  return t("lending.instalments", { count: instalments.length, last: f.day(instalments.at(-1)?.due) });
}
