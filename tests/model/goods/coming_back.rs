//! Stories about goods that the importer sends back to the supplier that mails files.

use super::book::{Channel, TODAY};
use super::clerk::supplier_article;
use super::forms::{order_input, packing_row};
use super::game::{Game, purchase};
use super::steps::Step;
use crate::office::Outcome;
use serde_json::json;

/// Of 100 pieces, these have left the importer.
fn after_return(accepted: i64, first: Option<Step>) -> Outcome<Game> {
    let mut steps = Vec::from(purchase(Channel::File, 100));
    steps.extend(first);
    steps.push(Step::SendBack {
        delivery: 0,
        lot: 0,
        rejected: 0,
        accepted,
    });
    Game::after(&steps)
}

#[test]
fn recalled_goods_that_come_back_by_file_stay_recalled_and_count_once() -> Outcome {
    let mut game = after_return(95, Some(Step::SupplierRecall(0)))?;
    game.tell(&[Step::MailReturn(0), Step::DeliverReturn(0), Step::TypeReturn(0)])?;

    let supplier = &game.clerk.suppliers[&Channel::File];
    supplier.add_partner("Other")?;
    let product = supplier.numbered("product", &supplier_article(0));
    let customer = json!({ "partner": supplier.numbered("partner", "Other") });
    let mut input = order_input(&customer, &product, 90, 800);
    input["purpose"] = json!("sale");
    input["number"] = json!("Other");
    supplier.sign(json!({ "call": "order-review", "input": input }))?;
    let mut row = packing_row(&product, "", 90);
    row["lot"].take();
    let order = json!(supplier.numbered("order", "Other"));
    // The packing makes a new lot, since it finds nothing to pick and the goods are not from the recalled one.
    let mut packing = supplier.packing(&order, "Other", vec![row], TODAY)?;
    packing["input"]["origin"] = json!("CN");
    let other_goods = json!({ "product": product, "lot": "N0", "is_source": false });
    packing["input"]["shortfall"] = json!({ "lots": [other_goods], "rest": "new-lot" });
    supplier.sign(packing)?;

    game.finish(&[Step::MailReturn(0), Step::Update]).map(drop)
}

#[test]
fn a_return_that_was_typed_before_its_file_came_counts_once() -> Outcome {
    after_return(10, None)?
        .finish(&[Step::TypeReturn(0), Step::MailReturn(0)])
        .map(drop)
}
