//! Replays events in the order of their times: what is in which container, and to whom goods were shipped.
//!
//! Source: EPCIS 2.0, sections 7.4.3 and 7.4.6, on the actions of aggregations and associations.
//! An "instance" is one unit or container; other goods are an amount of a lot, which is "loose" outside a container. An
//! event about a container also concerns its contents: shipping a pallet ships the cartons on it.

use super::event::{Event, Goods, combine};
use ledger::Time;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use systems::shared::goods::Quantity;
use systems::supply_chain::epcis::EventType;

/// A destination; none if the shipping event names none.
pub type Destination = Option<String>;

/// The amount at a destination, with the event that last added to it.
pub type Shipped = (Destination, (Option<Quantity>, usize));

/// Goods in a container.
pub struct Content {
    pub goods: Arc<Goods>,
    /// Where this amount of a lot was last shipped to.
    shipped_to: Option<Destination>,
}

/// How an event involves goods.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Role {
    Made,
    Used,
    Seen,
}

/// An event that names goods, or the container that they were in.
pub struct Mention {
    /// Its position in the log.
    pub event: usize,
    pub role: Role,
    pub quantity: Option<Quantity>,
    pub container: Option<Arc<Goods>>,
}

/// All that is known of one identifier.
pub struct Named {
    pub goods: Arc<Goods>,
    pub mentions: Vec<Mention>,
    /// Sorted by destination. A map would take ten times the memory for a unit, which is at only one.
    pub shipped: Vec<Shipped>,
    /// How those amounts came about.
    pub changes: Vec<(Destination, ShippedChange)>,
}

/// A quantity that went to a destination, or came away from it.
#[derive(Clone)]
pub struct ShippedChange {
    pub time: Time,
    pub quantity: Quantity,
    /// 1 or -1.
    pub sign: i64,
}

/// The state after a run of events.
#[derive(Default)]
pub struct Replay {
    pub named: BTreeMap<String, Named>,
    /// The container of each instance.
    pub parents: BTreeMap<String, String>,
    pub contents: BTreeMap<String, BTreeMap<String, Content>>,
}

impl Replay {
    /// Applies the event at `index`, and returns the number of its mentions. A retracted one is only listed with the
    /// goods that it names.
    pub(super) fn apply(&mut self, index: usize, event: &Event) -> usize {
        let role = if event.creates_goods() { Role::Made } else { Role::Seen };
        let is_active = event.retraction.is_none();
        if is_active && event.is_containment() && event.action != "DELETE" {
            self.pack(event);
        }
        for goods in &event.inputs {
            self.mention(index, goods, Role::Used, None);
        }
        let is_delete = event.action == "DELETE";
        // Unpacking concerns only the goods that are named, not what else is in the container.
        let is_unpacking = is_delete && event.is_containment();
        let reached = self.reached(event, is_active && !is_unpacking);
        for (goods, container) in &reached {
            let role = if container.is_none() { role } else { Role::Seen };
            self.mention(index, goods, role, container.clone());
            if is_active {
                self.ship(index, event, goods, container.as_ref().map(|container| &container.id));
            }
        }
        if is_active {
            self.take_out(event);
        }
        event.inputs.len() + reached.len()
    }

    /// The goods that an event concerns, each with its container. With `is_nested`, that includes all that is inside
    /// them.
    fn reached(&self, event: &Event, is_nested: bool) -> Vec<(Arc<Goods>, Option<Arc<Goods>>)> {
        // `pack` has put the event's goods into the parent, so they are reached through it.
        let is_packed = is_nested && event.is_containment() && event.parent.is_some();
        let listed = event.parent.iter().chain(event.goods.iter().filter(|_| !is_packed));
        let mut open: Vec<(&Arc<Goods>, Option<&Arc<Goods>>)> = listed.map(|goods| (goods, None)).collect();
        let mut reached = Vec::new();
        let mut seen = BTreeSet::new();
        if is_packed && event.action == "ADD" && event.step == "packing" {
            // Packing one more carton says nothing about those that are on the pallet already.
            let parent = event.parent.as_ref();
            reached.extend(open.drain(..).map(|(goods, _)| (goods.clone(), None)));
            open.extend(event.goods.iter().map(|goods| (goods, parent)));
        }
        // An event may list both a container and an amount that is in it. The amount then counts once, as contents.
        let mut loose = Vec::new();
        let mut nested = BTreeSet::new();
        while let Some((goods, container)) = open.pop() {
            if !goods.is_instance && container.is_none() {
                loose.push(goods);
                continue;
            }
            if goods.is_instance && !seen.insert(&goods.id) {
                continue;
            }
            nested.insert(&goods.id);
            reached.push((goods.clone(), container.cloned()));
            let inside = self
                .contents
                .get(&goods.id)
                .filter(|_| is_nested && !event.creates_goods());
            let inside = inside.into_iter().flat_map(BTreeMap::values);
            open.extend(inside.map(|content| (&content.goods, Some(goods))));
        }
        loose.retain(|goods| !nested.contains(&goods.id));
        reached.extend(loose.into_iter().map(|goods| (goods.clone(), None)));
        reached
    }

    fn mention(&mut self, event: usize, goods: &Arc<Goods>, role: Role, container: Option<Arc<Goods>>) {
        let named = self.named.entry(goods.id.clone()).or_insert_with(|| Named {
            goods: goods.clone(),
            mentions: Vec::new(),
            shipped: Vec::new(),
            changes: Vec::new(),
        });
        reserve_first(&mut named.mentions);
        named.mentions.push(Mention {
            event,
            role,
            quantity: goods.quantity.clone(),
            container: container.filter(|_| !goods.is_instance),
        });
    }

    /// The containers around an instance, innermost first.
    pub(crate) fn containers_of<'a>(&'a self, id: &str) -> impl Iterator<Item = &'a String> + use<'a> {
        std::iter::successors(self.parents.get(id), |inner| self.parents.get(*inner))
    }

    /// Puts an event's goods into its parent. `ADD` adds to an amount that is already there, and `OBSERVE` restates it.
    fn pack(&mut self, event: &Event) {
        let Some(parent) = &event.parent else { return };
        let mut around: BTreeSet<String> = self.containers_of(&parent.id).cloned().collect();
        around.insert(parent.id.clone());
        // Nothing contains itself.
        for goods in event.goods.iter().filter(|goods| !around.contains(&goods.id)) {
            if goods.is_instance {
                self.detach(&goods.id);
                self.parents.insert(goods.id.clone(), parent.id.clone());
            }
            let contents = self.contents.entry(parent.id.clone()).or_default();
            let before = contents.remove(&goods.id);
            let mut goods = goods.clone();
            if let Some(before) = &before {
                let had = before.goods.quantity.as_ref();
                let goods = Arc::make_mut(&mut goods);
                goods.quantity = match event.action.as_str() {
                    "ADD" => combine(had, goods.quantity.as_ref(), 1),
                    _ => goods.quantity.take().or(had.cloned()),
                };
            }
            let shipped_to = before.and_then(|before| before.shipped_to);
            contents.insert(goods.id.clone(), Content { goods, shipped_to });
        }
    }

    fn detach(&mut self, id: &str) {
        let parent = self.parents.remove(id);
        if let Some(contents) = parent.and_then(|parent| self.contents.get_mut(&parent)) {
            contents.remove(id);
        }
    }

    fn empty(&mut self, container: &str) {
        for id in self.contents.remove(container).unwrap_or_default().keys() {
            self.parents.remove(id);
        }
    }

    /// Removes what an event unpacks, uses up or ends.
    fn take_out(&mut self, event: &Event) {
        let is_delete = event.action == "DELETE";
        let ended = (event.goods.iter()).filter(|_| is_delete && event.kind == EventType::Object);
        for goods in ended.chain(&event.inputs).filter(|goods| goods.is_instance) {
            self.detach(&goods.id);
            self.empty(&goods.id);
        }
        let Some(parent) = event.parent.as_ref().filter(|_| is_delete && event.is_containment()) else {
            return;
        };
        // In EPCIS, an unpacking that names no children removes them all.
        if event.goods.is_empty() {
            self.empty(&parent.id);
        }
        let Some(contents) = self.contents.get_mut(&parent.id) else {
            return;
        };
        for goods in &event.goods {
            let Some(mut content) = contents.remove(&goods.id) else {
                continue;
            };
            self.parents.remove(&goods.id);
            let left = combine(content.goods.quantity.as_ref(), goods.quantity.as_ref(), -1);
            if left.as_ref().is_some_and(|left| left.value > 0) {
                Arc::make_mut(&mut content.goods).quantity = left;
                contents.insert(goods.id.clone(), content);
            }
        }
    }

    /// Moves goods to the destination of a shipping event. A receipt repeats the shipping, so it counts only if no
    /// shipping is known or the shipping named no destination.
    fn ship(&mut self, index: usize, event: &Event, goods: &Goods, container: Option<&String>) {
        let Some(Named { shipped, changes, .. }) = self.named.get_mut(&goods.id) else {
            return;
        };
        let content = container.and_then(|id| self.contents.get_mut(id)?.get_mut(&goods.id));
        // Where the goods are now. That is unknown for a loose amount, since parts of a lot may be in many places.
        let last = match &content {
            _ if goods.is_instance => shipped.first().map(|(destination, _)| destination.clone()),
            Some(content) => content.shipped_to.clone(),
            None => None,
        };
        let is_loose = !goods.is_instance && content.is_none();
        let was_sent_without_destination = last == Some(None) || (is_loose && position(shipped, &None).is_ok());
        let is_unshipped = last.is_none() && (!is_loose || shipped.is_empty());
        let source = event.source.clone().map(Some);
        let destination = event.destination.clone();
        // On either side, `None` moves nothing, whereas `Some(None)` is the destination that no event has named.
        let (from, to) = match event.step.as_str() {
            "shipping" => (last.or(source), Some(destination)),
            // A departure may repeat a shipping. A loose amount would then count twice, and a known destination must
            // not give way to none.
            "departing" if !is_loose && (destination.is_some() || is_unshipped) => (last.or(source), Some(destination)),
            "void_shipping" => (last.or(Some(destination)), None),
            "receiving" if was_sent_without_destination => (Some(None), Some(destination.or(event.place.clone()))),
            "receiving" if is_unshipped && destination.is_some() => (source, Some(destination)),
            _ => return,
        };
        let quantity = goods.quantity.as_ref();
        let time = event.at.time;
        let mut note = |place: &Destination, moved: Option<&Quantity>, sign: i64| {
            if let Some(quantity) = moved.cloned() {
                reserve_first(changes);
                changes.push((place.clone(), ShippedChange { time, quantity, sign }));
            }
        };
        // A destination gives up at most what it had. If a quantity is unknown, it stays listed.
        if let Some(from) = from
            && let Ok(at) = position(shipped, &from)
        {
            let (_, (had, _)) = &mut shipped[at];
            let left = combine(had.as_ref(), quantity, -1);
            if left.as_ref().is_none_or(|left| left.value > 0) {
                note(&from, quantity, -1);
                *had = left;
            } else {
                note(&from, had.as_ref(), -1);
                shipped.remove(at);
            }
        }
        if let Some(to) = &to {
            note(to, quantity, 1);
            match position(shipped, to) {
                Ok(at) => {
                    let (_, amount) = &mut shipped[at];
                    *amount = (combine(amount.0.as_ref(), quantity, 1), index);
                }
                Err(at) => {
                    reserve_first(shipped);
                    shipped.insert(at, (to.clone(), (quantity.cloned(), index)));
                }
            }
        }
        if let Some(content) = content {
            content.shipped_to = to;
        }
    }
}

/// Where a destination is in the sorted list, or else where it belongs.
fn position(shipped: &[Shipped], destination: &Destination) -> Result<usize, usize> {
    shipped.binary_search_by(|(listed, _)| listed.cmp(destination))
}

/// Most lists of a unit keep one entry, but a `Vec` would begin with room for four.
fn reserve_first<T>(list: &mut Vec<T>) {
    if list.is_empty() {
        list.reserve_exact(1);
    }
}
