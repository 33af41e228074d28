//! Tests the papers of a customer whose name the fonts cannot print.

use super::documents::{assert_accepted, own, run, with_products};
use crate::testing::{TestFolder, call_error_code, call_ok, list_table, sign};
use serde_json::json;

#[test]
fn a_latin_name_is_asked_for_and_then_printed() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let customer = "Customer No,Customer,Country\nK-1,주식회사 포근이불,KR\n";
    assert_accepted(&run(&app, "partners", customer, json!({})), 1);
    let order = "Order No,Customer,Customer country,Incoterm,Named place,Item No,Qty,Unit price,Currency\n\
                 PO-7,주식회사 포근이불,KR,FOB,Ningbo,L-2,100,8.50,USD\n";
    assert_accepted(&run(&app, "orders", order, json!({})), 1);
    let paper =
        json!({ "call": "paper", "paper": "pro-forma", "subject": own(&app, "order", "PO-7"), "language": "en" });
    assert_eq!(call_error_code(&app, paper.clone()), "paper-latin-name");

    let partners = list_table(&app, "parties", "all");
    let mut rows = partners["rows"].as_array().unwrap().iter();
    let subject = &rows.find(|row| row.to_string().contains("포근이불")).unwrap()["subject"];
    let mut amendment = call_ok(&app, json!({ "call": "open", "subject": subject }))["amendment"].take();
    amendment["body"]["details"]["profile"]["name"]["en"] = json!("Pogeun Bedding Co., Ltd.");
    sign(&app, amendment);
    let disclosed = call_ok(&app, paper)["disclosure"].to_string();
    assert!(disclosed.contains("Pogeun Bedding"), "{disclosed}");

    assert_accepted(&run(&app, "orders", &order.replace("PO-7", "PO-8"), json!({})), 1);
    let count = |list: &serde_json::Value| list["rows"].as_array().unwrap().len();
    assert_eq!(count(&list_table(&app, "parties", "all")), count(&partners));
}
