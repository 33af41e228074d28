//! What follows the first file: tracking through a forwarder, receipt, new numbers, and the answer to a recall.

use super::*;

/// A seller has sent a buyer the file of 100 lamps of lot KQ-771.
struct Sale {
    seller: Machine,
    buyer: Machine,
    to_buyer: Value,
    shipment: Value,
    inbound: Value,
}

impl Sale {
    fn new(mut choices: Value) -> Self {
        let seller = firm("Ningbo Lamps", "CN");
        let buyer = firm("Rhein Import", "DE");
        let to_buyer = partner(&seller, "B", "Rhein Import", "DE");
        make(&seller, "KQ-771", &product(&seller, "LAMP", "Lamp"), 200);
        let shipment = ship(&seller, "S-1", &to_buyer, &[("KQ-771", 100)]);
        choices["code"] = seller.call(json!({ "call": "sender-code" }));
        let inbound =
            import(&buyer, &send(&seller, &shipment, &to_buyer), &choices).unwrap()["entries"][0]["id"].take();
        Self {
            seller,
            buyer,
            to_buyer,
            shipment,
            inbound,
        }
    }

    /// The same, for an order that both have, in two cartons.
    fn ordered() -> Self {
        let seller = firm("Ningbo Lamps", "CN");
        let buyer = firm("Rhein Import", "DE");
        let to_buyer = partner(&seller, "B", "Rhein Import", "DE");
        make(&seller, "KQ-771", &product(&seller, "LAMP", "Lamp"), 200);
        let order = super::trade::order(&seller, "sale", &to_buyer, "LAMP");
        take(&buyer, &send(&seller, &order, &to_buyer));
        let shipment = json!(plan(&seller, "S-1", &to_buyer, Some(&order)));
        let packages = [("1", 90), ("2", 10)].map(|(mark, count)| {
            let content = json!({ "subject": seller.subject("lot", "KQ-771"), "quantity": pieces(count) });
            json!({ "mark": mark, "kind": "CT", "contents": [content] })
        });
        event(
            &seller,
            "logistics.packed.1",
            json!({ "shipment": shipment, "packages": packages }),
        );
        let inbound = take(&buyer, &send(&seller, &shipment, &to_buyer))["entries"][0]["id"].take();
        Self {
            seller,
            buyer,
            to_buyer,
            shipment,
            inbound,
        }
    }

    /// Sends the shipment back: the outcome, and the seller's received quantity and open exceptions.
    fn answer(&self) -> Value {
        let to = open(&self.buyer, &self.inbound)["view"]["consignor"]["partner"].take();
        let outcome = outcomes(&take(&self.seller, &send(&self.buyer, &self.inbound, &to)));
        let order = open(&self.seller, &json!(self.seller.subject("order", "O-1")));
        let raised = open(&self.seller, &self.shipment)["view"]["exceptions"].take();
        let mut notes = Vec::from_iter(raised.as_array().unwrap().iter().map(|one| one["note"].as_str()));
        notes.sort_unstable();
        json!([outcome, order["view"]["lines"][0]["received"]["value"], notes])
    }

    fn update(&self) -> String {
        outcomes(&take(&self.buyer, &send(&self.seller, &self.shipment, &self.to_buyer)))
    }

    /// The buyer's lamps on hand and under way.
    fn stock(&self) -> Value {
        let stock = self
            .buyer
            .call(json!({ "call": "stock-on-hand", "subject": self.buyer.subject("product", "LAMP") }));
        json!([stock["totals"][0]["value"], stock["under_way"][0]["value"]])
    }

    /// The seller's recall of a lot, and the page of the buyer's that passes it on.
    fn recall(&self, lot: &str) -> (Value, Value) {
        self.recall_goods("lot", lot)
    }

    fn recall_goods(&self, kind: &str, number: &str) -> (Value, Value) {
        let terms = json!({ "hazard": "serious", "reason": { "en": format!("{number} burns") }, "instruction": { "en": "Stop" } });
        let scope = json!({ "subjects": [self.seller.subject(kind, number)] });
        let id = recalls::recall(
            &self.seller,
            json!({ "call": "recall-review", "scope": scope, "terms": terms }),
        );
        let passed = recalls::pass_on(&self.buyer, &send(&self.seller, &id, &self.to_buyer));
        (id, recalls::case(&self.buyer, &passed))
    }
}

fn set_master_bill(firm: &Machine, shipment: &Value, number: &str) {
    let body = open(firm, shipment)["amendment"]["body"].take();
    firm.sign("logistics.shipment-amended.1", body, json!({ "master_bill": number }));
}

/// The status and master B/L of each shipment.
fn board(firm: &Machine) -> Value {
    let list = firm.call(
        json!({ "call": "list", "table": "shipments", "text": "", "chip": "all", "sort": "at",
        "descending": true, "offset": 0, "limit": 9, "trade": true }),
    );
    let rows = list["rows"].as_array().unwrap().iter().enumerate();
    rows.map(|(at, row)| json!([row["status"], list["trade"][at]["freight"]["master_bill"]]))
        .collect()
}

fn renumber_lot(firm: &Machine, old: &str, new: &str) {
    sign(
        firm,
        &firm.call(
            json!({ "call": "review-lot-correction", "lot": firm.subject("lot", old), "details": { "number": new } }),
        ),
    );
}

fn renumber_shipment(firm: &Machine, shipment: &Value, number: &str) -> Value {
    let mut plan = open(firm, shipment)["timeline"][0].take();
    plan["payload"]["body"]["number"] = json!(number);
    sign(
        firm,
        &firm.call(json!({ "call": "review", "payloads": [plan["payload"]], "corrects": { "record": plan["id"] } })),
    );
    json!(firm.subject("shipment", number))
}

#[test]
fn tracking_goes_from_the_forwarder_through_the_exporter_to_the_importer() {
    let sale = Sale::new(json!({}));
    let forwarder = firm("Silk Freight", "CN");
    let to_forwarder = partner(&sale.seller, "F", "Silk Freight", "CN");
    let instruct = || take(&forwarder, &send(&sale.seller, &sale.shipment, &to_forwarder));
    let job = instruct()["entries"][0]["id"].take();
    let to_seller = open(&forwarder, &job)["view"]["consignor"]["partner"].take();
    let report = || take(&sale.seller, &send(&forwarder, &job, &to_seller));
    set_master_bill(&forwarder, &job, "BL777");
    report();
    // The exporter's next file repeats the old number, which must not undo the correction.
    set_master_bill(&forwarder, &job, "BL778");
    instruct();
    event(
        &forwarder,
        "logistics.departed.1",
        json!({ "shipment": job, "mode": "vessel", "seals": [] }),
    );
    report();
    sale.update();
    for firm in [&forwarder, &sale.seller, &sale.buyer] {
        assert_eq!(board(firm), json!([["under-way", "BL778"]]));
    }
    super::trade::void(
        &sale.seller,
        open(&sale.seller, &sale.shipment)["timeline"][0]["id"]
            .as_str()
            .unwrap(),
    );
    assert_eq!(outcomes(&instruct()), "shipment cancelled, partner-file.changes-ours");
    assert_eq!(
        sale.update(),
        "shipment cancelled, lot cancelled, partner-file.changes-ours"
    );
    assert_eq!(sale.stock(), json!([0, null]));
}

#[test]
fn lots_are_on_hand_from_their_receipt_and_keep_their_count() {
    let sale = Sale::ordered();
    let purchase = open(&sale.buyer, &sale.inbound)["view"]["plan"]["orders"][0].take();
    let holds = || open(&sale.buyer, &purchase)["view"]["shipments"][0]["holds"].take();
    assert_eq!(holds(), json!([pieces(100)]));
    assert_eq!(sale.stock(), json!([0, 100]));
    let resale = plan(&sale.buyer, "R-1", &partner(&sale.buyer, "M", "Meier", "DE"), None);
    let mut input = sale.buyer.call(json!({ "call": "packing-draft", "subject": resale }))["input"].take();
    input["rows"] = json!([{ "product": sale.buyer.subject("product", "LAMP"), "quantity": "10", "per_carton": "10" }]);
    let review = sale.buyer.call(json!({ "call": "packing-review", "input": input }));
    assert!(review.to_string().contains("consequence.stock-under-way"), "{review}");
    sale.buyer
        .call(json!({ "call": "count-sign", "of": { "shipment": sale.inbound }, "input": { "unscanned": 1 } }));
    assert_eq!(sale.stock(), json!([100, null]));
    let lines = json!([{ "lot": open(&sale.buyer, &sale.inbound)["bought_in"][0]["lot"], "quantity": pieces(90) }]);
    sign(
        &sale.buyer,
        &sale
            .buyer
            .call(json!({ "call": "review-stock-entry", "reason": "count", "lines": lines })),
    );
    assert_eq!(sale.update(), "shipment same, lot same");
    assert_eq!(sale.stock(), json!([90, null]));
    assert_eq!(holds(), json!([pieces(90)]));

    let lines = |count| json!([{ "product": sale.buyer.subject("product", "LAMP"), "received": pieces(count) }]);
    let at = json!({ "time": sale.buyer.app().workspace().unwrap().clock.now(), "zone": "+01:00" });
    let mut receipt = json!({ "order": purchase, "shipment": sale.inbound, "lines": lines(90), "at": at });
    let first = sale.buyer.sign("marketplace.received.1", receipt.clone(), json!({}));
    let notes = [
        "Missing at receipt: 1 of 2 packages.",
        "The buyer accepted less than was shipped: LAMP 90/100",
    ];
    assert_eq!(sale.answer(), json!(["shipment changed", 90, notes]));
    assert_eq!(sale.answer(), json!(["shipment same", 90, notes]));
    let scope = json!({ "subjects": [sale.seller.subject("lot", "KQ-771")] });
    let preview = json!({ "call": "recall-preview", "scope": scope });
    let affected = || sale.seller.call(preview.clone())["customers"][0]["amounts"][0]["affected"].take();
    assert_eq!(affected(), pieces(90));
    (receipt["instead"], receipt["lines"]) = (lines(90), lines(100));
    sale.buyer.sign("marketplace.received.1", receipt, json!({}));
    assert_eq!(sale.answer(), json!(["shipment changed", 100, [notes[0]]]));
    assert_eq!(affected(), pieces(100));
    sign(
        &sale.buyer,
        &sale.buyer.call(json!({ "call": "review-void", "record": first })),
    );
    assert_eq!(
        sale.answer(),
        json!(["shipment changed, partner-file.receipt-withdrawn", 0, [notes[0]]])
    );
    assert_eq!(sale.answer(), json!(["shipment same", 0, [notes[0]]]));
}

#[test]
fn a_withdrawn_receipt_leaves_the_one_that_the_seller_typed() {
    let receive = |firm: &Machine, shipment: &Value, count: i64| {
        let page = open(firm, shipment);
        let named = page["view"]["plan"]["orders"][0].as_str();
        let order = named.map_or_else(|| firm.subject("order", "O-1"), str::to_owned);
        let lines = json!([{ "product": firm.subject("product", "LAMP"), "received": pieces(count) }]);
        let at = json!({ "time": firm.app().workspace().unwrap().clock.now(), "zone": "+01:00" });
        let receipt = json!({ "order": order, "shipment": shipment, "lines": lines, "at": at });
        firm.sign("marketplace.received.1", receipt, json!({}))
    };
    // The buyer's count confirms the first and replaces the second.
    for typed in [100, 95] {
        let sale = Sale::ordered();
        sale.buyer
            .call(json!({ "call": "count-sign", "of": { "shipment": sale.inbound }, "input": { "unscanned": 2 } }));
        sale.answer();
        receive(&sale.seller, &sale.shipment, typed);
        let theirs = receive(&sale.buyer, &sale.inbound, 100);
        assert_eq!(sale.answer()[1], 100);
        super::trade::void(&sale.buyer, &theirs);
        assert_eq!(
            sale.answer(),
            json!(["shipment changed, partner-file.own-receipt", typed, []])
        );
        assert_eq!(sale.answer(), json!(["shipment same", typed, []]));
    }
}

#[test]
fn a_complete_count_is_the_receipt_of_the_purchase_until_it_is_corrected() {
    let Sale { buyer, inbound, .. } = &Sale::ordered();
    let purchase = open(buyer, inbound)["view"]["plan"]["orders"][0].take();
    let count = |call: &str, packages: u32| {
        let input = json!({ "unscanned": packages, "receives_orders": true });
        buyer.call(json!({ "call": call, "of": { "shipment": inbound }, "input": input }))
    };
    assert_eq!(count("count-preview", 1)["orders"], Value::Null);
    count("count-sign", 2);
    assert_eq!(open(buyer, &purchase)["view"]["lines"][0]["received"], pieces(100));
    let record = buyer.call(json!({ "call": "receipts", "shipment": inbound }))["receipts"][0]["record"].take();
    let recount = json!({ "call": "count-correct", "corrects": { "record": record }, "input": { "unscanned": 1 } });
    sign(buyer, &buyer.call(recount));
    assert_eq!(open(buyer, &purchase)["owed"][0]["kind"], "marketplace.received");
}

#[test]
fn a_full_receipt_on_the_purchase_delivers_its_shipment_once() {
    let sale = Sale::ordered();
    let Sale { buyer, inbound, .. } = &sale;
    let purchase = open(buyer, inbound)["view"]["plan"]["orders"][0].take();
    let review = |count| {
        let lines = json!([{ "product": buyer.subject("product", "LAMP"), "received": pieces(count) }]);
        let input = json!({ "order": purchase, "shipment": inbound, "lines": lines, "note": "Gate 2" });
        buyer.call(json!({ "call": "review-goods-receipt", "input": input }))
    };
    assert!(review(90).to_string().contains("consequence.purchase-booked"));
    sign(buyer, &review(100));
    assert_eq!(sale.stock(), json!([100, null]));
    let delivery = open(buyer, inbound)["view"]["movements"]
        .as_array()
        .unwrap()
        .last()
        .unwrap()["record"]
        .clone();
    sign(buyer, &buyer.call(json!({ "call": "review-void", "record": delivery })));
    assert_eq!(sale.stock(), json!([0, 100]));

    sign(buyer, &review(100));
    assert_eq!(open(buyer, inbound)["view"]["stage"], "delivered");
    let input = json!({ "unscanned": 2, "receives_orders": true });
    buyer.call(json!({ "call": "count-sign", "of": { "shipment": inbound }, "input": input }));
    sale.update();
    assert_eq!(sale.stock(), json!([100, null]));
    assert_eq!(open(buyer, &purchase)["view"]["lines"][0]["received"], pieces(100));
}

#[test]
fn a_purchase_awaits_the_invoice_for_what_was_accepted_and_the_answer_to_a_return() {
    let Sale { buyer, inbound, .. } = &Sale::ordered();
    let purchase = open(buyer, inbound)["view"]["plan"]["orders"][0].take();
    let product = buyer.subject("product", "LAMP");
    let lines = json!([{ "product": product, "received": pieces(110), "rejected": pieces(2) }]);
    let at = json!({ "time": buyer.app().workspace().unwrap().clock.now(), "zone": "+01:00" });
    let receipt = json!({ "order": purchase, "shipment": inbound, "lines": lines, "at": at });
    buyer.sign("marketplace.received.1", receipt, json!({}));
    let request =
        json!({ "order": purchase, "reason": "defect", "lines": [{ "product": product, "quantity": pieces(2) }] });
    buyer.sign("marketplace.return-asked.1", request, json!({}));
    let page = open(buyer, &purchase);
    let billing = buyer.call(json!({ "call": "billing", "subject": purchase }));
    // 108 at 12.50, less 3 %, and the freight.
    assert_eq!(
        json!([billing["order"]["uninvoiced"], page["owed"][0]["by"]]),
        json!([135_950, page["view"]["seller"]])
    );
}

#[test]
fn a_file_warns_of_its_lot_entered_by_hand_with_another_quantity() {
    let Sale {
        seller,
        buyer,
        to_buyer,
        inbound,
        ..
    } = &Sale::new(json!({}));
    let lot = json!({ "number": "KQ-9", "product": buyer.subject("product", "LAMP"), "quantity": pieces(9),
        "origin": "CN", "maker": open(buyer, inbound)["view"]["consignor"] });
    event(buyer, "supply-chain.lot-made.1", lot);
    make(seller, "KQ-9", &seller.subject("product", "LAMP"), 10);
    let file = send(seller, &ship(seller, "S-2", to_buyer, &[("KQ-9", 10)]), to_buyer);
    assert_eq!(
        outcomes(&take(buyer, &file)),
        "shipment new, lot new, partner-file.lot-entered"
    );
}

#[test]
fn new_numbers_on_either_side_keep_the_link() {
    let mut sale = Sale::new(json!({}));
    let sold = ship(
        &sale.buyer,
        "OUT",
        &partner(&sale.buyer, "A", "Albers", "DE"),
        &[("KQ-771", 30)],
    );
    assert_eq!(open(&sale.buyer, &sold)["supplier_numbers"], json!(["KQ-771"]));
    renumber_lot(&sale.buyer, "KQ-771", "R-1");
    renumber_shipment(&sale.buyer, &sale.inbound, "IN-7");
    assert_eq!(sale.update(), "shipment same, lot same");
    sale.shipment = renumber_shipment(&sale.seller, &sale.shipment, "S-2");
    if open(&sale.seller, &sale.shipment)["view"]["stage"] == "planned" {
        pack(&sale.seller, sale.shipment.as_str().unwrap(), &[("KQ-771", 100)]);
    }
    renumber_lot(&sale.seller, "KQ-771", "KQ-717");
    assert_eq!(sale.update(), "shipment same, lot changed");
    assert_eq!(sale.stock(), json!([0, 70]));
    for (outcome, status) in [("failed", "failed"), ("passed", "ok")] {
        let inspection = json!({ "about": sale.seller.subject("lot", "KQ-771"), "outcome": outcome });
        event(&sale.seller, "supply-chain.inspected.1", inspection);
        let page = meeting::listed(&sale.seller, "lots", |_| true);
        assert_eq!(page["rows"][0]["status"], status);
    }
    assert_eq!(
        sale.recall("KQ-771").1["holdings"]["customers"][0]["amounts"][0]["affected"],
        pieces(30)
    );
}

#[test]
fn a_reseller_keeps_the_lot_number_to_itself_and_answers_the_recall() {
    let sale = Sale::new(json!({ "own_lot_numbers": true }));
    let buyer = &sale.buyer;
    let to_shop = partner(&sale.buyer, "A", "Albers", "DE");
    let lot = open(buyer, &sale.inbound)["bought_in"][0]["number"].take();
    let sold = ship(buyer, "OUT", &to_shop, &[(lot.as_str().unwrap(), 30)]);
    let (id, passed) = sale.recall("KQ-771");
    let text =
        |file: &Value| String::from_utf8(base::convert::decode_base64(file.as_str().unwrap(), "").unwrap()).unwrap();
    let onward = text(&send(buyer, &sold, &to_shop));
    assert!(onward.contains("burns") && !onward.contains("KQ-771"));

    let answer = send(
        buyer,
        &passed["summary"]["id"],
        &passed["summary"]["supplier"]["partner"],
    );
    assert!(!text(&answer).contains("Albers"));
    assert_eq!(outcomes(&take(&sale.seller, &answer)), "answer new");
    assert_eq!(outcomes(&take(&sale.seller, &answer)), "answer same");
    let page = recalls::case(&sale.seller, &id);
    let reported = &page["holdings"]["customers"][0]["reported"];
    assert_eq!(
        json!([
            page["summary"]["acknowledged"],
            reported["in_stock"],
            reported["sent_on"]
        ]),
        json!([1, [pieces(70)], [pieces(30)]])
    );
}

#[test]
fn a_purchase_waits_for_the_supplier_and_prints_as_a_purchase_order() {
    let buyer = firm("Rhein Import", "DE");
    let to = partner(&buyer, "S", "Ningbo Lamps", "CN");
    product(&buyer, "LAMP", "Lamp");
    let purchase = super::trade::order(&buyer, "purchase", &to, "LAMP");
    assert_eq!(open(&buyer, &purchase)["owed"][0]["by"], json!({ "partner": to }));
    assert_eq!(
        buyer.call(json!({ "call": "partner-file", "about": purchase, "partner": to }))["name"],
        "purchase-order-O-1.pdf"
    );
}

#[test]
fn a_recall_of_single_items_covers_a_lot_only_if_they_may_have_left_it() {
    let sale = Sale::new(json!({}));
    let seller = &sale.seller;
    let buyer = &sale.buyer;
    let contents = ["N1", "N2", "N3"].map(|serial| {
        let item = json!({ "serial": serial, "product": seller.subject("product", "LAMP"),
            "lot": seller.subject("lot", "KQ-771") });
        event(seller, "supply-chain.serial-made.1", item);
        json!({ "subject": seller.subject("item", &format!("LAMP.{serial}")), "quantity": pieces(1) })
    });
    let second = json!(plan(seller, "S-2", &sale.to_buyer, None));
    let packed = json!({ "shipment": second, "packages": [{ "mark": "1", "kind": "CT", "contents": contents }] });
    event(seller, "logistics.packed.1", packed);
    let inbound = take(buyer, &send(seller, &second, &sale.to_buyer))["entries"][0]["id"].take();
    let (_, page) = sale.recall_goods("item", "LAMP.N2");
    assert_eq!(page["holdings"]["own"]["amounts"][0]["affected"], pieces(1));
    assert_eq!(open(buyer, &inbound)["bought_in"][0]["serials"], json!(["N1–N3"]));
    let found = |text: &str| buyer.call(json!({ "call": "search", "text": text, "limit": 9 }));
    assert_eq!(found("n3")["rows"][0]["subject"], buyer.subject("lot", "KQ-771/2"));
    assert_ne!(found("N4")["read_as"], "serial");

    ship(buyer, "OUT", &partner(buyer, "A", "Albers", "DE"), &[("KQ-771/2", 1)]);
    let (_, page) = sale.recall_goods("item", "LAMP.N3");
    assert_eq!(
        page["scope"]["subjects"],
        json!(["KQ-771", "KQ-771/2"].map(|stored| buyer.subject("lot", stored)))
    );
    assert_eq!(page["summary"]["supplier"]["unlocated"], json!(["N3"]));
}

fn supplier_invoices(buyer: &Machine, text: &str) -> Value {
    buyer.call(json!({ "call": "supplier-invoices", "unpaid": true, "text": text, "offset": 0, "limit": 9 }))
}

/// Invoice I-1 is found, and is to be paid unless it is marked as paid.
fn assert_payable(buyer: &Machine, purchase: &Value) {
    let found = buyer.call(json!({ "call": "search", "text": "i-1", "limit": 9 }));
    assert_eq!(found["rows"][0]["subject"], *purchase);
    for paid in [true, false] {
        buyer.call(json!({ "call": "supplier-invoice-mark", "order": purchase, "number": "I-1", "paid": paid }));
        assert_eq!(supplier_invoices(buyer, "ningbo")["total"], u32::from(!paid));
        let home = buyer.call(json!({ "call": "home" })).to_string();
        assert_eq!(home.contains("supplier-invoice"), !paid);
    }
    assert_eq!(supplier_invoices(buyer, "nobody")["total"], 0);
    crate::testing::read_model::assert_equals_rebuilt(buyer.app());
}

/// Takes the file of invoice I-1, which the buyer has already entered and paid.
fn take_over_entered(buyer: &Machine, purchase: &Value, file: &Value) -> Value {
    buyer.call(super::entered_invoices::entry(purchase, "i 1", 126_250));
    buyer.call(json!({ "call": "supplier-invoice-mark", "order": purchase, "number": "i 1", "paid": true }));
    let taken = take(buyer, file);
    let all = buyer.call(json!({ "call": "supplier-invoices", "unpaid": false, "text": "", "offset": 0, "limit": 9 }));
    assert_eq!(json!([all["total"], all["open"]]), json!([1, []]));
    taken
}

#[test]
fn an_invoice_and_its_void_reach_the_purchase() {
    let Sale {
        seller,
        buyer,
        to_buyer,
        shipment,
        inbound,
    } = &Sale::ordered();
    let input = json!({ "about": shipment, "number": "I-1", "due": "2099-01-01" });
    sign(
        seller,
        &seller.call(json!({ "call": "billing-review", "input": input })),
    );
    let invoice = json!(seller.subject("invoice", "I-1"));
    let file = send_pdf(seller, &invoice, to_buyer);
    let purchase = open(buyer, inbound)["view"]["plan"]["orders"][0].take();
    let taken = take_over_entered(buyer, &purchase, &file);
    assert_eq!(outcomes(&taken), "purchase same, invoice new");
    assert_eq!(outcomes(&take(buyer, &file)), "purchase same");
    let listed = || open(buyer, &taken["entries"][0]["id"])["copies"][0]["invoices"].take();
    let first = listed()[0].take();
    assert_eq!(
        json!([first["number"], first["due"], first["open"]]),
        json!(["I-1", "2099-01-01", 126_250])
    );
    assert_payable(buyer, &taken["entries"][0]["id"]);

    super::trade::void(seller, open(seller, &invoice)["timeline"][0]["id"].as_str().unwrap());
    let taken = take(buyer, &send(seller, &invoice, to_buyer));
    assert_eq!(outcomes(&taken), "purchase same, invoice cancelled");
    assert_eq!(listed(), Value::Null);
    assert_eq!(supplier_invoices(buyer, "")["total"], 0);

    // An invoice for two orders is owed once, and either order's file ends it.
    let mut input = super::trade::order_input(seller, "sale", "LAMP", 100);
    (input["number"], input["party"]) = (json!("O-2"), json!({ "partner": to_buyer }));
    sign(seller, &seller.call(json!({ "call": "order-review", "input": input })));
    let orders = ["O-1", "O-2"].map(|number| json!(seller.subject("order", number)));
    let input = json!({ "about": orders[0], "orders": orders, "number": "I-2", "due": "2099-01-01" });
    sign(
        seller,
        &seller.call(json!({ "call": "billing-review", "input": input })),
    );
    for order in &orders {
        take(buyer, &send(seller, order, to_buyer));
        assert_eq!(
            supplier_invoices(buyer, "")["open"],
            json!([{ "amount": 252_500, "currency": "USD" }])
        );
    }
    let joint = open(seller, &json!(seller.subject("invoice", "I-2")));
    super::trade::void(seller, joint["timeline"][0]["id"].as_str().unwrap());
    take(buyer, &send(seller, &orders[0], to_buyer));
    assert_eq!(supplier_invoices(buyer, "")["total"], 0);
}

#[test]
fn a_forwarders_file_that_comes_first_is_linked_to_the_order() {
    let sale = Sale::ordered();
    let forwarder = firm("Silk Freight", "CN");
    let seller = &sale.seller;
    let buyer = &sale.buyer;
    let second = json!(plan(
        seller,
        "S-2",
        &sale.to_buyer,
        Some(&json!(seller.subject("order", "O-1")))
    ));
    let instruction = send(seller, &second, &partner(seller, "F", "Silk Freight", "CN"));
    let job = take(&forwarder, &instruction)["entries"][0]["id"].take();
    let notice = send(
        &forwarder,
        &job,
        &open(&forwarder, &job)["view"]["consignee"]["partner"],
    );
    let orders = |shipment: &Value| open(buyer, shipment)["view"]["plan"]["orders"].take();
    assert_eq!(orders(&take(buyer, &notice)["entries"][0]["id"]), orders(&sale.inbound));
}

#[test]
fn a_forwarders_job_follows_another_consignee() {
    let seller = firm("Ningbo Lamps", "CN");
    let forwarder = firm("Silk Freight", "CN");
    let shipment = json!(plan(&seller, "S-1", &partner(&seller, "B", "Rhein Import", "DE"), None));
    let to_forwarder = partner(&seller, "F", "Silk Freight", "CN");
    let update = || take(&forwarder, &send(&seller, &shipment, &to_forwarder));
    let job = update()["entries"][0]["id"].take();
    let mut amendment = open(&seller, &shipment)["amendment"]["body"].take();
    amendment["details"]["consignee"] = json!({ "partner": partner(&seller, "W", "Weser Handel", "DE") });
    seller.sign("logistics.shipment-amended.1", amendment, json!({}));
    assert_eq!(outcomes(&update()), "shipment changed, partner-file.changes-ours");
    let consignee = open(&forwarder, &job)["view"]["consignee"]["partner"].take();
    assert_eq!(open(&forwarder, &consignee)["row"]["name"]["en"], "Weser Handel");
    assert_eq!(outcomes(&update()), "shipment same");
}

#[test]
fn a_file_names_customs_data_that_contradict_ours() {
    let sale = Sale::new(json!({}));
    for (firm, code, grams) in [(&sale.buyer, "940521", 800), (&sale.seller, "940529", 950)] {
        let mut amendment = open(firm, &json!(firm.subject("product", "LAMP")))["amendment"].take();
        amendment["body"]["details"]["hs"] = json!(code);
        amendment["body"]["details"]["net_grams"] = json!(grams);
        firm.sign(
            amendment["kind"].as_str().unwrap(),
            amendment["body"].clone(),
            json!({}),
        );
    }
    let outcome = sale.update();
    assert!(
        outcome.ends_with("partner-file.product-code, partner-file.product-mass"),
        "{outcome}"
    );
    let watched = sale.buyer.call(json!({ "call": "home" }))["watch"].to_string();
    assert!(
        watched.contains("940529") && watched.contains("supplier-net-mass"),
        "{watched}"
    );
    assert_eq!(sale.update(), "shipment same, lot same");
}

#[test]
fn an_order_that_comes_after_its_shipment_is_linked_to_it() {
    let seller = firm("Ningbo Lamps", "CN");
    let buyer = firm("Rhein Import", "DE");
    let to_buyer = partner(&seller, "B", "Rhein Import", "DE");
    make(&seller, "KQ-771", &product(&seller, "LAMP", "Lamp"), 200);
    let order = super::trade::order(&seller, "sale", &to_buyer, "LAMP");
    let shipment = plan(&seller, "S-1", &to_buyer, Some(&order));
    pack(&seller, &shipment, &[("KQ-771", 60)]);
    let file = send(&seller, &json!(shipment), &to_buyer);
    take(&buyer, &file);
    let report = take(&buyer, &send(&seller, &order, &to_buyer));
    assert_eq!(outcomes(&report), "purchase new, partner-file.links-shipment");
    let purchase = open(&buyer, &report["entries"][0]["id"]);
    assert_eq!(purchase["view"]["shipments"][0]["holds"], json!([pieces(60)]));
    assert_eq!(outcomes(&take(&buyer, &file)), "shipment same, lot same");
}

#[test]
fn serial_numbers_that_do_not_fit_into_a_file_are_reported() {
    let sale = Sale::new(json!({}));
    let seller = &sale.seller;
    make(seller, "BIG", &product(seller, "PLUG", "Plug"), 2_002);
    let source = json!({ "range": { "first": "N0001", "count": 2_002 } });
    seller.call(json!({ "call": "serials-issue", "subject": "BIG", "source": source }));
    let shipment = ship(seller, "S-2", &sale.to_buyer, &[("BIG", 1_001)]);
    let even = Vec::from_iter((1..=1_001).map(|at| format!("N{:04}", 2 * at)));
    seller.call(json!({ "call": "shipment-serials-save", "shipment": shipment, "text": even.join("\n") }));
    let made =
        seller.call(json!({ "call": "partner-file", "about": shipment, "partner": sale.to_buyer, "bare": true }));
    assert_eq!(made["lots_without_serials"], json!(["BIG"]));
    let report = import(&sale.buyer, &send(seller, &shipment, &sale.to_buyer), &json!({})).unwrap();
    assert_eq!(report["warnings"][0]["code"], "partner-file.serials-omitted");
    let page = open(&sale.buyer, &report["entries"][0]["id"]);
    assert_eq!(page["bought_in"][0]["omitted_serials"], 1_001);
}
