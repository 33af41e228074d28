//! Tests the worklist of an authority alone with its tables, and of one in an alliance.

mod table;

use super::risk::history;
use crate::testing::network::{Machine, TestNetwork};
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok};
use app::App;
use base::convert::{decode_base64, encode_base64};
use customs::cases::numbers::{is_eori, parse_mrn};
use serde_json::{Value, json};

pub(super) const MRN: &str = "24GB1FR25DIMDJF1M4";

pub(super) fn list_call(closed: bool, text: &str) -> Value {
    json!({ "call": "worklist", "query": { "closed": closed, "text": text }, "limit": 200 })
}

pub(super) fn numbers(page: &Value) -> Vec<&str> {
    let cases = page["cases"].as_array().unwrap().iter();
    cases.map(|case| case["number"].as_str().unwrap()).collect()
}

fn open_table(app: &App, text: &str) -> Value {
    let file = encode_base64(text.as_bytes());
    call_ok(
        app,
        json!({ "call": "declarations-open", "name": "week.csv", "file": file }),
    )
}

fn import_list_call() -> Value {
    let list = encode_base64(b"Name,Programme\nWolkenbrueck Maschinen GmbH,BLR\nZarnitsa Optika LLC,RUS\n");
    json!({ "call": "sanctions-import", "file": "list.csv", "content": list })
}

#[test]
fn mrn_and_eori_are_checked() {
    // From the tests of HMRC's transit services.
    for mrn in [MRN, "99IT9876AB88901209", "18GB0000601001EB15", "18IT021100100069F4"] {
        assert_eq!(parse_mrn(&mrn.to_lowercase()).unwrap(), mrn);
    }
    assert_eq!(parse_mrn("24GB1FR25DIMDJF1M5").unwrap_err().code, "mrn.check-digit");
    for text in ["", "24GB1FR25DIMDJF1M", "24QQ1FR25DIMDJF1M4", "海关编号海关"] {
        assert_eq!(parse_mrn(text).unwrap_err().code, "mrn.form", "{text}");
    }
    let eoris = ["DE 1234567", "XI123456789000", "1234567", "DE1234567890123456", "德1"];
    assert_eq!(eoris.map(is_eori), [true, true, false, false, false]);
}

#[test]
fn table_is_ranked_decided_and_found_again() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let mut table = "Declaration,Importer,EORI,HS code,Description,Net mass,Gross mass,Value,Currency\n".to_owned();
    for row in 0..20 {
        let value = 1_900 + row * 10;
        table.push_str(&format!(
            "D{row},Firm {row},DE12345{row},630231,Cotton bed linen,100,110,{value},EUR\n"
        ));
    }
    table.push_str(
        "CHEAP,Müller GmbH,DE777,630231,Cotton bed linen,100,110,200,EUR\n\
         HEAVY,Firm A,DE778,630231,Cotton bed linen,100,50,2000,EUR\n\
         EORI,Firm B,12345,630231,Cotton bed linen,100,110,2000,EUR\n\
         YEN,Firm C,DE779,630231,Cotton bed linen,100,110,30,JPY\n",
    );
    assert_eq!(open_table(&app, &table)["added"], 24);
    let page = call_ok(&app, list_call(false, ""));
    assert_eq!(numbers(&page)[..4], ["CHEAP", "HEAVY", "EORI", "YEN"], "{page:#}");
    assert_eq!(
        (&page["cases"][3]["points"], &page["cases"][4]["points"]),
        (&json!(1), &json!(0))
    );
    let later = json!({ "call": "worklist", "query": {}, "offset": 1, "limit": 2 });
    assert_eq!(numbers(&call_ok(&app, later)), ["HEAVY", "EORI"]);
    let cheap = &page["cases"][0];
    let id = &page["cases"][0]["id"];
    assert_eq!(
        cheap["reasons"][0]["text"]["en"],
        "2.00 EUR per kg is 10 % of the median for 630231, 20.00 EUR (lines compared: 22)."
    );
    call_ok(&app, json!({ "call": "mrn-save", "id": id, "mrn": MRN }));
    let decide =
        json!({ "call": "declaration-decide", "id": id, "decision": "release", "at_fault": true, "note": "Revalued" });
    call_ok(&app, decide);
    for text in [MRN, "de777", "muller linen", "revalued"] {
        assert_eq!(numbers(&call_ok(&app, list_call(true, text))), ["CHEAP"], "{text}");
    }
    assert_eq!(call_ok(&app, list_call(true, "Firm"))["closed"], 0);
    // Next week's file repeats the decided declaration, and has a new one of the same firm.
    table.push_str("NEXT,Müller GmbH,DE777,630231,Cotton bed linen,100,110,2000,EUR\n");
    assert_eq!(open_table(&app, &table)["decided"], 1);
    let next = call_ok(&app, list_call(false, "NEXT"));
    assert_eq!(next["cases"][0]["reasons"][0]["source"], "history", "{next:#}");
    call_ok(&app, json!({ "call": "declarations-remove", "name": "week.csv" }));
    let page = call_ok(&app, list_call(false, ""));
    assert_eq!((&page["open"], &page["closed"]), (&json!(0), &json!(1)));
    let export = json!({ "call": "worklist-export", "query": { "closed": true }, "format": "csv", "language": "de" });
    let file = decode_base64(call_ok(&app, export)["content"].as_str().unwrap(), "content").unwrap();
    let file = String::from_utf8(file).unwrap();
    assert!(file.lines().all(|line| line.split(';').count() == 10), "{file}");
    assert!(
        file.contains(MRN) && file.contains("Überlassen") && !file.contains("risk."),
        "{file}"
    );
}

#[test]
fn listed_party_is_a_reason_until_its_hit_is_cleared() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    open_table(
        &app,
        "Ref,Importer,Exporter,HS code\nA,Rhein Home,Ningbo Minghui,940521\nB,Rhein Home,Optika Zarnitsa,940521\n",
    );
    call_ok(&app, import_list_call());
    let page = call_ok(&app, list_call(false, ""));
    assert_eq!(numbers(&page), ["B", "A"], "{page:#}");
    let listed = &page["cases"][0];
    assert_eq!(
        (&listed["points"], &page["cases"][1]["points"]),
        (&json!(100), &json!(0))
    );
    let text = listed["reasons"][0]["text"]["en"].as_str().unwrap();
    assert!(
        text.starts_with("Optika Zarnitsa resembles “Zarnitsa Optika LLC”"),
        "{text}"
    );
    let release = |note: &str| json!({ "call": "declaration-decide", "id": listed["id"], "decision": "release", "at_fault": false, "note": note });
    assert_eq!(call_error_code(&app, release(" ")), "risk.sanctions");
    call_ok(&app, release("Licence 12/26"));
    let screening = call_ok(
        &app,
        json!({ "call": "sanctions-screen", "names": listed["sanctions_names"] }),
    );
    call_ok(
        &app,
        json!({ "call": "sanctions-clear", "hit": screening["hits"][0]["id"], "note": "Another firm" }),
    );
    let cleared = call_ok(&app, json!({ "call": "officer-case", "id": listed["id"] }));
    assert_eq!(
        (&cleared["points"], &cleared["sanctions_names"]),
        (&json!(0), &json!(["Optika Zarnitsa"]))
    );
    call_ok(&app, release(""));
}

#[test]
fn model_orders_the_list_only_if_it_was_tried_on_enough_rows() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    assert_eq!(call_error_code(&app, json!({ "call": "risk-train" })), "risk.too-few");
    call_ok(
        &app,
        json!({ "call": "risk-train", "file": encode_base64(history(1_200).as_bytes()) }),
    );
    open_table(&app, "Ref,HS code,Origin\nA,940521,XB\nB,940521,XA\n");
    let page = call_ok(&app, list_call(false, ""));
    assert_eq!(numbers(&page), ["B", "A"]);
    let reason = page["cases"][0]["reasons"][0]["text"]["en"].as_str().unwrap();
    assert!(reason.contains("Origin XA"), "{page:#}");
    call_ok(&app, json!({ "call": "risk-model-remove" }));
    assert_eq!(call_ok(&app, json!({ "call": "risk-model" })), Value::Null);
    let rows = (0..40).map(|row| format!("OLD{row},940521,{}\n", ["XB", "XA", "XC", "XD"][row % 4]));
    open_table(&app, &format!("Ref,HS code,Origin\n{}", rows.collect::<String>()));
    for case in call_ok(&app, list_call(false, "OLD"))["cases"].as_array().unwrap() {
        let row: usize = case["number"].as_str().unwrap()[3..].parse().unwrap();
        let decision = if row.is_multiple_of(4) { "refuse" } else { "release" };
        let decide = json!({ "call": "declaration-decide", "id": case["id"], "decision": decision, "at_fault": false, "note": "" });
        call_ok(&app, decide);
    }
    assert_eq!(call_ok(&app, json!({ "call": "risk-train" }))["offences"], 10);
    let page = call_ok(&app, list_call(false, ""));
    assert_eq!(
        json!([page["cases"][0]["number"], page["cases"][0]["points"]]),
        json!(["A", 0])
    );
    assert_eq!(
        page["cases"][0]["reasons"][0]["text"]["en"],
        "Offences in the history: 10 of 10 with Origin XB. Overall: 10 of 40.",
        "{page:#}"
    );
}

/// Searches the four filings of an authority, and tells them from a table.
fn check_filters(office: &Machine, cheap: &Value) {
    let found = office.call(list_call(false, "CHEAP"));
    assert_eq!(
        found["cases"][0]["reasons"], cheap["reasons"],
        "a search has the same findings"
    );
    let table = encode_base64(b"Ref,HS code\nT,940521\n");
    office.call(json!({ "call": "declarations-open", "name": "week.csv", "file": table }));
    for (source, open) in [("ledger", 4), ("table", 1)] {
        let page = office.call(json!({ "call": "worklist", "query": { "source": source }, "limit": 9 }));
        assert_eq!((numbers(&page).len(), &page["is_mixed"]), (open, &json!(true)));
    }
}

#[test]
fn light_authority_finds_undervalued_filing_and_shares_its_mrn() {
    let network = TestNetwork::new(1);
    let firm = network.join("Rhein Home", "DE", "buyer");
    let office = network.join("Zollamt", "DE", "authority");
    network.vote(&office.party, "authority");
    let product = json!({ "number": "P", "name": { "en": "Cover" }, "unit": "H87" });
    firm.sign("supply-chain.product-defined.1", product, json!({}));
    let profile = json!({ "name": { "en": "Jilin" }, "country": "CN", "identifiers": [], "roles": ["exporter"] });
    firm.sign(
        "parties.partner-named.1",
        json!({ "number": "J", "profile": profile }),
        json!({}),
    );
    for (number, cents) in [("A", 200_000), ("B", 210_000), ("CHEAP", 30_000), ("C", 190_000)] {
        let plan = json!({ "number": number, "consignor": { "partner": firm.subject("partner", "J") },
            "consignee": { "party": firm.party },
            "legs": [{ "from": place("Changchun", "CNCGC"), "to": place("Duisburg", "DEDUI"), "mode": "rail" }] });
        firm.sign("logistics.shipment-planned.1", plan, json!({}));
        let line = json!({ "product": firm.subject("product", "P"), "tariff": "6302310090", "origin": "CN",
            "description": "Cotton bed linen", "quantity": pieces(100), "net_grams": 100_000, "gross_grams": 110_000,
            "procedures": [], "identifiers": {}, "certificates": [] });
        let filing = json!({ "number": number, "shipment": firm.subject("shipment", number), "declaration": {
            "regime": "eu-h1", "authority": office.party, "transport_document": format!("CIM-{number}"), "packages": 5,
            "gross_grams": 110_000, "lines": [line], "rules": "eu-2026-11-01" } });
        let private = json!({ "values": { "currency": "EUR", "freight": 0, "lines": [cents] },
            "persons": { "consignee": { "name": "Rhein Home", "number": "DE1234567" },
                "exporter": { "name": if number == "CHEAP" { "Zarnitsa Optika" } else { "Jilin" } } } });
        firm.sign("customs.filed.1", filing, private);
    }
    let page = office.wait_until(&list_call(false, ""), "all values are compared", |page| {
        page["open"] == 4 && page["cases"][0]["prices"][0]["count"] == 3
    });
    let cheap = &page["cases"][0];
    let id = firm.subject("filing", "CHEAP");
    assert_eq!(
        (&cheap["id"], &cheap["prices"][0]["percent"]),
        (&json!(id), &json!(15)),
        "{page:#}"
    );
    assert_eq!(
        office.call(json!({ "call": "officer-case", "id": id }))["points"],
        cheap["points"]
    );
    assert_eq!(
        network.validators[0].call(list_call(false, ""))["open"],
        0,
        "not its cases"
    );
    check_filters(&office, cheap);
    office.call(import_list_call());
    let screened = office.call(list_call(false, "CHEAP"));
    assert_eq!(
        screened["cases"][0]["reasons"][0]["source"], "sanctions",
        "{screened:#}"
    );
    office.call(json!({ "call": "mrn-save", "id": id, "mrn": MRN }));
    let version = &office.call(json!({ "call": "open", "subject": id }))["view"]["versions"][0];
    let decision = json!({ "filing": id, "declaration": version["record"], "decision": "refuse", "basis": "Article 198",
        "reason": { "en": "Value not proved" }, "at_fault": true, "at": { "time": version["at"], "zone": "+00:00" } });
    office.sign("customs.decided.1", decision, json!({}));
    for text in [MRN, "DE1234567 linen"] {
        office.wait_until(&list_call(true, text), "it is closed", |page| {
            numbers(page) == ["CHEAP"]
        });
    }
    firm.wait_until(
        &json!({ "call": "filing-mrn", "filing": id }),
        "the MRN arrives",
        |mrn| *mrn == MRN,
    );
}
