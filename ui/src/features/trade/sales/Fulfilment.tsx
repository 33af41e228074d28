// The fulfilment sections of an order: its shipments, contract and returns.

import { Button } from "@mantine/core";
import {
  type Detail,
  INCOTERM_GROUPS,
  type OrderShipmentView,
  type OrderView,
  type ReturnShipment,
  type ReturnView,
} from "../../../api/generated";
import { useSubject } from "../../../api/hooks";
import { Banner, Digits, Hint, Link, SecondaryButton, Section, Soft } from "../../../components/Blocks";
import { OptionalSection } from "../../../components/OptionalSection";
import { CorrectEntry } from "../../../shared/correction/CorrectButton";
import { openForm, openPrefilled } from "../../../shared/form/open";
import { idOf, joinParts, useLocale } from "../../../shared/format/format";
import { applyBasisPoints } from "../../../shared/format/money";
import { navigate, subjectUrl } from "../../../shared/navigation/route";
import { SubjectLink, SubjectLinks } from "../../../shared/records/RecordBody";
import { useSession } from "../../../shared/session/session";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { latenessOf, RowStates, StateChip } from "../../../shared/subject/State";
import { useTimeZone } from "../../../shared/time/LocalTime";
import { useReturns } from "../billing/OrderBilling";
import { SupplierReturns } from "../returns/SupplierReturns";
import { AfterRefund, BookReturn } from "./AfterRefund";
import { isLost, isMoving, useViewWithReceipts } from "./Lines";
import { orderValue } from "./orderValue";

const RECEIPT_KIND = "marketplace.received";
const DEPARTURE_KIND = "logistics.departed";

/** Home sends the seller here until the departure of the packed goods is recorded. */
function DepartureButton({ shipment }: { shipment: string }) {
  const { t } = useLocale();
  const actions = useSubject(shipment).data?.actions ?? [];
  if (!actions.some(({ kind, refused }) => kind === DEPARTURE_KIND && refused === null)) return null;
  return (
    <WhenUnlocked>
      <Button
        size="compact-sm"
        variant="default"
        onClick={() => openForm(DEPARTURE_KIND, shipment)}
        data-testid="order-departure"
      >
        {t(`actions.${DEPARTURE_KIND}`)}
      </Button>
    </WhenUnlocked>
  );
}

function ShipmentItem({ detail, shipment }: { detail: Detail; shipment: OrderShipmentView }) {
  const { t, f } = useLocale();
  const row = detail.names[shipment.subject];
  const eta = row?.expected ?? row?.due;
  // The place of delivery may be where the goods depart, so its time is no arrival.
  const place = detail.view.type === "order" ? detail.view.delivery?.place : undefined;
  const isGone = !shipment.counted && isLost(detail, shipment);
  const isExpected = !isGone && (!shipment.arrived || isMoving(detail, shipment));
  const incoterm = detail.view.type === "order" && detail.view.delivery?.incoterm;
  const isAtOrigin = INCOTERM_GROUPS.some(({ code, names_origin }) => code === incoterm && names_origin);
  const sent = useSubject((isExpected && eta) || isAtOrigin ? shipment.subject : null).data?.view;
  // Without a departure, the ledger takes the time of a later event elsewhere.
  const lacksDeparture =
    isAtOrigin && sent?.type === "shipment" && !sent.movements.some(({ event }) => event === "departed");
  const etaZone = useTimeZone(sent?.type === "shipment" ? sent.legs.at(-1)?.to : undefined);
  const placeZone = useTimeZone(place);
  // Hide the button when the goods receipt action is refused for this user.
  const mayCount = detail.actions.some((action) => action.kind === RECEIPT_KIND && action.refused === null);
  // A purchase shows its receipts with their own buttons.
  const isPurchase = useSession().party === (detail.view.type === "order" && idOf(detail.view.buyer));
  // We have the goods, though the carrier has not reported them.
  const isReceivedEarly = isPurchase && shipment.counted && row?.status === "under-way";
  const awaitsDeparture =
    row?.status === "packed" && !isPurchase && !shipment.counted && detail.row.status !== "cancelled";
  const openReceiptForm = () =>
    openPrefilled(RECEIPT_KIND, { shipment: shipment.subject }, { about: detail.row.subject });
  return (
    <li data-testid={`sent-${row?.number ?? shipment.subject}`}>
      <SubjectLink id={shipment.subject} names={detail.names} />
      {row && <RowStates row={row} status={isReceivedEarly && <StateChip state="received" />} />}
      {shipment.late && !(row && latenessOf(row) === "late") && <StateChip state="late" id="shipment-late" />}
      <Soft>
        {joinParts(
          shipment.arrived &&
            place &&
            // Which of the two sentences is true depends on the shipment's movements.
            (!isAtOrigin || sent !== undefined) &&
            t(lacksDeparture ? "orders.there-by" : "orders.there-since", {
              place: f.town(place),
              time: f.zoned(shipment.arrived, placeZone),
            }),
          !isReceivedEarly && isExpected && eta && t("orders.expected", { time: f.zoned(eta, etaZone) }),
        )}
      </Soft>
      {awaitsDeparture && !isGone && <DepartureButton shipment={shipment.subject} />}
      {mayCount && !isGone && !(isPurchase && shipment.counted) && (
        <WhenUnlocked>
          <Button
            size="compact-sm"
            variant={shipment.counted ? "subtle" : "default"}
            onClick={openReceiptForm}
            data-testid="count"
          >
            {t(shipment.counted ? "orders.count-anew" : `actions.${RECEIPT_KIND}`)}
          </Button>
        </WhenUnlocked>
      )}
    </li>
  );
}

/** Cancelling an order neither unpacks nor stops its goods. */
export function LeftoverShipments({ detail, view }: { detail: Detail; view: OrderView }) {
  const { t } = useLocale();
  const isOpen = (id: string) => ["packed", "under-way", "at-place"].includes(detail.names[id]?.status ?? "");
  const open = view.shipments.map(({ subject }) => subject).filter(isOpen);
  if (view.stage !== "cancelled" || open.length === 0) return null;
  return (
    <Banner tone="late" id="leftover-shipments" title={t("orders.cancelled-packed")}>
      <SubjectLinks ids={open} names={detail.names} />
    </Banner>
  );
}

export function OrderShipments({ detail, view }: { detail: Detail; view: OrderView }) {
  const { t } = useLocale();
  const { shipments } = useViewWithReceipts(view);
  if (!shipments.length) return null;
  return (
    <Section title={t("shipments.title")} id="order-shipments">
      {detail.row.status === "delivered" && shipments.some((one) => isMoving(detail, one) && !isLost(detail, one)) && (
        <Hint>{t("orders.delivered-by-terms")}</Hint>
      )}
      <ul className="sr-plain sr-trade-list">
        {shipments.map((one) => (
          <ShipmentItem key={one.subject} detail={detail} shipment={one} />
        ))}
      </ul>
    </Section>
  );
}

/** The order's contract, with the amounts its clauses have accrued so far. */
export function OrderContract({ detail, view }: { detail: Detail; view: OrderView }) {
  const { t, f } = useLocale();
  const contract = useSubject(view.contract);
  if (!view.contract) return null;
  const contractView = contract.data?.view;
  const clauses = contractView?.type === "contract" ? contractView.clauses : [];
  const accruing = clauses.filter((clause) => clause.met > 0 || clause.now.outcome.share > 0);
  const value = orderValue(detail);
  return (
    <Section title={t("types.contract")} id="order-contract">
      <ul className="sr-plain sr-trade-list">
        <li>
          <SubjectLink id={view.contract} names={detail.names} />
          {contract.data && <RowStates row={contract.data.row} />}
        </li>
        {accruing.map((clause, n) => {
          const share = clause.now.outcome.share || clause.met;
          return (
            <li key={n}>
              <span>{f.local(clause.title)}</span>
              <Digits>{joinParts(f.share(share), value && f.money(applyBasisPoints(value, share)))}</Digits>
            </li>
          );
        })}
      </ul>
    </Section>
  );
}

function ReturnItem({ detail, goodsReturn }: { detail: Detail; goodsReturn: ReturnView }) {
  const { t, f } = useLocale();
  const steps = detail.timeline.filter(
    ({ id, voided_by, payload: { body } }) =>
      !voided_by && ("request" in body ? body.request : id) === goodsReturn.record,
  );
  const last = steps.at(-1);
  return (
    <li>
      <span>
        {goodsReturn.lines.map((line, n) => (
          <span key={line.product}>
            {n > 0 && ", "}
            {f.quantity(line.quantity)} <SubjectLink id={line.product} names={detail.names} />
          </span>
        ))}
      </span>
      <StateChip state={`return-${goodsReturn.standing}`} />
      <Soft>
        {[t(`values.reason.${goodsReturn.reason}`), f.zoned(goodsReturn.asked)].join(" · ")}
        {goodsReturn.refund !== null && ` · ${t("orders.refunded", { share: f.share(goodsReturn.refund) })}`}
      </Soft>
      {goodsReturn.shipment && <SubjectLink id={goodsReturn.shipment} names={detail.names} />}
      {last && <CorrectEntry entry={last} />}
    </li>
  );
}

function ReturnShipmentItem({ detail, view, back }: { detail: Detail; view: OrderView; back: ReturnShipment }) {
  const { t, f } = useLocale();
  const takeBack = () => navigate(["correct", back.record], { void: "1", back: window.location.hash });
  return (
    <li data-testid={`returned-${back.number}`}>
      <Link href={subjectUrl(back.subject)}>{back.number}</Link>
      {view.lines.map(
        ({ product }, n) =>
          !!back.quantities[n]?.value && (
            <span key={product}>
              {f.quantity(back.quantities[n])} <SubjectLink id={product} names={detail.names} />
            </span>
          ),
      )}
      <Soft>{f.date(back.day)}</Soft>
      <WhenUnlocked>
        <SecondaryButton onClick={takeBack}>{t("sales.return-void")}</SecondaryButton>
      </WhenUnlocked>
    </li>
  );
}

export function OrderReturns({ detail, view }: { detail: Detail; view: OrderView }) {
  const isPurchase = useSession().party === idOf(view.buyer);
  return (
    <>
      {isPurchase && view.shipments.length > 0 && <SupplierReturns order={view.subject} />}
      <ReturnList detail={detail} view={view} />
    </>
  );
}

function ReturnList({ detail, view }: { detail: Detail; view: OrderView }) {
  const { t, f } = useLocale();
  const hasArrived = detail.row.status === "delivered" || view.shipments.some((sent) => sent.arrived || sent.counted);
  // A customer without a key reports no arrival, so the return implies it.
  const mayHaveArrived = hasArrived || ("partner" in view.buyer && view.shipments.length > 0);
  const mayBook = useSession().party === idOf(view.seller) && mayHaveArrived;
  const shipments = useReturns(view)?.shipments ?? [];
  const isEmpty = !view.returns.length && !shipments.length && !view.withdrawal_until;
  if (isEmpty && !mayBook) return null;
  return (
    <OptionalSection key={view.subject} isEmpty={isEmpty} title={t("orders.returns")} id="order-returns">
      {view.withdrawal_until && <Hint>{t("orders.withdrawal-until", { time: f.zoned(view.withdrawal_until) })}</Hint>}
      <ul className="sr-plain sr-trade-list">
        {view.returns.map((one) => (
          <ReturnItem key={one.record} detail={detail} goodsReturn={one} />
        ))}
        {shipments.map((back) => (
          <ReturnShipmentItem key={back.subject} {...{ detail, view, back }} />
        ))}
      </ul>
      <AfterRefund detail={detail} view={view} />
      {mayBook && <BookReturn detail={detail} view={view} />}
    </OptionalSection>
  );
}
