//! Tests finding a parcel by its recipient, by a code, and under Customs.

use super::fixtures::{ShopFixture, consumer};
use ledger::Subject;
use serde_json::{Value, json};
use trade::consumers;
use trade::consumers::types::ParcelNumbers;

const NAMES: [&str; 5] = ["Jörg Müller", "Lisa Mueller", "Wei Li", "王小明", "Søren Yılmaz"];
const TRACKING: &str = "YT7700123456";
/// It is also a valid GTIN.
const LAST_MILE: &str = "4006381333931";

fn select(firm: &ShopFixture, filter: &Value) -> Value {
    firm.call(json!({ "call": "parcels-select", "filter": filter }))
}

fn search(firm: &ShopFixture, text: &str) -> Value {
    firm.call(json!({ "call": "search", "text": text, "limit": 20 }))
}

fn assert_recipients_are_found(firm: &ShopFixture, orders: &[Subject]) {
    let cases: [(&str, &[usize]); 12] = [
        ("Müller", &[0, 1]),
        ("mueller", &[0, 1]),
        ("Muller, Jorg", &[0]),
        ("J. Müller 01067", &[0]),
        ("Li", &[2]),
        ("Li Wei", &[2]),
        ("王", &[3]),
        ("yilmaz soeren", &[4]),
        ("Lisa.Mueller@example.org", &[1]),
        ("mueller@lisa", &[]),
        ("Lisa Wei", &[]),
        ("123456", &[0]),
    ];
    for (text, positions) in cases {
        let expected = Vec::from_iter(positions.iter().map(|at| &orders[*at]));
        let found = select(firm, &json!({ "text": text, "sort": "number" }));
        assert_eq!(found, json!(expected), "{text}");
    }
}

#[test]
fn parcel_is_found_by_recipient_and_code_until_it_is_erased() {
    let firm = ShopFixture::new();
    let mut orders = Vec::new();
    for (number, name) in NAMES.into_iter().enumerate() {
        orders.push(firm.enter(&firm.sale(&format!("#{number}"), &[("LAMP", 1)]), &consumer(name)));
    }
    let order = &orders[0];
    let numbers = ParcelNumbers {
        tracking: Some(TRACKING.to_owned()),
        last_mile_tracking: Some(LAST_MILE.to_owned()),
        ..ParcelNumbers::default()
    };
    firm.sign(vec![consumers::set_numbers(&firm.read(order), &numbers)]);
    firm.call(json!({ "call": "parcels-ship", "orders": [order] }));
    assert_recipients_are_found(&firm, &orders);
    let link = format!("https://luma.example/t/{}.html#de", firm.read(order).sale.page_token);
    for code in [TRACKING, "yt77 0012 3456", LAST_MILE, link.as_str()] {
        let found = search(&firm, code);
        assert_eq!(found["exact"], json!(order), "{code}");
        assert_eq!(found["rows"][0]["status"], "shipped", "{code}");
        assert!(found["unknown"].is_null() && found["label"].is_null(), "{found}");
    }

    firm.call(json!({ "call": "parcels-numbers", "entries": [{ "order": "#1", "tracking": "09445440123456" }] }));
    assert_eq!(search(&firm, "%008907309445440123456101276")["exact"], json!(orders[1]));
    assert_eq!(search(&firm, "%008907309445440123457101276")["rows"], json!([]));

    assert_eq!(select(&firm, &json!({ "shipped_only": true })), json!([order]));
    firm.call(json!({ "call": "parcels-customs-mark", "orders": [order], "border": "import", "elsewhere": true }));
    let statuses = firm.call(json!({ "call": "parcels-customs-status", "orders": orders }));
    assert_eq!(statuses[0]["open"], json!(["9610"]));
    assert!(statuses[0]["declared"]["import"].is_object());
    assert_eq!(statuses[1]["open"], json!([]));

    for (name, text) in [("Complaint", "Müller, Jörg"), ("Wholesale", "Müller")] {
        let query = json!({ "table": "orders", "text": text, "chip": "all", "sort": "at", "descending": true });
        firm.call(json!({ "call": "save-view", "view": { "name": name, "query": query } }));
    }
    firm.call(json!({ "call": "parcels-erase", "orders": [order] }));
    let views = firm.call(json!({ "call": "saved-views", "table": "orders" }));
    assert_eq!(views.as_array().unwrap().len(), 1);
    assert_eq!(views[0]["name"], "Wholesale");
    for text in ["jörg", "joerg", "jörg.müller@example.org", "yt7700123456", LAST_MILE] {
        assert_eq!(select(&firm, &json!({ "text": text })), json!([]), "{text}");
        assert_eq!(search(&firm, text)["rows"], json!([]), "{text}");
        assert!(!super::after_sale::holds(&firm.folder.0, text), "{text}");
    }
}
