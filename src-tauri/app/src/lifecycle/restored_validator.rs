//! Tells a member what its network's only validator has lost, and lets it rejoin with a new invitation (decision 0089).

use super::types::ValidatorLoss;
use base::convert::saturating_u32;
use base::error::Result;
use ledger::Record;
use node::RestoredChain;
use workspace::open_ledger::Workspace;

/// The validator's chain, and the records that we hold and it lacks.
fn lost(workspace: &Workspace) -> Result<Option<(RestoredChain, Vec<Record>)>> {
    let Some(chain) = workspace.network().and_then(node::Network::lacking_chain) else {
        return Ok(None);
    };
    let records = workspace.node.lost_records(&chain)?;
    Ok(Some((chain, records)))
}

pub(super) fn loss(workspace: &Workspace) -> Result<Option<ValidatorLoss>> {
    let us = workspace.party();
    Ok(lost(workspace)?.map(|(_, records)| {
        let (own, of_others): (Vec<&Record>, Vec<&Record>) = records.iter().partition(|record| *record.party() == us);
        ValidatorLoss {
            since: records.iter().map(Record::claimed).min().map(|time| time.to_string()),
            own_records: saturating_u32(own.len() as u64),
            other_records: saturating_u32(of_others.len() as u64),
        }
    }))
}

/// The chain to follow, and our own records to send again. Those of other firms are theirs to send.
pub(super) fn way_back(workspace: &Workspace) -> Result<Option<(RestoredChain, Vec<Record>)>> {
    let us = workspace.party();
    Ok(lost(workspace)?.map(|(chain, mut records)| {
        records.retain(|record| *record.party() == us);
        (chain, records)
    }))
}
