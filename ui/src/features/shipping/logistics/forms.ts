// Form definitions for logistics records. The fields mirror the record bodies of the logistics system.

import { type Detail, INCOTERM_GROUPS, type Payload, type Place, type ShipmentView } from "../../../api/generated";
import { amendmentForm, asTexts, withPrivateTexts } from "../../../shared/form/amendment";
import { assembleBody, formatTimeInput, nowInput, toTimeInput } from "../../../shared/form/assemble";
import { AT, FORWARDER_FIELD, NUMBER, QUANTITY, REASON } from "../../../shared/form/commonFields";
import { decimalToInput, subtractQuantity } from "../../../shared/form/numbers";
import { asStandalone, type Field, type Form, type FormContext, type FormValues } from "../../../shared/form/spec";
import { idOf } from "../../../shared/format/format";
import { lazyComponent } from "../../../shared/navigation/feature";
import type { RouteTarget } from "../../../shared/navigation/route";
import { type Body, bodyOf, buildPayload, kindOf, viewOf } from "../../../shared/records/payload";
import { isSamePlace } from "../../goods/trace/stops";
import { countPackages } from "../../trade/packing/packageRanges";
import { EDITABLE_FIELDS, PLAN_FIELDS, shipmentField } from "./shipmentFields";

const ShipPage = lazyComponent(async () => (await import("../../trade/packing/ShipPage")).ShipPage);

const LIST_PATH = ["shipments"];
const PLACE_FIELD: Field = { path: "place", type: "place" };
const MODE_FIELD: Field = { path: "mode", type: "select", options: ["rail", "truck", "vessel", "barge", "air"] };
const PACKAGES_FIELD: Field = { path: "packages", type: "count" };

const shipmentOf = (from: FormContext) => viewOf(from.detail, "shipment");
const shipmentRef = (from: FormContext) => ({ shipment: shipmentOf(from)?.subject });

/** The packages that the last holder took over. After a shortage, only a person knows how many are left. */
function packageCountText(from: FormContext): string {
  const view = shipmentOf(from);
  if (!view || view.exceptions.some(({ code }) => code === "shortage")) return "";
  const sent = countPackages(view.packages) + (view.plan?.cargo?.packages ?? 0);
  // The first link of custody comes from the plan, and is no count.
  return String(Math.min(sent, view.custody.slice(1).at(-1)?.packages ?? sent));
}

/** The place of the shipment's last movement, or its origin if it has not moved. */
function lastPlace(view: ShipmentView | null): Place | undefined {
  const moves = view?.movements ?? [];
  return moves[moves.length - 1]?.place ?? view?.legs[0]?.from;
}

/** The leg from the last planned stop that the shipment has reached; at the destination, the last leg. */
function nextLeg(view: ShipmentView | null) {
  const isReached = (stop: Place) => view?.movements.some(({ place }) => isSamePlace(place, stop));
  return view?.legs.findLast((leg) => isReached(leg.from)) ?? view?.legs[0];
}

/** The stops of the route that the shipment has yet to reach, or else its destination. */
function stopsAhead(detail: Detail): Place[] {
  const view = viewOf(detail, "shipment");
  const leg = nextLeg(view);
  return view && leg ? view.legs.slice(view.legs.indexOf(leg)).map(({ to }) => to) : [];
}

const nextMode = (from: FormContext) => (from.detail?.is_mode_unknown ? undefined : nextLeg(shipmentOf(from))?.mode);

/** The planned vessel or train is not the truck that brings the goods to it or fetches them. */
function nextConveyance(view: ShipmentView | null): string | undefined {
  const isHaulage = nextLeg(view)?.mode === "truck" && view?.legs.some(({ mode }) => mode !== "truck");
  return isHaulage ? undefined : view?.plan?.conveyance;
}

function formatLocalTime(iso: string): string {
  return formatTimeInput(iso, nowInput().zone);
}

function correctableRecords(detail: Detail, me: string) {
  return detail.timeline
    .filter((e) => e.party === me && !e.voided_by && /packed|departed|arrived|delivered/.test(e.payload.kind))
    .map((e) => ({ id: e.id, kind: kindOf(e.payload), note: formatLocalTime(e.claimed) }));
}

/** Custody statements and deliveries that await the counterparty's confirmation. */
function unconfirmedRecords(detail: Detail, me: string) {
  const custody = viewOf(detail, "shipment")?.custody ?? [];
  const open = custody.filter((link) => link.single_sourced).map((link) => link.record);
  return detail.timeline
    .filter((e) => open.includes(e.id) && e.party !== me)
    .map((e) => ({ id: e.id, kind: kindOf(e.payload), note: formatLocalTime(e.claimed) }));
}

function openExceptions(detail: Detail) {
  const exceptions = viewOf(detail, "shipment")?.exceptions ?? [];
  return exceptions.map((e) => ({ id: e.record, kind: "logistics.exception-raised", note: e.note }));
}

const placeOfLot = (from: FormContext) => viewOf(from.detail, "lot")?.place;

/** A shipment created from a lot continues to the packing form, prefilled with the lot's remaining quantity. */
function packingFormForLot({ detail }: FormContext, shipment: string): RouteTarget | undefined {
  if (detail?.view.type !== "lot") return undefined;
  const packages = [{ kind: "CT", contents: [{ subject: detail.view.subject, quantity: detail.view.left }] }];
  return { parts: ["form", "logistics.packed"], query: { about: shipment, said: JSON.stringify({ packages }) } };
}

/** Prefills a shipment from an order. For a return, the buyer ships and the seller receives. */
function valuesFromOrder(from: FormContext): FormValues {
  const view = from.detail?.view;
  if (view?.type !== "order") return {};
  const buyer = idOf(view.buyer);
  const seller = idOf(view.seller);
  const isReturn = buyer === from.me && view.returns.some((one) => one.standing === "agreed");
  const { place, incoterm = "" } = view.delivery ?? {};
  const namesOrigin = INCOTERM_GROUPS.find(({ code }) => code === incoterm)?.names_origin ?? false;
  return {
    orders: [view.subject],
    consignor: isReturn ? buyer : seller,
    consignee: isReturn ? seller : buyer,
    legs: isReturn === namesOrigin ? [{}, { place }] : [{ place }, {}],
    // The deadline at the origin is none for the arrival.
    due: isReturn || namesOrigin ? undefined : toTimeInput(view.by),
  };
}

/** The shipment's order if it has exactly one; with several, it is unknown which is packed first. */
function onlyOrder(detail: Detail): string | undefined {
  const plan = detail.timeline.find((e) => kindOf(e.payload) === "logistics.shipment-planned");
  const orders = (plan && (bodyOf(plan.payload).orders as string[] | undefined)) ?? [];
  return orders.length === 1 ? orders[0] : undefined;
}

/** The order quantities not yet shipped. They name products; the packer chooses the lots. */
function unshippedContents(from: FormContext): FormValues[] {
  const view = from.related?.view;
  const sender = shipmentOf(from)?.consignor;
  if (view?.type !== "order" || !sender || idOf(sender) !== idOf(view.seller)) return [{}];
  const open = view.shipments.filter((one) => !one.counted);
  const contents = view.lines.flatMap(({ product, ordered, received }, at) => {
    const { value, scale, unit } = [received, ...open.flatMap((one) => one.holds[at] ?? [])].reduce(
      subtractQuantity,
      ordered,
    );
    const name = from.related?.names[product]?.name;
    return value > 0 ? [{ product: name, quantity: { text: decimalToInput(value, scale), unit } }] : [];
  });
  return contents.length ? contents : [{}];
}

const planForm: Form = {
  kind: "logistics.shipment-planned",
  home: LIST_PATH,
  routine: true,
  creates: "shipment",
  nextPage: packingFormForLot,
  private: PLAN_FIELDS,
  signedPrivate: asTexts,
  fields: [
    NUMBER,
    { path: "orders", type: "subjects", from: ["orders"], optional: true },
    { path: "due", type: "time", optional: true, endOfDay: true },
    { path: "consignor", type: "who" },
    { path: "consignee", type: "who" },
    FORWARDER_FIELD,
    { path: "container", type: "text", optional: true, folds: "never" },
    { path: "tracking", type: "text", optional: true },
    { path: "legs", type: "flow" },
    { path: "eta", type: "time", optional: true, endOfDay: true },
    { path: "bill_of_lading", type: "text", optional: true },
    { path: "reference", type: "text", optional: true },
    { path: "carrier", type: "text", optional: true },
    { path: "conveyance", type: "text", optional: true },
    { path: "more_containers", type: "texts", optional: true, empty: false },
    {
      path: "cargo",
      type: "group",
      optional: true,
      fields: [
        { path: "description", type: "text" },
        PACKAGES_FIELD,
        { path: "gross_grams", type: "grams", optional: true },
      ],
    },
  ],
  start: (from) => ({
    consignor: from.me,
    legs: [{ place: placeOfLot(from) }, {}],
    ...valuesFromOrder(from),
  }),
};

/** What the rules do not let a forwarder change of another member's shipment. */
const PLANNERS_FIELDS = ["due", "consignor", "consignee", "forwarder", "cargo"];
const isPlanner = (from: FormContext) => shipmentOf(from)?.owner === from.me;
const editableFields = planForm.fields.map((field) =>
  PLANNERS_FIELDS.includes(field.path) ? { ...field, when: isPlanner } : field,
);

const amendForm = withPrivateTexts(
  amendmentForm({ ...planForm, fields: editableFields }, "logistics.shipment-amended"),
  EDITABLE_FIELDS,
  (from, path) => shipmentField(from.detail?.timeline ?? [], path),
);

/** A placeholder is not prefilled as the mode, or saving a date would turn it into a statement. */
const editForm: Form = {
  ...amendForm,
  start(from) {
    const values = amendForm.start?.(from) ?? {};
    const details = values.details as FormValues | undefined;
    if (!from.detail?.is_mode_unknown || !details?.legs) return values;
    const legs = (details.legs as FormValues[]).map((stop) => ({ ...stop, mode: undefined }));
    return { ...values, details: { ...details, legs } };
  },
};

const packForm: Form = {
  kind: "logistics.packed",
  home: LIST_PATH,
  fields: [
    {
      path: "packages",
      type: "list",
      minEntries: 1,
      fields: [
        { path: "mark", type: "text" },
        { path: "kind", type: "select", options: ["CT", "PX", "CR", "BX", "BG", "RO"], optionPrefix: "values.package" },
        { path: "gross_grams", type: "grams", optional: true, folds: "never" },
        {
          path: "contents",
          type: "list",
          minEntries: 1,
          fields: [
            { path: "subject", type: "subject", from: ["lots", "items"], units: true, searchFor: "product" },
            QUANTITY,
            { path: "received_in", type: "subject", from: ["shipments"], optional: true },
          ],
        },
      ],
    },
    PLACE_FIELD,
    AT,
  ],
  relatedSubject: onlyOrder,
  start: (from) => ({
    packages: [{ kind: "CT", contents: unshippedContents(from) }],
    place: lastPlace(shipmentOf(from)),
    at: nowInput(),
  }),
  fixed: shipmentRef,
};

/** Asked for while the shipment has no ETA. A prefilled form repeats a departure, and leaves the plan as it is. */
const FIRST_ETA_FIELD: Field = {
  path: "eta",
  type: "time",
  optional: true,
  endOfDay: true,
  folds: "never",
  when: (from) =>
    !from.prefill &&
    !shipmentOf(from)?.expected &&
    Boolean(from.detail?.actions.some(({ kind, refused }) => kind === editForm.kind && !refused)),
};

/** A departure's record has no ETA, so an amendment of the plan carries it. */
function etaAmendment(from: FormContext, values: FormValues): Payload[] {
  const { eta } = assembleBody([FIRST_ETA_FIELD], values).body;
  if (!eta || !from.detail?.amendment || !FIRST_ETA_FIELD.when?.(from)) return [];
  const unchanged = bodyOf(from.detail.amendment);
  return [buildPayload(editForm.kind, { ...unchanged, details: { ...(unchanged.details as Body), eta } })];
}

const departureForm: Form = {
  kind: "logistics.departed",
  home: LIST_PATH,
  routine: true,
  fields: [
    PLACE_FIELD,
    AT,
    MODE_FIELD,
    FIRST_ETA_FIELD,
    { path: "conveyance", type: "text", optional: true },
    { path: "seals", type: "texts", optional: true },
  ],
  start: (from) => ({
    place: from.detail?.reported_place ?? lastPlace(shipmentOf(from)),
    at: nowInput(),
    mode: nextMode(from),
    conveyance: nextConveyance(shipmentOf(from)),
    // No field shows it; it gives the ETA its zone.
    legs: [{ to: shipmentOf(from)?.legs.at(-1)?.to }],
  }),
  // No arrival precedes a departure from where the carrier has only reported a status.
  fixed: (from) => ({ ...shipmentRef(from), eta: undefined, ...(from.detail?.reported_place && { reported: true }) }),
  companions: etaAmendment,
};

const arrivalForm: Form = {
  kind: "logistics.arrived",
  home: LIST_PATH,
  routine: true,
  // Goods also arrive at borders and in ports that no route names, so the place is asked.
  fields: [{ ...PLACE_FIELD, offers: stopsAhead }, AT, MODE_FIELD],
  start: (from) => ({ at: nowInput(), mode: nextMode(from) }),
  fixed: shipmentRef,
};

const deliveryForm: Form = {
  kind: "logistics.delivered",
  home: LIST_PATH,
  fields: [PLACE_FIELD, AT, PACKAGES_FIELD],
  start: (from) => ({ place: shipmentOf(from)?.legs.at(-1)?.to, at: nowInput(), packages: packageCountText(from) }),
  fixed: shipmentRef,
};

const handoverOfferForm: Form = {
  kind: "logistics.handover-offered",
  home: LIST_PATH,
  documents: true,
  fields: [
    { path: "to", type: "who", withKey: true },
    PACKAGES_FIELD,
    PLACE_FIELD,
    AT,
    { path: "condition", type: "text", optional: true, wide: true },
  ],
  start: (from) => ({ place: lastPlace(shipmentOf(from)), at: nowInput(), packages: packageCountText(from) }),
  fixed: shipmentRef,
};

const handoverAcceptForm: Form = {
  kind: "logistics.handover-accepted",
  home: LIST_PATH,
  documents: true,
  fields: [PACKAGES_FIELD, AT, { path: "remark", type: "text", optional: true, folds: "never", wide: true }],
  start: (from) => ({ at: nowInput(), packages: String(shipmentOf(from)?.offer?.packages ?? "") }),
  fixed: (from) => ({ ...shipmentRef(from), offer: shipmentOf(from)?.offer?.record }),
};

const handoverEndForm: Form = {
  kind: "logistics.handover-ended",
  home: LIST_PATH,
  documents: true,
  fields: [REASON],
  fixed: (from) => ({ ...shipmentRef(from), offer: shipmentOf(from)?.offer?.record }),
};

const custodyForm: Form = {
  kind: "logistics.custody-stated",
  home: LIST_PATH,
  fields: [{ path: "from", type: "who" }, { path: "to", type: "who" }, PLACE_FIELD, AT, PACKAGES_FIELD],
  start: (from) => {
    const holder = shipmentOf(from)?.holder;
    const id = holder && ("party" in holder ? holder.party : holder.partner);
    return { from: id, place: lastPlace(shipmentOf(from)), at: nowInput(), packages: packageCountText(from) };
  },
  fixed: shipmentRef,
};

const raiseExceptionForm: Form = {
  kind: "logistics.exception-raised",
  home: LIST_PATH,
  fields: [
    { path: "code", type: "select", options: ["delay", "damage", "shortage", "seal", "temperature", "held", "other"] },
    { path: "packages", type: "texts", optional: true },
    PLACE_FIELD,
    AT,
    { path: "expected", type: "time", optional: true, endOfDay: true, folds: "never" },
    { path: "note", type: "long" },
  ],
  start: (from) => ({ place: lastPlace(shipmentOf(from)), at: nowInput() }),
  fixed: shipmentRef,
};

const resolveExceptionForm: Form = {
  kind: "logistics.exception-resolved",
  home: LIST_PATH,
  fields: [
    { path: "exception", type: "record", candidates: openExceptions },
    { path: "note", type: "long" },
  ],
  start: (from) => ({ exception: from.detail ? openExceptions(from.detail)[0]?.id : undefined }),
  fixed: shipmentRef,
};

const correctionForm: Form = {
  kind: "logistics.corrected",
  home: LIST_PATH,
  fields: [
    { path: "record", type: "record", candidates: correctableRecords },
    { path: "reason", type: "select", options: ["incorrect-entry", "did-not-occur", "remeasured"] },
    { ...PLACE_FIELD, optional: true, folds: "never" },
    { ...AT, optional: true, folds: "never" },
    { path: "note", type: "long" },
  ],
  start: (from) => ({ record: from.detail ? correctableRecords(from.detail, from.me).at(-1)?.id : undefined }),
  fixed: shipmentRef,
};

const confirmationForm: Form = {
  kind: "logistics.confirmed",
  home: LIST_PATH,
  fields: [{ path: "record", type: "record", candidates: unconfirmedRecords }],
  start: (from) => ({ record: from.detail ? unconfirmedRecords(from.detail, from.me)[0]?.id : undefined }),
  fixed: shipmentRef,
};

export const forms: Form[] = [
  { ...asStandalone(planForm), Page: ShipPage },
  editForm,
  { ...packForm, Page: ShipPage },
  departureForm,
  arrivalForm,
  deliveryForm,
  handoverOfferForm,
  handoverAcceptForm,
  handoverEndForm,
  custodyForm,
  raiseExceptionForm,
  resolveExceptionForm,
  correctionForm,
  confirmationForm,
];
