//! Adds up what all events say of each lot that a file names.
//!
//! A lot's quantity is what events made of it. If none made it, it is bought in, and receipts and uses count instead.
//! Retracted events add nothing. A *unit* is a single item with a serial number.

use base::sort::IndirectSort;
use goods::supply_chain::events::event::{self, Event, Goods, LotName, Retraction, combine};
use goods::supply_chain::events::log::EventLog;
use goods::supply_chain::events::replay::{Mention, Named, Role};
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::{Quantity, Unit};
use systems::supply_chain::epcis::EventType;

/// A mention of a lot or of one of its units.
type Entry<'a> = (&'a Goods, &'a Mention, &'a Event);

/// What events say of a lot.
pub(super) struct LotTotals<'a> {
    pub(super) name: &'a LotName,
    /// The first event that made it, or else received or used it.
    pub(super) first: Option<&'a Event>,
    /// No event made it.
    pub(super) is_bought_in: bool,
    /// `None` if the events leave the quantity unknown.
    pub(super) quantity: Option<Quantity>,
    /// The serial numbers that were made, sorted.
    pub(super) serials: Vec<&'a String>,
    /// The serial numbers that only retracted events have made.
    pub(super) retracted_serials: Vec<&'a String>,
    /// The transformations that made it.
    pub(super) transformations: BTreeSet<&'a String>,
    /// Why there is no `first`, if all such events are retracted.
    pub(super) retraction: Option<Retraction>,
}

/// The identifiers that the file's events name, by themselves or inside a container.
pub(super) fn named_by<'a>(log: &'a EventLog, file: &BTreeSet<Subject>) -> Vec<&'a Named> {
    let in_file: Vec<bool> = log.events.iter().map(|event| file.contains(&event.subject)).collect();
    let is_named = |named: &&Named| named.mentions.iter().any(|one| in_file.get(one.event) == Some(&true));
    log.replay.named.values().filter(is_named).collect()
}

/// The totals of the lots of these identifiers, oldest first.
pub(super) fn lots<'a>(log: &'a EventLog, named: &[&'a Named]) -> Vec<LotTotals<'a>> {
    let names = named.iter().filter_map(|one| one.goods.lot.as_deref());
    let mut lots: BTreeMap<&String, (&LotName, Vec<Entry<'a>>)> =
        names.map(|name| (&name.id, (name, Vec::new()))).collect();
    for one in log.replay.named.values() {
        if let Some((_, entries)) = one.goods.lot.as_ref().and_then(|lot| lots.get_mut(&lot.id)) {
            let entry = |mention: &'a Mention| Some((one.goods.as_ref(), mention, log.events.get(mention.event)?));
            entries.extend(one.mentions.iter().filter_map(entry));
        }
    }
    let mut totals: Vec<LotTotals<'a>> = lots.into_values().map(|(name, all)| add_up(name, all)).collect();
    totals.order_by_key(|lot| lot.first.map(|event| event.at.time));
    totals
}

fn add_up<'a>(name: &'a LotName, mut entries: Vec<Entry<'a>>) -> LotTotals<'a> {
    entries.order_by_key(|(_, mention, _)| mention.event);
    let is_bought_in = entries.iter().all(|(_, mention, _)| mention.role != Role::Made);
    entries.retain(|(_, mention, event)| {
        if is_bought_in {
            mention.role == Role::Used || event.is_receipt()
        } else {
            mention.role == Role::Made
        }
    });
    let retractions: Vec<Retraction> = entries.iter().filter_map(|(.., event)| event.retraction).collect();
    // One event retracted as incorrect is enough to keep the lot, since a corrective event may follow.
    let is_correctable = retractions.contains(&Retraction::Incorrect);
    let ever_made = entries.iter().filter(|_| !is_bought_in);
    let named: BTreeSet<&String> = ever_made.filter_map(|&(goods, ..)| goods.serial.as_ref()).collect();
    entries.retain(|(.., event)| event.retraction.is_none());
    let made = entries.iter().filter(|_| !is_bought_in);
    let serials: BTreeSet<&String> = made.clone().filter_map(|&(goods, ..)| goods.serial.as_ref()).collect();
    let transformations = made.filter(|(.., event)| event.kind == EventType::Transformation);
    LotTotals {
        name,
        first: entries.first().map(|&(.., event)| event),
        is_bought_in,
        quantity: if is_bought_in {
            bought_in(&entries)
        } else {
            sum(entries.iter())
        },
        retracted_serials: named.difference(&serials).copied().collect(),
        serials: serials.into_iter().collect(),
        transformations: transformations.map(|&(.., event)| &event.transformation).collect(),
        retraction: if is_correctable {
            Some(Retraction::Incorrect)
        } else {
            retractions.first().copied()
        },
    }
}

/// What was received at the first place that received any, or what was used if that is more. A receipt elsewhere may be
/// of the same goods moving on.
fn bought_in(entries: &[Entry<'_>]) -> Option<Quantity> {
    let (used, mut received): (Vec<&Entry<'_>>, Vec<&Entry<'_>>) =
        entries.iter().partition(|(_, mention, _)| mention.role == Role::Used);
    let place = received.first().map(|(.., event)| event.place.clone());
    let mut containers = BTreeSet::new();
    received.retain(|(_, mention, event)| {
        // Two events may report the receipt of one container.
        let container = mention.container.as_ref().map(|container| container.id.clone());
        let is_new = container.is_none_or(|id| containers.insert(id));
        is_new && place.as_ref() == Some(&event.place)
    });
    larger(sum(received.into_iter()), sum(used.into_iter()))
}

/// The sum of the amounts, or the number of units if that is more: an event may give both for the same goods.
fn sum<'a>(entries: impl Iterator<Item = &'a Entry<'a>>) -> Option<Quantity> {
    // `None` until the first amount; `Some(None)` if the sum is unknown.
    let mut amount = None::<Option<Quantity>>;
    let mut units = BTreeSet::new();
    for (goods, mention, _) in entries {
        if goods.is_instance {
            units.insert(&goods.id);
        } else {
            amount = Some(match &amount {
                Some(sum) => combine(sum.as_ref(), mention.quantity.as_ref(), 1),
                None => mention.quantity.clone(),
            });
        }
    }
    larger(amount.flatten(), (!units.is_empty()).then(|| pieces(units.len())))
}

/// The larger quantity, in the unit of `first`. A `second` that cannot be converted to that unit is ignored.
pub(super) fn larger(first: Option<Quantity>, second: Option<Quantity>) -> Option<Quantity> {
    let Some(first) = first else { return second };
    let second = second.and_then(|second| event::amount_in(&second, first.unit));
    Some(Quantity::from_millionths(first.millionths().max(second)?, first.unit))
}

pub(super) fn pieces(count: usize) -> Quantity {
    Quantity {
        value: i64::try_from(count).unwrap_or(i64::MAX),
        scale: 0,
        unit: Unit::H87,
    }
}
