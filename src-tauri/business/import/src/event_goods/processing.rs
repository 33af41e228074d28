//! Builds processing records from the transformations that made new lots.
//!
//! A transformation is an EPCIS event that turns inputs into outputs. A processing also deducts the inputs from stock.

use super::plan::Planner;
use super::steps::{NewLot, Run};
use base::error::Result;
use base::i18n;
use base::sort::IndirectSort;
use goods::supply_chain::events::event::{Event, Goods, amount_in};
use goods::supply_chain::events::log::EventLog;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::{Quantity, Unit};
use systems::supply_chain::epcis::EventType;
use systems::supply_chain::records::{LotOutput, LotUse, Processed};

/// One processing for each group of new lots that the same transformations made, oldest first. A lot without a
/// processing is recorded as made, and only the events connect it with its inputs.
pub(super) fn runs(planner: &mut Planner<'_>, log: &EventLog, lots: &[NewLot]) -> Result<Vec<Run>> {
    let mut transformations = BTreeMap::<&String, Vec<&Event>>::new();
    for event in &log.events {
        if event.kind == EventType::Transformation && event.retraction.is_none() {
            transformations.entry(&event.transformation).or_default().push(event);
        }
    }
    let mut groups = BTreeMap::<&BTreeSet<String>, Vec<&NewLot>>::new();
    for lot in lots.iter().filter(|lot| !lot.transformations.is_empty()) {
        groups.entry(&lot.transformations).or_default().push(lot);
    }
    let mut runs = Vec::new();
    for (ids, outputs) in groups {
        let events = ids.iter().filter_map(|id| transformations.get(id)).flatten();
        let events: Vec<&Event> = events.copied().collect();
        // Inputs that also went into another lot cannot be shared out.
        let mut made = events
            .iter()
            .flat_map(|one| &one.goods)
            .filter_map(|one| one.lot.as_ref());
        let is_whole = made.all(|lot| outputs.iter().any(|output| output.id == lot.id));
        let (inputs, is_complete) = inputs(planner, &events, &outputs)?;
        let last = events.iter().max_by_key(|event| event.at.time);
        let Some(last) = last.filter(|_| is_whole && !inputs.is_empty()) else {
            let has_inputs = !inputs.is_empty() || !is_complete;
            if has_inputs {
                for lot in &outputs {
                    planner.plan.remark(lot.line, "mapping.by-events", "");
                }
            }
            continue;
        };
        let output = |lot: &&NewLot| LotOutput {
            number: lot.made.number.clone(),
            product: lot.made.product.clone(),
            quantity: lot.made.quantity.clone(),
            net_grams: None,
        };
        let explanation = || i18n::translate(planner.plan.language, "mapping.more-inputs", &[]);
        runs.push(Run {
            lots: outputs.iter().map(|lot| lot.subject.clone()).collect(),
            record: Processed {
                inputs,
                outputs: outputs.iter().map(output).collect(),
                place: planner.place(last),
                at: last.at.clone(),
                difference: (!is_complete).then(explanation),
                brought: None,
                reservations: None,
            },
        });
    }
    runs.order_by_key(|run| run.record.at.time);
    Ok(runs)
}

/// The inputs that are lots of ours, and whether that is all of them.
fn inputs(planner: &mut Planner<'_>, events: &[&Event], outputs: &[&NewLot]) -> Result<(Vec<LotUse>, bool)> {
    // For each lot: its unit, the sum of its quantities, and the sum of its serialised items. An event may list the
    // same goods both ways, so the larger sum counts.
    let mut used = BTreeMap::<Subject, (Unit, i64, i64)>::new();
    let mut is_complete = true;
    for goods in events.iter().flat_map(|event| &event.inputs) {
        // A lot cannot be an input of the processing that makes it.
        let lot = own_lot(planner, goods)?.filter(|(lot, _)| outputs.iter().all(|output| output.subject != *lot));
        let amount = (lot.as_ref()).and_then(|(_, unit)| amount_in(goods.quantity.as_ref()?, *unit));
        let Some(((lot, unit), amount)) = lot.zip(amount.filter(|amount| *amount > 0)) else {
            is_complete = false;
            continue;
        };
        let (_, amounts, units) = used.entry(lot).or_insert((unit, 0, 0));
        let sum = if goods.is_instance { units } else { amounts };
        *sum = sum.saturating_add(amount);
    }
    let inputs = used.into_iter().map(|(lot, (unit, amounts, units))| LotUse {
        lot,
        quantity: Quantity::from_millionths(amounts.max(units), unit),
        received_in: None,
    });
    Ok((inputs.collect(), is_complete))
}

/// The subject and unit of the new or stored lot of these goods; `None` if that is no lot of ours.
fn own_lot(planner: &mut Planner<'_>, goods: &Goods) -> Result<Option<(Subject, Unit)>> {
    if let Some(new) = goods.lot.as_ref().and_then(|lot| planner.created.get(&lot.id)) {
        return Ok(Some(new.clone()));
    }
    let us = Some(planner.workspace.party());
    let Some(lot) = planner.resolver.lot_of(goods)?.filter(|lot| lot.owner() == us) else {
        return Ok(None);
    };
    let state = planner.resolver.lot_state(&lot)?;
    Ok(state.map(|state| (lot, state.unit)))
}
