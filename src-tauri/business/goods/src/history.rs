//! Reads the records of some kinds that count for goods, with those in the outbox.

use base::error::Result;
use ledger::{Hash, Subject};
use std::collections::BTreeSet;
use systems::KindId;
use workspace::query::pending::PendingView;
use workspace::query::searches;
use workspace::query::timeline::{self, DecodedRecord};

/// The confirmed and pending records of these supply-chain kinds that are not void, oldest first.
pub(crate) fn standing(pending: &PendingView<'_>, goods: &Subject, kinds: &[KindId]) -> Result<Vec<DecodedRecord>> {
    let waiting = pending.unconfirmed(goods)?;
    let with_voids = [kinds, &[KindId::SupplyChainVoided]].concat();
    let confirmed = searches::of_kinds(pending.workspace, goods, &with_voids)?;
    let mut found = confirmed
        .into_iter()
        .map(|stored| timeline::decode(pending.workspace, stored))
        .collect::<Result<Vec<_>>>()?;
    found.extend(waiting);
    // Skips void records, and the second copy of a record that was confirmed between the two reads.
    let mut skipped: BTreeSet<Hash> = found
        .iter()
        .filter_map(|decoded| Some(decoded.payload.void()?.record))
        .collect();
    found.retain(|decoded| kinds.contains(&decoded.payload.kind_id()) && skipped.insert(decoded.stored.record.id()));
    Ok(found)
}
