//! Tests the questions about a column of flags, a similar article number and a parcel's contradicting status.

use super::documents::{assert_accepted, look, run};
use super::shops::order;
use super::unread_columns::open_questions;
use crate::testing::{TestFolder, app_with_firm};
use serde_json::json;
use workspace::query::names::number_of;

fn invoices(header: &str) -> String {
    format!(
        "Invoice No,Invoice date,Due date,Customer,Country,Currency,Amount,{header}\n\
         R-1,2025-03-01,2025-03-31,Weber GmbH,DE,EUR,100,yes\nR-2,2025-03-02,2025-04-01,Weber GmbH,DE,EUR,200,yes\n\
         R-3,2025-03-03,2025-04-02,Weber GmbH,DE,EUR,300,no\n"
    )
}

fn shop_order(sku: &str, day: &str) -> String {
    format!(
        "Name,Created at,Financial Status,Currency,Shipping,Taxes,Total,Lineitem quantity,Lineitem name,Lineitem price,\
         Lineitem sku,Shipping Name,Shipping Address1,Shipping Zip,Shipping City,Shipping Country\n\
         #1,{day},paid,EUR,0,0,9,1,Something,9,{sku},Eva Roth,Weg 1,89073,Ulm,DE\n"
    )
}

#[test]
fn a_column_of_flags_holds_the_rows_that_it_marks() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let paid = look(&app, "invoices", &invoices("Paid by insurer"), json!({}));
    assert_eq!(paid["report"]["tally"]["waiting"], 2, "{}", paid["report"]);
    let insured = look(&app, "invoices", &invoices("Insured"), json!({}));
    assert_eq!(open_questions(&insured), ["column:invoices/insured"]);
}

#[test]
fn a_similar_number_and_a_return_after_a_delivery_are_asked_about() {
    let folder = TestFolder::new();
    let app = &app_with_firm(&folder);
    let today = workspace::query::days::today(&app.workspace().unwrap());
    let day = |ago: u64| (today - chrono::Days::new(ago)).to_string();
    let products = "SKU,Name,Unit\nLAMP-01,Lamp,pcs\nCBL-15M,Cable,pcs\n";
    assert_accepted(&run(app, "products", products, json!({})), 2);

    let cable = look(app, "orders", &shop_order("CBL-1.5M", &day(9)), json!({}));
    assert_eq!(open_questions(&cable), ["similar-product:cbl-1.5m"]);
    let lamp = shop_order("LAMP01", &day(9));
    let asked = look(app, "orders", &lamp, json!({}));
    assert_eq!(open_questions(&asked), ["similar-product:lamp01"]);
    let answers = json!({ "answers": { "similar-product:lamp01": "LAMP-01" } });
    assert_accepted(&run(app, "orders", &lamp, answers), 1);
    let product = order(app, "#1").sale.lines.remove(0).product.unwrap();
    assert_eq!(number_of(&product), "LAMP-01");

    let statuses = format!(
        "Order number,Status,Time\n#1,Delivered,{} 10:00\n#1,Returned to sender,{} 10:00\n",
        day(5),
        day(2)
    );
    let asked = open_questions(&look(app, "events", &statuses, json!({})));
    assert!(asked.len() == 1 && asked[0].starts_with("after-delivery:"), "{asked:?}");
}
