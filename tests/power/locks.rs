//! Implements SQLite's file locks and WAL index in memory, for a single process.

use crate::recorder::SharedFile;
use sqlite_vfs::LockKind;
use sqlite_vfs::wip::{WalIndex, WalIndexLock};
use std::collections::{BTreeMap, BTreeSet};
use std::io::Result;
use std::ops::Range;
use std::sync::{Arc, Mutex};

/// Size of a WAL index region, as SQLite maps it.
const REGION_BYTES: usize = 32_768;
/// Merge granularity: no field that two connections may write concurrently is smaller.
const MERGE_UNIT_BYTES: usize = 4;

type WalRegion = [u8; REGION_BYTES];

/// The locks of a file (<https://www.sqlite.org/lockingv3.html>) and of its WAL index
/// (<https://www.sqlite.org/walformat.html>).
#[derive(Default)]
pub struct Locks {
    file: Mutex<LockHolders>,
    index: Mutex<SharedWalIndex>,
}

#[derive(Default)]
struct LockHolders {
    shared: BTreeSet<usize>,
    reserved: Option<usize>,
    pending: Option<usize>,
    exclusive: Option<usize>,
}

#[derive(Default)]
struct SharedWalIndex {
    regions: BTreeMap<u32, Box<WalRegion>>,
    slots: BTreeMap<u8, WalLockSlot>,
}

#[derive(Default)]
struct WalLockSlot {
    shared: BTreeSet<usize>,
    exclusive: Option<usize>,
}

fn is_held_by_other(holder: Option<usize>, id: usize) -> bool {
    holder.is_some_and(|holder| holder != id)
}

impl Locks {
    /// Takes a lock unless another connection's lock conflicts.
    pub fn lock(&self, id: usize, lock: LockKind) -> bool {
        let mut held = self.file.lock().unwrap();
        match lock {
            LockKind::None => true,
            LockKind::Shared => {
                let free = !is_held_by_other(held.exclusive, id) && !is_held_by_other(held.pending, id);
                if free {
                    held.shared.insert(id);
                }
                free
            }
            LockKind::Reserved | LockKind::Pending => {
                let free = ![held.reserved, held.pending, held.exclusive]
                    .into_iter()
                    .any(|one| is_held_by_other(one, id));
                if free {
                    held.reserved = Some(id);
                }
                free
            }
            LockKind::Exclusive => {
                if [held.reserved, held.pending, held.exclusive]
                    .into_iter()
                    .any(|one| is_held_by_other(one, id))
                {
                    return false;
                }
                held.pending = Some(id);
                let free = held.shared.iter().all(|one| *one == id);
                if free {
                    held.exclusive = Some(id);
                }
                free
            }
        }
    }

    /// Downgrades to a weaker lock.
    pub fn unlock(&self, id: usize, lock: LockKind) {
        let mut guard = self.file.lock().unwrap();
        let held = &mut *guard;
        for one in [&mut held.reserved, &mut held.pending, &mut held.exclusive] {
            if *one == Some(id) {
                *one = None;
            }
        }
        if lock == LockKind::None {
            held.shared.remove(&id);
        }
    }

    pub fn is_reserved(&self) -> bool {
        let held = self.file.lock().unwrap();
        held.reserved.is_some() || held.pending.is_some() || held.exclusive.is_some()
    }
}

/// One connection's view of the WAL index. `sqlite-vfs` gives each connection a copy, so changes are merged word by
/// word.
pub struct WalView {
    id: usize,
    entry: Arc<SharedFile>,
    /// The copy as of the last synchronisation with the shared index.
    baseline: Mutex<BTreeMap<u32, Box<WalRegion>>>,
}

impl WalView {
    pub fn new(id: usize, entry: Arc<SharedFile>) -> Self {
        Self {
            id,
            entry,
            baseline: Mutex::default(),
        }
    }

    fn copy_region(&self, region: u32, into: &mut WalRegion) {
        let mut index = self.entry.locks.index.lock().unwrap();
        let shared = index
            .regions
            .entry(region)
            .or_insert_with(|| Box::new([0; REGION_BYTES]));
        into.copy_from_slice(&shared[..]);
        self.baseline.lock().unwrap().insert(region, Box::new(*into));
    }
}

impl WalIndex for WalView {
    fn map(&mut self, region: u32) -> Result<WalRegion> {
        let mut copy = [0; REGION_BYTES];
        self.copy_region(region, &mut copy);
        Ok(copy)
    }

    fn lock(&mut self, range: Range<u8>, lock: WalIndexLock) -> Result<bool> {
        let mut index = self.entry.locks.index.lock().unwrap();
        let id = self.id;
        let free = range.clone().all(|at| {
            let slot = index.slots.entry(at).or_default();
            match lock {
                WalIndexLock::None => true,
                WalIndexLock::Shared => !is_held_by_other(slot.exclusive, id),
                WalIndexLock::Exclusive => {
                    !is_held_by_other(slot.exclusive, id) && slot.shared.iter().all(|one| *one == id)
                }
            }
        });
        if free {
            for at in range {
                let slot = index.slots.entry(at).or_default();
                slot.shared.remove(&id);
                slot.exclusive = slot.exclusive.filter(|one| *one != id);
                match lock {
                    WalIndexLock::None => {}
                    WalIndexLock::Shared => drop(slot.shared.insert(id)),
                    WalIndexLock::Exclusive => slot.exclusive = Some(id),
                }
            }
        }
        Ok(free)
    }

    fn pull(&mut self, region: u32, copy: &mut WalRegion) -> Result<()> {
        self.copy_region(region, copy);
        Ok(())
    }

    fn push(&mut self, region: u32, copy: &WalRegion) -> Result<()> {
        let mut index = self.entry.locks.index.lock().unwrap();
        let shared = index
            .regions
            .entry(region)
            .or_insert_with(|| Box::new([0; REGION_BYTES]));
        let mut baseline = self.baseline.lock().unwrap();
        let before = baseline.entry(region).or_insert_with(|| Box::new([0; REGION_BYTES]));
        for at in (0..REGION_BYTES).step_by(MERGE_UNIT_BYTES) {
            if before[at..at + MERGE_UNIT_BYTES] != copy[at..at + MERGE_UNIT_BYTES] {
                shared[at..at + MERGE_UNIT_BYTES].copy_from_slice(&copy[at..at + MERGE_UNIT_BYTES]);
            }
        }
        before.copy_from_slice(copy);
        Ok(())
    }

    fn delete(self) -> Result<()> {
        self.entry.locks.index.lock().unwrap().regions.clear();
        Ok(())
    }
}

impl Drop for WalView {
    fn drop(&mut self) {
        let mut index = self.entry.locks.index.lock().unwrap();
        for slot in index.slots.values_mut() {
            slot.shared.remove(&self.id);
            slot.exclusive = slot.exclusive.filter(|one| *one != self.id);
        }
    }
}
