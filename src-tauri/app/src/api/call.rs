//! The application's API: every call that the desktop UI, a browser or the CLI can make. Requests and replies are JSON;
//! files are base64. The UI uses no other interface.

use super::*;
use crate::error::UserError;
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeMap;
use systems::Payload;
use systems::contracts::records::Clause;
use systems::credit::deposit_model::{CurveParameter, Trade};
use systems::customs::formats::ceb::Particulars;
use systems::customs::records::Regime;
use systems::marketplace::view::OfferFilter;
use systems::parties::records::ContactPerson;
use ts_rs::TS;

/// An API request.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(tag = "call", rename_all = "kebab-case", deny_unknown_fields)]
pub enum Call {
    /// The status line: our identity, how current the ledger is, and unsent records. → [`Session`]
    Session {},
    /// First run: create a solo ledger for our firm, or join an alliance. → [`Session`]
    SetUp {
        /// The firm.
        profile: systems::parties::records::Profile,
        /// Encrypts the keystore where the system has no keychain; at least 8 characters. None: use the keychain.
        passphrase: Option<String>,
        /// Invitation file of the network to join, base64; the firm registers once it is admitted. None: create a solo
        /// ledger.
        #[serde(default)]
        #[ts(optional)]
        invitation: Option<String>,
        /// With an invitation: whom the operators can call about the application, at most 200 characters.
        #[serde(default)]
        #[ts(optional)]
        contact: Option<String>,
        /// With an invitation: also offer to run a validator here, which others reach at this `host:port`.
        #[serde(default)]
        #[ts(optional)]
        validator: Option<String>,
    },
    /// First run: found a network with our firm as its only validator; others apply by its invitation. → [`Session`]
    FoundNetwork {
        /// The network's name, 1–100 characters; none: the firm's.
        name: Option<String>,
        /// The firm.
        profile: systems::parties::records::Profile,
        /// Encrypts the keystore, as in `set-up`.
        passphrase: Option<String>,
        /// Where others reach this machine, `host:port`.
        address: String,
        /// Whether anybody may register and write without admission, paying with stamps. It cannot be changed.
        #[serde(default)]
        #[ts(optional)]
        open: Option<bool>,
        /// Of an open network: the first difficulty of its stamps, 8–24; none: 18.
        #[serde(default)]
        #[ts(optional)]
        difficulty: Option<u32>,
    },
    /// First run: add this machine to a firm that is already on a network. Its key is generated here and gets its
    /// mandate from the firm's root key ([`KeysPage`]) or recovery kit (`recover`). → [`Session`]
    JoinFirm {
        /// The network's invitation file, base64.
        invitation: String,
        /// did:key of the firm.
        party: String,
        /// Encrypts the keystore, as in `set-up`.
        passphrase: Option<String>,
        /// The name under which this machine asks the firm for a mandate.
        #[serde(default)]
        #[ts(optional)]
        label: Option<String>,
    },
    /// First run: restore a backup. Its keys stay locked until the passphrase is given or the recovery kit replaces
    /// them. → [`RestoredBackup`]
    Restore {
        /// The backup's folder, an absolute path.
        folder: String,
        /// Refuse a backup that lacks anything.
        #[serde(default)]
        #[ts(optional)]
        only_whole: Option<bool>,
    },
    /// First run: load the sample company. → [`Session`]
    LoadSample {},
    /// Leave the sample company and go back to the first-run choice (the sample ledger is deleted). → [`Session`]
    LeaveSample {},
    /// In the sample only: act as another of its parties. → [`Session`]
    StepInto {
        /// did:key.
        party: String,
    },
    /// Unlock the keystore to enable signing. → [`Session`]
    Unlock {
        /// The passphrase.
        passphrase: String,
    },
    /// The home page. → [`Home`]
    Home {},
    /// Search all subjects. → [`SearchResults`]
    Search {
        /// Keywords, codes or scanned labels, including GS1 element strings and Digital Links.
        text: String,
        /// 1–100.
        limit: u32,
    },
    /// Search the tariff nomenclature (HS 2022), best match first. → `TariffLine[]`
    Tariff {
        /// Keywords in any supported language, or a tariff code or its prefix.
        text: String,
        /// 1–100.
        limit: u32,
    },
    /// Places of UN/LOCODE, best first. → `PlaceMatch[]`
    Places(PlaceQuery),
    /// Coordinates and time zones of places. → `PlaceLocation[]`
    Locate(PlaceList),
    /// One page of a table. → [`Rows`]
    List {
        /// Which table.
        table: Table,
        /// Text filter; empty for all rows.
        text: String,
        /// Only subjects created by this party (did:key).
        #[serde(default)]
        #[ts(optional)]
        by: Option<String>,
        /// Filter for listings.
        #[serde(default)]
        #[ts(optional)]
        offers: Option<OfferFilter>,
        /// Filter chip: `all`, `active` (neither archived nor cancelled), `pending`, `recalled`, `single-sourced` for goods, `late` /
        /// `exception` / `discrepancy` / `open` / `departing` / `in-transit` / `arriving` / `in-house` / `held` for shipments,
        /// `expired` for certificates, `unpaid` for invoices, else a status.
        chip: String,
        /// Column to sort by (a field of [`Row`] or of [`TradeFacts`](super::TradeFacts)).
        sort: String,
        /// Largest first.
        descending: bool,
        /// First row, from 0.
        offset: u32,
        /// 1–500.
        limit: u32,
        /// Only the rows of these days.
        #[serde(default)]
        #[ts(optional)]
        period: Option<super::ListPeriod>,
        /// Filters by conveyance, party, number and subject.
        #[serde(default)]
        #[ts(optional)]
        filter: Option<Box<systems::view::RowFilter>>,
        /// Add each row's date, amounts and references.
        #[serde(default)]
        #[ts(optional)]
        trade: Option<bool>,
    },
    /// The saved views of a table. → [`SavedView`](super::SavedView)`[]`
    SavedViews {
        /// Which table.
        table: Table,
    },
    /// Saves a view and returns all of its table. → [`SavedView`](super::SavedView)`[]`
    SaveView {
        /// The view.
        view: Box<super::SavedView>,
    },
    /// Deletes those of these settings that are damaged. → `null`
    ResetDamaged {
        /// Which settings.
        settings: LocalSettings,
        /// For saved views: their table.
        #[ts(optional)]
        table: Option<Table>,
    },
    /// Deletes a view and returns the others of its table. → [`SavedView`](super::SavedView)`[]`
    DeleteView {
        /// Which table.
        table: Table,
        /// The name of the view.
        name: String,
    },
    /// Previews one change for several products or partners, and opens its review. → [`RowEdits`](super::RowEdits)
    EditRows {
        /// At most 1,000.
        subjects: Vec<String>,
        /// The change.
        change: super::RowChange,
    },
    /// All rows of a table as a file. → [`GeneratedFile`](super::GeneratedFile)
    ExportList {
        /// Which rows, in which order.
        query: super::ListQuery,
        /// The type of file.
        format: super::ListFormat,
        /// The language of its headers: `en`, `zh` or `de`.
        language: String,
    },
    /// The detail page of a subject. → [`Detail`]
    Open {
        /// The subject.
        subject: String,
    },
    /// Where a lot or item comes from and where it went. → [`Trace`]
    Trace {
        /// The subject.
        subject: String,
        /// True for all nodes, however many.
        #[serde(default)]
        #[ts(optional)]
        whole: Option<bool>,
    },
    /// What a recall would reach; nothing is signed. → [`RecallImpact`]
    RecallImpact {
        /// The faulty goods.
        scope: RecallScope,
    },
    /// The terms proposed for common risks. → `RecallTemplate[]`
    RecallTemplates {},
    /// The impact of a recall by holder, as its page will show it. → [`RecallHoldings`]
    RecallPreview {
        /// The faulty goods.
        scope: RecallScope,
    },
    /// The impact of a recall as a workbook. → [`GeneratedFile`]
    RecallList {
        /// The faulty goods.
        scope: RecallScope,
        /// `en`, `zh` or `de`.
        language: String,
    },
    /// Prepare a recall for `sign`, which also sends its notices. → [`RecallReview`]
    RecallReview {
        /// The faulty goods.
        scope: RecallScope,
        /// What holders are told.
        terms: RecallTerms,
        /// The id of the supplier's notice that it acknowledges and passes on.
        #[serde(default)]
        #[ts(optional)]
        notice: Option<String>,
    },
    /// Our recalls and the notices to acknowledge, newest first. → `RecallSummary[]`
    RecallCases {},
    /// A recall or notice with its holders. → [`RecallPage`]
    RecallCase {
        /// Its id or number.
        id: String,
    },
    /// The letters, the notice for consumers or the report of a recall. → [`GeneratedFile`]
    RecallPaper {
        /// Its id or number.
        id: String,
        /// Which.
        paper: RecallPaper,
        /// For letters: only the one to this holder.
        #[serde(default)]
        #[ts(optional)]
        customer: Option<String>,
        /// `en`, `zh` or `de`; without it, each customer's for letters and otherwise English.
        #[serde(default)]
        #[ts(optional)]
        language: Option<String>,
    },
    /// Replace what we have entered about a holder. → [`SignResult`]
    RecallProgress {
        /// The recall's id or number.
        id: String,
        /// A customer's id, or our own.
        holder: String,
        /// Its progress.
        progress: RecallProgress,
    },
    /// Prepare the end of a recall for `sign`. → [`Review`]
    RecallEnd {
        /// Its id or number.
        id: String,
        /// The cause and the measures taken, or why it was unfounded; 1–1,000 code points.
        note: String,
        /// True releases the goods; otherwise they stay recalled.
        withdrawn: bool,
    },
    /// Let a shipment carry recalled goods, for disposal or as a return. → [`SignResult`]
    RecallAllow {
        /// The shipment.
        shipment: String,
        /// False blocks it again.
        allowed: bool,
    },
    /// The EPCIS events of goods or a container, and what is in it now. → [`EpcPage`]
    Epc {
        /// The subject of a lot or item, or an EPC URI or GS1 Digital Link.
        id: String,
    },
    /// All parties, and all partners that are not archived. → `PartyView[]`
    Parties {
        /// Leaves out the partners.
        #[serde(default)]
        #[ts(optional)]
        members: Option<bool>,
    },
    /// Searches all firms for a picker. → `PartyChoices`
    PartyChoices {
        /// Words of a name or number, a did:key or a subject; empty for the first firms by name.
        text: String,
        /// Leaves out the partners that are linked to no member.
        #[serde(default)]
        #[ts(optional)]
        with_key: Option<bool>,
    },
    /// What erasing a person would destroy, and who holds copies. → [`ErasurePreview`]
    ErasePreview {
        /// Our own party, or one of our partners.
        subject: String,
        /// The name of one of its contact persons, present or former; none: the partner itself.
        #[ts(optional)]
        contact: Option<String>,
        /// Which of several contact persons of that name, as the profile has it; none: all of them.
        #[ts(optional)]
        person: Option<ContactPerson>,
    },
    /// Erase a person here, and ask all who hold copies to do so. Irreversible. → `ErasureLine[]`
    Erase {
        /// As in `erase-preview`.
        subject: String,
        /// As in `erase-preview`.
        #[ts(optional)]
        contact: Option<String>,
        /// As in `erase-preview`.
        #[ts(optional)]
        person: Option<ContactPerson>,
        /// Those of the preview's mentions that are destroyed too.
        mentions: Vec<FieldId>,
    },
    /// All erasures with their receipts, newest first. → `ErasureLine[]`
    Erasures {},
    /// Save a draft; also used for autosave. → [`Draft`]
    SaveDraft {
        /// None creates a new draft.
        id: Option<String>,
        /// The form's contents.
        form: Value,
        /// Which form.
        kind: String,
    },
    /// All drafts, newest first. → `Draft[]`
    Drafts {},
    /// Discard a draft. → [`Done`]
    DiscardDraft {
        /// The draft's id.
        id: String,
    },
    /// Validate a payload without signing it. → [`CheckResult`]
    Check {
        /// The payload to validate.
        payload: Box<Payload>,
        /// Its private fields: name → value.
        #[serde(default)]
        #[ts(optional, type = "Record<string, unknown>")]
        private: Option<BTreeMap<String, Value>>,
    },
    /// Build the bytes to be signed and return them for review. → [`Review`]
    Review {
        /// The payloads, in order; 1–1,000.
        payloads: Vec<Payload>,
        /// Ids of attached files, at most 8; only for a single bilateral record, or if the last is an annotation.
        #[serde(default)]
        #[ts(optional)]
        attached: Option<Vec<String>>,
        /// The private fields of each payload: name → value. The payload determines their readers.
        #[serde(default)]
        #[ts(optional, type = "Array<Record<string, unknown>>")]
        private: Option<Vec<BTreeMap<String, Value>>>,
    },
    /// Sign and submit a review. → [`SignResult`]
    Sign {
        /// From [`Review`].
        review: String,
        /// The draft this came from, discarded when signed.
        draft: Option<String>,
    },
    /// A record with an explanation of its proof. → [`RecordDetail`]
    Record {
        /// RecordId.
        id: String,
    },
    /// A record's effects in all systems, and the records that respond to it. → [`RecordEffects`]
    Consequences {
        /// RecordId.
        record: String,
    },
    /// Blocks, newest first. → [`Blocks`]
    Blocks {
        /// Below this height; none: from the top.
        below: Option<u32>,
        /// 1–200.
        limit: u32,
    },
    /// Records by witnessed time, newest first. → [`Records`]
    Records {
        /// RFC 3339, inclusive.
        from: Option<String>,
        /// RFC 3339, exclusive.
        to: Option<String>,
        /// In this block only.
        height: Option<u32>,
        /// How many to skip.
        offset: u32,
        /// 1–500.
        limit: u32,
    },
    /// Check evidence. → [`Verdict`]
    Verify {
        /// The file, base64.
        file: String,
        /// The required anchor, base64; none: any network pinned in this app, including our own.
        anchor: Option<String>,
        /// Refuse evidence older than this height.
        not_before: Option<u32>,
    },
    /// Verify a scanned or pasted code against our own ledger. → [`Verdict`]
    VerifyCode {
        /// Code or subject.
        code: String,
    },
    /// Pin a network for Verify. → `PinnedNetwork[]`
    PinNetwork {
        /// Anchor file, base64.
        anchor: String,
    },
    /// Unpin a network. → `PinnedNetwork[]`
    UnpinNetwork {
        /// Network, hex.
        network: String,
    },
    /// List the pinned networks. → `PinnedNetwork[]`
    Pinned {},
    /// Export a file for a third party. → [`ExportReply`]
    Export {
        /// The subject to export.
        subject: Option<String>,
        /// Or one record.
        record: Option<String>,
        /// `evidence`, `epcis`, `credential`, `anchor`, `verifier`; for a record also `first-evidence` (if it was
        /// migrated) and `vc` (the record itself).
        r#as: String,
        /// The audience of evidence, or of a subject's credential: `public`, `full`, or a party or partner by id or
        /// name; none: `full`, or our own party if that is withheld.
        #[ts(optional)]
        r#for: Option<String>,
    },
    /// List the audiences for which a subject can be exported. → [`AudienceChoices`]
    Audiences {
        /// The subject.
        subject: String,
    },
    /// Render a document as PDF or XLSX. → [`ExportReply`]
    Paper {
        /// The type of document.
        paper: PdfKind,
        /// The subject it describes.
        subject: String,
        /// Its language: `en`, `zh`, `de`; for a trade document also two of them, as in `en+zh`.
        language: String,
        /// Embed the evidence for the document's addressee in the PDF.
        #[ts(optional)]
        evidence: Option<bool>,
        /// The file format; none: PDF.
        #[ts(optional)]
        format: Option<PaperFormat>,
        /// Which credit note of an invoice (none: the newest), or which invoice of a shipment (none: the first).
        #[ts(optional)]
        number: Option<String>,
    },
    /// List the documents of an order, invoice or shipment, and what they lack. → [`PaperOptions`]
    PaperOptions {
        /// The subject.
        subject: String,
    },
    /// Make all documents of a shipment, with its shared attachments, as one ZIP file. → [`GeneratedFile`]
    PaperSet {
        /// The shipment.
        shipment: String,
        /// As for `paper`; none: the language last used for this customer, or else the order's.
        #[ts(optional)]
        language: Option<String>,
    },
    /// Make one file with a transport document for each of some shipments. Labels get SSCCs. → [`TransportFile`]
    TransportPaper(TransportPaperRequest),
    /// List the transport documents of a shipment. → [`TransportOptions`]
    TransportOptions {
        /// The shipment.
        shipment: String,
    },
    /// The names of the customers for whom there may be a status report. → `string[]`
    ReportCustomers {},
    /// Make the status report for one customer. → [`GeneratedFile`]
    StatusReport(StatusReportRequest),
    /// The serial numbers of a product, lot or item, and what its labels need. → [`SerialsPage`]
    Serials {
        /// The subject, or our lot or article number.
        subject: String,
        /// Also propose the first number of a new range.
        #[ts(optional)]
        draft: Option<bool>,
    },
    /// Sign a series of serial numbers for our lot. → [`SeriesLine`]
    SerialsIssue {
        /// The lot.
        subject: String,
        /// The numbers.
        source: SerialSource,
        /// Only check them.
        #[ts(optional)]
        dry_run: Option<bool>,
    },
    /// Withdraw a series. → [`SignResult`]
    SerialsWithdraw {
        /// The lot.
        subject: String,
        /// The record that made it.
        series: String,
        /// Why.
        reason: String,
    },
    /// Whether a lot has a serial number. → [`SerialCheck`]
    SerialCheck {
        /// The lot.
        subject: String,
        /// The serial number.
        serial: String,
    },
    /// The serial numbers that we have entered for a shipment. → [`ShippedSerialsLine`]`[]`
    ShipmentSerials {
        /// The shipment.
        shipment: String,
    },
    /// Replace them. → [`ShippedSerialsLine`]`[]`
    ShipmentSerialsSave {
        /// The shipment.
        shipment: String,
        /// On each line a scanned label, a serial number or `FIRST..LAST`; the last two may follow `LOT: `.
        text: String,
    },
    /// Make a file of product labels. → [`LabelFile`]
    Labels {
        /// Which, and how.
        request: LabelRequest,
    },
    /// Draw the first of them; it signs nothing. → [`LabelDrawing`]
    LabelPreview {
        /// Which, and how.
        request: LabelRequest,
        /// A serial number to show instead of the first.
        #[ts(optional)]
        sample: Option<String>,
    },
    /// How this computer numbers SSCCs. → [`SsccSettings`]
    SsccSettings {},
    /// Change that. → [`SsccSettings`]
    SsccSave {
        /// The new settings.
        settings: SsccSettings,
        /// Continue the numbers of an extension digit that another computer has used, which then issues no more.
        #[ts(optional)]
        take_over: Option<bool>,
    },
    /// The passport of one of our products or lots. → [`PassportStatus`]
    Passport {
        /// The product or lot.
        subject: String,
    },
    /// Sign what a product's passport says. → [`SignResult`]
    PassportSave {
        /// The product.
        product: String,
        /// All of it.
        content: PassportContent,
        /// A new picture, base64, or empty to remove it. None: keep it.
        picture: Option<String>,
    },
    /// Sign whose routes a lot's passport shows. → [`SignResult`]
    PassportJourney {
        /// The lot.
        lot: String,
        /// Shipments of it.
        shipments: Vec<String>,
    },
    /// A passport as one HTML file. → [`GeneratedFile`]
    PassportFile {
        /// A product, lot or item.
        subject: String,
        /// One serial number of the lot.
        serial: Option<String>,
    },
    /// Write passports as a static site. → [`PassportSite`]
    PassportPublish(PassportSiteRequest),
    /// Our logo, stamp, signature and standard texts. → [`LetterheadSettings`]
    Letterhead {},
    /// Sign a new letterhead. → [`SignResult`]
    LetterheadSave {
        /// All of it.
        letterhead: LetterheadSettings,
    },
    /// Preview an import: detect the file's type and columns, and whether it was imported before. → [`ImportPreview`]
    ImportPreview {
        /// File name.
        name: String,
        /// The file, base64.
        file: String,
        /// `epcis`, `shipments`, `products`; none: guess.
        r#as: Option<String>,
        /// Column → field; none: remembered or guessed.
        mapping: Option<Mapping>,
        /// Overrides for format detection.
        #[ts(optional)]
        options: Option<ImportOptions>,
    },
    /// An empty workbook for `shipments` or `products`, with headers in `language`. → [`GeneratedFile`]
    ImportTemplate {
        /// `shipments` or `products`.
        r#as: String,
        /// `en`, `zh`, `de`.
        language: String,
    },
    /// Start a previewed import in the background. → [`ImportProgress`]
    ImportStart {
        /// From [`ImportPreview`].
        import: String,
        /// Mapping to use and remember.
        mapping: Option<Mapping>,
        /// Cells corrected by hand before signing.
        mended: Vec<CorrectedCell>,
    },
    /// The progress of an import. → [`ImportProgress`]
    ImportProgress {
        /// The import's id.
        import: String,
    },
    /// Cancel an import without leaving a partial batch. → [`ImportProgress`]
    ImportCancel {
        /// The import's id.
        import: String,
    },
    /// Read the settings. → [`Settings`]
    Settings {},
    /// Change settings. → [`Settings`]
    ChangeSettings {
        /// The complete new settings.
        settings: Settings,
    },
    /// Read the proxy setting. → [`ProxySetting`]
    Proxy {},
    /// Set the proxy for connections to validators. → [`ProxySetting`]
    SetProxy {
        /// `host:port`; empty for the system's settings.
        address: String,
        /// The user name; empty if the proxy needs no login.
        user: String,
        /// The password; null keeps the saved one.
        password: Option<String>,
    },
    /// Try to reach each validator. → a list of [`ConnectionResult`]
    TestConnection {},
    /// Write a backup to `backups` in the data folder and verify it by reading it back. → [`WrittenBackup`]
    Backup {},
    /// The state of program updates; it sends no request. → [`Updates`]
    Updates {},
    /// Switch the daily check and download on or off. → [`Updates`]
    SetAutomaticUpdates {
        /// Whether the source is asked daily.
        automatic: bool,
    },
    /// Ask the source for a newer version. → [`Updates`]
    CheckUpdate {},
    /// Download and verify the installer that the last check found. → [`Updates`]
    DownloadUpdate {},
    /// Hand the verified installer to the system; only in the desktop window. → [`Updates`]
    InstallUpdate {},
    /// The folder and the last outcome of the daily backups. → [`DailyBackup`]
    DailyBackup {},
    /// Choose the folder of the daily backups, and write today's. → [`DailyBackup`]
    SetDailyBackup {
        /// An absolute path; null stops them.
        folder: Option<String>,
    },
    /// The notes and files on a subject. → [`NotesPage`]
    Notes {
        /// The subject.
        subject: String,
    },
    /// Sign a note on a subject. → [`SignResult`]
    NoteAdd {
        /// The subject.
        subject: String,
        /// At most 4,000 characters; may be empty if files are attached.
        text: String,
        /// Ids of attached files, at most 8.
        attached: Vec<String>,
        /// Whether the subject's other parties read it too.
        shared: bool,
    },
    /// Where our open shipments are. → [`ShipmentMap`]
    ShipmentMap {
        /// Words to filter by; empty for all.
        text: String,
    },
    /// A shipment's temperature series, limits and excursions. → [`TemperaturePage`]
    Temperature {
        /// The shipment.
        subject: String,
    },
    /// The same after a change, which is not saved. → [`TemperaturePage`]
    TemperaturePreview {
        /// The change.
        input: Box<TemperatureInput>,
    },
    /// Sign that change. → [`SignResult`], or null if it changes nothing
    TemperatureSave {
        /// The change.
        input: Box<TemperatureInput>,
    },
    /// Share one of our notes with the subject's present parties. → [`SignResult`]
    NoteShare {
        /// The subject.
        subject: String,
        /// From [`NoteLine`].
        note: String,
    },
    /// Take one of our notes off its subject. → [`SignResult`]
    NoteRemove {
        /// The subject.
        subject: String,
        /// From [`NoteLine`].
        note: String,
    },
    /// Review a lot with the materials that it was made from, and its files. → [`Review`]
    ReviewLot {
        /// The lot.
        lot: Box<systems::supply_chain::records::LotMade>,
        /// Empty if it was bought or harvested.
        materials: Vec<LotMaterial>,
        /// Why the masses of materials and lot differ.
        #[ts(optional)]
        difference: Option<String>,
        /// Ids of attached files, at most 8.
        attached: Vec<String>,
    },
    /// Check everything stored. → [`Fsck`]
    Fsck {},
    /// Close the ledger, repair it from intact data, backups and other validators, and reopen it; emits
    /// `{"event":"repair","height":…,"of":…}` per block. → [`RepairResult`]
    Repair {
        /// A further backup or folder of backups to look in, an absolute path.
        #[serde(default)]
        #[ts(optional)]
        backup: Option<String>,
        /// Treat the values and documents that no backup holds as erased.
        #[serde(default)]
        #[ts(optional)]
        give_up: Option<bool>,
    },
    /// The user confirms that our validator key signed no later blocks elsewhere; needed once after restoring a backup
    /// (`halted` is `halt.votes-missing`). → [`Session`]
    ConfirmVotesLost {},
    /// Confirm that this computer's date is right (`clock_jump` is present). → [`Session`]
    ConfirmClock {},
    /// Set whether a jump of the clock stops signing on a solo ledger. → [`Session`]
    SetClockCheck {
        /// If false, a jump is only reported.
        enabled: bool,
    },
    /// Restrict the data folder to its owner (`exposed_folder` is present). → [`Session`]
    SetFolderAccess {
        /// If false, it stays as it is and is no longer reported.
        owner_only: bool,
    },
    /// Network status: validators, sync progress and peers. → [`NetworkPage`]
    Network {},
    /// As a validator's operator, approve the newest rule set, after a backup. → [`NetworkPage`]
    ApproveRules {},
    /// Open our solo ledger to others, who can then join by invitation and validate. Irreversible. → [`NetworkPage`]
    OpenToOthers {
        /// Where others reach this machine, `host:port`.
        address: String,
    },
    /// Create our validator file for an alliance, for an operator to propose. → [`GeneratedFile`]
    SeatMake {
        /// The validator's display name.
        name: String,
        /// Where others reach this machine, `host:port`.
        address: String,
    },
    /// Create an invitation to our network. → [`InvitationReply`]
    Invite {
        /// For another device of our own firm, which the invitation then names.
        #[serde(default)]
        #[ts(optional)]
        device: Option<bool>,
    },
    /// Our application, and the applicants and votes that await our decision. → [`ApplicationsPage`]
    Applications {
        /// Wait for the validators' answers, instead of showing their last ones.
        #[serde(default)]
        #[ts(optional)]
        fresh: Option<bool>,
    },
    /// Apply again, or offer to run a validator. → [`ApplicationsPage`]
    Apply {
        /// Whom the operators can call, at most 200 characters; none: as before.
        contact: Option<String>,
        /// Offer to run a validator here, which others reach at this `host:port`.
        validator: Option<String>,
    },
    /// Answer pending decisions, signing the votes without a review. → [`SignResult`]
    Decide {
        /// From [`PendingDecision`].
        ids: Vec<String>,
        /// Our answer to all of them.
        answer: DecisionAnswer,
    },
    /// Trust the checkpoint of a new invitation to our network, after more than the trusting period without a validator. → [`NetworkPage`]
    Trust {
        /// The invitation file, base64.
        invitation: String,
    },
    /// List what can be migrated from a solo ledger to this alliance. → [`MigrationPreview`]
    BringLook {
        /// Absolute path of the source ledger's folder, which must not be open elsewhere.
        folder: String,
    },
    /// Migrate products and lots with their dependencies, skipping existing ones. → [`MigrationResult`]
    Bring {
        /// As in `bring-look`.
        folder: String,
        /// Subjects of the source ledger; empty: all eligible ones.
        subjects: Vec<String>,
        /// The source ledger's passphrase, which opens its lists of serial numbers.
        #[ts(optional)]
        passphrase: Option<String>,
    },
    /// Remove a conflict between two edits from Home on this computer. → `null`
    EditConflictSeen {
        /// The `id` of its entry.
        id: String,
    },
    /// The direct exchange page: contacts, pending records and conflicts. → [`DirectExchangeOverview`]
    Desks {
        /// Which pending and rejected records the reply lists; none: all.
        #[ts(optional)]
        pages: Option<ExchangePages>,
    },
    /// Start listening for peers on this port (0: any free one), or stop. → [`DirectExchangeOverview`]
    DeskListen {
        /// The port; none: outbound connections only.
        port: Option<u16>,
        /// The `host:port` at which others reach that port, such as a router's; it goes on our card.
        #[serde(default)]
        #[ts(optional)]
        address: Option<String>,
        /// Which pending and rejected records the reply lists; none: all.
        #[ts(optional)]
        pages: Option<ExchangePages>,
    },
    /// How the validators' mailboxes serve this computer. → [`MailboxPage`]
    Mailbox {},
    /// On a validator: set how much each firm may store. → [`MailboxPage`]
    MailboxQuota {
        /// The quota in MiB.
        mib: u32,
    },
    /// Send a sealed message about an order or a shipment to another of its parties. → [`Done`]
    MessageSend {
        /// The order or shipment.
        subject: String,
        /// did:key of the recipient.
        to: String,
        /// 1–4,000 characters.
        text: String,
    },
    /// Mark messages as read on this computer. → [`Done`]
    MessagesRead {
        /// Their ids.
        ids: Vec<String>,
    },
    /// Add another firm's desktop as a contact. → [`DirectExchangeOverview`]
    DeskMeet {
        /// Its contact card, in the form in which [`DirectExchangeOverview`] shows ours.
        card: String,
        /// Which pending and rejected records the reply lists; none: all.
        #[ts(optional)]
        pages: Option<ExchangePages>,
    },
    /// Remove a contact. → [`DirectExchangeOverview`]
    DeskForget {
        /// did:key of its node.
        node: String,
        /// Which pending and rejected records the reply lists; none: all.
        #[ts(optional)]
        pages: Option<ExchangePages>,
    },
    /// Resolve a conflict between our record and a peer's. → [`DirectExchangeOverview`]
    DeskChoose {
        /// RecordId of the peer's record.
        rival: String,
        /// True accepts the peer's record and rejects ours. False retains ours, and the validators confirm whichever
        /// reaches them first.
        theirs: bool,
        /// Which pending and rejected records the reply lists; none: all.
        #[ts(optional)]
        pages: Option<ExchangePages>,
    },
    /// Sign rejected records again, with their private fields and files. → [`SignedAgain`]
    SignAgain {
        /// Their RecordIds; none: all.
        #[ts(optional)]
        ids: Option<Vec<String>>,
        /// Also those that replace details which were saved since, or build on a discarded record.
        #[ts(optional)]
        overwrite: Option<bool>,
        /// Give documents whose numbers are taken the next free ones, with all that builds on them.
        #[ts(optional)]
        renumber: Option<bool>,
        /// Only report what would happen.
        #[ts(optional)]
        dry_run: Option<bool>,
    },
    /// Dismiss a rejected record. → [`DirectExchangeOverview`]
    AsideDone {
        /// RecordId.
        id: String,
        /// Which pending and rejected records the reply lists; none: all.
        #[ts(optional)]
        pages: Option<ExchangePages>,
    },
    /// Attach a file to a form; until the review only we can decrypt it. → [`AttachedFile`]
    DocumentAttach {
        /// Its file name.
        name: String,
        /// Media type, such as `application/pdf`; empty if unknown.
        media_type: String,
        /// The file, base64; at most 47 MiB.
        file: String,
    },
    /// Remove an attachment from a form. → [`Done`]
    DocumentDetach {
        /// From [`AttachedFile`].
        id: String,
    },
    /// Store a product picture for a listing that is being edited. → [`StoredPicture`]
    PictureKeep {
        /// JPEG, PNG or WebP, base64; at most 1 MiB.
        file: String,
    },
    /// Load a listing's picture, locally or from the seller's desktop. → [`PictureReply`]
    Picture {
        /// Its SHA-256, as given in the listing.
        hash: String,
        /// did:key of the seller.
        seller: String,
    },
    /// Documents attached to records: ours and those disclosed to us. → [`DocumentsPage`]
    Documents {},
    /// Decrypt a document and save it as a file; the key never leaves this process. → [`GeneratedFile`] without content
    DocumentSave {
        /// RecordId of the record it is attached to.
        record: String,
        /// From [`DocumentLine`].
        place: String,
        /// Absolute path of the target folder or file; none: the user's downloads. Never overwrites a file.
        to: Option<String>,
    },
    /// The keys of our firm. → [`KeysPage`]
    Keys {},
    /// Create a recovery kit and write its recovery sheet, the only copy of the secret. → [`CreatedKit`]
    KitMake {
        /// Folder to write to, or the file itself, an absolute path; none: the user's downloads.
        to: Option<String>,
        /// Language of the page: `en`, `zh`, `de`.
        language: String,
    },
    /// Check a recovery phrase against our kit; only a tested kit counts as usable. → [`KitTestResult`]
    KitTry {
        /// The 24 words, or the text of the QR code.
        words: String,
    },
    /// Delete the recovery sheet files that were written. → [`KeysPage`]
    KitForget {},
    /// A local key to replace the root key, for a record to review and sign. → [`NextKey`]
    NextRoot {},
    /// Recover with the printed kit: prepares a record in which the kit's key names a new root key. If the keystore
    /// cannot be unlocked, a new one is created. → [`Review`]
    Recover {
        /// The 24 words, or the text of the QR code.
        words: String,
        /// The reason, 1–200 characters; it is public.
        reason: String,
        /// RFC 3339 in the protocol's form; records signed by the old key since then are suspect.
        suspected_since: Option<String>,
        /// Encrypts the new keystore, if one is created.
        passphrase: Option<String>,
    },
    /// Prefill the shipment of an order, or the correction of a shipment's packing. → [`PackingDraft`]
    PackingDraft {
        /// The order or shipment.
        subject: String,
    },
    /// What several shipments have in common, to prefill an action on all of them. → [`BulkDraft`](super::BulkDraft)
    BulkDraft {
        /// The shipments.
        #[ts(optional)]
        shipments: Option<Vec<String>>,
        /// A train or voyage, whose open shipments are added.
        #[ts(optional)]
        train: Option<super::TrainRun>,
    },
    /// The trains and voyages with open shipments, the latest first. → `Train[]`
    Trains {},
    /// What an action would do to each shipment. → [`BulkPreview`](super::BulkPreview)
    BulkPreview {
        /// The shipments and the action.
        input: Box<super::BulkInput>,
    },
    /// Sign an action for each shipment that allows it. → [`BulkResult`](super::BulkResult)
    BulkSign {
        /// The shipments and the action.
        input: Box<super::BulkInput>,
        /// That of a preview: nothing is signed if a shipment has changed since.
        #[ts(optional)]
        fingerprint: Option<String>,
    },
    /// The packing list that an input would give, and its problems. → [`PackingPreview`]
    PackingPreview {
        /// The input.
        input: Box<PackingInput>,
    },
    /// Review the records that plan and pack a shipment, or correct it. → [`PackingReview`]
    PackingReview {
        /// The input.
        input: Box<PackingInput>,
    },
    /// The packing list of a shipment. → [`PackingList`]
    PackingList {
        /// The shipment.
        shipment: String,
    },
    /// A shipment's estimated arrival, dwell alert, contracts at risk and transfer of risk. → [`ShipmentOutlook`]
    ShipmentOutlook {
        /// The shipment.
        shipment: String,
    },
    /// Our count of a shipment's packages, as it was left. → [`CountSheet`]
    Count {
        /// The count.
        of: CountOf,
    },
    /// Add a scan to a count and store it. → [`ScanAnswer`]
    CountScan {
        /// The count.
        of: CountOf,
        /// What the scanner read.
        code: String,
    },
    /// Change a count and store it. → [`CountSheet`]
    CountChange {
        /// The count.
        of: CountOf,
        /// The change.
        change: CountChange,
    },
    /// The receipt that a count would give. → [`ReceiptPreview`]
    CountPreview {
        /// The count.
        of: CountOf,
        /// What the receipt needs besides the scans.
        #[serde(default)]
        input: Box<ReceiptInput>,
    },
    /// Sign a count's receipt and pallets with the records that follow, and discard the count. → [`SignResult`]
    CountSign {
        /// The count.
        of: CountOf,
        /// What the receipt needs besides the scans.
        #[serde(default)]
        input: Box<ReceiptInput>,
        /// Ids of photos and other files, from `document-attach`.
        #[serde(default)]
        attached: Vec<String>,
    },
    /// The receipts and pallets of a shipment. → [`ReceivingPage`]
    Receipts {
        /// The shipment.
        shipment: String,
    },
    /// How much of each line of an order is shipped and open. → [`Shipped`]
    Shipped {
        /// The order.
        order: String,
    },
    /// How we usually pack a product. → [`UsualPacking`] or null
    UsualPacking {
        /// The product.
        product: String,
    },
    /// Replace and sign a product's usual packing. → [`SignResult`]
    SetUsualPacking {
        /// The product.
        product: String,
        /// Its packing.
        packing: UsualPacking,
    },
    /// The next number and the customer's usual terms for a new quotation or order. → [`OrderDraft`]
    OrderDraft {
        /// What is being written.
        purpose: OrderPurpose,
        /// The other side, once chosen.
        #[ts(optional)]
        party: Option<systems::shared::goods::PartyRef>,
    },
    /// The products that lines can name. → `CatalogProduct[]`
    OrderProducts {
        /// The firm whose products come first; none: ours.
        #[ts(optional, type = "string")]
        seller: Option<ledger::Party>,
    },
    /// Read lines from pasted text or a file and match them with products. → [`PastedLines`]
    OrderLines {
        /// The text or file.
        source: LinesSource,
    },
    /// Review an enquiry, quotation, order or change, with its new products. → [`Review`]
    OrderReview {
        /// The document.
        input: Box<OrderInput>,
    },
    /// A quotation or order with unit prices, payment schedule and terms. → [`OrderSheet`]
    OrderSheet {
        /// The order.
        #[ts(type = "string")]
        order: ledger::Subject,
    },
    /// Our terms for a customer. → [`CustomerTerms`]
    CustomerTerms {
        /// The party or partner.
        customer: systems::shared::goods::PartyRef,
    },
    /// Replace our terms for a customer; signs at once. → [`SignResult`]
    CustomerTermsSave {
        /// The party or partner.
        customer: systems::shared::goods::PartyRef,
        /// All its terms.
        terms: Box<CustomerTerms>,
    },
    /// Our price lists. → [`PriceLists`]
    PriceLists {},
    /// Add, replace or delete a price list; signs at once. → [`SignResult`]
    PriceListSave {
        /// The name of the list to remove.
        #[ts(optional)]
        replaces: Option<String>,
        /// The list to add.
        #[ts(optional)]
        list: Option<PriceList>,
    },
    /// The deposits, invoices and bank account of an order, shipment or invoice. → [`BillingPage`]
    Billing {
        /// The subject.
        subject: String,
    },
    /// Calculate an invoice or credit note, proposing what the input leaves out. → [`BillingDraft`]
    BillingDraft {
        /// What was entered.
        input: Box<BillingInput>,
    },
    /// Prepare an invoice or credit note for signing. → [`Review`]
    BillingReview {
        /// What was entered.
        input: Box<BillingInput>,
    },
    /// Prepare a deposit, payment or refund for signing. → [`Review`]
    PaymentReview {
        /// What was entered.
        input: PaymentInput,
    },
    /// A customer's orders and invoices, what it owes and how it has paid. → [`CustomerAccount`]
    CustomerAccount {
        /// Its party or partner.
        subject: String,
    },
    /// Our bank accounts. → `OwnBankAccount[]`
    BankAccounts {},
    /// Prepare the record that adds a bank account, withdraws one, or both. → [`Review`]
    BankAccountReview {
        /// The new account.
        #[serde(default)]
        #[ts(optional)]
        account: Option<BankAccount>,
        /// The id of the account to withdraw.
        #[serde(default)]
        #[ts(optional)]
        withdraws: Option<String>,
    },
    /// Clause templates for a contract on an order. → `ClauseTemplate[]`
    ContractTemplates {
        /// The order.
        order: String,
    },
    /// Render a clause of a contract on an order as text. → `LocalText`
    ContractClause {
        /// The order.
        order: String,
        /// The clause.
        clause: Clause,
    },
    /// Replay a contract from its records alone. → [`ContractReplay`]
    ContractReplay {
        /// The contract.
        contract: String,
        /// As of this height; none: the newest.
        height: Option<u32>,
    },
    /// The entries of our credit file that count against us and can be contested. → [`ContestableEntry`] list
    CreditEntries {},
    /// The grants that our firm gave and received. → [`GrantsPage`]
    Grants {},
    /// Prove that our credit score is at least a threshold, as a file for one verifier. → [`CreditProofFile`]
    CreditProve {
        /// What it is to say.
        terms: CreditProofTerms,
    },
    /// Prepare the answer to a credit inquiry that proves a threshold in place of the report. → [`Review`]
    CreditProveReview {
        /// The inquiry.
        inquiry: String,
        /// The threshold, 0 to 1,000.
        at_least: u32,
        /// Which score; `overall` by default.
        #[ts(optional, type = "\"overall\" | \"seller\" | \"buyer\"")]
        role: Option<ledger::credit_proof::ScoreRole>,
    },
    /// Check the proof that answers an inquiry. → [`CreditProofCheck`], or null if we have none
    CreditProof {
        /// The inquiry.
        inquiry: String,
    },
    /// Check a credit proof file offline. → [`CreditProofCheck`]
    CreditCheck {
        /// The file, base64.
        file: String,
        /// The required anchor, base64; none: any network pinned in this app, including our own.
        #[ts(optional)]
        anchor: Option<String>,
        /// What we require of it.
        terms: CreditProofTerms,
    },
    /// A firm's credit report, calculated from our records or, on a light desktop under rule set 2, by the validators
    /// with the firm's consent. → [`CreditPage`]
    Credit {
        /// did:key of the firm, or an inquiry; for an inquiry the expected report is compared with the one received.
        about: String,
    },
    /// The schedule that an amount and terms give. → [`LoanSchedule`]
    LoanPreview {
        /// The principal.
        amount: systems::shared::money::Money,
        /// Interest and repayment.
        terms: LoanTerms,
    },
    /// Reviews a request for a loan, an offer, or a loan with a partner without a key. → [`Review`]
    LoanReview {
        /// The loan.
        input: Box<LoanInput>,
    },
    /// Reviews a step of a loan. → [`Review`]
    LoanStepReview {
        /// The step.
        input: LoanStepInput,
    },
    /// A loan's schedule and balance, and our next steps. → [`LoanSheet`]
    Loan {
        /// The loan.
        subject: String,
    },
    /// Payment history, exposure and limits behind a request to us. → [`LendingAssessment`]
    LendingAssessment {
        /// A request for finance, or a loan.
        subject: String,
    },
    /// Our open financings, loans and guarantees, with exposure and ageing. → [`LendingBook`]
    LendingBook {},
    /// The positions of the book, or the schedule of a loan, as a file. → [`GeneratedFile`]
    LendingExport {
        /// The loan whose schedule is wanted; without one, the book.
        #[serde(default)]
        #[ts(optional)]
        loan: Option<String>,
        /// The type of the file.
        format: ListFormat,
        /// The language of its headers.
        language: String,
    },
    /// Sets or removes our limit for a firm in one currency. → [`SignResult`]
    LendingLimitSave {
        /// The firm.
        firm: systems::shared::goods::PartyRef,
        /// ISO 4217 code.
        currency: String,
        /// In minor units; null removes the limit.
        amount: Option<i64>,
    },
    /// The deposit model: whether a party will perform, and which deposit makes performing pay. → [`DepositModelPage`]
    Promise {
        /// The parameters of the trade.
        trade: Trade,
        /// The parameter that the curve varies.
        dragged: CurveParameter,
        /// Start of its range.
        #[ts(type = "number")]
        from: i64,
        /// End of its range.
        #[ts(type = "number")]
        to: i64,
    },
    /// Prefill a customs declaration from a shipment's records. → [`FilingDraft`]
    FilingDraft {
        /// The shipment.
        shipment: String,
        /// The customs regime; none: the best fit.
        regime: Option<Regime>,
    },
    /// Trade documents and risk findings for a draft declaration, for a filing, or else for all filings that await our
    /// decision. → `CustomsCase[]`
    CustomsCheck {
        /// The draft declaration.
        typed: Option<Box<FilingInput>>,
        /// A filing.
        filing: Option<String>,
    },
    /// A shipment's export declaration to China's customs, with the input so far. → [`DeclarationDraft`]
    DeclarationDraft {
        /// The shipment.
        shipment: String,
        /// What the user has entered.
        input: Option<Box<DeclarationInput>>,
    },
    /// Remember the input and review that declaration, or the amendment of our open one. → [`DeclarationReview`]
    DeclarationReview {
        /// The shipment.
        shipment: String,
        /// What the user has entered.
        input: Option<Box<DeclarationInput>>,
    },
    /// The draft form of an export declaration, as PDF or as a sheet. → [`GeneratedFile`]
    DeclarationFile {
        /// A filing, or a shipment.
        subject: String,
        /// For a shipment: what the user has entered. It is remembered.
        input: Option<Box<DeclarationInput>>,
        /// The file format.
        format: DeclarationFormat,
    },
    /// Messages of a filing for China's customs client. → [`CebExport`]
    CebExport {
        /// The filing.
        filing: String,
        /// Details that only that client needs; none: the last ones used.
        particulars: Option<Box<Particulars>>,
    },
    /// What a declaration to the EU lacks for its data set and for the entry summary. → [`FilingData`]
    FilingData {
        /// A declaration that is being typed.
        #[serde(default)]
        #[ts(optional)]
        typed: Option<Box<FilingInput>>,
        /// Or a filing.
        #[serde(default)]
        #[ts(optional)]
        filing: Option<String>,
    },
    /// A file of a declaration to the EU. → [`GeneratedFile`]
    FilingFile {
        /// The filing.
        filing: String,
        /// The file format.
        format: FilingFormat,
        /// The language of a sheet: `en`, `zh` or `de`.
        language: String,
    },
    /// The receipts of China's system for a filing. → [`FilingReceipts`]
    CustomsReceipts {
        /// The filing.
        filing: String,
        /// Take its rejections and holds off Home.
        #[serde(default)]
        #[ts(optional)]
        handled: Option<bool>,
    },
    /// Read receipts of China's system, and keep those of our filings. → [`CustomsReceiptsRead`]
    CustomsReceiptsImport {
        /// The files.
        files: Vec<CustomsReceiptFile>,
    },
    /// The dates of the customs rules and duty rates in use. → [`CustomsRules`]
    CustomsRules {},
    /// Replace the rule pack or the duty rates. → [`CustomsRules`]
    CustomsRulesChange {
        /// Which of them.
        part: CustomsRulesPart,
        /// The file; null restores what is built in.
        file: Option<String>,
    },
    /// The rule pack or the duty rates as a file. → [`GeneratedFile`]
    CustomsRulesFile {
        /// Which of them.
        part: CustomsRulesPart,
        /// The language of the headers: `en`, `zh` or `de`.
        language: String,
    },
    /// Whether goods have the certificates that a market requires. → [`ConformityReport`]
    Conformity {
        /// The goods, market and day.
        query: ConformityQuery,
    },
    /// The rule pack in use. → [`ConformityRules`]
    ConformityRules {},
    /// Sign a change to certificates or rules. → [`SignResult`]
    ConformityChange {
        /// The change.
        input: Box<ConformityChange>,
    },
    /// The suppliers' claims of goods and their inputs, and what is missing. → [`SupplierClaims`]
    SupplierClaims {
        /// A product, lot or item.
        subject: String,
    },
    /// Sign or withdraw a claim. → [`SignResult`]
    SupplierClaimSave {
        /// Our product or lot.
        subject: String,
        /// The claim.
        input: Box<SupplierClaimInput>,
    },
    /// Send the sealed claims of a lot to a firm that we have shipped it to. → [`Done`]
    SupplierClaimsSend {
        /// The lot.
        lot: String,
        /// The customer's did:key.
        to: String,
    },
    /// The claims as a file for the buyer. → [`GeneratedFile`]
    SupplierClaimsExport {
        /// A product or lot.
        subject: String,
        /// Which file.
        format: SupplierClaimsFormat,
        /// `en`, `zh` or `de`.
        language: String,
    },
    /// Our warranty claims and service tickets. → `ServiceTicketLine[]`
    Tickets {
        /// A product, lot or item; null for all.
        subject: Option<String>,
    },
    /// Sign a ticket or its next version. → [`SignResult`]
    TicketSave {
        /// The ticket.
        ticket: Box<ServiceTicket>,
    },
    /// Status events that conflict with what is signed or have no shipment. → [`StatusProblems`](super::StatusProblems)
    StatusProblems {},
    /// Deal with such events. → [`StatusProblems`](super::StatusProblems)
    StatusResolve {
        /// The ids of their lines.
        ids: Vec<String>,
        /// What to do.
        resolution: super::StatusResolution,
    },
    /// A shipment's reported statuses other than movements, oldest first. → `ShipmentStatus[]`
    StatusLog {
        /// The shipment.
        shipment: String,
    },
    /// An authority's open cases by risk, or its closed ones. → [`WorklistPage`]
    Worklist {
        /// Which cases.
        query: WorklistQuery,
        /// How many, at most 2,000.
        limit: u32,
    },
    /// All of them as a file. → [`GeneratedFile`]
    WorklistExport {
        /// Which cases.
        query: WorklistQuery,
        /// The type of file.
        format: ListFormat,
        /// `en`, `zh` or `de`.
        language: String,
    },
    /// One of them; null if it is not ours to decide. → [`OfficerCase`]
    OfficerCase {
        /// A filing, or the key of a declaration from a table.
        id: String,
    },
    /// Add a table of declarations to the worklist. → [`OpenedDeclarations`]
    DeclarationsOpen {
        /// The file's name.
        name: String,
        /// Its content.
        file: String,
    },
    /// Remove a table's undecided declarations. → [`Done`]
    DeclarationsRemove {
        /// The file's name.
        name: String,
    },
    /// Note the decision on a declaration from a table. → [`Done`]
    DeclarationDecide {
        /// Its key.
        id: String,
        /// The outcome.
        decision: systems::customs::records::Decision,
        /// Whether it was found to be wrong.
        at_fault: bool,
        /// The officer's note.
        note: String,
    },
    /// The MRN of a filing. → a string or null
    FilingMrn {
        /// The filing.
        filing: String,
    },
    /// Record an MRN. → [`Done`]
    MrnSave {
        /// A filing, or the key of a declaration from a table.
        id: String,
        /// The number.
        mrn: String,
    },
    /// The risk model in use, or null. → [`RiskModelSummary`]
    RiskModel {},
    /// Train a risk model and use it. → [`RiskModelSummary`]
    RiskTrain {
        /// A labelled table or a model's file; null for our closed cases.
        file: Option<String>,
        /// The header of the labels; null to find it.
        label: Option<String>,
    },
    /// Stop using the risk model. → [`Done`]
    RiskModelRemove {},
    /// The watched folder and the carriers' endpoints, with what last came of each. → [`FeedsPage`]
    Feeds {},
    /// Read the folder and poll every endpoint now. → [`FeedsPage`]
    FeedsCheck {},
    /// The flags and endorsements of a seller or a listing; null under rule set 1. → [`OpinionsPage`]
    Opinions {
        /// A party or a listing.
        about: String,
    },
    /// The quotations or pledges of a tender of which we are a side. → `TenderOrder[]`
    TenderOrders {
        /// The tender.
        subject: String,
    },
    /// The same side by side, as a workbook. → [`GeneratedFile`]
    TenderExport {
        /// The tender.
        subject: String,
        /// `en`, `zh` or `de`.
        language: String,
    },
    /// The totals of a group order; null while the validators give none. → `PledgeTotals`
    PledgeTotals {
        /// The tender.
        subject: String,
    },
    /// Prepare a pledge, the seller's price or the end of a tender for signing. → [`Review`]
    TenderReview {
        /// The tender.
        subject: String,
        /// What to do.
        step: TenderStep,
    },
    /// The sightings of a lot's labels, its alarms and its warnings. → [`SightingsPage`]
    Sightings {
        /// A lot or product.
        subject: String,
    },
    /// Record the scan of a label of ours, or report that of another member's to it. → [`Done`]
    SightingRecord {
        /// The scanned label.
        code: String,
        /// What was done with the unit. Destroying one of ours publishes a warning.
        act: SightingAct,
        /// Where it is, ISO 3166-1 alpha-2.
        country: Option<String>,
    },
    /// Publish or withdraw warnings about serials of one of our lots, or dismiss their alarms. → [`Done`]
    SerialsMark {
        /// The lot.
        subject: String,
        /// Its serials.
        serials: Vec<String>,
        /// The decision.
        mark: SerialMark,
    },
    /// Import a sanctions list, or replace the one with its name. → [`SanctionsList`]
    SanctionsImport {
        /// The file's name.
        file: String,
        /// Its content, base64.
        content: String,
        /// The list's name; null for its publisher's, or that of the file.
        list: Option<String>,
        /// Its day if the file states none, `YYYY-MM-DD`; null for today.
        date: Option<String>,
    },
    /// Remove a sanctions list. → `SanctionsList[]`
    SanctionsRemove {
        /// Its name.
        list: String,
    },
    /// Screen names, else the firms of a subject, else all partners and documents. → [`SanctionsScreening`]
    SanctionsScreen {
        /// Any names.
        names: Option<Vec<String>>,
        /// A party, partner, order, shipment, declaration, loan or financing.
        subject: Option<String>,
    },
    /// Clear a false hit, or open it again. → [`Done`]
    SanctionsClear {
        /// The hit's id.
        hit: String,
        /// Why it is somebody else; null opens it again.
        note: Option<String>,
    },
    /// The hits of all partners as a file. → [`GeneratedFile`]
    SanctionsExport {
        /// The type of file.
        format: ListFormat,
        /// `en`, `zh` or `de`.
        language: String,
    },
    /// Choose the watched folder. → [`FeedsPage`]
    FeedFolder {
        /// An absolute path; null to stop.
        folder: Option<String>,
    },
    /// Add an endpoint, or change the one with its name. → [`FeedsPage`]
    FeedSave {
        /// Its settings.
        setting: FeedSetting,
        /// Its token; null keeps the saved one if the URL is the same, and an empty one removes it.
        token: Option<String>,
    },
    /// Remove an endpoint and its token. → [`FeedsPage`]
    FeedRemove {
        /// Its name.
        name: String,
    },
    /// Support information: versions, folder, sizes. → [`About`]
    About {},
}

/// The result of a call, as the UI receives it.
pub type Reply = Result<Value, UserError>;
