//! Tests that every view and action goes by a shipment's containers.

use super::freight::{board, day, export, forwarder, on_home, take, texts};
use super::waybills::make;
use crate::import::files::preview::import_with;
use crate::import::files::run::preview;
use crate::testing::network::Machine;
use crate::testing::trade::{pieces, place};
use crate::testing::{product_payload, read_model, test_profile};
use serde_json::{Value, json};

/// Imports jobs, each a number and its containers, that left 30 days ago and are expected in `eta` days.
pub(super) fn book(firm: &Machine, jobs: &[&str], eta: i64) {
    let [sailed, eta] = [-30, eta].map(|days| day(firm, days));
    let mut sheet = "Job No,Container,Mode,Shipper,Consignee,POL,POD,Vessel,Goods,Pkgs,Free days,ETD,ETA\n".to_owned();
    let rest = format!("FCL,Lux,Weber,Yantian,Hamburg,MOON 1W,Lamps,900,7,{sailed},{eta}");
    sheet.extend(jobs.iter().map(|job| format!("{job},{rest}\n")));
    take(firm, sheet);
}

/// A status sheet. Each row has its day, counted from today.
pub(super) fn statuses(firm: &Machine, rows: &[(&str, i64)]) -> String {
    let mut sheet = "Container,Status,Location,Vessel,Date\n".to_owned();
    sheet.extend(rows.iter().map(|(row, days)| format!("{row},{}\n", day(firm, *days))));
    sheet
}

/// The working status of a job, on which the board, its page and the search agree.
#[track_caller]
pub(super) fn working(firm: &Machine, number: &str) -> Value {
    let of = |row: &Value| row["transport"]["working"].clone();
    let listed = of(&board(firm, number, "all", "number")["rows"][0]);
    let page = firm.call(json!({ "call": "open", "subject": firm.subject("shipment", number) }));
    let found = firm.call(json!({ "call": "search", "text": number, "limit": 5 }));
    assert_eq!(of(&page["row"]), listed);
    assert_eq!(of(&found["rows"][0]), listed);
    listed
}

pub(super) fn morning(firm: &Machine, days: i64) -> Value {
    json!({ "time": format!("{}T09:00:00.000Z", day(firm, days)), "zone": "+01:00" })
}

pub(super) fn under(firm: &Machine, chip: &str) -> String {
    let page = board(firm, "", chip, "number");
    assert_eq!(page["total"], page["rows"].as_array().unwrap().len(), "{chip}");
    texts(&page["rows"], "/number")
}

fn customer_report(firm: &Machine) -> String {
    let call = json!({ "call": "status-report", "customer": "Weber", "language": "en", "format": "html" });
    String::from_utf8(make(firm, call)).unwrap()
}

#[test]
fn only_what_has_arrived_and_is_free_is_delivered_in_bulk() {
    let firm = forwarder();
    let jobs = ["JOB1,CSNU6101003 / CSNU6101019", "JOB2,TGHU4810373", "JOB3,TGHU4810748"];
    book(&firm, &jobs, 1);
    let rows = [
        ("CSNU6101003,Departed,Yantian,MOON 1W", -30),
        ("CSNU6101019,Rolled,Yantian,STAR 2W", -30),
        ("TGHU4810373,Departed,Yantian,MOON 1W", -30),
        ("TGHU4810748,Departed,Yantian,MOON 1W", -30),
    ];
    take(&firm, statuses(&firm, &rows));
    let shipments = ["JOB1", "JOB2", "JOB3"].map(|number| firm.subject("shipment", number));
    let at = |days: i64| morning(&firm, days);
    let sign = |action: Value| {
        firm.call(json!({ "call": "bulk-sign", "input": { "shipments": shipments, "action": action } }))
    };
    only_the_rolled_container_takes_the_eta_of_its_vessel(&firm, &shipments);
    assert_eq!(
        sign(json!({ "arrive": { "at_next_stop": true, "at": at(-4) } }))["changed"],
        3
    );
    take(&firm, statuses(&firm, &[("TGHU4810373,Customs hold,Hamburg,", -3)]));

    let result = sign(json!({ "deliver": { "at": at(-1) } }));
    assert_eq!(
        texts(&result["passed_over"], "/passed_over/code"),
        "bulk.cargo-rolled bulk.cargo-held"
    );
    assert_eq!(under(&firm, "open"), "JOB1 JOB2");
    assert_eq!(on_home(&firm, "rolled"), "CSNU6101019");
    let status = working(&firm, "JOB1");
    assert_eq!(
        json!([status["code"], status["count"], status["total"]]),
        json!(["rolled", 1, 2])
    );
    assert_eq!(working(&firm, "JOB2")["is_held"], true);
    assert_eq!(under(&firm, "working-in-house"), "", "they stand on the quay");
    assert_eq!(under(&firm, "working-arriving"), "JOB1 JOB2");
    assert_eq!(under(&firm, "working-in-transit"), "JOB1");
    assert_eq!(under(&firm, "in-house"), "JOB2", "as scripts know it");
    assert_eq!(under(&firm, "in-transit"), "JOB1");
    let sorted = board(&firm, "", "all", "working_status");
    assert_eq!(
        texts(&sorted["rows"], "/transport/working/code"),
        "rolled arrived delivered"
    );

    let port = json!({ "name": "Hamburg", "locode": "DEHAM" });
    let body = json!({ "shipment": shipments[0], "place": port, "at": at(-1), "packages": 900 });
    let review =
        firm.call(json!({ "call": "review", "payloads": [{ "kind": "logistics.delivered.1", "body": body }] }));
    assert_eq!(
        texts(&review["records"][0]["consequences"], "/values/containers"),
        "CSNU6101019"
    );

    the_rolled_container_follows_in_bulk(&firm);
    read_model::assert_equals_rebuilt(firm.app());
}

/// All are expected tomorrow, except the second container of the first shipment, which waits for STAR 2W.
fn only_the_rolled_container_takes_the_eta_of_its_vessel(firm: &Machine, shipments: &[String]) {
    let edit = json!({ "eta": morning(firm, 8)["time"], "rolled_onto": "STAR 2W" });
    let delay = json!({ "at": morning(firm, -5), "note": "Fog", "days": 3, "rolled_onto": "STAR 2W" });
    for (action, values, expected) in [("edit", edit, 8), ("delay", delay, 11)] {
        let input = json!({ "shipments": shipments, "action": { action: values } });
        assert_eq!(firm.call(json!({ "call": "bulk-sign", "input": input }))["changed"], 1);
        let progress = firm.call(json!({ "call": "shipment-progress", "shipment": shipments[0] }));
        let etas = texts(&progress["containers"], "/eta/time");
        let days = Vec::from_iter(etas.split(' ').map(|time| time[..10].to_owned()));
        assert_eq!(days, [day(firm, 1), day(firm, expected)], "{action}");
    }
}

/// One container of JOB1 arrived four days ago, and the other waits for STAR 2W.
fn the_rolled_container_follows_in_bulk(firm: &Machine) {
    let shipment = firm.subject("shipment", "JOB1");
    let draft = firm.call(json!({ "call": "bulk-draft", "shipments": [shipment] }));
    assert_eq!(draft["rolled_onto"], json!(["STAR 2W"]));
    let on_star = |days: i64| json!({ "at": morning(firm, days), "conveyance": "STAR 2W" });
    let unnamed = json!({ "at": morning(firm, -1) });
    let undo = json!({ "note": "Wrong day" });
    for (action, mut values, refusal, expected) in [
        ("arrive", on_star(-2), "bulk.not-departed", "arrived rolled"),
        ("depart", on_star(-20), "", "arrived in-transit"),
        ("depart", on_star(-20), "bulk.recorded", "arrived in-transit"),
        ("arrive", unnamed.clone(), "bulk.recorded", "arrived in-transit"),
        ("deliver", unnamed.clone(), "bulk.cargo-under-way", "arrived in-transit"),
        ("arrive", on_star(-25), "status.sequence", "arrived in-transit"),
        ("arrive", on_star(-2), "", "arrived arrived"),
        ("undo", undo, "", "arrived in-transit"),
        ("arrive", on_star(-4), "", "arrived arrived"),
        ("deliver", unnamed, "", "delivered delivered"),
    ] {
        if action == "arrive" {
            values["place"] = json!({ "name": "Hamburg" });
        }
        let input = json!({ "shipments": [shipment], "action": { action: values } });
        let result = firm.call(json!({ "call": "bulk-sign", "input": input }));
        assert_eq!(texts(&result["passed_over"], "/passed_over/code"), refusal, "{input}");
        let progress = firm.call(json!({ "call": "shipment-progress", "shipment": shipment }));
        assert_eq!(texts(&progress["containers"], "/status"), expected, "{input}");
    }
}

#[test]
fn a_job_without_packages_says_why_it_cannot_be_delivered() {
    let firm = forwarder();
    let jobs = ["JOB1,TGHU4810373", "JOB2,TGHU4810748"];
    let mut sheet = "Job No,Container,Mode,Shipper,Consignee,POL,POD,Vessel\n".to_owned();
    sheet.extend(jobs.map(|job| format!("{job},FCL,Lux,Weber,Yantian,Hamburg,MOON 1W\n")));
    take(&firm, sheet);
    let rows = [
        ("TGHU4810373,Arrived,Hamburg,", -3),
        ("TGHU4810748,Arrived,Hamburg,", -3),
    ];
    take(&firm, statuses(&firm, &rows));
    let cards = firm.call(json!({ "call": "train-page", "offset": 0, "limit": 5 }));
    assert_eq!(texts(&cards["trains"], "/next"), "deliver");

    let action = json!({ "deliver": { "at": morning(&firm, -1) } });
    let input = json!({ "shipments": [firm.subject("shipment", "JOB1")], "action": action });
    let result = firm.call(json!({ "call": "bulk-sign", "input": input }));
    assert_eq!(texts(&result["passed_over"], "/passed_over/code"), "status.no-cargo");
}

#[test]
fn cargo_that_stops_elsewhere_is_shown_there() {
    let firm = forwarder();
    let sheet = "Job No,Container,Mode,Shipper,Consignee,From,To,Goods,Pkgs\n\
        JOB1,TGHU4810373,FCL,Lux,Visser,Yantian,Rotterdam,Lamps,900\n\
        JOB2,TGHU4810748,rail,Lux,Weber,Xi'an,Duisburg,Lamps,900\n";
    take(&firm, sheet);
    let rows = [
        ("TGHU4810373,Discharged,Antwerp,", -3),
        ("TGHU4810373,Available for pickup,Antwerp,", -2),
        ("TGHU4810748,Arrived,Alashankou,", -5),
        ("TGHU4810748,Carrier hold,Dostyk,", -3),
    ];
    take(&firm, statuses(&firm, &rows));
    assert_eq!(on_home(&firm, "carrier-held"), "TGHU4810748");
    assert_eq!(on_home(&firm, "diverted"), "TGHU4810373");
    assert_eq!(
        board(&firm, "JOB2", "all", "number")["rows"][0]["place"]["en"],
        "Dostyk"
    );
    assert_eq!(
        texts(&board(&firm, "Dostyk", "all", "number")["rows"], "/number"),
        "JOB2"
    );
    assert_eq!(texts(&board(&firm, "", "all", "place")["rows"], "/number"), "JOB1 JOB2");
    take(&firm, statuses(&firm, &[("TGHU4810373,Gate out,Antwerp,", -1)]));
    assert_eq!(on_home(&firm, "diverted"), "");

    let yesterday = day(&firm, -1);
    let remarked = format!(
        "Container,Status,Location,Date,Remark\n\
        TGHU4810748,Arrived,Brest,{yesterday},Door dented\nTGHU4810748,Customs hold,Brest,{yesterday},X-ray\n"
    );
    let mut notes = preview(firm.app(), "sheet", remarked.as_bytes(), None)["report"]["notes"].take();
    notes
        .as_array_mut()
        .unwrap()
        .retain(|note| note["code"] == "import.status-remarks");
    assert_eq!(texts(&notes, "/value"), "Door dented");

    let head = "Job No,HBL,Container,Mode,Shipper,Consignee,From,To,Goods,Pkgs";
    let rest = "CSNU6101003,LCL,Lux,Weber,Yantian,Hamburg,Lamps,30";
    take(&firm, format!("{head}\nA,QDH-1,{rest}\n"));
    let reworded = rest.replace("Lamps", "Desk lamps");
    let again = format!("{head}\nB,qdh1,{rest}\nC,QDH-2,{rest}\nD,QDH-2,{reworded}\n");
    let warnings = preview(firm.app(), "sheet", again.as_bytes(), None)["report"]["doubtful"].take();
    assert_eq!(
        ["/id", "/code", "/value"].map(|path| texts(&warnings, path)),
        ["B D", "import.job-repeated import.job-repeated", "A C"]
    );
}

#[test]
fn a_repeated_job_is_left_out_with_its_dates_and_stays_out() {
    let firm = forwarder();
    let head = "Job No,HBL,Container,Mode,Shipper,Consignee,From,To,Goods,Pkgs,ATD";
    let rest = format!("CSNU6101003,LCL,Lux,Weber,Yantian,Hamburg,Lamps,30,{}", day(&firm, -3));
    take(&firm, format!("{head}\nA,QDH-1,{rest}\n"));
    let sheet = format!("{head}\nB,QDH-1,{rest}\nC,QDH-2,{rest}\nD,QDH-2,{rest}\nE,QDH-2,{rest}\n");
    let answers = json!({ "repeated-job:B": "skip", "repeated-job:D": "skip", "repeated-job:E": "import" });
    let first = import_with(firm.app(), &sheet, json!({ "answers": answers }));
    assert_eq!(first["report"]["tally"], json!({ "imported": 2, "repeated-job": 2 }));
    assert_eq!(first["report"]["doubtful"], json!([]));
    import_with(firm.app(), format!("{sheet}F,QDH-3,{rest}\n"), json!({}));
    assert_eq!(texts(&board(&firm, "", "all", "number")["rows"], "/number"), "A C E F");
}

#[test]
fn a_repeated_job_is_found_a_thousand_rows_below() {
    let firm = forwarder();
    let rows = Vec::from_iter((0..=1_000).map(|at| format!("J{at},QDH-{},sea,Lux,Weber,Yantian,Hamburg", at % 1_000)));
    let sheet = format!("Job No,HBL,Mode,Shipper,Consignee,From,To\n{}\n", rows.join("\n"));
    let seen = preview(firm.app(), "jobs.csv", sheet.as_bytes(), Some("shipments"));
    assert!(seen.to_string().contains("repeated-job:j1000"), "{}", seen["report"]);
}

#[test]
fn a_container_back_in_the_terminal_alerts_and_keeps_its_free_time() {
    let firm = forwarder();
    book(&firm, &["JOB1,TGHU4810373", "JOB2,TGHU4810748"], -10);
    let rows = [
        ("TGHU4810373,Discharged,Hamburg,", -10),
        ("TGHU4810373,Gate out,Hamburg,", -8),
        ("TGHU4810373,Gate in full,Hamburg,", -7),
        ("TGHU4810748,Discharged,Hamburg,", -10),
        ("TGHU4810748,Gate out,Hamburg,", -8),
        ("TGHU4810748,Gate in full,Hamburg,", -8),
    ];
    take(&firm, statuses(&firm, &rows));
    let demurrage = || {
        let times = firm.call(json!({ "call": "free-time", "shipment": firm.subject("shipment", "JOB1") }));
        json!([times[0]["demurrage"]["last_day"], times[0]["demurrage"]["days_over"]])
    };
    assert_eq!(on_home(&firm, "empty-to-return"), "");
    assert_eq!(under(&firm, "back-in-terminal"), "JOB1 JOB2");
    assert_eq!(working(&firm, "JOB1")["code"], "back-in-terminal");
    assert_eq!(demurrage(), json!([day(&firm, -4), 4]));
    for text in [customer_report(&firm), String::from_utf8(export(&firm)).unwrap()] {
        assert_eq!(text.matches("Back in terminal").count(), 2, "{text}");
    }

    take(&firm, statuses(&firm, &[("TGHU4810373,Gate out,Hamburg,", -2)]));
    assert_eq!(on_home(&firm, "back-in-terminal"), "TGHU4810748");
    assert_eq!(working(&firm, "JOB1")["code"], "picked-up");
    assert_eq!(demurrage(), json!([day(&firm, -4), 2]));
    take(&firm, statuses(&firm, &[("TGHU4810373,Empty returned,Hamburg,", -1)]));
    assert_eq!(under(&firm, "working-arriving"), "JOB1 JOB2", "nothing is delivered");
}

#[test]
fn a_slipped_eta_shows_against_the_first_until_it_is_settled() {
    let firm = forwarder();
    book(&firm, &["JOB1,TGHU4810373", "JOB2,TGHU4810748"], 5);
    let eta_in = |days: i64| statuses(&firm, &[("TGHU4810373,ETA,Hamburg,", days)]);
    let alerted_days = || {
        let mut entries = firm.call(json!({ "call": "home" }))["watch"].take();
        entries
            .as_array_mut()
            .unwrap()
            .retain(|entry| entry["code"] == "eta-slipped");
        texts(&entries, "/values/count")
    };
    let shipment = firm.subject("shipment", "JOB1");
    let settle = |is_mistake: bool| {
        firm.call(json!({ "call": "eta-slip-settle", "shipment": shipment, "is_mistake": is_mistake }));
    };
    assert_eq!(customer_report(&firm).matches("Planned departure passed").count(), 2);
    let first = day(&firm, 5);
    take(&firm, eta_in(12));
    assert_eq!(alerted_days(), "7");
    let seen = preview(firm.app(), "sheet", eta_in(30).as_bytes(), None).to_string();
    assert!(seen.contains(&format!("\"first\":\"{first}\"")), "{seen}");
    take(&firm, eta_in(30));
    assert_eq!(
        working(&firm, "JOB1")["eta_slip"],
        json!({ "first": first, "current": day(&firm, 30), "days": 25, "is_open": true })
    );
    assert!(customer_report(&firm).contains(&format!("25 day(s) after the first ETA, {first}")));

    settle(false);
    assert_eq!(alerted_days(), "");
    assert_eq!(under(&firm, "eta-slipped"), "JOB1");
    take(&firm, eta_in(33));
    assert_eq!(alerted_days(), "28");
    settle(true);
    assert_eq!(alerted_days(), "21", "the second ETA is now the first");
    let progress = firm.call(json!({ "call": "shipment-progress", "shipment": shipment }));
    assert_eq!(progress["mistaken_etas"], json!([first]));
    firm.call(json!({ "call": "eta-slip-reopen", "shipment": shipment, "day": first }));
    assert_eq!(alerted_days(), "28");
    settle(false);
    firm.call(json!({ "call": "eta-slip-reopen", "shipment": shipment }));
    assert_eq!(alerted_days(), "28");
    take(&firm, statuses(&firm, &[("TGHU4810748,ETA,Hamburg,", 8)]));
    assert_eq!(alerted_days(), "28 3", "the longest comes first");
    take(&firm, statuses(&firm, &[("TGHU4810373,Discharged,Hamburg,", -1)]));
    assert_eq!(under(&firm, "eta-slipped"), "JOB2");
}

#[test]
fn an_order_is_late_until_its_last_container_arrives() {
    let firm = forwarder();
    let sign = |kind: &str, body: Value| firm.sign(kind, body, json!({}));
    sign("supply-chain.product-defined.1", product_payload("A")["body"].take());
    sign(
        "parties.partner-named.1",
        json!({ "number": "K", "profile": test_profile() }),
    );
    let us = json!({ "party": firm.party });
    let customer = json!({ "partner": firm.subject("partner", "K") });
    let port = place("Hamburg", "DEHAM");
    let entered = json!({ "number": "SO", "buyer": customer, "seller": us,
        "lines": [{ "product": firm.subject("product", "A"), "quantity": pieces(9) }],
        "delivery": { "incoterm": "DAP", "place": port, "by": morning(&firm, -3)["time"] } });
    sign("marketplace.order-entered.1", entered);
    let plan = json!({ "number": "S", "consignor": us, "consignee": customer, "orders": [firm.subject("order", "SO")],
        "container": "CSNU6101003", "more_containers": ["CSNU6101019"],
        "cargo": { "description": "Lamps", "packages": 9 },
        "legs": [{ "from": place("Yantian", "CNYTN"), "to": port, "mode": "vessel" }] });
    sign("logistics.shipment-planned.1", plan);
    let late_after = |rows: &[(&str, i64)]| {
        take(&firm, statuses(&firm, rows));
        let list = json!({ "call": "list", "table": "orders", "text": "", "chip": "all", "sort": "number",
            "descending": false, "offset": 0, "limit": 1, "trade": true });
        firm.call(list)["trade"][0]["days_late"].is_number()
    };
    assert!(late_after(&[
        ("CSNU6101003,Departed,Yantian,MOON 1W", -30),
        ("CSNU6101019,Rolled,Yantian,STAR 2W", -30),
        ("CSNU6101019,Departed,Yantian,STAR 2W", -25),
        ("CSNU6101003,Arrived,Hamburg,MOON 1W", -5),
    ]));
    let query = json!({ "table": "orders", "text": "", "chip": "agreed", "sort": "number", "descending": false });
    let file = make(
        &firm,
        json!({ "call": "export-list", "query": query, "format": "csv", "language": "en" }),
    );
    assert!(String::from_utf8(file).unwrap().contains("SO"));
    assert!(!late_after(&[("CSNU6101019,Arrived,Hamburg,STAR 2W", -1)]));
    read_model::assert_equals_rebuilt(firm.app());
}

#[test]
fn a_renumbered_job_updates_the_stored_one() {
    let firm = forwarder();
    let sheet = |number: &str, vessel: &str| {
        let head = "Job No,HBL,Container,Mode,Shipper,Consignee,From,To,Vessel";
        format!("{head}\n{number},QDH-1,CSNU6101003,FCL,Lux,Weber,Yantian,Hamburg,{vessel}\n")
    };
    take(&firm, sheet("A", "EVER ACE"));
    import_with(
        firm.app(),
        sheet("A2", "EVER AIM"),
        json!({ "answers": { "repeated-job:A2": "update" } }),
    );
    import_with(firm.app(), sheet("A2", "EVER ART"), json!({}));
    assert_eq!(texts(&board(&firm, "", "all", "number")["rows"], "/number"), "A");
    assert!(customer_report(&firm).contains("EVER ART"));
}

#[test]
fn no_container_arrives_before_it_has_departed() {
    let firm = forwarder();
    book(&firm, &["JOB1,CSNU6101003 / CSNU6101019", "JOB2,TGHU4810373"], 1);
    let rows = [
        ("CSNU6101003,Departed,Yantian,", -10),
        ("TGHU4810373,Departed,Yantian,", -10),
    ];
    take(&firm, statuses(&firm, &rows));

    let sheet = statuses(&firm, &[("CSNU6101003,Arrived,Hamburg,", -12)]);
    let seen = preview(firm.app(), "sheet", sheet.as_bytes(), None);
    assert_eq!(texts(&seen["report"]["refused"], "/code"), "status.conflict");

    for (job, containers) in [("JOB1", json!(["CSNU6101003"])), ("JOB2", json!([]))] {
        let arrive = |days: i64| {
            let entry =
                json!({ "containers": containers, "kind": "arrived", "place": "Hamburg", "time": day(&firm, days) });
            json!({ "call": "review-status", "shipment": firm.subject("shipment", job), "entry": entry })
        };
        assert_eq!(firm.app().call(arrive(-12)).unwrap_err()["code"], "status.order");
        firm.call(arrive(-2));
    }
}

#[test]
fn an_accepted_slip_follows_a_corrected_container_number() {
    let firm = forwarder();
    book(&firm, &["JOB1,TGHU4810373"], 5);
    take(&firm, statuses(&firm, &[("TGHU4810373,ETA,Hamburg,", 12)]));
    let shipment = firm.subject("shipment", "JOB1");
    firm.call(json!({ "call": "eta-slip-settle", "shipment": shipment, "is_mistake": false }));

    let mut body = firm.call(json!({ "call": "open", "subject": shipment }))["amendment"]["body"].take();
    body["details"]["container"] = json!("TGHU4810748");
    firm.sign("logistics.shipment-amended.1", body, json!({}));
    assert_eq!(working(&firm, "JOB1")["eta_slip"]["is_open"], false);
}
