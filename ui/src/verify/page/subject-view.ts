// Renders the summary of evidence that is not about a product, lot or item: a shipment, or any other subject.

import type { Json } from "../canonical";
import { listAt, textAt, type VerifiedGoods } from "../passport/goods";
import { factsList, goodsLabel, row, rows, tag, type View } from "../passport/parts";
import { joined } from "../passport/translator";
import { element } from "./dom";
import { numberOf, ownerOf, typeOf } from "./evidence-index";
import { companyName, numberText, placeText, quantityText } from "./format";
import type { Translator } from "./i18n";
import type { JourneyEvent } from "./journey";
import { eventTitle } from "./journey-view";
import { asPlace, asQuantity, type Quantity, valueAt } from "./values";

/** The quantity of goods, or of one package of them. */
export const quantityOf = (holder: Json) =>
  asQuantity(...(["value", "scale", "unit"].map((name) => valueAt(holder, "quantity", name)) as [Json, Json, Json]));

/** The packed quantity of each lot; items count towards their lot. The public learns no quantities. */
function contentsByLot(goods: VerifiedGoods): { lot: string; quantity: Quantity | null }[] {
  const sums = new Map<string, { lot: string; quantity: Quantity | null }>();
  for (const content of listAt(goods.shipment, "contents")) {
    const packed = textAt(content, "goods");
    const lot = textAt(goods.find(packed), "lot") ?? packed;
    if (lot === null) continue;
    const added = quantityOf(content);
    const count = valueAt(content, "count");
    const key = `${lot} ${added?.unit}`;
    const before = sums.get(key)?.quantity?.millionths ?? 0n;
    const times = typeof count === "number" && Number.isSafeInteger(count) ? BigInt(count) : 1n;
    sums.set(key, { lot, quantity: added && { ...added, millionths: before + added.millionths * times } });
  }
  return [...sums.values()];
}

function contentsView(view: View, i18n: Translator): HTMLElement | null {
  const { translator, goods } = view;
  const lines = contentsByLot(goods).map(({ lot, quantity }) => {
    const origin = translator.country(textAt(goods.find(lot), "origin"));
    const source = joined(
      translator.local(goods.firmName(ownerOf(lot))),
      origin && i18n.translate("summary.origin-of", { country: origin }),
    );
    return row(goodsLabel(view, lot), source, tag(quantityText(i18n, quantity)));
  });
  return rows(lines);
}

function shipmentFacts({ goods }: View, i18n: Translator, last: JourneyEvent | undefined) {
  const side = (role: string, end: string) => {
    const firm = valueAt(goods.shipment, role);
    const name = firm === null ? i18n.translate("withheld") : companyName(i18n, goods.companyName(firm));
    return joined(name, placeText(i18n, asPlace(valueAt(goods.shipment, end))));
  };
  return {
    from: side("consignor", "origin"),
    to: side("consignee", "destination"),
    latest: last ? joined(eventTitle(i18n, last), placeText(i18n, last.place)) : i18n.translate("summary.planned"),
    container: textAt(goods.shipment, "container"),
  };
}

export function subjectView(view: View, i18n: Translator, journey: readonly JourneyEvent[]): HTMLElement {
  const { translator, goods } = view;
  const facts = goods.shipment
    ? shipmentFacts(view, i18n, journey.at(-1))
    : { owner: translator.local(goods.firmName(goods.owner)) };
  return element(
    "section",
    { class: "card summary" },
    element("h2", { id: "name" }, numberText(i18n, { type: typeOf(goods.about), number: numberOf(goods.about) })),
    factsList(Object.entries(facts), (name) => i18n.translate(`summary.${name}`)),
    contentsView(view, i18n),
  );
}
