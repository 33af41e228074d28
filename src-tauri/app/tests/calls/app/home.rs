//! Tests Home on a ledger that also holds other firms' trade.

use crate::testing::trade::TradeFixture;
use crate::testing::{TestFolder, app_with_sample, call_ok, follow_tour, party_with_role};
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// The inquiry that awaits a party's answer at this place on Home, and how many do.
fn pending_on_home(trade: &TradeFixture, who: &Value, offset: u32) -> (Value, Value) {
    call_ok(&trade.app, json!({ "call": "step-into", "party": who }));
    let page = json!({ "key": "now answer-owed credit.answered", "offset": offset, "limit": 1 });
    let home = call_ok(&trade.app, json!({ "call": "home", "limit": 5, "expanded": page }));
    let find = |list: &str, member: &str, value: &Value| {
        let mut found = home[list]
            .as_array()
            .unwrap()
            .iter()
            .filter(|entry| entry[member] == *value);
        let first = found.next().cloned().unwrap_or_default();
        assert_eq!(found.next(), None);
        first
    };
    (
        find("now", "code", &json!("answer-owed"))["subject"].take(),
        find("groups", "key", &page["key"])["total"].take(),
    )
}

#[test]
fn other_firms_actions_do_not_crowd_out_ours() {
    let trade = TradeFixture::new();
    let identities = call_ok(&trade.app, json!({ "call": "session" }))["shoes"].clone();
    // A carrier, which has no pending actions in the sample.
    let us = &identities[2]["party"];
    let inquire = |by: &Value, about: &Value, number: &str| {
        let body = json!({ "number": number, "about": about, "purpose": "trade", "until": trade.days_from_now(9) });
        trade.submit(by, "credit.inquired", body, json!({}));
        TradeFixture::subject("inquiry", by, number)
    };
    assert_eq!(pending_on_home(&trade, us, 0), (Value::Null, Value::Null));
    let first = inquire(&trade.buyer, us, "H-1");
    inquire(&trade.buyer, &identities[1]["party"], "H-2");
    assert_eq!(pending_on_home(&trade, us, 0), (json!(first), json!(1)));
    let second = inquire(&trade.seller, us, "H-3");
    assert_eq!(pending_on_home(&trade, us, 1), (json!(second), json!(2)));
    trade.submit(
        us,
        "credit.answered",
        json!({ "inquiry": second, "consent": false }),
        json!({}),
    );
    assert_eq!(pending_on_home(&trade, us, 1), (json!(first), json!(1)));
}

#[test]
fn holders_of_goods_see_recalls_and_expiring_certificates() {
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    for (role, had) in [
        ("manufacturer", true),
        ("buyer", true),
        ("authority", false),
        ("lender", false),
        ("inspector", false),
    ] {
        call_ok(
            &app,
            json!({ "call": "step-into", "party": party_with_role(&app, role) }),
        );
        let home = call_ok(&app, json!({ "call": "home" }));
        let is_watched = |code: &str| {
            home["watch"]
                .as_array()
                .unwrap()
                .iter()
                .any(|entry| entry["code"] == code)
        };
        let found = (is_watched("recall"), is_watched("certificate-expiring"));
        assert_eq!(found, (had, had), "{role}: {:#}", home["watch"]);
        let mut watched = home["watch"].as_array().unwrap().iter();
        let serious = watched.any(|entry| entry["values"]["hazard"] == "serious");
        assert_eq!(serious, had, "{role}");
    }
}

fn entries_of(home: &Value) -> Vec<&Value> {
    let columns = ["now", "waiting", "watch"].into_iter();
    columns.flat_map(|column| home[column].as_array().unwrap()).collect()
}

/// A task's own entry and those within it.
fn matters_of(task: &Value) -> impl Iterator<Item = &Value> {
    std::iter::once(task).chain(task["further"].as_array().into_iter().flatten())
}

#[test]
fn each_subject_and_recall_has_one_task_that_holds_all_its_entries() {
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    follow_tour(&app, usize::MAX);
    for role in ["manufacturer", "buyer"] {
        call_ok(
            &app,
            json!({ "call": "step-into", "party": party_with_role(&app, role) }),
        );
        let plain = call_ok(&app, json!({ "call": "home" }));
        let joined = call_ok(&app, json!({ "call": "home", "by_subject": true }));
        let entries = entries_of(&plain);
        let tasks = entries_of(&joined);
        assert!(entries.iter().all(|entry| entry.get("further").is_none()));
        assert!(tasks.len() < entries.len(), "{role}");

        let describe = |entry: &Value| json!([entry["code"], entry["row"], entry["values"]]).to_string();
        let mut wanted = Vec::from_iter(entries.iter().copied().map(describe));
        let mut found = Vec::from_iter(tasks.iter().copied().flat_map(matters_of).map(describe));
        wanted.sort();
        found.sort();
        assert_eq!(found, wanted, "{role}");

        let own = tasks.iter().filter(|task| task["values"]["recalled"].is_null());
        let subjects = Vec::from_iter(own.filter_map(|task| task["subject"].as_str()));
        assert_eq!(BTreeSet::from_iter(&subjects).len(), subjects.len(), "{subjects:?}");
        let is_of_recall =
            |entry: &Value| entry["row"]["number"] == "PC-1102" || entry["values"]["number"] == "PC-1102";
        let recalls = tasks.iter().filter(|task| matters_of(task).any(is_of_recall));
        assert_eq!(recalls.count(), 1, "{role}: {joined:#}");

        let first = call_ok(&app, json!({ "call": "home", "by_subject": true, "limit": 1 }));
        let groups = first["groups"].as_array().unwrap().iter();
        let total: u64 = groups.map(|group| group["total"].as_u64().unwrap()).sum();
        assert_eq!(total, tasks.len() as u64, "{role}");
    }
}
