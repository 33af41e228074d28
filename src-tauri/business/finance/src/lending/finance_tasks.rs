//! Adds the Home tasks of a financing. A lender hears of concerns about the goods, and the seller of shipments that its
//! lenders cannot read or of a lapsed request. Both hear of the balance that a closed financing leaves.

use super::query::visibility::{Sharing, open_lenders};
use super::types::FinanceBalance;
use base::convert::parse_party;
use base::error::Result;
use goods::concerns::Finder;
use print::values;
use systems::State;
use systems::credit::view::FinanceStage;
use systems::shared::goods::PartyRef;
use systems::shared::money::Money;
use systems::view::FinanceView;
use workspace::hooks::home_entries::{entry_with_party, home_entry};
use workspace::hooks::system::HomeColumn;
use workspace::query::names;
use workspace::read_model::Derivation;

/// Adds the tasks of our side: as a lender, as the seller while lenders are involved, or as the seller of a lapsed
/// request.
pub(super) fn add(derivation: &Derivation<'_>, view: &FinanceView) -> Result<()> {
    let workspace = derivation.workspace;
    let lenders = open_lenders(view);
    if lenders.contains(&workspace.party()) {
        let mut found = Finder::deriving(derivation).of(derivation.subject)?.found;
        found.dedup_by_key(|concern| concern.kind);
        for concern in found {
            let code = format!("concern-{}", concern.kind.name());
            let task = home_entry(&code, Some(derivation.row.clone()), None, &[("number", concern.number)]);
            derivation.add_task(HomeColumn::Now, task);
        }
    } else if derivation.is_ours() && !lenders.is_empty() {
        let mut sharing = Sharing::read(derivation.pending, &view.invoice)?;
        for lender in lenders {
            let hidden = sharing.hidden_from(&lender, workspace.clock.now())?;
            // A task is only of use if we can grant access ourselves.
            if hidden.iter().any(|(_, can_grant)| *can_grant) {
                let name = names::display_name(workspace, &PartyRef::Party(lender))?;
                derivation.add_task(
                    HomeColumn::Watch,
                    entry_with_party("finance-unshared", derivation.row, None, name),
                );
            }
        }
        for expiry in sharing.expiries {
            derivation.expire_after(expiry);
        }
    } else if derivation.is_ours() && view.obstacle.as_deref() == Some("credit.invoice-over") {
        let state = derivation.pending.state(&view.invoice)?;
        let invoice = state.as_deref().and_then(State::invoice);
        // A request that ended because its invoice was settled or fell due needs no notice.
        if invoice.is_some_and(|invoice| !invoice.settled && !derivation.is_past(invoice.due)) {
            derivation.add_task(HomeColumn::Now, home_entry("finance-lapsed", None, None, &[]));
        }
    }
    Ok(())
}

/// Names the balance that a closed financing leaves the seller. No record says that it was paid out, so the note ends
/// when the financing is dormant.
pub(super) fn note_balance(derivation: &Derivation<'_>, view: &FinanceView, balance: &FinanceBalance) -> Result<()> {
    let us = derivation.workspace.party().to_string();
    let due = balance
        .to_seller
        .filter(|due| *due > 0 && view.stage == FinanceStage::Repaid);
    let (Some(amount), Some(offer)) = (due, view.offers.first()) else {
        return Ok(());
    };
    let (code, other) = if view.seller == us {
        ("finance-balance-due", &offer.lender)
    } else if offer.lender == us {
        ("finance-balance-owed", &view.seller)
    } else {
        return Ok(());
    };
    if let Some(other) = parse_party(other)
        && !derivation.is_dormant()
    {
        let mut entry = entry_with_party(
            code,
            derivation.row,
            None,
            names::display_name(derivation.workspace, &other)?,
        );
        let currency = balance.currency.clone();
        entry
            .names
            .insert("amount".to_owned(), values::money(&Money { amount, currency }));
        derivation.add_task(HomeColumn::Watch, entry);
    }
    Ok(())
}
