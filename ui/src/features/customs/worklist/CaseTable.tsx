// The table of an officer's cases.

import type { OfficerCase } from "../../../api/generated";
import { Link, Soft, Subline, TableHead } from "../../../components/Blocks";
import { joinParts, useLocale } from "../../../shared/format/format";
import { routeUrl, subjectUrl } from "../../../shared/navigation/route";
import { RowStates } from "../../../shared/subject/State";
import { useFormatHours } from "../cases/names";

const SHOWN_REASONS = 2;
/** The points of a finding that only deserves a look. */
const MINOR_POINTS = 3;
/** In a shorter list, every reason is named. */
const MIN_CASES = 10;

/** The texts of minor reasons that most cases have. They do not help to choose one. */
function commonReasons(cases: OfficerCase[]): Set<string | undefined> {
  const counts = new Map<string | undefined, number>();
  for (const reason of cases.flatMap((one) => one.reasons))
    if (reason.points <= MINOR_POINTS) counts.set(reason.text.en, (counts.get(reason.text.en) ?? 0) + 1);
  const common = [...counts].filter(([, count]) => cases.length >= MIN_CASES && count * 2 > cases.length);
  return new Set(common.map(([text]) => text));
}

function Reasons({ one, common }: { one: OfficerCase; common: ReturnType<typeof commonReasons> }) {
  const { t, f } = useLocale();
  const own = one.reasons.filter((reason) => !common.has(reason.text.en));
  const more = own.length - SHOWN_REASONS;
  if (!own.length) return <Soft>{t(one.reasons.length ? "risk.only-common" : "customs.nothing-found")}</Soft>;
  return (
    <>
      {own.slice(0, SHOWN_REASONS).map((reason, n) => (
        <span key={n} className={n ? "sr-block sr-soft" : "sr-block"}>
          {reason.source === "concern" && reason.points > 0 ? (
            <strong className="sr-warn">{f.local(reason.text)}</strong>
          ) : (
            f.local(reason.text)
          )}
        </span>
      ))}
      {more > 0 && <Subline>{t("risk.more-reasons", { number: more })}</Subline>}
    </>
  );
}

function Status({ one }: { one: OfficerCase }) {
  const { t, f } = useLocale();
  const hours = useFormatHours();
  const last = one.decisions.at(-1);
  const noted = last ? t(`risk.decided.${last.decision}`) : t("risk.undecided");
  return (
    <>
      <span className="sr-line">{one.row ? <RowStates row={one.row} brief /> : noted}</span>
      <Subline>{one.waited === null ? f.day(last?.at) : hours(one.waited)}</Subline>
      {one.row?.due && <Subline>{f.pair(t("columns.filings.due"), f.time(one.row.due))}</Subline>}
      {one.appeals.length > 0 && <strong className="sr-block">{t("actions.customs.appeal-answered")}</strong>}
      {one.appeals.map((grounds, n) => (
        <Subline key={n}>{f.local(grounds)}</Subline>
      ))}
    </>
  );
}

export function CaseTable({ cases, closed }: { cases: OfficerCase[]; closed: boolean }) {
  const { t, f } = useLocale();
  // Filings and tables are checked differently, so each has its own common reasons.
  const ofFilings = commonReasons(cases.filter((one) => one.row));
  const ofTables = commonReasons(cases.filter((one) => !one.row));
  const columns = ["id", "goods", ...(closed ? ["note"] : ["points", "reasons"])];
  return (
    <div className="sr-trade-scroll">
      <table className="sr-worklist" data-testid="worklist">
        <TableHead columns={[...columns.map((name) => t(`risk.columns.${name}`)), t("columns.status")]} />
        <tbody>
          {cases.map((one) => (
            <tr key={one.id} data-testid={`case-${one.id}`}>
              <th scope="row" className="sr-case-number">
                <Link href={one.row ? subjectUrl(one.id) : routeUrl(["customs", "case"], { id: one.id })}>
                  {one.number}
                </Link>
                <Subline>{joinParts(one.firm, one.eori, one.mrn !== one.number && one.mrn, one.table)}</Subline>
              </th>
              <td>
                {one.goods}
                {one.value && (
                  <Subline>
                    <span className="sr-nowrap">{f.money(one.value)}</span>
                  </Subline>
                )}
              </td>
              {!closed && <td className="sr-case-points">{one.points}</td>}
              <td className="sr-case-reasons">
                {closed ? one.decisions.at(-1)?.note : <Reasons one={one} common={one.row ? ofFilings : ofTables} />}
              </td>
              <td className="sr-case-status">
                <Status one={one} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
