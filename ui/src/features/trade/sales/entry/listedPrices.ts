// The prices of our listings, from which a quotation starts if the customer has no price list.

import { useMemo } from "react";
import type { Row } from "../../../../api/generated";
import { useAllRows } from "../../../../shared/list/allRows";
import { minorDigits } from "../../../../shared/money";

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

export function useListedPrices(by: string, currency: string, enabled: boolean): Map<string, number> {
  const rows = useAllRows(
    { table: "listings", by, text: "", chip: "on-offer", sort: "number", descending: false },
    enabled,
  );
  return useMemo(() => listedPrices((enabled && rows) || [], currency), [enabled, rows, currency]);
}
