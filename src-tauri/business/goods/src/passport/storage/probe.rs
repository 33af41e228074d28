//! Tests a storage with a page of its own, and finds out how the host looks up a label's address.
//!
//! A label names a directory. Some hosts answer that with its `index.html`, and others serve only exact keys, so both
//! are tried. The test also refuses a host that rewrites pages, lists its files, or keeps serving a replaced page.

use super::client::Storage;
use super::keys::Lookup;
use super::next_pause;
use super::types::StorageTest;
use base::error::{ErrorCode, Result};
use node::transport::{WebResponse, WebUrl};
use std::time::Duration;

/// The root element of a bucket's listing.
const LISTING: &str = "<ListBucketResult";
/// The last pause of a step that is tried again: it fails after 1, 2 and 4 seconds.
const LAST_PAUSE: Duration = Duration::from_secs(4);

/// Repeats a step, as the uploader would, while the host is busy or its cache has not expired. Even a usable host may
/// allow only one write a second for a key, or cache every file for a second.
fn with_retries<T>(step: impl Fn() -> Result<T>) -> Result<T> {
    let mut pause = Duration::ZERO;
    loop {
        let outcome = step();
        let may_pass = |code: &String| *code == ErrorCode::StorageBusy || *code == ErrorCode::StorageCached;
        if pause == LAST_PAUSE || !outcome.as_ref().is_err_and(|error| may_pass(&error.code)) {
            return outcome;
        }
        pause = next_pause(pause, LAST_PAUSE);
        std::thread::sleep(pause);
    }
}

/// The test cannot be cancelled.
fn never() -> bool {
    false
}

fn contains(response: &WebResponse, text: &str) -> bool {
    String::from_utf8_lossy(&response.body).contains(text)
}

/// A page beside the passports. Its name is random, so that it replaces no file and no cache knows it.
struct TestPage {
    name: String,
}

impl TestPage {
    fn new() -> Result<Self> {
        let name = format!("sealroad-test-{}", hex::encode(node::random::<8>()?));
        Ok(Self { name })
    }

    fn directory(&self) -> String {
        format!("01/{}", self.name)
    }

    fn path(&self) -> String {
        format!("{}/index.html", self.directory())
    }

    fn content(&self, version: u8) -> String {
        format!(
            "<!doctype html><html><head><title>{}</title></head><body>{version}</body></html>",
            self.name
        )
    }
}

/// Runs the test, and leaves `storage` with the lookup under which it has passed.
pub(super) fn run(storage: &mut Storage) -> Result<StorageTest> {
    for lookup in [Lookup::IndexDocument, Lookup::ExactKey] {
        storage.lookup = lookup;
        if try_page(storage)? {
            let unknown = with_retries(|| storage.site.visit(&TestPage::new()?.directory(), &never))?;
            return Ok(StorageTest {
                url: storage.site.base_url.clone(),
                has_error_page: contains(&unknown, "passport-data"),
            });
        }
    }
    Err(ErrorCode::StorageNoIndex.at("base_url"))
}

/// Whether labels would open. The page is deleted even if a check fails.
fn try_page(storage: &Storage) -> Result<bool> {
    let page = TestPage::new()?;
    let written = with_retries(|| storage.put(&page.path(), &page.content(1), &never));
    let checked = written.and_then(|()| {
        let does_open = with_retries(|| opens(storage, &page))?;
        if does_open {
            require_replaceable(storage, &page)?;
        }
        Ok(does_open)
    });
    let deleted = with_retries(|| storage.delete(&page.path(), &never));
    let does_open = checked?;
    deleted?;
    Ok(does_open)
}

/// Whether the page opens at its directory's address, with and without a closing slash.
fn opens(storage: &Storage, page: &TestPage) -> Result<bool> {
    let site = &storage.site;
    let file = site.visit(&page.path(), &never)?;
    if file.status != 200 || file.body != page.content(1).as_bytes() {
        let is_rewritten = file.status == 200 && contains(&file, &format!("<title>{}<", page.name));
        return Err(if is_rewritten {
            ErrorCode::StorageRewritten.at("base_url")
        } else {
            site.not_public(file.status)
        });
    }
    require_unlisted(storage, page)?;
    for address in [format!("{}/", page.directory()), page.directory()] {
        let response = site.visit(&address, &never)?;
        // The storage has real directories, so no file can have the name of one.
        if response.status == 200 && response.body.is_empty() {
            return Err(ErrorCode::StorageNoIndex.at("base_url"));
        }
        if response.body != file.body {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Refuses a host that keeps serving a replaced page, which would hide a recall.
fn require_replaceable(storage: &Storage, page: &TestPage) -> Result<()> {
    with_retries(|| storage.put(&page.path(), &page.content(2), &never))?;
    with_retries(|| {
        if !storage.site.shows(&page.path(), &page.content(2), &never)? {
            return Err(ErrorCode::StorageCached.at("base_url"));
        }
        Ok(())
    })
}

/// Refuses a storage that lists its files, which would give away the address of every parcel. A CDN may offer a listing
/// at any level above the page.
fn require_unlisted(storage: &Storage, page: &TestPage) -> Result<()> {
    let listable = |url: &str| ErrorCode::StorageListable.at("bucket").with("url", url);
    if contains(&storage.list_anonymously()?, LISTING) {
        return Err(listable(storage.url()));
    }
    let address = format!("{}/{}", storage.site.base_url, page.directory());
    let parents = address
        .match_indices('/')
        .filter_map(|(end, _)| WebUrl::parse(&address[..=end]));
    for parent in parents {
        let response = storage.site.get(&parent, &never)?;
        if contains(&response, LISTING) || contains(&response, &page.name) {
            return Err(listable(parent.as_str()));
        }
    }
    Ok(())
}
