// Names of common trade places in three languages, from the list the core also reads. The standalone verifier page has
// no core to query.

import list from "../../../../assets/reference/trade-places.tsv?raw";

interface TradePlace {
  name: { en: string; zh: string; de: string };
  aliases: string[];
}

const splitCell = (cell: string) => cell.split("|").filter(Boolean);

const PLACES_BY_LOCODE = new Map<string, TradePlace>();
for (const line of list.trim().split(/\r?\n/).slice(1)) {
  const [code = "", en = "", zh = "", de, aliases = "", otherCodes = ""] = line.split("\t");
  const place = { name: { en, zh, de: de || en }, aliases: splitCell(aliases) };
  for (const one of [code, ...splitCell(otherCodes)]) PLACES_BY_LOCODE.set(one, place);
}

/**
 * Looks up a place by UN/LOCODE. A town, its port and its airport may have separate codes, which all give the same
 * object.
 */
export const findTradePlace = (locode: string | undefined): TradePlace | undefined =>
  PLACES_BY_LOCODE.get(locode ?? "");
