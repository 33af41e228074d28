//! Tests refunds that a shop reports before the parcel is shipped, and where refunds count in net sales.

use super::elsewhere::{lamps, order};
use super::fixtures::ShopFixture;
use crate::import::files::preview::import_with;
use crate::testing::call_error_code;
use serde_json::{Value, json};
use workspace::query::days::today;

/// Imports an order that was paid for six lamps at 24.00 and a cable at 6.00.
fn import(firm: &ShopFixture, listed_lamps: u32, refunded: u32) {
    import_of(firm, &today(&firm.workspace()).to_string(), listed_lamps, refunded);
}

fn import_of(firm: &ShopFixture, day: &str, listed_lamps: u32, refunded: u32) {
    let subtotal = listed_lamps * 24 + 6;
    let sheet = format!(
        "Name,Financial Status,Fulfillment Status,Created at,Currency,Subtotal,Shipping,Taxes,Total,Refunded Amount,\
        Lineitem quantity,Lineitem name,Lineitem price,Lineitem sku,Shipping Name,Shipping Address1,Shipping City,\
        Shipping Zip,Shipping Country\n\
        #1,paid,unfulfilled,{day},EUR,{subtotal},0,25,150,{refunded},{listed_lamps},Lamp,24,LAMP,Ada,Weg 1,Ulm,89073,DE\n\
        #1,,,,,,,,,,1,Cable,6,CABLE,,,,,"
    );
    let reply = import_with(&firm.app, sheet, json!({ "as": "orders" }));
    assert_eq!(reply["report"]["refused"], json!([]));
}

fn ship(firm: &ShopFixture) -> Value {
    firm.call(json!({ "call": "parcels-ship", "orders": [order(&firm.app, "#1")] }))
}

/// Asserts the amount and the proposed pieces, and returns the call that answers with these lines.
#[track_caller]
fn answer(firm: &ShopFixture, expected: [i64; 3], lines: &Value) -> Value {
    let asked = ship(firm)["refunds"][0].take();
    assert_eq!(
        [
            &asked["amount"],
            &asked["lines"][0]["proposed"],
            &asked["lines"][1]["proposed"]
        ],
        expected
    );
    json!({ "call": "parcel-refund-assign", "order": asked["order"], "version": asked["version"], "lines": lines })
}

#[test]
fn refunded_pieces_are_proposed_and_neither_shipped_nor_valued() {
    let firm = ShopFixture::new();
    import(&firm, 6, 5);
    let discount = answer(&firm, [500, 0, 0], &json!([]));
    firm.call(discount.clone());
    import(&firm, 6, 107);
    assert_eq!(call_error_code(&firm.app, discount), "consumer.changed");
    let too_many = answer(&firm, [10_200, 4, 1], &json!([[0, 7]]));
    assert_eq!(call_error_code(&firm.app, too_many), "bad-limit");
    firm.call(answer(&firm, [10_200, 4, 1], &json!([[0, 4], [1, 1]])));
    import(&firm, 6, 107);
    assert_eq!(ship(&firm)["warnings"], json!([]));
    assert_eq!(lamps(&firm.app)[0], 98);
    let subject = order(&firm.app, "#1");
    let counts = firm.call(json!({ "call": "parcel", "order": subject }))["counts"].take();
    assert_eq!(
        [
            &counts[0]["here"],
            &counts[0]["refunded"],
            &counts[1]["here"],
            &counts[1]["refunded"]
        ],
        [2, 4, 0, 1]
    );
    let goods = firm.call(json!({ "call": "parcel-goods", "order": subject }));
    assert_eq!([&goods[0]["net"], &goods[1]["net"]], [4_000, 0]);
}

#[test]
fn a_file_that_leaves_out_the_refunded_pieces_needs_no_question() {
    let firm = ShopFixture::new();
    import(&firm, 6, 0);
    import(&firm, 4, 48);
    assert_eq!(ship(&firm)["problems"], json!([]));
    assert_eq!(lamps(&firm.app)[0], 96);
    let goods = firm.call(json!({ "call": "parcel-goods", "order": order(&firm.app, "#1") }));
    assert_eq!(goods[0]["net"], 8_000);
}

/// The net sales by product number in these months; without `to`, up to the present one.
pub(super) fn sales(firm: &ShopFixture, from: &str, to: Option<&str>) -> Value {
    let query = json!({ "by": "product", "from": from, "to": to });
    let report = firm.call(json!({ "call": "sales-report", "query": query }));
    let rows = report["rows"].as_array().unwrap().iter();
    rows.map(|row| (row["number"].as_str().unwrap(), row["sums"]["net"].clone()))
        .collect()
}

#[test]
fn refunds_lower_their_own_lines_in_their_own_month() {
    let firm = ShopFixture::new();
    import_of(&firm, "2025-11-10", 6, 0);
    ship(&firm);
    let book = |day: &str| {
        let entry = json!({ "lines": [{ "line": 0, "quantity": 2 }], "day": day });
        json!({ "call": "parcel-return", "order": order(&firm.app, "#1"), "entry": entry, "booked": 0 })
    };
    assert_eq!(call_error_code(&firm.app, book("2025-11-09")), "after-sale.day");
    firm.call(book("2025-12-05"));
    // The shop repeats that refund, and adds the price of the cable.
    import_of(&firm, "2025-11-10", 6, 54);
    assert_eq!(
        sales(&firm, "2025-11", Some("2025-11")),
        json!({ "LAMP": 12_000, "CABLE": 500 })
    );
    assert_eq!(sales(&firm, "2025-12", Some("2025-12")), json!({ "LAMP": -4_000 }));
    assert_eq!(sales(&firm, "2026-01", None), json!({ "CABLE": -500 }));
}

#[test]
fn pieces_that_an_export_drops_stay_in_the_month_of_their_sale() {
    let firm = ShopFixture::new();
    import_of(&firm, "2025-11-10", 6, 0);
    import_of(&firm, "2025-11-10", 4, 48);
    assert_eq!(
        sales(&firm, "2025-11", Some("2025-11")),
        json!({ "LAMP": 12_000, "CABLE": 500 })
    );
    assert_eq!(sales(&firm, "2025-12", None), json!({ "LAMP": -4_000 }));
}

#[test]
fn refund_takes_the_day_and_article_that_a_report_states() {
    let firm = ShopFixture::new();
    import_of(&firm, "2025-11-10", 6, 0);
    let report =
        "Order ID,Amazon RMA ID,Currency code,Merchant SKU,Refunded Amount,Refund Date\n1,R1,EUR,LAMP,6.00,2025-12-05";
    import_with(&firm.app, report, json!({ "as": "orders" }));
    assert_eq!(sales(&firm, "2025-12", Some("2025-12")), json!({ "LAMP": -500 }));
}
