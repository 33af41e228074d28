//! Types of sanctions lists and of screening names against them.

use ledger::Subject;
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// The format of a list's file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum SanctionsFormat {
    /// OFAC's CSV files or XML.
    Ofac,
    /// The XML of the UN Security Council's consolidated list.
    Un,
    /// The XML of the EU's consolidated list of financial sanctions.
    Eu,
    /// Any table with a column of names.
    Table,
}

/// An imported list.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct SanctionsList {
    /// Its name. An import replaces the list with the same name.
    pub name: String,
    /// The format of its file.
    pub format: SanctionsFormat,
    /// The day of its file, `YYYY-MM-DD`.
    pub date: String,
    /// Whether that is more than 30 days ago.
    pub outdated: bool,
    /// Persons, firms and vessels.
    pub entries: u32,
    /// Their other names.
    pub aliases: u32,
    /// The entries of the list that it replaced, if any.
    pub entries_before: Option<u32>,
}

/// A user's decision that a hit is somebody else.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct SanctionsClearance {
    /// Why.
    pub note: String,
    /// When.
    pub at: String,
}

/// An entry of a list that resembles a screened name.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct SanctionsHit {
    /// Identifies this name with this entry, also in later editions of the list.
    pub id: String,
    /// The screened name.
    pub name: String,
    /// The party or partner that has it, or a document that states it, if any.
    pub subject: Option<Subject>,
    /// The list's name.
    pub list: String,
    /// The entry's number on the list; may be empty.
    pub reference: String,
    /// The entry's main name.
    pub entry: String,
    /// The entry's name that matched: the main one or an alias.
    pub listed: String,
    /// The sanctions programmes; may be empty.
    pub programme: String,
    /// What helps to tell it from a namesake, in the list's words: type, birth, places, remarks.
    pub details: String,
    /// The similarity of the names, from 85 to 100. It is not a probability.
    pub score: u32,
    /// The words that were paired, in Latin letters: the screened name's, and the listed one's.
    pub words: Vec<(String, String)>,
    /// Null while the hit is open.
    pub cleared: Option<SanctionsClearance>,
}

/// The result of a screening.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct SanctionsScreening {
    /// The lists used. Without any, nothing was screened.
    pub lists: Vec<SanctionsList>,
    /// The number of names or firms screened.
    pub screened: u32,
    /// The open hits before the cleared ones, each the most similar first.
    pub hits: Vec<SanctionsHit>,
}
