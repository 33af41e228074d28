//! Holds the block on recalled goods for records that no review has checked, such as a bulk departure.

use super::blocking::{find_blocked, refused_at};
use base::error::Result;
use systems::KindId;
use systems::shared::stock::uses;
use workspace::signing::guards::{GuardedRecords, Refusal};

/// The records that would process, pack or dispatch recalled goods.
pub(crate) fn refusals(guarded: &GuardedRecords<'_>) -> Result<Vec<Refusal>> {
    let workspace = guarded.workspace;
    let mut takings = Vec::new();
    for at in guarded.unplanned(&[KindId::Packed, KindId::Processed]) {
        takings.push((at, guarded.payload(at)?));
    }
    // Thousands of parcels take from a few lots, so the recalls are read once for all of them.
    let taken = takings.iter().flat_map(|(_, payload)| uses(payload));
    let recalled = refused_at(workspace, taken.map(|used| used.goods), workspace.clock.now())?;
    takings.retain(|(_, payload)| uses(payload).iter().any(|used| recalled.contains(used.goods)));
    for at in guarded.unplanned(&[KindId::Departed]) {
        takings.push((at, guarded.payload(at)?));
    }
    let mut refusals = Vec::new();
    for (at, payload) in takings {
        if let Some(refusal) = find_blocked(workspace, &payload, &guarded.records[..at])?
            && !guarded.is_late_packing(&payload)?
        {
            refusals.push((at, refusal));
        }
    }
    Ok(refusals)
}
