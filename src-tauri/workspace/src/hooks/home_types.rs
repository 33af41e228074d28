//! Reply types of the home page.

use serde::Serialize;
use systems::view::Row;
use ts_rs::TS;

/// Home: three columns by urgency.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Home {
    /// Action required.
    pub now: Vec<HomeEntry>,
    /// Waiting for others.
    pub waiting: Vec<HomeEntry>,
    /// Watch: late, at risk, expiring.
    pub watch: Vec<HomeEntry>,
    /// The next step of the sample's guided tour; null outside the sample or at its end.
    pub thread: Option<HomeEntry>,
}

/// An entry on the home page.
#[derive(Clone, Debug, Serialize, TS)]
pub struct HomeEntry {
    /// Message code: `offer-to-accept`, `draft`, `late`, `exception`, `recall`, `unsent`, `offer-unanswered`,
    /// `certificate-expiring`, …
    pub code: String,
    /// Subject to open, if any.
    pub subject: Option<String>,
    /// Its table row.
    pub row: Option<Row>,
    /// Draft, if it is one.
    pub draft: Option<String>,
    /// Since when or due when.
    pub time: Option<String>,
    /// Placeholder values.
    pub values: std::collections::BTreeMap<String, String>,
    /// Localised placeholder values.
    pub names: std::collections::BTreeMap<String, systems::shared::goods::LocalText>,
}
