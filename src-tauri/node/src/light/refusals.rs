//! Weighs validators' refusals, of subjects and of our records. A refusal cannot be proved, so the other validators
//! are asked until more than a third of the weight agrees.

use super::LightClient;
use crate::chain::execute::node_violation;
use crate::chain::{Chain, InvalidatedRecords};
use crate::error::Result;
use crate::reading::{ReadingNotices, RefusedRecord, WithheldSubject};
use crate::store::{Store, WithheldMark};
use ledger::{Hash, PublicKey, Record, Subject, Time};
use std::collections::{BTreeMap, BTreeSet};
use systems::Violation;

/// Maximum characters per text, and maximum values, that are kept of a reason.
const MAX_REASON_CHARS: usize = 200;
const MAX_REASON_VALUES: usize = 16;

/// A peer's notices, with its weight as a validator.
pub struct WeighedNotices {
    pub notices: ReadingNotices,
    pub weight: u64,
}

/// Each peer's weight and answer.
type Answers<T> = BTreeMap<PublicKey, (u64, T)>;

/// The refusals that are not settled yet.
#[derive(Default)]
pub struct Refusals {
    /// The subscribers that were named.
    subjects: BTreeMap<Subject, Answers<Option<Vec<Subject>>>>,
    /// The rule that was named.
    records: BTreeMap<Hash, Answers<&'static str>>,
}

impl Refusals {
    /// Whether a peer has refused a subject and given no reason to ask it again.
    pub fn has_refused(&self, peer: &PublicKey, subject: &Subject) -> bool {
        self.subjects
            .get(subject)
            .is_some_and(|answers| answers.contains_key(peer))
    }

    /// Forgets one peer's refusal; those of the others stand, so that it cannot keep them from being settled.
    pub fn forget_one(&mut self, peer: &PublicKey, subject: &Subject) {
        if let Some(answers) = self.subjects.get_mut(subject) {
            answers.remove(peer);
        }
    }

    /// Forgets all refusals of a subject.
    pub fn forget(&mut self, subject: &Subject) {
        self.subjects.remove(subject);
    }
}

/// Adds an answer and returns whether more than a third of the `total` weight now gives it.
fn add_answer<T: PartialEq + Clone>(
    answers: &mut Answers<T>,
    (peer, weight): (PublicKey, u64),
    answer: &T,
    total: u64,
) -> bool {
    answers.insert(peer, (weight, answer.clone()));
    let agreeing = answers.values().filter(|(_, given)| given == answer);
    agreeing.map(|(weight, _)| weight).sum::<u64>() > total / 3
}

fn to_violation(refused: &RefusedRecord) -> Violation {
    let short = |text: &str| text.chars().take(MAX_REASON_CHARS).collect::<String>();
    let Some(rule) = systems::rules().find(|rule| rule.code == refused.rule) else {
        return node_violation("node.refused", "", "");
    };
    let values = refused.values.iter().take(MAX_REASON_VALUES);
    Violation {
        rule: rule.code,
        field: short(&refused.field),
        values: values.map(|(name, value)| (short(name), short(value))).collect(),
    }
}

impl LightClient {
    /// Marks the followed subjects that a peer withheld.
    pub(super) fn note_withheld(
        &mut self,
        store: &Store,
        now: Time,
        peer: &PublicKey,
        weighed: &WeighedNotices,
    ) -> Result<()> {
        let total = self.trusted.validators().weight();
        for WithheldSubject { subject, subscribers } in &weighed.notices.withheld {
            // Every honest peer hints at what concerns us, and is then asked itself.
            self.hinted.remove(subject);
            if self.staged.get(subject).is_some_and(|staged| staged.from == *peer) {
                self.staged.remove(subject);
            }
            if store.synced_height(subject)?.is_none() {
                continue;
            }
            let answers = self.refusals.subjects.entry(subject.clone()).or_default();
            let settled = add_answer(answers, (*peer, weighed.weight), subscribers, total);
            // Listings are public, so a peer has made this one up. It must not take the place of a real one.
            if settled && subject.as_str().starts_with("listing:") && store.unfollow_offer(subject)? {
                self.refusals.forget(subject);
                self.wanted.remove(subject);
                store.delete_withheld_mark(subject)?;
                continue;
            }
            let known = store.withheld_mark(subject)?.unwrap_or_default();
            let (first, second) = if settled {
                (subscribers.clone(), known.subscribers)
            } else {
                (known.subscribers, subscribers.clone())
            };
            // A contact may have named the subscribers before the record that entitles us to them is confirmed.
            let mark = WithheldMark {
                settled: settled || known.settled,
                subscribers: first.or(second),
            };
            store.save_withheld_mark(subject, &mark)?;
            store.defer_request(subject, now)?;
            if settled {
                self.refusals.forget(subject);
                self.wanted.remove(subject);
                let mut next = subscribers.iter().flatten().filter(|next| !systems::is_sink(next));
                next.try_for_each(|next| store.follow(next))?;
            } else {
                self.wanted.insert(subject.clone());
            }
        }
        Ok(())
    }

    /// Asks a peer again about all withheld subjects, because it takes us for more than before.
    pub fn retry_withheld(&mut self, store: &Store, peer: &PublicKey) -> Result<()> {
        for subject in store.marked_withheld()? {
            self.refusals.forget_one(peer, &subject);
            self.wanted.insert(subject);
        }
        Ok(())
    }

    /// Adopts a contact's word that subjects are withheld from us, unless validators have told us as much.
    pub fn adopt_withheld(&self, store: &Store, withheld: &WithheldSubject) -> Result<bool> {
        let known = store.withheld_mark(&withheld.subject)?;
        let is_news = known.is_none_or(|known| known.subscribers.is_none() && withheld.subscribers.is_some());
        if !is_news || withheld.subject.owner() == self.party || !self.has_room(store, &[])? {
            return Ok(false);
        }
        let mark = WithheldMark {
            settled: false,
            subscribers: withheld.subscribers.clone(),
        };
        store.save_withheld_mark(&withheld.subject, &mark)?;
        store.follow(&withheld.subject)?;
        Ok(true)
    }

    /// Our records that validators agree in refusing, and those built on them.
    pub(super) fn refused_records(
        &mut self,
        chain: &Chain,
        peer: &PublicKey,
        weighed: &WeighedNotices,
    ) -> Result<Vec<(Record, Violation)>> {
        let reported = &weighed.notices.refused;
        if reported.is_empty() && self.refusals.records.is_empty() {
            return Ok(Vec::new());
        }
        let pending = chain.store.pending_records()?;
        let total = self.trusted.validators().weight();
        let mut before = std::mem::take(&mut self.refusals.records);
        let mut invalidated = InvalidatedRecords::new(&chain.store, &pending);
        let mut written: BTreeSet<&Subject> = BTreeSet::new();
        let mut refused = Vec::new();
        let mut earlier = BTreeSet::new();
        for record in &pending {
            let mut why = invalidated.visit(record)?;
            let mut answers = before.remove(&record.id()).unwrap_or_default();
            answers.remove(peer);
            // It may have been refused only because an earlier record has not arrived.
            let authority = systems::authority_subjects(record.party());
            let mut named = record.subjects().iter().chain(record.reads()).chain(&authority);
            let waits = named.any(|subject| !systems::is_sink(subject) && written.contains(subject))
                || record.refers().iter().any(|id| earlier.contains(id));
            if let Some(violation) = reported
                .iter()
                .find(|one| one.id == record.id() && !waits)
                .map(to_violation)
            {
                let settled = add_answer(&mut answers, (*peer, weighed.weight), &violation.rule, total);
                why = why.or(settled.then_some(violation));
            }
            if let Some(why) = why {
                invalidated.invalidate_current(&why);
                refused.push((record.clone(), why));
                continue;
            }
            written.extend(record.subjects());
            earlier.insert(record.id());
            if !answers.is_empty() {
                self.refusals.records.insert(record.id(), answers);
            }
        }
        Ok(refused)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::SecretKey;

    #[test]
    fn answer_is_settled_only_by_more_than_a_third_that_agrees() {
        let peer = |seed: u8| (SecretKey::from_seed(&[seed; 32]).public(), 1);
        let mut answers = Answers::new();
        assert!(!add_answer(&mut answers, peer(1), &"lie", 4));
        assert!(!add_answer(&mut answers, peer(1), &"lie", 4), "one peer counts once");
        assert!(!add_answer(&mut answers, peer(2), &"truth", 4));
        assert!(add_answer(&mut answers, peer(3), &"truth", 4));
        assert!(!add_answer(&mut Answers::new(), peer(1), &"lie", 3));
    }
}
