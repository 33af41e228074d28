// The table of an officer's cases.

import type { OfficerCase } from "../../../api/generated";
import { Link, Soft, Subline } from "../../../components/Blocks";
import { descending } from "../../../components/Table";
import { joinParts, useLocale } from "../../../shared/format/format";
import { openUrl, type RowsColumn, RowsTable } from "../../../shared/list/RowsTable";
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
            <span className="sr-warn sr-cell-figure">{f.local(reason.text)}</span>
          ) : (
            f.local(reason.text)
          )}
        </span>
      ))}
      {more > 0 && <Subline>{t("risk.more-reasons", { number: more })}</Subline>}
    </>
  );
}

function Status({ one, closed }: { one: OfficerCase; closed: boolean }) {
  const { t, f } = useLocale();
  const hours = useFormatHours();
  const last = one.decisions.at(-1);
  const noted = last ? t(`risk.decided.${last.decision}`) : t("risk.undecided");
  return (
    <>
      <span className="sr-line">{one.row ? <RowStates row={one.row} brief /> : noted}</span>
      {!closed && <Subline>{one.waited === null ? f.day(last?.at) : hours(one.waited)}</Subline>}
      {one.row?.due && <Subline>{f.pair(t("columns.filings.due"), f.time(one.row.due))}</Subline>}
      {one.appeals.length > 0 && <strong className="sr-block">{t("actions.customs.appeal-answered")}</strong>}
      {one.appeals.map((grounds, n) => (
        <Subline key={n}>{f.local(grounds)}</Subline>
      ))}
    </>
  );
}

const caseUrl = ({ row, id }: OfficerCase) => (row ? subjectUrl(id) : routeUrl(["customs", "case"], { id }));

export function CaseTable({ cases, closed, loadMore }: { cases: OfficerCase[]; closed: boolean; loadMore?(): void }) {
  const { t, f } = useLocale();
  // Filings and tables are checked differently, so each has its own common reasons.
  const ofFilings = commonReasons(cases.filter((one) => one.row));
  const ofTables = commonReasons(cases.filter((one) => !one.row));
  const column = (key: string, cell: RowsColumn<OfficerCase>["cell"]) => ({
    key,
    label: t(`risk.columns.${key}`),
    cell,
    always: true,
  });
  const ofOpen = [
    { ...column("points", ({ points }) => <strong>{points}</strong>), right: true },
    column("reasons", (one) => <Reasons one={one} common={one.row ? ofFilings : ofTables} />),
  ];
  const ofClosed = [
    column("date", ({ decisions, row }) => <time>{f.day(decisions.at(-1)?.at ?? row?.at)}</time>),
    column("note", ({ decisions }) => decisions.at(-1)?.note),
  ];
  const columns = [
    column("id", (one) => (
      <>
        <Link href={caseUrl(one)}>{one.number}</Link>
        <Subline>{joinParts(one.firm, one.eori, one.mrn !== one.number && one.mrn, one.table)}</Subline>
      </>
    )),
    column("goods", ({ goods, value }) => (
      <>
        {goods}
        {value && <Subline>{f.money(value)}</Subline>}
      </>
    )),
    ...(closed ? ofClosed : ofOpen),
    { key: "status", label: t("columns.status"), cell: (one: OfficerCase) => <Status one={one} closed={closed} /> },
  ];
  return (
    <RowsTable
      id="worklist"
      label={t(closed ? "risk.closed" : "risk.open")}
      columns={columns}
      rows={cases}
      keyOf={({ id }) => id}
      sort={descending(closed ? "date" : "points")}
      onOpen={(one) => openUrl(caseUrl(one))}
      loadMore={loadMore}
    />
  );
}
