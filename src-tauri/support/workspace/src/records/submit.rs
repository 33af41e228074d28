//! Signs drafts, submits them to the node and reads its receipts.

use super::compose::Signer;
use super::{edits, private};
use crate::backup::successor;
use crate::local::import_history;
use crate::open_ledger::{Identity, Workspace};
use crate::roles::guard::require_role;
use crate::signing::guards;
use crate::signing::types::{RecordStatus, SignResult};
use base::error::{ErrorCode, Result};
use ledger::{Hash, Record, RecordDraft};
use node::transport::Presence;
use node::{BatchTicket, NodeError, Outcome, Receipt};
use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

pub fn sign_all(workspace: &Workspace, identity: &Identity, drafts: &[RecordDraft]) -> Result<Vec<Record>> {
    let signer = Signer::new(workspace, identity);
    drafts.iter().map(|draft| signer.sign(draft.clone())).collect()
}

/// Runs a use case. If storage fails after it has stored records, the error says that these count, so that nobody
/// enters them again.
pub fn reporting_stored_records<T>(workspace: &Workspace, use_case: impl FnOnce(&Workspace) -> Result<T>) -> Result<T> {
    let stored = Arc::new(AtomicUsize::new(0));
    let mut workspace = workspace.clone();
    workspace.carried.stored_records = Some(Arc::clone(&stored));
    use_case(&workspace).map_err(|error| {
        let stored = stored.load(Ordering::Relaxed);
        if stored > 0 && error.is_storage_failure() && error.code != ErrorCode::SigningUncertain {
            ErrorCode::PartlySigned
                .with("records", stored)
                .with("cause", error.code)
        } else {
            error
        }
    })
}

/// Every answer of the node to a submission passes through here, to be counted.
pub fn take_receipts(workspace: &Workspace, answer: Result<Vec<Receipt>, NodeError>) -> Result<Vec<Receipt>> {
    let receipts = answer.map_err(|error| match error {
        // After a failed write or sync, only the next start shows what reached the disk.
        NodeError::Database(_) | NodeError::Io { .. } => ErrorCode::SigningUncertain.with("what", error),
        other => other.into(),
    })?;
    let mut stored = 0;
    let mut is_cut_short = false;
    for receipt in &receipts {
        match &receipt.outcome {
            Outcome::Confirmed { .. } | Outcome::Signed => stored += 1,
            Outcome::Refused(violation) => is_cut_short |= violation.rule == NodeError::DiskFull.code(),
        }
    }
    if let Some(count) = &workspace.carried.stored_records {
        count.fetch_add(stored, Ordering::Relaxed);
    }
    if is_cut_short {
        Err(NodeError::DiskFull.into())
    } else {
        Ok(receipts)
    }
}

/// How long to wait for a BFT decision; a later one shows in the record's status.
const DECISION_TIMEOUT: Duration = Duration::from_millis(300);

/// Interval for polling whether the outbox holds the records.
pub const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// The checks that every submission passes, whichever channel it comes from.
fn admit(workspace: &Workspace, records: &[Record]) -> Result<()> {
    successor::require_none(workspace)?;
    require_role(workspace, records)?;
    if let Some(refusal) = guards::refusals(workspace, records, &[])?.into_values().next() {
        private::discard_unsubmitted(workspace, records)?;
        return Err(refusal);
    }
    Ok(())
}

/// Submits records. On a solo ledger the receipts are final. In an alliance they may be *Signed* after 300 ms: the
/// records are then stored in the outbox and pending.
pub fn submit_with_timeout(workspace: &Workspace, records: Vec<Record>) -> Result<Vec<Receipt>> {
    admit(workspace, &records)?;
    import_history::note(workspace, &records)?;
    if workspace.network().is_none() {
        return take_receipts(workspace, workspace.node.submit(records));
    }
    edits::note(workspace, &records)?;
    Submission::of_admitted(workspace, records)?.wait(workspace, || Ok(true))
}

/// Whether no block can be expected: this node has halted, or too few validators answer.
fn is_stalled(workspace: &Workspace) -> Result<bool> {
    let set = workspace.node.validators_of(u64::MAX)?;
    let is_offline = |key| {
        matches!(
            workspace.network().map(|network| network.presence(key)),
            Some(Presence::Offline(_))
        )
    };
    let others = set.validators().iter().filter(|one| !is_offline(&one.key));
    Ok(workspace.node.halt_reason().is_some() || !set.is_quorum(others.map(|one| one.weight).sum()))
}

/// Records that were handed to the node.
pub struct Submission {
    ids: Vec<Hash>,
    ticket: BatchTicket,
}

impl Submission {
    pub fn start(workspace: &Workspace, records: Vec<Record>) -> Result<Self> {
        admit(workspace, &records)?;
        Self::of_admitted(workspace, records)
    }

    fn of_admitted(workspace: &Workspace, records: Vec<Record>) -> Result<Self> {
        Ok(Self {
            ids: records.iter().map(Record::id).collect(),
            ticket: workspace.node.submit_batch(records)?,
        })
    }

    /// For bulk work, which reports refusals and must not outrun the validators: waits for a decision, if one can come.
    pub fn receipts(self, workspace: &Workspace) -> Result<Vec<Receipt>> {
        self.wait(workspace, || is_stalled(workspace))
    }

    fn wait(self, workspace: &Workspace, may_stay_pending: impl Fn() -> Result<bool>) -> Result<Vec<Receipt>> {
        let Self { ids, ticket } = self;
        let Some(network) = workspace.network() else {
            return take_receipts(workspace, ticket.wait());
        };
        let mut waited = Duration::ZERO;
        let mut saved = false;
        loop {
            if let Some(receipts) = ticket.wait_for(POLL_INTERVAL).transpose() {
                return take_receipts(workspace, receipts);
            }
            waited += POLL_INTERVAL;
            if !saved {
                let waiting: BTreeSet<Hash> = workspace.node.outbox()?.iter().map(Record::id).collect();
                saved = ids.iter().all(|id| waiting.contains(id));
                if saved {
                    network.notify_outbox();
                }
            }
            if saved && waited >= DECISION_TIMEOUT && may_stay_pending()? {
                let signed = |id| Receipt {
                    id,
                    outcome: Outcome::Signed,
                };
                return take_receipts(workspace, Ok(ids.into_iter().map(signed).collect()));
            }
        }
    }
}

pub fn signed_from_receipts(receipts: Vec<Receipt>) -> Result<SignResult> {
    let mut records = Vec::with_capacity(receipts.len());
    for receipt in receipts {
        let status = match receipt.outcome {
            Outcome::Confirmed { .. } => RecordStatus::Confirmed,
            Outcome::Signed => RecordStatus::Signed,
            Outcome::Refused(violation) => return Err(violation.into()),
        };
        records.push((receipt.id.to_string(), status));
    }
    Ok(SignResult { records })
}
