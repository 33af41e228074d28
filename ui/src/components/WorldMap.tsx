// An offline SVG map, fitted to the given points. Coastlines are from Natural Earth (world-atlas 2.0.2, 1:110m, public
// domain).

import { geoGraticule10, geoMercator, geoPath } from "d3-geo";
import type { FeatureCollection, GeometryCollection as GeoJsonCollection, LineString, MultiPoint } from "geojson";
import { useMemo } from "react";
import { feature } from "topojson-client";
import type { GeometryCollection, Topology } from "topojson-specification";
import atlas from "world-atlas/countries-110m.json";

export interface MapPoint {
  lat: number;
  lon: number;
  name: string;
  /** `unsure`: only one party reports that the goods were there. */
  tone: "done" | "now" | "planned" | "unsure";
}
export interface MapLine {
  from: MapPoint;
  to: MapPoint;
  done: boolean;
  /** Reported by only one party. */
  unsure?: boolean;
}

const topology = atlas as unknown as Topology<{ countries: GeometryCollection }>;
const world = feature(topology, topology.objects.countries) as FeatureCollection;
const WIDTH = 900;
const HEIGHT = 340;

const toLineString = (line: MapLine): LineString => ({
  type: "LineString",
  coordinates: [
    [line.from.lon, line.from.lat],
    [line.to.lon, line.to.lat],
  ],
});

function fitProjection(points: MapPoint[], lines: MapLine[]) {
  const places: MultiPoint = { type: "MultiPoint", coordinates: points.map((p) => [p.lon, p.lat]) };
  // Include the arcs in the bounds: a great circle runs north of both its ends.
  const around: GeoJsonCollection = { type: "GeometryCollection", geometries: [places, ...lines.map(toLineString)] };
  const projection = geoMercator().fitExtent(
    [
      [50, 60],
      // Leave space for labels to the right of their points.
      [WIDTH - 150, HEIGHT - 60],
    ],
    around,
  );
  // Cap the zoom for a single place or places close together.
  if (points.length < 2 || projection.scale() > 1600) {
    const at = points[0] ?? { lon: 60, lat: 45 };
    projection
      .scale(Math.min(projection.scale(), 1600))
      .center([at.lon, at.lat])
      .translate([WIDTH / 2, HEIGHT / 2]);
  }
  projection.clipExtent([
    [0, 0],
    [WIDTH, HEIGHT],
  ]);
  const path = geoPath(projection);
  return { projection, path };
}

/** Positions the labels, shifting them vertically to avoid overlaps. */
function placeLabels(points: MapPoint[], projection: ReturnType<typeof geoMercator>) {
  const taken: Array<[number, number, number]> = [];
  return points.map((point) => {
    const [x, y] = projection([point.lon, point.lat]) ?? [0, 0];
    const right = x < WIDTH - 130;
    const width = point.name.length * 7 + 12;
    const left = right ? x + 8 : x - 8 - width;
    // A label level with its point would cover the line that leaves it.
    const steps = [19, -11, 33, -25, 47, 4];
    const free = steps.find(
      (dy) => !taken.some(([l, t, w]) => Math.abs(t - (y + dy)) < 13 && left < l + w && l < left + width),
    );
    const dy = free ?? 4;
    taken.push([left, y + dy, width]);
    return { point, x, y, dy, right };
  });
}

export function WorldMap({ points, lines, label }: { label: string; points: MapPoint[]; lines: MapLine[] }) {
  const { projection, path } = useMemo(() => fitProjection(points, lines), [points, lines]);
  const labels = useMemo(() => placeLabels(points, projection), [points, projection]);
  return (
    <svg className="sr-map" viewBox={`0 0 ${WIDTH} ${HEIGHT}`} role="img" aria-label={label} data-testid="map">
      <rect className="sr-map-sea" width={WIDTH} height={HEIGHT} />
      <path className="sr-map-grid" d={path(geoGraticule10()) ?? ""} />
      <path className="sr-map-land" d={path(world) ?? ""} />
      {lines.map((line, n) => (
        <path
          key={n}
          className={
            line.unsure ? "sr-map-way sr-map-way-unsure" : line.done ? "sr-map-way" : "sr-map-way sr-map-way-planned"
          }
          d={path(toLineString(line)) ?? ""}
        />
      ))}
      {labels.map(({ point, x, y, dy, right }, n) => (
        <g key={n} transform={`translate(${x},${y})`} className={`sr-map-${point.tone}`}>
          {point.tone === "now" && <circle r="11" className="sr-map-halo" />}
          <circle r="4.5" className="sr-map-dot" />
          <text x={right ? 8 : -8} y={dy} textAnchor={right ? "start" : "end"}>
            {point.name}
          </text>
        </g>
      ))}
    </svg>
  );
}
