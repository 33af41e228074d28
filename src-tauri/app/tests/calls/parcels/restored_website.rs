//! Tests that passports and parcel pages keep their recalls when the ledger is restored from an older backup.

use super::after_sale::start_recall;
use super::fixtures::ShopFixture;
use super::page::parcel;
use crate::testing::TestFolder;
use crate::testing::network::{Machine, PASSPHRASE};
use parcels::page::online::lot_path;
use serde_json::{Value, json};
use test_support::mock_store::MockStore;

fn ask(firm: &ShopFixture, name: &str) -> Value {
    firm.call(json!({ "call": name }))
}

/// Nobody has said yet that the firm goes on with it.
fn restored(former: &ShopFixture, backup: &Value) -> ShopFixture {
    let folder = TestFolder::new();
    let app = folder.open();
    let restore = json!({ "call": "restore", "folder": backup["path"], "passphrase": PASSPHRASE });
    app.call(restore).unwrap();
    ShopFixture {
        app,
        partner: former.partner.clone(),
        shop: former.shop.clone(),
        folder,
    }
}

fn enter_again(firm: &ShopFixture) {
    let lost = ask(firm, "website-lost-recalls");
    assert_eq!(lost.as_array().unwrap().len(), 1, "{lost}");
    let scope = json!({ "subjects": lost[0]["about"] });
    let recall = firm.call(json!({ "call": "recall-review", "scope": scope, "terms": lost[0]["terms"] }));
    firm.call(json!({ "call": "sign", "review": recall["review"]["review"] }));
    assert_eq!(ask(firm, "website-lost-recalls"), json!([]));
}

fn has_notice(part: &str) -> bool {
    !part.contains(r#""notices":{}"#)
}

#[test]
fn a_parcels_recall_stays_in_storage_and_only_the_computer_that_goes_on_uploads() {
    let former = ShopFixture::new();
    let store = MockStore::start();
    let lot = former.subject("lot", "LAMP-1");
    former.call(store.connect_call());
    ask(&former, "website-sync");
    let backup = ask(&former, "backup");
    parcel(&former, "#1");
    start_recall(&former, &lot);
    ask(&former, "website-sync");
    let recalled = store.file(&lot_path(&lot)).unwrap();
    assert!(has_notice(&recalled));

    let firm = restored(&former, &backup);
    assert_eq!(ask(&firm, "website-sync")["error"]["code"], "website.newer");
    ask(&firm, "confirm-votes-lost");
    parcel(&firm, "#2");
    let status = firm.call(json!({ "call": "website-sync", "overwrite": true }));
    assert_eq!(
        json!([status["error"], status["waiting"], status["kept"]]),
        json!([null, 0, 1])
    );
    assert_eq!(store.file(&lot_path(&lot)).unwrap(), recalled);
    assert_eq!(ask(&former, "website-sync")["error"]["code"], "website.not-uploader");

    enter_again(&firm);
    assert_eq!(ask(&firm, "website-sync")["kept"], Value::Null);
    let part = store.file(&lot_path(&lot)).unwrap();
    assert!(part != recalled && has_notice(&part));
}

#[test]
fn a_recall_reaches_the_part_of_parcels_that_the_backup_does_not_know() {
    let former = ShopFixture::new();
    let store = MockStore::start();
    let lot = former.subject("lot", "LAMP-1");
    // Neither does it know the storage.
    let backup = ask(&former, "backup");
    former.call(store.connect_call());
    parcel(&former, "#1");
    ask(&former, "website-sync");
    assert!(!has_notice(&store.file(&lot_path(&lot)).unwrap()));

    let firm = restored(&former, &backup);
    drop(former);
    ask(&firm, "confirm-votes-lost");
    firm.call(store.connect_call());
    start_recall(&firm, &lot);
    assert_eq!(ask(&firm, "website-sync")["error"], Value::Null);
    assert!(has_notice(&store.file(&lot_path(&lot)).unwrap()));
}

#[test]
fn a_parcels_recall_stays_in_a_folder() {
    let former = ShopFixture::new();
    let site = TestFolder::new();
    let lot = former.subject("lot", "LAMP-1");
    let write = json!({ "call": "parcels-pages", "base_url": "https://lamps.example", "out": site.0, "all": false });
    let part = || std::fs::read_to_string(site.0.join(lot_path(&lot))).unwrap();
    let backup = ask(&former, "backup");
    parcel(&former, "#1");
    start_recall(&former, &lot);
    former.call(write.clone());
    let recalled = part();

    let firm = restored(&former, &backup);
    ask(&firm, "confirm-votes-lost");
    assert_eq!(firm.call(write.clone())["kept"], json!(["LAMP-1"]));
    assert_eq!(part(), recalled);
    enter_again(&firm);
    assert_eq!(firm.call(write)["kept"], Value::Null);
    assert!(part() != recalled && has_notice(&part()));
}

#[test]
fn publishing_asks_the_website_when_its_folder_was_lost_too() {
    let former = ShopFixture::new();
    let host = MockStore::start();
    let site = TestFolder::new();
    let publish = json!({ "call": "passport-publish", "subject": "LAMP-1", "base_url": host.base_url() });
    let backup = ask(&former, "backup");
    start_recall(&former, &former.subject("lot", "LAMP-1"));
    let mut into_folder = publish.clone();
    into_folder["out"] = json!(site.0);
    let written = former.call(into_folder);
    let address = written["urls"][0]
        .as_str()
        .unwrap()
        .strip_prefix(&format!("{}/", host.base_url()));
    let path = format!("{}/index.html", address.unwrap().trim_end_matches('/'));
    let page = std::fs::read_to_string(site.0.join(&path)).unwrap();

    let firm = Machine::restored(&backup);
    firm.go_on();
    host.set_down(true);
    assert_eq!(firm.call(publish.clone())["is_unchecked"], true);
    host.set_down(false);
    // Whoever can write to the host must not be able to freeze a page with a recall that we never signed.
    host.insert(&path, &page.replace("serious", "quality"));
    assert_eq!(firm.call(publish.clone())["kept"], Value::Null);
    host.insert(&path, &page);
    assert_eq!(firm.call(publish)["kept"], json!(["LAMP-1"]));
}

#[test]
fn home_offers_to_read_a_website_whose_folder_is_lost() {
    let former = ShopFixture::new();
    let host = MockStore::start();
    let site = TestFolder::new();
    let out = site.0.join("site");
    let publish = json!({ "call": "passport-publish", "subject": "LAMP-1", "base_url": host.base_url(), "out": out });
    former.call(publish.clone());
    let backup = ask(&former, "backup");
    start_recall(&former, &former.subject("lot", "LAMP-1"));
    let url = former.call(publish)["urls"][0].as_str().unwrap().to_owned();
    let address = url.strip_prefix(&format!("{}/", host.base_url())).unwrap();
    let path = format!("{}/index.html", address.trim_end_matches('/'));
    host.insert(&path, &std::fs::read_to_string(out.join(&path)).unwrap());
    std::fs::remove_dir_all(&out).unwrap();

    let firm = restored(&former, &backup);
    ask(&firm, "confirm-votes-lost");
    let is_offered = || ask(&firm, "home").to_string().contains("website-unread");
    assert!(is_offered());
    assert_eq!(ask(&firm, "website-read-recalls")[0]["numbers"], json!(["LAMP-1"]));
    assert!(!is_offered());
}

#[test]
fn the_number_of_a_lost_recall_is_not_proposed_again() {
    use goods::supply_chain::recalls::recall_cases::next_number;
    let next = |firm: &ShopFixture| next_number(&firm.app.workspace().unwrap()).unwrap();
    let former = ShopFixture::new();
    let backup = ask(&former, "backup");
    let lost = next(&former);
    start_recall(&former, &former.subject("lot", "LAMP-1"));

    let firm = restored(&former, &backup);
    ask(&firm, "confirm-votes-lost");
    firm.call(json!({ "call": "last-numbers-confirm", "numbers": [] }));
    assert_ne!(next(&firm), lost);
}
