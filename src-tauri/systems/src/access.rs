//! Who may read what, from rule set 2 on (protocol section 23).
//!
//! Records give parties a [`Stake`] in subjects and link subjects to each other ([`facts`]). A stake passes along a
//! link, usually weakened ([`Role::passed_on`]): the carrier of a shipment gets the ids of its order and no more.
//! [`reading`] decides from a reader's stakes in one subject. Storing the stakes is left to the caller.

pub use crate::stake_facts::{Fact, Stakeholder, facts, facts_of, handover_of, named_subjects};
pub use crate::stakes::{Basis, Role, Stake};

use crate::State;
use crate::credit::state::FinanceStage;
use crate::grants::{grant_reader, is_granted};
use crate::shared::context::{Lookup, type_of};
use crate::shared::disclosure::resolve_party;
use crate::shared::goods::PartyRef;
use ledger::{Party, Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use ts_rs::TS;

/// Identifies the rules of this module. Stakes that were stored under another version must be derived again.
pub const VERSION: u32 = 2;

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

/// Why a firm reads a subject. Of several reasons the first counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ReadingReason {
    /// It is a party to it, or has held the goods.
    Party,
    /// It is the authority of a filing.
    Authority,
    /// It reads something that rests on this subject.
    Related,
    /// It is asked or chosen to finance an invoice.
    Lender,
    /// A dispute is before it.
    Arbiter,
    /// It is offered custody of a shipment.
    Offered,
    /// It is asked to confirm a statement.
    Asked,
    /// A party has granted it this subject, or one that rests on it.
    Granted,
    /// It receives, carries or vouches for the goods, and gets their disclosure only.
    Goods,
}

impl ReadingReason {
    fn of(stake: &Stake) -> Option<Self> {
        Some(match (stake.role, &stake.basis) {
            (Role::Router, _) => return None,
            (Role::Recipient, _) => Self::Goods,
            (_, Basis::Handover { .. }) => Self::Offered,
            (_, Basis::Lending { .. }) => Self::Lender,
            (_, Basis::Referral { .. }) => Self::Arbiter,
            (_, Basis::Grant { .. }) => Self::Granted,
            (Role::Party | Role::Forwarder, _) => Self::Party,
            (Role::Authority, _) => Self::Authority,
            _ => Self::Related,
        })
    }
}

/// A party that asks to read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reader {
    pub party: Party,
    /// Whether it may submit records. One that may not reads only what is public and what it is a party to.
    pub is_member: bool,
}

/// Whether anybody may read all subjects of this type: profiles, governance, listings, their reviews, and tenders.
#[must_use]
pub fn is_public(subject: &Subject) -> bool {
    is_public_type(type_of(subject))
}

/// [`is_public`] by the name of a type.
#[must_use]
pub fn is_public_type(name: &str) -> bool {
    matches!(name, "party" | "alliance" | "listing" | "review" | "tender")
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

/// The [`parties`] and a shipment's forwarder, which reads it but cannot grant it: a grant would disclose the lots.
#[must_use]
pub fn participants(subject: &Subject, state: &State, lookup: &Lookup<'_>) -> BTreeSet<Party> {
    let forwarder = state.shipment().and_then(|shipment| shipment.forwarder);
    let mut firms = parties(subject, state, lookup);
    firms.extend(forwarder.and_then(|firm| resolve_party(firm, lookup)));
    firms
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

/// Whether a firm reads a shipment only as its forwarder. It then gets no statement about the shipment, since that
/// discloses the lots. `stakes` are those of the reader and of anybody.
#[must_use]
pub fn only_forwards(reader: &Reader, subject: &Subject, stakes: &[Stake], now: Time, lookup: &Lookup<'_>) -> bool {
    let Some(state) = lookup(subject) else { return false };
    let is_forwarder = participants(subject, &state, lookup).contains(&reader.party)
        && !parties(subject, &state, lookup).contains(&reader.party);
    let is_other_ground = |stake: &Stake| {
        stake.role != Role::Forwarder
            && stake.role.reading() == Reading::Whole
            && counts(stake, Some(reader), now, lookup)
    };
    is_forwarder && !stakes.iter().any(is_other_ground)
}

/// The firms that a state may let read its subject without a stake.
#[must_use]
pub fn named_in(subject: &Subject, state: &State, lookup: &Lookup<'_>) -> BTreeSet<Party> {
    let mut named = participants(subject, state, lookup);
    let asked = state.awaiting().iter();
    named.extend(asked.filter_map(|open| resolve_party(&open.who, lookup)));
    named.extend(grant_reader(subject));
    named
}

/// Why a reader with these stakes gets at least a disclosure of a subject, if [`reading`] says that it does.
#[must_use]
pub fn reason(reader: &Reader, subject: &Subject, stakes: &[Stake], now: Time, lookup: &Lookup<'_>) -> ReadingReason {
    let state = lookup(subject);
    let is_party = |state: &State| participants(subject, state, lookup).contains(&reader.party);
    if grant_reader(subject) == Some(reader.party) || state.as_deref().is_some_and(is_party) {
        return ReadingReason::Party;
    }
    let is_asked = state.is_some_and(|state| is_named_in(reader, subject, &state, lookup));
    let holding = stakes.iter().filter(|stake| counts(stake, Some(reader), now, lookup));
    let reasons = holding.filter_map(ReadingReason::of);
    let first = reasons.chain(is_asked.then_some(ReadingReason::Asked)).min();
    first.unwrap_or(ReadingReason::Related)
}

/// Whether the state makes the reader a party, or asks it to confirm a statement, which it must see to do so.
fn is_named_in(reader: &Reader, subject: &Subject, state: &State, lookup: &Lookup<'_>) -> bool {
    let mut asked = state.awaiting().iter().map(|open| resolve_party(&open.who, lookup));
    let is_asked = reader.is_member && asked.any(|party| party == Some(reader.party));
    is_asked || participants(subject, state, lookup).contains(&reader.party)
}

/// Whether a stake holds now.
fn counts(stake: &Stake, reader: Option<&Reader>, now: Time, lookup: &Lookup<'_>) -> bool {
    let member = reader.filter(|reader| reader.is_member).map(|reader| reader.party);
    match (&stake.basis, member) {
        (Basis::Published | Basis::Plan, _) | (Basis::Trade, Some(_)) => true,
        (Basis::Trade, None) => stake.role == Role::Party,
        (Basis::EarlierPlan, _) | (Basis::Lending { .. } | Basis::Grant { .. }, None) => false,
        (Basis::Handover { shipment, offer }, member) => {
            let is_open = |state: &State| matches!(state, State::Shipment(state) if state.offer.as_ref().is_some_and(|open| open.record == *offer));
            (member.is_some() || stake.role == Role::Party) && lookup(shipment).as_deref().is_some_and(is_open)
        }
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
