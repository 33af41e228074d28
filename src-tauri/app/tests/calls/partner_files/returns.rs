//! Goods that a customer sends back by file return to their own lot, once.

use super::*;

/// A sale of 100 of the 150 batteries of lot B-1, which the buyer has from our file.
struct Sale {
    seller: Machine,
    buyer: Machine,
    customer: Value,
    supplier: Value,
    order: Value,
    purchase: Value,
    delivery: String,
    lot: String,
}

fn deliver(firm: &Machine, shipment: &Value) {
    let view = open(firm, shipment)["view"].take();
    let end = &view["legs"][0]["to"];
    let at = json!({ "time": firm.app().workspace().unwrap().clock.now(), "zone": "+08:00" });
    let arrived = json!({ "shipment": shipment, "place": end, "at": at, "mode": "vessel", "reported": true });
    firm.sign("logistics.arrived.1", arrived, json!({}));
    let delivered = json!({ "shipment": shipment, "place": end, "at": at, "packages": 1 });
    firm.sign("logistics.delivered.1", delivered, json!({}));
}

fn shipment_in(report: &Value) -> Value {
    let mut entries = report["entries"].as_array().unwrap().iter();
    entries.find(|entry| entry["kind"] == "shipment").unwrap()["id"].clone()
}

fn count(quantity: &Value) -> i64 {
    quantity["value"].as_i64().unwrap_or(0)
}

impl Sale {
    fn new() -> Self {
        let sale = Self::undelivered();
        deliver(&sale.seller, &json!(sale.delivery));
        sale
    }

    /// The seller has not recorded the delivery.
    fn undelivered() -> Self {
        let seller = firm("Ningbo Cells", "CN");
        let buyer = firm("Rhein Import", "DE");
        let customer = partner(&seller, "B", "Rhein Import", "DE");
        let supplier = partner(&buyer, "S", "Ningbo Cells", "CN");
        make(&seller, "B-1", &product(&seller, "BAT", "Battery"), 150);
        let order = super::trade::order(&seller, "sale", &customer, "BAT");
        let purchase = take(&buyer, &send(&seller, &order, &customer))["entries"][0]["id"].take();
        let delivery = plan(&seller, "S-1", &customer, Some(&order));
        pack(&seller, &delivery, &[("B-1", 100)]);
        let report = take(&buyer, &send(&seller, &json!(delivery), &customer));
        deliver(&buyer, &shipment_in(&report));
        Self {
            lot: seller.subject("lot", "B-1"),
            seller,
            buyer,
            customer,
            supplier,
            order,
            purchase,
            delivery,
        }
    }

    /// The buyer's shipment.
    fn send_back(&self, count: i64) -> Value {
        let goods = json!([{ "lot": self.buyer.subject("lot", "B-1"), "accepted": pieces(count) }]);
        let review = json!({ "call": "review-supplier-return", "order": self.purchase, "goods": goods });
        sign(&self.buyer, &self.buyer.call(review));
        let returnable = json!({ "call": "supplier-returnable", "order": self.purchase });
        self.buyer.call(returnable)["returns"]
            .as_array()
            .unwrap()
            .last()
            .unwrap()["subject"]
            .clone()
    }

    fn file_of(&self, shipment: &Value) -> Value {
        send(&self.buyer, shipment, &self.supplier)
    }

    /// Like the file of an earlier release, plain evidence gives only the lot's number.
    fn unnamed_file_of(&self, shipment: &Value) -> Value {
        plain_evidence(&self.buyer, shipment, &self.supplier)
    }

    fn import(&self, file: &Value, mut choices: Value) -> Result<Value, Value> {
        let preview = json!({ "call": "partner-file-preview", "file": file });
        choices["code"] = self.seller.call(preview)["code"].take();
        let request = json!({ "call": "partner-file-import", "name": "mail", "file": file, "choices": choices });
        self.seller.app().call(request)
    }

    fn typed_return(&self, count: i64) -> Value {
        let goods = json!([{ "subject": self.lot, "quantity": pieces(count), "received_in": self.delivery }]);
        json!({ "call": "return-review", "order": self.order, "goods": goods })
    }

    /// A return that the clerk types although a file has announced it.
    fn announced_return(&self, count: i64) -> Value {
        let mut request = self.typed_return(count);
        request["same_as_file"] = json!(true);
        request
    }

    fn enter(&self, request: Value) {
        sign(&self.seller, &self.seller.call(request));
    }

    fn recall(&self) -> Value {
        let terms = json!({ "hazard": "serious", "reason": { "en": "Fire" }, "instruction": { "en": "Stop" } });
        let request = json!({ "call": "recall-review", "scope": { "subjects": [self.lot] }, "terms": terms });
        recalls::recall(&self.seller, request)
    }

    /// Of the product: on hand, in transit to us, and with the customer.
    fn places(&self) -> [i64; 3] {
        let product = self.seller.subject("product", "BAT");
        let stock = self.seller.call(json!({ "call": "stock-on-hand", "subject": product }));
        let returnable = json!({ "call": "returnable-lots", "order": self.order });
        let held = self.seller.call(returnable);
        [
            &stock["totals"][0],
            &stock["under_way"][0],
            &held[0]["goods"]["quantity"],
        ]
        .map(count)
    }

    /// How much may be picked without being named.
    fn pickable(&self) -> i64 {
        let workspace = self.seller.app().workspace().unwrap();
        let products = [self.seller.subject("product", "BAT").parse().unwrap()].into();
        let today = workspace::query::days::today(&workspace);
        let found =
            goods::supply_chain::inventory::picking::candidates(&workspace, &products, workspace.clock.now(), today);
        let free = found.unwrap().into_iter().filter(|one| one.obstacle.is_none());
        free.map(|one| one.left / 1_000_000).sum()
    }

    fn task(&self) -> Option<Value> {
        let home = self.seller.call(json!({ "call": "home" }));
        let mut tasks = home["now"].as_array().unwrap().iter();
        tasks.find(|task| task["code"] == "bought-return").cloned()
    }

    /// Leaves a return as earlier releases stored it, a purchase that nobody has confirmed, and delivers it.
    fn take_as_purchase(&self, count: i64) -> (Value, Value) {
        let file = self.unnamed_file_of(&self.send_back(count));
        let shipment = shipment_in(&self.import(&file, json!({ "returned": false })).unwrap());
        let records = self.seller.call(json!({ "call": "records", "offset": 0, "limit": 50 }));
        let mut links = records["records"].as_array().unwrap().iter();
        let is_link =
            |one: &&Value| one["payload"]["body"]["about"] == shipment && one["private"]["exchange_links"].is_object();
        let confirmed = links.find(is_link).unwrap();
        let unconfirmed = confirmed["private"]
            .to_string()
            .replace(r#""is_purchase":true"#, r#""is_purchase":false"#);
        let body = confirmed["payload"]["body"].clone();
        self.seller
            .sign("parties.annotated.1", body, serde_json::from_str(&unconfirmed).unwrap());
        deliver(&self.seller, &shipment);
        (file, shipment)
    }
}

#[test]
fn recalled_goods_come_back_to_their_lot_and_stay_blocked() {
    let sale = Sale::new();
    let id = sale.recall();
    let file = sale.file_of(&sale.send_back(95));
    let report = sale.import(&file, json!({})).unwrap();
    assert_eq!(outcomes(&report), "shipment new, return new");
    assert_eq!(report["entries"][1]["id"], sale.lot);
    assert_eq!(sale.places(), [50, 95, 5]);
    deliver(&sale.seller, &shipment_in(&report));
    assert_eq!(outcomes(&take(&sale.seller, &file)), "shipment same, return same");
    assert_eq!(sale.places(), [145, 0, 5]);
    assert_eq!(sale.pickable(), 0);
    let holdings = recalls::case(&sale.seller, &id)["holdings"].take();
    assert_eq!(holdings["gaps"], json!([]));
    let impact = json!({ "call": "recall-impact", "scope": { "subjects": [sale.lot] } });
    assert_eq!(sale.seller.call(impact)["lots"][0]["returned"], pieces(95));
    assert_eq!(sale.task(), None);
    assert_eq!(open(&sale.seller, &sale.order)["view"]["closed"], true);
}

#[test]
fn only_the_supplier_learns_its_id_of_a_lot() {
    let sale = Sale::new();
    let dealer = partner(&sale.buyer, "D", "Dealer", "DE");
    let resale = ship(&sale.buyer, "OUT", &dealer, &[("B-1", 5)]);
    let names_lot = |file: Value| {
        let bytes = base::convert::decode_base64(file.as_str().unwrap(), "").unwrap();
        String::from_utf8(bytes).unwrap().contains(&sale.lot)
    };
    assert!(!names_lot(send(&sale.buyer, &resale, &dealer)));
    assert!(!names_lot(send(&sale.buyer, &resale, &sale.supplier)));
    assert!(names_lot(sale.file_of(&sale.send_back(5))));
}

#[test]
fn a_return_that_is_typed_after_its_file_counts_once() {
    let sale = Sale::new();
    let first = take(&sale.seller, &sale.file_of(&sale.send_back(10)));
    deliver(&sale.seller, &shipment_in(&first));
    sale.enter(sale.announced_return(10));
    assert_eq!(sale.places(), [60, 0, 90]);

    let file = sale.file_of(&sale.send_back(20));
    take(&sale.seller, &file);
    let mut typed = sale.typed_return(3);
    let question = sale.seller.app().call(typed.clone()).unwrap_err();
    assert_eq!(question["code"], "sales.return-in-file");
    typed["same_as_file"] = json!(false);
    sale.enter(typed);
    assert_eq!(sale.places(), [63, 20, 67]);

    let counted = sale.announced_return(19);
    sale.enter(counted.clone());
    let again = take(&sale.seller, &file);
    assert_eq!(again["entries"][1]["advised"], json!([["B-1", pieces(20)]]));
    assert_eq!(sale.places(), [82, 0, 68]);
    let twice = sale.seller.app().call(counted).unwrap_err();
    assert_eq!(twice["code"], "sales.return-not-in-file");
}

#[test]
fn a_file_that_follows_the_typed_return_adds_nothing() {
    let sale = Sale::new();
    let file = sale.file_of(&sale.send_back(10));
    sale.enter(sale.typed_return(10));
    let report = take(&sale.seller, &file);
    assert!(
        outcomes(&report).ends_with("return same, partner-file.matched"),
        "{report}"
    );
    assert_eq!(sale.places(), [60, 0, 90]);

    let second = take(&sale.seller, &sale.file_of(&sale.send_back(10)));
    assert_eq!(outcomes(&second), "shipment new, return new");
    deliver(&sale.seller, &shipment_in(&second));
    sale.enter(sale.announced_return(10));

    let rest = sale.file_of(&sale.send_back(80));
    sale.enter(sale.typed_return(79));
    let preview = sale
        .seller
        .call(json!({ "call": "partner-file-preview", "file": rest }));
    assert!(outcomes(&preview).contains("partner-file.may-be-entered"), "{preview}");
    let typed = &preview["shipment"]["candidates"][0]["shipment"];
    sale.import(&rest, json!({ "shipment": typed })).unwrap();
    assert_eq!(sale.places(), [149, 0, 1]);
}

#[test]
fn a_revised_or_cancelled_return_replaces_the_earlier_one() {
    let sale = Sale::undelivered();
    let back = sale.send_back(100);
    let first = take(&sale.seller, &sale.file_of(&back));
    assert_eq!(
        outcomes(&first),
        "shipment new, return new, partner-file.return-delivered"
    );
    assert_eq!(sale.places(), [50, 100, 0]);

    let timeline = open(&sale.buyer, &back)["timeline"].take();
    let record_of = |kind: &str| {
        let mut records = timeline.as_array().unwrap().iter();
        records.find(|one| one["payload"]["kind"] == kind).unwrap().clone()
    };
    let packing = record_of("logistics.packed.1");
    let mut body = packing["payload"]["body"].clone();
    body["packages"][0]["contents"][0]["quantity"] = pieces(90);
    let corrected = json!({ "call": "review", "payloads": [{ "kind": "logistics.packed.1", "body": body }],
        "private": [{}], "corrects": { "record": packing["id"] } });
    sign(&sale.buyer, &sale.buyer.call(corrected));
    let revised = take(&sale.seller, &sale.file_of(&back));
    assert!(outcomes(&revised).ends_with("return changed"), "{revised}");
    assert_eq!(sale.places(), [50, 90, 10]);

    let void = json!({ "call": "review-void", "record": record_of("logistics.shipment-planned.1")["id"] });
    sign(&sale.buyer, &sale.buyer.call(void));
    take(&sale.seller, &sale.file_of(&back));
    assert_eq!(sale.places(), [50, 0, 100]);
}

#[test]
fn a_file_with_only_our_lot_number_asks() {
    let sale = Sale::new();
    let file = sale.unnamed_file_of(&sale.send_back(10));
    let preview = sale
        .seller
        .call(json!({ "call": "partner-file-preview", "file": file }));
    assert_eq!(preview["may_be_returned"], json!(["B-1"]));
    let question = sale.import(&file, json!({})).unwrap_err();
    assert_eq!(question["code"], "partner-file.may-be-returned");
    sale.import(&file, json!({ "returned": true })).unwrap();
    sale.import(&file, json!({})).unwrap();
    assert_eq!(sale.places(), [50, 10, 90]);

    let other = sale.unnamed_file_of(&sale.send_back(7));
    let bought = sale.import(&other, json!({ "returned": false })).unwrap();
    assert_eq!(outcomes(&bought), "shipment new, lot new");
    sale.import(&other, json!({})).unwrap();
    assert_eq!(sale.places(), [50, 17, 90]);
    assert_eq!(sale.task(), None);
}

#[test]
fn no_more_comes_back_than_the_sender_has_got() {
    let sale = Sale::new();
    sale.enter(sale.typed_return(30));
    let file = sale.file_of(&sale.send_back(80));
    let question = sale.import(&file, json!({ "shipment": "new" })).unwrap_err();
    assert_eq!(question["code"], "partner-file.may-be-returned");
    let choices = json!({ "shipment": "new", "returned": true });
    let report = sale.import(&file, choices).unwrap();
    assert_eq!(
        outcomes(&report),
        "shipment new, return new, lot new, partner-file.return-exceeds"
    );
    assert_eq!(report["entries"][1]["goods"], json!([["BAT", pieces(70)]]));
    assert_eq!(report["entries"][2]["goods"], json!([["BAT", pieces(10)]]));
    sale.import(&file, json!({})).unwrap();
    assert_eq!(sale.places(), [80, 80, 0]);
}

#[test]
fn a_suppliers_replacement_is_no_return() {
    let sale = Sale::new();
    take(&sale.seller, &sale.file_of(&sale.send_back(10)));
    let replacement = ship(&sale.seller, "S-2", &sale.customer, &[("B-1", 10)]);
    let report = take(&sale.buyer, &send(&sale.seller, &replacement, &sale.customer));
    assert_eq!(outcomes(&report), "shipment new, lot new");
    assert!(
        !sale
            .buyer
            .call(json!({ "call": "home" }))
            .to_string()
            .contains("bought-return")
    );
}

#[test]
fn goods_that_came_back_as_a_purchase_are_named_held_back_and_put_right() {
    let sale = Sale::new();
    let (file, shipment) = sale.take_as_purchase(95);
    let dealer = partner(&sale.seller, "D", "Dealer", "PL");
    deliver(&sale.seller, &ship(&sale.seller, "S-2", &dealer, &[("B-1/2", 60)]));
    let id = sale.recall();
    assert_eq!(sale.pickable(), 0);
    let gaps = || recalls::case(&sale.seller, &id)["holdings"]["gaps"].take();
    assert_eq!(gaps()[0]["code"], "possibly-same-lot");
    assert_eq!(sale.task().unwrap()["subject"], shipment);

    sale.enter(json!({ "call": "review-bought-return", "shipment": shipment, "returned": true }));
    sale.import(&file, json!({})).unwrap();
    assert_eq!(sale.places(), [85, 0, 5]);
    assert_eq!((sale.task(), gaps(), sale.pickable()), (None, json!([]), 0));
    let customers = recalls::case(&sale.seller, &id)["holdings"]["customers"].take();
    let mut customers = customers.as_array().unwrap().iter();
    let dealer = customers.find(|one| one["name"]["en"] == "Dealer").unwrap();
    assert_eq!(dealer["amounts"][0]["affected"], pieces(60));
}

#[test]
fn a_purchase_that_repeats_a_typed_return_is_removed_or_confirmed() {
    let sale = Sale::new();
    let (file, shipment) = sale.take_as_purchase(95);
    sale.enter(sale.typed_return(95));
    assert_eq!(sale.places(), [240, 0, 5]);
    sale.enter(json!({ "call": "review-bought-return", "shipment": shipment, "returned": true }));
    sale.import(&file, json!({})).unwrap();
    assert_eq!(sale.places(), [145, 0, 5]);

    let (_, shipment) = sale.take_as_purchase(2);
    sale.enter(json!({ "call": "review-bought-return", "shipment": shipment, "returned": false }));
    assert_eq!((sale.task(), sale.places()), (None, [147, 0, 5]));
}

#[test]
fn a_suppliers_serial_numbers_are_shipped_on() {
    let sale = Sale::undelivered();
    let range = json!({ "range": { "first": "V0001", "count": 150 } });
    sale.seller
        .call(json!({ "call": "serials-issue", "subject": sale.lot, "source": range }));
    let save = |firm: &Machine, shipment: &Value, text: &str| {
        firm.app()
            .call(json!({ "call": "shipment-serials-save", "shipment": shipment, "text": text }))
    };
    save(&sale.seller, &json!(sale.delivery), "V0001..V0060").unwrap();
    take(&sale.buyer, &send(&sale.seller, &json!(sale.delivery), &sale.customer));
    let to_dealer = partner(&sale.buyer, "D", "Dealer", "DE");
    let resale = ship(&sale.buyer, "OUT", &to_dealer, &[("B-1", 5)]);
    assert_eq!(
        save(&sale.buyer, &resale, "V0061").unwrap_err()["code"],
        "serials.not-packed"
    );
    let lines = save(&sale.buyer, &resale, "V0001..V0005").unwrap();
    assert_eq!(lines[0]["runs"], json!(["V0001..V0005"]));

    let dealer = firm("Dealer", "DE");
    take(&dealer, &send(&sale.buyer, &resale, &to_dealer));
    let found = dealer.call(json!({ "call": "search", "text": "V0003", "limit": 10 }));
    assert_eq!(found["rows"][0]["subject"], dealer.subject("lot", "B-1"));
}

#[test]
fn a_file_tells_that_a_shipment_has_returned_to_its_sender() {
    let sale = Sale::undelivered();
    let time = sale.seller.app().workspace().unwrap().clock.now();
    let entry = json!({ "kind": "returned", "place": "CNNGB", "time": time, "containers": [] });
    sale.enter(json!({ "call": "review-status", "shipment": sale.delivery, "entry": entry }));
    let file = send(&sale.seller, &json!(sale.delivery), &sale.customer);
    let shipment = shipment_in(&take(&sale.buyer, &file));
    let progress = sale
        .buyer
        .call(json!({ "call": "shipment-progress", "shipment": shipment }));
    let mut history = progress["containers"][0]["history"].as_array().unwrap().iter();
    assert!(history.any(|line| line["kind"] == "returned"), "{progress}");
}
