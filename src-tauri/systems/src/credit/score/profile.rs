//! The credit file of a party, folded record by record. It can be kept and gone on with; nothing that was said is reckoned twice.

use super::deal::{Deal, Found, Mark, Says};
use super::{FORGIVEN, Side};
use crate::Payload;
use crate::shared::context::{Told, type_of};
use crate::shared::money::Bps;
use ledger::{Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use ts_rs::TS;

/// What a party promised and what became of it, as of the last record that was added.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Profile {
    party: Party,
    deals: BTreeMap<Subject, Deal>,
}

/// A record that another one answers is not at hand: without it the file would say something else here than elsewhere.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("record {0} is needed and not at hand")]
pub struct Missing(pub Hash);

/// What a firm has done as a seller or as a buyer, in numbers. What speaks against it is counted for five years.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(rename = "CreditFacts")]
pub struct Facts {
    /// Orders that both sides signed and did not cancel.
    pub orders: u32,
    /// Of these still open: not delivered by a seller, not paid by a buyer. What the firm is exposed with.
    pub open: u32,
    /// Orders delivered, or invoices paid, as both sides say.
    pub settled: u32,
    /// The part in time of all that is known to have been in time or late.
    pub in_time: Option<Bps>,
    /// Late deliveries, or late and missing payments.
    pub late: u32,
    /// Returns refunded and penalties paid.
    pub made_good: u32,
    /// Goods that an authority held because of the firm.
    pub held: u32,
    /// Orders over which both sides disagree.
    pub disputed: u32,
    /// Different partners.
    pub partners: u32,
}

/// The code that folds a [`Profile`]: with what another code has folded nobody goes on.
#[must_use]
pub fn code() -> String {
    let code = concat!(
        env!("CARGO_PKG_VERSION"),
        include_str!("profile.rs"),
        include_str!("deal.rs"),
        include_str!("deal/bill.rs"),
        include_str!("deal/border.rs"),
        include_str!("deal/goods.rs"),
        include_str!("deal/quarrel.rs"),
        include_str!("deal/verdict.rs"),
    );
    Hash::of(code.as_bytes()).to_string()
}

impl Profile {
    /// An empty file.
    #[must_use]
    pub const fn new(party: Party) -> Self {
        Self {
            party,
            deals: BTreeMap::new(),
        }
    }

    /// Whose file it is.
    #[must_use]
    pub const fn party(&self) -> &Party {
        &self.party
    }

    /// Adds the next record of the subject `credit:PARTY:self`. `record` looks up what another one says: an acceptance does not repeat what it
    /// accepts, and that need not stand in the file itself.
    ///
    /// # Errors
    /// If a record that this one answers is not at hand; then nothing has changed.
    pub fn add(&mut self, told: &Told<'_>, record: impl Fn(&Hash) -> Option<Payload>) -> Result<(), Missing> {
        let answers = match told.payload {
            Payload::OrderAccepted(accepted) => Some(accepted.offer),
            Payload::OrderConfirmed(confirmed) => Some(confirmed.record),
            Payload::SettlementAccepted(accepted) => Some(accepted.offer),
            _ => None,
        };
        let answered = answers.map(|id| record(&id).ok_or(Missing(id))).transpose()?;
        let orders = told
            .record
            .subjects()
            .iter()
            .filter(|subject| type_of(subject) == "order");
        for order in orders {
            if let Some(deal) = self.deals.get_mut(order) {
                deal.hear(told, answered.as_ref());
            } else if let Some(deal) = answered.as_ref().and_then(|agreed| Deal::begin(order, told, agreed)) {
                let ours = deal.side(&self.party).map(|_| (order.clone(), deal));
                self.deals.extend(ours);
            }
        }
        Ok(())
    }

    /// With whom the party has settled trade: who took its goods, and with whom it speaks of the same money.
    #[must_use]
    pub fn partners(&self) -> Vec<Party> {
        let settled = self.deals.values().flat_map(|deal| deal.settled_with(&self.party));
        settled.collect::<BTreeSet<Party>>().into_iter().collect()
    }

    /// What is known of its promises on one side. What would speak against it for longer than five years is not.
    pub(super) fn found(&self, side: Side, now: Time) -> Vec<Found> {
        let deals = self.deals.values().filter(|deal| deal.side(&self.party) == Some(side));
        let mut found: Vec<Found> = deals.flat_map(|deal| deal.found(side, now)).collect();
        found.retain(|found| found.mark.says() == Says::Kept || now.millis() - found.time.millis() < FORGIVEN);
        found
    }

    /// The file in numbers.
    #[must_use]
    pub fn facts(&self, side: Side, now: Time) -> Facts {
        let found = self.found(side, now);
        let count = |marks: &[Mark]| {
            let found = found.iter().filter(|found| marks.contains(&found.mark));
            u32::try_from(found.count()).unwrap_or(u32::MAX)
        };
        let deals = || {
            let deals = self.deals.values().filter(|deal| deal.side(&self.party) == Some(side));
            deals.filter(|deal| !deal.is_cancelled())
        };
        let many = |count: usize| u32::try_from(count).unwrap_or(u32::MAX);
        let (in_time, late) = (
            count(&[Mark::InTime, Mark::PaidInTime]),
            count(&[Mark::Late, Mark::PaidLate, Mark::Overdue]),
        );
        let share = (u64::from(in_time) * 10_000).checked_div(u64::from(in_time) + u64::from(late));
        Facts {
            orders: many(deals().count()),
            open: many(deals().filter(|deal| deal.is_open(side)).count()),
            settled: count(&[Mark::Delivered, Mark::Paid]),
            in_time: share.and_then(|share| u32::try_from(share).ok()).map(Bps),
            late,
            made_good: count(&[Mark::MadeGood]),
            held: count(&[Mark::Held]),
            disputed: count(&[Mark::AtOdds]),
            partners: many(deals().map(|deal| deal.other(side)).collect::<BTreeSet<_>>().len()),
        }
    }
}
