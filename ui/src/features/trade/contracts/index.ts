// Declares the feature for contracts, shown as a tab of the orders page.

import { createElement } from "react";
import { type Feature, lazyComponent } from "../../../shared/navigation/feature";
import { routeUrl } from "../../../shared/navigation/route";
import { forms } from "./forms";

const ContractsPage = lazyComponent(async () => (await import("./Page")).ContractsPage);
const ContractsDetail = lazyComponent(async () => (await import("./Detail")).ContractsDetail);
const DisputesPage = lazyComponent(async () => (await import("./Page")).DisputesPage);
const DisputeDetail = lazyComponent(async () => (await import("./Dispute")).DisputeDetail);

export const contracts = {
  pages: {
    "orders/contracts": () => createElement(ContractsPage),
    "orders/disputes": () => createElement(DisputesPage),
  },
  details: { contract: ContractsDetail, dispute: DisputeDetail },
  forms,
  tabs: [{ key: "contracts", labelKey: "tables.contracts", href: routeUrl(["orders", "contracts"]) }],
} satisfies Feature;
