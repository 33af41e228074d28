//! Purchases from a supplier that sends no files.

use super::*;

const LOT: Option<&str> = Some("KQ-7");

struct Purchase {
    buyer: Machine,
    supplier: Value,
    order: Value,
}

impl Purchase {
    /// 100 lamps, with two empty shipments.
    fn new() -> Self {
        let buyer = firm("Rhein Import", "DE");
        let supplier = partner(&buyer, "S", "Ningbo Lamps", "CN");
        product(&buyer, "LAMP", "Lamp");
        let order = super::trade::order(&buyer, "purchase", &supplier, "LAMP");
        let purchase = Self { buyer, supplier, order };
        for number in ["IN-1", "IN-2"] {
            purchase.plan(number);
        }
        purchase
    }

    fn plan(&self, number: &str) {
        let Self { buyer, supplier, order } = self;
        let leg = json!({ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" });
        let plan = json!({ "number": number, "consignor": { "partner": supplier },
                "consignee": { "party": buyer.party }, "legs": [leg], "orders": [order] });
        buyer.sign("logistics.shipment-planned.1", plan, json!({}));
    }

    fn lines(&self, received: i64) -> Value {
        json!([{ "product": self.buyer.subject("product", "LAMP"), "received": pieces(received), "rejected": pieces(2) }])
    }

    /// Without a `lot`, the goods are not booked as stock.
    fn review(&self, shipment: &str, received: i64, lot: Option<&str>) -> Value {
        let mut lines = self.lines(received);
        lines[0]["number"] = json!(lot);
        let input = json!({ "order": self.order, "shipment": self.buyer.subject("shipment", shipment), "lines": lines,
            "packages": 5, "origin": "VN", "made_on": "2025-11-03", "without_lots": lot.is_none() });
        self.buyer
            .call(json!({ "call": "review-goods-receipt", "input": input }))
    }

    fn stock(&self) -> i64 {
        let stock = self
            .buyer
            .call(json!({ "call": "stock-on-hand", "subject": self.buyer.subject("product", "LAMP") }));
        stock["totals"][0]["value"].as_i64().unwrap_or(0)
    }

    /// The call that voids the standing receipt of this quantity.
    fn void(&self, received: i64) -> Value {
        let timeline = open(&self.buyer, &self.order)["timeline"].take();
        let is_it = |entry: &&Value| entry["payload"]["body"]["lines"] == self.lines(received);
        json!({ "call": "review-void", "record": timeline.as_array().unwrap().iter().find(is_it).unwrap()["id"] })
    }
}

#[test]
fn accepted_goods_become_stock_that_follows_the_receipt() {
    let purchase = Purchase::new();
    let buyer = &purchase.buyer;
    sign(buyer, &purchase.review("IN-1", 6, LOT));
    assert_eq!(purchase.stock(), 4);
    let lot = open(buyer, &json!(buyer.subject("lot", "KQ-7")))["view"].take();
    assert!(lot.to_string().contains("2025-11-0"), "{lot}");
    assert_eq!(
        json!([lot["origin"], lot["maker"]["partner"]]),
        json!(["VN", purchase.supplier])
    );
    assert_eq!(
        open(buyer, &json!(buyer.subject("shipment", "IN-1")))["view"]["stage"],
        "delivered"
    );

    sign(buyer, &purchase.review("IN-1", 60, LOT));
    assert_eq!(purchase.stock(), 58);
    sign(buyer, &buyer.call(purchase.void(60)));
    assert_eq!(purchase.stock(), 4);
    sign(buyer, &buyer.call(purchase.void(6)));
    assert_eq!(
        open(buyer, &json!(buyer.subject("shipment", "IN-1")))["view"]["stage"],
        "packed"
    );
    assert_eq!(purchase.stock(), 0);

    sign(buyer, &purchase.review("IN-1", 62, LOT));
    sign(buyer, &purchase.review("IN-2", 42, LOT));
    assert_eq!(purchase.stock(), 100);
    ship(buyer, "OUT-1", &partner(buyer, "C", "Shop", "DE"), &[("KQ-7/2", 10)]);
    assert_eq!(buyer.app().call(purchase.void(42)).unwrap_err()["code"], "stock.in-use");
    sign(buyer, &buyer.call(purchase.void(62)));
    assert_eq!(purchase.stock(), 30);
}

#[test]
fn a_receipt_without_lots_and_its_recount_say_that_stock_is_unchanged() {
    let purchase = Purchase::new();
    for received in [60, 70] {
        let review = purchase.review("IN-1", received, None);
        let mut effects = review["correction"].as_array().unwrap().iter();
        assert!(effects.any(|effect| effect["code"] == "consequence.purchase-stock-same"));
        sign(&purchase.buyer, &review);
        assert_eq!(purchase.stock(), 0);
    }
}

#[test]
fn the_list_names_rejections_until_they_are_replaced() {
    let purchase = Purchase::new();
    let list = json!({ "call": "list", "table": "orders", "text": "", "chip": "all", "sort": "at",
        "descending": true, "offset": 0, "limit": 9, "trade": true });
    for (shipment, received, expected) in [("IN-3", 100, json!(true)), ("IN-4", 4, Value::Null)] {
        let actions = open(&purchase.buyer, &purchase.order)["actions"].to_string();
        assert!(actions.contains("logistics.shipment-planned"), "{actions}");
        purchase.plan(shipment);
        sign(&purchase.buyer, &purchase.review(shipment, received, None));
        let listed = purchase.buyer.call(list.clone());
        assert_eq!(listed["rows"][0]["status"], "received");
        assert_eq!(listed["trade"][0]["with_rejections"], expected);
    }
}

#[test]
fn rejected_goods_have_a_lot_that_a_recount_adds_to() {
    let purchase = Purchase::new();
    let buyer = &purchase.buyer;
    sign(buyer, &purchase.review("IN-1", 2, LOT));
    assert_eq!(purchase.stock(), 0, "both are rejected");
    sign(buyer, &purchase.review("IN-1", 20, LOT));
    assert_eq!(purchase.stock(), 18);
    assert_eq!(
        open(buyer, &json!(buyer.subject("lot", "KQ-7")))["view"]["origin"],
        "VN"
    );

    for received in [20, 2] {
        sign(buyer, &buyer.call(purchase.void(received)));
    }
    sign(buyer, &purchase.review("IN-1", 30, None));
    assert_eq!(purchase.stock(), 0, "this receipt books nothing");
}

#[test]
fn rejected_goods_are_left_to_ship_with_the_rest() {
    let purchase = Purchase::new();
    sign(&purchase.buyer, &purchase.review("IN-1", 60, None));
    let shipped = purchase
        .buyer
        .call(json!({ "call": "shipped", "order": purchase.order }));
    assert_eq!(shipped["lines"][0]["open"]["value"], 42);
}
