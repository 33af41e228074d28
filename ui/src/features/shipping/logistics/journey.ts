// Joins a shipment's plan and movements with what the carrier reports of the container that is furthest behind.

import type { ContainerProgress, EventTime, Place, ShipmentProgress, ShipmentView } from "../../../api/generated";
import { isSamePlace, lastReachedIndex, type Stop, shipmentStops } from "../../goods/trace/stops";

export interface JourneyStop extends Stop {
  reported: Partial<Record<"arrived" | "departed" | "eta" | "etd", EventTime | null>>;
}

export interface Journey {
  stops: JourneyStop[];
  /** Index of the last stop that was reached. */
  current: number;
  isUnderWay: boolean;
  /** What carries it from the last stop. */
  conveyance: string | null | undefined;
  cargo: ContainerProgress | undefined;
}

function addReports(stops: JourneyStop[], cargo: ContainerProgress) {
  let position = 0;
  const report = (place: Place | null, reported: JourneyStop["reported"]) => {
    if (!place) return;
    const known = stops.findIndex((stop) => isSamePlace(stop.place, place));
    // A port of transshipment is seldom in the plan.
    position = known >= 0 ? known : Math.min(position + 1, stops.length - 1);
    if (known < 0) stops.splice(position, 0, { place, mode: stops[position]?.mode ?? null, reached: false, reported });
    const stop = stops[position] as JourneyStop;
    Object.assign(stop.reported, reported);
    stop.reached ||= Boolean(reported.arrived ?? reported.departed);
  };
  for (const { from, to, departed, etd, arrived, eta } of cargo.legs) {
    report(from, { departed, etd });
    report(to, { arrived, eta });
  }
}

/** From the port of discharge on, a leg has the mode of its departure. The plan's vessel ends at that port. */
function setOnCarriageModes(stops: JourneyStop[]) {
  for (const [index, stop] of stops.slice(1).entries()) {
    stop.mode = stops[index]?.departed?.mode ?? (stop.mode === "vessel" ? null : stop.mode);
  }
}

export function journeyOf(view: ShipmentView, progress: ShipmentProgress | undefined): Journey {
  const cargo = progress?.containers.find(({ status }) => status === progress.status);
  // The ledger's movements may be those of the containers that are ahead.
  const movements = progress?.is_mixed && view.stage !== "delivered" ? [] : view.movements;
  const stops = shipmentStops({ ...view, movements }).map((stop): JourneyStop => ({ ...stop, reported: {} }));
  const destination = stops.at(-1);
  if (cargo && destination) {
    addReports(stops, cargo);
    const port = progress?.port_of_discharge;
    const discharge = stops.find((stop) => port && isSamePlace(stop.place, port)) ?? destination;
    setOnCarriageModes(stops.slice(stops.indexOf(discharge)));
    if (cargo.eta) discharge.reported.eta = cargo.eta;
    if (cargo.final_eta) destination.reported.eta = cargo.final_eta;
    destination.reached ||= Boolean(cargo.delivered);
  }
  const current = lastReachedIndex(stops);
  const stop = stops[current];
  const hasLeft = Boolean(stop?.departed ?? stop?.reported.departed) && cargo?.status !== "rolled";
  const isOnTheRoad = cargo?.status === "picked-up" && !cargo.back_in_terminal;
  const conveyance = cargo?.status === "picked-up" ? stop?.departed?.conveyance : cargo?.conveyance;
  return { stops, current, cargo, conveyance, isUnderWay: stop !== destination && (hasLeft || isOnTheRoad) };
}
