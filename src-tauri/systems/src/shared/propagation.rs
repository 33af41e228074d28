//! Propagates a record to the subjects that subscribe to the ones it writes.
//!
//! Each state lists its subscribers ([`State::subscribers`]): a shipment its orders and filings, an order its contract
//! and both sides' credit files, and so on. A record is written to all transitive subscribers. This module knows no
//! system: each subscriber alone decides how a record affects it.
//!
//! Records are signed offline and must list their subscribers. The author therefore need not know a credit file's
//! state. A customs filing, which others make and withdraw while goods are in transit, is notified only if the author
//! knows of it.

use super::context::{Access, Context, Result, Violation, type_of};
use crate::{State, Withheld};
use ledger::{Record, Subject};

/// The transitive subscribers of `about`, excluding `about` itself; sorted. `subscribers_of` returns a subject's direct
/// subscribers.
pub(crate) fn transitive_subscribers<T: AsRef<[Subject]>>(
    about: &[Subject],
    subscribers_of: impl Fn(&Subject) -> Option<T>,
) -> Vec<Subject> {
    let mut subscribers = about.to_vec();
    let mut cursor = 0;
    // A record names at most 64 subjects and is rejected beyond that, so stop searching.
    while let Some(next) = subscribers
        .get(cursor)
        .filter(|_| subscribers.len() <= ledger::limits::SUBJECTS)
    {
        for subscriber in subscribers_of(next).iter().flat_map(T::as_ref) {
            if !subscribers.contains(subscriber) {
                subscribers.push(subscriber.clone());
            }
        }
        cursor += 1;
    }
    subscribers.drain(..about.len());
    subscribers.sort_unstable();
    subscribers
}

/// Whether a subject has no subscribers of its own: a credit file, which is notified of all its party's trade. Authors
/// need not know its state, and so learn nothing about that party's other trade.
#[must_use]
pub fn is_sink(subject: &Subject) -> bool {
    type_of(subject) == "credit"
}

/// Whether a subscriber may be omitted: a customs filing. A missed record only affects how long its authority appears
/// to have waited.
#[must_use]
pub fn is_optional_subscriber(subject: &Subject) -> bool {
    type_of(subject) == "filing"
}

/// Requires that the record notifies exactly its subscribers. A filing may be omitted, and a withdrawn one may still be
/// listed.
pub(crate) fn check(
    record: &Record,
    accesses: &[Access],
    propagates: bool,
    ctx: &Context<'_>,
    withheld: &Withheld,
) -> Result<()> {
    let subjects_where = |notified: bool| {
        let written = record.subjects().iter().zip(accesses);
        let found = written.filter(move |(_, access)| (**access == Access::Notify) == notified);
        found.map(|(subject, _)| subject.clone()).collect::<Vec<_>>()
    };
    let named = subjects_where(true);
    if !propagates && named.is_empty() {
        return Ok(());
    }
    let about = subjects_where(false);
    let subscribers = transitive_subscribers(&about, |subject| {
        let known = ctx.state(subject).map(State::subscribers);
        known.or_else(|| withheld.get(subject).map(Vec::as_slice))
    });
    if subscribers == named {
        return Ok(());
    }
    let concerned = |subject: &Subject| {
        let filing = ctx.state(subject).and_then(State::filing);
        filing.is_some_and(|filing| subscribers.contains(filing.shipment) || about.contains(filing.shipment))
    };
    let tolerated =
        |subject: &&Subject| is_optional_subscriber(subject) && (!named.contains(*subject) || concerned(subject));
    let differing = subscribers
        .iter()
        .chain(&named)
        .filter(|subject| subscribers.contains(subject) != named.contains(subject));
    match differing.filter(|subject| !tolerated(subject)).min() {
        Some(subject) => Err(Violation::new("shared.hearers", "subjects").with("subject", subject)),
        None => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::is_sink;
    use crate::testing::{Scenario, Step, World, party, run_scenario_in, trade};

    /// An offline carrier knows its goods and their order, but no credit files.
    #[test]
    fn notifying_credit_file_needs_no_state() {
        let mut world = run_scenario_in(
            World::with_parties(&["M", "C", "B"]),
            Scenario("goods are packed", trade::packed_steps()),
        );
        for file in ["credit:@M:self", "credit:@B:self"] {
            let file = world.subject(file);
            assert!(world.entries.remove(&file).is_some());
        }
        let Step(_, who, kind, body, _) = trade::movement_step("", "logistics.departed", "CNXIA", 10);
        let payload = world.payload(kind, &body).unwrap();
        let access = world.access_set(&payload, &party(who)).unwrap();
        let files = access.writes.iter().filter(|write| is_sink(&write.subject));
        assert_eq!(files.count(), 2);
        let record = world.sign(who, &payload, &access);
        assert_eq!(world.validate(&record, &payload, &access), Ok(()));
    }
}
