//! The trade of the sample company to its end: every step is offered, allowed, and moves what it should.

use super::calls::{Folder, ask, in_role, review_the_thread, sample, table};
use super::follows::follows;
use crate::call::View;
use crate::papers::Content;
use crate::rooms::orders;
use crate::sample::story;
use crate::{App, detail};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The page of what a table lists under a number.
fn page(app: &App, name: &str, number: &str) -> Value {
    let rows = table(app, name, "all")["rows"].clone();
    let mut rows = rows.as_array().unwrap().iter();
    let row = rows.find(|row| row["number"] == number).unwrap();
    ask(app, json!({ "call": "open", "subject": row["subject"] }))["view"].clone()
}

fn standing(app: &App, product: &str) -> Value {
    page(app, "listings", product)["claims"][0]["standing"].clone()
}

/// What the invoice takes off the value of the order, as the seller prints it.
fn taken_off(app: &App) -> Vec<(String, i64)> {
    let seller = in_role(app, "manufacturer");
    ask(app, json!({ "call": "step-into", "party": seller }));
    let firm = app.firm().unwrap();
    let invoice = format!("invoice:{seller}:XR-0117").parse().unwrap();
    let Some(View::Invoice(view)) = detail::view(&firm, &invoice).unwrap() else {
        panic!("no invoice")
    };
    let Content::Invoice(paper) = orders::paper::invoice(&firm, &view).unwrap().content else {
        panic!("another paper")
    };
    let taken_off = paper.taken_off.into_iter();
    taken_off.map(|(name, amount)| (name.en.unwrap(), amount)).collect()
}

/// What the buyer, the seller and the bank read before they sign: of the contract's EUR 6,195.60 and the invoice's EUR 4,770.61.
const FOLLOWS: [(&str, &[&str]); 7] = [
    (
        "thread.claim",
        &["You claim EUR 92.93. Jilin Xuerong Home Textiles Co., Ltd. can dispute it until …; after that it is owed."],
    ),
    (
        "thread.settle",
        &["If Rheinbett Trading Ltd. agrees, EUR 61.96 is owed, and nobody can dispute it any more."],
    ),
    (
        "thread.agree",
        &["Jilin Xuerong Home Textiles Co., Ltd. owes you EUR 61.96, and can no longer dispute it."],
    ),
    (
        "thread.owe",
        &["You owe Jilin Xuerong Home Textiles Co., Ltd. EUR 4,770.61, to be paid by …. You cannot take that back."],
    ),
    (
        "thread.take",
        &[
            "Elbufer Trade Bank AG pays you EUR 3,816.49 now. It costs you EUR 57.25.",
            "If the buyer has not paid by …, you have to pay Elbufer Trade Bank AG back.",
        ],
    ),
    (
        "thread.advance",
        &[
            "You declare that you have paid Jilin Xuerong Home Textiles Co., Ltd. EUR 3,816.49. \
           The seller can no longer take the pledge back.",
        ],
    ),
    (
        "thread.drawn",
        &[
            "You confirm that you have received EUR 3,816.49 from Elbufer Trade Bank AG. From now on you owe this advance.",
        ],
    ),
];

#[test]
fn every_step_of_the_trade_can_be_taken_by_whose_turn_it_is() {
    let folder = Folder::new();
    let app = sample(&folder);
    let covers = page(&app, "listings", "DC-155220");
    assert_eq!(covers["claims"][1]["standing"], "unbacked");
    assert_eq!(standing(&app, "PC-8080"), "backed");
    let thread = &story().unwrap().thread;
    let codes: Vec<&str> = thread.iter().map(|step| step.code.as_str()).collect();
    let mut told = BTreeMap::new();
    let taken = review_the_thread(&app, usize::MAX, |step, review| {
        told.insert(step.to_owned(), follows(review));
    });
    assert_eq!(taken, codes);
    for (step, sentences) in FOLLOWS {
        assert_eq!(told[step], sentences, "{step}");
    }
    for sentence in [
        "Late delivery: you have received EUR 61.96 from Jilin Xuerong Home Textiles Co., Ltd., or waive it.",
        "If the offer is taken you advance EUR 3,816.49, for a fee of EUR 57.25.",
    ] {
        assert!(told.values().flatten().any(|told| told == sentence), "{told:#?}");
    }
    // Three days late without the hours at customs, two since the carrier has corrected the arrival.
    let late = page(&app, "contracts", "K-2041")["clauses"][0].clone();
    let claim = &late["claim"];
    assert_eq!(
        (&claim["claimed"], &claim["share"], &claim["stage"], &late["met"]),
        (&json!(150), &json!(100), &json!("met"), &json!(100)),
        "{late:#}"
    );
    let expected = [("Late delivery", 6_196), ("Deposit", 136_303)];
    assert_eq!(
        taken_off(&app),
        expected.map(|(name, amount)| (name.to_owned(), amount))
    );
    // The certificate is gone, and nobody has touched the page.
    assert_eq!(standing(&app, "PC-8080"), "revoked");
}
