// A map of named places and the lines between them.

import { type ReactNode, useMemo } from "react";
import { type MapCanvas, MapFrame, MapLabel, type MapWay } from "./map/MapFrame";
import { along, type Coordinates, useWayFinder } from "./map/ways";

export interface MapPoint extends Coordinates {
  name: string;
  /** `unsure`: only one party reports that the goods were there. */
  tone: "done" | "now" | "planned" | "unsure";
  /** Lines below the name, shown where they fit. */
  notes?: string[];
  /** Whether the last of them reports a delay. */
  late?: boolean;
}
export interface MapLine<End = MapPoint> {
  from: End;
  to: End;
  done: boolean;
  /** Reported by only one party. */
  unsure?: boolean;
  bySea?: boolean;
}

/** Points sampled along each line, which labels keep clear of. */
const SAMPLES = 50;

function drawPoints(points: MapPoint[], samples: Coordinates[], { project, space }: MapCanvas) {
  const avoid = samples.map(project);
  const markers = points.map((point, n) => {
    const [x, y] = project(point);
    const radius = point.tone === "now" ? 11 : 6;
    space.reserve(x, y, radius);
    const rank = point.tone === "now" ? 0 : n === 0 || n === points.length - 1 ? 1 : 2;
    return { point, x, y, radius, rank, full: [point.name, ...(point.notes ?? [])] };
  });
  markers.sort((one, other) => one.rank - other.rank);
  return markers.map(({ point, x, y, radius, full }, n) => {
    const whole = space.beside(x, y, radius, full, avoid);
    const box = whole ?? space.beside(x, y, radius, [point.name], avoid);
    return (
      <g key={n} className={`sr-map-${point.tone}`}>
        <title>{full.join("\n")}</title>
        {point.tone === "now" && <circle cx={x} cy={y} r="10" className="sr-map-halo" />}
        <circle cx={x} cy={y} r="5" className="sr-map-dot" />
        {box && <MapLabel box={box} lines={whole ? full : [point.name]} lateLine={point.late ? full.length - 1 : -1} />}
      </g>
    );
  });
}

/** An arrowhead halfway along each way that is long enough to hold one. */
function drawArrows(ways: MapWay[], { project }: MapCanvas) {
  return ways.map(({ way, tone }, n) => {
    const [a, b] = [along(way, 0.49), along(way, 0.51)].map((at) => at && project(at));
    if (!a || !b || Math.hypot(b[0] - a[0], b[1] - a[1]) < 0.5) return null;
    const degrees = (Math.atan2(b[1] - a[1], b[0] - a[0]) * 180) / Math.PI;
    const transform = `translate(${(a[0] + b[0]) / 2},${(a[1] + b[1]) / 2}) rotate(${degrees})`;
    return <polygon key={n} points="6,0 -6,-5 -6,5" transform={transform} className={`sr-map-arrow-${tone}`} />;
  });
}

export function WorldMap(props: {
  label: string;
  points: MapPoint[];
  lines: MapLine<Coordinates>[];
  legend?: ReactNode;
  /** Whether the lines show their direction. */
  arrows?: boolean;
}) {
  const { points, lines } = props;
  const findWay = useWayFinder(lines.some((line) => line.bySea));
  const ways = useMemo(() => {
    const toWay = (line: MapLine<Coordinates>): MapWay => ({
      way: findWay(line.from, line.to, line.bySea),
      tone: line.unsure ? "unsure" : line.done ? "done" : "planned",
    });
    return lines.map(toWay);
  }, [lines, findWay]);
  const samples = useMemo(
    () => ways.flatMap(({ way }) => Array.from({ length: SAMPLES }, (_, n) => along(way, n / SAMPLES) ?? []).flat()),
    [ways],
  );
  return (
    <MapFrame label={props.label} places={points} ways={ways} legend={props.legend}>
      {(canvas) => (
        <>
          {props.arrows && drawArrows(ways, canvas)}
          {drawPoints(points, samples, canvas)}
        </>
      )}
    </MapFrame>
  );
}
