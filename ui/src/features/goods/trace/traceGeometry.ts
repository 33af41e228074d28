// Converts a trace into map points and lines, using the places named in its records.

import type { Detail, Place, Trace, TraceNode } from "../../../api/generated";
import type { MapLine, MapPoint } from "../../../components/WorldMap";
import { disclosedPlace } from "../supply-chain/DisclosedGoods";
import { lastReachedIndex, pointOf, shipmentStops } from "./stops";

interface TraceGeometry {
  points: MapPoint[];
  lines: MapLine[];
  /** The number of lots and items whose place is unknown or has no coordinates. */
  missing: number;
}

type Tone = MapPoint["tone"];
/** Drawing priority when several points share a place. */
const TONE_PRIORITY: Record<Tone, number> = { unsure: 0, planned: 1, done: 2, now: 3 };

/** Rounds to a tenth of a degree, so that nearby places become one point. */
const pointKey = (at: { lat: number; lon: number }) => `${at.lat.toFixed(1)} ${at.lon.toFixed(1)}`;

/** A subject's start and end: the place of manufacture for goods, the first and farthest stop for a shipment. */
function endpointsOf(detail: Detail): { from: Place; to: Place } | null {
  const { view } = detail;
  if (view.type === "lot" || view.type === "item") return view.place ? { from: view.place, to: view.place } : null;
  const made = view.type === "disclosed" && disclosedPlace(view);
  if (made) return { from: made, to: made };
  if (view.type !== "shipment") return null;
  const stops = shipmentStops(view);
  const [first] = stops;
  const last = stops[lastReachedIndex(stops)];
  return first && last ? { from: first.place, to: last.place } : null;
}

/** All places that the map may draw for a subject. */
export function placesOf(detail: Detail): Place[] {
  if (detail.view.type === "shipment") return shipmentStops(detail.view).map((stop) => stop.place);
  const ends = endpointsOf(detail);
  return ends ? [ends.from] : [];
}

const keyOf = (at: { lat: number; lon: number } | null | undefined) => (at ? pointKey(at) : "");

/** Lines below the name of a place; more are replaced by an ellipsis. */
const MAX_NOTES = 3;

/** Notes goods where they were made, and shipments where they go. */
function addNotes(
  trace: Trace,
  details: Map<string, Detail>,
  pointAt: (place: Place) => MapPoint | undefined,
  noteFor: (node: TraceNode) => string,
) {
  for (const node of trace.nodes) {
    const detail = details.get(node.row.subject);
    const place = detail && placesOf(detail).at(-1);
    const point = place && pointAt(place);
    const note = noteFor(node);
    if (!point || !note || point.notes?.includes(note)) continue;
    const notes = point.notes ?? [];
    point.notes = notes.length < MAX_NOTES ? [...notes, note] : [...notes.slice(0, MAX_NOTES), "…"];
  }
}

export function traceGeometry(
  trace: Trace,
  details: Map<string, Detail>,
  self: string,
  nameFor: (place: Place) => string,
  locate: (place: Place) => Parameters<typeof pointOf>[0] = (place) => place,
  noteFor: (node: TraceNode) => string = () => "",
): TraceGeometry {
  const points = new Map<string, MapPoint>();
  const lines = new Map<string, MapLine>();
  const unsure = new Set(trace.nodes.filter((n) => n.row.single_sourced).map((n) => n.row.subject));
  const addPoint = (place: Place, tone: Tone): MapPoint | null => {
    const at = pointOf(locate(place));
    if (!at) return null;
    const existing = points.get(pointKey(at));
    const point =
      existing && TONE_PRIORITY[existing.tone] >= TONE_PRIORITY[tone]
        ? existing
        : { ...at, name: nameFor(place), tone };
    points.set(pointKey(at), point);
    return point;
  };
  const addLine = (a: MapPoint | null, b: MapPoint | null, done: boolean, doubtful: boolean, bySea = false) => {
    if (a && b && pointKey(a) !== pointKey(b))
      lines.set(`${pointKey(a)} ${pointKey(b)} ${done}`, { from: a, to: b, done, unsure: doubtful, bySea });
  };

  let missing = 0;
  for (const [subject, detail] of details) {
    const { view } = detail;
    if (view.type === "shipment") {
      const stops = shipmentStops(view);
      const farthestIndex = lastReachedIndex(stops);
      const stopPoints = stops.map((stop, n) => addPoint(stop.place, n <= farthestIndex ? "done" : "planned"));
      stopPoints.slice(1).forEach((point, n) => {
        addLine(stopPoints[n] ?? null, point, n + 1 <= farthestIndex, false, stops[n + 1]?.mode === "vessel");
      });
    } else if (view.type === "lot" || view.type === "item") {
      if (!view.place || !addPoint(view.place, unsure.has(subject) ? "unsure" : "done")) missing += 1;
    }
  }
  for (const edge of trace.edges) {
    const [a, b] = [details.get(edge.from), details.get(edge.to)].map((d) => d && endpointsOf(d));
    if (a && b) addLine(addPoint(a.to, "unsure"), addPoint(b.from, "unsure"), true, unsure.has(edge.from));
  }
  const ends = details.get(self) && endpointsOf(details.get(self) as Detail);
  const successors = trace.edges.filter((e) => e.from === self).map((e) => details.get(e.to));
  const shipped = successors.find((d) => d?.view.type === "shipment");
  const currentPlace = (shipped && endpointsOf(shipped)?.to) ?? ends?.to;
  if (currentPlace) addPoint(currentPlace, "now");
  addNotes(trace, details, (place) => points.get(keyOf(pointOf(locate(place)))), noteFor);
  return { points: [...points.values()], lines: [...lines.values()], missing };
}
