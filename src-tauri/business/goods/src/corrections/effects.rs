//! Says what a correction, count or scrap does to lots and their stock.
//!
//! The sentences appear in the review before signing. A *stock* is what we hold of one lot from one delivery, and a
//! *surplus lot* holds what a count found beyond the books.

use super::goods_of;
use crate::supply_chain::lot_identity::carton_number;
use crate::supply_chain::lots::lot_records::product_of;
use crate::supply_chain::quantities::quantity_text;
use crate::supply_chain::receiving::inbound::awaited_in;
use crate::supply_chain::receiving::receipts;
use crate::supply_chain::stock_books::shelves::{self, Shelf};
use crate::supply_chain::stocks::{Stock, lot_state};
use base::error::{ErrorCode, Result};
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::{LocalText, Quantity, Unit};
use systems::shared::places::country_name;
use systems::shared::stock::uses;
use systems::supply_chain::records::{Corrected, StockAdjusted};
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::days::day_of_event;
use workspace::query::names::{display_name, number_of};
use workspace::query::recalls::direct_recalls;
use workspace::read_model;
use workspace::reads::if_on_this_device;
use workspace::signing::plan::{Plan, Step};
use workspace::signing::types::SigningEffect;

/// The most stocks that a review names.
const MAX_STOCKS: usize = 20;

/// The usable quantity of some stocks. A stock that does not exist counts as zero, since a correction may make a lot or
/// take back the shipment that brought it.
fn total(workspace: &Workspace, stocks: &BTreeSet<Stock>) -> Result<i64> {
    let mut sum = 0_i64;
    for stock in stocks {
        match stock.total(workspace) {
            Err(error) if error.code == ErrorCode::UnknownSubject || error.code == ErrorCode::StockNotHeld => {}
            amount => sum = sum.saturating_add(amount?),
        }
    }
    Ok(sum)
}

/// The stocks that a supplier has advised and that have not arrived.
fn in_transit(workspace: &Workspace, stocks: &BTreeSet<Stock>) -> Result<BTreeSet<Stock>> {
    let pending = workspace.pending();
    let mut awaited = BTreeSet::new();
    for stock in stocks {
        if stock.received_in.is_none() && awaited_in(&pending, &stock.lot)?.is_some() {
            awaited.insert(stock.clone());
        }
    }
    Ok(awaited)
}

/// The stocks that are in transit again because their receipt is voided.
fn unreceived_stocks(correction: &Plan) -> Result<BTreeSet<Stock>> {
    let mut stocks = BTreeSet::new();
    for step in &correction.voided {
        if let Payload::GoodsReceived(count) = &step.payload {
            let former = receipts::read(&correction.before().pending(), &count.shipment);
            for receipt in if_on_this_device(former)?.unwrap_or_default() {
                for line in &receipt.lines {
                    stocks.insert(line.stock());
                }
            }
        }
    }
    in_transit(correction.after(), &stocks)
}

/// The sentence about stocks of one lot number, if the correction puts some of them in transit.
fn transit_change(workspace: &Workspace, stocks: &BTreeSet<Stock>, unit: Unit) -> Result<Option<SigningEffect>> {
    let awaited = in_transit(workspace, stocks)?;
    if awaited.is_empty() {
        return Ok(None);
    }
    let awaited_before = in_transit(&workspace.without_plan(), stocks)?;
    if awaited.is_subset(&awaited_before) {
        return Ok(None);
    }
    let before = total(&workspace.without_plan(), &(stocks - &awaited_before))?;
    let after = total(workspace, &(stocks - &awaited))?;
    let transit = total(workspace, &awaited)?;
    let text = |amount: i64| quantity_text(&Quantity::from_millionths(amount, unit));
    Ok(Some(effect_message(
        "consequence.stock-back-in-transit",
        [
            ("before", text(before)),
            ("after", text(after)),
            ("transit", text(transit)),
        ],
    )))
}

/// The sentence about stocks that bear the number of `lot`.
fn stock_change(workspace: &Workspace, lot: &Subject, stocks: &BTreeSet<Stock>) -> Result<SigningEffect> {
    let state = lot_state(workspace, lot)?;
    let former_unit = match lot_state(&workspace.without_plan(), lot) {
        Err(error) if error.code == ErrorCode::UnknownSubject || error.code == ErrorCode::StockNotHeld => state.unit,
        former => former?.unit,
    };
    let before = Quantity::from_millionths(total(&workspace.without_plan(), stocks)?, former_unit);
    let after = Quantity::from_millionths(total(workspace, stocks)?, state.unit);
    let code = match state.found_with {
        _ if state.void => "consequence.stock-void",
        // A surplus lot that this count makes.
        Some(_) if before.value == 0 && state.is_untouched() => "consequence.stock-surplus",
        _ if before == after => "consequence.stock-same",
        _ => "consequence.stock-changes",
    };
    let effect = effect_message(
        code,
        [("before", quantity_text(&before)), ("after", quantity_text(&after))],
    );
    let effect = effect.with_value("article", product_of(&state).map(number_of).unwrap_or_default());
    Ok(effect.with_value("lot", carton_number(&workspace.pending(), lot)?))
}

/// One sentence for each lot number, with the sum of all its deliveries. Void and surplus lots have their own.
fn stock_changes(workspace: &Workspace, stocks: &BTreeSet<Stock>) -> Result<Vec<SigningEffect>> {
    if stocks.is_empty() {
        return Ok(Vec::new());
    }
    let model = read_model::current(workspace, read_model::STOCK_TYPES)?;
    let pending = workspace.pending();
    let mut apart = BTreeSet::<Stock>::new();
    let mut by_product = BTreeMap::<Subject, BTreeMap<(String, Unit), BTreeSet<Stock>>>::new();
    for stock in stocks.iter().take(MAX_STOCKS) {
        let state = lot_state(workspace, &stock.lot)?;
        let product = match stock.received_in {
            Some(_) => shelves::product_of(model, stock)?,
            None => product_of(&state).cloned(),
        };
        let Some(product) = product.filter(|_| !state.void && state.found_with.is_none()) else {
            apart.insert(stock.clone());
            continue;
        };
        let key = (carton_number(&pending, &stock.lot)?, state.unit);
        let by_number = by_product.entry(product).or_default();
        by_number.entry(key).or_default().insert(stock.clone());
    }
    let mut effects = Vec::new();
    for (product, by_number) in by_product {
        let balances = shelves::balances(workspace, &product, None)?;
        let held: Vec<Shelf> = shelves::group(&workspace.without_plan().pending(), balances)?;
        for ((number, unit), mut same) in by_number {
            let lot = same.first().ok_or(ErrorCode::BadRecord)?.lot.clone();
            if let Some(shelf) = held.iter().find(|shelf| shelf.number == number && shelf.unit == unit) {
                same.extend(shelf.on_hand.iter().cloned());
            }
            if let Some(effect) = transit_change(workspace, &same, unit)? {
                // The number lives on, so the lot that the receipt had made is not called cancelled.
                apart.retain(|stock| !same.contains(stock));
                effects.push(effect.with_value("lot", &number));
            } else {
                effects.push(stock_change(workspace, &lot, &same)?);
            }
        }
    }
    for stock in &apart {
        effects.push(stock_change(workspace, &stock.lot, &BTreeSet::from([stock.clone()]))?);
    }
    Ok(effects)
}

fn detail_changes(workspace: &Workspace, corrected: &Corrected) -> Result<Vec<SigningEffect>> {
    let mut effects = Vec::new();
    if let Some(origin) = &corrected.origin {
        let country = country_name(origin).unwrap_or_else(|| LocalText::in_all_languages(origin));
        effects.push(effect_message("consequence.stock-origin", [("country", country)]));
        if lot_state(workspace, &corrected.about)?.packed > 0 {
            effects.push(effect_message("consequence.stock-origin-shipped", []));
        }
    }
    if let Some(maker) = &corrected.maker {
        let name = display_name(workspace, maker)?;
        effects.push(effect_message("consequence.stock-maker", [("party", name)]));
    }
    if let Some(quantity) = &corrected.quantity {
        let made = quantity_text(quantity);
        effects.push(effect_message("consequence.stock-made", [("after", made)]));
    }
    if let Some(place) = &corrected.place {
        effects.push(effect_message("consequence.stock-place", []).with_value("place", &place.name));
    }
    if let Some(at) = &corrected.at {
        effects.push(effect_message("consequence.stock-day", []).with_value("day", day_of_event(at)));
    }
    let number = carton_number(&workspace.pending(), &corrected.about)?;
    Ok(effects
        .into_iter()
        .map(|effect| effect.with_value("lot", &number))
        .collect())
}

/// Warns if a stock was counted after a packing or processing whose quantity is corrected. Only the user knows whether
/// that count included the goods. A count that the correction enters again needs no warning.
fn count_warnings(correction: &Plan) -> Result<Vec<SigningEffect>> {
    let is_use = |payload: &Payload| matches!(payload, Payload::Packed(_) | Payload::Processed(_));
    // Per stock: what the voided records took less what the new ones take, and when it was first taken.
    let voided = correction.voided.iter().map(|step| (step, 1));
    let mut changes = BTreeMap::new();
    let mut warnings = Vec::new();
    for (step, sign) in voided
        .chain(correction.added.iter().map(|step| (step, -1)))
        .filter(|(step, _)| is_use(&step.payload))
    {
        let since = match &step.payload {
            Payload::Processed(processing) => processing.at.time,
            _ => step.record.claimed(),
        };
        for taken in uses(&step.payload)
            .into_iter()
            .filter(|taken| taken.goods.is_a(SubjectType::Lot))
        {
            let stock = Stock::new(taken.goods, taken.received_in);
            let (sum, _) = changes.entry(stock).or_insert((0_i64, since));
            *sum = sum.saturating_add(sign * taken.amount);
        }
    }
    for step in &correction.added {
        if let Payload::StockAdjusted(entry) = &step.payload
            && entry.counted.is_some()
        {
            changes.remove(&Stock::of(entry));
        }
    }
    let pending = correction.after().pending();
    for (stock, (_, since)) in changes.into_iter().filter(|(_, (sum, _))| *sum != 0) {
        let entries = stock.entries(&pending)?;
        let is_later_count = |entry: &StockAdjusted| entry.counted.is_some() && entry.at.time > since;
        if entries.iter().any(|(_, entry)| is_later_count(entry)) {
            let number = carton_number(&pending, &stock.lot)?;
            warnings.push(effect_message("consequence.stock-counted-since", []).with_value("lot", number));
        }
    }
    Ok(warnings)
}

/// Warns when recalled goods are voided without a replacement, since only a replacement carries the recall on.
fn recall_warnings(correction: &Plan) -> Result<Vec<SigningEffect>> {
    if correction.is_replaced {
        return Ok(Vec::new());
    }
    let mut warnings = Vec::new();
    for goods in correction.voided.iter().flat_map(goods_of) {
        if !direct_recalls(correction.after(), &goods)?.is_empty() {
            let number = carton_number(&correction.after().pending(), &goods)?;
            warnings.push(effect_message("consequence.stock-recall-left", []).with_value("lot", number));
        }
    }
    Ok(warnings)
}

/// The stocks that the voided and added supply-chain records take from or make.
fn touched_stocks(correction: &Plan) -> BTreeSet<Stock> {
    let is_about_goods = |step: &Step| step.payload.kind().system() == "supply-chain" && step.payload.void().is_none();
    let mut stocks = BTreeSet::new();
    // A packing has its own sentences for the lots that it makes.
    let adds_packing = correction
        .added
        .iter()
        .any(|step| matches!(step.payload, Payload::Packed(_)));
    if adds_packing && !correction.voided.iter().any(is_about_goods) {
        return stocks;
    }
    let steps = correction.voided.iter().chain(&correction.added);
    for step in steps.filter(|step| is_about_goods(step)) {
        for taken in uses(&step.payload) {
            stocks.insert(Stock::new(taken.goods, taken.received_in));
        }
        match &step.payload {
            Payload::SerialMade(item) => stocks.extend([Stock::new(&item.lot, None)]),
            _ => stocks.extend(goods_of(step).iter().map(|lot| Stock::new(lot, None))),
        }
    }
    stocks
}

pub(super) fn explain(correction: &Plan) -> Result<Vec<SigningEffect>> {
    let mut effects = recall_warnings(correction)?;
    let mut stocks = unreceived_stocks(correction)?;
    for step in &correction.added {
        if let Payload::GoodsCorrected(corrected) = &step.payload {
            effects.extend(detail_changes(correction.after(), corrected)?);
            if corrected.quantity.is_some() {
                stocks.insert(Stock::new(&corrected.about, None));
            }
        }
    }
    stocks.extend(touched_stocks(correction));
    let is_target = |step: &&Step| correction.target == Some(step.record.id());
    for step in correction.voided.iter().filter(is_target) {
        if matches!(step.payload, Payload::SeriesMade(_)) {
            effects.push(effect_message("consequence.stock-series", []));
        }
        if let Payload::ProductDefined(product) = &step.payload {
            let name = product.name.clone();
            effects.push(effect_message("consequence.stock-archived", [("product", name)]));
        }
    }
    effects.extend(stock_changes(correction.after(), &stocks)?);
    if stocks.len() > MAX_STOCKS {
        effects.push(effect_message("consequence.stock-more", []).with_value("n", stocks.len() - MAX_STOCKS));
    }
    effects.extend(count_warnings(correction)?);
    Ok(effects)
}
