//! Tells a lender what stands against the goods that it finances, and a seller what its lenders cannot read.

use super::sharing::{Sharing, open_lenders};
use base::convert::parse_subject;
use base::error::Result;
use goods::concerns::Finder;
use systems::State;
use systems::shared::goods::PartyRef;
use systems::view::FinanceView;
use workspace::hooks::home_entries::{entry_with_party, home_entry};
use workspace::hooks::system::HomeColumn;
use workspace::query::names;
use workspace::read_model::Derivation;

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
        let mut sharing = Sharing::read(derivation.pending, &parse_subject(&view.invoice)?)?;
        for lender in lenders {
            let hidden = sharing.hidden_from(&lender, workspace.clock.now())?;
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
        let state = derivation
            .pending
            .confirmed_or_new_state(&parse_subject(&view.invoice)?)?;
        let invoice = state.as_deref().and_then(State::invoice);
        if invoice.is_some_and(|invoice| !invoice.settled && !derivation.is_past(invoice.due)) {
            derivation.add_task(HomeColumn::Now, home_entry("finance-lapsed", None, None, &[]));
        }
    }
    Ok(())
}
