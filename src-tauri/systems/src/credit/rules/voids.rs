//! Validates the voids of payouts and repayments. The other side must agree to each.

use super::{finance_state, guarantee_payments, invoice_facts};
use crate::credit::records::{FinanceDrawn, FinanceRepaid, LoanUpdated};
use crate::credit::state::{FinanceStage, LoanStage};
use crate::shared::context::{Context, RecordMeta, Result, Violation, require};
use crate::shared::goods::PartyRef;
use crate::shared::money::Bps;
use crate::shared::overwritten::{require_current, require_not_overtaken};
use crate::shared::void::{Void, require_consent};
use crate::{Payload, State};
use ledger::Subject;

pub(super) fn check(meta: &RecordMeta<'_>, void: &Void, ctx: &Context<'_>) -> Result<()> {
    match &*void.original {
        Payload::LoanUpdated(step) if step.step.is_voidable() => check_loan(meta, void, step, ctx),
        Payload::FinanceDrawn(FinanceDrawn { finance, .. }) | Payload::FinanceRepaid(FinanceRepaid { finance, .. }) => {
            check_financing(meta, void, finance, ctx)
        }
        Payload::GuaranteePayment(payment) => guarantee_payments::check_void(meta, void, payment, ctx),
        _ => Err(Violation::new("shared.void-kind", "original")),
    }
}

fn check_loan(meta: &RecordMeta<'_>, void: &Void, step: &LoanUpdated, ctx: &Context<'_>) -> Result<()> {
    let State::Loan(loan) = ctx.require_state(&step.loan, "loan")? else {
        return Err(Violation::subject_type("loan"));
    };
    require_current(&void.overwritten, &loan.figures())?;
    let next = loan.set_back(&void.overwritten);
    let is_untouched = !next.acknowledged && !next.defaulted && next.repaid == Bps(0);
    require_not_overtaken(match next.stage {
        LoanStage::Proposed | LoanStage::Agreed => is_untouched,
        LoanStage::Running | LoanStage::Defaulted | LoanStage::Repaid => next.repaid.max(next.reported) <= Bps::WHOLE,
        LoanStage::Settled | LoanStage::Cancelled => false,
    })?;
    // A loan that one firm keeps alone binds nobody else.
    let mut sides = [&loan.lender, &loan.borrower]
        .into_iter()
        .filter(|_| !loan.is_one_sided());
    sides.try_for_each(|side| require_consent(meta, void, side, ctx))
}

fn check_financing(meta: &RecordMeta<'_>, void: &Void, subject: &Subject, ctx: &Context<'_>) -> Result<()> {
    let finance = finance_state(subject, ctx)?;
    let reached = match *void.original {
        Payload::FinanceRepaid(_) => FinanceStage::Repaid,
        _ if finance.is_lender(meta.party) => FinanceStage::Sent,
        _ => FinanceStage::Drawn,
    };
    require_not_overtaken(finance.stage == reached)?;
    require_current(&void.overwritten, &finance.figures())?;
    if reached == FinanceStage::Repaid {
        require(
            void.pledge.as_ref() == Some(&finance.invoice),
            "credit.not-about",
            "pledge",
        )?;
        let invoice = invoice_facts(&finance.invoice, ctx)?;
        require(invoice.pledged.is_none(), "credit.invoice-pledged", "pledge")?;
        require_not_overtaken(invoice.owed && !invoice.settled)?;
    }
    let mut sides = finance.offers.iter().map(|offer| offer.lender).chain(subject.owner());
    sides.try_for_each(|side| require_consent(meta, void, &PartyRef::Party(side), ctx))
}
