//! Tests what badges say, and whose word makes one trusted.

use crate::testing::network::{Machine, TestNetwork};
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, app_with_firm, test_profile};
use ledger::DAY_MILLIS;
use serde_json::{Value, json};

const STANDARD: &str = "EN 60335-2-15";

fn time(firm: &Machine, days: i64) -> ledger::Time {
    let now = firm.app().workspace().unwrap().clock.now();
    now.plus_millis(days * DAY_MILLIS)
}

fn sign(firm: &Machine, kind: &str, body: Value) {
    firm.sign(&format!("{kind}.1"), body, json!({}));
    firm.wait_until_sent();
}

fn define_kettle(firm: &Machine) -> String {
    let body = json!({ "number": "K", "name": { "en": "Kettle" }, "unit": "H87", "hs": "851679" });
    sign(firm, "supply-chain.product-defined", body);
    firm.subject("product", "K")
}

fn make_lot(firm: &Machine) -> String {
    let body = json!({ "number": "K-1", "product": define_kettle(firm), "quantity": pieces(100), "origin": "CN",
        "place": place("Ningbo", "CNNBO"), "at": { "time": time(firm, -20), "zone": "+00:00" } });
    sign(firm, "supply-chain.lot-made", body);
    firm.subject("lot", "K-1")
}

fn certify(issuer: &Machine, holder: &Machine, number: &str) -> String {
    let body = json!({ "number": number, "standard": STANDARD, "holder": holder.party, "about": ["safety"],
        "scope": [holder.subject("product", "K")], "valid_from": time(issuer, -5), "valid_until": "2099-12-31T23:59:00.000Z" });
    sign(issuer, "marketplace.certified", body);
    issuer.subject("certificate", number)
}

fn inspect(inspector: &Machine, lot: &str, outcome: &str, days: i64) {
    let at = json!({ "time": time(inspector, days), "zone": "+00:00" });
    sign(
        inspector,
        "supply-chain.inspected",
        json!({ "about": lot, "outcome": outcome, "at": at }),
    );
}

fn vouch(operator: &Machine, member: &Machine, as_inspector: bool) {
    let body = json!({ "party": member.party, "trader": true, "inspector": as_inspector });
    sign(operator, "alliance.member-vouched", body);
}

fn badges(subject: &str) -> Value {
    json!({ "call": "badges", "subject": subject })
}

fn verdict(badge: &Value) -> Value {
    json!([badge["status"], badge["issuer"]["standing"], badge["trusted"]])
}

/// Waits until the first badge of each claim has this verdict.
#[track_caller]
fn await_claims(reader: &Machine, listing: &str, expected: &Value) -> Value {
    reader.wait_until(&badges(listing), "the claims", |report| {
        let claims = report["claims"].as_array().unwrap().iter();
        claims.map(|cited| verdict(&cited[0])).collect::<Value>() == *expected
    })
}

#[track_caller]
fn await_listings(reader: &Machine, offers: &Value, total: u32) {
    let list = json!({ "call": "list", "table": "listings", "text": "", "chip": "on-offer", "sort": "at",
        "descending": true, "offset": 0, "limit": 10, "offers": offers });
    reader.wait_until(&list, "the listings", |found| found["total"] == total);
}

#[test]
fn a_stranger_reads_what_was_signed_and_trusts_only_vouched_inspectors() {
    let network = TestNetwork::new(1);
    let operator = &network.validators[0];
    let seller = network.join("Kettles", "CN", "exporter");
    let laboratory = network.join("Lab", "DE", "inspector");
    let lot = make_lot(&seller);
    let certificate = certify(&laboratory, &seller, "C-1");
    inspect(&laboratory, &lot, "passed", -3);
    let claims = json!([
        { "about": "safety", "text": { "en": "GS mark and BPA free" }, "evidence": certificate },
        { "about": "quality", "text": { "en": "The best" }, "evidence": lot },
        { "about": "environment", "text": { "en": "Climate neutral" }, "evidence": certificate },
        { "about": "safety", "text": { "en": "Safe" }, "evidence": certify(operator, &seller, "OP-1") },
    ]);
    let page = json!({ "origin": "CN", "materials": [], "pictures": [], "identifiers": {}, "claims": claims });
    sign(
        &seller,
        "marketplace.listed",
        json!({ "product": seller.subject("product", "K"), "page": page }),
    );
    let listing = seller.subject("listing", "K");

    let stranger = network.join("Hansa", "DE", "buyer");
    let plain = json!(["valid", "not-vouched", false]);
    let unvouched = json!([plain, ["passed", "not-vouched", false], plain, plain]);
    assert_eq!(await_claims(&stranger, &listing, &unvouched)["badges"], json!([]));
    await_listings(&stranger, &json!({ "backed": "safety" }), 1);
    await_listings(&stranger, &json!({ "certified": "safety" }), 0);

    vouch(operator, &laboratory, true);
    let vouched = json!([
        ["valid", "vouched", true],
        ["passed", "vouched", true],
        ["valid", "vouched", false],
        plain
    ]);
    await_claims(&stranger, &listing, &vouched);
    let issuer = json!({ "party": laboratory.party, "name": { "en": "Lab" }, "roles": ["inspector"],
        "standing": "vouched", "vouched_by": [{ "en": "Operator 1" }] });
    let report = stranger.wait_until(&badges(&listing), "the issuer", |report| {
        report["badges"][0]["issuer"] == issuer
    });
    assert_eq!(report["badges"][0]["standard"], STANDARD);
    assert_eq!(report["badges"][0]["goods"][0]["number"], "K");
    assert_eq!(report["badges"][1]["goods"][0]["number"], "K-1");
    for (topic, total) in [("safety", 1), ("quality", 1), ("environment", 0)] {
        await_listings(&stranger, &json!({ "certified": topic }), total);
    }

    // An operator's word does nothing for its own goods.
    let own_goods = define_kettle(operator);
    certify(&laboratory, operator, "C-2");
    operator.wait_until(&badges(&own_goods), "its own goods", |report| {
        verdict(&report["badges"][0]) == json!(["valid", "vouched-by-owner", false])
    });

    vouch(operator, &laboratory, false);
    await_claims(&stranger, &listing, &unvouched);
    await_listings(&stranger, &json!({ "certified": "safety" }), 0);
}

#[test]
fn own_entries_earn_no_badge_and_a_late_result_replaces_no_newer_one() {
    let folder = TestFolder::new();
    let firm = Machine::new(app_with_firm(&folder), folder);
    let lot = make_lot(&firm);
    inspect(&firm, &lot, "failed", -2);
    inspect(&firm, &lot, "passed", -9);
    let terms = json!({ "standard": STANDARD, "number": "P-1", "issuer": "Famous Lab" });
    let change = json!({ "change": "certificate", "goods": ["K"], "terms": terms, "attached": [] });
    firm.call(json!({ "call": "conformity-change", "input": change }));
    let report = firm.call(badges(&lot));
    let verdicts: Value = report["badges"].as_array().unwrap().iter().map(verdict).collect();
    assert_eq!(
        verdicts,
        json!([
            ["superseded", "owner", false],
            ["failed", "owner", false],
            ["valid", "owner", false]
        ])
    );
    assert_eq!(report["badges"][2]["attributed_to"], "Famous Lab");
    assert_eq!(report["badges"][2]["issuer"]["party"], firm.party);

    let export = json!({ "call": "export", "subject": lot, "record": null, "as": "evidence", "for": "public" });
    let file = firm.call(export);
    let checked = firm.call(json!({ "call": "verify", "file": file["content"], "anchor": null, "not_before": null }));
    assert_eq!(checked["attested"]["signers"][&firm.party], test_profile()["name"]);
}
