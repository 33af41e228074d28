//! One damaged byte in any of a small firm's files is mended, or what it has cost is named.

use crate::testing::network::{Machine, PASSPHRASE};
use crate::testing::{TestFolder, app_with_firm, call_ok, copy_files, product_payload, sign};
use app::{App, Options};
use serde_json::{Value, json};

const PAGE_BYTES: usize = 8_192;

/// The ledger's root, and what only the local store holds.
fn books(app: &App) -> Value {
    let workspace = app.workspace().unwrap();
    let notes = (0..3).map(|at| {
        let product = format!("product:{}:P-{at}", workspace.party());
        call_ok(app, json!({ "call": "notes", "subject": product }))["notes"][0]["text"].take()
    });
    json!([call_ok(app, json!({ "call": "fsck" }))["root"], Vec::from_iter(notes)])
}

/// A closed firm without a backup, and its books.
fn small_firm() -> (Machine, Value) {
    let folder = TestFolder::new();
    let mut firm = Machine::new(app_with_firm(&folder), folder);
    for at in 0..3 {
        let number = format!("P-{at}");
        sign(firm.app(), product_payload(&number));
        let product = firm.subject("product", &number);
        firm.call(json!({ "call": "note-add", "subject": product, "text": number, "attached": [], "shared": false }));
    }
    let books = books(firm.app());
    assert_eq!(books[1], json!(["P-0", "P-1", "P-2"]));
    firm.stop();
    (firm, books)
}

/// Repairs a copy of the firm with these bytes flipped. Returns the files that are named as damaged afterwards.
fn repair_with(firm: &Machine, before: &Value, flips: &[(&str, usize)]) -> Vec<String> {
    let copy = TestFolder::new();
    copy_files(&firm.folder, &copy);
    for (name, at) in flips {
        let mut bytes = std::fs::read(copy.0.join(name)).unwrap();
        bytes[*at] ^= u8::try_from(at % 255 + 1).unwrap();
        std::fs::write(copy.0.join(name), bytes).unwrap();
    }
    let data = Some(copy.0.clone());
    let app = App::open_repairable(Options { data }).unwrap();
    let repaired = app.call(json!({ "call": "repair", "passphrase": PASSPHRASE }));
    let repaired = repaired.unwrap_or_else(|error| panic!("{flips:?}: {error}"));
    let left = repaired["left"].as_array().unwrap().iter();
    let left = Vec::from_iter(left.map(|fault| fault["file"].as_str().unwrap().to_owned()));
    if left.is_empty() {
        let unlocked = app.call(json!({ "call": "unlock", "passphrase": PASSPHRASE }));
        unlocked.unwrap_or_else(|error| panic!("{flips:?}: {error}"));
        assert_eq!(books(&app), *before, "{flips:?}");
    }
    left
}

#[test]
fn a_byte_in_the_key_file_and_in_each_root_page_costs_nothing() {
    let (firm, before) = small_firm();
    let flips = [
        ("keys.sealed", 400),
        ("desk.db", 16),
        ("desk.db", PAGE_BYTES + 100),
        ("desk.db", 2 * PAGE_BYTES + 100),
        ("ledger.db", 200),
        ("ledger.db", 4 * PAGE_BYTES - 20),
        ("ledger.db", 6 * PAGE_BYTES - 1),
    ];
    assert_eq!(repair_with(&firm, &before, &flips), [""; 0]);
}

#[test]
#[ignore = "long"]
fn a_byte_in_any_page_is_mended_or_named() {
    let (firm, before) = small_firm();
    let (mut mended, mut named) = (0, 0);
    for entry in std::fs::read_dir(&firm.folder.0).unwrap().flatten() {
        let name = entry.file_name().into_string().unwrap();
        let length = usize::try_from(entry.metadata().unwrap().len()).unwrap();
        let page_bytes = if name.contains(".db") { PAGE_BYTES } else { 64 };
        for start in (0..length).step_by(page_bytes).filter(|_| entry.path().is_file()) {
            let at = start + (start / page_bytes * 977 + 9) % page_bytes.min(length - start);
            let left = repair_with(&firm, &before, &[(&name, at)]);
            println!("{name} {at}: {left:?}");
            // Only the votes have no tags, and they hold none of the firm's data.
            assert!(
                left.iter().all(|file| *file == name && name == "votes.db"),
                "{name} {at}: {left:?}"
            );
            *(if left.is_empty() { &mut mended } else { &mut named }) += 1;
        }
    }
    println!("{mended} mended or harmless, {named} named");
    assert!(mended > 100);
}
