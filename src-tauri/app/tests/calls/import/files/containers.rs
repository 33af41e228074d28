//! Tests whole histories of carriers, and rolled, held, corrected and split containers.

use super::preview::import_with;
use super::undo::{sign_review, undo};
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok};
use app::App;
use serde_json::{Value, json};

const A: &str = "CSNU6101003";
const B: &str = "CSNU6101019";
const C: &str = "CSNU6101024";

/// The options of a job sheet whose goods leave the port of discharge by road.
fn trucked_on() -> Value {
    json!({ "answers": { "on-carriage:all": "road" } })
}

/// Each job is `number,containers,master,final destination`.
pub(super) fn jobs(app: &App, jobs: &[&str]) -> Value {
    let header = "Job No.,Container No.,MBL No.,Final Destination,Mode,Shipper,Consignee,POL,POD,Vessel,Commodity,PKGS,G.W. (KGS),ETD,ETA\n";
    let rows = jobs
        .iter()
        .map(|job| format!("{job},Sea,Maker,Shop,Ningbo,Hamburg,ONE 1W,Lamps,90,900,2025-03-05,2025-04-10\n"));
    import_with(app, format!("{header}{}", String::from_iter(rows)), trucked_on())
}

/// Imports rows of `event,place,day[,vessel[,ETA]]`, separated by `;`, under some numbers. Returns the report.
fn try_report(app: &App, columns: &str, numbers: &str, rows: &str) -> Value {
    let row = |row: &str| {
        let mut cells = Vec::from_iter(row.trim().split(',').map(str::to_owned));
        cells.resize(5, String::new());
        cells[2] = format!("2025-{} 10:00", cells[2]);
        format!("{numbers},{}\n", cells.join(","))
    };
    let sheet = format!(
        "{columns},Event,Location,Time,Vessel,ETA POD\n{}",
        String::from_iter(rows.split(';').map(row))
    );
    import_with(app, sheet, json!({}))["report"].take()
}

/// The number of new lines; none may be refused.
#[track_caller]
fn report(app: &App, number: &str, rows: &str) -> Value {
    let mut report = try_report(
        app,
        if number.len() == 11 { "Container" } else { "Shipment" },
        number,
        rows,
    );
    assert_eq!(report["refused"], json!([]), "{rows}");
    report["status"]["new"].take()
}

fn subject(app: &App, number: &str) -> String {
    format!("shipment:{}:{number}", app.workspace().unwrap().party())
}

fn view(app: &App, number: &str) -> Value {
    call_ok(app, json!({ "call": "open", "subject": subject(app, number) }))["view"].take()
}

/// Some members of each entry of a list; of a time, its day.
fn listed(list: &Value, pointers: &str) -> String {
    let line = |entry: &Value| {
        let texts = pointers
            .split(' ')
            .map(|pointer| match entry.pointer(pointer).unwrap_or(&Value::Null) {
                Value::String(time) if pointer.ends_with("time") => time[5..10].to_owned(),
                Value::String(text) => text.clone(),
                other => other.to_string().replace("null", "-"),
            });
        Vec::from_iter(texts).join(" ")
    };
    Vec::from_iter(list.as_array().unwrap().iter().map(line)).join(", ")
}

pub(super) fn moves(app: &App, number: &str) -> String {
    listed(&view(app, number)["movements"], "/event /place/name /at/time")
}

fn containers(app: &App, number: &str) -> Value {
    call_ok(
        app,
        json!({ "call": "shipment-progress", "shipment": subject(app, number) }),
    )["containers"]
        .take()
}

pub(super) fn shown(app: &App, number: &str, pointers: &str) -> String {
    listed(&containers(app, number), pointers)
}

fn enter(app: &App, number: &str, entry: Value) {
    sign_review(
        app,
        json!({ "call": "review-status", "shipment": subject(app, number), "entry": entry }),
    );
}

/// Removes or replaces the newest line of a kind in the history of the first container.
fn correct(app: &App, number: &str, kind: &str, entry: Value) {
    let all = containers(app, number);
    let wrong = all[0]["history"]
        .as_array()
        .unwrap()
        .iter()
        .rfind(|event| event["kind"] == kind)
        .unwrap();
    sign_review(
        app,
        json!({ "call": "review-status", "shipment": subject(app, number), "removes": wrong["id"], "entry": entry }),
    );
}

#[test]
fn an_imported_status_names_its_file_and_a_typed_one_names_none() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    jobs(&app, &[&format!("J1,{A},M1,")]);
    report(&app, A, "Gate in,Ningbo,03-03; Vessel departure,Ningbo,03-05,ONE 1W");
    enter(&app, "J1", json!({ "containers": [A], "kind": "discharged" }));
    let history = containers(&app, "J1")[0]["history"].take();
    let lines = listed(&history, "/kind /source");
    assert!(lines.contains("gate-in x") && lines.contains("discharged -"), "{lines}");
    let timeline = call_ok(&app, json!({ "call": "open", "subject": subject(&app, "J1") }))["timeline"].take();
    let records = listed(&timeline, "/payload/kind /private/status_source");
    assert!(
        records.contains("departed.1 x") && records.contains("arrived.1 -"),
        "{records}"
    );
}

/// In the words of Maersk, MSC, CMA CGM and COSCO, with the movements that are signed.
const HISTORIES: [(&str, &str); 4] = [
    ("Gate out Empty,Ningbo,03-01; Gate in,Ningbo,03-03; Load,Ningbo,03-04,ONE 1W; Vessel departure,Ningbo,03-05,ONE 1W;
      Vessel arrival,Singapore,03-11,ONE 1W; Discharge,Singapore,03-12,ONE 1W; Load,Singapore,03-14,TWO 2W;
      Vessel departure,Singapore,03-15,TWO 2W; Vessel arrival,Hamburg,04-10,TWO 2W; Discharge,Hamburg,04-11,TWO 2W;
      Gate out for delivery,Hamburg,04-13; Empty container return,Hamburg,04-15",
     "departed Ningbo 03-05, arrived Singapore 03-11, departed Singapore 03-15, arrived Hamburg 04-10"),
    ("Empty to Shipper,Ningbo,03-01; Export received at CY,Ningbo,03-03; Export Loaded on Vessel,Ningbo,03-04,ONE 1W;
      Full Transshipment Discharged,Singapore,03-12,ONE 1W; Full Transshipment Loaded,Singapore,03-14,TWO 2W;
      Import Discharged from Vessel,Hamburg,04-11,TWO 2W; Import to consignee,Hamburg,04-13; Empty received at CY,Hamburg,04-15",
     "departed Ningbo 03-04, arrived Singapore 03-12, departed Singapore 03-14, arrived Hamburg 04-11"),
    ("Empty to shipper,Ningbo,03-01; Ready to be loaded,Ningbo,03-03; Loaded on board,Ningbo,03-04,ONE 1W;
      Vessel Departure,Ningbo,03-05,ONE 1W; Discharged in transhipment,Singapore,03-12,ONE 1W; Discharged,Hamburg,04-11,TWO 2W;
      Container to consignee,Hamburg,04-13; Empty in depot,Hamburg,04-15",
     "departed Ningbo 03-05, arrived Singapore 03-12, arrived Hamburg 04-11"),
    ("Empty Equipment Despatched,Ningbo,03-01; Gate-In at First POL,Ningbo,03-03; Loaded at First POL,Ningbo,03-04,TWO 2W;
      Discharged at Last POD,Hamburg,04-11,TWO 2W; Gate-out from Final Hub,Hamburg,04-13; Empty Equipment Returned,Hamburg,04-15",
     "departed Ningbo 03-04, arrived Hamburg 04-11"),
];

#[test]
fn histories_give_the_same_whole_and_row_by_row_backwards() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    jobs(
        &app,
        &["W0,,,", "W1,,,", "W2,,,", "W3,,,", "R0,,,", "R1,,,", "R2,,,", "R3,,,"],
    );
    for (index, (rows, signed)) in HISTORIES.into_iter().enumerate() {
        let whole = format!("W{index}");
        let reversed = format!("R{index}");
        report(&app, &whole, rows);
        rows.rsplit(';').for_each(|row| drop(report(&app, &reversed, row)));
        for job in [whole, reversed] {
            assert_eq!(moves(&app, &job), signed, "{job}");
            let seen = shown(
                &app,
                &job,
                "/status /conveyance /discharged/time /picked_up/time /rolled",
            );
            assert_eq!(seen, "empty-returned TWO 2W 04-11 04-13 -", "{job}");
            assert_eq!(report(&app, &job, rows), 0, "{job}");
        }
    }
    let air = "Job No.,Mode,Shipper,Consignee,MBL No.,HBL No.,From,To,Commodity,PKGS\n\
        F1,Air,Maker,Shop,999-44712732,H-1,PVG,FRA,Lamps,9\nF2,Air,Maker,Shop,999-44712732,H-2,PVG,FRA,Lamps,9\n";
    import_with(&app, air, json!({}));
    try_report(
        &app,
        "MAWB",
        "99944712732",
        "RCS,PVG,03-01; DEP,PVG,03-02,CA1041; RCF,FRA,03-03; NFD,FRA,03-04",
    );
    try_report(&app, "MAWB,HAWB", "999 4471 2732,H1", "DLV,FRA,03-05");
    assert_eq!(
        try_report(&app, "MAWB,HAWB", "99944712732,H9", "DLV,FRA,03-05")["status"]["unmatched"],
        1
    );
    assert_eq!(
        ["F1", "F2"].map(|job| view(&app, job)["stage"].take()),
        ["delivered", "at-place"]
    );
    let input = json!({ "containers": [], "packages": 4, "stays_behind": true });
    sign_review(
        &app,
        json!({ "call": "review-split", "shipment": subject(&app, "F2"), "input": input }),
    );
    assert_eq!(
        listed(
            &json!([view(&app, "F2"), view(&app, "F2-2")]),
            "/stage /plan/cargo/packages"
        ),
        "at-place 5, packed 4"
    );
}

#[test]
fn loading_and_discharge_stand_in_until_the_real_events_come() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    jobs(&app, &[&format!("S1,{A},,"), &format!("S2,{B},,Duisburg")]);
    let rows = "Loaded on vessel,Ningbo,03-04; Discharged from vessel,Hamburg,04-11; Delivered,Hamburg,04-13";
    let lines = try_report(&app, "Container", A, rows)["status"]["lines"].take();
    assert_eq!(
        listed(&lines, "/outcome /inferred/0/kind"),
        "new departed, new arrived, new -"
    );
    undo(&app, 2);
    assert_eq!(shown(&app, "S1", "/status /history"), "booked []");
    report(&app, A, rows);
    assert_eq!(
        moves(&app, "S1"),
        "departed Ningbo 03-04, arrived Hamburg 04-11, delivered Hamburg 04-13"
    );
    correct(
        &app,
        "S1",
        "discharged",
        json!({ "containers": [A], "kind": "discharged", "time": "2025-04-12" }),
    );
    assert_eq!(
        moves(&app, "S1"),
        "departed Ningbo 03-04, arrived Hamburg 04-12, delivered Hamburg 04-13"
    );
    report(
        &app,
        A,
        "Departed,Ningbo,03-05; Arrived,Hamburg,04-10; Empty returned,Hamburg,05-20",
    );
    assert_eq!(
        moves(&app, "S1"),
        "departed Ningbo 03-05, arrived Hamburg 04-10, delivered Hamburg 04-13"
    );
    correct(&app, "S1", "delivered", Value::Null);
    assert_eq!(report(&app, A, rows), 0);
    assert_eq!(view(&app, "S1")["stage"], "at-place");

    let older = "Loaded on vessel,Ningbo,03-04,ONE 1W,2025-04-12";
    report(&app, B, older);
    assert_eq!(
        (shown(&app, "S2", "/status"), moves(&app, "S2")),
        ("on-board".into(), String::new())
    );
    report(
        &app,
        B,
        "Loaded on vessel,Singapore,03-14,TWO 2W,2025-04-15; ETA,Duisburg,04-19",
    );
    assert_eq!(report(&app, B, older), 0);
    jobs(&app, &[&format!("S2,{B},,Duisburg")]);
    assert_eq!(
        shown(&app, "S2", "/conveyance /eta/time /final_eta/time"),
        "TWO 2W 04-15 04-19"
    );
    assert_eq!(
        listed(&containers(&app, "S2")[0]["legs"], "/to/name /conveyance"),
        "Singapore ONE 1W, Hamburg TWO 2W"
    );
    assert_eq!(view(&app, "S2")["plan"]["conveyance"], "TWO 2W");
    report(&app, B, "Delivered,Duisburg,04-20");
    assert!(moves(&app, "S2").ends_with("departed Singapore 03-14, arrived Duisburg 04-20, delivered Duisburg 04-20"));
    correct(&app, "S2", "delivered", Value::Null);
    correct(&app, "S2", "loaded", Value::Null);
    assert_eq!(
        (shown(&app, "S2", "/status /conveyance"), moves(&app, "S2")),
        ("on-board ONE 1W".into(), String::new())
    );
}

#[test]
fn containers_are_rolled_held_split_and_delivered_one_by_one() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let job = format!("S1,{A} / {B} / {C},M1,");
    jobs(&app, &[&job]);
    report(&app, C, "Gate in,Ningbo,03-03");
    report(&app, B, "Loaded,Ningbo,03-04,ONE 1W");
    report(&app, A, "Departed,Ningbo,03-05,ONE 1W");
    assert_eq!(shown(&app, "S1", "/status"), "in-transit, in-transit, rolled");
    report(&app, C, "Rolled,Ningbo,03-06,TWO 2W,2025-04-17");
    let all = "/status /conveyance /eta/time /rolled/is_open";
    let sailing = "in-transit ONE 1W 04-10 -, in-transit ONE 1W 04-10 -";
    let shipment = subject(&app, "S1");
    let split = |containers: &[&str]| json!({ "call": "review-split", "shipment": shipment, "input": { "containers": containers, "packages": 30 } });
    assert_eq!(call_error_code(&app, split(&[A, B, C])), "split.part");
    for (gone, part, moving, waiting) in [(&[C][..], "S1-2", "S1", "S1-2"), (&[A, B], "S1-3", "S1-3", "S1")] {
        assert_eq!(shown(&app, "S1", all), format!("{sailing}, rolled TWO 2W 04-17 true"));
        sign_review(&app, split(gone));
        assert_eq!(jobs(&app, &[&job])["report"]["accepted"], 0);
        assert_eq!(
            [shown(&app, moving, all), shown(&app, waiting, all)],
            [sailing, "rolled TWO 2W 04-17 false"]
        );
        assert_eq!(
            [moves(&app, moving), moves(&app, waiting)],
            ["departed Ningbo 03-05", ""]
        );
        let cargo = listed(
            &json!([view(&app, "S1"), view(&app, part)]),
            "/plan/cargo/packages /plan/cargo/gross_grams",
        );
        assert_eq!(cargo, "60 600000, 30 300000");
        sign_review(
            &app,
            json!({ "call": "review-split-undo", "shipment": subject(&app, part) }),
        );
        assert_eq!(
            listed(&json!([view(&app, "S1")]), "/stage /plan/cargo/packages"),
            "under-way 90"
        );
    }
    report(&app, "S1", "Arrived,Hamburg,04-10");
    report(&app, A, "Customs hold,Hamburg,04-11; B/L telex release,Hamburg,04-12");
    report(
        &app,
        B,
        "Customs hold,Hamburg,04-11; Customs released,Hamburg,04-12; Delivered,Hamburg,04-13",
    );
    assert_eq!(
        shown(&app, "S1", "/status /holds/0/kind"),
        "arrived held, delivered -, rolled -"
    );
    report(&app, A, "Customs released,Hamburg,04-14");
    correct(&app, "S1", "released", Value::Null);
    assert_eq!(shown(&app, "S1", "/holds/0/kind"), "held, -, -");
    report(&app, A, "Customs released,Hamburg,04-15; Delivered,Hamburg,04-16");
    assert_eq!(listed(&json!([view(&app, "S1")]), "/stage /exceptions"), "under-way []");
    enter(
        &app,
        "S1",
        json!({ "containers": [C], "kind": "delivered", "time": "2025-04-20" }),
    );
    assert_eq!(
        moves(&app, "S1"),
        "departed Ningbo 03-05, arrived Hamburg 04-20, delivered Hamburg 04-20"
    );
}

#[test]
fn statuses_follow_a_corrected_container_number() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    jobs(&app, &[&format!("J,{A},,")]);
    report(
        &app,
        A,
        "Load,Ningbo,03-04,ONE 1W; Discharge,Singapore,03-12,ONE 1W; Load,Singapore,03-14,TWO 2W",
    );
    let seen = || shown(&app, "J", "/status /place/name /conveyance /history/2/kind");
    let before = seen();
    for number in [B, C, A] {
        let mut amendment = call_ok(&app, json!({ "call": "open", "subject": subject(&app, "J") }))["amendment"].take();
        amendment["body"]["details"]["container"] = json!(number);
        sign_review(&app, json!({ "call": "review", "payloads": [amendment] }));
        assert_eq!(seen(), before, "{number}");
    }
}

#[test]
fn a_booking_gets_its_containers_and_a_reused_one_its_job() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    jobs(&app, &["S1,,M-1,", &format!("S2,{C},M-2,")]);
    try_report(
        &app,
        "B/L,Container",
        &format!("M1,{A}"),
        "Loaded,Ningbo,03-04,ONE V.001W",
    );
    try_report(&app, "B/L,Container", &format!("M1,{B}"), "Loaded,Ningbo,03-11,TWO 2W");
    assert_eq!(
        shown(&app, "S1", "/container /rolled/is_open"),
        format!("{A} -, {B} true")
    );
    call_ok(
        &app,
        json!({ "call": "rollovers-settle", "shipment": subject(&app, "S1") }),
    );
    enter(
        &app,
        "S1",
        json!({ "containers": [B], "conveyance": "SIX 6W", "eta": "2025-04-22" }),
    );
    assert_eq!(
        shown(&app, "S1", "/conveyance /eta/time /rolled/is_open"),
        "ONE 1W 04-10 -, SIX 6W 04-22 false"
    );
    let rows = "Departed,Ningbo,03-05,ONE 1W; Rolled,Ningbo,03-06,TWO 2W";
    rows.split(';').for_each(|row| drop(report(&app, C, row)));
    report(&app, C, rows);
    assert_eq!(
        (shown(&app, "S2", "/status /eta"), moves(&app, "S2")),
        ("rolled -".into(), String::new())
    );
    let next = format!(
        "Shipment,Container,Mode,Shipper,Consignee,From,To,Goods,Pkgs,ETD\nS3,{C},Sea,Shop,Maker,Hamburg,Ningbo,Wood,9,2025-04-30\n"
    );
    import_with(&app, next, json!({}));
    report(
        &app,
        C,
        "Departed,Ningbo,03-12,TWO 2W; Discharged,Hamburg,04-18; Empty returned,Hamburg,04-22; Departed,Hamburg,04-30",
    );
    assert_eq!(
        [moves(&app, "S2"), moves(&app, "S3")],
        ["departed Ningbo 03-12, arrived Hamburg 04-18", "departed Hamburg 04-30"]
    );
}

#[test]
fn the_log_keeps_every_line_and_replaces_one_that_is_understood() {
    use formats::status_words::StatusKind::{GateIn, Other};
    use shipping::journey::types::StatusEvent;
    use shipping::tracking::apply;
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    jobs(&app, &["S1,,,"]);
    let event = |n: u32, kind| StatusEvent {
        number: Some("S1".into()),
        kind,
        time: format!("2025-03-03T{:02}:{:02}:00", n / 60, n % 60),
        text: Some(format!("Z{n}")),
        ..StatusEvent::default()
    };
    for events in [
        Vec::from_iter((0..201).map(|n| event(n, Other))),
        vec![event(0, GateIn)],
    ] {
        apply(&app.workspace().unwrap(), "feed", &events, false).unwrap();
    }
    assert_eq!(
        shown(&app, "S1", "/history/0/kind /history/200/text /history/201"),
        "gate-in Z200 -"
    );
}

#[test]
fn a_carriers_sheet_follows_a_forwarders_jobs() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    import_with(
        &app,
        include_bytes!("../../../../../../tests/fixtures/import/values/sea-jobs.xlsx"),
        trucked_on(),
    );
    let sheet = include_bytes!("../../../../../../tests/fixtures/import/values/sea-status.xlsx");
    let refused = import_with(&app, sheet, json!({}))["report"]["refused"].take();
    assert_eq!(listed(&refused, "/id"), "TGHU9990010, TGHU9990010, MSKU1234565");
    assert_eq!(import_with(&app, sheet, json!({}))["report"]["accepted"], 0);
    for (job, expected) in [
        (
            "SZ2612005",
            "on-board JADE MERIDIAN / 047W 01-28, booked JADE MERIDIAN / 047W 01-28, rolled JADE HORIZON / 112W 02-03",
        ),
        ("SZ2612035", "gate-in JADE MERIDIAN / 047W 01-28"),
        ("SZ2612062", "on-board CORAL SUMMIT / 088W 01-29"),
        ("SZ2612067", "discharged AMBER CREST / 019W -"),
        ("SZ2612072", "empty-returned AMBER CREST / 019W -"),
    ] {
        assert_eq!(shown(&app, job, "/status /conveyance /eta/time"), expected);
    }
    let page = call_ok(&app, json!({ "call": "open", "subject": subject(&app, "SZ2612062") }));
    assert_eq!(page["row"]["transport"]["conveyance"], "CORAL SUMMIT / 088W");
}

#[test]
fn days_without_times_and_trucks_leave_the_main_carriage_right() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    jobs(&app, &[&format!("S1,{A} / {B},,"), &format!("S2,{C},,")]);
    let rows = [
        "Delivered,Bremen,2025-04-10,",
        "Gate out,Hamburg,2025-04-10,",
        "Discharged,Hamburg,2025-04-10,",
        "Departed,Ningbo,2025-03-05,",
        "Loaded,Ningbo,2025-03-05,",
        "Gate in,Ningbo,2025-03-05,",
        "Arrived,Ningbo,2025-03-03,Truck",
        "Departed,Ningbo,2025-03-02,Truck",
        "Empty picked up,Ningbo,2025-03-01,",
    ];
    let lines = rows
        .iter()
        .flat_map(|row| [A, B, C].map(|container| format!("{container},{row}\n")));
    let sheet = format!("Container,Event,Location,Time,Mode\n{}", String::from_iter(lines));
    for new in [27, 0] {
        let report = import_with(&app, &sheet, json!({}))["report"].take();
        assert_eq!((&report["refused"], &report["accepted"]), (&json!([]), &json!(new)));
    }
    for job in ["S1", "S2"] {
        assert_eq!(
            moves(&app, job),
            "departed Ningbo 03-05, arrived Hamburg 04-10, delivered Hamburg 04-10"
        );
    }
    assert_eq!(
        shown(&app, "S2", "/status /place/name /discharged/time /legs/1"),
        "delivered Bremen 04-10 -"
    );
    // The log has all that is no movement on the ledger. The truck's departure is a line of text.
    let log = workspace::records::details::read::<shipping::journey::log::StatusLog>(
        &app.workspace().unwrap(),
        &subject(&app, "S2").parse().unwrap(),
    );
    assert_eq!(
        listed(&json!(log.unwrap())["entries"], "/kind"),
        "empty-picked-up, other, arrived, loaded, gate-in, gate-out, discharged, delivered"
    );
}

fn board_facts(app: &App, number: &str) -> Value {
    let workspace = app.workspace().unwrap();
    let pending = workspace.pending();
    let shipment = base::convert::parse_subject(&subject(app, number)).unwrap();
    json!(
        shipping::freight::facts::Freight::read(&pending, &shipment)
            .unwrap()
            .facts
    )
}

#[test]
fn documents_and_voyages_follow_a_container_through_a_split() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let rest = "Sea,Maker,Shop,Ningbo,Hamburg,ASTER,012W,Lamps,90,60,2025-03-05";
    let sheet = format!(
        "Job No.,Container No.,MBL No.,HBL No.,Booking No,Mode,Shipper,Consignee,POL,POD,Vessel,Voyage,Commodity,PKGS,CBM,ETD\n\
         S1,{A} / {B},HLCUNGB261201,OWL9001,BK66001,{rest}\nS2,{C},,OWL9002,,{rest}\n"
    );
    import_with(&app, &sheet, json!({}));
    let reason = |container: &str, numbers: &str, row: &str| {
        let report = try_report(&app, "Container,B/L,Booking No", &format!("{container},{numbers}"), row);
        listed(&report["status"]["lines"], "/reason/code")
    };
    let sailed = "Departed,Ningbo,03-05,ASTER 012W";
    for (container, numbers) in [
        (A, "HLCUNGB2612015,"),
        (A, "MAEU123456789,"),
        (A, ",BK66002"),
        (C, "OWL9003,"),
    ] {
        assert_eq!(reason(container, numbers, sailed), "status.other-document", "{numbers}");
    }
    assert_eq!([moves(&app, "S1"), moves(&app, "S2")], ["", ""]);
    for (container, numbers) in [
        (A, "NGB261201,"),
        (A, "HLCUNGB261201A,"),
        (A, "OWL9001-2,"),
        (A, "HLCUBK66001,"),
        (C, "HLCUNGB261277,BK7"),
    ] {
        assert_eq!(reason(container, numbers, sailed), "-", "{numbers}");
    }
    report(&app, B, "Rolled,Ningbo,03-06,BIRCH 013W");
    assert_eq!(
        listed(&board_facts(&app, "S1")["lines"], "/conveyance"),
        "BIRCH 013W, ASTER 012W"
    );
    report(&app, B, "Departed,Ningbo,03-12,BIRCH 013W");
    assert_eq!(shown(&app, "S1", "/rolled/is_open"), "-, false");
    let input = json!({ "containers": [B], "packages": 30 });
    sign_review(
        &app,
        json!({ "call": "review-split", "shipment": subject(&app, "S1"), "input": input }),
    );
    let again = import_with(&app, &sheet, json!({})).to_string();
    assert!(
        again.contains("import.rows-unchanged") && !again.contains("import.cells-emptied"),
        "{again}"
    );
    assert_eq!(reason(B, "HLCUNGB261299,", "Arrived,Hamburg,04-17,BIRCH 013W"), "-");
    assert_eq!(reason(B, "HLCUNGB261201,", "Discharged,Hamburg,04-18"), "-");
    assert_eq!(shown(&app, "S1-2", "/status"), "discharged");
}

#[test]
fn no_wrong_order_other_port_or_other_authority_ends_a_charge_or_hold() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    jobs(
        &app,
        &[&format!("S1,{A},,"), &format!("S2,{B},,"), &format!("S3,{C},,")],
    );
    let rows =
        "Departed,Ningbo,03-05; Gate out empty,Ningbo,03-20; Gate out full,Hamburg,04-09; Discharged,Hamburg,04-11;
        Gate out full,Hamburg,04-20; Empty returned,Hamburg,04-15";
    assert_eq!(
        listed(&try_report(&app, "Container", A, rows)["status"]["lines"], "/outcome"),
        "new, conflict, conflict, new, new, conflict"
    );
    let entry = |day: &str| json!({ "containers": [A], "kind": "empty-returned", "time": day });
    let early = json!({ "call": "review-status", "shipment": subject(&app, "S1"), "entry": entry("2025-04-18") });
    assert_eq!(call_error_code(&app, early), "status.sequence");
    enter(&app, "S1", entry("2025-04-20"));
    assert_eq!(shown(&app, "S1", "/picked_up/time /empty_returned/time"), "04-20 04-20");
    for (container, job, rows, expected) in [
        (B, "S2", "Discharged,Wilhelmshaven,04-08", "discharged 04-08 -"),
        (
            B,
            "S2",
            "Customs hold,,04-09; Veterinary hold,,04-09; Customs released,,04-10",
            "discharged 04-08 Veterinary hold",
        ),
        (B, "S2", "Veterinary released,,04-11", "discharged 04-08 -"),
        (C, "S3", "Discharged,Rotterdam,04-05", "at-transshipment - -"),
        (
            C,
            "S3",
            "Loaded,Rotterdam,04-09; Discharged,Hamburg,04-12; Verzollt,,04-14",
            "discharged 04-12 -",
        ),
        (C, "S3", "检疫扣留,,04-13", "discharged 04-12 检疫扣留"),
    ] {
        report(&app, container, rows);
        assert_eq!(
            shown(&app, job, "/status /discharged/time /holds/0/text"),
            expected,
            "{rows}"
        );
    }
    import_with(
        &app,
        "Shipment,Mode,Shipper,Consignee,From,To,Goods,Pkgs\nR1,Rail,Maker,Shop,Xi'an,Duisburg,Wood,9\n",
        json!({}),
    );
    report(&app, "R1", "Departed,Xi'an,03-01; Customs hold,Alashankou,03-04");
    assert_eq!(shown(&app, "R1", "/holds/0/kind"), "held");
    report(&app, "R1", "Departed,Dostyk,03-08");
    assert_eq!(
        listed(&json!([view(&app, "S2"), view(&app, "R1")]), "/exceptions"),
        "[], []"
    );
}

#[test]
fn a_job_sheet_warns_of_a_container_that_is_under_way_elsewhere() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    jobs(&app, &[&format!("J1,{A},,")]);
    report(&app, "J1", "Departed,Ningbo,03-05");
    app.workspace().unwrap().node.wait_for_views();
    let sheet = format!(
        "Job No.,Container No.,Mode,Shipper,Consignee,From,To,ETD,ETA\n\
         EARLIER,{A},Rail,Maker,Shop,CNXIA,DEDUI,2025-01-02,2025-01-20\n\
         MEANWHILE,{A},Rail,Maker,Shop,CNXIA,DEDUI,2025-03-10,2025-03-28\n\
         LATER,{A},Rail,Maker,Shop,CNXIA,DEDUI,2025-06-02,2025-06-20\n\
         OTHER,{B},Rail,Maker,Shop,CNXIA,DEDUI,2025-03-10,2025-03-28\n"
    );
    let report = import_with(&app, sheet, json!({}))["report"].take();
    let warnings = report["doubtful"].as_array().unwrap().iter();
    let warnings = Vec::from_iter(warnings.filter(|warning| warning["field"] == "container"));
    assert_eq!(
        Vec::from_iter(warnings.iter().map(|warning| &warning["id"])),
        ["MEANWHILE"]
    );
    assert!(warnings[0]["reason"].as_str().unwrap().contains("with shipment J1"));
    assert_eq!(report["refused"], json!([]));
}
