// Tests the conversion of a trace into map points and lines.

import { describe, expect, it } from "vitest";
import type { Detail, Place, ShipmentView, Trace } from "../../../api/generated";
import { lotDetail, lotRow } from "../../../test/mock-core";
import { traceGeometry } from "./traceGeometry";

const placeAt = (name: string, lat: number, lon: number): Place => ({
  name,
  point: { lat_e6: lat * 1e6, lon_e6: lon * 1e6 },
});
const SPINNER = placeAt("Spinner", 41.9, 126.4);
const MILL = placeAt("Mill", 43.8, 126.5);
const PORT = placeAt("Port", 43.9, 125.3);
const BORDER = placeAt("Border", 52, 23.5);
const END = placeAt("End", 51.4, 6.7);

function lotMadeAt(subject: string, at: Place): Detail {
  const detail = lotDetail(subject);
  return { ...detail, view: { ...detail.view, place: at } as Detail["view"] };
}

function shipmentDetail(subject: string): Detail {
  const at = { time: "2026-11-19T06:31:00.000Z", zone: "+08:00" };
  const view: Partial<ShipmentView> = {
    legs: [
      { from: PORT as Place, to: BORDER as Place, mode: "rail" },
      { from: BORDER as Place, to: END as Place, mode: "rail" },
    ],
    movements: [
      {
        record: "",
        event: "arrived",
        place: BORDER as Place,
        at,
        mode: "rail",
        conveyance: null,
        author: "",
        corrected: false,
      },
    ],
  };
  return { ...lotDetail(subject), view: { type: "shipment", ...view } as Detail["view"] };
}

const TRACE: Trace = {
  nodes: [
    { row: { ...lotRow(1), subject: "yarn", status: "single-sourced" }, step: -1 },
    { row: { ...lotRow(0), subject: "cover", status: "ok" }, step: 0 },
    { row: { ...lotRow(2), subject: "ship", type: "shipment", status: "under-way" }, step: 1 },
  ],
  edges: [
    { from: "yarn", to: "cover", quantity: null, record: "" },
    { from: "cover", to: "ship", quantity: null, record: "" },
  ],
  cut: false,
};

describe("traceGeometry", () => {
  const details = new Map([
    ["yarn", lotMadeAt("yarn", SPINNER as Place)],
    ["cover", lotMadeAt("cover", MILL as Place)],
    ["ship", shipmentDetail("ship")],
  ]);
  const geometry = traceGeometry(TRACE, details, "cover", (p) => p.name);
  const tone = (name: string) => geometry.points.find((p) => p.name === name)?.tone;

  it("marks places as visited, current or planned", () => {
    expect(["Spinner", "Mill", "Port", "Border", "End"].map(tone)).toEqual([
      "unsure",
      "done",
      "done",
      "now",
      "planned",
    ]);
  });

  it("connects places in order and marks single-sourced links", () => {
    const segments = geometry.lines.map((l) => [l.from.name, l.to.name, l.done, l.unsure ?? false]);
    expect(segments).toContainEqual(["Spinner", "Mill", true, true]);
    expect(segments).toContainEqual(["Mill", "Port", true, false]);
    expect(segments).toContainEqual(["Port", "Border", true, false]);
    expect(segments).toContainEqual(["Border", "End", false, false]);
    expect(segments).toHaveLength(4);
  });

  it("notes goods where they were made and shipments where they go", () => {
    const { points } = traceGeometry(
      TRACE,
      details,
      "cover",
      (p) => p.name,
      undefined,
      (node) => node.row.subject,
    );
    const notes = points.flatMap((point) => (point.notes ? [`${point.name}: ${point.notes.join()}`] : []));
    expect(notes).toEqual(["Spinner: yarn", "Mill: cover", "End: ship"]);
  });

  it("counts goods without coordinates", () => {
    const nowhere = new Map([...details, ["cover", lotMadeAt("cover", { name: "Somewhere" })]]);
    expect(traceGeometry(TRACE, nowhere, "cover", (p) => p.name).missing).toBe(1);
  });
});
