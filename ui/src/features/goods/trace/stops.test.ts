// Tests the merging of planned stops with actual movements.

import { expect, it } from "vitest";
import type { ShipmentView } from "../../../api/generated";
import { isSamePlace, shipmentStops } from "./stops";

const place = (name: string) => ({ name });
const leg = (from: string, to: string) => ({ from: place(from), to: place(to), mode: "rail" });
const movement = (event: string, at: string) => ({ event, place: place(at), mode: "rail" });

it("inserts an unplanned stop after the last one reached", () => {
  const view = {
    legs: [leg("Xi'an", "Alashankou"), leg("Alashankou", "Duisburg")],
    movements: [
      movement("packed", "Factory"),
      movement("departed", "Xi'an"),
      movement("arrived", "Horgos"),
      movement("departed", "Horgos"),
      movement("arrived", "Almaty"),
    ],
  } as ShipmentView;
  const stops = shipmentStops(view);
  expect(stops.map((stop) => [stop.place.name, stop.reached, stop.unplanned ?? false])).toEqual([
    ["Xi'an", true, false],
    ["Horgos", true, true],
    ["Almaty", true, true],
    ["Alashankou", false, false],
    ["Duisburg", false, false],
  ]);
  expect([stops[1]?.arrived?.event, stops[1]?.departed?.event]).toEqual(["arrived", "departed"]);
});

it("treats the codes of a town and its port as one stop", () => {
  const at = (locode: string) => ({ name: "", locode });
  expect([isSamePlace(at("CNSHA"), at("CNSHG")), isSamePlace(at("KEMBA"), at("KENBO"))]).toEqual([true, false]);
});
