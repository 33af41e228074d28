//! Tests Home on a ledger that also holds other firms' trade.

use crate::home::add_answers;
use crate::testing::trade::TradeFixture;
use crate::testing::{TestFolder, app_with_sample, call_ok, party_with_role};
use serde_json::{Value, json};
use workspace::hooks::home_types::Home;

/// Builds Home for a party with a budget of `max_subjects`. Returns the subjects awaiting its answer and the count of
/// those not examined.
fn pending_on_home(trade: &TradeFixture, who: &Value, max_subjects: u32) -> (Vec<String>, Option<String>) {
    call_ok(&trade.app, json!({ "call": "step-into", "party": who }));
    let mut home = Home {
        now: Vec::new(),
        waiting: Vec::new(),
        watch: Vec::new(),
        thread: None,
    };
    add_answers(&trade.app.workspace().unwrap(), max_subjects, &mut home).unwrap();
    let owed = home.now.iter().filter_map(|entry| entry.subject.clone());
    let further = home.watch.iter().find(|entry| entry.code == "further");
    (owed.collect(), further.map(|entry| entry.values["count"].clone()))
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
    let (all, _) = pending_on_home(&trade, us, 100);
    assert!(all.is_empty(), "{all:?}");
    let first = inquire(&trade.buyer, us, "H-1");
    inquire(&trade.buyer, &identities[1]["party"], "H-2");
    let (owed, _) = pending_on_home(&trade, us, 1);
    assert_eq!(owed, std::slice::from_ref(&first));
    // Subjects beyond the budget are counted, and finished ones use none of it.
    let second = inquire(&trade.seller, us, "H-3");
    let (owed, before) = pending_on_home(&trade, us, 1);
    assert_eq!(owed, std::slice::from_ref(&second));
    trade.submit(
        us,
        "credit.answered",
        json!({ "inquiry": second, "consent": false }),
        json!({}),
    );
    let (owed, after) = pending_on_home(&trade, us, 1);
    assert_eq!(owed, [first]);
    let count = |further: Option<String>| further.map_or(0, |count| count.parse::<u32>().unwrap());
    assert_eq!(count(before), count(after) + 1);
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
