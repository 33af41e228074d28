//! Tests Home on a ledger that also holds other firms' trade.

use crate::testing::trade::TradeFixture;
use crate::testing::{TestFolder, app_with_sample, call_ok, party_with_role};
use serde_json::{Value, json};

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
