// React Query hooks for calls to the core, and cache invalidation on core events.

import { QueryClient, useMutation, useQueries, useQuery, useQueryClient } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { backlogOf } from "./errors";
import type { Call, UserError } from "./generated";
import { type CoreEvent, call, listen, poll, type ReplyOf } from "./host";

/** Calls whose replies change when a record is committed. */
const LEDGER_CALLS = [
  "home",
  "search",
  "edit-conflicts",
  "list",
  "list-figures",
  "train-page",
  "open",
  "trace",
  "recall-preview",
  "recall-templates",
  "recall-cases",
  "recall-case",
  "parcel-return-preview",
  "parcels-recall",
  "epc",
  "paper-options",
  "letterhead",
  "passport",
  "parcel-page",
  "parcel-events",
  "parcel-goods",
  "parcel-page-preview",
  "parcels-site",
  "website-status",
  "website-pages",
  "website-recall",
  "website-lost-recalls",
  "packing-draft",
  "packing-list",
  "shipment-map",
  "temperature",
  "shipment-outlook",
  "receipts",
  "usual-packing",
  "serials",
  "shipment-serials",
  "concerns",
  "conformity",
  "conformity-rules",
  "supplier-claims",
  "tickets",
  "free-time",
  "shipment-progress",
  "sightings",
  "sanctions-screen",
  "parties",
  "party-choices",
  "similar-partners",
  "import-history",
  "import-answers",
  "order-products",
  "order-draft",
  "number-series",
  "stock-on-hand",
  "stock-movements",
  "stock-list",
  "customer-terms",
  "shops",
  "parcel",
  "parcels-list",
  "unknown-lots",
  "unknown-lots-total",
  "price-lists",
  "record",
  "consequences",
  "correction",
  "blocks",
  "records",
  "session",
  "pinned",
  "network",
  "applications",
  "vouchers",
  "keys",
  "desks",
  "sign-again",
  "returned-documents",
  "credit",
  "opinions",
  "tender-orders",
  "pledge-totals",
  "credit-proof",
  "grants",
  "readers",
  "void-consents",
  "void-request",
  "loan",
  "guarantee",
  "finance-balance",
  "finance-checks",
  "lending-assessment",
  "lending-book",
  "billing",
  "billing-draft",
  "payables",
  "payable-book",
  "payable-history",
  "invoice-match",
  "returnable-lots",
  "cargo-loss",
  "unshipped-goods",
  "goods-issue-lots",
  "customer-account",
  "account-balances",
  "receipt-draft",
  "sales-report",
  "bank-accounts",
  "customs-check",
  "worklist",
  "officer-case",
  "filing-mrn",
  "filing-draft",
  "filing-data",
  "parcel-declared",
  "parcels-customs-status",
  "declaration-draft",
  "filing-concerns",
  "customs-receipts",
  "goods-receipts",
  "supplier-returnable",
  "order-sheet",
  "partner-connections",
  "partner-deliveries",
  "shipped",
  "badges",
  "credit-entries",
];

/**
 * Creates a query client that ignores the browser's online state, since the core runs locally. While the core is
 * updating, a query stays unanswered and is asked again.
 */
export function createQueryClient(): QueryClient {
  return new QueryClient({
    defaultOptions: {
      queries: {
        networkMode: "always",
        retry: (_, error) => backlogOf(error) !== undefined,
        retryDelay: 1_000,
        staleTime: 30_000,
        refetchOnWindowFocus: false,
      },
      mutations: { networkMode: "always", retry: false },
    },
  });
}

/** Runs a read-only call. The request is the query key, so equal requests are deduplicated. */
export function useCall<C extends Call>(
  request: C,
  options?: {
    enabled?: boolean;
    /** Keeps showing the previous reply while the next one loads. */
    keepPrevious?: boolean;
    /** Asks again when the caller mounts, whatever is cached. */
    fresh?: boolean;
    /** Polling interval in milliseconds. */
    pollMs?: number;
    /** Stops polling once this returns true for a reply. */
    pollUntil?: (answer: ReplyOf<C>) => boolean;
  },
) {
  return useQuery<ReplyOf<C>, UserError>({
    queryKey: [request.call, request] as const,
    queryFn: () => poll(request),
    enabled: options?.enabled ?? true,
    ...(options?.fresh && { refetchOnMount: "always" }),
    placeholderData: options?.keepPrevious ? (before) => before : undefined,
    refetchInterval: (query) =>
      query.state.data !== undefined && options?.pollUntil?.(query.state.data) ? false : options?.pollMs,
  });
}

/** Loads a subject, if there is one to load. */
export function useSubject(subject: string | null | undefined) {
  return useCall({ call: "open", subject: subject ?? "" }, { enabled: typeof subject === "string" });
}

/**
 * A query's error, also while it is asked again. A failed query is pending anew at each new block, so what is shown
 * because of its error would flicker, and a form would lose its input.
 */
export function useLastError({ error, isPending }: { error: UserError | null; isPending: boolean }): UserError | null {
  const [last, setLast] = useState(error);
  if (!isPending && last !== error) setLast(error);
  return isPending ? last : error;
}

/**
 * Whether a query has had a current reply, from which a form can start. It stays true: saving a draft refetches
 * queries, and must not unmount the form.
 */
export function useHasLoaded({ data, isFetching }: { data: unknown; isFetching: boolean }): boolean {
  const [hasLoaded, setLoaded] = useState(false);
  if (data !== undefined && !isFetching && !hasLoaded) setLoaded(true);
  return hasLoaded;
}

/**
 * Drops the outdated replies that earlier pages have left in the cache, and returns whether that is done. A page may
 * show such a reply until the next arrives, but a form would keep it as its initial values.
 */
export function useCurrentReplies(): boolean {
  const client = useQueryClient();
  const [isDone, setDone] = useState(false);
  useEffect(() => {
    client.removeQueries({ predicate: (query) => query.state.isInvalidated && query.getObserversCount() === 0 });
    setDone(true);
  }, [client]);
  return isDone;
}

/** Loads several subjects, sharing the cache of `useSubject`. */
export function useSubjects(subjects: string[]) {
  const requests = subjects.map((subject) => ({ call: "open", subject }) as const);
  return useQueries({
    queries: requests.map((request) => ({ queryKey: [request.call, request], queryFn: () => poll(request) })),
  });
}

type CallNamed<N extends Call["call"]> = Extract<Call, { call: N }>;

/** Runs the call named `N` as a mutation. */
export function useCallMutation<N extends Call["call"]>(onSuccess?: (reply: ReplyOf<CallNamed<N>>) => void) {
  return useMutation<ReplyOf<CallNamed<N>>, UserError, CallNamed<N>>({
    mutationFn: (request) => call(request),
    onSuccess,
  });
}

/** Runs a call that may change any reply, and refetches all queries after it. `onSuccess` outlasts its page. */
export function useRefreshingMutation<N extends Call["call"]>(onSuccess?: (reply: ReplyOf<CallNamed<N>>) => void) {
  const client = useQueryClient();
  return useCallMutation<N>((reply) => {
    onSuccess?.(reply);
    return client.invalidateQueries();
  });
}

/**
 * Resets all cached queries after switching party. Invalidating alone would show the old party's data under the new
 * name until the refetch completes.
 */
export function resetQueriesForParty(
  client: QueryClient,
  session: ReplyOf<{ call: "step-into"; party: string }>,
): void {
  client.setQueryData(["session", { call: "session" }], session);
  // Without its settings, the window would flash in the system's language and colours.
  client.resetQueries({ predicate: ({ queryKey: [name] }) => name !== "session" && name !== "settings" });
}

/** After an import their next reply may take long, so a page that is opened again must not show the former one. */
const STOCK_CALLS = ["stock-list", "stock-on-hand", "stock-movements", "list-figures"];

/** Their replies also depend on local data, such as a private field that has arrived. */
const SESSION_CALLS = [
  "session",
  "home",
  "drafts",
  "updates",
  "daily-backup",
  "website-status",
  "website-pages",
  "website-recall",
  "website-lost-recalls",
  "receipts",
  "applications",
  "keys",
  "desks",
  "billing",
  "set-offs",
  "list-figures",
  "payables",
  "payable-book",
  "payable-history",
  "invoice-match",
  "customer-account",
  "account-balances",
  "sales-report",
  "grants",
  "readers",
  "void-request",
  "edit-conflicts",
  "credit-proof",
  "record",
  "open",
  "customer-terms",
  "shops",
  "parcel",
  "parcels-list",
  "price-lists",
  "letterhead",
  "paper-options",
  "packing-draft",
  "shipment-serials",
  "supplier-claims",
  "temperature",
  "usual-packing",
  "loan",
  "guarantee",
  "finance-balance",
  "finance-checks",
  "lending-assessment",
  "lending-book",
  "tender-orders",
  "status-problems",
  "customs-rules",
  "import-history",
  "import-readings",
  "recall-cases",
  "recall-case",
  "sightings",
  "sanctions-screen",
  "goods-receipts",
  "order-sheet",
  "partner-connections",
  "partner-deliveries",
];

/** Invalidates the queries that an event affects. */
function invalidateForEvent(client: QueryClient, event: CoreEvent): void {
  if (event.event === "import") {
    client.invalidateQueries({ queryKey: ["import-progress", { call: "import-progress", import: event.import }] });
    return;
  }
  if (event.event === "repair" || event.event === "encrypt" || event.event === "closing") return;
  const names = event.event === "session" ? SESSION_CALLS : LEDGER_CALLS;
  for (const name of names) client.invalidateQueries({ queryKey: [name] });
  if (event.event !== "touched") return;
  for (const name of STOCK_CALLS) client.removeQueries({ queryKey: [name], type: "inactive" });
}

/** Invalidates queries on core events while the caller is mounted. */
export function useCoreEvents(): void {
  const client = useQueryClient();
  useEffect(() => listen((event) => invalidateForEvent(client, event)), [client]);
}
