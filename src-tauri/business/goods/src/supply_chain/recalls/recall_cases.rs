//! Stores our recalls and their progress as sealed details.
//!
//! All details are about one subject, the [`register`]. Each record replaces only one recall, or one holder's progress,
//! so two clerks do not overwrite each other.
//!
//! A *case* is one of our recalls, and a *holder* a customer that received its goods. The checksum of a holder's
//! deliveries shows later whether those have changed.

use super::recall_types::{RecallClosing, RecallProgress, RecallScope, RecallStatus, RecallTerms};
use base::error::{ErrorCode, Result};
use ledger::{Record, Subject, Time};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::annotation::{Annotation, notes_subject};
use systems::shared::goods::PartyRef;
use systems::{Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::{numbering, timeline};
use workspace::records::details::{self, Change, Details, Merge};
use workspace::records::merge::rows;
use workspace::records::private::read_private_field;
use workspace::records::shape::{Rows, Shape, Sides};

/// One of our recalls.
#[derive(Clone, Serialize, Deserialize)]
pub struct CaseDetails {
    /// Random, so that firms in different tiers cannot match their notices.
    pub id: String,
    pub number: String,
    pub scope: RecallScope,
    pub terms: RecallTerms,
    /// The direct customers at its start, or at its end once it has ended.
    pub customers: Vec<String>,
    /// The id of the supplier's notice that it passes on.
    pub notice: Option<String>,
    pub closing: Option<RecallClosing>,
    /// The checksum of each customer's deliveries at its end, in the order of `customers`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub deliveries: Vec<u32>,
    /// The suppliers that hear of it, each with lots that came from it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub suppliers: Vec<(PartyRef, BTreeSet<Subject>)>,
}

impl Details for CaseDetails {
    const NAME: &'static str = "recall_case";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::Fields(&Shape::Register(&Rows {
        // Versions with the same id are one recall; different recalls never conflict.
        row: Shape::Computed(wider_case),
        ..Rows::by(&["id"])
    }));
}

/// Merges two concurrent versions of a recall. It covers the goods of both, and is closed only if the person who closed
/// it knew of all those goods. If both did, their closing stands, with our note added. The version that both started
/// from, the first of the sides, is ignored, so goods that only one side removed stay recalled.
fn wider_case([_, ours, theirs]: Sides<'_>) -> Value {
    let named = [ours, theirs]
        .into_iter()
        .flat_map(|case| rows(&case["scope"]["subjects"]));
    let subjects: BTreeSet<&str> = named.filter_map(Value::as_str).collect();
    for (case, other) in [(theirs, ours), (ours, theirs)] {
        if !case["closing"].is_null() && rows(&case["scope"]["subjects"]).len() >= subjects.len() {
            return with_closing_note_of(case, other);
        }
    }
    let mut merged = if ours.is_null() { theirs.clone() } else { ours.clone() };
    merged["scope"]["subjects"] = json!(subjects);
    merged["closing"] = Value::Null;
    merged
}

/// If two people have ended a recall, its report keeps what each has written.
fn with_closing_note_of(case: &Value, other: &Value) -> Value {
    let mut merged = case.clone();
    let own = case["closing"]["note"].as_str().unwrap_or_default();
    if let Some(added) = other["closing"]["note"].as_str().filter(|note| !own.contains(*note)) {
        merged["closing"]["note"] = json!(format!("{own} {added}").trim());
    }
    merged
}

/// What we have entered about one holder in one recall.
#[derive(Serialize, Deserialize)]
pub struct ProgressDetails {
    pub recall: String,
    pub holder: String,
    pub progress: RecallProgress,
    /// The checksum of the holder's deliveries then.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub deliveries: Option<u32>,
}

impl Details for ProgressDetails {
    const NAME: &'static str = "recall_progress";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::Fields(&Shape::Register(&Rows {
        // The progress of one holder in one recall merges field by field. A conflict over the checksum is not reported,
        // since nobody could act on it.
        row: Shape::Group(&[
            ("progress", Shape::FLAT),
            ("deliveries", Shape::WithoutConflictReport(&Shape::Atomic)),
        ]),
        ..Rows::by(&["holder", "recall"])
    }));
}

/// What a customer on another ledger has reported by file.
#[derive(Serialize, Deserialize)]
pub struct FiledAnswer {
    pub recall: String,
    pub holder: String,
    pub as_of: Time,
    /// Like the body of an answer by mail, and as little trusted.
    pub body: serde_json::Value,
}

impl Details for FiledAnswer {
    const NAME: &'static str = "recall_answer";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::EveryVersion;
}

/// A recall with its progress.
pub struct Case {
    pub details: CaseDetails,
    /// The claimed time of its first record, which its `recalled` records share.
    pub since: Time,
    /// By holder.
    pub progress: BTreeMap<String, RecallProgress>,
    /// The checksum of each holder's deliveries when its progress was entered.
    pub deliveries: BTreeMap<String, u32>,
    /// The newest answer by file, by holder.
    pub filed: BTreeMap<String, FiledAnswer>,
}

impl Case {
    pub fn status(&self) -> RecallStatus {
        match &self.details.closing {
            None => RecallStatus::Open,
            Some(closing) if closing.withdrawn => RecallStatus::Withdrawn,
            Some(_) => RecallStatus::Closed,
        }
    }
}

/// What the details of all recalls are about.
pub fn register(workspace: &Workspace) -> Result<Subject> {
    SubjectType::Recalls
        .subject(&workspace.party(), "all")
        .map_err(|error| ErrorCode::ProgramFault.with("what", error))
}

/// The record that stores a recall or a holder's progress.
pub fn change<T: Details>(workspace: &Workspace, value: &T) -> Result<Change> {
    details::change(workspace, &register(workspace)?, value)
}

/// Whether a record stores a recall or progress.
pub fn is_stored_by(record: &Record) -> bool {
    let mut fields = record.commits().iter();
    fields.any(|field| field.name == CaseDetails::NAME || field.name == ProgressDetails::NAME)
}

/// Our recalls, oldest first, unconfirmed ones included.
pub fn all(workspace: &Workspace) -> Result<Vec<Case>> {
    let notes = notes_subject(&workspace.party(), &register(workspace)?, false);
    // The outbox is read first. Otherwise a record that is confirmed between the two reads would be missed.
    let unconfirmed = timeline::pending_records(workspace, &workspace.node.outbox()?, &notes)?;
    let mut cases: Vec<Case> = Vec::new();
    for decoded in timeline::history(workspace, &notes)?.into_iter().chain(unconfirmed) {
        let record = decoded.stored.record;
        if let Some(details) = read_private_field::<CaseDetails>(workspace, &record.id(), CaseDetails::NAME)? {
            match cases.iter_mut().find(|case| case.details.id == details.id) {
                Some(case) => case.details = details,
                None => cases.push(Case {
                    details,
                    since: record.claimed(),
                    progress: BTreeMap::new(),
                    deliveries: BTreeMap::new(),
                    filed: BTreeMap::new(),
                }),
            }
        } else if let Some(entry) =
            read_private_field::<ProgressDetails>(workspace, &record.id(), ProgressDetails::NAME)?
            && let Some(case) = cases.iter_mut().find(|case| case.details.id == entry.recall)
        {
            case.deliveries
                .extend(entry.deliveries.map(|checksum| (entry.holder.clone(), checksum)));
            case.progress.insert(entry.holder, entry.progress);
        } else if let Some(answer) = read_private_field::<FiledAnswer>(workspace, &record.id(), FiledAnswer::NAME)?
            && let Some(case) = cases.iter_mut().find(|case| case.details.id == answer.recall)
            && case
                .filed
                .get(&answer.holder)
                .is_none_or(|known| known.as_of <= answer.as_of)
        {
            case.filed.insert(answer.holder.clone(), answer);
        }
    }
    Ok(cases)
}

/// The recall with this id or number, or the one that passes on the notice with this id.
pub fn find(workspace: &Workspace, id: &str) -> Result<Option<Case>> {
    let is_meant = |case: &Case| {
        let details = &case.details;
        details.id == id || details.number == id || details.notice.as_deref() == Some(id)
    };
    Ok(all(workspace)?.into_iter().rfind(is_meant))
}

/// Like [`find`], for a recall that must exist.
pub fn require(workspace: &Workspace, id: &str) -> Result<Case> {
    find(workspace, id)?.ok_or_else(|| ErrorCode::RecallUnknown.at("id").with("value", id))
}

/// `RC-YEAR-NN`, counting within the year.
pub fn next_number(workspace: &Workspace) -> Result<String> {
    let stem = numbering::yearly_stem(workspace, "RC")?;
    let counter = |case: &Case| case.details.number.strip_prefix(&stem)?.parse::<u32>().ok();
    let last = all(workspace)?.iter().filter_map(counter).max().unwrap_or_default();
    Ok(format!("{stem}{:02}", last.saturating_add(1)))
}
