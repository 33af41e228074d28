//! Contracts on the screen: what may come next, whose word is awaited, and what can be claimed before anybody forgets it.

mod clauses;
mod follows;
pub(crate) mod paper;
mod replay;
mod weights;

pub(crate) use clauses::{templates, worded};
pub(crate) use follows::follows;
pub(crate) use replay::replay;

use super::{Column, Next, Note, Owed, who};
use ledger::Party;
use systems::contracts::reckon::Step;
use systems::contracts::records::{Condition, Owes};
use systems::contracts::view::{ClaimStage, ClauseView, ContractClaimView, ContractStage, Reckoned};
use systems::contracts::wording;
use systems::marketplace::state::OrderStage;
use systems::shared::goods::Who;
use systems::shared::money::Bps;
use systems::view::{ContractView, OrderView};

/// On the page of an order: offering a contract, as long as one can still be concluded.
pub(crate) fn on_order(view: &OrderView, us: &Party) -> Vec<Next> {
    let sides = [&view.buyer, &view.seller];
    let bound = sides.contains(&&Who::Party(*us)) && sides.iter().all(|side| matches!(side, Who::Party(_)));
    let in_time = matches!(view.stage, OrderStage::Ordered | OrderStage::Agreed) && view.shipments.is_empty();
    match bound && in_time && view.contract.is_none() {
        true => vec![("contracts.offered", None)],
        false => Vec::new(),
    }
}

/// What we may do next with a contract.
pub(crate) fn contract(view: &ContractView, us: &Party) -> Vec<Next> {
    let named = |clause: &ClauseView| clause.clause.when == Condition::Failed { inspector: *us };
    let inspects = view.stage == ContractStage::Binding && view.clauses.iter().any(named);
    let mut next: Vec<Next> = Vec::from_iter(inspects.then_some(("supply-chain.inspected", None)));
    let us = us.to_string();
    if us != view.buyer && us != view.seller {
        return next;
    }
    if view.stage == ContractStage::Offered {
        let own = (view.owner == us).then_some("contracts.own-offer");
        return vec![("contracts.accepted", own), ("contracts.declined", None)];
    }
    for (kind, refused) in in_force(view).flat_map(|clause| on_clause(clause, &us)) {
        match next.iter_mut().find(|known| known.0 == kind) {
            // What one clause allows is not refused for the sake of another.
            Some(known) => known.1 = known.1.and(refused),
            None => next.push((kind, refused)),
        }
    }
    next
}

/// The clauses of a contract that binds both, or did until its order was cancelled.
fn in_force(view: &ContractView) -> impl Iterator<Item = &ClauseView> {
    let binds = matches!(view.stage, ContractStage::Binding | ContractStage::Cancelled);
    view.clauses.iter().filter(move |_| binds)
}

/// What is claimed on a clause and not met.
fn open(clause: &ClauseView) -> Option<&ContractClaimView> {
    clause.claim.as_ref().filter(|claim| claim.stage != ClaimStage::Met)
}

/// What who is owed can claim on a clause now: by all that is known, else without what only the debtor says.
fn claimable(clause: &ClauseView) -> Option<&Reckoned> {
    let mut reckoned = [Some(&clause.now), clause.without.as_ref()].into_iter().flatten();
    reckoned.find(|reckoned| reckoned.claim_as_of.is_some())
}

/// It is not time yet for what this clause asks for, and it has not come: certificates or money.
fn awaited(clause: &ClauseView) -> Option<String> {
    let steps = &clause.now.outcome.steps;
    if steps.iter().any(|step| matches!(step, Step::Cancelled { .. })) {
        return None;
    }
    match (&clause.clause.when, steps.last()) {
        (Condition::Uncertified { .. } | Condition::Due { .. }, Some(Step::By { at })) => Some(at.to_string()),
        _ => None,
    }
}

fn on_clause(clause: &ClauseView, us: &str) -> Vec<Next> {
    let (owes, open) = (clause.debtor == us, open(clause));
    let mut next = Vec::new();
    if let Some(offer) = open.and_then(|claim| claim.offer.as_ref()) {
        let own = (offer.by == us).then_some("contracts.own-offer");
        next.push(("contracts.settlement-accepted", own));
    }
    if owes {
        match open.map(|claim| (claim.stage, claim.settled)) {
            Some((ClaimStage::Open, _)) => next.push(("contracts.disputed", None)),
            Some((ClaimStage::Due, false)) => next.push(("contracts.disputed", Some("contracts.dispute-late"))),
            _ => {}
        }
        let shown = clause.now.outcome.share == Bps(0) && awaited(clause).is_none();
        if matches!(clause.clause.when, Condition::Uncertified { .. }) && !shown {
            let late = awaited(clause).is_none().then_some("contracts.shown-late");
            next.push(("contracts.shown", late));
        }
    } else {
        let nothing = claimable(clause).is_none().then_some("contracts.nothing-due");
        next.push(("contracts.claimed", nothing));
        let obligation = matches!(clause.clause.when, Condition::Due { .. }) && clause.met == Bps(0);
        if obligation || open.is_some() {
            next.push(("contracts.met", None));
        }
    }
    if open.is_some_and(|claim| !claim.settled) {
        next.push(("contracts.settlement-offered", None));
    }
    next
}

/// The answers that are awaited on a contract.
pub(crate) fn owed(view: &ContractView) -> Vec<Owed> {
    let answer = |kind, to: &str, until| {
        let by = if to == view.buyer { &view.seller } else { &view.buyer };
        Some(Owed {
            kind,
            by: who(by)?,
            to: who(to)?,
            until,
        })
    };
    let offered = (view.stage == ContractStage::Offered).then_some(&view.owner);
    let mut owed: Vec<Option<Owed>> = vec![offered.and_then(|owner| answer("contracts.accepted", owner, None))];
    for clause in in_force(view) {
        if let Some(offer) = open(clause).and_then(|claim| claim.offer.as_ref()) {
            owed.push(answer("contracts.settlement-accepted", &offer.by, None));
        }
        if let (Condition::Uncertified { .. }, Some(by)) = (&clause.clause.when, awaited(clause)) {
            owed.push(answer("contracts.shown", &view.buyer, Some(by)));
        }
    }
    owed.into_iter().flatten().collect()
}

/// What Home says of the money under a contract.
pub(crate) fn notes(view: &ContractView, us: &Party) -> Vec<Note> {
    let us = us.to_string();
    let other = match us == view.buyer {
        true => &view.seller,
        false => &view.buyer,
    };
    let ours = us == view.buyer || us == view.seller;
    let Some(party) = who(other).filter(|_| ours) else {
        return Vec::new();
    };
    let note = |clause: &ClauseView| {
        let (code, column, share, until) = told(clause, clause.debtor == us)?;
        let share = wording::share(share);
        Some(Note {
            code,
            column,
            party: party.clone(),
            values: vec![("clause", clause.title.clone()), ("share", share)],
            until,
        })
    };
    in_force(view).filter_map(note).collect()
}

/// Code, column, share, and until when.
type Told = (&'static str, Column, Bps, Option<String>);

/// The most pressing thing about a clause. What still grows is only watched: who claims each day anew must wait each time.
fn told(clause: &ClauseView, owes: bool) -> Option<Told> {
    // Nobody is told to claim what is disputed from the start.
    let more = Some(&clause.now).filter(|now| now.claim_as_of.is_some());
    let more = more.map(|now| &now.outcome);
    if let Some(stopped) = more.filter(|outcome| !owes && !outcome.grows) {
        return Some(("claim-possible", Column::Now, stopped.share, None));
    }
    if let Some(claim) = open(clause) {
        let left = Bps(claim.share.0.saturating_sub(clause.met.0));
        let until = Some(claim.until.clone());
        return Some(match (claim.stage, owes) {
            (ClaimStage::Disputed, _) => ("claim-disputed", Column::Watch, left, None),
            (ClaimStage::Open, true) => ("claim-received", Column::Now, left, until),
            (ClaimStage::Open, false) => ("claim-made", Column::Waiting, left, until),
            (_, true) => ("claim-due", Column::Now, left, None),
            (_, false) => ("claim-unmet", Column::Waiting, left, None),
        });
    }
    match (&clause.clause.owes, awaited(clause), more) {
        (Owes::Once { share }, Some(by), _) if matches!(clause.clause.when, Condition::Due { .. }) => {
            Some(match owes {
                true => ("claim-due", Column::Now, *share, Some(by)),
                false => ("claim-unmet", Column::Waiting, *share, Some(by)),
            })
        }
        (.., Some(outcome)) if outcome.grows => Some(("claim-growing", Column::Watch, outcome.share, None)),
        (.., Some(outcome)) => Some(("claim-ahead", Column::Watch, outcome.share, None)),
        _ => None,
    }
}
