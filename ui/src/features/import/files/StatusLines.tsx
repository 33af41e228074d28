// A table of status events with one outcome. Lines that differ only in their shipment, as those of a train do, share a row.

import "./status.css";
import type { ReactNode } from "react";
import { errorMessage } from "../../../api/errors";
import type { ShipmentStatus, StatusLine } from "../../../api/generated";
import { Link, Section, SoftParagraph, Subline, TableHead } from "../../../components/Blocks";
import { joinParts, useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";
import { useStatusText } from "../../shipping/containers/statusText";
import { useSlipText } from "../../shipping/logistics/WorkingStatus";

/** Shipments named in one row. */
const MAX_NAMED = 4;

const numbersOf = ({ event }: StatusLine) =>
  joinParts(event.container, event.bill_of_lading, event.house_bill, event.booking, event.number, event.reference);

/** An unmatched line shares its row with the other events of its numbers instead. */
function groupLines<Line extends StatusLine>(lines: Line[]): Array<[Line, ...Line[]]> {
  const groups = new Map<string, [Line, ...Line[]]>();
  for (const line of lines) {
    const common = line.outcome === "unmatched" ? numbersOf(line) : [line.reported, line.signed, line.can_overwrite];
    const key = JSON.stringify([common, line.reason, line.inferred, line.eta_slip]);
    if (!groups.get(key)?.push(line)) groups.set(key, [line]);
  }
  return [...groups.values()];
}

function StatusCell({ status, line }: { status: ShipmentStatus | null; line?: StatusLine }) {
  const { t, f } = useLocale();
  const describe = useStatusText();
  const slipText = useSlipText();
  if (!status) return <td>—</td>;
  return (
    <td title={status.text ?? undefined}>
      {describe(status)}
      <Subline>{line?.reason?.code === "status.future" ? f.stamp(status.at.time) : f.when(status.at)}</Subline>
      {line?.eta_slip && <small className="sr-block sr-slipped">{slipText(line.eta_slip)}</small>}
      {line?.inferred?.map((also, n) => (
        <Subline key={n}>{t("tracking.inferred", { what: joinParts(describe(also), f.when(also.at)) })}</Subline>
      ))}
      {line?.outcome === "new" && line.reason && <Subline>{errorMessage(t, line.reason)}</Subline>}
    </td>
  );
}

function ShipmentsCell({ lines, all }: { lines: StatusLine[]; all: boolean }) {
  const { t } = useLocale();
  const shipments = [...new Map(lines.flatMap((line) => (line.shipment ? [line.shipment] : [])))];
  const named = all ? shipments : shipments.slice(0, MAX_NAMED);
  const containers = [...new Set(lines.flatMap((line) => line.event.container ?? []))];
  return (
    <td>
      {shipments.length > 1 && <Subline>{t("tracking.shipments", { count: shipments.length })}</Subline>}
      {named.map(([subject, number], n) => (
        <span key={subject}>
          {n > 0 && ", "}
          <Link href={subjectUrl(subject)}>{number}</Link>
        </span>
      ))}
      {named.length < shipments.length && " …"}
      {shipments.length === 1 && containers.length > 0 && <Subline>{containers.join(", ")}</Subline>}
    </td>
  );
}

function UnmatchedCells({ lines }: { lines: [StatusLine, ...StatusLine[]] }) {
  const { t } = useLocale();
  const describe = useStatusText();
  return (
    <>
      <td className="sr-mono">{numbersOf(lines[0]) || "—"}</td>
      <td>
        {lines.map(({ event }, n) => (
          <div key={n}>
            {describe(event)}
            <Subline>
              {joinParts(event.time.replace(/(\d)T(\d\d:\d\d):\d\d/, "$1 $2"), t("tracking.row", { row: event.row }))}
            </Subline>
          </div>
        ))}
      </td>
    </>
  );
}

const COLUMNS = {
  new: ["shipments", "reported"],
  conflict: ["shipments", "signed", "reported", "reason"],
  unmatched: ["numbers", "reported", "reason"],
};

export function StatusLines<Line extends StatusLine & { source?: string }>(props: {
  outcome: keyof typeof COLUMNS;
  lines: Line[];
  /** How many there are, if not all are given. */
  total?: number;
  /** Buttons for the whole table, and for the lines of one row. */
  actions?(lines: Line[]): ReactNode;
  rowActions?(lines: Line[]): ReactNode;
}) {
  const { t, f } = useLocale();
  const { outcome, rowActions } = props;
  const lines = props.lines.filter((line) => line.outcome === outcome);
  if (lines.length === 0) return null;
  const title = t(`tracking.titles.${outcome}`);
  const omitted = (props.total ?? 0) - lines.length;
  const isProblem = outcome === "conflict" || outcome === "unmatched";
  const heads = COLUMNS[outcome].map((name) => t(`tracking.head.${name}`));
  return (
    <Section title={title} id={`status-${outcome}`} actions={props.actions?.(lines)}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a box that scrolls must be reachable by keyboard */}
      <div className="sr-grid-box" tabIndex={0} role="group" aria-label={title}>
        <table className="sr-grid sr-status-lines">
          <TableHead columns={rowActions ? [...heads, t("tracking.head.decision")] : heads} />
          <tbody>
            {groupLines(lines).map((group) => (
              <tr key={`${group[0].id} ${group[0].shipment}`} className={isProblem ? "sr-warning" : undefined}>
                {outcome === "unmatched" ? (
                  <UnmatchedCells lines={group} />
                ) : (
                  <>
                    <ShipmentsCell lines={group} all={isProblem} />
                    {outcome === "conflict" && <StatusCell status={group[0].signed} />}
                    <StatusCell status={group[0].reported} line={group[0]} />
                  </>
                )}
                {isProblem && (
                  <td>
                    {errorMessage(t, group[0].reason)}
                    <Subline>{group[0].source}</Subline>
                  </td>
                )}
                {rowActions && <td>{rowActions(group)}</td>}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {omitted > 0 && (
        <SoftParagraph>{t("import.and-more", { count: omitted, total: f.number(omitted) })}</SoftParagraph>
      )}
    </Section>
  );
}
