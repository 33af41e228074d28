// The map of all open shipments, with a list of those behind the chosen marker.

import { useDebouncedValue } from "@mantine/hooks";
import { useMemo, useState } from "react";
import type { MappedShipment, ShipmentMap } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { Link, PageFrame, PageHead, PlainList, QuietButton, Subline } from "../../../components/Blocks";
import { type MapCanvas, MapFrame, MapKey, MapLabel, type MapWay } from "../../../components/map/MapFrame";
import { useWayFinder } from "../../../components/map/ways";
import { LoadingSkeleton, QueryError } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { Pager } from "../../../shared/list/Pager";
import { ListToolbar, SearchField } from "../../../shared/list/Toolbar";
import { navigate, subjectUrl } from "../../../shared/navigation/route";
import { latenessOf, RowStates } from "../../../shared/subject/State";
import { currentTime } from "../../../shared/time/clock";
import { pointOf } from "../../goods/trace/stops";
import { type Cluster, clusters, type Position, positionOf, waysAhead } from "./positions";
import "./page.css";

/** Shipments listed beside the map. */
const MAX_LISTED = 200;
/** Shipments on the map at once; set by the core. */
const PAGE_SIZE = 5000;
type Locale = ReturnType<typeof useLocale>;
interface Choice {
  chosen: Set<string>;
  choose(shipments: MappedShipment[]): void;
}

const isHeld = ({ row }: MappedShipment) => row.transport?.held === true;
/** A held shipment counts too, as it is not moving. */
const isLate = (one: MappedShipment) => latenessOf(one.row) !== null || isHeld(one);
const radiusOf = ({ members }: Cluster) => 9 + 2.5 * String(members.length).length;

function Marker({ cluster, name, choice }: { cluster: Cluster; name: string; choice: Choice }) {
  const { t } = useLocale();
  const { x, y, members } = cluster;
  const radius = radiusOf(cluster);
  const late = members.filter((one) => isLate(one.shipment)).length;
  const held = members.filter((one) => isHeld(one.shipment)).length;
  const only = members.length === 1 ? members[0]?.shipment.row : undefined;
  const count = only?.number ?? t("map.shipments", { count: members.length });
  const label = joinParts(
    name,
    count,
    late > held && t("map.late-count", { number: late - held }),
    held > 0 && t("trains.held", { number: held }),
  );
  const open = () => (only ? navigate(["subject", only.subject]) : choice.choose(members.map((one) => one.shipment)));
  const badge = 15 + 7 * String(late).length;
  return (
    <g
      className={members.some((one) => one.place) ? "sr-map-cluster" : "sr-map-cluster sr-map-estimated"}
      transform={`translate(${x},${y})`}
      role="button"
      tabIndex={0}
      aria-label={label}
      aria-pressed={members.every((one) => choice.chosen.has(one.shipment.row.subject))}
      onClick={open}
      onKeyDown={(event) => ["Enter", " "].includes(event.key) && open()}
      data-testid="map-marker"
    >
      <title>{label}</title>
      <circle r={radius + 4} className="sr-map-halo" />
      <circle r={radius} className="sr-map-dot" />
      <text y={4}>{members.length}</text>
      {late > 0 && (
        <g className="sr-map-badge" transform={`translate(${radius - 6},${-radius - 8})`}>
          <rect width={badge} height={16} rx={8} />
          <text x={badge / 2} y={12}>{`! ${late}`}</text>
        </g>
      )}
    </g>
  );
}

/** A marker's first reported place, marked if it stands for others too; under way, the common train or vessel. */
function clusterName({ members }: Cluster, { t, f }: Locale): string {
  const nameOf = ({ place, shipment }: Position) =>
    place
      ? f.town(place)
      : (shipment.lines?.[0]?.conveyance ?? shipment.row.transport?.conveyance ?? t("map.under-way"));
  const [first = "", ...others] = new Set(members.map(nameOf));
  return others.length ? `${first} …` : first;
}

function drawMarkers(map: ShipmentMap, positions: Position[], canvas: MapCanvas, choice: Choice, locale: Locale) {
  const { project, space } = canvas;
  const found = clusters(positions, project).sort((one, other) => other.members.length - one.members.length);
  for (const cluster of found) space.reserve(cluster.x, cluster.y, radiusOf(cluster) + 2);
  const label = (x: number, y: number, radius: number, name: string) => {
    const box = space.beside(x, y, radius, [name]);
    return box && <MapLabel box={box} lines={[name]} />;
  };
  const markers = found.map((cluster) => {
    const name = clusterName(cluster, locale);
    return (
      <g key={cluster.members[0]?.shipment.row.subject}>
        {label(cluster.x, cluster.y, radiusOf(cluster) + 2, name)}
        <Marker cluster={cluster} name={name} choice={choice} />
      </g>
    );
  });
  const ahead = new Set(positions.flatMap(({ shipment }) => shipment.ahead.map((stop) => stop.place)));
  const stops = map.places.map((place, index) => {
    const point = ahead.has(index) && pointOf(place);
    const [x, y] = point ? project(point) : [0, 0];
    if (!point || found.some((cluster) => Math.hypot(cluster.x - x, cluster.y - y) < radiusOf(cluster))) return null;
    return (
      <g key={index} className="sr-map-planned">
        <circle cx={x} cy={y} r={3} className="sr-map-dot" />
        {label(x, y, 3, locale.f.town(place))}
      </g>
    );
  });
  return [stops, markers];
}

function ChosenList({ shipments, close }: { shipments: MappedShipment[]; close(): void }) {
  const { t, f } = useLocale();
  const title = t("map.shipments", { count: shipments.length });
  const [offset, setOffset] = useState(0);
  if (offset > 0 && offset >= shipments.length) setOffset(0);
  const lateFirst = [...shipments].sort((one, other) => Number(isLate(other)) - Number(isLate(one)));
  return (
    <aside className="sr-map-list" aria-label={title} data-testid="map-list">
      <div className="sr-section-head">
        <strong>{title}</strong>
        <QuietButton size="compact-xs" onClick={close}>
          {t("common.close")}
        </QuietButton>
      </div>
      <PlainList>
        {lateFirst.slice(offset, offset + MAX_LISTED).map(({ row, lines }) => (
          <li key={row.subject}>
            <Link href={subjectUrl(row.subject)}>{joinParts(row.number, row.code)}</Link>
            <Subline>{f.local(row.name)}</Subline>
            {lines?.map(({ containers, conveyance, eta }) => (
              <Subline key={containers.join()}>
                {joinParts(
                  lines.length > 1 && containers.join(", "),
                  conveyance,
                  eta && t("map.eta-on", { day: f.eventDay(eta) }),
                )}
              </Subline>
            ))}
            <RowStates row={row} />
          </li>
        ))}
      </PlainList>
      <Pager offset={offset} size={MAX_LISTED} total={shipments.length} onTurn={setOffset} />
    </aside>
  );
}

function OpenShipments({ map }: { map: ShipmentMap }) {
  const locale = useLocale();
  const { t } = locale;
  const [chosen, setChosen] = useState(new Set<string>());
  const choice: Choice = { chosen, choose: (all) => setChosen(new Set(all.map(({ row }) => row.subject))) };
  const findWay = useWayFinder(map.shipments.some(({ ahead }) => ahead.some((stop) => stop.mode === "vessel")));
  const shown = map.shipments;
  const positions = useMemo(
    () => shown.flatMap((one) => positionOf(map, one, findWay, currentTime().getTime()) ?? []),
    [map, shown, findWay],
  );
  const listed = useMemo(() => shown.filter(({ row }) => chosen.has(row.subject)), [shown, chosen]);
  const ways = useMemo(() => {
    const legs = (all: MappedShipment[], tone: MapWay["tone"]) =>
      [...new Map(all.flatMap((one) => waysAhead(map, one, findWay))).values()].map((way) => ({ way, tone }));
    return [...legs(shown, "faint"), ...legs(listed, "planned")];
  }, [map, shown, listed, findWay]);
  const unplaced = shown.filter((one) => one.at === null);
  const legend = (
    <>
      <MapKey kind="reported">{t("map.reported")}</MapKey>
      <MapKey kind="estimated">{t("map.estimated")}</MapKey>
      <MapKey kind="late">{t("map.late")}</MapKey>
      <span>{shown.length ? t("map.schematic") : t("map.empty")}</span>
      {unplaced.length > 0 && (
        <button type="button" className="sr-unfold" onClick={() => choice.choose(unplaced)}>
          {t("map.unplaced", { number: unplaced.length })}
        </button>
      )}
    </>
  );
  return (
    <div className="sr-map-split">
      <MapFrame isPage label={t("map.title")} places={positions} ways={ways} legend={legend}>
        {(canvas) => drawMarkers(map, positions, canvas, choice, locale)}
      </MapFrame>
      {listed.length > 0 && <ChosenList shipments={listed} close={() => choice.choose([])} />}
    </div>
  );
}

export function ShipmentMapPage() {
  const { t } = useLocale();
  const [text, setText] = useState("");
  const [lateOnly, setLateOnly] = useState(false);
  const [offset, setOffset] = useState(0);
  const [asked] = useDebouncedValue(text, 250);
  const query = useCall({ call: "shipment-map", text: asked, offset, late: lateOnly }, { keepPrevious: true });
  const total = query.data?.total ?? 0;
  if (query.data && offset > 0 && offset >= total) setOffset(0);
  const isEmpty = query.data?.open === 0 && !query.isPlaceholderData && !text && !asked;
  const chips = [false, true].map((late) => ({
    id: late ? "late" : "all",
    label: t(late ? "map.late" : "lists.all"),
    count: query.data?.[late ? "late" : "open"] ?? 0,
    pressed: late === lateOnly,
    onClick: () => {
      setLateOnly(late);
      setOffset(0);
    },
  }));
  return (
    <PageFrame layout="list">
      <PageHead title={t("map.title")}>
        <Action onClick={() => navigate(["shipments"])}>{t("map.back")}</Action>
      </PageHead>
      {!isEmpty && (
        <ListToolbar search={<SearchField value={text} onText={setText} />} chips={chips}>
          <Pager offset={offset} size={PAGE_SIZE} total={total} onTurn={setOffset} />
        </ListToolbar>
      )}
      {query.isError && <QueryError query={query} />}
      {query.isPending && <LoadingSkeleton lines={10} />}
      {query.data && <OpenShipments map={query.data} />}
    </PageFrame>
  );
}
