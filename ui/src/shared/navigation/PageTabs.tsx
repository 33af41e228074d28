// Tab navigation between the parts of a page, and the tabs of the orders page.

import { Tabs } from "@mantine/core";
import { useEffect } from "react";
import { useTranslation } from "react-i18next";
import { useSession } from "../session/session";
import { navigate } from "./route";

/** The tab selected last. The tabs remount when another feature renders that tab, so focus has to be restored. */
let lastSelectedTab: string | null = null;

/** `labelPrefix` is the i18n key prefix of the tab labels. */
export function PageTabs({
  tab,
  open,
  tabs,
  labelPrefix,
}: {
  tabs: readonly string[];
  tab: string;
  labelPrefix: string;
  open(tab: string): void;
}) {
  const { t } = useTranslation();
  useEffect(() => {
    if (lastSelectedTab === tab)
      document.querySelector<HTMLElement>('#page [role="tab"][aria-selected="true"]')?.focus();
    lastSelectedTab = null;
  }, [tab]);
  const choose = (next: string | null) => {
    if (next === null) return;
    lastSelectedTab = next;
    open(next);
  };
  return (
    <Tabs value={tab} onChange={choose} mb={12} className="sr-page-tabs">
      <Tabs.List>
        {tabs.map((name) => (
          <Tabs.Tab key={name} value={name} data-testid={`tab-${name}`}>
            {t(`${labelPrefix}.${name}`)}
          </Tabs.Tab>
        ))}
      </Tabs.List>
    </Tabs>
  );
}

const ORDER_TABS = [
  "orders",
  "contracts",
  "disputes",
  "invoices",
  "supplier-invoices",
  "balances",
  "sales",
  "price-lists",
] as const;

/** The tabs for orders, contracts, invoices and price lists, shared by two features. */
export function OrderTabs(props: { tab: (typeof ORDER_TABS)[number] }) {
  const open = (tab: string) => navigate(tab === "orders" ? ["orders"] : ["orders", tab]);
  // A dispute needs another firm with a key.
  const { shared } = useSession();
  const tabs = ORDER_TABS.filter((tab) => tab !== "disputes" || shared || props.tab === tab);
  return <PageTabs tabs={tabs} tab={props.tab} labelPrefix="tables" open={open} />;
}
