//! Tests drafting a declaration from the ledger, its findings, and the officer's view, using the sample's container.

mod case;
mod export;
mod findings;

use crate::testing::trade::{TradeFixture, pieces, place};
use crate::testing::{TestFolder, app_with_sample, call_error_code, call_ok, party_with_role};
use app::App;
use base::convert::decode_base64;
use serde_json::{Value, json};
use systems::customs::records::Regime;
use workspace::records::private;

/// Fixture: the sample's container, declared for export and for import.
struct BorderFixture {
    app: App,
    exporter: String,
    importer: String,
    authority: String,
    _folder: TestFolder,
}

impl BorderFixture {
    fn open() -> Self {
        let folder = TestFolder::new();
        let app = app_with_sample(&folder);
        let exporter = party_with_role(&app, "manufacturer");
        let importer = party_with_role(&app, "buyer");
        let authority = party_with_role(&app, "authority");
        Self {
            app,
            exporter,
            importer,
            authority,
            _folder: folder,
        }
    }

    fn act_as(&self, party: &str) {
        call_ok(&self.app, json!({ "call": "step-into", "party": party }));
    }

    fn export_filing(&self) -> String {
        format!("filing:{}:XR-0117", self.exporter)
    }

    fn import_filing(&self) -> String {
        format!("filing:{}:RB-0117", self.importer)
    }

    /// A fresh draft of the exporter's declaration.
    fn export_draft(&self) -> Value {
        self.act_as(&self.exporter);
        let shipment = format!("shipment:{}:JL-0117", self.exporter);
        call_ok(
            &self.app,
            json!({ "call": "filing-draft", "shipment": shipment, "regime": "cn9710" }),
        )
    }

    /// Signs an amended declaration and returns the effect codes of its review.
    fn amend(&self, draft: &Value, change: impl Fn(&mut Value)) -> Vec<String> {
        let mut declaration = draft["body"]["declaration"].clone();
        change(&mut declaration);
        let body = json!({ "filing": self.export_filing(), "declaration": declaration, "reason": "Weighed again" });
        let payload = json!({ "kind": "customs.amended.1", "body": body });
        let review = call_ok(
            &self.app,
            json!({ "call": "review", "payloads": [payload], "private": [draft["private"]] }),
        );
        assert_eq!(review["problems"], json!([]), "{review:#}");
        let consequences = review["records"][0]["consequences"].as_array().unwrap().iter();
        let codes = consequences.map(|one| one["code"].as_str().unwrap().to_owned());
        let codes = codes.collect();
        call_ok(
            &self.app,
            json!({ "call": "sign", "review": review["review"], "draft": null }),
        );
        codes
    }

    fn customs_case(&self, filing: &str) -> Value {
        call_ok(&self.app, json!({ "call": "customs-check", "filing": filing }))[0].clone()
    }
}

/// The fields with a contradiction finding.
fn contradicting_fields(case: &Value) -> Vec<&str> {
    let findings = case["findings"].as_array().unwrap().iter();
    let wrong = findings.filter(|finding| finding["level"] == "contradiction");
    wrong.map(|finding| finding["field"].as_str().unwrap()).collect()
}

#[test]
fn declaration_is_drafted_from_order_packages_and_trace() {
    let border = BorderFixture::open();
    let draft = border.export_draft();
    let declaration = &draft["body"]["declaration"];
    assert_eq!(
        (
            &declaration["transport_document"],
            &declaration["packages"],
            &declaration["gross_grams"]
        ),
        (&json!("ES400117"), &json!(3), &json!(441_000))
    );
    let line = &declaration["lines"][0];
    assert_eq!(
        (
            &line["tariff"],
            &line["origin"],
            &line["net_grams"],
            &line["gross_grams"]
        ),
        (&json!("630231"), &json!("CN"), &json!(253_000), &json!(320_000))
    );
    assert_eq!(line["quantity"], json!({ "value": 220, "scale": 0, "unit": "H87" }));
    assert_eq!(line["identifiers"]["standard"], "09506000155227");
    let certificate = line["certificates"][0].as_str().unwrap();
    assert!(certificate.ends_with(":OTC-26-1187"), "{certificate}");
    assert_eq!(
        draft["private"]["values"],
        json!({ "currency": "EUR", "freight": 38_640, "lines": [406_120, 174_800] })
    );
    // The phone number is in no profile; it comes from an earlier declaration.
    assert_eq!(draft["private"]["persons"]["exporter"]["phone"], "+86 432 6555 0117");
    let mut cells = draft["cells"].as_array().unwrap().iter();
    let tariff = cells.find(|cell| cell["cell"] == "declaration.lines.0.tariff").unwrap();
    assert_eq!(tariff["code"], "gcode");
    let source = call_ok(&border.app, json!({ "call": "record", "id": tariff["record"] }));
    assert_eq!(source["entry"]["payload"]["kind"], "supply-chain.product-defined.1");
    // The manufacturer's product numbers are not on the ledger.
    let missing = ["declaration.lines.0.manufacturer", "declaration.lines.1.manufacturer"];
    assert_eq!(draft["missing"], json!(missing));
}

#[test]
fn contradiction_warns_but_does_not_block_signing() {
    let border = BorderFixture::open();
    let draft = border.export_draft();
    assert_eq!(
        contradicting_fields(&border.customs_case(&border.export_filing())),
        Vec::<&str>::new(),
        "an honest filing"
    );
    let effects = border.amend(&draft, |declaration| declaration["gross_grams"] = json!(414_000));
    assert!(effects.contains(&"consequence.contradicted".to_owned()), "{effects:?}");
    let case = border.customs_case(&border.export_filing());
    assert!(contradicting_fields(&case).contains(&"declaration.gross"), "{case:#}");
    let effects = border.amend(&draft, |_| {});
    assert!(!effects.contains(&"consequence.contradicted".to_owned()), "{effects:?}");
    assert_eq!(
        contradicting_fields(&border.customs_case(&border.export_filing())),
        Vec::<&str>::new()
    );
}

#[test]
fn officer_sees_why_case_waits_and_its_sources() {
    let border = BorderFixture::open();
    border.act_as(&border.authority);
    let cases = call_ok(&border.app, json!({ "call": "customs-check" }));
    let subjects: Vec<&Value> = cases
        .as_array()
        .unwrap()
        .iter()
        .map(|case| &case["row"]["subject"])
        .collect();
    assert_eq!(subjects, [&json!(border.import_filing())], "an appeal is open");
    let grounds = cases[0]["appeals"].as_array().unwrap();
    assert!(grounds.len() == 1 && grounds[0]["en"].is_string(), "{grounds:?}");
    let home = call_ok(&border.app, json!({ "call": "home" }));
    let mut now = home["now"].as_array().unwrap().iter();
    assert!(now.any(|entry| {
        entry["subject"] == json!(border.import_filing()) && entry["values"]["kind"] == "customs.appeal-answered"
    }));
    let case = border.customs_case(&border.import_filing());
    assert_eq!(contradicting_fields(&case), Vec::<&str>::new(), "an honest filing");
    let parts = ["findings", "holds"].map(|name| case[name].as_array().unwrap().iter());
    let points = parts.into_iter().flatten().map(|part| part["points"].as_u64().unwrap());
    assert_eq!(case["points"], points.sum::<u64>());
    let file = &case["file"];
    assert_eq!(file["papers"]["declaration"]["goods"], "5809.2");
    assert_eq!(
        file["papers"]["orders"][0]["goods"], "5809.2",
        "its prices are enclosed"
    );
    assert!(
        file["landed"]["total"].as_i64().unwrap() > 580_920,
        "{:#}",
        file["landed"]
    );
    let certificates = file["certificates"].as_array().unwrap().iter();
    let statuses: Vec<&Value> = certificates.map(|certificate| &certificate["declared"]).collect();
    assert_eq!(statuses, ["valid", "valid"]);
    assert!(!file["bases"].as_array().unwrap().is_empty());
    let yarn = format!("lot:{}:FB-0711", border.exporter);
    let origins = file["origins"].as_array().unwrap();
    assert!(origins.iter().any(|origin| origin["lot"] == yarn), "{origins:#?}");
    // The exporter's declaration is not addressed to this authority, so its private fields stay closed.
    let other = border.customs_case(&border.export_filing());
    assert!(other["file"]["papers"]["declaration"]["goods"].is_null());
    assert!(other["file"]["papers"]["orders"][0]["goods"].is_null());
}

#[test]
fn officer_sees_warnings_about_serials() {
    let border = BorderFixture::open();
    border.act_as(&border.exporter);
    let lot = format!("lot:{}:DC-1101", border.exporter);
    let serials = json!(["DC1101-0014"]);
    let mark = json!({ "call": "serials-mark", "subject": lot, "serials": serials, "mark": "copied" });
    call_ok(&border.app, mark);
    border.act_as(&border.authority);
    let warnings = json!([{ "lot": lot, "copied": serials, "destroyed": [], "never_made": [] }]);
    assert_eq!(
        border.customs_case(&border.import_filing())["file"]["serial_warnings"],
        warnings
    );
}

#[test]
fn officer_finds_undervalued_goods() {
    let border = BorderFixture::open();
    border.act_as(&border.importer);
    let shipment = format!("shipment:{}:JL-0117", border.exporter);
    let mut draft = call_ok(
        &border.app,
        json!({ "call": "filing-draft", "shipment": shipment, "regime": "eu-h1" }),
    );
    draft["private"]["values"]["lines"][0] = json!(40_612);
    draft["body"]["number"] = json!("CHEAP");
    let payloads = [json!({ "kind": "customs.filed.1", "body": draft["body"] })];
    let review = call_ok(
        &border.app,
        json!({ "call": "review", "payloads": payloads, "private": [draft["private"]] }),
    );
    call_ok(
        &border.app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    border.act_as(&border.authority);
    let case = border.customs_case(&format!("filing:{}:CHEAP", border.importer));
    assert!(
        contradicting_fields(&case).contains(&"declaration.lines.0.total"),
        "{case:#}"
    );

    // Enclosed prices that differ from the order's are discarded.
    let firm = border.app.workspace().unwrap();
    let filed = case["file"]["papers"]["declaration"]["record"]
        .as_str()
        .unwrap()
        .parse()
        .unwrap();
    let honest = json!(private::readable_openings(&firm, &filed).unwrap()).to_string();
    let enclosed = |openings: &str| {
        let openings: Vec<ledger::Opening> = serde_json::from_str(openings).unwrap();
        let fields = private::values_of(&openings, |id| Some(firm.node.record(id).unwrap()?.record));
        fields[private::ENCLOSED_FIELD].as_object().unwrap().len()
    };
    assert_eq!(
        [enclosed(&honest), enclosed(&honest.replace("[406120,", "[40612,"))],
        [1, 0]
    );
}

#[test]
fn ceb_messages_are_written_once_particulars_are_complete() {
    let border = BorderFixture::open();
    let export = |particulars: Value| {
        call_ok(
            &border.app,
            json!({ "call": "ceb-export", "filing": border.export_filing(), "particulars": particulars }),
        )
    };
    let mut blank = export(Value::Null)["particulars"].clone();
    blank["port"] = json!("");
    let first = export(blank);
    let problems = first["problems"].as_array().unwrap();
    assert!(
        problems.iter().any(|problem| problem["field"] == "particulars.port"),
        "{problems:#?}"
    );
    let mut particulars = first["particulars"].clone();
    particulars["port"] = json!("2314");
    let second = export(particulars);
    assert_eq!(second["problems"], json!([]));
    // Particulars entered once are reused.
    let third = export(Value::Null);
    for exported in [second, third] {
        let files = exported["files"].as_array().unwrap().iter();
        let names: Vec<&str> = files.map(|file| file["name"].as_str().unwrap()).collect();
        let wanted = [
            "CEB303-RB-2041-unsigned.xml",
            "CEB505-ES400117-unsigned.xml",
            "CEB603-XR-0117-unsigned.xml",
        ];
        assert_eq!(names, wanted);
    }
}

#[test]
fn eu_declaration_exports_as_data_elements() {
    let border = BorderFixture::open();
    border.act_as(&border.importer);
    let export =
        |subject: String| json!({ "call": "export", "subject": subject, "record": null, "as": "customs-data" });
    let exported = call_ok(&border.app, export(border.import_filing()));
    let content = decode_base64(exported["content"].as_str().unwrap(), "content").unwrap();
    let written: Value = serde_json::from_slice(&content).unwrap();
    assert_eq!(written["data_set"], "H1");
    assert_eq!(written["items"].as_array().unwrap().len(), 2);
    assert_eq!(
        call_error_code(&border.app, export(border.export_filing())),
        "format.regime"
    );
    let shipment = border.import_filing().replacen("filing:", "shipment:", 1);
    assert_eq!(call_error_code(&border.app, export(shipment)), "filings.other-subject");
}

#[test]
fn a_small_order_is_proposed_as_h7_only_for_a_consumer() {
    let trade = TradeFixture::new();
    // A seller based in Europe declares there.
    let seller = &trade.buyer;
    let sign_as_seller = |kind: &str, body: Value| trade.submit(seller, kind, body, json!({}));
    sign_as_seller(
        "supply-chain.product-defined",
        json!({ "number": "P", "name": { "en": "Cover" }, "unit": "H87" }),
    );
    let eori = json!([{ "scheme": "eori", "value": "DE123456789012345" }]);
    for (number, identifiers, withdrawal, regime) in [
        ("CONSUMER", json!([]), 14, Regime::EuH7),
        ("FIRM", eori, 14, Regime::EuH1),
        ("SHOP", json!([]), 0, Regime::EuH1),
    ] {
        let profile =
            json!({ "name": { "en": number }, "country": "DE", "identifiers": identifiers, "roles": ["buyer"] });
        sign_as_seller("parties.partner-named", json!({ "number": number, "profile": profile }));
        let us = json!({ "party": seller });
        let buyer = json!({ "partner": TradeFixture::subject("partner", seller, number) });
        let from = place("Changchun", "CNCGC");
        let to = place("Duisburg", "DEDUI");
        let order = json!({ "number": number, "buyer": buyer, "seller": us,
            "lines": [{ "product": TradeFixture::subject("product", seller, "P"), "quantity": pieces(1) }],
            "delivery": { "incoterm": "DAP", "place": to, "by": trade.days_from_now(30) },
            "periods": { "payment": 14, "withdrawal": withdrawal } });
        let prices = json!({ "prices": { "currency": "EUR", "freight": 0, "lines": [4_000] } });
        trade.submit(seller, "marketplace.order-entered", order, prices);
        let plan = json!({ "number": number, "consignor": us, "consignee": buyer,
            "legs": [{ "from": from, "to": to, "mode": "rail" }], "orders": [TradeFixture::subject("order", seller, number)] });
        sign_as_seller("logistics.shipment-planned", plan);
        let draft = json!({ "call": "filing-draft", "shipment": TradeFixture::subject("shipment", seller, number), "regime": null });
        assert_eq!(call_ok(&trade.app, draft)["regime"], json!(regime), "{number}");
    }
}
