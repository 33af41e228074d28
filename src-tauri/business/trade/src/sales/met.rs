//! New business with a partner that is a member now.

use crate::orders::types::{OrderInput, OrderPurpose};
use base::error::Result;
use systems::shared::goods::PartyRef;
use workspace::open_ledger::Workspace;
use workspace::query::{names, twins};

/// Who gets a partner's new business: the member that it has become, or else its survivor. A sale to a member needs
/// a quotation, so after a link by hand it stays with the partner.
pub(super) fn successor(workspace: &Workspace, who: &PartyRef, is_sale: bool) -> Result<PartyRef> {
    match names::resolve(workspace, who)? {
        PartyRef::Party(member) if !is_sale || twins::partner_of(workspace, &member)?.is_some() => {
            Ok(PartyRef::Party(member))
        }
        _ => names::survivor(workspace, who),
    }
}

/// Addresses a new purchase to the member. A caller that names a partner linked by hand still gets an entry of its own.
pub(super) fn address_purchase(workspace: &Workspace, input: &mut OrderInput) -> Result<()> {
    let is_new = input.order.is_none() && matches!(input.purpose, OrderPurpose::Purchase | OrderPurpose::Enquiry);
    if let Some(seller) = input.party.as_ref().filter(|_| is_new)
        && let PartyRef::Party(member) = names::resolve(workspace, seller)?
        && twins::partner_of(workspace, &member)?.is_some()
    {
        input.party = Some(PartyRef::Party(member));
    }
    Ok(())
}
