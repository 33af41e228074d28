// The detail view of another firm's lot or item, of which only its disclosure may be read.

import { useCall } from "../../../api/hooks";
import { DetailPage, DetailTop, Hint, PageHead } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { SubjectLink } from "../../../shared/records/RecordBody";
import { isLedgerRecall } from "../../../shared/signing/concernWarnings";
import { RowStates } from "../../../shared/subject/State";
import type { DetailProps } from "../../../shared/subject/SubjectLoader";
import { Concerns } from "../concerns/Concerns";
import { RecallBanners, RecallUnknown } from "../concerns/Recalls";
import { ConformitySections } from "../conformity/Sections";
import { SightingsSection } from "../sightings/Sightings";
import { TraceView } from "../trace/Trace";
import { DisclosedFacts, Notices } from "./DisclosedGoods";
import { ExpiryDate } from "./ExpiryDate";
import { GoodsActions } from "./GoodsActions";
import { OurArticle } from "./OurArticle";
import { StockSection } from "./Stock";

function NoRecall({ subject, asOf }: { subject: string; asOf: string | null }) {
  const { t, f } = useLocale();
  const concerns = useCall({ call: "concerns", subject }).data;
  const kinds = [...(concerns?.found ?? []).map(({ kind }) => kind), ...(concerns?.unknown ?? [])];
  if (!concerns || kinds.includes("recall") || kinds.includes("material-recall")) return null;
  return <Hint data-testid="no-recall">{t("disclosed.no-recall", { time: f.time(asOf) })}</Hint>;
}

export function DisclosedDetail({ detail, full }: DetailProps) {
  const { t, f } = useLocale();
  const { view, names, row, inherited_recalls: recalls } = detail;
  if (view.type !== "disclosed") return null;
  const link = (id: string | null | undefined) => id && <SubjectLink key={id} id={id} names={names} />;
  const owner = Object.values(names).find((one) => one?.type === "party" && row.subject.includes(one.number));
  return (
    <DetailPage subject={row.subject}>
      <PageHead
        title={f.local(row.name) || row.number}
        subtitle={`${t(`types.${row.type}`)} ${row.number}`}
        status={<RowStates row={row} />}
      />
      <GoodsActions detail={detail} />
      <DetailTop>
        <RecallBanners
          own={recalls.flatMap(([source, recall]) => (source === row.subject ? [recall] : []))}
          inherited={recalls.filter(([source]) => source !== row.subject)}
          names={names}
        />
        {!view.current && <RecallUnknown />}
        <Concerns subject={row.subject} except={isLedgerRecall} />
        <NoRecall subject={row.subject} asOf={view.as_of} />
        <Notices notices={view.notices} />
        <DisclosedFacts
          goods={view}
          maker={link(owner?.subject)}
          more={[
            [t("fields.product"), link(view.facts?.product)],
            [t("fields.lot"), link(view.facts?.lot)],
            [t("fields.expires"), detail.expires && <ExpiryDate key="e" expires={detail.expires} />],
            [t("fields.shipment"), link(row.shipment)],
          ]}
        />
        {row.type === "product" && <OurArticle key={row.subject} product={row.subject} />}
      </DetailTop>
      {row.type !== "item" && <StockSection key={row.subject} subject={row.subject} />}
      <SightingsSection subject={row.subject} />
      <ConformitySections detail={detail} />
      <TraceView subject={row.subject} full={full} />
    </DetailPage>
  );
}
