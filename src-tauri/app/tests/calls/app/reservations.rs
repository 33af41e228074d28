//! Tests that abandoned reservations are released.

use crate::testing::volumes::Factory;
use app::internals::release_abandoned;
use serde_json::json;
use std::collections::BTreeSet;
use workspace::records::submit;
use workspace::signing::sign;

#[test]
fn goods_of_an_unclosed_packing_return_to_stock() {
    let factory = Factory::solo(70);
    let workspace = factory.firm.app().workspace().unwrap();
    let packing = serde_json::from_value(factory.packing(&factory.lots, 4)).unwrap();
    let mut records = sign::sign_payloads(&workspace, &[packing]).unwrap();
    records.pop();
    submit::submit_with_timeout(&workspace, records).unwrap();
    workspace.node.wait_for_views();
    let left = || [0, 69].map(|lot| factory.open(&factory.lots[lot])["view"]["left"]["value"].clone());
    assert_eq!(left(), [json!(6), json!(6)]);
    assert_eq!(factory.open(&factory.shipment)["view"]["packages"], json!([]));
    assert_eq!(factory.open(&factory.lots[0])["view"]["shipments"], json!([]));

    let mut abandoned = BTreeSet::new();
    release_abandoned(&workspace, &mut abandoned).unwrap();
    assert_eq!((abandoned.len(), left()), (2, [json!(6), json!(6)]));
    release_abandoned(&workspace, &mut abandoned).unwrap();
    assert_eq!(left(), [json!(10), json!(10)]);
}
