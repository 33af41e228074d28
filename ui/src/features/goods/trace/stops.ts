// Derives a shipment's stops from its plan and its actual movements, with helpers for places.

import type { Mode, MovementView, Place, ShipmentView } from "../../../api/generated";
import { findTradePlace } from "../../../shared/format/places";

export interface Stop {
  place: Place;
  mode: Mode | null;
  arrives?: string;
  departs?: string;
  arrived?: MovementView;
  departed?: MovementView;
  delivered?: MovementView;
  reached: boolean;
  /** The stop is not in the plan. */
  unplanned?: boolean;
}

export const isSamePlace = (a: Place, b: Place): boolean =>
  a.locode && b.locode
    ? (findTradePlace(a.locode) ?? a.locode) === (findTradePlace(b.locode) ?? b.locode)
    : a.name === b.name;

/** A place's coordinates in degrees; null if unknown. */
export function pointOf({ point }: { point?: Place["point"] | null }): { lat: number; lon: number } | null {
  return point ? { lat: point.lat_e6 / 1e6, lon: point.lon_e6 / 1e6 } : null;
}

/** The planned and unplanned stops, each with its actual movements. */
export function shipmentStops(view: ShipmentView): Stop[] {
  const [first] = view.legs;
  if (!first) return [];
  const stops: Stop[] = [
    { place: first.from, mode: null, departs: first.departs, reached: true },
    ...view.legs.map((leg, n) => ({
      place: leg.to,
      mode: leg.mode,
      arrives: leg.arrives,
      departs: view.legs[n + 1]?.departs,
      reached: false,
    })),
  ];
  for (const move of view.movements) {
    const matching = stops.filter((s) => isSamePlace(s.place, move.place));
    const planned = matching[matching.length - 1];
    if (!planned && move.event === "packed") continue;
    const stop: Stop = planned ?? { place: move.place, mode: move.mode, reached: true, unplanned: true };
    if (!planned) stops.splice(lastReachedIndex(stops) + 1, 0, stop);
    stop.reached = true;
    if (move.event === "departed") stop.departed = move;
    if (move.event === "arrived") stop.arrived = move;
    if (move.event === "delivered") stop.delivered = move;
  }
  const last = lastReachedIndex(stops);
  for (let n = 0; n < last; n += 1) (stops[n] as Stop).reached = true;
  return stops;
}

/** Index of the last stop that was reached. */
export function lastReachedIndex(stops: Stop[]): number {
  return stops.reduce((latest, stop, n) => (stop.reached ? n : latest), 0);
}
