//! Tests a shipment's outlook: dwell alerts, deadlines at risk and the transfer of risk.

use crate::testing::read_model::assert_equals_rebuilt;
use crate::testing::trade::{TradeFixture, create_goods, entered_order_body, place};
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, effect_sentences, test_profile};
use app::App;
use ledger::{DAY_MILLIS, Time};
use serde_json::{Value, json};

/// A forwarder on its own. Times are days from the start of the test.
struct Forwarder {
    app: App,
    us: String,
    start: Time,
    _folder: TestFolder,
}

fn record(kind: &str, body: &Value) -> Value {
    json!({ "kind": format!("{kind}.1"), "body": body })
}

fn xian() -> Value {
    place("Xi'an", "CNXIA")
}

fn duisburg() -> Value {
    place("Duisburg", "DEDUI")
}

fn alashankou() -> Value {
    place("Alashankou", "CNAKL")
}

fn by_rail(to: &Value) -> Value {
    json!([{ "from": xian(), "to": to, "mode": "rail" }])
}

/// The entries with this code in the column *Watch*.
fn watched(app: &App, code: &str) -> Vec<Value> {
    app.workspace().unwrap().node.wait_for_views();
    let mut entries: Vec<Value> =
        serde_json::from_value(call_ok(app, json!({ "call": "home" }))["watch"].take()).unwrap();
    assert_equals_rebuilt(app);
    entries.retain(|entry| entry["code"] == code);
    entries
}

impl Forwarder {
    fn new() -> Self {
        let folder = TestFolder::new();
        let app = app_with_firm(&folder);
        let workspace = app.workspace().unwrap();
        let firm = Self {
            us: workspace.party().to_string(),
            start: workspace.clock.now(),
            app,
            _folder: folder,
        };
        let partner = json!({ "number": "K", "profile": test_profile() });
        firm.sign(&[record("parties.partner-named", &partner)], &json!({}));
        firm
    }

    /// `private` goes with the first record.
    fn sign(&self, payloads: &[Value], private: &Value) {
        let mut fields = vec![json!({}); payloads.len()];
        fields[0] = private.clone();
        let review = json!({ "call": "review", "payloads": payloads, "private": fields });
        let review = call_ok(&self.app, review);
        assert_eq!(review["problems"], json!([]));
        call_ok(
            &self.app,
            json!({ "call": "sign", "review": review["review"], "draft": null }),
        );
        self.app.workspace().unwrap().node.wait_for_views();
    }

    fn time(&self, day: i64) -> Time {
        self.start.plus_millis(day * DAY_MILLIS)
    }

    fn day(&self, time: &Value) -> Option<i64> {
        let time: Time = time.as_str()?.parse().unwrap();
        Some((time.millis() - self.start.millis()).div_euclid(DAY_MILLIS))
    }

    fn subject(&self, number: &str) -> String {
        format!("shipment:{}:{number}", self.us)
    }

    /// It is due a day after its ETA.
    fn plan(&self, number: &str, legs: &Value, eta: i64) -> Value {
        let body = json!({ "number": number, "consignor": { "party": self.us }, "legs": legs,
            "consignee": { "partner": format!("partner:{}:K", self.us) }, "eta": self.time(eta),
            "due": self.time(eta + 1), "cargo": { "description": "Lamps", "packages": 10 } });
        record("logistics.shipment-planned", &body)
    }

    fn moved(&self, number: &str, event: &str, place: &Value, day: i64) -> Value {
        let body = json!({ "shipment": self.subject(number), "place": place, "mode": "rail",
            "at": { "time": self.time(day), "zone": "+08:00" } });
        record(&format!("logistics.{event}"), &body)
    }

    /// A shipment that leaves on `day` and reaches Alashankou four days later.
    fn to_the_border(&self, number: &str, day: i64) -> Vec<Value> {
        let mut departure = self.moved(number, "departed", &xian(), day);
        departure["body"]["conveyance"] = json!("X8153");
        vec![
            self.plan(number, &by_rail(&duisburg()), day + 16),
            departure,
            self.moved(number, "arrived", &alashankou(), day + 4),
        ]
    }

    fn outlook(&self, number: &str) -> Value {
        call_ok(
            &self.app,
            json!({ "call": "shipment-outlook", "shipment": self.subject(number) }),
        )
    }

    fn dwell(&self, number: &str) -> Value {
        let found = self.outlook(number)["dwell"].take();
        json!([found["hours"], found["limit_hours"]])
    }
}

#[test]
fn a_long_stay_at_a_border_is_shown_until_the_shipment_leaves() {
    let firm = Forwarder::new();
    let none = json!({});
    let trips = [("W1", -8), ("W2", -8), ("LATER", -6)];
    firm.sign(
        &trips.map(|(number, day)| firm.to_the_border(number, day)).concat(),
        &none,
    );
    assert_eq!(firm.dwell("W1"), json!([96, 72]));
    assert_eq!(firm.outlook("LATER")["dwell"], Value::Null);
    let [dwell] = <[Value; 1]>::try_from(watched(&firm.app, "dwell")).unwrap();
    assert_eq!(
        json!([
            dwell["values"]["count"],
            dwell["values"]["conveyance"],
            dwell["names"]["place"]["zh"]
        ]),
        json!(["2", "X8153", "阿拉山口"])
    );

    firm.sign(&[firm.moved("W2", "departed", &alashankou(), -1)], &none);
    assert_eq!(firm.outlook("W2")["dwell"], Value::Null);
    assert_eq!(watched(&firm.app, "dwell")[0]["values"]["count"], "1");

    let unknown = json!({ "call": "shipment-outlook", "shipment": firm.subject("NONE") });
    assert_eq!(call_error_code(&firm.app, unknown), "unknown-subject");
}

#[test]
fn a_stay_becomes_too_long_without_a_new_record() {
    let trade = TradeFixture::new();
    let seller = &trade.seller;
    let plan = json!({ "number": "T-W", "consignor": { "party": seller }, "consignee": { "party": trade.buyer },
        "legs": by_rail(&duisburg()), "cargo": { "description": "Lamps", "packages": 10 } });
    trade.submit(seller, "logistics.shipment-planned", plan, json!({}));
    for (kind, place, day) in [
        ("logistics.departed", xian(), -6),
        ("logistics.arrived", place("Manzhouli", "CNMLX"), -2),
    ] {
        let body = json!({ "shipment": TradeFixture::subject("shipment", seller, "T-W"), "place": place, "mode": "rail",
            "at": { "time": trade.days_from_now(day), "zone": "+08:00" } });
        trade.submit(seller, kind, body, json!({}));
    }
    let is_listed = || {
        watched(&trade.app, "dwell")
            .iter()
            .any(|entry| entry["row"]["number"] == "T-W")
    };
    assert!(!is_listed());
    let workspace = trade.app.workspace().unwrap();
    workspace.set_clock(workspace.clock.now().plus_millis(2 * DAY_MILLIS));
    assert!(is_listed());
}

#[test]
fn risk_passes_where_the_imported_incoterm_says() {
    let firm = Forwarder::new();
    let ningbo = place("Ningbo", "CNNGB");
    let hamburg = place("Hamburg", "DEHAM");
    let by_sea = json!([{ "from": xian(), "to": ningbo, "mode": "rail" }, { "from": ningbo, "to": hamburg, "mode": "vessel" },
        { "from": hamburg, "to": duisburg(), "mode": "rail" }]);
    let cases = [
        ("EXW", Some("Xi'an"), Some(-9)),
        ("CIP Duisburg", Some("Xi'an"), Some(-9)),
        ("FOB 宁波", Some("Ningbo"), Some(-7)),
        ("CIF Hamburg (Incoterms 2020)", Some("Ningbo"), Some(-7)),
        ("DAP Hamburg", Some("Hamburg"), Some(-3)),
        ("DPU Hamburg", Some("Hamburg"), Some(-2)),
        ("ddp", Some("Duisburg"), Some(-1)),
        ("DAP Kassel", Some("Kassel"), None),
        ("FOB Xi'an", None, None),
    ];
    for (n, (terms, place, passed)) in cases.into_iter().enumerate() {
        let number = format!("S{n}");
        let legs = place.map_or_else(|| by_rail(&duisburg()), |_| by_sea.clone());
        let records = [
            firm.plan(&number, &legs, 0),
            firm.moved(&number, "departed", &xian(), -9),
            firm.moved(&number, "arrived", &ningbo, -8),
            firm.moved(&number, "departed", &ningbo, -7),
            firm.moved(&number, "arrived", &hamburg, -3),
            firm.moved(&number, "departed", &hamburg, -2),
            firm.moved(&number, "arrived", &duisburg(), -1),
        ];
        firm.sign(&records, &json!({ "incoterm": terms }));
        let risk = firm.outlook(&number)["risk"][0].take();
        assert_eq!(risk["incoterm"], terms[..3].to_uppercase());
        assert_eq!(
            (risk["place"]["name"].as_str(), firm.day(&risk["passed"])),
            (place, passed),
            "{terms}"
        );
    }
}

#[test]
fn new_eta_warns_of_the_deadline_that_it_misses() {
    let trade = TradeFixture::new();
    let none = json!({});
    let seller = &trade.seller;
    let app = &trade.app;
    let order = entered_order_body(&trade, &create_goods(&trade).0);
    trade.submit(seller, "marketplace.order-entered", order.clone(), none.clone());
    let mut plan = json!({ "number": "T-S", "consignor": { "party": seller }, "consignee": order["buyer"],
        "legs": by_rail(&duisburg()), "orders": [TradeFixture::subject("order", seller, "T-E")], "eta": trade.days_from_now(20) });
    trade.submit(seller, "logistics.shipment-planned", plan.clone(), none.clone());
    let outlook = json!({ "call": "shipment-outlook", "shipment": TradeFixture::subject("shipment", seller, "T-S") });
    let before = call_ok(app, outlook.clone());
    assert_eq!(
        json!([before["contracts"], before["risk"][0]["incoterm"]]),
        json!([[], "DAP"])
    );

    let deadline: Time = order["delivery"]["by"].as_str().unwrap().parse().unwrap();
    plan["eta"] = json!(deadline.plus_millis(3 * DAY_MILLIS));
    let amended = json!({ "revision": 1, "details": plan, "lifecycle": "active", "former_codes": [] });
    let review = json!({ "call": "review", "payloads": [record("logistics.shipment-amended", &amended)] });
    assert_eq!(
        effect_sentences(&call_ok(app, review)),
        ["The new ETA misses the delivery deadline of T-E with Rhine: …."]
    );
    let input = json!({ "shipments": [outlook["shipment"]], "action": { "edit": { "eta": plan["eta"] } } });
    let bulk = call_ok(app, json!({ "call": "bulk-preview", "input": input }));
    assert_eq!(bulk["lines"][0]["contracts_at_risk"][0]["days_late"], 3);
    trade.submit(seller, "logistics.shipment-amended", amended, none);
    let risk = call_ok(app, outlook)["contracts"][0].take();
    assert_eq!(
        json!([risk["number"], risk["days_late"], risk["penalty"]]),
        json!(["T-E", 3, null])
    );
    let warnings = || {
        let mut entries = [watched(app, "deadline-at-risk"), watched(app, "late")].concat();
        entries.retain(|entry| entry["row"]["number"] == "T-S");
        Value::from_iter(
            entries
                .iter()
                .map(|entry| json!([entry["code"], entry["values"]["contract"]])),
        )
    };
    assert_eq!(warnings(), json!([["deadline-at-risk", "T-E"]]));
    the_way_beyond_the_place_of_the_order_does_not_count(&trade, plan, deadline);
    app.workspace().unwrap().set_clock(deadline.plus_millis(5 * DAY_MILLIS));
    assert_eq!(warnings(), json!([["late", null]]));
}

/// A second shipment reaches Duisburg a day before the deadline, and Madrid six days later.
fn the_way_beyond_the_place_of_the_order_does_not_count(trade: &TradeFixture, mut plan: Value, deadline: Time) {
    let after = |days: i64| deadline.plus_millis(days * DAY_MILLIS);
    plan["number"] = json!("T-M");
    plan["eta"] = json!(after(5));
    plan["legs"] = json!([{ "from": xian(), "to": duisburg(), "mode": "rail", "arrives": after(-1) },
        { "from": duisburg(), "to": place("Madrid", "ESMAD"), "mode": "truck" }]);
    trade.submit(&trade.seller, "logistics.shipment-planned", plan, json!({}));
    let shipment = TradeFixture::subject("shipment", &trade.seller, "T-M");
    let outlook = call_ok(&trade.app, json!({ "call": "shipment-outlook", "shipment": shipment }));
    assert_eq!(outlook["contracts"], json!([]));
    assert!(
        watched(&trade.app, "deadline-at-risk")
            .iter()
            .all(|entry| entry["row"]["number"] != "T-M")
    );
    let input = json!({ "shipments": [shipment], "action": { "edit": { "eta": after(8) } } });
    let bulk = call_ok(&trade.app, json!({ "call": "bulk-preview", "input": input }));
    assert_eq!(bulk["lines"][0]["contracts_at_risk"][0]["days_late"], 2);
}

#[test]
fn a_deadline_is_judged_only_by_the_eta_of_its_own_place() {
    let trade = TradeFixture::new();
    let seller = &trade.seller;
    let order = entered_order_body(&trade, &create_goods(&trade).0);
    trade.submit(seller, "marketplace.order-entered", order.clone(), json!({}));
    let deadline: Time = order["delivery"]["by"].as_str().unwrap().parse().unwrap();
    let late = json!(deadline.plus_millis(2 * DAY_MILLIS));
    let plan = |number: &str| {
        json!({ "number": number, "consignor": { "party": seller }, "consignee": order["buyer"],
            "orders": [TradeFixture::subject("order", seller, "T-E")],
            "legs": [{ "from": xian(), "to": duisburg(), "mode": "rail" },
                { "from": duisburg(), "to": place("Madrid", "ESMAD"), "mode": "truck" }] })
    };
    let risk = |planned: Value| {
        let shipment = TradeFixture::subject("shipment", seller, planned["number"].as_str().unwrap());
        trade.submit(seller, "logistics.shipment-planned", planned, json!({}));
        call_ok(&trade.app, json!({ "call": "shipment-outlook", "shipment": shipment }))["contracts"][0].take()
    };
    let mut at_stop = plan("STOP");
    at_stop["legs"][0]["arrives"] = late.clone();
    assert_eq!(risk(at_stop)["days_late"], 2);
    assert!(
        watched(&trade.app, "deadline-at-risk")
            .iter()
            .any(|entry| entry["row"]["number"] == "STOP")
    );
    let mut at_end = plan("END");
    at_end["eta"] = late;
    assert_eq!(risk(at_end)["lacks_eta_at"]["locode"], "DEDUI");
}

#[test]
fn without_an_eta_a_deadline_is_judged_by_the_agreed_date() {
    let trade = TradeFixture::new();
    let seller = &trade.seller;
    let order = entered_order_body(&trade, &create_goods(&trade).0);
    trade.submit(seller, "marketplace.order-entered", order.clone(), json!({}));
    let deadline: Time = order["delivery"]["by"].as_str().unwrap().parse().unwrap();
    for (number, days_late) in [("T-1", 2), ("T-2", 4), ("T-3", 3)] {
        let plan = json!({ "number": number, "consignor": { "party": seller }, "consignee": order["buyer"],
            "legs": by_rail(&duisburg()), "orders": [TradeFixture::subject("order", seller, "T-E")],
            "due": deadline.plus_millis(days_late * DAY_MILLIS) });
        trade.submit(seller, "logistics.shipment-planned", plan, json!({}));
        let shipment = TradeFixture::subject("shipment", seller, number);
        let outlook = call_ok(&trade.app, json!({ "call": "shipment-outlook", "shipment": shipment }));
        assert_eq!(outlook["contracts"][0]["days_late"], days_late);
    }
    let mut entries = watched(&trade.app, "deadline-at-risk");
    entries.retain(|entry| entry["values"]["contract"] == "T-E");
    let [entry] = <[Value; 1]>::try_from(entries).unwrap();
    assert_eq!(entry["row"]["number"], "T-2", "the last to arrive");
}
