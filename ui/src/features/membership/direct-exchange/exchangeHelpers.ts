// Helpers shared by the sections of the direct exchange page: its mutations and record titles.

import { useQueryClient } from "@tanstack/react-query";
import type { DirectExchangeOverview, Payload, Row } from "../../../api/generated";
import { useCallMutation } from "../../../api/hooks";
import { shortId, useLocale } from "../../../shared/format/format";
import { kindName } from "../../../shared/records/payload";
import { FIRST_PAGES } from "../../../shared/signing/exchangePages";

/** The page's path, for forms that return to it. */
export const DIRECT_EXCHANGE_ROUTE = "network/desks";

const FIRST_PAGES_KEY = ["desks", { call: "desks", pages: FIRST_PAGES }];

type ExchangeCallName = "desk-listen" | "desk-meet" | "desk-forget" | "desk-choose" | "aside-done";

/** Runs one of the page's mutations. The reply is the updated page, which replaces the cached one. */
export function useExchangeMutation<N extends ExchangeCallName>(onSuccess?: (page: DirectExchangeOverview) => void) {
  const client = useQueryClient();
  return useCallMutation<N>(async (page) => {
    // Cancel queries in flight so that a stale reply cannot overwrite the update.
    await client.cancelQueries({ queryKey: ["desks"] });
    client.setQueryData(FIRST_PAGES_KEY, page);
    const first = client.getQueryCache().find({ queryKey: FIRST_PAGES_KEY });
    client.invalidateQueries({ queryKey: ["desks"], predicate: (query) => query !== first });
    for (const name of ["home", "session", "billing", "customer-account"])
      client.invalidateQueries({ queryKey: [name] });
    onSuccess?.(page);
  });
}

/** Formats the titles of a record's kind and subject. */
export function useRecordTitles() {
  const { t, f } = useLocale();
  const subject = (row: Row) => {
    const name = f.local(row.name);
    const number = row.type === "party" || row.type === "alliance" ? shortId(row.number) : row.number;
    return [t(`types.${row.type}`, ""), name === number ? "" : number, name].filter(Boolean).join(" ");
  };
  return { kind: (payload: Payload) => kindName(t, payload), subject };
}

/** Whether the subject is on the ledger; otherwise only its number is known. */
export const isOnLedger = (row: Row): boolean => Object.values(row.name).some(Boolean);
