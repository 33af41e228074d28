//! Arranges the impact of a recall by holder (our firm and each direct customer), with what each has answered and
//! recovered. A *line* is one lot in one shipment, and an *amount* sums a holder's lines of one product. Goods from an
//! unknown lot are only *possible*, and stay out of the affected quantity.

use super::mail;
use super::types::{RecallAmount, RecallHolding, RecallHoldings, RecallTotals};
use crate::impact::types::{HolderRole, ImpactHolder, ImpactLine, ImpactStage, RecallImpact};
use base::convert::{parse_language, parse_party, parse_subject};
use base::error::{ErrorCode, Result};
use goods::supply_chain::recalls::recall_types::{RecallAnswer, RecallProgress};
use ledger::Subject;
use std::collections::BTreeMap;
use systems::shared::goods::{PartyRef, Quantity, Unit};
use systems::{HasSubjectType, SubjectType};
use trade::consumers;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::reads::if_on_this_device;

/// The sums of valid quantities by unit, without zeros.
pub(super) fn by_unit<'a>(quantities: impl IntoIterator<Item = &'a Quantity>) -> Vec<Quantity> {
    let mut sums: BTreeMap<Unit, i64> = BTreeMap::new();
    for quantity in quantities {
        let sum = sums.entry(quantity.unit).or_default();
        *sum = sum.saturating_add(quantity.millionths().unwrap_or_default());
    }
    let sums = sums.into_iter().map(|(unit, sum)| Quantity::from_millionths(sum, unit));
    sums.filter(|sum| sum.millionths().is_some_and(|sum| sum > 0)).collect()
}

/// The party or partner that a holder's id names; none for a destination that only EPCIS events know.
pub(super) fn holder_ref(id: &str) -> Option<PartyRef> {
    parse_party(id).or_else(|| {
        parse_subject(id)
            .ok()
            .filter(|firm| firm.is_a(SubjectType::Partner))
            .map(PartyRef::Partner)
    })
}

/// The language of a customer's documents, or else the one of its country.
fn language_of(workspace: &Workspace, id: &str, country: &str) -> Result<String> {
    let terms = match holder_ref(id).map_or(Ok(None), |who| trade::orders::query::customer_terms(workspace, &who)) {
        // A warehouse's device cannot read a customer's terms.
        Err(error) if error.code == ErrorCode::DetailsNotHere => None,
        terms => terms?,
    };
    let agreed = terms.and_then(|terms| parse_language(terms.language?.split('+').next()?).ok());
    let of_country = match country {
        "DE" | "AT" | "CH" | "LI" => "de",
        "CN" | "HK" | "MO" | "TW" => "zh",
        _ => "en",
    };
    Ok(agreed.map_or(of_country, |language| language.tag()).to_owned())
}

/// Like a holder's amounts, without the goods that it has shipped back: those are in our stock again.
pub(super) fn amounts_held(holder: &RecallHolding) -> Vec<RecallAmount> {
    let mut held = amounts(&holder.lines, HolderRole::Customer);
    for amount in &mut held {
        let unit = amount.affected.unit;
        let left = amount.affected.millionths_in(unit) - amount.recovered.millionths_in(unit);
        amount.recovered = Quantity::from_millionths(0, unit);
        amount.affected = Quantity::from_millionths(left, unit);
    }
    held
}

/// A holder's quantities of one product, in millionths of the unit.
#[derive(Default)]
struct Sums {
    held: i64,
    returned: i64,
    /// Returns that are in our own stock.
    taken_back: i64,
}

/// Sums a holder's lines by product and unit.
fn amounts(lines: &[ImpactLine], role: HolderRole) -> Vec<RecallAmount> {
    let mut by_product: BTreeMap<(&String, &Subject, Unit), (&ImpactLine, Sums)> = BTreeMap::new();
    // Goods that we sent back to another firm are not for it to recover.
    let is_own = role == HolderRole::Own;
    for line in lines
        .iter()
        .filter(|line| is_own || line.stage != ImpactStage::Returned)
    {
        let goods = &line.goods;
        let unit = line.quantity.unit;
        let Some(product) = goods.product_or_lot() else {
            continue;
        };
        let (
            _,
            Sums {
                held,
                returned,
                taken_back,
            },
        ) = by_product
            .entry((&goods.article, product, unit))
            .or_insert((line, Sums::default()));
        // A customer's return counts as recovered from that customer, so it must not count as affected here again.
        if is_own && line.is_return {
            *taken_back = taken_back.saturating_add(line.quantity.millionths_in(unit));
            continue;
        }
        *held = held.saturating_add(line.quantity.millionths_in(unit));
        // Returns that we have sold again or processed count where they went.
        *returned = returned.saturating_add(line.returned.millionths_in(unit) - line.reused);
    }
    let mut amounts = Vec::new();
    for ((article, product, unit), (line, sums)) in by_product {
        amounts.push(RecallAmount {
            product: product.clone(),
            article: article.clone(),
            name: line.goods.name.clone(),
            affected: Quantity::from_millionths(sums.held.saturating_add(sums.returned), unit),
            recovered: Quantity::from_millionths(sums.returned, unit),
            taken_back: (sums.taken_back > 0).then(|| Quantity::from_millionths(sums.taken_back, unit)),
            possible: None,
        });
    }
    amounts
}

fn holding(workspace: &Workspace, holder: ImpactHolder) -> Result<RecallHolding> {
    let country = holder.country.unwrap_or_default();
    // A notice counts only for a shipment of the ledger, so a delivery in EPCIS events needs a letter.
    let mut shipments = holder.lines.iter().filter_map(|line| line.shipment.as_ref());
    let is_on_ledger = shipments.all(|shipment| shipment.subject.is_a(SubjectType::Shipment));
    let shop = match holder_ref(&holder.id) {
        Some(PartyRef::Partner(partner)) => if_on_this_device(consumers::shop(workspace, &partner))?.flatten(),
        _ => None,
    };
    Ok(RecallHolding {
        is_shop: shop.map(|_| true),
        language: language_of(workspace, &holder.id, &country)?,
        has_app: is_on_ledger && mail::party_of(workspace, &holder.id)?.is_some(),
        amounts: amounts(&holder.lines, holder.role),
        id: holder.id,
        name: holder.name,
        country,
        lines: holder.lines,
        answer: RecallAnswer::Awaited,
        note: String::new(),
        reported: None,
    })
}

/// Adds the goods of unknown lots to what a holder has.
fn add_possible_amounts(holder: &mut RecallHolding, lines: &[ImpactLine]) {
    // A notice in the application names only known lots.
    holder.has_app = false;
    for amount in amounts(lines, HolderRole::Customer) {
        let unit = amount.affected.unit;
        let mut known = holder.amounts.iter_mut();
        match known.find(|known| known.product == amount.product && known.affected.unit == unit) {
            Some(known) => known.possible = Some(amount.affected),
            None => holder.amounts.push(RecallAmount {
                affected: Quantity::from_millionths(0, unit),
                possible: Some(amount.affected.clone()),
                ..amount
            }),
        }
    }
}

/// Adds the goods of unknown lots to the customers, and returns the holders who have no others.
fn add_possible(
    workspace: &Workspace,
    customers: &mut [RecallHolding],
    holders: &[ImpactHolder],
) -> Result<Vec<RecallHolding>> {
    let mut others = Vec::new();
    for holder in holders {
        if let Some(known) = customers.iter_mut().find(|known| known.id == holder.id) {
            add_possible_amounts(known, &holder.lines);
        } else {
            let mut bare = holder.clone();
            bare.lines.clear();
            let mut other = holding(workspace, bare)?;
            add_possible_amounts(&mut other, &holder.lines);
            others.push(other);
        }
    }
    Ok(others)
}

/// The most that can be recovered from a holder.
pub(super) fn most(amount: &RecallAmount) -> Quantity {
    let unit = amount.affected.unit;
    let possible = amount
        .possible
        .as_ref()
        .map_or(0, |possible| possible.millionths_in(unit));
    Quantity::from_millionths(amount.affected.millionths_in(unit).saturating_add(possible), unit)
}

/// Our firm and its direct customers, without any progress.
pub(super) fn of_impact(workspace: &Workspace, impact: RecallImpact) -> Result<RecallHoldings> {
    let us = PartyRef::Party(workspace.party());
    let mut own = ImpactHolder {
        id: names::id_of(&us),
        name: names::display_name(workspace, &us)?,
        country: names::row(workspace, &names::subject_of(&us))?.country,
        role: HolderRole::Own,
        totals: Vec::new(),
        lines: Vec::new(),
    };
    let mut customers = Vec::new();
    for holder in impact.holders {
        match holder.role {
            HolderRole::Own => own.lines.extend(holder.lines),
            HolderRole::Customer => customers.push(holding(workspace, holder)?),
            // It only got its own goods back.
            HolderRole::Supplier => {}
        }
    }
    let possible = add_possible(
        workspace,
        &mut customers,
        impact.possible_holders.as_deref().unwrap_or_default(),
    )?;
    Ok(RecallHoldings {
        lots: impact.lots,
        balances: impact.balances,
        gaps: impact.gaps,
        excluded: Vec::new(),
        own: holding(workspace, own)?,
        customers,
        possible_holders: impact.possible_holders,
        possible,
    })
}

/// What we have entered or a customer has reported, whichever is further.
pub(super) fn answer(entered: Option<&RecallProgress>, reported: Option<&RecallTotals>) -> RecallAnswer {
    let reported = reported.map(|totals| {
        if totals.closed {
            RecallAnswer::Done
        } else {
            RecallAnswer::Acknowledged
        }
    });
    reported
        .max(entered.map(|progress| progress.answer))
        .unwrap_or_default()
}

/// Adds a holder's answer and note. An entered quantity counts only if it exceeds the returns on the ledger.
pub(super) fn add_progress(
    holder: &mut RecallHolding,
    entered: Option<&RecallProgress>,
    reported: Option<&RecallTotals>,
) {
    holder.answer = answer(entered, reported);
    holder.reported = reported.cloned();
    let Some(entered) = entered else { return };
    holder.note.clone_from(&entered.note);
    for amount in &mut holder.amounts {
        let unit = amount.affected.unit;
        let mut all = entered.recovered.iter();
        if let Some((_, quantity)) =
            all.find(|(product, quantity)| product.as_str() == amount.product.as_str() && quantity.unit == unit)
            && quantity.millionths() > amount.recovered.millionths()
        {
            amount.recovered = quantity.clone();
        }
    }
}

/// Removes the serial numbers, which may be too many for a screen.
pub(super) fn without_serials(mut holdings: RecallHoldings) -> RecallHoldings {
    let holders = holdings.customers.iter_mut().chain([&mut holdings.own]);
    for line in holders.flat_map(|holder| &mut holder.lines) {
        line.serials = Vec::new();
    }
    holdings
}
