//! Keeps the data of passports' pages until the next block.
//!
//! Building evidence is costly, and every scan of a label or parcel page of a lot needs the same.

use super::page::PageData;
use base::error::Result;
use ledger::Subject;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::time::{Duration, Instant};
use workspace::open_ledger::Workspace;

const MAX_CACHED: usize = 64;
const MAX_CACHE_AGE: Duration = Duration::from_secs(60);

struct CachedPage {
    height: u64,
    made_at: Instant,
    data: PageData,
}

/// By lot or item.
#[derive(Default)]
struct PageCache(Mutex<BTreeMap<Subject, CachedPage>>);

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
        pages.retain(|_, page| page.height == height && page.made_at.elapsed() < MAX_CACHE_AGE);
        if let Some(page) = pages.get(goods) {
            return Ok(page.data.clone());
        }
    }
    let data = make()?;
    let mut pages = cache.0.lock();
    if pages.len() >= MAX_CACHED {
        pages.pop_first();
    }
    let page = CachedPage {
        height,
        made_at: Instant::now(),
        data: data.clone(),
    };
    pages.insert(goods.clone(), page);
    Ok(data)
}
