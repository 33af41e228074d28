// Where open shipments are drawn, and which of them share a marker.

import type { MappedShipment, Place, ShipmentMap } from "../../../api/generated";
import { along, type Coordinates, type LonLat, type WayFinder } from "../../../components/map/ways";
import { pointOf } from "../../goods/trace/stops";

export interface Position extends Coordinates {
  shipment: MappedShipment;
  /** The reported place; null if the position is estimated. */
  place: Place | null;
}
export interface Cluster {
  x: number;
  y: number;
  members: Position[];
}

/** Pixels within which markers merge. */
const CLUSTER_DISTANCE = 40;

/** The lines of the legs ahead of a shipment, each with a key that equal legs share. */
export function waysAhead(map: ShipmentMap, shipment: MappedShipment, findWay: WayFinder): Array<[string, LonLat[]]> {
  return shipment.ahead.map((stop, n) => {
    const ends = [shipment.ahead[n - 1]?.place ?? shipment.at ?? -1, stop.place];
    const [from, to] = ends.map((index) => pointOf(map.places[index] ?? {}));
    const bySea = stop.mode === "vessel";
    return [`${ends} ${bySea}`, from && to ? findWay(from, to, bySea) : []];
  });
}

/**
 * A shipment under way is placed by the time between its departure and the next expected arrival, but never at the stop
 * itself, which only a report can establish.
 */
export function positionOf(
  map: ShipmentMap,
  shipment: MappedShipment,
  findWay: WayFinder,
  now: number,
): Position | null {
  const place = map.places[shipment.at ?? -1];
  const reported = place && pointOf(place);
  if (!place || !reported) return null;
  const dated = shipment.ahead.findIndex((stop) => stop.arrives !== null);
  const departed = Date.parse(shipment.departed ?? "");
  const arrives = Date.parse(shipment.ahead[dated]?.arrives ?? "");
  if (!(arrives > departed && now > departed)) return { ...reported, shipment, place };
  const legs = waysAhead(map, shipment, findWay).slice(0, dated + 1);
  const way = legs.flatMap(([, line]) => line);
  const estimated = along(way, Math.min(0.9, (now - departed) / (arrives - departed)));
  return { ...(estimated ?? reported), shipment, place: estimated ? null : place };
}

/** Merges positions that are close on the screen. Reported places come first, so that markers stay on them. */
export function clusters(positions: Position[], project: (at: Coordinates) => [number, number]): Cluster[] {
  const found: Cluster[] = [];
  for (const position of [...positions.filter((one) => one.place), ...positions.filter((one) => !one.place)]) {
    const [x, y] = project(position);
    const near = found.find((other) => Math.hypot(other.x - x, other.y - y) < CLUSTER_DISTANCE);
    if (near) near.members.push(position);
    else found.push({ x, y, members: [position] });
  }
  return found;
}
