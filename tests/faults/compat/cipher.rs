//! Tests that the cipher's library reads the pages of the sixth release whose block counter overflows.

use super::sixth_release::{ARCHIVE, assert_holds_the_kit_firm};
use super::{assert_runs, extract};

const PAGE_BYTES: usize = 8192;
/// The nonce and the tag end each page.
const RESERVED_BYTES: usize = 32;
const BLOCK_BYTES: usize = 64;

/// The counter is the end of the nonce XOR the page's number.
fn overflows(page: &[u8], number: u32) -> bool {
    let stored = &page[PAGE_BYTES - RESERVED_BYTES + 12..][..4];
    let counter = u32::from_le_bytes(stored.try_into().unwrap()) ^ number;
    let blocks = u32::try_from((PAGE_BYTES - RESERVED_BYTES) / BLOCK_BYTES).unwrap();
    counter.checked_add(blocks).is_none()
}

#[test]
fn pages_whose_counter_overflows_are_read_as_they_were_written() {
    let forced = extract("3c59a4466-overflow.zip", "overflow");
    let backup = forced.join("overflow");
    for name in ["ledger.db", "desk.db"] {
        let file = std::fs::read(backup.join(name)).unwrap();
        let mut pages = file.chunks(PAGE_BYTES).zip(1..);
        assert!(pages.all(|(page, number)| overflows(page, number)), "{name}");
    }
    let scratch = extract(ARCHIVE, "overflow-firm");
    let restore = format!(
        "restore {} --only-whole --nothing-later --data restored",
        backup.display()
    );
    assert_runs(&scratch, &restore);
    assert_holds_the_kit_firm(&scratch, "restored");
}
