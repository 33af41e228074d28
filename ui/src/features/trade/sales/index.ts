// Declares the feature for orders and invoices.

import { IconFileText } from "@tabler/icons-react";
import { createElement } from "react";
import type { OrderStep } from "../../../api/generated";
import { type Feature, lazyComponent } from "../../../shared/navigation/feature";
import { routeUrl } from "../../../shared/navigation/route";
import { billingCorrection } from "../billing/billingCorrection";
import { UsualPackingSection } from "../packing/UsualPacking";
import { PdfMenu } from "../papers/PdfMenu";
import { forms } from "./forms";
import { orderCorrection } from "./orderCorrection";
import { membersShownPrivately } from "./PriceTable";

const OrdersPage = lazyComponent(async () => (await import("./Page")).OrdersPage);
const OrdersDetail = lazyComponent(async () => (await import("./Detail")).OrdersDetail);

const OrderStepPage = lazyComponent(async () => (await import("./OrderSteps")).OrderStepPage);
const ReturnedGoodsPage = lazyComponent(async () => (await import("./ReturnedGoods")).ReturnedGoodsPage);
const GoodsIssuePage = lazyComponent(async () => (await import("./GoodsIssue")).GoodsIssuePage);
const SendBackPage = lazyComponent(async () => (await import("../returns/SendBack")).SendBackPage);
const SupplierInvoicesPage = lazyComponent(async () => (await import("../payables/List")).SupplierInvoicesPage);
const SupplierInvoicePage = lazyComponent(async () => (await import("../payables/Invoice")).SupplierInvoicePage);
const VoidReceiptPage = lazyComponent(async () => (await import("../purchases/Receipts")).VoidReceiptPage);
const SetOffPage = lazyComponent(async () => (await import("../billing/SetOffs")).SetOffPage);
const PriceListsPage = lazyComponent(async () => (await import("./entry/PriceLists")).PriceListsPage);

export const orders = {
  pages: {
    orders: ({ id }) => createElement(OrdersPage, { tab: id }),
    "orders/step": ({ query }) =>
      createElement(OrderStepPage, { step: query.get("step") as OrderStep, orders: query.get("orders") ?? "" }),
    "orders/return": ({ query }) => createElement(ReturnedGoodsPage, { order: query.get("order") ?? "" }),
    "orders/goods-issue": ({ query }) => createElement(GoodsIssuePage, { subject: query.get("subject") ?? "" }),
    "orders/send-back": ({ query }) => createElement(SendBackPage, { order: query.get("order") ?? "", isScrap: false }),
    "orders/scrap": ({ query }) => createElement(SendBackPage, { order: query.get("order") ?? "", isScrap: true }),
    "orders/supplier-invoices": () => createElement(SupplierInvoicesPage),
    "orders/supplier-invoice": ({ query }) =>
      createElement(SupplierInvoicePage, { subject: query.get("subject") ?? "", number: query.get("number") ?? "" }),
    "orders/void-receipt": ({ query }) =>
      createElement(VoidReceiptPage, { order: query.get("order") ?? "", shipment: query.get("shipment") ?? "" }),
    "orders/set-off": ({ query }) => createElement(SetOffPage, { query }),
    "orders/price-lists": () => createElement(PriceListsPage),
  },
  details: { order: OrdersDetail, invoice: OrdersDetail },
  forms,
  correction: (entry) => billingCorrection(entry) ?? orderCorrection(entry),
  nav: { name: "orders", path: ["orders"], icon: IconFileText },
  tabs: [
    { key: "invoices", labelKey: "tables.invoices", href: routeUrl(["orders", "invoices"]) },
    { key: "supplier-invoices", labelKey: "tables.supplier-invoices", href: routeUrl(["orders", "supplier-invoices"]) },
    { key: "price-lists", labelKey: "tables.price-lists", href: routeUrl(["orders", "price-lists"]) },
  ],
  parts: { PdfMenu, UsualPackingSection, membersShownPrivately },
} satisfies Feature;
