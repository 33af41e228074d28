//! Validation rules that apply to every record, regardless of its kind.

use super::context::{Access, AccessSet, Context, Result, Rule, Violation, owned_by, require};
use super::propagation::is_sink;
use crate::{Payload, RuleSet, State, Withheld};
use ledger::{DAY_MILLIS, Hash, Record, Subject};

/// How far ahead of the witnessed time an event may claim to be: 24 hours, since clocks of devices on the way are set to
/// local times and drift (EPCIS 2.0 keeps event time and record time apart).
const MAX_FUTURE_MILLIS: i64 = DAY_MILLIS;

/// Checks that `subjects` and `reads` match the body's access set; `subjects` may also name subscribers.
/// Returns the access mode of each subject.
pub(crate) fn check_access_lists(record: &Record, access_set: &AccessSet, propagates: bool) -> Result<Box<[Access]>> {
    let mut writes = access_set.writes.iter().peekable();
    let access = |subject: &Subject| {
        let declared = writes.next_if(|write| write.subject == *subject);
        declared.map_or(Access::Notify, |write| write.access)
    };
    let accesses: Box<[Access]> = record.subjects().iter().map(access).collect();
    let has_subscribers = accesses.contains(&Access::Notify);
    let all = writes.next().is_none() && (propagates || !has_subscribers);
    require(all, "shared.subjects-differ", "subjects")?;
    // Written subjects are not listed as read.
    let unwritten = |read: &&Subject| !has_subscribers || record.subjects().binary_search(read).is_err();
    let reads = access_set.reads.iter().filter(unwritten);
    require(reads.eq(record.reads()), "shared.subjects-differ", "reads")?;
    Ok(accesses)
}

/// Checks that `refers` matches the body's access set, and returns the one further record that it may name.
pub(crate) fn check_refers(record: &Record, access_set: &AccessSet) -> Result<Option<Hash>> {
    let predecessor = record.refers().iter().find(|id| !access_set.refers.contains(id));
    let declared = record.refers().iter().filter(|id| Some(*id) != predecessor);
    require(declared.eq(&access_set.refers), "shared.subjects-differ", "refers")?;
    Ok(predecessor.copied())
}

/// Checks that created subjects are new and the author's own, and that written and read subjects exist.
pub(crate) fn check_existence(
    record: &Record,
    accesses: &[Access],
    ctx: &Context<'_>,
    withheld: &Withheld,
) -> Result<()> {
    for (subject, access) in record.subjects().iter().zip(accesses) {
        let exists = ctx.entries.contains_key(subject) || withheld.contains_key(subject);
        let is_vacant = || ctx.alliance.rules >= RuleSet::Three && ctx.state(subject).is_some_and(State::is_vacant);
        match access {
            Access::Create if exists && !is_vacant() => {
                return Err(Violation::new("shared.already-exists", "").with("subject", subject));
            }
            Access::Create => require(owned_by(subject, record.party()), "shared.not-yours", "")?,
            Access::Exclusive | Access::Commuting | Access::Upsert | Access::Notify if exists => {}
            Access::Commuting if subject.owner().is_none() => {}
            Access::Upsert if is_owner_registered(subject, ctx) => {}
            // On the ledger it exists once its party trades, but an offline signer does not have it.
            Access::Notify if is_sink(subject) => {}
            Access::Exclusive | Access::Commuting | Access::Upsert | Access::Notify => {
                return Err(Violation::new("shared.no-such-subject", "").with("subject", subject));
            }
        }
    }
    record
        .reads()
        .iter()
        .filter(|subject| !withheld.contains_key(*subject))
        .try_for_each(|subject| ctx.require_state(subject, "").map(|_| ()))
}

/// Whether the subject's owner is registered, so that other parties may create it.
fn is_owner_registered(subject: &Subject, ctx: &Context<'_>) -> bool {
    let owner = subject.owner().map(|party| Subject::party(&party));
    owner.is_some_and(|owner| ctx.entries.contains_key(&owner))
}

/// Checks that the author has seen the newest turn of every exclusively written subject.
pub(crate) fn check_turns(record: &Record, accesses: &[Access], ctx: &Context<'_>) -> Result<()> {
    let written = record.subjects().iter().zip(accesses);
    for (subject, _) in written.filter(|(_, access)| **access == Access::Exclusive) {
        let turn = ctx.entries.get(subject).map_or(0, |entry| entry.turn);
        if record.seen().get(subject) != Some(&turn) {
            return Err(Violation::new("shared.stale", "seen")
                .with("subject", subject)
                .with("turn", turn));
        }
    }
    Ok(())
}

/// Checks that the event time is not in the future.
pub(crate) fn check_event_time(payload: &Payload, ctx: &Context<'_>) -> Result<()> {
    let latest = ctx.time.plus_millis(MAX_FUTURE_MILLIS);
    match payload.event_time() {
        Some(at) if at.time > latest => Err(Violation::new("shared.time-future", "at").with("latest", latest)),
        _ => Ok(()),
    }
}

macro_rules! rule {
    ($code:literal, $reason:literal, $source:literal) => {
        $crate::shared::context::Rule {
            code: $code,
            reason: $reason,
            source: $source,
        }
    };
}
pub(crate) use rule;

/// The rules of every record.
pub const RULES: &[Rule] = &[
    rule!(
        "shared.hearers",
        "Records about goods, orders and contracts propagate to all subscribers, or their states would contradict each other.",
        "systems that collaborate; protocol section 19"
    ),
    rule!(
        "shared.share",
        "A share is counted in basis points, within the bounds of its meaning.",
        "protocol section 19"
    ),
    rule!(
        "shared.kind-unknown",
        "Every validator must know the record's kind.",
        "protocol section 3, `kind`"
    ),
    rule!(
        "shared.rule-set",
        "Validators that have only the rule set in force must be able to read it.",
        "protocol section 20"
    ),
    rule!(
        "shared.kind-differs",
        "The record's kind names the form of its body.",
        "protocol section 3, `kind`"
    ),
    rule!(
        "shared.body",
        "A member missing, unknown or of another type would be read differently by others.",
        "protocol section 3, `body`"
    ),
    rule!(
        "shared.subjects-differ",
        "Third parties rely on the record's subject lists to verify that nothing is withheld.",
        "protocol sections 3 and 10 (completeness)"
    ),
    rule!(
        "shared.subjects-many",
        "A record writes and reads at most 64 subjects each.",
        "protocol section 3"
    ),
    rule!(
        "shared.parts",
        "A closing record matches its parts and the current state, so that a large document is in effect whole or not at all.",
        "protocol section 30"
    ),
    rule!(
        "shared.subject-long",
        "A subject has at most 200 characters, percent-encoding included.",
        "protocol section 2"
    ),
    rule!(
        "shared.subject-type",
        "Each subject must have the expected type.",
        "protocol section 2"
    ),
    rule!(
        "shared.not-registered",
        "Only a registered party can be held to its records.",
        "docs/papers.md; protocol section 3, Mandate"
    ),
    rule!(
        "shared.mandate",
        "A key signs for a party only within its mandate.",
        "protocol section 3, Mandate; docs/papers.md"
    ),
    rule!(
        "shared.already-exists",
        "A subject cannot be created twice.",
        "protocol section 2; GS1 General Specifications (numbers are not used again)"
    ),
    rule!(
        "shared.not-yours",
        "Only its owner may create a subject, recall it or take from it.",
        "protocol section 2, owned subjects"
    ),
    rule!(
        "shared.no-such-subject",
        "The subject must exist on this ledger.",
        "evidence back to the raw material"
    ),
    rule!(
        "shared.stale",
        "The subject has changed since the author read it; two edits must not overwrite each other.",
        "protocol section 3, `seen`"
    ),
    rule!(
        "shared.time-future",
        "An event cannot be more than 24 hours after the witnessed time.",
        "docs/papers.md; EPCIS 2.0, eventTime and recordTime"
    ),
    rule!(
        "shared.before-made",
        "Nothing happens to goods before they were made.",
        "strict chronological order"
    ),
    rule!(
        "shared.text-length",
        "Texts are non-empty and short enough to display and print.",
        "docs of the record's fields"
    ),
    rule!(
        "shared.text-characters",
        "Texts contain only characters that display the same everywhere.",
        "protocol section 1, rules 4 and 5"
    ),
    rule!(
        "shared.list-length",
        "Lists have a minimum and a maximum length.",
        "docs of the record's fields"
    ),
    rule!(
        "shared.sorted",
        "Unordered lists are sorted, so that each meaning has one encoding.",
        "RFC 8785 in spirit; protocol section 1"
    ),
    rule!(
        "shared.range",
        "A number outside its range is a mistake.",
        "docs of the record's fields"
    ),
    rule!(
        "shared.name-missing",
        "A name is required in at least one language.",
        "docs/papers.md; ISO 639-1 en, zh, de"
    ),
    rule!(
        "shared.country",
        "Countries by their two-letter code.",
        "ISO 3166-1:2020 alpha-2"
    ),
    rule!(
        "shared.locode",
        "A UN/LOCODE must be well-formed.",
        "UN/ECE Recommendation 16, UN/LOCODE"
    ),
    rule!(
        "shared.gln",
        "The check digit of a GLN must be right.",
        "GS1 General Specifications, check digit"
    ),
    rule!(
        "shared.zone",
        "The UTC offset gives an event's local time on a route through many time zones.",
        "EPCIS 2.0, eventTimeZoneOffset"
    ),
    rule!(
        "shared.quantity-range",
        "Quantities are computed exactly, in millionths, up to 2^53 − 1.",
        "RFC 8785, 3.2.2.3"
    ),
    rule!(
        "shared.quantity-zero",
        "A quantity must be greater than zero.",
        "EPCIS 2.0, QuantityElement"
    ),
    rule!(
        "shared.quantity-whole",
        "Pieces, pairs and sets are counted whole.",
        "UN/ECE Recommendation 20, H87, PR, SET"
    ),
    rule!(
        "shared.brought-from-here",
        "A record of this ledger is referenced, not migrated.",
        "protocol section 18"
    ),
    rule!(
        "shared.brought-later",
        "A migrated record's original must be older than the record.",
        "protocol section 18"
    ),
    rule!(
        "shared.brought-alone",
        "A brought record dates itself, so only the first root key signs one, during its move, about its own subjects.",
        "protocol section 18"
    ),
    rule!(
        "shared.moving",
        "A party deals with others only once it can bring no more records.",
        "protocol section 18"
    ),
];
