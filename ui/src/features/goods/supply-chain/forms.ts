// Form definitions for products, lots and items. The fields mirror the record bodies of the supply chain system.

import type { Detail } from "../../../api/generated";
import { amendmentForm } from "../../../shared/form/amendment";
import { assembleBody, formatTimeInput, nowInput } from "../../../shared/form/assemble";
import { AT, NUMBER, PRODUCT_WITH_UNIT, QUANTITY } from "../../../shared/form/commonFields";
import { decimalToInput } from "../../../shared/form/numbers";
import { asStandalone, type Field, type Form, type FormContext } from "../../../shared/form/spec";
import { lazyComponent } from "../../../shared/navigation/feature";
import { kindOf, viewOf } from "../../../shared/records/payload";
import { EXPIRES_FIELD, processingReviewCall } from "./expiry";
import { LotWarnings } from "./LotWarnings";
import { DIFFERENCE_FIELD, lotReviewCall, MATERIALS_FIELD, withRowDefaults } from "./materials";
import { ProcessingNotes } from "./ProcessingNotes";
import { DANGEROUS_GOODS_FIELDS, storedText, withPackingFacts } from "./packingFacts";
import { serialNumberField } from "./SerialField";

const PLACE_FIELD: Field = { path: "place", type: "place", site: true };
const CERTIFICATE_FIELDS: Field[] = [
  { path: "standard", type: "text" },
  NUMBER,
  { path: "issuer", type: "text" },
  { path: "valid_from", type: "day" },
  { path: "valid_until", type: "day" },
];
const CORRECTION_REASONS = ["incorrect-entry", "did-not-occur", "remeasured"] as const;

const lotOf = (from: FormContext) => viewOf(from.detail, "lot");
const subjectPlace = (from: FormContext) => {
  const view = from.detail?.view;
  return view && "place" in view ? view.place : undefined;
};
const toQuantityInput = (value: { value: number; scale: number; unit: string }) => ({
  text: decimalToInput(value.value, value.scale),
  unit: value.unit,
});

/** The signer's own records in the timeline that can still be corrected. */
function correctableRecords(detail: Detail, me: string) {
  return detail.timeline
    .filter((e) => e.party === me && !e.corrected_by && !/corrected|confirmed|recall/.test(e.payload.kind))
    .map((e) => ({ id: e.id, kind: kindOf(e.payload), note: formatTimeInput(e.claimed, nowInput().zone) }));
}

function confirmableRecords(detail: Detail, me: string) {
  return detail.timeline
    .filter((e) => e.sources < 2 && (e.on_behalf === me || (e.on_behalf !== null && e.party !== me)))
    .map((e) => ({ id: e.id, kind: kindOf(e.payload), note: formatTimeInput(e.claimed, nowInput().zone) }));
}

const productForm: Form = {
  kind: "supply-chain.product-defined",
  home: ["goods", "products"],
  routine: true,
  creates: "product",
  private: DANGEROUS_GOODS_FIELDS,
  fields: [
    NUMBER,
    { path: "name", type: "local" },
    {
      path: "unit",
      type: "select",
      options: ["H87", "KGM", "GRM", "TNE", "MTR", "MTK", "MTQ", "LTR", "PR", "SET"],
      optionPrefix: "units",
    },
    { path: "net_grams", type: "grams", optional: true },
    { path: "gtin", type: "text", optional: true },
    { path: "hs", type: "hs", optional: true, nationalPath: "tariff", folds: "never" },
    { path: "description", type: "local", optional: true, wide: true },
  ],
};

const amendProductForm = withPackingFacts(amendmentForm(productForm, "supply-chain.product-amended"));

const lotForm: Form = {
  kind: "supply-chain.lot-made",
  home: ["goods", "lots"],
  routine: true,
  creates: "lot",
  documents: true,
  fields: [
    NUMBER,
    PRODUCT_WITH_UNIT,
    QUANTITY,
    PLACE_FIELD,
    { path: "origin", type: "country" },
    AT,
    { path: "maker", type: "who", optional: true },
    EXPIRES_FIELD,
    DIFFERENCE_FIELD,
    MATERIALS_FIELD,
  ],
  start: (from) => {
    const view = from.detail?.view;
    const about = view?.type === "product" ? view : null;
    const quantity = { text: "", unit: about?.unit };
    const origin = about ? storedText(from, "origin") : undefined;
    return { product: about?.subject, quantity, origin, at: nowInput() };
  },
  deriveValues: (_from, _before, next) => withRowDefaults(next),
  // They belong to other records of the same signature.
  fixed: () => ({ materials: undefined, expires: undefined, difference: undefined }),
  reviewCall: lotReviewCall,
  Extra: LotWarnings,
};

const serialForm: Form = {
  kind: "supply-chain.serial-made",
  home: ["goods", "items"],
  fields: [
    { path: "serial", type: "custom", custom: serialNumberField, wide: false },
    { path: "lot", type: "subject", from: ["lots"] },
    { path: "product", type: "subject", from: ["products"], addsProduct: true },
    { path: "gtin", type: "text", optional: true },
    PLACE_FIELD,
    AT,
  ],
  start: (from) => ({
    lot: lotOf(from)?.subject,
    product: lotOf(from)?.product,
    gtin: from.detail?.names[lotOf(from)?.product ?? ""]?.code?.replace(/^gs1:01\//, "") ?? undefined,
    place: subjectPlace(from),
    at: nowInput(),
  }),
};

/** What we hold of the lot that is open. The balance of another firm's lot is not ours to use. */
function firstInput(from: FormContext) {
  const view = lotOf(from);
  const disclosed = viewOf(from.detail, "disclosed");
  const lot = (view ?? disclosed)?.subject;
  const received = from.detail?.received;
  if (!lot) return {};
  if (received) return { lot, quantity: toQuantityInput(received.left), received_in: received.shipment };
  if (view && lot.startsWith(`lot:${from.me}:`)) {
    return { lot, quantity: toQuantityInput(from.detail?.row.quantity ?? view.left) };
  }
  const quantity = { text: "", unit: view?.left.unit ?? disclosed?.facts?.unit };
  return { lot, quantity, received_in: (disclosed && from.detail?.row.shipment) || undefined };
}

/** Where the open lot was made, unless that was at a supplier's. */
function ourPlace(from: FormContext) {
  const view = lotOf(from);
  return view?.subject.startsWith(`lot:${from.me}:`) && !view.maker ? view.place : undefined;
}

const OUTPUT_FIELDS: Field[] = [
  NUMBER,
  PRODUCT_WITH_UNIT,
  QUANTITY,
  { path: "net_grams", type: "grams", optional: true },
];

const processingForm: Form = {
  kind: "supply-chain.processed",
  home: ["goods", "lots"],
  fields: [
    {
      path: "inputs",
      type: "list",
      minEntries: 1,
      fields: [
        { path: "lot", type: "subject", from: ["lots"], units: true },
        QUANTITY,
        { path: "received_in", type: "subject", from: ["shipments"], optional: true },
      ],
    },
    {
      path: "outputs",
      type: "list",
      minEntries: 1,
      fields: [...OUTPUT_FIELDS, EXPIRES_FIELD],
    },
    PLACE_FIELD,
    AT,
    DIFFERENCE_FIELD,
  ],
  Extra: ProcessingNotes,
  // The record's outputs have no expiry dates.
  fixed: (_from, values) => assembleBody([{ path: "outputs", type: "list", fields: OUTPUT_FIELDS }], values).body,
  reviewCall: processingReviewCall,
  start: (from) => ({ inputs: [firstInput(from)], outputs: [{}], place: ourPlace(from), at: nowInput() }),
};

const inspectionForm: Form = {
  kind: "supply-chain.inspected",
  home: ["goods", "lots"],
  fields: [
    { path: "about", type: "subject", from: ["lots", "items", "products"] },
    { path: "outcome", type: "select", options: ["passed", "failed", "conditional"] },
    { ...PLACE_FIELD, optional: true },
    AT,
    { path: "inspector", type: "who", optional: true },
    { path: "contract", type: "subject", from: ["contracts"], optional: true },
    { path: "note", type: "long", optional: true },
    { path: "certificate", type: "group", optional: true, fields: CERTIFICATE_FIELDS },
  ],
  start: ({ detail }) => ({
    [detail?.view.type === "contract" ? "contract" : "about"]: detail?.row.subject,
    at: nowInput(),
  }),
};

const correctionForm: Form = {
  kind: "supply-chain.corrected",
  Page: lazyComponent(async () => (await import("./LotCorrectionForm")).LotCorrectionPage),
  home: ["goods", "lots"],
  fields: [
    { path: "record", type: "record", candidates: correctableRecords },
    { path: "reason", type: "select", options: CORRECTION_REASONS },
    { path: "quantity", type: "quantity", optional: true, folds: "never" },
    { ...PLACE_FIELD, optional: true, folds: "never" },
    { ...AT, optional: true, folds: "never" },
    { path: "note", type: "long" },
  ],
  start: (from) => ({
    record: from.detail ? correctableRecords(from.detail, from.me)[0]?.id : undefined,
    quantity: { text: "", unit: lotOf(from)?.made.unit },
  }),
  fixed: (from) => ({ about: from.detail?.row.subject }),
};

const stockEntryForm: Form = {
  kind: "supply-chain.adjusted",
  home: ["goods", "lots"],
  fields: [
    { path: "lot", type: "subject", from: ["lots"] },
    { path: "reason", type: "select", options: ["count", "scrap"] },
    ...["counted", "booked", "change"].map((path): Field => ({ path, type: "quantity" })),
    AT,
  ],
  Page: lazyComponent(async () => (await import("./StockEntryForm")).StockEntryPage),
};

const confirmationForm: Form = {
  kind: "supply-chain.confirmed",
  home: ["goods", "lots"],
  fields: [{ path: "record", type: "record", candidates: confirmableRecords }],
  start: (from) => ({ record: from.detail ? confirmableRecords(from.detail, from.me)[0]?.id : undefined }),
  fixed: (from) => ({ about: from.detail?.row.subject }),
};

export const forms: Form[] = [
  asStandalone(productForm),
  amendProductForm,
  asStandalone(lotForm),
  asStandalone(serialForm),
  asStandalone(processingForm),
  asStandalone(inspectionForm),
  correctionForm,
  stockEntryForm,
  confirmationForm,
];
