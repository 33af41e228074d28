// Shows how a penalty was calculated: the source records, the steps, the share and, if the prices are known, the
// amount.

import { useState } from "react";
import type { ExplainedOutcome, Money } from "../../../api/generated";
import { Soft, UnfoldButton } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { applyBasisPoints } from "../../../shared/format/money";
import { RecordLink } from "../../../shared/records/RecordBody";

export function PenaltyCalculation({
  evaluation,
  share,
  value,
}: {
  evaluation: ExplainedOutcome;
  share: number;
  value: Money | null;
}) {
  const { t, f } = useLocale();
  const [open, setOpen] = useState(false);
  const records = evaluation.outcome.records;
  const points = t("contracts.points", { count: share });
  return (
    <div>
      <UnfoldButton aria-expanded={open} onClick={() => setOpen(!open)}>
        {t("contracts.reckoned")}
      </UnfoldButton>
      {open && (
        <ol className="sr-calculation" data-testid="reckoning">
          {records.length > 0 && (
            <li>
              <Soft>{t("contracts.rests-on")}</Soft>
              {records.map((record) => (
                <RecordLink key={record} id={record} />
              ))}
            </li>
          )}
          {evaluation.lines.map((line, n) => (
            <li key={n}>{f.local(line)}</li>
          ))}
          {share > 0 && (
            <li>
              {`${f.share(share)} = ${points}`}
              {value && ` × ${f.money(value)} = `}
              {value && <strong>{f.money(applyBasisPoints(value, share))}</strong>}
            </li>
          )}
        </ol>
      )}
    </div>
  );
}
