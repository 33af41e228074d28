//! Caches evidence about a firm's open business, so that it can be shown and traded on offline. Each subject has one
//! self-verifying file in the `carried` folder; all can be deleted at any time.

use crate::error::{NodeError, Result};
use ledger::evidence::ShownSubject;
use ledger::{Anchor, Evidence, Hash, Subject, Trust, Verdict};
use parking_lot::{Mutex, MutexGuard};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use systems::{HasSubjectType, SubjectType};

/// The cache folder's name.
const CACHE_DIR: &str = "carried";
/// Maximum subjects that are cached on request.
const MAX_SUBJECTS: usize = 512;
/// Maximum files in the cache, including those received from peers.
const MAX_FILES: usize = 2 * MAX_SUBJECTS;
/// Maximum size of a cached file, in bytes.
pub const MAX_FILE_BYTES: usize = 2 * 1024 * 1024;
/// Retry delay when no validator supplies the evidence; a new record ends it early.
const RETRY_DELAY: Duration = Duration::from_secs(3_600);
/// Retry delay when no validator was reachable or the transfer was too slow.
const UNREACHABLE_RETRY_DELAY: Duration = Duration::from_secs(300);

#[derive(Default)]
struct FetchState {
    /// The subjects to cache, most important first.
    subjects: Vec<Subject>,
    /// For each cached file, the record counts it shows for its subject and that subject's dependencies.
    cached_counts: BTreeMap<Subject, Vec<(Subject, u64)>>,
    /// Failed fetches: the subject's record count at the time, and when to retry.
    failures: BTreeMap<Subject, (Option<u64>, Instant)>,
    /// The sync step and time at which the cache was last found up to date.
    up_to_date_at: Option<(u64, Instant)>,
}

/// The on-disk cache of evidence for offline use.
pub struct EvidenceCache {
    folder: PathBuf,
    fetch_state: Mutex<FetchState>,
}

impl EvidenceCache {
    /// The cache of a data folder.
    pub fn for_folder(folder: &Path) -> Self {
        Self {
            folder: folder.join(CACHE_DIR),
            fetch_state: Mutex::default(),
        }
    }

    fn fetch_state(&self) -> MutexGuard<'_, FetchState> {
        self.fetch_state.lock()
    }

    fn path(&self, subject: &Subject) -> PathBuf {
        self.folder
            .join(format!("{}.json", Hash::of(subject.as_str().as_bytes())))
    }

    /// Deletes the whole cache; after a fork it may belong to the abandoned branch.
    pub fn clear(&self) -> Result<()> {
        crate::fs::remove_folder(&self.folder).map_err(NodeError::io("remove the folder carried"))
    }

    /// Replaces the list of subjects to cache; they are fetched in this order.
    pub fn set_subjects(&self, subjects: impl Iterator<Item = Subject>) {
        let mut state = self.fetch_state();
        state.subjects = subjects.take(MAX_SUBJECTS).collect();
        state.up_to_date_at = None;
    }

    /// The first requested subject whose cached evidence, including dependencies, is behind the ledger's `count`. Once
    /// up to date, rescans only at a new `step`. Failed fetches are skipped.
    pub fn next_to_fetch(&self, step: u64, count: impl Fn(&Subject) -> Option<u64>) -> Option<Subject> {
        let mut state = self.fetch_state();
        if matches!(state.up_to_date_at, Some((at, since)) if at == step && since.elapsed() < UNREACHABLE_RETRY_DELAY) {
            return None;
        }
        let behind = |subject: &&Subject| match state.cached_counts.get(*subject) {
            Some(shown) => is_behind(shown, &count),
            None => count(subject).is_some(),
        };
        let missed = |subject: &Subject| {
            let missed = state.failures.get(subject);
            missed.is_some_and(|(had, until)| Instant::now() < *until && *had == count(subject))
        };
        let mut subjects = state.subjects.iter().filter(behind);
        let missing = subjects.find(|subject| !missed(subject)).cloned();
        if missing.is_none() {
            state.up_to_date_at = Some((step, Instant::now()));
        }
        missing
    }

    /// Records a failed fetch; the subject is skipped for a while, as long as it has `count` records. `unreachable`: no
    /// validator could be reached.
    pub fn note_failure(&self, subject: Subject, count: Option<u64>, unreachable: bool) {
        let until = Instant::now()
            + if unreachable {
                UNREACHABLE_RETRY_DELAY
            } else {
                RETRY_DELAY
            };
        self.fetch_state().failures.insert(subject, (count, until));
    }

    /// Stores verified evidence unless the cached file is from a later block. After a failure it is fetched again
    /// later.
    pub fn store(&self, bytes: &[u8], anchor: &Anchor) -> Result<()> {
        let Ok(file) = Evidence::parse(bytes) else {
            return Ok(());
        };
        let cached = self
            .get(&file.about, anchor)
            .and_then(|cached| Evidence::parse(&cached).ok());
        if cached.is_some_and(|cached| cached.head.height > file.head.height) {
            return Ok(());
        }
        if bytes.len() <= MAX_FILE_BYTES {
            std::fs::create_dir_all(&self.folder).map_err(NodeError::io("make the folder carried"))?;
            self.evict()?;
            crate::folder::write_atomic(&self.path(&file.about), bytes)?;
        }
        let shown = record_counts(&file);
        self.fetch_state().cached_counts.insert(file.about, shown);
        Ok(())
    }

    /// Cached evidence about the subjects in `file` that is from a later block than `file`.
    pub fn newer_than(&self, file: &Evidence, anchor: &Anchor) -> Vec<Evidence> {
        let cached = file.subjects.iter().filter_map(|shown| {
            let bytes = self.get(&shown.subject, anchor)?;
            Evidence::parse(&bytes).ok()
        });
        cached.filter(|cached| cached.head.height > file.head.height).collect()
    }

    /// Evicts files that are no longer requested once the cache is full.
    fn evict(&self) -> Result<()> {
        let failed = || NodeError::io("read the folder carried");
        let files: Vec<PathBuf> = std::fs::read_dir(&self.folder)
            .map_err(failed())?
            .filter_map(|file| Some(file.ok()?.path()))
            .collect();
        if files.len() < MAX_FILES {
            return Ok(());
        }
        let requested: BTreeSet<PathBuf> = self
            .fetch_state()
            .subjects
            .iter()
            .map(|subject| self.path(subject))
            .collect();
        for file in files.iter().filter(|file| !requested.contains(*file)) {
            // A failed deletion is retried when the next file is stored.
            let _ignored = std::fs::remove_file(file);
        }
        Ok(())
    }

    /// The cached file for a subject if it verifies against the anchor: full evidence, or a state-only proof for a long
    /// history.
    pub fn get(&self, subject: &Subject, anchor: &Anchor) -> Option<Vec<u8>> {
        let bytes = std::fs::read(self.path(subject)).ok()?;
        is_valid_proof(&bytes, subject, anchor).then_some(bytes)
    }

    /// The cached full evidence about a subject, which a third party can verify.
    pub fn full_evidence(&self, subject: &Subject, anchor: &Anchor) -> Option<Vec<u8>> {
        let bytes = std::fs::read(self.path(subject)).ok()?;
        is_valid_evidence(&bytes, subject, anchor, None).then_some(bytes)
    }
}

/// The record count of each subject in a file. Parties are excluded, because a profile update does not affect goods.
fn record_counts(file: &Evidence) -> Vec<(Subject, u64)> {
    let goods = file
        .subjects
        .iter()
        .filter(|shown| !shown.subject.is_a(SubjectType::Party));
    let count = |shown: &ShownSubject| shown.present.as_ref().map_or(0, |(value, _)| value.count);
    goods.map(|shown| (shown.subject.clone(), count(shown))).collect()
}

fn is_behind(shown: &[(Subject, u64)], count: impl Fn(&Subject) -> Option<u64>) -> bool {
    let known = |subject: &Subject| count(subject).unwrap_or(0);
    shown.iter().any(|(subject, shown)| known(subject) > *shown)
}

/// Whether an evidence file shows fewer records than are known here.
pub fn is_outdated(bytes: &[u8], count: impl Fn(&Subject) -> Option<u64>) -> bool {
    Evidence::parse(bytes).is_ok_and(|file| is_behind(&record_counts(&file), count))
}

/// Whether `bytes` is valid evidence about the subject in our network, not below the given height.
pub fn is_valid_evidence(bytes: &[u8], about: &Subject, anchor: &Anchor, not_before: Option<u64>) -> bool {
    let report = ledger::verify(bytes, &Trust::Expect(anchor.clone()), not_before);
    report.verdict() == Verdict::Accepted && Evidence::parse(bytes).is_ok_and(|file| file.about == *about)
}

/// The same for a state-only proof, which has no records.
pub fn is_valid_state_proof(bytes: &[u8], about: &Subject, anchor: &Anchor, not_before: Option<u64>) -> bool {
    Evidence::parse(bytes).is_ok_and(|file| {
        let shown = file.subjects.iter().any(|shown| shown.subject == *about);
        shown && file.about == *about && file.head.height >= not_before.unwrap_or(0) && file.stands(anchor)
    })
}

/// Whether `bytes` is valid evidence or a valid state-only proof; either suffices for validation.
pub fn is_valid_proof(bytes: &[u8], about: &Subject, anchor: &Anchor) -> bool {
    is_valid_state_proof(bytes, about, anchor, None) || is_valid_evidence(bytes, about, anchor, None)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn failed_fetch_does_not_block_other_subjects() {
        let cache = EvidenceCache::for_folder(Path::new("nowhere"));
        let subjects = [1, 2].map(|number| Subject::code("container", &format!("AAAU{number:07}")).unwrap());
        cache.set_subjects(subjects.iter().cloned());
        let [first, second] = &subjects;
        let missing = |step, had| {
            cache
                .next_to_fetch(step, |_| Some(had))
                .map(|subject| subject.to_string())
        };
        assert_eq!(missing(1, 3), Some(first.to_string()));
        cache.note_failure(first.clone(), Some(3), false);
        assert_eq!(missing(1, 3), Some(second.to_string()));
        cache.note_failure(second.clone(), Some(3), true);
        assert_eq!(missing(1, 3), None);
        assert_eq!(missing(2, 4), Some(first.to_string()), "there is more to show");
    }
}
