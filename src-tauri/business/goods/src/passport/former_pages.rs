//! Stores the pages of lots that stayed in an old ledger, as sealed details that all computers of the firm read.
//!
//! The labels of such lots are still in use after the firm has migrated to an alliance. `left_behind` uses what is
//! stored here to put a recall notice at their addresses.

use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use ledger::{Hash, Record, Subject};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use systems::Payload;
use systems::shared::annotation::Annotation;
use systems::shared::goods::LocalText;
use workspace::open_ledger::Workspace;
use workspace::records::details::{self, Details, DetailsReader, Merge};
use workspace::records::private::read_private_field;
use workspace::signing::review::sign_changes;

/// The local store's namespace for the pages that were stored under rule set 1, which has no sealed details.
const LOCAL_PAGES: &str = "passport-pages-left-behind";
/// A record takes pages until it has this size.
const BATCH_BYTES: usize = 200_000;

/// The reason and instruction of each open recall, by its identity.
pub(super) type Recalls = BTreeMap<String, Vec<LocalText>>;

/// By the lot's old subject.
pub type Pages = BTreeMap<String, Page>;

/// The page of a labelled lot that was not migrated.
#[derive(PartialEq, Serialize, Deserialize)]
pub struct Page {
    pub(super) number: String,
    pub(super) name: LocalText,
    pub(super) base_url: String,
    pub(super) directories: BTreeSet<String>,
    /// The subjects that the lot and its product would have here.
    pub(super) goods: Vec<Subject>,
    /// The subjects that the lot's inputs would have here.
    pub(super) origins: Vec<Subject>,
    pub(super) old_recalls: Recalls,
    /// The recalls that the page showed when the old ledger last published it.
    pub(super) shown: BTreeSet<String>,
}

/// Each version adds to the earlier ones, so that two migrations do not overwrite each other.
#[derive(Serialize, Deserialize)]
pub(super) struct Batch(Vec<(String, Page)>);

impl Details for Batch {
    const NAME: &'static str = "former_pages";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::EveryVersion;
}

/// The pages with the records that they were read from, since `passport serve` needs them for each request.
#[derive(Default)]
struct Cache(Mutex<Option<(Vec<Hash>, Arc<Pages>)>>);

/// All pages. It is an error if some have not reached this computer.
pub fn load(workspace: &Workspace) -> Result<Arc<Pages>> {
    let mut versions = DetailsReader::new(workspace)?.versions::<Batch>(&Subject::party(&workspace.party()))?;
    let pending: BTreeSet<Hash> = workspace.node.outbox()?.iter().map(Record::id).collect();
    // Later versions overwrite earlier ones, so the unconfirmed ones go last.
    versions.order_by_key(|record| pending.contains(record));
    let cache = workspace.extension::<Cache>();
    let mut cached = cache.0.lock();
    if let Some((_, pages)) = cached.as_ref().filter(|(read, _)| *read == versions) {
        return Ok(Arc::clone(pages));
    }
    let local = workspace.local_store.list_as::<Page>(LOCAL_PAGES)?.into_iter();
    let mut pages: Pages = local.map(|(lot, page, _)| (lot, page)).collect();
    for record in &versions {
        match read_private_field::<Batch>(workspace, record, Batch::NAME)? {
            Some(batch) => pages.extend(batch.0),
            // An erased batch will never arrive. Any other missing batch may hold a recall, so it is an error.
            None if workspace.private.is_erased(record, Batch::NAME)? => {}
            None => return Err(ErrorCode::DetailsNotHere.into()),
        }
    }
    let pages = Arc::new(pages);
    *cached = Some((versions, Arc::clone(&pages)));
    Ok(pages)
}

/// Stores the pages of `old_ledger` that are new or have changed, and returns the number of records.
pub fn save(workspace: &Workspace, old_ledger: &Workspace, mut pages: Pages) -> Result<usize> {
    let known = load(workspace)?;
    let store = &workspace.local_store;
    for (lot, page) in &mut pages {
        for (recall, texts) in known.get(lot).into_iter().flat_map(|known| &known.old_recalls) {
            // An older copy of the ledger may not know the recall at all.
            if let Ok(record) = recall.parse::<Hash>()
                && old_ledger.node.record(&record)?.is_none()
            {
                page.old_recalls.insert(recall.clone(), texts.clone());
            }
        }
    }
    let local: BTreeSet<String> = store.list(LOCAL_PAGES)?.into_iter().map(|(lot, ..)| lot).collect();
    // A page that only this computer holds is signed even if unchanged, so that colleagues get it.
    pages.retain(|lot, page| known.get(lot) != Some(&*page) || local.contains(lot));
    let mut count = 0;
    while !pages.is_empty() {
        let batch = take_batch(&mut pages);
        let change = details::change(workspace, &Subject::party(&workspace.party()), &batch)?;
        count += sign_changes(workspace, vec![change])?.records.len();
        for (lot, _) in batch.0.iter().filter(|(lot, _)| local.contains(lot)) {
            store.delete(LOCAL_PAGES, lot)?;
        }
    }
    Ok(count)
}

fn take_batch(pages: &mut Pages) -> Batch {
    let mut batch = Vec::new();
    let mut size = 0;
    while size < BATCH_BYTES
        && let Some(entry) = pages.pop_first()
    {
        size += json!(entry).to_string().len();
        batch.push(entry);
    }
    Batch(batch)
}
