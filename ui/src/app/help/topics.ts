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
  setup: { routes: ["parties", "keys"], subjects: ["party", "partner"], forms: ["parties."] },
  import: { routes: ["import"] },
  origin: { routes: ["goods"], subjects: ["product", "lot", "item"], forms: ["supply-chain."] },
  selling: {
    routes: ["orders"],
    subjects: ["order", "invoice"],
    forms: ["marketplace.", "sales.", "billing.", "logistics.packed"],
  },
  buying: {
    routes: ["orders/supplier-invoices", "orders/supplier-invoice"],
    forms: ["marketplace.ordered", "marketplace.received", "billing.supplier-"],
  },
  tracking: { routes: ["shipments", "status"], subjects: ["shipment"], forms: ["logistics."] },
  verifying: { routes: ["verify"] },
  parcels: { routes: ["parcels"] },
  customs: { routes: ["customs"], subjects: ["filing"], forms: ["customs."] },
  credit: {
    routes: ["credit"],
    subjects: ["credit", "inquiry", "finance"],
    forms: ["credit.", "marketplace.invoice-answered"],
  },
  mistakes: {
    routes: ["correct", "recall", "goods/recalls"],
    forms: ["supply-chain.adjusted", "supply-chain.corrected", "supply-chain.recall"],
  },
  colleagues: { routes: ["keys/colleague"] },
  partners: { routes: ["parties/connect", "settings/connections"] },
  alliance: { routes: ["network", "market"], subjects: ["listing"], forms: ["marketplace.list"] },
  "reference/goods": {
    routes: ["goods/stock", "goods/conformity", "goods/service", "market/certificates", "epc"],
    subjects: ["certificate", "event", "disclosed"],
    forms: ["marketplace.certif"],
  },
  "reference/passports": { routes: ["website"] },
  "reference/sales": {
    routes: ["orders/balances", "orders/sales", "orders/price-lists"],
    forms: ["marketplace.credited"],
  },
  "reference/purchases": {
    routes: ["orders/send-back", "orders/scrap", "scan"],
    forms: ["receipt", "repacking", "recount"],
  },
  "reference/freight": { routes: ["shipments/map", "feeds"] },
  "reference/customs": {
    routes: ["customs/desk", "customs/model", "customs/case", "customs/rules", "parties/sanctions"],
    forms: ["customs.decided", "customs.requested", "customs.appeal"],
  },
  "reference/credit": {
    routes: ["credit/loans", "credit/book", "credit/guarantees", "credit/promise"],
    subjects: ["loan", "guarantee"],
    forms: ["credit.loan", "credit.guarantee"],
  },
  "reference/market": {
    routes: ["market/tenders", "orders/contracts", "orders/disputes", "orders/set-off"],
    subjects: ["review", "tender", "contract", "dispute"],
    forms: [
      "buyers.",
      "contracts.",
      "marketplace.enquired",
      "marketplace.opinion-stated",
      "marketplace.refund",
      "marketplace.return",
      "marketplace.review",
      "marketplace.tender",
    ],
  },
  "reference/company": {
    routes: ["settings", "ledger", "record", "ask-consent", "consent", "parties/erasures"],
    forms: ["parties.mandate", "parties.recovery", "parties.root"],
  },
  "reference/network": {
    routes: ["network/operators", "network/move", "network/bring", "network/desks", "network/rejected", "sharing"],
    subjects: ["grant"],
    forms: ["alliance.", "grants."],
  },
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
