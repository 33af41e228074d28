//! Tests shipping an order as a factory alone does it.

mod corrections;
mod network;
mod sheets;

use crate::testing::read_model::assert_equals_rebuilt;
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, answer_shortfall, app_with_firm, call_ok, test_profile};
use app::App;
use serde_json::{Value, json};
use systems::SubjectType;

const CONTAINER: &str = "CSQU3054383";

/// A firm with products of 450 g from China, numbered from `P1`, and a customer without a key.
struct Factory {
    app: App,
    us: String,
    _folder: TestFolder,
}

fn record(kind: &str, body: Value) -> Value {
    json!({ "kind": format!("{kind}.1"), "body": body })
}

fn size(length: u32, width: u32, height: u32) -> Value {
    json!({ "length_mm": length, "width_mm": width, "height_mm": height })
}

fn sea_route() -> Value {
    json!([{ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" }])
}

fn measures(packages: u32, net: i64, gross: i64, volume: i64) -> Value {
    json!({ "packages": packages, "net_grams": net, "gross_grams": gross, "volume_mm3": volume })
}

/// One member of each entry of a list.
fn column(list: &Value, pointer: &str) -> Value {
    let entries = list.as_array().unwrap().iter();
    entries
        .map(|entry| entry.pointer(pointer).cloned().unwrap_or_default())
        .collect()
}

impl Factory {
    fn new(products: usize) -> Self {
        let folder = TestFolder::new();
        let app = app_with_firm(&folder);
        let factory = Self {
            us: app.workspace().unwrap().party().to_string(),
            app,
            _folder: folder,
        };
        let product =
            |n| json!({ "number": format!("P{n}"), "name": { "en": "Lamp" }, "unit": "H87", "net_grams": 450 });
        let origins = (1..=products).map(|_| json!({ "origin": "CN" })).chain([json!({})]);
        let products = (1..=products).map(|n| record("supply-chain.product-defined", product(n)));
        let customer = record(
            "parties.partner-named",
            json!({ "number": "K", "profile": test_profile() }),
        );
        factory.sign(products.chain([customer]).collect(), origins.collect());
        factory
    }

    fn own(&self, of: &str, number: &str) -> String {
        format!("{of}:{}:{number}", self.us)
    }

    fn call(&self, request: Value) -> Value {
        call_ok(&self.app, request)
    }

    fn sign_review(&self, review: &Value) {
        assert_eq!(review["problems"], json!([]));
        self.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    }

    fn sign(&self, payloads: Value, private: Value) {
        self.sign_review(&self.call(json!({ "call": "review", "payloads": payloads, "private": private })));
    }

    /// Enters an order FOB Ningbo for these quantities of `P1`, `P2` and so on, and returns its draft input.
    fn order(&self, number: &str, quantities: &[i64]) -> Value {
        let line = |(n, count): (usize, &i64)| json!({ "product": self.own("product", &format!("P{n}")), "quantity": pieces(*count) });
        let order = json!({ "number": number, "buyer": { "partner": self.own("partner", "K") }, "seller": { "party": self.us },
            "lines": (1..).zip(quantities).map(line).collect::<Value>(),
            "delivery": { "incoterm": "FOB", "place": place("Ningbo", "CNNBO"), "by": "2099-01-01T00:00:00.000Z" } });
        let prices = json!({ "currency": "USD", "freight": 0, "lines": quantities });
        self.sign(
            json!([record("marketplace.order-entered", order)]),
            json!([{ "prices": prices }]),
        );
        self.draft("order", number)
    }

    fn draft(&self, of: &str, number: &str) -> Value {
        self.call(json!({ "call": "packing-draft", "subject": self.own(of, number) }))["input"].take()
    }

    fn lot(&self, number: &str, product: &str, count: i64, day: u32) {
        let at = json!({ "time": format!("2026-01-{day:02}T04:00:00.000Z"), "zone": "+08:00" });
        let lot = json!({ "number": number, "product": self.own("product", product), "quantity": pieces(count),
            "origin": "CN", "place": place("Ningbo", "CNNBO"), "at": at });
        self.sign(json!([record("supply-chain.lot-made", lot)]), json!([]));
    }

    fn recall(&self, of: &str, number: &str) {
        let recall = json!({ "about": [self.own(of, number)], "hazard": "serious", "reason": { "en": "Cable" },
            "instruction": { "en": "Return it" } });
        self.sign(json!([record("supply-chain.recalled", recall)]), json!([]));
    }

    /// The review of an input. What the stock lacks is from no lot in the books.
    fn review(&self, input: &Value) -> Result<Value, Value> {
        self.app.call(answer_shortfall(
            &self.app,
            json!({ "call": "packing-review", "input": input }),
        ))
    }

    /// Reviews and signs an input, and checks that the review showed the list that results.
    fn ship(&self, input: &Value) -> Value {
        let review = self.review(input).unwrap();
        self.sign_review(&review["review"]);
        let list = self.call(json!({ "call": "packing-list", "shipment": review["shipment"] }));
        assert_eq!(list, review["list"]);
        review
    }

    /// The code and field of the error for an input.
    fn refusal(&self, input: &Value) -> Value {
        let error = self.review(input).unwrap_err();
        json!([error["code"], error["field"]])
    }

    fn view(&self, of: &str, number: &str) -> Value {
        self.call(json!({ "call": "open", "subject": self.own(of, number) }))["view"].take()
    }
}

#[test]
fn an_expired_lot_is_packed_only_if_it_is_named() {
    let factory = Factory::new(1);
    let at = json!({ "time": "2025-01-01T04:00:00.000Z", "zone": "+08:00" });
    let lot = json!({ "number": "OLD", "product": factory.own("product", "P1"), "quantity": pieces(20),
        "origin": "CN", "place": place("Ningbo", "CNNBO"), "at": at });
    let making = json!({ "call": "review-lot", "lot": lot, "materials": [], "attached": [], "expires": "2025-06-30" });
    factory.sign_review(&factory.call(making));
    let mut input = factory.order("SO-1", &[20]);
    input["legs"] = sea_route();
    input["rows"][0]["per_carton"] = json!("10");
    let packed = |input: &Value| {
        let review = factory.review(input).unwrap();
        let mut records = review["review"]["records"].as_array().unwrap().iter();
        let packing = records.find(|record| record["payload"]["kind"] == "logistics.packed.1");
        let takes_old = packing.unwrap()["payload"].to_string().contains(":OLD");
        (takes_old, review.to_string().contains("consequence.stock-expired-left"))
    };
    assert_eq!(packed(&input), (false, true));
    input["rows"][0]["lot"] = json!("OLD");
    assert_eq!(packed(&input), (true, false));
}

#[test]
fn a_packing_that_is_short_of_stock_needs_an_origin() {
    let factory = Factory::new(1);
    let product = json!({ "number": "P2", "name": { "en": "Shade" }, "unit": "H87" });
    factory.sign(json!([record("supply-chain.product-defined", product)]), json!([]));
    let mut input = factory.order("SO-1", &[20, 20]);
    input["legs"] = sea_route();
    for row in input["rows"].as_array_mut().unwrap() {
        row["per_carton"] = json!("10");
    }
    assert_eq!(factory.refusal(&input), json!(["packing.origin", "origin"]));
    input["origin"] = json!("VN");
    assert_eq!(column(&factory.ship(&input)["made"], "/origin"), json!(["VN", "VN"]));
}

#[test]
fn first_shipment_makes_lots_and_teaches_the_next() {
    let factory = Factory::new(12);
    let mut input = factory.order("SO-1", &[200; 12]);
    assert_eq!(
        (&input["legs"], &input["marks"]),
        (&json!([]), &json!("TEST FIRM\nSO-1\nC/NO. 1-UP"))
    );
    assert_eq!(factory.refusal(&input), json!(["packing.missing", "rows.0.per_carton"]));
    for row in input["rows"].as_array_mut().unwrap() {
        (row["per_carton"], row["gross_grams"], row["size"]) = (json!("20"), json!(10_500), size(600, 400, 350));
    }
    input["legs"] = sea_route();
    input["marks"] = json!("HANSA\nSO-1\nC/NO. 1-120");
    input["pallets"] = json!({ "count": 6, "tare_grams": 20_000, "size": size(1200, 1000, 1550) });
    input["containers"] = json!([{ "number": "csqu 305438-3", "kind": "20GP", "seal": "SEAL-77" }]);
    let review = factory.ship(&input);
    let list = &review["list"];
    assert_eq!(column(&review["made"], "/quantity/value"), json!(vec![200; 12]));
    assert_eq!(list["totals"], measures(120, 1_080_000, 1_260_000, 10_080_000_000));
    assert_eq!(list["with_pallets"], measures(6, 1_080_000, 1_380_000, 11_160_000_000));
    assert_eq!(column(&list["pallets"], "/totals/packages"), json!(vec![20; 6]));
    assert_eq!(list["lines"][11]["totals"], measures(10, 90_000, 105_000, 840_000_000));
    let container = &list["containers"][0];
    assert_eq!(
        (&container["number"], &container["pallets"]),
        (&json!(CONTAINER), &json!(6))
    );
    let texts = column(&review["review"]["records"], "/text").to_string();
    assert!(!texts.contains("SEAL-77") && !texts.contains("HANSA") && !texts.contains("length_mm"));

    let next = factory.order("SO-2", &[40, 30]);
    assert_eq!(
        (&next["legs"], &next["marks"]),
        (&sea_route(), &json!("HANSA\nSO-2\nC/NO. 1-UP"))
    );
    assert!(next["number"].as_str().unwrap().ends_with("-0002"));
    assert_eq!(
        (&next["pallets"]["count"], &next["pallets"]["tare_grams"]),
        (&json!(0), &json!(20_000))
    );
    let list = &factory.ship(&next)["list"];
    assert_eq!(column(&list["ranges"], "/last"), json!(["2", "3", "4"]));
    // The half-filled carton weighs ten lamps less.
    assert_eq!(list["ranges"][2]["each"], measures(1, 4_500, 6_000, 84_000_000));
    assert_eq!(list["with_pallets"], list["totals"]);
}

#[test]
fn part_deliveries_take_the_oldest_lots_and_none_that_is_recalled() {
    let factory = Factory::new(2);
    for (lot, count, day) in [("NEW", 100, 9), ("OLD", 25, 2), ("BAD", 100, 1)] {
        factory.lot(lot, "P1", count, day);
    }
    factory.recall("lot", "BAD");
    let mut input = factory.order("SO-1", &[150, 10]);
    (input["legs"], input["number"]) = (sea_route(), json!("S1"));
    (input["rows"][0]["quantity"], input["rows"][0]["per_carton"]) = (json!("50"), json!("10"));
    input["rows"][1]["quantity"] = json!("0");
    let review = factory.ship(&input);
    assert_eq!(
        (&review["made"], column(&review["list"]["ranges"], "/last")),
        (&json!([]), json!(["5"]))
    );
    let packages = &factory.view("shipment", "S1")["packages"];
    assert_eq!(column(packages, "/mark"), json!(["1", "3", "4"]));
    let [old, new] = ["OLD", "NEW"].map(|lot| factory.own("lot", lot));
    assert_eq!(column(&packages[1]["contents"], "/subject"), json!([old, new]));
    let left = |lot: &str| factory.view("lot", lot)["left"]["value"].take();
    assert_eq!(["OLD", "NEW", "BAD"].map(left), [0, 75, 100].map(Value::from));

    let mut rest = factory.draft("order", "SO-1");
    assert_eq!(column(&rest["rows"], "/quantity"), json!(["100", "10"]));
    (rest["number"], rest["rows"][1]["per_carton"]) = (json!("S1"), json!("10"));
    assert_eq!(factory.refusal(&rest), json!(["packing.number-taken", "number"]));
    rest["number"] = json!("S2");
    factory.recall("product", "P2");
    assert_eq!(factory.refusal(&rest), json!(["packing.recalled", "rows.1.product"]));
    rest["rows"].as_array_mut().unwrap().pop();
    assert_eq!(column(&factory.ship(&rest)["made"], "/quantity/value"), json!([25]));
    let shipped = factory.call(json!({ "call": "shipped", "order": factory.own("order", "SO-1") }));
    assert_eq!(column(&shipped["lines"], "/open/value"), json!([0, 10]));
    assert_eq!(column(&shipped["shipments"], "/quantities/0/value"), json!([50, 100]));
}

#[test]
fn measures_are_corrected_and_transport_comes_later() {
    let factory = Factory::new(1);
    let mut input = factory.order("SO-1", &[100]);
    (input["legs"], input["number"]) = (sea_route(), json!("S1"));
    (input["rows"][0]["per_carton"], input["rows"][0]["gross_grams"]) = (json!("20"), json!(10_000));
    input["containers"] = json!([{ "kind": "40HQ", "seal": "A1" }]);
    factory.ship(&input);
    assert_eq!(
        factory.refusal(&factory.draft("shipment", "S1")),
        json!(["packing.unchanged", null])
    );

    let shipment = factory.own("shipment", "S1");
    let mut amendment = factory.call(json!({ "call": "open", "subject": shipment }))["amendment"].take();
    amendment["body"]["details"]["container"] = json!(CONTAINER);
    let at = json!({ "time": factory.app.workspace().unwrap().clock.now(), "zone": "+08:00" });
    let departed = json!({ "shipment": shipment, "place": place("Ningbo", "CNNBO"), "at": at, "mode": "vessel" });
    factory.sign(json!([amendment, record("logistics.departed", departed)]), json!([]));
    let mut input = factory.draft("shipment", "S1");
    assert_eq!(
        input["containers"],
        json!([{ "number": CONTAINER, "kind": "40HQ", "seal": "A1" }])
    );
    (input["rows"][0]["gross_grams"], input["bill_of_lading"]) = (json!(10_200), json!("BL-1"));
    let review = factory.ship(&input);
    let kinds = column(&review["review"]["records"], "/payload/kind");
    assert_eq!(kinds, json!(["logistics.shipment-amended.1", "logistics.annotated.1"]));
    assert_eq!(review["list"]["containers"][0]["totals"]["gross_grams"], 51_000);
    assert_eq!(factory.view("shipment", "S1")["plan"]["bill_of_lading"], "BL-1");

    let containers = || factory.call(json!({ "call": "packing-list", "shipment": shipment }))["containers"].take();
    let amendment = factory.call(json!({ "call": "open", "subject": shipment }))["amendment"].take();
    factory.sign(json!([amendment]), json!([{ "seal": "B2", "container_type": "20GP" }]));
    assert_eq!(containers()[0]["seal"], "B2", "the later edit counts");
    assert_eq!(containers()[0]["kind"], "20GP");
    factory.ship(&input);
    assert_eq!(containers()[0]["seal"], "A1", "and so does the later packing");
    let page = factory.call(json!({ "call": "open", "subject": shipment }));
    let mut entries = page["timeline"].as_array().unwrap().iter().rev();
    assert_eq!(entries.find_map(|entry| entry["private"]["seal"].as_str()), Some("A1"));

    input["rows"][0]["to"] = json!(4);
    assert_eq!(factory.refusal(&input), json!(["packing.fixed", "rows"]));
}

#[test]
fn packages_packed_by_hand_give_a_list_and_take_dimensions() {
    let factory = Factory::new(1);
    factory.lot("L", "P1", 50, 1);
    let plan = json!({ "number": "S1", "consignor": { "party": factory.us }, "legs": sea_route(),
        "consignee": { "partner": factory.own("partner", "K") } });
    let package = |mark: &str, count| {
        let contents = json!([{ "subject": factory.own("lot", "L"), "quantity": pieces(count) }]);
        json!({ "mark": mark, "kind": "CR", "gross_grams": 12_000, "contents": contents })
    };
    let shipment = factory.own("shipment", "S1");
    let packed = json!({ "shipment": shipment, "packages": [package("B", 20), package("A", 10)],
        "place": place("Ningbo", "CNNBO"), "at": { "time": "2026-01-10T04:00:00.000Z", "zone": "+08:00" } });
    let records = [
        record("logistics.shipment-planned", plan),
        record("logistics.packed", packed),
    ];
    factory.sign(json!(records), json!([]));
    let list = factory.call(json!({ "call": "packing-list", "shipment": shipment }));
    let totals = json!({ "packages": 2, "net_grams": 13_500, "gross_grams": 24_000, "volume_mm3": null });
    assert_eq!(
        (&list["totals"], &list["lines"][0]["origins"]),
        (&totals, &json!(["CN"]))
    );

    let mut input = factory.draft("shipment", "S1");
    input["rows"][1]["size"] = size(500, 500, 500);
    let ranges = &factory.ship(&input)["list"]["ranges"];
    assert_eq!(column(ranges, "/first"), json!(["B", "A"]));
    assert_eq!(column(ranges, "/each/volume_mm3"), json!([null, 125_000_000]));
}

#[test]
fn usual_packing_is_edited_on_the_product_and_not_overwritten() {
    let factory = Factory::new(1);
    let product = factory.own("product", "P1");
    let set = |packing: &Value| {
        factory
            .app
            .call(json!({ "call": "set-usual-packing", "product": product, "packing": packing }))
    };
    let mut usual =
        json!({ "per_carton": pieces(12), "net_grams": 5_400, "gross_grams": 5_000, "size": size(1, 2, 3) });
    assert_eq!(set(&usual).unwrap_err()["code"], "packing.gross");
    usual["gross_grams"] = json!(6_000);
    set(&usual).unwrap();
    let mut input = factory.order("SO-1", &[24]);
    assert_eq!(input["rows"][0]["per_carton"], "12");
    (input["legs"], input["rows"][0]["per_carton"]) = (sea_route(), json!("8"));
    factory.ship(&input);
    assert_eq!(
        factory.call(json!({ "call": "usual-packing", "product": product })),
        usual
    );
    let parcel = &factory.order("SO-2", &[1])["rows"][0];
    let proposed = [&parcel["per_carton"], &parcel["gross_grams"], &parcel["size"]];
    assert_eq!(proposed, [&json!("1"), &Value::Null, &Value::Null]);
}

#[test]
fn order_of_500_lines_ships_with_one_signature() {
    let factory = Factory::new(500);
    let mut input = factory.order("SO-1", &[25; 500]);
    input["legs"] = sea_route();
    for row in input["rows"].as_array_mut().unwrap() {
        (row["per_carton"], row["gross_grams"], row["size"]) = (json!("10"), json!(5_000), size(100, 100, 100));
    }
    let review = factory.ship(&input);
    assert_eq!(
        review["list"]["totals"],
        measures(1_500, 5_625_000, 6_375_000, 1_500_000_000)
    );
    assert_eq!(factory.draft("order", "SO-1")["rows"], json!([]));
}

#[test]
fn named_lots_are_packed_before_the_oldest() {
    let factory = Factory::new(2);
    for (lot, product, day) in [
        ("OLD", "P1", 1),
        ("批次/7", "P1", 2),
        ("OTHER", "P2", 1),
        ("BAD", "P1", 1),
    ] {
        factory.lot(lot, product, 50, day);
    }
    let at = json!({ "time": "2026-01-03T04:00:00.000Z", "zone": "+08:00" });
    let failed = json!({ "about": factory.own("lot", "BAD"), "outcome": "failed", "at": at });
    factory.sign(json!([record("supply-chain.inspected", failed)]), json!([]));
    let mut input = factory.order("SO-1", &[90]);
    let row = |quantity, lot| json!({ "product": factory.own("product", "P1"), "quantity": quantity, "per_carton": "10", "lot": lot });
    (input["legs"], input["number"]) = (sea_route(), json!("S1"));
    for (lot, code) in [
        ("OTHER", "packing.lot"),
        ("NONE", "packing.lot"),
        ("BAD", "packing.lot-failed"),
        ("OLD", "packing.lot-short"),
    ] {
        input["rows"] = json!([row("30", "OLD"), row("30", lot)]);
        assert_eq!(factory.refusal(&input), json!([code, "rows.1.lot"]));
    }
    let short = factory
        .app
        .call(json!({ "call": "packing-review", "input": input }))
        .unwrap_err();
    assert_eq!(short["values"]["expected"], "50 H87");

    // The first row would take the oldest lot, but the last one needs all of that.
    input["rows"] = json!([row("20", ""), row("10", " 批次/7 "), row("50", "OLD")]);
    assert_eq!(factory.ship(&input)["made"], json!([]));
    let packages = &factory.view("shipment", "S1")["packages"];
    assert_eq!(column(packages, "/mark"), json!(["1", "3", "4"]));
    let lots = column(packages, "/contents/0/subject");
    assert_eq!((&lots[0], &lots[2]), (&lots[1], &json!(factory.own("lot", "OLD"))));
    assert_ne!(lots[0], lots[2]);

    let mut correction = factory.draft("shipment", "S1");
    correction["rows"][0]["lot"] = json!("OLD");
    assert_eq!(factory.refusal(&correction), json!(["packing.fixed", "rows"]));
}

#[test]
fn a_packing_outdates_none_of_the_earlier_ones_from_its_lot() {
    let factory = Factory::new(1);
    factory.lot("L", "P1", 1_000, 5);
    let workspace = factory.app.workspace().unwrap();
    let outdated = ["A", "B", "C", "D", "E"].map(|number| {
        let mut input = factory.order(number, &[10]);
        (input["legs"], input["rows"][0]["per_carton"]) = (sea_route(), json!("5"));
        assert_equals_rebuilt(&factory.app);
        assert_eq!(factory.ship(&input)["made"], json!([]));
        let model = workspace::read_model::current(&workspace, &[]).unwrap();
        model
            .stale(&[SubjectType::Lot, SubjectType::Shipment], None, u32::MAX)
            .unwrap()
            .len()
    });
    assert_eq!(outdated, [2; 5], "the lot and the new shipment");
}

#[test]
fn a_sale_does_not_take_its_mode_from_an_export() {
    let factory = Factory::new(1);
    let mut export = factory.order("SO-1", &[10]);
    export["legs"] = sea_route();
    (export["rows"][0]["per_carton"], export["rows"][0]["gross_grams"]) = (json!("10"), json!(5_000));
    factory.ship(&export);
    let order = json!({ "number": "SO-2", "buyer": { "partner": factory.own("partner", "K") }, "seller": { "party": factory.us },
        "lines": [{ "product": factory.own("product", "P1"), "quantity": pieces(1) }],
        "delivery": { "incoterm": "DAP", "place": { "name": "Gate 3" }, "by": "2099-01-01T00:00:00.000Z" } });
    let prices = json!([{ "prices": { "currency": "USD", "freight": 0, "lines": [1] } }]);
    factory.sign(json!([record("marketplace.order-entered", order)]), prices);
    let draft = factory.call(json!({ "call": "packing-draft", "subject": factory.own("order", "SO-2") }));
    assert_eq!([&draft["mode"], &draft["input"]["legs"]], [&Value::Null, &json!([])]);
}
