// Renders where goods were made and how they have travelled, by their witnesses or else by their owner, as a map and as lists.

import type { Json } from "../canonical";
import { element } from "../page/dom";
import { asList, toJson } from "../page/values";
import { listAt, textAt, type VerifiedGoods } from "./goods";
import landGrid from "./land.txt?raw";
import { card, paragraph, placeName, svg, type View } from "./parts";
import { joined } from "./translator";
import { witnessView } from "./witness-view";
import { ACTS, testimonyOf, type Witness } from "./witnesses";

type Stop = { readonly locode: string; readonly day?: string; readonly isPlanned: boolean };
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
function coordinates({ names }: View, stops: readonly Stop[]): Map<string, Point> {
  const found = new Map<string, Point>();
  let previous: number | null = null;
  for (const { locode } of stops) {
    const point = names?.places?.[locode]?.point;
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

/** A step of a journey, with the stops that it puts on the map. */
type Step = { readonly day: string; readonly stops: readonly Stop[]; readonly line: HTMLElement };

/** A forwarder's stop and the brand's copy of it. */
const isSameStop = (one: Json, other: Json) =>
  ["what", "locode", "day"].every((member) => textAt(one, member) === textAt(other, member));

function mapStops(stops: readonly Json[]): Stop[] {
  return stops.flatMap((stop) => {
    const locode = textAt(stop, "locode");
    return locode === null
      ? []
      : { locode, day: textAt(stop, "day") ?? undefined, isPlanned: textAt(stop, "what") === "planned" };
  });
}

function witnessedStep(view: View, witness: Witness): Step {
  const stops = listAt(witness.statement, "stops");
  return { day: textAt(stops[0], "day") ?? "", stops: mapStops(stops), line: witnessView(view, witness) };
}

/** A step that only the owner has signed. */
function ownStep(view: View, stop: Json): Step {
  const { translator } = view;
  const [what, locode, day] = ["what", "locode", "day"].map((member) => textAt(stop, member));
  const title = joined(translator.text(`stop.${what}`), locode && placeName(view, locode));
  const detail = joined(translator.day(day ?? null), translator.text("journey.by-brand"));
  const line = element("li", { class: "stated" }, element("strong", {}, title), element("small", {}, detail));
  return { day: day ?? "", stops: mapStops([stop]), line };
}

function makingStep(view: View): Step[] {
  const { at, locode } = view.goods.making;
  if (locode === null && at === null) return [];
  const day = at && new Date(Date.parse(at.time) + at.offset * 60_000).toISOString().slice(0, 10);
  return [ownStep(view, toJson({ what: "made", locode, day }))];
}

const actOf = ({ statement }: Witness) => ACTS.indexOf(textAt(statement, "act") ?? "");

/** The steps of each shipment. A route of the brand joins the statements with which it shares a stop. */
function shipmentSteps(view: View, witnesses: readonly Witness[]): Step[][] {
  const routes = listAt(view.goods.published("passport-journey")[0], "routes").map((route) => asList(route));
  const shipments = new Set(witnesses.map(({ statement }) => textAt(statement, "shipment")));
  const witnessed = [...shipments].map((shipment) => {
    const all = witnesses.filter(({ statement }) => textAt(statement, "shipment") === shipment);
    const signed = all.flatMap(({ statement }) => listAt(statement, "stops"));
    const isSigned = (stop: Json) => signed.some((one) => isSameStop(one, stop));
    const at = routes.findIndex((route) => route.some(isSigned));
    const [route = []] = at < 0 ? [] : routes.splice(at, 1);
    const stated = route.filter((stop) => !isSigned(stop) && textAt(stop, "what") !== "planned");
    const steps = [...all.map((one) => witnessedStep(view, one)), ...stated.map((stop) => ownStep(view, stop))];
    return steps.sort((one, other) => one.day.localeCompare(other.day));
  });
  return [...witnessed, ...routes.map((route) => route.map((stop) => ownStep(view, stop)))];
}

/** Customs may release goods between a carrier's two stops. Planned ends have no day, and keep their places. */
function stopsOf(steps: readonly Step[]): Stop[] {
  const stops = steps.flatMap((step) => step.stops);
  const isDated = stops.every((stop) => stop.day);
  return isDated ? stops.sort((one, other) => (one.day ?? "").localeCompare(other.day ?? "")) : stops;
}

export function journeyView(view: View): HTMLElement | null {
  const { translator, goods } = view;
  const { witnesses, refused } = testimonyOf(goods);
  const sorted = [...witnesses].sort((one, other) => actOf(one) - actOf(other));
  const isMaker = ({ statement }: Witness) => textAt(statement, "act") === "made";
  const isOfShipment = (one: Witness) => textAt(one.statement, "shipment") !== null && !isMaker(one);
  const hasMaker = witnesses.some(isMaker);
  const ofLot = sorted.filter((one) => !isOfShipment(one)).map((one) => witnessedStep(view, one));
  const origin = [...(hasMaker ? [] : makingStep(view)), ...ofLot];
  const shipments = shipmentSteps(view, sorted.filter(isOfShipment));
  const lists = [[...origin, ...(shipments[0] ?? [])], ...shipments.slice(1)].filter((steps) => steps.length > 0);
  return card(
    translator,
    "journey",
    mapView(view, stopsOf(origin.slice(0, 1)), shipments.map(stopsOf)),
    ...lists.map((steps) => element("ol", { class: "stops events" }, ...steps.map((step) => step.line))),
    paragraph(refused > 0 && translator.text("witness.refused"), "bad"),
    paragraph(witnesses.length > 0 && translator.text("witness.names"), "soft"),
    paragraph(shipments.length > 0 && translator.text("journey.stated"), "soft"),
  );
}

/** The places that {@link journeyView} names. */
export function journeyLocodes(goods: VerifiedGoods): string[] {
  const routes = listAt(goods.published("passport-journey")[0], "routes").flatMap((route) => asList(route));
  const witnessed = testimonyOf(goods).witnesses.flatMap(({ statement }) => listAt(statement, "stops"));
  return mapStops([...routes, ...witnessed]).map((stop) => stop.locode);
}
