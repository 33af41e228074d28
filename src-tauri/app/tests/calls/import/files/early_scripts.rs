//! Tests that scripts in a folder from before release 0.3.0 get warnings in place of its new questions.

use super::documents::{assert_accepted, look, note_values, problems, run};
use super::shops::order;
use super::unread_columns::{open_questions, strict_preview};
use crate::testing::network::TestNetwork;
use crate::testing::{TestFolder, app_with_firm};
use serde_json::{Value, json};
use systems::RuleSet;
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

fn has_warning(report: &Value, code: &str) -> bool {
    problems(&report["doubtful"]).iter().any(|text| text.contains(code))
}

#[test]
fn a_column_of_flags_holds_no_rows_unless_it_says_paid() {
    let network = TestNetwork::under(1, RuleSet::Three);
    let app = network.validators[0].app();
    let insured = invoices("Insured");
    let report = &look(app, "invoices", &insured, json!({}))["report"];
    assert_accepted(report, 3);
    assert_eq!(note_values(report, "import.column-ignored"), ["Insured"]);
    let paid = look(app, "invoices", &invoices("Paid by insurer"), json!({}));
    assert_eq!(paid["report"]["tally"]["waiting"], 2, "{}", paid["report"]);

    let asked = "column:invoices/insured".to_owned();
    assert!(open_questions(&strict_preview(app, "invoices", &insured, &json!({}))).contains(&asked));
    let folder = TestFolder::new();
    let in_new_folder = look(&app_with_firm(&folder), "invoices", &insured, json!({}));
    assert_eq!(open_questions(&in_new_folder), [asked]);
}

#[test]
fn a_similar_number_and_a_return_after_a_delivery_are_imported() {
    let network = TestNetwork::under(1, RuleSet::Three);
    let firm = &network.validators[0];
    let app = firm.app();
    let today = workspace::query::days::today(&app.workspace().unwrap());
    let day = |ago: u64| (today - chrono::Days::new(ago)).to_string();
    let products = "SKU,Name,Unit\nLAMP-01,Lamp,pcs\nCBL-15M,Cable,pcs\n";
    assert_accepted(&run(app, "products", products, json!({})), 2);
    firm.wait_until_sent();

    let cable = look(app, "orders", &shop_order("CBL-1.5M", &day(9)), json!({}));
    assert_eq!(open_questions(&cable), ["similar-product:cbl-1.5m"]);
    let lamp = shop_order("LAMP01", &day(9));
    let asked = strict_preview(app, "orders", &lamp, &json!({}));
    assert_eq!(open_questions(&asked), ["similar-product:lamp01"]);
    let lots = "Lot No,SKU,Quantity,Origin,Production date\nA,LAMP01,5,CN,2025-01-15\n";
    assert_accepted(&look(app, "lots", lots, json!({}))["report"], 1);
    let report = run(app, "orders", &lamp, json!({}));
    assert_accepted(&report, 1);
    assert!(has_warning(&report, "import.product-assumed"), "{report}");
    firm.wait_until_sent();
    let product = order(app, "#1").sale.lines.remove(0).product.unwrap();
    assert_eq!(number_of(&product), "LAMP-01");

    let statuses = format!(
        "Order number,Status,Time\n#1,Delivered,{} 10:00\n#1,Returned to sender,{} 10:00\n",
        day(5),
        day(2)
    );
    let asked = open_questions(&strict_preview(app, "events", &statuses, &json!({})));
    assert!(asked.len() == 1 && asked[0].starts_with("after-delivery:"), "{asked:?}");
    let report = &look(app, "events", &statuses, json!({}))["report"];
    assert_eq!(report["tally"], json!({ "imported": 2 }), "{report}");
    assert!(has_warning(report, "import.parcel-contradicts"), "{report}");
}
