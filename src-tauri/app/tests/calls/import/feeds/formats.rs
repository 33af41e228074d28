//! Tests reading DCSA messages, and writing DCSA and eFTI files.

use super::*;
use crate::testing::{self, call_error_code};
use ::formats::status_words::StatusKind;
use base::convert::decode_base64;
use shipping::journey::types::StatusEvent;
use shipping::temperature::logger;
use shipping::tracking;
use shipping::tracking::dcsa::read_document;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

fn read(events: &[Value]) -> Vec<StatusEvent> {
    read_document(json!({ "events": events }).to_string().as_bytes())
        .unwrap()
        .unwrap()
}

pub(super) fn import(app: &App, events: &[StatusEvent]) {
    let report = tracking::apply(&app.workspace().unwrap(), "test", events, false).unwrap();
    assert_eq!((report.conflicts, report.unmatched), (0, 0), "{report:#?}");
}

fn export_call(app: &App, number: &str, format: &str) -> Value {
    json!({ "call": "export", "subject": subject(app, number), "record": null, "as": format })
}

pub(super) fn export(app: &App, number: &str, format: &str) -> String {
    let reply = call_ok(app, export_call(app, number, format));
    assert!(reply["disclosure"].is_object());
    String::from_utf8(decode_base64(reply["content"].as_str().unwrap(), "content").unwrap()).unwrap()
}

pub(super) fn corpus(path: &str) -> PathBuf {
    Path::new(&std::env::var_os("SEALROAD_CORPUS").unwrap()).join(path)
}

#[test]
fn only_the_newest_version_of_an_event_counts() {
    let mut events = trip();
    let mut corrected = event("c", "ACT TRANSPORT ARRI", "PLMAA", 6);
    corrected["eventUpdatedDateTime"] = json!(days_ago(0));
    events.insert(0, corrected);
    let mut empty = event("f", "ACT EQUIPMENT GTOT", "CNXIA", 25);
    empty["equipmentDetails"]["emptyIndicatorCode"] = json!("EMPTY");
    events.extend([
        empty,
        event("g", "PLN TRANSPORT ARRI", "DEDUI", 2),
        event("h", "ACT TRANSPORT ARRI", "", 2),
        json!({ "eventID": "d", "isRetracted": true }),
        json!({ "eventID": "z", "isRetracted": true }),
    ]);
    let read = read(&events);
    let of_kind = |kind| read.iter().filter(|event| event.kind == kind).collect::<Vec<_>>();
    assert_eq!(read.len(), 8, "{read:#?}");
    assert_eq!(of_kind(StatusKind::EmptyPickedUp).len(), 1);
    assert_eq!(of_kind(StatusKind::Arrived).len(), 1);
    assert_eq!(of_kind(StatusKind::Arrived)[0].time, days_ago(6));
    assert!(of_kind(StatusKind::Held)[0].withdrawn);
    assert_eq!(read.iter().filter(|event| event.error.is_some()).count(), 1);

    assert!(read_document(br#"{"epcisBody":{"events":[]}}"#).is_none());
    assert!(read_document(b"container,\"events\"").is_none());
    for text in [
        r#"[{"eventClassifierCode":"ACT"}]"#,
        r#"{"events":[1]}"#,
        r#"{"events":[{"#,
    ] {
        let error = read_document(text.as_bytes()).unwrap().unwrap_err();
        assert_eq!(error.code, "feeds.not-dcsa", "{text}");
    }
}

#[test]
fn json_whose_tree_would_exhaust_memory_is_refused() {
    let file = format!(r#"{{"events":[],"other":[{}0]}}"#, "[],".repeat(1_500_000));
    let error = read_document(file.as_bytes()).unwrap().unwrap_err();
    assert_eq!(error.code, "feeds.too-many");
    let error = logger::read(file.as_bytes(), logger::LoggerSetting::default())
        .map(drop)
        .unwrap_err();
    assert_eq!(error.code, "temperature.too-many");
}

#[test]
fn another_firm_reads_our_dcsa_export_and_efti_holds_the_eu_leg() {
    let ours = TestFolder::new();
    let theirs = TestFolder::new();
    let app = forwarder(&ours);
    let other = forwarder(&theirs);
    import(&app, &read(&trip()));
    let file = export(&app, "S1", "dcsa");
    assert!(file.contains("GTIN") && !file.contains(SECOND), "{file}");
    import(&other, &read_document(file.as_bytes()).unwrap().unwrap());
    assert_eq!(moves(&other, "S1"), "departed CNXIA, arrived PLMAA");
    let sent = view(&app, "S1");
    let received = view(&other, "S1");
    assert!(sent["expected"].is_string() && sent["expected"] == received["expected"]);
    assert_eq!(received["exceptions"][0]["code"], "held");

    import(&app, &read(&[event("x", "ACT EQUIPMENT CUSR", "PLMAA", 3)]));
    assert!(export(&app, "S1", "dcsa").contains(&format!("\"eventDateTime\": \"{}", &days_ago(3)[..10])));

    let xml = export(&app, "S1", "efti");
    let accepted = format!(
        ">{}0800+0800</carrierAcceptanceDateTime>",
        days_ago(20)[..10].replace('-', "")
    );
    for part in [
        accepted.as_str(),
        "<name>Weber &amp; Söhne</name>",
        "<grossWeight unitId=\"KGM\">812.500<",
        "<modeCode>2<",
        "<id>X8153<",
        "<id>BL-S1<",
        FIRST,
    ] {
        assert!(xml.contains(part), "{part}\n{xml}");
    }
    plan(&app, "S3", "TGHU1234567", "Silk Rail", "KZALA");
    assert_eq!(
        call_error_code(&app, export_call(&app, "S3", "efti")),
        "feeds.no-eu-leg"
    );
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn published_dcsa_messages_are_read() {
    use ::formats::status_words::StatusKind::{
        Arrived, Booked, Departed, Discharged, EmptyReturned, Eta, Loaded, Other,
    };
    for (name, expected) in [
        ("request-equipment", &[Loaded][..]),
        ("request-iot", &[Other]),
        ("request-reefer", &[]),
        ("request-shipment", &[Booked]),
        ("request-transport", &[Arrived]),
        ("response", &[Booked, Departed, EmptyReturned]),
        ("response-nextpage", &[Eta, Discharged, Other, Other]),
    ] {
        let bytes = std::fs::read(corpus(&format!("dcsa/tnt-300-{name}.json"))).unwrap();
        let events = read_document(&bytes).unwrap().unwrap();
        assert_eq!(
            events.iter().map(|event| event.kind).collect::<Vec<_>>(),
            expected,
            "{name}"
        );
        let is_named = |event: &StatusEvent| {
            event.container.is_some() || event.bill_of_lading.is_some() || event.booking.is_some()
        };
        assert!(events.iter().all(is_named), "{name}");
    }
}

fn is_valid_dcsa(message: &str) -> bool {
    is_valid_under("dcsa/TNT_v3.0.0.yaml", message)
}

pub(super) fn is_valid_under(schema: &str, message: &str) -> bool {
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/python/validate_dcsa.py");
    let mut command = Command::new("python3");
    command.arg(script).arg(corpus(schema));
    let mut child = command.stdin(Stdio::piped()).spawn().unwrap();
    child.stdin.take().unwrap().write_all(message.as_bytes()).unwrap();
    child.wait().unwrap().success()
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn exports_are_valid_under_the_published_schemas() {
    let path = corpus("efti/xsd/consignment-common.xsd");
    let text = std::fs::read_to_string(&path).unwrap();
    let schema = uppsala::parse(text.trim_start_matches('\u{feff}')).unwrap();
    let schema = uppsala::XsdValidator::from_schema_with_base_path(&schema, Some(&path)).unwrap();
    let errors = |xml: &str| schema.validate(&uppsala::parse(xml).unwrap());
    let folder = TestFolder::new();
    let sample_folder = TestFolder::new();
    let app = forwarder(&folder);
    let sample = testing::app_with_sample(&sample_folder);
    let mut events = trip();
    let mut delivered = event("z", "ACT EQUIPMENT DROP", "DEDUI", 1);
    delivered["eventLocation"]["facilityTypeCode"] = json!("CLOC");
    events.extend([
        event("x", "ACT EQUIPMENT CUSR", "PLMAA", 3),
        event("y", "ACT TRANSPORT ARRI", "DEDUI", 2),
        delivered,
    ]);
    import(&app, &read(&events));
    assert_eq!(view(&app, "S1")["stage"], "delivered");
    let rows = testing::list_table(&sample, "shipments", "all");
    let packed = rows["rows"]
        .as_array()
        .unwrap()
        .iter()
        .map(|row| (&sample, row["subject"].clone()));
    let mut checked = 0;
    for (app, subject) in packed.chain(["S1", "S2"].map(|number| (&app, json!(subject(&app, number))))) {
        let file = |format: &str| {
            let reply = app.call(json!({ "call": "export", "subject": subject, "record": null, "as": format }))?;
            let bytes = decode_base64(reply["content"].as_str().unwrap(), "content").unwrap();
            Ok::<_, Value>(String::from_utf8(bytes).unwrap())
        };
        assert!(is_valid_dcsa(&file("dcsa").unwrap()), "{subject}");
        match file("efti") {
            Ok(xml) => {
                assert!(errors(&xml).is_empty(), "{:?}\n{xml}", errors(&xml));
                checked += 1;
            }
            Err(error) => assert_eq!(error["code"], "feeds.no-eu-leg"),
        }
    }
    assert!(checked > 2);
    // The validators do find faults.
    assert!(!is_valid_dcsa(
        &export(&app, "S1", "dcsa").replace("\"DEPA\"", "\"LEFT\"")
    ));
    assert!(!errors(&export(&app, "S1", "efti").replace("\"KGM\"", "\"LBR\"")).is_empty());
}
