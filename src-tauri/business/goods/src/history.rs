//! Finds a subject's records of some kinds. A lot may have thousands of packings, so the result of each search is
//! cached, and the next search reads only the records that were added since.

use base::error::Result;
use ledger::{Hash, Subject};
use node::{Node, StoredRecord};
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet};
use systems::{HasSubjectType, KindId, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::timeline::{self, DecodedRecord};

/// Searches of a history with up to this many records are not cached.
const SHORT_HISTORY: u64 = 16;
/// The limit for [`LOT_DETAILS`] is lower, since one row of a list asks for them several times.
const SHORT_LOT_HISTORY: u64 = 2;
/// The kinds that give a lot its number, expiry, maker, counts and concerns. One search finds them all.
const LOT_DETAILS: &[KindId] = &[
    KindId::CertificateRevoked,
    KindId::Certified,
    KindId::GoodsCorrected,
    KindId::Inspected,
    KindId::Published,
    KindId::RecallEnded,
    KindId::Recalled,
    KindId::StockAdjusted,
    KindId::SupplyChainVoided,
];

/// What was found among the first `count` records of a subject.
#[derive(Default)]
struct Search {
    count: u64,
    /// The last of those records. If it differs after a restore, the search starts again.
    last: Option<Hash>,
    found: Vec<StoredRecord>,
}

/// The cached searches, by subject and kinds.
#[derive(Default)]
struct Searches(Mutex<BTreeMap<(Subject, Vec<KindId>), Search>>);

/// The confirmed records of these kinds, oldest first. It always reads the subject, so a derivation may use it.
pub(crate) fn of_kinds(workspace: &Workspace, goods: &Subject, kinds: &[KindId]) -> Result<Vec<StoredRecord>> {
    let node = &workspace.node;
    let count = node.entry(goods)?.map_or(0, |entry| entry.count);
    let is_lot_detail = goods.is_a(SubjectType::Lot) && kinds.iter().all(|kind| LOT_DETAILS.contains(kind));
    let short = if is_lot_detail {
        SHORT_LOT_HISTORY
    } else {
        SHORT_HISTORY
    };
    if count <= short {
        return Ok(node.history_of_kinds(goods, kinds)?);
    }
    let searched = if is_lot_detail { LOT_DETAILS } else { kinds };
    let searches = workspace.extension::<Searches>();
    let key = (goods.clone(), searched.to_vec());
    let known = searches.0.lock().remove(&key);
    let search = continue_search(node, goods, searched, count, known)?;
    let is_wanted = |stored: &&StoredRecord| kinds.iter().any(|kind| kind.text() == stored.record.kind().as_str());
    let wanted = search.found.iter().filter(is_wanted).cloned().collect();
    searches.0.lock().insert(key, search);
    Ok(wanted)
}

/// Searches the records that an earlier search has not seen.
fn continue_search(
    node: &Node,
    goods: &Subject,
    kinds: &[KindId],
    count: u64,
    known: Option<Search>,
) -> Result<Search> {
    let last_of = |count: u64| {
        node.history(goods, count - 1, 1)
            .map(|mut one| one.pop().map(|stored| stored.record.id()))
    };
    let mut search = match known {
        Some(known) if known.last.is_some() && last_of(known.count)? == known.last => known,
        _ => Search::default(),
    };
    if search.count != count {
        let mut new = node.history_of_kinds_from(goods, kinds, search.count)?;
        // Records that arrived during the earlier search may have been found although its count excludes them.
        new.retain(|stored| search.found.iter().all(|known| known.record.id() != stored.record.id()));
        search.found.extend(new);
        search.count = count;
        search.last = last_of(count)?;
    }
    Ok(search)
}

/// The confirmed and pending records of these supply-chain kinds that are not void, oldest first.
pub(crate) fn standing(pending: &PendingView<'_>, goods: &Subject, kinds: &[KindId]) -> Result<Vec<DecodedRecord>> {
    let waiting = pending.unconfirmed(goods)?;
    let with_voids = [kinds, &[KindId::SupplyChainVoided]].concat();
    let confirmed = of_kinds(pending.workspace, goods, &with_voids)?;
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
