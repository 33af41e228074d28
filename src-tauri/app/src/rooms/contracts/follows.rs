//! What a contract, and what is said under it, can cost and bring.

use super::weights;
use crate::call::Consequence;
use crate::compose::Private;
use crate::error::UserError;
use crate::firm::Firm;
use crate::names;
use crate::papers::values;
use crate::rooms::follows::{line, order, typed, worth};
use crate::rooms::paper::confided;
use ledger::{Party, Subject, Time};
use systems::contracts::reckon::outcome;
use systems::contracts::records::{Claimed, Clause, Condition, Owes, Side};
use systems::contracts::state::{ContractState, Term};
use systems::contracts::wording;
use systems::marketplace::records::{Change, ChangeAnswered, ChangeOffered};
use systems::shared::goods::{LocalText, Who};
use systems::shared::money::{Bps, Money};
use systems::{Payload, State};

/// Clauses that are told one by one; the others are in the sum.
const TOLD: usize = 3;
const DAY: i64 = 24 * 60 * 60 * 1000;

pub(crate) fn follows(
    firm: &Firm,
    us: &Party,
    payload: &Payload,
    private: Option<&Private>,
) -> Result<Vec<Consequence>, UserError> {
    let subject = match payload {
        Payload::ContractOffered(record) => {
            let deal = Deal::of(firm, us, &record.order, [&record.buyer, &record.seller])?;
            let mut lines = deal.promised(record.clauses.iter(), record.by);
            let (counts, priced) = (weights::of(&record.lines), weights::priced(firm, &record.order)?);
            lines.extend(weights::told(record.clauses.iter(), &counts, priced));
            return Ok(lines);
        }
        Payload::ContractAccepted(record) => record.contract.clone(),
        Payload::ContractClaimed(record) => record.contract.clone(),
        Payload::ObligationMet(record) => record.contract.clone(),
        Payload::SettlementOffered(record) => record.contract.clone(),
        Payload::SettlementAccepted(record) => record.contract.clone(),
        _ => {
            let of = changed(payload).map(|(subject, _)| order(firm, subject)).transpose()?;
            let contract = of.flatten().and_then(|order| order.contract?.parse().ok());
            let Some(contract) = contract else {
                return Ok(Vec::new());
            };
            contract
        }
    };
    let entry = firm.node.expected(&subject)?;
    let Some(State::Contract(contract)) = entry.as_ref().map(|entry| &*entry.state) else {
        return Ok(Vec::new());
    };
    let Some(order) = contract.order() else {
        return Ok(Vec::new());
    };
    let deal = Deal::of(firm, us, order, [&contract.buyer, &contract.seller])?;
    let clauses = || contract.terms.iter().map(|term| &term.clause);
    let said = match payload {
        Payload::ContractClaimed(record) => deal.claimed(contract, record, firm.clock.now()),
        Payload::ObligationMet(record) => deal.met(contract, record.clause, firm.clock.now()),
        Payload::SettlementOffered(record) => contract.terms.iter().find_map(|term| {
            let claim = term.claim.as_ref().filter(|claim| claim.record == record.claim);
            claim.map(|_| deal.offered(term, record.share))
        }),
        Payload::SettlementAccepted(record) => contract.terms.iter().find_map(|term| {
            let offer = term.claim.as_ref()?.offer.as_ref();
            let offer = offer.filter(|offer| offer.record == record.offer)?;
            Some(deal.settled(term, offer.share))
        }),
        Payload::ChangeAnswered(ChangeAnswered {
            offer,
            agreed: Some(Change::Lines(lines)),
            ..
        }) => weights::told(clauses(), &weights::of(lines), confided(firm, offer, "prices")?),
        Payload::ChangeOffered(ChangeOffered {
            change: Change::Lines(lines),
            ..
        }) => weights::told(clauses(), &weights::of(lines), typed(private)),
        Payload::ChangeOffered(_) | Payload::ChangeAnswered(_) => match changed(payload) {
            Some((_, Change::Delivery(next))) => deal.postponed(contract, next.by, firm.clock.now()),
            _ => None,
        },
        _ => {
            let (mut lines, priced) = (deal.promised(clauses(), contract.by), weights::priced(firm, order)?);
            lines.extend(weights::told(clauses(), &contract.goods.shares, priced));
            return Ok(lines);
        }
    };
    Ok(said.into_iter().collect())
}

/// The order that is to change, and how.
const fn changed(payload: &Payload) -> Option<(&Subject, &Change)> {
    match payload {
        Payload::ChangeOffered(ChangeOffered { order, change })
        | Payload::ChangeAnswered(ChangeAnswered {
            order,
            agreed: Some(change),
            ..
        }) => Some((order, change)),
        _ => None,
    }
}

/// The most that is owed by a clause.
const fn most(clause: &Clause) -> Bps {
    match clause.owes {
        Owes::Once { share } => share,
        Owes::PerDay { cap, .. } | Owes::InProportion { cap, .. } => cap,
    }
}

/// What a settlement leaves to pay.
const fn left(term: &Term, share: Bps) -> Bps {
    Bps(share.0.saturating_sub(term.met.0))
}

/// A contract as one of its sides sees it.
struct Deal {
    us: Side,
    /// The name of the other side.
    party: LocalText,
    /// What the contract is worth, where the prices are open to us.
    value: Option<Money>,
}

impl Deal {
    fn of(firm: &Firm, us: &Party, subject: &Subject, [buyer, seller]: [&Party; 2]) -> Result<Self, UserError> {
        let (us, other) = match us == buyer {
            true => (Side::Buyer, seller),
            false => (Side::Seller, buyer),
        };
        Ok(Self {
            us,
            party: names::who(firm, &Who::Party(*other))?,
            value: worth(firm, subject)?,
        })
    }

    fn part(&self, share: Bps) -> LocalText {
        values::part(share, self.value.as_ref())
    }

    /// All that both promise. `by` is the last moment at which the goods are there in time.
    fn promised<'a>(&self, clauses: impl Iterator<Item = &'a Clause>, by: Time) -> Vec<Consequence> {
        let (ours, theirs): (Vec<&Clause>, Vec<&Clause>) = clauses.partition(|clause| clause.debtor() == self.us);
        let sum = |clauses: &[&Clause]| self.part(Bps(clauses.iter().map(|clause| most(clause).0).sum()));
        let mut lines: Vec<Consequence> = ours.iter().take(TOLD).map(|clause| self.owes(clause, by)).collect();
        if ours.len() > 1 {
            lines.push(line("consequence.contract-costs", [("amount", sum(&ours))]));
        }
        if !theirs.is_empty() {
            let values = [("party", self.party.clone()), ("amount", sum(&theirs))];
            lines.push(line("consequence.contract-brings", values));
        }
        lines
    }

    /// What we owe by a clause, and when.
    fn owes(&self, clause: &Clause, by: Time) -> Consequence {
        let title = ("clause", wording::title(&clause.when));
        let whole = ("amount", self.part(most(clause)));
        match (&clause.when, &clause.owes) {
            (Condition::Due { by, .. }, _) => line("consequence.clause-due", [title, whole]).at("by", *by),
            (Condition::Uncertified { by, .. }, _) => line("consequence.clause-shown", [title, whole]).at("by", *by),
            (Condition::Late { grace, .. }, Owes::PerDay { share, cap }) => {
                let free = by.plus_millis(i64::from(*grace) * DAY);
                let each = ("amount", self.part(*share));
                line("consequence.clause-late", [title, each, ("most", self.part(*cap))]).at("by", free)
            }
            (_, Owes::PerDay { share, cap }) => {
                let values = [title, ("amount", self.part(*share)), ("most", self.part(*cap))];
                line("consequence.clause-day", values)
            }
            (_, Owes::InProportion { .. }) => line("consequence.clause-part", [title, whole]),
            (_, Owes::Once { .. }) => line("consequence.clause-once", [title, whole]),
        }
    }

    fn claimed(&self, contract: &ContractState, record: &Claimed, now: Time) -> Option<Consequence> {
        let term = contract.terms.get(usize::from(record.clause))?;
        let (party, amount) = (("party", self.party.clone()), ("amount", self.part(record.share)));
        // What only the debtor says disputes a claim that goes beyond it.
        if outcome(term, contract, record.as_of).share < record.share {
            return Some(line("consequence.claim-disputed", [party, amount]));
        }
        let until = now.plus_millis(i64::from(contract.dispute_days) * DAY);
        Some(line("consequence.claim-open", [party, amount]).at("until", until))
    }

    /// What we say that we have, or let go.
    fn met(&self, contract: &ContractState, clause: u8, now: Time) -> Option<Consequence> {
        let term = contract.terms.get(usize::from(clause))?;
        let amount = self.part(left(term, contract.to_meet(clause, now)?));
        let values = [
            ("clause", wording::title(&term.clause.when)),
            ("party", self.party.clone()),
            ("amount", amount),
        ];
        Some(line("consequence.clause-met", values))
    }

    /// A later day takes the place of the old one for what has run up by then too; only what both have settled on stays.
    fn postponed(&self, contract: &ContractState, by: Time, now: Time) -> Option<Consequence> {
        let open = |term: &&Term| {
            let settled = term.claim.as_ref().is_some_and(|claim| claim.settled.is_some());
            matches!(term.clause.when, Condition::Late { .. }) && !settled
        };
        let late = contract.terms.iter().filter(open);
        let run_up = Bps(late.map(|term| left(term, outcome(term, contract, now).share).0).sum());
        let gone = by > contract.by && run_up > Bps(0);
        gone.then(|| line("consequence.delay-forgiven", [("amount", self.part(run_up))]))
    }

    fn offered(&self, term: &Term, share: Bps) -> Consequence {
        let party = ("party", self.party.clone());
        match left(term, share) {
            Bps(0) => line("consequence.settlement-nothing", [party]),
            left => line("consequence.settlement-offered", [party, ("amount", self.part(left))]),
        }
    }

    fn settled(&self, term: &Term, share: Bps) -> Consequence {
        let left = left(term, share);
        let values = [("party", self.party.clone()), ("amount", self.part(left))];
        match term.clause.debtor() == self.us {
            _ if left == Bps(0) => line("consequence.settlement-ends", []),
            true => line("consequence.settlement-costs", values),
            false => line("consequence.settlement-brings", values),
        }
    }
}
