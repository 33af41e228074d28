//! Derives from EPCIS events what the ledger's records do not say of its lots: which were made from which, and where
//! they were shipped.
//!
//! Events name places and firms by GLN, GS1's location number, through which a destination is matched to a partner.

use super::event::{Event, Goods, combine, gln_of};
use super::log::EventLog;
use super::replay::{Role, ShippedChange};
use super::resolver::Resolver;
use base::error::Result;
use ledger::{Subject, Time};
use std::collections::{BTreeMap, BTreeSet};
use systems::State;
use systems::parties::records::IdentifierScheme;
use systems::shared::goods::{EventTime, PartyRef, Quantity};
use systems::shared::reservation::expand;
use systems::supply_chain::epcis::EventType;
use workspace::open_ledger::Workspace;
use workspace::query::parties;

/// A lot that went into another, by events alone. They do not tell how much of it did.
#[derive(Clone)]
pub struct EventLink {
    pub from: Subject,
    pub to: Subject,
    /// The event that made `to`.
    pub event: Subject,
}

/// Goods of a lot at the destination of shipping events.
pub struct EventDelivery {
    /// Its GLN, or else its URI; none if the events name none.
    pub destination: Option<String>,
    /// The party or partner that has this GLN.
    pub firm: Option<PartyRef>,
    /// None if an event gives none.
    pub quantity: Option<Quantity>,
    /// Of the units that the events name, sorted.
    pub serials: Vec<String>,
    /// The latest of the events.
    pub event: Subject,
    pub at: EventTime,
}

/// The links and deliveries of all lots.
#[derive(Default)]
pub struct EventLinks {
    outputs: BTreeMap<Subject, Vec<EventLink>>,
    inputs: BTreeMap<Subject, Vec<EventLink>>,
    deliveries: BTreeMap<Subject, Vec<EventDelivery>>,
    /// How the deliveries of each lot came about.
    pub(crate) changes: BTreeMap<Subject, Vec<ShippedChange>>,
    /// What transformations have used of each lot.
    pub(crate) uses: BTreeMap<Subject, Vec<(Time, Quantity)>>,
}

/// A lot of the ledger, or goods that only events know.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Node {
    Lot(Subject),
    Foreign(String),
}

/// The events of one transformation, or an association of parts with a whole.
#[derive(Default)]
struct Step {
    inputs: BTreeSet<Node>,
    /// Each with the position of its event.
    outputs: BTreeMap<Node, usize>,
}

impl EventLinks {
    /// Costs one query if no events are stored.
    pub fn load(workspace: &Workspace) -> Result<Self> {
        let log = EventLog::stored(workspace)?;
        let mut links = Self::default();
        if !log.events.is_empty() {
            let mut resolver = Resolver::new(workspace)?;
            links.add_links(workspace, &log, &steps(&log, &mut resolver)?)?;
            links.add_uses(&log, &mut resolver)?;
            links.add_deliveries(workspace, &log, &mut resolver)?;
        }
        Ok(links)
    }

    /// The links to the lots that were made from this one.
    pub fn outputs(&self, lot: &Subject) -> &[EventLink] {
        self.outputs.get(lot).map_or(&[], Vec::as_slice)
    }

    /// The links from the lots that this one was made from.
    pub fn inputs(&self, lot: &Subject) -> &[EventLink] {
        self.inputs.get(lot).map_or(&[], Vec::as_slice)
    }

    /// The lots that have deliveries.
    pub(crate) fn shipped_lots(&self) -> impl Iterator<Item = &Subject> {
        self.deliveries.keys()
    }

    pub fn deliveries(&self, lot: &Subject) -> &[EventDelivery] {
        self.deliveries.get(lot).map_or(&[], Vec::as_slice)
    }

    /// Links each input lot to the lots made from it, also through intermediate goods that only events know.
    fn add_links(&mut self, workspace: &Workspace, log: &EventLog, steps: &[Step]) -> Result<()> {
        let mut uses = BTreeMap::<&Node, Vec<&Step>>::new();
        for step in steps {
            for input in &step.inputs {
                uses.entry(input).or_default().push(step);
            }
        }
        for start in uses.keys() {
            let Node::Lot(from) = start else { continue };
            let mut open = vec![*start];
            let mut seen = BTreeSet::from([*start]);
            while let Some(node) = open.pop() {
                let outputs = uses.get(node).into_iter().flatten().flat_map(|step| &step.outputs);
                for (output, index) in outputs.filter(|(output, _)| seen.insert(*output)) {
                    let (Node::Lot(to), Some(event)) = (output, log.events.get(*index)) else {
                        open.push(output);
                        continue;
                    };
                    if is_missing_link(workspace, from, to)? {
                        let link = EventLink {
                            from: from.clone(),
                            to: to.clone(),
                            event: event.subject.clone(),
                        };
                        self.inputs.entry(to.clone()).or_default().push(link.clone());
                        self.outputs.entry(from.clone()).or_default().push(link);
                    }
                }
            }
        }
        Ok(())
    }

    /// Collects what transformations have used of each lot. Single units are left out, because an event may state them
    /// as an amount too.
    fn add_uses(&mut self, log: &EventLog, resolver: &mut Resolver<'_>) -> Result<()> {
        for named in log.replay.named.values().filter(|named| !named.goods.is_instance) {
            let mentions = named.mentions.iter().filter(|one| one.role == Role::Used);
            let used = Vec::from_iter(mentions.filter_map(|one| {
                let event = log.events.get(one.event).filter(|event| event.retraction.is_none())?;
                Some((event.at.time, one.quantity.clone()?))
            }));
            if !used.is_empty()
                && let Some(lot) = resolver.lot_of(&named.goods)?
            {
                self.uses.entry(lot).or_default().extend(used);
            }
        }
        Ok(())
    }

    /// Sums what events have shipped of each lot to each destination, except where the destination is our own firm.
    fn add_deliveries(&mut self, workspace: &Workspace, log: &EventLog, resolver: &mut Resolver<'_>) -> Result<()> {
        // By lot and destination: the quantity if all events state one, and the position of the latest event.
        let mut totals = BTreeMap::<(Subject, Option<&str>), (Option<Quantity>, usize)>::new();
        let mut changes = Vec::new();
        let mut inbound = BTreeSet::new();
        let mut serials = BTreeMap::<_, Vec<String>>::new();
        for named in log.replay.named.values().filter(|named| !named.shipped.is_empty()) {
            let Some(lot) = resolver.lot_of(&named.goods)? else {
                continue;
            };
            for (destination, (quantity, index)) in &named.shipped {
                let key = (lot.clone(), destination.as_deref().map(short_id));
                let total = match totals.get(&key) {
                    Some((had, last)) => (combine(had.as_ref(), quantity.as_ref(), 1), *last.max(index)),
                    None => (quantity.clone(), *index),
                };
                serials
                    .entry(key.clone())
                    .or_default()
                    .extend(named.goods.serial.clone());
                totals.insert(key, total);
            }
            for (destination, change) in &named.changes {
                changes.push(((lot.clone(), destination.as_deref().map(short_id)), change));
            }
            // A bought-in lot begins with its receipt, whose destination is therefore our own firm.
            let mut events = named
                .mentions
                .iter()
                .filter_map(|mention| log.events.get(mention.event));
            if let Some(receipt) = events.find(|event| event.is_receipt())
                && let Some(state) = resolver.lot_state(&lot)?
                // Equal times show that the lot was created from this receipt.
                && state.at == receipt.at.time
            {
                let ours = receipt.destination.iter().chain(&receipt.place);
                inbound.extend(ours.map(|id| (lot.clone(), Some(short_id(id)))));
            }
        }
        totals.retain(|key, _| !inbound.contains(key));
        let firms = if totals.is_empty() {
            BTreeMap::new()
        } else {
            firms_by_gln(workspace)?
        };
        let us = PartyRef::Party(workspace.party());
        for ((lot, destination), change) in changes.into_iter().filter(|(key, _)| !inbound.contains(key)) {
            if destination.and_then(|gln| firms.get(gln)) != Some(&us) {
                self.changes.entry(lot).or_default().push(change.clone());
            }
        }
        for ((lot, destination), (quantity, index)) in totals {
            let firm = destination.and_then(|gln| firms.get(gln)).cloned();
            let is_ours = firm.as_ref() == Some(&us);
            let serials = serials.remove(&(lot.clone(), destination)).unwrap_or_default();
            if !is_ours && let Some(event) = log.events.get(index) {
                self.deliveries.entry(lot).or_default().push(EventDelivery {
                    destination: destination.map(str::to_owned),
                    firm,
                    quantity,
                    serials,
                    event: event.subject.clone(),
                    at: event.at.clone(),
                });
            }
        }
        Ok(())
    }
}

fn short_id(id: &str) -> &str {
    gln_of(id).unwrap_or(id)
}

/// The parties and partners that state a GLN.
pub(crate) fn firms_by_gln(workspace: &Workspace) -> Result<BTreeMap<String, PartyRef>> {
    let mut firms = BTreeMap::new();
    for view in parties::all(workspace, false)? {
        let subject = view.subject;
        let firm = match subject.owner().filter(|owner| subject == Subject::party(owner)) {
            Some(party) => PartyRef::Party(party),
            None => PartyRef::Partner(subject.clone()),
        };
        let identifiers = view.profile.identifiers.into_iter();
        for gln in identifiers.filter(|one| one.scheme == IdentifierScheme::Gln) {
            // What we have entered counts before what another firm says of itself.
            if subject.owner() == Some(workspace.party()) || !firms.contains_key(&gln.value) {
                firms.insert(gln.value, firm.clone());
            }
        }
    }
    Ok(firms)
}

/// Whether `to` is a lot that was made, and its records do not name `from` as an input.
fn is_missing_link(workspace: &Workspace, from: &Subject, to: &Subject) -> Result<bool> {
    let state = workspace.pending().state(to)?;
    let Some(state) = state.filter(|state| matches!(&**state, State::Lot(lot) if !lot.void)) else {
        return Ok(false);
    };
    Ok(!expand(&state, |subject| workspace.confirmed_state(subject))?
        .links
        .contains(from))
}

/// Groups the events that turn inputs into outputs. In an association the parts are inputs of their parent.
fn steps(log: &EventLog, resolver: &mut Resolver<'_>) -> Result<Vec<Step>> {
    let mut steps = BTreeMap::<&String, Step>::new();
    let is_active = |(_, event): &(usize, &Event)| event.retraction.is_none();
    for (index, event) in log.events.iter().enumerate().filter(is_active) {
        let (inputs, outputs) = match event.kind {
            EventType::Transformation => (event.inputs.as_slice(), event.goods.as_slice()),
            EventType::Association if event.action != "DELETE" => (event.goods.as_slice(), event.parent.as_slice()),
            _ => continue,
        };
        let step = steps.entry(&event.transformation).or_default();
        for goods in inputs {
            step.inputs.extend(node(goods, resolver)?);
        }
        for goods in outputs {
            step.outputs.extend(node(goods, resolver)?.map(|node| (node, index)));
        }
    }
    Ok(steps.into_values().collect())
}

/// The node of goods in the graph; `None` for a product without a lot, which would connect all its lots.
fn node(goods: &Goods, resolver: &mut Resolver<'_>) -> Result<Option<Node>> {
    Ok(match (resolver.lot_of(goods)?, &goods.lot) {
        (Some(lot), _) => Some(Node::Lot(lot)),
        (None, Some(lot)) => Some(Node::Foreign(lot.id.clone())),
        (None, None) => (goods.is_instance || goods.gtin.is_none()).then(|| Node::Foreign(goods.id.clone())),
    })
}
