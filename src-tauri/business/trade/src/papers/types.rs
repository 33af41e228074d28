//! Types of trade documents: what can be printed, and the firm's letterhead.

use crate::paper_gaps::PaperGap;
use base::replies::GeneratedFile;
use serde::{Deserialize, Serialize};
use serde_json::json;
use systems::shared::goods::LocalText;
use ts_rs::TS;

/// The file format of a document.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum PaperFormat {
    /// PDF/A-3.
    #[default]
    Pdf,
    /// A workbook; only for trade documents.
    Xlsx,
}

/// The documents of an order, invoice or shipment.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PaperOptions {
    /// The language to propose: `en`, `zh`, `de`, or two of them as in `en+zh`.
    pub language: String,
    /// What can be made now.
    pub papers: Vec<PaperChoice>,
    /// Whether we are the seller, whose letterhead they carry.
    pub ours: bool,
    /// Of our packed shipment, or of our invoice for one: the shipment whose whole set can be made.
    pub shipment: Option<String>,
    /// What our documents lack.
    pub gaps: Vec<PaperGap>,
    /// A notice if the law asks for our invoice as an e-invoice, which Sealroad does not write.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub e_invoice: Option<LocalText>,
    /// Those that our firm has issued.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<IssuedPaper>>", optional)]
    pub issued: Vec<IssuedPaper>,
}

/// A document whose content is stored.
#[derive(Clone, Debug, Serialize, TS)]
pub struct IssuedPaper {
    /// Its type.
    pub paper: PdfKind,
    /// The subject with which it is printed.
    pub subject: String,
    /// Its number.
    pub number: String,
    /// By rising number.
    pub revisions: Vec<PaperRevision>,
    /// The number of the next revision.
    pub next: u32,
    /// What it is about is void or cancelled.
    pub cancelled: bool,
    /// Why it should be revised.
    pub outdated: Option<PaperWarning>,
}

/// A revision of a document.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PaperRevision {
    /// `2`; `2b` if another device had given that number first.
    pub revision: String,
    /// When it was issued; null if it has not reached this device.
    pub at: Option<String>,
}

/// What to know before a document is sent.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PaperWarning {
    /// What it is.
    pub code: PaperWarningCode,
    /// As a sentence.
    pub text: LocalText,
    /// What differs, one thing in each line.
    pub details: Option<LocalText>,
}

/// The reasons for a warning.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum PaperWarningCode {
    /// An invoice disagrees with the packing list or the contract.
    Disagree,
    /// Its data has changed since it was issued.
    Outdated,
    /// It names a bank account that has been withdrawn.
    BankWithdrawn,
    /// What it is about is void or cancelled.
    Cancelled,
    /// Two devices have issued different revisions under one number.
    IssuedTwice,
    /// This device could not sign it, so no other has it yet.
    OnlyHere,
    /// It is not issued, because this device lacks data or cannot write.
    NotStored,
    /// This device cannot read the revision in force, and has made a draft.
    NotHere,
    /// This device lacks the data to tell whether it is outdated.
    NotCompared,
}

impl PaperWarningCode {
    pub(super) fn message_key(self) -> String {
        format!("papers.warning.{}", json!(self).as_str().unwrap_or_default())
    }
}

/// The documents of a shipment.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PaperSet {
    /// The ZIP file.
    #[serde(flatten)]
    pub file: GeneratedFile,
    /// True if it shows a new revision that is not issued: ask again without `ask_first` for the file to send.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub unissued: Option<bool>,
    /// What to know before they are sent.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<PaperWarning>>", optional)]
    pub warnings: Vec<PaperWarning>,
}

/// A document that can be made.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct PaperChoice {
    /// Its type.
    pub paper: PdfKind,
    /// The number of a credit note, or of a shipment's invoice.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub number: Option<String>,
}

/// What our firm puts on its documents: sealed details about its party. Empty texts are left out.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(default)]
pub struct LetterheadSettings {
    /// The logo: a PNG or JPEG of at most 200 KiB and 1,200 pixels a side, base64.
    pub logo: String,
    /// The company stamp, like the logo.
    pub stamp: String,
    /// The signature, like the logo.
    pub signature: String,
    /// The name and position of the person who signs, at most 100 characters.
    pub signatory: String,
    /// Lines below the address, such as telephone and e-mail, at most 300 characters in all.
    pub contact: Vec<String>,
    /// The general terms of sales contracts, at most 10,000 characters in all; empty for the standard ones.
    pub contract_terms: Vec<String>,
}

/// A type of document that can be rendered as PDF.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum PdfKind {
    /// Quotation; of an order.
    Quotation,
    /// Order confirmation; of an order.
    OrderConfirmation,
    /// Commercial invoice; of an invoice, or of a shipment that has one.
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
    /// Pro forma invoice; of a quotation or order.
    ProForma,
    /// Of an order.
    SalesContract,
    /// Of an invoice.
    CreditNote,
    /// Of a shipment.
    ShippingInstruction,
    /// Application for a certificate of non-preferential origin; of a shipment.
    OriginApplication,
    /// The exporter's statement of non-preferential origin; of a shipment.
    OriginStatement,
    /// Of an order with a supplier outside the network.
    PurchaseOrder,
}

impl PdfKind {
    /// Its name in calls.
    pub fn code(self) -> String {
        json!(self).as_str().unwrap_or_default().to_owned()
    }
}
