//! Tests the automatic uploads of passports and parcel pages, and the check of manual ones.

use super::after_sale::start_recall;
use super::fixtures::ShopFixture;
use super::page::{parcel, set_numbers};
use super::two_desks::desks;
use crate::testing::call_error_code;
use crate::testing::network::Machine;
use base::convert::decode_base64;
use ledger::Subject;
use serde_json::{Value, json};
use std::io::{Cursor, read_to_string};
use test_support::mock_store::{Host, MockStore};

const MARKER: &str = "sealroad-site.json";

/// The pages that are online, those that wait, and the error's code.
fn sync(firm: &ShopFixture) -> Value {
    let status = firm.call(json!({ "call": "website-sync" }));
    json!([status["online"], status["waiting"], status["error"]["code"]])
}

fn states(firm: &ShopFixture, call: &str, subjects: &[&Subject]) -> Vec<Value> {
    let pages = firm.call(json!({ "call": call, "subjects": subjects }));
    pages
        .as_array()
        .unwrap()
        .iter()
        .map(|page| page["state"].clone())
        .collect()
}

fn page_writes(store: &MockStore) -> Vec<String> {
    let mut writes = store.take_writes();
    writes.retain(|write| !write.ends_with(MARKER));
    writes
}

#[test]
fn only_changes_are_uploaded_with_recalls_first_and_only_our_files_are_deleted() {
    let firm = ShopFixture::new();
    let store = MockStore::start();
    let lot = firm.subject("lot", "LAMP-1");
    let (first, first_path) = parcel(&firm, "#1");
    let (second, second_path) = parcel(&firm, "#2");
    store.insert("404.html", "Our own");
    firm.call(store.connect_call());
    assert_eq!(states(&firm, "website-pages", &[&lot]), ["not-published"]);
    firm.call(json!({ "call": "website-publish", "subjects": ["LAMP-1"] }));
    assert_eq!(sync(&firm), json!([4, 0, null]));
    assert_eq!(store.file("404.html").unwrap(), "Our own");

    store.take_writes();
    set_numbers(&firm, &first);
    assert_eq!(sync(&firm), json!([4, 0, null]));
    assert_eq!(page_writes(&store), [format!("PUT {first_path}")]);

    store.set_down(true);
    set_numbers(&firm, &second);
    let counts = json!({ "call": "website-recall", "id": start_recall(&firm, &lot) });
    let carrying = |count: u32| json!({ "passports": 1, "passports_online": count, "parcel_lots": 1, "parcel_lots_online": count });
    assert_eq!(sync(&firm)[1], 3);
    assert_eq!(states(&firm, "website-pages", &[&lot, &first]), ["lacks-recall"; 2]);
    assert_eq!(firm.call(counts.clone()), carrying(0));
    store.set_down(false);
    assert_eq!(sync(&firm), json!([4, 0, null]));
    assert_eq!(page_writes(&store)[3..], [format!("PUT {second_path}")]);
    assert_eq!(firm.call(counts), carrying(1));

    store.insert(&second_path, "Replaced by hand");
    firm.call(json!({ "call": "parcels-erase", "orders": [first, second] }));
    assert_eq!(sync(&firm), json!([2, 0, null]));
    assert_eq!(page_writes(&store), [format!("DELETE {first_path}")]);
}

#[test]
fn website_of_another_uploader_is_kept_and_a_page_counts_only_once_read_back() {
    let firm = ShopFixture::new();
    let store = MockStore::start();
    firm.call(store.connect_call());
    sync(&firm);
    let ours: Value = serde_json::from_str(&store.file(MARKER).unwrap()).unwrap();
    store.take_writes();
    for (member, value, code) in [
        ("term", json!(i64::MAX), "website.not-uploader"),
        ("firm", json!("urn:sealroad:other"), "website.other-ledger"),
    ] {
        let mut marker = ours.clone();
        marker[member] = value;
        store.insert(MARKER, &marker.to_string());
        firm.call(json!({ "call": "website-publish", "subjects": ["LAMP-1"] }));
        assert_eq!(sync(&firm), json!([0, 1, code]));
        assert!(store.take_writes().is_empty(), "{member}");
    }
    assert_eq!(
        firm.call(json!({ "call": "website-sync", "overwrite": true }))["online"],
        1
    );

    store.set_host(Host::Private);
    firm.call(json!({ "call": "website-publish", "subjects": ["CABLE-1"] }));
    assert_eq!(sync(&firm), json!([1, 1, "website.not-shown"]));
    store.set_host(Host::Website);
    assert_eq!(sync(&firm), json!([2, 0, null]));
}

#[test]
fn page_outlasts_the_retention_period_but_not_an_erasure_on_request() {
    let shop = ShopFixture::new();
    let store = MockStore::start();
    let (order, path) = parcel(&shop, "#1");
    shop.call(store.connect_call());
    sync(&shop);
    let mut firm = Machine::new(shop.app, shop.folder);
    firm.stop();
    firm.start_on_day(32);
    assert_eq!(
        firm.call(json!({ "call": "parcels-retention-set", "days": 30 }))["orders"],
        1
    );
    assert_eq!(firm.call(json!({ "call": "website-sync" }))["waiting"], 0);
    assert!(store.file(&path).is_some());
    firm.call(json!({ "call": "parcels-erase", "orders": [order] }));
    firm.call(json!({ "call": "website-sync" }));
    assert_eq!(store.file(&path), None);
}

fn upload_by_hand(store: &MockStore, sites: &[Value]) {
    for site in sites {
        let bytes = decode_base64(site["archive"]["content"].as_str().unwrap(), "").unwrap();
        let mut archive = zip::ZipArchive::new(Cursor::new(bytes)).unwrap();
        for index in 0..archive.len() {
            let file = archive.by_index(index).unwrap();
            let name = file.name().unwrap().into_owned();
            store.insert(&name, &read_to_string(file).unwrap());
        }
    }
}

#[test]
fn check_finds_what_a_manual_upload_lacks() {
    let firm = ShopFixture::new();
    let store = MockStore::start();
    let lot = firm.subject("lot", "LAMP-1");
    let (order, _) = parcel(&firm, "#1");
    let both = |call: &str| states(&firm, call, &[&lot, &order]);
    let write = || {
        [
            firm.call(json!({ "call": "parcels-pages", "base_url": store.base_url() })),
            firm.call(json!({ "call": "passport-publish", "subject": lot })),
        ]
    };
    let sites = write();
    assert_eq!(both("website-pages"), ["unchecked"; 2]);
    assert_eq!(both("website-check"), ["not-published"; 2]);
    upload_by_hand(&store, &sites);
    assert_eq!(both("website-check"), ["online"; 2]);
    start_recall(&firm, &lot);
    assert_eq!(both("website-pages"), ["lacks-recall"; 2]);
    let sites = write();
    assert_eq!(both("website-check"), ["lacks-recall"; 2]);
    upload_by_hand(&store, &sites);
    assert_eq!(both("website-check"), ["online"; 2]);
}

#[test]
fn colleague_sees_what_is_online_and_takes_over() {
    let store = MockStore::start();
    let [first, second] = desks(|_| ());
    let status = json!({ "call": "website-status" });
    first.call(store.connect_call());
    second.wait_until(&status, "the website", |status| status["base_url"].is_string());
    assert_eq!(
        call_error_code(second.app(), json!({ "call": "website-sync" })),
        "website.not-uploader"
    );
    // Sealed details come by mail, so they can arrive after the stock for which `desks` has waited.
    let publish_at_second = |lot: &str| {
        let publish = json!({ "call": "website-publish", "subjects": [lot] });
        second.wait_until(&publish, "the lot's sealed details", |_| true);
    };
    publish_at_second("L1");
    second.wait_until(&status, "the colleague's upload", |status| status["online"] == 1);

    store.take_writes();
    second.call(store.connect_call());
    first.wait_until(&json!({ "call": "storage" }), "the secret's removal", |storage| {
        storage["setting"].is_null()
    });
    publish_at_second("L2");
    second.wait_until(&status, "its own upload", |status| status["online"] == 2);
    assert!(!page_writes(&store).concat().contains("-L1/"));
}

#[test]
fn a_page_follows_the_corrected_lot_of_its_parcel() {
    let firm = ShopFixture::new();
    let store = MockStore::start();
    let (order, path) = parcel(&firm, "#1");
    let right = firm.lot("LAMP-2", "LAMP", 10, 5);
    firm.call(store.connect_call());
    sync(&firm);
    firm.repack(&order, "LAMP-2");
    sync(&firm);
    let part = &right.index_key().to_string()[..20];
    assert!(store.file(&path).unwrap().contains(part));
    assert!(store.file(&format!("t/{part}.js")).is_some());
}
