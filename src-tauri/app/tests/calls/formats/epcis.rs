//! Tests reading and writing EPCIS files, also against the published event hashes.

use formats::epcis::members::to_text;
use formats::epcis::whole::WholeEvent;
use formats::epcis::xml_write::{Schema, write as write_xml};
use formats::epcis::{Finding, STANDARD_CONTEXT, is_document, read};
use std::path::{Path, PathBuf};
use systems::supply_chain::epcis::Json;

/// Three events in XML 1.2, with master data.
pub(crate) const XML: &str = include_str!("../../../../../tests/fixtures/import/files/epcis-1.2.xml");

pub(crate) fn events(bytes: &[u8]) -> Vec<WholeEvent> {
    let document = read(bytes);
    assert_eq!(document.errors, [], "{:.300}", String::from_utf8_lossy(bytes));
    document.events.into_iter().map(|(_, event)| event).collect()
}

pub(crate) fn hashes(bytes: &[u8]) -> Vec<String> {
    events(bytes).into_iter().map(|event| event.published_hash).collect()
}

fn as_xml(bytes: &[u8], schema: Schema, is_query: bool) -> String {
    let events: Vec<Json> = events(bytes).iter().map(WholeEvent::json).collect();
    write_xml(events, schema, is_query, "2026-01-06T00:00:00Z").unwrap()
}

fn assert_survives_xml(bytes: &[u8]) {
    for (schema, is_query) in [(Schema::V1, false), (Schema::V2, false), (Schema::V2, true)] {
        let xml = as_xml(bytes, schema, is_query);
        assert_eq!(hashes(xml.as_bytes()), hashes(bytes), "{xml}");
    }
}

#[test]
fn xml_becomes_the_json_of_version_2() {
    let found = events(XML.as_bytes());
    let expected = r#""type":"ObjectEvent","eventTime":"2026-01-05T09:00:00+08:00","eventTimeZoneOffset":"+08:00",
"eventID":"urn:uuid:6f1c2d0e-0000-4000-8000-000000000001",
"epcList":["urn:epc:id:sgtin:4012345.011111.1","urn:epc:id:sgtin:4012345.011111.2"],"action":"ADD",
"bizStep":"commissioning","readPoint":{"id":"urn:epc:id:sgln:4012345.00005.0"},"ilmd":{"cbvmda:lotNumber":"007"},
"mes:line":{"mes:name":"一号线 & 包装","mes:power":{"unit":"KWT","@value":"1.50"}}}"#;
    assert!(
        found[0].text.ends_with(&expected.replace('\n', "")),
        "{}",
        found[0].text
    );
    assert!(found[0].summary.extensions.contains(r#"lotNumber":"007""#));
    assert!(found[1].text.contains(r#""quantity":12.50,"#));
    assert!(
        found[2]
            .text
            .contains(r#""sensorReport":[{"type":"Temperature","value":-2.5,"#)
    );
    let document = read(XML.as_bytes());
    assert_eq!((document.count, document.deviations), (3, Vec::new()));
    assert!(to_text(&document.header.unwrap()).contains(r#"descriptionShort","attribute":"台灯""#));
}

#[test]
fn written_xml_has_the_same_events() {
    assert_survives_xml(XML.as_bytes());
    assert_survives_xml(XML.replace("AggregationEvent", "AssociationEvent").as_bytes());
    let old = as_xml(XML.as_bytes(), Schema::V1, false);
    let new = as_xml(XML.as_bytes(), Schema::V2, false);
    for part in [
        "<baseExtension><eventID>",
        "<bizStep>urn:epcglobal:cbv:bizstep:commissioning</bizStep>",
        "<extension><ilmd><cbvmda:lotNumber>007<",
        "<extension><TransformationEvent>",
        r#"<mes:power unit="KWT">1.50</mes:power>"#,
    ] {
        assert!(old.contains(part), "{part}: {old}");
    }
    assert!(
        new.contains("BizStep-commissioning<") && !new.contains("xtension>"),
        "{new}"
    );
    let hostile = events(XML.as_bytes())[0].text.replace("一号线", r#"</x>\"\n<!--"#);
    assert_survives_xml(hostile.as_bytes());
    let unwritable = events(hostile.replace("mes:name", "a b").as_bytes())[0].json();
    assert_eq!(write_xml([unwritable], Schema::V2, false, ""), Err("a b".to_owned()));
}

#[test]
fn persistent_disposition_is_written_in_the_order_of_the_schema() {
    let both = r#""persistentDisposition":{"set":["active"],"unset":["damaged"]},"bizStep""#;
    let file = events(XML.as_bytes())[0].text.replace(r#""bizStep""#, both);
    let xml = as_xml(file.as_bytes(), Schema::V2, false);
    assert!(xml.contains("</unset><set>"), "{xml}");
    assert_survives_xml(file.as_bytes());
}

#[test]
fn rounding_of_the_published_hash_merges_no_events() {
    let with_value = |digits: &str| {
        let file = XML.replace("uom=\"CEL\"", &format!("stringValue=\"{digits}\""));
        events(file.as_bytes()).remove(2)
    };
    let one = with_value("123456789012345678901");
    let other = with_value("123456789012345678902");
    assert_eq!(one.published_hash, other.published_hash);
    assert_ne!(one.hash, other.hash);
    assert!(one.text.contains("123456789012345678901"));
}

#[test]
fn encodings_give_the_same_events() {
    let utf16 = |text: &str| -> Vec<u8> { text.encode_utf16().flat_map(u16::to_le_bytes).collect() };
    let declared_gbk = XML.replace("UTF-8", "GB2312");
    let declared_utf16 = XML.replace("UTF-8", "utf-16");
    for file in [
        format!("\u{feff}{}", XML.replace('\n', "\r\n")).into_bytes(),
        encoding_rs::GBK.encode(&declared_gbk).0.into_owned(),
        utf16(&format!("\u{feff}{declared_utf16}")),
        utf16(&declared_utf16),
        declared_utf16.clone().into_bytes(),
    ] {
        assert!(is_document(&file));
        assert_eq!(hashes(&file), hashes(XML.as_bytes()));
    }
    let first = events(XML.as_bytes()).remove(0);
    assert_eq!(hashes(&utf16(&format!("\u{feff}{}", first.text))), [first.hash]);
    let undeclared = read(&encoding_rs::GBK.encode(XML).0);
    assert_eq!(undeclared.errors[0].code, "import.epcis.encoding");
    assert!(!is_document(b"<table><tr><td>EPCISDocument") && !is_document(b"SKU,Name"));
}

#[test]
fn bad_xml_is_refused_with_its_place() {
    let dtd = "?>\n<!DOCTYPE x [<!ENTITY e \"text\">]>";
    let deep = format!("{}{}", "<mes:a>".repeat(40), "</mes:a>".repeat(40));
    for (file, event, place, code) in [
        (XML.replace("?>", dtd), 0, "2:1", "dtd"),
        (XML.replace("&amp;", "&e;"), 0, "26:", "xml"),
        (XML.replace("xmlns:mes", "xmlns:other"), 0, "26:9", "xml"),
        (XML.replace("</epcis:EPCISDocument>", ""), 0, "", "xml"),
        (XML.repeat(2), 0, "", "xml"),
        (XML.replace("一号线", &deep), 0, "26:", "xml-size"),
        (XML.replace("EventList", "Events"), 0, "/EPCISBody/EventList", "member"),
        (
            XML.replace("12.50", "12,50"),
            2,
            "/inputQuantityList/0/quantity",
            "number",
        ),
        (
            XML.replace("<disposition/>", "<note>x</note>"),
            1,
            "/note",
            "known-member",
        ),
    ] {
        let errors = read(file.as_bytes()).errors;
        assert_eq!(
            (errors[0].event, errors[0].code),
            (event, format!("import.epcis.{code}").as_str())
        );
        assert!(errors[0].path.starts_with(place), "{errors:?}");
    }
}

#[test]
fn harmless_deviations_change_no_event() {
    let strict = events(XML.as_bytes()).remove(1);
    for (from, to, path, code) in [
        ("12.50", "\"12.50\"", "/inputQuantityList/0/quantity", "quoted"),
        (
            "\"uom\"",
            "\"comment\":\"wet\",\"uom\"",
            "/inputQuantityList/0/comment",
            "comment",
        ),
        ("\"bizStep\"", "\"readPoint\":null,\"bizStep\"", "/readPoint", "empty"),
        ("\"assembling\"", "\" assembling\"", "/bizStep", "form"),
    ] {
        let document = read(strict.text.replace(from, to).as_bytes());
        assert_eq!(document.events, [(1, strict.clone())], "{to}");
        let found: Vec<_> = document
            .deviations
            .iter()
            .map(|one| (one.path.as_str(), one.code))
            .collect();
        assert_eq!(found, [(path, format!("import.epcis.{code}").as_str())]);
    }
    let old = XML.replace(
        "<EventList>",
        "<EventList><QuantityEvent><eventTime>2026-01-05T00:00:00Z</eventTime>\
         <eventTimeZoneOffset>+08:00</eventTimeZoneOffset><epcClass>urn:epc:idpat:sgtin:4012345.011111.*</epcClass>\
         <quantity>5</quantity></QuantityEvent>",
    );
    let document = read(old.as_bytes());
    assert_eq!(document.deviations[0].code, "import.epcis.quantity-event");
    assert_eq!(document.events[0].1.summary.quantities[0].amount.as_deref(), Some("5"));
}

#[test]
fn a_writers_own_members_and_an_empty_doctype_change_no_event() {
    let json = include_str!("../../../../../tests/fixtures/import/files/e-unknown-members.json");
    let xml = include_str!("../../../../../tests/fixtures/import/files/e-bare-doctype.xml");
    let expected = hashes(xml.replace("<!DOCTYPE events>", "").as_bytes());
    assert_eq!(expected.len(), 1);
    for (file, warnings) in [
        (xml.to_owned(), 0),
        (xml.replace(" events>", " epcis:EPCISDocument [\n]>"), 0),
        (json.to_owned(), 1),
        (json.replace("\"action\"", "\"_行号\":{\"n\":7},\"action\""), 2),
    ] {
        assert_eq!(hashes(file.as_bytes()), expected, "{file}");
        assert_eq!(read(file.as_bytes()).deviations.len(), warnings, "{file}");
    }
    for (file, code) in [
        (xml.replace(" events>", " events SYSTEM \"events.dtd\">"), "dtd"),
        (
            json.replace("\"action\"", "\"bizstep\":\"shipping\",\"action\""),
            "known-member",
        ),
        (
            json.replace("\"MES 4\"", "[{\"eventTime\":\"2026-11-02T08:00:00Z\"}]"),
            "known-member",
        ),
    ] {
        assert_eq!(read(file.as_bytes()).errors[0].code, format!("import.epcis.{code}"));
    }
}

/// A capture document with this text in its list of events.
pub(crate) fn document_of(events: &str) -> String {
    let envelope = r#""type":"EPCISDocument","schemaVersion":"2.0","creationDate":"2024-02-01T00:00:00Z""#;
    format!(r#"{{"@context":"{STANDARD_CONTEXT}","epcisBody":{{"eventList":[{events}]}},{envelope}}}"#)
}

/// An event that observes the thing with this number.
pub(crate) fn observation(number: usize) -> String {
    let time = r#""eventTime":"2024-01-05T12:00:00Z","eventTimeZoneOffset":"+08:00""#;
    format!(r#"{{"type":"ObjectEvent",{time},"action":"OBSERVE","epcList":["urn:x:{number}"]}}"#)
}

#[test]
fn findings_of_a_long_document_keep_their_numbers_and_places() {
    let gap = format!(",{}\n", " ".repeat(1 << 20));
    let long = |last: String| document_of(&[observation(1), observation(2), last].join(gap.as_str()));
    let numbers = |findings: &[Finding]| Vec::from_iter(findings.iter().map(|one| one.event));
    let lenient = long(observation(3).replace("OBSERVE", " OBSERVE")).replace(r#""2.0""#, "2.0");
    let document = read(lenient.as_bytes());
    assert_eq!(Vec::from_iter(document.events.iter().map(|one| one.0)), [1, 2, 3]);
    let mut deviating = numbers(&document.deviations);
    deviating.sort_unstable();
    assert_eq!(deviating, [0, 3]);
    let document = read(long(observation(3).replace("OBSERVE", "SEE")).as_bytes());
    assert_eq!((document.count, document.events.len()), (3, 2));
    assert_eq!(numbers(&document.errors), [3]);
    for (file, code) in [
        (long(r#"{"a":1,"a":2}"#.to_owned()), "import.epcis.unique-name"),
        (long(r#"{"a":"#.to_owned()), "import.epcis.json"),
        (long(observation(3)) + "\n}", "import.epcis.json"),
    ] {
        let fault = Json::parse(file.as_bytes()).unwrap_err();
        let place = format!("{}:{}", fault.line, fault.column);
        let document = read(file.as_bytes());
        assert_eq!(document.errors, [Finding::new(0, &place, "", code)]);
        assert!(document.events.is_empty());
    }
}

#[test]
fn reading_ends_after_too_many_errors() {
    let errors = read(document_of(&vec!["0"; 60_000].join(",")).as_bytes()).errors;
    assert_eq!(errors.len(), 50_001);
    assert_eq!(errors[50_000].code, "import.epcis.more-errors");
}

#[test]
fn an_event_with_too_many_values_is_refused() {
    let event = format!(r#"{{"x:list":[{}0]}}"#, "0,".repeat(1_500_000));
    let errors = read(document_of(&event).as_bytes()).errors;
    assert_eq!(errors, [Finding::new(0, "", "", "import.epcis.values")]);
}

fn corpus_files(folder: &str, endings: &[&str]) -> Vec<PathBuf> {
    let corpus = std::env::var_os("SEALROAD_CORPUS").expect("SEALROAD_CORPUS is not set");
    let entries = std::fs::read_dir(Path::new(&corpus).join("epcis").join(folder)).unwrap();
    let is_wanted = |path: &PathBuf| {
        path.extension()
            .is_some_and(|own| endings.iter().any(|one| own == *one))
    };
    entries.map(|entry| entry.unwrap().path()).filter(is_wanted).collect()
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn all_published_hashes_are_reproduced() {
    let mut total = 0;
    let mut in_xml = 0;
    let mut wrong = Vec::new();
    for path in corpus_files("event-hash/examples", &["hashes"]) {
        let expected = std::fs::read_to_string(&path).unwrap();
        let expected: Vec<&str> = expected.split_whitespace().collect();
        let files = ["jsonld", "xml"].map(|ending| std::fs::read(path.with_extension(ending)).ok());
        assert!(files.iter().any(Option::is_some), "{}", path.display());
        for found in files.iter().flatten().map(Vec::as_slice).map(hashes) {
            if found != expected {
                wrong.push(format!("{}: {found:?}", path.display()));
            }
        }
        total += expected.len();
        in_xml += files[1].as_ref().map_or(0, |_| expected.len());
    }
    println!("{total} event hashes, {in_xml} of them in XML");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert_eq!(total, 63);
    let sets = corpus_files("event-hash/expected_equal", &["json", "xml"]);
    for path in &sets {
        let found = hashes(&std::fs::read(path).unwrap());
        assert!(
            found.len() > 1 && found.iter().all(|one| *one == found[0]),
            "{}",
            path.display()
        );
    }
    assert_eq!(sets.len(), 11);
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn corpus_keeps_its_hashes_in_xml() {
    let folders = [
        "openepcis/Capture/Documents",
        "openepcis/Capture/Events",
        "openepcis/Query",
        "event-hash/examples",
    ];
    let mut count = 0;
    for path in folders
        .into_iter()
        .flat_map(|one| corpus_files(one, &["json", "jsonld", "xml"]))
    {
        let bytes = std::fs::read(&path).unwrap();
        println!("{}", path.display());
        assert_survives_xml(&bytes);
        count += 1;
    }
    assert!(count > 90, "{count}");
}
