//! The documents of a trade. Each is laid out once, from a [`Consignment`], and written as PDF or XLSX. They are for
//! banks, carriers and customs, so their face says nothing of the ledger.

mod billing;
mod boxes;
pub mod consignment;
mod contract;
mod in_words;
mod origin;
mod prices;
mod selling_unit;
mod shipping;
pub(super) mod stored_days;
pub mod table;

use crate::wording::Languages;
use base::error::{ErrorCode, Result};
use boxes::Form;
use chrono::NaiveDate;
use consignment::Consignment;
use ledger::Time;
use print::page::Sheet;
use print::picture::Picture;
use print::{form, xlsx};
use serde::{Deserialize, Serialize};
use systems::contracts::records::{AmendmentOffered, ThirdParty};
use systems::shared::goods::LocalText;

/// A document with all the data needed to write it.
#[derive(Clone, Debug)]
pub struct TradeDocument {
    pub kind: TradeKind,
    pub number: String,
    pub date: NaiveDate,
    pub consignment: Consignment,
    pub printer: Printer,
    pub marks: Marks,
}

/// Which state of a document a file shows.
#[derive(Clone, Debug, Default)]
pub struct Marks {
    /// `None` if it is not issued.
    pub revision: Option<String>,
    /// The revision in force, if that is another.
    pub superseded_by: Option<String>,
    pub is_draft: bool,
}

impl Marks {
    /// The revision to print. A first issue bears no revision number.
    fn later_revision(&self) -> Option<&str> {
        self.revision.as_deref().filter(|revision| *revision != "1")
    }
}

/// The type of a document, with what only that type shows.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum TradeKind {
    Quotation {
        until: Option<Time>,
    },
    /// `until` is given while it rests on a quotation.
    ProForma {
        until: Option<Time>,
    },
    OrderConfirmation,
    PurchaseOrder,
    /// With the terms of the order's contract, if it has one.
    SalesContract(Option<ContractTerms>),
    Invoice {
        #[serde(with = "stored_days")]
        due: NaiveDate,
    },
    CreditNote,
    PackingList,
    ShippingInstruction,
    OriginApplication,
    OriginStatement,
}

/// What a contract on the ledger adds to its order.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ContractTerms {
    pub is_concluded: bool,
    pub clauses: Vec<LocalText>,
    /// Days in which a claim can be disputed.
    pub dispute_days: u8,
    /// Governing law, ISO 3166-1 alpha-2.
    pub law: String,
    pub forum: String,
    /// The mediator or arbitrator, with its name.
    pub third_party: Option<(ThirdParty, LocalText)>,
    /// The amendments in force, oldest first, each with its time. `clauses` includes those that they add.
    pub amendments: Vec<(Time, AmendmentOffered)>,
}

/// The firm that writes the file.
#[derive(Clone, Debug)]
pub enum Printer {
    Seller(Stationery),
    /// The buyer signs a purchase order or sales contract, and prints any other document as a copy.
    Buyer(Stationery),
    /// A third firm, with its name, which prints only copies.
    Other(LocalText),
}

/// What a firm puts on its own documents.
#[derive(Clone, Debug, Default)]
pub struct Stationery {
    pub logo: Option<Picture>,
    pub stamp: Option<Picture>,
    pub signature: Option<Picture>,
    /// The name and position of the person who signs.
    pub signatory: String,
    /// Lines below the address, such as telephone and e-mail.
    pub contact: String,
    /// The general terms of its sales contracts, one in each line; empty for the standard ones.
    pub contract_terms: String,
}

impl TradeKind {
    /// The message of its title, and the beginning of its file's name.
    pub const fn code(&self) -> &'static str {
        match self {
            Self::Quotation { .. } => "quotation",
            Self::ProForma { .. } => "pro-forma",
            Self::OrderConfirmation => "order-confirmation",
            Self::PurchaseOrder => "purchase-order",
            Self::SalesContract(_) => "sales-contract",
            Self::Invoice { .. } => "invoice",
            Self::CreditNote => "credit-note",
            Self::PackingList => "packing-list",
            Self::ShippingInstruction => "shipping-instruction",
            Self::OriginApplication => "origin-application",
            Self::OriginStatement => "origin-statement",
        }
    }

    /// Whether it shows prices or a value.
    pub const fn shows_prices(&self) -> bool {
        !matches!(
            self,
            Self::PackingList | Self::ShippingInstruction | Self::OriginStatement
        )
    }
}

impl TradeDocument {
    /// The number for the file's name, such as `INV-7-rev2` or `INV-7-draft`.
    pub fn file_number(&self) -> String {
        match self.marks.later_revision() {
            Some(revision) => format!("{}-rev{revision}", self.number),
            None if self.marks.is_draft => format!("{}-draft", self.number),
            None => self.number.clone(),
        }
    }

    /// The PDF, made at `time`, with `evidence` embedded if given.
    pub fn to_pdf(&self, languages: Languages, time: Time, evidence: Option<&[u8]>) -> Result<Vec<u8>> {
        // A bank compares names letter by letter, so a transliteration will not do. A superseded revision is printed
        // all the same, as its names cannot be corrected.
        if let Some(name) = self
            .consignment
            .unprintable_partner()
            .filter(|_| self.marks.superseded_by.is_none())
        {
            return Err(ErrorCode::PaperLatinName.with("value", name));
        }
        form::to_pdf(&self.build_sheet(languages), languages.first, time, evidence)
    }

    pub fn build_sheet(&self, languages: Languages) -> Sheet {
        let mut form = Form::new(self, languages);
        match &self.kind {
            TradeKind::Quotation { until } => billing::offer(&mut form, *until, false),
            TradeKind::ProForma { until } => billing::offer(&mut form, *until, true),
            TradeKind::OrderConfirmation | TradeKind::PurchaseOrder => billing::offer(&mut form, None, false),
            TradeKind::SalesContract(terms) => contract::sales_contract(&mut form, terms.as_ref()),
            TradeKind::Invoice { due } => billing::invoice(&mut form, *due),
            TradeKind::CreditNote => billing::credit_note(&mut form),
            TradeKind::PackingList => shipping::packing_list(&mut form),
            TradeKind::ShippingInstruction => shipping::instruction(&mut form),
            TradeKind::OriginApplication => origin::application(&mut form),
            TradeKind::OriginStatement => origin::statement(&mut form),
        }
        form.sheet
    }
}

/// One workbook with a tab for each document.
pub fn to_xlsx(documents: &[TradeDocument], languages: Languages) -> Result<Vec<u8>> {
    let sheets = documents.iter().map(|document| document.build_sheet(languages));
    xlsx::write(&sheets.collect::<Vec<_>>(), languages.first)
}
