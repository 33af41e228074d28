//! What people see of filings: the declarant who waits, and the officer who decides.

use super::records::{AppealAnswered, Decision, Declaration, FilingLine, Regime};
pub use super::state::FilingStatus;
use super::state::{FilingState, about};
use crate::shared::context::{Entry, Lookup, Told};
use crate::shared::goods::{LocalText, Place, Quantity, Unit, When};
use crate::shared::places;
use crate::shared::standing::{number, owner};
use crate::view::Row;
use crate::{Payload, State};
use ledger::{Hash, Subject, Time};
use serde::Serialize;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use ts_rs::TS;

/// A customs filing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct FilingView {
    /// Subject.
    pub subject: String,
    /// The declarant's reference.
    pub number: String,
    /// Who declares.
    pub owner: String,
    /// The shipment.
    pub shipment: String,
    /// Where it stands.
    pub status: FilingStatus,
    /// The declaration in force.
    pub declaration: Declaration,
    /// Every version of it, oldest first; the last is in force.
    pub versions: Vec<FilingVersionView>,
    /// What the authority asked for, oldest first.
    pub requests: Vec<FilingRequestView>,
    /// What it decided, oldest first.
    pub decisions: Vec<FilingDecisionView>,
    /// Why it was taken back, if it was.
    pub withdrawn: Option<String>,
    /// How long it takes; none where nobody decides here.
    pub clock: Option<FilingClockView>,
}

/// How long a case takes, as of the time asked for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct FilingClockView {
    /// Since when the authority can decide: the goods and their declaration are there.
    pub since: String,
    /// Minutes since then, until the last word.
    #[ts(type = "number")]
    pub waited: i64,
    /// Minutes for which the goods were inspected, held or detained.
    #[ts(type = "number")]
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
    /// What is other than in the version before.
    pub changes: Vec<FilingChangeView>,
}

/// A difference between two versions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct FilingChangeView {
    /// Path into the declaration: `lines.0.tariff`; a line that came or went is one change, `lines.2`.
    pub path: String,
    /// What it said; of a line that went its product.
    pub before: Option<String>,
    /// What it says; of a line that came its product.
    pub after: Option<String>,
}

/// Something the authority asked for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct FilingRequestView {
    /// RecordId.
    pub record: String,
    /// What.
    pub what: LocalText,
    /// Last moment to answer.
    pub until: String,
    /// It still waits.
    pub open: bool,
    /// What the declarant answered.
    pub answer: Option<FilingAnswerView>,
}

/// An answer to a request; its note and files travel beside the record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct FilingAnswerView {
    /// RecordId.
    pub record: String,
    /// Witnessed time.
    pub at: String,
    /// Certificates on this ledger.
    pub certificates: Vec<String>,
}

/// A decision.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct FilingDecisionView {
    /// RecordId.
    pub record: String,
    /// What.
    pub decision: Decision,
    /// The version it was decided on.
    pub declaration: String,
    /// The law it rests on.
    pub basis: String,
    /// Why.
    pub reason: LocalText,
    /// The declarant gave cause for it, and no appeal has cleared it of that.
    pub at_fault: bool,
    /// Where.
    pub place: Option<Place>,
    /// When.
    pub at: When,
    /// When it ended: by the next decision, or by an appeal.
    pub until: Option<String>,
    /// The appeal against it.
    pub appeal: Option<FilingAppealView>,
}

/// An appeal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct FilingAppealView {
    /// RecordId.
    pub record: String,
    /// Witnessed time.
    pub at: String,
    /// Why.
    pub grounds: LocalText,
    /// Whether the authority agreed; none: it has not answered.
    pub upheld: Option<bool>,
    /// What it said to it.
    pub reason: Option<LocalText>,
}

/// The view of a filing from its state and its records, oldest first, as of `now`.
#[must_use]
pub fn filing(subject: &Subject, entry: &Entry, told: &[Told<'_>], now: Time) -> Option<FilingView> {
    let State::Filing(state) = entry.state.as_ref() else {
        return None;
    };
    let Payload::FilingMade(first) = told.first()?.payload else {
        return None;
    };
    // The shipment also tells it what is decided on other filings.
    let ours = |told: &&Told<'_>| about(told.payload).is_none_or(|filing| filing == subject);
    let told: Vec<Told<'_>> = told.iter().filter(ours).copied().collect();
    let amended = told.iter().rev().find_map(|told| match told.payload {
        Payload::FilingAmended(record) => Some(&record.declaration),
        _ => None,
    });
    let withdrawn = told.iter().find_map(|told| match told.payload {
        Payload::FilingWithdrawn(record) => Some(record.reason.clone()),
        _ => None,
    });
    Some(FilingView {
        subject: subject.to_string(),
        number: number(subject),
        owner: owner(subject),
        shipment: state.shipment.to_string(),
        status: state.status(),
        declaration: amended.unwrap_or(&first.declaration).clone(),
        versions: versions(&told),
        requests: requests(state, &told),
        decisions: decisions(state, &told),
        withdrawn,
        clock: state.authority.map(|_| FilingClockView {
            since: state.since().to_string(),
            waited: state.waited(now) / MINUTE,
            held: state.held(now) / MINUTE,
        }),
    })
}

/// Milliseconds.
const MINUTE: i64 = 60_000;

fn versions(told: &[Told<'_>]) -> Vec<FilingVersionView> {
    let mut before: Option<&Declaration> = None;
    let mut found = Vec::new();
    for told in told {
        let (declaration, reason) = match told.payload {
            Payload::FilingMade(record) => (&record.declaration, None),
            Payload::FilingAmended(record) => (&record.declaration, Some(record.reason.clone())),
            _ => continue,
        };
        found.push(FilingVersionView {
            record: told.record.id().to_string(),
            at: told.time.to_string(),
            reason,
            changes: before.map(|before| changes(before, declaration)).unwrap_or_default(),
        });
        before = Some(declaration);
    }
    found
}

/// What an officer who has read `before` has to read of `after`. Lines are compared by product: one that goes moves those behind it.
fn changes(before: &Declaration, after: &Declaration) -> Vec<FilingChangeView> {
    let header = |declaration: &Declaration| {
        json!(Declaration {
            lines: Vec::new(),
            ..declaration.clone()
        })
    };
    let mut found = Vec::new();
    differences(String::new(), Some(&header(before)), Some(&header(after)), &mut found);
    let mut rest: Vec<Option<&FilingLine>> = before.lines.iter().map(Some).collect();
    for (i, line) in after.lines.iter().enumerate() {
        let path = format!("lines.{i}");
        let mut same = rest.iter_mut();
        let same = same.find(|known| known.is_some_and(|known| known.product == line.product));
        match same.and_then(Option::take) {
            Some(known) => differences(path, Some(&json!(known)), Some(&json!(line)), &mut found),
            None => found.push(FilingChangeView {
                path,
                before: None,
                after: Some(line.product.to_string()),
            }),
        }
    }
    let gone = rest.into_iter().enumerate();
    found.extend(gone.filter_map(|(i, line)| {
        Some(FilingChangeView {
            path: format!("lines.{i}"),
            before: Some(line?.product.to_string()),
            after: None,
        })
    }));
    found
}

/// The leaves in which two values differ.
fn differences(path: String, before: Option<&Value>, after: Option<&Value>, found: &mut Vec<FilingChangeView>) {
    if before == after {
        return;
    }
    let names: BTreeSet<String> = [before, after].into_iter().flat_map(members).collect();
    if names.is_empty() {
        let text = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        let (before, after) = (before.map(text), after.map(text));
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
        differences(path, before, after, found);
    }
}

/// Names of members, or places of items.
fn members(value: Option<&Value>) -> Vec<String> {
    match value {
        Some(Value::Object(members)) => members.keys().cloned().collect(),
        Some(Value::Array(items)) => (0..items.len()).map(|i| i.to_string()).collect(),
        _ => Vec::new(),
    }
}

fn requests(state: &FilingState, told: &[Told<'_>]) -> Vec<FilingRequestView> {
    let answer = |request: Hash| {
        told.iter().find_map(|told| match told.payload {
            Payload::DocumentSupplied(record) if record.request == request => Some(FilingAnswerView {
                record: told.record.id().to_string(),
                at: told.time.to_string(),
                certificates: record.certificates.iter().map(ToString::to_string).collect(),
            }),
            _ => None,
        })
    };
    let view = |told: &Told<'_>| match told.payload {
        Payload::DocumentRequested(record) => Some(FilingRequestView {
            record: told.record.id().to_string(),
            what: record.what.clone(),
            until: record.until.to_string(),
            open: state.requests.iter().any(|open| open.record == told.record.id()),
            answer: answer(told.record.id()),
        }),
        _ => None,
    };
    told.iter().filter_map(view).collect()
}

fn decisions(state: &FilingState, told: &[Told<'_>]) -> Vec<FilingDecisionView> {
    let view = |told_one: &Told<'_>| {
        let Payload::CustomsDecided(record) = told_one.payload else {
            return None;
        };
        let id = told_one.record.id();
        let judged = state.decisions.iter().find(|judged| judged.record == id)?;
        Some(FilingDecisionView {
            record: id.to_string(),
            decision: record.decision,
            declaration: record.declaration.to_string(),
            basis: record.basis.clone(),
            reason: record.reason.clone(),
            at_fault: judged.at_fault,
            place: record.place.clone(),
            at: record.at.clone(),
            until: judged.until.map(|until| until.to_string()),
            appeal: judged.appeal.and_then(|appeal| self::appeal(appeal, told)),
        })
    };
    told.iter().filter_map(view).collect()
}

fn appeal(appeal: Hash, told: &[Told<'_>]) -> Option<FilingAppealView> {
    let said = told.iter().find(|told| told.record.id() == appeal)?;
    let Payload::DecisionAppealed(record) = said.payload else {
        return None;
    };
    let answer: Option<&AppealAnswered> = told.iter().find_map(|told| match told.payload {
        Payload::AppealAnswered(answer) if answer.appeal == appeal => Some(answer),
        _ => None,
    });
    Some(FilingAppealView {
        record: appeal.to_string(),
        at: said.time.to_string(),
        grounds: record.grounds.clone(),
        upheld: answer.map(|answer| answer.upheld),
        reason: answer.map(|answer| answer.reason.clone()),
    })
}

impl Regime {
    /// What officers call it in every language.
    #[must_use]
    pub const fn code(self) -> &'static str {
        match self {
            Self::EuH7 => "H7",
            Self::EuH1 => "H1",
            Self::Cn9610 => "9610",
            Self::Cn9710 => "9710",
            Self::Cn9810 => "9810",
        }
    }

    /// What people call it, with that code: as the screens do, see `values.regime` in `ui/src/words`.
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
            Self::Cn9710 => (
                "China, export to firms",
                "跨境电商B2B直接出口",
                "China, Ausfuhr an Firmen",
            ),
            Self::Cn9810 => (
                "China, export to a warehouse abroad",
                "跨境电商出口海外仓",
                "China, Ausfuhr in ein Auslandslager",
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
    /// Its line in the officer's worklist and the declarant's list.
    pub(crate) fn row(&self, row: &mut Row, lookup: &Lookup<'_>) {
        row.name = self.regime.name();
        row.code = Some(self.transport_document.clone());
        row.quantity = Some(Quantity {
            value: i64::from(self.packages),
            scale: 0,
            unit: Unit::H87,
        });
        row.status = self.status().word();
        row.due = self
            .requests
            .iter()
            .map(|open| open.until)
            .min()
            .map(|until| until.to_string());
        // The shipment tells it of every movement, so the line is written anew when the goods have moved.
        let shipment = lookup(&self.shipment);
        let place = shipment
            .as_deref()
            .and_then(State::shipment)
            .and_then(|facts| facts.place);
        row.place = place.map(places::named);
    }
}
