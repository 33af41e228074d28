//! Says who pays whom under a guarantee, and warns a creditor that is about to credit the wrong payer.

use super::sheet;
use base::error::Result;
use ledger::Party;
use print::values;
use std::collections::BTreeSet;
use systems::contracts::records::ObligationMet;
use systems::credit::records::{GuaranteePayment, GuaranteeStep};
use systems::shared::goods::PartyRef;
use systems::shared::money::Money;
use systems::{Payload, RuleSet, State};
use trade::billing::query::invoice::AMOUNT_FIELD;
use workspace::hooks::effects::{effect_message, party_effect};
use workspace::hooks::system::SigningContext;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::reads::if_here;
use workspace::signing::types::SigningEffect;

pub(crate) fn signing_effects(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    match signing.payload {
        Payload::GuaranteePayment(record) => payment_effects(signing, record),
        Payload::ObligationMet(record) => called_warnings(signing.workspace, record),
        _ => Ok(Vec::new()),
    }
}

fn payment_effects(signing: &SigningContext<'_>, record: &GuaranteePayment) -> Result<Vec<SigningEffect>> {
    let state = signing.workspace.pending_state(&record.guarantee)?;
    let Some((State::Guarantee(state), guarantor)) = state.as_deref().zip(record.guarantee.owner()) else {
        return Ok(Vec::new());
    };
    let code = match record.step {
        GuaranteeStep::Paid => "consequence.guarantee-paid",
        GuaranteeStep::Received if record.already_met => "consequence.guarantee-received-earlier",
        GuaranteeStep::Received => "consequence.guarantee-received",
        GuaranteeStep::Repaid => "consequence.guarantee-repaid",
        GuaranteeStep::Recovered => "consequence.guarantee-recovered",
    };
    let amount = signing.private.and_then(|private| private.get(AMOUNT_FIELD));
    let amount = amount.and_then(|amount| serde_json::from_value::<Money>(amount.clone()).ok());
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
    Ok(vec![effect_message(code, values)])
}

/// Marking a claim as met counts as the debtor's own payment.
fn called_warnings(workspace: &Workspace, record: &ObligationMet) -> Result<Vec<SigningEffect>> {
    if workspace.node.rule_status().current < RuleSet::Four {
        return Ok(Vec::new());
    }
    let pending = PendingView::new(workspace);
    let mut called = BTreeSet::new();
    for decoded in pending.history(&record.contract)? {
        if let Payload::GuaranteeCalled(call) = decoded.payload {
            called.insert(call.guarantee);
        }
    }
    let mut warnings = Vec::new();
    for subject in called {
        if let Some(guarantee) = if_here(sheet::read(&pending, &subject))?
            && guarantee
                .sheet
                .calls
                .iter()
                .any(|call| call.clause == record.clause && !call.is_closed)
            && let Some(guarantor) = subject.owner()
        {
            let warning = party_effect(workspace, "consequence.guarantee-open", &PartyRef::Party(guarantor))?;
            warnings.push(warning.with_value("number", names::number_of(&subject)));
        }
    }
    Ok(warnings)
}
