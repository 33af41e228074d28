//! What an EU seller's invoice states for VAT.

use crate::paper_gaps::PaperGap;
use serde::{Deserialize, Serialize};
use systems::shared::goods::LocalText;
use systems::shared::money::Bps;
use ts_rs::TS;

/// How a supply is treated under Directive 2006/112/EC.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum VatTreatment {
    /// The invoice charges VAT.
    Taxed,
    /// Exempt under Article 138.
    IntraCommunity,
    /// Exempt under Article 146.
    Export,
    /// The customer owes the VAT.
    ReverseCharge,
    /// The place of supply is not in the seller's country.
    OutsideScope,
    /// Exempt for a reason that the invoice words.
    Exempt,
}

/// What countries and VAT numbers say of a supply.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum VatCase {
    /// It ends in the seller's country.
    Domestic,
    /// Goods go to another member state, and the customer has a foreign VAT number.
    GoodsInEu,
    /// A service for such a customer.
    ServiceInEu,
    /// It goes to another member state, but the customer has no such number.
    NoVatNumber,
    /// Goods leave the EU.
    Export,
    /// Goods start abroad or take another route that decides nothing, or a service is for a customer outside the EU.
    Abroad,
    /// Its orders or shipments are different cases.
    Mixed,
}

/// The VAT treatment and date of supply of an invoice, which also hold for its credit notes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(optional_fields)]
pub struct Supply {
    /// The treatment.
    pub treatment: VatTreatment,
    /// What the proposal rested on.
    pub case: VatCase,
    /// The treatment or the rate was entered, so the customer's next invoice of this case starts from it.
    pub is_entered: bool,
    /// The route, such as `CN>DE`, if it gives no proposal. An entered treatment is remembered for it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub route: Option<String>,
    /// Nobody has chosen the treatment for that route: `treatment` only stands in, and is not printed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub is_unknown: Option<bool>,
    /// A text that is printed with the treatment, such as the reason for an exemption.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
    /// The date of supply, if it was entered. Otherwise the goods' departure counts, or else the invoice's date.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub day: Option<String>,
}

/// What the form of an EU seller's invoice shows beside `billed.supply`.
#[derive(Clone, Debug, Serialize, TS)]
pub struct VatDraft {
    /// Where the goods go, or the customer's country; ISO 3166-1 alpha-2.
    pub destination: String,
    /// The treatment that countries and VAT numbers give.
    pub proposed: VatTreatment,
    /// Whether the treatment is taken from an earlier invoice to this customer.
    pub is_remembered: bool,
    /// The rate that `taxed` gives goods without one.
    pub rate: Option<Bps>,
    /// The dates of supply as they would be printed now.
    pub days: Vec<String>,
    /// What the invoice lacks. None of it keeps it from being signed.
    pub gaps: Vec<PaperGap>,
    /// A notice if the law asks for an e-invoice, which Sealroad does not write.
    pub e_invoice: Option<LocalText>,
}
