//! Lists an order in the read model by its sides and products, with the facts of its list.
//!
//! `relate(ROLE, target)` files the order in an index under that target: `SOLD_TO` under a customer lists the sales to
//! that customer. The *facts* are what the order's row in a list shows.

use super::outstanding::remind_of_cancelled_goods;
use super::warnings::{CUSTOMER_REFERENCE, reference_key};
use super::{customer_articles, deadline, facts};
use crate::billing::query::book::sides_of;
use crate::orders::roles::{ORDER_KIND, PURCHASES, SALES};
use base::error::Result;
use systems::SubjectType;
use systems::marketplace::state::OrderStage;
use systems::shared::goods::PartyRef;
use workspace::query::list_types::TradeFacts;
use workspace::query::names::subject_of;
use workspace::query::view_types::View;
use workspace::read_model::roles::{BOUGHT_FROM, SOLD_TO, TRADED_PRODUCT};
use workspace::read_model::{Derivation, Role};

/// The quotations and sales that we have written, under the empty target.
pub(super) const OWN_SALE: Role = Role::new("own-sale", &[SubjectType::Order]);

/// Derives the rows of an order. Returns the other side's number for it.
pub(crate) fn order(derivation: &Derivation<'_>) -> Result<Option<String>> {
    let Derivation { workspace, row, .. } = *derivation;
    let due = deadline::derive(derivation)?;
    let Some((seller, buyer)) = sides(derivation)? else {
        return Ok(None);
    };
    let us = workspace.party();
    let sells = seller == PartyRef::Party(us);
    let buys = buyer == PartyRef::Party(us);
    if sells {
        derivation.relate(SOLD_TO, subject_of(&buyer).as_str());
    }
    if buys {
        derivation.relate(BOUGHT_FROM, subject_of(&seller).as_str());
    }
    if (sells || buys) && row.vacant.is_none() {
        derivation.relate_ranked(ORDER_KIND, if sells { SALES } else { PURCHASES }, 0, None);
    }
    let (Some(found), Some(View::Order(view))) = (derivation.found()?, derivation.view()?) else {
        derivation.set_facts(TradeFacts::default(), None);
        return Ok(None);
    };
    derivation.expire_after_each(&view.until);
    // Another firm's product concerns us because we trade in it.
    for line in &view.lines {
        if (sells || buys) && line.product.owner() != Some(us) {
            derivation.relate(TRADED_PRODUCT, line.product.as_str());
        }
    }
    let facts = facts::of_view(workspace, view, &found.records, row)?;
    if sells {
        customer_articles::derive(derivation, view, &found.records)?;
        derivation.or_mark_unreadable(remind_of_cancelled_goods(derivation, view))?;
    }
    if sells && derivation.is_ours() {
        derivation.relate(OWN_SALE, "");
    }
    let reference = facts.reference.clone();
    // Lets `warnings` notice a customer's order that is entered twice. Only an agreed sale occupies its number.
    if sells
        && view.stage == OrderStage::Agreed
        && let Some(number) = &reference
    {
        derivation.relate(CUSTOMER_REFERENCE, &reference_key(&subject_of(&buyer), number));
    }
    derivation.set_facts(facts, due);
    Ok(reference)
}

/// The seller and the buyer. If the order's state is damaged, its first record names them, so that only the account
/// with that firm is marked as incomplete.
pub(crate) fn sides(derivation: &Derivation<'_>) -> Result<Option<(PartyRef, PartyRef)>> {
    match derivation.view() {
        Ok(Some(View::Order(view))) => Ok(Some((view.seller.clone(), view.buyer.clone()))),
        _ => sides_of(derivation.pending, derivation.subject),
    }
}
