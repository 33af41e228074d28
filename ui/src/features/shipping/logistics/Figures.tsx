// What a shipment's page says first: where it is, when it comes, what holds it and when its free time ends.

import { useState } from "react";
import type { Row, ShipmentProgress, ShipmentView } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { type KeyFigure, KeyFigures, UnfoldButton } from "../../../components/Blocks";
import { joinParts, useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";
import { isSamePlace } from "../../goods/trace/stops";
import { StatusDialog } from "../containers/StatusDialog";
import { DaysOver, runningPeriods } from "../freight/FreightCells";
import { type Journey, journeyOf } from "./journey";

function useLocation(
  { stops, current, isUnderWay, conveyance, cargo }: Journey,
  isMixed: boolean,
): KeyFigure | undefined {
  const { t, f } = useLocale();
  const place = stops[isUnderWay ? current + 1 : current]?.place;
  if (!place) return undefined;
  const detail = isUnderWay ? conveyance : cargo?.at && f.eventDay(cargo.at);
  return {
    label: t(isUnderWay ? "shipments.heading-for" : "goods.now"),
    value: f.town(isUnderWay || cargo?.empty_returned ? place : (cargo?.place ?? place)),
    note: joinParts(isMixed && cargo?.container, detail),
    id: "shipment-location",
  };
}

function EnterEta({ shipment }: { shipment: string }) {
  const { t } = useLocale();
  const [isOpen, setOpen] = useState(false);
  if (useSession().locked) return null;
  return (
    <>
      <UnfoldButton onClick={() => setOpen(true)} data-testid="eta-enter">
        {t("containers.enter-eta")}
      </UnfoldButton>
      {isOpen && <StatusDialog shipment={shipment} container={null} isEtaOnly onClose={() => setOpen(false)} />}
    </>
  );
}

function useArrival(
  { stops, cargo }: Journey,
  row: Row,
  progress: ShipmentProgress | undefined,
  isWithheld?: boolean,
): KeyFigure {
  const { t, f } = useLocale();
  const id = "shipment-arrival";
  const destination = stops.at(-1);
  const eta = progress?.final_eta ?? progress?.eta;
  const arrived = destination?.arrived?.at ?? destination?.reported.arrived;
  if (arrived) return { id, label: t("containers.status.arrived"), value: f.eventDay(arrived) };
  const working = row.transport?.working;
  const tone = working?.lateness || working?.eta_slip?.is_open ? "late" : undefined;
  if (eta) {
    // The place is named only if the route goes on from there.
    const port = !progress?.final_eta && progress?.port_of_discharge;
    const place = port && destination && !isSamePlace(port, destination.place) && port;
    return { id, tone, label: t("fields.eta"), value: f.eventDay(eta), note: place && f.town(place) };
  }
  const note = !isWithheld && <EnterEta shipment={row.subject} />;
  // A rollover outdates the plan.
  const planned = cargo?.status !== "rolled" && destination?.arrives;
  if (planned) return { id, tone, label: t("shipments.planned-arrival"), value: f.day(planned), note };
  return { id, label: t("fields.eta"), value: t("shipments.no-eta"), note };
}

function useHolds(progress: ShipmentProgress | undefined): KeyFigure | undefined {
  const { t, f } = useLocale();
  const held = progress?.containers.filter(({ holds }) => holds.length > 0) ?? [];
  const kinds = new Set(held.flatMap(({ holds }) => holds.map(({ kind }) => t(`tracking.kinds.${kind}`))));
  const hold = held[0]?.holds[0];
  if (!hold) return undefined;
  const note =
    held.length === 1 && joinParts(held[0]?.container, hold.place && f.town(hold.place), f.eventDay(hold.at));
  return { label: t("shipments.holds"), value: joinParts(...kinds), note, tone: "refused", id: "shipment-holds" };
}

function useFreeTime(shipment: string): Array<KeyFigure | undefined> {
  const { t, f } = useLocale();
  const times = useCall({ call: "free-time", shipment }).data ?? [];
  const figure = (label: string, kind: "demurrage" | "detention", alerts: string[]): KeyFigure | undefined => {
    const periods = runningPeriods(times, kind);
    const [first] = periods;
    if (!first) return undefined;
    const value = f.date(first.last_day);
    const charged = (
      <>
        {t(`columns.${kind}`)} <DaysOver periods={periods} />
      </>
    );
    if (first.days_over) return { label, value, tone: "refused", note: charged };
    const isNear = times.some(({ alert }) => alert && alerts.includes(alert));
    return { label, value, tone: isNear ? "late" : undefined, note: first.is_estimated && t("freight.estimated") };
  };
  return [
    figure(t("fields.last_free_day"), "demurrage", ["last-free-day", "discharge-unknown"]),
    figure(t("columns.return_by"), "detention", ["empty-to-return"]),
  ];
}

export function ShipmentFigures({ view, row, isWithheld }: { view: ShipmentView; row: Row; isWithheld?: boolean }) {
  const progress = useCall({ call: "shipment-progress", shipment: view.subject }).data ?? undefined;
  const journey = journeyOf(view, progress);
  const location = useLocation(journey, progress?.is_mixed ?? false);
  const arrival = useArrival(journey, row, progress, isWithheld);
  const holds = useHolds(progress);
  const freeTime = useFreeTime(view.subject);
  if (!progress || row.status === "cancelled") return null;
  const isOpen = !["delivered", "returned", "lost"].includes(row.transport?.working?.code ?? view.stage);
  return <KeyFigures figures={[isOpen && location, isOpen && arrival, holds, ...freeTime]} />;
}
