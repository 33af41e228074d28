//! Tests the correction of what was signed under a reading that is changed afterwards.

use super::containers::{jobs, moves, shown};
use super::preview::{import_with, preview_with};
use super::undo::undo;
use crate::testing::network::TestNetwork;
use crate::testing::{TestFolder, app_with_firm, call_ok};
use app::App;
use serde_json::{Value, json};

/// Gives another meaning to the one confirmed reading that contains `text`.
pub(crate) fn change_reading(app: &App, text: &str, meaning: &str) {
    let known = call_ok(
        app,
        json!({ "call": "import-readings", "text": text, "only_new": false, "offset": 0, "limit": 9, "language": "en" }),
    );
    assert_eq!(known["total"], 1, "{known}");
    let choice = json!({ "id": known["readings"][0]["reading"]["id"], "meaning": meaning });
    call_ok(app, json!({ "call": "import-readings-confirm", "readings": [choice] }));
}

fn misread(app: &App) -> Value {
    call_ok(app, json!({ "call": "import-misread", "offset": 0, "limit": 9 }))
}

fn is_on_home(app: &App) -> bool {
    call_ok(app, json!({ "call": "home" }))
        .to_string()
        .contains("import-misread")
}

/// Corrects all that is offered, and returns each offer as `number: signed > meant`.
pub(crate) fn correct_all(app: &App) -> Vec<String> {
    let offered = misread(app);
    assert!(is_on_home(app), "{offered}");
    let left = call_ok(
        app,
        json!({ "call": "import-misread-correct", "subjects": offered["subjects"] }),
    );
    assert_eq!(left, json!([]));
    assert!(!is_on_home(app), "{}", misread(app));
    let line = |status: &Value| format!("{}: {} > {}", status["number"], status["signed"], status["meant"]);
    let statuses = offered["statuses"].as_array().unwrap().iter();
    let mut lines = Vec::from_iter(statuses.map(|status| line(status).replace('"', "")));
    lines.sort();
    lines
}

fn sheet(containers: &[&str]) -> String {
    let events = [
        "Vessel departed,Ningbo,2025-03-05",
        "Vessel arrived,Hamburg,2025-04-10",
        "Discharged,Hamburg,2025-04-11",
        "Delivered to consignee,Hamburg,2025-04-14",
    ];
    let rows = containers
        .iter()
        .flat_map(|container| events.map(|event| format!("{container},{event} 10:00\n")));
    format!("Container,Event,Location,Time\n{}", String::from_iter(rows))
}

/// Imports the delivery of `J1`, and then reads its words as a gate-out.
pub(crate) fn misread_a_delivery(app: &App) {
    jobs(app, &["J1,CSNU6101003,M1,"]);
    import_with(app, sheet(&["CSNU6101003"]), json!({ "confirm": true }));
    change_reading(app, "delivered to", "gate-out");
}

#[test]
fn shipments_end_up_as_if_imported_under_the_changed_reading() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    jobs(
        &app,
        &[
            "J1,CSNU6101003,M1,",
            "J2,CSNU6101019 / CSNU6101024,M2,",
            "J3,CSQU3054383,M3,",
        ],
    );
    let first = sheet(&["CSNU6101003", "CSNU6101019", "CSNU6101024"]);
    import_with(&app, &first, json!({ "confirm": true }));
    let state = |number: &str| (moves(&app, number), shown(&app, number, "/status"));
    let delivered = ["J1", "J2"].map(state);
    assert_eq!(delivered[1].1, "delivered, delivered");
    assert!(!is_on_home(&app));

    change_reading(&app, "delivered to", "gate-out");
    import_with(&app, sheet(&["CSQU3054383"]), json!({}));
    assert_eq!(
        correct_all(&app),
        ["J1", "J2", "J2"].map(|job| format!("{job}: delivered > gate-out"))
    );
    let (movements, status) = state("J3");
    assert_ne!(status, "delivered");
    assert_eq!(state("J1"), state("J3"));
    assert_eq!(state("J2"), (movements, format!("{status}, {status}")));
    assert_eq!(preview_with(&app, &first, json!({}))["report"]["status"]["repeats"], 12);

    change_reading(&app, "delivered to", "delivered");
    assert_eq!(correct_all(&app).len(), 4);
    assert_eq!(["J1", "J2"].map(state), delivered);

    // The delivery rests on the arrival, for which the discharge now stands.
    change_reading(&app, "vessel arrived", "other");
    assert_eq!(correct_all(&app).len(), 4);
    for (job, (movements, status)) in ["J1", "J2"].into_iter().zip(delivered) {
        assert_eq!(state(job), (movements.replace("04-10", "04-11"), status));
    }
    assert_eq!(call_ok(&app, json!({ "call": "status-problems" }))["total"], 0);

    change_reading(&app, "delivered to", "other");
    assert_eq!(misread(&app)["subjects"].as_array().unwrap().len(), 3);
    call_ok(&app, json!({ "call": "import-misread-keep" }));
    assert!(!is_on_home(&app));
    assert_eq!(state("J1").1, "delivered");
}

#[test]
fn a_colleague_corrects_what_another_computer_has_imported() {
    let mut network = TestNetwork::new(1);
    let (mut second, _) = network.add_device(&network.validators[0], "Operations", "*");
    let first = network.validators.remove(0);
    jobs(first.app(), &["J1,CSNU6101003,M1,"]);
    first.wait_until_sent();
    import_with(first.app(), sheet(&["CSNU6101003"]), json!({ "confirm": true }));
    change_reading(first.app(), "delivered to", "gate-out");
    first.wait_until_sent();
    second.start();
    let progress = json!({ "call": "shipment-progress", "shipment": first.subject("shipment", "J1") });
    let offers = json!({ "call": "import-misread", "offset": 0, "limit": 0 });
    for call in [&offers, &progress] {
        let expected = first.call(call.clone());
        second.wait_until(call, "the statuses and their reading", |reply| *reply == expected);
    }
    assert_eq!(correct_all(second.app()), ["J1: delivered > gate-out"]);
    first.wait_until(&offers, "the correction", |reply| reply["subjects"] == json!([]));
    assert_ne!(shown(first.app(), "J1", "/status"), "delivered");
}

#[test]
fn the_imports_of_a_changed_column_are_offered_until_they_are_undone() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let products = |number: &str| format!("SKU,Name,Description,Unit\n{number},Lamp {number},Shelf 4,pcs\n");
    import_with(&app, products("A"), json!({ "confirm": true }));
    import_with(&app, products("B"), json!({}));
    change_reading(&app, "description", "ignore");
    import_with(&app, products("C"), json!({}));
    for import in [2, 1] {
        assert_eq!(misread(&app)["imports"][0]["id"], import);
        undo(&app, import);
    }
    assert!(!is_on_home(&app));
    let again = preview_with(&app, products("A"), json!({}));
    assert_eq!(again["report"]["reading"]["columns"][2]["meaning"], "ignore");
}

#[test]
fn waiting_events_take_the_changed_meaning_when_corrected_or_tried_again() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    jobs(&app, &["J1,CSNU6101003,M1,", "J2,CSQU3054383,M2,"]);
    let rows = ["CSNU6101003", "CSQU3054383"].map(|container| {
        format!("{container},Departed,Ningbo,2025-03-05 10:00\n{container},Zorbed,Singapore,2025-03-15 10:00\n")
    });
    let sheet = format!("Container,Event,Location,Time\n{}", rows.concat());
    import_with(&app, sheet, json!({ "answers": { "status:zorbed": "delivered" } }));
    let problems = || call_ok(&app, json!({ "call": "status-problems" }));
    assert_eq!(problems()["total"], 2);

    change_reading(&app, "zorbed", "carrier-held");
    let first = problems()["problems"][0]["line"]["id"].take();
    call_ok(
        &app,
        json!({ "call": "status-resolve", "ids": [first], "resolution": { "action": "retry" } }),
    );
    assert_eq!(correct_all(&app), ["J2: delivered > carrier-held"]);
    assert_eq!(problems()["total"], 0);
    change_reading(&app, "zorbed", "other");
    assert_eq!(
        correct_all(&app),
        ["J1: carrier-held > other", "J2: carrier-held > other"]
    );
}
