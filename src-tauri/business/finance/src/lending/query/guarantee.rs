//! Reads a guarantee's calls in money: what the guarantor owes the beneficiary, and the debtor the guarantor.
//! A *call* demands payment for one clause of the contract. The guarantor's debt is its *claim*, and the debtor's its
//! *recourse*. The ledger holds both only as shares (`Bps`) of the contract's value, because amounts are private.

use super::guarantee_payments::Payments;
use super::{amount_of, money_field};
use crate::lending::types::{CalledClause, GuaranteeDebt, GuaranteeSheet};
use base::error::{ErrorCode, Result};
use ledger::Subject;
use systems::credit::records::GuaranteeStep;
use systems::credit::state::{GuaranteeCall, GuaranteeStage, GuaranteeState};
use systems::shared::money::{Bps, Money};
use systems::{Payload, State};
use workspace::open_ledger::Workspace;
use workspace::query::pending::{PendingSubject, PendingView};
use workspace::query::timeline::DecodedRecord;
use workspace::query::view_types::View;

/// The private field in which the beneficiary states the contract's value, which the guarantor cannot read.
pub(crate) const VALUE_FIELD: &str = "contract_value";

/// A guarantee's state with its amounts.
pub struct Guarantee {
    pub state: GuaranteeState,
    pub sheet: GuaranteeSheet,
}

pub(crate) fn read(pending: &PendingView<'_>, subject: &Subject) -> Result<Guarantee> {
    let found = pending.find(subject)?;
    let found = found.ok_or_else(|| ErrorCode::UnknownSubject.at("subject").with("value", subject))?;
    build(pending, subject, &found)
}

pub(crate) fn build(pending: &PendingView<'_>, subject: &Subject, found: &PendingSubject) -> Result<Guarantee> {
    let State::Guarantee(state) = &*found.entry.state else {
        return Err(ErrorCode::UnknownSubject.at("subject").with("value", subject));
    };
    let contract = pending.entry(&state.contract)?.map(|entry| entry.state);
    let mut own_value = match contract.as_deref().and_then(State::contract) {
        Some(facts) => order_total(pending, facts.order)?,
        None => None,
    };
    // A guarantor cannot read the order's prices, so it uses the value stated in the offer.
    if own_value.is_none()
        && let Some(offer) = found.records.first()
    {
        own_value = amount_of(pending.workspace, &offer.stored.record.id())?.filter(|money| money.amount > 0);
    }
    let reader = CallReader {
        workspace: pending.workspace,
        subject,
        state,
        contract: contract.as_deref(),
        records: &found.records,
    };
    let calls = state.calls.iter().map(|call| reader.read(call, own_value.as_ref()));
    let calls = calls.collect::<Result<_>>()?;
    Ok(Guarantee {
        state: GuaranteeState::clone(state),
        sheet: GuaranteeSheet { own_value, calls },
    })
}

/// The order's total, read from its prices. Building the order's sheet would read its products too, and a change to any
/// of them would then make the guarantee's row stale.
fn order_total(pending: &PendingView<'_>, order: &Subject) -> Result<Option<Money>> {
    let Some(View::Order(order)) = pending.view(order)? else {
        return Ok(None);
    };
    let Some(record) = order.prices.as_ref().and_then(|record| record.parse().ok()) else {
        return Ok(None);
    };
    let (prices, _) = trade::orders::query::prices_and_terms(pending.workspace, &record, order.lines.len())?;
    Ok(prices.map(|prices| Money {
        amount: prices.total(),
        currency: prices.currency,
    }))
}

struct CallReader<'a> {
    workspace: &'a Workspace,
    subject: &'a Subject,
    state: &'a GuaranteeState,
    contract: Option<&'a State>,
    records: &'a [DecodedRecord],
}

impl CallReader<'_> {
    fn read(&self, call: &GuaranteeCall, own_value: Option<&Money>) -> Result<CalledClause> {
        let value = self.stated_value(call.clause)?.or_else(|| own_value.cloned());
        let facts = self.contract.and_then(State::contract);
        let due = facts.and_then(|facts| facts.due(call.clause, self.workspace.clock.now()));
        let open = due.map_or(Bps(0), |due| call.open(due));
        // The contract asks for nothing more, although the guarantor has not paid all that was called.
        let already_met = open == Bps(0) && call.unpaid() > Bps(0);
        let share = if already_met { self.met_otherwise(call) } else { open };
        // The whole claim: the share found above, plus what the guarantor has paid.
        let total = value.clone().map(|value| Money {
            amount: Bps(share.0 + call.paid.unwrap_or_default().0).of(value.amount),
            ..value
        });
        let mut claim = self.payments(call, false, value.as_ref())?.debt(total, share);
        claim.step = self.our_step(&claim, GuaranteeStep::Paid, GuaranteeStep::Received);
        let mut recourse = None;
        // The recourse concerns only the debtor and the guarantor, so the beneficiary is not shown it.
        if self.is_author(GuaranteeStep::Repaid) || self.is_author(GuaranteeStep::Recovered) {
            let repayments = self.payments(call, true, value.as_ref())?;
            let mut debt = repayments.debt(claim.confirmed.clone(), call.recourse());
            debt.step = self.our_step(&debt, GuaranteeStep::Repaid, GuaranteeStep::Recovered);
            recourse = Some(debt);
        }
        Ok(CalledClause {
            clause: call.clause,
            is_closed: already_met || self.state.stage != GuaranteeStage::Standing || !claim.is_open(),
            value,
            claim,
            already_met,
            recourse,
        })
    }

    /// The share of a call that the contract records as met by the debtor itself.
    fn met_otherwise(&self, call: &GuaranteeCall) -> Bps {
        let term = match self.contract {
            Some(State::Contract(contract)) => contract.terms.get(usize::from(call.clause)),
            _ => None,
        };
        term.map_or(Bps(0), |term| term.met_by_debtor().min(call.unpaid()))
    }

    /// The contract's value in the beneficiary's newest record on a clause, so that all three firms count alike.
    fn stated_value(&self, clause: u8) -> Result<Option<Money>> {
        for decoded in self.records.iter().rev() {
            let states_value = match &decoded.payload {
                Payload::GuaranteeCalled(call) => call.clause == clause,
                Payload::GuaranteePayment(paid) => paid.clause == clause && paid.step == GuaranteeStep::Received,
                _ => false,
            };
            if states_value
                && let Some(value) = money_field(self.workspace, &decoded.stored.record.id(), VALUE_FIELD)?
                && value.amount > 0
            {
                return Ok(Some(value));
            }
        }
        Ok(None)
    }

    fn payments(&self, call: &GuaranteeCall, is_recourse: bool, value: Option<&Money>) -> Result<Payments> {
        let mut found = Vec::new();
        for decoded in self.records {
            if let Payload::GuaranteePayment(payment) = &decoded.payload
                && payment.clause == call.clause
                && payment.step.is_recourse() == is_recourse
            {
                found.push((decoded.stored.record.id(), payment));
            }
        }
        Payments::read(self.workspace, &found, value)
    }

    /// Whether we are the firm that signs this step.
    fn is_author(&self, step: GuaranteeStep) -> bool {
        self.state.author_of(self.subject, step) == Some(self.workspace.party())
    }

    /// The step that we can take on a debt: its payer reports a payment, and its payee confirms one.
    fn our_step(
        &self,
        debt: &GuaranteeDebt,
        report: GuaranteeStep,
        confirmation: GuaranteeStep,
    ) -> Option<GuaranteeStep> {
        if self.is_author(report) {
            debt.awaits_payer().then_some(report)
        } else {
            (self.is_author(confirmation) && debt.is_open()).then_some(confirmation)
        }
    }
}
