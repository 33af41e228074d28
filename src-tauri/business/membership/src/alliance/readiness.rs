//! Whether records can be confirmed, as seen from this node. The status, the window, the log, the metrics and the
//! readiness route all report this answer.

use super::local_state::read_validator_file;
use super::validators::{current_validators, is_reachable, is_sole_validator, quorum_weight};
use base::convert::saturating_u32;
use base::error::Result;
use serde::Serialize;
use ts_rs::TS;
use workspace::open_ledger::Workspace;

/// An idle network makes a block each minute, so a newest block of this age means that one is missing.
const STALE_AFTER_MILLIS: i64 = 120_000;

/// Whether records can be confirmed, or else the first reason why not.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ReadinessStatus {
    /// A quorum is reachable, and the newest block is recent.
    Ready,
    /// This node is not running or is locked, so it knows nothing of the validators.
    Offline,
    /// This node is halted.
    Halted,
    /// At most two thirds of the validators' weight is reachable.
    NoQuorum,
    /// The quorum needs this validator, which does not vote because its vote log is missing or old.
    NotVoting,
    /// A quorum is reachable, but no block of the last two minutes is here.
    Stale,
    /// Only in a validator's monitoring: it was voted out, or is not voted in yet.
    NotAValidator,
}

/// Whether records can be confirmed, with the validators' weights.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
pub struct Readiness {
    /// The verdict.
    pub status: ReadinessStatus,
    /// Weight of the validators that are believed able to vote.
    pub reachable_weight: u32,
    /// Weight that a block needs: more than two thirds.
    pub quorum_weight: u32,
    /// Weight of all validators.
    pub total_weight: u32,
}

impl Readiness {
    /// Whether enough validators are reachable to certify a block.
    #[must_use]
    pub const fn has_quorum(&self) -> bool {
        self.reachable_weight >= self.quorum_weight
    }
}

/// The present readiness. It does not wait for the ledger's writer, so it answers under load too.
pub fn readiness(workspace: &Workspace) -> Result<Readiness> {
    let set = current_validators(&workspace.node)?;
    let newest = workspace.node.blocks(None, 1)?.pop();
    let certificate = newest.as_ref().and_then(|block| block.certificate.as_ref());
    let reachable: u64 = set
        .validators()
        .iter()
        .filter(|validator| is_reachable(workspace, certificate, &validator.key))
        .map(|validator| validator.weight)
        .sum();
    let stale_before = workspace.clock.now().plus_millis(-STALE_AFTER_MILLIS);
    // A sole validator makes no block until its clock has passed the time of the newest block.
    let is_waiting = workspace.node.future_block_time().is_some() && is_sole_validator(workspace)?;
    let status = if workspace.is_alliance() && workspace.network().is_none() {
        ReadinessStatus::Offline
    } else if workspace.node.halt_reason().is_some() {
        ReadinessStatus::Halted
    } else if !workspace.is_alliance() {
        ReadinessStatus::Ready
    } else if !set.is_quorum(reachable) {
        ReadinessStatus::NoQuorum
    } else if !set.is_quorum(reachable.saturating_sub(workspace.node.withheld_weight())) {
        ReadinessStatus::NotVoting
    } else if is_waiting || newest.is_none_or(|block| block.header.time < stale_before) {
        ReadinessStatus::Stale
    } else {
        ReadinessStatus::Ready
    };
    Ok(Readiness {
        status,
        reachable_weight: saturating_u32(reachable),
        quorum_weight: saturating_u32(quorum_weight(&set)),
        total_weight: saturating_u32(set.weight()),
    })
}

/// The readiness of a validator's server. It is not ready while it is outside the validator set, even if the network
/// is.
pub fn validator_readiness(workspace: &Workspace) -> Result<Readiness> {
    let mut found = readiness(workspace)?;
    let set = current_validators(&workspace.node)?;
    let is_outside = read_validator_file(&workspace.path)?.is_some_and(|own| set.get(&own.vote).is_none());
    if is_outside && found.status != ReadinessStatus::Halted {
        found.status = ReadinessStatus::NotAValidator;
    }
    Ok(found)
}

/// Writes each change of the readiness to the log.
#[derive(Default)]
pub struct ReadinessLog {
    logged: Option<ReadinessStatus>,
}

impl ReadinessLog {
    /// Logs the readiness if its status has changed.
    pub fn update(&mut self, workspace: &Workspace) -> Result<()> {
        let Readiness {
            status,
            reachable_weight,
            quorum_weight,
            total_weight,
        } = readiness(workspace)?;
        if self.logged.replace(status) == Some(status) {
            return Ok(());
        }
        match status {
            ReadinessStatus::Ready => tracing::info!(reachable_weight, total_weight, "ready: a quorum is reachable"),
            ReadinessStatus::NoQuorum => {
                tracing::warn!(reachable_weight, quorum_weight, total_weight, "no quorum");
            }
            ReadinessStatus::NotVoting => {
                tracing::warn!(
                    "no quorum without this validator, whose vote log is missing or old; see --nothing-later"
                );
            }
            ReadinessStatus::Stale => tracing::warn!("a quorum is reachable, but there is no recent block"),
            // The node logs a halt with its reason, and a locked node has nothing to report.
            ReadinessStatus::Halted | ReadinessStatus::Offline | ReadinessStatus::NotAValidator => {}
        }
        Ok(())
    }
}
