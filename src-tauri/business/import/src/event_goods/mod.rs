//! Turns the events of an import into products, lots, processing and series.
//!
//! The lots that a file names are brought to what all stored events say of them, so a repeat changes nothing.
//!
//! The events are EPCIS events. `choices` are the user's answers to what they leave open: a lot number or an origin.

mod master_data;
mod plan;
mod processing;
pub(crate) mod steps;
mod totals;

use base::error::Result;
use base::i18n::Language;
use goods::supply_chain::events::event::{Event, Goods, LotName};
use goods::supply_chain::events::log::{EventLog, is_echo, stored_events};
use goods::supply_chain::events::resolver::Resolver;
use ledger::Subject;
use master_data::MasterData;
use plan::Planner;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use steps::GoodsPlan;
use systems::supply_chain::epcis::{EventSummary, Json};
use workspace::open_ledger::Workspace;

/// The identifiers that the events of a document list; more than a series has serial numbers. Each takes about 1 KB.
const MAX_IDENTIFIERS: usize = 1_100_000;
/// The same with the contents of containers, which count for each event that names the container.
const MAX_MENTIONS: usize = 4_000_000;
/// The lots and products that they name. The records of all are checked together.
const MAX_CLASSES: usize = 50_000;

/// The events of a document, reduced to what bears on goods.
#[derive(Default)]
pub(crate) struct FileEvents {
    events: Vec<Event>,
    identifiers: usize,
    /// What identifies each lot or product.
    classes: BTreeSet<String>,
}

impl FileEvents {
    /// Adds an event with the subject that it will have once it is stored.
    pub(crate) fn add(&mut self, subject: Subject, summary: &EventSummary) {
        let Some(event) = Event::read(subject, summary, 0) else {
            return;
        };
        for goods in event.all_goods() {
            let lot = goods.lot.as_ref().map(|lot| &lot.id);
            let amount = (!goods.is_instance).then_some(&goods.id);
            self.classes.extend(lot.or(goods.gtin.as_ref()).or(amount).cloned());
            self.identifiers += 1;
        }
        self.events.push(event);
    }

    /// Whether they name more goods than can be planned in memory.
    pub(crate) fn name_too_many_goods(&self) -> bool {
        self.identifiers > MAX_IDENTIFIERS || self.classes.len() > MAX_CLASSES
    }
}

/// Plans the records for the goods that a document's events describe; `None` if these mention too many.
pub(crate) fn plan(
    workspace: &Workspace,
    file: FileEvents,
    header: Option<&Json>,
    choices: BTreeMap<String, String>,
    language: Language,
) -> Result<Option<GoodsPlan>> {
    let mut resolver = Resolver::new(workspace)?;
    let stored = stored_events(workspace)?.into_iter();
    let mut events: BTreeMap<Subject, Event> = stored.map(|event| (event.subject.clone(), event)).collect();
    let mut in_file = BTreeSet::new();
    for mut event in file.events {
        // An echo was exported from a record of this ledger, so its goods would count twice.
        if !is_echo(workspace, &event)? {
            event.arrival = events.len();
            if let Some(earlier) = events.get(&event.subject) {
                // An event that is sent again stays retracted, and keeps its place in the order of arrival.
                event.retraction = event.retraction.or(earlier.retraction);
                event.arrival = earlier.arrival;
            }
            in_file.insert(event.subject.clone());
            events.insert(event.subject.clone(), event);
        }
    }
    let mut chosen_lots = BTreeSet::new();
    for event in events.values_mut() {
        if event.creates_goods() && in_file.contains(&event.subject) {
            for goods in &mut event.goods {
                chosen_lots.extend(assign_lot(Arc::make_mut(goods), &choices, &mut resolver)?);
            }
        }
    }
    let Some(log) = EventLog::within(events.into_values().collect(), &in_file, MAX_MENTIONS) else {
        return Ok(None);
    };
    let master = MasterData::read(header);
    let mut planner = Planner::new(workspace, resolver, master, choices, language)?;
    planner.chosen_lots = chosen_lots;
    planner.plan(&log, &in_file).map(Some)
}

/// What the user chose for a field: for this product (key `origin.GTIN`), or else for all products (key `origin`).
fn choice<'a>(choices: &'a BTreeMap<String, String>, field: &str, product: &str) -> Option<&'a str> {
    let value = choices.get(&format!("{field}.{product}")).or(choices.get(field));
    value.map(|value| value.trim()).filter(|value| !value.is_empty())
}

/// Puts new goods without a lot into the one that the user has named, and returns its identifier. `None` if the user
/// has named none, or the goods have a lot already.
fn assign_lot(
    goods: &mut Goods,
    choices: &BTreeMap<String, String>,
    resolver: &mut Resolver<'_>,
) -> Result<Option<String>> {
    let gtin = goods.gtin.as_ref().filter(|_| goods.lot.is_none());
    let Some(lot) = gtin.and_then(|gtin| Some(LotName::of_gtin(gtin, choice(choices, "lot", gtin)?))) else {
        return Ok(None);
    };
    if resolver.lot_of(goods)?.is_some() {
        return Ok(None);
    }
    let id = lot.id.clone();
    // A serialised item keeps its own identifier; a mere quantity is identified by its lot.
    if !goods.is_instance {
        goods.id.clone_from(&id);
    }
    goods.lot = Some(Arc::new(lot));
    Ok(Some(id))
}
