// Renders where goods were made and the routes that their owner has published, as a map of dots and as lists.

import { element } from "../page/dom";
import { asList } from "../page/values";
import { listAt, textAt } from "./goods";
import landGrid from "./land.txt?raw";
import { card, paragraph, placeName, svg, type View } from "./parts";
import { joined } from "./translator";

type Stop = { readonly locode: string; readonly text: string; readonly isPlanned: boolean };
type Point = readonly [x: number, y: number];

const WIDTH = 340;
const HEIGHT = 170;
/** The grid has a bit for each square degree, from this latitude southwards. */
const NORTH = 84;
/** Degrees of latitude are drawn this much longer than those of longitude, which suits the middle latitudes. */
const STRETCH = 1.25;
const DOT_PITCH = 4;

function landDots(toDegrees: (x: number, y: number) => Point): string {
  const bits = atob(landGrid.trim());
  let path = "";
  for (let y = DOT_PITCH / 2; y < HEIGHT; y += DOT_PITCH) {
    for (let x = DOT_PITCH / 2; x < WIDTH; x += DOT_PITCH) {
      const [longitude, latitude] = toDegrees(x, y);
      const cell = Math.floor(NORTH - latitude) * 360 + (Math.floor(longitude + 900) % 360);
      if ((bits.charCodeAt(cell >> 3) >> (cell & 7)) & 1) path += `M${x} ${y}h0`;
    }
  }
  return path;
}

/** Coordinates by code. Longitudes continue across the antimeridian, so that a route takes the short way. */
function coordinates({ data }: View, stops: readonly Stop[]): Map<string, Point> {
  const found = new Map<string, Point>();
  let previous: number | null = null;
  for (const { locode } of stops) {
    const point = data.places?.[locode]?.point;
    if (!point) continue;
    const longitude: number = found.get(locode)?.[0] ?? point.lon_e6 / 1e6;
    previous =
      previous === null || found.has(locode) ? longitude : longitude + 360 * Math.round((previous - longitude) / 360);
    found.set(locode, [previous, point.lat_e6 / 1e6]);
  }
  return found;
}

export function mapView(view: View, made: readonly Stop[], routes: readonly (readonly Stop[])[]): Element | null {
  const places = coordinates(view, [...made, ...routes.flat()]);
  if (places.size === 0) return null;
  const extent = (axis: 0 | 1): Point => {
    const values = [...places.values()].map((point) => point[axis]);
    return [(Math.min(...values) + Math.max(...values)) / 2, Math.max(...values) - Math.min(...values)];
  };
  const [centreX, spanX] = extent(0);
  const [centreY, spanY] = extent(1);
  const scale = Math.min(DOT_PITCH, (WIDTH - 100) / spanX, (HEIGHT - 70) / (spanY * STRETCH));
  const at = (locode: string): Point[] => {
    const point = places.get(locode);
    return point
      ? [[WIDTH / 2 + (point[0] - centreX) * scale, HEIGHT / 2 - (point[1] - centreY) * scale * STRETCH]]
      : [];
  };
  const land = landDots((x, y) => [centreX + (x - WIDTH / 2) / scale, centreY - (y - HEIGHT / 2) / scale / STRETCH]);
  const legs = routes.flatMap((route) => {
    const known = route.flatMap((stop) => at(stop.locode).map((point) => ({ point, stop })));
    return known.slice(1).map(({ point: [x, y], stop }, i) => {
      const [fromX, fromY] = known[i]?.point ?? [x, y];
      const bend = `${(fromX + x) / 2} ${(fromY + y) / 2 - Math.abs(x - fromX) / 6}`;
      return svg("path", { class: stop.isPlanned ? "leg planned" : "leg", d: `M${fromX} ${fromY}Q${bend} ${x} ${y}` });
    });
  });
  const dots = [...places.keys()].flatMap(at).map(([cx, cy]) => svg("circle", { cx, cy, r: 3.5 }));
  const labelled: Point[] = [];
  const ends = [...made, ...routes.flatMap((route) => [...route.slice(0, 1), ...route.slice(-1)])];
  const labels = ends.flatMap(({ locode }) =>
    at(locode).flatMap(([x, y]) => {
      if (labelled.some(([otherX, otherY]) => Math.abs(otherX - x) < 60 && Math.abs(otherY - y) < 14)) return [];
      labelled.push([x, y]);
      return svg("text", { x, y: y + 18 }, placeName(view, locode));
    }),
  );
  const frame = { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, class: "map", "aria-hidden": "true" };
  return svg("svg", frame, svg("path", { class: "land", d: land }), ...legs, ...dots, ...labels);
}

/** One entry for each stay in a place. */
function stopsView(view: View, stops: readonly Stop[]): HTMLElement {
  const list = element("ol", { class: "stops" });
  let events = element("div");
  for (const [i, { locode, text, isPlanned }] of stops.entries()) {
    if (locode !== stops[i - 1]?.locode) {
      events = element("div");
      list.append(
        element("li", { class: isPlanned ? "planned" : "" }, element("strong", {}, placeName(view, locode)), events),
      );
    }
    events.append(element("small", {}, text));
  }
  return list;
}

export function journeyView(view: View): HTMLElement | null {
  const { translator, goods } = view;
  const stop = (locode: string | null, what: string | null, day: string): Stop[] =>
    locode === null
      ? []
      : [{ locode, text: joined(translator.text(`stop.${what}`), day), isPlanned: what === "planned" }];
  const { at } = goods.making;
  const made = stop(goods.making.locode, "made", at === null ? "" : translator.day(at.time, at.offset));
  const routes = listAt(goods.published("passport-journey")[0], "routes").map((route) =>
    asList(route).flatMap((one) =>
      stop(textAt(one, "locode"), textAt(one, "what"), translator.day(textAt(one, "day"))),
    ),
  );
  const lists = [[...made, ...(routes[0] ?? [])], ...routes.slice(1)].filter((stops) => stops.length > 0);
  return card(
    translator,
    "journey",
    mapView(view, made, routes),
    ...lists.map((stops) => stopsView(view, stops)),
    paragraph(routes.length > 0 && translator.text("journey.stated"), "soft"),
  );
}
