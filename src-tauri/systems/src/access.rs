//! Who may read what, from rule set 2 on (protocol section 23).
//!
//! Records give parties a [`Stake`] in subjects and link subjects to each other ([`facts`]). A stake passes along a
//! link, usually weakened ([`Role::passed_on`]): the carrier of a shipment gets the ids of its order and no more.
//! [`reading`] decides from a reader's stakes in one subject. Storing the stakes is left to the caller.

pub use crate::stake_facts::{Fact, Stakeholder, facts, facts_of, named_subjects};
pub use crate::stakes::{Basis, Role, Stake};

use crate::State;
use crate::credit::state::FinanceStage;
use crate::grants::{grant_reader, is_granted};
use crate::shared::context::{Lookup, type_of};
use crate::shared::disclosure::resolve_party;
use crate::shared::goods::PartyRef;
use ledger::{Party, Subject, Time};
use std::collections::BTreeSet;

/// Identifies the rules of this module. Stakes that were stored under another version must be derived again.
pub const VERSION: u32 = 1;

/// How much of a subject a reader gets.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reading {
    /// Nothing, not even whether it exists.
    None,
    /// The ids of its subscribers, which the reader's records must notify.
    Routing,
    /// Another firm's goods: what their disclosure shows (protocol section 25).
    Disclosure,
    /// Its state and all its records.
    Whole,
}

/// A party that asks to read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reader {
    /// The party.
    pub party: Party,
    /// Whether it may submit records. One that may not reads only what is public and what it is a party to.
    pub is_member: bool,
}

/// Whether anybody may read all subjects of this type: profiles, governance, listings, their reviews, and tenders.
#[must_use]
pub fn is_public(subject: &Subject) -> bool {
    matches!(type_of(subject), "party" | "alliance" | "listing" | "review" | "tender")
}

/// Whether a subject describes goods or a partner. It has no subscribers that a stranger must notify, and a record may
/// name it without its author reading it.
#[must_use]
pub fn is_reference(subject: &Subject) -> bool {
    matches!(type_of(subject), "product" | "lot" | "item" | "certificate" | "partner")
}

/// The parties that read a subject in their own right, and so may grant it.
#[must_use]
pub fn parties(subject: &Subject, state: &State, lookup: &Lookup<'_>) -> BTreeSet<Party> {
    let resolved = |named: &[&PartyRef]| named.iter().filter_map(|who| resolve_party(who, lookup)).collect();
    let others: Vec<Party> = match state {
        State::Order(order) => resolved(&[&order.buyer, &order.seller]),
        State::Invoice(invoice) => resolved(&[&invoice.payer]),
        State::Shipment(shipment) => resolved(&[&shipment.consignor, &shipment.consignee, &shipment.holder]),
        State::Contract(contract) => vec![contract.buyer, contract.seller],
        State::Consent(consent) => vec![consent.party],
        State::Dispute(dispute) => vec![dispute.against],
        State::Filing(filing) => filing.authority.into_iter().collect(),
        State::Guarantee(guarantee) => vec![guarantee.creditor, guarantee.debtor],
        State::Loan(loan) => resolved(&[&loan.lender, &loan.borrower]),
        _ => Vec::new(),
    };
    subject.owner().into_iter().chain(others).collect()
}

/// What `reader` may read of a subject. `stakes` returns the stakes in it of the reader and of anybody; it is not
/// called if the id decides.
///
/// # Errors
/// That of `stakes`.
pub fn reading<E>(
    reader: Option<&Reader>,
    subject: &Subject,
    stakes: impl FnOnce() -> Result<Vec<Stake>, E>,
    now: Time,
    lookup: &Lookup<'_>,
) -> Result<Reading, E> {
    let party = reader.map(|reader| reader.party);
    if is_public(subject) || (party.is_some() && (subject.owner() == party || grant_reader(subject) == party)) {
        return Ok(Reading::Whole);
    }
    // A credit file names all of its firm's customers. Consent to read it yields an attested report instead.
    if crate::is_sink(subject) {
        return Ok(Reading::None);
    }
    let mut best = Reading::None;
    for stake in stakes()? {
        if stake.role.reading() > best && counts(&stake, reader, now, lookup) {
            best = stake.role.reading();
        }
    }
    let is_named = |reader: &Reader| lookup(subject).is_some_and(|state| is_named_in(reader, subject, &state, lookup));
    Ok(if best < Reading::Whole && reader.is_some_and(is_named) {
        Reading::Whole
    } else {
        best
    })
}

/// Whether the state makes the reader a party, or asks it to confirm a statement, which it must see to do so.
fn is_named_in(reader: &Reader, subject: &Subject, state: &State, lookup: &Lookup<'_>) -> bool {
    let mut asked = state.awaiting().iter().map(|open| resolve_party(&open.who, lookup));
    let is_asked = reader.is_member && asked.any(|party| party == Some(reader.party));
    is_asked || parties(subject, state, lookup).contains(&reader.party)
}

/// Whether a stake holds now.
fn counts(stake: &Stake, reader: Option<&Reader>, now: Time, lookup: &Lookup<'_>) -> bool {
    let member = reader.filter(|reader| reader.is_member).map(|reader| reader.party);
    match (&stake.basis, member) {
        (Basis::Published, _) | (Basis::Trade, Some(_)) => true,
        (Basis::Trade, None) => stake.role == Role::Party,
        (Basis::Lending { .. } | Basis::Grant { .. }, None) => false,
        (Basis::Lending { finance }, Some(lender)) => match lookup(finance).as_deref() {
            Some(State::Finance(finance)) => {
                let is_chosen = finance.offers.iter().any(|offer| offer.lender == lender);
                let is_asked = finance.stage == FinanceStage::Asked && finance.may_offer(&lender);
                is_asked || (is_chosen && finance.stage != FinanceStage::Ended)
            }
            _ => false,
        },
        (Basis::Referral { dispute }, member) => {
            let state = member.and_then(|_| lookup(dispute));
            matches!(state.as_deref(), Some(State::Dispute(dispute)) if dispute.is_referred(now))
        }
        (Basis::Grant { owner, subject }, Some(grantee)) => {
            is_granted(owner, &grantee, subject, now, lookup)
                && lookup(subject).is_some_and(|state| parties(subject, &state, lookup).contains(owner))
        }
    }
}
