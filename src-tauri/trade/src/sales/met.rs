//! New business with a partner that is a member now.

use super::types::{LineProduct, OrderInput, OrderPurpose};
use base::error::Result;
use goods::supply_chain::suppliers::Articles;
use ledger::Subject;
use systems::shared::goods::PartyRef;
use workspace::open_ledger::Workspace;
use workspace::query::{names, parties, twins};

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

/// Addresses a new purchase to the member and names its products, since it has no stock of ours. Returns the numbers
/// of our products for which its files name no single article.
pub(super) fn address_purchase(workspace: &Workspace, input: &mut OrderInput) -> Result<Vec<String>> {
    let mut unmatched = Vec::new();
    let is_new = input.order.is_none() && matches!(input.purpose, OrderPurpose::Purchase | OrderPurpose::Enquiry);
    let Some(seller) = input.party.as_ref().filter(|_| is_new) else {
        return Ok(unmatched);
    };
    let PartyRef::Party(member) = names::resolve(workspace, seller)? else {
        return Ok(unmatched);
    };
    let partner = match twins::partner_of(workspace, &member)? {
        None if *seller == PartyRef::Party(member) => parties::our_partners_linked_to(workspace, &member)?.pop(),
        // A caller that names a partner linked by hand still gets an entry of its own.
        met => met,
    };
    let Some(partner) = partner else { return Ok(unmatched) };
    input.party = Some(PartyRef::Party(member));
    let (articles, us) = (Articles::read(workspace, &partner)?.0, workspace.party());
    for line in &mut input.lines {
        let number = match &line.product {
            LineProduct::Known(product) if product.owner() != Some(us) => continue,
            LineProduct::Known(product) => names::number_of(product),
            LineProduct::New { number, .. } => number.clone(),
        };
        let mut found = articles
            .iter()
            .filter(|(_, ours)| *ours == number)
            .filter_map(|(theirs, _)| Subject::owned("product", &member, theirs).ok());
        match (found.next(), found.next()) {
            (Some(product), None) => line.product = LineProduct::Known(product),
            _ => unmatched.push(number),
        }
    }
    Ok(unmatched)
}
