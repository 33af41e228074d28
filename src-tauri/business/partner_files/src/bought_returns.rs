//! Finds customer returns that a file has entered as a purchase, and moves the goods back into our own lots.
//! A customer sends back our lot L7, and its file makes that a new lot bought from the customer. Home asks a person,
//! who confirms the purchase or has it corrected. A `Link` ties our shipment to the partner's, and a `Claim` says which
//! of our sold lots the goods may be.

use super::links::{Link, Links};
use super::returns::{Claim, held_of, is_claimed, sold_under, typed_returns};
use base::error::{ErrorCode, Result};
use goods::supply_chain::links::product_of;
use goods::supply_chain::lot_identity::may_have_come_back;
use goods::supply_chain::stocks::{Stock, lot_state};
use goods::supply_chain::suppliers::{Deliveries, delivered_lot};
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::Payload;
use systems::logistics::records::Content;
use systems::shared::goods::{EventTime, PartyRef, Quantity};
use systems::shared::stock::uses;
use systems::supply_chain::records::AdjustmentReason;
use trade::returns::advised;
use trade::returns::from_customer::{add_goods, returned_in};
use trade::returns::shipment::write_off;
use workspace::hooks::effects::effect_message;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::system::HomeColumn;
use workspace::open_ledger::Workspace;
use workspace::query::days::{day_of, start_of};
use workspace::query::names::{self, number_of};
use workspace::query::pending::PendingView;
use workspace::read_model::Derivation;
use workspace::records::details;
use workspace::signing::plan::{Plan, Step};
use workspace::signing::types::Review;

/// A bought-in lot with the number of one that we had shipped to its supplier.
struct Bought {
    theirs: Subject,
    lot: Subject,
    number: String,
}

/// The bought-in lots of a shipment that may be our own goods, unless a person has confirmed the purchase.
fn doubtful_lots(pending: &PendingView<'_>, partner: &Subject, link: &Link) -> Result<Vec<Bought>> {
    let workspace = pending.workspace;
    let mut found = Vec::new();
    let Some(shipment) = link.theirs.as_ref().filter(|_| !link.is_purchase) else {
        return Ok(found);
    };
    for theirs in &link.lots {
        if let Some(lot) = delivered_lot(workspace, partner, theirs, shipment)?
            && let Some(number) = Links::read(workspace, &lot)?.of(partner).and_then(Link::carton_number)
            && may_have_come_back(pending, &lot, &number, &PartyRef::Partner(partner.clone()))?
        {
            let theirs = theirs.clone();
            found.push(Bought { theirs, lot, number });
        }
    }
    Ok(found)
}

/// Asks on Home about each partner's doubtful lots in this shipment.
pub(super) fn derive(derivation: &Derivation<'_>, links: &Links) -> Result<()> {
    for (partner, link) in links.by.iter().filter(|(_, link)| !link.lots.is_empty()) {
        let bought = doubtful_lots(derivation.pending, partner, link)?;
        if !bought.is_empty() {
            let lots = Vec::from_iter(bought.into_iter().map(|one| one.number)).join(", ");
            let since = link.as_of.map(|time| time.to_string());
            let mut entry = home_entry("bought-return", None, since, &[("lots", lots)]);
            let name = names::display_name(derivation.workspace, &PartyRef::Partner(partner.clone()))?;
            entry.names.insert("party".to_owned(), name);
            derivation.add_task(HomeColumn::Now, entry);
        }
    }
    Ok(())
}

fn claim_of(workspace: &Workspace, customer: &PartyRef, bought: &Bought) -> Result<Claim> {
    let state = lot_state(workspace, &bought.lot)?;
    let quantity = Quantity::from_millionths(state.made, state.unit);
    let product = product_of(workspace, &bought.lot)?;
    Ok(Claim {
        theirs: bought.theirs.clone(),
        number: bought.number.clone(),
        ours: sold_under(workspace, customer, &bought.number, product.as_ref(), &quantity)?,
        quantity,
        is_named: false,
        delivery: None,
    })
}

/// Voids the bought-in lots. Returns the packings and scraps that had taken from them.
fn remove(steps: &mut Plan, bought: &[Bought]) -> Result<Vec<Step>> {
    let mut seen = BTreeSet::new();
    let mut taking = Vec::new();
    for one in bought {
        for decoded in steps.after().pending().history(&one.lot)? {
            let can_move = match &decoded.payload {
                Payload::StockAdjusted(entry) => entry.reason == AdjustmentReason::Scrap,
                payload => matches!(payload, Payload::Packed(_)),
            };
            let record = decoded.stored.record.id();
            if can_move && uses(&decoded.payload).iter().any(|used| *used.goods == one.lot) && seen.insert(record) {
                taking.push(Step::read(steps.after(), &record)?);
            }
        }
    }
    for step in taking.iter().rev() {
        steps.take_back(&step.record.id())?;
    }
    for one in bought {
        steps.take_back(&lot_state(steps.after(), &one.lot)?.founded)?;
    }
    Ok(taking)
}

/// Enters a packing or scrap again, from the stocks that take the place of the bought-in lots.
fn enter_again(steps: &mut Plan, step: &Step, stocks: &BTreeMap<&Subject, Stock>) -> Result<()> {
    let mut change = (step.payload.clone(), step.private.clone());
    if let Payload::Packed(packed) = &mut change.0 {
        for content in packed.packages.iter_mut().flat_map(|package| &mut package.contents) {
            if let Some(stock) = stocks.get(&content.subject) {
                content.subject.clone_from(&stock.lot);
                content.received_in.clone_from(&stock.received_in);
            }
        }
    } else if let Payload::StockAdjusted(entry) = &step.payload
        && let Some(stock) = stocks.get(&entry.lot)
    {
        let scrapped = Quantity::from_millionths(entry.taken(), entry.change.unit);
        change.0 = write_off(steps.after(), stock, &scrapped, entry.at.clone())?.0;
    }
    match steps.add(vec![change]) {
        Ok(_) => Ok(()),
        Err(error) => Err(step.in_the_way(steps.after(), error)?),
    }
}

/// Adds the claimed goods to what a shipment brings back.
fn book(steps: &mut Plan, shipment: &Subject, customer: &PartyRef, claims: &[Claim], at: EventTime) -> Result<()> {
    let mut goods = returned_in(steps.after(), shipment)?;
    let mut held = held_of(steps.after(), customer, claims)?;
    for claim in claims {
        let taken = claim.take_from(&mut held);
        let excess = claim.excess(&taken);
        if excess.value > 0 {
            return Err(ErrorCode::PartnerFileReturnUnsold
                .with("number", &claim.number)
                .with("value", excess));
        }
        for content in taken {
            add_goods(&mut goods, content);
        }
    }
    advised::book(steps, shipment, &goods, at).map(drop)
}

/// Replaces bought-in lots by a customer return. If a person has already entered that return, it is linked instead.
fn put_right(
    steps: &mut Plan,
    shipment: &Subject,
    partner: &Subject,
    link: &mut Link,
    bought: &[Bought],
) -> Result<()> {
    let customer = PartyRef::Partner(partner.clone());
    let claims = bought.iter().map(|one| claim_of(steps.after(), &customer, one));
    let claims = claims.collect::<Result<Vec<_>>>()?;
    let mut typed = typed_returns(steps.after(), &customer, &claims)?.into_iter();
    let typed = typed
        .find(|one| is_claimed(&one.goods, &claims))
        .map(|one| one.shipment);
    // A lot that is in use cannot be voided, so its packings and scraps are voided first and entered again at the end.
    let taking = remove(steps, bought)?;
    if let Some(typed) = &typed {
        let mut links = Links::read(steps.after(), typed)?;
        links.part_of = Some(shipment.clone());
        link.parts.push(typed.clone());
        steps.add(vec![details::change(steps.after(), typed, &links)?])?;
    } else {
        let at = start_of(day_of(link.as_of.ok_or(ErrorCode::BadRecord)?))?;
        book(steps, shipment, &customer, &claims, at)?;
    }
    let holder = typed.as_ref().unwrap_or(shipment);
    let goods = returned_in(steps.after(), holder)?;
    let mut stocks = BTreeMap::new();
    for (one, claim) in bought.iter().zip(&claims) {
        let own = goods
            .iter()
            .find(|content: &&Content| claim.ours.contains(&content.subject));
        stocks.insert(
            &one.lot,
            Stock::new(&own.ok_or(ErrorCode::BadRecord)?.subject, Some(holder)),
        );
        let (key, standing) = Deliveries::read(steps.after(), partner, &one.theirs)?;
        steps.add(vec![details::change(steps.after(), &key, &standing)?])?;
        // The link counts the goods as returned, so that the partner's next file does not enter them again.
        link.lots.retain(|lot| *lot != one.theirs);
        let unit = claim.quantity.unit;
        let before = link
            .returned
            .get(&one.theirs)
            .map_or(0, |known| known.millionths_in(unit));
        let all = Quantity::from_millionths(before.saturating_add(claim.quantity.millionths_in(unit)), unit);
        link.returned.insert(one.theirs.clone(), all);
    }
    for step in &taking {
        enter_again(steps, step, &stocks)?;
    }
    steps.explain(effect_message("consequence.bought-return", []).with_value("number", number_of(holder)));
    Ok(())
}

/// Prepares a person's answer for signing: the correction if `is_returned`, else a note that ends the question.
pub(super) fn review(workspace: &Workspace, shipment: &Subject, is_returned: bool) -> Result<Review> {
    workspace.node.wait_for_views();
    let mut links = Links::read(workspace, shipment)?;
    let before = links.clone();
    let mut steps = Plan::new(workspace);
    for (partner, link) in &mut links.by {
        let bought = doubtful_lots(&steps.after().pending(), partner, link)?;
        if bought.is_empty() {
            continue;
        }
        if is_returned {
            put_right(&mut steps, shipment, partner, link, &bought)?;
        } else {
            link.is_purchase = true;
        }
    }
    if links == before {
        return Err(ErrorCode::PartnerFileReturnNone
            .at("shipment")
            .with("number", number_of(shipment)));
    }
    steps.add(vec![details::change(steps.after(), shipment, &links)?])?;
    steps.review()
}
