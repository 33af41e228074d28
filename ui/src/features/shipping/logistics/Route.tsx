// Draws a shipment's route as a strip: planned times above the line, actual times below.

import { type Icon, IconAnchor, IconPlane, IconTrain, IconTruck } from "@tabler/icons-react";
import type { Mode, MovementView, ShipmentView } from "../../../api/generated";
import { type Formats, useLocale } from "../../../shared/format";
import { useTimeZone } from "../../../shared/LocalTime";
import { type Stop, shipmentStops } from "../../../shared/stops";

const MODE_ICONS: Record<Mode, Icon> = {
  rail: IconTrain,
  truck: IconTruck,
  vessel: IconAnchor,
  barge: IconAnchor,
  air: IconPlane,
};

function StopTimes({ f, stop, actual }: { f: Formats; stop: Stop; actual: boolean }) {
  const { t } = useLocale();
  const { arrived, departed, delivered } = stop;
  const late = arrived && stop.arrives && new Date(arrived.at.time) > new Date(stop.arrives);
  // Planned and actual times use one time zone so they can be compared: the place's, otherwise that of the reported
  // movement.
  const local = useTimeZone(stop.place);
  const zone = local ? undefined : (arrived ?? departed ?? delivered)?.at.zone;
  const planned = (time: string | null | undefined) => (time && zone ? f.when({ time, zone }) : f.zoned(time, local));
  const label = (what: string, move?: MovementView) =>
    actual && move?.corrected ? t("shipments.corrected", { what }) : what;
  const [arrival, departure] = actual
    ? [arrived && f.when(arrived.at, local), departed && f.when(departed.at, local)]
    : [planned(stop.arrives), planned(stop.departs)];
  return (
    <span className={actual ? "sr-stop-real" : "sr-stop-plan"}>
      {stop.unplanned && !actual && <span className="sr-late-text">{t("shipments.unplanned")}</span>}
      {arrival && (
        <time
          title={actual ? f.stamp(arrived?.at.time) : undefined}
          className={actual && late ? "sr-late-text" : undefined}
        >
          {label(t("shipments.arr", { time: arrival }), arrived)}
        </time>
      )}
      {departure && (
        <time title={actual ? f.stamp(departed?.at.time) : undefined}>
          {label(t("shipments.dep", { time: departure }), departed)}
        </time>
      )}
      {actual && delivered && (
        <time title={f.stamp(delivered.at.time)}>
          {label(t("shipments.delivered-at", { time: f.when(delivered.at, local) }), delivered)}
        </time>
      )}
    </span>
  );
}

export function RouteStrip(props: { view: ShipmentView }) {
  const { t, f } = useLocale();
  const stops = shipmentStops(props.view);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a box that scrolls must be reachable by keyboard
    <div className="sr-route" tabIndex={0} role="group" aria-label={t("shipments.route")} data-testid="route-strip">
      <span className="sr-route-label">{t("shipments.legend")}</span>
      <ol>
        {stops.map((stop, n) => {
          const ModeIcon = stop.mode ? MODE_ICONS[stop.mode] : null;
          return (
            <li key={n} className={stop.reached ? "sr-reached" : undefined}>
              <StopTimes f={f} stop={stop} actual={false} />
              <span className="sr-route-line">
                {ModeIcon && (
                  <span className="sr-route-way" title={t(`values.mode.${stop.mode}`)}>
                    <ModeIcon size={15} aria-hidden="true" />
                  </span>
                )}
                <i />
              </span>
              <strong title={f.place(stop.place)}>{f.town(stop.place)}</strong>
              <StopTimes f={f} stop={stop} actual />
            </li>
          );
        })}
      </ol>
    </div>
  );
}
