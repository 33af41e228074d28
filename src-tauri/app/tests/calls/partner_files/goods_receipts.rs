//! One goods receipt gives one stock, whether the supplier has no ledger, sends files or is a member.

use super::*;
use crate::testing::network::TestNetwork;

/// A purchase of 100 lamps, which come as 60 of lot YA and 40 of lot YB.
struct Purchase {
    buyer: Machine,
    order: Value,
    product: String,
}

fn pack_lots(seller: &Machine, shipment: &str) {
    for lot in ["YA", "YB"] {
        make(seller, lot, &seller.subject("product", "LAMP"), 200);
    }
    pack(seller, shipment, &[("YA", 60), ("YB", 40)]);
}

fn has_effect(review: &Value, name: &str) -> bool {
    review["correction"]
        .to_string()
        .contains(&format!("\"consequence.purchase-{name}\""))
}

impl Purchase {
    fn typed() -> Self {
        let buyer = firm("Rhein Import", "DE");
        let supplier = partner(&buyer, "S", "Ningbo Lamps", "CN");
        let product = product(&buyer, "LAMP", "Lamp");
        let order = super::trade::order(&buyer, "purchase", &supplier, "LAMP");
        Self { buyer, order, product }
    }

    fn by_file() -> Self {
        let seller = firm("Ningbo Lamps", "CN");
        let buyer = firm("Rhein Import", "DE");
        let to_buyer = partner(&seller, "B", "Rhein Import", "DE");
        product(&seller, "LAMP", "Lamp");
        let sale = super::trade::order(&seller, "sale", &to_buyer, "LAMP");
        let order = take(&buyer, &send(&seller, &sale, &to_buyer))["entries"][0]["id"].take();
        let shipment = plan(&seller, "S-1", &to_buyer, Some(&sale));
        pack_lots(&seller, &shipment);
        take(&buyer, &send(&seller, &json!(shipment), &to_buyer));
        let product = buyer.subject("product", "LAMP");
        Self { buyer, order, product }
    }

    /// With the seller, whose shipment has left Ningbo.
    fn from_member(network: &TestNetwork, incoterm: &str, named_place: &Value) -> (Self, Machine) {
        let (purchase, seller) = Self::agreed_with_member(network, incoterm, named_place);
        purchase.ship(&seller);
        (purchase, seller)
    }

    fn agreed_with_member(network: &TestNetwork, incoterm: &str, named_place: &Value) -> (Self, Machine) {
        let seller = network.join("Ningbo Lamps", "CN", "exporter");
        let buyer = network.join("Rhein Import", "DE", "buyer");
        let product = product(&seller, "LAMP", "Lamp");
        let page = json!({ "origin": "CN", "materials": [], "identifiers": {}, "claims": [], "pictures": [], "text": { "en": "A lamp." } });
        seller.sign(
            "marketplace.listed.1",
            json!({ "product": product, "page": page }),
            json!({}),
        );
        let ordered = json!({ "number": "O-1", "seller": seller.party, "lines": [{ "product": product, "quantity": pieces(100) }],
            "delivery": { "incoterm": incoterm, "place": named_place, "by": "2099-01-01T00:00:00.000Z" } });
        let prices = json!({ "prices": { "currency": "USD", "lines": [80_000], "freight": 0 } });
        let offer = buyer.sign("marketplace.ordered.1", ordered, prices);
        let order = json!(buyer.subject("order", "O-1"));
        seller.sign(
            "marketplace.accepted.1",
            json!({ "order": order, "offer": offer, "prices": open(&buyer, &order)["timeline"][0]["committed"]["prices"] }),
            json!({}),
        );
        let draft = json!({ "call": "goods-receipt-draft", "order": order });
        assert_eq!(buyer.app().call(draft).unwrap_err()["code"], "purchase.not-shipped");
        (Self { buyer, order, product }, seller)
    }

    fn ship(&self, seller: &Machine) {
        let Self { buyer, order, .. } = self;
        let draft = json!({ "call": "goods-receipt-draft", "order": order });
        let leg = json!({ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" });
        let planned = json!({ "number": "S-1", "consignor": { "party": seller.party }, "consignee": { "party": buyer.party },
            "orders": [order], "legs": [leg] });
        seller.sign("logistics.shipment-planned.1", planned, json!({}));
        let shipment = seller.subject("shipment", "S-1");
        pack_lots(seller, &shipment);
        event(
            seller,
            "logistics.departed.1",
            json!({ "shipment": shipment, "mode": "vessel" }),
        );
        let page = json!({ "call": "open", "subject": shipment });
        buyer.wait_until(&page, "the departure", |page| page["view"]["stage"] == "under-way");
        buyer.wait_until(&draft, "both lots", |draft| draft["lines"][1]["number"] == "YB");
    }

    fn receipts(&self) -> Value {
        self.buyer
            .call(json!({ "call": "goods-receipts", "order": self.order }))
    }

    /// The call for the first receipt or its correction. Each lot has its number, received and rejected pieces.
    fn request(&self, lots: &[(&str, i64, i64)]) -> Value {
        let lines = Vec::from_iter(lots.iter().map(|(number, received, rejected)| {
            json!({ "product": self.product, "number": number, "received": pieces(*received), "rejected": pieces(*rejected) })
        }));
        let input =
            json!({ "order": self.order, "shipment": self.receipts()[0]["shipment"], "origin": "CN", "lines": lines });
        json!({ "call": "review-goods-receipt", "input": input })
    }

    #[track_caller]
    fn submit(&self, request: Value) -> Value {
        let review = self.buyer.call(request);
        sign(&self.buyer, &review);
        self.buyer.wait_until_sent();
        review
    }

    #[track_caller]
    fn receive(&self, lots: &[(&str, i64, i64)]) -> Value {
        self.submit(self.request(lots))
    }

    #[track_caller]
    fn refusal(&self, request: Value) -> Value {
        let error = self.buyer.app().call(request).unwrap_err();
        json!([error["code"], error["field"]])
    }

    fn void(&self) {
        let shipment = &self.receipts()[0]["shipment"];
        self.submit(json!({ "call": "review-goods-receipt-void", "order": self.order, "shipment": shipment }));
    }

    /// Usable and blocked stock, and what the order has received.
    fn books(&self) -> [i64; 3] {
        let stock = self
            .buyer
            .call(json!({ "call": "stock-on-hand", "subject": self.product }));
        let order = open(&self.buyer, &self.order);
        [
            &stock["totals"][0],
            &stock["blocked"][0],
            &order["view"]["lines"][0]["received"],
        ]
        .map(|quantity| quantity["value"].as_i64().unwrap_or(0))
    }

    fn lots(&self) -> Value {
        let receipts = self.receipts();
        let lines = receipts[0]["lines"].as_array().unwrap().iter();
        lines
            .map(|line| json!([line["number"], line["received"]["value"], line["rejected"]["value"]]))
            .collect()
    }

    fn is_on_home(&self, code: &str) -> bool {
        self.buyer.call(json!({ "call": "home" })).to_string().contains(code)
    }

    fn change_product(&self, lot: &str) {
        self.receive(&[("YA", 50, 0), (lot, 7, 1)]);
        let pot = product(&self.buyer, "POT", "Pot");
        let pots = || {
            let stock = self.buyer.call(json!({ "call": "stock-on-hand", "subject": pot }));
            ["totals", "blocked"].map(|place| stock[place][0]["value"].as_i64().unwrap_or(0))
        };
        let subject = self.buyer.subject("lot", lot);
        self.submit(json!({ "call": "review-lot-correction", "lot": subject, "details": { "product": pot } }));
        assert_eq!(pots(), [6, 1]);
        self.receive(&[("YA", 50, 0), (lot, 7, 2)]);
        assert_eq!(pots(), [5, 2]);
        assert_eq!(self.books(), [50, 0, 57]);
    }

    fn receive_and_correct(&self) {
        let short = [("YA", 60, 0), ("YB", 20, 10)];
        assert!(has_effect(&self.receive(&short), "blocked"));
        assert_eq!(self.books(), [70, 10, 80]);
        assert_eq!(self.lots(), json!(short));
        assert_eq!(self.refusal(self.request(&short))[0], "purchase.unchanged");

        let more = [("YA", 65, 0), ("YB", 40, 2), ("YC", 7, 1)];
        assert!(has_effect(&self.receive(&more), "over-ordered"));
        assert_eq!(self.books(), [109, 3, 112]);
        assert_eq!(self.lots(), json!(more));

        self.receive(&[("YA", 50, 0)]);
        assert_eq!(self.books(), [50, 0, 50]);
        assert!(!self.is_on_home("receipt-differs"));
    }
}

#[test]
fn a_typed_receipt_makes_its_shipment_and_its_void_cancels_that() {
    let purchase = Purchase::typed();
    purchase.receive_and_correct();
    let shipment = purchase.receipts()[0]["shipment"].take();
    assert_eq!(open(&purchase.buyer, &shipment)["view"]["stage"], "delivered");
    purchase.void();
    assert_eq!(purchase.books(), [0, 0, 0]);
    assert_eq!(open(&purchase.buyer, &purchase.order)["view"]["shipments"], json!([]));
    purchase.receive(&[("YA", 30, 0)]);
    assert_eq!(purchase.books(), [30, 0, 30]);
}

#[test]
fn advised_lots_follow_the_receipt_and_are_under_way_after_its_void() {
    let purchase = Purchase::by_file();
    purchase.receive_and_correct();
    purchase.void();
    assert_eq!(purchase.books(), [0, 0, 0]);
    let stock = purchase
        .buyer
        .call(json!({ "call": "stock-on-hand", "subject": purchase.product }));
    assert_eq!(stock["under_way"], json!([pieces(100)]));
}

#[test]
fn goods_that_are_received_before_a_member_packs_count_once_and_follow_its_lots() {
    let network = TestNetwork::new(1);
    let (purchase, seller) = Purchase::agreed_with_member(&network, "FOB", &place("Ningbo", "CNNBO"));
    let buyer = &purchase.buyer;
    let page = json!({ "call": "open", "subject": purchase.order });
    buyer.wait_until(&page, "the acceptance", |page| page["view"]["stage"] == "agreed");
    let mut request = purchase.request(&[("YA", 60, 0), ("YB", 40, 0)]);
    request["input"]["ahead"] = json!(true);
    assert!(has_effect(&purchase.submit(request), "ahead"));
    assert_eq!(purchase.books(), [100, 0, 100]);

    purchase.ship(&seller);
    buyer.wait_until(&json!({ "call": "home" }), "the question", |home| {
        home.to_string().contains("receipt-ahead")
    });
    let shipment = seller.subject("shipment", "S-1");
    let now = json!({ "time": seller.app().workspace().unwrap().clock.now(), "zone": "+00:00" });
    let hamburg = place("Hamburg", "DEHAM");
    let arrival = json!({ "shipment": shipment, "place": hamburg, "at": now, "mode": "vessel" });
    seller.sign("logistics.arrived.1", arrival, json!({}));
    let delivery = json!({ "shipment": shipment, "place": hamburg, "at": now, "packages": 1 });
    seller.sign("logistics.delivered.1", delivery, json!({}));
    let page = json!({ "call": "open", "subject": shipment });
    buyer.wait_until(&page, "the delivery", |page| page["view"]["stage"] == "delivered");
    assert_eq!(purchase.books(), [100, 0, 100]);
    let draft = buyer.call(json!({ "call": "goods-receipt-draft", "order": purchase.order }));
    assert_eq!(draft["lines"][0]["received"], pieces(0));
    let of_late_shipment = |count: i64| {
        let mut request = purchase.request(&[("YA", count, 0), ("YB", 0, 0)]);
        request["input"]["shipment"] = json!(seller.subject("shipment", "S-1"));
        request
    };
    assert!(has_effect(&buyer.call(of_late_shipment(60)), "after-ahead"));
    purchase.submit(of_late_shipment(0));
    assert_eq!(purchase.books(), [100, 0, 100]);
    assert!(!purchase.is_on_home("receipt-ahead"));
    let recall = json!({ "call": "recall-impact", "scope": { "subjects": [seller.subject("lot", "YA")] } });
    assert_eq!(buyer.call(recall.clone())["balances"][0]["on_hand"], pieces(60));
    assert_eq!(seller.call(recall)["balances"][0]["with_customers"], pieces(60));
}

#[test]
fn a_members_single_items_are_stock_unless_they_are_rejected() {
    let network = TestNetwork::new(1);
    let (purchase, seller) = Purchase::agreed_with_member(&network, "FOB", &place("Ningbo", "CNNBO"));
    let Purchase { buyer, order, product } = &purchase;
    make(&seller, "YA", product, 3);
    let contents = ["1", "2", "3"].map(|serial| {
        let item = json!({ "serial": serial, "product": product, "lot": seller.subject("lot", "YA") });
        event(&seller, "supply-chain.serial-made.1", item);
        json!({ "subject": seller.subject("item", &format!("LAMP.{serial}")), "quantity": pieces(1) })
    });
    let leg = json!({ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" });
    let planned = json!({ "number": "S-1", "consignor": { "party": seller.party }, "consignee": { "party": buyer.party },
        "orders": [order], "legs": [leg] });
    seller.sign("logistics.shipment-planned.1", planned, json!({}));
    let shipment = seller.subject("shipment", "S-1");
    let packed = json!({ "shipment": shipment, "packages": [{ "mark": "1", "kind": "CT", "contents": contents }] });
    event(&seller, "logistics.packed.1", packed);
    event(
        &seller,
        "logistics.departed.1",
        json!({ "shipment": shipment, "mode": "vessel" }),
    );
    let page = json!({ "call": "open", "subject": shipment });
    buyer.wait_until(&page, "the departure", |page| page["view"]["stage"] == "under-way");
    let draft = json!({ "call": "goods-receipt-draft", "order": order });
    buyer.wait_until(&draft, "the items", |draft| draft["lines"][0]["expected"] == pieces(3));
    purchase.receive(&[("", 3, 1)]);
    let figures = json!({ "call": "list-figures", "table": "products", "subjects": [product] });
    buyer.wait_until(&figures, "two items", |rows| rows[0]["stock"] == json!([pieces(2)]));
    for (goods, count) in [(seller.subject("item", "LAMP.1"), 1), (seller.subject("lot", "YA"), 2)] {
        let text = json!({ "en": "Loose cord" });
        let recall = json!({ "about": [goods], "hazard": "serious", "reason": text, "instruction": text });
        seller.sign("supply-chain.recalled.1", recall, json!({}));
        buyer.wait_until(&figures, "the recall", |rows| {
            rows[0]["recalled"] == json!([pieces(count)])
        });
    }
}

#[test]
fn the_seller_is_asked_for_the_arrival_on_which_a_receipt_waits() {
    let network = TestNetwork::new(1);
    let hamburg = place("Hamburg", "DEHAM");
    let (purchase, seller) = Purchase::from_member(&network, "DAP", &hamburg);
    purchase.receive(&[("YA", 50, 10), ("YB", 40, 0)]);
    let home = json!({ "call": "home" });
    seller.wait_until(&home, "the task", |home| {
        home.to_string().contains("receipt-awaits-arrival")
    });
    let now = json!({ "time": seller.app().workspace().unwrap().clock.now(), "zone": "+00:00" });
    let arrival =
        json!({ "shipment": seller.subject("shipment", "S-1"), "place": hamburg, "at": now, "mode": "vessel" });
    seller.sign("logistics.arrived.1", arrival, json!({}));
    seller.wait_until(&home, "no task", |home| {
        !home.to_string().contains("receipt-awaits-arrival")
    });
}

#[test]
fn the_stock_sheet_keeps_equal_lot_numbers_of_two_makers_apart() {
    let purchase = Purchase::typed();
    make(&purchase.buyer, "YA", &purchase.product, 7);
    purchase.receive(&[("YA", 60, 0)]);
    let file = purchase
        .buyer
        .call(json!({ "call": "stock-list-export", "language": "en" }));
    let bytes = ::base::convert::decode_base64(file["content"].as_str().unwrap(), "").unwrap();
    let mut book: calamine::Xlsx<_> = calamine::open_workbook_from_rs(std::io::Cursor::new(bytes)).unwrap();
    let sheet = calamine::Reader::worksheet_range(&mut book, "By lot").unwrap();
    let mut rows = Vec::from_iter(sheet.rows().skip(1).map(|row| format!("{} {}", row[5], row[3])));
    rows.sort();
    assert_eq!(rows, ["YA 60", "YA 7"]);
}

#[test]
fn a_members_goods_are_usable_before_their_delivery() {
    let network = TestNetwork::new(1);
    let (purchase, _seller) = Purchase::from_member(&network, "FOB", &place("Ningbo", "CNNBO"));
    purchase.receive_and_correct();
    assert_eq!(purchase.receipts()[0]["status"], "booked");

    let mut dated = purchase.request(&[("YA", 50, 0)]);
    dated["input"]["lines"][0]["expires"] = json!("2020-05-01");
    purchase.submit(dated);
    assert_eq!(purchase.receipts()[0]["lines"][0]["expires"], "2020-05-01");
    assert!(purchase.is_on_home("stock-expired"));

    // In an alliance another product needs another lot.
    purchase.change_product("YD");
}

#[test]
fn acknowledging_a_members_invoice_names_what_is_missing() {
    let network = TestNetwork::new(1);
    let (purchase, seller) = Purchase::from_member(&network, "FOB", &place("Ningbo", "CNNBO"));
    let billing = json!({ "call": "billing", "subject": purchase.order });
    seller.wait_until(&billing, "the prices", |page| page["order"]["total"] == 80_000);
    let input = json!({ "about": seller.subject("shipment", "S-1"), "number": "I-1", "due": "2099-01-01",
        "vat": { "rate": 1_300, "included": false } });
    sign(
        &seller,
        &seller.call(json!({ "call": "billing-review", "input": input })),
    );
    purchase.buyer.wait_until(&billing, "the invoice", |page| {
        page["invoices"][0]["balance"]["total"] == 90_400
    });
    purchase.receive(&[("YA", 60, 0), ("YB", 20, 0)]);
    let invoice = json!(seller.subject("invoice", "I-1"));
    let amount = open(&seller, &invoice)["timeline"][0]["committed"]["amount"].take();
    let body = json!({ "invoice": invoice, "owed": true, "amount": amount });
    let payload = json!({ "kind": "marketplace.invoice-answered.1", "body": body });
    let review = purchase.buyer.call(json!({ "call": "review", "payloads": [payload] }));
    assert_eq!(
        super::invoice_match::differences(&review["records"][0]["consequences"]),
        ["above-received 160.00 640.00", "invoiced 80 100"]
    );
}

#[test]
fn a_lot_that_gets_another_product_stays_on_its_receipt() {
    Purchase::typed().change_product("YB");
    Purchase::by_file().change_product("YB");
}

#[test]
fn the_order_counts_a_members_goods_once_their_arrival_is_reported() {
    let network = TestNetwork::new(1);
    let hamburg = place("Hamburg", "DEHAM");
    let (purchase, seller) = Purchase::from_member(&network, "DAP", &hamburg);
    let lots = [("YA", 60, 0), ("YB", 20, 10)];
    assert!(has_effect(&purchase.receive(&lots), "uncounted"));
    assert_eq!(purchase.books(), [70, 10, 0]);
    purchase.void();
    assert_eq!(purchase.books(), [0, 0, 0]);
    purchase.receive(&lots);

    let at = json!({ "time": seller.app().workspace().unwrap().clock.now(), "zone": "+01:00" });
    let arrived =
        json!({ "shipment": seller.subject("shipment", "S-1"), "place": hamburg, "at": at, "mode": "vessel" });
    seller.sign("logistics.arrived.1", arrived, json!({}));
    let draft = json!({ "call": "goods-receipt-draft", "order": purchase.order });
    purchase
        .buyer
        .wait_until(&draft, "the arrival", |draft| draft["status"] == "to-complete");
    purchase.receive(&lots);
    assert_eq!(purchase.books(), [70, 10, 80]);
}

#[test]
fn a_receipt_that_the_order_has_not_counted_lessens_the_shortage() {
    let network = TestNetwork::new(1);
    let hamburg = place("Hamburg", "DEHAM");
    let (purchase, seller) = Purchase::from_member(&network, "DAP", &hamburg);
    let buyer = &purchase.buyer;
    let shortage = |request: Value| {
        let review = buyer.call(request);
        let mut effects = review["correction"].as_array().unwrap().iter();
        let effect = effects.find(|effect| effect["code"] == "consequence.purchase-short");
        effect.unwrap()["names"]["after"]["en"].clone()
    };
    purchase.receive(&[("YA", 60, 10)]);
    assert_eq!(shortage(purchase.request(&[("YA", 60, 5)])), "45 pcs");

    let leg = json!({ "from": place("Ningbo", "CNNBO"), "to": hamburg, "mode": "vessel" });
    let planned = json!({ "number": "S-2", "consignor": { "party": seller.party }, "consignee": { "party": buyer.party },
        "orders": [purchase.order], "legs": [leg] });
    seller.sign("logistics.shipment-planned.1", planned, json!({}));
    let shipment = seller.subject("shipment", "S-2");
    pack(&seller, &shipment, &[("YB", 20)]);
    let draft = json!({ "call": "goods-receipt-draft", "order": purchase.order });
    buyer.wait_until(&draft, "the second packing", |draft| {
        draft["lines"][0]["number"] == "YB"
    });
    let mut second = purchase.request(&[("YB", 20, 0)]);
    second["input"]["shipment"] = json!(shipment);
    assert_eq!(shortage(second), "30 pcs");
}

#[test]
fn a_shipped_lot_gets_another_number_day_and_expiry_date_but_not_less_than_has_left() {
    let purchase = Purchase::typed();
    let buyer = &purchase.buyer;
    purchase.receive(&[("YA", 60, 0)]);
    ship(buyer, "OUT", &partner(buyer, "C", "Shop", "DE"), &[("YA", 50)]);
    assert_eq!(
        purchase.refusal(purchase.request(&[("YA", 60, 11)])),
        json!(["purchase.used", "lines"])
    );
    let mut request = purchase.request(&[("AY", 55, 0)]);
    request["input"]["day"] = json!("2025-11-03");
    request["input"]["lines"][0]["lot"] = json!(buyer.subject("lot", "YA"));
    request["input"]["lines"][0]["expires"] = json!("2098-05-01");
    purchase.submit(request);
    assert_eq!(purchase.books(), [5, 0, 55]);
    assert_eq!(purchase.lots(), json!([["AY", 55, 0]]));
    let receipt = &purchase.receipts()[0];
    assert_eq!(receipt["day"], "2025-11-03");
    assert_eq!(receipt["lines"][0]["expires"], "2098-05-01");
}

#[test]
fn too_small_a_receipt_of_a_counted_lot_is_refused_with_its_packing() {
    let purchase = Purchase::typed();
    let buyer = &purchase.buyer;
    purchase.receive(&[("YA", 60, 0)]);
    ship(buyer, "OUT", &partner(buyer, "C", "Shop", "DE"), &[("YA", 50)]);
    let lines = json!([{ "lot": buyer.subject("lot", "YA"), "quantity": pieces(8) }]);
    purchase.submit(json!({ "call": "review-stock-entry", "reason": "count", "lines": lines }));
    let error = buyer.app().call(purchase.request(&[("YA", 40, 0)])).unwrap_err();
    assert_eq!(error["code"], "purchase.used");
    assert_eq!(error["values"]["value"], "YA");
    assert_eq!(error["values"]["expected"], "50 H87");
    assert_eq!(error["values"]["blocker_number"], "OUT");
}

#[test]
fn the_review_of_a_further_delivery_names_the_shortage_and_the_whole_lot() {
    let purchase = Purchase::typed();
    purchase.receive(&[("YA", 60, 0)]);
    let mut further = purchase.request(&[("YA", 25, 0)]);
    further["input"]["shipment"].take();
    let review = purchase.buyer.call(further);
    let effects = review["correction"].as_array().unwrap();
    let figure = |code: &str, name: &str| {
        let effect = effects.iter().find(|effect| effect["code"] == code).unwrap();
        effect["names"][name]["en"].clone()
    };
    assert_eq!(figure("consequence.purchase-short", "after"), "15 pcs");
    assert_eq!(figure("consequence.stock-changes", "before"), "60 pcs");
    assert_eq!(figure("consequence.stock-changes", "after"), "85 pcs");
    assert!(effects.iter().any(|effect| effect["values"]["article"] == "LAMP"));
}

#[test]
fn bad_lines_are_refused_at_their_field() {
    let purchase = Purchase::by_file();
    let refusal = |lots: &[_]| purchase.refusal(purchase.request(lots));
    assert_eq!(refusal(&[]), json!(["purchase.nothing", "lines"]));
    assert_eq!(
        refusal(&[("YA", 5, 6)]),
        json!(["purchase.rejected", "lines.0.rejected"])
    );
    assert_eq!(refusal(&[("", 5, 0)]), json!(["purchase.which-lot", "lines.0.number"]));
    assert_eq!(
        refusal(&[("YA", 5, 0), ("ya", 5, 0)]),
        json!(["purchase.lot-twice", "lines.1.number"])
    );
    let mut request = purchase.request(&[("YA", 5, 0)]);
    request["input"]["day"] = json!("2199-01-01");
    assert_eq!(purchase.refusal(request), json!(["purchase.day", "day"]));
}

#[test]
fn two_clerks_book_a_delivery_once_or_home_says_so() {
    let purchase = Purchase::typed();
    let buyer = &purchase.buyer;
    let mut request = purchase.request(&[("YA", 100, 0)]);
    request["input"]["version"] =
        buyer.call(json!({ "call": "goods-receipt-draft", "order": purchase.order }))["version"].take();
    let second = buyer.call(request.clone());
    purchase.submit(request.clone());
    let signing = json!({ "call": "sign", "review": second["review"], "draft": null });
    assert_eq!(purchase.refusal(signing)[0], "shared.already-exists");
    assert_eq!(purchase.refusal(request.clone())[0], "purchase.received-meanwhile");
    assert_eq!(purchase.books(), [100, 0, 100]);

    request["input"]["version"].take();
    assert!(has_effect(&purchase.submit(request), "repeated"));
    assert!(purchase.is_on_home("receipt-repeated"));
}

#[test]
fn home_lists_a_count_by_product_until_its_lots_are_named_or_the_stock_is_confirmed() {
    let purchase = Purchase::by_file();
    let Purchase { buyer, order, product } = &purchase;
    let shipment = open(buyer, order)["view"]["shipments"][0]["subject"].take();
    let lines = |count| json!([{ "product": product, "received": pieces(count) }]);
    let at = json!({ "time": buyer.app().workspace().unwrap().clock.now(), "zone": "+01:00" });
    let mut count = json!({ "order": order, "shipment": shipment, "lines": lines(80), "at": at });
    buyer.sign("marketplace.received.1", count.clone(), json!({}));
    assert_eq!(purchase.books(), [100, 0, 80]);
    assert!(purchase.is_on_home("receipt-differs"));
    purchase.receive(&[("YA", 60, 0), ("YB", 20, 0)]);
    assert_eq!(purchase.books(), [80, 0, 80]);
    assert!(!purchase.is_on_home("receipt-differs"));

    count["instead"] = lines(80);
    count["lines"] = lines(75);
    buyer.sign("marketplace.received.1", count, json!({}));
    assert!(purchase.is_on_home("receipt-differs"));
    buyer.call(json!({ "call": "goods-receipt-keep-stock", "order": order, "shipment": shipment }));
    assert!(!purchase.is_on_home("receipt-differs"));
    assert_eq!(purchase.books(), [80, 0, 75]);
}

#[test]
fn the_void_of_a_correction_restores_the_lots_before_it() {
    let purchase = Purchase::typed();
    let first = [("YA", 60, 0), ("YB", 20, 10)];
    purchase.receive(&first);
    purchase.receive(&[("YA", 55, 0), ("YC", 30, 0)]);
    let timeline = open(&purchase.buyer, &purchase.order)["timeline"].take();
    let recount = timeline
        .as_array()
        .unwrap()
        .iter()
        .find(|entry| entry["payload"]["body"]["instead"].is_array());
    purchase.submit(json!({ "call": "review-void", "record": recount.unwrap()["id"] }));
    assert_eq!(purchase.lots(), json!(first));
    assert_eq!(purchase.books(), [70, 10, 80]);
}

#[test]
fn a_count_that_included_a_late_receipt_holds() {
    let purchase = Purchase::typed();
    let mut request = purchase.request(&[("YA", 60, 0)]);
    request["input"]["day"] = json!("2025-11-03");
    purchase.submit(request);
    let lines = json!([{ "lot": purchase.buyer.subject("lot", "YA"), "quantity": pieces(100) }]);
    purchase.submit(json!({ "call": "review-stock-entry", "reason": "count", "lines": lines }));
    let mut late = purchase.request(&[("YA", 40, 0)]);
    late["input"]["shipment"].take();
    late["input"]["day"] = json!("2025-11-05");
    assert_eq!(purchase.buyer.call(late.clone())["later_counts"][0]["lot"], "YA");
    late["in_count"] = json!(true);
    purchase.submit(late);
    assert_eq!(purchase.books(), [100, 0, 100]);
}

#[test]
fn a_typed_receipt_of_release_0_2_keeps_its_stock_until_it_is_corrected() {
    let purchase = Purchase::typed();
    let Purchase { buyer, order, product } = &purchase;
    let leg = json!({ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" });
    let planned = json!({ "number": "IN-1", "consignor": { "partner": buyer.subject("partner", "S") },
        "consignee": { "party": buyer.party }, "legs": [leg], "orders": [order] });
    buyer.sign("logistics.shipment-planned.1", planned, json!({}));
    let shipment = buyer.subject("shipment", "IN-1");
    let at = json!({ "time": buyer.app().workspace().unwrap().clock.now(), "zone": "+01:00" });
    let lines = json!([{ "product": product, "received": pieces(55), "rejected": pieces(3) }]);
    let count = json!({ "order": order, "shipment": shipment, "lines": lines, "at": at });
    buyer.sign("marketplace.received.1", count, json!({}));
    // That release made a lot of the accepted goods only.
    make(buyer, "YT", product, 52);
    let booked =
        json!({ "origin": "CN", "at": at, "lots": [{ "product": product, "lot": buyer.subject("lot", "YT") }] });
    buyer.sign(
        "supply-chain.annotated.1",
        json!({ "about": shipment }),
        json!({ "receipt_lots": [[order, booked]] }),
    );
    assert_eq!(purchase.books(), [52, 0, 55]);
    assert_eq!(purchase.lots(), json!([["YT", 55, 3]]));
    assert!(!purchase.is_on_home("receipt-differs"));

    purchase.receive(&[("YT", 50, 3)]);
    assert_eq!(purchase.books(), [47, 3, 50]);
    purchase.void();
    assert_eq!(purchase.books(), [0, 0, 0]);
}

#[test]
fn a_count_that_included_a_correction_holds_in_every_channel() {
    for purchase in [Purchase::typed(), Purchase::by_file()] {
        purchase.receive(&[("YA", 60, 0)]);
        let lines = json!([{ "lot": purchase.buyer.subject("lot", "YA"), "quantity": pieces(50) }]);
        purchase.submit(json!({ "call": "review-stock-entry", "reason": "count", "lines": lines }));
        let mut request = purchase.request(&[("YA", 52, 2)]);
        request["in_count"] = json!(true);
        purchase.submit(request);
        assert_eq!(purchase.books(), [50, 2, 52]);
    }
}
