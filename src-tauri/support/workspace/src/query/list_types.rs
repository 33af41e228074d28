//! Types of the table listings and the search field.

use super::party_types::NamesakeMarks;
use base::error::UserError;
use serde::{Deserialize, Serialize};
use systems::marketplace::view::OfferFilter;
use systems::shared::money::Money;
use systems::view::{Row, RowFilter};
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
    /// Requests for quotation and group orders.
    Tenders,
    /// Orders, from the first enquiry on.
    Orders,
    /// Invoices.
    Invoices,
    /// Contracts.
    Contracts,
    /// Referred claims and contested credit entries.
    Disputes,
    /// Customs filings.
    Filings,
    /// Credit inquiries.
    Inquiries,
    /// Guarantees.
    Guarantees,
    /// Invoice financing.
    Finance,
    /// Loans.
    Loans,
}

/// The rows of a table and their order, as in the call `list`.
#[derive(Clone, Debug, Deserialize, Serialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct ListQuery {
    /// Which table.
    pub table: Table,
    /// Text filter; empty for all rows.
    pub text: String,
    /// Only subjects created by this party (did:key).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
    /// Goods as we hold them: those delivered to us pass `by`, and another firm's lot has our quantity or none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub our_stock: Option<bool>,
    /// Filter for listings.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub offers: Option<OfferFilter>,
    /// Filter chip.
    pub chip: String,
    /// Column to sort by.
    pub sort: String,
    /// Largest first.
    pub descending: bool,
    /// Only the rows of these days.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub period: Option<ListPeriod>,
    /// Filters by conveyance, party, number and subject.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub filter: Option<Box<RowFilter>>,
}

/// The days in which a row's [`TradeFacts::date`], or else its last change, must lie.
#[derive(Clone, Debug, Deserialize, Serialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct ListPeriod {
    /// The first day, `2027-03-01`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// The last day.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
}

/// The type of an exported list.
#[derive(Clone, Copy, Debug, Deserialize, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ListFormat {
    /// An Excel workbook.
    Xlsx,
    /// Separated values.
    Csv,
}

/// What a list shows of an order, invoice, shipment or lot beside its row, as far as this device can read it.
#[derive(Clone, Debug, Default, Serialize, TS)]
#[ts(optional_fields)]
pub struct TradeFacts {
    /// Why amounts or other facts are missing, if this device cannot read them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unreadable: Option<UserError>,
    /// The day of the order or invoice, or on which the lot was made. For a shipment its departure: the actual one, else
    /// the planned one, else the day on which it was entered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub date: Option<String>,
    /// True for a bought-in lot whose shipment is not yet delivered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub under_way: Option<bool>,
    /// The date of a lot is that of a count, and not of its making.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stocktaking: Option<bool>,
    /// The expiry date of a lot.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub expires: Option<String>,
    /// True for an order whose status is `received` although rejected goods leave it short.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub with_rejections: Option<bool>,
    /// True for an open invoice of which a part is paid.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub is_part_paid: Option<bool>,
    /// The day on which a shipment departed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub departed: Option<String>,
    /// The day on which a shipment is or was planned to depart.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub planned: Option<String>,
    /// The total of an order or invoice; the amount of a financed invoice, a loan or a guarantee; a declared value.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub amount: Option<Money>,
    /// What is left to pay of an invoice, an advance or a loan's principal; what a guarantor has at risk.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub balance: Option<Money>,
    /// Days past the due date, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub days_late: Option<u32>,
    /// The numbers of the orders of an invoice or shipment.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub order: Option<String>,
    /// The other side's number for an order; of a shipment its own reference, else those of its orders.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// The container of an invoice's shipment.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub container: Option<String>,
    /// An order's delivery date, RFC 3339. Its row has it only until the seller has delivered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub due: Option<String>,
    /// The bill of lading of an invoice's shipment.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bill_of_lading: Option<String>,
    /// The firm for which a declaration is made, unless that is the declarant.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub client: Option<String>,
    /// The MRN of a declaration.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mrn: Option<String>,
    /// A shipment's sealed numbers and the progress of its containers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub freight: Option<Box<super::freight_types::FreightFacts>>,
}

/// A page of rows.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Rows {
    /// The rows.
    pub rows: Vec<Row>,
    /// The facts of each row, if they were asked for.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub trade: Option<Vec<TradeFacts>>,
    /// The marks of each row, if a firm in any of them has a namesake.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub marks: Option<Vec<NamesakeMarks>>,
    /// How many there are in all with this filter.
    pub total: u32,
    /// How many per chip, with the text filter.
    pub chips: std::collections::BTreeMap<String, u32>,
    /// The numbers of the filter that no row of the table has, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub not_found: Option<Vec<String>>,
}
