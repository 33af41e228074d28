//! The tasks on Home of the three firms of a called guarantee. Each call has a *claim*, which the guarantor owes the
//! creditor, and a *recourse*, which the debtor owes the guarantor for what that has paid.

use crate::lending::query::guarantee::Guarantee;
use crate::lending::types::GuaranteeDebt;
use base::error::Result;
use ledger::Party;
use print::values;
use systems::shared::goods::PartyRef;
use systems::shared::money::Money;
use workspace::hooks::home_entries::entry_with_party;
use workspace::hooks::system::HomeColumn;
use workspace::query::names;
use workspace::read_model::Derivation;

/// The two sides of a debt, each with the code of its task while that is unpaid.
struct Sides {
    payer: Party,
    payer_code: &'static str,
    payee: Party,
    payee_code: &'static str,
}

pub(crate) fn add(derivation: &Derivation<'_>, guarantee: &Guarantee) -> Result<()> {
    let Some(guarantor) = derivation.subject.owner() else {
        return Ok(());
    };
    let of_claim = Sides {
        payer: guarantor,
        payer_code: "guarantee-owed",
        payee: guarantee.state.creditor,
        payee_code: "guarantee-unpaid",
    };
    let of_recourse = Sides {
        payer: guarantee.state.debtor,
        payer_code: "recourse-owed",
        payee: guarantor,
        payee_code: "recourse-unpaid",
    };
    for call in &guarantee.sheet.calls {
        add_debt(derivation, &of_claim, &call.claim, !call.is_closed)?;
        if let Some(recourse) = &call.recourse {
            add_debt(derivation, &of_recourse, recourse, true)?;
        }
    }
    Ok(())
}

/// Adds our tasks for one debt: its payment while it `is_owed`, and in any case the confirmation of a reported payment.
fn add_debt(derivation: &Derivation<'_>, sides: &Sides, debt: &GuaranteeDebt, is_owed: bool) -> Result<()> {
    let us = derivation.workspace.party();
    let add = |column: HomeColumn, code: &str, amount: Option<Money>| -> Result<()> {
        let other = if us == sides.payer { sides.payee } else { sides.payer };
        let name = names::display_name(derivation.workspace, &PartyRef::Party(other))?;
        let amount = amount.map_or_else(
            || values::share_of_value(debt.share, None),
            |money| values::money(&money),
        );
        let mut task = entry_with_party(code, derivation.row, None, name);
        task.names.insert("amount".to_owned(), amount);
        derivation.add_task(column, task);
        Ok(())
    };
    if is_owed && debt.awaits_payer() {
        if us == sides.payer {
            add(HomeColumn::Now, sides.payer_code, debt.unreported())?;
        } else if us == sides.payee {
            add(HomeColumn::Waiting, sides.payee_code, debt.unreported())?;
        }
    }
    if debt.reported.is_some() {
        if us == sides.payer {
            add(HomeColumn::Waiting, "guarantee-unconfirmed", debt.reported.clone())?;
        } else if us == sides.payee {
            add(HomeColumn::Now, "guarantee-confirm", debt.reported.clone())?;
        }
    }
    Ok(())
}
