//! Runs the sample company's guided tour to its end and checks that every step is offered, valid and has the expected
//! effect.

use crate::testing::trade::trade_document;
use crate::testing::{
    TestFolder, app_with_sample, call_ok, effect_sentences, follow_tour_with_review, list_table, party_with_role,
};
use app::App;
use app::internals::sample_story;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use trade::papers::types::PdfKind;

/// Returns the detail view of the row with this number in a table.
fn detail_view(app: &App, name: &str, number: &str) -> Value {
    let rows = list_table(app, name, "all")["rows"].clone();
    let mut rows = rows.as_array().unwrap().iter();
    let row = rows.find(|row| row["number"] == number).unwrap();
    call_ok(app, json!({ "call": "open", "subject": row["subject"] }))["view"].clone()
}

fn first_claim_status(app: &App, product: &str) -> Value {
    detail_view(app, "listings", product)["claims"][0]["standing"].clone()
}

/// Returns the deductions from the order value, as printed on the seller's invoice.
fn invoice_deductions(app: &App) -> Vec<(String, i64)> {
    let seller = party_with_role(app, "manufacturer");
    call_ok(app, json!({ "call": "step-into", "party": seller }));
    let document = trade_document(app, PdfKind::Invoice, &format!("invoice:{seller}:XR-0117"));
    let taken_off = document.consignment.charges.unwrap().deductions.into_iter();
    taken_off.map(|(name, amount)| (name.en.unwrap(), amount)).collect()
}

/// Expected signing previews of the buyer, the seller and the bank, for a contract of EUR 6,195.60 and an invoice of
/// EUR 4,770.61.
const EXPECTED_PREVIEWS: [(&str, &[&str]); 7] = [
    (
        "thread.claim",
        &["You claim EUR 92.93. Jilin Xuerong Home Textiles Co., Ltd. can dispute it until …; after that it is owed."],
    ),
    (
        "thread.settle",
        &["If Rheinbett Handels GmbH agrees, EUR 61.96 is owed, and nobody can dispute it any more."],
    ),
    (
        "thread.agree",
        &["Jilin Xuerong Home Textiles Co., Ltd. owes you EUR 61.96, and can no longer dispute it."],
    ),
    (
        "thread.owe",
        &[
            "You owe Jilin Xuerong Home Textiles Co., Ltd. EUR 4,770.61, to be paid by …. Taking that back needs the seller's consent.",
        ],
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
fn every_tour_step_can_be_signed_by_its_party() {
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    let covers = detail_view(&app, "listings", "DC-155220");
    assert_eq!(covers["claims"][1]["standing"], "unbacked");
    assert_eq!(first_claim_status(&app, "PC-8080"), "backed");
    let tour = &sample_story().unwrap().thread;
    let codes: Vec<&str> = tour.iter().map(|step| step.code.as_str()).collect();
    let mut previews = BTreeMap::new();
    let taken = follow_tour_with_review(&app, usize::MAX, |step, review| {
        previews.insert(step.to_owned(), effect_sentences(review));
    });
    assert_eq!(taken, codes);
    for (step, sentences) in EXPECTED_PREVIEWS {
        assert_eq!(previews[step], sentences, "{step}");
    }
    for sentence in [
        "Late delivery: you have received EUR 61.96 from Jilin Xuerong Home Textiles Co., Ltd., or waive it.",
        "If the offer is accepted you advance EUR 3,816.49, for a fee of EUR 57.25.",
    ] {
        assert!(
            previews.values().flatten().any(|previews| previews == sentence),
            "{previews:#?}"
        );
    }
    // Three days late excluding the time at customs, and two after the carrier corrected the arrival.
    let late = detail_view(&app, "contracts", "K-2041")["clauses"][0].clone();
    let claim = &late["claim"];
    assert_eq!(
        (&claim["claimed"], &claim["share"], &claim["stage"], &late["met"]),
        (&json!(150), &json!(100), &json!("met"), &json!(100)),
        "{late:#}"
    );
    let expected = [("Late delivery", 6_196), ("Deposit", 136_303)];
    assert_eq!(
        invoice_deductions(&app),
        expected.map(|(name, amount)| (name.to_owned(), amount))
    );
    // Revoking the certificate changes the claim's status without any change to the listing.
    assert_eq!(first_claim_status(&app, "PC-8080"), "revoked");
}
