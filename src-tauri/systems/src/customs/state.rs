//! Where a declaration stands. What it says is in its records: the state keeps what the next record is judged by.

use super::records::{Decided, Decision, Declaration, Filed, Regime};
use crate::Payload;
use crate::logistics::records::CorrectionReason;
use crate::shared::context::{At, Said, type_of};
use crate::shared::facts::FilingFacts;
use crate::shared::stand::Stand;
use crate::shared::standing::link;
use ledger::{Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// A filing: `filing:…`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FilingState {
    /// Where the goods came to last, since it was filed.
    pub arrived: Option<Arrival>,
    /// Who decides.
    pub authority: Option<Party>,
    /// The record with the declaration in force.
    pub declaration: Hash,
    /// What was decided, oldest first; at most 16.
    pub decisions: Vec<Judged>,
    /// Witnessed time of the filing.
    pub filed: Time,
    /// The shipment, the authority, and every certificate that was declared or supplied; at most 24 of these.
    pub links: Vec<Subject>,
    /// Packages declared.
    pub packages: u32,
    /// Where they had come to when the authority first decided: the case does not begin anew when they go on.
    pub presented: Option<Arrival>,
    /// Under which rules.
    pub regime: Regime,
    /// What the authority waits for, oldest first; at most 8.
    pub requests: Vec<OpenRequest>,
    /// The goods: they hear what is decided on them.
    pub shipment: Subject,
    /// Number of the transport document.
    pub transport_document: String,
    /// How many versions of the declaration there were; at most 20.
    pub versions: u32,
    /// Witnessed time at which it was taken back.
    pub withdrawn: Option<Time>,
}

/// The goods came to a place.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Arrival {
    /// When.
    pub at: Time,
    /// RecordId, which may be corrected.
    pub record: Hash,
}

/// Something the authority waits for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OpenRequest {
    /// RecordId.
    pub record: Hash,
    /// Last moment to answer.
    pub until: Time,
}

/// A decision.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Judged {
    /// It was appealed, and that was answered.
    pub answered: bool,
    /// The appeal against it.
    pub appeal: Option<Hash>,
    /// When, as the authority says.
    pub at: Time,
    /// The declarant gave cause for it; not so after an appeal that was upheld.
    pub at_fault: bool,
    /// What.
    pub decision: Decision,
    /// RecordId.
    pub record: Hash,
    /// Witnessed time: from then on the declarant knows of it.
    pub told: Time,
    /// When it ended: by the next decision, or by an appeal that was upheld.
    pub until: Option<Time>,
}

/// Where a filing stands, in a word.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum FilingStatus {
    /// The authority has no key here: nothing is decided here.
    Declared,
    /// The authority has not decided.
    Waiting,
    /// The authority has asked for something.
    Requested,
    /// The goods are looked at.
    Inspected,
    /// They stay until a question is answered.
    Held,
    /// They are seized.
    Detained,
    /// They may go on.
    Released,
    /// They may not come in.
    Refused,
    /// The declaration was taken back.
    Withdrawn,
}

impl FilingStatus {
    /// Nothing that was decided stands.
    #[must_use]
    pub const fn is_undecided(self) -> bool {
        matches!(self, Self::Declared | Self::Waiting | Self::Requested)
    }

    /// As its JSON says it.
    #[must_use]
    pub fn word(self) -> String {
        let word = serde_json::to_value(self).unwrap_or_default();
        word.as_str().unwrap_or_default().to_owned()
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

/// The filing that a record is about; none if it founds one, or is of another room.
pub(super) fn about(payload: &Payload) -> Option<&Subject> {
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

/// Milliseconds from one time to another, none if that was before it.
fn span(from: Time, to: Time) -> i64 {
    to.millis().saturating_sub(from.millis()).max(0)
}

impl FilingState {
    fn filed(said: &Said<'_>, record: &Filed, at: &At<'_>) -> Self {
        let mut filing = Self {
            arrived: None,
            authority: None,
            declaration: said.id,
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
        filing.declare(said, &record.declaration);
        filing
    }

    /// This is the declaration from now on. Certificates of earlier versions stay part of the case.
    fn declare(&mut self, said: &Said<'_>, declaration: &Declaration) {
        self.declaration = said.id;
        self.versions = self.versions.saturating_add(1);
        self.authority = declaration.authority;
        self.packages = declaration.packages;
        self.transport_document.clone_from(&declaration.transport_document);
        if let Some(authority) = &declaration.authority {
            link(&mut self.links, Subject::party(authority));
        }
        let lines = declaration.lines.iter();
        self.certify(lines.flat_map(|line| &line.certificates));
    }

    fn certify<'a>(&mut self, certificates: impl Iterator<Item = &'a Subject>) {
        certificates.for_each(|certificate| link(&mut self.links, certificate.clone()));
    }

    /// The decision that stands.
    #[must_use]
    pub fn standing(&self) -> Option<&Judged> {
        self.decisions.last().filter(|last| last.until.is_none())
    }

    /// Where it stands.
    #[must_use]
    pub fn status(&self) -> FilingStatus {
        match self.standing() {
            _ if self.withdrawn.is_some() => FilingStatus::Withdrawn,
            Some(standing) => standing.decision.into(),
            None if self.authority.is_none() => FilingStatus::Declared,
            None if self.requests.is_empty() => FilingStatus::Waiting,
            None => FilingStatus::Requested,
        }
    }

    /// When the case ended, if nothing more is to be decided.
    #[must_use]
    pub fn ended(&self) -> Option<Time> {
        let last_word = self.standing().filter(|standing| standing.decision.is_final());
        self.withdrawn.or(last_word.map(|word| word.told))
    }

    /// Since when the authority can decide: the goods and their declaration are there.
    #[must_use]
    pub fn since(&self) -> Time {
        let arrived = match self.decisions.is_empty() {
            true => &self.arrived,
            false => &self.presented,
        };
        let arrived = arrived.as_ref().map_or(self.filed, |arrived| arrived.at);
        self.filed.max(arrived)
    }

    /// Milliseconds for which it has waited for the last word, as of `now`.
    #[must_use]
    pub fn waited(&self, now: Time) -> i64 {
        span(self.since(), self.ended().unwrap_or(now))
    }

    /// Milliseconds for which the goods were inspected, held or detained, as of `now`.
    #[must_use]
    pub fn held(&self, now: Time) -> i64 {
        let holds = self.decisions.iter().filter(|judged| !judged.decision.is_final());
        holds.map(|hold| span(hold.at, hold.until.unwrap_or(now))).sum()
    }

    /// Whether an appeal waits for its answer.
    #[must_use]
    pub fn is_appealed(&self) -> bool {
        self.decisions
            .iter()
            .any(|judged| judged.appeal.is_some() && !judged.answered)
    }

    fn decided(&mut self, said: &Said<'_>, record: &Decided, at: &At<'_>) {
        if self.decisions.is_empty() {
            self.presented.clone_from(&self.arrived);
        }
        if let Some(last) = self.decisions.last_mut() {
            last.until.get_or_insert(record.at.time);
        }
        self.decisions.push(Judged {
            answered: false,
            appeal: None,
            at: record.at.time,
            at_fault: record.at_fault,
            decision: record.decision,
            record: said.id,
            told: at.time,
            until: None,
        });
        if record.decision.is_final() {
            self.requests.clear();
        }
    }

    fn decision(&mut self, record: &Hash) -> Option<&mut Judged> {
        self.decisions.iter_mut().find(|judged| judged.record == *record)
    }

    /// What the shipment tells.
    fn on_the_way(&mut self, said: &Said<'_>, payload: &Payload) {
        match payload {
            Payload::Arrived(record) if record.shipment == self.shipment => {
                let (at, record) = (record.at.time, said.id);
                self.arrived = Some(Arrival { at, record });
            }
            Payload::ShipmentCorrected(record) => {
                for arrival in [&mut self.arrived, &mut self.presented] {
                    let meant = arrival.take_if(|arrived| arrived.record == record.record);
                    let stands = meant.filter(|_| record.reason != CorrectionReason::DidNotOccur);
                    if let Some(mut arrived) = stands {
                        arrived.at = record.at.as_ref().map_or(arrived.at, |at| at.time);
                        *arrival = Some(arrived);
                    }
                }
            }
            _ => {}
        }
    }
}

impl Stand for FilingState {
    fn begin(subject: &Subject, said: &Said<'_>, payload: &Payload, at: &At<'_>) -> Option<Self> {
        match payload {
            Payload::FilingMade(record) if type_of(subject) == "filing" => Some(Self::filed(said, record, at)),
            _ => None,
        }
    }

    fn hear(&self, subject: &Subject, said: &Said<'_>, payload: &Payload, at: &At<'_>) -> Self {
        let mut next = self.clone();
        // A shipment tells each of its filings what is decided on the others.
        if about(payload).is_some_and(|filing| filing != subject) {
            return next;
        }
        match payload {
            Payload::FilingAmended(record) => next.declare(said, &record.declaration),
            Payload::FilingWithdrawn(_) => {
                next.withdrawn = Some(at.time);
                next.requests.clear();
            }
            Payload::DocumentRequested(record) => next.requests.push(OpenRequest {
                record: said.id,
                until: record.until,
            }),
            Payload::DocumentSupplied(record) => {
                next.requests.retain(|open| open.record != record.request);
                next.certify(record.certificates.iter());
            }
            Payload::CustomsDecided(record) => next.decided(said, record, at),
            Payload::DecisionAppealed(record) => {
                if let Some(judged) = next.decision(&record.decision) {
                    judged.appeal = Some(said.id);
                }
            }
            Payload::AppealAnswered(record) => {
                if let Some(judged) = next.decision(&record.decision) {
                    judged.answered = true;
                    if record.upheld {
                        judged.at_fault = false;
                        judged.until.get_or_insert(at.time);
                    }
                }
            }
            _ => next.on_the_way(said, payload),
        }
        next
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }

    fn tells(&self) -> &[Subject] {
        std::slice::from_ref(&self.shipment)
    }

    fn filing(&self) -> Option<FilingFacts<'_>> {
        let standing = self.standing();
        let holds = standing.filter(|standing| standing.decision.holds());
        Some(FilingFacts {
            shipment: &self.shipment,
            authority: self.authority,
            released: standing.is_some_and(|standing| !standing.decision.holds()),
            held: holds.map(|standing| standing.record),
        })
    }
}
