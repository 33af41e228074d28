//! Reply types of the calls that list and undo imports.

use base::error::UserError;
use serde::Serialize;
use std::collections::BTreeMap;
use systems::SubjectType;
use systems::view::Row;
use ts_rs::TS;

/// A page of this computer's imports.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ImportHistory {
    /// Newest first.
    pub imports: Vec<PastImport>,
    /// How many there are in all.
    pub total: u32,
}

/// An import that signed records.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PastImport {
    /// Its number, from 1.
    pub id: u32,
    /// Of the file or feed.
    pub name: String,
    /// `products`, `events` …
    pub r#as: String,
    /// When it began.
    pub when: String,
    /// How many records it submitted; none if it has not ended.
    pub records: Option<u32>,
    /// `imported`, `undoing`, `undone` or `partly-undone`.
    #[ts(as = "String")]
    pub state: PastImportState,
}

/// How much of an import still stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum PastImportState {
    Imported,
    /// Its undoing has begun and not ended.
    Undoing,
    Undone,
    /// Undone but for the subjects on which later work rests.
    PartlyUndone,
}

/// How far an undoing has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum UndoState {
    /// Only previewed.
    Planned,
    Running,
    Done,
    Failed,
}

/// What undoing an import would do, or has done so far.
#[derive(Clone, Debug, Serialize, TS)]
pub struct UndoReport {
    /// The import.
    pub import: PastImport,
    /// `planned`, `running`, `done` or `failed`.
    #[ts(as = "String")]
    pub state: UndoState,
    /// Subjects dealt with.
    pub done: u32,
    /// Subjects on which the import still has an effect.
    pub of: u32,
    /// By type, the subjects that it created and that leave the lists.
    pub removed: BTreeMap<SubjectType, u32>,
    /// By type, the subjects that return to what they were.
    pub restored: BTreeMap<SubjectType, u32>,
    /// The first 500 subjects that stay, wholly or in part.
    pub kept: Vec<KeptSubject>,
    /// How many stay.
    pub kept_total: u32,
    /// How many answers were given for it, which undoing forgets.
    #[ts(as = "Option<u32>", optional)]
    pub answers: u32,
    /// In a preview: the first year before this one whose invoices or sales it removes.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub earlier_year: Option<i32>,
    /// Why it failed.
    pub error: Option<UserError>,
}

/// A subject on which an import is not undone in full.
#[derive(Clone, Debug, Serialize, TS)]
pub struct KeptSubject {
    /// The subject.
    pub row: Row,
    /// Why. The value `blocker` is the later record that rests on it.
    pub reason: UserError,
}
