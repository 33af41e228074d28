//! Collects what a lender knows from its own dealings about the borrower and the debtor of a request.
//! The *debtor* is the buyer of a financed invoice. *Exposure* is what we have at risk with a firm in one currency.

use super::exposure::{Exposures, no_exposure};
use super::{alerts, book, figures, firm, under_correction};
use crate::lending::roles::{ANSWERED_INQUIRY, ARREARS_OF, REPAID_BY};
use crate::lending::types::{AssessedFirm, LendingAssessment, PaymentRecord};
use base::convert::saturating_u32;
use base::error::Result;
use chrono::Datelike as _;
use goods::concerns::Finder;
use ledger::Subject;
use systems::credit::view::{FinanceStage, LoanStage};
use systems::shared::goods::PartyRef;
use trade::billing::query::firm::subjects_of_firm;
use trade::billing::roles::{OVERDUE_FROM, PAID_BY};
use workspace::open_ledger::Workspace;
use workspace::query::view_types::View;
use workspace::query::{days, names};
use workspace::read_model;

/// The assessment of a financing or loan; empty unless we are its lender.
pub(crate) fn assess(workspace: &Workspace, subject: &Subject) -> Result<LendingAssessment> {
    let pending = workspace.pending();
    let Some(found) = figures::read(&pending, subject)? else {
        return Ok(LendingAssessment::default());
    };
    let Some((borrower, debtor)) = book::obligors(&found.view, &workspace.party()) else {
        return Ok(LendingAssessment::default());
    };
    let is_undecided = match &found.view {
        View::Finance(finance) => finance.stage == FinanceStage::Asked,
        View::Loan(loan) => loan.stage == LoanStage::Proposed,
        _ => false,
    };
    let all = Exposures::read(workspace)?;
    let mut firms = Vec::new();
    for (who, is_debtor) in std::iter::once((borrower, false)).chain(debtor.map(|debtor| (debtor, true))) {
        let firm = firm(workspace, &who)?;
        let mut exposures = all.select(|exposure| exposure.firm.id == firm.id)?;
        // The requested currency always gets a row, even with nothing at risk in it yet.
        if let Some(asked) = &found.amount
            && exposures.iter().all(|exposure| exposure.currency != asked.currency)
        {
            exposures.insert(0, no_exposure(&firm, &asked.currency));
        }
        firms.push(AssessedFirm {
            lacks_amounts: all.unknown.contains(&firm.id).then_some(true),
            under_correction: under_correction::numbers(&pending, Some(&firm.id))?,
            payments: payment_record(workspace, &firm.id)?,
            inquiry: ANSWERED_INQUIRY.first(workspace, &names::id_of(&firm.id))?,
            firm,
            is_debtor,
            exposures,
        });
    }
    Ok(LendingAssessment {
        lacks_limits: (!all.has_limits).then_some(true),
        firms,
        alerts: alerts::find(&pending, &mut Finder::new(workspace), &found.view)?,
        asked: found.amount.filter(|_| is_undecided),
    })
}

/// How a firm has paid our invoices, the instalments of our loans and the invoices that we financed.
fn payment_record(workspace: &Workspace, firm: &PartyRef) -> Result<PaymentRecord> {
    let firm = subjects_of_firm(workspace, firm)?;
    let mut record = PaymentRecord::default();
    let mut worst_days = 0;
    // The rank of a paid item is its days late, and that of an overdue item is its due day.
    for (paid, overdue) in [(PAID_BY, OVERDUE_FROM), (REPAID_BY, ARREARS_OF)] {
        let model = read_model::current(workspace, paid.types)?;
        let today = i64::from(days::today(workspace).num_days_from_ce());
        for (days_late, count) in model.rank_counts(paid.name, &firm)? {
            if days_late == 0 {
                record.on_time += count;
            } else {
                record.late += count;
            }
            worst_days = days_late.max(worst_days);
        }
        for (due, count) in model.rank_counts(overdue.name, &firm)? {
            record.overdue += count;
            worst_days = (today - due).max(worst_days);
        }
    }
    record.worst_days = saturating_u32(worst_days.unsigned_abs());
    Ok(record)
}
