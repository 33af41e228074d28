// Says where a credit score comes from, or why there is none and how to ask for it.

import { errorMessage } from "../api/errors";
import type { CreditPage, UserError } from "../api/generated";
import { Link, SoftParagraph, Warning } from "../components/Blocks";
import { formPageUrl } from "./form/open";
import { useLocale } from "./format";

/** For a report from the validators: how many signed it, or its date if they give none now. */
export function Attestation({ page }: { page: CreditPage }) {
  const { t, f } = useLocale();
  if (!page.attested) return null;
  if (page.attested.current)
    return (
      <SoftParagraph data-testid="attested">{t("report.attested", { count: page.attested.signers })}</SoftParagraph>
    );
  return (
    <Warning role="status" data-testid="score-outdated">
      {t("report.outdated", { time: f.stamp(page.report.time) })}
    </Warning>
  );
}

/** Why a firm's score is not shown. Lack of consent is the usual case, and no failure. */
export function NoScore({ party, error }: { party: string; error: UserError }) {
  const { t } = useLocale();
  if (error.code !== "credit-no-consent") return <Warning role="status">{errorMessage(t, error)}</Warning>;
  return (
    <SoftParagraph data-testid="no-consent">
      {t("report.no-consent")}{" "}
      <Link href={formPageUrl("credit.inquired", `party:${party}:self`)}>{t("actions.credit.inquired")}</Link>
    </SoftParagraph>
  );
}
