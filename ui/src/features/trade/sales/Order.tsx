// The detail view of an order: status, the party to act next, lines, shipments, contract, invoices and returns.

import type { OrderView, PartyRef, PdfKind } from "../../../api/generated";
import { Banner, DetailPage, DetailTop, Facts, Hint, PageHead, Section } from "../../../components/Blocks";
import { NoticeArea } from "../../../components/NoticeArea";
import { Actions } from "../../../shared/actions/Actions";
import { AwaitingAction } from "../../../shared/actions/AwaitingAction";
import { onlyReceives } from "../../../shared/actions/actionLabel";
import { CorrectEntry } from "../../../shared/correction/CorrectButton";
import { idOf, nameOf, useLocale } from "../../../shared/format/format";
import { useParts } from "../../../shared/navigation/parts";
import { PartyLink } from "../../../shared/records/RecordBody";
import { useSession } from "../../../shared/session/session";
import { ConversationSection } from "../../../shared/subject/Conversation";
import { RowStates } from "../../../shared/subject/State";
import type { DetailProps } from "../../../shared/subject/SubjectLoader";
import { TimelineSection } from "../../../shared/subject/Timeline";
import { Concerns } from "../../goods/concerns/Concerns";
import {
  OrderBankNotice,
  OrderBilling,
  OrderRejectedNotice,
  useAwaitsDeposit,
  useIsBilledOut,
} from "../billing/OrderBilling";
import { PayableHistory } from "../payables/History";
import { PurchaseReceipts } from "../purchases/Receipts";
import { OrderFigures } from "./Figures";
import { LeftoverShipments, OrderContract, OrderReturns, OrderShipments } from "./Fulfilment";
import { GoodsIssueSection } from "./GoodsIssue";
import { InvoiceReminder } from "./InvoiceReminder";
import { isLost, lacksRejectedGoods, OrderLines, quantityInTransit } from "./Lines";
import { useAwaitsButtons, useSellerSteps } from "./NextStep";
import { ChangeComparison } from "./OrderChange";
import { OrderSteps } from "./OrderSteps";
import { placingEntry } from "./orderCorrection";
import { pricesOf, quantityToNumber } from "./prefill";
import { OrderStepper } from "./Steps";
import { PricesHiddenBanner, UnconfirmedNotice, useFormatDelivery, useOrderTermsFacts } from "./Terms";

const QUOTATION_KINDS = ["marketplace.quoted.1", "marketplace.quotation-issued.1"];
const EARLY_TITLES: Record<string, string> = { enquired: "sales.enquiry", quoted: "papers.quotation" };

/** The PDF documents available at the order's stage. */
function availablePdfs(view: OrderView, quoted: boolean): PdfKind[] {
  return [
    ...(quoted ? ["quotation" as const] : []),
    ...(view.stage === "agreed" ? ["order-confirmation" as const] : []),
  ];
}

/** The suggested next action and the unlikely ones: a fully packed order needs an invoice, not another shipment. */
function suggestedActions(
  view: OrderView,
  detail: DetailProps["detail"],
  party: string | null,
): { next?: string; later: string[]; hasMain?: boolean } {
  // What is left to do stands in the page: its shipments and its deposit.
  if (view.stage === "cancelled") return { later: detail.actions.map(({ kind }) => kind), hasMain: true };
  const travelling = { ...view, shipments: view.shipments.filter((one) => !isLost(detail, one)) };
  const sent = (line: OrderView["lines"][number], at: number) =>
    quantityToNumber(line.received) +
    quantityToNumber(quantityInTransit(travelling, at) ?? { ...line.received, value: 0 });
  const packed =
    view.stage === "agreed" && view.lines.every((line, at) => sent(line, at) >= quantityToNumber(line.ordered));
  const awaitsUs = detail.owed?.some((one) => idOf(one.by) === party);
  const shouldInvoice = packed && !awaitsUs && !view.invoices.length && idOf(view.seller) === party;
  if (view.stage === "quoted" && "partner" in view.buyer) return { next: "marketplace.order-entered", later: [] };
  const awaitsGoods = view.stage === "agreed" && !view.closed && (!view.complete || lacksRejectedGoods(view));
  if (awaitsGoods && idOf(view.buyer) === party && !awaitsUs) {
    // A contract with a member comes before its goods.
    const isLateForContract = "partner" in view.seller || view.shipments.length > 0;
    const later = ["logistics.shipment-planned", "marketplace.change-offered"];
    return { next: "marketplace.received", later: isLateForContract ? [...later, "contracts.offered"] : later };
  }
  const later = [
    (packed || onlyReceives(view, party)) && "logistics.shipment-planned",
    (idOf(view.seller) === party || view.complete || view.closed || detail.row.status === "delivered") &&
      "marketplace.received",
    view.shipments.length > 0 && "contracts.offered",
  ];
  return {
    next: shouldInvoice ? "marketplace.invoiced" : undefined,
    later: ["marketplace.change-offered", ...later.filter((kind) => kind !== false)],
  };
}

/** To the ledger a purchase from a partner is agreed once we have entered it. */
function OneSidedPurchase({ view, detail }: DetailProps & { view: OrderView }) {
  const { t } = useLocale();
  if (useSession().party !== idOf(view.buyer)) return null;
  const isAnswered = view.shipments.length > 0 || detail.copies?.some((copy) => copy.as_of);
  if (!("partner" in view.seller) || view.stage !== "agreed" || view.complete || view.closed || isAnswered) return null;
  return <Hint>{t("partner-file.one-sided")}</Hint>;
}

function OrderStates({ view, detail: { row } }: DetailProps & { view: OrderView }) {
  return (
    <RowStates row={{ ...row, trade: { with_rejections: row.status === "received" && lacksRejectedGoods(view) } }} />
  );
}

function OrderFacts({ view, detail }: DetailProps & { view: OrderView }) {
  const { t, f } = useLocale();
  const terms = useFormatDelivery();
  const termsFacts = useOrderTermsFacts(detail);
  const { party } = useSession();
  const other = (who: PartyRef) => idOf(who) !== party && <PartyLink key="w" who={who} names={detail.names} />;
  return (
    <Facts
      items={[
        [t("fields.buyer"), other(view.buyer)],
        [t("fields.seller"), other(view.seller)],
        [t("fields.incoterm"), view.delivery && terms(view.delivery)],
        [t("sales.until-buyer"), view.stage === "quoted" && view.until && f.zoned(view.until)],
        ...termsFacts,
      ]}
    />
  );
}

/** Shows a proposed change beside the current terms. */
function ProposedChange({ detail, view }: DetailProps & { view: OrderView }) {
  const { t, f } = useLocale();
  const { party } = useSession();
  if (!view.change) return null;
  const isOwnOffer = view.change.by === party;
  const name = nameOf(view.change.by, detail.names, f.language);
  return (
    <div className="sr-trade-part">
      <Section title={isOwnOffer ? t("orders.change-ours") : t("orders.change-theirs", { name })} id="order-change">
        <ChangeComparison detail={detail} view={view} next={view.change.change} />
      </Section>
    </div>
  );
}

/** The seller is not asked to ship before the agreed deposit has come. The delivery date stands among the figures. */
function OrderTurn({ detail, view }: DetailProps & { view: OrderView }) {
  const awaitsDeposit = useAwaitsDeposit(view) && !view.shipments.length;
  const owed = detail.owed
    ?.filter(({ kind }) => !awaitsDeposit || kind !== "logistics.shipment-planned")
    .map((one) => (one.until === view.by ? { ...one, until: null } : one));
  return <AwaitingAction detail={{ ...detail, owed }} />;
}

/** An order that is received in full takes no further shipment, though its buyer lacks what it has rejected. */
function GoodsNotices({ detail, view }: DetailProps & { view: OrderView }) {
  const { t } = useLocale();
  const isSeller = useSession().party === idOf(view.seller);
  const isShort = view.stage === "agreed" && view.complete && !view.closed && lacksRejectedGoods(view);
  return (
    <>
      <LeftoverShipments detail={detail} view={view} />
      {isSeller && isShort && <Banner tone="late" id="rejected-rest" title={t("orders.rejected-rest")} />}
      {view.in_vain && view.shipments.every((sent) => sent.counted || !sent.arrived) && (
        <Banner tone="late" id="in-vain" title={t("orders.in-vain")}>
          {t("orders.in-vain-why")}
        </Banner>
      )}
    </>
  );
}

const wasQuoted = ({ detail }: DetailProps) =>
  detail.timeline.some((entry) => QUOTATION_KINDS.includes(entry.payload.kind) && entry.height !== null);

export function OrderPage(props: DetailProps & { view: OrderView }) {
  const { SanctionsHits } = useParts();
  const { t, f } = useLocale();
  const { party } = useSession();
  const { detail, view } = props;
  const sellerSteps = useSellerSteps(view, !!detail.owed?.some((one) => idOf(one.by) === party));
  const isLoading = useAwaitsButtons(view.subject);
  const isBilledOut = useIsBilledOut(view);
  const actions = detail.actions.filter(({ kind }) => !isBilledOut || kind !== "marketplace.invoiced");
  const sides = [view.buyer, view.seller].map(idOf);
  const other = sides.find((id) => id !== party) ?? "";
  const [buyer = "", seller = ""] = sides.map((id) => nameOf(id, detail.names, f.language));
  const role = sides[0] === party ? "buying" : sides[1] === party ? "selling" : "between";
  const placed = !["cancelled", "declined"].includes(view.stage) && placingEntry(detail, party);
  const pricesHidden = view.prices !== null && !pricesOf(detail, view) && sides.includes(party ?? "");
  return (
    <DetailPage subject={detail.row.subject}>
      <PageHead
        title={`${t(EARLY_TITLES[view.stage] ?? (role === "buying" ? "papers.purchase-order" : "types.order"))} ${view.number}`}
        subtitle={t(`orders.${role}`, { name: nameOf(other, detail.names, f.language), buyer, seller })}
        status={<OrderStates {...props} />}
      />
      <Actions
        detail={{ ...detail, actions }}
        isLoading={isLoading}
        {...sellerSteps}
        {...suggestedActions(view, detail, party)}
        pdfs={availablePdfs(view, wasQuoted(props))}
        after={
          <>
            <OrderSteps view={view} isDelivered={detail.row.status === "delivered"} />
            {placed && <CorrectEntry entry={placed} />}
          </>
        }
      />
      <OrderFigures detail={detail} view={view} />
      <NoticeArea />
      <UnconfirmedNotice detail={detail} />
      <OneSidedPurchase {...props} />
      <OrderStepper view={view} isDelivered={detail.row.status === "delivered"} />
      <OrderTurn {...props} />
      <DetailTop>
        <GoodsNotices {...props} />
        <Concerns subject={view.subject} />
        <SanctionsHits subject={view.subject} />
        <OrderRejectedNotice view={view} />
        <OrderBankNotice view={view} />
        {pricesHidden && <PricesHiddenBanner by={nameOf(other, detail.names, f.language)} />}
        <ProposedChange {...props} />
        <OrderFacts {...props} />
      </DetailTop>
      <div className="sr-above">
        <OrderLines detail={detail} view={view} />
      </div>
      <OrderShipments detail={detail} view={view} />
      {role === "buying" && view.shipments.length > 0 && <PurchaseReceipts detail={detail} />}
      {role === "selling" && <GoodsIssueSection subject={view.subject} />}
      <OrderContract detail={detail} view={view} />
      <OrderBilling view={view} />
      <InvoiceReminder view={view} />
      <OrderReturns detail={detail} view={view} />
      <ConversationSection detail={detail} />
      <TimelineSection detail={detail} />
      {role === "buying" && <PayableHistory subject={view.subject} />}
    </DetailPage>
  );
}
