// An offline SVG map with countries, lines and zoom, fitted to what it shows. Its user draws the markers.

import { useElementSize } from "@mantine/hooks";
import { IconFocusCentered, IconMinus, IconPlus } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { geoBounds, geoMercator, geoPath } from "d3-geo";
import type { GeometryCollection } from "geojson";
import { type ReactNode, useMemo } from "react";
import { useTranslation } from "react-i18next";
import { IconButton } from "../Blocks";
import { COUNTRIES, loadDetailedWorld, WORLD } from "./countries";
import { type Box, LabelSpace, LINE_HEIGHT, textWidth } from "./labels";
import { useZoom } from "./useZoom";
import { type Coordinates, type LonLat, lonLat } from "./ways";
import "./map.css";

export interface MapWay {
  way: LonLat[];
  tone: "done" | "planned" | "unsure" | "faint";
}
export interface MapCanvas {
  project(at: Coordinates): [number, number];
  space: LabelSpace;
}
interface MapFrameProps {
  label: string;
  /** The places that the map is fitted to, with its ways. */
  places: Coordinates[];
  ways: MapWay[];
  /** Whether the map is the page: it then fills the height, takes the wheel and has markers to click. */
  isPage?: boolean;
  legend?: ReactNode;
  children(canvas: MapCanvas): ReactNode;
}

/** Pixels per radian: the closest fit, and from where the coarse outlines look angular. */
const MAX_FIT_SCALE = 1600;
const DETAIL_SCALE = 700;
const MARGIN = 56;
const EURASIA: LonLat[] = [
  [0, 55],
  [125, 20],
];

function fitProjection(places: Coordinates[], ways: MapWay[], width: number, height: number) {
  const shown: GeometryCollection = {
    type: "GeometryCollection",
    geometries: [
      { type: "MultiPoint", coordinates: places.length ? places.map(lonLat) : EURASIA },
      { type: "MultiLineString", coordinates: ways.map(({ way }) => way).filter((way) => way.length > 1) },
    ],
  };
  // Centred on what is shown, so that a Pacific crossing is not cut in two.
  const [[west], [east]] = geoBounds(shown);
  const projection = geoMercator().rotate([-(west + east + (east < west ? 360 : 0)) / 2, 0]);
  projection.fitSize([Math.max(width - 2 * MARGIN, 50), Math.max(height - 2 * MARGIN, 50)], shown);
  projection.scale(Math.min(projection.scale(), MAX_FIT_SCALE)).translate([0, 0]);
  const [[left, top], [right, bottom]] = geoPath(projection).bounds(shown);
  return projection.translate([(width - left - right) / 2, (height - top - bottom) / 2]);
}

/** The names of the countries that are large enough at this scale and not under a marker. */
function countryNames({ project, space }: MapCanvas, scale: number, language: string) {
  return COUNTRIES.flatMap((country) => {
    const name = country.names[language] ?? "";
    const [x, y] = project(country);
    const width = textWidth(name);
    const across = (Math.sqrt(country.area) * scale) / Math.cos((country.lat * Math.PI) / 180);
    if (across < Math.max(36, width * 0.8)) return [];
    const dy = [0, 20, -20].find(
      (dy) => Math.abs(dy) < across / 3 && space.take({ x: x - width / 2, y: y + dy - 8, width, height: 16 }),
    );
    return dy === undefined ? [] : [{ name, x, y: y + dy + 4 }];
  });
}

/** Lines of text on a plate; the first is the name. */
export function MapLabel({ box, lines, lateLine }: { box: Box; lines: string[]; lateLine?: number }) {
  return (
    <g className="sr-map-label" transform={`translate(${box.x},${box.y})`}>
      <rect width={box.width} height={box.height} rx={4} />
      {lines.map((line, n) => (
        <text
          key={n}
          x={box.width / 2}
          y={(n + 1) * LINE_HEIGHT}
          className={n === lateLine ? "sr-map-late" : undefined}
        >
          {line}
        </text>
      ))}
    </g>
  );
}

/** A line of the legend. */
export const MapKey = ({ kind, children }: { kind: string; children: string }) => (
  <span>
    <i className={`sr-map-key sr-map-key-${kind}`} />
    {children}
  </span>
);

function ZoomButtons({ zoomBy, reset }: { zoomBy(factor: number): void; reset(): void }) {
  const { t } = useTranslation();
  const buttons = [
    { name: "zoom-in", Icon: IconPlus, run: () => zoomBy(2) },
    { name: "zoom-out", Icon: IconMinus, run: () => zoomBy(0.5) },
    { name: "fit", Icon: IconFocusCentered, run: reset },
  ];
  return (
    <div className="sr-map-tools">
      {buttons.map(({ name, Icon, run }) => (
        <IconButton key={name} aria-label={t(`map.${name}`)} onClick={run} data-testid={`map-${name}`}>
          <Icon size={16} />
        </IconButton>
      ))}
    </div>
  );
}

export function MapFrame({ label, places, ways, isPage = false, legend, children }: MapFrameProps) {
  const { i18n } = useTranslation();
  const measured = useElementSize<HTMLDivElement>();
  const width = measured.width || 900;
  const height = measured.height || 380;
  const { zoom, zoomAt, reset, handlers, frame } = useZoom(isPage);
  const projection = useMemo(() => fitProjection(places, ways, width, height), [places, ways, width, height]);
  const scale = projection.scale() * zoom.k;
  const isClose = scale > DETAIL_SCALE;
  const detailed = useQuery({
    queryKey: ["atlas"],
    queryFn: loadDetailedWorld,
    enabled: isClose,
    structuralSharing: false,
  });
  const world = (isClose && detailed.data) || WORLD;
  // Zooming only transforms these paths.
  const land = useMemo(() => geoPath(projection)(world) ?? "", [projection, world]);
  const lines = useMemo(() => {
    const path = geoPath(projection);
    return ways.map(({ way, tone }, n) => (
      <path
        key={n}
        className={`sr-map-way sr-map-way-${tone}`}
        d={path({ type: "LineString", coordinates: way }) ?? ""}
      />
    ));
  }, [projection, ways]);
  const project = (at: Coordinates): [number, number] => {
    const [x, y] = projection(lonLat(at)) ?? [0, 0];
    return [x * zoom.k + zoom.x, y * zoom.k + zoom.y];
  };
  const canvas = { project, space: new LabelSpace({ width, height }) };
  canvas.space.reserve(width, 52, 52);
  const markers = children(canvas);
  return (
    <figure className={isPage ? "sr-map sr-map-page" : "sr-map"}>
      <div className="sr-map-frame" ref={measured.ref}>
        <svg ref={frame} role={isPage ? "group" : "img"} aria-label={label} data-testid="map" {...handlers}>
          <g transform={`translate(${zoom.x},${zoom.y}) scale(${zoom.k})`}>
            <path className="sr-map-land" d={land} />
            {lines}
          </g>
          {countryNames(canvas, scale, i18n.language).map(({ name, x, y }) => (
            <text key={name} className="sr-map-country" x={x} y={y}>
              {name}
            </text>
          ))}
          {markers}
        </svg>
        <ZoomButtons zoomBy={(factor) => zoomAt(factor, width / 2, height / 2)} reset={reset} />
      </div>
      {legend && <figcaption>{legend}</figcaption>}
    </figure>
  );
}
