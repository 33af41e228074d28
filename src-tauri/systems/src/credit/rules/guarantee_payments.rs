//! Validates the payments under a guarantee and their voids. They outlast its expiry and its release.

use super::guarantee_state;
use crate::credit::records::{GuaranteePayment, GuaranteeStep};
use crate::credit::state::{GuaranteeCall, GuaranteeState};
use crate::shared::context::{Context, RecordMeta, Result, Violation, require};
use crate::shared::goods::PartyRef;
use crate::shared::overwritten::require_not_overtaken;
use crate::shared::void::{Void, require_consent};

fn call_of(guarantee: &GuaranteeState, clause: u8) -> Result<&GuaranteeCall> {
    let call = guarantee.calls.iter().find(|call| call.clause == clause);
    call.ok_or_else(|| Violation::new("credit.not-called", "clause"))
}

pub(super) fn check(meta: &RecordMeta<'_>, record: &GuaranteePayment, ctx: &Context<'_>) -> Result<()> {
    let guarantee = guarantee_state(&record.guarantee, ctx)?;
    require(record.contract == guarantee.contract, "credit.not-about", "contract")?;
    let author = guarantee.author_of(&record.guarantee, record.step);
    require(author == Some(*meta.party), "credit.payment-author", "payment")?;
    let call = call_of(guarantee, record.clause)?;
    let most = if record.step.is_recourse() {
        call.recourse()
    } else {
        call.unpaid()
    };
    require(record.share <= most, "credit.payment-share", "share")
}

/// A report binds nobody. The payer loses by the void of a confirmation, so it must agree.
pub(super) fn check_void(
    meta: &RecordMeta<'_>,
    void: &Void,
    record: &GuaranteePayment,
    ctx: &Context<'_>,
) -> Result<()> {
    let guarantee = guarantee_state(&record.guarantee, ctx)?;
    let payer = match record.step {
        GuaranteeStep::Paid | GuaranteeStep::Repaid => None,
        GuaranteeStep::Received => {
            require_not_overtaken(record.share <= call_of(guarantee, record.clause)?.recourse())?;
            record.guarantee.owner()
        }
        GuaranteeStep::Recovered => Some(guarantee.debtor),
    };
    payer.map_or(Ok(()), |payer| {
        require_consent(meta, void, &PartyRef::Party(payer), ctx)
    })
}
