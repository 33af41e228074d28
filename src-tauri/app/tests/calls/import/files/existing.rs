//! Tests importing rows that match stored data: known firms, earlier values, routes, empty cells and immutable fields.

use super::file_types::preview_notes;
use super::preview::{import_with, initial_amendment, preview_counts, preview_with, shipments_csv};
use crate::testing::{self, TestFolder, app_with_firm, call_ok, list_table, sign, test_profile};
use app::App;
use serde_json::{Value, json};

fn own_subject(app: &App, kind: &str, number: &str) -> String {
    format!("{kind}:{}:{number}", app.workspace().unwrap().identity().party)
}

fn add_partner(app: &App, number: &str, name: Value) {
    let profile = json!({ "name": name, "country": "DE", "identifiers": [], "roles": ["buyer"] });
    let body = json!({ "number": number, "profile": profile });
    sign(app, json!({ "kind": "parties.partner-named.1", "body": body }));
}

fn edit(app: &App, kind: &str, number: &str, change: impl FnOnce(&mut Value)) {
    let mut next = initial_amendment(app, kind, number);
    change(&mut next["body"]);
    sign(app, next);
}

fn shipment_details(app: &App, number: &str) -> Value {
    initial_amendment(app, "shipment", number)["body"]["details"].take()
}

/// Each change as its field, with `!` for a conflict.
fn changed_fields(seen: &Value) -> String {
    let rows = seen["values"]["rows"].as_array().unwrap().iter();
    let all = rows.flat_map(|row| row["changes"].as_array().unwrap());
    let all = all.filter(|change| change["applied"] == true || change["conflict"] == true);
    let mark = |change: &Value| if change["conflict"] == true { "!" } else { "" };
    let all = all.map(|change| format!("{}{}", change["field"].as_str().unwrap(), mark(change)));
    all.collect::<Vec<_>>().join(" ")
}

fn shipments_between(rows: &[(&str, &str)]) -> String {
    let rows = rows.iter().enumerate();
    let rows = rows.map(|(i, (from, to))| format!("S{i};{from};{to};CNSHG;DEHAM;sea\n"));
    format!("Shipment;Shipper;Consignee;From;To;Mode\n{}", rows.collect::<String>())
}

#[test]
fn names_match_our_own_firm_and_partners() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    add_partner(&app, "K01", json!({ "de": "Lichthaus", "zh": "不来梅灯屋" }));
    edit(&app, "partner", "K01", |body| {
        body["details"]["profile"]["name"]["de"] = json!("Lichthaus Bremen GmbH");
    });
    let us = test_profile()["name"]["en"].as_str().unwrap().to_uppercase();
    let names = [
        "LICHTHAUS  BREMEN G.m.b.H.",
        "不来梅灯屋",
        "k01",
        "New Co., Ltd.",
        "NEW CO LTD",
    ];
    let file = shipments_between(&names.map(|name| (us.as_str(), name)));
    let seen = import_with(&app, &file, json!({}));
    assert_eq!(seen["values"]["partners"], json!([[{ "en": "New Co., Ltd." }, "DE"]]));
    assert_eq!(seen["report"]["doubtful"], json!([]));
    let party = app.workspace().unwrap().identity().party;
    for number in ["S0", "S1", "S2"] {
        let plan = shipment_details(&app, number);
        assert_eq!(plan["consignor"], json!({ "party": party }));
        assert_eq!(
            plan["consignee"],
            json!({ "partner": own_subject(&app, "partner", "K01") })
        );
    }
    assert_eq!(list_table(&app, "parties", "all")["total"], 3);
    assert_eq!(preview_counts(&preview_with(&app, &file, json!({}))), [0, 0, 5, 0]);
}

#[test]
fn ambiguous_partner_name_gives_warning() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    add_partner(&app, "K01", json!({ "en": "Shop" }));
    import_with(&app, shipments_between(&[("Test firm", "Shop")]), json!({}));
    add_partner(&app, "K02", json!({ "en": "SHOP" }));
    let file = shipments_between(&[("Test firm", "Shop"), ("Test firm", "Shop")]);
    let seen = preview_with(&app, &file, json!({ "language": "en" }));
    // The stored shipment retains its partner without a warning.
    assert_eq!(preview_counts(&seen), [1, 0, 1, 0]);
    let warnings = seen["report"]["doubtful"].as_array().unwrap();
    assert_eq!(json!([warnings.len(), warnings[0]["id"]]), json!([1, "S1"]));
    assert!(
        warnings[0]["reason"]
            .as_str()
            .unwrap()
            .contains("Shop (K01); SHOP (K02)")
    );
    let consignee = |seen: Value| seen["values"]["rows"][0]["values"]["consignee"]["value"]["subject"].clone();
    let chosen = json!({ "corrections": [{ "row": 3, "field": "consignee", "value": "K02" }] });
    assert_eq!(
        consignee(preview_with(&app, &file, chosen)),
        own_subject(&app, "partner", "K02")
    );
    edit(&app, "partner", "K02", |body| body["lifecycle"] = json!("archived"));
    assert_eq!(
        consignee(preview_with(&app, &file, json!({}))),
        own_subject(&app, "partner", "K01")
    );
}

#[test]
fn an_eta_is_no_agreed_date() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = shipments_csv("ETD;ETA", &["2020-03-15;2020-04-20", "2090-05-15;2090-04-20"]);
    let seen = import_with(&app, file, json!({}));
    assert_eq!(seen["report"]["doubtful"][0]["field"], "eta");
    let plan = shipment_details(&app, "S0");
    assert_eq!(
        (&plan["due"], &plan["eta"].as_str().unwrap()[..10]),
        (&Value::Null, "2020-04-20")
    );
    import_with(&app, shipments_csv("ETA", &["", "2090-06-01"]), json!({}));
    let home = call_ok(&app, json!({ "call": "home" }));
    let watched = home["watch"].as_array().unwrap().iter();
    let watched = watched.filter_map(|entry| entry["row"]["number"].as_str());
    assert_eq!(watched.collect::<Vec<_>>(), ["S0"]);
    let late = testing::list_table(&app, "shipments", "late");
    assert_eq!((&late["total"], &late["rows"][0]["number"]), (&json!(1), &json!("S0")));
}

#[test]
fn reverting_to_earlier_value_is_a_conflict() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = |row: &str| shipments_csv("ETA;Carrier;Seal number;Booking number", &[row]);
    import_with(&app, file("2027-04-20;A;S1;B1"), json!({}));
    let seen = import_with(&app, file("2027-04-25;B;S2;B1"), json!({}));
    assert_eq!(changed_fields(&seen), "eta carrier seal");
    let seen = import_with(&app, file("2027/04/20;A;S1;B2"), json!({}));
    assert_eq!(changed_fields(&seen), "eta! carrier! booking seal!");
    assert_eq!(shipment_details(&app, "S0")["carrier"], "B");
    import_with(
        &app,
        file("2027/04/20;A;S1;B2"),
        json!({ "overwrite": [[2, "carrier"]] }),
    );
    assert_eq!(shipment_details(&app, "S0")["carrier"], "A");
    // A manual edit has no private fields and does not erase the stored ones.
    edit(&app, "shipment", "S0", |body| body["details"]["reference"] = json!("R"));
    assert_eq!(
        changed_fields(&preview_with(&app, file("2027-04-25;A;S2;B2"), json!({}))),
        ""
    );
    let mut page = call_ok(
        &app,
        json!({ "call": "open", "subject": own_subject(&app, "shipment", "S0") }),
    );
    let timeline = page["timeline"].take();
    let seals = timeline.as_array().unwrap().iter();
    let seals = seals.filter_map(|entry| entry["private"]["seal"].as_str());
    assert_eq!(seals.collect::<Vec<_>>(), ["S1", "S2"]);
}

#[test]
fn a_changed_mode_reaches_a_route_with_stops() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = shipments_csv("Carrier", &["A", "A"]);
    import_with(&app, &file, json!({}));
    for (number, mode) in [("S0", "vessel"), ("S1", "rail")] {
        edit(&app, "shipment", number, |body| {
            let leg = body["details"]["legs"][0].take();
            let stop = json!({ "name": "Stop" });
            body["details"]["legs"] = json!([
                { "from": leg["from"], "to": stop, "mode": "vessel" },
                { "from": stop, "to": leg["to"], "mode": mode },
            ]);
        });
    }
    let seen = import_with(&app, file.replace("sea", "rail"), json!({}));
    assert_eq!(changed_fields(&seen), "mode mode!");
    assert_eq!(
        seen["values"]["rows"][1]["changes"][0]["old"]["value"],
        json!(["vessel", "rail"])
    );
    let legs = shipment_details(&app, "S0")["legs"].take();
    assert_eq!(
        json!([legs[0]["mode"], legs[0]["to"]["name"], legs[1]["mode"]]),
        json!(["rail", "Stop", "rail"])
    );
}

#[test]
fn goods_and_weight_reach_the_cargo_without_a_column_of_packages() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    import_with(
        &app,
        shipments_csv("Goods;Weight (kg);Packages", &["Cups;900;40"]),
        json!({}),
    );
    import_with(&app, shipments_csv("Goods;Weight (kg)", &["Mugs;950"]), json!({}));
    let cargo = json!({ "description": "Mugs", "packages": 40, "gross_grams": 950_000 });
    assert_eq!(shipment_details(&app, "S0")["cargo"], cargo);
}

#[test]
fn empty_and_unreadable_cells_are_reported_not_applied() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = |rows: &[&str]| shipments_csv("B/L;Seal number;ETD", rows);
    import_with(&app, file(&["B0;X;", "B1;;2027-03-15", ";;"]), json!({}));
    let seen = import_with(&app, file(&[";;", ";;2027-02-30", ";;"]), json!({ "language": "en" }));
    let emptied = "cells-emptied=B/L or waybill number (S0, S1); Seal number (S0)";
    assert_eq!(preview_notes(&seen), [emptied, "rows-unchanged=3"]);
    let warning = &seen["report"]["doubtful"][0];
    assert_eq!(json!([warning["id"], warning["value"]]), json!(["S1", "2027-02-30"]));
    assert_eq!(shipment_details(&app, "S0")["bill_of_lading"], "B0");
}

#[test]
fn cancelled_and_archived_subjects_are_skipped_and_reported() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let products = "SKU,Name,Unit\nP,Cup,pcs\n".to_owned();
    for (kind, number, lifecycle, file) in [
        ("shipment", "S0", "cancelled", shipments_csv("Carrier", &["Cup"])),
        ("product", "P", "archived", products),
    ] {
        import_with(&app, &file, json!({}));
        edit(&app, kind, number, |body| body["lifecycle"] = json!(lifecycle));
        let before = initial_amendment(&app, kind, number);
        let seen = import_with(&app, file.replace("Cup", "Mug"), json!({ "overwrite_all": true }));
        assert_eq!(preview_notes(&seen), [format!("rows-inactive={number}")]);
        assert_eq!(initial_amendment(&app, kind, number), before);
    }
}

#[test]
fn change_to_immutable_value_is_refused_with_its_field() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = shipments_csv("Goods;Packages", &["Cups;40"]);
    import_with(&app, &file, json!({}));
    let leg = shipment_details(&app, "S0")["legs"][0].take();
    let shipment = own_subject(&app, "shipment", "S0");
    let at = |day: u32| json!({ "time": format!("2026-01-{day}T04:00:00.000Z"), "zone": "+08:00" });
    for (kind, mut body) in [
        (
            "departed",
            json!({ "place": leg["from"], "at": at(10), "mode": "vessel", "seals": [] }),
        ),
        ("arrived", json!({ "place": leg["to"], "at": at(20), "mode": "vessel" })),
        ("delivered", json!({ "place": leg["to"], "at": at(21), "packages": 40 })),
    ] {
        body["shipment"] = json!(shipment);
        sign(&app, json!({ "kind": format!("logistics.{kind}.1"), "body": body }));
    }
    for (stored, new, label) in [("40", "38", "Number of packages"), ("Shop", "Other", "Consignee")] {
        let unasked = preview_with(&app, file.replace(stored, new), json!({}));
        assert_eq!(
            json!([unasked["values"]["conflicts"], unasked["report"]["accepted"]]),
            json!([1, 0])
        );
        let seen = preview_with(
            &app,
            file.replace(stored, new),
            json!({ "language": "en", "overwrite_all": true }),
        );
        let problem = &seen["report"]["refused"][0];
        assert_eq!(
            json!([problem["code"], problem["value"]]),
            json!(["import.value-fixed", new])
        );
        let reason = problem["reason"].as_str().unwrap();
        assert!(
            reason.contains(label) && reason.contains(&format!("“{stored}”")),
            "{reason}"
        );
    }
}

#[test]
fn a_sheet_imported_again_conflicts_only_in_cells_that_changed() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = |row: &str| shipments_csv("ETA;Carrier;Customer reference", &[row]);
    let import = |row: &str| changed_fields(&import_with(&app, file(row), json!({})));
    let report_eta = |day: &str| {
        let sheet = format!("Shipment,Event,Place,Time\nS0,ETA,Hamburg,{day}\n");
        assert_eq!(import_with(&app, sheet, json!({}))["report"]["accepted"], 1);
    };
    import("2090-04-20;A;R1");
    report_eta("2090-04-25");
    edit(&app, "shipment", "S0", |body| body["details"]["carrier"] = json!("B"));
    assert_eq!(import("2090-04-20;A;R2"), "reference");

    // The sheet catches up, which signs nothing, and falls behind again.
    assert_eq!(import("2090-04-25;A;R2"), "");
    report_eta("2090-04-28");
    assert_eq!(import("2090-04-25;C;R2"), "carrier!");

    // Scripts still learn that the row differs from what is stored.
    let again = import_with(&app, file("2090-04-25;C;R2"), json!({}));
    assert_eq!(again["values"]["conflicts"], 0);
    assert_eq!(again["report"]["tally"], json!({ "kept": 1 }));
    assert_eq!(again["values"]["rows"][0]["changes"].as_array().unwrap().len(), 2);

    // A colleague's computer does not know which records came from files.
    let local = &app.workspace().unwrap().local_store;
    let sources = local.newest_keys("sources", u32::MAX).unwrap();
    assert!(!sources.is_empty());
    local.delete_all("sources", sources.into_iter()).unwrap();
    assert_eq!(import("2090-04-25;C;R3"), "reference");
    let plan = shipment_details(&app, "S0");
    assert_eq!(plan["carrier"], "B");
    assert!(plan["eta"].as_str().unwrap().starts_with("2090-04-28"));

    // Overwriting takes only the conflicts, and no cell that has merely fallen behind.
    let taken = |options| changed_fields(&preview_with(&app, file("2090-04-25;D;R3"), options));
    assert_eq!(taken(json!({ "overwrite_all": true })), "carrier!");
}
