//! Readings as replies show them, and as they are stored. A *reading* is the meaning given to a column's header or to a
//! status text.

use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use ts_rs::TS;

/// How a sheet or a DCSA document is understood.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct FileReading {
    /// All columns in the order of the sheet, unread ones included.
    pub columns: Vec<Reading>,
    /// Each distinct status that is understood, those that end or reverse a journey first. The others are questions.
    pub statuses: Vec<Reading>,
    /// Sums of the new documents and events that will be signed.
    pub totals: Vec<ReadingTotal>,
    /// How many of the columns and statuses nobody has confirmed.
    pub new: u32,
    /// How many statuses beyond the first 500 are left out. The import does not confirm them.
    pub unlisted: u32,
    /// Names the kind of sheet with its set of headers.
    pub layout: String,
    /// What the import stores as confirmed.
    #[serde(skip)]
    #[ts(skip)]
    pub(crate) decided: StoredReadings,
    /// What a feed stores for a person to confirm.
    #[serde(skip)]
    #[ts(skip)]
    pub(crate) unconfirmed: StoredReadings,
}

/// What a column or a status text is taken to mean.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct Reading {
    /// Its key in the option `answers`, which changes it.
    pub id: String,
    /// `column`, or the kind of status.
    pub topic: String,
    /// The header, or the status text without its names and numbers.
    pub text: String,
    /// A field or a status; `ignore` for a column that is not read.
    pub meaning: String,
    /// The meaning, in the requested language.
    pub label: String,
    /// The meanings that it can be given, each with its label.
    pub choices: Vec<(String, String)>,
    /// The first distinct cells of a column.
    pub samples: Vec<String>,
    /// The number of rows that have the status, or a value in the column.
    pub rows: u32,
    /// The status ends or reverses a journey or an order.
    pub is_decisive: bool,
    /// Nobody in the firm has confirmed it.
    pub is_new: bool,
}

/// A sum over the rows that will be signed.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ReadingTotal {
    /// The field that is summed, or `status`.
    pub name: String,
    /// The field or the status, in the requested language.
    pub label: String,
    /// A decimal number with a point.
    pub value: String,
    /// The code of the currency, unit or status; may be empty.
    pub unit: String,
}

/// A reading that the firm has confirmed, or that a feed has met.
#[derive(Clone, Debug, Serialize, TS)]
pub struct KnownReading {
    /// Its `id` is the one for `import-readings-confirm`. It has no samples or rows.
    pub reading: Reading,
    /// It is the remembered answer to a question, such as the match of an article.
    pub is_answer: bool,
    /// A typed text may take the place of its choices. If an import cannot use it, that import asks again.
    pub accepts_text: bool,
    /// The file or endpoint in which it was met.
    pub source: String,
}

/// A page of the known readings.
#[derive(Clone, Debug, Serialize, TS)]
pub struct KnownReadings {
    /// New ones first, and among them the decisive ones.
    pub readings: Vec<KnownReading>,
    /// How many match.
    pub total: u32,
}

/// A person's decision on a known reading.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ReadingChoice {
    /// From `import-readings`.
    pub id: String,
    /// Its present meaning, one of its choices, or a text if it accepts one.
    pub meaning: String,
    /// The meaning that the person saw. The call is refused if someone has chosen a third one since.
    #[ts(optional)]
    pub shown: Option<String>,
}

/// Readings by their id: that of its question for a status, `store::column_key` for a column.
pub(crate) type StoredReadings = BTreeMap<String, StoredReading>;

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct StoredReading {
    pub(crate) topic: String,
    pub(crate) text: String,
    pub(crate) meaning: String,
    /// What a status means in other rows, whose code or place tells more.
    pub(crate) other_meanings: BTreeSet<String>,
    /// Further meanings to offer, besides those that follow from a column's layout.
    pub(crate) choices: Vec<String>,
    /// Whether a typed text may be the meaning. Set only for a remembered answer, which is stored elsewhere.
    #[serde(skip)]
    pub(crate) accepts_text: bool,
    /// For a column, the layout of its sheet.
    pub(crate) layout: Option<String>,
    /// A person put the meaning in place of the proposed one.
    pub(crate) is_chosen: bool,
    /// The person who stores it has just set the meaning. One that was only shown may have been changed meanwhile.
    #[serde(skip)]
    pub(crate) is_given: bool,
    pub(crate) file: String,
    /// The number of the import that confirmed it, if that signed anything.
    pub(crate) import: Option<u32>,
}

impl StoredReading {
    pub(in crate::files) fn meanings(&self) -> impl Iterator<Item = &String> {
        std::iter::once(&self.meaning).chain(&self.other_meanings)
    }

    pub(in crate::files) fn covers(&self, other: &Self) -> bool {
        other
            .meanings()
            .all(|meaning| self.meanings().any(|own| own == meaning))
    }
}
