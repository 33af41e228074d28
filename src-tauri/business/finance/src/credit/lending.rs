//! Previews what the steps of a loan bind to and how a financing closes, and warns a lender who is about to exceed its
//! own limit. *Exposure* is what we have at risk with a firm. A *one-sided* loan is with a partner that has no key and
//! signs nothing.

use crate::lending::query::exposure::Exposures;
use crate::lending::query::{balance, book, confirmations, figures, loan, schedule, under_correction};
use crate::lending::types::{FinanceBalance, LoanSchedule};
use base::convert::parse_party;
use base::error::{ErrorCode, Result, UserError};
use ledger::Subject;
use print::values;
use serde::de::DeserializeOwned;
use systems::Payload;
use systems::credit::records::{FinanceOffered, LoanStep, LoanUpdated};
use systems::marketplace::records::PaymentConfirmed;
use systems::marketplace::view::InvoiceStatus;
use systems::shared::goods::{LocalText, PartyRef};
use systems::shared::money::{Bps, Money};
use systems::view::FinanceView;
use trade::billing::query::invoice::AMOUNT_FIELD;
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::view_types::View;
use workspace::reads::if_on_this_device;
use workspace::signing::types::SigningEffect;

/// Stops a side from accepting a loan whose terms it cannot read, or whose instalments do not follow from them.
pub(super) fn unread_terms_error(workspace: &Workspace, payload: &Payload) -> Option<UserError> {
    let Payload::LoanUpdated(record) = payload else {
        return None;
    };
    let pending = workspace.pending();
    let is_read = || loan::read(&pending, &record.loan).is_ok_and(|loan| loan.sheet.schedule.is_some());
    (record.step == LoanStep::Accepted && !is_read()).then(|| UserError {
        retry: true,
        ..UserError::new(ErrorCode::LendingTermsUnread)
    })
}

/// Whether the buyer of a financed invoice has reported a payment that awaits the lender's confirmation. Closing the
/// financing first would leave that money out of its balance.
pub(super) fn has_reported_payment(workspace: &Workspace, finance: &FinanceView) -> Result<bool> {
    let invoice = workspace.pending().view(&finance.invoice)?;
    Ok(matches!(invoice, Some(View::Invoice(invoice)) if invoice.standing == InvoiceStatus::Reported))
}

/// Refuses to record a repayment while [`has_reported_payment`] holds.
pub(super) fn early_repayment_error(workspace: &Workspace, finance: &Subject) -> Result<Option<UserError>> {
    let Some(View::Finance(view)) = workspace.pending().view(finance)? else {
        return Ok(None);
    };
    Ok(has_reported_payment(workspace, &view)?.then(|| ErrorCode::LendingPaymentReported.into()))
}

/// A private field of the record under review.
fn entered<T: DeserializeOwned>(signing: &SigningContext<'_>, name: &str) -> Option<T> {
    base::json::from_value(signing.private?.get(name)?.clone()).ok()
}

fn money(amount: i64, currency: &str) -> LocalText {
    let currency = currency.to_owned();
    values::money(&Money { amount, currency })
}

pub(super) fn signing_effects(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    let workspace = signing.workspace;
    match signing.payload {
        Payload::LoanProposed(record) => {
            let stated = entered(signing, AMOUNT_FIELD).zip(entered(signing, loan::TERMS_FIELD));
            match stated.and_then(|(amount, terms)| schedule::build(amount, terms).ok()) {
                Some(schedule) => agreement_effects(signing, [&record.lender, &record.borrower], &schedule),
                None => Ok(Vec::new()),
            }
        }
        Payload::LoanUpdated(record) => step_effects(signing, record),
        Payload::FinanceOffered(record) => advance_limit_effects(workspace, record),
        Payload::FinanceDrawn(record) => payout_limit_effects(signing, &record.finance),
        Payload::FinanceRepaid(record) => repayment_effects(workspace, &record.finance),
        Payload::PaymentConfirmed(record) => payment_effects(signing, record),
        Payload::FinanceDeclined(_) => Ok(vec![effect_message("consequence.finance-declined", [])]),
        Payload::GuaranteeOffered(record) => {
            let value = entered(signing, AMOUNT_FIELD);
            limit_effects(workspace, &[PartyRef::Party(record.debtor)], value, record.cap)
        }
        _ => Ok(Vec::new()),
    }
}

/// What each side pays once the loan is agreed.
fn agreement_effects(
    signing: &SigningContext<'_>,
    [lender, borrower]: [&PartyRef; 2],
    schedule: &LoanSchedule,
) -> Result<Vec<SigningEffect>> {
    let workspace = signing.workspace;
    let amount = &schedule.amount;
    let lends = *lender == PartyRef::Party(*signing.us);
    let (code, other) = if lends {
        ("consequence.loan-lent", borrower)
    } else {
        ("consequence.loan-borrowed", lender)
    };
    let values = [
        ("party", names::display_name(workspace, other)?),
        ("amount", values::money(amount)),
        ("total", money(schedule.total, &amount.currency)),
        ("interest", money(schedule.total - amount.amount, &amount.currency)),
    ];
    let last = schedule::instalments(schedule).last().map(|last| last.due.to_string());
    let mut effects = vec![effect_message(code, values).with_value("by", last.unwrap_or_default())];
    if lends {
        effects.extend(limit_effects(
            workspace,
            std::slice::from_ref(borrower),
            Some(amount.clone()),
            Bps::WHOLE,
        )?);
    } else if matches!(lender, PartyRef::Party(_)) {
        // Only a lender on the ledger can declare a default that reaches our score.
        effects.push(effect_message("consequence.loan-default-risk", []));
    }
    Ok(effects)
}

/// What a step of a loan means in money. Nothing is said while its terms cannot be read here.
fn step_effects(signing: &SigningContext<'_>, record: &LoanUpdated) -> Result<Vec<SigningEffect>> {
    // The loan may be signed together with this step.
    let Some(loan) = if_on_this_device(loan::read(&signing.workspace.pending(), &record.loan))? else {
        return Ok(Vec::new());
    };
    let state = &loan.state;
    let sheet = &loan.sheet;
    let Some(schedule) = &sheet.schedule else {
        return Ok(Vec::new());
    };
    let left = sheet
        .open
        .saturating_sub(entered::<Money>(signing, AMOUNT_FIELD).map_or(0, |money| money.amount));
    let (code, amount) = match record.step {
        LoanStep::Accepted => return agreement_effects(signing, [&state.lender, &state.borrower], schedule),
        LoanStep::PaidOut => ("consequence.loan-paid-out", schedule.amount.amount),
        LoanStep::Received => ("consequence.loan-received", schedule.amount.amount),
        LoanStep::RepaymentConfirmed => ("consequence.loan-left", left),
        LoanStep::Settled => ("consequence.loan-waived", left),
        LoanStep::Defaulted if !state.is_one_sided() => ("consequence.loan-defaulted", sheet.overdue),
        LoanStep::Contested => ("consequence.loan-contested", 0),
        _ => return Ok(Vec::new()),
    };
    let effect = |code, amount| effect_message(code, [("amount", money(amount, &schedule.amount.currency))]);
    let mut effects = vec![effect(code, amount)];
    if record.step == LoanStep::PaidOut {
        effects.extend(payout_limit_effects(signing, &record.loan)?);
    }
    if record.step == LoanStep::RepaymentConfirmed {
        // Warn of a repayment above both the borrower's report and the arrears plus the next instalment.
        let coming = schedule.lines.iter().filter(|line| line.days_late == 0);
        let next = coming.map(|line| line.amount() - line.paid).find(|open| *open > 0);
        let expected = sheet.overdue + next.unwrap_or_default();
        if sheet.open.saturating_sub(left) > expected.max(sheet.reported) {
            effects.push(effect("consequence.loan-prepaid", expected));
        }
        if !state.is_one_sided() {
            effects.push(effect_message("consequence.loan-needs-consent", []));
        }
    }
    Ok(effects)
}

/// The effects of a lender's confirmation. One that settles the invoice closes its financing, however little it is.
fn payment_effects(signing: &SigningContext<'_>, record: &PaymentConfirmed) -> Result<Vec<SigningEffect>> {
    // The seller owns the invoice; its own confirmations are explained by the receipt's review.
    if record.invoice.owner() == Some(*signing.us) {
        return Ok(Vec::new());
    }
    let pending = signing.workspace.pending();
    let Some(View::Invoice(invoice)) = pending.view(&record.invoice)? else {
        return Ok(Vec::new());
    };
    let Some(finance) = &invoice.pledged else {
        return Ok(Vec::new());
    };
    let stated: Option<Money> = entered(signing, AMOUNT_FIELD);
    let mut effects = confirmations::warnings(&pending, record, stated.clone())?;
    if !record.whole {
        return Ok(effects);
    }
    let balance = if_on_this_device(balance::read(&pending, finance))?.flatten();
    let mut paid = None;
    if let Some(balance) = &balance
        && let Some(before) = balance.received
    {
        let invoiced = Money {
            amount: balance.invoiced,
            currency: balance.currency.clone(),
        };
        paid = balance::confirmed_amount(signing.workspace, record, stated, &invoiced, before)?;
    }
    let if_short = "consequence.finance-short";
    effects.extend(closing_effects(signing.workspace, finance, balance, paid, if_short)?);
    Ok(effects)
}

fn repayment_effects(workspace: &Workspace, finance: &Subject) -> Result<Vec<SigningEffect>> {
    let balance = if_on_this_device(balance::read(&workspace.pending(), finance))?.flatten();
    closing_effects(workspace, finance, balance, Some(0), "consequence.loan-repaid")
}

/// States the balance with which a financing closes after the last payment `paid`. `if_short` is the code of the
/// message for a balance that the seller owes.
fn closing_effects(
    workspace: &Workspace,
    finance: &Subject,
    balance: Option<FinanceBalance>,
    paid: Option<i64>,
    if_short: &str,
) -> Result<Vec<SigningEffect>> {
    let to_seller = balance.as_ref().and_then(|balance| balance.after_payment(paid?));
    let (Some(balance), Some(to_seller), Some(seller)) = (balance, to_seller, finance.owner()) else {
        return Ok(vec![effect_message("consequence.finance-balance-unknown", [])]);
    };
    let code = if to_seller < 0 {
        if_short
    } else {
        "consequence.finance-covered"
    };
    let values = [
        ("party", names::display_name(workspace, &PartyRef::Party(seller))?),
        ("amount", money(to_seller.saturating_abs(), &balance.currency)),
    ];
    Ok(vec![effect_message(code, values)])
}

/// Checks an offered advance against our limits for both seller and buyer, since either may have to repay it.
fn advance_limit_effects(workspace: &Workspace, offer: &FinanceOffered) -> Result<Vec<SigningEffect>> {
    let Some(found) = figures::read(&workspace.pending(), &offer.finance)? else {
        return Ok(Vec::new());
    };
    let View::Finance(view) = found.view else {
        return Ok(Vec::new());
    };
    let firms: Vec<PartyRef> = parse_party(&view.seller).into_iter().chain(view.payer).collect();
    limit_effects(workspace, &firms, found.amount, offer.advance)
}

/// Warns only of limits that are already exceeded, because the payout has counted as exposure since it was agreed.
fn payout_limit_effects(signing: &SigningContext<'_>, position: &Subject) -> Result<Vec<SigningEffect>> {
    // The read model does not know the planned steps of a correction.
    if !signing.workspace.node.planned().is_empty() {
        return Ok(Vec::new());
    }
    let Some(found) = if_on_this_device(figures::read(&signing.workspace.pending(), position))?.flatten() else {
        return Ok(Vec::new());
    };
    let (Some((borrower, debtor)), Some(amount)) = (book::obligors(&found.view, signing.us), found.amount) else {
        return Ok(Vec::new());
    };
    let firms = Vec::from_iter(std::iter::once(borrower).chain(debtor));
    let exposures = Exposures::read(signing.workspace)?.limited(&firms, &amount.currency)?;
    let exceeded = exposures.into_iter().filter(|exposure| exposure.exceeds_with(0));
    Ok(Vec::from_iter(exceeded.map(|exposure| {
        let values = [
            ("party", exposure.firm.name),
            ("amount", money(exposure.total, &exposure.currency)),
            ("limit", money(exposure.limit.unwrap_or_default(), &exposure.currency)),
        ];
        effect_message("consequence.lending-limit-exceeded", values)
    })))
}

/// A warning for each of these firms whose limit a share of this value would exceed, or is in another currency.
fn limit_effects(
    workspace: &Workspace,
    firms: &[PartyRef],
    value: Option<Money>,
    share: Bps,
) -> Result<Vec<SigningEffect>> {
    let Some(mut more) = value else {
        return Ok(Vec::new());
    };
    more.amount = share.of(more.amount);
    let all = Exposures::read(workspace)?;
    let exposures = all.limited(firms, &more.currency)?;
    let mut warnings = Vec::new();
    if !all.has_limits || exposures.iter().any(|exposure| all.is_unchecked(exposure)) {
        warnings.push(effect_message("consequence.lending-limits-unchecked", []));
    }
    for exposure in exposures {
        if let Some(numbers) = under_correction::numbers(&workspace.pending(), Some(&exposure.firm.id))? {
            warnings.push(
                effect_message("consequence.lending-under-correction", []).with_value("numbers", numbers.join(", ")),
            );
        }
        let (code, amount) = if exposure.currency != more.currency {
            ("consequence.lending-limit-currency", more.amount)
        } else if exposure.exceeds_with(more.amount) {
            ("consequence.lending-limit", exposure.total.saturating_add(more.amount))
        } else {
            continue;
        };
        let values = [
            ("party", exposure.firm.name),
            ("amount", money(amount, &more.currency)),
            ("limit", money(exposure.limit.unwrap_or_default(), &exposure.currency)),
        ];
        warnings.push(effect_message(code, values));
    }
    Ok(warnings)
}
