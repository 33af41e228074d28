// The shipments of a web shop. They have none of a container's actions.

import type { ShipmentView } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { DetailPage, PageHead, Section } from "../../../components/Blocks";
import { LoadingSkeleton } from "../../../shared/errors/CallStatus";
import { ExportMenu } from "../../../shared/files/ExportMenu";
import { useLocale } from "../../../shared/format/format";
import { useParts } from "../../../shared/navigation/parts";
import { subjectUrl } from "../../../shared/navigation/route";
import { isLedgerRecall } from "../../../shared/signing/concernWarnings";
import { RowStates } from "../../../shared/subject/State";
import { type DetailProps, SubjectLoader } from "../../../shared/subject/SubjectLoader";
import { TimelineSection } from "../../../shared/subject/Timeline";
import { Concerns } from "../../goods/concerns/Concerns";
import { RecallBanners, RecallUnknown } from "../../goods/concerns/Recalls";
import { PackageList } from "../../trade/packing/Packages";
import { ShippedSerials } from "../../trade/packing/ShippedSerials";

/** One that no order shows as its parcel, such as a return or a shipping that was undone. */
export function ShopShipment({ detail, view, order }: DetailProps & { view: ShipmentView; order?: string }) {
  const { t } = useLocale();
  return (
    <DetailPage subject={view.subject}>
      <PageHead
        title={`${t("types.shipment")} ${view.number}`}
        subtitle={t("shipments.of-parcel")}
        status={<RowStates row={detail.row} />}
      >
        {order && (
          <Action isMain href={subjectUrl(order)} data-testid="open-parcel">
            {t("shipments.open-parcel")}
          </Action>
        )}
        <ExportMenu subject={view.subject} type="shipment" />
      </PageHead>
      <RecallBanners own={[]} inherited={detail.inherited_recalls} names={detail.names} />
      {detail.row.recall_unknown && <RecallUnknown />}
      <Concerns subject={view.subject} except={isLedgerRecall} />
      <Section title={t("parcels.field.goods")} id="packages">
        <PackageList packages={view.packages} names={detail.names} />
      </Section>
      <ShippedSerials shipment={view.subject} />
      <TimelineSection detail={detail} />
    </DetailPage>
  );
}

/** A parcel has one page, that of its order, whichever of the two a link names. */
export function ParcelShipment(props: DetailProps & { view: ShipmentView; order: string }) {
  const { order, view, full } = props;
  const { ConsumerOrderPage } = useParts();
  const sheet = useCall({ call: "parcel", order });
  if (!sheet.isFetched) return <LoadingSkeleton lines={8} />;
  if (sheet.data?.order.shipment !== view.subject) return <ShopShipment {...props} />;
  return <SubjectLoader subject={order}>{(detail) => <ConsumerOrderPage detail={detail} full={full} />}</SubjectLoader>;
}
