// The orders page, with tabs that list orders and invoices by status.

import { useTranslation } from "react-i18next";
import { useCall } from "../../../api/hooks";
import { Hint, Link, PageFrame, PageHead, SecondaryButton } from "../../../components/Blocks";
import { CreateButton, CreateFirstButton, CreateMenu, OpenFormButton } from "../../../shared/actions/CreateButton";
import { ImportButton } from "../../../shared/files/ImportButton";
import { type ColumnName, SubjectList } from "../../../shared/list/List";
import { OrderTabs } from "../../../shared/navigation/PageTabs";
import { isSeller } from "../../../shared/navigation/roles";
import { useSession } from "../../../shared/session/session";
import { useHasShops } from "../../../shared/session/shops";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { OrdersDetail } from "./Detail";
import { openStep } from "./OrderSteps";

const INVOICE_FILTERS = ["unpaid", "late", "disputed", "reported", "all"];
/** The two sides, and the work that is left. */
const ORDER_FILTERS = [
  "sales",
  "due-to-ship",
  "purchases",
  "late",
  "unshipped",
  "uninvoiced",
  "unreceived",
  "enquired",
  "all",
];
const STAGE_FILTERS = {
  orders: ["quoted", "ordered", "delivered", "closed", "cancelled"],
  invoices: ["open", "owed", "settled"],
};
const EARLIEST_DUE_FIRST = { "due-to-ship": "due", unshipped: "due", unreceived: "due", late: "due" };
const COLUMNS: Record<"orders" | "invoices", readonly ColumnName[]> = {
  orders: [
    "number",
    "other",
    "outstanding",
    "due",
    "uninvoiced",
    "status",
    "amount",
    "reference",
    "date",
    "days_late",
    "name",
    "quantity",
    "place",
    "at",
  ],
  invoices: [
    "number",
    "other",
    "balance",
    "due",
    "days_late",
    "status",
    "date",
    "amount",
    "order",
    "container",
    "bill_of_lading",
    "at",
    "owner",
  ],
};
const QUOTATION_KIND = "marketplace.quotation-issued";
const PURCHASE_KIND = "marketplace.ordered";
const CREATE_KINDS = ["marketplace.order-entered", "marketplace.enquired", PURCHASE_KIND];

const UNPAID = {
  table: "invoices",
  text: "",
  chip: "unpaid",
  sort: "at",
  descending: true,
  offset: 0,
  limit: 1,
} as const;

/** Most invoices are issued from their orders, so while any is unpaid its payment is the likely step here. */
function InvoiceButtons() {
  const by = useSession().party ?? undefined;
  const unpaid = useCall({ call: "list", ...UNPAID, by });
  // The main button comes first, so the two would change places under the pointer.
  if (unpaid.isPending) return null;
  const awaitsMoney = !!unpaid.data?.total;

  return (
    <>
      <OpenFormButton kind="marketplace.invoiced" isMain={!awaitsMoney} data-testid="new-invoice" />
      <OpenFormButton kind="billing.receipt" isMain={awaitsMoney} />
    </>
  );
}

export function OrdersPage(props: { tab: string }) {
  const { t } = useTranslation();
  const tab = props.tab === "invoices" ? "invoices" : "orders";
  const path = tab === "orders" ? ["orders"] : ["orders", tab];
  const sells = isSeller(useSession());
  const hasShopOrders = useHasShops() && tab === "orders";
  const bothSides = hasShopOrders ? "business" : "all";
  const firstChip = sells ? "sales" : bothSides;
  const primary = sells ? "marketplace.order-entered" : PURCHASE_KIND;
  return (
    <PageFrame layout="list">
      <PageHead title={t("nav.orders")}>
        <WhenUnlocked>
          <ImportButton as={tab} />
          {tab === "invoices" ? (
            <InvoiceButtons />
          ) : (
            <>
              <CreateButton kind={primary} />
              <OpenFormButton kind={QUOTATION_KIND} data-testid="new-quotation" />
              <CreateMenu kinds={CREATE_KINDS.filter((kind) => kind !== primary)} />
            </>
          )}
        </WhenUnlocked>
      </PageHead>
      <OrderTabs tab={tab} />
      <SubjectList
        key={tab}
        table={tab}
        path={path}
        chips={tab === "orders" ? [firstChip, ...ORDER_FILTERS] : INVOICE_FILTERS}
        rareChips={STAGE_FILTERS[tab]}
        chipSorts={EARLIEST_DUE_FIRST}
        searchesAll={tab === "orders"}
        footer={() =>
          hasShopOrders && (
            <Hint>
              <Link href="#/parcels">{t("parcels.list.from-orders")}</Link>
            </Hint>
          )
        }
        columns={COLUMNS[tab]}
        empty={t(`orders.empty-${tab}`)}
        emptyAction={<CreateFirstButton kind={tab === "orders" ? primary : "marketplace.invoiced"} />}
        selectionBar={({ subjects }) =>
          tab === "orders" && (
            <WhenUnlocked>
              <SecondaryButton onClick={() => openStep("close", subjects)} data-testid="close-orders">
                {t("sales.close-selected")}
              </SecondaryButton>
            </WhenUnlocked>
          )
        }
        Detail={OrdersDetail}
      />
    </PageFrame>
  );
}
