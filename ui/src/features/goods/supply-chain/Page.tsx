// The goods page, with tabs for products, lots, serialised items, stock, recalls, conformity and service.

import type { ReactNode } from "react";
import { useTranslation } from "react-i18next";
import type { Table } from "../../../api/generated";
import { PageFrame, PageHead } from "../../../components/Blocks";
import { CreateButton, CreateFirstButton, CreateMenu } from "../../../shared/actions/CreateButton";
import { ImportButton } from "../../../shared/files/ImportButton";
import { type ColumnName, type RowFilter, SubjectList } from "../../../shared/list/List";
import { PageTabs } from "../../../shared/navigation/PageTabs";
import { navigate } from "../../../shared/navigation/route";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { ConformityOverview } from "../conformity/Overview";
import { NewTicketAction, TicketList } from "../conformity/Tickets";
import { GoodsDetail } from "./Detail";
import { useOwnGoods } from "./OwnGoods";
import { StockListPage } from "./StockList";

const TABS = ["products", "lots", "items"] as const;
const RARE_FILTERS = ["single-sourced", "archived"];
const COLUMNS: Record<(typeof TABS)[number], readonly ColumnName[]> = {
  products: ["number", "name", "stock", "in_transit", "hs", "code", "status", "at", "owner"],
  lots: ["number", "name", "quantity", "status", "date", "expires", "place", "at", "owner"],
  items: ["number", "name", "status", "place", "at", "code", "owner"],
};
const CREATE_KINDS: Record<(typeof TABS)[number], string> = {
  products: "supply-chain.product-defined",
  lots: "supply-chain.lot-made",
  items: "supply-chain.serial-made",
};

export function GoodsTabs({ tab }: { tab: string }) {
  return (
    <PageTabs
      tabs={[...TABS, "stock", "recalls", "conformity", "service"]}
      tab={tab}
      labelPrefix="tables"
      open={(next) => navigate(["goods", next])}
    />
  );
}

const SECTIONS = { stock: StockListPage, conformity: ConformityOverview, service: TicketList };

function SectionsPage({ tab }: { tab: keyof typeof SECTIONS }) {
  const Content = SECTIONS[tab];
  const { t } = useTranslation();
  return (
    <PageFrame layout="list">
      <PageHead title={t("goods.title")}>{tab === "service" && <NewTicketAction isMain />}</PageHead>
      <GoodsTabs tab={tab} />
      <Content />
    </PageFrame>
  );
}

export function GoodsPage(props: { tab: string }) {
  const { t } = useTranslation();
  const tab = TABS.find((name) => name === props.tab) ?? "lots";
  const { only, tools }: { only?: RowFilter; tools?: ReactNode } = useOwnGoods(tab);
  if (props.tab === "stock" || props.tab === "conformity" || props.tab === "service")
    return <SectionsPage tab={props.tab} />;
  return (
    <PageFrame layout="list">
      <PageHead title={t("goods.title")}>
        <WhenUnlocked>
          <ImportButton />
          <CreateButton kind={CREATE_KINDS[tab]} />
          <CreateMenu kinds={["supply-chain.processed", "supply-chain.inspected", "supply-chain.recalled"]} />
        </WhenUnlocked>
      </PageHead>
      <GoodsTabs tab={tab} />
      <SubjectList
        key={tab}
        {...{ only, tools }}
        // Here the tool widens the list.
        areToolsInUse={only?.by === undefined}
        table={tab satisfies Table}
        path={["goods", tab]}
        chips={[tab === "products" ? "active" : "all"]}
        rareChips={RARE_FILTERS}
        columns={COLUMNS[tab]}
        empty={t(`goods.empty-${tab}`)}
        emptyAction={<CreateFirstButton kind={CREATE_KINDS[tab]} />}
        Detail={GoodsDetail}
      />
    </PageFrame>
  );
}
