// Draws a shipment's planned route and the way it has taken, with the planned and actual day at each stop.

import { useMemo } from "react";
import type { EventTime, Place, ShipmentProgress, ShipmentView } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Section } from "../../../components/Blocks";
import { MapKey } from "../../../components/map/MapFrame";
import type { Coordinates } from "../../../components/map/ways";
import { type MapLine, type MapPoint, WorldMap } from "../../../components/WorldMap";
import { useLocale } from "../../../shared/format/format";
import { DAY_MS } from "../../../shared/time/day";
import { useLocate } from "../../../shared/time/LocalTime";
import { asDateOnly, utcOffset } from "../../../shared/time/zones";
import { isSamePlace, lastReachedIndex, pointOf, type Stop, shipmentStops } from "../../goods/trace/stops";

type Locale = ReturnType<typeof useLocale>;

/** The calendar day of a time at its place, in milliseconds of UTC. */
function dayOf(time: string, zone: string): number {
  const whole = asDateOnly(time);
  if (whole) return Date.parse(whole.day);
  const local = Date.parse(time) - Date.parse(`1970-01-01T00:00:00${zone}`);
  return Math.floor(local / DAY_MS) * DAY_MS;
}

/** Compares the arrival at a stop, or where none is known the departure, with its plan. */
function stopNotes({ t, f }: Locale, stop: Stop, timeZone: string | null | undefined, eta: string | null) {
  const arrival = stop.arrived ?? stop.delivered;
  const isArrival = arrival !== undefined || (!stop.departed && Boolean(stop.arrives ?? eta));
  const [planned, moved] = isArrival ? [stop.arrives, arrival?.at] : [stop.departs, stop.departed?.at];
  const day = (time: string, stated?: EventTime) =>
    dayOf(time, timeZone || !stated ? utcOffset(new Date(time), timeZone) : stated.zone);
  const text = (at: number) => f.when({ time: new Date(at).toISOString(), zone: "+00:00" });
  const plan = planned ? day(planned, moved) : null;
  const actual = moved ? day(moved.time, moved) : eta && isArrival ? day(eta) : null;
  const notes = stop.unplanned ? [t("shipments.unplanned")] : [];
  if (plan !== null) notes.push(t("map.planned-on", { day: text(plan) }));
  const daysLate = plan !== null && actual !== null ? Math.round((actual - plan) / DAY_MS) : 0;
  if (actual !== null) {
    const what = t(moved ? (isArrival ? "map.arrived-on" : "map.departed-on") : "map.eta-on", { day: text(actual) });
    notes.push(daysLate > 0 ? t("map.days-late", { what, days: daysLate }) : what);
  }
  return { notes, late: daysLate > 0 };
}

/** The ETA that board, page and report show, at the stop that it is for. */
function etaAt(place: Place, isLast: boolean, progress?: ShipmentProgress | null): string | null {
  if (isLast && progress?.final_eta) return progress.final_eta.time;
  const port = progress?.port_of_discharge;
  return ((port ? isSamePlace(port, place) : isLast) && progress?.eta?.time) || null;
}

/** Joins the stops that have coordinates. */
function join(stops: Stop[], locate: (place: Place) => Coordinates | null, done: boolean): MapLine<Coordinates>[] {
  const lines: MapLine<Coordinates>[] = [];
  let [from, bySea]: [Coordinates | null, boolean] = [null, false];
  for (const [n, stop] of stops.entries()) {
    const to = locate(stop.place);
    bySea ||= ((done && stops[n - 1]?.departed?.mode) || stop.mode) === "vessel";
    if (!to) continue;
    if (from) lines.push({ from, to, done, bySea });
    [from, bySea] = [to, false];
  }
  return lines;
}

export function RouteMap({ view }: { view: ShipmentView }) {
  const { t, f } = useLocale();
  const progress = useCall({ call: "shipment-progress", shipment: view.subject }).data;
  const locate = useLocate(shipmentStops(view).map((stop) => stop.place));
  const { points, lines } = useMemo(() => {
    const stops = shipmentStops(view);
    const current = lastReachedIndex(stops);
    const at = (place: Place) => pointOf(locate(place));
    // After a detour, a planned stop without a report was probably not passed.
    const hasDetour = stops.some((stop) => stop.unplanned);
    const isVisited = (stop: Stop, n: number) =>
      stop.reached && Boolean(n === 0 || !hasDetour || stop.arrived || stop.departed || stop.delivered);
    const points = stops.flatMap((stop, n): MapPoint[] => {
      const point = at(stop.place);
      const isLast = n === stops.length - 1;
      const dated = isLast ? { ...stop, arrives: stop.arrives ?? view.due ?? undefined } : stop;
      const notes = stopNotes({ t, f }, dated, locate(stop.place).zone, etaAt(stop.place, isLast, progress));
      const tone = n === current ? "now" : isVisited(stop, n) ? "done" : "planned";
      return point ? [{ ...point, ...notes, name: f.town(stop.place), tone }] : [];
    });
    const planned = stops.filter((stop) => !stop.unplanned);
    return { points, lines: [...join(planned, at, false), ...join(stops.filter(isVisited), at, true)] };
  }, [view, progress, t, f, locate]);
  if (points.length < 2) return null;
  const legend = (
    <>
      <MapKey kind="planned">{t("map.plan")}</MapKey>
      <MapKey kind="done">{t("map.actual")}</MapKey>
      <span>{t("map.schematic")}</span>
    </>
  );
  const label = t("shipments.map", { from: points[0]?.name, to: points.at(-1)?.name });
  return (
    <Section title={t("shipments.route")} id="route">
      <WorldMap label={label} points={points} lines={lines} legend={legend} />
    </Section>
  );
}
