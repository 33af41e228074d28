//! Compares a lender's confirmation of a payment with its earlier ones. A seller's receipt form does that from the
//! invoice's sheet, which a lender cannot read.

use super::amount_of;
use base::error::Result;
use systems::Payload;
use systems::marketplace::records::PaymentConfirmed;
use systems::shared::money::Money;
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::days::day_of_event;
use workspace::query::pending::PendingView;
use workspace::signing::types::SigningEffect;

/// The amount that a confirmation states, or else that of the buyer's report.
fn amount(workspace: &Workspace, confirmed: &PaymentConfirmed, stated: Option<Money>) -> Result<Option<Money>> {
    match (stated, confirmed.payment) {
        (None, Some(report)) => amount_of(workspace, &report),
        (stated, _) => Ok(stated),
    }
}

/// Warns if the payment may have been confirmed before, or if it settles the invoice with a date other than that of the
/// last money received.
pub(crate) fn warnings(
    pending: &PendingView<'_>,
    new: &PaymentConfirmed,
    stated: Option<Money>,
) -> Result<Vec<SigningEffect>> {
    let workspace = pending.workspace;
    let money = amount(workspace, new, stated)?;
    // An unknown amount counts as money; only a stated zero merely closes the invoice.
    let brings_money = |money: Option<&Money>| money.is_none_or(|money| money.amount != 0);
    let day = day_of_event(&new.at);
    let mut paid_on = brings_money(money.as_ref()).then_some(day);
    let mut repeated = None;
    for decoded in pending.history(&new.invoice)? {
        let Payload::PaymentConfirmed(earlier) = &decoded.payload else {
            continue;
        };
        let earlier_money = amount(workspace, earlier, amount_of(workspace, &decoded.stored.record.id())?)?;
        if !brings_money(earlier_money.as_ref()) {
            continue;
        }
        paid_on = paid_on.max(Some(day_of_event(&earlier.at)));
        // Two reports are two payments.
        let are_both_reported = earlier.payment.is_some() && new.payment.is_some();
        if money.is_some() && earlier_money == money && !are_both_reported {
            repeated = Some(day_of_event(&earlier.at));
        }
    }
    let mut warnings = Vec::new();
    if let Some(earlier_day) = repeated {
        warnings.push(effect_message("consequence.finance-repeated", []).with_value("day", earlier_day));
    }
    if let Some(paid_on) = paid_on
        && new.whole
        && paid_on != day
    {
        warnings.push(effect_message("consequence.finance-paid-on", []).with_value("day", paid_on));
    }
    Ok(warnings)
}
