//! Derives the read model of orders, listings, certificates, opinions and tenders. Adds tasks to Home for expiring
//! certificates, unsupported claims, and deliveries that are still to be counted or invoiced.

use super::consumer_order;
use super::unbilled::awaits_invoice;
use crate::billing::query::book::OrderBook;
use crate::dispatches::excess;
use crate::orders::roles::{BUSINESS, ORDER_KIND};
use crate::shipments::shipped_of;
use crate::{buyers, consumers, sales};
use base::error::Result;
use ledger::{DAY_MILLIS, Subject};
use systems::logistics::state::Stage;
use systems::marketplace::state::{CertificateState, ListingState, OrderStage};
use systems::marketplace::view::{ClaimStatus, evaluate_claims};
use systems::shared::goods::PartyRef;
use systems::view::OrderView;
use systems::{HasSubjectType, KindId, State, SubjectType};
use workspace::hooks::home_entries::{entry_with_party, home_entry};
use workspace::hooks::system::HomeColumn;
use workspace::query::names::{display_name, id_of};
use workspace::query::view_types::View;
use workspace::read_model::{Derivation, Role};
use workspace::reads::Lookups;

/// Our purchases, by each product of which we have received some.
pub(super) const RECEIVED_PRODUCT: Role = Role::new("received-product", &[SubjectType::Order]);
/// Our sales with delivered goods that no invoice bills, by their buyer.
pub(super) const UNBILLED_TO: Role = Role::new("unbilled-to", &[SubjectType::Order]);

/// A certificate is flagged for 90 days before and after it expires.
const EXPIRY_WARNING_MILLIS: i64 = 90 * DAY_MILLIS;

pub(super) fn subject(derivation: &Derivation<'_>) -> Result<()> {
    match derivation.subject.subject_type() {
        SubjectType::Order => return order(derivation),
        SubjectType::Opinion | SubjectType::Tender if !derivation.is_open() => return Ok(()),
        _ => {}
    }
    match derivation.pending.state(derivation.subject)?.as_deref() {
        Some(State::Certificate(state)) => certificate(derivation, state),
        Some(State::Listing(state)) => {
            super::ratings::derive(derivation, state)?;
            if derivation.is_ours() && state.is_on_offer() {
                listing(derivation, state)?;
            }
        }
        Some(State::Opinion(state)) => buyers::derive::opinion(derivation, state)?,
        Some(State::Tender(state)) => buyers::derive::tender(derivation, state)?,
        _ => {}
    }
    Ok(())
}

fn order(derivation: &Derivation<'_>) -> Result<()> {
    if consumers::derive::is_consumer_order(derivation) {
        return consumer_order::order(derivation);
    }
    // The list of business orders leaves out consumers' orders, and vacant numbers that hold no order.
    if derivation.row.vacant.is_none() {
        derivation.relate_ranked(ORDER_KIND, BUSINESS, 0, None);
    }
    let reference = sales::derive::order(derivation)?;
    let Some(View::Order(view)) = derivation.view()? else {
        return Ok(());
    };
    buyers::derive::order(derivation, view, reference.as_deref())?;
    let us = PartyRef::Party(derivation.workspace.party());
    if view.buyer == us {
        for line in view.lines.iter().filter(|line| line.received.value > 0) {
            derivation.relate(RECEIVED_PRODUCT, line.product.as_str());
        }
    }
    remind_of_invoice(derivation, view)?;
    remind_of_count(derivation, view)?;
    if view.seller == us {
        excess::derive_order(derivation, view)?;
    }
    if view.seller == us && derivation.row.has_status(OrderStage::Agreed) && is_delivered_as_packed(derivation, view)? {
        derivation.add_task(HomeColumn::Now, home_entry("order-to-close", None, None, &[]));
    }
    Ok(())
}

/// Whether a buyer without a key has all its goods by the packing lists. The order's status cannot always tell, since
/// the node's tables do not know to which order the cartons of a shared shipment belong.
fn is_delivered_as_packed(derivation: &Derivation<'_>, view: &OrderView) -> Result<bool> {
    let has_arrived = !view.shipments.is_empty() && view.shipments.iter().all(|shipment| shipment.arrived.is_some());
    Ok(matches!(view.buyer, PartyRef::Partner(_))
        && has_arrived
        && shipped_of(derivation.workspace, view)?
            .lines
            .iter()
            .all(|line| line.open.value == 0))
}

/// Asks us as the buyer to count goods that the seller has recorded as collected. The order itself has no pending
/// action for them, because it does not rely on the seller's word.
fn remind_of_count(derivation: &Derivation<'_>, view: &OrderView) -> Result<()> {
    let is_ours = view.buyer == PartyRef::Party(derivation.workspace.party()) && derivation.is_open();
    if !is_ours || view.shipments.iter().any(|sent| sent.to_count) {
        return Ok(());
    }
    for sent in view
        .shipments
        .iter()
        .filter(|sent| !sent.counted && sent.arrived.is_some())
    {
        let state = derivation.pending.state(&sent.subject)?;
        if matches!(state.as_deref(), Some(State::Shipment(shipment)) if shipment.stage == Stage::Delivered) {
            let seller = display_name(derivation.workspace, &view.seller)?;
            let mut entry = entry_with_party("answer-owed", derivation.row, None, seller);
            entry
                .values
                .insert("kind".to_owned(), KindId::GoodsReceived.name().to_owned());
            derivation.add_task(HomeColumn::Now, entry);
            break;
        }
    }
    Ok(())
}

/// Delivered goods without an invoice are a task for the seller, and something that the buyer waits for.
fn remind_of_invoice(derivation: &Derivation<'_>, view: &OrderView) -> Result<()> {
    let us = PartyRef::Party(derivation.workspace.party());
    // An order on which nobody can act needs no first invoice. One that is invoiced in part may still have a rest.
    if view.invoices.is_empty() && !derivation.is_open() {
        return Ok(());
    }
    let (code, other, column) = if view.seller == us {
        ("answer-owed", &view.buyer, HomeColumn::Now)
    } else if view.buyer == us {
        ("answer-awaited", &view.seller, HomeColumn::Waiting)
    } else {
        return Ok(());
    };
    let Some(found) = derivation.found()? else {
        return Ok(());
    };
    let book = || OrderBook::derived(derivation, view, &found.records);
    if awaits_invoice(derivation.pending, view, book, || derivation.is_dormant())? {
        if view.seller == us {
            derivation.relate(UNBILLED_TO, &id_of(&view.buyer));
        }
        let mut entry = entry_with_party(code, derivation.row, None, display_name(derivation.workspace, other)?);
        entry
            .values
            .insert("kind".to_owned(), KindId::Invoiced.name().to_owned());
        derivation.add_task(column, entry);
    }
    Ok(())
}

/// Warns around the expiry of a certificate that another firm has issued to us.
fn certificate(derivation: &Derivation<'_>, state: &CertificateState) {
    // The links are the products and lots that it covers, so their owner holds it.
    let holder = state.links.first().and_then(Subject::owner);
    let end = state.valid_until;
    if holder == Some(derivation.workspace.party())
        && !derivation.is_ours()
        && !state.revoked
        && derivation.is_past(end.plus_millis(-EXPIRY_WARNING_MILLIS))
        && !derivation.is_past(end.plus_millis(EXPIRY_WARNING_MILLIS))
    {
        derivation.add_task(
            HomeColumn::Watch,
            home_entry("cover-ending", None, Some(end.to_string()), &[]),
        );
    }
}

fn listing(derivation: &Derivation<'_>, state: &ListingState) -> Result<()> {
    let claims = Lookups::run(|lookups| {
        let lookup = |subject: &Subject| lookups.value(derivation.pending.state(subject));
        evaluate_claims(derivation.subject, state, derivation.workspace.clock.now(), &lookup)
    })?;
    derivation.expire_after_each(claims.iter().filter_map(|claim| claim.until.as_ref()));
    let lost = claims.iter().filter(|claim| is_unsupported(claim.standing)).count();
    if lost > 0 {
        derivation.add_task(
            HomeColumn::Watch,
            home_entry("claims-lost", None, None, &[("count", lost.to_string())]),
        );
    }
    Ok(())
}

/// Whether the claim's evidence has lapsed or contradicts it.
const fn is_unsupported(claim_status: ClaimStatus) -> bool {
    matches!(
        claim_status,
        ClaimStatus::Expired | ClaimStatus::Revoked | ClaimStatus::Contradicted
    )
}
