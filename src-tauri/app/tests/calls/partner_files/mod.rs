//! Firms on solo ledgers that trade by file.

mod cartons;
mod connections;
mod entered_invoices;
mod goods_receipts;
mod invoice_match;
mod late_files;
mod late_paperwork;
mod later_changes;
mod meeting;
mod member_articles;
mod own_payments;
mod part_shipments;
mod purchases;
mod recalls;
mod restores;
mod returns;
mod same_lot;
mod sanctions;
mod stock_places;
mod stocktaking;
mod trade;
mod unstated_mode;

use crate::testing::TestFolder;
use crate::testing::network::{Machine, profile};
use crate::testing::trade::{pieces, place};
use serde_json::{Value, json};

fn firm(name: &str, country: &str) -> Machine {
    let folder = TestFolder::new();
    let app = folder.open();
    app.call(json!({ "call": "set-up", "profile": profile(name, country, "exporter"), "passphrase": "correct horse" }))
        .unwrap();
    Machine::new(app, folder)
}

#[track_caller]
fn sign(firm: &Machine, review: &Value) {
    assert_eq!(review["problems"], json!([]));
    firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
}

fn partner(firm: &Machine, number: &str, name: &str, country: &str) -> Value {
    firm.sign(
        "parties.partner-named.1",
        json!({ "number": number, "profile": profile(name, country, "buyer") }),
        json!({}),
    );
    json!(firm.subject("partner", number))
}

fn product(firm: &Machine, number: &str, name: &str) -> String {
    firm.sign(
        "supply-chain.product-defined.1",
        json!({ "number": number, "name": { "en": name }, "unit": "H87" }),
        json!({}),
    );
    firm.subject("product", number)
}

/// Signs something that happens now in Ningbo.
fn event(firm: &Machine, kind: &str, mut body: Value) -> String {
    let now = firm.app().workspace().unwrap().clock.now();
    (body["place"], body["at"]) = (place("Ningbo", "CNNBO"), json!({ "time": now, "zone": "+08:00" }));
    firm.sign(kind, body, json!({}))
}

fn make(firm: &Machine, number: &str, product: &str, count: i64) {
    event(
        firm,
        "supply-chain.lot-made.1",
        json!({ "number": number, "product": product, "quantity": pieces(count), "origin": "CN" }),
    );
}

fn pack(firm: &Machine, shipment: &str, lots: &[(&str, i64)]) -> String {
    let contents = Vec::from_iter(
        lots.iter()
            .map(|(lot, count)| json!({ "subject": firm.subject("lot", lot), "quantity": pieces(*count) })),
    );
    event(
        firm,
        "logistics.packed.1",
        json!({ "shipment": shipment, "packages": [{ "mark": "1", "kind": "CT", "contents": contents }] }),
    )
}

fn plan(firm: &Machine, number: &str, to: &Value, order: Option<&Value>) -> String {
    let leg = json!({ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" });
    let mut plan = json!({ "number": number, "consignor": { "party": firm.party }, "consignee": { "partner": to }, "legs": [leg] });
    if let Some(order) = order {
        plan["orders"] = json!([order]);
    }
    firm.sign("logistics.shipment-planned.1", plan, json!({}));
    firm.subject("shipment", number)
}

fn ship(firm: &Machine, number: &str, to: &Value, lots: &[(&str, i64)]) -> Value {
    let shipment = plan(firm, number, to, None);
    pack(firm, &shipment, lots);
    json!(shipment)
}

fn send(firm: &Machine, about: &Value, to: &Value) -> Value {
    firm.call(json!({ "call": "partner-file", "about": about, "partner": to, "bare": true }))["content"].take()
}

fn send_pdf(firm: &Machine, about: &Value, to: &Value) -> Value {
    let mut file = firm.call(json!({ "call": "partner-file", "about": about, "partner": to }));
    assert!(file["name"].as_str().unwrap().ends_with(".pdf"), "{}", file["name"]);
    file["content"].take()
}

fn plain_evidence(firm: &Machine, subject: &Value, to: &Value) -> Value {
    firm.call(json!({ "call": "export", "subject": subject, "record": null, "as": "evidence", "for": to }))["content"]
        .take()
}

fn import(firm: &Machine, file: &Value, choices: &Value) -> Result<Value, Value> {
    firm.app()
        .call(json!({ "call": "partner-file-import", "name": "mail", "file": file, "choices": choices }))
}

/// Previews and confirms, as the window does.
#[track_caller]
fn take(firm: &Machine, file: &Value) -> Value {
    let preview = firm
        .app()
        .call(json!({ "call": "partner-file-preview", "file": file }))
        .unwrap();
    import(firm, file, &json!({ "code": preview["code"] })).unwrap()
}

/// The kind and outcome of each entry, then the codes of the warnings.
fn outcomes(report: &Value) -> String {
    let entries = report["entries"]
        .as_array()
        .unwrap()
        .iter()
        .map(|one| format!("{} {}", one["kind"], one["outcome"]));
    let warnings = report["warnings"]
        .as_array()
        .unwrap()
        .iter()
        .map(|one| one["code"].to_string());
    Vec::from_iter(entries.chain(warnings)).join(", ").replace('"', "")
}

fn open(firm: &Machine, subject: &Value) -> Value {
    firm.call(json!({ "call": "open", "subject": subject }))
}
