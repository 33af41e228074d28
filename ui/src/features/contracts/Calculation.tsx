// Shows how a penalty was calculated: the source records, the steps, the share and, if the prices are known, the
// amount.

import { useState } from "react";
import { useTranslation } from "react-i18next";
import type { ExplainedOutcome, Money } from "../../api/generated";
import { useFormats } from "../../shared/format";
import { applyBasisPoints } from "../../shared/money";
import { RecordLink } from "../../shared/RecordBody";

export function Calculation(props: { evaluation: ExplainedOutcome; share: number; value: Money | null }) {
  const { t } = useTranslation();
  const f = useFormats();
  const [open, setOpen] = useState(false);
  const { evaluation, share, value } = props;
  const records = evaluation.outcome.records;
  const points = t("contracts.points", { count: share });
  return (
    <div>
      <button type="button" className="sr-unfold" aria-expanded={open} onClick={() => setOpen(!open)}>
        {t("contracts.reckoned")}
      </button>
      {open && (
        <ol className="sr-calculation" data-testid="reckoning">
          {records.length > 0 && (
            <li>
              <span className="sr-soft">{t("contracts.rests-on")}</span>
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
