// The prices of listings, from which a purchase starts, and a quotation where no price list has one.

import { useMemo } from "react";
import type { Money, Row } from "../../../../api/generated";
import { minorDigits } from "../../../../shared/format/money";
import { useAllRows } from "../../../../shared/list/allRows";
import type { LineRow } from "./lines";

/** Unit prices have four decimals. */
const PRICE_DIGITS = 4;

const productOf = (listing: string) => listing.replace(/^listing:/, "product:");

/** The price of one unit, unless it would have to be rounded. */
export function unitPrice({ amount, currency }: Money, units = 1): number | undefined {
  const price = (amount * 10 ** (PRICE_DIGITS - minorDigits(currency))) / units;
  return Number.isSafeInteger(price) ? price : undefined;
}

/** Unit prices by product. A price in another currency is left out. */
export function listedPrices(listings: Row[], currency: string): Map<string, number> {
  const prices = listings.flatMap(({ subject, offer }): Array<[string, number]> => {
    if (offer?.price?.currency !== currency) return [];
    const price = unitPrice(offer.price, offer.price_per);
    return price === undefined ? [] : [[productOf(subject), price]];
  });
  return new Map(prices);
}

function useListings(by: string, enabled: boolean): Row[] | undefined {
  const rows = useAllRows(
    { table: "listings", by, text: "", chip: "on-offer", sort: "number", descending: false },
    enabled,
  );
  return enabled ? rows : undefined;
}

export function useListedPrices(by: string, currency: string, enabled: boolean): Map<string, number> {
  const rows = useListings(by, enabled);
  return useMemo(() => listedPrices(rows ?? [], currency), [rows, currency]);
}

/** The currency in which the goods of these lines are listed, if there is only one. */
export function useListedCurrency(by: string, lines: LineRow[], enabled: boolean): string | undefined {
  const rows = useListings(by, enabled) ?? [];
  const products = new Set(lines.map(({ subject }) => subject));
  const asked = rows.filter(({ subject }) => products.has(productOf(subject)));
  const [first, other] = new Set(asked.flatMap(({ offer }) => offer?.price?.currency ?? []));
  return other ? undefined : first;
}
