//! Tells a contract that is concluded after shipping has begun what has happened so far.
//!
//! A state cannot read another subject's history. So the offering side replays the order's records through the code
//! that follows later ones, and states the result; the other side replays them too before it accepts.

use super::holds::hold_limit;
use super::invoices::invoice_limit;
use super::observations::Goods;
use super::records::{ContractOffered, EarlierFacts};
use super::state::{ContractState, Stage};
use crate::shared::check::MAX_MILLIONTHS;
use crate::shared::context::{CommittedRecord, RecordMeta};
use crate::shared::corrections::void_pairs;
use crate::shared::order_parts::Defects;
use crate::shared::order_terms::MAX_BUYER_SHIPMENTS;
use crate::shared::state_parts::StoredPlace;
use crate::{Payload, RuleSet};
use ledger::bytes::{from_base64, to_base64};

/// Replays the records of an offer's order, oldest first. `offer` has all its lines, and `counted` are the received and
/// the rejected quantities of each. `in_parts` says whether the ledger holds the lines in parts.
#[must_use]
pub fn replay(
    offer: &ContractOffered,
    counted: [&[i64]; 2],
    in_parts: bool,
    history: &[CommittedRecord<'_>],
) -> (ContractState, EarlierFacts) {
    let offered = ContractState::from_offer(offer);
    let mut contract = ContractState {
        stage: Stage::Binding,
        ..offered.clone()
    };
    let void = void_pairs(&offer.order, history.iter().map(|committed| committed.record));
    for one in history
        .iter()
        .filter(|committed| !void.contains(&committed.record.id()))
    {
        match one.payload {
            Payload::Ordered(record) => contract.place = StoredPlace::from_place(&record.delivery.place),
            Payload::OrderEntered(record) => contract.place = StoredPlace::from_place(&record.delivery.place),
            Payload::ShipmentCorrected(corrected) => {
                let mut corrected = corrected.clone();
                if let Some(cites) = &mut corrected.cites {
                    cites.retain(|cited| !void.contains(&cited.record));
                }
                let payload = Payload::ShipmentCorrected(corrected);
                contract.observe(&RecordMeta::from_record(one.record), &payload, one.time, RuleSet::Two);
            }
            payload => contract.observe(&RecordMeta::from_record(one.record), payload, one.time, RuleSet::Two),
        }
    }
    let [received, rejected] = counted.map(<[i64]>::to_vec);
    contract.goods = Goods {
        received,
        rejected,
        ..Goods::from_lines(&offer.lines)
    };
    (contract.by, contract.incoterm, contract.place) = (offered.by, offered.incoterm, offered.place);
    contract.drop_details();
    let mut facts = EarlierFacts {
        records: u32::try_from(history.len()).unwrap_or(u32::MAX),
        packed: to_base64(&contract.pack()),
        ..EarlierFacts::default()
    };
    if in_parts {
        let defects = contract.goods.defects();
        (facts.defects, facts.complete) = ([defects.missing, defects.rejected], contract.goods.is_complete());
    } else {
        facts.received.clone_from(&contract.goods.received);
        facts.rejected.clone_from(&contract.goods.rejected);
    }
    (contract, facts)
}

impl ContractState {
    /// The contract with these facts; `None` if they are malformed or more than it can hold.
    pub(super) fn with_facts(&self, facts: &EarlierFacts) -> Option<Self> {
        let mut next = self.clone().read_lists(&from_base64(&facts.packed)?)?;
        next.goods.received.clone_from(&facts.received);
        next.goods.rejected.clone_from(&facts.rejected);
        if let Some(parts) = &mut next.goods.parts {
            let [missing, rejected] = facts.defects;
            (parts.complete, parts.defects) = (facts.complete, Defects { missing, rejected });
        }
        let lines = next.goods.ordered.len();
        let shipments = &next.shipments;
        let fits = facts.received.len() == lines
            && facts.rejected.len() == lines
            && next.failed.is_empty()
            && next.holds.len() <= hold_limit(RuleSet::Two)
            && next.invoices.len() <= invoice_limit(RuleSet::Two)
            && shipments.iter().filter(|one| !one.planned).count() <= MAX_BUYER_SHIPMENTS
            && shipments.iter().all(|one| one.found <= MAX_MILLIONTHS);
        next.compact();
        fits.then_some(next)
    }
}
