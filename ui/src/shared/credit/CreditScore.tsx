// Shows a credit score with what stands beside it, says where it comes from, or why there is none and how to ask for it.

import { errorMessage } from "../../api/errors";
import type { CreditPage, CreditReport, CreditScore, UserError } from "../../api/generated";
import { useCall } from "../../api/hooks";
import { Link, Soft, SoftParagraph, Warning } from "../../components/Blocks";
import { formPageUrl } from "../form/open";
import { useLocale } from "../format/format";

export const MAX_SCORE = 1_000;
const UNPAID = ["defaults", "overdue_awards", "overdue_invoices", "open_awards"] as const;

/** The report to display. The core rewords one of the first model; one that it cannot read is shown as it came. */
export function useShownReport(report: CreditReport | undefined): CreditReport | undefined {
  const enabled = report?.merchant.score.model === "score-1";
  const reworded = useCall(
    { call: "credit-reworded", report: report as CreditReport },
    { enabled, keepPrevious: true },
  );
  if (!enabled || reworded.isError) return report;
  return reworded.data?.party === report?.party ? reworded.data : undefined;
}

/** The points, or "Not rated" where they say nothing about the firm. */
export function ScorePoints({ score, className }: { score: CreditScore; className?: string }) {
  const { t, f } = useLocale();
  if (score.summary?.unrated) return <strong className={className}>{t("report.not-rated")}</strong>;
  return (
    <>
      <strong className={className}>{f.number(score.score)}</strong>{" "}
      <Soft>{t("report.of", { most: f.number(MAX_SCORE) })}</Soft>
    </>
  );
}

/** Why the firm is not rated, if it is not. */
export function UnratedReason({ score }: { score: CreditScore }) {
  const { t } = useLocale();
  const reason = score.summary?.unrated;
  return reason ? <SoftParagraph data-testid="unrated">{t(`report.unrated.${reason}`)}</SoftParagraph> : null;
}

/** Defaults and unpaid debts, which the floor of the score may hide. */
export function UnpaidDebts({ score: { summary } }: { score: CreditScore }) {
  const { t, f } = useLocale();
  if (!summary) return null;
  return UNPAID.filter((name) => summary[name] > 0).map((name) => (
    <Warning key={name} data-testid="unpaid">
      {t(`report.unpaid.${name}`, { number: f.number(summary[name]) })}
    </Warning>
  ));
}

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
