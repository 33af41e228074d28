// The customs page: the firm's declarations and, for an authority, the queue of cases awaiting a decision.

import { Suspense } from "react";
import { useTranslation } from "react-i18next";
import { useCall } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { Hint, PageFrame, PageHead } from "../../../components/Blocks";
import { type ColumnName, SubjectList } from "../../../shared/list/List";
import { HelpTopic } from "../../../shared/navigation/help";
import { PageTabs } from "../../../shared/navigation/PageTabs";
import { useParts } from "../../../shared/navigation/parts";
import { navigate, useRoute } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { useHasShops } from "../../../shared/session/shops";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { ReceiptsButton, ReceiptsResult, useReceiptImport } from "../filings/CustomsReceipts";
import { RULES_PATH, RulesPage } from "../filings/Rules";
import { useIsAuthority } from "../worklist/authority";
import { RiskModel } from "../worklist/RiskModel";
import { TableCase } from "../worklist/TableCase";
import { Worklist } from "../worklist/Worklist";
import { StartDeclaration } from "./Declare";
import { CustomsDetail } from "./Detail";

const TABS = ["filings", "parcels", "desk", "model"] as const;
const STATUS_FILTERS = ["all", "waiting", "requested", "inspected", "held", "refused"] as const;
const COLUMNS: readonly ColumnName[] = [
  "number",
  "name",
  "client",
  "amount",
  "mrn",
  "status",
  "code",
  "due",
  "quantity",
  "place",
  "at",
];
const LIST_PATH = ["customs", "filings"];

function NewFilingButton({ isMain }: { isMain?: boolean }) {
  const { t } = useTranslation();
  return (
    <WhenUnlocked>
      <Action isMain={isMain} onClick={() => navigate(["customs", "declare"])} data-testid={isMain ? "new" : undefined}>
        {t("actions.customs.filed")}
      </Action>
    </WhenUnlocked>
  );
}

function FilingList() {
  const { t } = useTranslation();
  const { party } = useSession();
  const hasShops = useHasShops();
  return (
    <SubjectList
      table="filings"
      path={LIST_PATH}
      only={{ by: party ?? undefined }}
      narrowed={false}
      chips={STATUS_FILTERS}
      rareChips={["declared", "released"]}
      columns={COLUMNS}
      empty={t(hasShops ? "customs.empty-freight" : "customs.empty")}
      emptyAction={<NewFilingButton />}
      Detail={CustomsDetail}
    />
  );
}

function useHasNoFilings(enabled: boolean): boolean {
  const by = useSession().party ?? undefined;
  const page = { text: "", chip: "all", sort: "at", descending: true, offset: 0, limit: 1 };
  return useCall({ call: "list", table: "filings", by, ...page }, { enabled }).data?.total === 0;
}

export function CustomsPage(props: { tab: string }) {
  const { t } = useTranslation();
  const { query } = useRoute();
  const { party_view: partyView } = useSession();
  const authority = useIsAuthority();
  const reader = useReceiptImport();
  const { ParcelCustomsList } = useParts();
  const hasShops = useHasShops();
  const hasOnlyParcels = useHasNoFilings(hasShops);
  if (props.tab === "rules") return <RulesPage />;
  if (props.tab === "declare") return <StartDeclaration shipment={query.get("shipment")} side={query.get("side")} />;
  if (props.tab === "case") return <TableCase id={query.get("id") ?? ""} />;
  // An authority starts on its queue.
  const defaultTab = authority ? "desk" : hasOnlyParcels ? "parcels" : "filings";
  const tab = TABS.find((name) => name === props.tab) ?? defaultTab;
  const isOfficer = authority || tab === "desk" || tab === "model";
  const isOffered = { filings: true, parcels: hasShops, desk: isOfficer, model: isOfficer };
  const tabs = TABS.filter((name) => isOffered[name] || name === tab);
  const isOwn = tab === "filings" || tab === "parcels";
  return (
    <PageFrame layout="list">
      {tab === "desk" && <HelpTopic page="reference/customs" />}
      {tab === "parcels" && <HelpTopic page="parcels" />}
      <PageHead title={t("customs.title")}>
        <Action onClick={() => navigate(["parties", "sanctions"])} place="more" data-testid="open-sanctions">
          {t("sanctions.title")}
        </Action>
        <Action onClick={() => navigate(RULES_PATH)} place="more" data-testid="customs-rules">
          {t("filings.rules.title")}
        </Action>
        {isOwn && partyView?.profile.country === "CN" && <ReceiptsButton reader={reader} />}
        {tab === "filings" && <NewFilingButton isMain />}
      </PageHead>
      <ReceiptsResult reader={reader} />
      {tabs.length > 1 && (
        <PageTabs tabs={tabs} tab={tab} labelPrefix="customs.tabs" open={(next) => navigate(["customs", next])} />
      )}
      {tab === "filings" && <FilingList />}
      <Suspense>{tab === "parcels" && <ParcelCustomsList />}</Suspense>
      {tab === "desk" && <RecognitionHint />}
      {tab === "desk" && <Worklist />}
      {tab === "model" && <RiskModel />}
    </PageFrame>
  );
}

/** The role shows the desk, but only the operators' vote lets declarations reach it. */
function RecognitionHint() {
  const { t } = useTranslation();
  const { party, shared } = useSession();
  const members = useCall({ call: "network" }).data?.members;
  const isRecognised = members?.some((one) => one.party === party && one.standing === "authority");
  return shared && isRecognised === false ? <Hint>{t("customs.not-recognised")}</Hint> : null;
}
