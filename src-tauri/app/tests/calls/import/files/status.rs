//! Tests status sheets: their layouts, matching, repeats, conflicts and the list of open problems.

use super::preview::{import_with, preview_with};
use crate::testing::network::TestNetwork;
use crate::testing::{TestFolder, app_with_firm, call_ok};
use app::App;
use import::files::watched;
use serde_json::{Value, json};
use shipping::tracking;

const A: &str = "TBJU3475140";
const B: &str = "TBJU4180312";

/// S1 travels alone; S2 and S3 share a container.
fn add_shipments(app: &App) {
    let row = |number: &str, container: &str, bill: &str| {
        format!("{number};Maker;Shop;Xi'an;Duisburg;rail;2025-03-01;2025-03-19;{container};{bill};Lamps;40\n")
    };
    let header = "Shipment;Shipper;Consignee;From;To;Mode;ETD;ETA;Container;B/L;Goods;Pkgs\n";
    let rows = [row("S1", A, "BL1"), row("S2", B, "BL2"), row("S3", B, "BL3")];
    import_with(app, format!("{header}{}", rows.concat()), json!({}));
}

fn forwarder(folder: &TestFolder) -> App {
    let app = app_with_firm(folder);
    add_shipments(&app);
    app
}

/// Imports a sheet that must be detected, and asserts its new, repeated, conflicting and unmatched lines.
#[track_caller]
fn assert_imports(app: &App, file: impl AsRef<[u8]>, expected: [u64; 4]) -> Value {
    let preview = import_with(app, file, json!({}));
    let status = &preview["report"]["status"];
    let counts = ["new", "repeats", "conflicts", "unmatched"].map(|name| status[name].as_u64());
    assert_eq!(counts, expected.map(Some), "{preview}");
    preview
}

fn subject(app: &App, number: &str) -> String {
    format!("shipment:{}:{number}", app.workspace().unwrap().party())
}

fn view(app: &App, number: &str) -> Value {
    call_ok(app, json!({ "call": "open", "subject": subject(app, number) }))["view"].take()
}

fn movements(app: &App, number: &str) -> Vec<String> {
    let line = |one: &Value| {
        let parts = [&one["event"], &one["place"]["locode"], &one["at"]["time"]];
        let [event, place, time] = parts.map(|part| part.as_str().unwrap_or("-"));
        format!("{event} {place} {}", &time[5..16])
    };
    view(app, number)["movements"]
        .as_array()
        .unwrap()
        .iter()
        .map(line)
        .collect()
}

/// The open problems: id and reason.
fn problems(app: &App) -> Vec<(Value, String)> {
    let list = call_ok(app, json!({ "call": "status-problems" }));
    let rest = call_ok(app, json!({ "call": "status-problems", "offset": 1 }));
    assert_eq!(
        rest["problems"].as_array().unwrap().len() as u64,
        list["total"].as_u64().unwrap().saturating_sub(1)
    );
    let entry = |one: &Value| {
        (
            one["line"]["id"].clone(),
            one["line"]["reason"]["code"].as_str().unwrap().to_owned(),
        )
    };
    list["problems"].as_array().unwrap().iter().map(entry).collect()
}

fn reasons(app: &App) -> Vec<String> {
    problems(app).into_iter().map(|(_, reason)| reason).collect()
}

fn resolve(app: &App, reason: &str, resolution: Value) {
    let ids: Vec<Value> = problems(app)
        .into_iter()
        .filter(|one| one.1 == reason)
        .map(|one| one.0)
        .collect();
    assert!(!ids.is_empty(), "{reason}: {:?}", reasons(app));
    call_ok(
        app,
        json!({ "call": "status-resolve", "ids": ids, "resolution": resolution }),
    );
}

#[test]
fn rail_operators_sheet_moves_41_shipments_once() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let fixture = |name: &str| {
        let path = format!(
            "{}/../../tests/fixtures/import/values/{name}.xlsx",
            env!("CARGO_MANIFEST_DIR")
        );
        std::fs::read(path).unwrap()
    };
    import_with(&app, fixture("forwarder-shipments"), json!({}));
    let preview = assert_imports(&app, fixture("rail-status"), [82, 0, 0, 0]);
    assert_eq!(
        (&preview["as"], &preview["report"]["status"]["shipments"]),
        (&json!("events"), &json!(41))
    );
    assert_eq!(
        movements(&app, "SF26-1041"),
        ["arrived CNAKL 12-21T00:30", "departed KZDOS 12-23T09:05"]
    );
    assert_eq!(view(&app, "SF26-1001")["stage"], "under-way");
    let height = app.workspace().unwrap().height();
    assert_imports(&app, fixture("rail-status"), [0, 82, 0, 0]);
    assert_eq!(app.workspace().unwrap().height(), height);
}

#[test]
fn layouts_in_three_languages_tell_the_same_events() {
    let folder = TestFolder::new();
    let app = forwarder(&folder);
    let sheets = [
        format!("箱号,状态,站点,时间\n{A},已到达,布列斯特,2025/3/14 9:00\n{A},发车,西安,2025年3月1日 20:15\n"),
        "Konnossement;Ereignis;Ort;Datum;Uhrzeit\nbl1;Abfahrt;Xi'an;01.03.25;20:15\nBL1;Angekommen;Brest;14.03.25;09:00\n".to_owned(),
        "Konnossement;Ereignis;Ort;Datum;Uhrzeit\nBL1;Abfahrt;Xi'an;01.03.25;20.15\nBL1;Angekommen;Brest;14.03.25;0900\n".to_owned(),
        "Job No,ATD,Arrival Brest\nS1,2025-03-01 20:15,2025-03-14 09:00\n".to_owned(),
        format!("运踪日报\n集装箱号,西安发车时间,到达布列斯特,到达杜伊斯堡\n{A},2025-03-01,2025-03-14,\n"),
        "Container,Station,Arrival,Departure\ntbju 347514-0,CNXIA,,2025-03-01 12:15 UTC\nTBJU3475140,Brest,2025-03-14 09:00,\n".to_owned(),
        format!("Container,Status,Date\n{A},Departed from Xi'an,2025-03-01\n{A},到达布列斯特,2025-03-14\n"),
    ];
    for (index, sheet) in sheets.iter().enumerate() {
        let preview = assert_imports(&app, sheet, if index == 0 { [2, 0, 0, 0] } else { [0, 2, 0, 0] });
        assert_eq!(preview["report"]["refused"], json!([]), "{sheet}");
    }
    // The departure was on the second row, and this one is late.
    assert_imports(
        &app,
        format!("Container,Dostyk Abfahrt\n{A},2025-03-05 10:00\n"),
        [1, 0, 0, 0],
    );
    let expected = [
        "departed CNXIA 03-01T12:15",
        "departed KZDOS 03-05T05:00",
        "arrived BYBQT 03-14T06:00",
    ];
    assert_eq!(movements(&app, "S1"), expected);
    assert_eq!(view(&app, "S1")["stage"], "at-place");
    let plan = "Shipment,Shipper,From,To,Departure,Arrival\nS9,Maker,Xi'an,Duisburg,2025-03-01,2025-03-19\n";
    assert_eq!(preview_with(&app, plan, json!({}))["as"], "shipments");
}

#[test]
fn holds_etas_deliveries_and_other_statuses_become_their_records() {
    let folder = TestFolder::new();
    let app = forwarder(&folder);
    let header = "Container,Status,Location,Time,ETA\n";
    let first = format!(
        "{header}{B},换装完成,Dostyk,2025-03-05 08:00,2025-03-21\n{B},海关查验,Brest,2025-03-14 09:00,2025-03-23\n"
    );
    assert_imports(&app, &first, [6, 2, 0, 0]);
    for number in ["S2", "S3"] {
        let view = view(&app, number);
        assert_eq!(
            (&view["exceptions"][0]["code"], &view["expected"]),
            (&json!("held"), &json!("2025-03-23T22:59:59.999Z"))
        );
    }
    assert_imports(&app, &first, [0, 8, 0, 0]);
    assert_imports(&app, "Shipment,ETA\nS2,2025-03-19\n", [0, 0, 1, 0]);
    assert_eq!(reasons(&app), ["status.old-eta"]);
    let last = "Shipment,Status,Location,Time\nS2,Delivered,,2025-03-24 10:00\nS2,Released,Brest,2025-03-16 09:00\n\
        S2,Arrived,Duisburg,2025-03-23 10:00\nS2,Arrived,Brest,2025-03-14 07:00\n";
    assert_imports(&app, last, [4, 0, 0, 0]);
    assert_imports(&app, last, [0, 4, 0, 0]);
    let delivered = view(&app, "S2");
    let held = view(&app, "S3");
    assert_eq!(
        (&delivered["stage"], &delivered["exceptions"]),
        (&json!("delivered"), &json!([]))
    );
    assert_eq!(held["exceptions"].as_array().unwrap().len(), 1);
    let progress = call_ok(
        &app,
        json!({ "call": "shipment-progress", "shipment": subject(&app, "S2") }),
    )
    .to_string();
    for logged in [r#""kind":"transloaded""#, "换装完成", r#""kind":"released""#] {
        assert!(progress.contains(logged), "{logged}: {progress}");
    }
    // The container is free again once S2 is delivered.
    let later = assert_imports(
        &app,
        format!("{header}{B},Arrived,Duisburg,2025-03-26 08:00,\n"),
        [1, 0, 0, 0],
    );
    assert_eq!(later["report"]["status"]["lines"][0]["shipment"][1], "S3");
}

#[test]
fn a_hold_keeps_the_remark_as_its_reason() {
    let folder = TestFolder::new();
    let app = forwarder(&folder);
    let sheet = format!("箱号,状态,当前站,发生时间,备注\n{A},海关查验,阿拉山口,2025-03-04 10:00,开箱查验\n");
    assert_imports(&app, sheet, [1, 0, 0, 0]);
    assert_eq!(view(&app, "S1")["exceptions"][0]["note"], "海关查验: 开箱查验");
}

#[test]
fn conflicts_and_unmatched_rows_wait_for_a_decision() {
    let folder = TestFolder::new();
    let app = forwarder(&folder);
    let header = "Container,Event,Station,Time\n";
    let signed = format!("{header}{A},Departed,Xi'an,2025-03-01 20:00\n{A},Arrived,Alashankou,2025-03-04 08:00\n");
    assert_imports(&app, signed, [2, 0, 0, 0]);
    let sheet = format!(
        "{header}{A},Arrived,Alashankou,2025-03-04 11:00\n{A},Arrived,Duisburg,2025-03-03 08:00\n\
        CSQU3054383,Departed,Dostyk,2025-03-06 08:00\n{A},Departed,Brest,2099-03-06 08:00\n\
        {A},Arrived,Brest,2024-03-06 08:00\n{A},Delivered,Duisburg,2025-03-05 08:00\n{A},Arrived,Dostyk,2025-03-05 20:00\n"
    );
    let preview = assert_imports(&app, &sheet, [1, 0, 4, 2]);
    let conflict = &preview["report"]["status"]["lines"][0];
    let times = [&conflict["signed"]["at"]["time"], &conflict["reported"]["at"]["time"]];
    assert_eq!(times, ["2025-03-04T00:00:00.000Z", "2025-03-04T03:00:00.000Z"]);
    let expected = "status.other-time status.order status.unknown status.future status.other-journey status.order";
    assert_eq!(reasons(&app).join(" "), expected);
    assert_imports(&app, &sheet, [0, 1, 4, 2]);
    let home = call_ok(&app, json!({ "call": "home" }));
    let entry = home["now"]
        .as_array()
        .unwrap()
        .iter()
        .find(|entry| entry["code"] == "status-problems");
    assert_eq!(entry.unwrap()["values"]["count"], "6");

    resolve(&app, "status.other-time", json!({ "action": "overwrite" }));
    resolve(
        &app,
        "status.unknown",
        json!({ "action": "assign", "shipment": subject(&app, "S1") }),
    );
    resolve(&app, "status.future", json!({ "action": "overwrite" }));
    assert_eq!(problems(&app).len(), 4);
    while let Some(reason) = reasons(&app).pop() {
        resolve(&app, &reason, json!({ "action": "dismiss" }));
    }
    let expected = [
        "departed CNXIA 03-01T12:00",
        "arrived CNAKL 03-04T03:00",
        "arrived KZDOS 03-05T15:00",
        "departed KZDOS 03-06T03:00",
    ];
    assert_eq!(movements(&app, "S1"), expected);
    assert_imports(&app, &sheet, [0, 7, 0, 0]);
    assert_eq!(reasons(&app), [""; 0]);
}

#[test]
fn a_shipment_without_cargo_moves_once_it_has_some() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let plan = "Shipment;Shipper;Consignee;From;To;Mode\nS1;Maker;Shop;Xi'an;Duisburg;rail\n";
    import_with(&app, plan, json!({}));
    let sheet = "工作号,阿拉山口,,多斯特克,\n,到达,发出,到达,发出\nS1,2025-03-04,2025-03-04,,\n";
    let waiting = assert_imports(&app, sheet, [2, 0, 0, 0]);
    assert_eq!(
        waiting["report"]["status"]["lines"][0]["reason"]["code"],
        "status.no-cargo"
    );
    assert_eq!(movements(&app, "S1"), [""; 0]);
    add_shipments(&app);
    assert_imports(&app, sheet, [1, 1, 0, 0]);
    assert_eq!(reasons(&app), [""; 0]);
    assert_eq!(
        movements(&app, "S1"),
        ["arrived CNAKL 03-04T15:59", "departed CNAKL 03-04T15:59"]
    );
}

#[test]
fn an_unattended_file_loses_no_row() {
    let folder = TestFolder::new();
    let app = forwarder(&folder);
    let workspace = app.workspace().unwrap();
    let sheet = format!(
        "Container,Event,Station,Time\n{A},Arrived,Dostyk,soon\n{A},Arrived,,2025-03-05\n{A},Departed,Dostyk,2025-03-06\n"
    );
    let refused = preview_with(&app, &sheet, json!({}))["report"]["refused"].take();
    assert_eq!([&refused[0]["field"], &refused[1]["field"]], ["time", "place"]);
    let (mut events, ..) = watched::read_file(&workspace, "a.csv", sheet.as_bytes(), false).unwrap();
    assert_eq!(tracking::apply(&workspace, "a.csv", &events, false).unwrap().new, 1);
    assert_eq!(reasons(&app), ["status.time", "status.unread"]);

    events.truncate(1);
    events[0].withdrawn = true;
    assert_eq!(
        tracking::apply(&workspace, "feed", &events, false).unwrap().conflicts,
        1
    );
    resolve(&app, "status.withdrawn", json!({ "action": "overwrite" }));
    assert_eq!(view(&app, "S1")["stage"], "packed");
    events[0].withdrawn = false;
    let again = tracking::preview(&workspace, &events, false).unwrap();
    assert_eq!(again.lines[0].reason.as_ref().unwrap().code, "status.undone");
    let other = watched::read_file(&workspace, "b.csv", b"SKU,Name,Unit\n1,Lamp,pcs\n", false).map(drop);
    assert_eq!(other.unwrap_err().code, "status.not-a-sheet");
}

#[test]
fn statuses_wait_in_the_outbox_while_no_validator_answers() {
    let mut network = TestNetwork::new(1);
    let forwarder = network.join("Forwarder", "CN", "carrier");
    network.validators[0].stop();
    let app = forwarder.app();
    add_shipments(app);
    let sheet = format!(
        "Container,Event,Station,Time,ETA\n{A},Departed,Dostyk,2025-03-06 08:00,2025-03-22\n{A},Gate in,Xi'an,2025-03-01 08:00,\n"
    );
    assert_imports(app, &sheet, [3, 0, 0, 0]);
    assert_imports(
        app,
        format!("{sheet}{A},Arrived,Alashankou,2025-03-04 08:00,\n"),
        [1, 3, 0, 0],
    );
    network.validators[0].start();
    forwarder.wait_until_sent();
    let open = json!({ "call": "open", "subject": subject(app, "S1") });
    forwarder.wait_until(&open, "both movements", |page| page["view"]["movements"][1].is_object());
    assert_eq!(
        movements(app, "S1"),
        ["arrived CNAKL 03-04T00:00", "departed KZDOS 03-06T03:00"]
    );
}
