//! Tests `customs::cases::case`.

use crate::testing::read_model::assert_equals_rebuilt;
use crate::testing::{TestFolder, app_with_sample, call_ok, party_with_role};
use customs::cases::case::pending_cases;
use serde_json::json;

#[test]
fn pending_case_is_listed_despite_newer_filings() {
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    let [exporter, importer, authority] =
        ["manufacturer", "buyer", "authority"].map(|role| party_with_role(&app, role));
    let step_into = |party: &String| call_ok(&app, json!({ "call": "step-into", "party": party }));
    step_into(&importer);
    let shipment = format!("shipment:{exporter}:JL-0117");
    let draft = call_ok(
        &app,
        json!({ "call": "filing-draft", "shipment": shipment, "regime": "eu-h1" }),
    );
    let payload = json!({ "kind": "customs.filed.1", "body": draft["body"] });
    let review = json!({ "call": "review", "payloads": [payload], "private": [draft["private"]] });
    let review = call_ok(&app, review);
    assert_eq!(review["problems"], json!([]), "{review:#}");
    call_ok(
        &app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    assert_equals_rebuilt(&app);
    step_into(&authority);
    let cases = pending_cases(&app.workspace().unwrap()).unwrap();
    let rows = cases.iter().flat_map(|case| &case.row);
    let numbers: Vec<&str> = rows.map(|row| row.number.as_str()).collect();
    assert_eq!(
        json!(numbers),
        json!([draft["body"]["number"], "RB-0117"]),
        "the second is appealed"
    );
    // The earlier filing with the same waybill is not flagged for it.
    let again = |at: usize| {
        cases[at]
            .findings
            .iter()
            .any(|found| found.finding.check == "transport")
    };
    assert_eq!([again(0), again(1)], [true, false]);
}
