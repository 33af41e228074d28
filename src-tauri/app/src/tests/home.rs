//! Home on a ledger that holds everybody's trade.

use super::calls::{Folder, ask, in_role, sample};
use super::trade::Trade;
use crate::call::Home;
use crate::home::answers;
use serde_json::{Value, json};

/// What Home tells a party when it may open so many subjects: those on which it owes an answer, and how many it did not look at.
fn told(trade: &Trade, who: &Value, most: u32) -> (Vec<String>, Option<String>) {
    ask(&trade.app, json!({ "call": "step-into", "party": who }));
    let mut home = Home {
        now: Vec::new(),
        waiting: Vec::new(),
        watch: Vec::new(),
        thread: None,
    };
    answers(&trade.app.firm().unwrap(), most, &mut home).unwrap();
    let owed = home.now.iter().filter_map(|entry| entry.subject.clone());
    let further = home.watch.iter().find(|entry| entry.code == "further");
    (owed.collect(), further.map(|entry| entry.values["count"].clone()))
}

#[test]
fn what_others_owe_each_other_crowds_nothing_of_ours_out() {
    let trade = Trade::new();
    let shoes = ask(&trade.app, json!({ "call": "session" }))["shoes"].clone();
    // A carrier: nobody waits for its word in the sample.
    let us = &shoes[2]["party"];
    let inquire = |by: &Value, about: &Value, number: &str| {
        let body = json!({ "number": number, "about": about, "purpose": "trade", "until": trade.day(9) });
        trade.say(by, "credit.inquired", body, json!({}));
        Trade::own("inquiry", by, number)
    };
    let (all, _) = told(&trade, us, 100);
    assert!(all.is_empty(), "{all:?}");
    let first = inquire(&trade.buyer, us, "H-1");
    inquire(&trade.buyer, &shoes[1]["party"], "H-2");
    let (owed, _) = told(&trade, us, 1);
    assert_eq!(owed, std::slice::from_ref(&first));
    // What does not fit is counted, and what is over takes no room.
    let second = inquire(&trade.seller, us, "H-3");
    let (owed, before) = told(&trade, us, 1);
    assert_eq!(owed, std::slice::from_ref(&second));
    trade.say(
        us,
        "credit.answered",
        json!({ "inquiry": second, "consent": false }),
        json!({}),
    );
    let (owed, after) = told(&trade, us, 1);
    assert_eq!(owed, [first]);
    let count = |further: Option<String>| further.map_or(0, |count| count.parse::<u32>().unwrap());
    assert_eq!(count(before), count(after) + 1);
}

#[test]
fn who_had_goods_is_told_of_their_recall_and_of_papers_that_end() {
    let folder = Folder::new();
    let app = sample(&folder);
    for (role, had) in [
        ("manufacturer", true),
        ("buyer", true),
        ("authority", false),
        ("lender", false),
        ("inspector", false),
    ] {
        ask(&app, json!({ "call": "step-into", "party": in_role(&app, role) }));
        let home = ask(&app, json!({ "call": "home" }));
        let told = |code: &str| {
            home["watch"]
                .as_array()
                .unwrap()
                .iter()
                .any(|entry| entry["code"] == code)
        };
        let found = (told("recall"), told("certificate-expiring"));
        assert_eq!(found, (had, had), "{role}: {:#}", home["watch"]);
        let mut watched = home["watch"].as_array().unwrap().iter();
        let serious = watched.any(|entry| entry["values"]["hazard"] == "serious");
        assert_eq!(serious, had, "{role}");
    }
}
