//! Tests which of a container's voyages a poll takes, and that it forgets no event which it has not used.

use super::carriers::{DUE, Office, THIRD, flat, play, with};
use super::*;
use crate::import::files::preview::import_with;
use crate::import::files::undo::undo;

const VOYAGE: &str = "departed CNNGB, arrived DEHAM";

/// Imports or amends the job `SEA`, whose dates are so many days ago.
fn enter(office: &Office<'_>, etd: Option<i64>, eta: Option<i64>) {
    let [etd, eta] = [etd, eta].map(|days| days.map(|days| days_ago(days)[..10].to_owned()).unwrap_or_default());
    let sheet = format!(
        "Shipment;Shipper;Consignee;From;To;Mode;Goods;Packages;Carrier;B/L;Container;ETD;ETA\n\
         SEA;A;B;CNNGB;DEHAM;sea;Lamps;40;CMA CGM;CMDU255000004;{THIRD};{etd};{eta}\n"
    );
    let seen = import_with(office.app, sheet, json!({}));
    assert_eq!(seen["report"]["accepted"], 1, "{seen}");
    office
        .save(&office.preset("cma-cgm"), &json!({ "KeyId": "s3cret" }))
        .unwrap();
}

/// A voyage that left so many days ago, until its discharge.
fn voyage(days: i64) -> Vec<Value> {
    vec![
        flat("ACT DEPA", "CNNGB", days),
        flat("ACT ARRI", "DEHAM", days - 31),
        flat("ACT DISC LADEN", "DEHAM", days - 32),
    ]
}

fn finished_voyage(days: i64) -> Vec<Value> {
    [voyage(days), vec![flat("ACT GTIN EMPTY DEPO", "DEHAM", days - 36)]].concat()
}

/// Returns the problems that wait afterwards.
fn poll(office: &mut Office<'_>, events: &[Value]) -> Vec<Value> {
    let answer = json!(events).to_string().replace(FIRST, THIRD).parse().unwrap();
    office.after(DUE, &[("200 OK", answer)]);
    let page = call_ok(office.app, json!({ "call": "status-problems" }));
    page["problems"].as_array().unwrap().clone()
}

#[test]
fn a_shipment_without_an_etd_takes_the_voyage_that_has_begun() {
    play(|office| {
        enter(office, None, Some(9));
        assert!(poll(office, &[finished_voyage(140), voyage(40)].concat()).is_empty());
        assert_eq!(moves(office.app, "SEA"), VOYAGE);
        assert_eq!(office.status("SEA"), "discharged");
    });
}

#[test]
fn unused_events_are_signed_once_the_etd_is_corrected() {
    for is_of_release in [false, true] {
        play(|office| {
            enter(office, Some(-20), None);
            assert!(poll(office, &voyage(45)).is_empty());
            assert_eq!(moves(office.app, "SEA"), "");
            if is_of_release {
                let local = &office.app.workspace().unwrap().local_store;
                let mut sent = local.get("feed-events:Line", THIRD).unwrap().unwrap();
                sent.as_object_mut().unwrap().remove("used");
                sent["shipments"] = json!(["SEA"]);
                local.put("feed-events:Line", THIRD, &sent).unwrap();
            }
            enter(office, Some(45), None);
            // The carrier no longer lists the departure.
            assert!(poll(office, &voyage(45)[1..]).is_empty());
            assert_eq!(moves(office.app, "SEA"), VOYAGE);
        });
    }
}

#[test]
fn a_bill_of_lading_matches_without_the_carriers_prefix() {
    play(|office| {
        enter(office, None, None);
        let under_bill = |event| {
            let event = with(event, "/documentReferences/0/documentReferenceType", "TRD");
            with(event, "/documentReferences/0/documentReferenceValue", "255000004")
        };
        let events = Vec::from_iter(finished_voyage(50).into_iter().map(under_bill));
        assert!(poll(office, &events).is_empty());
        assert_eq!(office.status("SEA"), "empty-returned");
    });
}

#[test]
fn a_doubtful_voyage_waits_for_an_etd_or_an_assignment() {
    for assigns in [false, true] {
        play(|office| {
            enter(office, None, None);
            let problems = poll(office, &finished_voyage(50));
            assert_eq!(problems.len(), 4);
            assert_eq!(problems[0]["line"]["reason"]["code"], "status.which-voyage");
            assert_eq!(moves(office.app, "SEA"), "");
            if assigns {
                let ids = Vec::from_iter(problems.iter().map(|problem| &problem["line"]["id"]));
                let resolution = json!({ "action": "assign", "shipment": subject(office.app, "SEA") });
                let call = json!({ "call": "status-resolve", "ids": ids, "resolution": resolution });
                assert_eq!(call_ok(office.app, call)["total"], 0);
            } else {
                enter(office, Some(50), None);
                assert!(poll(office, &finished_voyage(50)).is_empty());
            }
            assert_eq!(office.status("SEA"), "empty-returned");
        });
    }
}

#[test]
fn a_job_entered_again_gets_the_events_that_the_carrier_has_dropped() {
    play(|office| {
        enter(office, Some(45), None);
        poll(office, &voyage(45));
        undo(office.app, 2);
        poll(office, &voyage(45));
        assert_eq!(moves(office.app, "SEA"), "", "an undone poll stays undone");

        undo(office.app, 1);
        office.after(DUE, &[]);
        enter(office, Some(45), None);
        office.after(DUE, &[("404 None", json!({ "requestUri": "/v2/events" }))]);
        assert_eq!(moves(office.app, "SEA"), VOYAGE);
        assert_eq!(office.status("SEA"), "discharged");
    });
}

#[test]
fn a_poll_by_bill_of_lading_finds_the_carriers_spelling() {
    play(|office| {
        enter(office, Some(45), None);
        let mut setting = office.preset("cma-cgm");
        setting["key"] = json!("bill-of-lading");
        setting["per_minute"] = json!(1);
        office.save(&setting, &Value::Null).unwrap();
        let answer =
            |container: &str| -> Value { json!(voyage(45)).to_string().replace(FIRST, container).parse().unwrap() };
        // The first answer is about a stranger's container.
        for (container, expected) in [(SECOND, ""), (THIRD, VOYAGE)] {
            let (_, requests) = office.after(DUE, &[("404 None", Value::Null)]);
            assert!(requests[0].contains("Reference=CMDU255000004 "), "{requests:?}");
            office.after(61, &[("200 OK", answer(container))]);
            assert_eq!(moves(office.app, "SEA"), expected);
        }
        let (_, requests) = office.after(DUE, &[("200 OK", answer(THIRD))]);
        assert!(requests[0].contains("Reference=255000004 "), "{requests:?}");
    });
}

#[test]
fn each_of_a_jobs_bills_moves_only_its_own_containers() {
    play(|office| {
        let sheet = format!(
            "Shipment;Shipper;Consignee;From;To;Mode;Goods;Packages;Carrier;B/L;Container\n\
             SEA;A;B;CNNGB;DEHAM;sea;Lamps;40;CMA CGM;NB1, NB2;{FIRST} {THIRD}\n"
        );
        import_with(office.app, sheet, json!({}));
        let setting = with(office.preset("cma-cgm"), "/key", "bill-of-lading");
        office.save(&setting, &json!({ "KeyId": "s3cret" })).unwrap();
        let sailed = json!([flat("ACT LOAD LADEN", "CNNGB", 5), flat("ACT DEPA", "CNNGB", 4)]);
        let (_, requests) = office.after(DUE, &[("200 OK", sailed), ("200 OK", json!([]))]);
        assert!(
            requests[0].contains("=NB1 ") && requests[1].contains("=NB2 "),
            "{requests:?}"
        );
        let call = json!({ "call": "shipment-progress", "shipment": subject(office.app, "SEA") });
        let containers = call_ok(office.app, call)["containers"].take();
        assert_eq!(
            json!([containers[0]["status"], containers[1]["status"]]),
            json!(["in-transit", "booked"])
        );
    });
}
