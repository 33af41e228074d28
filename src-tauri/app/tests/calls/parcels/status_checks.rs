//! Tests that a parcel's status agrees with its whole text and its history, or is asked about.

use super::fixtures::consumer;
use super::tracking::{dated, import, shipped, statuses};
use crate::import::files::preview::import_with;
use serde_json::{Value, json};
use trade::consumers::types::ParcelStage;
use workspace::local::import_history::NAMESPACES;

const HEADER: &str = "Tracking number;Status;Time\n";

/// The histories of `YT1`…, with an event on each day.
fn sheet(histories: &[&str]) -> String {
    let mut rows = vec![HEADER.to_owned()];
    for (parcel, history) in (1..).zip(histories) {
        for (ago, text) in (1..10).rev().zip(history.split('|')) {
            rows.push(format!("YT{parcel};{text};@{ago}\n"));
        }
    }
    rows.concat()
}

/// In the order of the sheet.
fn open_questions(report: &Value) -> Vec<&str> {
    let questions = report["questions"].as_array().into_iter().flatten();
    let mut open = Vec::from_iter(questions.filter(|question| question["answer"].is_null()));
    open.sort_by_key(|question| question["first_rows"][0].as_u64());
    open.into_iter()
        .filter_map(|question| question["id"].as_str())
        .collect()
}

#[test]
fn known_words_give_the_status_of_the_whole_text() {
    let cases = [
        ("In transit|Out for delivery|Delivered to the back door", "delivered"),
        ("In transit|Out for delivery|Delivery attempt successful", "delivered"),
        ("In transit|Out for delivery|Parcel reported missing", "lost"),
        (
            "Out for delivery|Delivery attempted, returned for redelivery|Out for delivery|Delivered",
            "delivered",
        ),
        ("Out for delivery|Refused", "attempt-failed"),
        ("Delivery was not possible today", "attempt-failed"),
        ("Parcel not delivered, recipient could not be reached", "attempt-failed"),
        ("Das Paket wurde nicht zugestellt", "attempt-failed"),
        ("Abholung aus dem Paketshop", "-"),
        ("Delivery changed to a parcel shop", "-"),
    ];
    let (shop, orders) = shipped(10);
    let report = import(&shop, &sheet(&cases.map(|case| case.0)));
    assert_eq!(statuses(&shop, &orders), cases.map(|case| case.1).join(" "));
    assert_eq!(
        open_questions(&report),
        [
            "parcel-status:abholung aus dem paketshop",
            "parcel-status:delivery changed to a parcel shop"
        ]
    );
    assert_eq!(report["questions"][1]["suggestion"], "needs-attention");
}

#[test]
fn a_status_that_contradicts_its_history_waits_for_an_answer() {
    let (shop, orders) = shipped(4);
    import(&shop, &sheet(&["Delivered", "Delivered"]));
    let grown = sheet(&[
        "Delivered|Out for delivery",
        "Delivered|Parcel lost",
        "In transit|Return to sender|Out for delivery|Delivered",
        "In transit|Delivered|Arrived at sort facility",
    ]);
    let report = import(&shop, &grown);
    assert_eq!(statuses(&shop, &orders), "delivered delivered in-transit in-transit");
    let open = open_questions(&report);
    assert_eq!(open.len(), 4, "{report}");
    let answers = json!({ open[0]: "later", open[1]: "earlier", open[2]: "later", open[3]: "both" });
    import_with(&shop.app, dated(&shop, &grown), json!({ "answers": answers }));
    assert_eq!(
        statuses(&shop, &orders),
        "out-for-delivery delivered delivered delivered"
    );
    assert_eq!(shop.read(&orders[0]).stage, ParcelStage::Shipped);
    assert_eq!(import(&shop, &grown)["tally"], json!({ "unchanged": 11 }));
}

#[test]
fn each_conflict_of_a_parcel_needs_its_own_answer() {
    let (shop, orders) = shipped(1);
    let history = "In transit|Delivered|Out for delivery|Delivered|Arrived at sort facility";
    let rows = dated(&shop, &sheet(&[history]));
    let mut answers = json!({});
    for answer in ["later", "both"] {
        let reply = import_with(&shop.app, &rows, json!({ "answers": answers }));
        assert_eq!(statuses(&shop, &orders), "in-transit");
        answers[open_questions(&reply["report"])[0]] = json!(answer);
    }
    import_with(&shop.app, &rows, json!({ "answers": answers }));
    assert_eq!(import(&shop, &sheet(&[history]))["tally"], json!({ "unchanged": 5 }));
    let lost = import(&shop, &sheet(&[&format!("{history}|Parcel lost")]));
    assert_eq!(open_questions(&lost).len(), 1);
    assert_eq!(statuses(&shop, &orders), "delivered");
}

#[test]
fn a_pick_up_after_a_pickup_point_is_asked_about_once() {
    let (shop, orders) = shipped(2);
    let history = "Picked up|Arrived at pickup point|Picked up";
    assert_eq!(open_questions(&import(&shop, &sheet(&[history]))), ["collection:rows"]);
    let answers = json!({ "collection:rows": "recipient" });
    import_with(
        &shop.app,
        dated(&shop, &sheet(&[history])),
        json!({ "answers": answers }),
    );
    import(&shop, &sheet(&[history, history]));
    assert_eq!(statuses(&shop, &orders), "delivered delivered");
}

#[test]
fn a_code_delivers_nothing_against_its_words() {
    let (shop, orders) = shipped(2);
    let rows = "Tracking number,Status,Latest event,Time\nYT1,Delivered_Other,Delivered to parcel shop,@2\n\
        YT2,Delivered,Delivered to depot,@2\n";
    assert_eq!(open_questions(&import(&shop, rows)).len(), 2);
    assert_eq!(statuses(&shop, &orders), "- -");
}

#[test]
fn an_understood_text_can_be_given_another_meaning() {
    let (shop, orders) = shipped(2);
    let texts = sheet(&["Delivered, signed by Anna Weber", "Delivered, signed by K. Okafor"]);
    let answers = json!({ "parcel-status:delivered, signed by ...": "at-pickup-point" });
    import_with(&shop.app, dated(&shop, &texts), json!({ "answers": answers }));
    assert_eq!(statuses(&shop, &orders), "at-pickup-point at-pickup-point");
}

#[test]
fn a_remark_is_no_part_of_a_tracking_number() {
    let (shop, orders) = shipped(1);
    for (text, saved) in [
        ("YT2600000000000058 cancelled", "YT1"),
        ("STORNO YT2600000000000058", "YT1"),
        ("YT2600000000000058 alt", "YT1"),
        ("YT2600000000000058-void", "YT1"),
        ("JJD 0000 2600 0058", "JJD000026000058"),
    ] {
        let entries = json!([{ "order": "#1", "tracking": text }]);
        let reply = shop.call(json!({ "call": "parcels-numbers", "entries": entries, "replace": true }));
        assert_eq!(shop.read(&orders[0]).numbers.tracking.unwrap(), saved);
        assert_eq!(reply["problems"].to_string().contains(text), saved == "YT1", "{reply}");
    }
}

#[test]
fn a_text_that_may_name_somebody_is_not_remembered() {
    let (shop, orders) = shipped(5);
    let mut elsewhere = consumer("Jonas Roth");
    elsewhere.town = "Passau".to_owned();
    shop.enter(&shop.sale("#6", &[("LAMP", 1)]), &elsewhere);
    let rows = "Order number;Status;Time\n#1;Left with Okafor;@1\n#2;Remis à Jean Dupont;@1\n#3;王小明拿走了;@1\n\
        #4;Left with Ngozi Okafor;@1\n#5;COLIS REMIS;@1\n#6;COLIS REMIS;@1\n";
    let answers = json!({
        "parcel-status:left with okafor": "delivered",
        "parcel-status:remis à jean dupont": "delivered",
        "parcel-status:王小明拿走了": "delivered",
        "parcel-status:left with ngozi okafor": "delivered",
        "parcel-status:colis remis": "delivered",
    });
    import_with(
        &shop.app,
        dated(&shop, rows),
        json!({ "answers": answers, "confirm": true }),
    );
    assert_eq!(statuses(&shop, &orders), ["delivered"; 5].join(" "));
    let stored = NAMESPACES.map(|space| shop.workspace().local_store.list_as::<Value>(space).unwrap());
    let stored = format!("{stored:?}").to_lowercase();
    for name in ["okafor", "dupont", "王小明"] {
        assert!(!stored.contains(name), "{stored}");
    }
    assert!(open_questions(&import(&shop, &sheet(&["COLIS REMIS"]))).is_empty());
}
