//! Tests that old shipments keep their tasks, warnings and trains behind thousands of newer ones.

use crate::testing::call_ok;
use crate::testing::trade::{TradeFixture, create_goods, entered_order_body, place};
use serde_json::{Value, json};

const NEWER_SHIPMENTS: usize = 2_010;
const NEWER_RUNS: usize = 60;

/// The sample's seller. Times are days from now.
struct Shipper(TradeFixture);

fn with(mut record: Value, members: Value) -> Value {
    for (name, value) in members.as_object().unwrap() {
        record["body"][name] = value.clone();
    }
    record
}

fn xian() -> Value {
    place("Xi'an", "CNXIA")
}

fn madrid() -> Value {
    place("Madrid", "ESMAD")
}

impl Shipper {
    fn subject(&self, number: &str) -> String {
        TradeFixture::subject("shipment", &self.0.seller, number)
    }

    fn sign(&self, records: &[Value]) {
        for batch in records.chunks(1_000) {
            let review = call_ok(&self.0.app, json!({ "call": "review", "payloads": batch }));
            assert_eq!(review["problems"], json!([]));
            call_ok(
                &self.0.app,
                json!({ "call": "sign", "review": review["review"], "draft": null }),
            );
        }
        self.0.app.workspace().unwrap().node.wait_for_views();
    }

    fn plan(&self, number: &str, members: Value) -> Value {
        let body = json!({ "number": number, "consignor": { "party": self.0.seller },
            "consignee": { "party": self.0.buyer }, "legs": [{ "from": xian(), "to": madrid(), "mode": "rail" }],
            "cargo": { "description": "Lamps", "packages": 10 } });
        with(json!({ "kind": "logistics.shipment-planned.1", "body": body }), members)
    }

    fn event(&self, number: &str, kind: &str, day: i64, members: Value) -> Value {
        let at = json!({ "time": self.0.days_from_now(day), "zone": "+08:00" });
        let body = json!({ "shipment": self.subject(number), "at": at, "place": madrid() });
        with(json!({ "kind": format!("logistics.{kind}.1"), "body": body }), members)
    }

    fn trip(&self, number: &str, plan: Value, to: Value, [departed, arrived]: [i64; 2]) -> [Value; 3] {
        [
            self.plan(number, plan),
            self.event(number, "departed", departed, json!({ "place": xian(), "mode": "rail" })),
            self.event(number, "arrived", arrived, json!({ "place": to, "mode": "rail" })),
        ]
    }

    /// A shipment of the buyer's that is offered to the seller.
    fn plant_return(&self) {
        let TradeFixture { app, seller, buyer, .. } = &self.0;
        call_ok(app, json!({ "call": "step-into", "party": buyer }));
        let parties = json!({ "consignor": { "party": buyer }, "consignee": { "party": seller } });
        let offer = json!({ "shipment": TradeFixture::subject("shipment", buyer, "RETURN"), "place": xian(),
            "packages": 10, "to": { "party": seller } });
        self.sign(&[
            self.plan("RETURN", parties),
            self.event("RETURN", "handover-offered", 0, offer),
        ]);
    }

    /// A shipment for each kind of task.
    fn plant(&self) {
        let trade = &self.0;
        let order = entered_order_body(trade, &create_goods(trade).0);
        trade.submit(&trade.seller, "marketplace.order-entered", order.clone(), json!({}));
        let dates = |eta, due| json!({ "eta": trade.days_from_now(eta), "due": trade.days_from_now(due) });
        let mut records = Vec::from(self.trip("DWELL", json!({}), place("Manzhouli", "CNMLX"), [-9, -5]));
        records.extend(self.trip("SHORT", json!({}), madrid(), [-9, -2]));
        records.extend(self.trip("OFFER", json!({}), madrid(), [-9, -2]));
        let ordered = json!({ "consignee": order["buyer"], "eta": trade.days_from_now(33),
            "orders": [TradeFixture::subject("order", &trade.seller, "T-E")] });
        records.extend([
            self.event("SHORT", "delivered", -1, json!({ "packages": 9 })),
            self.event(
                "OFFER",
                "handover-offered",
                -1,
                json!({ "packages": 10, "to": { "party": trade.buyer } }),
            ),
            self.event(
                "DWELL",
                "exception-raised",
                -1,
                json!({ "code": "delay", "packages": [], "note": "No wagons" }),
            ),
            self.plan("LATE", dates(-2, -1)),
            self.plan("ANNOUNCED", dates(12, 10)),
            self.plan("ORDERED", ordered),
        ]);
        records.push(self.plan("ON-TRAIN", json!({ "conveyance": "A1" })));
        self.sign(&records);
    }
}

#[test]
#[ignore = "long: fills a large ledger"]
fn old_shipments_are_found_behind_newer_ones() {
    let firm = Shipper(TradeFixture::new());
    let app = &firm.0.app;
    firm.plant_return();
    firm.plant();
    let newer = (0..NEWER_SHIPMENTS).flat_map(|index| {
        let plan = json!({ "conveyance": format!("X{}", index % NEWER_RUNS) });
        let number = format!("N{index}");
        let arrival = json!({ "place": place("Urumqi", "CNURC"), "mode": "rail", "reported": true });
        [firm.plan(&number, plan), firm.event(&number, "arrived", -1, arrival)]
    });
    firm.sign(&Vec::from_iter(newer));

    let find = |list: &Value, is_it: &dyn Fn(&Value) -> bool| {
        list.as_array().unwrap().iter().find(|item| is_it(item)).cloned()
    };
    let assert_listed = |column: &Value, code: &str, number: &str| {
        let entry = find(column, &|entry| {
            entry["code"] == code && entry["row"]["number"] == number
        });
        assert!(entry.is_some(), "{code} of {number}");
    };
    let home = call_ok(app, json!({ "call": "home" }));
    assert_listed(&home["now"], "offer-to-accept", "RETURN");
    assert_listed(&home["waiting"], "offer-unanswered", "OFFER");
    for (code, number) in [
        ("late", "LATE"),
        ("will-be-late", "ANNOUNCED"),
        ("shortage", "SHORT"),
        ("exception", "DWELL"),
        ("dwell", "DWELL"),
        ("deadline-at-risk", "ORDERED"),
    ] {
        assert_listed(&home["watch"], code, number);
    }

    let trains = call_ok(app, json!({ "call": "trains" }));
    let oldest = find(&trains, &|train| train["run"]["conveyance"] == "A1").unwrap();
    assert_eq!(oldest["destinations"][0]["name"], "Madrid");
}
