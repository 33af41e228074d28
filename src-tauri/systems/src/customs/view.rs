//! Builds the views of customs filings for declarants and officers.

use super::records::{AppealAnswered, Decision, Declaration, FilingLine, Regime};
pub use super::state::FilingStatus;
use super::state::{FilingState, referenced_filing};
use crate::shared::context::{CommittedRecord, Entry, Lookup};
use crate::shared::goods::{EventTime, LocalText, Place, Quantity, Unit};
use crate::shared::places;
use crate::shared::row::Row;
use crate::shared::state_parts::{subject_number, subject_owner};
use crate::{Payload, State};
use ledger::{Hash, Subject, Time};
use serde::Serialize;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use ts_rs::TS;

/// A customs filing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct FilingView {
    pub subject: Subject,
    /// The declarant's reference.
    pub number: String,
    /// The declarant.
    pub owner: String,
    /// The shipment.
    pub shipment: Subject,
    /// Current status.
    pub status: FilingStatus,
    /// The declaration in force.
    pub declaration: Declaration,
    /// Every version of it, oldest first; the last is in force.
    pub versions: Vec<FilingVersionView>,
    /// The authority's document requests, oldest first.
    pub requests: Vec<FilingRequestView>,
    /// The authority's decisions, oldest first.
    pub decisions: Vec<FilingDecisionView>,
    /// The reason for withdrawal, if the filing was withdrawn.
    pub withdrawn: Option<String>,
    /// Processing times; none if the filing names no authority on this ledger.
    pub clock: Option<FilingClockView>,
}

/// Processing times of a filing at the requested time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct FilingClockView {
    /// When both the goods and their declaration were available to the authority.
    pub since: String,
    /// Minutes since then, until the final decision.
    pub waited: i64,
    /// Minutes for which the goods were inspected, held or detained.
    pub held: i64,
}

/// One version of the declaration.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct FilingVersionView {
    /// RecordId; a decision names it.
    pub record: String,
    /// Witnessed time.
    pub at: String,
    /// Why it was amended; none for the first.
    pub reason: Option<String>,
    /// Differences from the previous version.
    pub changes: Vec<FilingChangeView>,
}

/// A difference between two versions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct FilingChangeView {
    /// Path into the declaration, such as `lines.0.tariff`. An added or removed line is one change, such as `lines.2`.
    pub path: String,
    /// The old value; for a removed line, its product.
    pub before: Option<String>,
    /// The new value; for an added line, its product.
    pub after: Option<String>,
}

/// A document request by the authority.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct FilingRequestView {
    /// RecordId.
    pub record: String,
    /// The requested document or information.
    pub what: LocalText,
    /// Deadline for the answer.
    pub until: String,
    /// Whether the request is still open.
    pub open: bool,
    /// The declarant's answer.
    pub answer: Option<FilingAnswerView>,
}

/// An answer to a request; its note and files are sent off-ledger.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct FilingAnswerView {
    /// RecordId.
    pub record: String,
    /// Witnessed time.
    pub at: String,
    /// Certificates on this ledger.
    pub certificates: Vec<Subject>,
}

/// A decision.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct FilingDecisionView {
    /// RecordId.
    pub record: String,
    /// The outcome.
    pub decision: Decision,
    /// The version it was decided on.
    pub declaration: String,
    /// The legal basis.
    pub basis: String,
    /// The reason given.
    pub reason: LocalText,
    /// Whether the declarant was at fault and no appeal has cleared it.
    pub at_fault: bool,
    /// Where.
    pub place: Option<Place>,
    /// When.
    pub at: EventTime,
    /// When it ended: by the next decision, or by an appeal.
    pub until: Option<String>,
    /// The appeal against it.
    pub appeal: Option<FilingAppealView>,
    /// True if the authority has corrected it as a slip.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub is_corrected: Option<bool>,
    /// Of the decision in force: the last moment to correct it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub correctable_until: Option<String>,
}

/// An appeal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct FilingAppealView {
    /// RecordId.
    pub record: String,
    /// Witnessed time.
    pub at: String,
    /// The grounds of the appeal.
    pub grounds: LocalText,
    /// Whether the appeal was upheld; none while unanswered.
    pub upheld: Option<bool>,
    /// The authority's reason.
    pub reason: Option<LocalText>,
}

/// Builds the view of a filing as of `now` from its state and its records, oldest first.
#[must_use]
pub fn filing_view(
    subject: &Subject,
    entry: &Entry,
    committed: &[CommittedRecord<'_>],
    now: Time,
) -> Option<FilingView> {
    let State::Filing(state) = entry.state.as_ref() else {
        return None;
    };
    let Payload::FilingMade(first) = committed.first()?.payload else {
        return None;
    };
    // The shipment also propagates decisions on other filings; skip those.
    let is_relevant =
        |committed: &&CommittedRecord<'_>| referenced_filing(committed.payload).is_none_or(|filing| filing == subject);
    let committed: Vec<CommittedRecord<'_>> = committed.iter().filter(is_relevant).copied().collect();
    let amended = committed.iter().rev().find_map(|committed| match committed.payload {
        Payload::FilingAmended(record) => Some(&record.declaration),
        _ => None,
    });
    let withdrawn = committed.iter().find_map(|committed| match committed.payload {
        Payload::FilingWithdrawn(record) => Some(record.reason.clone()),
        _ => None,
    });
    Some(FilingView {
        subject: subject.clone(),
        number: subject_number(subject),
        owner: subject_owner(subject),
        shipment: state.shipment.clone(),
        status: state.status(),
        declaration: amended.unwrap_or(&first.declaration).clone(),
        versions: version_views(&committed),
        requests: request_views(state, &committed),
        decisions: decision_views(state, &committed),
        withdrawn,
        clock: state.authority.map(|_| FilingClockView {
            since: state.decidable_since().to_string(),
            waited: state.waiting_millis(now) / MINUTE_MILLIS,
            held: state.held_millis(now) / MINUTE_MILLIS,
        }),
    })
}

/// One minute in milliseconds.
const MINUTE_MILLIS: i64 = 60_000;

fn version_views(committed: &[CommittedRecord<'_>]) -> Vec<FilingVersionView> {
    let mut before: Option<&Declaration> = None;
    let mut found = Vec::new();
    for committed in committed {
        let (declaration, reason) = match committed.payload {
            Payload::FilingMade(record) => (&record.declaration, None),
            Payload::FilingAmended(record) => (&record.declaration, Some(record.reason.clone())),
            _ => continue,
        };
        found.push(FilingVersionView {
            record: committed.record.id().to_string(),
            at: committed.time.to_string(),
            reason,
            changes: before
                .map(|before| diff_declarations(before, declaration))
                .unwrap_or_default(),
        });
        before = Some(declaration);
    }
    found
}

/// Lists the differences between two declarations. Lines are matched by product, since removing one shifts the indices
/// of the rest.
fn diff_declarations(before: &Declaration, after: &Declaration) -> Vec<FilingChangeView> {
    let header = |declaration: &Declaration| {
        json!(Declaration {
            lines: Vec::new(),
            ..declaration.clone()
        })
    };
    let mut found = Vec::new();
    diff_values(String::new(), Some(&header(before)), Some(&header(after)), &mut found);
    let mut rest: Vec<Option<&FilingLine>> = before.lines.iter().map(Some).collect();
    for (i, line) in after.lines.iter().enumerate() {
        let path = format!("lines.{i}");
        let mut same = rest.iter_mut();
        let same = same.find(|known| known.is_some_and(|known| known.product == line.product));
        match same.and_then(Option::take) {
            Some(known) => diff_values(path, Some(&json!(known)), Some(&json!(line)), &mut found),
            None => found.push(FilingChangeView {
                path,
                before: None,
                after: Some(line.product.to_string()),
            }),
        }
    }
    let removed = rest.into_iter().enumerate();
    found.extend(removed.filter_map(|(i, line)| {
        Some(FilingChangeView {
            path: format!("lines.{i}"),
            before: Some(line?.product.to_string()),
            after: None,
        })
    }));
    found
}

/// Collects the leaves in which two JSON values differ.
fn diff_values(path: String, before: Option<&Value>, after: Option<&Value>, found: &mut Vec<FilingChangeView>) {
    if before == after {
        return;
    }
    let names: BTreeSet<String> = [before, after].into_iter().flat_map(child_keys).collect();
    if names.is_empty() {
        let text = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        let before = before.map(text);
        let after = after.map(text);
        found.push(FilingChangeView { path, before, after });
        return;
    }
    for name in names {
        let pointer = format!("/{name}");
        let before = before.and_then(|value| value.pointer(&pointer));
        let after = after.and_then(|value| value.pointer(&pointer));
        let path = if path.is_empty() {
            name
        } else {
            format!("{path}.{name}")
        };
        diff_values(path, before, after, found);
    }
}

/// The member names of an object, or the indices of an array.
fn child_keys(value: Option<&Value>) -> Vec<String> {
    match value {
        Some(Value::Object(members)) => members.keys().cloned().collect(),
        Some(Value::Array(items)) => (0..items.len()).map(|i| i.to_string()).collect(),
        _ => Vec::new(),
    }
}

fn request_views(state: &FilingState, committed: &[CommittedRecord<'_>]) -> Vec<FilingRequestView> {
    let answer = |request: Hash| {
        committed.iter().find_map(|committed| match committed.payload {
            Payload::DocumentSupplied(record) if record.request == request => Some(FilingAnswerView {
                record: committed.record.id().to_string(),
                at: committed.time.to_string(),
                certificates: record.certificates.clone(),
            }),
            _ => None,
        })
    };
    let view = |committed: &CommittedRecord<'_>| match committed.payload {
        Payload::DocumentRequested(record) => Some(FilingRequestView {
            record: committed.record.id().to_string(),
            what: record.what.clone(),
            until: record.until.to_string(),
            open: state.requests.iter().any(|open| open.record == committed.record.id()),
            answer: answer(committed.record.id()),
        }),
        _ => None,
    };
    committed.iter().filter_map(view).collect()
}

fn decision_views(state: &FilingState, committed: &[CommittedRecord<'_>]) -> Vec<FilingDecisionView> {
    let view = |item: &CommittedRecord<'_>| {
        let Payload::CustomsDecided(record) = item.payload else {
            return None;
        };
        let id = item.record.id();
        let tracked = state.decisions.iter().find(|tracked| tracked.record == id)?;
        let corrects_it = |later: &CommittedRecord<'_>| matches!(later.payload, Payload::CustomsDecided(later) if later.corrects == Some(id));
        Some(FilingDecisionView {
            is_corrected: committed.iter().any(corrects_it).then_some(true),
            correctable_until: tracked.until.is_none().then(|| tracked.correctable_until().to_string()),
            record: id.to_string(),
            decision: record.decision,
            declaration: record.declaration.to_string(),
            basis: record.basis.clone(),
            reason: record.reason.clone(),
            at_fault: tracked.at_fault,
            place: record.place.clone(),
            at: record.at.clone(),
            until: tracked.until.map(|until| until.to_string()),
            appeal: tracked.appeal.and_then(|appeal| self::appeal_view(appeal, committed)),
        })
    };
    committed.iter().filter_map(view).collect()
}

fn appeal_view(appeal: Hash, committed: &[CommittedRecord<'_>]) -> Option<FilingAppealView> {
    let appeal_record = committed.iter().find(|committed| committed.record.id() == appeal)?;
    let Payload::DecisionAppealed(record) = appeal_record.payload else {
        return None;
    };
    let answer: Option<&AppealAnswered> = committed.iter().find_map(|committed| match committed.payload {
        Payload::AppealAnswered(answer) if answer.appeal == appeal => Some(answer),
        _ => None,
    });
    Some(FilingAppealView {
        record: appeal.to_string(),
        at: appeal_record.time.to_string(),
        grounds: record.grounds.clone(),
        upheld: answer.map(|answer| answer.upheld),
        reason: answer.map(|answer| answer.reason.clone()),
    })
}

impl Regime {
    /// The official code, the same in every language.
    #[must_use]
    pub const fn code(self) -> &'static str {
        match self {
            Self::EuH7 => "H7",
            Self::EuH1 => "H1",
            Self::Cn9610 => "9610",
            Self::Cn9710 => "9710",
            Self::Cn9810 => "9810",
            Self::Cn0110 => "0110",
            Self::Cn1210 => "1210",
        }
    }

    /// The localised name with its code. Must match `values.regime` in the UI's translations.
    #[must_use]
    pub fn name(self) -> LocalText {
        let (en, zh, de) = match self {
            Self::EuH7 => ("EU, low value", "欧盟低价值申报", "EU, geringer Wert"),
            Self::EuH1 => ("EU, free circulation", "欧盟自由流通申报", "EU, freier Verkehr"),
            Self::Cn9610 => (
                "China, retail export",
                "跨境电商零售出口",
                "China, Ausfuhr an Endkunden",
            ),
            Self::Cn9710 => ("China, B2B export", "跨境电商B2B直接出口", "China, B2B-Ausfuhr"),
            Self::Cn9810 => (
                "China, export to overseas warehouse",
                "跨境电商出口海外仓",
                "China, Ausfuhr in ein Auslandslager",
            ),
            Self::Cn0110 => ("China, general trade", "一般贸易", "China, allgemeiner Handel"),
            Self::Cn1210 => (
                "China, export from a bonded zone",
                "跨境电商特殊区域出口",
                "China, Ausfuhr aus einer Zollfreizone",
            ),
        };
        let code = self.code();
        LocalText {
            en: Some(format!("{en} ({code})")),
            zh: Some(format!("{zh}（{code}）")),
            de: Some(format!("{de} ({code})")),
        }
    }
}

impl FilingState {
    /// Fills in the filing's row for the officer's worklist and the declarant's list.
    pub(crate) fn fill_row(&self, row: &mut Row, lookup: &Lookup<'_>) {
        row.name = self.regime.name();
        row.code = Some(self.transport_document.clone());
        row.quantity = Some(Quantity {
            value: i64::from(self.packages),
            scale: 0,
            unit: Unit::H87,
        });
        row.set_status(self.status());
        row.due = self
            .requests
            .iter()
            .map(|open| open.until)
            .min()
            .map(|until| until.to_string());
        // The shipment propagates every movement to the filing, so the row is rebuilt when the goods move.
        let shipment = lookup(&self.shipment);
        let place = shipment
            .as_deref()
            .and_then(State::shipment)
            .and_then(|facts| facts.place);
        row.place = place.map(places::localised_name);
    }
}
