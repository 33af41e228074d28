//! Tests that the statuses of containers are found, and checked against their route.

use super::preview::{import_with, initial_amendment, preview_with};
use crate::testing::{TestFolder, app_with_firm, call_ok};
use app::App;
use formats::status_words::StatusKind;
use serde_json::{Value, json};
use shipping::journey::types::StatusEvent;
use shipping::tracking;

const HEADER: &str = "Container,Event,Location,Time";

/// Free time counts in the port's days, which can differ from the firm's.
fn days_ago(app: &App, days: u64) -> String {
    let now = app.workspace().unwrap().clock.now();
    let port = formats::places::parse("Hamburg", false).0;
    let today = formats::gazetteer::days::day_at(now, &port);
    (today - chrono::Days::new(days)).to_string()
}

/// A firm whose jobs `J-1` and `J-2` were loaded for Hamburg 60 days ago.
fn forwarder(folder: &TestFolder) -> App {
    let app = app_with_firm(folder);
    let etd = days_ago(&app, 60);
    let eta = days_ago(&app, 27);
    let rest =
        format!("FCL,Qiaomu Ltd,Elbdaune GmbH,Ningbo,Hamburg,Chairs,20,{etd},{eta},7 DEM + 7 DET,EUR 100,EUR 50");
    let jobs = format!(
        "Job No,Container No,Mode,Shipper,Consignee,POL,POD,Commodity,PKGS,ETD,ETA,Free days,Demurrage rate,\
         Detention rate\nJ-1,TSTU1000019,{rest}\nJ-2,TGHU4810373,{rest}\n"
    );
    import_with(&app, jobs, json!({}));
    let loaded = format!("{HEADER}\nTSTU1000019 / TGHU4810373,Loaded on vessel,Ningbo,{etd}");
    import_with(&app, loaded, json!({}));
    app
}

/// Demurrage and detention in euros.
fn costs(app: &App, job: &str) -> [u64; 2] {
    let shipment = format!("shipment:{}:{job}", app.workspace().unwrap().party());
    let times = call_ok(app, json!({ "call": "free-time", "shipment": shipment }));
    ["demurrage", "detention"].map(|charge| times[0][charge]["cost"]["amount"].as_u64().unwrap_or(0) / 100)
}

fn first_question(preview: &Value) -> &Value {
    &preview["report"]["questions"][0]["id"]
}

#[test]
fn a_pick_up_ends_demurrage_or_is_asked_about() {
    let folder = TestFolder::new();
    let app = forwarder(&folder);
    let discharged = format!("{HEADER}\nTSTU1000019,Discharged,Hamburg,{}", days_ago(&app, 26));
    let sheet = |text: &str| format!("{discharged}\nTSTU1000019,{text},Hamburg,{}", days_ago(&app, 17));
    for text in [
        "abgeholt",
        "已提货",
        "out for delivery",
        "container lost",
        "delivery refused",
        "delivery refused - temperature deviation",
    ] {
        let preview = preview_with(&app, sheet(text), json!({}));
        assert_eq!(*first_question(&preview), format!("status:{text}"));
        let suggestion = preview["report"]["questions"][0]["suggestion"].as_str();
        assert_eq!(suggestion, text.contains("refused").then_some("carrier-held"));
    }
    import_with(&app, sheet("Picked up for delivery"), json!({}));
    assert_eq!(costs(&app, "J-1"), [300, 550]);
    let cancelled = format!(
        "{}\nTSTU1000019,Gate out cancelled,Hamburg,{}",
        sheet("Picked up for delivery"),
        days_ago(&app, 16)
    );
    for (overwrite, expected) in [(false, [300, 550]), (true, [2000, 0]), (false, [2000, 0])] {
        import_with(&app, &cancelled, json!({ "overwrite_all": overwrite }));
        assert_eq!(costs(&app, "J-1"), expected);
    }
}

#[test]
fn a_discharge_on_another_day_is_a_conflict_that_can_replace_the_first() {
    let folder = TestFolder::new();
    let app = forwarder(&folder);
    for (days, overwrites, conflicts, demurrage) in [
        (26, false, 0, 2000),
        (24, false, 1, 2000),
        (24, true, 0, 1800),
        (26, false, 0, 1800),
    ] {
        let sheet = format!("{HEADER}\nTSTU1000019,Discharged,Hamburg,{}", days_ago(&app, days));
        let seen = import_with(&app, sheet, json!({ "overwrite_all": overwrites }));
        assert_eq!(seen["report"]["status"]["conflicts"], conflicts, "{seen}");
        assert_eq!(costs(&app, "J-1"), [demurrage, 0]);
    }
}

/// A sheet of one container's events in Hamburg, each some days ago.
fn in_hamburg(app: &App, events: &[(&str, u64)]) -> String {
    let rows = events
        .iter()
        .map(|(text, days)| format!("TSTU1000019,{text},Hamburg,{}", days_ago(app, *days)));
    format!("{HEADER}\n{}", Vec::from_iter(rows).join("\n"))
}

#[test]
fn a_later_day_in_any_words_is_a_conflict_unless_the_source_lists_both() {
    let folder = TestFolder::new();
    let app = forwarder(&folder);
    for (events, overwrites, conflicts, expected) in [
        (vec![("Discharged", 26)], false, 0, [2000, 0]),
        (vec![("卸船", 24)], false, 1, [2000, 0]),
        (vec![("卸船", 24)], true, 0, [1800, 0]),
        (vec![("Gate out", 17)], false, 0, [100, 550]),
        (vec![("Gate out full", 15)], false, 1, [100, 550]),
        (vec![("Gate out full", 15)], true, 0, [300, 450]),
        (vec![("Gate out", 17)], false, 0, [300, 450]),
        (vec![("Gate out full", 15), ("Gate out", 14)], false, 0, [300, 450]),
    ] {
        let seen = import_with(&app, in_hamburg(&app, &events), json!({ "overwrite_all": overwrites }));
        assert_eq!(seen["report"]["status"]["conflicts"], conflicts, "{events:?}");
        assert_eq!(costs(&app, "J-1"), expected, "{events:?}");
    }
}

#[test]
fn the_first_truck_that_leaves_the_port_is_the_gate_out() {
    let folder = TestFolder::new();
    let app = forwarder(&folder);
    let sheet = in_hamburg(&app, &[("Discharged", 26), ("Truck departed", 17), ("Abfahrt LKW", 16)]);
    let seen = import_with(&app, &sheet, json!({}));
    let kinds = [1, 2].map(|line| &seen["report"]["status"]["lines"][line]["reported"]["kind"]);
    assert_eq!(kinds, ["gate-out", "departed"]);
    assert_eq!(costs(&app, "J-1"), [300, 550]);
    assert_eq!(preview_with(&app, &sheet, json!({}))["report"]["status"]["repeats"], 3);
}

#[test]
fn sheet_and_form_warn_of_replacing_a_container_with_statuses() {
    let folder = TestFolder::new();
    let app = forwarder(&folder);
    let rest = "FCL,Qiaomu Ltd,Elbdaune GmbH,Ningbo,Hamburg";
    let sheet = format!(
        "Job No,Container No,Mode,Shipper,Consignee,POL,POD\nJ-1,TGHU4810748,{rest}\nJ-2,TGHU4810373 / TSTU1000019,{rest}\n"
    );
    let preview = preview_with(&app, sheet, json!({}));
    let warnings = preview["report"]["doubtful"].as_array().unwrap().iter();
    let replaced = warnings.filter(|warning| warning["code"] == "import.container-replaced");
    assert_eq!(
        json!(Vec::from_iter(replaced.map(|warning| &warning["id"]))),
        json!(["J-1"])
    );

    let mut edit = initial_amendment(&app, "shipment", "J-1");
    edit["body"]["details"]["container"] = json!("TGHU4810748");
    let review = call_ok(&app, json!({ "call": "review", "payloads": [edit] }));
    let warnings = review["records"][0]["consequences"].to_string();
    assert!(warnings.contains("consequence.container-replaced"), "{review}");
}

#[test]
fn an_unknown_place_of_discharge_is_asked_about_once() {
    let folder = TestFolder::new();
    let app = forwarder(&folder);
    let sheet = |container: &str| {
        format!(
            "{HEADER}\n{container},Discharged,HHLA CTA Hamburg,{}",
            days_ago(&app, 26)
        )
    };
    let asked = preview_with(&app, sheet("TSTU1000019"), json!({}));
    assert_eq!(asked["report"]["tally"], json!({ "waiting": 1 }));
    let id = first_question(&asked).as_str().unwrap();
    import_with(&app, sheet("TSTU1000019"), json!({ "answers": { id: "same" } }));
    import_with(&app, sheet("TGHU4810373"), json!({}));
    assert_eq!([costs(&app, "J-1"), costs(&app, "J-2")], [[2000, 0]; 2]);
}

#[test]
fn a_polled_discharge_at_an_unknown_place_waits_for_a_person_once() {
    let folder = TestFolder::new();
    let app = forwarder(&folder);
    let poll = |container: &str| {
        let event = StatusEvent {
            container: Some(container.to_owned()),
            kind: StatusKind::Discharged,
            place: Some(formats::places::parse("HHLA CTA Hamburg", false).0),
            time: days_ago(&app, 26),
            ..StatusEvent::default()
        };
        tracking::apply(&app.workspace().unwrap(), "feed", &[event], false).unwrap()
    };
    let first = poll("TSTU1000019");
    assert_eq!(first.conflicts, 1);
    let resolution = json!({ "action": "overwrite" });
    call_ok(
        &app,
        json!({ "call": "status-resolve", "ids": [first.lines[0].id], "resolution": resolution }),
    );
    assert_eq!([poll("TSTU1000019").repeats, poll("TGHU4810373").new], [1; 2]);
    assert_eq!([costs(&app, "J-1"), costs(&app, "J-2")], [[2000, 0]; 2]);
    let sheet = format!(
        "{HEADER}\nTGHU4810373,Discharged,HHLA CTA Hamburg,{}",
        days_ago(&app, 26)
    );
    let preview = preview_with(&app, sheet, json!({}));
    assert_eq!(preview["report"]["questions"][0]["answer"], "same");
}

#[test]
fn the_status_column_is_found_by_its_values_or_asked_for() {
    let folder = TestFolder::new();
    let app = forwarder(&folder);
    let day = days_ago(&app, 26);
    let foreign = format!("Container,Mouvement,Location,Time\nTSTU1000019,Déchargé,Hamburg,{day}");
    let asked = preview_with(&app, foreign, json!({}));
    assert_eq!(asked["report"]["tally"], json!({ "waiting": 1 }));
    assert_eq!(*first_question(&asked), "event-column:mouvement");
    for sheet in [
        format!("Container,Latest Move,Location,Time\nTSTU1000019,Discharged,Hamburg,{day}"),
        format!("箱号,最近一步,时间\nTGHU4810373,目的港卸船,{day}"),
    ] {
        assert_eq!(*first_question(&import_with(&app, sheet, json!({}))), Value::Null);
    }
    assert_eq!([costs(&app, "J-1"), costs(&app, "J-2")], [[2000, 0]; 2]);
}
