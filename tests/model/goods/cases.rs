//! Short stories in which a recall easily misses a holder. They use only the calls of release 0.2.0.

use super::book::{Bill, Book, Channel, Delivery, Load, Lot, Purchase, Sale, TODAY};
use super::clerk::Clerk;
use super::leaving::bill;
use super::steps::{Answer, Step};
use crate::answers::{same, whole};
use crate::office::{Office, Outcome, items};
use serde_json::json;

/// Buys 60 pieces of lot 0, takes the steps, and recalls that lot by the address on its first labels.
fn recall_after(office: Office, channel: Channel, steps: &[Step]) -> Clerk {
    let mut clerk = Clerk::new(office).unwrap();
    let mut book = Book::default();
    let lot = Lot {
        supplier: Some(channel),
        ..Lot::default()
    };
    let is_typed = channel == Channel::Typed;
    let purchase = [
        Step::Order(Purchase {
            channel,
            product: 0,
            cents: 800,
        }),
        dispatch(vec![lot], 60, !is_typed),
        Step::ReceiveByProduct {
            delivery: 0,
            has_number: is_typed,
        },
    ];
    for step in purchase.iter().chain(steps) {
        book.apply(step);
        clerk.take(step, &book).unwrap();
    }
    let firm = clerk.importer(&book);
    let impact = firm.impact(0, &json!(clerk.office.subject("lot", 0))).unwrap();
    firm.holders(0, &impact).unwrap();
    clerk
}

fn dispatch(new_lots: Vec<Lot>, pieces: i64, is_file_late: bool) -> Step {
    let loads = vec![Load { lot: 0, pieces }];
    Step::Dispatch(
        new_lots,
        Delivery {
            purchase: 0,
            loads,
            is_file_late,
        },
    )
}

const fn sell(retailer: usize, pieces: i64) -> Step {
    let sale = Sale {
        retailer,
        load: Load { lot: 0, pieces },
        day: TODAY,
    };
    Step::Sell {
        sale,
        is_in_count: false,
    }
}

#[test]
fn a_recall_finds_both_deliveries_of_a_lot() {
    let receive = Step::ReceiveByProduct {
        delivery: 1,
        has_number: true,
    };
    let steps = [dispatch(Vec::new(), 40, false), receive, sell(0, 60), sell(1, 30)];
    recall_after(Office::alone(), Channel::Typed, &steps);
}

#[test]
fn a_recall_finds_goods_that_were_sold_before_their_file_came() {
    let clerk = recall_after(
        Office::alone(),
        Channel::File,
        &[sell(0, 50), Step::LateFile(0), Step::SupplierRecall(0)],
    );
    let mut list = json!({ "call": "list", "table": "lots", "text": "", "chip": "recalled", "sort": "number",
        "descending": false, "offset": 0, "limit": 50 });
    assert_eq!(
        clerk.office.call(list.clone()).unwrap()["rows"][0]["status"],
        "recalled"
    );
    list["table"] = json!("products");
    assert_eq!(clerk.office.call(list).unwrap()["total"], 1);
}

#[test]
fn a_return_that_is_sold_again_is_affected_once_and_not_recovered() {
    let steps = [sell(0, 50), Step::TakeBack { sale: 0, pieces: 10 }, sell(1, 16)];
    let clerk = recall_after(Office::alone(), Channel::Typed, &steps);
    let scope = json!({ "subjects": [clerk.office.subject("lot", 0)] });
    let preview = clerk
        .office
        .call(json!({ "call": "recall-preview", "scope": scope }))
        .unwrap();
    let holders = items(&preview["customers"]).chain([&preview["own"]]);
    let affected: i64 = holders
        .map(|holder| whole(&holder["amounts"][0]["affected"]["value"]))
        .sum();
    assert_eq!(affected, 60);
    assert_eq!(
        whole(&preview["customers"][0]["amounts"][0]["recovered"]["value"]),
        whole(&preview["own"]["amounts"][0]["taken_back"]["value"])
    );
}

#[test]
fn a_recall_finds_a_lot_by_its_former_number() {
    recall_after(Office::alone(), Channel::Typed, &[sell(0, 50), Step::Renumber(0)]);
}

#[test]
fn a_recall_lists_goods_that_the_shop_sent_ahead_or_that_were_only_invoiced() {
    recall_after(
        Office::alone(),
        Channel::Typed,
        &[
            Step::SentAhead { product: 0, pieces: 2 },
            Step::InvoiceOnly(bill(3), Answer::Unasked),
            Step::InvoiceOnly(Bill { product: 1, ..bill(7) }, Answer::Unasked),
        ],
    );
}

#[test]
fn a_recall_awaits_a_customer_that_is_invoiced_after_its_start() -> Outcome {
    let mut clerk = recall_after(Office::alone(), Channel::Typed, &[]);
    let terms = clerk.office.call(json!({ "call": "recall-templates" }))?[0]["terms"].take();
    let scope = json!({ "subjects": [clerk.office.subject("lot", 0)] });
    clerk
        .office
        .sign(json!({ "call": "recall-review", "scope": scope, "terms": terms }))?;
    let list = json!({ "call": "recall-cases" });
    same("before", whole(&clerk.office.call(list.clone())?[0]["customers"]), 0)?;
    let mut book = Book::default();
    let step = Step::InvoiceOnly(bill(3), Answer::Unasked);
    book.apply(&step);
    clerk.take(&step, &book)?;
    same("after", whole(&clerk.office.call(list)?[0]["customers"]), 1)
}

#[test]
fn a_recall_lists_the_parcels_of_two_desks_that_picked_one_lot() {
    recall_after(
        Office::of_two(),
        Channel::Typed,
        &[Step::TwoDesks {
            product: 0,
            pieces: 5,
            named: None,
        }],
    );
}
