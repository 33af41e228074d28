// Draws a shipment's route, with the times of each stop.

import { type Icon, IconPlane, IconShip, IconTrain, IconTruck } from "@tabler/icons-react";
import type { Mode, Row, ShipmentView } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { RouteLine } from "../../../components/RouteLine";
import { useLocale } from "../../../shared/format/format";
import { useTimeZone } from "../../../shared/time/LocalTime";
import { type JourneyStop, journeyOf } from "./journey";

const MODE_ICONS: Record<Mode, Icon> = {
  rail: IconTrain,
  truck: IconTruck,
  vessel: IconShip,
  barge: IconShip,
  air: IconPlane,
};

/** One line for the arrival or the departure: what happened, or else what is expected, or else the plan. */
function StopTime({ stop, event }: { stop: JourneyStop; event: "arrived" | "departed" }) {
  const { t, f } = useLocale();
  const zone = useTimeZone(stop.place);
  const isArrival = event === "arrived";
  const label = (time: string) => t(isArrival ? "shipments.arr" : "shipments.dep", { time });
  const plan = isArrival ? stop.arrives : stop.departs;
  const planned = plan && t("shipments.planned-time", { what: label(f.zoned(plan, zone)) });
  const actual = stop[event]?.at ?? stop.reported[event];
  const time = actual ?? stop.reported[isArrival ? "eta" : "etd"];
  if (!time) return planned && !stop.delivered && <time className="sr-soft">{planned}</time>;
  const isLate = isArrival && plan && Date.parse(time.time) > Date.parse(plan);
  const what = label(f.when(time, zone));
  const happened = stop[event]?.corrected ? t("shipments.corrected", { what }) : what;
  return (
    <time className={isLate ? "sr-late-text" : undefined} title={planned}>
      {actual ? happened : t("shipments.expected-time", { what })}
    </time>
  );
}

function StopDetails({ stop }: { stop: JourneyStop }) {
  const { t, f } = useLocale();
  const zone = useTimeZone(stop.place);
  const { delivered } = stop;
  const what = delivered && t("shipments.delivered-at", { time: f.when(delivered.at, zone) });
  return (
    <>
      <StopTime stop={stop} event="arrived" />
      <StopTime stop={stop} event="departed" />
      {delivered && <time>{delivered.corrected ? t("shipments.corrected", { what }) : what}</time>}
      {stop.unplanned && <span className="sr-soft">{t("shipments.unplanned")}</span>}
    </>
  );
}

export function RouteStrip({ view, row, isModeUnknown }: { view: ShipmentView; row: Row; isModeUnknown?: boolean }) {
  const { t, f } = useLocale();
  const progress = useCall({ call: "shipment-progress", shipment: view.subject }).data ?? undefined;
  const { stops, current, isUnderWay } = journeyOf(view, progress);
  if (stops.length === 0) return null;
  const working = row.transport?.working;
  const isLost = working?.code === "lost";
  return (
    <RouteLine
      label={t("shipments.route")}
      current={current}
      isUnderWay={isUnderWay}
      hasProblem={isLost || working?.is_held || working?.is_held_by_carrier || working?.code === "rolled"}
      stops={stops.map((stop, index) => {
        const mode = stops.slice(index + 1).find((later) => later.mode)?.mode;
        return {
          name: f.town(stop.place),
          title: f.place(stop.place),
          details: !(isLost && index > current) && <StopDetails stop={stop} />,
          onward: mode && !isModeUnknown ? { icon: MODE_ICONS[mode], label: t(`values.mode.${mode}`) } : undefined,
        };
      })}
    />
  );
}
