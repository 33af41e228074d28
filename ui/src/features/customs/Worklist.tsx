// The officer's queue: cases awaiting a decision, highest risk first, each with its findings and waiting time.

import type { CustomsCase } from "../../api/generated";
import { useCall } from "../../api/hooks";
import { EmptyState, Link, Soft, Subline, TableHead } from "../../components/Blocks";
import { QueryStatus } from "../../shared/CallStatus";
import { joinParts, useLocale } from "../../shared/format";
import { subjectUrl } from "../../shared/route";
import { RowStates } from "../../shared/State";
import { LEVELS, LevelChip } from "./Findings";
import { useFormatHours } from "./names";

function CaseRow(props: { customsCase: CustomsCase }) {
  const { t, f } = useLocale();
  const hours = useFormatHours();
  const { row, clock, appeals, findings, holds, points } = props.customsCase;
  if (!row) return null;
  const topFinding = findings[0];
  const held = holds.filter((hold) => hold.points > 0).length;
  return (
    <tr data-testid={`case-${row.subject}`}>
      <th scope="row">
        <Link href={subjectUrl(row.subject)}>{row.number}</Link>
        <Subline>{joinParts(f.local(row.owner), f.localPart(f.local(row.place)))}</Subline>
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
          {held > 0 && <Soft>{t("customs.held-times", { count: held })}</Soft>}
        </span>
        {!findings.length && !held && <Soft>{t("customs.nothing-found")}</Soft>}
        {topFinding && <Subline>{f.local(topFinding.reason)}</Subline>}
      </td>
      <td>{clock && hours(clock.waited)}</td>
      <td>{f.time(row.due)}</td>
    </tr>
  );
}

export function Worklist() {
  const { t } = useLocale();
  const cases = useCall({ call: "customs-check", typed: null, filing: null });
  if (!cases.isSuccess) return <QueryStatus query={cases} lines={8} />;
  if (!cases.data.length) return <EmptyState>{t("customs.desk-empty")}</EmptyState>;
  return (
    <div className="sr-trade-scroll">
      <table className="sr-worklist" data-testid="worklist">
        <TableHead
          columns={[
            t("types.filing"),
            t("columns.status"),
            t("customs.weight"),
            t("customs.reasons"),
            t("customs.waited"),
            t("columns.filings.due"),
          ]}
        />
        <tbody>
          {cases.data.map((one) => (
            <CaseRow key={one.row?.subject} customsCase={one} />
          ))}
        </tbody>
      </table>
    </div>
  );
}
