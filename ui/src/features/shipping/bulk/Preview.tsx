// Lists what a bulk action changes for each shipment, and which ones it passes over and why.

import { Checkbox } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { BulkChange, BulkLine, BulkValue, ContractAtRisk, Place } from "../../../api/generated";
import { Soft, TableHead, UnfoldButton } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { useLocate } from "../../../shared/time/LocalTime";
import { ContractsAtRisk } from "../outlook/Outlook";

/** Lines drawn at first; drawing thousands on every keystroke would slow the typing. */
const FIRST_LINES = 100;

type ZoneOf = (place: Place) => string | undefined;

function Change({ change, zoneOf }: { change: BulkChange; zoneOf: ZoneOf }) {
  const { t, f } = useLocale();
  const text = (value: BulkValue) => {
    if ("text" in value) return value.text;
    if ("stage" in value) return t(`states.${value.stage}`);
    if ("places" in value) return value.places.map(f.town).join(" → ");
    return f.zoned(value.time.time, zoneOf(value.time.place), true);
  };
  return (
    <span className="sr-bulk-change">
      <Soft>{t([`bulk.field.${change.field}`, `fields.${change.field}`])}</Soft>{" "}
      {change.before && <del>{text(change.before)}</del>} {change.after && <ins>{text(change.after)}</ins>}
    </span>
  );
}

interface PreviewProps {
  lines: BulkLine[];
  /** The shipments that the user has unticked. */
  leftOut: string[];
  setLeftOut(shipments: string[]): void;
}

function Line({ line, zoneOf, leftOut, setLeftOut }: PreviewProps & { line: BulkLine; zoneOf: ZoneOf }) {
  const { t, f } = useLocale();
  const isLeftOut = leftOut.includes(line.shipment);
  const toggle = () =>
    setLeftOut(isLeftOut ? leftOut.filter((one) => one !== line.shipment) : [...leftOut, line.shipment]);
  return (
    <tr data-testid={line.passed_over ? "bulk-passed-over" : "bulk-line"}>
      <th scope="row">
        {line.passed_over ? (
          line.number
        ) : (
          <Checkbox size="xs" label={line.number} checked={!isLeftOut} onChange={toggle} />
        )}
      </th>
      <td>{line.container}</td>
      <td>{f.local(line.consignee)}</td>
      <td>
        {line.passed_over ? (
          <span className="sr-bulk-warning">{errorMessage(t, line.passed_over)}</span>
        ) : isLeftOut ? (
          <Soft>{t("bulk.left-out")}</Soft>
        ) : (
          line.changes.map((change, n) => <Change key={n} change={change} zoneOf={zoneOf} />)
        )}
      </td>
    </tr>
  );
}

/** What needs attention comes first. */
const rank = (line: BulkLine) => (line.passed_over ? 0 : 1);

/** Each contract once, with its longest delay. */
function contractsOf(lines: BulkLine[]): ContractAtRisk[] {
  const all = lines.flatMap((line) => line.contracts_at_risk).sort((a, b) => a.days_late - b.days_late);
  return [...new Map(all.map((one) => [one.subject, one])).values()];
}

export function Preview(props: PreviewProps) {
  const { t } = useLocale();
  const [showsAll, setShowsAll] = useState(false);
  const lines = [...props.lines].sort((a, b) => rank(a) - rank(b)).slice(0, showsAll ? undefined : FIRST_LINES);
  const values = lines.flatMap((line) => line.changes.flatMap((change) => [change.before, change.after]));
  const locate = useLocate(values.map((value) => (value && "time" in value ? value.time.place : undefined)));
  const zoneOf: ZoneOf = (place) => locate(place).zone ?? undefined;
  return (
    <div className="sr-bulk-preview" data-testid="bulk-preview">
      <ContractsAtRisk contracts={contractsOf(props.lines.filter((line) => !props.leftOut.includes(line.shipment)))} />
      <table>
        <TableHead columns={[t("types.shipment"), t("bulk.container"), t("fields.consignee"), t("bulk.change")]} />
        <tbody>
          {lines.map((line) => (
            <Line key={line.shipment} {...props} line={line} zoneOf={zoneOf} />
          ))}
        </tbody>
      </table>
      {lines.length < props.lines.length && (
        <UnfoldButton onClick={() => setShowsAll(true)}>
          {t("bulk.show-all", { total: props.lines.length })}
        </UnfoldButton>
      )}
    </div>
  );
}
