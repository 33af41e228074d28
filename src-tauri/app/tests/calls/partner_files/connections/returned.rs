//! A restored firm gets its own documents back from its partners.

use super::attachments::{add_note, only_order};
use super::restores::{bill, restored};
use super::*;

/// The type and number of each document that has come back.
fn listed_documents(reply: &Value) -> Vec<String> {
    let name = |line: &Value| format!("{} {}", line["subject"]["type"], line["subject"]["number"]).replace('"', "");
    reply["documents"].as_array().unwrap().iter().map(name).collect()
}

/// A seller that has sold, shipped and invoiced since its backup, and the ids of its sale and shipment.
fn after_a_deal() -> (Pair, Value, Value) {
    let pair = Pair::connected();
    let sale = sell(&pair.seller, "SO-0", &pair.to_buyer, 7);
    pair.settle();
    let backup = pair.seller.call(json!({ "call": "backup" }));
    bill(&pair.seller, "I-0", &sale, &pair.to_buyer);
    let sale = sell(&pair.seller, "SO-1", &pair.to_buyer, 100);
    // It takes the lot's turn, and no partner has it.
    let other = partner(&pair.seller, "C", "Walk-in customer", "DE");
    ship(&pair.seller, "S-0", &other, &[("L-1", 1)]);
    depart(&pair.seller, &pair.ship("S-1", &sale, 100));
    bill(&pair.seller, "I-1", &sale, &pair.to_buyer);
    pair.settle();
    (pair, backup, sale)
}

#[test]
fn a_seller_gets_its_documents_back_in_one_review_and_a_recall_reaches_their_buyer() {
    let (mut pair, backup, sale) = after_a_deal();
    let sheet = |seller: &Machine| seller.call(json!({ "call": "order-sheet", "order": sale }))["total"].take();
    let total = sheet(&pair.seller);
    pair.seller.stop();
    pair.seller = restored(&backup);
    pair.settle();
    assert_eq!(task_codes(&pair.seller), json!(["connection-returned"]));
    let review = pair.seller.call(json!({ "call": "returned-documents" }));
    assert_eq!(
        listed_documents(&review),
        ["invoice I-0", "order SO-1", "shipment S-1", "invoice I-1"]
    );
    assert_eq!(review["documents"][3]["entries"][0]["amount"]["amount"], 987_654);
    assert_eq!(answer_returned(&pair.seller, true)["documents"], json!([]));
    pair.settle();
    assert_eq!([tasks(&pair.seller), tasks(&pair.buyer)].concat(), Vec::<Value>::new());
    assert_eq!(sheet(&pair.seller), total);
    assert_eq!(rows(&pair.seller, "invoices").len(), 2);
    assert_eq!(rows(&pair.seller, "shipments")[0]["status"], "under-way");
    assert_eq!(delivery(&pair.seller, &sale), json!(["entered"]));

    recall_lot(&pair.seller, "L-1");
    pair.settle();
    assert_eq!(rows(&pair.buyer, "lots")[0]["status"], "recalled");
    assert_eq!(pair.seller.call(json!({ "call": "fsck" }))["clean"], true);
}

#[test]
fn a_payment_and_a_note_come_back_although_no_file_has_told_of_them() {
    let mut pair = Pair::connected();
    let sale = sell(&pair.seller, "SO-1", &pair.to_buyer, 100);
    bill(&pair.seller, "I-1", &sale, &pair.to_buyer);
    pair.settle();
    let backup = pair.buyer.call(json!({ "call": "backup" }));
    let purchase = only_order(&pair.buyer);
    add_note(&pair.seller, &sale, "From the seller", 10, true);
    add_note(&pair.buyer, &purchase, "From the buyer", 10, true);
    pair.settle();
    pair.settle();
    let input = json!({ "side": "supplier", "about": purchase, "amount": 5_000, "currency": "USD" });
    sign(
        &pair.buyer,
        &pair.buyer.call(json!({ "call": "receipt-review", "input": input })),
    );
    pair.settle();
    let count = |firm: &Machine, order: &Value| {
        let notes = firm.call(json!({ "call": "notes", "subject": order }));
        notes["notes"].as_array().unwrap().len()
    };
    let books = |pair: &Pair| {
        let payable = pair.buyer.call(json!({ "call": "payable-book", "subject": purchase }));
        json!([
            payable["settlement"],
            count(&pair.seller, &sale),
            count(&pair.buyer, &purchase)
        ])
    };
    let before = books(&pair);
    pair.buyer.stop();
    pair.buyer = restored(&backup);
    assert_ne!(books(&pair)[0], before[0]);
    pair.settle();
    answer_returned(&pair.buyer, true);
    pair.settle();
    pair.settle();
    assert_eq!(books(&pair), before);
    assert_eq!([tasks(&pair.seller), tasks(&pair.buyer)].concat(), Vec::<Value>::new());
}

#[test]
fn what_a_clerk_has_entered_again_under_another_number_is_held_back() {
    let (mut pair, backup, _) = after_a_deal();
    pair.seller.stop();
    pair.seller = restored(&backup);
    bill(&pair.seller, "I-9", &only_order(&pair.seller), &pair.to_buyer);
    sell(&pair.seller, "SO-9", &pair.to_buyer, 100);
    pair.settle();
    let left = answer_returned(&pair.seller, true);
    for (at, twin) in ["I-9", "SO-9"].into_iter().enumerate() {
        let problem = &left["documents"][at]["problem"];
        assert_eq!(problem["code"], "rejected.entered-again", "{left}");
        assert_eq!(problem["values"]["value"], twin);
    }
    assert_eq!(
        ["orders", "invoices"].map(|table| rows(&pair.seller, table).len()),
        [2, 1]
    );
}

#[test]
fn a_copied_data_folder_is_noticed_by_both_sides() {
    let mut pair = Pair::connected();
    pair.seller.stop();
    let folder = TestFolder::new();
    crate::testing::copy_files(&pair.seller.folder, &folder);
    pair.seller.start();
    sell(&pair.seller, "SO-1", &pair.to_buyer, 100);
    pair.settle();
    let copy = Machine::new(crate::testing::network::open_unlocked(&folder), folder);
    settle(&[&copy, &pair.buyer]);
    assert_eq!(sync(&pair.seller)["problem"]["code"], "connections.two-computers");
    assert_eq!(sync(&pair.buyer)["problem"]["code"], "connections.partner-twice");
    assert_eq!(rows(&pair.buyer, "orders").len(), 1);
}
