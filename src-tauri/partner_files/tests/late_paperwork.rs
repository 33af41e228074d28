//! Receipts and returns that are entered after a count which included them leave the stock as it was counted.

use super::*;
use chrono::TimeDelta;
use workspace::query::days::{start_of, today};

/// A firm that has ordered 100 lamps. Days are counted from today.
struct Trader {
    firm: Machine,
    purchase: Value,
    product: String,
}

impl Trader {
    fn new() -> Self {
        let firm = firm("Rhein Import", "DE");
        let supplier = partner(&firm, "S", "Ningbo Lamps", "CN");
        let product = product(&firm, "LAMP", "Lamp");
        let purchase = super::trade::order(&firm, "purchase", &supplier, "LAMP");
        Self {
            firm,
            purchase,
            product,
        }
    }

    fn date(&self, day: i64) -> chrono::NaiveDate {
        today(&self.firm.app().workspace().unwrap()) + TimeDelta::days(day)
    }

    fn lot(&self) -> String {
        self.firm.subject("lot", "KX")
    }

    fn receipt(&self, received: i64, rejected: i64, day: i64) -> Value {
        let line = json!({ "product": self.product, "number": "KX", "received": pieces(received), "rejected": pieces(rejected) });
        let input =
            json!({ "order": self.purchase, "origin": "CN", "day": self.date(day).to_string(), "lines": [line] });
        json!({ "call": "review-goods-receipt", "input": input })
    }

    fn count(&self, count: i64, day: i64) {
        let line = json!({ "lot": self.lot(), "quantity": pieces(count), "whole_lot": true });
        let call = json!({ "call": "review-stock-entry", "reason": "count", "lines": [line], "day": self.date(day).to_string() });
        sign(&self.firm, &self.firm.call(call));
    }

    /// Enters paperwork that is asked about, and returns the stock afterwards.
    #[track_caller]
    fn include(&self, mut call: Value) -> Value {
        let (Ok(asked) | Err(asked)) = self.firm.app().call(call.clone());
        assert!(asked.to_string().contains("later_counts"), "{asked}");
        call["in_count"] = json!(true);
        sign(&self.firm, &self.firm.call(call));
        assert!(
            !self
                .firm
                .call(json!({ "call": "home" }))
                .to_string()
                .contains("\"count-")
        );
        self.firm
            .call(json!({ "call": "stock-on-hand", "subject": self.product }))["totals"][0]
            .take()
    }
}

#[test]
fn a_late_receipt_and_a_return_to_the_supplier_leave_the_count() {
    let trader = Trader::new();
    sign(&trader.firm, &trader.firm.call(trader.receipt(20, 0, -20)));
    trader.count(90, -10);
    assert_eq!(trader.include(trader.receipt(80, 10, -12)), pieces(90));
    trader.count(70, -2);
    let back = json!({ "call": "review-supplier-return", "order": trader.purchase, "day": trader.date(-4).to_string(),
        "goods": [{ "lot": trader.lot(), "accepted": pieces(20) }] });
    let (Ok(asked) | Err(asked)) = trader.firm.app().call(back.clone());
    let counts = asked["values"]["later_counts"].as_str();
    let counts: Value = counts.map_or_else(|| asked["later_counts"].clone(), |text| text.parse().unwrap());
    assert_eq!(counts[0]["counted"], pieces(70));
    assert_eq!(counts[0]["booked"], pieces(90));
    assert_eq!(trader.include(back), pieces(70));
}

#[test]
fn a_customers_late_return_leaves_the_count() {
    let trader = Trader::new();
    let firm = &trader.firm;
    sign(firm, &firm.call(trader.receipt(100, 0, -20)));
    let customer = partner(firm, "C", "Wiener Licht", "AT");
    let mut input = super::trade::order_input(firm, "sale", "LAMP", 30);
    input["number"] = json!("O-2");
    input["party"] = json!({ "partner": customer });
    sign(firm, &firm.call(json!({ "call": "order-review", "input": input })));
    let sale = json!(firm.subject("order", "O-2"));
    let shipment = plan(firm, "OUT-1", &customer, Some(&sale));
    let carton =
        json!({ "mark": "1", "kind": "CT", "contents": [{ "subject": trader.lot(), "quantity": pieces(30) }] });
    for (kind, mut body) in [
        ("logistics.packed.1", json!({ "packages": [carton] })),
        ("logistics.arrived.1", json!({ "mode": "vessel", "reported": true })),
        ("logistics.delivered.1", json!({ "packages": 1 })),
    ] {
        body["shipment"] = json!(shipment);
        body["place"] = json!(place("Hamburg", "DEHAM"));
        body["at"] = json!(start_of(trader.date(-10)).unwrap());
        firm.sign(kind, body, json!({}));
    }
    trader.count(75, -2);
    let goods = json!([{ "subject": trader.lot(), "quantity": pieces(5), "received_in": shipment }]);
    let back =
        |day| json!({ "call": "return-review", "order": sale, "goods": goods, "day": trader.date(day).to_string() });
    assert_eq!(firm.app().call(back(-11)).unwrap_err()["code"], "stock.return-day");
    assert_eq!(trader.include(back(-4)), pieces(75));

    // A packing dated before the return takes its goods.
    let stocks = firm.call(json!({ "call": "stock-on-hand", "subject": trader.product }))["stocks"].take();
    let returned = stocks
        .as_array()
        .unwrap()
        .iter()
        .find_map(|stock| stock["received_in"].as_str());
    let content = json!({ "subject": trader.lot(), "quantity": pieces(3), "received_in": returned });
    let packed = json!({ "shipment": plan(firm, "OUT-2", &customer, None), "place": place("Hamburg", "DEHAM"),
        "at": start_of(trader.date(-8)).unwrap(), "packages": [{ "mark": "1", "kind": "CT", "contents": [content] }] });
    let review = firm.call(json!({ "call": "review", "payloads": [{ "kind": "logistics.packed.1", "body": packed }] }));
    assert!(review.to_string().contains("consequence.stock-came-later"), "{review}");
    sign(firm, &review);
    let list = firm.call(json!({ "call": "stock-list", "day": trader.date(-6).to_string() }));
    assert_eq!(list["products"][0]["on_hand"], json!([pieces(67)]));
}
