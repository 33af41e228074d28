//! Large data sheets keep no shipment from going, and travel once.

use super::*;
use crate::goods::data_sheets::{save, value};

const LOTS: usize = 40;

fn long_text(row: u32) -> String {
    (0..1_000)
        .filter_map(|at| char::from_u32(0x4e00 + (row * 1_000 + at) * 7 % 20_000))
        .collect()
}

/// Ships lots whose sheets together exceed what a file's field holds.
fn ship_with_sheets(pair: &Pair) -> Value {
    let seller = &pair.seller;
    let key = |row: u32| format!("own-{row}");
    let rows =
        (1..=10).map(|row| json!({ "key": key(row), "label": { "en": key(row) }, "type": "text", "is_public": true }));
    let values = Value::from_iter((1..=10).map(|row| (key(row), long_text(row))));
    save(
        seller,
        "LAMP",
        None,
        &json!({ "rows": Vec::from_iter(rows), "values": values }),
    );
    let numbers = Vec::from_iter((0..LOTS).map(|lot| format!("M-{lot}")));
    let now = seller.app().workspace().unwrap().clock.now();
    let made = |number: &String| {
        json!({ "kind": "supply-chain.lot-made.1", "body": { "number": number, "product": seller.subject("product", "LAMP"),
            "quantity": pieces(1), "origin": "CN", "place": place("Ningbo", "CNNBO"), "at": { "time": now, "zone": "+08:00" } } })
    };
    crate::testing::volumes::sign_all(seller, &Vec::from_iter(numbers.iter().map(made)));
    let shipment = plan(seller, "S-1", &pair.to_buyer, None);
    let package = |number: &String| {
        let contents = json!([{ "subject": seller.subject("lot", number), "quantity": pieces(1) }]);
        json!({ "mark": number, "kind": "CT", "contents": contents })
    };
    let packages = Vec::from_iter(numbers.iter().map(package));
    event(
        seller,
        "logistics.packed.1",
        json!({ "shipment": shipment, "packages": packages }),
    );
    json!(shipment)
}

#[test]
fn large_sheets_go_apart_from_their_shipment_and_not_again_with_its_statuses() {
    let pair = Pair::connected();
    let shipment = ship_with_sheets(&pair);
    pair.settle();
    assert_eq!(task_codes(&pair.seller), json!([]));
    assert_eq!(value(&pair.buyer, "M-39", None, "own-10"), long_text(10));
    assert_eq!(delivery(&pair.seller, &shipment), json!(["entered"]));

    pair.store.take_writes();
    depart(&pair.seller, &shipment);
    pair.settle();
    let files = std::collections::BTreeSet::from_iter(pair.store.take_writes());
    assert_eq!(files.len(), 2, "only the two mailbags: {files:?}");
    assert_eq!(rows(&pair.buyer, "shipments")[0]["status"], "under-way");
}

#[test]
#[ignore = "long: enters 40 large sheets once more"]
fn large_sheets_fit_into_a_file() {
    let pair = Pair::apart();
    let shipment = ship_with_sheets(&pair);
    take(&pair.buyer, &send(&pair.seller, &shipment, &pair.to_buyer));
    assert_eq!(value(&pair.buyer, "M-39", None, "own-10"), long_text(10));
}
