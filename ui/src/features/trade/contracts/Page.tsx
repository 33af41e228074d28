// The lists of contracts and of disputes, filterable by status.

import { Button } from "@mantine/core";
import { useTranslation } from "react-i18next";
import { PageFrame, PageHead } from "../../../components/Blocks";
import { type ColumnName, SubjectList } from "../../../shared/list/List";
import { OrderTabs } from "../../../shared/navigation/PageTabs";
import { navigate } from "../../../shared/navigation/route";
import { ContractsDetail } from "./Detail";
import { DisputeDetail } from "./Dispute";

const LIST_PATH = ["orders", "contracts"];
const STATUS_FILTERS = ["all", "offered", "binding", "claimed", "disputed", "declined", "cancelled"] as const;
const COLUMNS: readonly ColumnName[] = ["number", "other", "due", "status", "place", "at", "owner"];

export function ContractsPage() {
  const { t } = useTranslation();
  return (
    <PageFrame layout="list">
      <PageHead title={t("nav.orders")} />
      <OrderTabs tab="contracts" />
      <SubjectList
        table="contracts"
        path={LIST_PATH}
        chips={STATUS_FILTERS}
        columns={COLUMNS}
        empty={t("contracts.empty")}
        emptyAction={<Button onClick={() => navigate(["orders"])}>{t("contracts.orders")}</Button>}
        Detail={ContractsDetail}
      />
    </PageFrame>
  );
}

const DISPUTES_PATH = ["orders", "disputes"];
const DISPUTE_FILTERS = ["all", "referred", "contested", "awarded", "settled", "struck"] as const;
const DISPUTE_COLUMNS: readonly ColumnName[] = ["number", "other", "due", "status", "at", "owner"];

export function DisputesPage() {
  const { t } = useTranslation();
  return (
    <PageFrame layout="list">
      <PageHead title={t("nav.orders")} />
      <OrderTabs tab="disputes" />
      <SubjectList
        table="disputes"
        path={DISPUTES_PATH}
        chips={DISPUTE_FILTERS}
        columns={DISPUTE_COLUMNS}
        empty={t("disputes.empty")}
        Detail={DisputeDetail}
      />
    </PageFrame>
  );
}
