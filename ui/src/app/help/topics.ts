// Says which page of `docs/guide` explains a screen.

import type { Route } from "../../shared/navigation/route";

export const INDEX_PAGE = "README";

interface Screens {
  /** The first part of a path, or the first two. */
  routes?: string[];
  subjects?: string[];
  /** Beginnings of record kinds. The longest that fits counts. */
  forms?: string[];
}

const SCREENS: Record<string, Screens> = {
  [INDEX_PAGE]: { routes: [""] },
  "first-steps": { routes: ["parties"], subjects: ["party", "partner"], forms: ["parties."] },
  settings: { routes: ["settings", "ledger", "record"] },
  corrections: { routes: ["correct", "ask-consent", "consent"] },
  exporter: {
    routes: ["goods"],
    subjects: ["product", "lot", "item", "disclosed"],
    forms: ["supply-chain.", "marketplace.list", "contracts.offered"],
  },
  "stock-dates": { routes: ["goods/stock"], forms: ["supply-chain.adjusted"] },
  conformity: {
    routes: ["goods/conformity", "goods/service", "market/certificates"],
    subjects: ["certificate"],
    forms: ["marketplace.certif"],
  },
  epcis: { routes: ["epc"], subjects: ["event"] },
  "lot-numbers": { forms: ["supply-chain.corrected"] },
  recall: { routes: ["recall", "goods/recalls"], forms: ["supply-chain.recall"] },
  buyer: {
    routes: ["market", "verify"],
    subjects: ["listing", "review"],
    forms: [
      "marketplace.enquired",
      "marketplace.ordered",
      "marketplace.received",
      "marketplace.return",
      "marketplace.refund",
      "marketplace.review",
    ],
  },
  "buying-together": {
    routes: ["market/tenders"],
    subjects: ["tender"],
    forms: ["buyers.", "marketplace.tender", "marketplace.opinion-stated"],
  },
  sales: { routes: ["orders"], subjects: ["order"], forms: ["marketplace.", "sales."] },
  "supplier-invoices": {
    routes: ["orders/supplier-invoices", "orders/supplier-invoice"],
    forms: ["billing.supplier-"],
  },
  invoices: {
    routes: ["orders/invoices", "orders/balances", "orders/sales"],
    subjects: ["invoice"],
    forms: ["billing.", "marketplace.invoice", "marketplace.paid", "marketplace.payment", "marketplace.credited"],
  },
  disputes: {
    routes: ["orders/contracts", "orders/disputes", "orders/set-off"],
    subjects: ["contract", "dispute"],
    forms: ["contracts."],
  },
  parcels: { routes: ["parcels"] },
  packing: { forms: ["logistics.packed"] },
  board: { routes: ["shipments"] },
  logistics: { subjects: ["shipment"], forms: ["logistics."] },
  maps: { routes: ["shipments/map"] },
  receiving: { routes: ["scan"], forms: ["receipt", "repacking", "recount"] },
  "customs-broker": { routes: ["customs"], subjects: ["filing"], forms: ["customs."] },
  "customs-officer": {
    routes: ["customs/desk", "customs/model", "customs/case"],
    forms: ["customs.decided", "customs.requested", "customs.appeal-answered"],
  },
  "customs-data": { routes: ["customs/rules"] },
  "export-declaration": { forms: ["customs.export"] },
  sanctions: { routes: ["parties/sanctions"] },
  finance: { routes: ["credit"], subjects: ["credit", "inquiry", "guarantee", "finance"], forms: ["credit."] },
  lending: { routes: ["credit/loans", "credit/book"], subjects: ["loan"], forms: ["credit.loan"] },
  import: { routes: ["import"] },
  "supplier-returns": { routes: ["orders/send-back", "orders/scrap"] },
  status: { routes: ["status"] },
  website: { routes: ["website"] },
  feeds: { routes: ["feeds"] },
  network: { routes: ["network"], forms: ["alliance."] },
  moving: { routes: ["network/move"] },
  "open-network": { forms: ["alliance.difficulty"] },
  documents: { routes: ["network/desks", "network/rejected"] },
  sharing: { routes: ["sharing"], subjects: ["grant"], forms: ["grants."] },
  privacy: { routes: ["parties/erasures"] },
  keys: { routes: ["keys"], forms: ["parties.mandate", "parties.recovery", "parties.root"] },
};

export const SCREEN_PAGES = Object.keys(SCREENS);

const pageListing = (list: keyof Screens, name: string) =>
  SCREEN_PAGES.find((page) => SCREENS[page]?.[list]?.includes(name));

export function pageOfForm(kind: string): string | undefined {
  return kind ? (pageListing("forms", kind) ?? pageOfForm(kind.slice(0, -1))) : undefined;
}

export function pageOfRoute({ parts: [first = "", second = ""], query }: Route): string | undefined {
  if (first === "form") return pageOfForm(second);
  const [type = ""] = (first === "subject" ? second : (query.get("open") ?? "")).split(":");
  return pageListing("routes", `${first}/${second}`) ?? pageListing("subjects", type) ?? pageListing("routes", first);
}
