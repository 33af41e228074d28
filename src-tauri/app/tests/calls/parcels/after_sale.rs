//! Tests returns, recalls to consumers and erasure.

use super::fixtures::{ShopFixture, consumer};
use crate::testing::pdf::read_pages;
use crate::testing::{TestFolder, call_error_code, call_ok};
use base::convert::{decode_base64, encode_base64};
use ledger::Subject;
use serde_json::{Value, json};
use std::io::{Cursor, Read as _};
use std::path::Path;
use trade::consumers::types::{Consumer, ParcelNumbers, ParcelStage};
use trade::consumers::{self, EVENTS_FIELD, PLACES_FIELD};
use workspace::query::days::today;
use workspace::signing::plan::Plan;

fn ship(firm: &ShopFixture, orders: &[&Subject]) {
    assert_eq!(
        firm.call(json!({ "call": "parcels-ship", "orders": orders }))["problems"],
        json!([])
    );
}

fn lamps(firm: &ShopFixture) -> Value {
    firm.call(json!({ "call": "stock-on-hand", "subject": firm.subject("product", "LAMP") }))["totals"][0]["value"]
        .take()
}

fn returns(firm: &ShopFixture) -> Value {
    firm.call(json!({ "call": "parcel-return-preview", "order": "#1", "entry": {} }))
}

fn booking(entry: &Value, booked: u32) -> Value {
    json!({ "call": "parcel-return", "order": "#1", "entry": entry, "booked": booked })
}

fn correction(firm: &ShopFixture, at: usize, refund: Option<i64>) -> Value {
    json!({ "call": "parcel-return-correct", "order": "#1", "record": returns(firm)["booked"][at][0], "refund": refund })
}

fn report_status(firm: &ShopFixture, order: &Subject, status: &str) {
    let events = json!([{ "at": firm.workspace().clock.now(), "status": status, "country": "DE" }]);
    let places = json!([["Kiosk Zobelstrasse", ""]]);
    firm.sign(vec![consumers::annotate(
        order,
        [(EVENTS_FIELD.to_owned(), events), (PLACES_FIELD.to_owned(), places)].into(),
    )]);
}

/// What importing the shop's next export does to an order.
fn export_again(firm: &ShopFixture, order: &Subject, refunded: i64, who: &Consumer) {
    let workspace = firm.workspace();
    let known = firm.read(order);
    let mut sale = known.sale.clone();
    (sale.refunded_in_shop, sale.refunded_here) = (refunded, 0);
    firm.sign(consumers::update(&workspace.pending(), &known, &sale, Some(who)).unwrap());
}

#[test]
fn returns_restock_and_refund_once_and_can_be_corrected() {
    let firm = ShopFixture::new();
    let order = firm.order("#1", &[("LAMP", 2), ("CABLE", 1)]);
    let refusal = |call: Value| call_error_code(&firm.app, call);
    let of_lamps = |quantity: u32| json!({ "lines": [{ "line": 0, "quantity": quantity }] });
    let books = || json!([lamps(&firm), returns(&firm)["refunded"], firm.read(&order).stage]);
    assert_eq!(refusal(booking(&of_lamps(1), 0)), "after-sale.not-shipped");
    ship(&firm, &[&order]);
    firm.call(booking(&of_lamps(1), 0));
    export_again(&firm, &order, 2380, &consumer("Anna Weber"));
    assert_eq!(books(), json!([99, 2380, "delivered"]));
    assert_eq!(refusal(booking(&of_lamps(1), 0)), "after-sale.changed");
    assert_eq!(refusal(booking(&of_lamps(2), 1)), "after-sale.quantity");
    assert_eq!(refusal(booking(&json!({ "refund": 3452 }), 1)), "after-sale.refund");

    assert_eq!(returns(&firm)["delivery"], 476);
    firm.call(booking(&json!({ "reason": "defect" }), 1));
    assert_eq!(books(), json!([99, 5831, "returned"]));
    assert!(!firm.call(json!({ "call": "home" })).to_string().contains("LUMA-1"));
    firm.call(correction(&firm, 0, Some(2000)));
    assert_eq!(books(), json!([99, 5451, "returned"]));
    assert_eq!(refusal(correction(&firm, 0, None)), "after-sale.stands");
    firm.call(correction(&firm, 1, None));
    firm.call(correction(&firm, 0, None));
    assert_eq!(books(), json!([98, 2380, "shipped"]));
    firm.call(booking(&json!({}), 0));
    assert_eq!(books(), json!([100, 5831, "returned"]));
    let lots = crate::testing::list_table(&firm.app, "lots", "all");
    assert_eq!([0, 1].map(|at| &lots["rows"][at]["quantity"]["value"]), [100, 100]);
}

#[test]
fn undelivered_parcel_comes_back_and_its_goods_are_sold_again() {
    let firm = ShopFixture::new();
    let order = firm.order("#1", &[("LAMP", 100)]);
    ship(&firm, &[&order]);
    report_status(&firm, &order, "returning");
    firm.call(booking(&json!({}), 0));
    assert_eq!(returns(&firm)["booked"][0][1]["reason"], "undelivered");
    firm.call(correction(&firm, 0, None));
    assert_eq!(firm.read(&order).stage, ParcelStage::Shipped);
    firm.call(booking(&json!({}), 0));
    assert_eq!(firm.read(&order).stage, ParcelStage::Returned);
    ship(&firm, &[&firm.order("#2", &[("LAMP", 3)])]);
    assert_eq!(lamps(&firm), 97);
    assert_eq!(
        call_error_code(&firm.app, correction(&firm, 0, None)),
        "after-sale.resold"
    );
}

#[test]
fn replaced_goods_are_refunded_once_and_delivery_with_the_last_parcel() {
    let firm = ShopFixture::new();
    let order = firm.order("#1", &[("LAMP", 2)]);
    ship(&firm, &[&order]);
    let parts = json!([{ "order": order, "lines": [[0, 1]] }]);
    let again =
        firm.call(json!({ "call": "parcels-further", "parts": parts, "is_replacement": true }))["orders"].take();
    firm.call(json!({ "call": "parcels-ship", "orders": again }));
    firm.call(booking(&json!({}), 0));
    assert_eq!(returns(&firm)["refunded"], 2380);
    firm.call(json!({ "call": "parcel-return", "order": again[0], "entry": {}, "booked": 0 }));
    assert_eq!(returns(&firm)["refunded"], 5236);
}

#[test]
fn proposal_follows_a_recall_and_a_loss() {
    let firm = ShopFixture::new();
    let order = firm.order("#1", &[("LAMP", 2), ("CABLE", 1)]);
    ship(&firm, &[&order]);
    start_recall(&firm, &firm.subject("lot", "LAMP-1"));
    let next = |entry: Value| {
        let next = &firm.call(json!({ "call": "parcel-return-preview", "order": "#1", "entry": entry }))["next"];
        json!([
            next["reason"],
            next["refund"],
            next["lines"][0]["restock"],
            next["lines"][1]["restock"]
        ])
    };
    assert_eq!(next(json!({})), json!(["recall", 4760, false, null]));
    assert_eq!(
        next(json!({ "reason": "withdrawal" })),
        json!(["withdrawal", 5831, false, true])
    );
    let found = firm.call(json!({ "call": "parcels-erase-preview", "person": "#1" }));
    assert_eq!(found["orders"][0]["is_recalled"], true);
    report_status(&firm, &order, "lost");
    assert_eq!(next(json!({})), json!(["lost", 5831, null, null]));
    firm.call(booking(&json!({ "lines": [] }), 0));
    assert_eq!(
        next(json!({ "lines": [{ "line": 1, "quantity": 1 }] })),
        json!(["undelivered", 0, true, null])
    );
}

pub(super) fn start_recall(firm: &ShopFixture, goods: &Subject) -> Value {
    let terms = firm.call(json!({ "call": "recall-templates" }))[1]["terms"].take();
    let mut recall = firm.call(json!({ "call": "recall-review", "scope": { "subjects": [goods] }, "terms": terms }));
    firm.call(json!({ "call": "sign", "review": recall["review"]["review"] }));
    recall["id"].take()
}

/// The texts of the list, an e-mail and the Polish notice.
fn mailing(firm: &ShopFixture, id: &Value, mail: &str) -> [String; 3] {
    let file = firm.call(json!({ "call": "parcels-recall-mailing", "id": id, "language": "en" }));
    let bytes = decode_base64(file["content"].as_str().unwrap(), "").unwrap();
    let mut archive = zip::ZipArchive::new(Cursor::new(bytes)).unwrap();
    let [list, mail, notice] = ["consumers.csv", mail, "notice-pl.pdf"].map(|name| {
        let mut content = Vec::new();
        archive.by_name(name).unwrap().read_to_end(&mut content).unwrap();
        content
    });
    let [list, mail] = [list, mail].map(|text| String::from_utf8(text).unwrap());
    [list, mail, format!("{:?}", read_pages(&notice))]
}

fn shipped_elsewhere(firm: &ShopFixture, number: &str, sku: &str, name: &str) {
    let mut sale = firm.sale(number, &[(sku, 2)]);
    (sale.is_shipped_elsewhere, sale.country) = (true, "PL".to_owned());
    firm.enter(&sale, &consumer(name));
}

#[test]
fn goods_shipped_elsewhere_go_back_into_the_chosen_lot() {
    let firm = ShopFixture::new();
    shipped_elsewhere(&firm, "#1", "LAMP", "Ida Back");
    firm.call(booking(
        &json!({ "lines": [{ "line": 0, "quantity": 1, "restock": true }] }),
        0,
    ));
    assert_eq!(lamps(&firm), 101);
    firm.lot("LAMP-2", "LAMP", 5, 1);
    let into = |lot: Value| {
        booking(
            &json!({ "lines": [{ "line": 0, "quantity": 1, "restock": true, "lot": lot }] }),
            1,
        )
    };
    assert_eq!(call_error_code(&firm.app, into(Value::Null)), "after-sale.lot");
    assert_eq!(call_error_code(&firm.app, into(json!("CABLE-1"))), "after-sale.lot");
    firm.call(into(json!("LAMP-2")));
    assert_eq!(lamps(&firm), 107);
    firm.call(correction(&firm, 1, None));
    firm.call(booking(&json!({}), 1));
    assert_eq!(lamps(&firm), 106);
}

#[test]
fn recall_lists_orders_whose_lot_is_unknown() {
    let firm = ShopFixture::new();
    shipped_elsewhere(&firm, "#1", "LAMP", "Ida Back");
    shipped_elsewhere(&firm, "#2", "LAMP", "Zofia Nowak");
    shipped_elsewhere(&firm, "#3", "CABLE", "Ugo Other");
    firm.call(booking(&json!({}), 0));
    for (kind, number, name, lots) in [
        ("lot", "LAMP-1", "Zofia", "LAMP-1"),
        ("product", "CABLE", "Ugo", "Wszystkie"),
    ] {
        let recall = start_recall(&firm, &firm.subject(kind, number));
        let reached = firm.call(json!({ "call": "parcels-recall", "id": recall }));
        assert_eq!([&reached["orders"], &reached["untraced"]], [1, 1]);
        let [list, mail, notice] = mailing(&firm, &recall, "mail-pl.txt");
        assert!(list.contains(name) && list.contains("lot unknown"), "{list}");
        assert!(mail.contains(lots) && notice.contains(lots), "{mail}{notice}");
    }
}

#[test]
fn recall_reaches_those_who_still_have_the_goods_in_their_language() {
    let firm = ShopFixture::new();
    let buyers = [
        ("#1", "Ida Back", "DE", "LAMP"),
        ("#2", "Zofia Nowak", "PL", "LAMP"),
        ("#3", "Eva Gone", "FR", "LAMP"),
        ("#4", "Ugo Other", "IT", "CABLE"),
    ];
    let orders = buyers.map(|(number, name, country, sku)| {
        let mut sale = firm.sale(number, &[(sku, 2)]);
        sale.country = country.to_owned();
        firm.enter(&sale, &consumer(name))
    });
    ship(&firm, &orders.each_ref());
    firm.call(json!({ "call": "parcels-erase", "orders": [orders[2]] }));
    let lot = firm.subject("lot", "LAMP-1");
    let recall = start_recall(&firm, &lot);
    firm.call(booking(&json!({ "reason": "recall" }), 0));

    let expected = json!({ "orders": 2, "without_email": 0, "erased": 1, "untraced": 0,
        "in_english": [], "languages": ["fr", "pl"], "untranslated": [] });
    assert_eq!(firm.call(json!({ "call": "parcels-recall", "id": recall })), expected);
    let page = firm.call(json!({ "call": "recall-case", "id": recall }));
    let amount = &page["holdings"]["customers"][0]["amounts"][0];
    assert_eq!([&amount["affected"]["value"], &amount["recovered"]["value"]], [6, 2]);
    let [list, mail, notice] = mailing(&firm, &recall, "mail-fr.txt");
    assert!(
        list.contains("zofia.nowak@example.org") && list.lines().count() == 3,
        "{list}"
    );
    for part in ["Cessez immédiatement", "prendre feu", "LAMP-1", "Remboursement"] {
        assert!(mail.contains(part), "{mail}");
    }
    assert!(
        notice.contains("przegrzać") && notice.contains("Strona 1 z 1"),
        "{notice}"
    );
    let shown = ::parcels::after_sale::recall_notice(&firm.workspace(), &[lot], "en")
        .unwrap()
        .unwrap();
    let text = shown.paragraphs.concat();
    assert!(text.contains("catch fire") && !text.contains("selling"), "{text}");
}

/// Whether any file under a path holds this lower-case text, in any case.
pub(super) fn holds(path: &Path, text: &str) -> bool {
    match std::fs::read_dir(path) {
        Ok(mut entries) => entries.any(|entry| holds(&entry.unwrap().path(), text)),
        Err(_) => crate::testing::unlocked_content(path)
            .to_ascii_lowercase()
            .contains(text),
    }
}

#[test]
fn erasure_leaves_no_byte_of_the_person_and_spares_namesakes() {
    let firm = ShopFixture::new();
    let person = |street: &str, email: &str| Consumer {
        street: vec![street.to_owned()],
        email: email.to_owned(),
        ..consumer("Anna Weber")
    };
    let meant = person("Zinnoberweg 7", "quandt@example.org");
    let namesake = person("Ockerweg 1", "other@example.org");
    let moved = person("Ahornweg 2", "QUANDT@example.org");
    let daughter = person("Ahornweg 2", "junior@example.org");
    let orders = [("#1", &meant), ("#2", &moved), ("#3", &namesake), ("#4", &daughter)];
    let orders = orders.map(|(number, who)| firm.enter(&firm.sale(number, &[("LAMP", 1)]), who));
    let numbers = ParcelNumbers {
        tracking: Some("YT7700123456".to_owned()),
        ..ParcelNumbers::default()
    };
    firm.sign(vec![consumers::set_numbers(&firm.read(&orders[0]), &numbers)]);
    export_again(&firm, &orders[0], 0, &person("Purpurweg 8", &meant.email));
    ship(&firm, &orders.each_ref());
    report_status(&firm, &orders[0], "at-pickup-point");
    let file = firm.call(json!({ "call": "document-attach", "name": "complaint.txt", "media_type": "text/plain", "file": encode_base64(b"Signed, Annchen") }));
    firm.call(json!({ "call": "note-add", "subject": orders[0], "text": "Ring at Pfeffinger", "attached": [file["id"]], "shared": false }));

    let found = firm.call(json!({ "call": "parcels-erase-preview", "person": "#2" }));
    let listed = found["orders"]
        .as_array()
        .unwrap()
        .iter()
        .map(|one| json!([one["number"], one["is_certain"]]));
    assert_eq!(
        Value::from_iter(listed),
        json!([["LUMA-1", true], ["LUMA-2", true], ["LUMA-4", false]])
    );
    let secrets = [
        "zinnoberweg",
        "purpurweg",
        "quandt",
        "yt7700123456",
        "zobelstrasse",
        "pfeffinger",
        "complaint.txt",
    ];
    let traces = || Vec::from_iter(secrets.into_iter().filter(|text| holds(&firm.folder.0, text)));
    // Attached files are encrypted, so no search finds them.
    let files = || {
        firm.workspace()
            .attachments()
            .unwrap()
            .documents()
            .list()
            .unwrap()
            .len()
    };
    assert_eq!((traces(), files()), (secrets.to_vec(), 1));
    assert_eq!(firm.call(json!({ "call": "parcels-erase", "orders": orders[..2] })), 2);
    export_again(&firm, &orders[0], 100, &meant);
    assert_eq!((traces(), files()), (Vec::new(), 0));
    assert_eq!(
        orders.each_ref().map(|order| firm.read(order).consumer),
        [None, None, Some(namesake), Some(daughter)]
    );
    firm.call(booking(&json!({}), 0));
    assert_eq!(firm.call(json!({ "call": "erasures" }))[0]["row"]["number"], "LUMA-1");
    assert_eq!(firm.call(json!({ "call": "fsck" }))["faults"], json!([]));
}

#[test]
fn restoring_an_older_backup_repeats_the_erasures_that_we_have_signed() {
    let firm = ShopFixture::new();
    let orders = ["#1", "#2"].map(|number| firm.order(number, &[("LAMP", 1)]));
    let drive = TestFolder::new();
    workspace::backup::daily::choose(&firm.workspace(), drive.0.to_str(), None).unwrap();
    let backup = workspace::backup::search::backups_in(&drive.0).remove(0).path;
    firm.call(json!({ "call": "parcels-erase", "orders": [orders[0]] }));
    let erased_after_restore = || {
        let folder = TestFolder::new();
        let app = folder.open();
        call_ok(
            &app,
            json!({ "call": "restore", "folder": backup, "passphrase": "correct horse" }),
        );
        let read = |order: &Subject| call_ok(&app, json!({ "call": "parcel", "order": order }));
        orders
            .each_ref()
            .map(|order| read(order)["order"]["consumer"].is_null())
    };
    assert_eq!(erased_after_restore(), [true, false]);

    for entry in std::fs::read_dir(drive.0.join("sealroad-erasures")).unwrap() {
        let path = entry.unwrap().path();
        let altered = std::fs::read_to_string(&path).unwrap().replace("true", "false");
        std::fs::write(path, altered).unwrap();
    }
    assert_eq!(erased_after_restore(), [false, false]);
}

#[test]
fn erasures_follow_a_backup_that_was_written_to_a_chosen_folder() {
    let firm = ShopFixture::new();
    let order = firm.order("#1", &[("LAMP", 1)]);
    let [earlier, later] = [(); 2].map(|()| TestFolder::new());
    let backup = earlier.0.join("monday");
    firm.call(json!({ "call": "backup", "to": backup }));
    firm.call(json!({ "call": "parcels-erase", "orders": [order] }));

    let folder = TestFolder::new();
    let app = folder.open();
    let restore = json!({ "call": "restore", "folder": backup, "passphrase": "correct horse" });
    call_ok(&app, restore);
    let restored = call_ok(&app, json!({ "call": "parcel", "order": order }));
    assert_eq!(restored["order"]["consumer"], Value::Null);

    firm.call(json!({ "call": "backup", "to": later.0.join("tuesday") }));
    assert_eq!(workspace::backup::erasures::ids(&later.0).unwrap().len(), 1);
}

#[test]
fn retention_erases_old_orders_that_need_no_shipping() {
    let firm = ShopFixture::new();
    let enter = |(number, age, is_shipped): (&str, u64, bool)| {
        let mut sale = firm.sale(number, &[("LAMP", 1)]);
        sale.ordered_on = (today(&firm.workspace()) - chrono::Days::new(age)).to_string();
        sale.is_shipped_elsewhere = is_shipped;
        firm.enter(&sale, &consumer("Anna Weber"))
    };
    let orders = [("#1", 100, true), ("#2", 100, false), ("#3", 80, true)].map(enter);
    let set = |days: u32| json!({ "call": "parcels-retention-set", "days": days });
    assert_eq!(call_error_code(&firm.app, set(3)), "after-sale.period");
    assert_eq!(firm.call(set(90))["orders"], 1);
    let later = enter(("#4", 95, true));
    assert_eq!(
        firm.call(json!({ "call": "parcels-retention" })),
        json!({ "days": 90, "orders": 1 })
    );
    ::parcels::after_sale::retention::erase_expired(&firm.workspace()).unwrap();
    assert_eq!(firm.read(&later).consumer, None);
    assert_eq!(
        orders.map(|order| firm.read(&order).consumer.is_some()),
        [false, true, true]
    );
    start_recall(&firm, &firm.subject("lot", "LAMP-1"));
    assert_eq!(firm.call(set(30))["orders"], 0);
}

#[test]
fn a_consumer_is_erased_from_the_texts_of_the_parcel() {
    let firm = ShopFixture::new();
    let order = firm.order("#1", &[("LAMP", 1)]);
    ship(&firm, &[&order]);
    let shipment = firm.read(&order).shipment.unwrap();
    let at = json!({ "time": firm.workspace().clock.now(), "zone": "+08:00" });
    let body = json!({ "shipment": shipment, "code": "damage", "packages": [], "place": { "name": "Lindenweg 12" },
        "at": at, "note": "Box was wet" });
    let payloads = json!([{ "kind": "logistics.exception-raised.1", "body": body }]);
    let review = firm.call(json!({ "call": "review", "payloads": payloads }));
    firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    let page = || firm.call(json!({ "call": "open", "subject": shipment })).to_string();
    assert!(page().contains("Lindenweg"));
    firm.call(json!({ "call": "parcels-erase", "orders": [order] }));
    assert!(!page().contains("Lindenweg") && page().contains("Box was wet"));
}

#[test]
fn consumer_of_a_void_order_is_erased_and_not_entered_again() {
    let firm = ShopFixture::new();
    let order = firm.order("#1", &[("LAMP", 1)]);
    let workspace = firm.workspace();
    let entered = workspace.pending().history(&order).unwrap()[0].stored.record.id();
    let mut undo = Plan::new(&workspace);
    undo.take_back(&entered).unwrap();
    firm.call(json!({ "call": "sign", "review": undo.review().unwrap().review }));
    let found = firm.call(json!({ "call": "parcels-erase-preview", "person": "anna.weber@example.org" }));
    assert_eq!(found["orders"][0]["is_open"], false);
    assert_eq!(firm.call(json!({ "call": "parcels-erase", "orders": [order] })), 1);
    firm.order("#1", &[("LAMP", 1)]);
    assert!(!holds(&firm.folder.0, "weber"));
}

#[test]
fn a_recall_lists_an_order_in_two_parcels_once() {
    let firm = ShopFixture::new();
    let mut sale = firm.sale("#1", &[("LAMP", 3)]);
    sale.country = "PL".to_owned();
    let first = firm.enter(&sale, &consumer("Ida Back"));
    let part = super::batch::further(&firm, &json!([{ "order": first, "lines": [[0, 2]] }]), false);
    for order in [&first, &part[0]] {
        firm.call(json!({ "call": "parcels-ship", "orders": [order] }));
    }
    let id = start_recall(&firm, &firm.subject("lot", "LAMP-1"));
    assert_eq!(firm.call(json!({ "call": "parcels-recall", "id": id }))["orders"], 1);
    let [list, ..] = mailing(&firm, &id, "consumers.csv");
    assert_eq!(list.lines().count(), 2, "{list}");
    assert!(
        list.contains("3 × Desk lamp (LAMP-1)") && !list.contains("-P2"),
        "{list}"
    );
}

#[test]
fn goods_that_were_packed_by_mistake_come_back_for_the_line_that_they_replaced() {
    let firm = ShopFixture::new();
    let order = firm.order("#1", &[("CABLE", 2)]);
    ship(&firm, &[&order]);
    assert!(firm.repack(&order, "LAMP-1").to_string().contains("stock-not-ordered"));
    report_status(&firm, &order, "delivered");
    assert_eq!(lamps(&firm), 98);
    let entry = json!({ "lines": [{ "line": 0, "quantity": 2, "restock": true }] });
    firm.call(json!({ "call": "parcel-return", "order": order, "entry": entry, "booked": 0 }));
    assert_eq!(lamps(&firm), 100);
}

#[test]
fn a_search_finds_the_order_before_its_return() {
    let firm = ShopFixture::new();
    let order = firm.order("#1001", &[("LAMP", 1)]);
    ship(&firm, &[&order]);
    firm.call(json!({ "call": "parcel-return", "order": order, "entry": {}, "booked": 0 }));
    let found = firm.call(json!({ "call": "search", "text": "#1001", "limit": 20 }));
    assert_eq!(found["rows"][0]["subject"], json!(order));
}
