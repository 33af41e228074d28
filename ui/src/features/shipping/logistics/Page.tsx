// The board: the shipments by where they stand, with a detail panel.

import { useTranslation } from "react-i18next";
import { useCall } from "../../../api/hooks";
import { Link, PageFrame, PageHead } from "../../../components/Blocks";
import { CreateButton, CreateFirstButton } from "../../../shared/actions/CreateButton";
import { ImportButton } from "../../../shared/files/ImportButton";
import { FREIGHT_CHIPS, FREIGHT_COLUMNS, POSITION_CHIPS } from "../../../shared/list/freightNames";
import { type ColumnName, SubjectList } from "../../../shared/list/List";
import { mainPages } from "../../../shared/navigation/roles";
import { routeUrl } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { BulkActions } from "../bulk/BulkActions";
import { Trains } from "../bulk/Trains";
import { MapLink } from "../map/Link";
import { StatusReportButton } from "../waybills/StatusReport";
import { TransportPapers } from "../waybills/TransportPapers";
import { ShipmentDetail } from "./Detail";

/** Warnings come before positions, so that they are the last to fold. */
const CHIPS = ["open", ...FREIGHT_CHIPS, "late", "held", "working-exception", "discrepancy", ...POSITION_CHIPS, "all"];
const RARE_CHIPS = ["delivered", "cancelled"];
const SHARED_COLUMNS: readonly ColumnName[] = [
  "conveyance",
  "code",
  "bill_of_lading",
  "reference",
  "date",
  ...FREIGHT_COLUMNS,
  "days_late",
  "order",
  "place",
  "due",
  "quantity",
  "at",
  "carrier",
  "owner",
];
const TRADER_COLUMNS: readonly ColumnName[] = ["number", "name", "status", "expected", "other", ...SHARED_COLUMNS];
/** A firm that moves the goods of others is neither of the two sides. */
const FORWARDER_COLUMNS: readonly ColumnName[] = [
  "number",
  "name",
  "status",
  "expected",
  "consignor",
  "consignee",
  ...SHARED_COLUMNS,
];
const PLAN_KIND = "logistics.shipment-planned";

/** Parcels are not on the board, so a web shop would think that it had sent nothing. */
function EmptyText() {
  const { t } = useTranslation();
  const parcels = useCall({ call: "parcels-list", filter: {}, offset: 0, limit: 1 }).data;
  if (!parcels?.total) return t("shipments.empty");
  return (
    <>
      {t("shipments.only-parcels")} <Link href={routeUrl(["parcels"])}>{t("shipments.open-parcels")}</Link>
    </>
  );
}

export function ShipmentsPage() {
  const { t } = useTranslation();
  const isForwarder = mainPages(useSession())[0] === "shipments";
  return (
    <PageFrame layout="list">
      <PageHead title={t("shipments.title")}>
        <MapLink />
        <StatusReportButton />
        <WhenUnlocked>
          <ImportButton />
          <CreateButton kind={PLAN_KIND} />
        </WhenUnlocked>
      </PageHead>
      <SubjectList
        table="shipments"
        path={["shipments"]}
        chips={CHIPS}
        rareChips={RARE_CHIPS}
        searchesAll
        columns={isForwarder ? FORWARDER_COLUMNS : TRADER_COLUMNS}
        empty={<EmptyText />}
        emptyAction={<CreateFirstButton kind={PLAN_KIND} />}
        footer={(query) => <Trains query={query} />}
        selectionBar={({ subjects, clear }) => (
          <>
            <BulkActions shipments={subjects} onSigned={clear} />
            <TransportPapers shipments={subjects} />
          </>
        )}
        Detail={ShipmentDetail}
      />
    </PageFrame>
  );
}
