//! A firm with many lots and a planned shipment, for tests of large documents about goods.

use super::network::Machine;
use super::trade::{pieces, place};
use super::{TestFolder, app_with_firm, product_payload, test_profile};
use serde_json::{Value, json};

/// A firm that has made lots of 10 pieces.
pub(crate) struct Factory {
    pub(crate) firm: Machine,
    pub(crate) lots: Vec<String>,
    /// The subject of its shipment `S-1`.
    pub(crate) shipment: String,
    /// The time of all its events.
    pub(crate) at: Value,
}

/// Reviews and signs payloads together, as soon as the review finds no problem.
#[track_caller]
pub(crate) fn sign_all(firm: &Machine, payloads: &[Value]) {
    let review = json!({ "call": "review", "payloads": payloads });
    let review = firm.wait_until(&review, "a review", |review| review["problems"] == json!([]));
    firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
}

impl Factory {
    /// Defines `products` products and makes `lots` lots, of each product in turn.
    pub(crate) fn new(firm: Machine, products: usize, lots: usize) -> Self {
        let now = firm.app().workspace().unwrap().clock.now();
        let at = json!({ "time": now, "zone": "+08:00" });
        let product = |index: usize| format!("P-{}", index % products);
        let mut payloads: Vec<Value> = (0..products).map(|index| product_payload(&product(index))).collect();
        payloads.extend((0..lots).map(|index| {
            let body = json!({ "number": format!("L-{index:03}"), "product": firm.subject("product", &product(index)),
                "quantity": pieces(10), "place": place("Changchun", "CNCGC"), "at": at, "origin": "CN" });
            json!({ "kind": "supply-chain.lot-made.1", "body": body })
        }));
        sign_all(&firm, &payloads);
        let lots = (0..lots).map(|index| firm.subject("lot", &format!("L-{index:03}")));
        let lots = lots.collect();
        let shipment = firm.subject("shipment", "S-1");
        Self {
            firm,
            lots,
            shipment,
            at,
        }
    }

    /// A firm on its own, with lots of one product and a shipment to a customer without a key.
    pub(crate) fn solo(lots: usize) -> Self {
        let folder = TestFolder::new();
        let factory = Self::new(Machine::new(app_with_firm(&folder), folder), 1, lots);
        let customer = json!({ "number": "C-1", "profile": test_profile() });
        factory.firm.sign("parties.partner-named.1", customer, json!({}));
        factory.plan(json!({ "consignee": { "partner": factory.firm.subject("partner", "C-1") } }));
        factory
    }

    /// Plans its shipment; `plan` has the consignee and any orders.
    pub(crate) fn plan(&self, mut plan: Value) {
        plan["number"] = json!("S-1");
        plan["consignor"] = json!({ "party": self.firm.party });
        plan["legs"] = json!([{ "from": place("Changchun", "CNCGC"), "to": place("Wien", "ATVIE"), "mode": "rail" }]);
        self.firm.sign("logistics.shipment-planned.1", plan, json!({}));
    }

    /// The payload that packs two cartons of each lot, with `count` pieces in the two.
    pub(crate) fn packing(&self, lots: &[String], count: i64) -> Value {
        let range = |(index, lot): (usize, &String)| {
            let contents = json!([{ "subject": lot, "quantity": pieces(count / 2) }]);
            json!({ "mark": format!("CTN{:04}", 2 * index + 1), "count": 2, "kind": "CT", "contents": contents })
        };
        let packages: Vec<Value> = lots.iter().enumerate().map(range).collect();
        let body = json!({ "shipment": self.shipment, "packages": packages, "place": place("Changchun", "CNCGC"),
            "at": self.at });
        json!({ "kind": "logistics.packed.1", "body": body })
    }

    /// The page of a subject.
    pub(crate) fn open(&self, subject: &str) -> Value {
        self.firm.call(json!({ "call": "open", "subject": subject }))
    }
}
