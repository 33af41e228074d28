// Flattens a trace into an indented list with one line per edge, below the goods it starts from.

import type { Quantity, Trace, TraceEdge, TraceNode } from "../../../api/generated";

interface TraceLine {
  row: TraceNode["row"];
  depth: number;
  edge: TraceEdge;
  /** The sum of all edges to this row, by unit; empty if there is only one, or one has no quantity of its own. */
  totals: Quantity[];
}

function totalsOf(edges: TraceEdge[]): Quantity[] {
  const sums = new Map<string, Quantity>();
  for (const { quantity } of edges) {
    if (!quantity || edges.length < 2) return [];
    const sum = sums.get(quantity.unit) ?? { ...quantity, value: 0 };
    const scale = Math.max(sum.scale, quantity.scale);
    const value = sum.value * 10 ** (scale - sum.scale) + quantity.value * 10 ** (scale - quantity.scale);
    sums.set(quantity.unit, { ...sum, value, scale });
  }
  return [...sums.values()];
}

/** `direction` is -1 towards the raw material and 1 towards the buyer. A node reached twice is expanded only once. */
export function traceLines(trace: Trace, direction: -1 | 1): TraceLine[] {
  const [near, far] = direction < 0 ? (["to", "from"] as const) : (["from", "to"] as const);
  const rows = new Map(trace.nodes.map(({ row }) => [row.subject, row]));
  const lines: Array<Omit<TraceLine, "totals">> = [];
  const visited = new Set<string>();
  const expand = (subject: string, depth: number) => {
    if (visited.has(subject)) return;
    visited.add(subject);
    for (const edge of trace.edges.filter((e) => e[near] === subject)) {
      const row = rows.get(edge[far]);
      if (row) lines.push({ row, depth, edge });
      expand(edge[far], depth + 1);
    }
  };
  const root = trace.nodes.find((node) => node.step === 0);
  if (root) expand(root.row.subject, 0);
  const edgesTo = new Map<string, TraceEdge[]>();
  for (const { row, edge } of lines) edgesTo.set(row.subject, [...(edgesTo.get(row.subject) ?? []), edge]);
  // The sum of a lot's inputs would read as its own quantity.
  const summed = ({ row }: { row: TraceNode["row"] }) =>
    direction > 0 && row.type !== "shipment" ? [] : (edgesTo.get(row.subject) ?? []);
  return lines.map((line) => ({ ...line, totals: totalsOf(summed(line)) }));
}
