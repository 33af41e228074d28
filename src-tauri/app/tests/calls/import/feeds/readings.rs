//! Tests the new readings of the watched folder, DCSA files and polls.

use super::sources::Mock;
use super::*;
use crate::import::files::misread::{change_reading, correct_all};
use crate::import::files::preview::preview_with;
use import::feeds::run_round;
use std::time::{Duration, SystemTime};

fn put(app: &App, watched: &TestFolder, name: &str, rows: &str) {
    let path = watched.0.join(name);
    std::fs::write(&path, format!("Container,Event,Place,Time\n{rows}\n")).unwrap();
    let file = std::fs::File::options().write(true).open(path).unwrap();
    file.set_modified(SystemTime::now() - Duration::from_secs(60)).unwrap();
    call_ok(app, json!({ "call": "feeds-check" }));
}

fn new_readings(app: &App) -> Vec<Value> {
    let list = json!({ "call": "import-readings", "text": "", "only_new": true, "offset": 0, "limit": 99,
        "language": "en" });
    let page = call_ok(app, list);
    let choice = |known: &Value| json!({ "id": known["reading"]["id"], "meaning": known["reading"]["meaning"] });
    page["readings"].as_array().unwrap().iter().map(choice).collect()
}

#[test]
fn new_readings_are_on_home_and_hold_rows_only_on_request() {
    let folder = TestFolder::new();
    let watched = TestFolder::new();
    std::fs::create_dir(&watched.0).unwrap();
    let app = forwarder(&folder);
    let home = || call_ok(&app, json!({ "call": "home" })).to_string();
    let confirm =
        |readings: &[Value]| call_ok(&app, json!({ "call": "import-readings-confirm", "readings": readings }));
    call_ok(&app, json!({ "call": "feed-folder", "folder": watched.0 }));
    put(
        &app,
        &watched,
        "a.csv",
        &format!("{FIRST},Departed,CNXIA,{}", days_ago(18)),
    );
    assert_eq!(moves(&app, "S1"), "departed CNXIA");
    assert!(home().contains("feeds-readings"));
    assert_eq!(new_readings(&app).len(), 5);
    confirm(&new_readings(&app));
    assert!(!home().contains("feeds-readings"));

    call_ok(&app, json!({ "call": "feed-confirmed-only", "enabled": true }));
    let rows = format!(
        "{SECOND},Departed,CNXIA,{}\n{FIRST},Delivered,DEDUI,{}",
        days_ago(18),
        days_ago(2)
    );
    put(&app, &watched, "b.csv", &rows);
    assert_eq!(moves(&app, "S2"), "departed CNXIA");
    assert_eq!(moves(&app, "S1"), "departed CNXIA");
    let mut new = new_readings(&app);
    assert_eq!(new, [json!({ "id": "status:delivered", "meaning": "delivered" })]);

    new[0]["meaning"] = json!("arrived");
    confirm(&new);
    test_support::wait_until("the held row", || {
        run_round(&app.workspace().unwrap(), false, &|| false).unwrap();
        !home().contains("feeds-")
    });
    assert_eq!(moves(&app, "S1"), "departed CNXIA, arrived DEDUI");
}

#[test]
fn dcsa_codes_are_readings_in_files_and_polls() {
    let folder = TestFolder::new();
    let app = forwarder(&folder);
    let dropped = |id: &str, phase: &str, place: &str, days: i64| {
        let mut dropped = event(id, "ACT EQUIPMENT DROP", place, days);
        dropped["eventLocation"]["facilityTypeCode"] = json!("CLOC");
        dropped["equipmentDetails"]["movementType"] = json!(phase);
        dropped
    };
    let document = json!({ "events": [
        dropped("a", "EXPORT", "CNXIA", 21),
        event("b", "ACT TRANSPORT DEPA", "CNXIA", 20),
        event("c", "ACT TRANSPORT ARRI", "DEDUI", 3),
        dropped("d", "IMPORT", "DEDUI", 2),
    ] });
    let report = || preview_with(&app, document.to_string(), json!({ "confirmed_only": true }))["report"].take();
    let held = report();
    assert_eq!([&held["rows"], &held["accepted"], &held["reading"]["new"]], [4, 0, 4]);

    let mock = Mock::default();
    let setting = json!({ "name": "Rail", "url": mock.start(), "carrier": "silk", "minutes": 60 });
    call_ok(&app, json!({ "call": "feed-confirmed-only", "enabled": true }));
    call_ok(&app, json!({ "call": "feed-save", "setting": setting, "token": null }));
    mock.check(&app, vec![("200 OK", document.clone())]);
    assert_eq!(moves(&app, "S1"), "");
    assert!(
        call_ok(&app, json!({ "call": "home" }))
            .to_string()
            .contains("feeds-readings")
    );
    let new = new_readings(&app);
    assert_eq!(new.len(), 4);
    assert_eq!(
        new[0],
        json!({ "id": "status:dcsa act drop cloc import", "meaning": "delivered" })
    );

    call_ok(&app, json!({ "call": "import-readings-confirm", "readings": new }));
    // The carrier no longer lists what has waited.
    mock.check(&app, vec![("200 OK", json!({ "events": [] }))]);
    assert_eq!(moves(&app, "S1"), "departed CNXIA, arrived DEDUI, delivered DEDUI");
    change_reading(&app, "cloc import", "gate-out");
    assert_eq!(correct_all(&app), ["S1: delivered > gate-out"]);
    assert_eq!(moves(&app, "S1"), "departed CNXIA, arrived DEDUI");
    assert_eq!(report()["status"]["repeats"], 4);
}
