// Tests where the route shows a shipment, from its plan and the carrier's reports.

import { expect, it } from "vitest";
import type { ShipmentProgress, ShipmentView } from "../../../api/generated";
import { journeyOf } from "./journey";

const [NINGBO, SINGAPORE, HAMBURG, LEIPZIG] = ["Ningbo", "Singapore", "Hamburg", "Leipzig"].map((name) => ({ name }));
const AT = { time: "2026-11-10T00:00:00.000Z", zone: "+08:00" };
const VIEW = {
  legs: [
    { from: NINGBO, to: HAMBURG, mode: "vessel" },
    { from: HAMBURG, to: LEIPZIG, mode: "truck" },
  ],
  movements: [{ event: "departed", place: NINGBO, at: AT }],
} as ShipmentView;

/** The route of a shipment whose last container is the one furthest behind. */
function route(...containers: Array<{ status: string; legs: object[] }>): string {
  const progress = { containers, status: containers.at(-1)?.status, is_mixed: containers.length > 1 };
  const { stops, current, isUnderWay } = journeyOf(VIEW, progress as ShipmentProgress);
  const marker = isUnderWay ? " >" : "*";
  return stops.map(({ place }, index) => place.name + (index === current ? marker : "")).join(" ");
}

it("adds a reported port of transshipment to the plan", () => {
  const legs = [
    { from: NINGBO, to: SINGAPORE, departed: AT, arrived: AT },
    { from: SINGAPORE, to: HAMBURG },
  ];
  expect(route({ status: "at-transshipment", legs })).toBe("Ningbo Singapore* Hamburg Leipzig");
});

it("stays with a rolled container when the others have sailed", () => {
  const sailed = { status: "in-transit", legs: [{ from: NINGBO, to: HAMBURG, departed: AT }] };
  expect(route(sailed)).toBe("Ningbo > Hamburg Leipzig");
  expect(route(sailed, { status: "rolled", legs: [] })).toBe("Ningbo* Hamburg Leipzig");
});

it("leaves the port with the pick-up", () => {
  const legs = [{ from: NINGBO, to: HAMBURG, departed: AT, arrived: AT }];
  expect(route({ status: "discharged", legs })).toBe("Ningbo Hamburg* Leipzig");
  expect(route({ status: "picked-up", legs })).toBe("Ningbo Hamburg > Leipzig");
});

it.each([
  ["rail", [{ event: "departed", place: HAMBURG, at: AT, mode: "rail", conveyance: null }]],
  [null, []],
])("takes no vessel inland from a port that the plan lacks: %s", (mode, onward) => {
  const view = { legs: [{ from: NINGBO, to: LEIPZIG, mode: "vessel" }], movements: [...VIEW.movements, ...onward] };
  const legs = [{ from: NINGBO, to: HAMBURG, departed: AT, arrived: AT }];
  const containers = [{ status: "picked-up", conveyance: "MOON 1W", legs }];
  const progress = { containers, status: "picked-up", port_of_discharge: HAMBURG };
  const journey = journeyOf(view as ShipmentView, progress as ShipmentProgress);
  expect(journey.stops.at(-1)?.mode).toBe(mode);
  expect(journey.isUnderWay).toBe(true);
  expect(journey.conveyance ?? null).toBeNull();
});
