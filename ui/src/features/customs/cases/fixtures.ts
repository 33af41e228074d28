// Test fixtures for a customs case: the declaration, its risk findings and the trade documents.

import type {
  CaseFinding,
  CebExport,
  CustomsCase,
  Detail,
  FilingDraft,
  FilingView,
  Papers,
  Regime,
} from "../../../api/generated";
import { ENTRY, lotDetail, lotRow, ME } from "../../../test/mock-core";

export const OFFICE = `did:key:z6Mk${"o".repeat(44)}`;
export const FILING = `filing:${ME}:S-7-h1`;
export const SHIPMENT = `shipment:${ME}:S-7`;
const PRODUCT = `product:${ME}:P`;
const DECLARATION_RECORD = "de".repeat(32);
export const PACKING_RECORD = "ac".repeat(32);
const inAllLanguages = (text: string) => ({ en: text, zh: text, de: text });
const eventTime = (time: string) => ({ time, zone: "+01:00" });

const declaration = (regime: Regime) => ({
  regime,
  transport_document: "ES400117",
  packages: 3,
  gross_grams: 414_000,
  lines: [
    {
      product: PRODUCT,
      tariff: "6302310090",
      description: "Duvet covers of cotton",
      origin: "CN",
      quantity: { value: 220, scale: 0, unit: "H87" as const },
      net_grams: 253_000,
      gross_grams: 320_000,
      procedures: [],
      identifiers: { merchant: "P" },
      certificates: [],
    },
  ],
  rules: "eu-2026-11-01",
});
const DECLARED_VALUES = { currency: "EUR", freight: 386_40, lines: [4_061_20] };
const PERSONS = { exporter: { name: "Jilin Textiles" }, consignee: { name: "Rhein Home" }, consumer: false };

export const filingDraft = (regime: Regime = "eu-h1"): FilingDraft => ({
  regime,
  body: { number: "S-7-h1", shipment: SHIPMENT, declaration: declaration(regime) },
  private: { values: DECLARED_VALUES, persons: PERSONS },
  cells: [{ cell: "declaration.lines.0.tariff", code: "18 09", record: PACKING_RECORD }],
  missing: ["declaration.lines.0.manufacturer"],
  ways: [{ sale: { buyer: "business", online: true }, ways: [] }],
});

export const GROSS_MASS_FINDING: CaseFinding = {
  points: 20,
  check: "mass",
  level: "contradiction",
  field: "declaration.gross",
  against: "waybill.gross",
  records: [DECLARATION_RECORD, PACKING_RECORD],
  reason: inAllLanguages("Declared are 414 kg, and 441 kg were packed."),
};
const VAGUE_DESCRIPTION_FINDING: CaseFinding = {
  points: 3,
  check: "description",
  level: "look",
  field: "declaration.lines.0.description",
  records: [DECLARATION_RECORD],
  reason: inAllLanguages("Say how they are woven."),
};

const TRADE_DOCUMENTS: Papers = {
  waybill: { record: PACKING_RECORD, number: "ES400117", gross: "441", packages: 3 },
  declaration: {
    record: DECLARATION_RECORD,
    number: "S-7-h1",
    regime: "eu-h1",
    transport_document: "ES400117",
    destination: "DE",
    currency: "EUR",
    goods: "4061.2",
    gross: "414",
    packages: 3,
    procedures: [],
    lines: [
      {
        number: 1,
        item: PRODUCT,
        tariff: "6302310090",
        quantity: "220",
        total: "4061.2",
        origin: "CN",
        measures: [],
        procedures: [],
        certificates: [],
      },
    ],
  },
  orders: [],
  payments: [],
  packed: [{ record: PACKING_RECORD, item: PRODUCT, quantity: "220", origin: "CN", materials: [] }],
  certificates: [],
  earlier: [],
};

const filingRow = (overrides = {}) => ({
  ...lotRow(0),
  subject: FILING,
  type: "filing",
  number: "S-7-h1",
  ...overrides,
});

/** A customs case with the given findings. */
export const customsCase = (findings = [GROSS_MASS_FINDING, VAGUE_DESCRIPTION_FINDING]): CustomsCase => ({
  row: filingRow({ status: "waiting" }),
  clock: { since: "2026-11-19T06:00:00.000Z", waited: 180, held: 0 },
  appeals: [],
  findings,
  agreed: ["quantity", "packages"],
  holds: [
    {
      points: 10,
      filing: `filing:${ME}:S-6`,
      record: "6e".repeat(32),
      decision: "hold",
      reason: inAllLanguages("The invoice was missing."),
      at: eventTime("2026-10-02T08:00:00.000Z"),
    },
  ],
  points: findings.reduce((sum, one) => sum + one.points, 10),
  file: {
    papers: TRADE_DOCUMENTS,
    valuation: {
      basis: "eu-border",
      incoterm: "DAP",
      currency: "EUR",
      goods: "4061.2",
      invoiced_freight: "386.4",
      steps: [
        { cost: "on-carriage", subtract: true, amount: null, required: true },
        { cost: "additions", subtract: false, amount: null, required: false },
      ],
      value: null,
      lines: [],
    },
    landed: {
      goods: 4_061_20,
      freight: 386_40,
      charges: [
        {
          what: inAllLanguages("Duty by the tariff"),
          amount: null,
          at_sale: false,
          by_tariff: true,
          rule: "eu-tariff",
          source: "Regulation (EEC) No 2658/87",
          read: "2026-12-20",
          confidence: "high",
        },
      ],
      total: 4_447_60,
      complete: false,
    },
    certificates: [
      { subject: `certificate:${OFFICE}:C-1`, standard: "EN 71", issuer: OFFICE, declared: "valid", today: "revoked" },
    ],
    badges: [
      {
        kind: "certificate",
        certificate: `certificate:${OFFICE}:C-1`,
        record: null,
        key: null,
        standard: "EN 71",
        number: "C-1",
        goods: [],
        issuer: { party: OFFICE, name: { en: "Laboratory" }, roles: [], standing: "not-vouched", vouched_by: [] },
        attributed_to: null,
        valid_from: null,
        valid_until: null,
        inspected: null,
        outcome: null,
        note: null,
        status: "revoked",
        trusted: false,
      },
    ],
    origins: [
      {
        lot: `lot:${ME}:L-0`,
        record: PACKING_RECORD,
        place: { name: "Jilin" },
        at: eventTime("2026-09-01T08:00:00.000Z"),
        origin: "CN",
      },
    ],
    bases: [
      {
        id: "eu-hold",
        source: "Regulation (EU) No 952/2013, Article 188",
        read: "2026-12-20",
        confidence: "high",
        about: inAllLanguages("Papers are verified."),
        regimes: ["eu-h1"],
        decisions: ["hold", "inspect"],
      },
    ],
    names: {},
  },
});

export function filingDetail(regime: Regime = "eu-h1"): Detail {
  const view: FilingView = {
    subject: FILING,
    number: "S-7-h1",
    owner: ME,
    shipment: SHIPMENT,
    status: "waiting",
    declaration: { ...declaration(regime), authority: OFFICE },
    versions: [{ record: ENTRY.id, at: "2026-11-19T06:32:00.000Z", reason: null, changes: [] }],
    requests: [],
    decisions: [],
    withdrawn: null,
    clock: { since: "2026-11-19T06:00:00.000Z", waited: 180, held: 0 },
  };
  return {
    ...lotDetail(FILING),
    row: filingRow({ status: "waiting" }),
    view: { type: "filing", ...view },
    timeline: [{ ...ENTRY, private: { values: DECLARED_VALUES } }],
    actions: [{ kind: "customs.decided", refused: null }],
  };
}

export const cebExport = (port: string): CebExport => ({
  particulars: {
    at: "2026-11-20T03:00:00.000Z",
    sender: { name: "吉林纺织" },
    exchange: "DXPENT0000012345",
    platform: {},
    carrier: {},
    agent: {},
    producer: {},
    office: "9005",
    border: "9002",
    leaves: "2026-12-03",
    transport: "rail",
    port,
    simplified: true,
    models: ["无品牌"],
    units: [
      { product: PRODUCT, tariff: "6302310090", sold_in: "H87", first: { code: "", factor: null }, second: null },
    ],
  },
  known_units: [
    { code: "032", name: inAllLanguages("平方米"), equals: "MTK" },
    { code: "035", name: inAllLanguages("千克"), equals: "KGM" },
  ],
  measures: [[]],
  problems: port ? [] : [{ code: "format.missing", field: "particulars.port", values: {}, retry: false }],
  files: port ? [{ name: "CEB603-S-7-unsigned.xml", content: btoa("<xml/>"), path: null, size: 6 }] : [],
});
