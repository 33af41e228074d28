//! The general reply types of the API.

use super::records::TimelineEntry;
use super::trace::{SharedInput, UnknownGoods};
use serde::{Deserialize, Serialize};
use systems::logistics::view::ShipmentView;
use systems::parties::view::PartyView;
use systems::shared::goods::PartyRef;
use systems::supply_chain::captured::EventView;
use systems::supply_chain::view::{LotView, ProductView, SerialView};
use systems::view::{
    CertificateView, ContractView, CreditFileView, FilingView, FinanceView, GuaranteeView, InquiryView, InvoiceView,
    ListingView, OrderView, ReviewView, Row,
};
use ts_rs::TS;

/// The data of the status line and the first-run state.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Session {
    /// `first-run`, `locked`, `ready`. Locked and ready alike answer every call that reads, verifies or searches.
    pub stage: String,
    /// Whether the keystore is locked; calls that sign (`check`, `review`, `sign`, imports) then fail with the code
    /// `locked`.
    pub locked: bool,
    /// We are in the sample company.
    pub sample: bool,
    /// did:key of the signing party; null before set-up.
    pub party: Option<String>,
    /// That party's profile.
    pub party_view: Option<PartyView>,
    /// Label of the key in use; empty for the root key.
    pub key_label: String,
    /// did:key of the key in use.
    pub key: Option<String>,
    /// The key's authority for the firm; null while locked.
    pub key_standing: Option<crate::api::keys::KeyAuthority>,
    /// In the sample: the parties that the user can act as.
    pub shoes: Vec<PartyView>,
    /// Network name and id.
    pub network: Option<PinnedNetwork>,
    /// Height of the newest block.
    pub height: u32,
    /// Its witnessed time; null before the first block.
    pub time: Option<String>,
    /// The number of reachable validators, and the total.
    pub validators: (u32, u32),
    /// Whether the ledger is an alliance, whatever its validators.
    pub shared: bool,
    /// Records signed and not confirmed.
    pub unsent: u32,
    /// Drafts.
    pub drafts: u32,
    /// The ledger's clock is simulated.
    pub simulated_clock: bool,
    /// Where keys are stored: `keychain`, `file`, `none`.
    pub key_store: String,
    /// Language setting: `en`, `zh`, `de`, or `system`.
    pub language: String,
    /// Message code of the reason why the ledger accepts no new records (`halt.votes-missing`, `halt.disk-full`); null
    /// if it is not halted.
    pub halted: Option<String>,
}

/// A table that can be listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum Table {
    /// Products.
    Products,
    /// Lots.
    Lots,
    /// Pieces with serial numbers.
    Items,
    /// Shipments.
    Shipments,
    /// Parties and partners.
    Parties,
    /// Goods on offer.
    Listings,
    /// Certificates.
    Certificates,
    /// Orders, from the first enquiry on.
    Orders,
    /// Invoices.
    Invoices,
    /// Contracts.
    Contracts,
    /// Customs filings.
    Filings,
    /// Credit inquiries.
    Inquiries,
    /// Guarantees.
    Guarantees,
    /// Invoice financing.
    Finance,
}

/// A page of rows.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Rows {
    /// The rows.
    pub rows: Vec<Row>,
    /// How many there are in all with this filter.
    pub total: u32,
    /// How many per chip, with the text filter.
    pub chips: std::collections::BTreeMap<String, u32>,
}

/// The results of a search.
#[derive(Clone, Debug, Serialize, TS)]
pub struct SearchResults {
    /// Best first.
    pub rows: Vec<Row>,
    /// How the query was interpreted: `gtin`, `sscc`, `container`, `tracking`, `digital-link`, `record`, `words`.
    pub read_as: String,
    /// The one subject an exact code or RecordId names, if any.
    pub exact: Option<String>,
    /// The lot or piece that a label names and the ledger does not hold; `exact` is then null.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub unknown: Option<UnknownGoods>,
    /// Active recalls of the scanned subject or the only row, including those of its origins.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub recalls: Option<Vec<systems::supply_chain::view::RecallView>>,
    /// The SSCC on the label.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub sscc: Option<String>,
}

/// The detail page of a subject.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Detail {
    /// Its table row.
    pub row: Row,
    /// Its type-specific view.
    pub view: View,
    /// Its records, oldest first.
    pub timeline: Vec<TimelineEntry>,
    /// Names of subjects and parties that the view mentions: subject or did → row.
    pub names: std::collections::BTreeMap<String, Row>,
    /// The actions available to our party, each with the reason if it is not allowed.
    pub actions: Vec<Action>,
    /// The answers awaited on it, from any party.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub owed: Vec<AwaitedAnswer>,
    /// Active recalls of its origins, or of the lots and items of a product or listing: subject and recall.
    pub inherited_recalls: Vec<(String, systems::supply_chain::view::RecallView)>,
    /// The file that an external event was imported from, if that happened on this machine.
    pub source: Option<SourceFile>,
    /// Of a product, partner or shipment: its next amendment, with nothing changed yet.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub amendment: Option<systems::Payload>,
}

/// A file that was imported here.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct SourceFile {
    /// Its name.
    pub name: String,
    /// SHA-256 of its bytes, hex.
    pub hash: String,
    /// When it was imported.
    pub when: String,
}

/// A subject by type.
#[derive(Clone, Debug, Serialize, TS)]
#[serde(tag = "type", rename_all = "kebab-case")]
pub enum View {
    /// Product.
    Product(ProductView),
    /// Lot.
    Lot(LotView),
    /// Piece.
    Item(SerialView),
    /// Event of another system.
    Event(EventView),
    /// Shipment.
    Shipment(ShipmentView),
    /// Party.
    Party(PartyView),
    /// Partner.
    Partner(PartyView),
    /// Goods on offer.
    Listing(Box<ListingView>),
    /// Certificate.
    Certificate(CertificateView),
    /// Review of goods.
    Review(ReviewView),
    /// Order.
    Order(OrderView),
    /// Invoice.
    Invoice(InvoiceView),
    /// Contract.
    Contract(ContractView),
    /// Customs filing.
    Filing(Box<FilingView>),
    /// Credit file of a party.
    Credit(CreditFileView),
    /// Credit inquiry.
    Inquiry(InquiryView),
    /// Guarantee.
    Guarantee(GuaranteeView),
    /// Invoice financing.
    Finance(FinanceView),
}

/// An answer that one party awaits from another.
#[derive(Clone, Debug, Serialize, TS)]
pub struct AwaitedAnswer {
    /// The record kind of the answer, without form: `marketplace.accepted`.
    pub kind: String,
    /// The party that must answer.
    pub by: PartyRef,
    /// The waiting party.
    pub to: PartyRef,
    /// The deadline.
    pub until: Option<String>,
}

/// An action offered on a subject.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Action {
    /// Kind without form: `logistics.departed`.
    pub kind: String,
    /// Why not, a rule code; null when allowed.
    pub refused: Option<String>,
}

/// The graph of the origins and destinations of goods.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Trace {
    /// The subjects, including the traced one.
    pub nodes: Vec<TraceNode>,
    /// From input to output.
    pub edges: Vec<TraceEdge>,
    /// Nodes were left out because there are more than 500.
    pub cut: bool,
}

/// A node.
#[derive(Clone, Debug, Serialize, TS)]
pub struct TraceNode {
    /// Its table row.
    pub row: Row,
    /// Distance from the traced subject: negative towards the raw material, positive towards the buyer.
    pub step: i32,
}

/// An edge.
#[derive(Clone, Debug, Serialize, TS)]
pub struct TraceEdge {
    /// Subject.
    pub from: String,
    /// Subject.
    pub to: String,
    /// The quantity over all records; null if the input is shared.
    pub quantity: Option<systems::shared::goods::Quantity>,
    /// The input of a processing step with several output lots.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub shared: Option<SharedInput>,
    /// The first record that establishes this edge.
    pub record: String,
}

/// A draft.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct Draft {
    /// Its id.
    pub id: String,
    /// Which form.
    pub kind: String,
    /// The form's contents.
    #[ts(type = "unknown")]
    pub form: serde_json::Value,
    /// Last change.
    pub changed: String,
}

/// A page of blocks.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Blocks {
    /// Newest first.
    pub blocks: Vec<BlockRow>,
    /// Height of the newest.
    pub height: u32,
}

/// A block.
#[derive(Clone, Debug, Serialize, TS)]
pub struct BlockRow {
    /// Height.
    pub height: u32,
    /// BlockId.
    pub id: String,
    /// Witnessed time.
    pub time: String,
    /// Records.
    pub records: u32,
    /// The header, canonical text.
    pub header: String,
    /// The number of signers, and of validators.
    pub signers: (u32, u32),
}

/// A page of records.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Records {
    /// Newest first.
    pub records: Vec<TimelineEntry>,
    /// How many in all.
    pub total: u32,
}

/// The outcome of a check of evidence.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Verdict {
    /// As `sealroad verify --json` prints it.
    #[ts(type = "VerifyReport")]
    pub report: serde_json::Value,
    /// The file's subject, if it could be read; its history is given only when accepted or consistent.
    pub about: Option<String>,
    /// The subject's name.
    pub name: Option<systems::shared::goods::LocalText>,
    /// Its maker.
    pub maker: Option<systems::shared::goods::LocalText>,
    /// For a shipment: its goods, route and parties.
    pub journey: Option<Journey>,
    /// The record that the reason of a refusal names, if the file shows it: kind and author's clock. Nothing in it is proved.
    pub named: Option<(String, String)>,
    /// Its records, oldest first.
    pub timeline: Vec<TimelineEntry>,
    /// Active recalls of it or its origins; without reason and time if the file lacks the record.
    pub recalls: Vec<systems::supply_chain::view::RecallView>,
}

/// Summary of a shipment in an evidence file.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Journey {
    /// Names of the goods packed, each once, and the lot's or piece's own number.
    pub goods: Vec<(systems::shared::goods::LocalText, String)>,
    /// Its origin and destination.
    pub ends: Option<(systems::shared::goods::Place, systems::shared::goods::Place)>,
    /// The consignor; null if the file names none.
    pub consignor: Option<systems::shared::goods::LocalText>,
    /// The consignee.
    pub consignee: Option<systems::shared::goods::LocalText>,
}

/// A network that Verify trusts.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PinnedNetwork {
    /// Its name.
    pub name: String,
    /// Its id, hex.
    pub network: String,
    /// It is our own ledger's.
    pub own: bool,
}

/// A file generated for the user.
#[derive(Clone, Debug, Serialize, TS)]
pub struct GeneratedFile {
    /// Proposed name.
    pub name: String,
    /// Content, base64; empty when it was written to disk.
    pub content: String,
    /// Where it was written, if it was.
    pub path: Option<String>,
    /// Size in bytes.
    pub size: u32,
}

/// A type of document that can be rendered as PDF.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum PdfKind {
    /// Quotation; of an order.
    Quotation,
    /// Order confirmation; of an order.
    OrderConfirmation,
    /// Commercial invoice; of an invoice.
    Invoice,
    /// Of a shipment.
    PackingList,
    /// Of a contract.
    Contract,
    /// Statement of penalties; of a contract.
    Penalties,
    /// Of a credit inquiry, or of our own credit file.
    CreditReport,
    /// Of a customs filing.
    CustomsCase,
}

/// Settings.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Settings {
    /// `system`, `en`, `zh`, `de`.
    pub language: String,
    /// `system`, `light`, `dark`.
    pub scheme: String,
    /// Sounds when scanning.
    pub sounds: bool,
}

/// The result of a storage integrity check.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Fsck {
    /// Nothing wrong.
    pub clean: bool,
    /// Height.
    pub height: u32,
    /// BlockId of the head, hex.
    pub root: String,
    /// The faults found.
    pub faults: Vec<Fault>,
}

/// A fault in storage.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Fault {
    /// `ledger.db`, `views.db`, `votes.db`, `keys`, `documents`.
    pub file: String,
    /// Block.
    pub height: Option<u32>,
    /// RecordId.
    pub record: Option<String>,
    /// Its description.
    pub what: String,
}

/// Information for support.
#[derive(Clone, Debug, Serialize, TS)]
pub struct About {
    /// Version.
    pub version: String,
    /// Data folder.
    pub folder: String,
    /// Sizes in bytes by file.
    pub sizes: std::collections::BTreeMap<String, f64>,
    /// Time of the last backup.
    pub last_backup: Option<String>,
}

/// An empty reply.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Done {}

/// Home: three columns by urgency.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Home {
    /// Action required.
    pub now: Vec<HomeEntry>,
    /// Waiting for others.
    pub waiting: Vec<HomeEntry>,
    /// Watch: late, at risk, expiring.
    pub watch: Vec<HomeEntry>,
    /// The next step of the sample's guided tour; null outside the sample or at its end.
    pub thread: Option<HomeEntry>,
}

/// An entry on the home page.
#[derive(Clone, Debug, Serialize, TS)]
pub struct HomeEntry {
    /// Message code: `offer-to-accept`, `draft`, `late`, `exception`, `recall`, `unsent`, `offer-unanswered`,
    /// `certificate-expiring`, …
    pub code: String,
    /// Subject to open, if any.
    pub subject: Option<String>,
    /// Its table row.
    pub row: Option<Row>,
    /// Draft, if it is one.
    pub draft: Option<String>,
    /// Since when or due when.
    pub time: Option<String>,
    /// Placeholder values.
    pub values: std::collections::BTreeMap<String, String>,
    /// Localised placeholder values.
    pub names: std::collections::BTreeMap<String, systems::shared::goods::LocalText>,
}
