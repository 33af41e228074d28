//! Previews what signing a contract, or a record under it, can cost or earn. A clause states a share of the contract's
//! value, which is shown as money if we can read the order's prices. Line weights are explained in `weights`.

use super::weights;
use crate::marketplace::unread_amount::prices_record;
use base::error::Result;
use ledger::{DAY_MILLIS, Party, Record, Subject, Time};
use print::values;
use systems::contracts::evaluate::{TrustLevel, clause_outcome, evaluate_clause};
use systems::contracts::records::{Clause, ClauseAmount, Condition, ContractClaimed, Side};
use systems::contracts::state::{ContractState, Term};
use systems::contracts::wording;
use systems::marketplace::records::{Change, ChangeAnswered, ChangeOffered};
use systems::shared::goods::{LocalText, PartyRef};
use systems::shared::money::{Bps, Money};
use systems::{Payload, State};
use workspace::hooks::effects::{
    contract_order, effect_message, entered_prices, load_order, order_total_by_subject, past_delivery_warning,
};
use workspace::hooks::system::SigningContext;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::records::private::read_private_field;
use workspace::signing::types::SigningEffect;

/// Maximum clauses listed individually; the others appear only in the total.
const MAX_LISTED_CLAUSES: usize = 3;

/// The record with the order's prices, to which offering or accepting a contract binds the signer.
pub(super) fn agreed_amount(workspace: &Workspace, payload: &Payload) -> Result<Option<Record>> {
    let order = match payload {
        Payload::ContractOffered(record) => Some(record.order.clone()),
        Payload::ContractAccepted(record) => contract_order(workspace, &record.contract)?,
        _ => None,
    };
    order.map_or(Ok(None), |order| prices_record(workspace, &order))
}

/// What the review says about a record that concludes a contract or bears on its clauses.
pub(super) fn signing_effects(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    let SigningContext {
        workspace, us, payload, ..
    } = *signing;
    let mut effects = match payload {
        Payload::ClaimDisputed(_) => vec![effect_message("consequence.claim-halted", [])],
        Payload::ContractOffered(record) => {
            let perspective = ContractPerspective::new(workspace, us, &record.order, [&record.buyer, &record.seller])?;
            let mut lines = perspective.obligations(record.clauses.iter(), record.by);
            let counts = weights::line_weights(&record.lines);
            let priced = weights::order_prices(workspace, &record.order)?;
            lines.extend(weights::weight_effect(record.clauses.iter(), &counts, priced));
            lines
        }
        _ => match affected_contract(workspace, payload)? {
            Some(contract) => clause_effects(signing, &contract)?,
            None => Vec::new(),
        },
    };
    let by = match payload {
        Payload::ContractOffered(record) => Some(record.by),
        Payload::ContractAccepted(record) => match workspace.pending().state(&record.contract)?.as_deref() {
            Some(State::Contract(contract)) => Some(contract.by),
            _ => None,
        },
        _ => None,
    };
    effects.extend(by.and_then(|by| past_delivery_warning(workspace, by)));
    Ok(effects)
}

/// The existing contract whose clauses a payload bears on.
fn affected_contract(workspace: &Workspace, payload: &Payload) -> Result<Option<Subject>> {
    Ok(match payload {
        Payload::ContractAccepted(record) => Some(record.contract.clone()),
        Payload::ContractClaimed(record) => Some(record.contract.clone()),
        Payload::ObligationMet(record) => Some(record.contract.clone()),
        Payload::SettlementOffered(record) => Some(record.contract.clone()),
        Payload::SettlementAccepted(record) => Some(record.contract.clone()),
        _ => match order_change(payload) {
            Some((order, _)) => load_order(workspace, order)?.and_then(|order| order.contract),
            None => None,
        },
    })
}

/// The effects of a payload on the clauses of its contract.
fn clause_effects(signing: &SigningContext<'_>, subject: &Subject) -> Result<Vec<SigningEffect>> {
    let SigningContext {
        workspace,
        us,
        payload,
        private,
    } = *signing;
    let state = workspace.pending().state(subject)?;
    let Some(State::Contract(contract)) = state.as_deref() else {
        return Ok(Vec::new());
    };
    let Some(order) = contract.order() else {
        return Ok(Vec::new());
    };
    let perspective = ContractPerspective::new(workspace, us, order, [&contract.buyer, &contract.seller])?;
    let clauses = || contract.terms.iter().map(|term| &term.clause);
    let effect = match payload {
        Payload::ContractClaimed(record) => perspective.claim_effect(contract, record, workspace.clock.now()),
        Payload::ObligationMet(record) => perspective.payment_effect(contract, record.clause, workspace.clock.now()),
        Payload::SettlementOffered(record) => contract.terms.iter().find_map(|term| {
            let claim = term.claim.as_ref().filter(|claim| claim.record == record.claim);
            claim.map(|_| perspective.settlement_offer_effect(term, record.share))
        }),
        Payload::SettlementAccepted(record) => contract.terms.iter().find_map(|term| {
            let offer = term.claim.as_ref()?.offer.as_ref();
            let offer = offer.filter(|offer| offer.record == record.offer)?;
            Some(perspective.settlement_effect(term, offer.share))
        }),
        Payload::ChangeAnswered(ChangeAnswered {
            offer,
            agreed: Some(Change::Lines(lines)),
            ..
        }) => weights::weight_effect(
            clauses(),
            &weights::line_weights(lines),
            read_private_field(workspace, offer, "prices")?,
        ),
        Payload::ChangeOffered(ChangeOffered {
            change: Change::Lines(lines),
            ..
        }) => weights::weight_effect(clauses(), &weights::line_weights(lines), entered_prices(private)),
        Payload::ChangeOffered(_) | Payload::ChangeAnswered(_) => match order_change(payload) {
            Some((_, Change::Delivery(next))) => {
                perspective.postponement_effect(contract, next.by, workspace.clock.now())
            }
            _ => None,
        },
        _ => {
            // Only the acceptance of the contract is left, which binds us to all clauses.
            let mut lines = perspective.obligations(clauses(), contract.by);
            let priced = weights::order_prices(workspace, order)?;
            let counts = weights::contract_weights(workspace, contract)?;
            lines.extend(weights::weight_effect(clauses(), &counts, priced));
            return Ok(lines);
        }
    };
    Ok(effect.into_iter().collect())
}

/// The order that is to change, and how.
const fn order_change(payload: &Payload) -> Option<(&Subject, &Change)> {
    match payload {
        Payload::ChangeOffered(ChangeOffered { order, change, .. })
        | Payload::ChangeAnswered(ChangeAnswered {
            order,
            agreed: Some(change),
            ..
        }) => Some((order, change)),
        _ => None,
    }
}

/// The maximum owed under a clause.
const fn max_share(clause: &Clause) -> Bps {
    match clause.owes {
        ClauseAmount::Once { share } => share,
        ClauseAmount::PerDay { cap, .. } | ClauseAmount::InProportion { cap, .. } => cap,
    }
}

/// The share that remains to be paid after a settlement.
const fn outstanding_share(term: &Term, share: Bps) -> Bps {
    Bps(share.0.saturating_sub(term.met.0))
}

/// A contract from the perspective of one side.
pub(super) struct ContractPerspective {
    own_side: Side,
    /// The name of the other side.
    counterparty: LocalText,
    /// The contract's value, if the prices are disclosed to us.
    value: Option<Money>,
}

impl ContractPerspective {
    pub(super) fn new(
        workspace: &Workspace,
        us: &Party,
        subject: &Subject,
        [buyer, seller]: [&Party; 2],
    ) -> Result<Self> {
        let (own_side, other) = if us == buyer {
            (Side::Buyer, seller)
        } else {
            (Side::Seller, buyer)
        };
        Ok(Self {
            own_side,
            counterparty: names::display_name(workspace, &PartyRef::Party(*other))?,
            value: order_total_by_subject(workspace, subject)?,
        })
    }

    pub(super) fn amount_of(&self, share: Bps) -> LocalText {
        values::share_of_value(share, self.value.as_ref())
    }

    /// The obligations of both sides. `by` is the delivery deadline.
    pub(super) fn obligations<'a>(&self, clauses: impl Iterator<Item = &'a Clause>, by: Time) -> Vec<SigningEffect> {
        let (ours, theirs): (Vec<&Clause>, Vec<&Clause>) = clauses.partition(|clause| clause.debtor() == self.own_side);
        let sum = |clauses: &[&Clause]| self.amount_of(Bps(clauses.iter().map(|clause| max_share(clause).0).sum()));
        let mut lines: Vec<SigningEffect> = ours
            .iter()
            .take(MAX_LISTED_CLAUSES)
            .map(|clause| self.own_obligation(clause, by))
            .collect();
        if ours.len() > 1 {
            lines.push(effect_message("consequence.contract-costs", [("amount", sum(&ours))]));
        }
        if !theirs.is_empty() {
            let values = [("party", self.counterparty.clone()), ("amount", sum(&theirs))];
            lines.push(effect_message("consequence.contract-brings", values));
        }
        lines
    }

    /// What has accrued under these clauses of a contract already, for each side that owes anything.
    pub(super) fn accrued(&self, contract: &ContractState, terms: &[Term], now: Time) -> Vec<SigningEffect> {
        let effect = |code: &str, is_ours: bool| {
            let terms = (terms.iter()).filter(|term| (term.clause.debtor() == self.own_side) == is_ours);
            let by = |term, trust| evaluate_clause(term, contract, now, trust).share.0;
            // The creditor may claim by all reports or by the independent ones alone, so the higher share counts.
            let share: u32 = terms
                .map(|term| by(term, TrustLevel::All).max(by(term, TrustLevel::Independent)))
                .sum();
            let values = [
                ("party", self.counterparty.clone()),
                ("amount", self.amount_of(Bps(share))),
            ];
            (share > 0).then(|| effect_message(code, values))
        };
        let we_owe = effect("consequence.accrued-costs", true);
        let they_owe = effect("consequence.accrued-brings", false);
        we_owe.into_iter().chain(they_owe).collect()
    }

    /// Our obligation under a clause, and its deadline.
    fn own_obligation(&self, clause: &Clause, by: Time) -> SigningEffect {
        let title = ("clause", wording::clause_title(&clause.when));
        let whole = ("amount", self.amount_of(max_share(clause)));
        match (&clause.when, &clause.owes) {
            (Condition::Due { by, .. }, _) => {
                effect_message("consequence.clause-due", [title, whole]).with_value("by", *by)
            }
            (Condition::Uncertified { by, .. }, _) => {
                effect_message("consequence.clause-shown", [title, whole]).with_value("by", *by)
            }
            (Condition::Late { grace, .. }, ClauseAmount::PerDay { share, cap }) => {
                let free = by.plus_millis(i64::from(*grace) * DAY_MILLIS);
                let each = ("amount", self.amount_of(*share));
                effect_message("consequence.clause-late", [title, each, ("most", self.amount_of(*cap))])
                    .with_value("by", free)
            }
            (_, ClauseAmount::PerDay { share, cap }) => {
                let values = [
                    title,
                    ("amount", self.amount_of(*share)),
                    ("most", self.amount_of(*cap)),
                ];
                effect_message("consequence.clause-day", values)
            }
            (_, ClauseAmount::InProportion { .. }) => effect_message("consequence.clause-part", [title, whole]),
            (_, ClauseAmount::Once { .. }) => effect_message("consequence.clause-once", [title, whole]),
        }
    }

    fn claim_effect(&self, contract: &ContractState, record: &ContractClaimed, now: Time) -> Option<SigningEffect> {
        let term = contract.terms.get(usize::from(record.clause))?;
        let party = ("party", self.counterparty.clone());
        let amount = ("amount", self.amount_of(record.share));
        // A claim is disputed from the start if it exceeds the amount by the debtor's own assertions.
        if clause_outcome(term, contract, record.as_of).share < record.share {
            return Some(effect_message("consequence.claim-disputed", [party, amount]));
        }
        let until = now.plus_millis(i64::from(contract.dispute_days) * DAY_MILLIS);
        Some(effect_message("consequence.claim-open", [party, amount]).with_value("until", until))
    }

    /// The amount that we declare received or waive.
    fn payment_effect(&self, contract: &ContractState, clause: u8, now: Time) -> Option<SigningEffect> {
        let term = contract.terms.get(usize::from(clause))?;
        let amount = self.amount_of(outstanding_share(term, contract.met_if_confirmed(clause, now)?));
        let values = [
            ("clause", wording::clause_title(&term.clause.when)),
            ("party", self.counterparty.clone()),
            ("amount", amount),
        ];
        Some(effect_message("consequence.clause-met", values))
    }

    /// A later deadline also cancels the delay accrued so far, except for amounts that both sides have settled.
    fn postponement_effect(&self, contract: &ContractState, by: Time, now: Time) -> Option<SigningEffect> {
        let open = |term: &&Term| {
            let settled = term.claim.as_ref().is_some_and(|claim| claim.settled.is_some());
            matches!(term.clause.when, Condition::Late { .. }) && !settled
        };
        let late = contract.terms.iter().filter(open);
        let accrued = Bps(late
            .map(|term| outstanding_share(term, clause_outcome(term, contract, now).share).0)
            .sum());
        let is_forgiven = by > contract.by && accrued > Bps(0);
        is_forgiven.then(|| effect_message("consequence.delay-forgiven", [("amount", self.amount_of(accrued))]))
    }

    fn settlement_offer_effect(&self, term: &Term, share: Bps) -> SigningEffect {
        let party = ("party", self.counterparty.clone());
        match outstanding_share(term, share) {
            Bps(0) => effect_message("consequence.settlement-nothing", [party]),
            remaining => effect_message(
                "consequence.settlement-offered",
                [party, ("amount", self.amount_of(remaining))],
            ),
        }
    }

    fn settlement_effect(&self, term: &Term, share: Bps) -> SigningEffect {
        let remaining = outstanding_share(term, share);
        let values = [
            ("party", self.counterparty.clone()),
            ("amount", self.amount_of(remaining)),
        ];
        if remaining == Bps(0) {
            effect_message("consequence.settlement-ends", [])
        } else if term.clause.debtor() == self.own_side {
            effect_message("consequence.settlement-costs", values)
        } else {
            effect_message("consequence.settlement-brings", values)
        }
    }
}
