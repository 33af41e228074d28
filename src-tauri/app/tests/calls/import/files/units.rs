//! Tests that a new product gets the unit that its file states or that the user answers, and no other.

use super::documents::{assert_accepted, look_unaided, own, run};
use crate::testing::{TestFolder, app_with_firm, call_ok};
use app::App;
use serde_json::{Value, json};

const QUESTION: &str = "no-unit:all";

fn unit(app: &App, product: &str) -> Value {
    call_ok(app, json!({ "call": "open", "subject": own(app, "product", product) }))["view"]["unit"].take()
}

fn is_asked(app: &App, kind: &str, file: &str, options: &Value) -> bool {
    let report = look_unaided(app, kind, file, options.clone())["report"].take();
    let mut questions = report["questions"].as_array().into_iter().flatten();
    let is_asked = questions.any(|question| question["id"] == QUESTION && question["answer"].is_null());
    assert!(!is_asked || report["accepted"] == 0, "{report}");
    is_asked
}

#[test]
fn products_without_a_unit_wait_for_one_answer_unless_they_are_stored() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    for (file, answer, product, expected) in [
        ("SKU,Name\nTEA,Green tea\nRICE,Rice\n", "kg", "RICE", "KGM"),
        ("Title,Variant SKU\nTowels,T-1\nSheets,T-2\n", "set", "T-1", "SET"),
        ("货号,品名\nSOCK,袜子\nSHOE,鞋\n", "双", "SHOE", "PR"),
        ("Artikelnummer,Bezeichnung\nK-1,Kabel\nK-2,Litze\n", "m", "K-1", "MTR"),
    ] {
        assert!(is_asked(&app, "products", file, &json!({})), "{file}");
        assert!(is_asked(
            &app,
            "products",
            file,
            &json!({ "answers": { QUESTION: "heap" } })
        ));
        assert_accepted(
            &run(&app, "products", file, json!({ "answers": { QUESTION: answer } })),
            2,
        );
        assert_eq!(unit(&app, product), expected);
    }
    assert!(!is_asked(&app, "products", "SKU,Name\nTEA,Black tea\n", &json!({})));
    let mixed = "SKU,Name\nTEA,Black tea\nCUP,Cup\n";
    run(&app, "products", mixed, json!({ "answers": { QUESTION: "pcs" } }));
    assert_eq!([unit(&app, "TEA"), unit(&app, "CUP")], ["KGM", "H87"]);
}

#[test]
fn a_product_that_a_document_brings_has_the_stated_unit_or_waits() {
    let order = |quantity: &str, cell: &str| {
        format!(
            "Order No,Customer,Item No,{quantity},Price,Currency,Incoterm\nSO-1,Weber,TEA,{cell},1,EUR,FOB Ningbo\n"
        )
    };
    for (kind, file, stated) in [
        ("lots", "Item No,Lot No,Qty\nTEA,A,25\n".to_owned(), None),
        ("lots", "货号,批号,数量(kg)\nTEA,A,25\n".to_owned(), Some("KGM")),
        ("orders", order("Qty", "25"), None),
        ("orders", order("Qty", "25 m"), Some("MTR")),
        ("orders", order("Qty (pcs)", "25"), Some("H87")),
    ] {
        let folder = TestFolder::new();
        let app = app_with_firm(&folder);
        let mut options = json!({ "answers": { "product:tea": "new-product" } });
        assert_eq!(is_asked(&app, kind, &file, &options), stated.is_none(), "{file}");
        options["answers"][QUESTION] = json!("set");
        assert_accepted(&run(&app, kind, &file, options), 1);
        assert_eq!(unit(&app, "TEA"), stated.unwrap_or("SET"), "{file}");
    }
}
