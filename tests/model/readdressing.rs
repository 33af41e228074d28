//! Corrects the customer of an order whose goods have left.

use crate::answers::compare;
use crate::books::{Books, Stage};
use crate::clerk::{Clerk, number};
use crate::office::{Office, Outcome};
use crate::steps::{Step, finished_deal};
use serde_json::json;

/// Gives the first order to the second customer. A new shipment takes the place of its first.
fn readdress(clerk: &Clerk, books: &mut Books) -> Outcome {
    let office = &clerk.office;
    let order = office.subject("order", 0);
    let change = json!({ "partner": office.subject("partner", 1) });
    office.record(
        "marketplace.change-offered",
        &json!({ "order": order, "change": change }),
    )?;
    let offer = office.call(json!({ "call": "open", "subject": order }))?["view"]["change"]["record"].take();
    office.record(
        "marketplace.change-answered",
        &json!({ "order": order, "offer": offer, "agreed": change }),
    )?;
    let mut draft = office.call(json!({ "call": "packing-draft", "subject": office.subject("shipment", 0) }))?;
    draft["input"]["number"] = json!(number(1));
    office.sign(
        json!({ "call": "packing-review", "input": draft["input"], "corrects": { "record": draft["packing"] } }),
    )?;
    books.orders[0].customer = 1;
    books.shipments.push(books.shipments[0].clone());
    books.shipments[0].loads.clear();
    books.shipments[0].stage = Stage::Cancelled;
    Ok(())
}

#[test]
fn readdressed_goods_equal_the_model() -> Outcome {
    let mut clerk = Clerk::new(Office::alone())?;
    let mut books = Books::default();
    for (step, next) in finished_deal(Books::default()) {
        books = next;
        clerk.take(&step, &books)?;
        if matches!(step, Step::Depart(_)) {
            break;
        }
    }
    readdress(&clerk, &mut books)?;
    compare(&clerk.office, &books, &clerk.invoices)
}
