//! Corrects the pages of encrypted databases in which one byte is damaged.
//!
//! The cipher refuses such a page whole, and with a root page SQLite loses the way to all others. But each page ends with
//! a nonce and a Poly1305 tag, which fits only the page as it was written. `EncryptPageChaCha20Cipher` of SQLite3
//! Multiple Ciphers defines the layout.

use crate::cipher;
use crate::error::{NodeError, Result};
use crate::maintenance::fsck::FsckFault;
use crate::one_byte;
use crate::snapshot::DATABASES;
use chacha20::ChaCha20;
use chacha20::cipher::{KeyIvInit as _, StreamCipher as _, StreamCipherSeek as _};
use poly1305::Poly1305;
use poly1305::universal_hash::KeyInit as _;
use std::fs::File;
use std::io::{self, Read as _, Seek as _, SeekFrom, Write as _};
use std::path::Path;
use zeroize::Zeroizing;

const NONCE_BYTES: usize = 16;
const TAG_BYTES: usize = 16;
const CHACHA_BLOCK_BYTES: u64 = 64;
/// The first page states the size, but may be the damaged one.
const PAGE_SIZES: [usize; 3] = [4_096, 8_192, 16_384];
/// One of this many first pages must be intact, to tell the size and the key.
const PROBED_PAGES: u32 = 8;
/// With more, it is not single bytes that are damaged.
const MAX_UNCORRECTED_PAGES: usize = 16;
/// Poly1305 calculates modulo 2^130 − 5 and cuts the result to 128 bits, so each overflow shifts the tag by 5. A byte's
/// 255 steps overflow fewer than 600 times.
const MAX_TAG_SHIFT: u128 = 5 * 600;

/// Verifies the pages of one file.
struct Pages {
    key: Zeroizing<[u8; 32]>,
    size: usize,
}

fn stored_tag(page: &[u8]) -> Option<u128> {
    page.last_chunk::<TAG_BYTES>().copied().map(u128::from_le_bytes)
}

impl Pages {
    /// The tag that a page's content and nonce call for.
    fn tag(&self, number: u32, page: &[u8]) -> Option<u128> {
        let (covered, _) = page.split_last_chunk::<TAG_BYTES>()?;
        let (nonce, counter) = covered.last_chunk::<NONCE_BYTES>()?.split_first_chunk::<12>()?;
        let counter = u32::from_le_bytes(counter.try_into().ok()?) ^ number;
        let mut stream = ChaCha20::new(&(*self.key).into(), &(*nonce).into());
        let mut one_time_key = [0; poly1305::KEY_SIZE];
        stream.try_seek(u64::from(counter) * CHACHA_BLOCK_BYTES).ok()?;
        stream.try_apply_keystream(&mut one_time_key).ok()?;
        let tag = Poly1305::new(&one_time_key.into()).compute_unpadded(covered);
        Some(u128::from_le_bytes(tag.into()))
    }

    fn is_intact(&self, number: u32, page: &[u8]) -> bool {
        self.tag(number, page) == stored_tag(page)
    }

    /// Corrects a byte before the nonce. The tag is linear in each, so one trial tells what any value would give.
    fn correct_content(&self, number: u32, page: &mut [u8]) -> Option<()> {
        let found = self.tag(number, page)?;
        let missing = stored_tag(page)?.wrapping_sub(found);
        for at in 0..self.size - NONCE_BYTES - TAG_BYTES {
            let byte = page[at];
            page[at] = byte ^ 1;
            let moved = self.tag(number, page).unwrap_or(found).wrapping_sub(found);
            let step = if page[at] > byte { moved } else { moved.wrapping_neg() };
            for value in 0..=u8::MAX {
                let steps = u128::from(value).wrapping_sub(byte.into());
                let shift = missing.wrapping_sub(steps.wrapping_mul(step));
                page[at] = value;
                if shift.min(shift.wrapping_neg()) <= MAX_TAG_SHIFT && self.is_intact(number, page) {
                    return Some(());
                }
            }
            page[at] = byte;
        }
        None
    }

    fn correct(&self, number: u32, page: &mut [u8]) -> bool {
        let nonce_and_tag = self.size - NONCE_BYTES - TAG_BYTES..self.size;
        self.correct_content(number, page).is_some()
            || one_byte::correct(page, nonce_and_tag, |page| self.is_intact(number, page))
    }

    /// Pages are numbered from 1.
    fn start_of(&self, number: u32) -> SeekFrom {
        SeekFrom::Start(u64::from(number - 1) * self.size as u64)
    }

    /// `None` after the last page.
    fn read(&self, file: &mut File, number: u32) -> io::Result<Option<Vec<u8>>> {
        let mut page = Vec::with_capacity(self.size);
        file.seek(self.start_of(number))?;
        file.take(self.size as u64).read_to_end(&mut page)?;
        Ok(Some(page).filter(|page| page.len() == self.size))
    }

    /// `None` if the file is plain, or under none of these keys.
    fn of(file: &mut File, keys: &[Zeroizing<[u8; 32]>]) -> io::Result<Option<Self>> {
        for key in keys {
            for size in PAGE_SIZES {
                let pages = Self { key: key.clone(), size };
                for number in 1..=PROBED_PAGES {
                    if (pages.read(file, number)?).is_some_and(|page| pages.is_intact(number, &page)) {
                        return Ok(Some(pages));
                    }
                }
            }
        }
        Ok(None)
    }
}

/// Returns the numbers of the corrected pages.
fn correct_file(path: &Path, keys: &[Zeroizing<[u8; 32]>]) -> io::Result<Vec<u32>> {
    let mut file = File::options().read(true).write(true).open(path)?;
    let mut corrected = Vec::new();
    let Some(pages) = Pages::of(&mut file, keys)? else {
        return Ok(corrected);
    };
    let mut uncorrected = 0;
    let mut number = 1;
    while uncorrected < MAX_UNCORRECTED_PAGES
        && let Some(mut page) = pages.read(&mut file, number)?
    {
        // SQLite leaves a page empty that it has never used.
        if page.iter().any(|byte| *byte != 0) && !pages.is_intact(number, &page) {
            if pages.correct(number, &mut page) {
                file.seek(pages.start_of(number))?;
                file.write_all(&page)?;
                file.sync_all()?;
                corrected.push(number);
            } else {
                uncorrected += 1;
            }
        }
        number += 1;
    }
    Ok(corrected)
}

/// Corrects the databases of a folder, which must all be closed, and returns what it has found.
pub(super) fn correct_folder(folder: &Path) -> Result<Vec<FsckFault>> {
    let key = cipher::public_key(folder).and_then(|public| cipher::unlocked(&public).ok());
    let keys = Vec::from_iter(key.iter().flat_map(|key| key.lineage()).map(|key| key.page_secret()));
    let mut found = Vec::new();
    for name in DATABASES
        .into_iter()
        .filter(|name| !keys.is_empty() && folder.join(name).exists())
    {
        let path = folder.join(name);
        let corrected = correct_file(&path, &keys).map_err(NodeError::io_at("mend", &path))?;
        let fault = |number| FsckFault::in_file(name, format!("one byte of page {number}: corrected"));
        found.extend(corrected.into_iter().map(fault));
    }
    Ok(found)
}
