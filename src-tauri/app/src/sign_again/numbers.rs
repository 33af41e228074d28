//! Keeps rejected work off the subject that has taken its number: it moves to a new number, or is held back.

use super::original::{Original, shop_copy};
use base::error::{ErrorCode, Result, UserError};
use ledger::{Record, Subject, Time};
use node::RejectedRecord;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use systems::view::Row;
use systems::{HasSubjectType, Payload, SubjectType};
use trade::series::{self, infer::Example};
use workspace::open_ledger::Workspace;
use workspace::query::{days, numbering};
use workspace::records::subjects::{created_subjects, main_subject, parse_payload};
use workspace::records::texts;

/// Local store namespace: the numbers that a rejected record has given up, by its id.
const NAMESPACE: &str = "lost-numbers";
/// Products and lots are not among them: their numbers are on labels.
const RENUMBERED_TYPES: [SubjectType; 11] = [
    SubjectType::Contract,
    SubjectType::Filing,
    SubjectType::Finance,
    SubjectType::Guarantee,
    SubjectType::Inquiry,
    SubjectType::Invoice,
    SubjectType::Loan,
    SubjectType::Order,
    SubjectType::Partner,
    SubjectType::Shipment,
    SubjectType::Tender,
];

/// A subject that a rejected record was to create.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct LostNumber {
    subject: Subject,
    /// What was signed later means the namesake.
    rejected_at: Time,
    /// `None` if the record was discarded.
    successor: Option<Subject>,
}

/// The lost numbers, stored and planned.
#[derive(Clone, Default)]
pub(super) struct Numbers {
    by_subject: BTreeMap<Subject, Vec<LostNumber>>,
}

fn number_of(subject: &Subject) -> String {
    Row::from_subject(subject).number
}

/// The next number of the subject's series that is not yet `planned`.
fn free_number(workspace: &Workspace, original: &Original, subject: &Subject, planned: &[String]) -> Result<String> {
    if let Some((kind, number)) = series::numbered(&original.payload, &workspace.party()) {
        let day = days::day_of(original.record().claimed());
        return series::next_instead_of(workspace, kind, &Example { number, day }, planned);
    }
    let mut number = number_of(subject);
    loop {
        number = numbering::next_after(workspace, subject.subject_type(), &number)?;
        if !planned.contains(&number) {
            return Ok(number);
        }
    }
}

/// Notes the subjects that a record which is about to be discarded will never create.
pub(crate) fn note_discarded(workspace: &Workspace, rejected: &RejectedRecord) -> Result<()> {
    let record = &rejected.record;
    let payload = Payload::parse(record.kind(), record.body_json())?;
    let created = created_subjects(&payload, record.party());
    // Its namesake is the same order.
    if shop_copy(workspace, &payload, &created)?.is_some() {
        return Ok(());
    }
    let lost = created.into_iter().map(|subject| LostNumber {
        subject,
        rejected_at: rejected.at,
        successor: None,
    });
    let lost: Vec<LostNumber> = lost.collect();
    if !lost.is_empty() {
        workspace
            .local_store
            .put(NAMESPACE, &record.id().to_string(), &json!(lost))?;
    }
    Ok(())
}

/// Notes that the rejected work on a shipment now belongs to another. `first` is its plan, or else its packing.
pub(super) fn note_moved(workspace: &Workspace, first: &Original, from: &Subject, to: &Subject) -> Result<()> {
    let lost = LostNumber {
        subject: from.clone(),
        rejected_at: first.rejected.at.max(first.record().claimed()),
        successor: Some(to.clone()),
    };
    // An entry under a record's id counts once that record is gone, and a packing stays.
    let suffix = if first.creates.contains(from) { "" } else { "-moved" };
    workspace
        .local_store
        .put(NAMESPACE, &format!("{}{suffix}", first.id()), &json!([lost]))?;
    Ok(())
}

impl Numbers {
    /// The subject that a record now means; `None` if the record that was to create it is discarded.
    pub(super) fn current<'a>(&'a self, subject: &'a Subject, record: &Record) -> Option<&'a Subject> {
        self.find(subject, record)
            .map_or(Some(subject), |lost| lost.successor.as_ref())
    }

    /// A record's payload under the new numbers.
    pub(super) fn payload(&self, workspace: &Workspace, record: &Record) -> Result<Payload> {
        let mut payload = Payload::parse(record.kind(), &self.update_body(record)?)?;
        texts::open(workspace, &mut payload)?;
        Ok(payload)
    }

    pub(super) fn load(workspace: &Workspace, originals: &[Original]) -> Result<Self> {
        let listed: BTreeSet<String> = originals.iter().map(|original| original.id().to_string()).collect();
        let mut numbers = Self::default();
        for (id, lost, _) in workspace.local_store.list_as::<Vec<LostNumber>>(NAMESPACE)? {
            // A crash may have come between saving an entry and removing its record.
            for lost in lost.into_iter().filter(|_| !listed.contains(&id)) {
                numbers.add(lost);
            }
        }
        Ok(numbers)
    }

    fn add(&mut self, lost: LostNumber) {
        self.by_subject.entry(lost.subject.clone()).or_default().push(lost);
    }

    /// Gives each record whose number is taken the next free one of its series.
    pub(super) fn renumber<'a>(
        &mut self,
        workspace: &Workspace,
        originals: impl Iterator<Item = &'a Original>,
    ) -> Result<()> {
        let pending = workspace.pending();
        let mut planned = BTreeMap::<SubjectType, Vec<String>>::new();
        // The shop numbers its orders.
        for original in originals.filter(|original| original.shop_subject().is_none()) {
            let Some(subject) = original
                .creates
                .iter()
                .find(|subject| RENUMBERED_TYPES.contains(&subject.subject_type()))
            else {
                continue;
            };
            if pending.state(subject)?.is_none() {
                continue;
            }
            let planned = planned.entry(subject.subject_type()).or_default();
            let number = free_number(workspace, original, subject, planned)?;
            let successor = subject.subject_type().subject(&workspace.party(), &number);
            planned.push(number);
            self.add(LostNumber {
                subject: subject.clone(),
                rejected_at: original.rejected.at.max(original.record().claimed()),
                successor: Some(successor.map_err(|error| ErrorCode::BadText.at("number").with("what", error))?),
            });
        }
        Ok(())
    }

    fn find(&self, subject: &Subject, record: &Record) -> Option<&LostNumber> {
        let losses = self.by_subject.get(subject)?.iter();
        losses
            .filter(|lost| record.claimed() <= lost.rejected_at)
            .min_by_key(|lost| lost.rejected_at)
    }

    fn lost_by(&self, original: &Original) -> Option<&LostNumber> {
        original
            .creates
            .iter()
            .find_map(|subject| self.find(subject, original.record()))
    }

    pub(super) fn new_number(&self, original: &Original) -> Option<String> {
        self.lost_by(original)?.successor.as_ref().map(number_of)
    }

    pub(super) fn save<'a>(&self, workspace: &Workspace, replaced: impl Iterator<Item = &'a Original>) -> Result<()> {
        let entries =
            replaced.filter_map(|original| Some((original.id().to_string(), json!([self.lost_by(original)?]))));
        Ok(workspace.local_store.put_all(NAMESPACE, entries)?)
    }

    /// The problem of a record that builds on a discarded one.
    pub(super) fn orphan_error(&self, original: &Original) -> Option<UserError> {
        let mut losses = original
            .names
            .iter()
            .filter_map(|subject| self.find(subject, original.record()));
        let lost = losses.find(|lost| lost.successor.is_none())?;
        Some(ErrorCode::RejectedNamesake.with("value", number_of(&lost.subject)))
    }

    /// Replaces the renumbered subjects in a JSON text of this record.
    pub(super) fn update(&self, json: &str, record: &Record) -> String {
        if self.by_subject.is_empty() {
            return json.to_owned();
        }
        let mut parts: Vec<&str> = json.split('"').collect();
        for part in &mut parts {
            if let Ok(subject) = part.parse::<Subject>()
                && let Some(new) = self.find(&subject, record).and_then(|lost| lost.successor.as_ref())
            {
                *part = new.as_str();
            }
        }
        parts.join("\"")
    }

    /// A record's body under the new numbers.
    pub(super) fn update_body(&self, record: &Record) -> Result<String> {
        let text = self.update(record.body_json(), record);
        let Some(LostNumber {
            subject,
            successor: Some(new),
            ..
        }) = self.find(&main_subject(record)?, record)
        else {
            return Ok(text);
        };
        let mut body: Value = serde_json::from_str(&text).map_err(UserError::bad_reply)?;
        for path in ["/number", "/details/number"] {
            if let Some(number) = body.pointer_mut(path)
                && *number == number_of(subject)
            {
                *number = json!(number_of(new));
            }
        }
        // A credit note that is named after its invoice follows it.
        let stem = format!("{}-C", number_of(subject));
        if let Some(Payload::Credited(note)) = parse_payload(record)
            && let Some(counter) = note.number.strip_prefix(&stem)
        {
            body["number"] = json!(format!("{}-C{counter}", number_of(new)));
        }
        Ok(body.to_string())
    }
}
