//! The thread-safe directory of validators' addresses and reported heights, updated as validators are voted in and out.

use crate::light::RestoredChain;
use crate::membership::ValidatorDescriptor;
use crate::runtime::workers::SeatedKeys;
use ledger::PublicKey;
use parking_lot::{RwLock, RwLockReadGuard};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, AtomicU64};
use std::time::{Duration, Instant};

/// The code with which blocks are refused to a node that is not a validator.
pub const VALIDATORS_ONLY: &str = "reading.validators-only";

/// A head this many blocks below ours may have been current when it was reported.
const MAX_LAG_BLOCKS: u64 = 5;
/// Validators announce their height every two seconds; one that is silent for this long has stopped.
const SILENCE_TIMEOUT: Duration = Duration::from_secs(30);
/// A validator that has missed five announcements is no longer reported as able to vote.
const ANNOUNCEMENT_TIMEOUT: Duration = Duration::from_secs(10);

/// A validator's last height report.
struct HeightReport {
    at: Instant,
    /// Whether the height was close to ours.
    close: bool,
}

/// The known validators and their height reports.
pub struct ValidatorDirectory {
    /// Our node key, which is excluded from the peers.
    pub own: PublicKey,
    descriptors: RwLock<Vec<ValidatorDescriptor>>,
    reports: RwLock<BTreeMap<PublicKey, HeightReport>>,
    started: Instant,
    /// When another validator last sent us a consensus request.
    last_inbound: RwLock<Option<Instant>>,
    /// When a light node last completed a sync round.
    pub last_sync_round: RwLock<Option<Instant>>,
    seated: SeatedKeys,
    /// The validators whose last answer to a request for blocks was that we are none of them.
    refusing: RwLock<BTreeSet<PublicKey>>,
    /// The chain of our main computer, once it is found to lack blocks.
    pub restored: OnceLock<RestoredChain>,
    /// The time of the latest takeover that a computer with our node key has announced.
    pub takeover: RwLock<Option<i64>>,
    /// Whether the main computer that answers us has been replaced by another.
    pub is_main_replaced: AtomicBool,
    /// The chain of another firm's sole validator, while it lacks blocks that we have.
    pub lacking: RwLock<Option<RestoredChain>>,
    /// The highest of our blocks that a member was seen to trust while the newest lay in the future.
    pub accepted_height: AtomicU64,
}

impl ValidatorDirectory {
    /// Creates the directory of the node with key `own`.
    pub fn new(own: PublicKey, descriptors: Vec<ValidatorDescriptor>) -> Self {
        Self {
            own,
            descriptors: RwLock::new(descriptors),
            reports: RwLock::new(BTreeMap::new()),
            started: Instant::now(),
            last_inbound: RwLock::new(None),
            last_sync_round: RwLock::new(None),
            seated: SeatedKeys::default(),
            refusing: RwLock::default(),
            restored: OnceLock::new(),
            takeover: RwLock::new(None),
            is_main_replaced: AtomicBool::new(false),
            lacking: RwLock::new(None),
            accepted_height: AtomicU64::new(0),
        }
    }

    /// Makes the directory tell the validators in force from former ones, which stay listed.
    pub fn with_seated(self, seated: SeatedKeys) -> Self {
        Self { seated, ..self }
    }

    /// Notes the time of an announced takeover, if any.
    pub fn note_takeover(&self, announced: Option<i64>) {
        let mut latest = self.takeover.write();
        *latest = announced.max(*latest);
    }

    /// The vote key of the other validator with this node key; the newest if it has had several.
    pub fn vote_key(&self, node: &PublicKey) -> Option<PublicKey> {
        let descriptors = self.descriptors();
        let found = descriptors
            .iter()
            .rfind(|validator| validator.node == *node && *node != self.own);
        found.map(|validator| validator.vote)
    }

    /// Whether another validator that may have whole blocks has this node key.
    pub fn is_seated(&self, node: &PublicKey) -> bool {
        let seated = self.seated.read();
        let descriptors = self.descriptors();
        let mut listed = descriptors.iter().filter(|validator| validator.node == *node);
        *node != self.own && listed.any(|validator| seated.contains(&validator.vote))
    }

    /// Records whether a validator refused us blocks because we are none.
    pub fn note_refusal(&self, node: PublicKey, refused: bool) {
        if refused {
            self.refusing.write().insert(node);
        } else {
            self.refusing.write().remove(&node);
        };
    }

    /// Whether more than a third of the other validators refuse us blocks.
    pub fn refuses_blocks(&self) -> bool {
        let others = self.other_node_keys();
        let refusing = self.refusing.read();
        others.iter().filter(|node| refusing.contains(*node)).count() > others.len() / 3
    }

    fn descriptors(&self) -> RwLockReadGuard<'_, Vec<ValidatorDescriptor>> {
        self.descriptors.read()
    }

    /// The node keys of the other validators.
    pub fn other_node_keys(&self) -> Vec<PublicKey> {
        let descriptors = self.descriptors();
        let nodes = descriptors.iter().map(|validator| validator.node);
        nodes.filter(|node| *node != self.own).collect()
    }

    /// Whether another validator has this node key.
    pub fn has(&self, node: &PublicKey) -> bool {
        *node != self.own && self.descriptors().iter().any(|validator| validator.node == *node)
    }

    /// Whether our node is listed, making it a validator rather than a desktop.
    pub fn includes_self(&self) -> bool {
        self.descriptors().iter().any(|validator| validator.node == self.own)
    }

    /// Records a validator's reported height relative to ours.
    pub fn note_height(&self, node: PublicKey, height: u64, own_height: u64) {
        let report = HeightReport {
            at: Instant::now(),
            close: height.saturating_add(MAX_LAG_BLOCKS) >= own_height,
        };
        self.reports.write().insert(node, report);
    }

    /// Records that another validator has sent us a consensus request.
    pub fn note_inbound(&self) {
        *self.last_inbound.write() = Some(Instant::now());
    }

    /// Whether other validators have reached us recently. A validator that they cannot reach must poll, as a desktop
    /// does.
    pub fn is_reachable(&self) -> bool {
        let last_inbound = self.last_inbound.read();
        last_inbound.is_some_and(|at| at.elapsed() < SILENCE_TIMEOUT)
    }

    /// Whether a validator responds but does not confirm, as far as is known.
    pub fn is_behind(&self, node: &PublicKey) -> bool {
        self.is_behind_at(node, Instant::now())
    }

    fn is_behind_at(&self, node: &PublicKey, now: Instant) -> bool {
        let is_validator = self.includes_self();
        // A validator that must poll hears from each of the others less often.
        let timeout = if self.is_reachable() {
            ANNOUNCEMENT_TIMEOUT
        } else {
            SILENCE_TIMEOUT
        };
        let is_overdue = |since: Instant| is_validator && now.saturating_duration_since(since) > timeout;
        match self.reports.read().get(node) {
            Some(report) => !report.close || is_overdue(report.at),
            None => is_overdue(self.started),
        }
    }

    /// Whether exactly this descriptor is listed.
    pub fn is_known(&self, validator: &ValidatorDescriptor) -> bool {
        self.descriptors().contains(validator)
    }

    /// All node keys, by vote key.
    pub fn node_keys(&self) -> BTreeMap<PublicKey, PublicKey> {
        self.descriptors()
            .iter()
            .map(|validator| (validator.vote, validator.node))
            .collect()
    }

    /// Replaces the list; returns the node keys of the removed validators.
    pub fn replace(&self, descriptors: &[ValidatorDescriptor]) -> Vec<PublicKey> {
        let before = self.other_node_keys();
        *self.descriptors.write() = descriptors.to_vec();
        let removed: Vec<PublicKey> = before.into_iter().filter(|node| !self.has(node)).collect();
        let mut reports = self.reports.write();
        reports.retain(|node, _| !removed.contains(node));
        removed
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::{Party, SecretKey};

    #[test]
    fn silent_validator_is_behind_even_if_it_never_reported() {
        let [us, heard, unheard] = [1, 2, 3].map(|seed| SecretKey::from_seed(&[seed; 32]).public());
        let own = ValidatorDescriptor::new("Wien".to_owned(), Party::of(us), us, us, Vec::new());
        let validators = ValidatorDirectory::new(us, vec![own]);
        validators.note_inbound();
        validators.note_height(heard, 100, 100);
        for node in [heard, unheard] {
            assert!(!validators.is_behind_at(&node, validators.started + Duration::from_secs(10)));
            assert!(validators.is_behind_at(&node, Instant::now() + Duration::from_secs(11)));
        }
    }

    #[test]
    fn validator_far_below_our_height_is_behind() {
        let [us, other] = [1, 2].map(|seed| SecretKey::from_seed(&[seed; 32]).public());
        let validators = ValidatorDirectory::new(us, Vec::new());
        assert!(!validators.is_behind(&other), "no height reported yet");
        for (height, behind) in [(100, false), (95, false), (94, true), (u64::MAX, false)] {
            validators.note_height(other, height, 100);
            assert_eq!(validators.is_behind(&other), behind, "{height}");
        }
    }
}
