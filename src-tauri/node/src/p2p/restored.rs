//! Notices that a sole validator lacks blocks that it has certified, as after a restore (decision 0089).

use super::poll::Poller;
use super::{Network, takeover};
use crate::light::RestoredChain;
use crate::runtime::Node;
use crate::store::Store;
use bytes::Bytes;
use ledger::light::Certified;
use ledger::light::page::{HeadersRequest, HeadersResponse};
use ledger::{Checkpoint, Hash, Header, PublicKey, Trusted, ValidatorSet};
use serde::Deserialize;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};
use transport::Path;

/// How long a comparison holds; no restore is as quick.
const COMPARISON_INTERVAL: Duration = Duration::from_secs(1);
/// That for another firm's validator, which may have many members. It only hastens their warning.
const MEMBER_INTERVAL: Duration = Duration::from_secs(10);
/// The id of no block. A peer answers it with its own block as the rival.
const NO_BLOCK: Hash = Hash([0; 32]);

#[derive(Deserialize)]
struct TakeoverAnswer {
    /// `None` from an earlier release.
    takeover: Option<String>,
}

impl Network {
    /// The chain of our firm's main computer, if it lacks blocks that we have. Nothing is sent or fetched then.
    #[must_use]
    pub fn restored_chain(&self) -> Option<RestoredChain> {
        self.validators.restored.get().cloned()
    }

    /// Whether the main computer that answers is older than one that we have followed. Nothing is sent or fetched then.
    #[must_use]
    pub fn is_main_replaced(&self) -> bool {
        self.validators.is_main_replaced.load(Ordering::Relaxed)
    }

    /// The chain of another firm's sole validator, if it lacks blocks that we have. That looks like a fraud, so only
    /// a person decides to follow it.
    #[must_use]
    pub fn lacking_chain(&self) -> Option<RestoredChain> {
        self.validators.lacking.read().clone()
    }

    /// The highest of our blocks that a member has said it trusts, since the start and while blocks lay in the future.
    #[must_use]
    pub fn height_accepted_by_members(&self) -> u64 {
        self.validators.accepted_height.load(Ordering::Relaxed)
    }
}

impl Poller {
    /// False while our main computer may lack earlier work, which the outbox must not overtake.
    pub(super) fn is_main_computer_current(&mut self, node: &Node) -> bool {
        if self.validators.restored.get().is_some() {
            return false;
        }
        let interval = if self.follows_main {
            COMPARISON_INTERVAL
        } else {
            MEMBER_INTERVAL
        };
        if self.compared_at.is_none_or(|at| at.elapsed() >= interval) {
            self.compared_at = self.compare_chains(node).map(|()| Instant::now());
        }
        self.compared_at.is_some() && self.validators.restored.get().is_none()
    }

    /// Notes a restored chain. `None` if our main computer must not be followed now.
    fn compare_chains(&mut self, node: &Node) -> Option<()> {
        let set = node.validators_of(u64::MAX).ok()?;
        let sole = match set.validators() {
            [only] => self.validators.node_keys().remove(&only.key).zip(Some(only.party)),
            _ => None,
        };
        self.follows_main = sole.is_some_and(|(_, party)| Some(party) == self.party);
        let Some((validator, _)) = sole.filter(|_| self.validators.other_node_keys().len() == 1) else {
            return Some(());
        };
        if !self.follows_main {
            // Polling goes on, so that the fork is proved once that chain reaches our height.
            if let Some(chain) = self.restored_chain(node, validator, set) {
                *self.validators.lacking.write() = chain;
            }
            return Some(());
        }
        self.require_latest_main(node, validator)?;
        match self.restored_chain(node, validator, set)? {
            Some(chain) => self.validators.restored.set(chain).ok(),
            None => Some(()),
        }
    }

    /// `None` if the computer that answers has been replaced, or a request fails.
    fn require_latest_main(&self, node: &Node, main: PublicKey) -> Option<()> {
        let answer = self
            .transport
            .request_blocking(main, Path::Head, takeover::QUESTION, Bytes::new());
        let answer = answer
            .ok()
            .and_then(|body| serde_json::from_slice::<TakeoverAnswer>(&body).ok());
        let is_latest = answer.and_then(|answer| match answer.takeover {
            Some(notice) => takeover::accept(&node.folder, &notice, &main, &node.network()).ok(),
            None => Some(true),
        });
        self.validators
            .is_main_replaced
            .store(is_latest == Some(false), Ordering::Relaxed);
        is_latest?.then_some(())
    }

    /// The validator's chain, if it lacks our newest block. `None` if a request or a read fails.
    fn restored_chain(&self, node: &Node, main: PublicKey, set: ValidatorSet) -> Option<Option<RestoredChain>> {
        let trusted = node.read(Store::trusted_state).ok()??;
        if self.block_at(main, trusted.height())? == trusted.header().map_or(NO_BLOCK, Header::id) {
            return Some(None);
        }
        let Certified { commit, header } = self.headers(main, 0)?.head?;
        let checkpoint = Checkpoint::of(trusted.genesis().clone(), header, commit, set);
        // With other validators it is left to the ordinary checks.
        if Trusted::from_checkpoint(&checkpoint).is_err() {
            return Some(None);
        }
        let heights = node.read(Store::header_heights).ok()?;
        let mut open = heights.as_slice();
        let mut common_height = 0;
        while let (below, [height, above @ ..]) = open.split_at(open.len() / 2) {
            let ours = node.read(|store| store.read_block_row(*height)).ok()??;
            if self.block_at(main, *height)? == ours.id {
                (open, common_height) = (above, *height);
            } else {
                open = below;
            }
        }
        Some(Some(RestoredChain {
            checkpoint,
            common_height,
        }))
    }

    fn block_at(&self, peer: PublicKey, height: u64) -> Option<Hash> {
        Some(
            self.headers(peer, height)?
                .rival
                .map_or(NO_BLOCK, |theirs| theirs.header.id()),
        )
    }

    fn headers(&self, peer: PublicKey, from: u64) -> Option<HeadersResponse> {
        let request = serde_json::to_vec(&HeadersRequest {
            from,
            known: Some(NO_BLOCK),
        })
        .ok()?;
        let body = self
            .transport
            .request_blocking(peer, Path::Light, "", Bytes::from(request));
        serde_json::from_slice(&body.ok()?).ok()
    }
}
