//! Finds a subject's records of some kinds. A lot may have thousands of packings, so the result of each search is
//! cached, and the next search reads only the records that were added since.

use crate::open_ledger::Workspace;
use base::error::Result;
use ledger::{Hash, Subject};
use node::{Node, StoredRecord};
use parking_lot::Mutex;
use std::collections::BTreeMap;
use systems::{HasSubjectType, KindId, SubjectType};

/// Searches of a history with up to this many records are not cached.
const SHORT_HISTORY: u64 = 16;
/// The limit for [`LOT_DETAILS`] is lower, since one row of a list asks for them several times.
const SHORT_LOT_HISTORY: u64 = 2;
/// A search that finds more, such as that for a lot's packings, costs little beside parsing what it finds.
const MAX_CACHED_RECORDS: usize = 256;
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
pub fn of_kinds(workspace: &Workspace, subject: &Subject, kinds: &[KindId]) -> Result<Vec<StoredRecord>> {
    let node = &workspace.node;
    let count = node.entry(subject)?.map_or(0, |entry| entry.count);
    let is_lot_detail = subject.is_a(SubjectType::Lot) && kinds.iter().all(|kind| LOT_DETAILS.contains(kind));
    let short = if is_lot_detail {
        SHORT_LOT_HISTORY
    } else {
        SHORT_HISTORY
    };
    if count <= short {
        return Ok(node.history_of_kinds(subject, kinds)?);
    }
    let searched = if is_lot_detail { LOT_DETAILS } else { kinds };
    let searches = workspace.extension::<Searches>();
    let key = (subject.clone(), searched.to_vec());
    let known = searches.0.lock().remove(&key);
    let search = continue_search(node, subject, searched, count, known)?;
    let is_wanted = |stored: &&StoredRecord| kinds.iter().any(|kind| kind.text() == stored.record.kind().as_str());
    let wanted = search.found.iter().filter(is_wanted).cloned().collect();
    if search.found.len() <= MAX_CACHED_RECORDS {
        searches.0.lock().insert(key, search);
    }
    Ok(wanted)
}

/// Searches the records that an earlier search has not seen.
fn continue_search(
    node: &Node,
    subject: &Subject,
    kinds: &[KindId],
    count: u64,
    known: Option<Search>,
) -> Result<Search> {
    let last_of = |count: u64| {
        node.history(subject, count - 1, 1)
            .map(|mut one| one.pop().map(|stored| stored.record.id()))
    };
    let mut search = match known {
        Some(known) if known.last.is_some() && last_of(known.count)? == known.last => known,
        _ => Search::default(),
    };
    if search.count != count {
        let mut new = node.history_of_kinds_from(subject, kinds, search.count)?;
        // Records that arrived during the earlier search may have been found although its count excludes them.
        new.retain(|stored| search.found.iter().all(|known| known.record.id() != stored.record.id()));
        search.found.extend(new);
        search.count = count;
        search.last = last_of(count)?;
    }
    Ok(search)
}
