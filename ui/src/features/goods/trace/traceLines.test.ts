// Tests the flattening of a trace into list lines and columns.

import { describe, expect, it } from "vitest";
import type { Trace } from "../../../api/generated";
import { lotRow } from "../../../test/mock-core";
import { traceColumns } from "./traceColumns";
import { traceLines } from "./traceLines";

const pieces = (value: number, scale = 0) => ({ value, scale, unit: "H87" as const });
const traceNode = (subject: string, step: number) => ({
  row: { ...lotRow(0), subject, type: subject === "S" ? "shipment" : "lot" },
  step,
});
const traceEdge = (from: string, to: string, value: number, scale = 0) => ({
  from,
  to,
  quantity: pieces(value, scale),
  record: "r",
});

describe("traceLines", () => {
  it("lists a shipment under each of its lots, with the total", () => {
    const lots = Array.from({ length: 12 }, (_, n) => `L${n}`);
    const trace: Trace = {
      nodes: [traceNode("fabric", 0), ...[...lots, "unshipped"].map((lot) => traceNode(lot, 1)), traceNode("S", 2)],
      edges: [
        ...[...lots, "unshipped"].map((lot) => traceEdge("fabric", lot, 5)),
        ...lots.map((lot) => traceEdge(lot, "S", 1000)),
      ],
      cut: false,
    };
    const lines = traceLines(trace, 1);
    expect(lines.map((line) => `${line.depth}${line.row.subject}`)).toEqual([
      ...lots.flatMap((lot) => [`0${lot}`, "1S"]),
      "0unshipped",
    ]);
    expect([lines[0]?.totals, lines[1]?.edge.quantity, lines[1]?.totals]).toEqual([[], pieces(1000), [pieces(12000)]]);
    expect(traceLines(trace, -1)).toEqual([]);
  });

  it("gives a lot no total of its inputs", () => {
    const nodes = [traceNode("cord", 0), traceNode("base", 1), traceNode("lamp", 1)];
    const edges = [traceEdge("cord", "base", 8), traceEdge("cord", "lamp", 8), traceEdge("base", "lamp", 8)];
    expect(traceLines({ nodes, edges, cut: false }, 1).map((line) => line.totals)).toEqual([[], [], []]);
  });

  it("adds decimals exactly", () => {
    const trace: Trace = {
      nodes: [traceNode("S", 0), traceNode("A", -1), traceNode("B", -1), traceNode("yarn", -2)],
      edges: [
        traceEdge("A", "S", 1),
        traceEdge("B", "S", 1),
        traceEdge("yarn", "A", 1, 1),
        traceEdge("yarn", "B", 25, 2),
      ],
      cut: false,
    };
    expect(traceLines(trace, -1)[1]?.totals).toEqual([pieces(35, 2)]);
  });
});

describe("traceColumns", () => {
  it("puts each node beyond all that it comes from, in both directions", () => {
    const steps = { dye: -1, yarn: -1, fabric: 0, cover: 1, set: 1, S: 1 };
    const ends = ["dye fabric", "dye yarn", "yarn fabric", "fabric S", "set S", "cover set", "fabric cover"];
    const edges = ends.map((pair) => traceEdge(...(pair.split(" ") as [string, string]), 1));
    const nodes = Object.entries(steps).map(([subject, step]) => traceNode(subject, step));
    const columns = Object.fromEntries(traceColumns({ nodes, edges, cut: false }));
    expect(columns).toEqual({ dye: -2, yarn: -1, fabric: 0, cover: 1, set: 2, S: 3 });
  });
});
