// What a lender decides on: for the borrower and the debtor, their score, payment history and our exposure.

import type {
  AssessedFirm,
  CreditFacts,
  CreditScore,
  LendingExposure,
  Money,
  PaymentRecord,
} from "../../../api/generated";
import { useCall, useLastError } from "../../../api/hooks";
import { Facts, Hint, Link, Paragraph, Soft, StateRow, Subline, Warning } from "../../../components/Blocks";
import { ErrorBanner, LoadingSkeleton } from "../../../shared/errors/CallStatus";
import { formPageUrl } from "../../../shared/form/open";
import { useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";
import { countedFacts, NoScore, ScoreBacking, ScorePoints, UnpaidDebts, useShownReport } from "../credit/CreditScore";
import { AlertChips, UnderCorrection } from "./Figures";
import { LimitButton, UncoveredChip } from "./LimitDialog";

/** The minimum score that the firm has proved to us in place of a report, while that proof holds. */
function ProvedScore({ inquiry }: { inquiry: string }) {
  const { t, f } = useLocale();
  const check = useCall({ call: "credit-proof", inquiry }).data;
  if (!check?.holds || !check.claim) return null;
  const { role, name, at_least } = check.claim;
  return (
    <Paragraph data-testid="proved-score">
      <Link href={subjectUrl(inquiry)}>
        {t(`credit-proof.proved.${role}`, { firm: f.local(name), points: f.number(at_least) })}
      </Link>
    </Paragraph>
  );
}

/** A score has a floor and a contest has no points, so the number alone shows neither a default nor its contest. */
function Faults({ score }: { score: CreditScore }) {
  const { f } = useLocale();
  const hasFaults = score.faults > 0 || score.summary?.open_awards || score.summary?.contested;
  const reasons = hasFaults ? score.parts.filter((part) => part.points <= 0) : [];
  return reasons.map(({ reason }) => (
    <small key={reason.en} className="sr-lending-late sr-block" data-testid="fault">
      {f.local(reason)}
    </small>
  ));
}

/** The current report if the firm consents, or else the one with which it last answered us. */
function Score({ party, inquiry, sells }: { party: string; inquiry: string | null; sells: boolean }) {
  const { t, f } = useLocale();
  const current = useCall({ call: "credit", about: party });
  const refusal = useLastError(current);
  const answered = useCall({ call: "credit", about: inquiry ?? "" }, { enabled: refusal !== null && inquiry !== null });
  const hasNoAnswer = useLastError(answered) !== null || inquiry === null;
  const page = refusal ? answered.data : current.data;
  const report = useShownReport(page?.report);
  if (!page && refusal && hasNoAnswer)
    return (
      <>
        {inquiry && <ProvedScore inquiry={inquiry} />}
        <NoScore party={party} error={refusal} />
      </>
    );
  if (!page || !report) return <LoadingSkeleton lines={2} />;
  const { merchant, buyer, time } = report;
  const isDated = refusal !== null || page.attested?.current === false;
  const scoreOf = (role: string, score: CreditScore): [string, React.ReactNode] => [
    t("lending.score-as", { role }),
    <div key={role}>
      <ScorePoints score={score} className="sr-lending-score" />
      <Faults score={score} />
      <ScoreBacking score={score} />
    </div>,
  ];
  const payments = (facts: CreditFacts | undefined) =>
    facts && t("lending.pays-all-is", { paid: facts.settled, late: facts.late, disputed: facts.disputed });
  return (
    <div data-testid="assessed-score">
      <Facts
        items={[
          ...(sells ? [scoreOf(t("lending.as-seller"), merchant.score)] : []),
          scoreOf(t("lending.as-buyer"), buyer.score),
          [t("lending.pays-counted"), payments(countedFacts(buyer))],
          [t("lending.pays-all"), payments(buyer.facts)],
        ]}
      />
      {!sells && <UnpaidDebts score={merchant.score} />}
      <Subline className="sr-block">{t("lending.loans-left-out")}</Subline>
      {isDated && (
        <Subline>
          {t("lending.report-of", { day: f.day(time) })} ·{" "}
          <Link href={formPageUrl("credit.inquired", `party:${party}:self`)}>{t("lending.report-anew")}</Link>
        </Subline>
      )}
      {page.missing > 0 && <Hint>{t("credit.missing", { count: page.missing })}</Hint>}
    </div>
  );
}

function OwnPayments({ payments }: { payments: PaymentRecord }) {
  const { t } = useLocale();
  const { on_time, late, overdue, worst_days } = payments;
  if (on_time + late + overdue === 0) return t("lending.pays-us-none");
  return (
    <span className={overdue > 0 ? "sr-lending-late" : undefined}>
      {t("lending.pays-us-is", { on_time, late, overdue })}
      {worst_days > 0 && <Subline>{t("lending.worst", { count: worst_days })}</Subline>}
    </span>
  );
}

function Exposure(props: { exposure: LendingExposure; all: LendingExposure[]; asked: Money | null }) {
  const { exposure, all, asked } = props;
  const { t, f } = useLocale();
  const { currency, total, limit } = exposure;
  const against = (amount: number) => (
    <span className="sr-line">
      {f.money({ amount, currency })}
      {limit !== null && amount > limit && <AlertChips alerts={["limit"]} />}
    </span>
  );
  const limitButton = (
    <span className="sr-line">
      <LimitButton exposure={exposure} />
      <UncoveredChip exposure={exposure} all={all} />
    </span>
  );
  return (
    <div data-testid="exposure">
      <Facts
        items={[
          [t("lending.exposure"), against(total)],
          [t("lending.with-request"), asked?.currency === currency && against(total + asked.amount)],
          [t("lending.columns.limit"), limitButton],
        ]}
      />
    </div>
  );
}

function FirmCard({ assessed, asked }: { assessed: AssessedFirm; asked: Money | null }) {
  const { t, f } = useLocale();
  const { id, name } = assessed.firm;
  const role = assessed.is_debtor ? "debtor" : "borrower";
  return (
    <section className="sr-score sr-lending-card" aria-label={t(`lending.columns.${role}`)} data-testid={role}>
      <Paragraph>
        <Soft>{t(`lending.columns.${role}`)}</Soft>{" "}
        <Link href={subjectUrl("party" in id ? `party:${id.party}:self` : id.partner)}>{f.local(name)}</Link>
      </Paragraph>
      {"party" in id ? (
        <Score party={id.party} inquiry={assessed.inquiry} sells={!assessed.is_debtor} />
      ) : (
        <Hint>{t("lending.no-key")}</Hint>
      )}
      <UnderCorrection numbers={assessed.under_correction} />
      <Facts items={[[t("lending.pays-us"), <OwnPayments key="p" payments={assessed.payments} />]]} />
      {assessed.lacks_amounts && <Warning role="status">{t("lending.lacks-amounts")}</Warning>}
      {assessed.exposures.map((exposure) => (
        <Exposure key={exposure.currency} exposure={exposure} all={assessed.exposures} asked={asked} />
      ))}
    </section>
  );
}

/** Shows nothing to a firm that is not the lender. */
export function Assessment({ subject }: { subject: string }) {
  const { t } = useLocale();
  const { data, error } = useCall({ call: "lending-assessment", subject });
  if (!data?.firms.length) return <ErrorBanner error={error} />;
  return (
    <div className="sr-lending-assessment" data-testid="assessment">
      {data.lacks_limits && <Warning role="status">{t("home.entries.lending-limits-unchecked")}</Warning>}
      {data.alerts.length > 0 && (
        <StateRow>
          <AlertChips alerts={data.alerts} />
        </StateRow>
      )}
      <div className="sr-scores">
        {data.firms.map((assessed) => (
          <FirmCard key={String(assessed.is_debtor)} assessed={assessed} asked={data.asked} />
        ))}
      </div>
      {data.firms.some(({ firm }) => "party" in firm.id) && <Hint>{t("report.scale")}</Hint>}
    </div>
  );
}
