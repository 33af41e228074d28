//! Corrects the payouts and repayments of loans and financings.
//!
//! A repayment states the share paid in all, so the later ones are taken back with it and entered again. A *one-sided*
//! loan is with a partner without a key, so all of its steps are ours.

use super::query::loan;
use super::types::LoanStepInput;
use super::{plain_step, step_change};
use base::error::{ErrorCode, Result};
use ledger::Subject;
use print::values;
use systems::credit::records::{LoanStep, LoanUpdated};
use systems::shared::money::Money;
use systems::{Payload, State};
use trade::billing::query::invoice::AMOUNT_FIELD;
use workspace::hooks::effects::effect_message;
use workspace::hooks::traits::CorrectionHooks;
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::query::overwritten::void_with_figures;
use workspace::query::timeline::DecodedRecord;
use workspace::records::subjects::main_subject;
use workspace::signing::plan::{Plan, Step};
use workspace::signing::types::SigningEffect;

/// The corrections of loans and financings.
pub struct LendingCorrections;

impl CorrectionHooks for LendingCorrections {
    fn before_void(&self, correction: &mut Plan, original: &Step) -> Result<()> {
        match &original.payload {
            Payload::LoanUpdated(record) if record.step.is_voidable() => {}
            Payload::LoanProposed(proposal) if proposal.is_one_sided() => {}
            _ => return Ok(()),
        }
        for later in later_records(correction.after(), original)? {
            let is_voidable = matches!(&later.payload, Payload::LoanUpdated(record) if record.step.is_voidable());
            if is_voidable && *later.stored.record.party() == correction.after().party() {
                correction.take_back(&later.stored.record.id())?;
            }
        }
        Ok(())
    }

    /// A proposal, an acceptance and a default are undone by a step of their own, and other steps by a void. Returns
    /// whether the record was one of lending.
    fn take_back(&self, correction: &mut Plan, original: &Step) -> Result<bool> {
        let step = match &original.payload {
            Payload::LoanProposed(_) => LoanStep::Cancelled,
            Payload::LoanUpdated(record) if record.step == LoanStep::Accepted => LoanStep::Cancelled,
            Payload::LoanUpdated(record) if record.step == LoanStep::Defaulted => LoanStep::DefaultWithdrawn,
            Payload::LoanUpdated(_) | Payload::FinanceDrawn(_) | Payload::FinanceRepaid(_) => {
                return add_void(correction, original).map(|()| true);
            }
            _ => return Ok(false),
        };
        let payload = Payload::LoanUpdated(plain_step(main_subject(&original.record)?, step));
        let fields = super::note_field(correction.reason());
        correction.add(vec![(payload, fields)]).map(|_| true)
    }

    /// Enters the later steps again, the oldest first. One that does not fit the corrected loan is named in the error.
    fn complete_correction(&self, correction: &mut Plan) -> Result<()> {
        if corrected_loan(correction).is_none() {
            return Ok(());
        }
        for later in correction.voided.clone().iter().rev() {
            if let Payload::LoanUpdated(record) = &later.payload
                && Some(later.record.id()) != correction.target
                && let Err(error) = enter(correction, later, record)
            {
                return Err(later.in_the_way(correction.after(), error)?);
            }
        }
        Ok(())
    }

    fn explain_correction(&self, correction: &Plan) -> Result<Vec<SigningEffect>> {
        let Some(subject) = corrected_loan(correction) else {
            if correction.is_replaced {
                return Ok(Vec::new());
            }
            // Voiding the repayment of a financing pledges its invoice again.
            let repaid = correction
                .voided
                .iter()
                .filter(|step| matches!(step.payload, Payload::FinanceRepaid(_)));
            return Ok(repaid
                .map(|_| effect_message("consequence.pledged-again", []))
                .collect());
        };
        let sheet = loan::read(&correction.after().pending(), subject)?.sheet;
        let Some(schedule) = &sheet.schedule else {
            return Ok(Vec::new());
        };
        let money = |amount| {
            let currency = schedule.amount.currency.clone();
            values::money(&Money { amount, currency })
        };
        let amounts = [("paid", money(sheet.paid)), ("open", money(sheet.open))];
        Ok(vec![effect_message("consequence.loan-corrected", amounts)])
    }
}

/// The loan of the step that the user has chosen.
fn corrected_loan(correction: &Plan) -> Option<&Subject> {
    correction.voided.iter().find_map(|step| match &step.payload {
        Payload::LoanUpdated(record) if Some(step.record.id()) == correction.target => Some(&record.loan),
        _ => None,
    })
}

/// What stands after a record on its loan or financing, newest first.
fn later_records(workspace: &Workspace, original: &Step) -> Result<Vec<DecodedRecord>> {
    let history = workspace.pending().history(&main_subject(&original.record)?)?;
    let is_later = |decoded: &DecodedRecord| decoded.stored.record.id() != original.record.id();
    Ok(history.into_iter().rev().take_while(is_later).collect())
}

/// Voids a step. If a later record prevents that, the error names the newest one.
fn add_void(correction: &mut Plan, original: &Step) -> Result<()> {
    let mut void = void_with_figures(correction.after(), &original.record)?;
    // The repayment released the invoice, so its void must name the invoice to pledge it again.
    if let Payload::FinanceRepaid(repaid) = &original.payload
        && let Some(State::Finance(finance)) = correction.after().pending().state(&repaid.finance)?.as_deref()
    {
        void.pledge = Some(finance.invoice.clone());
    }
    match correction.add_void(void) {
        Err(error) if error.code == ErrorCode::SharedVoidOvertaken => {
            match later_records(correction.after(), original)?.first() {
                Some(newest) => Err(Step::read(correction.after(), &newest.stored.record.id())?
                    .in_the_way(correction.after(), error)?),
                None => Err(error),
            }
        }
        added => added,
    }
}

/// Enters a voided step again, so that its cumulative share is calculated from the corrected loan.
fn enter(correction: &mut Plan, step: &Step, record: &LoanUpdated) -> Result<()> {
    let input = LoanStepInput {
        loan: record.loan.clone(),
        step: record.step,
        amount: step
            .private
            .get(AMOUNT_FIELD)
            .and_then(|money| money["amount"].as_i64()),
        day: record.at.as_ref().map(|at| days::day_of_event(at).to_string()),
        note: step
            .private
            .get("note")
            .and_then(|note| note.as_str())
            .map(str::to_owned),
    };
    correction.add(vec![step_change(correction.after(), &input)?]).map(drop)
}
