// Finds the shortest way between two places along shipping lanes. Loaded only for maps with a sea leg.

import { geoDistance } from "d3-geo";
import lanes from "../../../../assets/reference/sea-lanes.txt?raw";

type LonLat = [number, number];
interface Waypoint {
  at: LonLat;
  next: Waypoint[];
}
interface Visit {
  node: Waypoint;
  cost: number;
  before?: Visit;
}

const nodes = new Map<string, Waypoint>();
for (const lane of lanes.trim().split(/\r?\n/)) {
  let before: Waypoint | undefined;
  for (const key of lane.split(" ")) {
    const node = nodes.get(key) ?? { at: key.split(",").map((part) => Number(part) / 100) as LonLat, next: [] };
    nodes.set(key, node);
    if (before) node.next.push(before);
    before?.next.push(node);
    before = node;
  }
}

function nearest(place: LonLat): Waypoint {
  const visits = [...nodes.values()].map((node) => ({ node, cost: geoDistance(place, node.at) }));
  return visits.reduce((best, one) => (one.cost < best.cost ? one : best)).node;
}

/** Dijkstra's algorithm. Its frontier on this network is small, so a sorted array serves as the queue. */
function search(start: Waypoint, goal: Waypoint): LonLat[] {
  const [queue, done]: [Visit[], Set<Waypoint>] = [[{ node: start, cost: 0 }], new Set()];
  for (let visit = queue.shift(); visit; visit = queue.shift()) {
    if (visit.node === goal) {
      const way: LonLat[] = [];
      for (let step: Visit | undefined = visit; step; step = step.before) way.unshift(step.node.at);
      return way;
    }
    if (done.has(visit.node)) continue;
    done.add(visit.node);
    for (const node of visit.node.next.filter((one) => !done.has(one))) {
      const cost = visit.cost + geoDistance(visit.node.at, node.at);
      const later = queue.findIndex((other) => other.cost > cost);
      queue.splice(later < 0 ? queue.length : later, 0, { node, cost, before: visit });
    }
  }
  return [];
}

const found = new Map<string, LonLat[]>();

/** The way with both its ends; a straight line where the lanes are farther off than the other end. */
export function seaRoute(from: LonLat, to: LonLat): LonLat[] {
  const known = found.get(`${from} ${to}`);
  if (known) return known;
  const start = nearest(from);
  const goal = nearest(to);
  const isClose = geoDistance(from, to) <= geoDistance(from, start.at) + geoDistance(goal.at, to);
  const way = [from, ...(isClose ? [] : search(start, goal)), to];
  found.set(`${from} ${to}`, way);
  return way;
}
