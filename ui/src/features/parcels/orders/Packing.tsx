// What a parcel's shipment adds to its page: the lots that were packed, and its records.

import { useState } from "react";
import type { Detail } from "../../../api/generated";
import { useSubject } from "../../../api/hooks";
import { ActionBar } from "../../../components/ActionBar";
import { Section, UnfoldButton } from "../../../components/Blocks";
import { CorrectButton } from "../../../shared/correction/CorrectButton";
import { QueryStatus } from "../../../shared/errors/CallStatus";
import { ExportMenu } from "../../../shared/files/ExportMenu";
import { useLocale } from "../../../shared/format/format";
import { TimelineSection } from "../../../shared/subject/Timeline";
import { RecallUnknown } from "../../goods/concerns/Recalls";
import { ConformityWarning } from "../../goods/conformity/Conformity";
import { PackageList } from "../../trade/packing/Packages";
import { ShippedSerials } from "../../trade/packing/ShippedSerials";

export function PackedLots({ shipment }: { shipment: string }) {
  const { t } = useLocale();
  const query = useSubject(shipment);
  if (!query.isSuccess) return <QueryStatus query={query} />;
  const { view, names, row } = query.data;
  if (view.type !== "shipment" || view.packages.length === 0) return null;
  const packing = view.movements.filter(({ event }) => event === "packed").at(-1);
  const correct = packing && <CorrectButton record={packing.record} />;
  return (
    <>
      <Section title={t("parcels.order.lots")} id="packages" actions={correct}>
        {row.recall_unknown && <RecallUnknown />}
        {view.stage !== "delivered" && <ConformityWarning query={{ subjects: [shipment] }} />}
        <PackageList packages={view.packages} names={names} />
      </Section>
      <ShippedSerials shipment={shipment} />
    </>
  );
}

function Records({ detail }: { detail: Detail }) {
  return (
    <>
      <TimelineSection detail={detail} />
      <ActionBar>
        <ExportMenu subject={detail.row.subject} type="shipment" />
      </ActionBar>
    </>
  );
}

export function ShipmentRecords({ shipment }: { shipment: string }) {
  const { t } = useLocale();
  const [isOpen, setOpen] = useState(false);
  const { data } = useSubject(shipment);
  return (
    <div className="sr-section">
      <UnfoldButton aria-expanded={isOpen} onClick={() => setOpen(!isOpen)} data-testid="parcel-records">
        {t("parcels.order.records")}
      </UnfoldButton>
      {isOpen && data && <Records detail={data} />}
    </div>
  );
}
