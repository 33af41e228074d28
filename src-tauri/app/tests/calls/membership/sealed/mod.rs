//! Tests sealed profiles and erasure, by what the calls show and by the bytes of the data folders.

mod network;
mod solo;
mod texts;

use crate::testing::network::Machine;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use std::path::Path;

const NAME: &str = "Ottilie Quandt";
const STREET: &str = "Zinnoberweg 77";
const NUMBER: &str = "KD-90817";
const CONTACT: &str = "Xaver Pfeffinger";
const EMAIL: &str = "xpf@quandt.example";
const OTHER_CONTACT: &str = "Ylva Brandhorst";

fn partner_body() -> Value {
    let contacts = json!([{ "name": CONTACT, "email": EMAIL }, { "name": OTHER_CONTACT }]);
    json!({ "number": NUMBER, "profile": { "name": { "en": NAME }, "country": "DE", "address": STREET,
        "identifiers": [], "roles": ["buyer"], "visibility": "unlisted", "contacts": contacts } })
}

fn open(subject: &str) -> Value {
    json!({ "call": "open", "subject": subject })
}

fn search(text: &str) -> Value {
    json!({ "call": "search", "text": text, "limit": 10 })
}

/// Creates the partner and returns its subject.
fn add_partner(firm: &Machine) -> String {
    firm.sign("parties.partner-named.1", partner_body(), json!({}));
    let found = firm.wait_until(&search(NUMBER), "the partner", |found| {
        found["rows"][0]["type"] == "partner"
    });
    found["rows"][0]["subject"].as_str().unwrap().to_owned()
}

/// Plans the shipment `S-1` to a partner and returns its subject.
fn plan_shipment(firm: &Machine, partner: &str, private: Value) -> String {
    let leg = json!({ "from": { "name": "Ningbo" }, "to": { "name": "Köln" }, "mode": "rail" });
    let plan = json!({ "number": "S-1", "consignor": { "party": firm.party }, "consignee": { "partner": partner },
        "legs": [leg], "cargo": { "description": "Lamps", "packages": 2 } });
    firm.sign("logistics.shipment-planned.1", plan, private);
    firm.subject("shipment", "S-1")
}

/// Erases a person with all mentions, and returns the preview.
fn erase(firm: &Machine, subject: &str, contact: Option<&str>) -> Value {
    let preview = firm.call(json!({ "call": "erase-preview", "subject": subject, "contact": contact }));
    let mentions: Vec<&Value> = preview["mentions"]
        .as_array()
        .unwrap()
        .iter()
        .map(|one| &one["field"])
        .collect();
    firm.call(json!({ "call": "erase", "subject": subject, "contact": contact, "mentions": mentions }));
    preview
}

fn evidence(firm: &Machine, subject: &str) -> Value {
    let export = json!({ "call": "export", "subject": subject, "record": null, "as": "evidence", "for": "full" });
    firm.wait_until(&export, "evidence", |_| true)["content"].clone()
}

fn verify(firm: &Machine, file: &Value) -> Value {
    let verdict = firm.call(json!({ "call": "verify", "file": file, "anchor": null, "not_before": null }));
    assert_eq!(verdict["report"]["verdict"], "accepted", "{verdict:#}");
    verdict
}

fn contains(bytes: &[u8], text: &str) -> bool {
    bytes
        .windows(text.len())
        .any(|window| window.eq_ignore_ascii_case(text.as_bytes()))
}

fn file_contains(file: &Value, text: &str) -> bool {
    contains(&STANDARD.decode(file.as_str().unwrap()).unwrap(), text)
}

/// Each file under a path that holds one of these texts in any case, with the text.
fn traces(path: &Path, texts: &[&str]) -> Vec<String> {
    if let Ok(entries) = std::fs::read_dir(path) {
        return entries
            .flat_map(|entry| traces(&entry.unwrap().path(), texts))
            .collect();
    }
    let bytes = crate::testing::unlocked_content(path).into_bytes().to_ascii_lowercase();
    let bytes = String::from_utf8_lossy(&bytes);
    let found = texts.iter().filter(|text| bytes.contains(&text.to_ascii_lowercase()));
    found.map(|text| format!("{text} in {}", path.display())).collect()
}

#[track_caller]
fn assert_no_trace(machine: &Machine, texts: &[&str]) {
    assert_eq!(traces(&machine.folder.0, texts), [""; 0]);
}
