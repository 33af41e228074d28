//! The ledger state and transitions of a customs filing. The declaration stays in its records; the state holds only
//! what validation needs.

use super::records::{CustomsDecided, Decision, Declaration, FilingLine, FilingMade, Regime};
use crate::Payload;
use crate::logistics::records::CorrectionReason;
use crate::shared::context::{BlockContext, RecordMeta, type_of};
use crate::shared::facts::FilingFacts;
use crate::shared::parts::is_part;
use crate::shared::state_parts::insert_link;
use crate::shared::subject_state::SubjectState;
use ledger::{Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// A filing: `filing:…`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FilingState {
    /// The goods' latest arrival since the filing.
    pub arrived: Option<Arrival>,
    /// The deciding authority.
    pub authority: Option<Party>,
    /// The record with the declaration in force.
    pub declaration: Hash,
    /// The decisions, oldest first; at most 16.
    pub decisions: Vec<DecisionEntry>,
    /// Witnessed time of the filing.
    pub filed: Time,
    /// The shipment, the authority, and every certificate that was declared or supplied; at most 24 of these. Also
    /// the last part of the declaration in force.
    pub links: Vec<Subject>,
    /// Packages declared.
    pub packages: u32,
    /// The arrival at the time of the first decision, so that later movements do not restart the case.
    pub presented: Option<Arrival>,
    /// The customs regime.
    pub regime: Regime,
    /// The open requests, oldest first; at most 8.
    pub requests: Vec<OpenRequest>,
    /// The shipment, which subscribes to the decisions.
    pub shipment: Subject,
    /// Number of the transport document.
    pub transport_document: String,
    /// How many versions of the declaration there were; at most 20.
    pub versions: u32,
    /// Witnessed time of its withdrawal.
    pub withdrawn: Option<Time>,
}

/// A part of a long declaration: `part:…`. It never changes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeclarationPartState {
    pub lines: Vec<FilingLine>,
    /// The part before it, so that a filing needs only one link to have all of them in its evidence.
    pub links: Vec<Subject>,
}

impl SubjectState for DeclarationPartState {
    fn create(subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        match payload {
            Payload::DeclarationPart(part) if is_part(subject) => Some(Self {
                lines: part.lines.clone(),
                links: part.previous(meta.party).into_iter().collect(),
            }),
            _ => None,
        }
    }

    fn apply(&self, _subject: &Subject, _meta: &RecordMeta<'_>, _payload: &Payload, _at: &BlockContext<'_>) -> Self {
        self.clone()
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }
}

/// An arrival of the goods.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Arrival {
    /// The time of arrival.
    pub at: Time,
    /// RecordId, which may be corrected.
    pub record: Hash,
}

/// An unanswered request of the authority.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OpenRequest {
    /// RecordId.
    pub record: Hash,
    /// Last moment to answer.
    pub until: Time,
}

/// A decision with its appeal status.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DecisionEntry {
    /// Whether its appeal was answered.
    pub answered: bool,
    /// The appeal against it.
    pub appeal: Option<Hash>,
    /// The time claimed by the authority.
    pub at: Time,
    /// Whether the declarant is at fault; cleared by an upheld appeal or a correction.
    pub at_fault: bool,
    pub decision: Decision,
    /// RecordId.
    pub record: Hash,
    /// Witnessed time, from which the declarant is deemed to know of it.
    pub told: Time,
    /// When it ended: by the next decision, or by an appeal that was upheld.
    pub until: Option<Time>,
}

impl DecisionEntry {
    /// A slip can be corrected for seven days. After that, traders can rely on a final decision.
    pub(super) fn correctable_until(&self) -> Time {
        self.told.plus_millis(7 * ledger::DAY_MILLIS)
    }
}

/// The status of a filing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum FilingStatus {
    /// The authority has no key on this ledger, so no decision is recorded.
    Declared,
    /// The authority has not decided.
    Waiting,
    /// The authority has asked for something.
    Requested,
    /// The goods are under inspection.
    Inspected,
    /// They are held until a question is answered.
    Held,
    /// They are seized.
    Detained,
    /// They are released.
    Released,
    /// They are refused entry.
    Refused,
    /// The declaration was withdrawn.
    Withdrawn,
}

impl FilingStatus {
    /// Whether no decision is in force.
    #[must_use]
    pub const fn is_undecided(self) -> bool {
        matches!(self, Self::Declared | Self::Waiting | Self::Requested)
    }

    /// Its serialised name.
    #[must_use]
    pub fn wire_name(self) -> String {
        let value = serde_json::to_value(self).unwrap_or_default();
        value.as_str().unwrap_or_default().to_owned()
    }
}

impl From<Decision> for FilingStatus {
    fn from(decision: Decision) -> Self {
        match decision {
            Decision::Inspect => Self::Inspected,
            Decision::Hold => Self::Held,
            Decision::Detain => Self::Detained,
            Decision::Release => Self::Released,
            Decision::Refuse => Self::Refused,
        }
    }
}

/// The filing that a record refers to; `None` if it creates one or belongs to another system.
pub(super) fn referenced_filing(payload: &Payload) -> Option<&Subject> {
    match payload {
        Payload::FilingAmended(record) => Some(&record.filing),
        Payload::FilingWithdrawn(record) => Some(&record.filing),
        Payload::DocumentRequested(record) => Some(&record.filing),
        Payload::DocumentSupplied(record) => Some(&record.filing),
        Payload::CustomsDecided(record) => Some(&record.filing),
        Payload::DecisionAppealed(record) => Some(&record.filing),
        Payload::AppealAnswered(record) => Some(&record.filing),
        _ => None,
    }
}

/// Milliseconds from one time to another; 0 if negative.
fn millis_between(from: Time, to: Time) -> i64 {
    to.millis().saturating_sub(from.millis()).max(0)
}

impl FilingState {
    fn from_filing(meta: &RecordMeta<'_>, record: &FilingMade, at: &BlockContext<'_>) -> Self {
        let mut filing = Self {
            arrived: None,
            authority: None,
            declaration: meta.id,
            decisions: Vec::new(),
            filed: at.time,
            links: vec![record.shipment.clone()],
            packages: 0,
            presented: None,
            regime: record.declaration.regime,
            requests: Vec::new(),
            shipment: record.shipment.clone(),
            transport_document: String::new(),
            versions: 0,
            withdrawn: None,
        };
        filing.set_declaration(meta, &record.declaration);
        filing
    }

    /// Makes this the current declaration. Certificates of earlier versions stay linked.
    fn set_declaration(&mut self, meta: &RecordMeta<'_>, declaration: &Declaration) {
        self.declaration = meta.id;
        self.versions = self.versions.saturating_add(1);
        self.authority = declaration.authority;
        self.packages = declaration.packages;
        self.transport_document.clone_from(&declaration.transport_document);
        if let Some(authority) = &declaration.authority {
            insert_link(&mut self.links, Subject::party(authority));
        }
        self.links.retain(|link| !is_part(link));
        if let Some(last) = declaration.part_subjects().pop() {
            insert_link(&mut self.links, last);
        }
        self.link_certificates(declaration.certificates());
    }

    fn link_certificates<'a>(&mut self, certificates: impl Iterator<Item = &'a Subject>) {
        certificates.for_each(|certificate| insert_link(&mut self.links, certificate.clone()));
    }

    /// The decision in force.
    #[must_use]
    pub fn decision_in_force(&self) -> Option<&DecisionEntry> {
        self.decisions.last().filter(|last| last.until.is_none())
    }

    /// The current status.
    #[must_use]
    pub fn status(&self) -> FilingStatus {
        match self.decision_in_force() {
            _ if self.withdrawn.is_some() => FilingStatus::Withdrawn,
            Some(in_force) => in_force.decision.into(),
            None if self.authority.is_none() => FilingStatus::Declared,
            None if self.requests.is_empty() => FilingStatus::Waiting,
            None => FilingStatus::Requested,
        }
    }

    /// When the case ended, if nothing more is to be decided.
    #[must_use]
    pub fn ended_at(&self) -> Option<Time> {
        let final_decision = self.decision_in_force().filter(|in_force| in_force.decision.is_final());
        self.withdrawn.or(final_decision.map(|value| value.told))
    }

    /// The time from which the authority could decide: both goods and declaration were there.
    #[must_use]
    pub fn decidable_since(&self) -> Time {
        let arrived = if self.decisions.is_empty() {
            &self.arrived
        } else {
            &self.presented
        };
        let arrived = arrived.as_ref().map_or(self.filed, |arrived| arrived.at);
        self.filed.max(arrived)
    }

    /// Milliseconds spent waiting for the final decision, as of `now`.
    #[must_use]
    pub fn waiting_millis(&self, now: Time) -> i64 {
        millis_between(self.decidable_since(), self.ended_at().unwrap_or(now))
    }

    /// Milliseconds for which the goods were inspected, held or detained, as of `now`.
    #[must_use]
    pub fn held_millis(&self, now: Time) -> i64 {
        let holds = self.decisions.iter().filter(|entry| !entry.decision.is_final());
        holds
            .map(|hold| millis_between(hold.at, hold.until.unwrap_or(now)))
            .sum()
    }

    fn apply_decision(&mut self, meta: &RecordMeta<'_>, record: &CustomsDecided, at: &BlockContext<'_>) {
        if self.decisions.is_empty() {
            self.presented.clone_from(&self.arrived);
        }
        if let Some(last) = self.decisions.last_mut() {
            last.until.get_or_insert(record.at.time);
            last.at_fault &= record.corrects.is_none();
        }
        self.decisions.push(DecisionEntry {
            answered: false,
            appeal: None,
            at: record.at.time,
            at_fault: record.at_fault,
            decision: record.decision,
            record: meta.id,
            told: at.time,
            until: None,
        });
        if record.decision.is_final() {
            self.requests.clear();
        }
    }

    fn decision_mut(&mut self, record: &Hash) -> Option<&mut DecisionEntry> {
        self.decisions.iter_mut().find(|entry| entry.record == *record)
    }

    /// Applies an arrival or correction propagated from the shipment.
    fn apply_shipment_event(&mut self, meta: &RecordMeta<'_>, payload: &Payload) {
        match payload {
            Payload::Arrived(record) if record.shipment == self.shipment => {
                let at = record.at.time;
                let record = meta.id;
                if !payload.is_reported() || self.arrived.as_ref().is_none_or(|known| known.at <= at) {
                    self.arrived = Some(Arrival { at, record });
                }
            }
            Payload::LogisticsVoided(void) => {
                for arrival in [&mut self.arrived, &mut self.presented] {
                    arrival.take_if(|arrived| arrived.record == void.record);
                }
            }
            Payload::ShipmentCorrected(record) => {
                for arrival in [&mut self.arrived, &mut self.presented] {
                    let corrected = arrival.take_if(|arrived| arrived.record == record.record);
                    let still_valid = corrected.filter(|_| record.reason != CorrectionReason::DidNotOccur);
                    if let Some(mut arrived) = still_valid {
                        arrived.at = record.at.as_ref().map_or(arrived.at, |at| at.time);
                        *arrival = Some(arrived);
                    }
                }
            }
            _ => {}
        }
    }
}

impl SubjectState for FilingState {
    fn create(subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Option<Self> {
        match payload {
            Payload::FilingMade(record) if type_of(subject) == "filing" => Some(Self::from_filing(meta, record, at)),
            _ => None,
        }
    }

    fn apply(&self, subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Self {
        let mut next = self.clone();
        next.apply_in_place(subject, meta, payload, at);
        next
    }

    fn apply_in_place(&mut self, subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) {
        // A shipment propagates the decisions on each filing to all its other filings.
        if referenced_filing(payload).is_some_and(|filing| filing != subject) {
            return;
        }
        match payload {
            Payload::FilingAmended(record) => self.set_declaration(meta, &record.declaration),
            Payload::FilingWithdrawn(_) => {
                self.withdrawn = Some(at.time);
                self.requests.clear();
            }
            Payload::DocumentRequested(record) => self.requests.push(OpenRequest {
                record: meta.id,
                until: record.until,
            }),
            Payload::DocumentSupplied(record) => {
                self.requests.retain(|open| open.record != record.request);
                self.link_certificates(record.certificates.iter());
            }
            Payload::CustomsDecided(record) => self.apply_decision(meta, record, at),
            Payload::DecisionAppealed(record) => {
                if let Some(entry) = self.decision_mut(&record.decision) {
                    entry.appeal = Some(meta.id);
                }
            }
            Payload::AppealAnswered(record) => {
                if let Some(entry) = self.decision_mut(&record.decision) {
                    entry.answered = true;
                    if record.upheld {
                        entry.at_fault = false;
                        entry.until.get_or_insert(at.time);
                    }
                }
            }
            _ => self.apply_shipment_event(meta, payload),
        }
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }

    fn subscribers(&self) -> &[Subject] {
        std::slice::from_ref(&self.shipment)
    }

    fn filing(&self) -> Option<FilingFacts<'_>> {
        let in_force = self.decision_in_force();
        let holds = in_force.filter(|in_force| in_force.decision.holds_goods());
        Some(FilingFacts {
            shipment: &self.shipment,
            authority: self.authority,
            released: in_force.is_some_and(|in_force| !in_force.decision.holds_goods()),
            held: holds.map(|in_force| in_force.record),
        })
    }
}
