//! Tests that the ledger's movements, the port and the free time follow from the reports about cargo.

use super::freight::{day, forwarder, on_home, take, texts};
use super::working_status::{book, morning, statuses, under, working};
use crate::import::files::preview::import_with;
use crate::import::files::undo::sign_review;
use crate::testing::network::Machine;
use serde_json::{Value, json};

/// Why the job is passed over, if it is.
fn in_bulk(firm: &Machine, number: &str, action: &Value) -> String {
    let input = json!({ "shipments": [firm.subject("shipment", number)], "action": action });
    let result = firm.call(json!({ "call": "bulk-sign", "input": input }));
    texts(&result["passed_over"], "/passed_over/code")
}

fn progress(firm: &Machine, number: &str) -> Value {
    firm.call(json!({ "call": "shipment-progress", "shipment": firm.subject("shipment", number) }))
}

/// The days of the arrivals on the ledger.
fn arrivals(firm: &Machine, number: &str) -> Vec<String> {
    let page = firm.call(json!({ "call": "open", "subject": firm.subject("shipment", number) }));
    let movements = page["view"]["movements"].as_array().unwrap().iter();
    let arrivals = movements.filter(|moved| moved["event"] == "arrived");
    Vec::from_iter(arrivals.map(|moved| moved["at"]["time"].as_str().unwrap()[..10].to_owned()))
}

#[test]
fn a_typed_status_needs_its_place_where_the_route_has_several() {
    let firm = forwarder();
    let sheet = "Job No,Mode,Shipper,Consignee,From,Via,To,Goods,Pkgs\n\
        JOB1,Road + Sea + Sea,Lux,Weber,Suzhou,Shanghai; Singapore,Hamburg,Lamps,900\n";
    import_with(firm.app(), sheet, json!({}));
    for kind in ["departed", "discharged"] {
        let entry = json!({ "containers": [], "kind": kind });
        let request = json!({ "call": "review-status", "shipment": firm.subject("shipment", "JOB1"), "entry": entry });
        assert_eq!(firm.app().call(request).unwrap_err()["code"], "status.arrival-place");
    }
}

#[test]
fn a_rolled_container_does_not_go_with_its_train() {
    let firm = forwarder();
    let rest = "rail,Lux,Weber,Chengdu,Duisburg,X8001,Lamps,900";
    take(
        &firm,
        format!("Job No,Container,Mode,Shipper,Consignee,From,To,Train No,Goods,Pkgs\nJOB1,TGHU4810373,{rest}\n"),
    );
    let rows = [
        ("TGHU4810373,Departed,Chengdu,X8001", -20),
        ("TGHU4810373,Rolled,Dostyk,", -15),
    ];
    take(&firm, statuses(&firm, &rows));
    let at = |days: i64| morning(&firm, days);
    for action in [
        json!({ "depart": { "at": at(-14), "conveyance": "X8001" } }),
        json!({ "arrive": { "at_next_stop": true, "at": at(-6) } }),
        json!({ "arrive": { "at_next_stop": true, "at": at(-6), "reported": true } }),
        json!({ "deliver": { "at": at(-5) } }),
    ] {
        assert_eq!(in_bulk(&firm, "JOB1", &action), "bulk.cargo-rolled", "{action}");
    }
    assert_eq!(on_home(&firm, "rolled"), "TGHU4810373");
    for action in [
        json!({ "depart": { "at": at(-12), "conveyance": "X8002" } }),
        json!({ "arrive": { "at_next_stop": true, "at": at(-3) } }),
        json!({ "deliver": { "at": at(-2) } }),
    ] {
        assert_eq!(in_bulk(&firm, "JOB1", &action), "", "{action}");
    }
    assert_eq!(working(&firm, "JOB1")["code"], "delivered");
}

#[test]
fn the_arrival_has_the_time_of_the_last_container_in_any_order() {
    let firm = forwarder();
    book(&firm, &["JOB1,CSNU6101003 / CSNU6101019"], -9);
    take(&firm, statuses(&firm, &[("CSNU6101019,Discharged,Hamburg,", -2)]));
    assert_eq!(arrivals(&firm, "JOB1"), [""; 0]);
    take(&firm, statuses(&firm, &[("CSNU6101003,Arrived,Hamburg,", -9)]));
    assert_eq!(arrivals(&firm, "JOB1"), [day(&firm, -2)]);
    take(&firm, statuses(&firm, &[("CSNU6101019,Arrived,Hamburg,", -3)]));
    assert_eq!(arrivals(&firm, "JOB1"), [day(&firm, -3)]);

    let wrong = progress(&firm, "JOB1")["containers"][0]["history"][0]["id"].take();
    let shipment = firm.subject("shipment", "JOB1");
    sign_review(
        firm.app(),
        json!({ "call": "review-status", "shipment": shipment, "removes": wrong }),
    );
    assert_eq!(arrivals(&firm, "JOB1"), [""; 0]);
    assert_eq!(
        texts(&progress(&firm, "JOB1")["containers"], "/status"),
        "booked discharged"
    );
}

#[test]
fn a_rollover_keeps_no_other_container_from_sailing() {
    let firm = forwarder();
    book(&firm, &["JOB1,CSNU6101003 / CSNU6101019 / CSNU6101024"], 9);
    let rows = [
        ("CSNU6101003,Gate in,Yantian,", -31),
        ("CSNU6101019,Gate in,Yantian,", -31),
        ("CSNU6101024,Rolled,Yantian,STAR 2W", -30),
        // A line may list the sailing under every container that was booked on it.
        ("CSNU6101024,Departed,Yantian,MOON 1W", -29),
        ("CSNU6101003,Departed,Yantian,MOON 1W", -29),
        ("CSNU6101019,Departed,Yantian,MOON 1W", -29),
    ];
    let of_containers = || texts(&progress(&firm, "JOB1")["containers"], "/status");
    take(&firm, statuses(&firm, &rows));
    assert_eq!(of_containers(), "in-transit in-transit rolled");
    take(&firm, statuses(&firm, &[("CSNU6101024,Departed,Yantian,STAR 2W", -22)]));
    assert_eq!(of_containers(), "in-transit in-transit in-transit");
}

#[test]
fn no_vessel_goes_inland_and_each_movement_names_its_source() {
    let firm = forwarder();
    let job = "JOB1,TGHU4810373,FCL,Lux,Weber,Ningbo,Munich,Lamps,900";
    take(
        &firm,
        format!("Job No,Container,Mode,Shipper,Consignee,From,To,Goods,Pkgs\n{job}\n"),
    );
    for (row, days) in [
        ("Departed,Ningbo", -40),
        ("Discharged,Hamburg", -9),
        ("Arrived,Nuremberg", -7),
    ] {
        take(&firm, statuses(&firm, &[(&format!("TGHU4810373,{row},"), days)]));
    }
    let page = firm.call(json!({ "call": "open", "subject": firm.subject("shipment", "JOB1") }));
    let records = page["timeline"].as_array().unwrap().iter();
    let mut modes = Vec::from_iter(records.filter_map(|record| record["payload"]["body"]["mode"].as_str()));
    modes.sort_unstable();
    assert_eq!(modes, ["truck", "vessel", "vessel"]);
    let progress = progress(&firm, "JOB1");
    for event in progress["containers"][0]["history"].as_array().unwrap() {
        assert_eq!(event["source"].is_string(), event["kind"] != "packed", "{event}");
    }
}

#[test]
fn a_typed_arrival_is_signed_at_once_and_stays() {
    let firm = forwarder();
    book(&firm, &["JOB1,CSNU6101003 / CSNU6101019"], -9);
    let rows = [
        ("CSNU6101003,Departed,Yantian,MOON 1W", -30),
        ("CSNU6101019,Rolled,Yantian,STAR 2W", -30),
    ];
    take(&firm, statuses(&firm, &rows));
    let arrival = json!({ "shipment": firm.subject("shipment", "JOB1"), "at": morning(&firm, -9), "mode": "vessel",
        "place": { "name": "Hamburg", "locode": "DEHAM" } });
    firm.sign("logistics.arrived.1", arrival, json!({}));
    take(&firm, statuses(&firm, &[("CSNU6101019,Arrived,Hamburg,STAR 2W", -2)]));
    assert_eq!(arrivals(&firm, "JOB1"), [day(&firm, -9)]);
    assert_eq!(working(&firm, "JOB1")["code"], "arrived");
}

#[test]
fn the_port_is_where_the_cargo_goes_on_by_land() {
    let firm = forwarder();
    let rest = "FCL,Lux,Weber,Ningbo,Munich,Lamps,900,7";
    take(
        &firm,
        format!("Job No,Container,Mode,Shipper,Consignee,From,To,Goods,Pkgs,Free days\nJOB1,TGHU4810373,{rest}\n"),
    );
    for (row, days, status, port) in [
        ("Discharged,Singapore", -30, "at-transshipment", "DEMUC"),
        ("Loaded on vessel,Singapore", -28, "on-board", "DEMUC"),
        ("Discharged,Rotterdam", -9, "at-transshipment", "DEMUC"),
        ("Loaded on rail,Rotterdam", -7, "picked-up", "NLRTM"),
        ("Unloaded,Munich", -5, "at-destination", "NLRTM"),
    ] {
        take(&firm, statuses(&firm, &[(&format!("TGHU4810373,{row},"), days)]));
        let progress = progress(&firm, "JOB1");
        let found = [&progress["status"], &progress["port_of_discharge"]["locode"]];
        assert_eq!(found, [status, port], "{row}");
        assert_eq!(on_home(&firm, "diverted"), "");
    }
    let times = firm.call(json!({ "call": "free-time", "shipment": firm.subject("shipment", "JOB1") }));
    assert_eq!(times[0]["demurrage"]["last_day"], day(&firm, -3));
}

#[test]
fn the_later_entry_decides_the_last_free_day() {
    let firm = forwarder();
    book(&firm, &["JOB1,TGHU4810373"], -10);
    let edit = |freight: Value| assert_eq!(in_bulk(&firm, "JOB1", &json!({ "edit": { "freight": freight } })), "");
    let last_free_day = || {
        let mut times = firm.call(json!({ "call": "free-time", "shipment": firm.subject("shipment", "JOB1") }));
        times[0]["demurrage"]["last_day"].take()
    };
    let rows = [
        ("TGHU4810373,Discharged,Hamburg,", -10),
        ("TGHU4810373,Last free day,Hamburg,", -5),
    ];
    take(&firm, statuses(&firm, &rows));
    edit(json!({ "detention_days": 5 }));
    assert_eq!(last_free_day(), day(&firm, -5));
    edit(json!({ "free_days": 14 }));
    assert_eq!(last_free_day(), day(&firm, 3));
    assert_eq!(under(&firm, "demurrage"), "");
    edit(json!({ "last_free_day": morning(&firm, 5)["time"] }));
    assert_eq!(last_free_day(), day(&firm, 5));
    take(&firm, statuses(&firm, &[("TGHU4810373,Last free day,Hamburg,", 1)]));
    assert_eq!(last_free_day(), day(&firm, 1));
}

#[test]
fn lost_cargo_is_not_awaited_until_it_is_found() {
    let firm = forwarder();
    book(&firm, &["JOB1,TGHU4810373"], -10);
    take(&firm, statuses(&firm, &[("TGHU4810373,Departed,Yantian,MOON 1W", -30)]));
    let shipment = firm.subject("shipment", "JOB1");
    let is_on_home = || {
        let home = firm.call(json!({ "call": "home" }));
        ["now", "watch"].map(|column| texts(&home[column], "/row/number").contains("JOB1"))
    };
    assert_eq!(is_on_home(), [false, true]);

    let loss = json!({ "call": "review-cargo-loss", "shipment": shipment, "day": day(&firm, -12), "reason": "Fire" });
    sign_review(firm.app(), loss);
    assert_eq!(working(&firm, "JOB1")["code"], "lost");
    assert_eq!(is_on_home(), [false, false]);
    assert_eq!(["late", "working-in-transit"].map(|chip| under(&firm, chip)), ["", ""]);
    let arrive = json!({ "arrive": { "at_next_stop": true, "at": morning(&firm, -1) } });
    assert_eq!(in_bulk(&firm, "JOB1", &arrive), "bulk.cargo-gone");

    let found = json!({ "call": "review-cargo-loss", "shipment": shipment, "found": true });
    sign_review(firm.app(), found);
    assert_eq!(working(&firm, "JOB1")["code"], "in-transit");
    assert_eq!(under(&firm, "late"), "JOB1");
}

/// Imports a job without an ETA, and signs its departure with the first one, as the form does. Returns the departure.
fn depart_with_eta(firm: &Machine, number: &str) -> Value {
    let head = "Job No,Mode,Shipper,Consignee,From,To,Goods,Pkgs";
    take(
        firm,
        format!("{head}\n{number},rail,Lux,Weber,Chengdu,Duisburg,Lamps,900\n"),
    );
    let shipment = firm.subject("shipment", number);
    let mut amendment = firm.call(json!({ "call": "open", "subject": shipment }))["amendment"].take();
    let plan = &mut amendment["body"]["details"];
    plan["eta"] = morning(firm, 3)["time"].take();
    let body =
        json!({ "shipment": shipment, "place": plan["legs"][0]["from"], "mode": "rail", "at": morning(firm, -2) });
    let payloads = json!([{ "kind": "logistics.departed.1", "body": body }, amendment]);
    sign_review(firm.app(), json!({ "call": "review", "payloads": payloads }))
}

#[test]
fn the_first_eta_is_taken_back_with_its_departure() {
    let firm = forwarder();
    let jobs = ["VOIDED", "REMOVED", "UNDONE", "REDATED", "REVISED"];
    let departures = jobs.map(|number| depart_with_eta(&firm, number));
    let remove = |number: &str, entry: Value| {
        let history = progress(&firm, number)["containers"][0]["history"].take();
        let departure = history
            .as_array()
            .unwrap()
            .iter()
            .find(|event| event["kind"] == "departed");
        let request = json!({ "call": "review-status", "shipment": firm.subject("shipment", number),
            "removes": departure.unwrap()["id"], "entry": entry });
        sign_review(firm.app(), request);
    };
    let new_eta = json!({ "edit": { "eta": morning(&firm, 20)["time"] } });
    sign_review(firm.app(), json!({ "call": "review-void", "record": departures[0] }));
    remove("REMOVED", Value::Null);
    assert_eq!(
        in_bulk(&firm, "UNDONE", &json!({ "undo": { "note": "Wrong job" } })),
        ""
    );
    remove(
        "REDATED",
        json!({ "containers": [], "kind": "departed", "time": day(&firm, -3) }),
    );
    assert_eq!(in_bulk(&firm, "REVISED", &new_eta), "");
    remove("REVISED", Value::Null);
    let has_eta = jobs.map(|number| !progress(&firm, number)["eta"].is_null());
    assert_eq!(has_eta, [false, false, false, true, true]);

    assert_eq!(in_bulk(&firm, "REMOVED", &new_eta), "");
    assert_eq!(working(&firm, "REMOVED")["eta_slip"], Value::Null);
}

#[test]
fn a_job_sheet_whose_statuses_add_nothing_imports_again_without_a_remark() {
    let firm = forwarder();
    let rest = "FCL,Lux,Weber,Yantian,Hamburg,Lamps,900";
    let sheet = format!(
        "Job No,Mode,Shipper,Consignee,POL,POD,Goods,Pkgs,ATD,Status\nJOB1,{rest},{},On board\nJOB2,{rest},,Booked\n",
        day(&firm, -9)
    );
    let [first, again] = [(); 2].map(|()| import_with(firm.app(), &sheet, json!({})).to_string());
    assert!(!first.contains("import.status-as-text"), "{first}");
    assert!(
        again.contains("import.rows-unchanged") && !again.contains("import.cells-emptied"),
        "{again}"
    );
}

#[test]
fn an_unknown_shipment_has_no_progress_and_is_not_taken_for_cancelled() {
    let firm = forwarder();
    let request = json!({ "call": "shipment-progress", "shipment": firm.subject("shipment", "NONE") });
    let error = firm.app().call(request).unwrap_err();
    assert_eq!([&error["code"], &error["field"]], ["unknown-subject", "shipment"]);
}
