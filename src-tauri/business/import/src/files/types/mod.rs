//! Request and reply types of the import calls.

pub mod readings;

use base::error::UserError;
use formats::cell_value::ImportValue;
use formats::table::{Mapping, Worksheet};
use goods::supply_chain::events::types::EventGoodsReport;
use readings::FileReading;
use serde::{Deserialize, Serialize};
use shipping::tracking::types::StatusReport;
use std::collections::BTreeMap;
use systems::shared::goods::LocalText;
use ts_rs::TS;

/// Maximum rows shown per group.
pub(super) const MAX_PREVIEW_ROWS: u32 = 500;

/// A cell that the user corrected.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct CorrectedCell {
    /// Row of the sheet: 2 is the first below the header.
    pub row: u32,
    /// Field.
    pub field: String,
    /// New text.
    pub value: String,
}

/// The user's choices for reading a file. They hold for the import that starts from this preview.
#[derive(Clone, Debug, Default, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct ImportOptions {
    /// Name of the sheet of a workbook; none: the one named for the type, else the first with the needed columns.
    pub sheet: Option<String>,
    /// Encoding of a text file, such as `gbk` or `windows-1250`; none: detected.
    pub encoding: Option<String>,
    /// The row on which the header starts, from 1; none: detected.
    pub header_row: Option<u32>,
    /// Field → `point`, `comma`, `dmy`, `mdy` or `ymd`. The keys `numbers` and `dates` apply to all such columns. The
    /// key `mode` sets the mode of new shipments that have none: `rail`, `sea`, `air`, `road` or `barge`. The keys
    /// `currency`, `incoterm` and `weights` answer the questions on orders and packing lists.
    pub formats: Option<BTreeMap<String, String>>,
    /// Field → value for every row that has none. Unlike the defaults of a mapping, these do not apply to later files.
    pub defaults: Option<BTreeMap<String, String>>,
    /// The `id` of a question or reading → its answer. An empty one sets a remembered answer aside.
    pub answers: Option<BTreeMap<String, String>>,
    /// A person has seen the report's `reading`: starting the import confirms it for the whole firm.
    pub confirm: Option<bool>,
    /// Rows wait while the reading of any column, or of their status, is not confirmed. Otherwise they wait only for a
    /// column that was recognised by its values.
    pub confirmed_only: Option<bool>,
    /// Import hidden rows too.
    pub hidden_rows: Option<bool>,
    /// Conflicts, by row and field, in which the file's value is taken.
    pub overwrite: Option<Vec<(u32, String)>>,
    /// Take the file's value in every conflict. A cell that is as it was in the last import is no conflict.
    pub overwrite_all: Option<bool>,
    /// Corrected cells. The previewed values include them; the report is that of the file itself.
    pub corrections: Option<Vec<CorrectedCell>>,
    /// Store the events of an EPCIS file, and create no products, lots or serial numbers from them.
    pub events_only: Option<bool>,
    /// Language of the report; none: that of the settings.
    pub language: Option<String>,
    /// List each code of a problem for this many rows, and none while the import runs; the other rows are counted.
    /// None: list all.
    pub max_problems: Option<u32>,
    /// The preview's call was `strict`.
    #[serde(skip)]
    #[ts(skip)]
    pub is_all_or_nothing: bool,
}

/// A column that can be read in more than one way, or a field such as `mode` or `currency` that rows leave out.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ImportQuestion {
    /// Its field.
    pub field: String,
    /// Its header.
    pub column: String,
    /// A cell of it.
    pub example: String,
    /// Each format that fits, with what the example then means.
    pub readings: Vec<(String, ImportValue)>,
    /// The format that was chosen. The import cannot start until there is one.
    pub chosen: Option<String>,
}

/// A question about a value, a column or a total, asked once for all its rows.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ValueQuestion {
    /// Its key in the option `answers`.
    pub id: String,
    /// What kind of question it is.
    pub topic: String,
    /// What was not understood.
    pub value: String,
    /// The header of its column.
    pub column: String,
    /// The question, in the requested language.
    pub text: String,
    /// The number of rows that raise it.
    pub rows: u32,
    /// The first of them; none if it concerns the whole sheet.
    pub first_rows: Vec<u32>,
    /// What happens to them while it is open.
    pub meanwhile: String,
    /// The possible answers, each with its label.
    pub choices: Vec<(String, String)>,
    /// A typed text may replace the value.
    pub accepts_text: bool,
    /// The answer in force; none while it is open.
    pub answer: Option<String>,
    /// The import remembers the answer for later files.
    pub is_remembered: bool,
    /// The answer is that of an earlier import.
    pub was_remembered: bool,
    /// An answer that was given and cannot be used.
    pub invalid: Option<String>,
    /// The likely choice. It has no effect until it is given as the answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub suggestion: Option<String>,
}

/// An answer that later imports apply.
#[derive(Clone, Debug, Serialize, TS)]
pub struct RememberedAnswer {
    /// Of its question.
    pub id: String,
    /// The question, in the requested language.
    pub question: String,
    /// Likewise the answer.
    pub answer: String,
    /// The file for which it was given.
    pub file: String,
}

/// A page of the remembered answers.
#[derive(Clone, Debug, Serialize, TS)]
pub struct RememberedAnswers {
    /// By id.
    pub answers: Vec<RememberedAnswer>,
    /// How many match.
    pub total: u32,
}

/// Preview of the rows that are not rejected.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct ImportValues {
    /// Number of rows that are new.
    pub new: u32,
    /// Number of rows that amend what is stored.
    pub changed: u32,
    /// Number of rows for which nothing is signed.
    pub unchanged: u32,
    /// Number of rows with a conflict; each is also changed or unchanged.
    pub conflicts: u32,
    /// The first 500 rows of each of these groups.
    pub rows: Vec<ImportRow>,
    /// The partners that will be created, each with its country or an empty text.
    #[ts(as = "Option<Vec<(LocalText, String)>>", optional)]
    pub partners: Vec<(LocalText, String)>,
}

/// How a row compares with what is stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum RowState {
    New,
    Changed,
    Unchanged,
}

/// A row as it will be signed.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ImportRow {
    /// Row of the sheet.
    pub row: u32,
    /// Its own number.
    pub id: String,
    /// `new`, `changed`, `unchanged`.
    #[ts(as = "String")]
    pub state: RowState,
    /// The fields of a new row.
    pub values: BTreeMap<String, ImportValue>,
    /// Its differences from the stored values.
    pub changes: Vec<ImportChange>,
}

/// A field in which a row differs from what is stored.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ImportChange {
    /// Field.
    pub field: String,
    /// Stored now.
    pub old: Option<ImportValue>,
    /// In the file.
    pub new: Option<ImportValue>,
    /// The stored value is a correction by hand, or the file would put back an earlier value; and the cell was edited
    /// since the last import, or its value is chosen.
    pub conflict: bool,
    /// The file's value will be signed.
    pub applied: bool,
}

/// The preview of an import file.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ImportPreview {
    /// The id to pass to `import-start`.
    pub import: String,
    /// `epcis`, `events`, `shipments`, `products`, `partners`, `lots`, `orders`, `packing`, `invoices`.
    pub r#as: String,
    /// Column headers of a sheet; empty for EPCIS.
    pub columns: Vec<String>,
    /// Fields a column can be given to, with whether they are required.
    pub fields: Vec<(String, bool)>,
    /// The mapping in use.
    pub mapping: Mapping,
    /// First rows as text.
    pub sample: Vec<Vec<String>>,
    /// Outcome if imported now.
    pub report: ImportReport,
    /// The sheets of a workbook that are not empty.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub sheets: Option<Vec<Worksheet>>,
    /// The sheet that was read.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub sheet: Option<String>,
    /// The encoding in which a text file was read.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub encoding: Option<String>,
    /// The row on which the header of a table starts.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub header_row: Option<u32>,
    /// The platform, if the file is a web shop's export. It then has no `columns`, and each order counts as one row.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub platform: Option<String>,
    /// The columns of a status sheet that are read as milestones.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<String>>", optional)]
    pub milestones: Vec<String>,
    /// The `defaults` that were last given for a sheet of shipments with these headers. They are not applied.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub last_defaults: Option<BTreeMap<String, String>>,
    /// Preview of a table's rows.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub values: Option<ImportValues>,
    /// Columns whose format the user must choose, or has chosen.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<ImportQuestion>>", optional)]
    pub questions: Vec<ImportQuestion>,
}

/// A note on something guessed or skipped in the file as a whole.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ImportNote {
    /// Its message code.
    pub code: String,
    /// The sheets, rows, columns or encoding it names.
    pub value: String,
    /// The message, in the requested language.
    pub reason: String,
}

/// The outcome of an import or dry run (the format of `sealroad import --json`).
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct ImportReport {
    /// Rows or events in the file.
    pub rows: u32,
    /// Number of valid ones.
    pub accepted: u32,
    /// Errors of the rejected ones.
    pub refused: Vec<RowProblem>,
    /// Warnings about accepted ones.
    pub doubtful: Vec<RowProblem>,
    /// The rejected rows that `max_problems` leaves out.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<UnlistedRows>>", optional)]
    pub unlisted_refused: Vec<UnlistedRows>,
    /// The rows with warnings that `max_problems` leaves out.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<UnlistedRows>>", optional)]
    pub unlisted_doubtful: Vec<UnlistedRows>,
    /// The values, columns and totals that were not understood, with their answers so far.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<ValueQuestion>>", optional)]
    pub questions: Vec<ValueQuestion>,
    /// How many questions `max_problems` leaves out.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub unlisted_questions: Option<u32>,
    /// All rows below a sheet's header by outcome: `imported`, `unchanged`, `refused`, `waiting`, or why they are left out.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    #[ts(as = "Option<BTreeMap<String, u32>>", optional)]
    pub tally: BTreeMap<String, u32>,
    /// What the columns and statuses are taken to mean, and the totals that result.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub reading: Option<Box<FileReading>>,
    /// When this exact file was imported before, if it was.
    pub already_imported: Option<String>,
    /// Notes on the file as a whole; absent if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<ImportNote>>", optional)]
    pub notes: Vec<ImportNote>,
    /// For status events: their outcomes, with the first 500 lines of each. Conflicts and unmatched ones are also refused.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub status: Option<Box<StatusReport>>,
    /// For an EPCIS file: the products, lots and serial numbers that its events come to.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub goods: Option<Box<EventGoodsReport>>,
}

/// Rows whose problems are counted but not listed.
#[derive(Clone, Debug, Serialize, TS)]
pub struct UnlistedRows {
    /// The codes that each of them has.
    pub codes: Vec<String>,
    /// Their number.
    pub rows: u32,
}

/// A problem with a row.
#[derive(Clone, Debug, Serialize, TS)]
pub struct RowProblem {
    /// Row of the sheet (2 is the first below the header) or number of the event (from 1).
    pub row: u32,
    /// Its own id, as far as it could be read.
    pub id: String,
    /// Field.
    pub field: String,
    /// The offending value.
    pub value: String,
    /// Message code.
    pub code: String,
    /// The message, in the requested language.
    pub reason: String,
}

/// How far an import has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum JobState {
    /// Not started yet.
    #[serde(rename = "looked-at")]
    Previewed,
    Running,
    Done,
    Cancelled,
    Failed,
}

/// The progress of an import.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ImportProgress {
    /// `running`, `done`, `cancelled`, `failed`.
    #[ts(as = "String")]
    pub state: JobState,
    /// Rows done.
    pub done: u32,
    /// Total rows to import.
    pub of: u32,
    /// The report so far.
    pub report: ImportReport,
    /// Why it failed.
    pub error: Option<UserError>,
}
