//! Reply types of the home page.

use super::system::HomeColumn;
use ledger::Subject;
use serde::Serialize;
use systems::shared::money::Money;
use systems::view::Row;
use ts_rs::TS;

/// The entries of Home, by who has to act. `groups` ranks them as one list.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct Home {
    /// Action required.
    pub now: Vec<HomeEntry>,
    /// Waiting for others.
    pub waiting: Vec<HomeEntry>,
    /// Watch: late, at risk, expiring.
    pub watch: Vec<HomeEntry>,
    /// The next step of the sample's guided tour; null outside the sample or at its end.
    pub thread: Option<HomeEntry>,
    /// The groups of like entries, in the order of the columns' entries.
    #[ts(optional)]
    pub groups: Option<Vec<HomeGroup>>,
}

impl Home {
    pub const fn column(&mut self, column: HomeColumn) -> &mut Vec<HomeEntry> {
        match column {
            HomeColumn::Now => &mut self.now,
            HomeColumn::Waiting => &mut self.waiting,
            HomeColumn::Watch => &mut self.watch,
        }
    }

    /// The entries of all columns, without those within them.
    pub fn entries(&mut self) -> impl Iterator<Item = &mut HomeEntry> {
        self.now.iter_mut().chain(&mut self.waiting).chain(&mut self.watch)
    }

    /// The entries that stand within others.
    pub fn further_entries(&mut self) -> impl Iterator<Item = &mut HomeEntry> {
        self.entries().flat_map(|entry| entry.further.iter_mut().flatten())
    }
}

/// How soon an entry needs attention, the soonest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum Urgency {
    /// People may be harmed, or the law broken.
    Critical,
    /// Each day costs money.
    Costly,
    /// Goods or work stand still, or the chance to act is about to pass.
    Urgent,
    /// Money or goods are late.
    Late,
    /// Any other task of ours.
    Due,
    /// Nothing is to be done yet.
    Watch,
    /// Another firm has to act.
    Waiting,
}

/// The entries of a column that have the same code and await the same kind of record.
#[derive(Clone, Debug, Serialize, TS)]
pub struct HomeGroup {
    /// Names it in a request.
    pub key: String,
    /// Where it is listed.
    pub column: HomeColumn,
    /// How many entries it has in all.
    pub total: u32,
    /// The first one in this reply, from 0.
    pub offset: u32,
    /// How many are in this reply.
    pub shown: u32,
    /// The place of each of them in the one list of all columns, from 0.
    pub ranks: Vec<u32>,
    /// The urgency of each of them.
    pub urgencies: Vec<Urgency>,
    /// That of its most urgent entry.
    pub urgency: Urgency,
}

/// An entry on the home page.
#[derive(Clone, Debug, Serialize, TS)]
pub struct HomeEntry {
    /// Message code: `offer-to-accept`, `draft`, `late`, `exception`, `recall`, `unsent`, `offer-unanswered`,
    /// `certificate-expiring`, …
    pub code: String,
    /// Subject to open, if any.
    pub subject: Option<Subject>,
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
    /// With `by_subject`: the other entries of its subject or recall, the most urgent first.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub further: Option<Vec<HomeEntry>>,
}

impl HomeEntry {
    /// Adds the money that is overdue or has been lost, by which the entry is ranked.
    #[must_use]
    pub fn with_cost(mut self, cost: &Money) -> Self {
        self.values.insert("cost".to_owned(), cost.amount.to_string());
        self.values.insert("currency".to_owned(), cost.currency.clone());
        self
    }

    /// The amount and currency of its cost.
    pub fn cost(&self) -> Option<(i64, &str)> {
        let amount: i64 = self.values.get("cost")?.parse().ok()?;
        Some((amount, self.values.get("currency")?.as_str()))
    }

    /// The name of its group within a column.
    pub fn group(&self) -> String {
        match self.values.get("kind") {
            Some(kind) if self.draft.is_none() => format!("{} {kind}", self.code),
            _ => self.code.clone(),
        }
    }
}
