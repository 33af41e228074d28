// The prices of our listings, from which a quotation starts if the customer has no price list.

import { useQuery } from "@tanstack/react-query";
import { useMemo } from "react";
import type { Row } from "../../../../api/generated";
import { call } from "../../../../api/host";
import { minorDigits } from "../../../../shared/money";

const PAGE_ROWS = 500;
/** Unit prices have four decimals. */
const PRICE_DIGITS = 4;

/** Unit prices by product. A price in another currency, or one that would have to be rounded, is left out. */
export function listedPrices(listings: Row[], currency: string): Map<string, number> {
  const prices = listings.flatMap(({ subject, offer }): Array<[string, number]> => {
    if (offer?.price?.currency !== currency) return [];
    const price = (offer.price.amount * 10 ** (PRICE_DIGITS - minorDigits(currency))) / offer.price_per;
    return Number.isSafeInteger(price) ? [[subject.replace(/^listing:/, "product:"), price]] : [];
  });
  return new Map(prices);
}

async function listingsOf(by: string): Promise<Row[]> {
  const query = { by, text: "", chip: "on-offer", sort: "number", descending: false, limit: PAGE_ROWS };
  const rows: Row[] = [];
  for (;;) {
    const page = await call({ call: "list", table: "listings", ...query, offset: rows.length });
    rows.push(...page.rows);
    if (page.rows.length < PAGE_ROWS || rows.length >= page.total) return rows;
  }
}

export function useListedPrices(by: string, currency: string, enabled: boolean): Map<string, number> {
  const rows = useQuery({ queryKey: ["list", "listings", by], queryFn: () => listingsOf(by), enabled }).data;
  return useMemo(() => listedPrices((enabled && rows) || [], currency), [enabled, rows, currency]);
}
