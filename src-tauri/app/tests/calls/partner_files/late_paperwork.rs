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

    fn receive(&self, received: i64, day: i64) {
        sign(&self.firm, &self.firm.call(self.receipt(received, 0, day)));
    }

    /// The packing of the lot for a new customer.
    fn sale(&self, count: i64, day: i64) -> Value {
        let number = format!("OUT-{count}");
        let customer = partner(&self.firm, &number, &number, "AT");
        let shipment = plan(&self.firm, &number, &customer, None);
        let mut input = self.firm.call(json!({ "call": "packing-draft", "subject": shipment }))["input"].take();
        input["rows"] =
            json!([{ "product": self.product, "lot": "KX", "cartons": 1, "per_carton": count.to_string() }]);
        input["at"] = json!(start_of(self.date(day)).unwrap());
        json!({ "call": "packing-review", "input": input })
    }

    fn submit(&self, call: Value) {
        let reply = self.firm.call(call);
        let is_nested = reply["review"].is_object();
        sign(&self.firm, if is_nested { &reply["review"] } else { &reply });
    }

    /// What was on hand and blocked at the end of a day.
    fn stock(&self, day: i64) -> [i64; 2] {
        let list = self
            .firm
            .call(json!({ "call": "stock-list", "day": self.date(day).to_string() }));
        ["on_hand", "blocked"].map(|place| list["products"][0]["lots"][0][place]["value"].as_i64().unwrap())
    }

    /// Enters paperwork that is asked about, and returns the stock afterwards.
    #[track_caller]
    fn include(&self, mut call: Value) -> Value {
        let (Ok(asked) | Err(asked)) = self.firm.app().call(call.clone());
        assert!(asked.to_string().contains("later_counts"), "{asked}");
        call["in_count"] = json!(true);
        self.submit(call);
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

#[test]
fn a_late_sale_is_in_the_next_count_of_its_lot_whichever_delivery_it_takes() {
    let trader = Trader::new();
    trader.receive(20, -20);
    trader.count(19, -10);
    trader.submit(trader.sale(19, -8));
    trader.receive(40, -6);
    trader.count(34, -4);
    assert_eq!(trader.include(trader.sale(5, -13)), pieces(34));
    assert_eq!([-12, -10, -6, -4].map(|day| trader.stock(day)[0]), [15, 19, 40, 34]);
    trader.count(16, -11);
    trader.count(22, -9);
    assert_eq!(
        [-11, -10, -9, -6, -4].map(|day| trader.stock(day)[0]),
        [16, 19, 22, 43, 34]
    );
}

#[test]
fn a_later_delivery_stands_in_for_one_that_was_used_since() {
    let trader = Trader::new();
    trader.receive(20, -20);
    trader.receive(40, -6);
    trader.submit(trader.sale(20, -2));
    let refusal = trader.firm.app().call(trader.sale(21, -13)).unwrap_err();
    assert_eq!(refusal["code"], "packing.lot-short");
    trader.submit(trader.sale(8, -13));
    assert_eq!([-14, -13, -6, 0].map(|day| trader.stock(day)[0]), [20, 12, 52, 32]);
    trader.count(9, -10);
    assert_eq!([-11, -10, -6, 0].map(|day| trader.stock(day)[0]), [12, 9, 49, 29]);

    let page = open(&trader.firm, &json!(trader.lot()));
    let mut records = page["timeline"].as_array().unwrap().iter();
    let count = records.find(|one| one["payload"]["body"]["counted"]["unit"].is_string());
    trader.submit(json!({ "call": "review-void", "record": count.unwrap()["id"] }));
    assert_eq!([-10, 0].map(|day| trader.stock(day)[0]), [12, 32]);
}

#[test]
fn a_late_sale_takes_nothing_from_rejected_goods() {
    let trader = Trader::new();
    trader.submit(trader.receipt(25, 5, -20));
    trader.receive(40, -19);
    trader.count(70, -4);
    let mut sale = trader.sale(28, -10);
    sale["in_count"] = json!(false);
    trader.submit(sale);
    assert_eq!([-10, 0].map(|day| trader.stock(day)), [[32, 5], [42, 5]]);
}

#[test]
fn home_asks_about_a_count_after_an_arrival_that_a_file_reports_late() {
    let trader = Trader::new();
    trader.receive(20, -20);
    let seller = firm("Ningbo Lamps", "CN");
    let record = |kind: &str, mut body: Value, day: i64| {
        body["place"] = place("Hamburg", "DEHAM");
        body["at"] = json!(start_of(trader.date(day)).unwrap());
        seller.sign(kind, body, json!({}));
    };
    let lot =
        json!({ "number": "KY", "product": product(&seller, "LAMP", "Lamp"), "quantity": pieces(80), "origin": "CN" });
    record("supply-chain.lot-made.1", lot, -16);
    let buyer = partner(&seller, "B", "Rhein Import", "DE");
    let shipment = json!(plan(&seller, "S-1", &buyer, None));
    let contents = json!([{ "subject": seller.subject("lot", "KY"), "quantity": pieces(80) }]);
    let packed = json!({ "shipment": shipment, "packages": [{ "mark": "1", "kind": "CT", "contents": contents }] });
    record("logistics.packed.1", packed, -15);
    let code = seller.call(json!({ "call": "sender-code" }));
    let choices = json!({ "code": code, "products": { "LAMP": "LAMP" }, "shipment": "new" });
    import(&trader.firm, &send(&seller, &shipment, &buyer), &choices).unwrap();
    trader.count(100, -5);

    record(
        "logistics.arrived.1",
        json!({ "shipment": shipment, "mode": "vessel", "reported": true }),
        -10,
    );
    record(
        "logistics.delivered.1",
        json!({ "shipment": shipment, "packages": 1 }),
        -10,
    );
    take(&trader.firm, &send(&seller, &shipment, &buyer));
    let home = trader.firm.call(json!({ "call": "home" }));
    assert_eq!(home["now"][0]["code"], "count-doubled");
    assert_eq!(home["now"][0]["names"]["balance"]["en"], "80 pcs");
}
