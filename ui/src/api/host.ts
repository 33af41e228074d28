// The UI's only interface to the core: requests go through `call`, and events arrive through `listen`.

import type * as G from "./generated";
import { httpTransport } from "./http";

/** The reply type of each call. */
export interface Replies {
  session: G.Session;
  "set-up": G.Session;
  "found-network": G.Session;
  "join-firm": G.Session;
  restore: G.RestoredBackup;
  "load-sample": G.Session;
  "leave-sample": G.Session;
  "step-into": G.Session;
  unlock: G.Session;
  home: G.Home;
  search: G.SearchResults;
  tariff: G.TariffLine[];
  places: G.PlaceMatch[];
  locate: G.PlaceLocation[];
  list: G.Rows;
  open: G.Detail;
  trace: G.Trace;
  epc: G.EpcPage;
  "recall-impact": G.RecallImpact;
  "recall-templates": G.RecallTemplate[];
  "recall-preview": G.RecallHoldings;
  "recall-list": G.GeneratedFile;
  "recall-review": G.RecallReview;
  "recall-cases": G.RecallSummary[];
  "recall-case": G.RecallPage;
  "recall-paper": G.GeneratedFile;
  "recall-progress": G.SignResult;
  "recall-end": G.Review;
  "recall-allow": G.SignResult;
  parties: G.PartyView[];
  "party-choices": G.PartyChoices;
  "erase-preview": G.ErasurePreview;
  erase: G.ErasureLine[];
  erasures: G.ErasureLine[];
  "save-draft": G.Draft;
  drafts: G.Draft[];
  "discard-draft": G.Done;
  check: G.CheckResult;
  review: G.Review;
  sign: G.SignResult;
  record: G.RecordDetail;
  blocks: G.Blocks;
  records: G.Records;
  verify: G.Verdict;
  "verify-code": G.Verdict;
  "pin-network": G.PinnedNetwork[];
  "unpin-network": G.PinnedNetwork[];
  pinned: G.PinnedNetwork[];
  export: G.ExportReply;
  audiences: G.AudienceChoices;
  paper: G.ExportReply;
  "paper-options": G.PaperOptions;
  "paper-set": G.GeneratedFile;
  "transport-paper": G.TransportFile;
  "transport-options": G.TransportOptions;
  "report-customers": string[];
  "status-report": G.GeneratedFile;
  serials: G.SerialsPage;
  "serials-issue": G.SeriesLine;
  "serials-withdraw": G.SignResult;
  "serial-check": G.SerialCheck;
  "shipment-serials": G.ShippedSerialsLine[];
  "shipment-serials-save": G.ShippedSerialsLine[];
  labels: G.LabelFile;
  "label-preview": G.LabelDrawing;
  "sscc-settings": G.SsccSettings;
  "sscc-save": G.SsccSettings;
  passport: G.PassportStatus;
  "passport-save": G.SignResult;
  "passport-journey": G.SignResult;
  "passport-file": G.GeneratedFile;
  "passport-publish": G.PassportSite;
  letterhead: G.LetterheadSettings;
  "letterhead-save": G.SignResult;
  "import-preview": G.ImportPreview;
  "import-template": G.GeneratedFile;
  "saved-views": G.SavedView[];
  "save-view": G.SavedView[];
  "reset-damaged": null;
  "delete-view": G.SavedView[];
  "edit-rows": G.RowEdits;
  worklist: G.WorklistPage;
  "worklist-export": G.GeneratedFile;
  "officer-case": G.OfficerCase | null;
  "declarations-open": G.OpenedDeclarations;
  "declarations-remove": G.RemovedDeclarations;
  "declaration-decide": G.Done;
  "filing-mrn": string | null;
  "mrn-save": G.Done;
  "risk-model": G.RiskModelSummary | null;
  "risk-train": G.RiskModelSummary;
  "risk-model-remove": G.Done;
  "export-list": G.GeneratedFile;
  "import-start": G.ImportProgress & { import?: string };
  "import-progress": G.ImportProgress;
  "import-cancel": G.ImportProgress;
  "status-problems": G.StatusProblems;
  "status-resolve": G.StatusProblems;
  "status-log": G.ShipmentStatus[];
  settings: G.Settings;
  "change-settings": G.Settings;
  proxy: G.ProxySetting;
  "set-proxy": G.ProxySetting;
  "test-connection": G.ConnectionResult[];
  "confirm-votes-lost": G.Session;
  "confirm-clock": G.Session;
  "set-folder-access": G.Session;
  "set-clock-check": G.Session;
  network: G.NetworkPage;
  "open-to-others": G.NetworkPage;
  "seat-make": G.GeneratedFile;
  invite: G.InvitationReply;
  applications: G.ApplicationsPage;
  apply: G.ApplicationsPage;
  decide: G.SignResult;
  "approve-rules": G.NetworkPage;
  trust: G.NetworkPage;
  "bring-look": G.MigrationPreview;
  bring: G.MigrationResult;
  "edit-conflict-seen": null;
  desks: G.DirectExchangeOverview;
  "desk-listen": G.DirectExchangeOverview;
  "desk-meet": G.DirectExchangeOverview;
  "desk-forget": G.DirectExchangeOverview;
  "desk-choose": G.DirectExchangeOverview;
  "aside-done": G.DirectExchangeOverview;
  "sign-again": G.SignedAgain;
  mailbox: G.MailboxPage;
  "mailbox-quota": G.MailboxPage;
  "message-send": G.Done;
  "messages-read": G.Done;
  "document-attach": G.AttachedFile;
  "document-detach": G.Done;
  "picture-keep": G.StoredPicture;
  picture: G.PictureReply;
  documents: G.DocumentsPage;
  "document-save": G.GeneratedFile;
  keys: G.KeysPage;
  "kit-make": G.CreatedKit;
  "kit-try": G.KitTestResult;
  "kit-forget": G.KeysPage;
  "next-root": G.NextKey;
  recover: G.Review;
  backup: G.WrittenBackup;
  feeds: G.FeedsPage;
  sightings: G.SightingsPage;
  opinions: G.OpinionsPage | null;
  "tender-orders": G.TenderOrder[];
  "tender-export": G.GeneratedFile;
  "pledge-totals": G.PledgeTotals | null;
  "tender-review": G.Review;
  "sighting-record": G.Done;
  "serials-mark": G.Done;
  "sanctions-import": G.SanctionsList;
  "sanctions-remove": G.SanctionsList[];
  "sanctions-screen": G.SanctionsScreening;
  "sanctions-clear": G.Done;
  "sanctions-export": G.GeneratedFile;
  "feeds-check": G.FeedsPage;
  "feed-folder": G.FeedsPage;
  "feed-save": G.FeedsPage;
  "feed-remove": G.FeedsPage;
  updates: G.Updates;
  "set-automatic-updates": G.Updates;
  "check-update": G.Updates;
  "download-update": G.Updates;
  "install-update": G.Updates;
  "daily-backup": G.DailyBackup;
  "set-daily-backup": G.DailyBackup;
  notes: G.NotesPage;
  "note-add": G.SignResult;
  "shipment-map": G.ShipmentMap;
  temperature: G.TemperaturePage;
  "temperature-preview": G.TemperaturePage;
  "temperature-save": G.SignResult | null;
  "note-share": G.SignResult;
  "note-remove": G.SignResult;
  "review-lot": G.Review;
  fsck: G.Fsck;
  repair: G.RepairResult;
  consequences: G.RecordEffects;
  "packing-draft": G.PackingDraft;
  "bulk-draft": G.BulkDraft;
  "bulk-preview": G.BulkPreview;
  "bulk-sign": G.BulkResult;
  trains: G.Train[];
  "packing-preview": G.PackingPreview;
  "packing-review": G.PackingReview;
  "packing-list": G.PackingList;
  "shipment-outlook": G.ShipmentOutlook;
  shipped: G.Shipped;
  count: G.CountSheet;
  "count-scan": G.ScanAnswer;
  "count-change": G.CountSheet;
  "count-preview": G.ReceiptPreview;
  "count-sign": G.SignResult;
  receipts: G.ReceivingPage;
  conformity: G.ConformityReport;
  "conformity-rules": G.ConformityRules;
  "conformity-change": G.SignResult;
  "supplier-claims": G.SupplierClaims;
  "supplier-claim-save": G.SignResult;
  "supplier-claims-send": G.Done;
  "supplier-claims-export": G.GeneratedFile;
  tickets: G.ServiceTicketLine[];
  "ticket-save": G.SignResult;
  "usual-packing": G.UsualPacking | null;
  "set-usual-packing": G.SignResult;
  "order-draft": G.OrderDraft;
  "order-products": G.CatalogProduct[];
  "order-lines": G.PastedLines;
  "order-review": G.Review;
  "order-sheet": G.OrderSheet;
  "customer-terms": G.CustomerTerms;
  "customer-terms-save": G.SignResult;
  "price-lists": G.PriceLists;
  "price-list-save": G.SignResult;
  billing: G.BillingPage;
  "billing-draft": G.BillingDraft;
  "billing-review": G.Review;
  "payment-review": G.Review;
  "customer-account": G.CustomerAccount;
  "bank-accounts": G.OwnBankAccount[];
  "bank-account-review": G.Review;
  "contract-templates": G.ClauseTemplate[];
  "contract-clause": G.LocalText;
  "contract-replay": G.ContractReplay;
  "credit-entries": G.ContestableEntry[];
  "filing-draft": G.FilingDraft;
  "customs-check": G.CustomsCase[];
  "filing-data": G.FilingData;
  "filing-file": G.GeneratedFile;
  "customs-receipts": G.FilingReceipts;
  "customs-receipts-import": G.CustomsReceiptsRead;
  "customs-rules": G.CustomsRules;
  "customs-rules-change": G.CustomsRules;
  "customs-rules-file": G.GeneratedFile;
  "ceb-export": G.CebExport;
  "declaration-draft": G.DeclarationDraft;
  "declaration-review": G.DeclarationReview;
  "declaration-file": G.GeneratedFile;
  grants: G.GrantsPage;
  credit: G.CreditPage;
  "credit-prove": G.CreditProofFile;
  "credit-prove-review": G.Review;
  "credit-proof": G.CreditProofCheck | null;
  "credit-check": G.CreditProofCheck;
  "loan-preview": G.LoanSchedule;
  "loan-review": G.Review;
  "loan-step-review": G.Review;
  loan: G.LoanSheet;
  "lending-assessment": G.LendingAssessment;
  "lending-book": G.LendingBook;
  "lending-export": G.GeneratedFile;
  "lending-limit-save": G.SignResult;
  promise: G.DepositModelPage;
  about: G.About;
}

export type ReplyOf<C extends G.Call> = Replies[C["call"]];

/** An event pushed by the core. */
export type CoreEvent =
  | { event: "touched"; subjects: string[] }
  | { event: "import"; import: string }
  | { event: "repair"; height: number; of: number }
  | { event: "session" };

/** A connection to the core: Tauri IPC, or HTTP to `sealroad serve`. */
export interface Transport {
  send(request: G.Call): Promise<unknown>;
  listen(listener: (event: CoreEvent) => void): () => void;
  /** Saves base64 content in the download folder and returns the path. Only the window can. */
  save?(name: string, content: string): Promise<string>;
}

let transport: Promise<Transport> | null = null;

export function isTauri(): boolean {
  return typeof window !== "undefined" && "__TAURI_INTERNALS__" in window;
}

function getTransport(): Promise<Transport> {
  // Load the Tauri transport lazily, so that a browser never fetches it.
  transport ??= isTauri() ? import("./tauri").then((m) => m.tauriTransport) : Promise.resolve(httpTransport());
  return transport;
}

/** Replaces the transport, for tests. */
export function setTransport(replacement: Transport): void {
  transport = Promise.resolve(replacement);
}

/** Sends a request to the core. Rejects with a `UserError`. */
export async function call<C extends G.Call>(request: C): Promise<ReplyOf<C>> {
  return (await (await getTransport()).send(request)) as ReplyOf<C>;
}

/** Subscribes to core events and returns the unsubscribe function. */
export function listen(listener: (event: CoreEvent) => void): () => void {
  let stop: (() => void) | null = null;
  let cancelled = false;
  getTransport().then((d) => {
    if (!cancelled) stop = d.listen(listener);
  });
  return () => {
    cancelled = true;
    stop?.();
  };
}

/** How the window saves a file; undefined in a browser. */
export const fileSaver = async () => (await getTransport()).save;

/** A browser cannot name a folder of the machine. */
export const canPickFolder = isTauri;

/** Asks for a folder in the system's dialog; null if it is cancelled. */
export const pickFolder = async (): Promise<string | null> => (await import("./tauri")).openFolderDialog();
