// Shows the claim on a clause: its dispute deadline, later corrections and any settlement offer.

import type { ClauseView, ContractClaimView, Money } from "../../../api/generated";
import { Link, Paragraph, Soft } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { recordUrl } from "../../../shared/navigation/route";
import { SubjectLink, type SubjectNames } from "../../../shared/records/RecordBody";
import { useShareFormatter } from "../sales/orderValue";
import { PenaltyCalculation } from "./Calculation";

/** Shows the originally claimed share next to the current one. */
function ClaimChange({ claim, amount }: { claim: ContractClaimView; amount(share: number): string }) {
  const { t } = useLocale();
  if (claim.claimed === claim.share) return claim.settled && <Paragraph>{t("contracts.settled")}</Paragraph>;
  const values = { before: amount(claim.claimed), now: amount(claim.share) };
  return (
    <Paragraph data-testid="claim-changed">
      {t(claim.settled ? "contracts.settled-on" : "contracts.corrected", values)}
    </Paragraph>
  );
}

function SettlementOffer({
  claim,
  amount,
  names,
}: {
  claim: ContractClaimView;
  names: SubjectNames;
  amount(share: number): string;
}) {
  const { t } = useLocale();
  if (!claim.offer) return null;
  return (
    <dl className="sr-side-panel-offer" data-testid="settlement">
      <div>
        <dt>{t("contracts.claimed")}</dt>
        <dd>{amount(claim.share)}</dd>
      </div>
      <div>
        <dt>
          {t("contracts.offered-by")} <SubjectLink id={claim.offer.by} names={names} />
        </dt>
        <dd>{amount(claim.offer.share)}</dd>
      </div>
    </dl>
  );
}

export function ClaimPanel({
  clause,
  claim,
  value,
  names,
}: {
  clause: ClauseView;
  claim: ContractClaimView;
  names: SubjectNames;
  value: Money | null;
}) {
  const { t, f } = useLocale();
  const amount = useShareFormatter(value);
  return (
    <div className="sr-claim" data-testid="claim">
      <Paragraph>
        <Link href={recordUrl(claim.record)}>{t("contracts.claim-for", { share: amount(claim.share) })}</Link>
        {claim.stage === "open" && (
          <Soft>
            {" · "}
            <time dateTime={claim.until}>
              {t("contracts.until", { time: f.zoned(claim.until), ago: f.ago(claim.until) })}
            </time>
          </Soft>
        )}
        {claim.reason && claim.stage === "disputed" && ` · ${t(`values.reason.${claim.reason}`)}`}
      </Paragraph>
      {claim.due_before !== undefined && (
        <Paragraph>{t("contracts.due-before", { share: amount(claim.due_before - clause.met) })}</Paragraph>
      )}
      {clause.referral?.awarded ? (
        <Paragraph>{t("disputes.awarded-of", { share: amount(claim.share), before: amount(claim.claimed) })}</Paragraph>
      ) : (
        <ClaimChange claim={claim} amount={amount} />
      )}
      {clause.earlier.map((earlier) => (
        <p key={earlier.record} className="sr-soft sr-tight">
          <Link href={recordUrl(earlier.record)}>
            {t("contracts.earlier", { share: amount(earlier.share), time: f.zoned(earlier.as_of) })}
          </Link>
        </p>
      ))}
      <SettlementOffer claim={claim} names={names} amount={amount} />
      <PenaltyCalculation evaluation={claim.reckoned} share={claim.reckoned.outcome.share} value={value} />
    </div>
  );
}
