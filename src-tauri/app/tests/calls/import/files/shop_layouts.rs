//! Tests sheets of consumers' orders that have no built-in layout.

use super::documents::{assert_accepted, look, look_unaided, run, with_products};
use super::run::{import, preview};
use super::shops::{SHOPIFY, order};
use crate::testing::TestFolder;
use serde_json::{Value, json};

#[track_caller]
fn question(preview: &Value, topic: &str) -> String {
    let mut all = preview["report"]["questions"].as_array().into_iter().flatten();
    let found = all.find(|question| question["topic"] == topic);
    found.unwrap_or_else(|| panic!("{preview}"))["id"]
        .as_str()
        .unwrap()
        .to_owned()
}

#[test]
fn columns_are_found_by_headers_and_values_and_tomorrows_file_is_recognised() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let german = "Auftragsnummer;Eingang;Offerte;Anzahl;Einzelpreis;Lieferung Vorname;Lieferung Nachname;Lieferung Straße;\
        Lieferung Hausnummer;Lieferung PLZ;Lieferung Ort;Ziel\nA-1;21.03.2025;L-2;2;9,50 €;Eva;Roth;Weg;1;89073;Ulm;Deutschland\n";
    let chinese = "平台订单号,成交于,商家货品,购买数量,商品单价,结算,收件人名称,收件人详细地址,收件邮编,收件城市,运抵\n\
        B-1,2025-03-21,L-2,2,9.50,EUR,Eva Roth,Weg 1,89073,Ulm,德国\n";
    for (shop, text, number) in [("Otto", german, "OTTO-A-2"), ("Shein", chinese, "SHEIN-B-2")] {
        assert_accepted(
            &run(&app, "shop-orders", text, json!({ "defaults": { "shop": shop } })),
            1,
        );
        let separator = if text.contains(';') { ";" } else { "," };
        let text = text.replacen('\n', &format!("{separator}Extra\n"), 1);
        let tomorrow = preview(&app, "next.csv", text.replace("-1", "-2").as_bytes(), None);
        assert_accepted(&import(&app, &tomorrow, json!([]))["report"], 1);
        let entered = order(&app, number);
        let person = entered.consumer.unwrap();
        let sale = entered.sale;
        assert_eq!(
            json!([
                sale.ordered_on,
                sale.amounts.total,
                sale.currency,
                person.name,
                person.street,
                sale.country
            ]),
            json!(["2025-03-21", 1_900, "EUR", "Eva Roth", ["Weg 1"], "DE"])
        );
    }
}

#[test]
fn persons_as_customers_and_prices_that_grow_with_the_quantity_are_asked_about() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let text = "Order number,Customer,SKU,Quantity,Price,Currency,Street,Postcode,City,Country\n\
        1,Eva Roth,007,1,10.00,EUR,Weg 1,89073,Ulm,DE\n2,Max Kern,007,3,30.00,EUR,Weg 2,89073,Ulm,DE\n";
    let mut options = json!({ "answers": {} });
    for (topic, answer) in [
        ("buyers", "consumers"),
        ("shop-layout", "Stall"),
        ("shop-price", "amount"),
    ] {
        let seen = look_unaided(&app, "orders", text, options.clone());
        assert_eq!(seen["report"]["tally"], json!({ "waiting": 2 }), "{topic}");
        options["answers"][question(&seen, topic)] = answer.into();
    }
    assert_accepted(&run(&app, "orders", text, options), 2);
    assert_eq!(order(&app, "STALL-2").sale.amounts.total, 3_000);
}

#[test]
fn a_platforms_columns_and_statuses_can_be_read_otherwise() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let answers = json!({ "meaning:email": "ignore", "shop-status:pending": "paid" });
    run(&app, "orders", SHOPIFY, json!({ "answers": answers, "confirm": true }));
    assert_accepted(
        &run(
            &app,
            "orders",
            &SHOPIFY.replace("#2", "#4"),
            json!({ "confirmed_only": true }),
        ),
        1,
    );
    let later = order(&app, "#4");
    assert!(later.sale.is_paid);
    assert_eq!(later.consumer.unwrap().email, "");
}

#[test]
fn unread_amounts_that_contradict_or_explain_the_total_are_asked_about() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let text = "Order number,SKU,Quantity,Unit price,Currency,Recipient,Street,Postcode,City,Country,Charged,Courier fee\n\
        1,007,2,10.00,EUR,Eva Roth,Weg 1,89073,Ulm,DE,24.90,4.90\n";
    let mut options = json!({ "defaults": { "shop": "Stall" }, "answers": {} });
    for (column, field) in [("Charged", "total"), ("Courier fee", "freight")] {
        let report = look(&app, "orders", text, options.clone())["report"].take();
        assert_eq!(report["tally"], json!({ "waiting": 1 }), "{column}");
        let mut questions = report["questions"].as_array().unwrap().iter();
        let asked = questions.find(|question| question["column"] == column).unwrap();
        options["answers"][asked["id"].as_str().unwrap()] = field.into();
    }
    assert_accepted(&run(&app, "orders", text, options), 1);
    let amounts = order(&app, "STALL-1").sale.amounts;
    assert_eq!([amounts.net, amounts.shipping, amounts.total], [2_000, 490, 2_490]);
}

#[test]
fn buyers_beside_their_goods_are_not_taken_for_partners() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let text = "单据号,状态,客人,寄往,城市,邮编,街道门牌,商家编码,件数,单价(英镑)\n\
        W1,已付款,Marie Dupont,法国,Nice,06000,1 rue Foch,L-02,2,9.5\n";
    let layout = question(&preview(&app, "day.csv", text.as_bytes(), None), "shop-layout");
    let mut options = json!({ "answers": { layout: "Stall" } });
    let asked = look(&app, "shop-orders", text, options.clone());
    assert!(asked["report"]["questions"].to_string().contains("\"L-2\""), "{asked}");
    options["answers"]["shop-product:l-02"] = json!("L-2");
    let answered = look(&app, "shop-orders", text, options.clone());
    assert!(answered["values"].to_string().contains("2 × L-02 → L-2"), "{answered}");
    assert_accepted(&run(&app, "shop-orders", text, options), 1);
    let sale = order(&app, "STALL-W1").sale;
    assert_eq!(json!([sale.currency, sale.amounts.total]), json!(["GBP", 1_900]));
}

#[test]
fn numbered_partners_are_not_taken_for_a_shops_orders() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let text = "Number,Name,Country,Address,Role\nC1,Weber GmbH,DE,Hafenstr 1,customer\n";
    assert_eq!(preview(&app, "firms.csv", text.as_bytes(), None)["as"], "partners");
}
