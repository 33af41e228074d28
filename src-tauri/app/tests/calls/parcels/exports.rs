//! Follows the exports in `tests/fixtures/import/parcels` from their import to stock, papers and sales.

use super::after_sale::{holds, start_recall};
use super::batch::further;
use super::elsewhere::order;
use super::fixtures::ShopFixture;
use super::{declare, papers, refunds};
use crate::import::files::documents::run;
use crate::testing::list_table;
use ledger::Subject;
use serde_json::{Value, json};

fn import_as(firm: &ShopFixture, kind: &str, name: &str, options: Value) -> Value {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/fixtures/import/parcels");
    let text = std::fs::read_to_string(format!("{folder}/{name}.csv")).unwrap();
    run(&firm.app, kind, &text, options)
}

fn import(firm: &ShopFixture, name: &str) -> Value {
    import_as(firm, "orders", name, json!({ "defaults": { "shop": "Luma Home" } }))
}

fn stocked_firm() -> ShopFixture {
    let firm = ShopFixture::new();
    for kind in ["products", "lots"] {
        assert_eq!(import_as(&firm, kind, kind, json!({}))["accepted"], 6);
    }
    firm
}

fn ship(firm: &ShopFixture, number: &str) -> Subject {
    let order = order(&firm.app, number);
    let reply = firm.call(json!({ "call": "parcels-ship", "orders": [order] }));
    assert_eq!(reply["problems"], json!([]));
    order
}

fn question_ids(report: &Value) -> Vec<&str> {
    let questions = report["questions"].as_array().into_iter().flatten();
    let mut ids = Vec::from_iter(questions.map(|question| question["id"].as_str().unwrap()));
    ids.sort_unstable();
    ids
}

#[test]
fn similar_skus_and_unknown_layouts_are_asked_about() {
    let firm = stocked_firm();
    let near = import(&firm, "near-sku");
    assert_eq!(near["tally"], json!({ "waiting": 2 }));
    assert_eq!(
        question_ids(&near),
        ["similar-product:case-s24+", "similar-product:cbl-1.5m"]
    );

    let unknown = import_as(&firm, "orders", "temu-like", json!({}));
    let [price, shop] = question_ids(&unknown)[..] else {
        panic!("{unknown}")
    };
    let answers = json!({ price: "base price total", shop: "Temu" });
    import_as(&firm, "orders", "temu-like", json!({ "answers": answers }));
    import_as(
        &firm,
        "orders",
        "plain-consumer-sheet",
        json!({ "defaults": { "shop": "Kaufland" } }),
    );
    for (number, total) in [
        ("TEMU-PO-076-00000000000000001", 3_000),
        ("TEMU-PO-076-00000000000000002", 6_000),
        ("KAUFLAND-K-501", 3_490),
        ("KAUFLAND-K-502", 3_490),
    ] {
        let entered = firm.read(&order(&firm.app, number));
        assert_eq!(entered.sale.amounts.total, total);
        assert_eq!(entered.sale.currency, "EUR");
        assert_eq!(entered.stage.name(), "to-ship");
    }
    assert!(
        !list_table(&firm.app, "parties", "all")
            .to_string()
            .contains("Test Buyer")
    );
}

#[test]
fn pieces_count_where_they_went() {
    let firm = stocked_firm();
    import(&firm, "four-of-six-refunded");
    let changes = json!({ "lines": [{ "line": 1, "product": "CBL-15M", "quantity": 2 }] });
    firm.call(json!({ "call": "parcel-edit", "order": order(&firm.app, "#5"), "changes": changes }));
    let orders = [ship(&firm, "#5")];
    let goods = firm.call(json!({ "call": "parcel-goods", "order": orders[0] }));
    assert_eq!(goods[0]["net"], 6_555);
    declare::track(&firm, &orders, "YT");
    declare::fill_gaps_of(&firm.app);
    let declared = declare::files(&declare::write(&firm, &orders, "new"), "H7-P").concat();
    assert!(
        declared.contains(">65.55<") && declared.contains("IM2760000742"),
        "{declared}"
    );

    import(&firm, "november-order");
    let entry = json!({ "lines": [{ "line": 0, "quantity": 1 }], "day": "2025-12-05" });
    firm.call(json!({ "call": "parcel-return", "order": ship(&firm, "#20"), "entry": entry, "booked": 0 }));
    let returns = firm.call(json!({ "call": "parcel-return-preview", "order": "#20", "entry": {} }));
    assert_eq!(returns["earlier_year"], 2025);
    let sales = |month| refunds::sales(&firm, month, Some(month));
    assert_eq!(sales("2025-11")["PROJ-2"], 15_882);
    assert_eq!(sales("2025-11")["MUG-W"], 832);
    assert_eq!(sales("2025-12")["PROJ-2"], -15_882);
    assert_eq!(sales("2025-12")["MUG-W"], Value::Null);

    import(&firm, "shipped-by-warehouse");
    let unbooked = firm.call(json!({ "call": "unknown-lots-total", "product": firm.subject("product", "CHG-65") }));
    assert_eq!(unbooked["value"], 10);

    import(&firm, "sent-ahead-and-collected");
    ship(&firm, "#3");
    let recall = start_recall(&firm, &firm.subject("lot", "L-KET-1"));
    let reached = firm.call(json!({ "call": "parcels-recall", "id": recall }));
    assert_eq!([&reached["orders"], &reached["untraced"]], [2, 2]);
}

#[test]
fn an_address_that_changes_after_shipping_is_kept_until_erasure() {
    let firm = stocked_firm();
    let home = || firm.call(json!({ "call": "home" })).to_string();
    import(&firm, "address-day1");
    let first = ship(&firm, "#6");
    for (name, accepted) in [("address-day2", 1), ("address-day2", 0), ("address-day1", 0)] {
        assert_eq!(import(&firm, name)["accepted"], accepted);
    }
    let person = json!(firm.read(&first).consumer);
    assert_eq!(person["street"], json!(["Musterweg 7"]));
    assert_eq!(person["new_address"]["street"], json!(["Neue Strasse 5"]));
    assert!(home().contains("parcel-new-address"));

    firm.call(json!({ "call": "parcels-set-status", "orders": [first], "status": "returned" }));
    let again = further(&firm, &json!([{ "order": first }]), true);
    assert_eq!(firm.read(&again[0]).consumer.unwrap().street, ["Neue Strasse 5"]);
    assert!(!home().contains("parcel-new-address"));

    import(&firm, "express-with-note");
    let express = ship(&firm, "#7");
    let personal = ["musterweg", "neue strasse", "express 3 days", "the black one"];
    let traces = || Vec::from_iter(personal.into_iter().filter(|text| holds(&firm.folder.0, text)));
    assert_eq!(traces(), personal);
    firm.call(json!({ "call": "parcels-erase", "orders": [first, again[0], express] }));
    import(&firm, "address-day2");
    import(&firm, "express-with-note");
    assert_eq!(traces(), Vec::<&str>::new());
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux")]
fn the_packer_sees_the_shipping_method_and_the_buyers_note() {
    let firm = stocked_firm();
    import(&firm, "express-with-note");
    let orders = [order(&firm.app, "#7")];
    let dialog = firm.call(json!({ "call": "parcels-ship", "orders": orders }));
    let printed = firm.call(json!({ "call": "parcels-print", "orders": orders, "language": "en" }));
    for text in [
        dialog.to_string(),
        papers::read(&firm, &printed, "pick-list", papers::TEXT),
    ] {
        assert!(
            text.contains("Express 3 days") && text.contains("Please send the black one"),
            "{text}"
        );
    }
}
