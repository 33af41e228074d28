//! Collects what a lender knows from its own dealings about the borrower and the debtor of a request.

use super::{alerts, book, figures, firm};
use crate::lending::types::{AssessedFirm, LendingAssessment, PaymentRecord};
use base::convert::parse_subject;
use base::error::Result;
use ledger::Subject;
use systems::State;
use systems::credit::records::credit_file;
use systems::credit::view::{FinanceStage, InquiryStage, LoanStage};
use systems::shared::goods::PartyRef;
use trade::billing::query::book::{OrderBook, orders_between};
use workspace::open_ledger::Workspace;
use workspace::query::names::resolve;
use workspace::query::pending::PendingView;
use workspace::query::rows;
use workspace::query::view_types::View;

/// The newest financings and loans that are examined.
const MAX_POSITIONS: u32 = 2_000;
/// The newest orders of one firm whose invoices are examined.
const MAX_ORDERS: usize = 200;

impl PaymentRecord {
    fn add(&mut self, days_late: u32, is_paid: bool) {
        match (days_late, is_paid) {
            (0, false) => {}
            (0, true) => self.on_time += 1,
            (_, true) => self.late += 1,
            (_, false) => self.overdue += 1,
        }
        self.worst_days = self.worst_days.max(days_late);
    }
}

/// The assessment of a financing or loan; empty unless we are its lender.
pub(crate) fn assess(workspace: &Workspace, subject: &str) -> Result<LendingAssessment> {
    let pending = PendingView::new(workspace);
    let found = figures::read(&pending, &parse_subject(subject)?)?;
    let sides = found
        .as_ref()
        .and_then(|found| book::obligors(&found.view, &workspace.party()));
    let (Some(found), Some((borrower, debtor))) = (found, sides) else {
        return Ok(LendingAssessment::default());
    };
    let is_undecided = match &found.view {
        View::Finance(finance) => finance.stage == FinanceStage::Asked,
        View::Loan(loan) => loan.stage == LoanStage::Proposed,
        _ => false,
    };
    let (ours, has_limits) = book::read_for_alerts(&pending)?;
    let all = ours.exposures;
    let mut firms = Vec::new();
    for (who, is_debtor) in std::iter::once((borrower, false)).chain(debtor.map(|debtor| (debtor, true))) {
        let firm = firm(workspace, &who)?;
        let mut exposures: Vec<_> = all.iter().filter(|one| one.firm.id == firm.id).cloned().collect();
        if let Some(asked) = &found.amount
            && exposures.iter().all(|one| one.currency != asked.currency)
        {
            exposures.insert(0, book::no_exposure(&firm, &asked.currency));
        }
        firms.push(AssessedFirm {
            payments: invoice_payments(&pending, &firm.id)?,
            inquiry: answered_inquiry(&pending, &firm.id)?,
            firm,
            is_debtor,
            exposures,
        });
    }
    add_lending_payments(&pending, &mut firms)?;
    Ok(LendingAssessment {
        lacks_limits: (!has_limits).then_some(true),
        firms,
        alerts: alerts::find(&pending, &found.view)?,
        asked: found.amount.filter(|_| is_undecided),
    })
}

/// How a firm has paid our own invoices.
fn invoice_payments(pending: &PendingView<'_>, buyer: &PartyRef) -> Result<PaymentRecord> {
    let mut record = PaymentRecord::default();
    for row in orders_between(pending, &pending.workspace.party(), buyer)?
        .iter()
        .take(MAX_ORDERS)
    {
        let invoices = OrderBook::find(pending, &parse_subject(&row.subject)?)?.map(|book| book.invoices);
        for balance in invoices.into_iter().flatten().filter_map(|sheet| sheet.balance) {
            record.add(balance.days_late, balance.paid_on.is_some());
        }
    }
    Ok(record)
}

/// Adds the instalments of our loans, and the invoices that we financed, to the record of each firm that owed them.
fn add_lending_payments(pending: &PendingView<'_>, firms: &mut [AssessedFirm]) -> Result<()> {
    let (workspace, us) = (pending.workspace, pending.workspace.party());
    for row in rows::newest_with_outbox(workspace, &["finance", "loan"], "all", MAX_POSITIONS)? {
        let subject = parse_subject(&row.subject)?;
        // A validator holds every firm's.
        let is_named = |state: &State| state.links().contains(&Subject::party(&us));
        if !pending.try_state(&subject)?.is_some_and(|state| is_named(&state)) {
            continue;
        }
        let Some(found) = figures::read(pending, &subject)? else {
            continue;
        };
        let Some((borrower, debtor)) = book::obligors(&found.view, &us) else {
            continue;
        };
        for who in std::iter::once(borrower).chain(debtor) {
            let who = resolve(workspace, &who)?;
            for assessed in firms.iter_mut().filter(|assessed| assessed.firm.id == who) {
                for (days_late, is_paid) in &found.payments {
                    assessed.payments.add(*days_late, *is_paid);
                }
            }
        }
    }
    Ok(())
}

fn answered_inquiry(pending: &PendingView<'_>, about: &PartyRef) -> Result<Option<String>> {
    use InquiryStage::{Consented, ProofRead, Proved, Read};
    let PartyRef::Party(party) = about else {
        return Ok(None);
    };
    let rows = rows::newest_created_by(pending.workspace, "inquiry", &pending.workspace.party())?;
    for row in rows {
        if let Some(State::Inquiry(inquiry)) = pending.try_state(&parse_subject(&row.subject)?)?.as_deref()
            && inquiry.file == credit_file(party)
            && matches!(inquiry.stage, Consented | Read | Proved | ProofRead)
        {
            return Ok(Some(row.subject));
        }
    }
    Ok(None)
}
