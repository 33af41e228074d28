// A mock core with canned replies, for tests only.

import type {
  Call,
  Detail,
  PartyChoice,
  RepairResult,
  Row,
  Session,
  TariffLine,
  TimelineEntry,
  Verdict,
} from "../api/generated";
import type { CoreEvent, Transport } from "../api/host";
import { ALLIANCE_PAGE, INVITATION, MIGRATION_PAGE } from "../features/membership/alliance/fixtures";
import { EXCHANGE_PAGE } from "../features/membership/direct-exchange/direct-exchange.fixtures";
import { CLERK_KEY, KEYS_PAGE, RECOVERY_KIT } from "../features/membership/parties/keys/fixtures";

export const ME = "did:key:z6MkmeMeMeMeMeMeMeMeMeMeMeMeMeMeMeMeMeMeMeMeMeMeMe";
const PROFILE = {
  name: { en: "Jilin Textiles", zh: "吉林纺织", de: "Jilin Textil" },
  country: "CN",
  identifiers: [],
  roles: ["exporter" as const],
};
const PARTY = { subject: `party:${ME}:self`, party: ME, profile: PROFILE, mandates: [] };
const PLACE = { name: "Changchun", country: "CN", locode: "CNCGC" };
const EVENT_TIME = { time: "2026-11-19T06:31:00.000Z", zone: "+08:00" };

export const FIRST_RUN_SESSION: Session = {
  stage: "first-run",
  locked: false,
  sample: false,
  party: null,
  party_view: null,
  key_label: "",
  key: null,
  key_standing: null,
  shoes: [],
  network: null,
  height: 0,
  time: null,
  validators: [0, 0],
  shared: false,
  unsent: 0,
  drafts: 0,
  simulated_clock: false,
  key_store: "none",
  language: "en",
  halted: null,
};

/** The updates of a build without a source. */
export const NO_UPDATES = {
  version: "0.1.0",
  source: null,
  automatic: false,
  checked: null,
  failed: null,
  offer: null,
  can_install: false,
  backup: null,
};

export const READY_SESSION: Session = {
  ...FIRST_RUN_SESSION,
  stage: "ready",
  party: ME,
  party_view: PARTY,
  key: ME,
  key_standing: "root",
  height: 48_120,
  time: "2026-11-20T03:01:00.000Z",
  validators: [3, 4],
  shared: true,
  unsent: 4,
  key_store: "file",
};

/** Answers a search among these firms, by identifier, name or alias. */
export function partyChoices(firms: Array<Pick<PartyChoice, "id" | "name"> & Partial<PartyChoice>>, text: string) {
  const found = firms.filter((firm) => JSON.stringify(Object.values(firm)).toLowerCase().includes(text.toLowerCase()));
  const choices = found.slice(0, 50).map((firm) => ({ number: null, country: null, aliases: [], ...firm }));
  return { choices, more: found.length > choices.length, next_number: "P-0001" };
}

export function lotRow(n: number): Row {
  return {
    subject: `lot:${ME}:L-${n}`,
    type: "lot",
    number: `L-${n}`,
    name: { en: `Yarn ${n}`, zh: `纱 ${n}`, de: `Garn ${n}` },
    code: null,
    quantity: { value: 5_000 + n, scale: 1, unit: "KGM" },
    status: n % 2 ? "single-sourced" : "ok",
    place: { en: "Changchun", zh: "长春", de: "Changchun" },
    country: null,
    at: "2026-11-20T03:01:00.000Z",
    due: null,
    expected: null,
    exceptions: 0,
    single_sourced: n % 2 === 1,
    recalled: false,
    shipment: null,
    owner: PROFILE.name,
  };
}

export const ENTRY: TimelineEntry = {
  id: "ab".repeat(32),
  payload: {
    kind: "supply-chain.lot-made.1",
    body: {
      number: "L-0",
      product: `product:${ME}:Y`,
      quantity: { value: 5_000, scale: 1, unit: "KGM" },
      place: PLACE,
      at: EVENT_TIME,
      origin: "CN",
    },
  },
  party: ME,
  party_name: PROFILE.name,
  claimed: EVENT_TIME.time,
  witnessed: "2026-11-19T06:32:00.000Z",
  height: 7,
  status: "confirmed",
  on_behalf: null,
  on_behalf_name: null,
  sources: 1,
  corrected_by: null,
  suspected: false,
};

export function lotDetail(subject: string): Detail {
  const row = { ...lotRow(0), subject };
  return {
    row,
    view: {
      type: "lot",
      subject,
      number: "L-0",
      product: `product:${ME}:Y`,
      made: { value: 5_000, scale: 1, unit: "KGM" },
      left: { value: 3_000, scale: 1, unit: "KGM" },
      place: PLACE,
      at: EVENT_TIME,
      origin: "CN",
      owner: ME,
      maker: null,
      single_sourced: true,
      inputs: [],
      outputs: [],
      shipments: [],
      items: 0,
      recalls: [],
      inspections: [],
      difference: null,
    },
    timeline: [ENTRY],
    names: {},
    actions: [
      { kind: "supply-chain.processed", refused: null },
      { kind: "supply-chain.recall-ended", refused: "supply-chain.recall-unknown" },
      { kind: "supply-chain.inspected", refused: "shared.rule-set" },
    ],
    inherited_recalls: [],
    source: null,
  };
}

const PLACES = [
  { name: "Changchun", country: "CN", locode: "CNCGC", point: { lat_e6: 43_880_000, lon_e6: 125_320_000 } },
  { name: "Duisburg", country: "DE", locode: "DEDUI", point: { lat_e6: 51_430_000, lon_e6: 6_770_000 } },
].map((place) => ({ place, official_name: place.name, region: null }));

const BED_LINEN: Pick<TariffLine, "heading" | "chapter"> = {
  heading: { en: "Bed linen, table linen", zh: "床上用品、桌布", de: "Bettwäsche, Tischwäsche" },
  chapter: { en: "Other textile goods", zh: "其他纺织制品", de: "Andere Textilwaren" },
};

const TARIFF_LINES: TariffLine[] = [
  { ...BED_LINEN, code: "6302", subheading: null, word: null },
  { ...BED_LINEN, code: "630221", subheading: { en: "Bed linen; of cotton, printed" }, word: "bed linen" },
  { ...BED_LINEN, code: "630231", subheading: { en: "Bed linen; of cotton" }, word: "bed linen" },
];

export const VERDICT: Verdict = {
  report: {
    verdict: "refused",
    first_failed: "completeness",
    checks: ["canonical bytes", "signature", "mandate", "inclusion", "history", "quorum"]
      .map((name) => ({ name, passed: true, reason: null as string | null }))
      .concat([{ name: "completeness", passed: false, reason: "subjects/0" }]),
    not_proved: [],
    as_of: null,
    network: null,
  },
  about: null,
  name: null,
  maker: null,
  timeline: [],
  journey: null,
  named: null,
  recalls: [],
};

export const REPAIR_RESULT: RepairResult = {
  clean: true,
  height: 48_120,
  found: 1,
  left: [],
  given: 2,
  begun_again: false,
  votes_anew: false,
  lost: 0,
  unmended: null,
  recovered: 0,
  losses: { count: 0, first: [] },
  aside: null,
};

const UNMOCKED_CALL_ERROR = { code: "program-fault", field: null, values: {}, retry: false };

const KIT_FILE = { name: "kit.html", content: "", path: "/media/a/Downloads/kit.html", size: 20_480 };

function cannedLedgerReply(request: Call): unknown {
  switch (request.call) {
    case "record":
      return {
        entry: ENTRY,
        text: "{}",
        subjects: [lotRow(0)],
        proof: [{ code: "signature", passed: true, values: { key: ME }, names: {}, detail: "key" }],
        documents: [],
      };
    case "blocks":
      return {
        blocks: [{ height: 7, id: "cd".repeat(32), time: EVENT_TIME.time, records: 1, header: "{}", signers: [3, 4] }],
        height: 7,
      };
    case "records":
      return { records: [ENTRY], total: 1 };
    case "consequences":
      return { moved: [], followed: [], cut: false };
    case "network":
    case "approve-rules":
    case "open-to-others":
    case "trust":
      return ALLIANCE_PAGE;
    case "address-reach":
      return "local-network";
    case "seat-make":
      return { name: "seat.json", content: btoa(JSON.stringify(INVITATION.seats[0])), path: null, size: 400 };
    case "bring-look":
      return MIGRATION_PAGE;
    case "bring":
      return { records: request.subjects.length, refused: [], page: MIGRATION_PAGE };
    case "invite": {
      const content = btoa(String.fromCharCode(...new TextEncoder().encode(JSON.stringify(INVITATION, null, 2))));
      const file = { name: "invitation.json", content, path: null, size: content.length };
      return { file, link: `sealroad-alliance:${content.replaceAll("=", "")}.end` };
    }
    case "desks":
    case "desk-listen":
    case "desk-meet":
    case "desk-forget":
    case "desk-choose":
    case "aside-done":
      return EXCHANGE_PAGE;
    case "document-attach":
      return { id: request.name, name: request.name, media_type: request.media_type, size: atob(request.file).length };
    case "document-detach":
      return {};
    case "documents":
      return { documents: EXCHANGE_PAGE.documents };
    case "document-save":
      return { name: "file.pdf", content: "", path: request.to ?? "/media/a/Downloads/file.pdf", size: 20_480 };
    case "applications":
      return { own: null, pending: [] };
    case "repair":
      return REPAIR_RESULT;
    case "sscc-settings":
      return { prefix: "", extension: 0, next: 1 };
    case "letterhead":
      return { logo: "", stamp: "", signature: "", signatory: "", contact: [], contract_terms: [] };
    case "audiences":
      return { suggested: "public", public: true, parties: [] };
    case "verify":
      return VERDICT;
    case "about":
      return { version: "0.1.0", folder: "data", sizes: { "ledger.db": 4096 }, last_backup: null };
    default:
      return cannedSharingReply(request);
  }
}

function cannedSharingReply(request: Call): unknown {
  switch (request.call) {
    case "readers":
      return { anybody: false, firms: [] };
    case "partner-connections":
      return { connections: [], is_main: true, has_storage: false, storage: null };
    case "grants":
      return { available: true, given: [], received: [] };
    default:
      return cannedWebsiteReply(request);
  }
}

function cannedWebsiteReply(request: Call): unknown {
  switch (request.call) {
    case "website-status":
    case "parcels-site":
      return { base_url: null };
    case "website-lost-recalls":
      return [];
    case "storage":
      return { setting: null, base_url: null };
    default:
      return cannedKeysReply(request);
  }
}

function cannedKeysReply(request: Call): unknown {
  switch (request.call) {
    case "passport":
      return null;
    case "opinions":
      return { tally: null, current: true, own: null, order: null };
    case "shops":
    case "edit-conflicts":
    case "similar-partners":
      return [];
    case "import-answers":
      return { answers: [], total: 0 };
    case "import-history":
      return { imports: [], total: 0 };
    case "certificate-files":
      return { files: [], readers: [] };
    case "filing-documents":
      return { documents: [], awaited: 0, answers: {} };
    case "filing-concerns":
      return { filings: 0 };
    case "notes":
      return { notes: [], readers: [] };
    case "goods-receipts":
      return [];
    case "temperature":
      return { limits: null, series: [], incomplete: false, readers: [], file: null };
    case "supplier-returnable":
      return { goods: [], returns: [] };
    case "stock-movements":
      return { total: 0, rows: [] };
    case "serials":
      return { subject: request.subject, series: [], serials: 0 };
    case "shipment-serials":
      return [];
    case "shipment-progress":
      return null;
    case "sanctions-screen":
      return { lists: [], screened: 0, hits: [] };
    case "number-series":
      return { pattern: "SH-{#}", restart: "period", is_set: false, learnt_from: null, next: "SH-1", counter: 1 };
    case "sign-again":
      return { records: [] };
    case "party-choices":
      return partyChoices([{ id: ME, name: PROFILE.name }], request.text);
    case "script-access":
      return null;
    case "updates":
      return NO_UPDATES;
    case "daily-backup":
      return { folder: null, written: null, failed: null, losses: { count: 0, first: [] } };
    case "keys":
    case "kit-forget":
      return KEYS_PAGE;
    case "kit-make":
      return { key: RECOVERY_KIT.key, fingerprint: RECOVERY_KIT.fingerprint, file: KIT_FILE };
    case "kit-try":
      return { key: RECOVERY_KIT.key, fingerprint: RECOVERY_KIT.fingerprint, named: true };
    case "next-root":
      return { key: CLERK_KEY.key, fingerprint: CLERK_KEY.fingerprint };
    case "concerns":
      return { found: [], unknown: [], clear: [] };
    case "badges":
      return { badges: [], claims: [] };
    case "recall-cases":
    case "set-offs":
      return [];
    default:
      throw UNMOCKED_CALL_ERROR;
  }
}

function cannedGoodsReply(request: Call): unknown {
  switch (request.call) {
    case "sales-report":
      return { months: [], currencies: [], currency: "", total: { net: 0, months: [], opening: 0 }, rows: [] };
    case "account-balances":
      return { rows: [], totals: [], row_count: 0, is_incomplete: false };
    case "unknown-lots-total":
      return { value: 0, scale: 0, unit: "H87" };
    case "our-article":
    case "payable-book":
    case "invoice-match":
      return null;
    case "payable-history":
      return [];
    case "payables":
      return { rows: [], total: 0, open: [] };
    case "supplier-articles":
    case "list-figures":
      return [];
    default:
      return cannedLedgerReply(request);
  }
}

function cannedReply(request: Call, session: Session): unknown {
  switch (request.call) {
    case "session":
      return session;
    case "settings":
      return { language: "en", scheme: "light", sounds: false };
    case "change-settings":
      return request.settings;
    case "home":
      return {
        now: [{ code: "unsent", subject: null, row: null, draft: null, time: null, values: { count: "4" }, names: {} }],
        waiting: [],
        watch: [],
        thread: null,
      };
    case "list": {
      const rows = Array.from({ length: request.limit }, (_, n) => lotRow(request.offset + n)).filter(
        (_, n) => request.offset + n < 250,
      );
      return { rows, total: 250, chips: { all: 250, recalled: 0, "single-sourced": 125 } };
    }
    case "open":
      return lotDetail(request.subject);
    case "trace":
      return {
        nodes: [
          { row: lotRow(0), step: 0 },
          { row: lotRow(1), step: -1 },
        ],
        edges: [{ from: lotRow(1).subject, to: lotRow(0).subject, quantity: lotRow(1).quantity, record: ENTRY.id }],
        cut: false,
      };
    case "tariff":
      return TARIFF_LINES.filter(
        (line) => line.code.startsWith(request.text.replace(".", "")) || /linen/.test(request.text),
      );
    case "places":
      return PLACES.filter(({ place }) =>
        `${place.name} ${place.locode}`.toLowerCase().includes(request.text.toLowerCase()),
      );
    case "locate":
      return request.places.map(() => ({ point: null, zone: null }));
    case "parties":
      return [PARTY];
    case "drafts":
    case "pinned":
      return [];
    case "save-draft":
      return { id: request.id ?? "d1", kind: request.kind, form: request.form, changed: EVENT_TIME.time };
    case "check":
      return { problems: [] };
    case "review":
      return {
        review: "r1",
        records: request.payloads.map((payload) => ({
          payload,
          text: JSON.stringify(payload),
          subjects: [lotRow(0)],
          consequences: [{ code: "consequence.permanent", values: {}, names: {} }],
          documents: [],
        })),
        fingerprint: "1732 37d6 17bc 0519",
        problems: [],
      };
    case "sign":
      return { records: [[ENTRY.id, "signed"]] };
    default:
      return cannedGoodsReply(request);
  }
}

export interface MockTransport extends Transport {
  requests: Call[];
  session: Session;
  /** Per-test handlers that take precedence over the canned replies. */
  overrides: { [C in Call["call"]]?: (request: Extract<Call, { call: C }>) => unknown };
  emit(event: CoreEvent): void;
}

export function mockTransport(session: Session): MockTransport {
  const listeners = new Set<(event: CoreEvent) => void>();
  const transport: MockTransport = {
    requests: [],
    session,
    overrides: {},
    async send(request) {
      transport.requests.push(request);
      const override = transport.overrides[request.call] as ((request: Call) => unknown) | undefined;
      return override ? override(request) : cannedReply(request, transport.session);
    },
    listen(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    emit(event) {
      for (const listener of listeners) listener(event);
    },
  };
  return transport;
}
