//! Signs drafts, submits them to the node and reads its receipts.

use super::compose::Signer;
use crate::api::SignResult;
use crate::core::workspace::{Identity, Workspace};
use crate::error::Result;
use ledger::{Hash, Record, RecordDraft};
use node::{Outcome, Receipt};
use std::collections::BTreeSet;
use std::time::Duration;

pub(crate) fn sign_all(workspace: &Workspace, identity: &Identity, drafts: &[RecordDraft]) -> Result<Vec<Record>> {
    let signer = Signer::new(workspace, identity);
    drafts.iter().map(|draft| signer.sign(draft.clone())).collect()
}

/// How long to wait for a BFT decision; a later one shows in the record's status.
const DECISION_TIMEOUT: Duration = Duration::from_millis(300);

/// Interval for polling whether the outbox holds the records.
pub(crate) const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// Submits records. On a solo ledger the receipts are final. In an alliance they may be *Signed* after 300 ms: the
/// records are then stored in the outbox and pending.
pub(crate) fn submit_with_timeout(workspace: &Workspace, records: Vec<Record>) -> Result<Vec<Receipt>> {
    let Some(network) = workspace.network() else {
        return Ok(workspace.node.submit(records)?);
    };
    let ids: Vec<Hash> = records.iter().map(Record::id).collect();
    super::edits::note(workspace, &records)?;
    let batch = workspace.node.submit_batch(records)?;
    let mut waited = Duration::ZERO;
    let mut saved = false;
    loop {
        if let Some(receipts) = batch.wait_for(POLL_INTERVAL)? {
            return Ok(receipts);
        }
        waited += POLL_INTERVAL;
        if !saved {
            let waiting: BTreeSet<Hash> = workspace.node.outbox()?.iter().map(Record::id).collect();
            saved = ids.iter().all(|id| waiting.contains(id));
            if saved {
                network.notify_outbox();
            }
        }
        if saved && waited >= DECISION_TIMEOUT {
            let signed = |id| Receipt {
                id,
                outcome: Outcome::Signed,
            };
            return Ok(ids.into_iter().map(signed).collect());
        }
    }
}

pub(crate) fn signed_from_receipts(receipts: Vec<Receipt>) -> Result<SignResult> {
    let mut records = Vec::with_capacity(receipts.len());
    for receipt in receipts {
        let status = match receipt.outcome {
            Outcome::Confirmed { .. } => "confirmed",
            Outcome::Signed => "signed",
            Outcome::Refused(violation) => return Err(violation.into()),
        };
        records.push((receipt.id.to_string(), status.to_owned()));
    }
    Ok(SignResult { records })
}
