//! Says who pays whom under a guarantee, and warns a creditor that is about to credit the wrong payer.
//! The guarantor pays the creditor (`Paid`, confirmed by `Received`), and the debtor repays the guarantor (`Repaid`,
//! confirmed by `Recovered`). A *set-off* meets a contract's clause by deducting its amount from an invoice.

use crate::lending::query::guarantee;
use base::error::Result;
use ledger::{Party, Subject};
use print::values;
use std::collections::BTreeSet;
use systems::credit::records::{GuaranteePayment, GuaranteeStep};
use systems::shared::goods::PartyRef;
use systems::shared::money::Money;
use systems::{Payload, State};
use trade::billing::query::invoice::AMOUNT_FIELD;
use trade::billing::set_off;
use workspace::hooks::effects::{effect_message, party_effect};
use workspace::hooks::system::SigningContext;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::reads::if_on_this_device;
use workspace::signing::types::SigningEffect;

pub(crate) fn signing_effects(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    match signing.payload {
        Payload::GuaranteePayment(record) => payment_effects(signing, record),
        Payload::GuaranteeCalled(call) => set_off_warnings(signing.workspace, &call.guarantee, call.clause),
        Payload::ObligationMet(met) => called_warnings(
            signing.workspace,
            &met.contract,
            met.clause,
            "consequence.guarantee-open",
        ),
        _ => match signing.private.and_then(trade::billing::query::invoice::clause_in) {
            Some(source) => called_warnings(
                signing.workspace,
                &source.contract,
                source.clause,
                "consequence.guarantee-also-called",
            ),
            None => Ok(Vec::new()),
        },
    }
}

fn payment_effects(signing: &SigningContext<'_>, record: &GuaranteePayment) -> Result<Vec<SigningEffect>> {
    let state = signing.workspace.pending().state(&record.guarantee)?;
    let Some((State::Guarantee(state), guarantor)) = state.as_deref().zip(record.guarantee.owner()) else {
        return Ok(Vec::new());
    };
    let code = match record.step {
        GuaranteeStep::Paid if is_closed(signing.workspace, record)? => "consequence.guarantee-paid-earlier",
        GuaranteeStep::Paid => "consequence.guarantee-paid",
        GuaranteeStep::Received if record.already_met => "consequence.guarantee-received-earlier",
        GuaranteeStep::Received => "consequence.guarantee-received",
        GuaranteeStep::Repaid => "consequence.guarantee-repaid",
        GuaranteeStep::Recovered => "consequence.guarantee-recovered",
    };
    let amount = signing.private.and_then(|private| private.get(AMOUNT_FIELD));
    let amount = amount.and_then(|amount| base::json::from_value::<Money>(amount.clone()).ok());
    let amount = amount.map_or_else(
        || values::share_of_value(record.share, None),
        |money| values::money(&money),
    );
    let name = |party: Party| names::display_name(signing.workspace, &PartyRef::Party(party));
    let values = [
        ("amount", amount),
        ("guarantor", name(guarantor)?),
        ("creditor", name(state.creditor)?),
        ("debtor", name(state.debtor)?),
    ];
    let mut effects = vec![effect_message(code, values)];
    if record.step == GuaranteeStep::Received {
        effects.extend(set_off_warnings(signing.workspace, &record.guarantee, record.clause)?);
    }
    Ok(effects)
}

/// Warns if a set-off covers some of the clause. A set-off is sealed, so neither the rules nor the guarantor know of
/// it.
fn set_off_warnings(workspace: &Workspace, guarantee: &Subject, clause: u8) -> Result<Vec<SigningEffect>> {
    let state = workspace.pending().state(guarantee)?;
    let Some(State::Guarantee(state)) = state.as_deref() else {
        return Ok(Vec::new());
    };
    let covered = if_on_this_device(set_off::covered(&workspace.pending(), &state.contract, clause))?.flatten();
    let warning = |amount: Money| effect_message("consequence.guarantee-set-off", [("amount", values::money(&amount))]);
    Ok(Vec::from_iter(covered.map(warning)))
}

/// Whether the call is owed no more, so that the record can only be about an earlier payment.
fn is_closed(workspace: &Workspace, record: &GuaranteePayment) -> Result<bool> {
    let guarantee = if_on_this_device(guarantee::read(&workspace.pending(), &record.guarantee))?;
    let calls = guarantee.map(|guarantee| guarantee.sheet.calls).unwrap_or_default();
    Ok(calls.iter().any(|call| call.clause == record.clause && call.is_closed))
}

/// A warning for each guarantor that is called for a clause which is about to be met in another way.
fn called_warnings(workspace: &Workspace, contract: &Subject, clause: u8, code: &str) -> Result<Vec<SigningEffect>> {
    let pending = workspace.pending();
    let mut called = BTreeSet::new();
    for decoded in pending.history(contract)? {
        if let Payload::GuaranteeCalled(call) = decoded.payload {
            called.insert(call.guarantee);
        }
    }
    let mut warnings = Vec::new();
    for subject in called {
        if let Some(guarantee) = if_on_this_device(guarantee::read(&pending, &subject))?
            && guarantee
                .sheet
                .calls
                .iter()
                .any(|call| call.clause == clause && !call.is_closed)
            && let Some(guarantor) = subject.owner()
        {
            let warning = party_effect(workspace, code, &PartyRef::Party(guarantor))?;
            warnings.push(warning.with_value("number", names::number_of(&subject)));
        }
    }
    Ok(warnings)
}
