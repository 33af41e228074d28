//! The documents of a trade. Each is laid out once, from a [`Consignment`], and written as PDF or XLSX. They are for
//! banks, carriers and customs, so their face says nothing of the ledger.

mod billing;
mod boxes;
mod consignment;
mod contract;
mod in_words;
mod origin;
mod prices;
mod shipping;
mod table;
#[cfg(test)]
mod tests;
pub(crate) mod waybills;
mod wording;

pub(crate) use consignment::{Charges, Consignment, ShownFields, TradeLine, Transport, is_same_quantity};
pub(crate) use wording::Languages;

use super::page::Sheet;
use super::{Picture, form, xlsx};
use crate::error::Result;
use boxes::Form;
use chrono::NaiveDate;
use ledger::Time;
use systems::contracts::records::{AmendmentOffered, ThirdParty};
use systems::shared::goods::LocalText;

/// A document with all the data needed to write it.
#[derive(Clone, Debug)]
pub(crate) struct TradeDocument {
    pub(crate) kind: TradeKind,
    pub(crate) number: String,
    pub(crate) date: NaiveDate,
    pub(crate) consignment: Consignment,
    pub(crate) printer: Printer,
}

/// The type of a document, with what only that type shows.
#[derive(Clone, Debug)]
pub(crate) enum TradeKind {
    Quotation {
        until: Option<Time>,
    },
    /// `until` is given while it rests on a quotation.
    ProForma {
        until: Option<Time>,
    },
    OrderConfirmation,
    /// With the terms of the order's contract, if it has one.
    SalesContract(Option<ContractTerms>),
    Invoice {
        due: NaiveDate,
    },
    CreditNote,
    PackingList,
    ShippingInstruction,
    OriginApplication,
    OriginStatement,
}

/// What a contract on the ledger adds to its order.
#[derive(Clone, Debug)]
pub(crate) struct ContractTerms {
    pub(crate) is_concluded: bool,
    pub(crate) clauses: Vec<LocalText>,
    /// Days in which a claim can be disputed.
    pub(crate) dispute_days: u8,
    /// Governing law, ISO 3166-1 alpha-2.
    pub(crate) law: String,
    pub(crate) forum: String,
    /// The mediator or arbitrator, with its name.
    pub(crate) third_party: Option<(ThirdParty, LocalText)>,
    /// The amendments in force, oldest first, each with its time. `clauses` includes those that they add.
    pub(crate) amendments: Vec<(Time, AmendmentOffered)>,
}

/// The firm that writes the file.
#[derive(Clone, Debug)]
pub(crate) enum Printer {
    Seller(Stationery),
    /// It signs a sales contract; of any other document it makes a copy.
    Buyer(Stationery),
    /// It makes a copy.
    Other(LocalText),
}

/// What a firm puts on its own documents.
#[derive(Clone, Debug, Default)]
pub(crate) struct Stationery {
    pub(crate) logo: Option<Picture>,
    pub(crate) stamp: Option<Picture>,
    pub(crate) signature: Option<Picture>,
    /// The name and position of the person who signs.
    pub(crate) signatory: String,
    /// Lines below the address, such as telephone and e-mail.
    pub(crate) contact: String,
    /// The general terms of its sales contracts, one in each line; empty for the standard ones.
    pub(crate) contract_terms: String,
}

impl TradeKind {
    /// The message of its title, and the beginning of its file's name.
    pub(crate) const fn code(&self) -> &'static str {
        match self {
            Self::Quotation { .. } => "quotation",
            Self::ProForma { .. } => "pro-forma",
            Self::OrderConfirmation => "order-confirmation",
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
    pub(crate) const fn shows_prices(&self) -> bool {
        !matches!(
            self,
            Self::PackingList | Self::ShippingInstruction | Self::OriginStatement
        )
    }
}

impl TradeDocument {
    /// The PDF, made at `time`, with `evidence` embedded if given.
    pub(crate) fn to_pdf(&self, languages: Languages, time: Time, evidence: Option<&[u8]>) -> Result<Vec<u8>> {
        form::to_pdf(&self.build_sheet(languages), languages.first, time, evidence)
    }

    fn build_sheet(&self, languages: Languages) -> Sheet {
        let mut form = Form::new(self, languages);
        match &self.kind {
            TradeKind::Quotation { until } => billing::offer(&mut form, *until, false),
            TradeKind::ProForma { until } => billing::offer(&mut form, *until, true),
            TradeKind::OrderConfirmation => billing::offer(&mut form, None, false),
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
pub(crate) fn to_xlsx(documents: &[TradeDocument], languages: Languages) -> Result<Vec<u8>> {
    let sheets = documents.iter().map(|document| document.build_sheet(languages));
    xlsx::write(&sheets.collect::<Vec<_>>(), languages.first)
}
