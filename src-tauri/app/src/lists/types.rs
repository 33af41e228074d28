//! Types of saved views and of changing several rows at once.

use serde::{Deserialize, Serialize};
use systems::parties::records::Role;
use systems::view::Row;
use ts_rs::TS;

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
