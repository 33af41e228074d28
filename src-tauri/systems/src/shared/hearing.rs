//! Who hears of what happens to a subject.
//!
//! A shipment tells its orders and filings, an order its contract and the credit files of both sides, and so on: each state names those who
//! hear of it ([`State::tells`]). A record about one of them is written to all that can be reached so. Nothing here knows a room: that a
//! scan at a terminal moves a contract is decided by the contract alone, which reads the record that it hears.
//!
//! Records are signed out of reach, and who hears must be known for that. So nobody needs to know how a credit file stands, and a customs
//! filing, which others make and take back while goods are on their way, hears of them if their holder knows of it.

use super::context::{Access, Context, Violation, type_of};
use crate::State;
use ledger::{Record, Subject};

/// All who hear of what happens to `about`, these themselves not among them; sorted. `tells` gives whom a subject tells.
pub(crate) fn hearers<T: AsRef<[Subject]>>(about: &[Subject], tells: impl Fn(&Subject) -> Option<T>) -> Vec<Subject> {
    let (mut heard, mut asked) = (about.to_vec(), 0);
    // A record names at most 64 subjects: what is told to more is refused, and need not be looked for.
    while let Some(next) = heard.get(asked).filter(|_| heard.len() <= ledger::limits::SUBJECTS) {
        for hearer in tells(next).iter().flat_map(T::as_ref) {
            if !heard.contains(hearer) {
                heard.push(hearer.clone());
            }
        }
        asked += 1;
    }
    heard.drain(..about.len());
    heard.sort_unstable();
    heard
}

/// Whether a subject hears and tells nobody: a credit file, which hears of all that its party does. Who writes to it need not know how it
/// stands, and so gets no look into its party's other trade.
#[must_use]
pub fn only_hears(subject: &Subject) -> bool {
    type_of(subject) == "credit"
}

/// Whether a subject hears only of what is done by who knows of it: a customs filing. What it does not hear of changes nothing but how long
/// its authority seems to have waited.
#[must_use]
pub fn may_miss(subject: &Subject) -> bool {
    type_of(subject) == "filing"
}

/// The record is written to those who hear of what it is about, and to nobody else. A filing may be missing, and one that was taken back
/// may still be among them.
pub(crate) fn check(record: &Record, accesses: &[Access], is_heard: bool, ctx: &Context<'_>) -> Result<(), Violation> {
    let of = |hears: bool| {
        let written = record.subjects().iter().zip(accesses);
        let found = written.filter(move |(_, access)| (**access == Access::Hears) == hears);
        found.map(|(subject, _)| subject.clone()).collect::<Vec<_>>()
    };
    let named = of(true);
    if !is_heard && named.is_empty() {
        return Ok(());
    }
    let about = of(false);
    let heard = hearers(&about, |subject| ctx.state(subject).map(State::tells));
    if heard == named {
        return Ok(());
    }
    let concerned = |subject: &Subject| {
        let filing = ctx.state(subject).and_then(State::filing);
        filing.is_some_and(|filing| heard.contains(filing.shipment) || about.contains(filing.shipment))
    };
    let good = |subject: &&Subject| may_miss(subject) && (!named.contains(*subject) || concerned(subject));
    let differing = heard
        .iter()
        .chain(&named)
        .filter(|subject| heard.contains(subject) != named.contains(subject));
    match differing.filter(|subject| !good(subject)).min() {
        Some(subject) => Err(Violation::new("shared.hearers", "subjects").with("subject", subject)),
        None => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::only_hears;
    use crate::testing::{Step, Story, World, party, tell_in, trade};

    /// A carrier out of reach knows its goods and their order, and nobody's credit file.
    #[test]
    fn who_writes_to_a_credit_file_need_not_know_it() {
        let mut world = tell_in(
            World::with(&["M", "C", "B"]),
            Story("goods are packed", trade::packed()),
        );
        for file in ["credit:@M:self", "credit:@B:self"] {
            let file = world.subject(file);
            assert!(world.entries.remove(&file).is_some());
        }
        let Step(_, who, kind, body, _) = trade::moved("", "logistics.departed", "CNXIA", 10);
        let payload = world.payload(kind, &body).unwrap();
        let touches = world.touches(&payload, &party(who)).unwrap();
        let files = touches.writes.iter().filter(|write| only_hears(&write.subject));
        assert_eq!(files.count(), 2);
        let record = world.sign(who, &payload, &touches);
        assert_eq!(world.judge(&record, &payload, &touches), Ok(()));
    }
}
