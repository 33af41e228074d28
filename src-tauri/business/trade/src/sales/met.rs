//! Decides whom a new document addresses if a partner has become a member of our ledger, or was merged into another.
//!
//! A *partner* is a firm that we have only noted; a *member* signs on the ledger itself. A person may link the two by
//! hand. `twins::partner_of` finds only the stronger link: the partner under which we took that member's files.

use crate::orders::types::{OrderInput, OrderPurpose};
use base::error::Result;
use systems::shared::goods::PartyRef;
use workspace::open_ledger::Workspace;
use workspace::query::{names, twins};

/// The firm that gets a partner's new business: the member that it has become, or else the partner that it was merged
/// into. A sale to a member needs a quotation first, so sales stay with a partner that was only linked by hand.
pub(super) fn successor(workspace: &Workspace, who: &PartyRef, is_sale: bool) -> Result<PartyRef> {
    match names::resolve(workspace, who)? {
        PartyRef::Party(member) if !is_sale || twins::partner_of(workspace, &member)?.is_some() => {
            Ok(PartyRef::Party(member))
        }
        _ => names::survivor(workspace, who),
    }
}

/// Addresses a new purchase to the member whose files we took under this partner. A partner that was only linked by
/// hand stays as the caller has named it.
pub(super) fn address_purchase(workspace: &Workspace, input: &mut OrderInput) -> Result<()> {
    let is_new = input.order.is_none() && matches!(input.purpose, OrderPurpose::Purchase | OrderPurpose::Enquiry);
    if is_new
        && let Some(seller) = &input.party
        && let PartyRef::Party(member) = names::resolve(workspace, seller)?
        && twins::partner_of(workspace, &member)?.is_some()
    {
        input.party = Some(PartyRef::Party(member));
    }
    Ok(())
}
