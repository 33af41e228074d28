//! Inbound connection slots and their eviction; the policy is described at [`Limits::connections`].

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::net::IpAddr;
use std::sync::Arc;

use ledger::PublicKey;
use parking_lot::{Mutex, MutexGuard};
use tokio::sync::Notify;

use super::rate::subnet;
use super::wire::{Limits, Role};

struct SlotEntry {
    address: IpAddr,
    key: Option<(PublicKey, Role)>,
    busy: bool,
    /// The sequence number of the last activity.
    last_active: u64,
    evicted: Arc<Notify>,
}

impl SlotEntry {
    fn role(&self) -> Option<Role> {
        self.key.map(|(_, role)| role)
    }

    fn has_key(&self, key: &PublicKey) -> bool {
        self.key.is_some_and(|(own, _)| own == *key)
    }
}

#[derive(Default)]
struct SlotTable {
    next: u64,
    entries: BTreeMap<u64, SlotEntry>,
    refused: u64,
    evicted: u64,
}

impl SlotTable {
    fn count(&self, of: impl Fn(&SlotEntry) -> bool) -> usize {
        self.entries.values().filter(|entry| of(entry)).count()
    }

    /// The next sequence number, used for slot ids and activity.
    fn next_sequence(&mut self) -> u64 {
        self.next += 1;
        self.next
    }

    /// Evicts one connection of the group matching `in_group`, whose capacity is `capacity`.
    fn evict_from(&mut self, capacity: usize, in_group: impl Fn(&SlotEntry) -> bool) -> bool {
        let evictable = |entry: &SlotEntry| in_group(entry) && entry.role() != Some(Role::Validator);
        let mut unauthenticated = 0_usize;
        let mut of_address = BTreeMap::new();
        let mut of_key = BTreeMap::new();
        for entry in self.entries.values().filter(|entry| evictable(entry)) {
            unauthenticated += usize::from(entry.key.is_none());
            *of_address.entry(entry.address).or_insert(0_usize) += 1;
            *of_key.entry(entry.key).or_insert(0_usize) += 1;
        }
        let unauthenticated_first = unauthenticated >= capacity.div_ceil(2);
        let order = |entry: &SlotEntry| {
            let address = of_address.get(&entry.address);
            let key = of_key.get(&entry.key);
            let later = entry.key.is_none() != unauthenticated_first;
            (
                later,
                entry.role(),
                entry.busy,
                Reverse((address, key)),
                entry.last_active,
            )
        };
        let all = self.entries.iter().filter(|(_, entry)| evictable(entry));
        let first = all.min_by_key(|(_, entry)| order(entry)).map(|(id, _)| *id);
        self.evict(first)
    }

    /// Evicts the key's longest-idle connection, if any is idle.
    fn evict_idle_of(&mut self, key: &PublicKey) -> bool {
        let idle = self
            .entries
            .iter()
            .filter(|(_, entry)| entry.has_key(key) && !entry.busy);
        let first = idle.min_by_key(|(_, entry)| entry.last_active).map(|(id, _)| *id);
        self.evict(first)
    }

    fn evict(&mut self, id: Option<u64>) -> bool {
        let Some(removed) = id.and_then(|id| self.entries.remove(&id)) else {
            return false;
        };
        removed.evicted.notify_one();
        self.evicted += 1;
        true
    }
}

/// The inbound connections.
#[derive(Default)]
pub struct ConnectionSlots(Mutex<SlotTable>);

/// Inbound connection statistics.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SlotStats {
    /// Open connections.
    pub connections: usize,
    /// Connections refused for lack of a slot.
    pub refused: u64,
    /// Connections evicted for others.
    pub evicted: u64,
}

impl ConnectionSlots {
    fn inner(&self) -> MutexGuard<'_, SlotTable> {
        self.0.lock()
    }

    /// The current statistics.
    pub fn stats(&self) -> SlotStats {
        let inner = self.inner();
        SlotStats {
            connections: inner.entries.len(),
            refused: inner.refused,
            evicted: inner.evicted,
        }
    }

    /// Acquires a slot for a new connection, evicting another if necessary and possible.
    pub fn acquire(self: &Arc<Self>, address: IpAddr, limits: &Limits) -> Option<ConnectionSlot> {
        let address = subnet(address);
        let mut inner = self.inner();
        let neighbour = |entry: &SlotEntry| entry.address == address;
        let has_slot = if inner.count(neighbour) >= limits.connections_per_address {
            inner.evict_from(limits.connections_per_address, neighbour)
        } else {
            inner.entries.len() < limits.connections || inner.evict_from(limits.connections, |_| true)
        };
        if !has_slot {
            inner.refused += 1;
            return None;
        }
        let id = inner.next_sequence();
        let eviction = Arc::new(Notify::new());
        let entry = SlotEntry {
            address,
            key: None,
            busy: false,
            last_active: id,
            evicted: Arc::clone(&eviction),
        };
        inner.entries.insert(id, entry);
        Some(ConnectionSlot {
            id,
            slots: Arc::clone(self),
            eviction,
        })
    }
}

/// One connection's slot, released on drop.
pub struct ConnectionSlot {
    id: u64,
    slots: Arc<ConnectionSlots>,
    eviction: Arc<Notify>,
}

impl ConnectionSlot {
    /// Completes when the connection is evicted.
    pub async fn evicted(&self) {
        self.eviction.notified().await;
    }

    /// Records the authenticated key, evicting one of its idle connections if it is at its limit. Returns false if all
    /// are busy; the surplus connection then counts as unauthenticated, even for a validator.
    pub fn authenticate(&self, key: PublicKey, role: Role, limits: &Limits) -> bool {
        let mut inner = self.slots.inner();
        let has_slot =
            inner.count(|entry| entry.has_key(&key)) < limits.connections_per_key || inner.evict_idle_of(&key);
        self.update(&mut inner, |entry| entry.key = has_slot.then_some((key, role)));
        has_slot
    }

    /// Sets whether a request is in progress.
    pub fn set_busy(&self, busy: bool) {
        self.update(&mut self.slots.inner(), |entry| entry.busy = busy);
    }

    fn update(&self, inner: &mut SlotTable, change: impl FnOnce(&mut SlotEntry)) {
        let now = inner.next_sequence();
        if let Some(entry) = inner.entries.get_mut(&self.id) {
            entry.last_active = now;
            change(entry);
        }
    }
}

impl Drop for ConnectionSlot {
    fn drop(&mut self) {
        self.slots.inner().entries.remove(&self.id);
    }
}

#[cfg(test)]
#[path = "slots_tests.rs"]
mod tests;
