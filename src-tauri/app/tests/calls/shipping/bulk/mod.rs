//! Tests bulk actions on a forwarder's imported shipments.

mod network;

use crate::testing::read_model::assert_equals_rebuilt;
use crate::testing::{POLL_INTERVAL, TestFolder, app_with_firm, call_error_code, call_ok, list_table};
use app::App;
use base::convert::encode_base64;
use node::{Clock, SystemClock};
use serde_json::{Value, json};
use shipping::bulk::route::{change_stops, resolve};
use shipping::bulk::types::StopChange;
use std::collections::{BTreeMap, BTreeSet};
use systems::logistics::records::Leg;
use systems::shared::goods::{Mode, Place};

fn hours_ago(hours: i64) -> Value {
    json!({ "time": SystemClock.now().plus_millis(-hours * 3_600_000), "zone": "+08:00" })
}

/// Imports a file as whatever it is taken for, and returns the last progress.
fn import(app: &App, name: &str, file: &[u8]) -> Value {
    let preview =
        json!({ "call": "import-preview", "name": name, "file": encode_base64(file), "as": null, "mapping": null });
    let import = call_ok(app, preview)["import"].take();
    let mut progress = call_ok(
        app,
        json!({ "call": "import-start", "import": import, "mapping": null, "mended": [] }),
    );
    while progress["state"] == "running" {
        std::thread::park_timeout(POLL_INTERVAL);
        progress = call_ok(app, json!({ "call": "import-progress", "import": import }));
    }
    app.workspace().unwrap().node.wait_for_views();
    progress
}

/// Imports the 60 shipments of the forwarder's sheet.
fn import_sheet(app: &App) {
    let sheet = include_bytes!("../../../../../../tests/fixtures/import/values/forwarder-shipments.xlsx");
    let progress = import(app, "jobs.xlsx", sheet);
    assert_eq!(list_table(app, "shipments", "all")["total"], 60, "{progress}");
}

/// The runs of a train, the latest first.
fn runs(app: &App, conveyance: &str) -> Vec<Value> {
    let mut trains = call_ok(app, json!({ "call": "trains" })).as_array().unwrap().clone();
    trains.retain(|train| train["run"]["conveyance"] == conveyance);
    trains
}

fn draft_of(app: &App, conveyance: &str) -> Value {
    call_ok(
        app,
        json!({ "call": "bulk-draft", "train": runs(app, conveyance)[0]["run"] }),
    )
}

/// Previews and signs. Returns how many shipments changed, and how many were passed over for each reason.
#[track_caller]
fn apply(app: &App, shipments: &Value, action: Value) -> Value {
    let input = json!({ "shipments": shipments, "action": action });
    let preview = call_ok(app, json!({ "call": "bulk-preview", "input": input }));
    let result = call_ok(
        app,
        json!({ "call": "bulk-sign", "input": input, "fingerprint": preview["fingerprint"] }),
    );
    let mut counts = BTreeMap::<&str, u64>::new();
    for line in preview["lines"].as_array().unwrap() {
        *counts
            .entry(line["passed_over"]["code"].as_str().unwrap_or("changed"))
            .or_default() += 1;
    }
    assert_eq!(
        result["changed"],
        counts.get("changed").copied().unwrap_or(0),
        "{result}"
    );
    json!(counts)
}

fn view(app: &App, shipment: &Value) -> Value {
    call_ok(app, json!({ "call": "open", "subject": shipment }))["view"].take()
}

#[test]
fn a_train_runs_from_departure_to_delivery() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    import_sheet(&app);
    let step = || runs(&app, "X8153").swap_remove(0)["next"].take();
    let draft = draft_of(&app, "X8153");
    let train = &draft["shipments"];
    let all = json!({ "changed": 41 });
    assert_eq!(
        (&draft["departs_from"]["locode"], &draft["conveyance"]),
        (&json!("CNXIA"), &json!("X8153"))
    );
    assert_eq!(step(), "depart");

    let elsewhere = json!({ "depart": { "at": hours_ago(90), "place": { "name": "Chongqing" } } });
    assert_eq!(apply(&app, train, elsewhere), json!({ "bulk.elsewhere": 41 }));
    let future = json!({ "depart": { "at": hours_ago(-48) } });
    assert_eq!(apply(&app, train, future), json!({ "shared.time-future": 41 }));
    let depart = json!({ "depart": { "at": hours_ago(90), "place": draft["departs_from"] } });
    assert_eq!(
        apply(&app, &json!([train[0], train[0]]), depart.clone()),
        json!({ "changed": 1 })
    );
    assert_eq!(apply(&app, train, depart), json!({ "changed": 40, "bulk.recorded": 1 }));
    let page = call_ok(&app, json!({ "call": "open", "subject": train[1] }));
    let departed = &page["timeline"][1]["payload"]["body"];
    assert_eq!(departed["conveyance"], "X8153");
    assert!(departed["seals"].is_null(), "validators would read the sealed number");
    assert_eq!(step(), "arrive");

    let last_year = json!({ "edit": { "eta": hours_ago(8_000)["time"] } });
    assert_eq!(apply(&app, train, last_year), json!({ "bulk.eta-early": 41 }));
    let eta = json!({ "edit": { "eta": "2099-01-05T22:59:59.999Z" } });
    assert_eq!(apply(&app, train, eta.clone()), all);
    assert_eq!(apply(&app, train, eta), json!({ "bulk.unchanged": 41 }));
    let delay = json!({ "delay": { "at": hours_ago(80), "note": "Queue at the border", "days": 3 } });
    assert_eq!(apply(&app, train, delay), all);
    let via = json!({ "reroute": { "stops": [{ "via": { "name": "霍尔果斯" } }] } });
    assert_eq!(apply(&app, train, via), all);
    let rerouted = view(&app, &train[40]);
    assert_eq!(rerouted["expected"], "2099-01-08T22:59:59.999Z");
    assert_eq!(rerouted["legs"][0]["to"]["locode"], "CNHRS");
    assert_eq!(
        apply(&app, train, json!({ "end-delay": { "note": "Moving again" } })),
        all
    );
    assert_eq!(view(&app, &train[40])["exceptions"], json!([]));

    assert_eq!(draft_of(&app, "X8153")["stops"][0]["locode"], "CNHRS");
    assert_eq!(
        apply(
            &app,
            train,
            json!({ "arrive": { "at_next_stop": true, "at": hours_ago(1) } })
        ),
        all
    );
    assert_eq!(apply(&app, train, json!({ "undo": { "note": "Wrong day" } })), all);
    assert_eq!(
        apply(
            &app,
            train,
            json!({ "arrive": { "at_next_stop": true, "at": hours_ago(70) } })
        ),
        all
    );
    let deliver = json!({ "deliver": { "at": hours_ago(1) } });
    assert_eq!(apply(&app, train, deliver.clone()), json!({ "bulk.not-arrived": 41 }));
    let mut arrive = json!({ "arrive": { "at_next_stop": true, "at": hours_ago(2) } });
    assert_eq!(apply(&app, train, arrive.clone()), json!({ "bulk.not-departed": 41 }));
    arrive["arrive"]["reported"] = json!(true);
    assert_eq!(apply(&app, train, arrive), all);
    assert_eq!(step(), "deliver");
    assert_eq!(apply(&app, train, deliver), all);
    assert_eq!(view(&app, &train[7])["custody"][1]["packages"], 40);
    assert_eq!(runs(&app, "X8153"), Vec::<Value>::new());
}

#[test]
fn an_arrival_is_signed_only_where_somebody_says() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    import_sheet(&app);
    let train = &draft_of(&app, "X8153")["shipments"];
    apply(&app, train, json!({ "depart": { "at": hours_ago(48) } }));
    let mut input = json!({ "shipments": train, "action": { "arrive": { "at": hours_ago(1) } } });
    let refusal = call_error_code(&app, json!({ "call": "bulk-sign", "input": input }));
    assert_eq!(refusal, "status.arrival-place");
    let entry = json!({ "kind": "arrived", "containers": [] });
    let typed = json!({ "call": "review-status", "shipment": train[0], "entry": entry });
    assert_eq!(call_error_code(&app, typed), "status.arrival-place");

    input["action"]["arrive"]["place"] = json!({ "name": "Alashankou" });
    assert_eq!(apply(&app, train, input["action"].take()), json!({ "changed": 41 }));
    assert_eq!(runs(&app, "X8153")[0]["next"], "depart");
}

#[test]
fn a_train_is_described_by_most_of_its_shipments() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    import_sheet(&app);
    let train = &draft_of(&app, "X8153")["shipments"];
    let towns = |places: Vec<Value>| BTreeSet::from_iter(places.iter().map(|place| place["name"].to_string()));
    let ends = train
        .as_array()
        .unwrap()
        .iter()
        .map(|one| view(&app, one)["legs"][0]["to"].take());
    let listed = runs(&app, "X8153")[0]["destinations"].as_array().unwrap().clone();
    assert_eq!(towns(listed), towns(ends.collect()));
    apply(&app, train, json!({ "depart": { "at": hours_ago(90) } }));
    let early = json!({ "arrive": { "at": hours_ago(85), "place": { "name": "Lanzhou" } } });
    assert_eq!(apply(&app, &json!([train[0]]), early), json!({ "changed": 1 }));
    let eta = "2099-01-05T22:59:59.999Z";
    apply(&app, train, json!({ "edit": { "eta": eta } }));
    let card = runs(&app, "X8153").swap_remove(0);
    assert_eq!(
        json!([card["next"], card["eta"], card["stop"][1]]),
        json!(["arrive", eta, 1])
    );
}

#[test]
fn shipments_change_trains_and_only_what_was_previewed_is_signed() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    import_sheet(&app);
    let train = draft_of(&app, "X8153")["shipments"].take();
    let two = json!([train[0], train[1]]);
    let first = json!([train[0]]);
    let later = json!({ "edit": { "conveyance": "X8153", "departs": "2099-01-01T15:59:59.999Z" } });
    assert_eq!(apply(&app, &two, later), json!({ "changed": 2 }));
    let counts: Vec<Value> = runs(&app, "X8153").iter().map(|run| run["shipments"].clone()).collect();
    assert_eq!(counts, [2, 39]);

    let input = json!({ "shipments": two, "action": { "cancel": { "reason": "Order withdrawn" } } });
    let preview = call_ok(&app, json!({ "call": "bulk-preview", "input": input }));
    assert_eq!(preview["lines"][0]["consignee"]["en"], "Müller Solartechnik GmbH");
    apply(&app, &first, json!({ "depart": { "at": hours_ago(1) } }));
    let sign = json!({ "call": "bulk-sign", "input": input, "fingerprint": preview["fingerprint"] });
    assert_eq!(call_error_code(&app, sign), "bulk.stale");
    assert_eq!(
        apply(&app, &two, input["action"].clone()),
        json!({ "changed": 1, "logistics.cancel": 1 })
    );
    assert_eq!(view(&app, &train[1])["stage"], "cancelled");
    assert_eq!(
        apply(&app, &two, json!({ "restore": {} })),
        json!({ "changed": 1, "bulk.unchanged": 1 })
    );
    assert_eq!(view(&app, &train[1])["stage"], "packed");

    let unknown = json!([format!("{}0", train[0].as_str().unwrap())]);
    assert_eq!(
        apply(&app, &unknown, json!({ "restore": {} })),
        json!({ "unknown-subject": 1 })
    );
    let too_many = json!({ "call": "bulk-draft", "shipments": vec![&train[0]; 2_001] });
    assert_eq!(call_error_code(&app, too_many), "bulk.size");
}

#[test]
fn stops_ahead_are_replaced_removed_and_added_in_their_place() {
    let place = |name: &str| resolve(&serde_json::from_value::<Place>(json!({ "name": name })).unwrap());
    let leg = |ends: &[&str]| Leg {
        from: place(ends[0]),
        to: place(ends[1]),
        mode: Mode::Rail,
        departs: None,
        arrives: None,
    };
    for (stops, legs_done, changes, expected) in [
        (
            "Alashankou Dostyk",
            0,
            "Alashankou>Khorgos Dostyk>Altynkol",
            "Khorgos Altynkol",
        ),
        ("Alashankou Dostyk", 1, "Alashankou>Khorgos", "Alashankou Dostyk"),
        ("Alashankou Dostyk", 3, ">Khorgos", "Alashankou Dostyk"),
        ("Alashankou Dostyk", 0, "Dostyk> >Alashankou", "Alashankou"),
        (
            "Alashankou Warsaw",
            0,
            ">Moscow >Lanzhou",
            "Lanzhou Alashankou Moscow Warsaw",
        ),
        ("Erenhot", 0, "Alashankou>Khorgos", "Erenhot"),
        ("", 0, "Alashankou>Khorgos >Nowhere", "Khorgos Nowhere"),
    ] {
        let route = |stops: &str| {
            let names = format!("Xi'an {stops} Duisburg");
            names
                .split_whitespace()
                .collect::<Vec<_>>()
                .windows(2)
                .map(leg)
                .collect::<Vec<Leg>>()
        };
        let change = |text: &str| {
            let (old, new) = text.split_once('>').unwrap();
            let [instead_of, via] = [old, new].map(|name| (!name.is_empty()).then(|| place(name)));
            StopChange { instead_of, via }
        };
        let mut legs = route(stops);
        change_stops(
            &mut legs,
            legs_done,
            &changes.split(' ').map(change).collect::<Vec<_>>(),
        );
        assert_eq!(legs, route(expected), "{changes}");
    }
}

#[test]
fn trains_and_the_map_are_paged_with_their_totals() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    import_sheet(&app);
    let trains = call_ok(&app, json!({ "call": "trains" }));
    let page = call_ok(&app, json!({ "call": "train-page", "offset": 1, "limit": 1 }));
    assert_eq!(
        page,
        json!({ "trains": [trains[1]], "total": trains.as_array().unwrap().len() })
    );
    let map = call_ok(&app, json!({ "call": "shipment-map", "text": "", "offset": 58 }));
    assert_eq!(
        json!([map["shipments"].as_array().unwrap().len(), map["total"]]),
        json!([2, 60])
    );
}

#[test]
fn a_train_waits_and_departs_where_it_was_transloaded() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let jobs = "Job No,Shipper,Consignee,POL,POD,Mode,Commodity,Pkgs,Train No,ETD\n\
        S-1,Lux,Weber,Xi'an,Duisburg,Rail,Lamps,4,X1,2026-03-01\nS-2,Lux,Weber,Xi'an,Duisburg,Rail,Lamps,4,X1,2026-03-01\n";
    import(&app, "jobs.csv", jobs.as_bytes());
    let statuses = "Shipment,Status,Location,Date\nS-1,Arrived,Alashankou,2026-03-04\nS-2,Arrived,Alashankou,2026-03-04\n\
        S-1,Reloaded,Dostyk,2026-03-06\nS-2,Customs hold,Dostyk,2026-03-06\n";
    assert_equals_rebuilt(&app);
    import(&app, "statuses.csv", statuses.as_bytes());
    assert_equals_rebuilt(&app);
    let stop = runs(&app, "X1")[0]["stop"].take();
    assert_eq!((&stop[0]["en"], &stop[1]), (&json!("Dostyk"), &json!(2)));
    let draft = draft_of(&app, "X1");
    let train = &draft["shipments"];
    let place = &draft["departs_from"];
    let outlook = call_ok(&app, json!({ "call": "shipment-outlook", "shipment": train[0] }));
    let map = call_ok(&app, json!({ "call": "shipment-map", "text": "" }));
    let late = call_ok(&app, json!({ "call": "shipment-map", "text": "", "late": true }));
    assert_eq!([&map["late"], &late["total"], &late["open"]], [1, 1, 2]);
    let mapped = &map["places"][map["shipments"][0]["at"].as_u64().unwrap() as usize];
    for shown in [place, &outlook["dwell"]["place"], mapped] {
        assert_eq!(shown["locode"], "KZDOS");
    }
    let home = call_ok(&app, json!({ "call": "home" }));
    let mut watched = home["watch"].as_array().unwrap().iter();
    assert!(
        watched.any(|entry| entry["names"]["place"]["en"] == "Dostyk"),
        "{home:#}"
    );
    let depart = json!({ "depart": { "at": hours_ago(1), "place": place } });
    assert_eq!(apply(&app, train, depart), json!({ "changed": 1, "bulk.held": 1 }));
}
