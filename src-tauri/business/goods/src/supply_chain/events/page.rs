//! Lists the events of a lot, item or container, and what the container holds now.

use super::event::{Goods, combine, gln_of, named_subject, normalize_id};
use super::links::firms_by_gln;
use super::log::EventLog;
use super::replay::Named;
use super::resolver::Resolver;
use super::types::{EpcContent, EpcEvent, EpcPage};
use crate::supply_chain::links;
use base::convert::saturating_u32;
use base::error::Result;
use formats::gs1::label::Label;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::{LocalText, Quantity};
use systems::view::Row;
use systems::{HasSubjectType, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names;

/// The newest events that a page lists.
const MAX_EVENTS: usize = 200;
/// Lines of contents, at all levels.
const MAX_LINES: usize = 2_000;
/// Levels of containers in containers.
const MAX_DEPTH: u32 = 16;
/// Serial numbers that a line names.
const MAX_SERIALS: usize = 20;
/// ISO 6346 container numbers in the EPC Tag Data Standard.
const CONTAINER_PREFIX: &str = "urn:epc:id:bic:";

/// The page of a lot or item, given by its subject, or of any identifier in events.
pub(crate) fn page(workspace: &Workspace, id: &str, offset: u32) -> Result<EpcPage> {
    let log = EventLog::stored(workspace)?;
    let id = normalize_id(id);
    let mut page = EpcPage::default();
    if log.events.is_empty() {
        return Ok(EpcPage { id, ..page });
    }
    let mut resolver = Resolver::new(workspace)?;
    let named = match id.parse::<Subject>() {
        Ok(goods) if goods.owner().is_some() => named_in(workspace, &log, &mut resolver, &goods)?,
        _ => Vec::from_iter(log.replay.named.get(&id)),
    };
    add_events(workspace, &log, &named, offset, &mut page)?;
    // Containers and contents are those of one identifier, whereas a lot's units may each be elsewhere.
    if let [only] = named[..] {
        page.inside = log.replay.containers_of(&only.goods.id).cloned().collect();
        add_contents(workspace, &log, &mut resolver, (&only.goods.id, 0), &mut page)?;
        page.contents_cut = page.contents_cut || page.contents.len() > MAX_LINES;
        page.contents.truncate(MAX_LINES);
    }
    Ok(EpcPage { id, ..page })
}

/// The identifiers that stand for an item, or for a lot and its units.
fn named_in<'a>(
    workspace: &Workspace,
    log: &'a EventLog,
    resolver: &mut Resolver<'_>,
    goods: &Subject,
) -> Result<Vec<&'a Named>> {
    let product =
        links::product_of(workspace, goods)?.map_or(Ok(None), |product| workspace.confirmed_state(&product))?;
    let gtin = match product.as_deref() {
        Some(State::Product(product)) => product.gtin.clone(),
        _ => None,
    };
    let unit = links::unit_of(workspace, goods)?.filter(|_| goods.is_a(SubjectType::Item));
    let mut found = Vec::new();
    for named in log.replay.named.values() {
        let candidate = &named.goods;
        if candidate.gtin.is_some() && candidate.gtin != gtin {
            continue;
        }
        // An item is named by GTIN and serial number, or else by its subject. A lot matches its amounts and units.
        let is_match = match &unit {
            Some((_, serial)) if candidate.gtin.is_some() => candidate.serial.as_ref() == Some(serial),
            Some(_) => named_subject(&candidate.id).as_ref() == Some(goods),
            None => resolver.lot_of(candidate)?.as_ref() == Some(goods),
        };
        if is_match {
            found.push(named);
        }
    }
    Ok(found)
}

fn add_events(workspace: &Workspace, log: &EventLog, named: &[&Named], offset: u32, page: &mut EpcPage) -> Result<()> {
    // An event may name an amount of a lot and also its units. Both are summed apart, by `is_instance`, and the amount
    // is shown if there is one.
    let mut amounts = BTreeMap::<usize, BTreeMap<bool, Option<Quantity>>>::new();
    for one in named {
        for mention in &one.mentions {
            let sums = amounts.entry(mention.event).or_default();
            let sum = match sums.get(&one.goods.is_instance) {
                Some(had) => combine(had.as_ref(), mention.quantity.as_ref(), 1),
                None => mention.quantity.clone(),
            };
            sums.insert(one.goods.is_instance, sum);
        }
    }
    page.total = saturating_u32(amounts.len() as u64);
    // A mere container shows no quantity, which would always be one piece.
    let is_goods = named
        .iter()
        .any(|one| one.goods.gtin.is_some() || one.goods.lot.is_some());
    for (index, sums) in amounts.into_iter().rev().skip(offset as usize).take(MAX_EVENTS) {
        page.events.extend(log.events.get(index).map(|event| EpcEvent {
            subject: event.subject.clone(),
            event_type: event.kind.name().to_owned(),
            at: event.at.clone(),
            step: event.step.clone(),
            quantity: sums.into_values().next().flatten().filter(|_| is_goods),
            place: event.place.clone(),
            destination: event.destination.clone(),
            container: event.parent.as_ref().map(|parent| parent.id.clone()),
            retracted: event.retraction.is_some(),
        }));
    }
    let places = page
        .events
        .iter()
        .flat_map(|one| one.place.iter().chain(&one.destination));
    let places: BTreeSet<String> = places.filter(|id| gln_of(id).is_some()).cloned().collect();
    if !places.is_empty() {
        let firms = firms_by_gln(workspace)?;
        for id in places {
            if let Some(firm) = gln_of(&id).and_then(|gln| firms.get(gln)) {
                page.names.insert(id, names::row(workspace, &names::subject_of(firm))?);
            }
        }
    }
    Ok(())
}

/// Lists a container's contents depth first. The units of one lot or product share a line.
fn add_contents(
    workspace: &Workspace,
    log: &EventLog,
    resolver: &mut Resolver<'_>,
    (container, depth): (&String, u32),
    page: &mut EpcPage,
) -> Result<()> {
    let mut lines = BTreeMap::<String, usize>::new();
    let Some(contents) = log.replay.contents.get(container) else {
        return Ok(());
    };
    for content in contents.values() {
        if page.contents.len() > MAX_LINES || depth >= MAX_DEPTH {
            page.contents_cut = true;
            break;
        }
        let goods = &content.goods;
        let lot = resolver.lot_of(goods)?;
        let inside = log.replay.contents.get(&goods.id);
        let is_container = inside.is_some_and(|inside| !inside.is_empty());
        // A unit that holds other goods keeps a line of its own, under which they are listed.
        let serial = goods.serial.as_ref().filter(|_| !is_container);
        let id = if serial.is_some() {
            class_id(goods)
        } else {
            goods.id.clone()
        };
        let key = serial.map(|_| lot.as_ref().map_or(id.clone(), Subject::to_string));
        if let Some(line) = key.as_ref().and_then(|key| page.contents.get_mut(*lines.get(key)?)) {
            line.quantity = combine(line.quantity.as_ref(), goods.quantity.as_ref(), 1);
            if line.serials.len() < MAX_SERIALS {
                line.serials.extend(serial.cloned());
            }
            continue;
        }
        lines.extend(key.map(|key| (key, page.contents.len())));
        let product = goods.gtin.as_ref().and_then(|gtin| resolver.with_gtin(gtin).first());
        let is_goods = !goods.is_instance || goods.gtin.is_some() || lot.is_some();
        page.contents.push(EpcContent {
            depth,
            id,
            goods: match &lot {
                Some(lot) => Some(names::row(workspace, lot)?),
                None => product.map(|(_, row)| row.clone()),
            },
            quantity: goods.quantity.clone().filter(|_| is_goods),
            serials: serial.cloned().into_iter().collect(),
        });
        add_contents(workspace, log, resolver, (&goods.id, depth + 1), page)?;
    }
    Ok(())
}

/// The identifier of a unit's lot, else of its product.
fn class_id(goods: &Goods) -> String {
    match (&goods.lot, &goods.gtin) {
        (Some(lot), _) => lot.id.clone(),
        (None, Some(gtin)) => format!("https://id.gs1.org/01/{gtin}"),
        (None, None) => goods.id.clone(),
    }
}

/// A container that only events describe, as a search result.
pub struct FoundContainer {
    /// Its identifier in the events.
    pub id: String,
    /// The ledger has no subject for it, so the row's is a placeholder.
    pub row: Row,
    /// The lots of the ledger that are in it now.
    pub lots: Vec<Subject>,
}

/// The container with a scanned SSCC or a container number, if events name it.
pub fn find_container(
    workspace: &Workspace,
    label: Option<&Label>,
    container_number: Option<&str>,
) -> Result<Option<FoundContainer>> {
    let (number, id) = match (label.and_then(Label::sscc), container_number) {
        (Some(sscc), _) => (sscc, format!("https://id.gs1.org/00/{sscc}")),
        (None, Some(number)) => (number, format!("{CONTAINER_PREFIX}{number}")),
        (None, None) => return Ok(None),
    };
    let log = EventLog::stored(workspace)?;
    if !log.replay.named.contains_key(&id) {
        return Ok(None);
    }
    let mut resolver = Resolver::new(workspace)?;
    let mut lots = BTreeSet::new();
    let mut open = vec![&id];
    while let Some(container) = open.pop() {
        for (inner, content) in log.replay.contents.get(container).into_iter().flatten() {
            lots.extend(resolver.lot_of(&content.goods)?);
            open.extend(content.goods.is_instance.then_some(inner));
        }
    }
    let row = Row {
        r#type: SubjectType::Epc,
        number: number.to_owned(),
        name: LocalText::default(),
        ..Row::from_subject(&Subject::validators())
    };
    let lots = lots.into_iter().collect();
    Ok(Some(FoundContainer { id, row, lots }))
}
