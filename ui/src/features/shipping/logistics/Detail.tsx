// The detail view of a shipment: planned and actual route, map, custody, contents and exceptions.

import { useTimeout } from "@mantine/hooks";
import { useState } from "react";
import type {
  Concern,
  ContainerProgress,
  ExceptionView,
  MovementView,
  Place,
  Row,
  ShipmentView,
  TimelineEntry,
} from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import {
  Banner,
  DetailPage,
  DetailTop,
  Facts,
  PageHead,
  Paragraph,
  Section,
  Warning,
} from "../../../components/Blocks";
import { Actions } from "../../../shared/actions/Actions";
import { CorrectButton } from "../../../shared/correction/CorrectButton";
import { idOf, joinParts, useLocale } from "../../../shared/format/format";
import { ProofLink } from "../../../shared/inputs/controls";
import { useParts } from "../../../shared/navigation/parts";
import { noteText } from "../../../shared/records/noteText";
import { bodyOf } from "../../../shared/records/payload";
import { PartyLink } from "../../../shared/records/RecordBody";
import { useSession } from "../../../shared/session/session";
import { isLedgerRecall, isUnmetRequirement } from "../../../shared/signing/concernWarnings";
import { ConversationSection } from "../../../shared/subject/Conversation";
import { RowStates, StateChip } from "../../../shared/subject/State";
import type { DetailProps } from "../../../shared/subject/SubjectLoader";
import { TimelineSection } from "../../../shared/subject/Timeline";
import { DAY_MS } from "../../../shared/time/day";
import { useTimeZone } from "../../../shared/time/LocalTime";
import { asDateOnly } from "../../../shared/time/zones";
import { Concerns } from "../../goods/concerns/Concerns";
import { RecallBanners, RecallUnknown } from "../../goods/concerns/Recalls";
import { UnsentCertificateFiles } from "../../goods/conformity/CertificateFiles";
import { ConformityWarning } from "../../goods/conformity/Conformity";
import { isSamePlace } from "../../goods/trace/stops";
import { ShipmentInvoices } from "../../trade/billing/Tables";
import { ShippedSerials } from "../../trade/packing/ShippedSerials";
import { isOurShop } from "../../trade/sales/shops";
import { ContainerAlerts } from "../containers/Alerts";
import { ContainersSection, SplitAction } from "../containers/Section";
import { FreeTime } from "../freight/FreeTime";
import { RouteMap } from "../map/RouteMap";
import { ShipmentOutlookLines } from "../outlook/Outlook";
import { ReceiveButton, ShipmentReceipts } from "../receiving/Receipts";
import { TemperatureSection } from "../temperature/Section";
import { BoughtIn } from "./BoughtIn";
import { CargoLossAction, CargoLossBanner } from "./CargoLoss";
import { CustodyChain } from "./Custody";
import { DangerousGoodsBanner } from "./DangerousGoods";
import { ShipmentDeclarations } from "./Declarations";
import { ShipmentFigures } from "./Figures";
import { PackingSection } from "./PackingSection";
import { ParcelShipment, ShopShipment } from "./ParcelShipment";
import { RouteStrip } from "./Route";
import { shipmentField } from "./shipmentFields";
import { TrackingLinkAction } from "./TrackingLink";
import { TwinJobsBanner } from "./TwinJobs";

const INVOICE_KIND = "marketplace.invoiced";

function CorrectOwn({ record, author }: { record: string; author: string }) {
  return useSession().party === author ? <CorrectButton record={record} /> : null;
}

/** Correct does all that this action does, except in a network: under earlier rules, or without the holder's consent. */
function useOfferedActions({ actions, row }: DetailProps["detail"]) {
  const { shared, sample } = useSession();
  // It has left its orders, so it cannot be restored.
  if (row.status === "cancelled" && row.transport?.orders) return [];
  return shared || sample ? actions : actions.filter(({ kind }) => kind !== "logistics.corrected");
}

function ExceptionBanner({ exception, place }: { exception: ExceptionView; place: Place | undefined }) {
  const { t, f } = useLocale();
  const zone = useTimeZone(place);
  const marks = exception.packages.length > 0 && t("shipments.marked", { marks: exception.packages.join(", ") });
  const note = noteText(t, exception.note);
  // "Other" says less than the note, as for surplus packages.
  const isUnnamed = exception.code === "other" && exception.note !== "";
  return (
    <Banner tone="late" id="exception-banner" title={isUnnamed ? note : t(`values.code.${exception.code}`)}>
      {!isUnnamed && note}
      <div>
        {joinParts(marks, place && f.town(place), f.when(exception.at, zone))} <ProofLink record={exception.record} />{" "}
        <CorrectOwn {...exception} />
      </div>
    </Banner>
  );
}

/** One hour in milliseconds. Deviation from the agreed date is shown in whole days, or whole hours below one day. */
const HOUR_MS = 3_600_000;

function DeliverySummary({ move, due }: { move: MovementView; due: string | null }) {
  const { t, f } = useLocale();
  const hours = due === null ? null : (new Date(due).getTime() - new Date(move.at.time).getTime()) / HOUR_MS;
  const zone = useTimeZone(move.place);
  const onTheDay = due !== null && asDateOnly(due) !== null && hours !== null && hours >= 0 && hours < 24;
  const hoursOff = onTheDay ? 0 : Math.floor(Math.abs(hours ?? 0));
  const direction = (hours ?? 0) < 0 ? "late" : "early";
  const [unit, count] = hoursOff < 24 ? ["hours", hoursOff] : ["days", Math.floor(hoursOff / 24)];
  const punctuality = hoursOff === 0 ? t("shipments.on-time") : t(`shipments.${direction}-${unit}`, { count });
  return (
    <Paragraph data-testid="delivered-line">
      <strong>{t("shipments.delivered", { when: f.when(move.at, zone), place: f.town(move.place) })}</strong>
      {hours !== null && ` · ${punctuality}`} <CorrectOwn {...move} />
    </Paragraph>
  );
}

/** Delays and holds that events have overtaken, shown as notes rather than warnings. */
function OvertakenExceptions(props: { exceptions: ExceptionView[] }) {
  const { t, f } = useLocale();
  return props.exceptions.map((one) => (
    <p key={one.record} className="sr-soft sr-tight" data-testid="exception-overtaken">
      {joinParts(t(`shipments.overtaken.${one.code}`), noteText(t, one.note), f.when(one.at))}{" "}
      <ProofLink record={one.record} />
    </p>
  ));
}

/** Shows shortages and exceptions. Problems with the goods remain until they are resolved. */
function ShipmentProblems({ view, row, timeline }: { view: ShipmentView; row: Row; timeline: TimelineEntry[] }) {
  const { t, f } = useLocale();
  const placeOf = (one: ExceptionView) => {
    const entry = timeline.find(({ id }) => id === one.record);
    return entry && (bodyOf(entry.payload).place as Place | undefined);
  };
  const hasEnded = (one: ExceptionView) => row.transport?.working?.exceptions?.overtaken.includes(one.record);
  const missing = row.discrepancy?.missing ?? 0;
  const sent = row.quantity?.value ?? 0;
  const departed = view.stage !== "delivered" && view.movements.find(({ event }) => event === "departed");
  const isEtaEarly = departed && view.expected && Date.parse(view.expected) + DAY_MS < Date.parse(departed.at.time);
  return (
    <>
      {isEtaEarly && <Warning>{t("errors.bulk.eta-early")}</Warning>}
      {missing > 0 && !view.exceptions.some(({ code }) => code === "shortage") && (
        <Banner tone="refused" id="shortage-banner" title={t("states.shortage")}>
          {t("shipments.short", { counted: f.number(sent - missing), sent: f.number(sent) })}
          {view.stage === "delivered" && <div>{t("shipments.short-later")}</div>}
        </Banner>
      )}
      {view.exceptions.map(
        (one) => !hasEnded(one) && <ExceptionBanner key={one.record} exception={one} place={placeOf(one)} />,
      )}
      <OvertakenExceptions exceptions={view.exceptions.filter(hasEnded)} />
    </>
  );
}

const FREIGHT_FACTS = ["load", "free_days", "detention_days", "combined_days", "job_status", "booking", "master_bill"];

/** The ledger names whoever enters a shipment as its first holder, even a consignee that still waits for the goods. */
const isAwaited = (view: ShipmentView) =>
  "partner" in view.consignor &&
  idOf(view.holder) === idOf(view.consignee) &&
  view.custody.length <= 1 &&
  view.stage !== "delivered";

/** Without a signed handover, the ledger still names the shipper as holder after the goods have left. */
const hasLeftShipper = (view: ShipmentView) =>
  idOf(view.holder) === idOf(view.consignor) &&
  view.custody.length <= 1 &&
  ["under-way", "at-place", "delivered"].includes(view.stage);

/** A fact of each container, if they differ in it or a rollover has outdated the plan. */
function byContainer(containers: ContainerProgress[], factOf: (cargo: ContainerProgress) => string | null) {
  const isRolled = containers.some((cargo) => cargo.status === "rolled");
  if (!isRolled && new Set(containers.map(factOf)).size < 2) return undefined;
  return containers.map((cargo) => <div key={cargo.container}>{joinParts(cargo.container, factOf(cargo) ?? "—")}</div>);
}

function ShipmentFacts({ view, detail }: Pick<DetailProps, "detail"> & { view: ShipmentView }) {
  const { names, timeline } = detail;
  const { t, f } = useLocale();
  const { plan } = view;
  const cargo = detail.is_cargo_unknown ? undefined : plan?.cargo;
  const zone = useTimeZone(view.legs.at(-1)?.to);
  const imported = (name: string) => detail.freight?.[name] ?? shipmentField(timeline, name);
  const containers = useCall({ call: "shipment-progress", shipment: view.subject }).data?.containers ?? [];
  const etas = byContainer(containers, (cargo) => {
    const eta = cargo.final_eta ?? cargo.eta;
    return eta && f.eventDay(eta);
  });
  return (
    <Facts
      items={[
        [
          t("shipments.holder"),
          !isAwaited(view) && !hasLeftShipper(view) && <PartyLink key="h" who={view.holder} names={names} />,
        ],
        [t("fields.due"), f.zoned(view.due, zone)],
        [t("fields.eta"), etas],
        [t("fields.consignor"), <PartyLink key="c" who={view.consignor} names={names} />],
        [t("fields.consignee"), <PartyLink key="e" who={view.consignee} names={names} />],
        [
          t("fields.forwarder"),
          plan?.forwarder ? <PartyLink key="f" who={plan.forwarder} names={names} /> : imported("forwarder_name"),
        ],
        [t("fields.job_number"), imported("job_number")],
        [t("fields.container"), [view.container, ...(plan?.more_containers ?? [])].filter(Boolean).join(", ")],
        [t("fields.container_type"), imported("container_type")],
        [t("fields.seal"), imported("seal")],
        ...FREIGHT_FACTS.map((name): [string, string | undefined] => [t(`fields.${name}`), imported(name)]),
        [t("fields.bill_of_lading"), plan?.bill_of_lading],
        [t("fields.tracking"), view.tracking],
        [t("fields.reference"), plan?.reference && f.local({ en: plan.reference })],
        [t("fields.carrier"), plan?.carrier && f.local({ en: plan.carrier })],
        [t("fields.conveyance"), byContainer(containers, (cargo) => cargo.conveyance) ?? plan?.conveyance],
        [t("fields.voyage"), imported("voyage")],
        [t("fields.imported.incoterm"), imported("incoterm")],
        [t("fields.customer"), imported("customer")],
        [t("fields.from_address"), imported("from_address")],
        [t("fields.to_address"), imported("to_address")],
        [t("fields.remarks"), imported("remarks")],
        [t("fields.cargo.description"), cargo?.description],
        [t("fields.packages"), cargo && f.number(cargo.packages)],
        [t("fields.gross_grams"), cargo?.gross_grams !== undefined && f.mass(cargo.gross_grams)],
        [t("fields.volume"), f.decimal(imported("volume"))],
        [t("fields.marks"), imported("marks")],
      ]}
    />
  );
}

function isAtDestination(view: ShipmentView): boolean {
  const last = view.legs.at(-1)?.to;
  const move = view.movements.at(-1);
  return last !== undefined && move?.event === "arrived" && isSamePlace(last, move.place);
}

/** The working statuses of cargo whose main carriage is over. */
const LANDED = [
  "discharged",
  "available",
  "back-in-terminal",
  "picked-up",
  "at-destination",
  "delivered",
  "returned",
  "lost",
];

/** Returned or lost cargo has no next step, wherever the ledger has it. */
const isUndeliverable = (row: Row) => ["returned", "lost"].includes(row.transport?.working?.code ?? "");

/** The ledger may lag behind the carrier's reports, or stand in a port near the planned one. */
function hasNoDepartureAhead(view: ShipmentView, row: Row): boolean {
  const last = view.movements.at(-1);
  const goesOn = last?.event === "arrived" && view.legs.some((leg) => isSamePlace(leg.from, last.place));
  return LANDED.includes(row.transport?.working?.code ?? "") && !goesOn;
}

/**
 * The suggested next record kind. At the last stop it is a handover, or a delivery if the consignee has no app to
 * accept one.
 */
function suggestedAction(view: ShipmentView, row: Row): string | null {
  if (isUndeliverable(row)) return null;
  if (view.stage === "packed" && !hasNoDepartureAhead(view, row)) return "logistics.departed";
  if (!isAtDestination(view)) return null;
  const delivers = "partner" in view.consignee || idOf(view.holder) === idOf(view.consignee);
  return delivers ? "logistics.delivered" : "logistics.handover-offered";
}

/** Actions that are allowed but unlikely at this stage. */
function secondaryActions(view: ShipmentView, row: Row): string[] {
  // A party with a key uses a two-sided handover; a one-sided custody statement is for those without.
  const stated = "party" in view.holder ? ["logistics.custody-stated"] : [];
  if (view.stage === "packed") stated.push("logistics.packed");
  if (isUndeliverable(row)) stated.push("logistics.delivered", "logistics.arrived");
  const offered = "partner" in view.consignee ? ["logistics.handover-offered"] : [];
  if (isAtDestination(view) || hasNoDepartureAhead(view, row)) return [...stated, ...offered, "logistics.departed"];
  return idOf(view.holder) === idOf(view.consignee) ? stated : [...stated, "logistics.delivered"];
}

/** After this long the buttons are shown even if they may still move. */
const MAX_BUTTON_WAIT_MS = 700;

/** Loads what decides the buttons. Goods that we sell need their invoice first; the other documents follow from it. */
function useButtonFacts({ view, actions, row }: DetailProps["detail"]) {
  const mayInvoice = actions.some(({ kind, refused }) => kind === INVOICE_KIND && refused === null);
  const enabled = mayInvoice && view.type === "shipment" && view.packages.length > 0;
  const billing = useCall({ call: "billing", subject: row.subject }, { enabled });
  const receipts = useCall({ call: "receipts", shipment: row.subject });
  const papers = useCall({ call: "paper-options", subject: row.subject });
  const [hasWaited, setHasWaited] = useState(false);
  useTimeout(() => setHasWaited(true), MAX_BUTTON_WAIT_MS, { autoInvoke: true });
  return {
    needsInvoice: enabled && billing.data?.invoices.length === 0,
    isLoading: !hasWaited && [billing, receipts, papers].some((query) => query.isLoading && !query.isFetched),
  };
}

export function ShipmentDetail(props: DetailProps) {
  const { view } = props.detail;
  const { party } = useSession();
  if (view.type !== "shipment") return null;
  const order = isOurShop(view.consignee, party) && props.detail.row.transport?.orders?.[0];
  if (order) return <ParcelShipment {...props} view={view} order={order} />;
  // Returns, and goods that were shipped elsewhere, are booked as delivered shipments without an order.
  const isBooking = view.stage === "delivered" && [view.consignor, view.consignee].some((who) => isOurShop(who, party));
  return isBooking ? <ShopShipment {...props} view={view} /> : <FreightShipment {...props} view={view} />;
}

/** Goods under way need their certificates on the day of arrival. A reported hold has the banner of its exception. */
function ShipmentConcerns({ view, hasRecallBanner }: { view: ShipmentView; hasRecallBanner: boolean }) {
  const { subject } = view;
  const isToArrive = view.stage !== "delivered" && view.packages.length > 0;
  // Holds have banners of their own. A recall that names the shipment is that of cargo whose lots we do not know.
  const isOwnHold = (concern: Concern) => concern.subject === subject && concern.kind !== "recall";
  return (
    <>
      <Concerns
        subject={subject}
        except={(one) =>
          (hasRecallBanner && isLedgerRecall(one)) || isOwnHold(one) || (isToArrive && isUnmetRequirement(one))
        }
      />
      {isToArrive && <ConformityWarning query={{ subjects: [subject] }} />}
    </>
  );
}

function ShipmentHead({ detail, view }: Pick<DetailProps, "detail"> & { view: ShipmentView }) {
  const { t, f } = useLocale();
  const { row } = detail;
  const first = view.legs[0];
  const last = view.legs.at(-1);
  const recalled = row.recalled || detail.inherited_recalls.length > 0;
  // A slipped ETA has its notice below.
  const working = row.transport?.working && { ...row.transport.working, eta_slip: null };
  const transport = row.transport && { ...row.transport, working };
  const route = first && last ? `${f.town(first.from)} → ${f.town(last.to)}` : f.local(row.name);
  return (
    <PageHead
      title={`${t("types.shipment")} ${row.number}`}
      subtitle={route}
      status={
        <>
          <RowStates row={{ ...row, status: view.stage, recalled, transport }} />
          {!row.transport?.working?.is_held && view.filings.some((filing) => filing.held) && (
            <StateChip state="held" subjectType="shipment" />
          )}
        </>
      }
    />
  );
}

function CustomsWarnings({ view }: { view: ShipmentView }) {
  const { FilingWarning, SanctionsHits } = useParts();
  return (
    <>
      <SanctionsHits subject={view.subject} />
      {view.filings.map(({ filing }) => (
        <FilingWarning key={filing} filing={filing} />
      ))}
    </>
  );
}

function FreightShipment({ detail, view }: DetailProps & { view: ShipmentView }) {
  const { t } = useLocale();
  const { names, row } = detail;
  const packing = useCall({ call: "packing-list", shipment: row.subject });
  const { needsInvoice, isLoading } = useButtonFacts(detail);
  const actions = useOfferedActions(detail);
  const delivered = view.movements.find((move) => move.event === "delivered");
  const unconfirmed = view.custody.filter((link) => link.single_sourced).map((link) => link.record);
  const awaited = view.offer ? [...unconfirmed, view.offer.record] : unconfirmed;
  const isLost = row.transport?.working?.code === "lost";
  const isReceivingNext = !isLost && isAwaited(view) && !isAtDestination(view);
  return (
    <DetailPage subject={row.subject}>
      <ShipmentHead detail={detail} view={view} />
      <Actions
        detail={{ ...detail, actions }}
        isLoading={isLoading}
        before={!isLost && <ReceiveButton view={view} timeline={detail.timeline} isMain={isReceivingNext} />}
        after={
          <>
            <SplitAction view={view} />
            <CargoLossAction view={view} />
            <TrackingLinkAction shipment={view.subject} />
          </>
        }
        hasMain={isReceivingNext || isLost}
        next={isLost ? null : needsInvoice ? INVOICE_KIND : suggestedAction(view, row)}
        later={isLost ? actions.map(({ kind }) => kind) : [...secondaryActions(view, row), INVOICE_KIND]}
        pdfs={view.packages.length > 0 ? ["packing-list"] : []}
      />
      <ShipmentFigures view={view} row={row} isWithheld={detail.withheld} />
      <DetailTop>
        <CustomsWarnings view={view} />
        <RecallBanners own={[]} inherited={detail.inherited_recalls} names={names} />
        {row.recall_unknown && <RecallUnknown />}
        <ShipmentConcerns view={view} hasRecallBanner={detail.inherited_recalls.length > 0} />
        {detail.twins && <TwinJobsBanner twins={detail.twins} />}
        <DangerousGoodsBanner entries={detail.freight?.dangerous_goods} />
        <CargoLossBanner shipment={view.subject} />
        {delivered && <DeliverySummary move={delivered} due={view.due} />}
        <RouteStrip view={view} row={row} isModeUnknown={detail.is_mode_unknown} />
        <ContainerAlerts row={row} />
        <ShipmentProblems view={view} row={row} timeline={detail.timeline} />
        {!isLost && <ShipmentOutlookLines view={view} />}
        <ShipmentFacts view={view} detail={detail} />
      </DetailTop>
      <UnsentCertificateFiles subject={view.subject} />
      <BoughtIn view={view} lots={detail.bought_in} />
      <ContainersSection view={view} isWithheld={detail.withheld} />
      <FreeTime shipment={row.subject} number={row.number} />
      <ShipmentReceipts shipment={view.subject} />
      <PackingSection detail={detail} view={view} list={packing.data} />
      <ShippedSerials shipment={view.subject} />
      <ShipmentInvoices subject={view.subject} />
      <ShipmentDeclarations view={view} names={names} />
      <RouteMap view={view} />
      <TemperatureSection detail={detail} />
      {!isAwaited(view) && (view.custody.length > 1 || view.offer) && (
        <Section title={t("shipments.custody")} id="custody">
          <CustodyChain view={view} names={names} isCargoUnknown={detail.is_cargo_unknown} />
        </Section>
      )}
      <ConversationSection detail={detail} />
      <TimelineSection detail={detail} awaited={awaited} />
    </DetailPage>
  );
}
