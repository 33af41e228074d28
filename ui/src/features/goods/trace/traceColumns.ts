// Assigns the nodes of a trace to columns, so that every arrow points to the right.

import type { Trace } from "../../../api/generated";

/** A node's column is its longest distance from the traced goods; its `step` is the shortest. */
export function traceColumns(trace: Trace): Map<string, number> {
  const columns = new Map(trace.nodes.map(({ row, step }) => [row.subject, step]));
  // Imported events can form a circle, which would never settle.
  for (let rounds = trace.nodes.length, moved = true; moved && rounds > 0; rounds--) {
    moved = false;
    for (const edge of trace.edges) {
      const from = columns.get(edge.from);
      const to = columns.get(edge.to);
      if (from === undefined || to === undefined || from < to || (to <= 0 && from >= 0)) continue;
      if (to > 0) columns.set(edge.to, from + 1);
      else columns.set(edge.from, to - 1);
      moved = true;
    }
  }
  return columns;
}
