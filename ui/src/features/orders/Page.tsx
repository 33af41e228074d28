// The orders page, with tabs that list orders and invoices by status.

import { Button, Menu } from "@mantine/core";
import { IconChevronDown } from "@tabler/icons-react";
import { useTranslation } from "react-i18next";
import { PageFrame, PageHead } from "../../components/Blocks";
import { openForm } from "../../shared/form/open";
import { type ColumnName, SubjectList } from "../../shared/List";
import { OrderTabs } from "../../shared/PageTabs";
import { WhenUnlocked } from "../../shared/Unlock";
import { OrdersDetail } from "./Detail";

const CHIPS = {
  orders: ["all", "enquired", "quoted", "ordered", "agreed", "received", "late"],
  invoices: ["all", "open", "owed", "disputed", "reported", "settled", "late"],
} as const;
const COLUMNS: Record<keyof typeof CHIPS, readonly ColumnName[]> = {
  orders: ["number", "name", "status", "other", "quantity", "place", "due", "at"],
  invoices: ["number", "other", "status", "due", "at", "owner"],
};
const PRIMARY_KIND = "marketplace.enquired";
const SECONDARY_KINDS = ["marketplace.ordered", "marketplace.order-entered"];

export function OrdersPage(props: { tab: string }) {
  const { t } = useTranslation();
  const tab = props.tab === "invoices" ? "invoices" : "orders";
  const path = tab === "orders" ? ["orders"] : ["orders", tab];
  return (
    <PageFrame layout="list">
      <PageHead title={t("nav.orders")}>
        <WhenUnlocked>
          <Button size="sm" onClick={() => openForm(PRIMARY_KIND)} data-testid="new">
            {t(`actions.${PRIMARY_KIND}`)}
          </Button>
          <Menu position="bottom-end" shadow="md">
            <Menu.Target>
              <Button size="sm" variant="default" rightSection={<IconChevronDown size={14} />} data-testid="new-more">
                {t("common.more")}
              </Button>
            </Menu.Target>
            <Menu.Dropdown>
              {SECONDARY_KINDS.map((kind) => (
                <Menu.Item key={kind} onClick={() => openForm(kind)} data-testid={`new-${kind}`}>
                  {t(`actions.${kind}`)}
                </Menu.Item>
              ))}
            </Menu.Dropdown>
          </Menu>
        </WhenUnlocked>
      </PageHead>
      <OrderTabs tab={tab} />
      <SubjectList
        key={tab}
        table={tab}
        path={path}
        chips={CHIPS[tab]}
        columns={COLUMNS[tab]}
        empty={t(`orders.empty-${tab}`)}
        emptyAction={
          tab === "orders" && (
            <WhenUnlocked>
              <Button onClick={() => openForm(PRIMARY_KIND)}>{t(`actions.${PRIMARY_KIND}`)}</Button>
            </WhenUnlocked>
          )
        }
        Detail={OrdersDetail}
      />
    </PageFrame>
  );
}
