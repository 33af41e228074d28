// The detail view of a product, lot or serialised item: its data, inspections, trace and history.

import type { Detail, LotView, ProductView, Row, SerialView } from "../../../api/generated";
import { Action } from "../../../components/ActionBar";
import { DetailPage, DetailTop, Facts, Hint, PageHead, Warning } from "../../../components/Blocks";
import { CorrectButton } from "../../../shared/correction/CorrectButton";
import { useLocale } from "../../../shared/format/format";
import { TariffCode } from "../../../shared/format/Tariff";
import { useParts } from "../../../shared/navigation/parts";
import { navigate } from "../../../shared/navigation/route";
import { PartyLink, SubjectLink, SubjectLinks, type SubjectNames } from "../../../shared/records/RecordBody";
import { InNetwork } from "../../../shared/session/alone";
import { useSession } from "../../../shared/session/session";
import { isLedgerRecall } from "../../../shared/signing/concernWarnings";
import { RowStates } from "../../../shared/subject/State";
import type { DetailProps } from "../../../shared/subject/SubjectLoader";
import { TimelineSection } from "../../../shared/subject/Timeline";
import { LocalTime } from "../../../shared/time/LocalTime";
import { Concerns } from "../concerns/Concerns";
import { RecallBanners, RecallUnknown } from "../concerns/Recalls";
import { ConformitySections } from "../conformity/Sections";
import { DataSheetSection } from "../data-sheet/DataSheet";
import { GoodsEvents } from "../events/Events";
import { LabelsButton } from "../labels/Dialog";
import { SeriesSection } from "../labels/Series";
import { PassportSection } from "../passport/Passport";
import { SerialAlarms, SightingsSection } from "../sightings/Sightings";
import { TraceView } from "../trace/Trace";
import { ConsumerRecall } from "./ConsumerRecall";
import { DisclosedDetail } from "./DisclosedDetail";
import { hasExpired } from "./ExpiryDate";
import { GoodsFigures } from "./Figures";
import { GoodsActions } from "./GoodsActions";
import { OtherDeliveries } from "./OtherDeliveries";
import { OurArticle } from "./OurArticle";
import { StockSection } from "./Stock";

function ProductFacts({ view, names }: { view: ProductView; names: SubjectNames }) {
  const { t, f } = useLocale();
  return (
    <Facts
      items={[
        [t("fields.number"), view.number],
        [t("fields.gtin"), view.gtin],
        [t("fields.unit"), t(`units.${view.unit}`)],
        [t("fields.net_grams"), view.net_grams === null ? null : f.mass(view.net_grams)],
        [t("fields.hs"), view.hs && <TariffCode key="h" code={view.hs} />],
        [t("fields.tariff"), view.tariff],
        [t("fields.description"), f.local(view.description)],
        [t("columns.owner"), <SubjectLink key="o" id={view.owner} names={names} />],
        [t("types.listing"), view.listing && <SubjectLink key="p" id={view.listing} names={names} />],
      ]}
    />
  );
}

/** The current place of goods that are in a shipment. */
function useCurrentPlace(row: Row): string | null {
  const { f } = useLocale();
  return row.shipment && f.localPart(f.local(row.place));
}

function LotFacts({ view, detail: { row, names } }: { view: LotView; detail: Detail }) {
  const { t, f } = useLocale();
  const currentPlace = useCurrentPlace(row);
  const booked = view.at ?? view.counted;
  const inputs = [...new Set(view.inputs.map((input) => input.subject))];
  return (
    <Facts
      items={[
        [t("stock.count-difference"), view.missing && f.quantity({ ...view.missing, value: -view.missing.value })],
        [t("stock.moves.scrapped"), view.scrapped && f.quantity(view.scrapped)],
        [t("stock.found-with"), view.found_with && <SubjectLink key="w" id={view.found_with} names={names} />],
        [t("fields.product"), <SubjectLink key="p" id={view.product} names={names} />],
        [t("goods.now"), currentPlace],
        [t("goods.went-with"), row.shipment && <SubjectLink key="s" id={row.shipment} names={names} />],
        [t("goods.from"), inputs.length > 0 && <SubjectLinks key="i" ids={inputs} names={names} />],
        [t("goods.made-at"), view.origin && view.place && f.localPart(f.place(view.place))],
        [
          t(view.at ? "goods.made-on" : "stock.counted-on"),
          booked && (
            <time key="t" title={booked.time}>
              <LocalTime time={booked} place={view.place} />
            </time>
          ),
        ],
        [t("columns.owner"), <SubjectLink key="o" id={view.owner} names={names} />],
        [t("goods.maker"), view.maker && <PartyLink who={view.maker} names={names} />],
        [t("goods.pieces"), view.items > 0 && f.number(view.items)],
        [t("fields.difference"), view.difference],
      ]}
    />
  );
}

function ItemFacts({ view, row, names }: { view: SerialView; row: Row; names: SubjectNames }) {
  const { t, f } = useLocale();
  const currentPlace = useCurrentPlace(row);
  return (
    <Facts
      items={[
        [t("fields.serial"), view.serial],
        [t("columns.code"), view.code],
        [t("fields.product"), <SubjectLink key="p" id={view.product} names={names} />],
        [t("fields.lot"), <SubjectLink key="l" id={view.lot} names={names} />],
        [t("goods.now"), currentPlace],
        [t("fields.shipment"), view.shipment && <SubjectLink key="s" id={view.shipment} names={names} />],
        [t("goods.made-at"), f.localPart(f.place(view.place))],
        [t("goods.made-on"), <LocalTime key="at" time={view.at} place={view.place} />],
        [t("columns.owner"), <SubjectLink key="o" id={view.owner} names={names} />],
      ]}
    />
  );
}

function GoodsFacts(props: { detail: Detail }) {
  const { view, row, names } = props.detail;
  if (view.type === "product") return <ProductFacts view={view} names={names} />;
  if (view.type === "lot") return <LotFacts view={view} detail={props.detail} />;
  if (view.type === "item") return <ItemFacts view={view} row={row} names={names} />;
  return null;
}

const CORRECTION = "supply-chain.corrected";

/** Corrects the making of a lot or item of ours. */
function CorrectMaking({ detail: { actions, row, timeline, view } }: { detail: Detail }) {
  const { t } = useLocale();
  const isAllowed = actions.some(({ kind, refused }) => kind === CORRECTION && refused === null);
  if (useSession().locked || !isAllowed || row.status === "cancelled") return null;
  const kind = view.type === "lot" ? "supply-chain.lot-made.1" : "supply-chain.serial-made.1";
  const making = timeline.find((entry) => entry.payload.kind === kind && !entry.voided_by)?.id;
  if (view.type !== "lot") return making && <CorrectButton record={making} size="sm" />;
  const open = () => navigate(["form", CORRECTION], { about: row.subject, amends: making ?? view.inputs[0]?.record });
  return (
    <Action isPinned onClick={open} data-testid={`action-${CORRECTION}`}>
      {t("correct.action")}
    </Action>
  );
}

export function GoodsDetail({ detail, full }: DetailProps) {
  const { UsualPackingSection } = useParts();
  const { t, f } = useLocale();
  const { view, names, row } = detail;
  if (view.type === "disclosed") return <DisclosedDetail detail={detail} full={full} />;
  if (view.type !== "product" && view.type !== "lot" && view.type !== "item") return null;
  const hasFailed = view.inspections[0]?.outcome === "failed";
  const isSaleable = !row.recalled && row.status !== "cancelled";
  const isDuplicated = view.type === "item" && view.claims > 1;
  return (
    <DetailPage subject={row.subject}>
      <PageHead
        title={f.local(row.name) || row.number}
        subtitle={`${t(`types.${view.type}`)} ${row.number}`}
        status={<RowStates row={row} />}
      />
      <GoodsActions
        detail={{
          ...detail,
          actions: detail.actions.filter(({ kind }) => kind !== CORRECTION && row.status !== "cancelled"),
        }}
        after={
          <>
            {isSaleable && <LabelsButton subject={row.subject} owner={view.owner} />}
            <CorrectMaking detail={detail} />
            {isSaleable && <ConsumerRecall detail={detail} />}
          </>
        }
      />
      {view.type !== "item" && <GoodsFigures detail={detail} />}
      <DetailTop>
        <RecallBanners own={view.recalls} inherited={detail.inherited_recalls} names={names} />
        {row.recall_unknown && <RecallUnknown />}
        <Concerns subject={row.subject} except={isLedgerRecall} />
        {view.type !== "item" && <SerialAlarms subject={row.subject} />}
        {hasFailed && view.type === "lot" && <Hint>{t("stock.inspection-failed")}</Hint>}
        {hasExpired(detail.expires) && <Hint>{t("stock.expired")}</Hint>}
        {isDuplicated && <Warning role="status">{t("goods.copied", { count: view.claims })}</Warning>}
        <InNetwork>
          {view.type === "lot" && view.single_sourced && <Hint>{t("goods.single-sourced-why")}</Hint>}
        </InNetwork>
        {view.type === "lot" && view.maker && <OtherDeliveries lot={view} />}
        <GoodsFacts detail={detail} />
        {row.type === "product" && <OurArticle key={row.subject} product={row.subject} />}
      </DetailTop>
      {view.type !== "product" && <TraceView subject={row.subject} full={full} />}
      {view.type !== "item" && <StockSection key={row.subject} subject={row.subject} />}
      <SeriesSection subject={row.subject} owner={view.owner} />
      {view.type === "product" && <UsualPackingSection view={view} />}
      <PassportSection subject={row.subject} owner={view.owner} />
      {view.type !== "item" && <SightingsSection subject={row.subject} />}
      <DataSheetSection key={`sheet ${row.subject}`} subject={row.subject} />
      <ConformitySections detail={detail} />
      {view.type !== "product" && <GoodsEvents subject={row.subject} />}
      <TimelineSection detail={detail} />
    </DetailPage>
  );
}
