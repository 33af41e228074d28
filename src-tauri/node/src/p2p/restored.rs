//! Notices that the firm's main computer lacks blocks that it has certified, as after a restore (decision 0089).

use super::Network;
use super::poll::Poller;
use crate::light::RestoredChain;
use crate::runtime::Node;
use crate::store::Store;
use bytes::Bytes;
use ledger::light::Certified;
use ledger::light::page::{HeadersRequest, HeadersResponse};
use ledger::{Checkpoint, Hash, Header, PublicKey, Trusted};
use std::time::{Duration, Instant};
use transport::Path;

/// How long a comparison holds; no restore is as quick.
const COMPARISON_INTERVAL: Duration = Duration::from_secs(1);
/// The id of no block. A peer answers it with its own block as the rival.
const NO_BLOCK: Hash = Hash([0; 32]);

impl Network {
    /// The chain of our firm's main computer, if it lacks blocks that we have. Nothing is sent or fetched then.
    #[must_use]
    pub fn restored_chain(&self) -> Option<RestoredChain> {
        self.validators.restored.get().cloned()
    }
}

impl Poller {
    /// False while our main computer may lack earlier work, which the outbox must not overtake.
    pub(super) fn is_main_computer_current(&mut self, node: &Node) -> bool {
        if self.validators.restored.get().is_some() {
            return false;
        }
        if self.compared_at.is_none_or(|at| at.elapsed() >= COMPARISON_INTERVAL) {
            self.compared_at = self.compare_chains(node).map(|()| Instant::now());
        }
        self.compared_at.is_some() && self.validators.restored.get().is_none()
    }

    /// Notes a restored chain. `None` if a request or a read fails.
    fn compare_chains(&mut self, node: &Node) -> Option<()> {
        let set = node.validators_of(u64::MAX).ok()?;
        // Any other validator that drops blocks harms other firms, and stays a fork.
        let main = match set.validators() {
            [only] if Some(only.party) == self.party => self.validators.node_keys().remove(&only.key),
            _ => None,
        };
        self.follows_main = main.is_some();
        let Some(main) = main.filter(|_| self.validators.other_node_keys().len() == 1) else {
            return Some(());
        };
        let trusted = node.read(Store::trusted_state).ok()??;
        if self.block_at(main, trusted.height())? == trusted.header().map_or(NO_BLOCK, Header::id) {
            return Some(());
        }
        let Certified { commit, header } = self.headers(main, 0)?.head?;
        let checkpoint = Checkpoint::of(trusted.genesis().clone(), header, commit, set);
        // With other validators it is left to the ordinary checks.
        if Trusted::from_checkpoint(&checkpoint).is_err() {
            return Some(());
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
        self.validators
            .restored
            .set(RestoredChain {
                checkpoint,
                common_height,
            })
            .ok()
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
