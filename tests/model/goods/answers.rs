//! Compares the product's stock, recalls and proposals to customs with the book of goods.

use super::book::{ASSEMBLED, Book, Channel, Day, Place, RETAILERS, TODAY};
use super::clerk::Clerk;
use super::forms::date;
use super::steps::Receipt;
use crate::answers::{figures, same, whole};
use crate::office::{Outcome, items};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

pub fn compare(clerk: &Clerk, book: &Book) -> Outcome {
    [TODAY, -4, -10]
        .into_iter()
        .try_for_each(|day| stock_list(clerk, book, day))?;
    (0..=ASSEMBLED).try_for_each(|product| product_page(clerk, book, product))?;
    for lot in (0..book.lots.len()).filter(|lot| book.lots[*lot].input.is_none() && book.moves_of(*lot).count() > 0) {
        let impact = impact(clerk, lot, &clerk.listed_lot(lot, TODAY, book)?["lot"])?;
        holders(clerk, book, lot, &impact)?;
        recall_sums(book, lot, &impact)?;
    }
    Ok(())
}

fn amount(quantity: &Value) -> i64 {
    whole(&quantity["value"])
}

/// Replies leave out some empty lists.
fn any_items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

fn stock_list(clerk: &Clerk, book: &Book, day: Day) -> Outcome {
    let list = clerk.office.call(json!({ "call": "stock-list", "day": date(day) }))?;
    let mut shown = Vec::new();
    for row in items(&list["products"]).flat_map(|product| items(&product["lots"])) {
        let amounts = ["on_hand", "blocked"].map(|place| amount(&row[place]));
        shown.push((row["number"].as_str().unwrap().to_owned(), amounts));
    }
    let mut modelled = Vec::new();
    for lot in 0..book.lots.len() {
        let amounts = [Place::OnHand, Place::Rejected].map(|place| book.balance(lot, place, day));
        modelled.push((book.carton_number(lot), amounts));
    }
    for rows in [&mut shown, &mut modelled] {
        rows.retain(|(_, amounts)| *amounts != [0, 0]);
        rows.sort();
    }
    same(("on hand and rejected on day", day), shown, modelled)
}

fn product_page(clerk: &Clerk, book: &Book, product: usize) -> Outcome {
    let subject = clerk.office.subject("product", product);
    let page = clerk
        .office
        .call(json!({ "call": "stock-on-hand", "subject": subject }))?;
    let on_hand = book.lots_of(product).map(|lot| book.on_hand(lot)).sum();
    let recalled = book
        .lots_of(product)
        .filter(|lot| book.lots[*lot].is_recalled)
        .map(|lot| book.on_hand(lot))
        .sum();
    let in_transit = book.lots_of(product).map(|lot| advised(book, lot)).sum();
    let shown = ["totals", "recalled", "under_way"].map(|sum| amount(&page[sum][0]));
    same(
        ("on hand, recalled and in transit of product", product),
        shown,
        [on_hand, recalled, in_transit],
    )?;
    let in_list = figures(&clerk.office, "products", &subject)?;
    same(
        ("stock in the list of products", product),
        ["stock", "recalled", "in_transit", "lot_unknown"].map(|sum| amount(&in_list[sum][0])),
        [on_hand, recalled, in_transit, book.gone(product)],
    )?;
    let unknown = clerk
        .office
        .call(json!({ "call": "unknown-lots-total", "product": subject }))?;
    same(("lot unknown", product), amount(&unknown), book.gone(product))
}

/// Whether the importer has been told what a delivery holds.
fn is_advised(book: &Book, delivery: usize) -> bool {
    let delivery = &book.deliveries[delivery];
    !delivery.is_file_late && book.purchases[delivery.purchase].channel != Channel::Typed
}

/// What the importer knows to be on its way.
fn advised(book: &Book, lot: usize) -> i64 {
    let awaited = (0..book.deliveries.len()).filter(|at| is_advised(book, *at) && !book.is_received(*at));
    let loads = awaited.flat_map(|at| &book.deliveries[at].loads);
    loads.filter(|load| load.lot == lot).map(|load| load.pieces).sum()
}

/// The impact of the supplier's recall of a lot, or else that of recalling this subject.
pub fn impact(clerk: &Clerk, lot: usize, subject: &Value) -> Outcome<Value> {
    let scope = match clerk.recalls.get(&lot) {
        Some(id) => clerk.office.call(json!({ "call": "recall-case", "id": id }))?["scope"].take(),
        None => json!({ "subjects": [subject] }),
    };
    clerk.office.call(json!({ "call": "recall-impact", "scope": scope }))
}

/// A recall by the day of a receipt covers the lots that it brought.
pub fn recall_by_day(clerk: &Clerk, book: &Book, receipt: &Receipt) -> Outcome {
    let Some(day) = date(receipt.day) else { return Ok(()) };
    let scope = json!({ "from": day, "to": day, "received": true });
    let impact = clerk.office.call(json!({ "call": "recall-impact", "scope": scope }))?;
    for line in receipt.lines.iter().filter(|line| line.accepted > 0) {
        let number = book.carton_number(line.lot);
        let is_covered = items(&impact["lots"]).any(|lot| lot["goods"]["number"] == number);
        same(("recall by the day of receipt", line.lot), is_covered, true)?;
    }
    Ok(())
}

fn reached_at(book: &Book, source: usize, place: Place) -> i64 {
    book.reach(source)
        .into_iter()
        .map(|lot| book.balance(lot, place, TODAY))
        .sum()
}

/// A recall lists everybody who holds the goods, and everybody who may.
pub fn holders(clerk: &Clerk, book: &Book, source: usize, impact: &Value) -> Outcome {
    let held = |holder: &Value| {
        items(&holder["totals"])
            .map(|total| amount(&total["quantity"]))
            .sum::<i64>()
    };
    // Without a retailer, the shop's consumers.
    let mut shown = BTreeMap::<Option<usize>, i64>::new();
    for holder in items(&impact["holders"]).filter(|holder| holder["role"] == "customer") {
        let retailer = (0..RETAILERS).find(|at| holder["id"] == clerk.office.subject("partner", *at));
        *shown.entry(retailer).or_default() += held(holder);
    }
    for retailer in (0..RETAILERS).map(Some).chain([None]) {
        let place = retailer.map_or(Place::Consumers, Place::Retailer);
        same(
            ("recall of lot", source, place),
            shown.get(&retailer).copied().unwrap_or_default(),
            reached_at(book, source, place),
        )?;
    }
    let products = BTreeSet::from_iter(book.reach(source).into_iter().map(|lot| book.lots[lot].product));
    let sales = book
        .only_invoiced
        .iter()
        .filter(|(product, _)| products.contains(product));
    let invoiced: i64 = sales.map(|(_, pieces)| pieces).sum();
    let unknown: i64 = products
        .into_iter()
        .map(|product| book.shipped_with_lot_unknown(product))
        .sum();
    same(
        ("possible holders of lot", source),
        any_items(&impact["possible_holders"]).map(held).sum(),
        unknown + invoiced,
    )
}

fn recall_sums(book: &Book, source: usize, impact: &Value) -> Outcome {
    let sum = |name: &str| {
        any_items(&impact["balances"])
            .map(|row| amount(&row[name]))
            .sum::<i64>()
    };
    let places = [
        ("on_hand", Place::OnHand),
        ("blocked", Place::Rejected),
        ("processed", Place::Processed),
        ("sent_back", Place::SentBack),
    ];
    for (name, place) in places {
        same(
            ("recall of lot", source, name),
            sum(name),
            reached_at(book, source, place),
        )?;
    }
    same(
        ("recall of lot in transit", source),
        sum("in_transit"),
        advised(book, source),
    )?;
    let parts = places
        .map(|(name, _)| name)
        .into_iter()
        .chain(["in_transit", "with_customers", "written_off"]);
    same(("recall of lot adds up", source), sum("total"), parts.map(sum).sum())
}

/// A declaration proposes what the supplier has sent, and after the receipt what has come.
pub fn customs(clerk: &Clerk, book: &Book, delivery: usize) -> Outcome {
    let shipment = match clerk.received.get(&delivery) {
        Some(shipment) => shipment.clone(),
        None if is_advised(book, delivery) => clerk.receipt_draft(delivery, book)?["shipment"].take(),
        None => return Ok(()),
    };
    let pieces: i64 = if book.is_received(delivery) {
        book.receipt_of(delivery).map(|entry| entry.pieces).sum()
    } else {
        book.deliveries[delivery].loads.iter().map(|load| load.pieces).sum()
    };
    let draft = clerk
        .office
        .call(json!({ "call": "filing-draft", "shipment": shipment, "regime": "eu-h1" }))?;
    let lines = any_items(&draft["body"]["declaration"]["lines"]);
    same(
        ("declared pieces", delivery),
        lines.map(|line| amount(&line["quantity"])).sum(),
        pieces,
    )?;
    let value = any_items(&draft["private"]["values"]["lines"]).map(whole).sum();
    same(
        ("declared value", delivery),
        value,
        pieces * book.purchases[book.deliveries[delivery].purchase].cents,
    )
}
