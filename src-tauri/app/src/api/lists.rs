//! Types of saved views and of changing several rows at once.

use super::ListQuery;
use serde::{Deserialize, Serialize};
use systems::parties::records::Role;
use systems::view::Row;
use ts_rs::TS;

/// The filters, order and columns of a list under a name.
#[derive(Clone, Debug, Deserialize, Serialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct SavedView {
    /// Its name, 1–60 characters. It replaces a view of that name in the same table.
    pub name: String,
    /// Which rows, in which order.
    pub query: ListQuery,
    /// The columns shown, unless they are the default ones.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub columns: Option<Vec<String>>,
    /// A period such as `this-month`, which the list works out anew instead of the days in `query`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub relative_period: Option<String>,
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
