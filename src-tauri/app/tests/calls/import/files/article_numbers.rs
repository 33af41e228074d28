//! Tests article numbers that resemble ours, and the products that an import creates.

use super::documents::{assert_accepted, look, own, run, with_products};
use super::shops::order;
use crate::testing::{TestFolder, call_ok};
use serde_json::json;

#[test]
fn a_similar_number_is_asked_about_once_for_all_kinds_of_sheet() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let sheets = [
        ("lots", "Lot number,SKU,Quantity\nA-#,@,50\n"),
        (
            "orders",
            "Order number,Customer,Country,SKU,Quantity\nS-#,Weber GmbH,DE,@,5\n",
        ),
        (
            "orders",
            "Order number,Supplier,Country,SKU,Quantity\nP-#,Kern GmbH,DE,@,5\n",
        ),
        ("products", "SKU,Name\n@,Pendant #\n"),
    ];
    let fill = |sheet: &str, number: &str, sku: &str| sheet.replace('#', number).replace('@', sku);
    for ((kind, sheet), sku) in sheets.into_iter().zip(["l-2+", "l.2", "l/2", "l_2"]) {
        let text = fill(sheet, "1", sku);
        let asked = look(&app, kind, &text, json!({}));
        assert_eq!(asked["report"]["tally"], json!({ "waiting": 1 }), "{text}");
        let answers = json!({ format!("similar-product:{sku}"): "new-product" });
        assert_accepted(&run(&app, kind, &text, json!({ "answers": answers })), 1);
        let product = call_ok(&app, json!({ "call": "open", "subject": own(&app, "product", sku) }));
        assert_eq!(product["row"]["number"], sku);
    }
    let mut answers = json!({ "similar-product:0-07": "007" });
    for (kind, sheet) in sheets {
        let options = json!({ "answers": answers.take() });
        assert_accepted(&run(&app, kind, &fill(sheet, "2", "0-07"), options), 1);
    }
    let product = call_ok(&app, json!({ "call": "open", "subject": own(&app, "product", "007") }));
    assert_eq!(product["row"]["name"]["en"], "Pendant 2");

    let list = "Order number,Item No.,CTNS,Qty\nS-2,00.7,1,5\n";
    let answered = |answer: &str| json!({ "answers": { "similar-product:00.7": answer } });
    let unordered = look(&app, "packing", list, answered("new-product"));
    assert_eq!(unordered["report"]["refused"][0]["code"], "import.product-not-ordered");
    assert_accepted(&run(&app, "packing", list, answered("007")), 1);
}

#[test]
fn lines_without_an_sku_become_products_that_later_files_find() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let file = "Name,Financial Status,Currency,Shipping,Taxes,Total,Lineitem quantity,Lineitem name,Lineitem price,\
        Lineitem sku,Shipping Name,Shipping Address1,Shipping Zip,Shipping City,Shipping Country\n\
        #1,paid,EUR,0,0,9,1,Case S24,9,,Eva Roth,Weg 1,89073,Ulm,DE\n\
        #2,paid,EUR,0,0,9,1,Case S24+,9,,Eva Roth,Weg 1,89073,Ulm,DE\n";
    let answers = json!({ "shop-product:case s24": "new-product", "shop-product:case s24+": "new-product" });
    assert_accepted(&run(&app, "orders", file, json!({ "answers": answers })), 2);
    assert_accepted(&run(&app, "orders", &file.replace("#2", "#3"), json!({})), 1);
    let product = |number| order(&app, number).sale.lines.remove(0).product.unwrap();
    assert_ne!(product("#1"), product("#2"));
    assert_eq!(product("#2"), product("#3"));
}
