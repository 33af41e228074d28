// What lists show of a shipment's containers: vessel, ETA and free time.

import type { ReactNode } from "react";
import type { CargoLine, EtaSlip, FreePeriod, FreeTime, FreightFacts } from "../../../api/generated";
import { joinParts, useLocale } from "../../../shared/format/format";
import type { FreightColumn } from "../../../shared/list/freightNames";
import { useSlipText } from "../logistics/WorkingStatus";

function useLinesText(lines: CargoLine[]): string {
  const { t, f } = useLocale();
  const text = ({ containers, working, conveyance, eta }: CargoLine) =>
    joinParts(containers.join(", "), t(working.label), conveyance, eta && f.eventDay(eta));
  return lines.map(text).join("\n");
}

function SlippedDays({ slip }: { slip: EtaSlip }) {
  const { t } = useLocale();
  const slipText = useSlipText();
  return (
    <small className={`sr-block ${slip.is_open ? "sr-slipped" : "sr-soft"}`} title={slipText(slip)}>
      +{t("freight.days", { days: slip.days })}
    </small>
  );
}

/** The vessel or ETA of the first line that has one, and how many others there are. */
export function LineValue({ lines, name }: { lines: CargoLine[]; name: "conveyance" | "expected" }) {
  const { f } = useLocale();
  const value = ({ conveyance, eta }: CargoLine) => (name === "conveyance" ? conveyance : eta && f.eventDay(eta));
  const known = lines.filter(value);
  const [first, ...others] = new Set(known.map(value));
  const slip = name === "expected" && known[0]?.working.eta_slip;
  return (
    <span title={useLinesText(lines)}>
      {first}
      {others.length > 0 && <span className="sr-soft"> +{others.length}</span>}
      {slip && <SlippedDays slip={slip} />}
    </span>
  );
}

/** The charged days of the worst container, and the cost of all. */
export function DaysOver({ periods }: { periods: FreePeriod[] }) {
  const { t, f } = useLocale();
  const days = Math.max(0, ...periods.map((period) => period.days_over ?? 0));
  if (days === 0) return null;
  const costs = periods.flatMap((period) => period.cost ?? []);
  const amount = costs.reduce((sum, cost) => sum + cost.amount, 0);
  const text = joinParts(t("freight.days", { days }), costs[0] && f.money({ ...costs[0], amount }));
  return (
    <span className="sr-warn" title={text}>
      {text}
    </span>
  );
}

/** The periods of the containers that still have to be picked up, or returned; the earliest first. */
export function runningPeriods(times: FreeTime[], kind: "demurrage" | "detention") {
  return times
    .filter(({ next }) => next && (kind === "detention" || next !== "empty-returned"))
    .flatMap(({ container, [kind]: period }) => (period ? [{ ...period, container }] : []))
    .sort((a, b) => a.last_day.localeCompare(b.last_day));
}

export function FreightCell({ name, facts }: { name: FreightColumn; facts?: FreightFacts }): ReactNode {
  const { t, f } = useLocale();
  if (name === "master_bill" || name === "booking" || name === "load")
    return <span title={facts?.[name] ?? undefined}>{facts?.[name]}</span>;
  const kind = name === "last_free_day" || name === "demurrage" ? "demurrage" : "detention";
  const periods = (facts?.free_time ?? []).flatMap((time) => time[kind] ?? []);
  if (name === kind) return <DaysOver periods={periods} />;
  const times = facts?.free_time ?? [];
  const running = runningPeriods(times, kind);
  const [first] = running;
  const due = running.filter((period) => period.last_day === first?.last_day).map((period) => period.container);
  const shown = facts?.lines[0]?.containers[0];
  // The earliest day may be that of another container than the row shows.
  const other = shown && !due.includes(shown) && due[0];
  return (
    first && (
      <time
        className={first.days_over ? "sr-warn" : undefined}
        title={joinParts(first.last_day, other, first.is_estimated && t("freight.estimated"))}
      >
        {(first.is_estimated ? "~" : "") + f.shortDate(first.last_day)}
        {other && <small className="sr-block sr-soft">…{other.slice(-4)}</small>}
      </time>
    )
  );
}
