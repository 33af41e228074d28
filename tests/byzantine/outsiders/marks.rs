//! The marked values of the trade, and the search for them in replies and files.

use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD_NO_PAD, URL_SAFE_NO_PAD};
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

/// Every number that the two firms choose begins with this.
pub const USED: &str = "HUSHED";
/// The numbers of the subjects that do not exist begin with this.
pub const UNUSED: &str = "ABSENT";

/// The buyer publishes a review, which names its order.
pub const ORDER_NUMBER: &str = "HUSHED-order";
/// The seller's own number for its supplier.
pub const SUPPLIER_NUMBER: &str = "HUSHED-supplier";

// The amounts have so many digits that no hash holds one by chance.
pub const PRICE: i64 = 73_915_172_846;
pub const FREIGHT: i64 = 48_206_139_571;
pub const AMOUNT: i64 = PRICE + FREIGHT;
pub const SELLER_CONTACT: &str = "Zhao Minghua";
pub const BUYER_CONTACT: &str = "Katrin Vogelsang";
pub const BUYER_NAME: &str = "Rheinbett Handelshaus";
pub const BUYER_ADDRESS: &str = "Hafenkante 12, 47119 Duisburg";
pub const SUPPLIER_NAME: &str = "Baishan Spinning Mill";
pub const SUPPLIER_ADDRESS: &str = "7 Hunjiang Street, Baishan";
pub const PHONE: &str = "+49 203 555 0142";
pub const NOTE: &str = "Could the zips be white";
pub const DOCUMENT: &str = "Pay to account DE02120300000000202051";

pub const QUANTITY: i64 = 48_621;
pub const MILL: &str = "Qingshui weaving shed";
pub const ORIGIN: &str = "Changchun siding nine";
pub const DESTINATION: &str = "Ruhrort quay four";
pub const FORUM: &str = "Arbitration in Hamburg";
pub const TRAIN: &str = "X8085 wagon 33";

/// A member that only a credit report has.
pub const CREDIT_REPORT: &str = r#""merchant":{"#;
/// A member that only an envelope from the mailbox has.
pub const ENVELOPE: &str = r#""sealed":""#;

/// What not even a validator may hold.
pub fn private_values() -> Vec<String> {
    let people = [SELLER_CONTACT, BUYER_CONTACT, PHONE, NOTE, DOCUMENT];
    let firms = [
        BUYER_NAME,
        BUYER_ADDRESS,
        SUPPLIER_NAME,
        SUPPLIER_ADDRESS,
        SUPPLIER_NUMBER,
    ];
    let texts = people.into_iter().chain(firms).map(str::to_owned);
    texts
        .chain([PRICE, FREIGHT, AMOUNT].map(|amount| amount.to_string()))
        .collect()
}

/// What the rules need, so that validators hold it, and no other firm may.
pub fn ledger_values() -> Vec<String> {
    let texts = [MILL, ORIGIN, DESTINATION, FORUM, TRAIN].map(str::to_owned);
    texts.into_iter().chain([format!("\"value\":{QUANTITY}")]).collect()
}

/// The part of a subject's id that no other id has.
pub fn telling_part(subject: &Subject) -> String {
    match subject.as_str().rsplit(':').next() {
        Some("self") | None => subject.to_string(),
        Some(number) => number.to_owned(),
    }
}

/// A value as text, in hexadecimal, and in both kinds of base64 at each of the three alignments.
fn encodings(value: &str) -> Vec<String> {
    let bytes = value.as_bytes();
    let mut all = vec![value.to_owned(), hex(bytes)];
    for skipped in 0..3 {
        let whole_groups = bytes[skipped..].as_chunks::<3>().0.concat();
        all.extend([
            STANDARD_NO_PAD.encode(&whole_groups),
            URL_SAFE_NO_PAD.encode(&whole_groups),
        ]);
    }
    // A shorter text occurs by chance.
    all.retain(|encoded| encoded == value || encoded.len() >= 8);
    all
}

pub fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Values to search for, all in one pass.
pub struct Marks {
    /// Each encoding with its value, by the encoding's first four bytes.
    by_start: BTreeMap<u32, Vec<(String, String)>>,
    /// Whether a start with this remainder is among them, which is quicker to ask.
    has_start: Vec<bool>,
}

/// A prime.
const REMAINDERS: u32 = 1_000_003;

impl Marks {
    pub fn new(values: impl IntoIterator<Item = String>) -> Self {
        let mut marks = Self {
            by_start: BTreeMap::new(),
            has_start: vec![false; REMAINDERS as usize],
        };
        for value in values {
            for encoded in encodings(&value) {
                let start = u32::from_be_bytes(*encoded.as_bytes().first_chunk().unwrap());
                marks.has_start[(start % REMAINDERS) as usize] = true;
                marks.by_start.entry(start).or_default().push((encoded, value.clone()));
            }
        }
        marks
    }

    /// The values that a text holds.
    pub fn in_text(&self, text: &str) -> Vec<String> {
        self.in_bytes(text.as_bytes())
    }

    fn in_bytes(&self, bytes: &[u8]) -> Vec<String> {
        let mut found = BTreeSet::new();
        let mut window = 0_u32;
        let mut end = 0;
        let has_start = self.has_start.as_slice();
        while end < bytes.len() {
            window = (window << 8) | bytes[end] as u32;
            end += 1;
            if end >= 4 && has_start[(window % REMAINDERS) as usize] {
                let candidates = self.by_start.get(&window).into_iter().flatten();
                let here = candidates.filter(|(encoded, _)| bytes[end - 4..].starts_with(encoded.as_bytes()));
                found.extend(here.map(|(_, value)| value.clone()));
            }
        }
        found.into_iter().collect()
    }

    /// The values in the files under a path, each with its file.
    pub fn in_files(&self, path: &Path) -> Vec<String> {
        if path.is_dir() {
            let entries = std::fs::read_dir(path).unwrap();
            return entries
                .flat_map(|entry| self.in_files(&entry.unwrap().path()))
                .collect();
        }
        let bytes = crate::unlocked::content(path, sealroad_tests::desktop::PASSPHRASE);
        let found = self.in_bytes(&bytes).into_iter();
        found.map(|value| format!("{}: {value}", path.display())).collect()
    }
}

#[test]
fn encoded_values_are_found() {
    let marks = Marks::new([BUYER_CONTACT.to_owned()]);
    for before in ["", "a", "ab"] {
        let text = format!("{before}{BUYER_CONTACT}, Duisburg");
        for encoded in [STANDARD_NO_PAD.encode(&text), hex(text.as_bytes()), text] {
            assert_eq!(marks.in_text(&encoded), [BUYER_CONTACT], "{encoded}");
        }
    }
    assert!(marks.in_text(SELLER_CONTACT).is_empty());
}
