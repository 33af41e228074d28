// Renders the recorded events of goods or a shipment as a card of the passport.

import { mapView } from "../passport/journey-view";
import { type Card, card, paragraph, type View } from "../passport/parts";
import { joined } from "../passport/translator";
import { element } from "./dom";
import { companyName, labelText, momentText, placeText } from "./format";
import type { Translator } from "./i18n";
import type { JourneyEvent } from "./journey";

/** The events that show where a shipment was. */
const MOVEMENTS = ["packed", "departed", "arrived", "delivered", "delivered-short"];

const stopsOf = (events: readonly JourneyEvent[]) =>
  events.flatMap(({ place }) => (place?.locode ? { locode: place.locode, isPlanned: false } : []));

/** One route for each shipment, so that no leg joins two of them. */
function routesOf(journey: readonly JourneyEvent[]) {
  const moves = journey.filter((event) => event.shipment !== undefined && MOVEMENTS.includes(event.what));
  const shipments = new Set(moves.map((event) => event.shipment));
  return [...shipments].map((shipment) => stopsOf(moves.filter((event) => event.shipment === shipment)));
}

/** Oldest event first; null if there are none. */
export function eventsView(view: View, i18n: Translator, journey: readonly JourneyEvent[]): Card {
  if (journey.length === 0) return null;
  const { goods } = view;
  const has = (what: string) => journey.some((event) => event.what.startsWith(what));
  // A lot does not link to its shipments, so its full evidence ends at the packing.
  const endsEarly = goods.item === null && goods.lot !== null && !goods.evidence.disclosure && has("packed");
  const made = journey.filter((event) => event.what === "made" && event.goods === null);
  return card(
    view.translator,
    "journey",
    mapView(view, stopsOf(made), routesOf(journey)),
    element("ol", { class: "stops events" }, ...journey.map((event) => eventView(i18n, event))),
    paragraph(endsEarly && i18n.translate("journey.ends"), "soft"),
    paragraph(has("inspected.") && i18n.translate("journey.inspectors"), "soft"),
  );
}

export function eventTitle(i18n: Translator, { what }: JourneyEvent): string {
  return i18n.find(`event.${what}`) ?? i18n.translate("type.other");
}

function eventView(i18n: Translator, event: JourneyEvent): HTMLElement {
  const time = momentText(i18n, event.at);
  const when = joined(
    event.timeIsOfSigning ? i18n.translate("journey.signed", { time }) : time,
    event.corrected && i18n.translate("journey.corrected"),
  );
  const what = joined(eventTitle(i18n, event), event.goods && labelText(i18n, event.goods));
  const place = placeText(i18n, event.place);
  const details = [
    joined(when, event.by && companyName(i18n, event.by)),
    event.enteredBy && i18n.translate("entered-by", { firm: companyName(i18n, event.enteredBy) }),
    event.note,
  ];
  return element(
    "li",
    {},
    element("span", {}, element("strong", {}, what), place && ` · ${place}`),
    ...details.map((text) => (text ? element("small", {}, text) : null)),
  );
}
