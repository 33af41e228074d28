//! Brought records: the copies with which a firm moves its history from its own ledger (protocol section 18).

use crate::shared::context::{Context, Result, require};
use crate::shared::stock;
use crate::{Alliance, Entry, Payload, RuleSet, State};
use ledger::validators::Profile;
use ledger::{Hash, Record, Subject, Time};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The start of a brought record's nonce. Released verifiers would refuse a new member of the record.
const MARK: &[u8; 7] = b"brought";

/// The first bytes of a hash, by which a copy names its original.
pub type Prefix = [u8; 8];

/// The prefix of a hash.
#[must_use]
pub fn prefix(hash: &Hash) -> Prefix {
    std::array::from_fn(|at| hash.0[at])
}

/// The nonce of a copy. `mandate` is the position of the original's key among its party's keys.
#[must_use]
pub fn nonce(original: &Hash, mandate: u8) -> [u8; 16] {
    let mut nonce = [mandate; 16];
    nonce[..7].copy_from_slice(MARK);
    nonce[8..].copy_from_slice(&prefix(original));
    nonce
}

/// Whether a record is marked as a copy.
#[must_use]
pub fn is_brought(record: &Record) -> bool {
    record.nonce().starts_with(MARK)
}

/// The prefix of the id of a copy's original.
#[must_use]
pub fn original(record: &Record) -> Option<Prefix> {
    is_brought(record).then(|| std::array::from_fn(|at| record.nonce()[8 + at]))
}

/// Which of its party's keys signed a copy's original, as the party says.
#[must_use]
pub fn original_mandate(record: &Record) -> Option<usize> {
    is_brought(record).then(|| record.nonce()[7].into())
}

/// Whether no block after this time can take a record. A copy's `until` is its original's time, and no expiry.
#[must_use]
pub fn has_expired(record: &Record, time: Time) -> bool {
    record.until() < time && !is_brought(record)
}

/// Whether a record counts as a copy under a rule set. Earlier sets read no nonce.
#[must_use]
pub fn applies(record: &Record, rules: RuleSet) -> bool {
    rules >= RuleSet::Three && is_brought(record)
}

/// Whether a subject can be part of a deal: an order with its shipments, invoices and all that hangs on them.
#[must_use]
pub fn is_of_deal(subject: &Subject) -> bool {
    matches!(
        subject.type_name(),
        "order" | "part" | "invoice" | "contract" | "shipment" | "reservation" | "stock" | "filing" | "notes" | "void"
    )
}

/// Whether a copy may follow after the move: apart from its deal, it only takes from lots and claims codes.
#[must_use]
pub fn may_follow_later(record: &Record) -> bool {
    let is_logistics = record.kind().system() == "logistics";
    record.subjects().iter().all(|subject| {
        is_of_deal(subject)
            || crate::is_sink(subject)
            || (is_logistics && (subject.type_name() == "lot" || subject.owner().is_none()))
    })
}

/// The subjects whose newest records the [`Context`] of a copy must hold.
pub fn continued_subjects(record: &Record) -> impl Iterator<Item = &Subject> {
    let written = if is_brought(record) { record.subjects() } else { &[] };
    written.iter().filter(|subject| is_of_deal(subject))
}

fn is_moving(record: &Record, ctx: &Context<'_>) -> bool {
    matches!(ctx.state(&Subject::party(record.party())), Some(State::Party(party)) if party.moving)
}

/// Whether the deal of a copy has nothing but copies so far.
fn follows_only_copies(record: &Record, ctx: &Context<'_>) -> bool {
    continued_subjects(record).all(|subject| {
        let mut earlier = ctx
            .records
            .iter()
            .filter(|earlier| earlier.subjects().contains(subject));
        earlier.all(is_brought)
    })
}

/// A party dates its own records only before it has dealt with anybody here, or in a deal that nobody has continued.
pub(crate) fn check(record: &Record, author: &Subject, payload: &Payload, ctx: &Context<'_>) -> Result<()> {
    let is_moving = matches!(ctx.state(author), Some(State::Party(party)) if party.moving);
    if !applies(record, ctx.alliance.rules) {
        return require(!is_moving || record.subjects().contains(author), "shared.moving", "");
    }
    let is_own = |subject: &Subject| match subject.owner() {
        Some(owner) => owner == *record.party(),
        None => !subject.as_str().starts_with("alliance:"),
    };
    let is_open = is_moving
        || matches!(payload, Payload::Registered(_))
        || (may_follow_later(record) && follows_only_copies(record, ctx));
    let is_by_root = record.key() == record.party().root_key();
    let is_alone = record.subjects().iter().chain(record.reads()).all(is_own);
    require(is_open && is_by_root && is_alone, "shared.brought-alone", "")
}

/// The ledger on which a copy is judged: one without other firms, whom the stricter rules of an alliance protect. A
/// copy that writes a stock was made under those rules. A late copy is older than any partner's link to a member.
pub(crate) fn unshared_ledger(record: &Record, ctx: &Context<'_>) -> Option<(Alliance, BTreeMap<Subject, Entry>)> {
    applies(record, ctx.alliance.rules).then(|| {
        let mut alliance = ctx.alliance.clone();
        let mut entries = ctx.entries.clone();
        if !stock::is_written_by(record) {
            alliance.profile = Profile::Solo;
            entries.remove(&Subject::validators());
        }
        for entry in entries.values_mut() {
            if entry.state.linked_party().is_some()
                && !is_moving(record, ctx)
                && let State::Partner(partner) = Arc::make_mut(&mut entry.state)
            {
                partner.linked = None;
            }
        }
        (alliance, entries)
    })
}

/// A move lasts from a brought registration to the party's first ordinary record.
pub(crate) fn track_move(state: &mut State, subject: &Subject, record: &Record, rules: RuleSet) {
    if let State::Party(party) = state
        && subject.owner() == Some(*record.party())
    {
        party.moving = applies(record, rules);
    }
}
