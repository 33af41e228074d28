//! Tests how parts and replacements follow what happens to their order.

use super::batch::further;
use super::elsewhere::{import_orders, order};
use super::fixtures::ShopFixture;
use ledger::Subject;
use serde_json::json;
use trade::consumers::types::ParcelStage;

const OPEN: &str = "paid,unfulfilled";
const ADDRESS: &str = "Ada Roth,Weg 1";

fn import(firm: &ShopFixture, number: &str, status: &str, address: &str) -> Subject {
    let head = format!("{number},{status},DAY,EUR,54,0,9,54");
    let first = format!("{head},2,Lamp,24,LAMP,,a@example.org,{address},Ulm,89073,DE");
    import_orders(
        &firm.app,
        &format!("{first}\n{number},,,,,,,,,1,Cable,6,CABLE,,,,,,,"),
        1,
    );
    order(&firm.app, number)
}

/// Imports an order, and returns the part with its cable.
fn split(firm: &ShopFixture, number: &str) -> Subject {
    let whole = import(firm, number, OPEN, ADDRESS);
    further(firm, &json!([{ "order": whole, "lines": [[1, 1]] }]), false).remove(0)
}

/// Returns the warnings.
fn ship(firm: &ShopFixture, parcel: &Subject) -> String {
    let reply = firm.call(json!({ "call": "parcels-ship", "orders": [parcel] }));
    assert_eq!(reply["shipped"], json!([parcel]));
    reply["warnings"].to_string()
}

fn has_task(firm: &ShopFixture, code: &str, parcel: &Subject) -> bool {
    let home = firm.call(json!({ "call": "home" }));
    let mut tasks = home["now"].as_array().unwrap().iter();
    tasks.any(|task| task["code"] == code && task["subject"] == parcel.as_str())
}

#[test]
fn a_part_follows_the_recipient_and_the_cancellation_of_its_order() {
    let firm = ShopFixture::new();
    let part = split(&firm, "#1");
    let whole = order(&firm.app, "#1");
    let mut person = firm.read(&whole).consumer.unwrap();
    person.street = vec!["Weg 11".to_owned()];
    person.phone = "+49 731 1234".to_owned();
    firm.call(json!({ "call": "parcel-edit", "order": whole, "changes": { "consumer": person } }));
    assert_eq!(firm.read(&part).consumer, Some(person));
    assert_eq!(ship(&firm, &part), "[]");

    import(&firm, "#1", OPEN, "Ada Lang,Weg 11");
    assert_eq!(firm.read(&part).new_address().unwrap().name, "Ada Lang");
    assert!(has_task(&firm, "parcel-new-address", &part));
    import(&firm, "#1", "refunded,unfulfilled", "Ada Lang,Weg 11");
    assert!(has_task(&firm, "parcel-cancelled", &part));
    assert!(!has_task(&firm, "parcel-new-address", &part));
}

#[test]
fn goods_are_neither_forgotten_nor_sent_twice_unannounced() {
    let firm = ShopFixture::new();
    ship(&firm, &split(&firm, "#1"));
    let rest = import(&firm, "#1", "paid,fulfilled", ADDRESS);
    assert_eq!(firm.read(&rest).stage, ParcelStage::ToShip);

    let part = split(&firm, "#2");
    import(&firm, "#2", "paid,fulfilled", ADDRESS);
    assert!(ship(&firm, &part).contains("shipped elsewhere"));

    ship(&firm, &rest);
    firm.call(json!({ "call": "parcels-set-status", "orders": [rest], "status": "lost" }));
    let replacements = further(&firm, &json!([{ "order": rest }]), true);
    firm.call(json!({ "call": "parcels-set-status", "orders": [rest], "status": "delivered" }));
    assert!(ship(&firm, &replacements[0]).contains("delivered after all"));
    assert!(has_task(&firm, "parcel-original-arrived", &replacements[0]));
    firm.call(json!({ "call": "parcels-set-status", "orders": replacements, "status": "in-transit" }));
    assert!(!has_task(&firm, "parcel-original-arrived", &replacements[0]));
}
