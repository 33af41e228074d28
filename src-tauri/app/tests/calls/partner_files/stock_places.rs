//! A short and partly rejected delivery gives the same stock, returns and recall in every channel.

use super::*;
use crate::testing::network::TestNetwork;
use ledger::DAY_MILLIS;

/// A purchase of 100 lamps of lot YB.
struct Bought {
    buyer: Machine,
    order: Value,
    delivery: Value,
    lot: String,
    received_in: Value,
}

fn now(firm: &Machine) -> Value {
    json!({ "time": firm.app().workspace().unwrap().clock.now(), "zone": "+01:00" })
}

fn home_entry(home: &Value, code: &str) -> Option<Value> {
    home["now"]
        .as_array()?
        .iter()
        .find(|entry| entry["code"] == code)
        .cloned()
}

fn sea_leg() -> Value {
    json!({ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" })
}

impl Bought {
    fn typed() -> Self {
        Self::typed_by(firm("Rhein Import", "DE"))
    }

    fn typed_by(buyer: Machine) -> Self {
        let supplier = partner(&buyer, "S", "Ningbo Lamps", "CN");
        product(&buyer, "LAMP", "Lamp");
        let order = super::trade::order(&buyer, "purchase", &supplier, "LAMP");
        let plan = json!({ "number": "IN-1", "consignor": { "partner": supplier },
            "consignee": { "party": buyer.party }, "legs": [sea_leg()], "orders": [order] });
        buyer.sign("logistics.shipment-planned.1", plan, json!({}));
        Self {
            order,
            delivery: json!(buyer.subject("shipment", "IN-1")),
            lot: buyer.subject("lot", "YB"),
            received_in: Value::Null,
            buyer,
        }
    }

    /// With the seller's packing.
    fn by_file(seller: &Machine) -> (Self, String) {
        let buyer = firm("Rhein Import", "DE");
        let to_buyer = partner(seller, "B", "Rhein Import", "DE");
        make(seller, "YB", &product(seller, "LAMP", "Lamp"), 200);
        let sale = super::trade::order(seller, "sale", &to_buyer, "LAMP");
        let order = take(&buyer, &send(seller, &sale, &to_buyer))["entries"][0]["id"].take();
        let shipment = plan(seller, "S-1", &to_buyer, Some(&sale));
        let packing = pack(seller, &shipment, &[("YB", 100)]);
        let bought = Self {
            order,
            delivery: take(&buyer, &send(seller, &json!(shipment), &to_buyer))["entries"][0]["id"].take(),
            lot: buyer.subject("lot", "YB"),
            received_in: Value::Null,
            buyer,
        };
        (bought, packing)
    }

    fn from_member(seller: &Machine, buyer: Machine) -> Self {
        let lamp = product(seller, "LAMP", "Lamp");
        make(seller, "YB", &lamp, 200);
        let order = json!(seller.subject("order", "Q-1"));
        let mut terms = json!({ "number": "Q-1", "lines": [{ "product": lamp, "quantity": pieces(100) }],
            "delivery": { "incoterm": "FOB", "place": place("Ningbo", "CNNBO"), "by": "2099-01-01T00:00:00.000Z" } });
        let mut quotation = terms.clone();
        quotation["buyer"] = json!({ "party": buyer.party });
        quotation["until"] = json!(seller.app().workspace().unwrap().clock.now().plus_millis(DAY_MILLIS));
        let prices = json!({ "prices": { "currency": "USD", "freight": 0, "lines": [4_000] } });
        terms["quotation"] = json!(seller.sign("marketplace.quotation-issued.1", quotation, prices));
        terms["seller"] = json!(seller.party);
        terms["order"] = order.clone();
        let is_priced = |page: &Value| page["timeline"][0]["private"]["prices"].is_object();
        let page = buyer.wait_until(&json!({ "call": "open", "subject": order }), "the prices", is_priced);
        let offer = buyer.sign("marketplace.ordered.1", terms, json!({}));
        let accepted = json!({ "order": order, "offer": offer, "prices": page["timeline"][0]["committed"]["prices"] });
        seller.sign("marketplace.accepted.1", accepted, json!({}));
        let plan = json!({ "number": "S-1", "consignor": { "party": seller.party },
            "consignee": { "party": buyer.party }, "legs": [sea_leg()], "orders": [order] });
        seller.sign("logistics.shipment-planned.1", plan, json!({}));
        let delivery = seller.subject("shipment", "S-1");
        pack(seller, &delivery, &[("YB", 100)]);
        event(
            seller,
            "logistics.departed.1",
            json!({ "shipment": delivery, "mode": "vessel", "seals": [] }),
        );
        let stock = json!({ "call": "stock-on-hand", "subject": lamp });
        buyer.wait_until(&stock, "the goods", |stock| stock["under_way"][0] == pieces(100));
        let page = json!({ "call": "open", "subject": delivery });
        buyer.wait_until(&page, "the departure", |page| page["view"]["stage"] == "under-way");
        Self {
            buyer,
            order,
            delivery: json!(delivery),
            lot: seller.subject("lot", "YB"),
            received_in: json!(delivery),
        }
    }

    /// 80 arrive, of which 10 are rejected.
    fn receipt(&self) -> Value {
        let draft = self
            .buyer
            .call(json!({ "call": "goods-receipt-draft", "order": self.order, "shipment": self.delivery }));
        let line = json!({ "product": draft["lines"][0]["product"], "number": "YB", "received": pieces(80), "rejected": pieces(10) });
        let input = json!({ "order": self.order, "shipment": self.delivery, "origin": "CN", "lines": [line] });
        json!({ "call": "review-goods-receipt", "input": input })
    }

    fn receive(&self) {
        self.enter(self.receipt());
    }

    fn stock(&self) -> Value {
        self.buyer.call(json!({ "call": "stock-on-hand", "subject": self.lot }))
    }

    /// On hand, blocked, awaiting delivery and in transit, on which the stock, its movements and a recall agree.
    #[track_caller]
    fn places(&self) -> [i64; 4] {
        let stock = self.stock();
        let sums = ["totals", "blocked", "awaiting_delivery", "under_way"]
            .map(|name| stock[name][0]["value"].as_i64().unwrap_or(0));
        assert_eq!(
            self.recall(["on_hand", "blocked", "awaiting_delivery", "in_transit"]),
            sums
        );
        let moves = self
            .buyer
            .call(json!({ "call": "stock-movements", "subject": self.lot }));
        let here = moves["rows"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|row| row["place"].is_null());
        assert_eq!(
            here.map(|row| row["change"]["value"].as_i64().unwrap()).sum::<i64>(),
            sums[0],
            "{moves}"
        );
        sums
    }

    fn preview(&self) -> Value {
        self.buyer
            .call(json!({ "call": "recall-preview", "scope": { "subjects": [self.lot] } }))
    }

    fn recall<const N: usize>(&self, names: [&str; N]) -> [i64; N] {
        let preview = self.preview();
        names.map(|name| preview["balances"][0][name]["value"].as_i64().unwrap())
    }

    #[track_caller]
    fn enter(&self, call: Value) {
        sign(&self.buyer, &self.buyer.call(call));
        self.buyer.wait_until_sent();
    }

    fn leaving(&self, call: &str, rejected: i64, accepted: i64) -> Value {
        let line = json!({ "lot": self.lot, "received_in": self.received_in, "rejected": pieces(rejected), "accepted": pieces(accepted) });
        json!({ "call": call, "order": self.order, "goods": [line] })
    }

    fn refusal(&self, call: Value) -> Value {
        self.buyer.app().call(call).unwrap_err()["code"].take()
    }

    fn plan_sale(&self) {
        plan(&self.buyer, "OUT", &partner(&self.buyer, "K", "Kaufhaus", "DE"), None);
    }

    fn packing(&self, count: i64) -> Value {
        let content = json!({ "subject": self.lot, "received_in": self.received_in, "quantity": pieces(count) });
        let body = json!({ "shipment": self.buyer.subject("shipment", "OUT"), "place": place("Ningbo", "CNNBO"),
            "at": now(&self.buyer), "packages": [{ "mark": "1", "kind": "CT", "contents": [content] }] });
        json!({ "call": "review", "payloads": [{ "kind": "logistics.packed.1", "body": body }] })
    }

    /// Goods that have left for a member are unpacked only with its consent.
    fn get_consent(&self, member: &Machine, record: &Value) {
        self.enter(json!({ "call": "review-void-request", "record": record, "reason": "Not sent" }));
        let task = |firm: &Machine, code: &str| {
            let home = firm.wait_until(&json!({ "call": "home" }), code, |home| {
                home_entry(home, code).is_some()
            });
            home_entry(&home, code).unwrap()["values"].clone()
        };
        let request = task(member, "consent-to-answer")["request"].take();
        let answer = json!({ "call": "review-void-answer", "request": request, "agreed": true });
        sign(
            member,
            &member.wait_until(&answer, "the answer", |review| review["problems"] == json!([])),
        );
        task(&self.buyer, "consent-given");
    }

    fn sell_return_and_scrap(&self, member: Option<&Machine>) {
        assert_eq!(self.places(), [70, 10, 0, 0]);
        self.plan_sale();
        assert_eq!(
            self.buyer.call(self.packing(71))["problems"][0]["code"],
            "stock.withheld"
        );
        self.enter(self.packing(30));
        self.enter(json!({ "call": "review-supplier-return", "order": self.order }));
        assert_eq!(self.places(), [40, 0, 0, 0]);
        assert_eq!(
            self.refusal(self.leaving("review-supplier-return", 1, 0)),
            "stock.return-too-much"
        );

        let returnable = json!({ "call": "supplier-returnable", "order": self.order });
        let back = self.buyer.call(returnable.clone())["returns"][0].take();
        assert_eq!(back["goods"], json!([["YB", pieces(10)]]));
        if let Some(member) = member {
            self.get_consent(member, &back["record"]);
        }
        self.enter(json!({ "call": "review-void", "record": back["record"] }));
        assert_eq!(self.places(), [40, 10, 0, 0]);
        assert_eq!(self.buyer.call(returnable)["returns"], json!([]));

        let mut early = self.leaving("review-supplier-return", 1, 0);
        early["day"] = json!("2020-01-01");
        assert_eq!(self.refusal(early), "stock.return-day");
        self.enter(self.leaving("review-supplier-return", 6, 5));
        self.enter(self.leaving("review-rejected-scrap", 3, 0));
        assert_eq!(self.places(), [35, 1, 0, 0]);
        assert_eq!(
            self.recall(["total", "with_customers", "sent_back", "written_off"]),
            [80, 30, 11, 3]
        );
        assert_eq!(self.preview()["customers"].as_array().unwrap().len(), 1);

        let moves = self
            .buyer
            .call(json!({ "call": "stock-movements", "subject": self.lot }));
        assert_eq!(moves["rows"][0]["kind"], "scrapped");
        self.enter(json!({ "call": "review-void", "record": moves["rows"][0]["record"] }));
        assert_eq!(self.places(), [35, 4, 0, 0]);
        self.take_back_from_the_customer();
        self.send_the_customers_return_back();
    }

    fn deliver(&self, shipment: &str) {
        let port = place("Hamburg", "DEHAM");
        let at = now(&self.buyer);
        let arrived = json!({ "shipment": shipment, "place": port, "at": at, "mode": "vessel", "reported": true });
        self.buyer.sign("logistics.arrived.1", arrived, json!({}));
        let delivered = json!({ "shipment": shipment, "place": port, "at": at, "packages": 1 });
        self.buyer.sign("logistics.delivered.1", delivered, json!({}));
    }

    /// 12 of the 30 come back.
    fn take_back_from_the_customer(&self) {
        let buyer = &self.buyer;
        let sale = buyer.subject("shipment", "OUT");
        self.deliver(&sale);
        let planned = json!({ "number": "BACK", "consignor": { "partner": buyer.subject("partner", "K") },
            "consignee": { "party": buyer.party }, "legs": [sea_leg()] });
        buyer.sign("logistics.shipment-planned.1", planned, json!({}));
        let back = buyer.subject("shipment", "BACK");
        let content = json!({ "subject": self.lot, "received_in": sale, "quantity": pieces(12) });
        let packed = json!({ "shipment": back, "packages": [{ "mark": "1", "kind": "CT", "contents": [content] }] });
        event(buyer, "logistics.packed.1", packed);
        self.deliver(&back);
    }

    fn send_the_customers_return_back(&self) {
        let offered = self
            .buyer
            .call(json!({ "call": "supplier-returnable", "order": self.order }));
        let returned = &offered["goods"][1];
        assert_eq!(returned["accepted"], pieces(12));
        let goods = json!([{ "lot": self.lot, "received_in": self.received_in, "accepted": pieces(5) },
            { "lot": self.lot, "received_in": returned["received_in"], "accepted": pieces(12) }]);
        self.enter(json!({ "call": "review-supplier-return", "order": self.order, "goods": goods }));
        assert_eq!(self.places(), [30, 4, 0, 0]);
        assert_eq!(self.recall(["total", "with_customers", "sent_back"]), [80, 18, 28]);
    }
}

#[test]
fn typed_purchase() {
    let bought = Bought::typed();
    bought.receive();
    bought.sell_return_and_scrap(None);
}

#[test]
fn purchase_by_file() {
    let (bought, _) = Bought::by_file(&firm("Ningbo Lamps", "CN"));
    assert_eq!(bought.places(), [0, 0, 0, 100]);
    bought.receive();
    assert_eq!(bought.recall(["not_received"]), [20]);
    bought.sell_return_and_scrap(None);
}

#[test]
fn purchase_from_a_member_is_usable_once_received() {
    let network = TestNetwork::new(1);
    let seller = network.join("Ningbo Lamps", "CN", "exporter");
    let bought = Bought::from_member(&seller, network.join("Rhein Import", "DE", "buyer"));
    bought.buyer.sign(
        "logistics.received.1",
        json!({ "shipment": bought.delivery }),
        json!({}),
    );
    let returnable = bought
        .buyer
        .call(json!({ "call": "supplier-returnable", "order": bought.order }));
    assert_eq!(
        returnable["goods"][0]["accepted"],
        pieces(100),
        "no receipt has lines yet"
    );
    bought.receive();
    bought.sell_return_and_scrap(Some(&seller));
}

#[test]
fn goods_sold_afloat_and_a_corrected_file_are_deducted_once() {
    let seller = firm("Ningbo Lamps", "CN");
    let (bought, packing) = Bought::by_file(&seller);
    bought.plan_sale();
    bought.enter(bought.packing(30));
    assert_eq!(bought.places(), [0, 0, 0, 70]);
    bought.receive();
    assert_eq!(bought.places(), [40, 10, 0, 0]);
    super::trade::void(&seller, &packing);
    let shipment = seller.subject("shipment", "S-1");
    pack(&seller, &shipment, &[("YB", 80)]);
    take(
        &bought.buyer,
        &send(&seller, &json!(shipment), &json!(seller.subject("partner", "B"))),
    );
    assert_eq!(bought.recall(["not_received"]), [0]);
    assert_eq!(bought.places(), [40, 10, 0, 0]);
}

#[test]
fn the_row_of_a_lots_page_has_what_was_accepted() {
    let (bought, _) = Bought::by_file(&firm("Ningbo Lamps", "CN"));
    bought.receive();
    let page = bought.buyer.call(json!({ "call": "open", "subject": bought.lot }));
    assert_eq!(page["row"]["quantity"], pieces(70));
}

#[test]
fn a_shortage_that_was_counted_before_the_receipt_is_deducted_once() {
    let (bought, _) = Bought::by_file(&firm("Ningbo Lamps", "CN"));
    let line = json!({ "lot": bought.lot, "quantity": pieces(80) });
    bought.enter(json!({ "call": "review-stock-entry", "reason": "count", "lines": [line] }));
    bought.receive();
    assert_eq!(bought.places(), [70, 10, 0, 0]);
}

#[test]
fn home_names_rejected_and_missing_goods_that_a_key_for_logistics_has_packed() {
    let network = TestNetwork::new(1);
    let seller = network.join("Ningbo Lamps", "CN", "exporter");
    let typed = Bought::typed_by(network.join("Main Import", "DE", "buyer"));
    make(&typed.buyer, "YC", &typed.buyer.subject("product", "LAMP"), 50);
    let from_member = Bought::from_member(&seller, network.join("Rhein Import", "DE", "buyer"));
    for (bought, packed, excess, balance) in [
        (typed, 75, "5 pcs", [80, 5, 0]),
        (from_member, 90, "20 pcs", [90, 0, 10]),
    ] {
        bought.receive();
        bought.plan_sale();
        let home = json!({ "call": "home" });
        let overdrawn = |home: &Value| home_entry(home, "stock-overdrawn");
        assert_eq!(overdrawn(&bought.buyer.call(home.clone())), None);
        let (mut gate, _) = network.add_device(&bought.buyer, "Gate", "logistics.*");
        gate.start();
        gate.sign(
            "logistics.packed.1",
            bought.packing(packed)["payloads"][0]["body"].take(),
            json!({}),
        );
        let home = bought
            .buyer
            .wait_until(&home, "the packing", |home| overdrawn(home).is_some());
        let entry = overdrawn(&home).unwrap();
        assert_eq!(entry["row"]["number"], "YB");
        assert_eq!(entry["names"]["excess"]["en"], excess);
        assert_eq!(bought.recall(["on_hand", "with_customers"]), [0, packed]);
        assert_eq!(bought.recall(["total", "blocked", "not_received"]), balance);
        let unknown = bought.buyer.call(json!({ "call": "unknown-lots" }));
        assert_eq!(unknown["rows"][0]["quantity"], pieces(packed - 70));
        if bought.received_in.is_null() {
            name_the_lot_of_the_excess(&bought, packed - 70);
        }
    }
}

/// The warehouse has taken what lot YB lacked from lot YC.
fn name_the_lot_of_the_excess(bought: &Bought, excess: i64) {
    let buyer = &bought.buyer;
    let list = json!({ "call": "unknown-lots" });
    let row = buyer.call(list.clone())["rows"][0].take();
    let recall = json!({ "call": "recall-impact", "scope": { "subjects": [buyer.subject("lot", "YC")] } });
    let before = buyer.call(recall.clone());
    assert_eq!(before["possible_holders"][0]["totals"][0]["quantity"], pieces(excess));

    let reply = buyer.call(
        json!({ "call": "unknown-lots-settle", "subjects": [row["subject"]], "answer": "named",
        "lots": [{ "product": row["product"], "lot": "YC" }] }),
    );
    assert_eq!(reply, json!({ "settled": 1, "problems": [] }));
    buyer.wait_until_sent();
    assert_eq!(buyer.call(list)["rows"], json!([]));
    assert_eq!(bought.recall(["with_customers", "blocked"]), [70, 10]);
    assert_eq!(buyer.call(recall)["balances"][0]["with_customers"], pieces(excess));
}

#[test]
fn the_review_of_a_packing_names_picked_lots_by_carton_number() {
    let bought = Bought::typed();
    let buyer = &bought.buyer;
    bought.receive();
    bought.enter(json!({ "call": "review-lot-correction", "lot": bought.lot, "details": { "number": "YC" } }));
    bought.plan_sale();
    let mut sale = super::trade::order_input(buyer, "sale", "LAMP", 70);
    sale["number"] = json!("SO");
    sale["party"] = json!({ "partner": buyer.subject("partner", "K") });
    bought.enter(json!({ "call": "order-review", "input": sale }));
    let mut input =
        buyer.call(json!({ "call": "packing-draft", "subject": buyer.subject("order", "SO") }))["input"].take();
    input["legs"] = json!([sea_leg()]);
    input["rows"][0]["per_carton"] = json!("10");
    let reply = buyer.call(json!({ "call": "packing-review", "input": input }));
    assert_eq!(
        reply["list"]["ranges"][0]["contents"][0]["lot_numbers"],
        json!([[bought.lot, "YC"]])
    );
}

#[test]
fn a_receipt_warns_of_goods_that_were_recalled_in_transit() {
    let seller = firm("Ningbo Lamps", "CN");
    let (bought, _) = Bought::by_file(&seller);
    let review = || bought.buyer.call(bought.receipt()).to_string();
    assert!(!review().contains("consequence.recall-"));
    let terms = json!({ "hazard": "serious", "reason": { "en": "It burns" }, "instruction": { "en": "Stop" } });
    let scope = json!({ "subjects": [seller.subject("lot", "YB")] });
    let id = recalls::recall(
        &seller,
        json!({ "call": "recall-review", "scope": scope, "terms": terms }),
    );
    take(
        &bought.buyer,
        &send(&seller, &id, &json!(seller.subject("partner", "B"))),
    );
    assert!(review().contains("consequence.recall-covers"));
}

#[test]
fn a_suppliers_notice_blocks_picking_until_the_goods_are_released() {
    let seller = firm("Ningbo Lamps", "CN");
    let (bought, _) = Bought::by_file(&seller);
    let buyer = &bought.buyer;
    bought.receive();
    bought.plan_sale();
    let mut sale = super::trade::order_input(buyer, "sale", "LAMP", 70);
    sale["number"] = json!("SO");
    sale["party"] = json!({ "partner": buyer.subject("partner", "K") });
    bought.enter(json!({ "call": "order-review", "input": sale }));
    let is_picked = || {
        let mut input =
            buyer.call(json!({ "call": "packing-draft", "subject": buyer.subject("order", "SO") }))["input"].take();
        input["legs"] = json!([sea_leg()]);
        input["rows"][0]["per_carton"] = json!("10");
        input["origin"] = json!("CN");
        let other_goods = json!({ "product": buyer.subject("product", "LAMP"), "lot": "YB", "is_source": false });
        input["shortfall"] = json!({ "lots": [other_goods], "rest": "new-lot" });
        let reply = buyer.call(json!({ "call": "packing-review", "input": input }));
        reply["review"]["records"].to_string().contains(&bought.lot)
    };
    assert!(is_picked());

    let terms = json!({ "hazard": "serious", "reason": { "en": "It burns" }, "instruction": { "en": "Stop" } });
    let scope = json!({ "subjects": [seller.subject("lot", "YB")] });
    let id = recalls::recall(
        &seller,
        json!({ "call": "recall-review", "scope": scope, "terms": terms }),
    );
    let notice = take(buyer, &send(&seller, &id, &json!(seller.subject("partner", "B"))))["entries"][0]["id"].take();
    assert!(!is_picked());
    assert_eq!(bought.stock()["recalled"], json!([pieces(70)]));
    assert!(
        buyer
            .call(bought.packing(1))
            .to_string()
            .contains("consequence.concern-recall")
    );
    for released in [true, false] {
        buyer.call(json!({ "call": "recall-release", "notice": notice, "released": released }));
        assert_eq!(is_picked(), released);
    }

    let scope = recalls::case(buyer, &notice)["scope"].take();
    recalls::recall(
        buyer,
        json!({ "call": "recall-review", "scope": scope, "terms": terms, "notice": notice }),
    );
    bought.enter(bought.leaving("review-supplier-return", 10, 70));
    assert_eq!(bought.recall(["total", "sent_back"]), [80, 80]);
}
