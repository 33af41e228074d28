//! Finds the few records of some kinds among the thousands that have packed a lot, looking at each of those only once.

use base::error::Result;
use ledger::{Hash, Subject};
use node::StoredRecord;
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet};
use systems::KindId;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::timeline::{self, DecodedRecord};

/// A history of up to this many records is not worth remembering.
const SHORT_HISTORY: u64 = 16;

/// What was found among the first `count` records of a subject.
struct Search {
    count: u64,
    /// Shows whether the history is still the same after a restore.
    last: Hash,
    found: Vec<StoredRecord>,
}

/// By subject and kinds.
#[derive(Default)]
struct Searches(Mutex<BTreeMap<(Subject, Vec<KindId>), Search>>);

/// The confirmed records of these kinds, oldest first. It always reads the subject, so a derivation may use it.
pub(crate) fn of_kinds(workspace: &Workspace, goods: &Subject, kinds: &[KindId]) -> Result<Vec<StoredRecord>> {
    let node = &workspace.node;
    let count = node.entry(goods)?.map_or(0, |entry| entry.count);
    if count <= SHORT_HISTORY {
        return Ok(node.history_of_kinds(goods, kinds)?);
    }
    let (searches, key) = (workspace.extension::<Searches>(), (goods.clone(), kinds.to_vec()));
    let known = searches.0.lock().remove(&key);
    let last_of = |count: u64| {
        node.history(goods, count - 1, 1)
            .map(|mut one| one.pop().map(|stored| stored.record.id()))
    };
    let (start, mut found) = match known {
        Some(known) if last_of(known.count)? == Some(known.last) => (known.count, known.found),
        _ => (0, Vec::new()),
    };
    let mut new = node.history_of_kinds_from(goods, kinds, start)?;
    // A search may have seen records beyond the count of its time.
    new.retain(|stored| found.iter().all(|known| known.record.id() != stored.record.id()));
    found.extend(new);
    if let Some(last) = last_of(count)? {
        let found = found.clone();
        searches.0.lock().insert(key, Search { count, last, found });
    }
    Ok(found)
}

/// The confirmed and pending records of these supply-chain kinds that are not void, oldest first.
pub(crate) fn standing(pending: &PendingView<'_>, goods: &Subject, kinds: &[KindId]) -> Result<Vec<DecodedRecord>> {
    let waiting = pending.unconfirmed(goods)?;
    let confirmed = of_kinds(
        pending.workspace,
        goods,
        &[kinds, &[KindId::SupplyChainVoided]].concat(),
    )?;
    let mut found = confirmed
        .into_iter()
        .map(timeline::decode)
        .collect::<Result<Vec<_>>>()?;
    found.extend(waiting);
    let mut skipped: BTreeSet<Hash> = found
        .iter()
        .filter_map(|decoded| Some(decoded.payload.void()?.record))
        .collect();
    found.retain(|decoded| kinds.contains(&decoded.payload.kind_id()) && skipped.insert(decoded.stored.record.id()));
    Ok(found)
}
