//! Models a disk after power loss: everything that was synced, and a random part of the rest.

use crate::log::Step;
use ledger::Hash;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

/// The OS writes files back in pages, the disk in sectors.
const PAGE_BYTES: usize = 4096;
const SECTOR_BYTES: usize = 512;

/// A deterministic random number generator.
pub struct SeededRng {
    seed: Hash,
    counter: u64,
}

impl SeededRng {
    pub fn new(seed: u64, cut: usize, survival: Survival) -> Self {
        Self {
            seed: Hash::of(format!("{seed} {cut} {survival:?}").as_bytes()),
            counter: 0,
        }
    }

    /// Returns a number below `end`, which must be positive.
    pub fn below(&mut self, end: usize) -> usize {
        self.counter += 1;
        let hash = Hash::of_parts(&[self.seed.as_bytes(), &self.counter.to_be_bytes()]);
        let bytes = hash.as_bytes().first_chunk().unwrap();
        usize::try_from(u64::from_be_bytes(*bytes) % end as u64).unwrap()
    }
}

/// Which unsynced writes and directory changes survive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Survival {
    /// None of them.
    Nothing,
    /// All, but only some sectors of the last write.
    Torn,
    /// This percentage of the pages, in any order; some are torn.
    Pages(usize),
}

/// Makes the disk ignore syncs of files whose name contains `file`, starting at step `from`.
#[derive(Clone, Copy, Debug)]
pub struct IgnoredSyncs {
    pub from: usize,
    pub file: &'static str,
}

/// The files of a folder, by name.
pub type Files = BTreeMap<String, Vec<u8>>;

pub fn write_files(files: &Files, to: &Path) {
    std::fs::create_dir_all(to).unwrap();
    for (name, bytes) in files {
        std::fs::write(to.join(name), bytes).unwrap();
    }
    // Only databases are recorded, and `format.json` was durable before any of them was written.
    node::skip_update_backup(to).unwrap();
}

/// A directory change: the step, the name, and the file that it now refers to, if any.
type DirChange<'a> = (usize, &'a str, Option<usize>);

/// The steps of a recording up to the power loss.
pub struct PowerCut<'a> {
    steps: &'a [Step],
    ignored_syncs: Option<IgnoredSyncs>,
}

impl<'a> PowerCut<'a> {
    pub fn new(steps: &'a [Step], end: usize, ignored_syncs: Option<IgnoredSyncs>) -> Self {
        Self {
            steps: &steps[..end],
            ignored_syncs,
        }
    }

    /// Returns a folder's files as found after the power loss.
    pub fn after_power_loss(&self, folder: &str, survival: Survival, rng: &mut SeededRng) -> Files {
        let names = self.surviving_names(folder, survival, rng);
        let file = |(name, file): (&str, usize)| (name.to_owned(), self.surviving_content(file, name, survival, rng));
        names.into_iter().map(file).collect()
    }

    /// Like [`PowerCut::after_power_loss`], but only the process ended, so every write survives.
    pub fn after_process_exit(&self, folder: &str) -> Files {
        let file = |(name, file): (&str, usize)| {
            let mut bytes = Vec::new();
            self.steps_of_file(file)
                .for_each(|(_, step)| apply_step(&mut bytes, step, &mut |_, _| true));
            (name.to_owned(), bytes)
        };
        self.dir_changes(folder).1.into_iter().map(file).collect()
    }

    /// Returns all directory changes of a folder, and the resulting entries.
    fn dir_changes(&self, folder: &str) -> (Vec<DirChange<'a>>, BTreeMap<&'a str, usize>) {
        let within = |name: &'a str| {
            name.strip_prefix(folder)?
                .strip_prefix('/')
                .filter(|name| !name.contains('/'))
        };
        let mut changes = Vec::new();
        for (at, step) in self.steps.iter().enumerate() {
            let change = match step {
                Step::Create { file, name } => within(name).map(|name| (at, name, Some(*file))),
                Step::Remove { name } => within(name).map(|name| (at, name, None)),
                _ => None,
            };
            changes.extend(change);
        }
        let last = resolve_names(&changes);
        (changes, last)
    }

    /// Directory changes persist in order: all up to the folder's last sync, then a prefix of the rest.
    fn surviving_names(&self, folder: &str, survival: Survival, rng: &mut SeededRng) -> BTreeMap<&'a str, usize> {
        let (changes, _) = self.dir_changes(folder);
        let folder_files: Vec<usize> = changes.iter().filter_map(|(_, _, file)| *file).collect();
        let synced =
            |(_, step): &(usize, &Step)| matches!(step, Step::SyncNames { file } if folder_files.contains(file));
        let durable = self.steps.iter().enumerate().rfind(synced).map_or(0, |(at, _)| at);
        let sure = changes.iter().filter(|(at, ..)| *at < durable).count();
        let more = match survival {
            Survival::Nothing => 0,
            Survival::Torn => changes.len() - sure,
            Survival::Pages(_) => rng.below(changes.len() - sure + 1),
        };
        resolve_names(&changes[..sure + more])
    }

    fn steps_of_file(&self, wanted: usize) -> impl Iterator<Item = (usize, &'a Step)> {
        self.steps.iter().enumerate().filter(move |(_, step)| match step {
            Step::Write { file, .. } | Step::SetLength { file, .. } => *file == wanted,
            Step::Sync { file } | Step::SyncFailed { file } => *file == wanted,
            _ => false,
        })
    }

    fn sync_takes_effect(&self, at: usize, name: &str) -> bool {
        self.ignored_syncs
            .is_none_or(|ignored_syncs| at < ignored_syncs.from || !name.contains(ignored_syncs.file))
    }

    fn surviving_content(&self, file: usize, name: &str, survival: Survival, rng: &mut SeededRng) -> Vec<u8> {
        let syncs = self
            .steps_of_file(file)
            .filter(|(_, step)| matches!(step, Step::Sync { .. }));
        let synced = syncs
            .filter(|(at, _)| self.sync_takes_effect(*at, name))
            .map(|(at, _)| at)
            .last()
            .unwrap_or(0);
        let mut bytes = Vec::new();
        let events = self
            .steps_of_file(file)
            .filter(|(_, step)| matches!(step, Step::Sync { .. } | Step::SyncFailed { .. }));
        let events: Vec<(usize, &Step)> = events.collect();
        for (at, step) in self.steps_of_file(file) {
            let next = events.iter().find(|(event, _)| *event > at);
            if matches!(next, Some((_, Step::SyncFailed { .. }))) {
                continue;
            }
            if at < synced {
                apply_step(&mut bytes, step, &mut |_, _| true);
                continue;
            }
            let is_last = at + 1 == self.steps.len();
            match survival {
                Survival::Nothing => {}
                Survival::Torn if is_last => apply_torn(&mut bytes, step, rng),
                Survival::Torn => apply_step(&mut bytes, step, &mut |_, _| true),
                Survival::Pages(_) if rng.below(16) == 0 => apply_torn(&mut bytes, step, rng),
                Survival::Pages(part) => apply_step(&mut bytes, step, &mut |_, _| rng.below(100) < part),
            }
        }
        bytes
    }
}

fn resolve_names<'a>(changes: &[DirChange<'a>]) -> BTreeMap<&'a str, usize> {
    let mut names = BTreeMap::new();
    for (_, name, file) in changes {
        match file {
            Some(file) => drop(names.insert(*name, *file)),
            None => drop(names.remove(name)),
        }
    }
    names
}

/// Applies a step; of a write, only the pages that survive.
fn apply_step(bytes: &mut Vec<u8>, step: &Step, survives: &mut dyn FnMut(usize, usize) -> bool) {
    match step {
        Step::Write { at, bytes: written, .. } => write_chunks(bytes, *at, written, PAGE_BYTES, survives),
        Step::SetLength { to, .. } if survives(0, 1) => bytes.resize(usize::try_from(*to).unwrap(), 0),
        _ => {}
    }
}

/// Applies a torn write: a prefix of its sectors, or a random subset.
fn apply_torn(bytes: &mut Vec<u8>, step: &Step, rng: &mut SeededRng) {
    if let Step::Write { at, bytes: written, .. } = step {
        let in_order = rng.below(2) == 0;
        let first = rng.below(written.len().div_ceil(SECTOR_BYTES) + 1);
        write_chunks(bytes, *at, written, SECTOR_BYTES, &mut |piece, _| {
            if in_order { piece < first } else { rng.below(2) == 0 }
        });
    }
}

fn write_chunks(
    bytes: &mut Vec<u8>,
    at: u64,
    written: &[u8],
    size: usize,
    survives: &mut dyn FnMut(usize, usize) -> bool,
) {
    let mut from = usize::try_from(at).unwrap();
    let start = usize::try_from(at).unwrap();
    let end = start + written.len();
    let mut piece = 0;
    while from < end {
        let to = end.min((from / size + 1) * size);
        if survives(piece, from) {
            if bytes.len() < to {
                // An unoptimised `resize` writes byte by byte.
                bytes.append(&mut vec![0; to - bytes.len()]);
            }
            bytes[from..to].copy_from_slice(&written[from - start..to - start]);
        }
        (from, piece) = (to, piece + 1);
    }
}

/// Selects cut points from `first` on: before and after every sync in a folder, where order matters most, plus `more`
/// random ones.
pub fn cut_points(steps: &[Step], folder: &str, first: usize, more: usize, rng: &mut SeededRng) -> Vec<usize> {
    let within = |step: &Step| match step {
        Step::Create { file, name } => name.starts_with(folder).then_some(*file),
        _ => None,
    };
    let folder_files: BTreeSet<usize> = steps.iter().filter_map(within).collect();
    let is_sync = |at: &usize| matches!(&steps[*at], Step::Sync { file } if folder_files.contains(file));
    let mut cuts: Vec<usize> = (first..steps.len())
        .filter(is_sync)
        .flat_map(|at| [at, at + 1])
        .collect();
    cuts.extend((0..more).map(|_| first + rng.below(steps.len() + 1 - first)));
    cuts.push(steps.len());
    cuts.sort_unstable();
    cuts.dedup();
    cuts
}

/// Returns the cases to test. Cuts that leave identical files are tested once, at the later one, which has more
/// acknowledged writes.
pub fn distinct_cases(
    ends: &[usize],
    survivals: &[Survival],
    files_after: impl Fn(usize, Survival) -> Files,
) -> Vec<(usize, Survival)> {
    let mut latest = BTreeMap::new();
    for end in ends {
        for survival in survivals {
            let files = files_after(*end, *survival);
            let parts: Vec<&[u8]> = files
                .iter()
                .flat_map(|(name, bytes)| [name.as_bytes(), bytes])
                .collect();
            latest.insert(*Hash::of_parts(&parts).as_bytes(), (*end, *survival));
        }
    }
    let mut cases: Vec<(usize, Survival)> = latest.into_values().collect();
    cases.sort_unstable_by_key(|(end, survival)| (*end, format!("{survival:?}")));
    cases
}
