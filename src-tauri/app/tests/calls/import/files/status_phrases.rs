//! Tests what the words and columns of status sheets sign, and what they ask.

use super::preview::{import_with, preview_with};
use crate::testing::{TestFolder, app_with_firm, call_ok};
use app::App;
use serde_json::{Value, json};

const PLAN: &str = "Shipment;Shipper;Consignee;From;To;Mode;Goods;Pkgs\n";
const HEADER: &str = "Shipment,Event,Location,Time";

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or("-")
}

fn list(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

/// The movements, open holds and ETA of a shipment.
fn signed(app: &App, number: &str) -> String {
    let subject = format!("shipment:{}:{number}", app.workspace().unwrap().party());
    let view = call_ok(app, json!({ "call": "open", "subject": subject }))["view"].take();
    let movement = |step: &Value| {
        format!(
            "{} {} {}",
            text(&step["event"]),
            text(&step["place"]["name"]),
            &text(&step["at"]["time"])[5..16]
        )
    };
    let holds = list(&view["exceptions"]).map(|hold| text(&hold["code"]).to_owned());
    let eta = view["expected"].as_str().map(|eta| format!("eta {}", &eta[5..16]));
    list(&view["movements"])
        .map(movement)
        .chain(holds)
        .chain(eta)
        .collect::<Vec<_>>()
        .join(", ")
}

#[test]
#[rustfmt::skip]
fn sheets_sign_what_their_whole_rows_say() {
    let left = "#,Departed,Ningbo,2025-11-15 10:00";
let departed = "departed Ningbo 11-15T02:00";
    let there = format!("{HEADER}\n{left}\n#,Arrived,Hamburg,2025-12-20 08:00");
    let held = format!("{there}\n#,Customs hold,Hamburg,2025-12-21 09:00");
    let [arrived, expected] = ["arrived Hamburg", "eta"].map(|what| format!("{departed}, {what} 12-20T07:00"));
    let on_hold = format!("{arrived}, held");
let in_utc = "departed Ningbo 11-15T18:00";
    let cases: [(String, &str); 14] = [
        (format!("{there}\n#,To be delivered,Hamburg,2025-12-21 09:00"), &arrived),
        (format!("{there}\n#,Documents delivered,Hamburg,2025-12-21 09:00"), &arrived),
        (format!("{HEADER}\n{left}\n#,Est. arrival,Hamburg,2025-12-20 08:00"), &expected),
        (format!("{HEADER},Actual/Estimated\n{left},Actual\n#,Vessel arrival,Hamburg,2025-12-20 08:00,Estimated"), &expected),
        (format!("{held}\n#,B/L telex release,Hamburg,2025-12-22 09:00"), &on_hold),
        (format!("{there}\n#,On hold - awaiting documents,Hamburg,2025-12-21 09:00"), &on_hold),
        (format!("{held}\n#,Customs hold removed,Hamburg,2025-12-22 09:00"), &arrived),
        (format!("{HEADER}\n#,Empty container dispatched,Ningbo,2025-11-09 10:00\n{left}"), departed),
        ("Shipment,Status,Time\n#,Departed from Ningbo,2025-11-15 10:00\n#,Departed for Hamburg,2025-11-25 10:00".into(), departed),
        (format!("{HEADER}\n#,Departed on voyage no. 12,Ningbo,2025-11-15 10:00"), departed),
        ("Shipment,Event,Location,Event time (UTC)\n#,Departed,Ningbo,2025-11-15 18:00".into(), in_utc),
        (format!("{HEADER},Time zone\n#,Departed,Ningbo,2025-11-15 18:00,UTC"), in_utc),
        ("Shipment,Event,Location,Date,Time\n#,Vessel Departure,NINGBO,\"Saturday,15-NOV-2025\",10:10 PM".into(), "departed Ningbo 11-15T14:10"),
        (format!("{there}\n#,POD Berthing Destination,Hamburg,2025-12-20 11:00"), &arrived),
    ];
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let plans: Vec<String> = (0..cases.len()).map(|case| format!("S{case};Maker;Shop;Ningbo;Hamburg;sea;Lamps;40\n")).collect();
    import_with(&app, format!("{PLAN}{}", plans.concat()), json!({}));
    for (case, (sheet, expected)) in cases.iter().enumerate() {
        let number = format!("S{case}");
        let report = import_with(&app, sheet.replace('#', &number), json!({}))["report"].take();
        assert!(["questions", "refused", "doubtful"].iter().all(|name| list(&report[name]).count() == 0), "{report}");
        assert_eq!(signed(&app, &number), *expected, "{sheet}");
    }
}

/// The events of a preview, and its open questions.
fn previewed(app: &App, sheet: &str, answers: Value) -> String {
    let report = preview_with(app, sheet, json!({ "answers": answers }))["report"].take();
    let describe = |line: &Value| {
        let event = &line["event"];
        let parts = [
            "/container",
            "/house_bill",
            "/booking",
            "/kind",
            "/place/name",
            "/role",
            "/time",
            "/conveyance",
        ];
        parts
            .iter()
            .filter_map(|path| event.pointer(path)?.as_str())
            .collect::<Vec<_>>()
            .join(" ")
    };
    let open = list(&report["questions"]).filter(|question| question["answer"].is_null());
    let lines = list(&report["status"]["lines"])
        .map(describe)
        .chain(open.map(|question| format!("{}?", text(&question["id"]))));
    lines.collect::<Vec<_>>().join(", ").replace("2025-", "")
}

#[test]
#[rustfmt::skip]
fn columns_qualify_their_rows_or_are_asked_about() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    import_with(&app, format!("{PLAN}S1;Maker;Shop;Tuanjiecunzhan;Hamburg;rail;Lamps;40\nA1;Maker;Shop;Ningbo;Hamburg;air;Lamps;40\n"), json!({}));
    let unknown = "Shipment,Status,Date\nS1,kedged at Dostyk,2025-11-15\nS1,kedged at Minsk,2025-11-19";
    let in_cst = "Shipment,Event,Location,Time\nS1,Departed,Ningbo,2025-11-15 18:00 CST";
    let nameless = "Date,Moves,Location\n2025-11-15,Loaded,Ningbo";
    let cases = [
        ("工作号,动态,地点,时间(北京时间),类型,空重\nS1,到港,汉堡,2025-12-20 08:00,预计,重\nS1,出场,宁波,2025-11-09,实际,空", "eta 汉堡 12-20T08:00:00+08:00, empty-picked-up 宁波 11-09"),
        ("Sendung;Ereignis;Ort;Datum;Art\nS1;Abfahrt;Ningbo;15.11.2025;Ist\nS1;Ankunft;Hamburg;20.12.2025;Soll", "departed Ningbo 11-15, eta Hamburg 12-20"),
        ("Shipment,Event,Location,Date,Estimated?\nS1,Departure,Ningbo,2025-11-15,false\nS1,Arrival,Hamburg,2025-12-20,true", "departed Ningbo 11-15, eta Hamburg 12-20"),
        ("Shipment,Event,Location,Planned date,Actual date\nS1,Departure,Ningbo,2025-11-14,2025-11-15\nS1,Arrival,Hamburg,2025-12-20,", "departed Ningbo 11-15, eta Hamburg 12-20"),
        ("Shipment,Milestone,Location,Date,Status\nS1,Departure,Ningbo,2025-11-15,Completed\nS1,Arrival,Hamburg,2025-12-20,Planned", "departed Ningbo 11-15, eta Hamburg 12-20"),
        ("Shipment,Event,Location,Date\nS1,Departure,Ningbo,2025-11-15 (A)\nS1,Arrival,Hamburg,Est. 2025-12-20", "departed Ningbo 11-15, eta Hamburg 12-20"),
        ("Shipment,Event,Location,Date\nS1,\"Departed, ETA 20 Dec\",Ningbo,2025-11-15", "departed Ningbo 11-15, eta 12-20"),
        ("Shipment,Event,Location,Date,Kind\nS1,Departure,Ningbo,2025-11-15,Actual\nS1,Arrival,Hamburg,2025-12-20,Hunch", "departed Ningbo 11-15, status-qualifier:kind: hunch?"),
        ("Shipment,eventType,eventClassifierCode,equipmentEventTypeCode,transportEventTypeCode,emptyIndicatorCode,UNLocationCode,eventDateTime\nS1,EQUIPMENT,ACT,GTOT,,EMPTY,CNNBO,2025-11-09\nS1,TRANSPORT,EST,,ARRI,,DEHAM,2025-12-20", "empty-picked-up Ningbo 11-09, eta Hamburg 12-20"),
        ("Shipment,Status code,Location,Date\nS1,I,Ningbo,2025-11-13\nS1,AE,Ningbo,2025-11-14\nS1,VD,Ningbo,2025-11-15", "gate-in Ningbo 11-13, loaded Ningbo 11-14, departed Ningbo 11-15"),
        ("MAWB,HAWB,Status,Airport,Date,Flight,Pieces\n020-12345675,H1,DEP,Ningbo,15NOV25,LH8401,5/5\n020-12345675,H1,RCF,Hamburg,16NOV25,LH8401,3/5", "H1 departed Ningbo 11-15 LH8401, H1 other Hamburg 11-16 LH8401"),
        ("Booking no,Event,Port,Date,Vessel,Voyage\nB1,Loaded,Ningbo,2025-11-15,EVER ACE,012W", "B1 loaded Ningbo 11-15 EVER ACE 012W"),
        ("Container: TSTU1000019\nStatus,Place of Activity,Date,Time,Transport,Voyage No.\nDeparture from,Ningbo,2025-11-12,08:00,Truck,\nVessel departed,Ningbo,2025-11-15,10:00,ROME EXPRESS,012W", "TSTU1000019 other Ningbo 11-12T08:00:00, TSTU1000019 departed Ningbo 11-15T10:00:00 ROME EXPRESS 012W"),
        ("Shipment,Date,Location,Description,Empty/Laden/Vessel/Voyage\nS1,2025-12-27,Hamburg,Received at CY,EMPTY", "empty-returned Hamburg 12-27"),
        ("Container,Gate in\nTSTU1000019 / TBJU3475140,2025-11-13", "TSTU1000019 gate-in 11-13, TBJU3475140 gate-in 11-13"),
        ("Shipment,ATD (UTC),Arrival Zhetygenka,ETA POD,LFD,Empty return\nS1,2025-11-15 18:00,2025-11-20,2025-12-20,2025-12-25,2025-12-27", "departed 11-15T18:00:00+00:00, arrived Zhetygenka 11-20, eta discharge 12-20, last-free-day 12-25, empty-returned 12-27"),
        ("Shipment,Arrival (hunch)\nS1,2025-12-20", "other 12-20, status:arrival (hunch)?"),
        ("Shipment,Status,Date\nS1,Departed Tuanjiecunzhan,2025-11-15", "departed Tuanjiecunzhan 11-15"),
        ("Shipment,Event,Location,Date\nS1,Arrived at Hamburg,Ningbo,2025-12-20", "status-place:location?"),
        ("Shipment,Event,Location,Date,Customs hold\nS1,Discharged,Hamburg,2025-12-20,Y", "status-column:customs hold?"),
        ("Shipment,Event,Location,Date,Vessel,Remarks\nS1,Gate in,Ningbo,2025-11-13,TBA,pending\nS1,Delivered,Hamburg,2025-12-22,,refused", "gate-in Ningbo 11-13, other Hamburg 12-22"),
        ("Shipment,Event,Location,Date\nS1,Arrival Hamburg 20 Dec,Colombo,2025-12-01", "eta Hamburg 12-20"),
        ("Shipment,Event,Location,Date (MM/DD/YYYY),Time (local)\nS1,Departed,Ningbo,11/12/2025,08:00", "departed Ningbo 11-12T08:00:00"),
        ("Shipment,Event,Location,Time (CST)\nS1,Departed,Ningbo,2025-11-15 18:00", "status-zone:cst?"),
        ("Shipment,Event,Location,Date (estimated)\nS1,Arrival,Hamburg,2025-12-20", "eta Hamburg 12-20"),
        ("Shipment,Status,Description,Location,Date\nS1,Delivered,Delivered to terminal,Hamburg,2025-12-21", "other Hamburg 12-21, status:delivered; delivered to terminal?"),
        ("Shipment,Arrival (local),Arrival qxzt\nS1,2025-12-20,2025-12-21", "arrived 12-20, other 12-21, status:arrival qxzt?"),
        ("Shipment,Event,Location,Date\nA1,Offloaded,Ningbo,2025-11-15\nA1,Offloaded,Hamburg,2025-11-17", "rolled Ningbo 11-15, other Hamburg 11-17, status:offloaded?"),
        ("Shipment,Event,Location,Date\nS1,Arrival date,Hamburg,2025-12-20", "other Hamburg 12-20, status:arrival date?"),
        (unknown, "other 11-15, other 11-19, status:kedged at ...?"), (in_cst, "status-zone:cst?"), (nameless, "status-number:rows?"),
    ];
    let found = cases.iter().map(|(sheet, expected)| (previewed(&app, sheet, json!({})), *expected));
    assert_eq!(found.filter(|(found, expected)| found != expected).collect::<Vec<_>>(), []);
    let timeless = preview_with(&app, "Shipment,Status,ETA\nS1,Customs hold,2025-12-20", json!({}));
    assert!(list(&timeless["report"]["notes"]).any(|note| note["code"] == "import.status-no-time"), "{timeless}");
    assert_eq!(preview_with(&app, unknown, json!({}))["report"]["doubtful"][1]["code"], "import.status-unknown");
    assert_eq!(previewed(&app, unknown, json!({ "status:kedged at ...": "arrived" })), "arrived Dostyk 11-15, arrived Minsk 11-19");
    assert_eq!(previewed(&app, in_cst, json!({ "status-zone:cst": "Asia/Shanghai" })), "departed Ningbo 11-15T18:00:00+08:00");
    assert_eq!(previewed(&app, nameless, json!({ "status-number:rows": "TSTU1000019" })), "TSTU1000019 loaded Ningbo 11-15");
}

#[test]
fn a_sea_carriers_sheet_loses_no_row() {
    let folder = TestFolder::new();
    let sheet = include_bytes!("../../../../../../tests/fixtures/import/values/sea-status.xlsx");
    let report = preview_with(&app_with_firm(&folder), sheet, json!({}))["report"].take();
    let count = |kind: &str| {
        list(&report["status"]["lines"])
            .filter(|line| line["event"]["kind"] == kind)
            .count()
    };
    let kinds = [
        "gate-in",
        "loaded",
        "departed",
        "arrived",
        "discharged",
        "gate-out",
        "empty-returned",
        "rolled",
        "eta",
    ];
    assert_eq!(kinds.map(count), [30, 19, 13, 6, 11, 1, 1, 1, 6]);
    assert_eq!(list(&report["questions"]).count(), 0);
}
