//! The available actions on contracts, the answers they await, and reminders of claims. Under a clause, one side (the
//! debtor) may owe the other a share of the contract's value. The creditor claims it, and the claim is open until the
//! debtor disputes it or it falls due. An available action is a record kind with the rule that refuses it at present,
//! if any.

use ledger::Party;
use systems::KindId;
use systems::contracts::evaluate::Step;
use systems::contracts::records::{ClauseAmount, Condition};
use systems::contracts::view::{ClaimStage, ClauseView, ContractClaimView, ContractStage, ExplainedOutcome};
use systems::marketplace::state::OrderStage;
use systems::shared::goods::PartyRef;
use systems::shared::money::Bps;
use systems::view::{ContractView, OrderView};
use workspace::hooks::system::{AvailableAction, HomeColumn, PendingAction};

/// The action of offering a contract on an order, while one can still be concluded.
pub(crate) fn order_actions(view: &OrderView, us: &Party) -> Vec<AvailableAction> {
    let sides = [&view.buyer, &view.seller];
    let is_side = sides.contains(&&PartyRef::Party(*us));
    // A partner has no key, and so cannot sign a contract.
    let can_both_sign = sides.iter().all(|side| matches!(side, PartyRef::Party(_)));
    let is_open = matches!(view.stage, OrderStage::Ordered | OrderStage::Agreed);
    if is_side && can_both_sign && is_open && view.contract.is_none() {
        vec![(KindId::ContractOffered, None)]
    } else {
        Vec::new()
    }
}

/// Our actions on a contract. One that the rules would refuse at present comes with the code of that refusal.
pub(crate) fn contract_actions(view: &ContractView, us: &Party) -> Vec<AvailableAction> {
    let names_us_as_inspector = |clause: &ClauseView| clause.clause.when == Condition::Failed { inspector: *us };
    let inspects = view.stage == ContractStage::Binding && view.clauses.iter().any(names_us_as_inspector);
    let mut actions: Vec<AvailableAction> = Vec::new();
    if inspects {
        actions.push((KindId::Inspected, None));
    }
    let us = us.to_string();
    if us != view.buyer && us != view.seller {
        return actions;
    }
    if view.stage == ContractStage::Offered {
        // The owner made the offer. It is outdated if it lacks what has happened since shipping began, and the owner
        // must then state those facts before the other side can accept.
        let first = match (view.owner == us, view.outdated) {
            (true, Some(_)) => (KindId::FactsStated, None),
            (true, None) => (KindId::ContractAccepted, Some("contracts.own-offer")),
            (false, outdated) => (KindId::ContractAccepted, outdated.map(|_| "contracts.too-late")),
        };
        return vec![first, (KindId::ContractDeclined, None)];
    }
    if view.third_party.is_some() && binding_clauses(view).any(is_referable) {
        actions.push((KindId::ClaimReferred, None));
    }
    for (kind, refused) in binding_clauses(view).flat_map(|clause| clause_actions(clause, &us)) {
        match actions.iter_mut().find(|(known_kind, _)| *known_kind == kind) {
            // An action is allowed if any clause allows it.
            Some((_, refusal)) => *refusal = refusal.and(refused),
            None => actions.push((kind, refused)),
        }
    }
    if view.stage != ContractStage::Declined {
        if view.amendment.is_some() {
            actions.push((KindId::AmendmentAnswered, None));
        }
        actions.push((KindId::AmendmentOffered, None));
    }
    actions
}

fn is_referable(clause: &ClauseView) -> bool {
    let is_disputed = open_claim(clause).is_some_and(|claim| claim.stage == ClaimStage::Disputed);
    is_disputed && !is_referred(clause)
}

pub(super) fn is_referred(clause: &ClauseView) -> bool {
    clause.referral.as_ref().is_some_and(|referral| referral.pending)
}

/// The clauses of a contract that binds both, or did until its order was cancelled.
pub(super) fn binding_clauses(view: &ContractView) -> impl Iterator<Item = &ClauseView> {
    let binds = matches!(view.stage, ContractStage::Binding | ContractStage::Cancelled);
    view.clauses.iter().filter(move |_| binds)
}

/// The unpaid claim on a clause.
fn open_claim(clause: &ClauseView) -> Option<&ContractClaimView> {
    clause.claim.as_ref().filter(|claim| claim.stage != ClaimStage::Met)
}

/// The claim open to the creditor on a clause now: by all known facts, or else ignoring those that only the debtor
/// asserts.
fn claimable_outcome(clause: &ClauseView) -> Option<&ExplainedOutcome> {
    let mut evaluation = [Some(&clause.now), clause.without.as_ref()].into_iter().flatten();
    evaluation.find(|evaluation| evaluation.claim_as_of.is_some())
}

/// The deadline for the certificates or payment that this clause requires, if it has not passed and they are
/// outstanding.
fn open_deadline(clause: &ClauseView) -> Option<String> {
    let steps = &clause.now.outcome.steps;
    if steps.iter().any(|step| matches!(step, Step::Cancelled { .. })) {
        return None;
    }
    match (&clause.clause.when, steps.last()) {
        (Condition::Uncertified { .. } | Condition::Due { .. }, Some(Step::By { at })) => Some(at.to_string()),
        _ => None,
    }
}

fn clause_actions(clause: &ClauseView, us: &str) -> Vec<AvailableAction> {
    let owes = clause.debtor == us;
    let open = open_claim(clause);
    let mut actions = Vec::new();
    if let Some(offer) = open.and_then(|claim| claim.offer.as_ref()) {
        let refusal = (offer.by == us).then_some("contracts.own-offer");
        actions.push((KindId::SettlementAccepted, refusal));
    }
    if owes {
        // A claim that is due by a settlement was agreed, so no dispute is offered for it at all.
        match open.map(|claim| (claim.stage, claim.settled)) {
            Some((ClaimStage::Open, _)) => actions.push((KindId::ClaimDisputed, None)),
            Some((ClaimStage::Due, false)) => actions.push((KindId::ClaimDisputed, Some("contracts.dispute-late"))),
            _ => {}
        }
        // No penalty and no running deadline: there is no certificate left to present.
        let has_nothing_to_show = clause.now.outcome.share == Bps(0) && open_deadline(clause).is_none();
        if matches!(clause.clause.when, Condition::Uncertified { .. }) && !has_nothing_to_show {
            let refusal = open_deadline(clause).is_none().then_some("contracts.shown-late");
            actions.push((KindId::CertificateShown, refusal));
        }
    } else {
        let refusal = claimable_outcome(clause).is_none().then_some("contracts.nothing-due");
        actions.push((KindId::ContractClaimed, refusal));
        // An agreed payment can be confirmed without a claim, unless an amendment ended it before anything accrued.
        let obligation = matches!(clause.clause.when, Condition::Due { .. })
            && clause.met == Bps(0)
            && (clause.ended.is_none() || clause.now.outcome.share > Bps(0));
        if obligation || open.is_some() {
            actions.push((KindId::ObligationMet, None));
        }
    }
    if open.is_some_and(|claim| !claim.settled) {
        actions.push((KindId::SettlementOffered, None));
    }
    actions
}

/// The answers that are awaited on a contract.
pub(crate) fn pending_actions(view: &ContractView) -> Vec<PendingAction> {
    // `to` waits for the answer, and the other side owes it.
    let answer = |kind, to: &str, until: Option<String>| {
        let by = if to == view.buyer { &view.seller } else { &view.buyer };
        PendingAction::between(kind, by, to, until.as_ref())
    };
    let mut pending: Vec<Option<PendingAction>> = Vec::new();
    if view.stage == ContractStage::Offered {
        // An outdated offer cannot be accepted until its author has stated the facts again.
        pending.push(match view.outdated {
            None => answer(KindId::ContractAccepted, &view.owner, None),
            Some(_) if view.owner == view.buyer => answer(KindId::FactsStated, &view.seller, None),
            Some(_) => answer(KindId::FactsStated, &view.buyer, None),
        });
    }
    if let Some(offer) = &view.amendment {
        pending.push(answer(KindId::AmendmentAnswered, &offer.by, None));
    }
    for clause in binding_clauses(view) {
        if let Some(offer) = open_claim(clause).and_then(|claim| claim.offer.as_ref()) {
            pending.push(answer(KindId::SettlementAccepted, &offer.by, None));
        }
        if let (Condition::Uncertified { .. }, Some(by)) = (&clause.clause.when, open_deadline(clause)) {
            pending.push(answer(KindId::CertificateShown, &view.buyer, Some(by)));
        }
    }
    pending.into_iter().flatten().collect()
}

/// An entry on Home about a clause.
pub(super) struct ClauseNote {
    pub code: &'static str,
    pub column: HomeColumn,
    /// Of the contract's value.
    pub share: Bps,
    pub until: Option<String>,
}

impl ClauseNote {
    const fn new(code: &'static str, column: HomeColumn, share: Bps) -> Self {
        Self {
            code,
            column,
            share,
            until: None,
        }
    }

    fn with_deadline(mut self, until: String) -> Self {
        self.until = Some(until);
        self
    }
}

/// The note about what stays due while the rest of a higher claim is open or disputed.
pub(super) fn due_part_note(clause: &ClauseView, owes: bool) -> Option<ClauseNote> {
    let outstanding = Bps(clause.claim.as_ref()?.due_before?.0.saturating_sub(clause.met.0));
    Some(due_note(outstanding, owes))
}

const fn due_note(outstanding: Bps, owes: bool) -> ClauseNote {
    if owes {
        ClauseNote::new("claim-due", HomeColumn::Now, outstanding)
    } else {
        ClauseNote::new("claim-unmet", HomeColumn::Waiting, outstanding)
    }
}

/// The most urgent note about a clause. A growing amount is only watched, since each new claim has its own waiting
/// period.
pub(super) fn clause_note(clause: &ClauseView, owes: bool) -> Option<ClauseNote> {
    // Never suggest a claim that would be disputed from the start.
    let claimable = clause.now.claim_as_of.is_some().then_some(&clause.now.outcome);
    if let Some(stopped) = claimable.filter(|outcome| !owes && !outcome.grows) {
        return Some(ClauseNote::new("claim-possible", HomeColumn::Now, stopped.share));
    }
    if let Some(claim) = open_claim(clause) {
        let outstanding = Bps(claim.share.0.saturating_sub(claim.due_before.unwrap_or(clause.met).0));
        let until = claim.until.clone();
        return Some(match (claim.stage, owes) {
            (ClaimStage::Disputed, _) => ClauseNote::new("claim-disputed", HomeColumn::Watch, outstanding),
            (ClaimStage::Open, true) => {
                ClauseNote::new("claim-received", HomeColumn::Now, outstanding).with_deadline(until)
            }
            (ClaimStage::Open, false) => {
                ClauseNote::new("claim-made", HomeColumn::Waiting, outstanding).with_deadline(until)
            }
            _ => due_note(outstanding, owes),
        });
    }
    match (&clause.clause.owes, open_deadline(clause), claimable) {
        // An agreed payment is announced before its deadline, although nothing can be claimed yet.
        (ClauseAmount::Once { share }, Some(by), _) if matches!(clause.clause.when, Condition::Due { .. }) => {
            Some(due_note(*share, owes).with_deadline(by))
        }
        (.., Some(outcome)) if outcome.grows => {
            Some(ClauseNote::new("claim-growing", HomeColumn::Watch, outcome.share))
        }
        (.., Some(outcome)) => Some(ClauseNote::new("claim-ahead", HomeColumn::Watch, outcome.share)),
        _ => None,
    }
}
