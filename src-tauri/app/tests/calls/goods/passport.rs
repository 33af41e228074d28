//! Tests what passports hold and withhold, the static site, and when it is out of date.

use crate::testing::network::{Machine, TestNetwork};
use crate::testing::read_model::assert_equals_rebuilt;
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, app_with_firm, call_error_code};
use base::convert::decode_base64;
use node::{Clock as _, SystemClock};
use serde_json::{Value, json};

fn now() -> Value {
    json!({ "time": SystemClock.now(), "zone": "+08:00" })
}

fn sign(firm: &Machine, kind: &str, body: Value) {
    firm.sign(&format!("{kind}.1"), body, json!({}));
}

pub(super) fn make_lots(firm: &Machine, numbers: &[&str]) -> Vec<String> {
    let defined = json!({ "number": "P", "name": { "en": "Lamp" }, "unit": "H87", "gtin": "06901234567892" });
    sign(firm, "supply-chain.product-defined", defined);
    let make = |number: &&str| {
        let made = json!({ "number": number, "product": firm.subject("product", "P"), "quantity": pieces(50),
            "place": place("Ningbo", "CNNBO"), "at": now(), "origin": "CN" });
        sign(firm, "supply-chain.lot-made", made);
        firm.subject("lot", number)
    };
    numbers.iter().map(make).collect()
}

fn recall(firm: &Machine, lot: &str) {
    let text = json!({ "en": "Overheats" });
    let body = json!({ "about": [lot], "hazard": "serious", "reason": text, "instruction": text });
    sign(firm, "supply-chain.recalled", body);
}

pub(super) fn solo_firm() -> Machine {
    let folder = TestFolder::new();
    Machine::new(app_with_firm(&folder), folder)
}

/// The data of a passport file, as text.
pub(super) fn file_data(firm: &Machine, subject: &str) -> String {
    let file = firm.call(json!({ "call": "passport-file", "subject": subject }));
    let html = String::from_utf8(decode_base64(file["content"].as_str().unwrap(), "").unwrap()).unwrap();
    let data = html.split_once(r#"id="passport-data">"#).unwrap().1;
    data.split_once("</script>").unwrap().0.to_owned()
}

fn passport_entries(firm: &Machine) -> Vec<String> {
    let home = firm.call(json!({ "call": "home" }));
    let entries = ["now", "watch"]
        .into_iter()
        .flat_map(|column| home[column].as_array().unwrap());
    let texts = entries.map(|entry| format!("{} {}", entry["code"], entry["values"]["count"]).replace('"', ""));
    texts.filter(|text| text.starts_with("passport")).collect()
}

#[test]
fn site_keeps_other_pages_and_home_tells_when_it_is_out_of_date() {
    let firm = solo_firm();
    let site = TestFolder::new();
    let lots = make_lots(&firm, &["A1", "批次7", "a1"]);
    std::fs::create_dir_all(&site.0).unwrap();
    std::fs::write(site.0.join("404.html"), "Our own").unwrap();
    let publish =
        |subject: Value| json!({ "call": "passport-publish", "subject": subject, "outdated": true, "out": site.0 });
    assert_eq!(call_error_code(firm.app(), publish(json!("A1"))), "labels.no-base-url");
    let mut first = publish(json!("A1"));
    first["base_url"] = json!("Lamps.example/p/");
    let directory = "01/06901234567892/10/A1";
    assert_eq!(
        firm.call(first)["urls"],
        json!([format!("https://lamps.example/p/{directory}")])
    );
    assert_eq!(firm.call(publish(json!(lots[1])))["urls"].as_array().unwrap().len(), 1);
    assert_eq!(
        call_error_code(firm.app(), publish(json!("a1"))),
        "passport.same-address"
    );
    let read = |path: &str| std::fs::read_to_string(site.0.join(path)).unwrap();
    assert_eq!(read("404.html"), "Our own");
    let document: Value = serde_json::from_str(&read("did.json")).unwrap();
    assert_eq!(document["id"], "did:web:lamps.example:p");
    let key = document["verificationMethod"][0]["publicKeyMultibase"]
        .as_str()
        .unwrap();
    assert_eq!(format!("did:key:{key}"), firm.party);
    assert!(passport_entries(&firm).is_empty());

    let save =
        |text: String| json!({ "call": "passport-save", "product": "P", "content": { "about": { "de": [text] } } });
    assert_eq!(
        call_error_code(firm.app(), save("x".repeat(1201))),
        "passport.text-long"
    );
    firm.call(save("Gru\u{308}n\n\nund\thell".to_owned()));
    let status = firm.call(json!({ "call": "passport", "subject": lots[0] }));
    assert_eq!(status["content"]["about"]["de"], json!(["Grün", "und hell"]));
    assert_eq!(passport_entries(&firm), ["passport-outdated 2"]);
    recall(&firm, &lots[0]);
    assert_eq!(passport_entries(&firm), ["passport-recall 1", "passport-outdated 1"]);
    assert_equals_rebuilt(firm.app());
    assert!(!read(&format!("{directory}/index.html")).contains("Overheats"));
    assert_eq!(firm.call(publish(Value::Null))["urls"].as_array().unwrap().len(), 2);
    assert!(read(&format!("{directory}/index.html")).contains("Overheats"));
    assert!(passport_entries(&firm).is_empty());

    let archive = firm.call(json!({ "call": "passport-publish", "subject": "A1" }))["archive"]["content"].clone();
    let bytes = std::io::Cursor::new(decode_base64(archive.as_str().unwrap(), "").unwrap());
    let mut archive = zip::ZipArchive::new(bytes).unwrap();
    let page = archive.by_name(&format!("{directory}/index.html")).unwrap();
    // Hosts tell browsers by this date whether a page has changed.
    assert!(page.last_modified().unwrap().year() > 2020);
}

#[test]
fn journey_shows_only_the_towns_of_chosen_shipments() {
    let firm = solo_firm();
    let lots = make_lots(&firm, &["A1", "OTHER-LOT"]);
    let profile = json!({ "name": { "en": "Secret Buyer" }, "country": "DE", "identifiers": [], "roles": ["buyer"] });
    sign(
        &firm,
        "parties.partner-named",
        json!({ "number": "B", "profile": profile }),
    );
    let from = place("Ningbo", "CNNBO");
    let shipment = firm.subject("shipment", "Secret-1");
    let legs = json!([{ "from": from, "to": place("Secret warehouse", "DEHAM"), "mode": "vessel" }]);
    let planned = json!({ "number": "Secret-1", "consignor": { "party": firm.party },
        "consignee": { "partner": firm.subject("partner", "B") }, "legs": legs });
    sign(&firm, "logistics.shipment-planned", planned);
    let contents = Vec::from_iter(lots.iter().map(|lot| json!({ "subject": lot, "quantity": pieces(5) })));
    let packages = json!([{ "mark": "1", "kind": "CT", "contents": contents, "gross_grams": 9000 }]);
    let packed = json!({ "shipment": shipment, "packages": packages, "place": from, "at": now() });
    sign(&firm, "logistics.packed", packed);
    assert!(!file_data(&firm, &lots[0]).contains("DEHAM"));

    let choose =
        |shipments: Value| firm.call(json!({ "call": "passport-journey", "lot": lots[0], "shipments": shipments }));
    choose(json!([shipment]));
    let departed = json!({ "shipment": shipment, "place": from, "at": now(), "mode": "vessel" });
    sign(&firm, "logistics.departed", departed);
    let data = file_data(&firm, &lots[0]);
    assert!(data.contains("DEHAM") && data.contains("departed"), "{data}");
    assert!(!data.contains("Secret") && !data.contains("OTHER-LOT"), "{data}");
    choose(json!([]));
    assert!(!file_data(&firm, &lots[0]).contains("DEHAM"));

    choose(json!([shipment]));
    let timeline = firm.call(json!({ "call": "open", "subject": shipment }))["timeline"].take();
    for (kind, gone) in [("logistics.departed.1", "departed"), ("logistics.packed.1", "DEHAM")] {
        firm.call(json!({ "call": "passport-publish", "subject": "A1", "base_url": "lamps.example" }));
        assert!(passport_entries(&firm).is_empty());
        let entry = timeline
            .as_array()
            .unwrap()
            .iter()
            .find(|entry| entry["payload"]["kind"] == kind)
            .unwrap();
        let review = firm.call(json!({ "call": "review-void", "record": entry["id"] }));
        firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
        assert_eq!(passport_entries(&firm), ["passport-outdated 1"]);
        assert!(!file_data(&firm, &lots[0]).contains(gone), "{gone}");
    }
}

#[test]
fn light_desktop_makes_a_passport_with_the_recall_just_signed() {
    let network = TestNetwork::new(1);
    let firm = network.join("Lamp works", "CN", "exporter");
    let lots = make_lots(&firm, &["A1"]);
    firm.wait_until_sent();
    recall(&firm, &lots[0]);
    let call = json!({ "call": "passport-file", "subject": lots[0] });
    let file = firm.wait_until(&call, "the recall is confirmed", |_| true);
    let html = String::from_utf8(decode_base64(file["content"].as_str().unwrap(), "").unwrap()).unwrap();
    assert!(html.contains("Overheats") && html.contains("Lamp works"));
    assert_eq!(call_error_code(network.validators[0].app(), call), "passport.not-ours");
}

#[test]
fn a_recall_is_published_as_a_notice_while_the_alliance_is_unreachable() {
    let mut network = TestNetwork::new(1);
    let founder = network.join("Ningbo Lamps", "CN", "exporter");
    let lots = make_lots(&founder, &["A1", "A2"]);
    let (mut colleague, _) = network.add_device(&founder, "Sales", "*");
    colleague.start();
    let firms = [(&founder, TestFolder::new()), (&colleague, TestFolder::new())];
    let publish = |firm: &Machine, site: &TestFolder, subject: Option<&String>| {
        let call = json!({ "call": "passport-publish", "subject": subject, "outdated": true, "out": site.0,
            "base_url": "https://lamps.example" });
        firm.call(call);
    };
    for ((firm, site), lot) in firms.iter().zip(&lots) {
        firm.wait_until(&json!({ "call": "open", "subject": lot }), "the lot", Value::is_object);
        publish(firm, site, Some(lot));
        firm.wait_until_sent();
    }
    for ((firm, _), lot) in firms.iter().zip(&lots) {
        firm.wait_until(
            &json!({ "call": "passport-file", "subject": lot }),
            "the colleague's details",
            Value::is_object,
        );
    }
    // The evidence is then older than the product.
    let amended = json!({ "call": "passport-save", "product": "P", "content": { "about": { "en": ["Bright"] } } });
    founder.call(amended);
    founder.wait_until_sent();
    network.validators[0].stop();
    let page = |site: &TestFolder, number: &str| {
        std::fs::read_to_string(site.0.join(format!("01/06901234567892/10/{number}/index.html"))).unwrap()
    };
    let label = |html: &str| {
        let file = base64::Engine::encode(&base64::engine::general_purpose::STANDARD, html);
        founder.call(json!({ "call": "verify", "file": file }))["label"]["state"].take()
    };
    for (((firm, site), lot), number) in firms.iter().zip(&lots).zip(["A1", "A2"]) {
        let text = json!({ "en": "Overheats" });
        let body = json!({ "about": [lot], "hazard": "serious", "reason": text, "instruction": text });
        let payloads = json!([{ "kind": "supply-chain.recalled.1", "body": body }]);
        let review = firm.call(json!({ "call": "review", "payloads": payloads }));
        firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
        assert_eq!(passport_entries(firm)[0], "passport-recall 1");
        publish(firm, site, None);
        assert_eq!(label(&page(site, number)), "recalled", "{number}");
        assert_eq!(label(&page(site, number).replace("Overheats", "Is fine")), Value::Null);
        assert!(!passport_entries(firm).contains(&"passport-recall 1".to_owned()));
    }

    network.validators[0].start();
    founder.wait_until_sent();
    assert_eq!(passport_entries(&founder)[0], "passport-recall 1");
    publish(&founder, &firms[0].1, None);
    assert!(!page(&firms[0].1, "A1").contains(r#""notices":["{"#));
    assert_eq!(label(&page(&firms[0].1, "A1")), "recalled");
}

#[test]
fn publishing_names_the_texts_that_stay_untranslated() {
    let firm = solo_firm();
    let lots = make_lots(&firm, &["L"]);
    let content = json!({ "warnings": { "zh": ["远离火源"] } });
    firm.call(json!({ "call": "passport-save", "product": "P", "content": content }));
    recall(&firm, &lots[0]);
    let read = || firm.call(json!({ "call": "passport-translations", "subject": "L" }));
    let lacking = |language: &str| {
        let groups = read()["untranslated"].take();
        let mut groups = groups.as_array().unwrap().iter();
        let group = groups.find(|group| group["languages"].as_array().unwrap().contains(&json!(language)));
        group.map_or(Value::Null, |group| group["texts"].clone())
    };
    assert_eq!(lacking("en"), json!([{ "zh": "远离火源" }]));
    assert_eq!(
        lacking("fr"),
        json!([{ "en": "Overheats" }, { "zh": "远离火源" }, { "en": "Lamp" }])
    );
    let translate = |language: &str, at: usize, text: &str| {
        let id = read()["phrases"][at]["id"].take();
        let texts = json!({ id.as_str().unwrap(): text });
        firm.call(json!({ "call": "passport-translate", "subject": "L", "language": language, "texts": texts }));
    };
    translate("en", 1, "Keep away from fire");
    translate("sv", 0, "Överhettas");
    assert_eq!(lacking("en"), Value::Null);
    assert_eq!(lacking("sv"), json!([{ "zh": "远离火源" }, { "en": "Lamp" }]));
    assert!(file_data(&firm, "L").contains("Överhettas"));
}

#[test]
fn a_certificates_file_is_published_only_by_choice() {
    let firm = solo_firm();
    make_lots(&firm, &["L"]);
    let enter = |attached: Value, more: Value| {
        let terms = json!({ "standard": "EN 60598", "number": more["number"], "issuer": "Lab" });
        let input = json!({ "change": "certificate", "goods": ["P"], "terms": terms, "attached": attached,
            "replaces": more["replaces"], "is_file_public": more["is_public"] });
        firm.call(json!({ "call": "conformity-change", "input": input }));
    };
    let scan = || {
        let file = base::convert::encode_base64(b"%PDF-1.7 report");
        json!([firm.call(
            json!({ "call": "document-attach", "name": "a.pdf", "media_type": "application/pdf", "file": file })
        )["id"]])
    };
    let published = || {
        let out = TestFolder::new();
        let site = out.0.join("site");
        firm.call(
            json!({ "call": "passport-publish", "subject": "L", "base_url": "https://lamps.example", "out": site }),
        );
        std::fs::read_dir(site.join("files")).map_or(0, Iterator::count)
    };
    let key = || firm.call(json!({ "call": "passport", "subject": "P" }))["public_files"][0].clone();
    enter(scan(), json!({ "number": "1" }));
    assert_eq!(published(), 0);
    enter(scan(), json!({ "number": "1", "is_public": true }));
    enter(
        json!([]),
        json!({ "number": "2", "is_public": true, "replaces": key() }),
    );
    assert_eq!(published(), 1);
    enter(json!([]), json!({ "number": "2", "replaces": key() }));
    assert_eq!((published(), key()), (0, Value::Null));
}
