//! Tests correcting packings, journeys and counts, and shipping several orders together.

use super::*;

fn day(day: u32) -> Value {
    json!({ "time": format!("2026-02-{day:02}T04:00:00.000Z"), "zone": "+08:00" })
}

fn effects(review: &Value) -> String {
    column(&review["correction"], "/code").to_string()
}

impl Factory {
    /// Ships a draft in cartons of ten on the 1st.
    fn ship_as(&self, number: &str, mut input: Value) -> Value {
        (input["legs"], input["number"], input["at"]) = (sea_route(), json!(number), day(1));
        for row in input["rows"].as_array_mut().unwrap() {
            row["per_carton"] = json!("10");
        }
        self.ship(&input)
    }

    fn event(&self, kind: &str, on: u32, more: (&str, Value)) -> Value {
        let end = if kind == "departed" { "from" } else { "to" };
        let mut body = json!({ "shipment": self.own("shipment", "S"), "place": sea_route()[0][end], "at": day(on) });
        body[more.0] = more.1;
        record(&format!("logistics.{kind}"), body)
    }

    fn sail(&self) {
        let events =
            [("departed", 2), ("arrived", 20)].map(|(kind, on)| self.event(kind, on, ("mode", json!("vessel"))));
        self.sign(json!(events), json!([]));
    }

    /// The id of the newest record of a kind in a subject's timeline.
    fn newest(&self, of: &str, number: &str, kind: &str) -> Value {
        let page = self.call(json!({ "call": "open", "subject": self.own(of, number) }));
        let mut entries = page["timeline"].as_array().unwrap().iter();
        entries
            .rfind(|entry| entry["payload"]["kind"] == format!("{kind}.1"))
            .unwrap()["id"]
            .clone()
    }

    fn void(&self, record: &Value) -> Value {
        let review = self.call(json!({ "call": "review-void", "record": record }));
        self.sign_review(&review);
        review
    }

    fn repack(&self, edit: impl FnOnce(&mut Value)) -> Value {
        let mut draft = self.call(json!({ "call": "packing-draft", "subject": self.own("shipment", "S") }));
        edit(&mut draft["input"]);
        let corrects = json!({ "record": draft["packing"] });
        let request = json!({ "call": "packing-review", "input": draft["input"], "corrects": corrects });
        let review = self.call(crate::testing::answer_shortfall(&self.app, request));
        self.sign_review(&review["review"]);
        assert_eq!(
            self.call(json!({ "call": "packing-list", "shipment": review["shipment"] })),
            review["list"]
        );
        review
    }

    fn left(&self, lot: &str) -> Value {
        self.view("lot", lot)["left"]["value"].take()
    }

    fn unshipped(&self, order: &str) -> Value {
        self.call(json!({ "call": "shipped", "order": self.own("order", order) }))["lines"][0]["open"]["value"].take()
    }

    fn listed(&self, of: &str, number: &str) -> Value {
        self.call(json!({ "call": "open", "subject": self.own(of, number) }))["row"].take()
    }

    fn recalled_from_customers(&self, lot: &str) -> Value {
        let preview = self.call(json!({ "call": "recall-preview", "scope": { "subjects": [self.own("lot", lot)] } }));
        column(&preview["customers"], "/amounts/0/affected/value")
    }
}

#[test]
fn an_erased_customer_leaves_the_marks_and_the_measures_stay() {
    let factory = Factory::new(1);
    factory.lot("L", "P1", 100, 5);
    let mut input = factory.order("A", &[40]);
    input["rows"][0]["gross_grams"] = json!(5_000);
    factory.ship_as("S", input);
    let list = || factory.call(json!({ "call": "packing-list", "shipment": factory.own("shipment", "S") }));
    let mut expected = list();
    let marks = expected["marks"].as_str().unwrap().to_owned();
    expected["marks"] = json!(marks.strip_prefix("TEST FIRM\n").unwrap());

    let customer = factory.own("partner", "K");
    let preview = factory.call(json!({ "call": "erase-preview", "subject": customer }));
    let mentions = preview["mentions"].as_array().unwrap().iter();
    let by_default = mentions.filter(|mention| mention["retained"] == false);
    let chosen = Vec::from_iter(by_default.map(|mention| &mention["field"]));
    factory.call(json!({ "call": "erase", "subject": customer, "mentions": chosen }));
    assert_eq!(list(), expected);
    let workspace = factory.app.workspace().unwrap();
    let has_name = |opening: &ledger::Opening| opening.value.to_string().contains("TEST FIRM").then_some(());
    assert!(
        workspace
            .private
            .find_own(&workspace.party(), has_name)
            .unwrap()
            .is_empty()
    );
}

#[test]
fn short_load_is_corrected_before_departure_on_the_way_and_after_delivery() {
    let factory = Factory::new(1);
    factory.lot("A", "P1", 100, 1);
    factory.ship_as("S", factory.order("SO-1", &[2_000]));
    let review = factory.repack(|input| input["rows"][0]["to"] = json!(190));
    assert!(effects(&review["review"]).contains("unpacked-made"));
    assert_eq!(
        [factory.left("A"), factory.left("S-1"), factory.unshipped("SO-1")],
        [0, 100, 100]
    );

    factory.sail();
    let terms = factory.call(json!({ "call": "recall-templates" }))[0]["terms"].take();
    let scope = json!({ "subjects": [factory.own("lot", "A")] });
    factory.sign_review(&factory.call(json!({ "call": "recall-review", "scope": scope, "terms": terms }))["review"]);
    let customers = || column(&factory.call(json!({ "call": "recall-cases" })), "/customers");
    factory.repack(|input| (input["rows"][0]["from"], input["bill_of_lading"]) = (json!(3), json!("BL")));
    assert_eq!(factory.recalled_from_customers("A"), json!([80]));
    factory.sign(
        json!([factory.event("delivered", 21, ("packages", json!(188)))]),
        json!([]),
    );
    assert_eq!(customers(), json!([1]));
    let review = factory.repack(|input| input["rows"][0]["from"] = json!(11));
    assert_eq!(customers(), json!([0]));
    assert!(effects(&review["review"]).contains("unpacked-recalled"));
    let view = factory.view("shipment", "S");
    let row = factory.listed("shipment", "S");
    assert_eq!(column(&view["movements"], "/at"), json!([1, 2, 20, 21].map(day)));
    assert_eq!(
        json!([row["status"], row["recalled"], row["discrepancy"]]),
        json!(["delivered", false, null])
    );
    assert_eq!(factory.recalled_from_customers("A"), json!([]));
    assert_eq!(
        factory.call(json!({ "call": "trace", "subject": factory.own("lot", "A") }))["edges"],
        json!([])
    );

    // The recalled lot stays behind.
    let rest = factory.ship_as("S2", factory.draft("order", "SO-1"));
    assert_eq!(column(&rest["made"], "/quantity/value"), json!([100]));
    factory.void(&factory.newest("shipment", "S2", "logistics.shipment-planned"));
    assert_eq!(factory.view("shipment", "S2")["stage"], "cancelled");
    assert_eq!([factory.left("S-1"), factory.unshipped("SO-1")], [100, 200]);
    assert_eq!(factory.recalled_from_customers("S-1"), json!([1_800]));
    assert_equals_rebuilt(&factory.app);
}

#[test]
fn journey_and_counts_are_corrected_and_move_to_the_right_order() {
    let factory = Factory::new(1);
    factory.ship_as("S", factory.order("SO-1", &[100]));
    factory.sail();
    let shipment = factory.own("shipment", "S");
    let newest = |kind| factory.newest("shipment", "S", kind);
    factory.sign(
        json!([factory.event("delivered", 21, ("packages", json!(10)))]),
        json!([]),
    );
    for (kind, name, on) in [
        ("logistics.departed", "departed", 3),
        ("logistics.arrived", "arrived", 19),
    ] {
        let payloads = [factory.event(name, on, ("mode", json!("barge")))];
        factory.sign_review(
            &factory.call(json!({ "call": "review", "payloads": payloads, "corrects": { "record": newest(kind) } })),
        );
    }
    assert_eq!(
        column(&factory.view("shipment", "S")["movements"], "/at"),
        json!([1, 3, 19, 21].map(day))
    );
    assert_eq!(factory.listed("shipment", "S")["transport"]["departed"], "2026-02-03");
    assert_eq!(factory.view("order", "SO-1")["shipments"][0]["arrived"], day(3)["time"]);

    let lines = json!([{ "product": factory.own("product", "P1"), "received": pieces(90) }]);
    let received =
        json!({ "order": factory.own("order", "SO-1"), "shipment": shipment, "lines": lines, "at": day(21) });
    factory.sign(json!([record("marketplace.received", received)]), json!([]));
    factory.void(&newest("logistics.delivered"));
    assert_eq!(factory.view("shipment", "S")["holder"]["party"], factory.us);
    assert_eq!(factory.unshipped("SO-1"), 0);

    factory.call(json!({ "call": "count-sign", "of": { "shipment": shipment }, "input": { "unscanned": 7 } }));
    let receipts = || factory.call(json!({ "call": "receipts", "shipment": shipment }))["receipts"].take();
    for (counted, missing) in [(9, json!(1)), (10, Value::Null)] {
        let corrects = json!({ "record": receipts()[0]["record"] });
        factory.sign_review(
            &factory.call(json!({ "call": "count-correct", "corrects": corrects, "input": { "unscanned": counted } })),
        );
        let row = factory.listed("shipment", "S");
        assert_eq!(
            json!([row["status"], row["discrepancy"]["missing"]]),
            json!(["delivered", missing])
        );
        assert_eq!(column(&receipts(), "/receipt/counted"), json!([counted]));
    }
    factory.void(&receipts()[0]["record"]);
    assert_eq!(factory.view("shipment", "S")["stage"], "at-place");

    factory.order("SO-2", &[100]);
    factory.repack(|input| (input["orders"], input["number"]) = (json!([factory.own("order", "SO-2")]), json!("S2")));
    assert_eq!(
        column(&factory.view("shipment", "S2")["movements"], "/at"),
        json!([1, 3, 19].map(day))
    );
    assert_eq!(["SO-1", "SO-2"].map(|order| factory.unshipped(order)), [100, 0]);
    assert_eq!(
        ["SO-1", "SO-2"].map(|order| factory.listed("order", order)["status"].take()),
        ["agreed", "delivered"]
    );
    assert_equals_rebuilt(&factory.app);
}

#[test]
fn two_orders_of_one_product_share_a_shipment() {
    let factory = Factory::new(1);
    let mut first = factory.order("A", &[100]);
    first["rows"][0]["quantity"] = json!("60");
    factory.ship_as("S0", first);
    factory.order("B", &[50]);
    let orders = ["A", "B"].map(|number| factory.own("order", number));
    let mut input =
        factory.call(json!({ "call": "packing-draft", "subject": orders[0], "orders": orders }))["input"].take();
    assert_eq!(column(&input["rows"], "/quantity"), json!(["40", "50"]));
    assert_eq!(input["marks"], "TEST FIRM\nA, B\nC/NO. 1-UP");
    input["rows"][0]["quantity"] = json!("30");
    factory.ship_as("S", input);
    let open = || ["A", "B"].map(|order| factory.unshipped(order));
    assert_eq!(open(), [10, 0]);
    let mut input = factory.draft("shipment", "S");
    assert_eq!(column(&input["rows"], "/order"), json!(["A", "B"]));
    input["rows"][1]["order"] = json!("C");
    assert_eq!(factory.refusal(&input), json!(["packing.order", "rows.1.order"]));
    input["rows"][1]["order"] = Value::Null;
    factory.ship(&input);
    assert_eq!(open(), [0, 10]);

    // A cancelled shipment keeps its number.
    let rest = factory.draft("order", "B");
    assert_eq!(rest["marks"], "TEST FIRM\nB\nC/NO. 1-UP");
    let number = rest["number"].as_str().unwrap();
    factory.ship(&rest);
    factory.void(&factory.newest("shipment", number, "logistics.shipment-planned"));
    factory.ship(&factory.draft("order", "B"));
    assert_eq!(open(), [0, 0]);
}

#[test]
#[ignore = "long: fills a large ledger"]
fn large_packings_and_receipts_are_voided() {
    let factory = Factory::new(64);
    factory.ship_as("S", factory.order("SO-1", &[10; 64]));
    factory.sail();
    // From reservations to a record that writes 64 subjects, and from that to an ordinary one.
    for (gone, step) in [("S-64", "logistics.released.1"), ("S-63", "\"rest\":true")] {
        let review = factory.repack(|input| drop(input["rows"].as_array_mut().unwrap().pop()));
        assert!(
            column(&review["review"]["records"], "/payload")
                .to_string()
                .contains(step),
            "{step}"
        );
        assert_eq!([factory.left(gone), factory.left("S-9")], [10, 0]);
        assert_eq!(factory.view("lot", gone)["shipments"], json!([]));
    }
    assert_eq!(factory.recalled_from_customers("S-9"), json!([10]));
    let before = factory.view("order", "SO-1");
    let lines = json!([{ "product": factory.own("product", "P1"), "received": pieces(9) }]);
    let received =
        json!({ "order": before["subject"], "shipment": factory.own("shipment", "S"), "lines": lines, "at": day(21) });
    factory.sign(json!([record("marketplace.received", received)]), json!([]));
    factory.void(&factory.newest("order", "SO-1", "marketplace.received"));
    assert_eq!(factory.view("order", "SO-1"), before);
    assert_equals_rebuilt(&factory.app);
}

#[test]
fn a_corrected_carton_is_proposed_for_the_next_shipment() {
    let factory = Factory::new(1);
    factory.ship_as("S", factory.order("SO-1", &[100]));
    factory.repack(|input| input["rows"][0]["net_grams"] = json!(25_000));
    assert_eq!(factory.order("SO-2", &[100])["rows"][0]["net_grams"], 25_000);
}

#[test]
fn a_split_takes_cartons_and_seals_along_and_leaves_stock_and_order() {
    let factory = Factory::new(1);
    factory.lot("L", "P1", 100, 1);
    let mut input = factory.order("O", &[100]);
    input["containers"] = json!([{ "number": CONTAINER, "seal": "A" }, { "number": "CSNU6101003", "seal": "B" }]);
    let row = |cartons: u32, container: &str| json!({ "product": factory.own("product", "P1"), "cartons": cartons, "gross_grams": 5000, "container": container });
    input["rows"] = json!([row(6, CONTAINER), row(4, "CSNU6101003")]);
    let whole = factory.ship_as("S", input)["list"].take();
    factory.sail();
    factory.recall("lot", "L");
    let list =
        |number: &str| factory.call(json!({ "call": "packing-list", "shipment": factory.own("shipment", number) }));
    let split = json!({ "call": "review-split", "shipment": factory.own("shipment", "S"), "input": { "containers": [CONTAINER] } });
    factory.sign_review(&factory.call(split));
    for (number, seal, grams) in [("S", "B", 20_000), ("S-2", "A", 30_000)] {
        let containers = list(number)["containers"].take();
        let row = factory.listed("shipment", number);
        assert_eq!(
            json!([
                column(&containers, "/seal"),
                containers[0]["totals"]["gross_grams"],
                row["status"],
                row["recalled"]
            ]),
            json!([[seal], grams, "at-place", true])
        );
    }
    assert_eq!([factory.left("L"), factory.unshipped("O")], [0, 0]);
    factory
        .sign_review(&factory.call(json!({ "call": "review-split-undo", "shipment": factory.own("shipment", "S-2") })));
    assert_eq!(list("S"), whole);
    assert_eq!([factory.left("L"), factory.unshipped("O")], [0, 0]);
    assert_equals_rebuilt(&factory.app);
}

#[test]
fn a_departed_packing_is_corrected_to_the_recalled_lot_that_left() {
    let factory = Factory::new(1);
    factory.lot("BAD", "P1", 20, 1);
    factory.lot("GOOD", "P1", 70, 2);
    factory.recall("lot", "BAD");
    let mut input = factory.order("SO-1", &[20]);
    input["legs"] = sea_route();
    input["number"] = json!("S");
    input["rows"][0]["per_carton"] = json!("10");
    let mut named = input.clone();
    named["rows"][0]["lot"] = json!("BAD");
    assert_eq!(factory.refusal(&named)[0], "packing.recalled");
    factory.ship(&input);
    let mut departure = factory.event("departed", 2, ("mode", json!("vessel")));
    departure["body"]["at"] = factory.view("shipment", "S")["movements"][0]["at"].take();
    factory.sign(json!([departure]), json!([]));

    let review = factory.repack(|input| input["rows"][0]["lot"] = json!("BAD"));
    assert!(review.to_string().contains("consequence.concern-recall"));
    assert_eq!([factory.left("BAD"), factory.left("GOOD")], [0, 70]);
    assert_eq!(factory.recalled_from_customers("BAD"), json!([20]));
}

#[test]
fn a_packing_before_the_recall_takes_the_lot_only_by_name() {
    let factory = Factory::new(1);
    factory.lot("BAD", "P1", 50, 1);
    factory.recall("lot", "BAD");
    let review = factory.ship_as("S", factory.order("SO-1", &[10]));
    assert_eq!(review["made"][0]["number"], "S-1");
    assert_eq!(factory.left("BAD"), 50);

    let mut input = factory.order("SO-2", &[20]);
    input["rows"][0]["lot"] = json!("BAD");
    let review = factory.ship_as("S2", input);
    assert!(review.to_string().contains("consequence.concern-recall"));
    assert_eq!(factory.recalled_from_customers("BAD"), json!([20]));
}

#[test]
fn a_departed_shipment_follows_the_corrected_customer_of_its_order() {
    let factory = Factory::new(1);
    factory.lot("L", "P1", 100, 1);
    factory.ship_as("S", factory.order("SO-1", &[100]));
    factory.sail();
    let sign = |kind: &str, body: Value| factory.sign(json!([record(kind, body)]), json!([]));
    let order = factory.own("order", "SO-1");
    let right = json!({ "partner": factory.own("partner", "BV") });
    sign(
        "parties.partner-named",
        json!({ "number": "BV", "profile": test_profile() }),
    );
    sign("marketplace.change-offered", json!({ "order": order, "change": right }));
    let offer = factory.newest("order", "SO-1", "marketplace.change-offered");
    sign(
        "marketplace.change-answered",
        json!({ "order": order, "offer": offer, "agreed": right }),
    );

    let is_on_home = || {
        factory
            .call(json!({ "call": "home" }))
            .to_string()
            .contains("former-customer")
    };
    assert!(is_on_home());
    let review = factory.repack(|_| ());
    assert!(!is_on_home());
    let moved = factory.call(json!({ "call": "open", "subject": review["shipment"] }))["view"].take();
    assert_eq!(moved["consignee"], right);
    assert_eq!(column(&moved["movements"], "/at"), json!([1, 2, 20].map(day)));
    assert_eq!(factory.unshipped("SO-1"), 0);
    assert_eq!(review["made"], json!([]));
}

#[test]
fn the_marks_of_goods_that_went_to_another_order_are_not_continued() {
    let factory = Factory::new(1);
    factory.lot("L", "P1", 100, 1);
    let mut first = factory.order("SO-1", &[100]);
    first["marks"] = json!("HANSA\nSO-1\nC/NO. 1-UP");
    factory.ship_as("S", first);
    factory.sail();
    factory.order("SO-2", &[100]);
    let moved = factory.repack(|input| input["orders"] = json!([factory.own("order", "SO-2")]));
    assert_eq!(moved["list"]["marks"], "HANSA\nSO-1\nC/NO. 1-UP");
    assert_eq!(
        factory.order("SO-3", &[50])["marks"],
        "TEST FIRM\nSO-3\nHAMBURG\nC/NO. 1-UP"
    );
}
