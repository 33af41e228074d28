// Shows a credit score with what stands beside it, says where it comes from, or why there is none and how to ask for it.

import { errorMessage } from "../../../api/errors";
import type { CreditFacts, CreditPage, CreditReport, CreditRole, CreditScore, UserError } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Link, Soft, SoftParagraph, Warning } from "../../../components/Blocks";
import { formPageUrl } from "../../../shared/form/open";
import { useLocale } from "../../../shared/format/format";

export const MAX_SCORE = 1_000;
const UNPAID = [
  "defaults",
  "overdue_awards",
  "overdue_invoices",
  "overdue_orders",
  "open_awards",
  "contested",
] as const;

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

/** Whether the model judges orders by their quantities, and payments by the day that the seller confirms. */
export const followsBooks = (score: CreditScore) => score.summary?.overdue_orders !== undefined;

/** The totals of the partners that count, unless they are those of all. */
export function countedFacts({ score, facts }: CreditRole): CreditFacts | undefined {
  const counted = score.summary?.counted;
  const names = Object.keys(facts) as Array<keyof CreditFacts>;
  return counted && names.some((name) => counted[name] !== facts[name]) ? counted : undefined;
}

/** Why the firm is not rated, or how many operators stand behind its score. */
export function ScoreBacking({ score: { summary } }: { score: CreditScore }) {
  const { t, f } = useLocale();
  if (summary?.unrated)
    return <SoftParagraph data-testid="unrated">{t(`report.unrated.${summary.unrated}`)}</SoftParagraph>;
  if (!summary?.operators) return null;
  return <SoftParagraph>{t("report.operators", { number: f.number(summary.operators) })}</SoftParagraph>;
}

/** Defaults, what is overdue and what the firm contests, which the points may hide. */
export function UnpaidDebts({ score: { summary } }: { score: CreditScore }) {
  const { t, f } = useLocale();
  if (!summary) return null;
  return UNPAID.filter((name) => summary[name]).map((name) => (
    <Warning key={name} data-testid="unpaid">
      {t(`report.unpaid.${name}`, { number: f.number(summary[name] ?? 0) })}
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
