//! Types of the table listings and the search field.

use super::UnknownGoods;
use serde::{Deserialize, Serialize};
use systems::view::Row;
use ts_rs::TS;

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
