//! A sale costs the same however many have gone before it.

use super::*;
use crate::goods::data_sheets::save;
use crate::testing::read_model::depends_on_whole_lot;
use ledger::Subject;
use systems::shared::annotation::notes_subject;

#[test]
fn a_packing_leaves_the_other_orders_of_its_lot_current() {
    let pair = Pair::apart();
    let seller = &pair.seller;
    let sale = sell(seller, "SO-1", &pair.to_buyer, 100);
    depart(seller, &pair.ship("S-1", &sale, 100));
    seller.wait_until_sent();
    assert!(!depends_on_whole_lot(
        seller.app(),
        &sale,
        &seller.subject("lot", "L-1")
    ));
}

#[test]
fn a_packing_leaves_the_shipments_to_a_connected_partner_current() {
    let pair = Pair::connected();
    let seller = &pair.seller;
    save(seller, "LAMP", None, &json!({ "template": "battery" }));
    seller.call(
        json!({ "call": "passport-partner-save", "firm": { "partner": pair.to_buyer },
        "permissions": { "witnesses": true } }),
    );
    let sale = sell(seller, "SO-1", &pair.to_buyer, 100);
    let shipment = pair.ship("S-1", &sale, 100);
    seller.wait_until_sent();
    assert!(!depends_on_whole_lot(
        seller.app(),
        &shipment,
        &seller.subject("lot", "L-1")
    ));
}

#[test]
fn an_erasure_finds_each_advice_but_a_partners_details_do_not_grow() {
    let pair = Pair::apart();
    let seller = &pair.seller;
    let workspace = seller.app().workspace().unwrap();
    let partner: Subject = pair.to_buyer.as_str().unwrap().parse().unwrap();
    let details = notes_subject(&workspace.party(), &partner, false);
    let mut lengths = Vec::new();
    for number in ["SO-1", "SO-2"] {
        send(seller, &sell(seller, number, &pair.to_buyer, 100), &pair.to_buyer);
        seller.wait_until_sent();
        lengths.push(workspace.node.entry(&details).unwrap().map(|entry| entry.count));
    }
    assert_eq!(lengths[0], lengths[1]);
    let systems = workspace.systems.storage.iter();
    let personal = systems.flat_map(|system| system.personal_fields(&workspace, &partner).unwrap());
    assert_eq!(personal.filter(|(_, name)| *name == "advice").count(), 2);
}
