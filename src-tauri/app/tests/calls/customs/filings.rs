//! Tests complete EU declarations and their files, China's receipts and the user's rules, on the sample's container.

use crate::testing::read_model::assert_equals_rebuilt;
use crate::testing::{
    STEPS_TO_DELIVERY, TestFolder, app_with_sample, call_error_code, call_ok, follow_tour, party_with_role, trade,
};
use app::App;
use base::convert::{decode_base64, encode_base64};
use base::i18n::{Language, catalog};
use customs::checks;
use customs::data_sets::{CustomsFiles, elements, receipts};
use customs::filings::duty_rates;
use customs::packs::Packs;
use serde_json::{Value, json};

struct Border {
    app: App,
    exporter: String,
    us: String,
    folder: TestFolder,
}

impl Border {
    fn as_role(role: &str) -> Self {
        let folder = TestFolder::new();
        let app = app_with_sample(&folder);
        let exporter = party_with_role(&app, "manufacturer");
        let us = party_with_role(&app, role);
        call_ok(&app, json!({ "call": "step-into", "party": us }));
        Self {
            app,
            exporter,
            us,
            folder,
        }
    }

    fn call(&self, request: Value) -> Value {
        call_ok(&self.app, request)
    }

    fn draft(&self, regime: &str) -> Value {
        let shipment = format!("shipment:{}:JL-0117", self.exporter);
        self.call(json!({ "call": "filing-draft", "shipment": shipment, "regime": regime }))
    }

    fn file(&self, draft: &Value) -> String {
        self.sign("customs.filed.1", &draft["body"], &draft["private"]);
        format!("filing:{}:{}", self.us, draft["body"]["number"].as_str().unwrap())
    }

    fn sign(&self, kind: &str, body: &Value, private: &Value) {
        let payloads = [json!({ "kind": kind, "body": body })];
        let review = self.call(json!({ "call": "review", "payloads": payloads, "private": [private] }));
        assert_eq!(review["problems"], json!([]));
        self.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    }

    fn content(&self, request: Value) -> Vec<u8> {
        decode_base64(self.call(request)["content"].as_str().unwrap(), "content").unwrap()
    }

    /// A draft with all that only the declarant knows.
    fn completed(&self, regime: &str) -> Value {
        let mut draft = self.draft(regime);
        let entries = json!({ "declarant_number": "DE123456789012345", "exporter_city": "Jilin",
            "consignee_postcode": "47119", "consignee_city": "Duisburg", "office": "DE002851", "location_type": "B",
            "location_qualifier": "U", "location": "DEDUI", "previous_document_type": "N337",
            "previous_document": "ATB150001", "invoice": "A&B <7>", "packaging": "CT", "carrier_number": "PL1234567890",
            "master_document": "CIM 8043", "freight_payment": "H" });
        let form = draft["private"]["import_form"].as_object_mut().unwrap();
        form.extend(entries.as_object().unwrap().clone());
        let persons = &mut draft["private"]["persons"];
        persons["exporter"]["address"] = json!("8 Songjiang Road");
        persons["consignee"]["address"] = json!("Hafenstraße 1");
        persons["consignee"]["number"] = json!("DE123456789012345");
        let costs = json!({ "freight": "300", "insurance": "20" });
        draft["private"]["valuation"] = json!({ "incoterm": "FOB", "costs": costs });
        for line in draft["body"]["declaration"]["lines"].as_array_mut().unwrap() {
            line["tariff"] = json!("6302310090");
        }
        draft
    }

    fn typed_data(&self, draft: &Value) -> Value {
        self.call(json!({ "call": "filing-data", "typed": typed(draft) }))
    }
}

pub(super) fn typed(draft: &Value) -> Value {
    let body = &draft["body"];
    json!({ "shipment": body["shipment"], "number": body["number"], "declaration": body["declaration"],
        "private": draft["private"] })
}

/// The faulty elements, each with its error code.
fn problems(elements: &Value) -> Vec<String> {
    let line = |one: &Value| {
        Some(format!(
            "{} {}",
            one["name"].as_str()?,
            one["problem"]["code"].as_str()?
        ))
    };
    elements.as_array().unwrap().iter().filter_map(line).collect()
}

#[test]
fn goods_that_leave_the_eu_get_no_import_declaration() {
    let border = Border::as_role("manufacturer");
    let us = &border.us;
    let buyer = party_with_role(&border.app, "buyer");
    let at = json!({ "time": border.app.workspace().unwrap().clock.now(), "zone": "+01:00" });
    let draft_for = |from: &str, to: &str| {
        let number = format!("{from}-{to}");
        let [from, to] = [from, to].map(|country| json!({ "name": "Warehouse", "country": country }));
        let plan = json!({ "number": number, "consignor": { "party": us }, "consignee": { "party": buyer },
            "legs": [{ "from": from, "to": to, "mode": "truck" }] });
        border.sign("logistics.shipment-planned.1", &plan, &json!({}));
        let shipment = format!("shipment:{us}:{number}");
        let goods = json!({ "subject": format!("lot:{us}:DC-1101"), "quantity": trade::pieces(1) });
        let packed = json!({ "shipment": shipment, "place": from, "at": at,
            "packages": [{ "mark": number, "kind": "CT", "contents": [goods], "gross_grams": 1900 }] });
        border.sign("logistics.packed.1", &packed, &json!({}));
        json!({ "call": "filing-draft", "shipment": shipment, "regime": "eu-h1" })
    };
    for (from, to) in [("DE", "CH"), ("NL", "CN")] {
        assert_eq!(call_error_code(&border.app, draft_for(from, to)), "customs.leaves-eu");
    }
    for (from, to) in [("CH", "DE"), ("NL", "DE"), ("FR", "MC"), ("CN", "CH")] {
        assert_eq!(border.call(draft_for(from, to))["regime"], "eu-h1");
    }
}

#[test]
fn a_namesake_inherits_nothing_from_an_earlier_filing() {
    let border = Border::as_role("manufacturer");
    let us = &border.us;
    let none = json!({});
    let port = json!({ "name": "Ningbo", "country": "CN", "locode": "CNNBO" });
    let at = json!({ "time": border.app.workspace().unwrap().clock.now(), "zone": "+08:00" });
    let draft_for = |number: &str| {
        let profile = json!({ "name": { "en": "Nova" }, "country": "DE", "identifiers": [], "roles": ["buyer"] });
        border.sign(
            "parties.partner-named.1",
            &json!({ "number": number, "profile": profile }),
            &none,
        );
        let plan = json!({ "number": number, "consignor": { "party": us },
            "consignee": { "partner": format!("partner:{us}:{number}") },
            "legs": [{ "from": port, "to": { "name": "Hamburg", "country": "DE" }, "mode": "rail" }] });
        border.sign("logistics.shipment-planned.1", &plan, &none);
        let shipment = format!("shipment:{us}:{number}");
        let goods = json!({ "subject": format!("lot:{us}:DC-1101"), "quantity": trade::pieces(1) });
        let packed = json!({ "shipment": shipment, "place": port, "at": at,
            "packages": [{ "mark": number, "kind": "CT", "contents": [goods], "gross_grams": 1900 }] });
        border.sign("logistics.packed.1", &packed, &none);
        json!({ "call": "filing-draft", "shipment": shipment, "regime": "eu-h7" })
    };
    let [first, namesake] = ["K-1", "K-2"].map(draft_for);
    let mut draft = border.call(first.clone());
    draft["body"]["declaration"]["transport_document"] = json!("CIM 1");
    draft["private"]["persons"]["consignee"]["number"] = json!("DE123456789012345");
    draft["private"]["import_form"]["consignee_city"] = json!("Kiel");
    draft["private"]["values"] = json!({ "currency": "EUR", "lines": [900] });
    border.file(&draft);
    for (request, expected) in [
        (first, json!(["DE123456789012345", "Kiel"])),
        (namesake, json!([null, null])),
    ] {
        let private = &border.call(request)["private"];
        let inherited = [
            &private["persons"]["consignee"]["number"],
            &private["import_form"]["consignee_city"],
        ];
        assert_eq!(json!(inherited), expected);
    }
}

#[test]
fn gaps_are_listed_until_entered_and_entries_are_remembered() {
    let border = Border::as_role("buyer");
    let gaps = problems(&border.typed_data(&border.draft("eu-h1"))["elements"]);
    for name in ["office", "location", "previous_document"] {
        assert!(gaps.contains(&format!("{name} format.missing")), "{gaps:?}");
    }
    let draft = border.completed("eu-h1");
    let mut wrong = draft.clone();
    wrong["private"]["import_form"]["office"] = json!("Duisburg");
    wrong["private"]["import_form"]["representative_status"] = json!("2");
    wrong["body"]["declaration"]["lines"][1]["description"] = json!("Gift");
    let data = border.typed_data(&wrong);
    let expected = ["representative_number format.missing", "office filings.element-form"];
    assert_eq!(problems(&data["elements"]), expected);
    assert_eq!(problems(&data["summary"]), ["description filings.stop-word"]);
    let mut indirect = draft.clone();
    indirect["private"]["import_form"]["representative_status"] = json!("3");
    indirect["private"]["import_form"]["consignee_city"] = json!("");
    let data = border.typed_data(&indirect);
    assert_eq!(
        problems(&data["elements"]),
        ["representative_status filings.representation"]
    );
    assert_eq!(problems(&data["summary"]), ["consignee_city format.missing"]);

    let filing = border.file(&draft);
    let data = border.call(json!({ "call": "filing-data", "filing": filing }));
    assert_eq!(
        [problems(&data["elements"]), problems(&data["summary"])].concat(),
        [""; 0]
    );
    let next = border.draft("eu-h7")["private"]["import_form"].clone();
    let remembered = ["office", "consignee_city", "exporter_city", "declarant_number"].map(|name| &next[name]);
    assert_eq!(
        json!(remembered),
        json!(["DE002851", "Duisburg", "Jilin", "DE123456789012345"])
    );
    assert!(
        next["previous_document"].is_null() && next["preference"].is_null(),
        "{next}"
    );

    let amendment =
        json!({ "filing": filing, "declaration": wrong["body"]["declaration"], "reason": "Another office" });
    border.sign("customs.amended.1", &amendment, &wrong["private"]);
    let xml = json!({ "call": "filing-file", "filing": filing, "format": "wco", "language": "en" });
    assert_eq!(call_error_code(&border.app, xml), "filings.malformed");
}

#[test]
fn files_of_a_declaration_are_read_back_alike() {
    let border = Border::as_role("buyer");
    let filing = border.file(&border.completed("eu-h1"));
    let file = |format: &str| json!({ "call": "filing-file", "filing": filing, "format": format, "language": "zh" });
    let xml = String::from_utf8(border.content(file("wco"))).unwrap();
    for part in [
        ">A&amp;B &lt;7&gt;<",
        "<ChargesTypeCode>AK<",
        "currencyID=\"EUR\">320<",
        "<ID>63023100<",
    ] {
        assert!(xml.contains(part), "{part}\n{xml}");
    }
    let data = border.content(json!({ "call": "export", "subject": filing, "record": null, "as": "customs-data" }));
    let read = |bytes: &[u8]| {
        let files = CustomsFiles::read(&[("file", bytes)]).unwrap();
        assert!(files.parsed.deviations.is_empty(), "{:?}", files.parsed.deviations);
        let gaps = files.gaps(Packs::bundled()).into_iter();
        let gaps: Vec<String> = gaps.map(|gap| gap.1.name).collect();
        (files.parsed.consignments[0].clone(), gaps)
    };
    let (from_xml, xml_gaps) = read(xml.as_bytes());
    let (from_json, json_gaps) = read(&data);
    assert_eq!([xml_gaps, json_gaps].concat(), [""; 0]);
    let one = json!(from_xml.declaration);
    let other = json!(from_json.declaration);
    for name in [
        "number",
        "date",
        "regime",
        "transport_document",
        "goods",
        "gross",
        "packages",
        "incoterm",
    ] {
        assert!(!one[name].is_null() && one[name] == other[name], "{name}: {one}");
    }
    for name in [
        "tariff",
        "description",
        "origin",
        "total",
        "net",
        "gross",
        "merchant",
        "standard",
    ] {
        assert_eq!(one["lines"][1][name], other["lines"][1][name], "{name}");
    }
    let has_mass_finding = |documents| checks::check(&documents).iter().any(|found| found.check == "mass");
    let heavier = xml.replacen("\"KGM\">253<", "\"KGM\">953<", 1);
    assert_eq!(
        [from_xml, read(heavier.as_bytes()).0].map(has_mass_finding),
        [false, true]
    );

    let summary: Value = serde_json::from_slice(&border.content(file("ens"))).unwrap();
    let tariff = json!({ "element": "18 09 056", "name": "tariff", "value": "630231" });
    assert_eq!((&summary["items"][1][1], &summary["problems"]), (&tariff, &json!([])));
    assert!(border.content(file("sheet")).starts_with(b"PK"));
}

#[test]
fn goods_under_cbam_and_eudr_need_their_codes() {
    let border = Border::as_role("buyer");
    let mut draft = danish_draft(&border, "eu-h1");
    for (line, tariff) in [(0, "7318158890"), (1, "9403601000")] {
        draft["body"]["declaration"]["lines"][line]["tariff"] = json!(tariff);
    }
    let mut enter = |entries: Value| {
        let form = draft["private"]["import_form"].as_object_mut().unwrap();
        form.extend(entries.as_object().unwrap().clone());
        problems(&border.typed_data(&draft)["elements"])
    };
    assert_eq!(
        enter(json!({})),
        ["cbam_code format.missing", "eudr_code format.missing"]
    );
    assert_eq!(
        enter(json!({ "cbam_code": "Y128", "eudr_code": "C716" })),
        ["cbam_account format.missing", "eudr_reference format.missing"]
    );
    assert_eq!(
        enter(json!({ "cbam_code": "Y137", "eudr_reference": "27DEA1B2C3" })),
        [""; 0]
    );
    let filing = border.file(&draft);
    for format in ["wco", "dms"] {
        let xml = border.content(xml_call(&filing, format));
        let text = String::from_utf8_lossy(&xml);
        let counts = [">137<", ">Y137<", ">27DEA1B2C3<"].map(|part| text.matches(part).count());
        assert_eq!([counts[0] + counts[1], counts[2]], [1, 1], "{text}");
        let gaps = read_declaration(&xml).1;
        assert!(
            !gaps.iter().any(|gap| gap.contains("cbam") || gap.contains("eudr")),
            "{gaps:?}"
        );
    }
}

#[test]
fn a_declarant_is_established_in_the_eu() {
    let border = Border::as_role("manufacturer");
    let mut draft = border.completed("eu-h1");
    let proposed = draft["private"]["import_form"]["declarant_name"].clone();
    draft["private"]["import_form"]["declarant_country"] = json!("CN");
    let found = problems(&border.typed_data(&draft)["elements"]);
    let is_refused = found.contains(&"declarant_country filings.declarant-abroad".to_owned());
    assert_eq!((proposed, is_refused), (Value::Null, true));
}

#[test]
fn the_brokers_sheet_has_quantities_and_currencies() {
    let border = Border::as_role("buyer");
    let filing = border.file(&border.completed("eu-h1"));
    let file = border.content(json!({ "call": "filing-file", "filing": filing, "format": "sheet", "language": "en" }));
    let table = formats::table::read(&file, &formats::table::ReadOptions::default()).unwrap();
    let value = |label: &str| {
        let mut rows = table.rows.iter().map(|(_, row)| row);
        rows.find(|row| row.text(0).contains(label))
            .map(|row| row.text(2).to_string())
    };
    assert!(value("Quantity").is_some());
    assert!(value("Customs value").unwrap().ends_with(" EUR"));
}

#[test]
fn complete_h7_has_no_gaps_and_is_read_back_as_h7() {
    let border = Border::as_role("buyer");
    let gaps = problems(&border.typed_data(&border.draft("eu-h7"))["elements"]);
    assert!(gaps.contains(&"location format.missing".to_owned()), "{gaps:?}");
    let mut draft = border.completed("eu-h7");
    for line in draft["body"]["declaration"]["lines"].as_array_mut().unwrap() {
        line["procedures"] = json!(["F49"]);
    }
    assert_eq!(problems(&border.typed_data(&draft)["elements"]), [""; 0]);
    let filing = border.file(&draft);
    let xml = border.content(json!({ "call": "filing-file", "filing": filing, "format": "wco", "language": "en" }));
    let files = CustomsFiles::read(&[("file", &xml)]).unwrap();
    let gaps: Vec<String> = files.gaps(Packs::bundled()).into_iter().map(|gap| gap.1.name).collect();
    assert_eq!(gaps, [""; 0]);
    let read = json!(files.parsed.consignments[0].declaration);
    assert_eq!(
        [&read["regime"], &read["number"]],
        ["eu-h7", draft["body"]["number"].as_str().unwrap()]
    );
}

/// A declaration to a Danish office: H1 for a firm, or H7 for a consumer by an indirect representative.
fn danish_draft(border: &Border, regime: &str) -> Value {
    let mut draft = border.completed(regime);
    let mut entries = json!({ "office": "DK003100", "submitter": "12345678", "exporter_postcode": "132000",
        "marks": "JL 1-20", "conveyance": "X8043", "conveyance_type": "21", "inland_mode": "2" });
    if regime == "eu-h7" {
        draft["private"]["persons"]["consignee"] = json!({ "name": "Mette Holm", "address": "Vestergade 1" });
        draft["private"]["persons"]["consumer"] = json!(true);
        entries["representative_status"] = json!("3");
        entries["location_qualifier"] = json!("Z");
        entries["location"] = json!("Havnegade 12, 8000 Aarhus C");
        for line in draft["body"]["declaration"]["lines"].as_array_mut().unwrap() {
            line["procedures"] = json!(["F49"]);
        }
    }
    let form = draft["private"]["import_form"].as_object_mut().unwrap();
    form.extend(entries.as_object().unwrap().clone());
    draft
}

fn xml_call(filing: &str, format: &str) -> Value {
    json!({ "call": "filing-file", "filing": filing, "format": format, "language": "en" })
}

/// The declaration in a file, and the names of its gaps.
fn read_declaration(xml: &[u8]) -> (Value, Vec<String>) {
    let files = CustomsFiles::read(&[("file", xml)]).unwrap();
    assert!(files.parsed.deviations.is_empty(), "{:?}", files.parsed.deviations);
    let gaps = files.gaps(Packs::bundled()).into_iter().map(|gap| gap.1.name);
    (json!(files.parsed.consignments[0].declaration), gaps.collect())
}

fn corpus(path: &str) -> std::path::PathBuf {
    std::path::Path::new(&std::env::var_os("SEALROAD_CORPUS").unwrap()).join(path)
}

#[test]
fn danish_file_needs_what_the_form_asks_for_and_reads_like_the_british() {
    let border = Border::as_role("buyer");
    let draft = danish_draft(&border, "eu-h1");
    let mut lacking = draft.clone();
    lacking["private"]["import_form"]["marks"] = json!("");
    let filing = border.file(&lacking);
    assert_eq!(
        call_error_code(&border.app, xml_call(&filing, "dms")),
        "filings.danish-gaps"
    );
    lacking["private"]["import_form"]["location_qualifier"] = json!("Z");
    let expected = ["location filings.element-form", "marks format.missing"];
    assert_eq!(problems(&border.typed_data(&lacking)["elements"]), expected);

    let amendment = json!({ "filing": filing, "declaration": draft["body"]["declaration"], "reason": "Marks" });
    border.sign("customs.amended.1", &amendment, &draft["private"]);
    let [(danish, gaps), (british, _)] =
        ["dms", "wco"].map(|format| read_declaration(&border.content(xml_call(&filing, format))));
    assert_eq!(gaps, [""; 0]);
    let paths = "regime exporter consignee transport_document goods currency gross packages incoterm lines/1/tariff \
        lines/1/total lines/1/net lines/1/origin";
    for path in paths.split(' ').map(|path| format!("/{path}")) {
        assert_eq!(
            danish.pointer(&path).unwrap(),
            british.pointer(&path).unwrap(),
            "{path}"
        );
    }
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn danish_and_british_files_are_schema_valid() {
    for (regime, schema) in [("eu-h1", "H1_XSDS/DMS_H1_V2.3"), ("eu-h7", "H7_XSDS/DMS_H7_V1.9")] {
        let border = Border::as_role("buyer");
        let filing = border.file(&danish_draft(&border, regime));
        let danish = format!("wco-denmark/xsd/{schema}.xsd");
        for (format, schema) in [("dms", danish.as_str()), ("wco", "wco-hmrc/xsd/all.xsd")] {
            let file = border.folder.0.join(format);
            std::fs::write(&file, border.content(xml_call(&filing, format))).unwrap();
            let mut xmllint = std::process::Command::new("xmllint");
            let output = xmllint
                .args(["--noout", "--nonet", "--schema"])
                .args([corpus(schema), file])
                .output()
                .unwrap();
            assert!(
                output.status.success(),
                "{regime}: {}",
                String::from_utf8_lossy(&output.stderr)
            );
        }
    }
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn danish_samples_are_read() {
    let h1 = json!([
        "eu-h1",
        "0804300090",
        "88888888",
        "Mr. Smith",
        "EUR",
        "10000",
        "1000",
        4
    ]);
    let h7 = json!(["eu-h7", "900150", "123456", "Hej Hejsen", "DKK", "1000", "10", 2]);
    let absent = ["previous_document_type", "previous_document", "invoice"];
    for (name, expected, absent) in [("H1 Standard_v1.4", h1, &absent[..]), ("H7 Standard v2.1", h7, &[])] {
        let xml = std::fs::read_to_string(corpus(&format!("wco-denmark/samples/Test Case - {name}.xml"))).unwrap();
        let xml = xml
            .replace("{{DeclarantEORI}}", "DK{{CVR}}")
            .replace("{{ImporterEORI}}", "DK{{CVR}}");
        let (read, gaps) = read_declaration(xml.replace("{{CVR}}", "12345678").as_bytes());
        let paths = "/regime /lines/0/tariff /transport_document /exporter/name /currency /goods /gross /packages";
        let values: Vec<_> = paths.split(' ').map(|path| read.pointer(path)).collect();
        assert_eq!(json!(values), expected);
        assert_eq!(gaps, absent);
    }
}

#[test]
fn every_element_has_a_name() {
    let header = elements::FILED.iter().chain(elements::ENTERED).chain(elements::DERIVED);
    for row in header.chain(elements::FILED_ITEM).chain(elements::DERIVED_ITEM) {
        assert!(
            catalog(Language::En).contains_key(&format!("filings.elements.{}", row.0)),
            "{}",
            row.0
        );
    }
}

fn receipt(element: &str, inside: &str, status: i32, minute: u8) -> Value {
    let xml = format!(
        "<ceb:CEB604Message xmlns:ceb=\"x\"><ceb:{element}>{inside}<ceb:returnStatus>{status}</ceb:returnStatus>\
         <ceb:returnTime>2026120109{minute:02}00000</ceb:returnTime><ceb:returnInfo>原因{status}</ceb:returnInfo>\
         </ceb:{element}></ceb:CEB604Message>"
    );
    json!({ "name": element, "content": encode_base64(&encoding_rs::GB18030.encode(&xml).0) })
}

#[test]
fn receipts_reach_their_filing_in_any_order() {
    let border = Border::as_role("manufacturer");
    let filing = format!("filing:{}:XR-0117", border.us);
    let list = |status, minute| receipt("InventoryReturn", "<copNo>XR-0117</copNo>", status, minute);
    let import = |files: &[Value]| border.call(json!({ "call": "customs-receipts-import", "files": files }));
    let on_home = || {
        assert_equals_rebuilt(&border.app);
        let home = border.call(json!({ "call": "home" }));
        let now = home["now"].as_array().unwrap().iter();
        let ours = now.filter(|entry| entry["code"].as_str().unwrap().starts_with("receipt-"));
        json!(
            ours.map(|entry| [&entry["code"], &entry["values"]["info"]])
                .collect::<Vec<_>>()
        )
    };
    let read = import(&[
        list(100, 10),
        list(2, 5),
        list(100, 10),
        receipt("OrderReturn", "<orderNo>RB-2041</orderNo>", 120, 1),
        receipt("LogisticsReturn", "<logisticsNo>ES400117</logisticsNo>", 120, 2),
        receipt("InventoryReturn", "<copNo>OTHER</copNo>", 800, 3),
        json!({ "name": "photo", "content": encode_base64(b"\xff\xd8\xff") }),
    ]);
    assert_eq!((&read["added"], &read["known"]), (&json!(4), &json!(1)), "{read:#}");
    assert_eq!(read["unmatched"][0]["number"], "OTHER");
    assert_eq!(read["problems"][0]["code"], "filings.no-receipts");
    assert_eq!(on_home(), json!([["receipt-rejected", "原因100"]]));

    border.call(json!({ "call": "customs-receipts", "filing": filing, "handled": true }));
    import(&[list(100, 10)]);
    assert_eq!(on_home(), json!([]), "a repeated file does not bring it back");
    let quoted = "<oriMessageType>CEB603Message</oriMessageType>\
        <oriBizMessage><![CDATA[<ceb:Inventory><ceb:copNo>XR-0117</ceb:copNo><broken]]></oriBizMessage>";
    import(&[receipt("MessageReturn", quoted, -1, 20)]);
    assert_eq!(on_home(), json!([["receipt-rejected", "原因-1"]]));
    import(&[list(800, 50)]);
    import(&[list(500, 40)]);
    assert_eq!(on_home(), json!([]), "the inspection was before the release");
    let all = border.call(json!({ "call": "customs-receipts", "filing": filing }))["receipts"].clone();
    let statuses: Vec<&Value> = all.as_array().unwrap().iter().map(|one| &one["status"]).collect();
    assert_eq!(statuses, ["120", "120", "2", "100", "-1", "500", "800"]);
    assert_eq!(all[0]["at"], "2026-12-01T01:01:00.000Z");
    border.call(json!({ "call": "customs-receipts", "filing": filing, "remove": all[6] }));
    assert_eq!(
        on_home(),
        json!([["receipt-held", "原因500"]]),
        "the release was read by mistake"
    );
    follow_tour(&border.app, STEPS_TO_DELIVERY);
    border.call(json!({ "call": "step-into", "party": border.us }));
    assert_eq!(on_home(), json!([]), "the goods have been delivered");
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn official_sample_receipts_are_read() {
    let corpus = std::path::PathBuf::from(std::env::var_os("SEALROAD_CORPUS").unwrap());
    for (folder, messages) in [
        ("export", &[304, 404, 506, 604, 606][..]),
        ("import", &[312, 412, 512, 514, 622, 624][..]),
    ] {
        for message in messages {
            let path = corpus.join(format!("china-ceb/samples/{folder}/CEB{message}Message.xml"));
            for one in receipts::read(&std::fs::read(path).unwrap()).unwrap() {
                assert!(
                    !one.number.is_empty() && json!(one.answers) != "other",
                    "{message}: {one:?}"
                );
            }
        }
    }
}

#[test]
fn the_landed_cost_counts_items_by_the_digits_of_the_data_set() {
    let border = Border::as_role("buyer");
    for (regime, items) in [("eu-h7", 1), ("eu-h1", 2)] {
        let mut draft = border.completed(regime);
        let line = draft["body"]["declaration"]["lines"][0].take();
        draft["body"]["declaration"]["lines"] = json!([line, line]);
        draft["body"]["declaration"]["lines"][1]["tariff"] = json!("6302310010");
        draft["private"]["values"] = json!({ "currency": "EUR", "lines": [2_000, 2_000], "freight": 0 });
        draft["private"]["persons"]["consumer"] = json!(true);
        for vat in ["F48", "F49", "F53"] {
            let mut input = typed(&draft);
            input["landing"] = json!({ "rates": {}, "vat": vat });
            let cases = border.call(json!({ "call": "customs-check", "typed": input }));
            let charges = cases[0]["file"]["landed"]["charges"].as_array().unwrap();
            let count = charges.iter().find_map(|charge| charge["count"].as_u64());
            assert_eq!(count, Some(items), "{regime} {vat}");
        }
    }
}

#[test]
fn own_rules_and_rates_change_the_landed_cost() {
    let border = Border::as_role("buyer");
    let check = json!({ "call": "customs-check", "typed": typed(&border.completed("eu-h1")) });
    let landed = || border.call(check.clone())[0]["file"]["landed"].clone();
    let change = |part: &str, file: Option<&[u8]>| json!({ "call": "customs-rules-change", "part": part, "file": file.map(encode_base64) });
    let export = |part: &str| border.content(json!({ "call": "customs-rules-file", "part": part, "language": "de" }));
    let before = landed();
    assert_eq!(
        (&before["complete"], &before["charges"][0]["amount"]),
        (&json!(false), &Value::Null)
    );

    let rates = "Warennummer;Zollsatz;Ursprung;Gültig bis\n63;5;;\n6302.31;10,0 %;;\n6302;50 %;China;31.12.2020\n630231;0;VN;\n";
    border.call(change("rates", Some(rates.as_bytes())));
    let status = border.call(change("rates", Some(export("rates").as_slice())));
    assert_eq!(status["rates"]["count"], 4);
    // A tenth of EUR 5,809.20 + 320.
    assert_eq!(
        (&landed()["complete"], &landed()["charges"][0]["amount"]),
        (&json!(true), &json!(61_292))
    );

    let mut pack: Value = serde_json::from_slice(&export("pack")).unwrap();
    let germany = pack["eu"]["vat_rates"]
        .as_array()
        .unwrap()
        .iter()
        .position(|rate| rate["country"] == "DE");
    let germany = germany.unwrap();
    (pack["eu"]["vat_rates"][germany]["rate"], pack["edition"]) = (json!(2_100), json!("2027-01-15"));
    let status = border.call(change("pack", Some(pack.to_string().as_bytes())));
    assert_eq!(
        (&status["edition"], &status["custom"]),
        (&json!("2027-01-15"), &json!(true))
    );
    for (member, value) in [
        ("untill", json!("2027-01-01")),
        ("rate", json!(19_000)),
        ("country", json!("FR")),
    ] {
        let mut wrong = pack.clone();
        wrong["eu"]["vat_rates"][germany][member] = value;
        let refused = call_error_code(&border.app, change("pack", Some(wrong.to_string().as_bytes())));
        assert_eq!(refused, "filings.pack-rule", "{member}");
    }
    assert_eq!(landed()["charges"][1]["rate"], 2_100);
    border.call(change("pack", None));
    border.call(change("rates", None));
    assert_eq!(landed(), before);
}

#[test]
fn rates_are_read_as_spreadsheets_write_them() {
    let read = |text: &str| {
        let rates = duty_rates::read(text.as_bytes()).map_err(|error| error.code)?;
        Ok::<_, String>(json!(rates.iter().map(|row| (&row.code, row.rate)).collect::<Vec<_>>()))
    };
    let expected = json!([["090210", 320], ["220421", null], ["940520", 0]]);
    assert_eq!(
        read("税号,税率\n90210,3.2%\n9405.2,Free\n2204 21,13.1 EUR/hl\n"),
        Ok(expected)
    );
    for (text, code) in [
        ("Name,Price\nLamp,3\n", "filings.rates-columns"),
        ("Code,Rate\n9405,high\n", "filings.rates-cell"),
        ("Code,Rate\n9405,n/a\n", "filings.rates-cell"),
        ("Code,Rate\n9405,3.2E+00\n", "filings.rates-cell"),
        ("Code,Rate\n9405,-3\n", "filings.rates-cell"),
        ("Code,Rate\n9405,3\n9405,4\n", "filings.rates-twice"),
    ] {
        assert_eq!(read(text), Err(code.to_owned()), "{text}");
    }
}
