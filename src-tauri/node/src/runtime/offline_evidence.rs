//! Keeps a light node's evidence cache current and adopts the states that it proves, so that the node works offline.

use crate::chain::evidence::with_openings;
use crate::error::{NodeError, Result};
use crate::light::evidence_cache::{self, EvidenceCache};
use crate::runtime::driver::Driver;
use crate::runtime::node::Node;
use crate::runtime::workers::ProofProvider;
use crate::store::Store;
use ledger::{Evidence, Opening, Subject};
use std::collections::BTreeSet;
use systems::Entry;

impl Node {
    /// Sets the subjects, at most 512, whose evidence a light node caches so that they can be shown and traded offline.
    /// Credit files are excluded.
    pub fn set_offline_subjects(&self, subjects: Vec<Subject>) {
        let subjects = subjects.into_iter().filter(|subject| !systems::is_sink(subject));
        self.evidence_cache().set_subjects(subjects);
    }

    /// The valid cached evidence about a subject, if any.
    #[must_use]
    pub fn cached_evidence(&self, subject: &Subject) -> Option<Vec<u8>> {
        self.evidence_cache().get(subject, &self.anchor())
    }

    /// Evidence lacks archived records.
    fn count_on_ledger(&self, subject: &Subject) -> Option<u64> {
        Some(self.read(|store| store.subject(subject)).ok()??.entry.count)
    }

    /// Refreshes one outdated entry of the evidence cache. Returns false if none is outdated or the fetch fails.
    pub(crate) fn refresh_evidence_cache(&self) -> Result<bool> {
        let count = |subject: &Subject| self.count_on_ledger(subject);
        let step = self.read(Store::response_sequence)?;
        let Some(subject) = self.evidence_cache().next_to_fetch(step, count) else {
            return Ok(false);
        };
        let Some(provider) = self.proof_provider() else {
            return Ok(false);
        };
        let fetched = fetch_for_cache(&**provider, &subject);
        let stored = fetched.and_then(|bytes| self.evidence_cache().store(&bytes, &self.anchor()));
        if let Err(error) = &stored {
            let had = count(&subject);
            let unreachable = matches!(error, NodeError::Unreachable);
            self.evidence_cache().note_failure(subject, had, unreachable);
        }
        Ok(stored.is_ok())
    }

    /// The cached evidence about a subject, unless it omits records known here, such as a recall.
    pub(crate) fn current_cached_evidence(&self, subject: &Subject, openings: Vec<Opening>) -> Result<Vec<u8>> {
        let count = |subject: &Subject| self.count_on_ledger(subject);
        let cached = self.evidence_cache().full_evidence(subject, &self.anchor());
        let cached = cached
            .filter(|cached| !evidence_cache::is_outdated(cached, count))
            .ok_or(NodeError::Unreachable)?;
        with_openings(&cached, openings)
    }
}

/// Fetches a subject's evidence, or a state-only proof if its history is too long to cache or includes subjects that
/// we may not read.
fn fetch_for_cache(provider: &dyn ProofProvider, subject: &Subject) -> Result<Vec<u8>> {
    match provider.evidence(subject, Vec::new()) {
        Ok(file) if file.len() > evidence_cache::MAX_FILE_BYTES => provider.state_proof(subject),
        Err(NodeError::Unknown(_) | NodeError::Withheld(_)) => provider.state_proof(subject),
        fetched => fetched,
    }
}

/// Reloads proved states from the cache at start-up: other firms' pending records may depend on states known only from
/// evidence, even for subjects stored here.
pub fn reload_proved_states(driver: &mut Driver, cache: &EvidenceCache) -> Result<()> {
    let anchor = ledger::Anchor::of(driver.chain.genesis.clone());
    let mut named = Vec::new();
    let mut proved = BTreeSet::new();
    for record in driver.chain.store.pending_records()? {
        named.extend(record.subjects().iter().chain(record.reads()).cloned());
    }
    while let Some(subject) = named.pop() {
        if proved.insert(subject.clone()) {
            let file = cache.get(&subject, &anchor);
            if let Some(file) = file.and_then(|bytes| Evidence::parse(&bytes).ok()) {
                adopt_proved_states(driver, &[file])?;
            }
            // Follow-up records also write to the subject's subscribers.
            named.extend(driver.chain.subscribers_of(&subject)?);
        }
    }
    Ok(())
}

/// On a light node, adopts subject states proved by evidence where the local ledger is behind. A full node relies only
/// on its own blocks.
///
/// # Errors
/// If a state's form is newer than this program.
pub fn adopt_proved_states(driver: &mut Driver, evidence: &[ledger::Evidence]) -> Result<()> {
    if driver.light().is_none() {
        return Ok(());
    }
    for file in evidence {
        for shown in &file.subjects {
            let Some((value, state)) = &shown.present else { continue };
            let entry = Entry {
                state: std::sync::Arc::new(crate::light::read_state(&shown.subject, state.bytes())?),
                count: value.count,
                turn: value.turn,
                changed: value.changed,
            };
            driver.chain.add_proved_state(shown.subject.clone(), entry);
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::clock::SystemClock;
    use crate::runtime::driver::DriverConfig;
    use ledger::{Anchor, Evidence, Trusted};
    use std::path::PathBuf;
    use std::sync::Arc;

    struct TempFolder(PathBuf);

    impl Drop for TempFolder {
        fn drop(&mut self) {
            std::fs::remove_dir_all(&self.0).unwrap();
        }
    }

    /// A full node validates blocks against its own states: with an adopted state it could not commit the block that
    /// creates that subject.
    #[test]
    fn only_light_node_adopts_proved_states() {
        let file = include_bytes!("../../../../docs/vectors/evidence-sets-good.json");
        let evidence = Evidence::parse(file.trim_ascii_end()).unwrap();
        for light in [false, true] {
            let name = format!("sealroad-adopt-{light}-{}", std::process::id());
            let folder = TempFolder(std::env::temp_dir().join(name));
            std::fs::create_dir_all(&folder.0).unwrap();
            let genesis = evidence.genesis.clone();
            if light {
                Driver::create_light(&folder.0, &Trusted::from_anchor(&Anchor::of(genesis))).unwrap();
            } else {
                Driver::create(&folder.0, &genesis).unwrap();
            }
            let mut driver = Driver::open(DriverConfig {
                folder: folder.0.clone(),
                vote_key: None,
                clock: Arc::new(SystemClock),
                failpoint: None,
                timeouts: consensus::Timeouts::default(),
                follow_only: true,
            })
            .unwrap();
            // The vector's states belong to no system, so reading them fails.
            let result = adopt_proved_states(&mut driver, std::slice::from_ref(&evidence));
            assert_eq!(result.is_err(), light, "{result:?}");
        }
    }
}
