//! Builds the UI view and the table row of a dispute.

use crate::contracts::records::{DisputeAnswer, Fault};
use crate::contracts::state::{ContractState, DisputeState, Referral, Term};
use crate::shared::context::{CommittedRecord, Lookup};
use crate::shared::money::{Bps, Money};
use crate::shared::row::Row;
use crate::shared::state_parts::subject_number;
use crate::{Payload, State};
use ledger::{Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// The displayed stage of a dispute.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum DisputeStage {
    /// A claim is before the third party.
    Referred,
    /// An entry is contested.
    Contested,
    /// The sides have settled the claim, or nothing is left of it.
    Settled,
    /// The arbitrator has ruled on the claim.
    Awarded,
    /// The entry no longer counts.
    Struck,
    /// The arbitrator lets the entry stand.
    Dismissed,
    /// The third party would not decide on the claim.
    Declined,
    /// It was withdrawn.
    Withdrawn,
    /// The third party's deadline for the claim has passed.
    Expired,
}

/// A dispute.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct DisputeView {
    pub subject: Subject,
    /// Own number.
    pub number: String,
    /// The side that opened it.
    pub by: String,
    /// The other side.
    pub against: String,
    /// Its stage.
    pub stage: DisputeStage,
    /// The contract of the claim, or the order of the entry.
    pub about: Subject,
    /// The contract that names the third party.
    pub contract: Option<Subject>,
    /// The order, if it is about one that we may read.
    pub order: Option<Subject>,
    /// The order's value, if its prices are disclosed or forwarded to us. The application fills it in.
    pub value: Option<Money>,
    /// The claim.
    pub claim: Option<String>,
    /// Index of the claim's clause, from 0.
    pub clause: Option<u8>,
    /// What the contested entry says.
    pub fault: Option<Fault>,
    /// The records behind that entry.
    pub records: Vec<String>,
    /// The third party, unless it has declined.
    pub referral: Option<Referral>,
    /// Whether the third party may decide now.
    pub is_referred: bool,
    /// The newest proposal, or the award.
    pub share: Option<Bps>,
    /// The side that has accepted the proposal, by offering it as a settlement.
    pub accepted_by: Option<String>,
    /// The record of that offer.
    pub offer: Option<String>,
    /// Whether the other side has made a statement.
    pub replied: bool,
    /// The answers that we may give now. The application fills them in.
    pub answers: Vec<DisputeAnswer>,
}

impl DisputeView {
    /// Whether it takes statements and answers.
    #[must_use]
    pub const fn is_open(&self) -> bool {
        matches!(self.stage, DisputeStage::Referred | DisputeStage::Contested)
    }
}

/// The clause of the referred claim, with its index.
fn referred_term<'a>(dispute: &DisputeState, contract: &'a ContractState) -> Option<(u8, &'a Term)> {
    let is_referred = |term: &Term| (term.claim.as_ref()).is_some_and(|claim| Some(claim.record) == dispute.claim);
    (0..).zip(&contract.terms).find(|(_, term)| is_referred(term))
}

fn contract_of(state: Option<&State>) -> Option<&ContractState> {
    match state? {
        State::Contract(contract) => Some(contract),
        _ => None,
    }
}

/// The stage, apart from the deadline. A settlement is a record of the contract only.
fn stage(dispute: &DisputeState, contract: Option<&ContractState>) -> DisputeStage {
    let is_settled = contract.is_some_and(|contract| {
        referred_term(dispute, contract).is_some_and(|(_, term)| {
            let has_settlement = term.claim.as_ref().is_some_and(|claim| claim.settled.is_some());
            has_settlement || contract.outstanding_share(term) == Bps(0)
        })
    });
    let is_replaced = contract.is_some_and(|contract| referred_term(dispute, contract).is_none());
    match dispute.ended {
        Some(DisputeAnswer::Award) => DisputeStage::Awarded,
        Some(DisputeAnswer::Uphold | DisputeAnswer::Concede) => DisputeStage::Struck,
        Some(DisputeAnswer::Dismiss) => DisputeStage::Dismissed,
        Some(DisputeAnswer::Decline) => DisputeStage::Declined,
        Some(DisputeAnswer::Withdraw) => DisputeStage::Withdrawn,
        _ if dispute.claim.is_none() => DisputeStage::Contested,
        _ if is_settled => DisputeStage::Settled,
        _ if is_replaced => DisputeStage::Expired,
        _ => DisputeStage::Referred,
    }
}

/// The view of a dispute at a time, from its state and its records, oldest first.
#[must_use]
pub fn dispute_view(
    subject: &Subject,
    dispute: &DisputeState,
    history: &[CommittedRecord<'_>],
    now: Time,
    lookup: &Lookup<'_>,
) -> Option<DisputeView> {
    let (contract, entry) = match history.first()?.payload {
        Payload::ClaimReferred(record) => (Some(&record.contract), None),
        Payload::EntryContested(record) => (record.contract.as_ref(), Some(record)),
        _ => return None,
    };
    let about = lookup(&dispute.about);
    let terms = contract_of(about.as_deref());
    let term = terms.and_then(|contract| referred_term(dispute, contract));
    let offer = term.and_then(|(_, term)| term.claim.as_ref()?.offer.as_ref());
    let offer = offer.filter(|offer| Some(offer.share) == dispute.share);
    let is_order = about.as_deref().and_then(State::order).is_some();
    let order = terms.and_then(ContractState::order);
    let stage = match stage(dispute, terms) {
        DisputeStage::Referred if !dispute.is_referred(now) => DisputeStage::Expired,
        stage => stage,
    };
    let records = entry.iter().flat_map(|entry| &entry.records);
    Some(DisputeView {
        subject: subject.clone(),
        number: subject_number(subject),
        by: dispute.by.to_string(),
        against: dispute.against.to_string(),
        stage,
        about: dispute.about.clone(),
        contract: contract.cloned(),
        order: order.or(is_order.then_some(&dispute.about)).cloned(),
        value: None,
        claim: dispute.claim.map(|claim| claim.to_string()),
        clause: term.map(|(index, _)| index),
        fault: entry.map(|entry| entry.fault),
        records: records.map(ToString::to_string).collect(),
        referral: dispute.referral,
        is_referred: matches!(stage, DisputeStage::Referred | DisputeStage::Contested) && dispute.is_referred(now),
        share: dispute.share,
        accepted_by: (terms.zip(offer)).map(|(contract, offer)| contract.party(offer.by).to_string()),
        offer: offer.map(|offer| offer.record.to_string()),
        replied: history.iter().any(|one| *one.record.party() == dispute.against),
        answers: Vec::new(),
    })
}

/// Fills in a dispute's table row: the other side, the third party's deadline and the stage.
pub(crate) fn fill_dispute_row(row: &mut Row, dispute: &DisputeState, lookup: &Lookup<'_>) {
    row.set_counterparty([Subject::party(&dispute.against)], lookup);
    let about = dispute.claim.and_then(|_| lookup(&dispute.about));
    row.set_status(stage(dispute, contract_of(about.as_deref())));
    row.due = dispute.referral.map(|referral| referral.until.to_string());
}
