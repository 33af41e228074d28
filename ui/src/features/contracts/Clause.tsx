// A clause: its sentence, how far it has run up, what is claimed on it, and what one can say now.

import { Button } from "@mantine/core";
import { useTranslation } from "react-i18next";
import type { ClauseView, Money } from "../../api/generated";
import { openPrepared } from "../../shared/form/open";
import { useFormats } from "../../shared/format";
import type { Names } from "../../shared/Said";
import { StateChip } from "../../shared/State";
import { ToSign } from "../../shared/Unlock";
import { Claim, useAmount } from "./Claim";
import { Reckoning } from "./Reckoning";
import { awaited, type Step } from "./steps";

/** The most that a clause can bring. */
function capOf({ clause }: ClauseView): number {
  const owes = clause.owes;
  if ("once" in owes) return owes.once.share;
  return "per-day" in owes ? owes["per-day"].cap : owes["in-proportion"].cap;
}

function stateOf(clause: ClauseView): string | null {
  if (clause.claim) return clause.claim.stage === "disputed" ? "disputed" : `claim-${clause.claim.stage}`;
  if (clause.met > 0) return "claim-met";
  return clause.now.outcome.share > 0 ? "running-up" : null;
}

function Gauge(props: { clause: ClauseView; amount(share: number): string }) {
  const { t } = useTranslation();
  const f = useFormats();
  const cap = capOf(props.clause);
  const { share, grows } = props.clause.now.outcome;
  const values = { share: props.amount(share), cap: f.share(cap) };
  // A deposit is one sum, so there is no limit to name.
  const whole = "due" in props.clause.clause.when && share === cap;
  const text = whole ? values.share : t(grows ? "contracts.growing" : "contracts.so-far", values);
  return (
    <div className="sr-gauge">
      <div
        role="meter"
        aria-label={f.local(props.clause.title)}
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

export interface ClauseProps {
  place: number;
  clause: ClauseView;
  /** The contract, and whether it binds both. */
  contract: string;
  bound: boolean;
  names: Names;
  value: Money | null;
  /** What we can say on it now. */
  steps: Step[];
}

export function ClauseItem(props: ClauseProps) {
  const { t } = useTranslation();
  const f = useFormats();
  const { clause, place, value, contract } = props;
  const amount = useAmount(value);
  const state = props.bound ? stateOf(clause) : null;
  const { now, without } = clause;
  // Money that is owed in any case runs up to nothing before its day.
  const measured = now.outcome.share > 0 || !("due" in clause.clause.when);
  const shown = "uncertified" in clause.clause.when && !awaited(clause) && now.outcome.share === 0;
  return (
    <li className="sr-clause" data-testid={`clause-${place}`}>
      <div className="sr-clause-head">
        <strong>{`${place + 1}. ${f.local(clause.title)}`}</strong>
        {state && <StateChip state={state} />}
      </div>
      <p className="sr-clause-words">{f.local(clause.text)}</p>
      {props.bound && measured && <Gauge clause={clause} amount={amount} />}
      {props.bound && shown && <p className="sr-tight">{t("contracts.certified")}</p>}
      {without && (
        <p className="sr-tight" data-testid="without">
          {t("contracts.without", { share: amount(without.outcome.share) })}
        </p>
      )}
      {clause.claim && <Claim clause={clause} claim={clause.claim} names={props.names} value={value} />}
      {!clause.claim && props.bound && now.lines.length > 0 && (
        <Reckoning of={now} share={now.outcome.share} value={value} />
      )}
      <ToSign>
        {props.steps.length > 0 && (
          <div className="sr-line">
            {props.steps.map(({ kind, said, share }) => (
              <Button
                key={kind}
                size="xs"
                variant="default"
                onClick={() => openPrepared(kind, { [MEMBER[kind] ?? "clause"]: said }, { about: contract })}
                data-testid={`step-${kind}`}
              >
                {kind === "contracts.claimed"
                  ? t("contracts.claim", { share: f.share(share ?? 0) })
                  : t(`actions.${kind}`)}
              </Button>
            ))}
          </div>
        )}
      </ToSign>
    </li>
  );
}

/** The member of a record that names what it answers. */
const MEMBER: Record<string, string> = {
  "contracts.disputed": "claim",
  "contracts.settlement-offered": "claim",
  "contracts.settlement-accepted": "offer",
};
