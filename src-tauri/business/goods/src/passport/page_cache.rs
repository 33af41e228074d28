//! Keeps the data of passports' pages until the next block.

use super::page::PageData;
use base::error::Result;
use ledger::Subject;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::time::{Duration, Instant};
use workspace::open_ledger::Workspace;

/// Pages kept, each until the next block.
const MAX_CACHED: usize = 64;

const MAX_CACHE_AGE: Duration = Duration::from_secs(60);

/// By lot or item: the height and time at which the page was made.
#[derive(Default)]
struct PageCache(Mutex<BTreeMap<Subject, (u64, Instant, PageData)>>);

/// The page of goods as of the newest block.
pub(crate) fn cached(
    workspace: &Workspace,
    goods: &Subject,
    make: impl FnOnce() -> Result<PageData>,
) -> Result<PageData> {
    let cache = workspace.extension::<PageCache>();
    let height = workspace.height();
    {
        let mut pages = cache.0.lock();
        pages.retain(|_, (at, since, _)| *at == height && since.elapsed() < MAX_CACHE_AGE);
        if let Some((.., data)) = pages.get(goods) {
            return Ok(data.clone());
        }
    }
    let data = make()?;
    let mut pages = cache.0.lock();
    if pages.len() >= MAX_CACHED {
        pages.pop_first();
    }
    pages.insert(goods.clone(), (height, Instant::now(), data.clone()));
    Ok(data)
}
