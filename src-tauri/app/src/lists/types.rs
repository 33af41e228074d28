//! Types of the rows' figures, of saved views and of changing several rows at once.

use serde::{Deserialize, Serialize};
use systems::marketplace::records::ClaimAbout;
use systems::parties::records::Role;
use systems::shared::goods::Quantity;
use systems::shared::money::Money;
use systems::view::Row;
use trade::marketplace::ratings::BuyerRatings;
use ts_rs::TS;

/// The main figures of a row. Each list has one sum for each unit or currency, and leaves out zero.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct RowFigures {
    /// This computer cannot read all that they need, so a missing figure is unknown.
    pub is_incomplete: bool,
    /// An order in which we buy.
    pub is_purchase: bool,
    /// An order's goods that are left to ship, or to receive.
    pub outstanding: Vec<Quantity>,
    /// What is left to invoice of a sale.
    pub uninvoiced: Vec<Money>,
    /// What is on the shelf of a product: `stock` less `lot_unknown`.
    pub remaining: Vec<Quantity>,
    /// What the lots and single items of a product have on hand.
    pub stock: Vec<Quantity>,
    /// The part of `stock` that a recall blocks.
    pub recalled: Vec<Quantity>,
    /// The part of `stock` that has left with its lot unknown.
    pub lot_unknown: Vec<Quantity>,
    /// What is on its way to us of a product.
    pub in_transit: Vec<Quantity>,
    /// What a firm owes us, less its deposits and money on account.
    pub receivable: Vec<Money>,
    /// What is open of our invoices to it that are past their due date.
    pub overdue: Vec<Money>,
    /// What we owe a firm, less our deposits and money on account.
    pub payable: Vec<Money>,
    /// The average of all reviews of a listing, in tenths of a star, rounded down.
    pub rating: u32,
    /// The number of its reviews.
    pub reviews: u32,
    /// Its stars as they are shown, sorted and filtered by; absent without a review.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub buyer_ratings: Option<BuyerRatings>,
    /// The topics of its claims that evidence backs now.
    pub backed: Vec<ClaimAbout>,
}

/// One change for several products or partners.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum RowChange {
    /// Products: the HS code or national tariff number, with or without dots.
    Hs(String),
    /// Products: the country of origin, ISO 3166-1 alpha-2.
    Origin(String),
    /// Partners: the country, ISO 3166-1 alpha-2.
    Country(String),
    /// Partners: a role in addition to their others.
    Role(Role),
    /// Archives or restores them.
    Archived(bool),
}

/// What a change would do.
#[derive(Clone, Debug, Serialize, TS)]
pub struct RowEdits {
    /// The review to pass to `sign`; null if nothing changes.
    pub review: Option<String>,
    /// The rows that change.
    pub changed: Vec<RowEdit>,
    /// How many rows have the value already.
    pub unchanged: u32,
    /// How many are another firm's, or have no such field.
    pub passed_over: u32,
}

/// A row that changes.
#[derive(Clone, Debug, Serialize, TS)]
pub struct RowEdit {
    /// The row as it is now.
    pub row: Row,
    /// The code or country that is replaced, if any.
    pub before: Option<String>,
}

/// Settings of this computer that can be entered again when they are damaged.
#[derive(Clone, Copy, Debug, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum LocalSettings {
    /// The status feeds.
    Feeds,
    /// The numbering of SSCCs.
    Sscc,
    /// The saved views of a table.
    SavedViews,
    /// Drafts and contact cards.
    Entries,
    /// Items on their way to or from the mailboxes.
    Mail,
    /// Erasures that are not carried out yet.
    Erasures,
}
