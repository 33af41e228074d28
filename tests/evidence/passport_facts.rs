//! Tests in Chromium that a passport shows only what was signed, by its brand or by a witness.

use std::fs;
use std::io::{BufRead as _, BufReader, Write as _};
use std::net::TcpListener;

use base::convert::encode_base64;
use flate2::Compression;
use flate2::write::GzEncoder;
use goods::passport::witnesses::statement::{Act, Statement, Stop};
use ledger::{Hash, SecretKey, Subject};
use serde_json::{Value, json};

use crate::browser::Chromium;
use crate::passport_page::{Factory, TestResult, answer, file_url};

/// Name, act and place. The first vouches for the lot, and the others for its shipment.
const WITNESSES: [(&str, Act, &str); 5] = [
    ("Orient Testing", Act::Inspected, "CNSHA"),
    ("Foshan Cells", Act::Made, "CNFOS"),
    ("Pearl Freight", Act::Carried, "CNSZX"),
    ("Douane Rotterdam", Act::Released, "NLRTM"),
    ("Fiets Import", Act::Received, "NLAMS"),
];

fn key_of(name: &str) -> SecretKey {
    SecretKey::from_seed(Hash::of(name.as_bytes()).as_bytes())
}

/// A website on loopback whose `did:web` document lists the forwarder's key. It answers two requests.
fn witness_website() -> TestResult<String> {
    let listener = TcpListener::bind("127.0.0.1:0")?;
    let website = format!("http://{}", listener.local_addr()?);
    let did = goods::passport::did_web::did_web(&website);
    let method = format!("{did}#{}", key_of("Pearl Freight").public().multibase());
    let document = json!({ "id": did, "assertionMethod": [method] }).to_string();
    std::thread::spawn(move || {
        let is_request = |stream: &std::net::TcpStream| {
            let lines = BufReader::new(stream).lines().map_while(Result::ok);
            lines.take_while(|line| !line.is_empty()).count() > 0
        };
        for mut stream in listener.incoming().flatten().filter(is_request).take(2) {
            let head = "HTTP/1.1 200 OK\r\nAccess-Control-Allow-Origin: *\r\nConnection: close";
            drop(write!(
                stream,
                "{head}\r\nContent-Length: {}\r\n\r\n{document}",
                document.len()
            ));
        }
    });
    Ok(website)
}

fn statements(factory: &Factory, lot: &Subject, website: &str) -> Value {
    let named = WITNESSES.map(|(name, act, locode)| {
        let is_of_lot = act == Act::Inspected;
        let statement = Statement {
            act,
            brand: factory.party,
            key: key_of(name).public(),
            lot: is_of_lot.then(|| lot.clone()),
            shipment: (!is_of_lot).then(|| Hash::of(b"shipment")),
            stops: vec![Stop {
                day: "2026-05-17".to_owned(),
                locode: Some(locode.to_owned()),
                what: None,
            }],
            website: Some(website.to_owned()),
        };
        let mut signed = json!(statement.sign(&key_of(name)).unwrap());
        signed["name"] = json!({ "en": name });
        signed
    });
    json!(named)
}

fn publish_value(factory: &Factory, about: &Subject, topic: &str, value: &Value) {
    factory.sign(
        "published",
        json!({ "about": about, "topic": topic, "value": value, "travels": false }),
    );
}

/// Gives every public row of the battery template a value of its own.
fn fill_data_sheet(factory: &Factory) {
    let save = |subject: &str, serial: Option<&str>, change: Value| {
        factory.call(json!({ "call": "data-sheet-save", "subject": subject, "serial": serial, "change": change, "language": "en" }));
    };
    save("BAT", None, json!({ "template": "battery" }));
    let sheet = factory.call(json!({ "call": "data-sheet", "subject": "BAT", "language": "en" }));
    let lines = sheet["sections"]
        .as_array()
        .unwrap()
        .iter()
        .flat_map(|section| section["lines"].as_array().unwrap());
    let mut values =
        json!({ "category": "lmt", "hazardous_substances": "Lithium; 7439-93-2; Anode; 1.5; Acute toxicity; Burns" });
    for (line, at) in lines.zip(10..) {
        let key = line["attribute"]["key"].as_str().unwrap();
        values[key] = match line["attribute"]["type"].as_str().unwrap() {
            "number" => json!(format!("{}.{at}", at % 90)),
            "text" => json!(format!("Text of {key}")),
            "url" => json!(format!("https://cells.example/{key}.pdf")),
            _ => continue,
        };
    }
    values["voltage_min"] = json!("30.5");
    save("BAT", None, json!({ "values": values }));
    save("A1", Some("SN7"), json!({ "values": { "mass": "2.7531" } }));
}

/// A lot of batteries with five witnesses, a data sheet, a certificate and a translation.
fn battery(factory: &Factory, website: &str) -> Subject {
    let cells = factory.make(json!({ "number": "CELL", "name": { "en": "Round cell" } }), "C1", None);
    let product = json!({ "number": "BAT", "name": { "en": "Rack battery" }, "gtin": crate::passport_page::GTIN });
    let lot = factory.make(product, "A1", Some(&cells));
    factory.call(
        json!({ "call": "serials-issue", "subject": lot, "source": { "range": { "first": "SN1", "count": 9 } } }),
    );
    let content = json!({ "warnings": { "en": ["Keep dry"] }, "maker": { "name": "Minghui Works" } });
    factory.call(json!({ "call": "passport-save", "product": "BAT", "content": content }));
    let scan = factory.call(json!({ "call": "document-attach", "name": "a.pdf", "media_type": "application/pdf", "file": encode_base64(b"%PDF-1.7") }));
    let terms = json!({ "standard": "EN 50604", "number": "R-5521", "issuer": "Delta Lab" });
    let input = json!({ "change": "certificate", "goods": ["BAT"], "terms": terms, "attached": [scan["id"]], "is_file_public": true });
    factory.call(json!({ "call": "conformity-change", "input": input }));
    fill_data_sheet(factory);
    publish_value(factory, &lot, "witnesses/1", &statements(factory, &lot, website));
    let phrases = factory.call(json!({ "call": "passport-translations", "subject": lot }))["phrases"].take();
    let texts = json!({ phrases[0]["id"].as_str().unwrap(): "Droog houden" });
    factory.call(json!({ "call": "passport-translate", "subject": lot, "language": "nl", "texts": texts }));
    lot
}

#[tokio::test]
async fn no_edit_of_a_visible_fact_is_shown() -> TestResult {
    let factory = Factory::new()?;
    let lot = battery(&factory, "https://freight.example");
    let file = factory.call(json!({ "call": "passport-file", "subject": lot, "serial": "SN7" }));
    let file = factory.save(&file, "passport.html")?;
    let html = fs::read_to_string(&file)?;
    let mut compressed = GzEncoder::new(Vec::new(), Compression::default());
    compressed.write_all(html.as_bytes())?;
    let bytes = compressed.finish()?.len();
    assert!(bytes <= 100_000, "{bytes}");

    let phone = Chromium::open_mobile(&file, &factory.folder.path().join("profile")).await?;
    assert_eq!(answer(&phone, &file_url(&file)).await?, "genuine/unit");
    assert_eq!(phone.count("#journey .witnessed").await?, 5);
    let shown = phone.text("#passport").await?;
    let (data, program) = html.split_at(html.find(r#"<script type="module">"#).ok_or("no script")?);
    let facts = "Rack battery|Minghui Lighting|Minghui Works|Round cell|Keep dry|Ningbo|Shenzhen|Pearl Freight|A1|SN7|\
        6901234567892|EN 50604|R-5521|Delta Lab|Rated capacity|Text of chemistry|Light means|2.7531";
    for (fact, at) in facts.split('|').zip(0..) {
        assert!(shown.contains(fact) && data.contains(fact), "{fact}");
        let edited = file.with_file_name(format!("{at}.html"));
        fs::write(&edited, data.replace(fact, "Munich") + program)?;
        let verdict = answer(&phone, &file_url(&edited)).await?;
        let is_shown = phone.text("#passport").await?.contains("Munich");
        assert!(!is_shown || verdict.starts_with("unknown/"), "{fact}: {verdict}");
    }

    // What a page of an earlier release took from its data, and a server's word.
    let unsigned = r#"id="passport-data">{"places":{"CNNBO":{"name":{"en":"Munich"}}},"former_numbers":["Munich"],"#;
    let edited = file.with_file_name("added.html");
    let served = data
        .replace(r#"id="passport-data">{"#, unsigned)
        .replace(r#""server":null"#, r#""server":{"alarms":[]}"#);
    fs::write(&edited, served + program)?;
    assert_eq!(answer(&phone, &file_url(&edited)).await?, "genuine/unit");
    assert_eq!(phone.text("#passport").await?, shown);
    phone.close().await
}

#[tokio::test]
async fn a_witness_is_confirmed_by_its_website_and_vouches_for_no_other_goods() -> TestResult {
    let factory = Factory::new()?;
    let website = witness_website()?;
    let lot = battery(&factory, &website);
    factory.publish(Some(&lot));
    let file = factory.save(
        &factory.call(json!({ "call": "passport-file", "subject": lot })),
        "lot.html",
    )?;
    let phone = Chromium::open_mobile(&file, &factory.folder.path().join("profile")).await?;
    let label = format!("{}/01/{}/10/A1/21/SN7", factory.base_url, crate::passport_page::GTIN);
    assert_eq!(answer(&phone, &label).await?, "genuine/unit");
    assert!(phone.text("#data-sheet").await?.contains("2.7531 kg"));
    assert!(
        phone
            .text("[data-act=inspected]")
            .await?
            .contains("Signed for this lot")
    );
    assert!(
        phone
            .text("[data-act=carried]")
            .await?
            .contains("the brand says held this lot")
    );
    for (act, tone) in [("carried", "good"), ("released", "bad")] {
        phone.find(&format!("[data-act={act}] button")).await?.click().await?;
        phone.find(&format!("[data-act={act}] .{tone}")).await?;
    }
    assert!(
        phone
            .text("[data-act=released] .bad")
            .await?
            .contains("does not confirm")
    );
    // The link is caught, so that the browser saves no file.
    phone
        .run_script("HTMLAnchorElement.prototype.click = function () { document.body.id = this.download }")
        .await?;
    phone.find("#certificates button").await?.click().await?;
    phone.find("body[id='certificate.pdf']").await?;
    phone.choose_language("nl").await?;
    assert_eq!(phone.text("#warnings p").await?, "Droog houden");
    assert!(phone.text("#data-sheet").await?.contains("Nominale capaciteit"));

    // The brand itself moves the statements to another lot, and so does another brand.
    let stolen = statements(&factory, &lot, &website);
    let other_brand = Factory::new()?;
    for (brand, left) in [(&factory, 4), (&other_brand, 0)] {
        let other = brand.make(json!({ "number": "X", "name": { "en": "Other" } }), "X1", None);
        publish_value(brand, &other, "witnesses/1", &stolen);
        let file = brand.save(
            &brand.call(json!({ "call": "passport-file", "subject": other })),
            "other.html",
        )?;
        assert_eq!(answer(&phone, &file_url(&file)).await?, "genuine/lot");
        assert_eq!(phone.count(".witnessed").await?, left);
        assert!(phone.text("#journey .bad").await?.contains("not valid for these goods"));
    }
    phone.close().await
}
