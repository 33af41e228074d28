//! Types of the customs calls, and of the private fields of a filing.

use crate::checks::Finding;
use crate::data_sets::types::CustomsReceipt;
use crate::duty::LandedCost;
use crate::duty::modes::{ExportChoice, Sale};
use crate::messages::ceb::{KnownUnit, Particulars};
use crate::packs::Basis;
use crate::trade_documents::{Measure, TradeDocuments};
use crate::valuation::Valuation;
use base::error::UserError;
use base::replies::GeneratedFile;
use formats::day::Day;
use goods::badges::types::Badge;
use goods::serials::types::LotWarnings;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;
use systems::customs::records::{Decision, Regime};
use systems::customs::view::FilingClockView;
use systems::marketplace::state::Validity;
use systems::shared::goods::{EventTime, LocalText, Place};
use systems::shared::money::Bps;
use systems::view::Row;
use ts_rs::TS;
use workspace::attachments::types::DocumentLine;

/// A declaration prefilled from a shipment's records.
#[derive(Clone, Debug, Serialize, TS)]
pub struct FilingDraft {
    /// The customs regime it is drafted for.
    pub regime: Regime,
    /// The body of `customs.filed`, as far as it is known.
    pub body: Value,
    /// Its private fields, as far as they are known.
    #[ts(type = "Record<string, unknown>")]
    pub private: BTreeMap<String, Value>,
    /// The official code and source of each prefilled cell.
    pub cells: Vec<PrefilledCell>,
    /// Cells that have no value yet.
    pub missing: Vec<String>,
    /// China export modes for each kind of sale.
    pub ways: Vec<ExportModes>,
    /// The products of the orders, if no packing, file or receipt says what the shipment holds of them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<AssumedGoods>>", optional)]
    pub assumed: Vec<AssumedGoods>,
    /// What the supplier states, by article number, if the lines follow a goods receipt that differs.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<(String, systems::shared::goods::Quantity)>>", optional)]
    pub sent: Vec<(String, systems::shared::goods::Quantity)>,
}

/// How much of an ordered product a shipment is taken to hold.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct AssumedGoods {
    /// As the order names it.
    pub product: Subject,
    /// Unless stated, what the order's other shipments leave.
    pub quantity: systems::shared::goods::Quantity,
}

/// A prefilled cell of a declaration.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PrefilledCell {
    /// Its path, as used in findings: `declaration.lines.0.tariff`.
    pub cell: String,
    /// Its official code: `18 09`, `gcode`.
    pub code: Option<String>,
    /// RecordId of its source.
    pub record: Option<String>,
}

/// The China export modes that fit a kind of sale.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ExportModes {
    /// The sale.
    pub sale: Sale,
    /// The modes, best first.
    pub ways: Vec<ExportChoice>,
}

/// A declaration that is still being edited.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct FilingInput {
    /// The shipment.
    pub shipment: Subject,
    /// Our own reference.
    #[serde(default)]
    #[ts(optional)]
    pub number: Option<String>,
    /// Members of the declaration, as far as they can be read.
    pub declaration: Value,
    /// Private fields, as far as they can be read.
    #[serde(default)]
    #[ts(type = "Record<string, unknown>")]
    pub private: BTreeMap<String, Value>,
    /// Parameters for calculating the landed cost.
    #[serde(default)]
    #[ts(optional)]
    pub landing: Option<LandedCostOptions>,
}

/// User overrides for the landed cost calculation.
#[derive(Clone, Debug, Default, Deserialize, TS)]
#[serde(default, deny_unknown_fields)]
pub struct LandedCostOptions {
    /// How value added tax is paid: `F48`, `F49`, `F53`.
    #[ts(optional)]
    pub vat: Option<String>,
    /// Under IOSS: the duty is not charged at the sale, and so bears no VAT.
    #[ts(optional)]
    pub seller_bears_duty: Option<bool>,
    /// Another country of destination.
    #[ts(optional)]
    pub destination: Option<String>,
    /// Ordinary rates of duty by tariff code.
    pub rates: BTreeMap<String, Bps>,
}

/// A consignment under review, with its risk findings and trade documents.
#[derive(Clone, Debug, Serialize, TS)]
pub struct CustomsCase {
    /// The filing; null while it is being typed.
    pub row: Option<Row>,
    /// Its processing time and deadlines.
    pub clock: Option<FilingClockView>,
    /// The declarant's reasons for appeals that are still unanswered.
    pub appeals: Vec<LocalText>,
    /// The findings, most severe first.
    pub findings: Vec<CaseFinding>,
    /// Fields that match across the trade documents: `value`, `quantity`, `origin`, `mass`, `packages`, `transport`.
    #[ts(type = "Array<string>")]
    pub agreed: Vec<&'static str>,
    /// Earlier holds of this declarant's goods, newest first, except those overturned on appeal.
    pub holds: Vec<CaseHold>,
    /// Total risk points.
    pub points: u32,
    /// Of our filing: what no longer agrees with its shipment or invoices, one thing in each line.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub outdated: Option<LocalText>,
    /// The supporting details; null in a list of cases.
    pub file: Option<Box<CaseFile>>,
}

/// A finding with its risk points.
#[derive(Clone, Debug, Serialize, TS)]
pub struct CaseFinding {
    /// Its part of the case's points.
    pub points: u32,
    /// The finding.
    #[serde(flatten)]
    pub finding: Finding,
}

/// An earlier hold of the same declarant's goods.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct CaseHold {
    /// Its part of the case's points; zero if the declarant was not at fault.
    pub points: u32,
    /// The filing.
    pub filing: Subject,
    /// RecordId of the decision.
    pub record: String,
    /// The decision.
    pub decision: Decision,
    /// Its reason.
    pub reason: LocalText,
    /// Its time.
    pub at: EventTime,
}

/// The supporting details of a customs case.
#[derive(Clone, Debug, Serialize, TS)]
pub struct CaseFile {
    /// The contents of each trade document.
    pub papers: TradeDocuments,
    /// The steps from the invoice to the customs value; null for H7, and without prices or an Incoterm.
    pub valuation: Option<Valuation>,
    /// The landed cost in the EU; null if it cannot be calculated.
    pub landed: Option<LandedCost>,
    /// Certificates of the goods.
    pub certificates: Vec<CaseCertificate>,
    /// The certificates and inspections of the goods, and the certificates that the declarant has cited.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<Badge>>", optional)]
    pub badges: Vec<Badge>,
    /// Where the goods come from, back to the raw material.
    pub origins: Vec<CaseOrigin>,
    /// The makers' warnings about serials of the packed lots, if there are any.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub serial_warnings: Option<Vec<LotWarnings>>,
    /// Legal bases currently available for a decision.
    pub bases: Vec<Basis>,
    /// Table rows of the mentioned subjects.
    pub names: BTreeMap<String, Row>,
}

/// A certificate at the time of the declaration, and now.
#[derive(Clone, Debug, Serialize, TS)]
pub struct CaseCertificate {
    /// Subject.
    pub subject: Subject,
    /// Standard or scheme.
    pub standard: String,
    /// Its issuer.
    pub issuer: String,
    /// Whether it could be relied on when the goods were declared.
    pub declared: Validity,
    /// Whether it can be relied on now.
    pub today: Validity,
}

/// The files of a consignment's valid certificates, as far as this device has them.
#[derive(Clone, Debug, Serialize, TS)]
pub struct CertificateFiles {
    /// The files.
    pub files: Vec<CertificateFile>,
    /// The shipment's other parties, or the filing's authority.
    pub readers: Vec<LocalText>,
}

/// The file of a certificate.
#[derive(Clone, Debug, Serialize, TS)]
pub struct CertificateFile {
    /// The id with which `review` attaches it.
    pub id: String,
    /// The file.
    pub document: DocumentLine,
    /// False if we have yet to send it to one of the readers.
    pub sent: bool,
    /// Our own scan of a paper certificate, which is sent only if the user chooses it.
    pub internal: bool,
}

/// Whether Home shows concerns about a filing's goods.
#[derive(Clone, Debug, Serialize, TS)]
pub struct UnsettledConcerns {
    /// The filings that are on Home for the same concerns, this one included; 0 if it is not.
    pub filings: u32,
}

/// What declarant and authority have sent each other.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct FilingDocuments {
    /// The files of the declaration, of answers and of shared notes.
    pub documents: Vec<DocumentLine>,
    /// How many more were signed that this device cannot read.
    pub awaited: usize,
    /// The text of each answer that has one, by RecordId; null if this device cannot read it.
    pub answers: BTreeMap<String, Option<String>>,
}

/// The production of a lot.
#[derive(Clone, Debug, Serialize, TS)]
pub struct CaseOrigin {
    /// The lot.
    pub lot: Subject,
    /// RecordId of the production record; empty if the lot's records are withheld.
    pub record: String,
    /// Place of production, if anybody has stated it.
    pub place: Option<Place>,
    /// Time of production, if anybody has stated it.
    pub at: Option<EventTime>,
    /// Country of origin, as declared by its maker.
    pub origin: Option<String>,
}

/// Messages for China's customs client.
#[derive(Clone, Debug, Serialize, TS)]
pub struct CebExport {
    /// Details that only China's customs need, as last used or derived from the ledger.
    pub particulars: Particulars,
    /// The statutory units to choose from.
    pub known_units: Vec<KnownUnit>,
    /// The quantities of each line in its statutory units.
    pub measures: Vec<Vec<Measure>>,
    /// Problems for which customs would reject the messages.
    pub problems: Vec<UserError>,
    /// The finished messages, still unsigned.
    pub files: Vec<GeneratedFile>,
}

/// A box in the head of the form, or a value that only the e-commerce messages need.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum DeclarationBox {
    /// 境内发货人.
    Shipper,
    /// Its unified social credit code.
    CreditCode,
    /// Its ten-character customs registration code.
    CustomsCode,
    /// 出境关别.
    ExitOffice,
    /// 境外收货人.
    Consignee,
    /// 运输方式.
    Transport,
    /// 运输工具名称及航次号.
    Conveyance,
    /// 提运单号.
    Bill,
    /// 生产销售单位.
    Producer,
    /// Its credit code.
    ProducerCode,
    /// 监管方式.
    Mode,
    /// 征免性质.
    Levy,
    /// 许可证号.
    Licence,
    /// 合同协议号.
    Contract,
    /// 贸易国（地区）.
    TradeCountry,
    /// 运抵国（地区）.
    Destination,
    /// 指运港.
    Port,
    /// 离境口岸.
    ExitPort,
    /// 包装种类.
    PackageKind,
    /// 件数.
    Packages,
    /// 毛重, in kilograms.
    Gross,
    /// 净重, in kilograms.
    Net,
    /// 成交方式.
    Terms,
    /// 运费.
    Freight,
    /// 保费.
    Insurance,
    /// 杂费.
    OtherCosts,
    /// 随附单证及编号.
    Documents,
    /// 标记唛码.
    Marks,
    /// 备注.
    Remarks,
    /// 集装箱号.
    Containers,
    /// 境内货源地.
    SourceRegion,
    /// 品牌类型, `0` to `4`, for goods whose elements do not begin with one.
    BrandType,
    /// 出口享惠情况, `0` to `2`, for all goods.
    Preference,
    /// 申报单位.
    Agent,
    /// Its code.
    AgentCode,
    /// Messages: the office of declaration, four digits.
    Office,
    /// Messages: the office of exit, four digits.
    Border,
    /// Messages: the code of the destination port.
    PortCode,
    /// Messages: the sender's number at the data exchange.
    Exchange,
    /// Messages: the platform or the warehouse abroad.
    Platform,
    /// Messages: its code.
    PlatformCode,
    /// Messages: the carrier.
    Carrier,
    /// Messages: its code.
    CarrierCode,
    /// Messages of 1210: the firm in the bonded zone.
    Zone,
    /// Messages of 1210: its code.
    ZoneCode,
    /// Messages of 1210: the number of its account book.
    Book,
}

/// A value that a declaration states about a product.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum DeclarationCell {
    /// 商品编号, ten digits.
    Code,
    /// 商品名称.
    Name,
    /// 申报要素, separated by `|`, beginning with brand type and preference.
    Elements,
    /// 法定第一单位, by name or code; `个/千克` gives both units.
    FirstUnit,
    /// 法定第二单位.
    SecondUnit,
    /// How many of the first unit one sales unit holds, where that follows neither from quantity nor from mass.
    FirstFactor,
    /// The same for the second.
    SecondFactor,
    /// Net mass of all of it in kilograms, where the records lack it.
    Net,
    /// Country of origin, where the records lack it.
    Origin,
    /// 1210: its number in the account book.
    BookItem,
}

/// The private field `export_form` of a filing: what the form states beyond the declaration.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(default)]
pub struct DeclarationDetails {
    /// The boxes that do not follow from the declaration.
    pub boxes: BTreeMap<DeclarationBox, String>,
    /// Elements and statutory units of each product.
    pub goods: Vec<DeclaredProduct>,
    /// Pallets and loose cartons, if these are counted: the packing records show only cartons.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub pallets: Option<u32>,
    /// The quantities were entered, not taken from the orders or the packing.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub has_own_quantities: Option<bool>,
}

/// The cells of one product.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct DeclaredProduct {
    /// The product's subject.
    pub product: String,
    /// The cells that have a value.
    pub cells: BTreeMap<DeclarationCell, String>,
}

/// The receipts of a filing.
#[derive(Clone, Debug, Serialize, TS)]
pub struct FilingReceipts {
    /// Oldest first.
    pub receipts: Vec<CustomsReceipt>,
    /// The rejections and holds that still stand.
    pub open: Vec<CustomsReceipt>,
}

/// A file of receipts.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct CustomsReceiptFile {
    /// Its name.
    pub name: String,
    /// Its content, in base64.
    pub content: String,
}

/// The result of reading receipts.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct CustomsReceiptsRead {
    /// Receipts that were new.
    pub added: u32,
    /// Receipts that had been read before.
    pub known: u32,
    /// The filings that they belong to: subject, number and newest receipt. Of parcels, only the rejected and held.
    pub filings: Vec<(Subject, String, CustomsReceipt)>,
    /// Receipts that belong to none of our filings; they are not kept.
    pub unmatched: Vec<CustomsReceipt>,
    /// The files that could not be read, each named in the value `file`.
    pub problems: Vec<UserError>,
}

/// The customs rules in use on this computer.
#[derive(Clone, Debug, Serialize, TS)]
pub struct CustomsRules {
    /// The date of the rule pack in use.
    pub edition: Day,
    /// Whether the user loaded it.
    pub custom: bool,
    /// The date of the built-in one.
    pub bundled: Day,
    /// The user's duty rates; none are built in.
    pub rates: Option<DutyRatesInfo>,
}

/// A table of duty rates.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct DutyRatesInfo {
    /// The day on which it was loaded.
    pub loaded: Day,
    /// Its rows.
    pub count: u32,
    /// Those of them whose duty is no plain percentage, and so is not calculated.
    pub specific: u32,
}
