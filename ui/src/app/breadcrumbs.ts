// Says where each page belongs. The breadcrumbs and the marked entry of the navigation both follow from it.

import type { View } from "../api/generated";
import { useCall } from "../api/hooks";
import { isConsumerOrder } from "../features/trade/sales/shops";
import { type Route, routeUrl, useRoute } from "../shared/navigation/route";
import { useSession } from "../shared/session/session";
import { FORMS, NAV_ENTRIES } from "./features";

export interface Crumb {
  labelKey: string;
  /** None for the heading of several tabs, whose own page would be another list. */
  href?: string;
}

export interface Whereabouts {
  /** The name of the navigation's entry. */
  entry?: string;
  /** The pages above this one, from the top. A list that the navigation or its tabs show has none. */
  crumbs: Crumb[];
}

const SUBJECT_LISTS: Record<View["type"], string> = {
  product: "goods/products",
  lot: "goods/lots",
  item: "goods/items",
  disclosed: "goods/lots",
  event: "goods",
  shipment: "shipments",
  party: "parties",
  partner: "parties",
  grant: "sharing",
  listing: "market",
  review: "market",
  certificate: "market/certificates",
  tender: "market/tenders",
  order: "orders",
  invoice: "orders/invoices",
  contract: "orders/contracts",
  dispute: "orders/disputes",
  filing: "customs",
  credit: "credit",
  inquiry: "credit/inquiries",
  guarantee: "credit/guarantees",
  finance: "credit/finance",
  loan: "credit/loans",
};

/** The page above each one that is neither an entry of the navigation nor a tab of one. */
const PARENTS: Record<string, string> = {
  "ask-consent": "home",
  consent: "home",
  correct: "home",
  "customs/case": "customs",
  "customs/declare": "customs",
  "customs/rules": "customs",
  epc: "goods",
  feeds: "settings",
  import: "home",
  "import/readings": "import",
  "import/undo": "import",
  keys: "settings",
  "keys/colleague": "keys",
  "keys/recover": "keys",
  ledger: "settings",
  network: "settings",
  "network/bring": "network",
  "network/desks": "network/operators",
  "network/move": "network",
  "network/operators": "network",
  "network/rejected": "network",
  "orders/goods-issue": "orders",
  "orders/return": "orders",
  "orders/scrap": "orders",
  "orders/send-back": "orders",
  "orders/set-off": "orders",
  "orders/step": "orders",
  "orders/supplier-invoice": "orders/supplier-invoices",
  "orders/void-receipt": "orders",
  "parcels/lots": "parcels",
  "parcels/shops": "parcels",
  "parties/connect": "parties",
  "parties/erasures": "parties",
  "parties/sanctions": "parties",
  recall: "goods/recalls",
  record: "ledger",
  scan: "home",
  sharing: "parties",
  "shipments/map": "shipments",
  status: "shipments",
  website: "settings",
};

/** The lists that are not labelled `nav.<name>` or, as a tab, `tables.<tab>`. */
const LABEL_KEYS: Record<string, string> = {
  "credit/inquiries": "credit.tabs.inquiries",
  import: "import.title",
  keys: "keyring.title",
  "network/operators": "network.operators",
  sharing: "grants.title",
};

const entryNamed = (name: string) => NAV_ENTRIES.find((entry) => entry.name === name);

/** Whether a page is reached through another, and so needs no entry in the navigation. */
export const hasParent = (page: string): boolean => page in PARENTS;

/** A page and those above it, from the top. */
function lineage(page: string): string[] {
  const [first = "", tab] = page.split("/");
  const parent = PARENTS[page] ?? (tab && first);
  return parent ? [...lineage(parent), page] : [page];
}

function crumbOf(page: string, next: string | undefined): Crumb {
  const parts = page.split("/");
  const labelKey = LABEL_KEYS[page] ?? (parts[1] ? `tables.${parts[1]}` : `nav.${page}`);
  if (next?.startsWith(`${page}/`) && !hasParent(next)) return { labelKey };
  return { labelKey, href: routeUrl(entryNamed(page)?.path ?? parts) };
}

function below(list: string): Whereabouts {
  const pages = lineage(list);
  return { entry: pages[0], crumbs: pages.map((page, n) => crumbOf(page, pages[n + 1])) };
}

const listOfSubject = (subject: string): string | undefined => SUBJECT_LISTS[subject.split(":")[0] as View["type"]];

const listOfForm = (kind: string | undefined) => FORMS.find((form) => form.kind === kind)?.home.join("/");

/** `knownList` is where the page's content belongs, if its address does not tell. */
export function whereaboutsOf({ parts: [first = "home", second = ""], query }: Route, knownList?: string): Whereabouts {
  const lists: Record<string, string | undefined> = {
    subject: listOfSubject(second),
    form: listOfForm(second),
    scan: listOfSubject(query.get("shipment") ?? ""),
  };
  const list = knownList ?? lists[first] ?? PARENTS[`${first}/${second}`] ?? PARENTS[first];
  return list ? below(list) : { entry: entryNamed(first)?.name, crumbs: [] };
}

/** The list of a consumer's order, of a draft's form, or of the subject whose record is corrected. */
function useKnownList({ parts: [first, id = ""] }: Route): string | undefined {
  const { party } = useSession();
  // The page loads these two itself.
  const detail = useCall({ call: "open", subject: first === "subject" ? id : "" }, { enabled: false }).data;
  const drafts = useCall({ call: "drafts" }, { enabled: false }).data;
  const isCorrection = first === "correct" || first === "ask-consent";
  const record = useCall({ call: "record", id: isCorrection ? id : "" }, { enabled: isCorrection }).data;
  if (first === "subject") return detail && isConsumerOrder(detail, party) ? "parcels" : undefined;
  if (first === "draft") return listOfForm(drafts?.find((draft) => draft.id === id)?.kind);
  return isCorrection ? listOfSubject(record?.subjects[0]?.subject ?? "") : undefined;
}

export function useWhereabouts(): Whereabouts {
  const route = useRoute();
  return whereaboutsOf(route, useKnownList(route));
}
