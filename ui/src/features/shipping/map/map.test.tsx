// Tests sea routes, the positions of open shipments, and the map page.

import { screen, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { geoContains, geoDistance } from "d3-geo";
import { describe, expect, it } from "vitest";
import type { MappedShipment, ShipmentMap } from "../../../api/generated";
import { WORLD } from "../../../components/map/countries";
import { seaRoute } from "../../../components/map/seaLanes";
import { along, type LonLat, lonLat, type WayFinder } from "../../../components/map/ways";
import { lotRow, ME, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage } from "../../../test/render";
import { positionOf } from "./positions";

const place = (name: string, lon: number, lat: number) => ({ name, point: { lon_e6: lon * 1e6, lat_e6: lat * 1e6 } });

function shipment(number: string, at: number | null, due: string | null = null): MappedShipment {
  const row = { ...lotRow(0), subject: `shipment:${ME}:${number}`, number, type: "shipment", status: "at-place", due };
  return { row, at, ahead: [{ place: 2, mode: "rail", arrives: "2027-01-21T00:00:00.000Z" }], departed: null };
}
const MAP: ShipmentMap = {
  places: [place("Xi'an", 109, 34), place("Dostyk", 82, 45), place("Duisburg", 7, 51)],
  shipments: [shipment("A", 0), shipment("B", 0, "2020-01-01T00:00:00.000Z"), shipment("C", 1), shipment("D", null)],
  total: 4,
  open: 4,
  late: 1,
};

describe("a sea route", () => {
  const NINGBO: LonLat = [121.55, 29.87];
  it("from Ningbo to Hamburg passes Singapore, Suez and Gibraltar and stays on the sea", () => {
    const way = seaRoute(NINGBO, [9.99, 53.55]);
    const passes = (strait: LonLat) => way.some((at) => geoDistance(at, strait) * 6371 < 150);
    expect([passes([103.8, 1.2]), passes([32.5, 30]), passes([-5.6, 36])]).toEqual([true, true, true]);
    const samples = Array.from({ length: 50 }, (_, n) => along(way, (n + 0.5) / 50));
    expect(samples.filter((at) => !at || geoContains(WORLD, lonLat(at))).length).toBeLessThanOrEqual(2);
  });

  it("to Los Angeles crosses the Pacific", () => {
    const way = seaRoute(NINGBO, [-118.25, 33.74]);
    expect(way.length).toBeGreaterThan(10);
    expect(way.filter(([lon]) => Math.abs(lon) < 110)).toEqual([]);
  });
});

describe("the map of open shipments", () => {
  it("estimates a position by the timetable, but never an arrival", () => {
    const straight: WayFinder = (from, to) => [lonLat(from), lonLat(to)];
    const moving = { ...shipment("A", 0), departed: "2027-01-01T00:00:00.000Z" };
    const shareAt = (one: MappedShipment, day: string) => {
      const at = positionOf(MAP, one, straight, Date.parse(day));
      return at && geoDistance([109, 34], lonLat(at)) / geoDistance([109, 34], [7, 51]);
    };
    expect(shareAt(moving, "2027-01-06")).toBeCloseTo(0.25);
    expect(shareAt(moving, "2027-03-01")).toBeCloseTo(0.9);
    expect(shareAt(shipment("A", 0), "2027-01-06")).toBe(0);
  });

  it("counts the late ones of a place, lists them first and opens a single shipment", async () => {
    renderPage(READY_SESSION, "#/shipments/map", { "shipment-map": () => MAP });
    await userEvent.click(
      await screen.findByRole("button", { name: "Xi'an · 2 shipments · 1 late" }, { timeout: 9000 }),
    );
    const listed = () => within(screen.getByTestId("map-list")).getAllByRole("link");
    expect(listed().map((link) => link.textContent?.[0])).toEqual(["B", "A"]);
    expect(screen.getByTestId("map")).toHaveTextContent("Kazakhstan");
    expect(await axeViolations()).toEqual([]);
    await userEvent.click(screen.getByRole("button", { name: "Without coordinates: 1" }));
    expect(listed().map((link) => link.textContent?.[0])).toEqual(["D"]);
    await userEvent.click(screen.getByRole("button", { name: "Dostyk · C" }));
    expect(decodeURIComponent(window.location.hash)).toBe(`#/subject/shipment:${ME}:C`);
  });
});
