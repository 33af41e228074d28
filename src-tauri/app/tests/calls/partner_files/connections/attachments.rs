//! Shared notes, and their files, which travel apart from the letters.

use super::*;
use base::convert::encode_base64;
use workspace::attachments;

pub(super) const MEBIBYTE: usize = 1 << 20;

fn content(size: usize) -> Vec<u8> {
    (0..=250).cycle().take(size).collect()
}

/// Adds a note with one file, and returns its record.
pub(super) fn add_note(firm: &Machine, about: &Value, text: &str, size: usize, shared: bool) -> Value {
    let file = encode_base64(&content(size));
    let attach = json!({ "call": "document-attach", "name": "report.pdf", "media_type": "", "file": file });
    let attached = [firm.call(attach)["id"].take()];
    let add = json!({ "call": "note-add", "subject": about, "text": text, "attached": attached, "shared": shared });
    firm.call(add)["records"][0][0].take()
}

pub(super) fn only_order(firm: &Machine) -> Value {
    rows(firm, "orders")[0]["subject"].take()
}

/// The texts of the notes that a partner has sent, sorted, and the sizes of their files, each of which must be whole.
pub(super) fn received(firm: &Machine) -> (Vec<String>, Vec<usize>) {
    let workspace = firm.app().workspace().unwrap();
    let notes = firm.call(json!({ "call": "notes", "subject": only_order(firm) }))["notes"].take();
    let mut texts = Vec::new();
    let mut sizes = Vec::new();
    for note in notes.as_array().unwrap().iter().filter(|note| note["shared"] == false) {
        texts.push(note["text"].as_str().unwrap().to_owned());
        for (_, file) in attachments::contents(&workspace, &note["id"].as_str().unwrap().parse().unwrap()).unwrap() {
            assert!(file == content(file.len()));
            sizes.push(file.len());
        }
    }
    texts.sort();
    (texts, sizes)
}

fn pair_with_order() -> Pair {
    let pair = Pair::connected();
    sell(&pair.seller, "SO-1", &pair.to_buyer, 100);
    pair.settle();
    pair
}

/// The files in the storage that hold pieces of a large attachment.
pub(super) fn large_files(store: &MockStore) -> Vec<String> {
    let mut keys = store.keys();
    keys.retain(|key| store.file(key).is_some_and(|file| file.len() > MEBIBYTE));
    keys
}

#[test]
fn only_shared_notes_go_and_each_piece_of_a_file_travels_once() {
    let pair = pair_with_order();
    let Pair {
        seller, buyer, store, ..
    } = &pair;
    add_note(seller, &only_order(seller), "Margin", 10, false);
    add_note(seller, &only_order(seller), "Report", 2 * MEBIBYTE + 7, true);
    store.take_writes();
    sync(seller);
    sync(seller);
    let pieces = large_files(store);
    assert_eq!((pieces.len(), &sync(seller)["waiting"]), (2, &json!(2)));
    pair.settle();
    let writes = store.take_writes();
    let uploads = |key: &String| writes.iter().filter(|write| **write == format!("PUT {key}")).count();
    assert_eq!(Vec::from_iter(pieces.iter().map(uploads)), [1, 1]);
    let (texts, sizes) = received(buyer);
    assert_eq!(texts, ["Ningbo Lamps:", "Ningbo Lamps:\nReport"]);
    assert_eq!(sizes, [2 * MEBIBYTE + 7]);
    assert_eq!((store.keys().len(), &sync(seller)["waiting"]), (2, &json!(0)));
}

#[test]
fn the_invited_firms_text_comes_first_and_a_damaged_piece_comes_again() {
    let pair = pair_with_order();
    let Pair {
        seller, buyer, store, ..
    } = &pair;
    add_note(buyer, &only_order(buyer), "Drawing", 2 * MEBIBYTE, true);
    sync(buyer);
    sync(seller);
    assert_eq!(received(seller), (vec!["Rhein Import:\nDrawing".to_owned()], vec![]));
    sync(buyer);
    for key in large_files(store) {
        store.insert(&key, "<html>");
    }
    pair.settle();
    pair.settle();
    assert_eq!(received(seller).1, [2 * MEBIBYTE]);
    assert_eq!((store.keys().len(), &sync(buyer)["waiting"]), (2, &json!(0)));
}

#[test]
fn a_file_whose_note_is_taken_back_is_not_sent() {
    let pair = pair_with_order();
    let Pair {
        seller, buyer, store, ..
    } = &pair;
    let note = add_note(buyer, &only_order(buyer), "", 1_000, true);
    sync(buyer);
    buyer.call(json!({ "call": "note-remove", "subject": only_order(buyer), "note": note }));
    pair.settle();
    assert_eq!(received(seller), (vec![], vec![]));
    assert_eq!((store.keys().len(), &sync(buyer)["waiting"]), (2, &json!(0)));
}

#[test]
fn a_note_of_the_greatest_length_is_entered_whole_and_once() {
    let pair = pair_with_order();
    let Pair { seller, buyer, .. } = &pair;
    let text = "长".repeat(workspace::notes::MAX_TEXT_CHARS);
    let sale = only_order(seller);
    seller.call(json!({ "call": "note-add", "subject": sale, "text": text, "attached": [], "shared": true }));
    pair.settle();
    // As after a kill between signing the note and storing its receipt.
    let workspace = buyer.app().workspace().unwrap();
    workspace.local_store.clear("letters-received").unwrap();
    sell(buyer, "SO-9", &partners(buyer)[0]["subject"], 1);
    pair.settle();
    assert_eq!(received(buyer).0, ["Ningbo Lamps:".to_owned(), text]);
}
