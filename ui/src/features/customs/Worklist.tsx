// The officer's queue: cases awaiting a decision, highest risk first, each with its findings and waiting time.

import { useTranslation } from "react-i18next";
import type { CustomsCase } from "../../api/generated";
import { useCall } from "../../api/hooks";
import { Empty, LoadingSkeleton } from "../../components/Blocks";
import { ErrorBanner } from "../../shared/ErrorBanner";
import { useFormats } from "../../shared/format";
import { subjectUrl } from "../../shared/route";
import { RowStates } from "../../shared/State";
import { LEVELS, LevelChip } from "./Findings";
import { useHours } from "./names";

function CaseRow(props: { customsCase: CustomsCase }) {
  const { t } = useTranslation();
  const f = useFormats();
  const hours = useHours();
  const { row, clock, appeals, findings, holds, points } = props.customsCase;
  if (!row) return null;
  const topFinding = findings[0];
  const held = holds.filter((hold) => hold.points > 0).length;
  return (
    <tr data-testid={`case-${row.subject}`}>
      <th scope="row">
        <a className="sr-link" href={subjectUrl(row.subject)}>
          {row.number}
        </a>
        <small className="sr-soft sr-block">
          {[f.local(row.owner), f.localPart(f.local(row.place))].filter(Boolean).join(" · ")}
        </small>
      </th>
      <td>
        <span className="sr-line">
          <RowStates row={row} brief />
        </span>
        {appeals.length > 0 && <strong className="sr-block">{t("actions.customs.appeal-answered")}</strong>}
        {appeals.map((grounds, n) => (
          <small key={n} className="sr-soft sr-block">
            {f.local(grounds)}
          </small>
        ))}
      </td>
      <td className="sr-num">{points}</td>
      <td>
        <span className="sr-line">
          {LEVELS.map((level) => {
            const count = findings.filter((finding) => finding.level === level).length;
            return count > 0 && <LevelChip key={level} level={level} count={count} />;
          })}
          {held > 0 && <span className="sr-soft">{t("customs.held-times", { count: held })}</span>}
        </span>
        {!findings.length && !held && <span className="sr-soft">{t("customs.nothing-found")}</span>}
        {topFinding && <small className="sr-soft sr-block">{f.local(topFinding.reason)}</small>}
      </td>
      <td>{clock && hours(clock.waited)}</td>
      <td>{f.time(row.due)}</td>
    </tr>
  );
}

export function Worklist() {
  const { t } = useTranslation();
  const cases = useCall({ call: "customs-check", typed: null, filing: null });
  if (cases.isError) return <ErrorBanner error={cases.error} onRetry={() => cases.refetch()} />;
  if (!cases.data) return <LoadingSkeleton lines={8} label={t("common.loading")} />;
  if (!cases.data.length) return <Empty>{t("customs.desk-empty")}</Empty>;
  return (
    <div className="sr-trade-scroll">
      <table className="sr-worklist" data-testid="worklist">
        <thead>
          <tr>
            <th scope="col">{t("types.filing")}</th>
            <th scope="col">{t("columns.status")}</th>
            <th scope="col">{t("customs.weight")}</th>
            <th scope="col">{t("customs.reasons")}</th>
            <th scope="col">{t("customs.waited")}</th>
            <th scope="col">{t("columns.filings.due")}</th>
          </tr>
        </thead>
        <tbody>
          {cases.data.map((one) => (
            <CaseRow key={one.row?.subject} customsCase={one} />
          ))}
        </tbody>
      </table>
    </div>
  );
}
