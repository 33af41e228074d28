// Shows one contract clause: its text, the accrued penalty, any claim and the available actions.

import { Button } from "@mantine/core";
import type { ClauseView, Money } from "../../../api/generated";
import { Hint, Link, Paragraph, SecondaryButton } from "../../../components/Blocks";
import { openPrefilled } from "../../../shared/form/open";
import { useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";
import type { SubjectNames } from "../../../shared/records/RecordBody";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { StateChip } from "../../../shared/subject/State";
import { GIVE_KIND } from "../../membership/grants/Grants";
import { useShareFormatter } from "../sales/orderValue";
import { type ClauseAction, isAwaited } from "./actions";
import { PenaltyCalculation } from "./Calculation";
import { ClaimPanel } from "./Claim";

/** The maximum share that a clause can yield. */
function maxShareOf({ clause }: ClauseView): number {
  const owes = clause.owes;
  if ("once" in owes) return owes.once.share;
  return "per-day" in owes ? owes["per-day"].cap : owes["in-proportion"].cap;
}

function clauseState(clause: ClauseView): string | null {
  if (clause.claim?.stage === "disputed" && clause.referral?.pending) return "referred";
  if (clause.claim) return clause.claim.stage === "disputed" ? "disputed" : `claim-${clause.claim.stage}`;
  if (clause.met > 0) return "claim-met";
  return clause.now.outcome.share > 0 ? "running-up" : null;
}

function AccrualGauge({ clause, amount }: { clause: ClauseView; amount(share: number): string }) {
  const { t, f } = useLocale();
  const cap = maxShareOf(clause);
  const { share, grows } = clause.now.outcome;
  const values = { share: amount(share), cap: f.share(cap) };
  // A deposit is a fixed sum, so no cap is shown.
  const whole = "due" in clause.clause.when && share === cap;
  const text = whole ? values.share : t(grows ? "contracts.growing" : "contracts.so-far", values);
  return (
    <div className="sr-gauge">
      <div
        role="meter"
        aria-label={f.local(clause.title)}
        aria-valuemin={0}
        aria-valuemax={cap}
        aria-valuenow={share}
        aria-valuetext={text}
      >
        <span style={{ width: `${(100 * share) / cap}%` }} />
      </div>
      <span>{text}</span>
    </div>
  );
}

/** Naming an inspector does not let it read the contract, and it cannot cite what it does not see. */
function InspectorHint({ clause, contract, mayShareWith }: Pick<ClauseProps, "clause" | "contract" | "mayShareWith">) {
  const { t } = useLocale();
  const { when } = clause.clause;
  if (!("failed" in when) || clause.ended || clause.now.outcome.share > 0) return null;
  const reader = when.failed.inspector;
  const share = () => openPrefilled(GIVE_KIND, { subject: contract, reader }, { back: subjectUrl(contract) });
  return (
    <>
      <Hint>{t("contracts.inspector-needs")}</Hint>
      {mayShareWith(reader) && (
        <WhenUnlocked>
          <div className="sr-line">
            <SecondaryButton onClick={share} data-testid="share-with-inspector">
              {t("contracts.share-with-inspector")}
            </SecondaryButton>
          </div>
        </WhenUnlocked>
      )}
    </>
  );
}

interface ClauseProps {
  index: number;
  clause: ClauseView;
  /** The contract's subject, and whether it binds both parties. */
  contract: string;
  bound: boolean;
  names: SubjectNames;
  value: Money | null;
  /** The actions currently available on this clause. */
  steps: ClauseAction[];
  mayShareWith(party: string): boolean;
}

export function ClauseItem({ clause, index: place, value, contract, bound, names, steps, mayShareWith }: ClauseProps) {
  const { t, f } = useLocale();
  const amount = useShareFormatter(value);
  const state = bound ? clauseState(clause) : null;
  const { now, without } = clause;
  // An unconditional payment shows no gauge before it is due.
  const showGauge = now.outcome.share > 0 || !("due" in clause.clause.when);
  const certified =
    "uncertified" in clause.clause.when && !clause.ended && !isAwaited(clause) && now.outcome.share === 0;
  return (
    <li className="sr-clause" data-testid={`clause-${place}`}>
      <div className="sr-clause-head">
        <strong>{`${place + 1}. ${f.local(clause.title)}`}</strong>
        {state && <StateChip state={state} />}
        {clause.ended && <StateChip state="clause-ended" />}
      </div>
      <p className="sr-clause-text">{f.local(clause.text)}</p>
      {bound && showGauge && <AccrualGauge clause={clause} amount={amount} />}
      {bound && certified && <Paragraph>{t("contracts.certified")}</Paragraph>}
      {bound && <InspectorHint {...{ clause, contract, mayShareWith }} />}
      {without && (
        <Paragraph data-testid="without">{t("contracts.without", { share: amount(without.outcome.share) })}</Paragraph>
      )}
      {clause.claim && <ClaimPanel clause={clause} claim={clause.claim} names={names} value={value} />}
      {clause.referral && (
        <Paragraph>
          <Link href={subjectUrl(clause.referral.dispute)} data-testid="open-dispute">
            {t("disputes.open-case")}
          </Link>
        </Paragraph>
      )}
      {!clause.claim && bound && now.lines.length > 0 && (
        <PenaltyCalculation evaluation={now} share={now.outcome.share} value={value} />
      )}
      <WhenUnlocked>
        {steps.length > 0 && (
          <div className="sr-line">
            {steps.map(({ kind, target, share }) => (
              <Button
                key={kind}
                size="xs"
                variant="default"
                onClick={() => openPrefilled(kind, { [TARGET_MEMBER[kind] ?? "clause"]: target }, { about: contract })}
                data-testid={`step-${kind}`}
              >
                {kind === "contracts.claimed"
                  ? t("contracts.claim", { share: amount(share ?? 0) })
                  : t(`actions.${kind}`)}
              </Button>
            ))}
          </div>
        )}
      </WhenUnlocked>
    </li>
  );
}

/** The body member that references the record being answered, by kind. */
const TARGET_MEMBER: Record<string, string> = {
  "contracts.disputed": "claim",
  "contracts.referred": "claim",
  "contracts.settlement-offered": "claim",
  "contracts.settlement-accepted": "offer",
};
