//! Tests how concerns begin and end for a firm alone: on pages, in reviews and on Home.

use super::conformity::{at, certify, day, lot, product, ship, sign, solo};
use crate::testing::network::Machine;
use crate::testing::read_model::assert_equals_rebuilt;
use crate::testing::test_profile;
use crate::testing::trade::{pieces, place};
use serde_json::{Value, json};

/// A firm with the shipments `S1` and `S2` of lot `L`, which is made from lot `W`.
fn exporter() -> Machine {
    let firm = solo();
    product(&firm, "Wire", None);
    product(&firm, "Lamp", Some("940519"));
    let wire = lot(&firm, "W", "Wire", &[]);
    let lamps = lot(&firm, "L", "Lamp", &[wire.as_str()]);
    sign(
        &firm,
        "parties.partner-named",
        json!({ "number": "C", "profile": test_profile() }),
    );
    for number in ["S1", "S2"] {
        ship(
            &firm,
            number,
            &lamps,
            json!({ "partner": firm.subject("partner", "C") }),
        );
    }
    firm
}

fn concerns(firm: &Machine) -> Value {
    firm.call(json!({ "call": "concerns", "subject": firm.subject("shipment", "S1") }))
}

/// Two members of each element of a list.
fn lines(list: &Value, first: &str, second: &str) -> Vec<String> {
    let mut lines = Vec::new();
    for element in list.as_array().into_iter().flatten() {
        let texts = [first, second].map(|path| element.pointer(path).and_then(Value::as_str).unwrap_or_default());
        lines.push(texts.join(" "));
    }
    lines
}

fn found(firm: &Machine) -> Vec<String> {
    lines(&concerns(firm)["found"], "/kind", "/number")
}

fn on_home(firm: &Machine) -> Vec<String> {
    let mut entries = lines(&firm.call(json!({ "call": "home" }))["now"], "/code", "/row/number");
    entries.retain(|entry| entry.starts_with("concern-"));
    entries.sort();
    entries
}

/// The warnings before `S1` departs on a day, which must be those of a bulk departure of both shipments.
fn before_departure(firm: &Machine, days: i64) -> Vec<String> {
    let shipments = ["S1", "S2"].map(|number| firm.subject("shipment", number));
    let body = json!({ "shipment": shipments[0], "place": place("Ningbo", "CNNBO"), "at": at(firm, days),
        "mode": "vessel", "seals": [] });
    let review = firm.call(json!({ "call": "review", "payloads": [{ "kind": "logistics.departed.1", "body": body }] }));
    assert_eq!(review["problems"], json!([]));
    let mut warnings = lines(&review["records"][0]["consequences"], "/code", "/values/number");
    warnings.retain(|warning| warning.starts_with("consequence.concern"));
    let input = json!({ "shipments": shipments, "action": { "depart": { "at": at(firm, days) } } });
    let preview = firm.call(json!({ "call": "bulk-preview", "input": input }));
    assert_eq!(lines(&preview["concerns"], "/code", "/values/number"), warnings);
    warnings
}

#[test]
fn the_recall_of_a_material_reaches_each_open_shipment_until_it_ends() {
    let firm = exporter();
    assert_eq!(on_home(&firm), [""; 0]);
    let about = json!([firm.subject("lot", "W")]);
    let body =
        json!({ "about": about, "hazard": "serious", "reason": { "en": "Burns" }, "instruction": { "en": "Stop" } });
    let recall = firm.sign("supply-chain.recalled.1", body, json!({}));
    assert_eq!(
        on_home(&firm),
        ["concern-material-recall S1", "concern-material-recall S2"]
    );
    assert_eq!(before_departure(&firm, -5), ["consequence.concern-material-recall L"]);
    assert_eq!(
        lines(&concerns(&firm)["found"], "/hazard", "/what/en"),
        ["serious Burns"]
    );
    assert_equals_rebuilt(firm.app());

    sign(
        &firm,
        "supply-chain.recall-ended",
        json!({ "about": about, "recall": recall, "reason": "Unfounded" }),
    );
    assert_eq!(on_home(&firm), [""; 0]);
    assert_eq!(found(&firm), [""; 0]);
}

#[test]
fn inspections_and_expiry_count_by_their_days_and_not_by_their_entry() {
    let firm = exporter();
    let lamps = firm.subject("lot", "L");
    let inspect = |outcome: &str, days: i64| {
        let body = json!({ "about": lamps, "outcome": outcome, "at": at(&firm, days) });
        firm.sign("supply-chain.inspected.1", body, json!({}))
    };
    let void = |record: &str| {
        let review = firm.call(json!({ "call": "review-void", "record": record }));
        firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    };
    assert_eq!(on_home(&firm), [""; 0]);
    let failure = inspect("failed", -10);
    assert_eq!(
        on_home(&firm),
        ["concern-failed-inspection S1", "concern-failed-inspection S2"]
    );
    inspect("passed", -12);
    assert_eq!(before_departure(&firm, -1), ["consequence.concern-failed-inspection L"]);
    let repetition = inspect("passed", -8);
    assert_eq!(found(&firm), [""; 0]);
    void(&repetition);
    assert_eq!(found(&firm), ["failed-inspection L"]);
    void(&failure);
    assert_eq!(on_home(&firm), [""; 0]);

    let expiry = json!({ "about": lamps, "topic": "expiry", "value": { "day": day(&firm, -4) }, "travels": false });
    sign(&firm, "supply-chain.published", expiry);
    assert_eq!(found(&firm), ["expiry L"]);
    assert_eq!(before_departure(&firm, -6), [""; 0]);
    assert_eq!(before_departure(&firm, -1), ["consequence.concern-expiry L"]);
}

#[test]
fn a_firm_alone_misses_certificates_only_once_it_has_entered_one() {
    let firm = exporter();
    assert_eq!(before_departure(&firm, -1), [""; 0]);
    assert_eq!(concerns(&firm)["unknown"], json!(["missing-certificate"]));

    certify(&firm, "EN 60598", None, Some(-3));
    assert_eq!(
        lines(&concerns(&firm)["found"], "/kind", "/what/en"),
        [
            "expired-certificate EN 60598 (R 50)",
            "missing-certificate EMC 2014/30/EU, RoHS 2011/65/EU"
        ]
    );
    certify(&firm, "LVD, EMC, RoHS", Some(-2), None);
    assert_eq!(concerns(&firm)["clear"].as_array().map(Vec::len), Some(11));
}

#[test]
fn a_reported_hold_ends_with_the_delivery() {
    let firm = exporter();
    let shipments = [firm.subject("shipment", "S1")];
    let record = |action: Value| {
        let input = json!({ "shipments": shipments, "action": action });
        let preview = firm.call(json!({ "call": "bulk-preview", "input": input }));
        firm.call(json!({ "call": "bulk-sign", "input": input, "fingerprint": preview["fingerprint"] }));
    };
    record(json!({ "depart": { "at": at(&firm, -9) } }));
    record(json!({ "arrive": { "at_next_stop": true, "at": at(&firm, -5) } }));
    let hold = json!({ "shipment": shipments[0], "code": "held", "packages": [], "place": place("Hamburg", "DEHAM"),
        "at": at(&firm, -4), "note": "X-ray" });
    sign(&firm, "logistics.exception-raised", hold);
    assert_eq!(found(&firm), ["hold S1"]);
    let delivery =
        json!({ "shipment": shipments[0], "place": place("Hamburg", "DEHAM"), "at": at(&firm, -1), "packages": 1 });
    sign(&firm, "logistics.delivered", delivery);
    assert_eq!(found(&firm), [""; 0]);
}

#[test]
fn the_review_of_a_payment_shows_the_concerns_of_its_invoice() {
    let firm = exporter();
    let lamp = firm.subject("product", "Lamp");
    let buyer = json!({ "partner": firm.subject("partner", "C") });
    let due = at(&firm, 30)["time"].take();
    let order = json!({ "number": "O", "buyer": buyer, "seller": { "party": firm.party },
        "lines": [{ "product": lamp, "quantity": pieces(1) }],
        "delivery": { "incoterm": "DAP", "place": place("Hamburg", "DEHAM"), "by": due } });
    let prices = json!({ "prices": { "currency": "EUR", "freight": 0, "lines": [100] } });
    firm.sign("marketplace.order-entered.1", order, prices);
    let amount = json!({ "amount": { "currency": "EUR", "amount": 100 } });
    let invoice = json!({ "number": "I", "order": firm.subject("order", "O"), "buyer": buyer, "due": due });
    firm.sign("marketplace.invoiced.1", invoice, amount.clone());
    sign(
        &firm,
        "supply-chain.inspected",
        json!({ "about": lamp, "outcome": "failed", "at": at(&firm, -1) }),
    );

    // Only the buyer could sign it, which does not affect the warnings.
    let body = json!({ "invoice": firm.subject("invoice", "I"), "at": at(&firm, 0) });
    let payloads = json!([{ "kind": "marketplace.paid.1", "body": body }]);
    let review = firm.call(json!({ "call": "review", "payloads": payloads, "private": [amount] }));
    let mut warnings = lines(&review["records"][0]["consequences"], "/code", "/values/number");
    warnings.retain(|warning| warning.starts_with("consequence.concern"));
    assert_eq!(warnings, ["consequence.concern-failed-inspection Lamp"]);
}

#[test]
fn an_invoice_has_the_concerns_of_its_own_shipment() {
    let firm = solo();
    product(&firm, "Lamp", None);
    sign(
        &firm,
        "parties.partner-named",
        json!({ "number": "C", "profile": test_profile() }),
    );
    let buyer = json!({ "partner": firm.subject("partner", "C") });
    let from = place("Ningbo", "CNNBO");
    let to = place("Hamburg", "DEHAM");
    let order = json!({ "number": "O", "buyer": buyer, "seller": { "party": firm.party },
        "lines": [{ "product": firm.subject("product", "Lamp"), "quantity": pieces(2) }],
        "delivery": { "incoterm": "DAP", "place": to, "by": "2099-01-01T00:00:00.000Z" } });
    let prices = json!({ "prices": { "currency": "EUR", "freight": 0, "lines": [2_000] } });
    firm.sign("marketplace.order-entered.1", order, prices);
    for number in ["A", "B"] {
        let contents = json!([{ "subject": lot(&firm, number, "Lamp", &[]), "quantity": pieces(1) }]);
        let plan = json!({ "number": number, "consignor": { "party": firm.party }, "consignee": buyer,
            "legs": [{ "from": from, "to": to, "mode": "vessel" }], "orders": [firm.subject("order", "O")] });
        sign(&firm, "logistics.shipment-planned", plan);
        let shipment = firm.subject("shipment", number);
        let packed = json!({ "shipment": shipment, "place": from, "at": at(&firm, 0),
            "packages": [{ "mark": "1", "kind": "CT", "contents": contents }] });
        sign(&firm, "logistics.packed", packed);
        let input = json!({ "about": shipment, "number": number, "vat_treatment": "outside-scope" });
        let review = firm.call(json!({ "call": "billing-review", "input": input }));
        firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    }
    let recall = json!({ "about": [firm.subject("lot", "B")], "hazard": "serious", "reason": { "en": "Burns" },
        "instruction": { "en": "Stop" } });
    sign(&firm, "supply-chain.recalled", recall);
    let found = ["A", "B"].map(|number| {
        let concerns = firm.call(json!({ "call": "concerns", "subject": firm.subject("invoice", number) }));
        lines(&concerns["found"], "/kind", "/number").concat()
    });
    assert_eq!(found, ["", "recall B"]);
}
