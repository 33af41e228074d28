//! The entries that the importer and its suppliers both make.

use super::book::{Day, TODAY};
use crate::clerk::{pieces, place, unit_price};
use crate::office::{Office, Outcome, profile};
use chrono::{Local, NaiveTime, SecondsFormat, TimeDelta, Utc};
use serde_json::{Value, json};
use std::sync::LazyLock;

/// Fixed, so that earlier days stay what they are when a run passes midnight.
static START: LazyLock<chrono::DateTime<Local>> = LazyLock::new(Local::now);

/// `None` for today, which is every form's default.
pub fn date(day: Day) -> Option<String> {
    (day != TODAY).then(|| (START.date_naive() + TimeDelta::days(day)).to_string())
}

fn today() -> String {
    START.date_naive().to_string()
}

/// Noon of an earlier day, or now.
pub fn time(day: Day) -> Value {
    let noon = START.with_time(NaiveTime::from_hms_opt(12, 0, 0).unwrap()).unwrap();
    let time = if day == TODAY {
        Utc::now()
    } else {
        noon.to_utc() + TimeDelta::days(day)
    };
    json!({ "time": time.to_rfc3339_opts(SecondsFormat::Millis, true), "zone": START.offset().to_string() })
}

pub fn route() -> Value {
    json!([{ "from": place("CNNBO"), "to": place("DEHAM"), "mode": "vessel" }])
}

/// An order of one line, without its purpose and number.
pub fn order_input(party: &Value, product: &str, count: i64, cents: i64) -> Value {
    json!({ "party": party, "currency": "USD",
        "lines": [{ "product": { "known": product }, "quantity": pieces(count), "price": unit_price(cents) }],
        "delivery": { "incoterm": "FOB", "place": place("CNNBO"), "by": "2099-01-01T00:00:00.000Z" } })
}

pub fn packing_row(product: &str, lot: &str, count: i64) -> Value {
    json!({ "cartons": 1, "per_carton": count.to_string(), "gross_grams": 600 * count, "product": product, "lot": lot })
}

impl Office {
    pub fn numbered(&self, kind: &str, number: &str) -> String {
        format!("{kind}:{}:{number}", self.party)
    }

    pub fn add_product(&self, number: &str) -> Outcome {
        let product = json!({ "number": number, "name": { "en": format!("Pan {number}") }, "unit": "H87",
            "net_grams": 450, "hs": "732393" });
        self.record("supply-chain.product-defined", &product).map(drop)
    }

    pub fn add_partner(&self, name: &str) -> Outcome {
        self.record(
            "parties.partner-named",
            &json!({ "number": name, "profile": profile(name) }),
        )
        .map(drop)
    }

    /// The call that packs an order.
    pub fn packing(&self, order: &Value, number: &str, rows: Vec<Value>, day: Day) -> Outcome<Value> {
        let mut input = self.call(json!({ "call": "packing-draft", "subject": order }))?["input"].take();
        input["number"] = json!(number);
        input["legs"] = route();
        input["rows"] = json!(rows);
        input["at"] = time(day);
        Ok(json!({ "call": "packing-review", "input": input }))
    }

    pub fn depart(&self, number: &str, day: Day) -> Outcome {
        let departure = json!({ "shipment": self.numbered("shipment", number), "place": place("CNNBO"),
            "at": time(day), "mode": "vessel" });
        self.record("logistics.departed", &departure).map(drop)
    }

    pub fn deliver(&self, shipment: &Value, to: &Value, cartons: usize, day: Day) -> Outcome {
        let arrival = json!({ "shipment": shipment, "place": to, "at": time(day), "mode": "vessel" });
        self.record("logistics.arrived", &arrival)?;
        let delivery = json!({ "shipment": shipment, "place": to, "at": time(day), "packages": cartons });
        self.record("logistics.delivered", &delivery).map(drop)
    }

    pub fn set_lost(&self, shipment: &Value, is_lost: bool) -> Outcome {
        let request = if is_lost {
            json!({ "call": "review-cargo-loss", "shipment": shipment, "day": today(), "reason": "Fire on board" })
        } else {
            json!({ "call": "review-cargo-loss", "shipment": shipment, "found": true })
        };
        self.sign(request).map(drop)
    }

    /// Returns the id of the recall.
    pub fn recall(&self, lot: &Value, reason: &str) -> Outcome<Value> {
        let terms = json!({ "hazard": "serious", "reason": { "en": reason }, "instruction": { "en": "Stop" } });
        let mut recall =
            self.call(json!({ "call": "recall-review", "scope": { "subjects": [lot] }, "terms": terms }))?;
        self.call(json!({ "call": "sign", "review": recall["review"]["review"], "draft": null }))?;
        Ok(recall["id"].take())
    }

    /// Writes a file for a partner, whose computer takes it as its preview proposes. Returns the report.
    pub fn mail(&self, about: &Value, partner: &str, reader: &Self, products: &Value) -> Outcome<Value> {
        let partner = self.numbered("partner", partner);
        let request = json!({ "call": "partner-file", "about": about, "partner": partner, "bare": true });
        self.wait_until_sent();
        let file = self.call(request)?["content"].take();
        let code = self.call(json!({ "call": "sender-code" }))?;
        let choices = json!({ "code": code, "products": products });
        reader.call(json!({ "call": "partner-file-import", "name": "mail", "file": file, "choices": choices }))
    }
}
