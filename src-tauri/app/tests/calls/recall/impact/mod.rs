//! Tests of a recall's impact on the solo ledger of a firm whose partners have no keys.

mod goods_issues;
mod holders;
mod model;
mod scopes;

use crate::testing::network::Machine;
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, app_with_firm, product_payload};
use ledger::DAY_MILLIS;
use recall::impact::types::RecallImpact;
use serde_json::{Value, json};

/// The number that stands for our own firm where others are partners.
const US: &str = "us";

/// A firm with the product `P`, which collects records and signs them together.
struct Firm {
    machine: Machine,
    /// When and where the next records happen.
    at: Value,
    site: Value,
    waiting: Vec<Value>,
}

impl Firm {
    fn new(partners: &[&str]) -> Self {
        let folder = TestFolder::new();
        let mut firm = Self {
            machine: Machine::new(app_with_firm(&folder), folder),
            at: Value::Null,
            site: place("Ningbo", "CNNBO"),
            waiting: vec![product_payload("P")],
        };
        for number in partners {
            let profile = json!({ "name": { "en": number }, "country": "DE", "identifiers": [], "roles": ["buyer"] });
            firm.add("parties.partner-named", json!({ "number": number, "profile": profile }));
        }
        firm.sign();
        firm.go_back(0);
        firm
    }

    /// Dates the next records some days ago, and returns that day.
    fn go_back(&mut self, days: i64) -> String {
        let now = self.machine.app().workspace().unwrap().clock.now();
        let time = now.plus_millis(-days * DAY_MILLIS).to_string();
        self.at = json!({ "time": time, "zone": "+00:00" });
        time[..10].to_owned()
    }

    fn own(&self, subject_type: &str, number: &str) -> String {
        self.machine.subject(subject_type, number)
    }

    fn who(&self, number: &str) -> Value {
        match number {
            US => json!({ "party": self.machine.party }),
            _ => json!({ "partner": self.own("partner", number) }),
        }
    }

    fn add(&mut self, kind: &str, body: Value) {
        self.waiting.push(json!({ "kind": format!("{kind}.1"), "body": body }));
    }

    fn add_event(&mut self, kind: &str, mut body: Value) {
        (body["at"], body["place"]) = (self.at.clone(), self.site.clone());
        self.add(kind, body);
    }

    /// Returns the id of the last record.
    #[track_caller]
    fn sign(&mut self) -> Value {
        let payloads = std::mem::take(&mut self.waiting);
        let review = self.machine.call(json!({ "call": "review", "payloads": payloads }));
        assert_eq!(review["problems"], json!([]), "{}", json!(payloads));
        let signed = json!({ "call": "sign", "review": review["review"], "draft": null });
        self.machine.call(signed)["records"].as_array().unwrap().last().unwrap()[0].clone()
    }

    fn make(&mut self, number: &str, count: i64, maker: Option<&str>) {
        let mut body =
            json!({ "number": number, "product": self.own("product", "P"), "quantity": pieces(count), "origin": "CN" });
        if let Some(maker) = maker {
            body["maker"] = self.who(maker);
        }
        self.add_event("supply-chain.lot-made", body);
    }

    /// A content or an input; `member` names the goods.
    fn take(&self, member: &str, goods: &str, count: i64, received_in: Option<&str>) -> Value {
        let mut taken = json!({ member: goods, "quantity": pieces(count) });
        if let Some(shipment) = received_in {
            taken["received_in"] = json!(self.own("shipment", shipment));
        }
        taken
    }

    fn process(&mut self, inputs: &[Value], outputs: &[(String, i64)]) {
        let product = self.own("product", "P");
        let output = |(number, count): &(String, i64)| json!({ "number": number, "product": product, "quantity": pieces(*count) });
        let outputs = Vec::from_iter(outputs.iter().map(output));
        self.add_event(
            "supply-chain.processed",
            json!({ "inputs": inputs, "outputs": outputs }),
        );
    }

    /// Plans and packs a shipment, and adds the first `movements` of departure, arrival and delivery.
    fn ship(&mut self, number: &str, [from, to]: [&str; 2], contents: &[Value], movements: usize) {
        let shipment = self.own("shipment", number);
        let end = place("Duisburg", "DEDUI");
        let legs = json!([{ "from": self.site, "to": end, "mode": "rail" }]);
        let plan = json!({ "number": number, "consignor": self.who(from), "consignee": self.who(to), "legs": legs });
        self.add("logistics.shipment-planned", plan);
        let packages = json!([{ "mark": "1", "kind": "CT", "contents": contents }]);
        self.add_event(
            "logistics.packed",
            json!({ "shipment": shipment, "packages": packages }),
        );
        let event = |place: &Value, member: &str, value: Value| json!({ "shipment": shipment, "at": self.at, "place": place, member: value });
        let events = [
            ("logistics.departed", event(&self.site, "mode", json!("rail"))),
            ("logistics.arrived", event(&end, "mode", json!("rail"))),
            ("logistics.delivered", event(&end, "packages", json!(1))),
        ];
        for (kind, body) in events.into_iter().take(movements) {
            self.add(kind, body);
        }
    }

    /// Voids the record that made goods, or corrects its quantity.
    fn correct(&mut self, goods: &str, record: &Value, count: Option<i64>) {
        let mut body = json!({ "about": goods, "record": record, "reason": "did-not-occur", "note": "Recounted" });
        if let Some(count) = count {
            (body["reason"], body["quantity"]) = (json!("remeasured"), pieces(count));
        }
        self.add("supply-chain.corrected", body);
    }

    /// Signs the review that a call prepares.
    #[track_caller]
    fn sign_call(&self, call: Value) {
        let reply = self
            .machine
            .call(crate::testing::answer_billing(self.machine.app(), call));
        let is_nested = reply["review"].is_object();
        super::cases::sign_review(&self.machine, if is_nested { &reply["review"] } else { &reply });
    }

    /// Signs an invoice or closes an order without an answer to whether its goods have left. They then count as gone.
    fn sign_unanswered(&self, mut call: Value) {
        if self.machine.app().call(call.clone()).is_ok() {
            return self.sign_call(call);
        }
        let answer = json!({ "has_left": false });
        call["goods"] = match call["orders"][0].as_str() {
            Some(order) => json!({ order: answer }),
            None => answer,
        };
        let review = self
            .machine
            .call(crate::testing::answer_billing(self.machine.app(), call));
        test_support::sign_all_but_last(&review, |request| self.machine.call(request));
    }

    /// Enters a sale or purchase under the number of its partner.
    fn order(&self, purpose: &str, partner: &str, count: i64) -> String {
        let line =
            json!({ "product": { "known": self.own("product", "P") }, "quantity": pieces(count), "price": 10_000 });
        let input = json!({ "purpose": purpose, "number": partner, "party": self.who(partner), "currency": "USD",
            "lines": [line], "delivery": { "incoterm": "FOB", "place": self.site, "by": "2099-01-01T00:00:00.000Z" } });
        self.sign_call(json!({ "call": "order-review", "input": input }));
        self.own("order", partner)
    }

    fn impact(&self, scope: Value) -> RecallImpact {
        serde_json::from_value(self.machine.call(json!({ "call": "recall-impact", "scope": scope }))).unwrap()
    }
}
