//! Compares what a recall of each lot would find with a firm's book of goods.

use super::answers::{Firm, amount, any_items};
use super::book::{Book, Invoice, Place, RETAILERS, TODAY, Whereabouts};
use super::clerk::Clerk;
use super::forms::date;
use super::steps::Receipt;
use crate::answers::same;
use crate::office::{Outcome, items};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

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

/// What each retailer may have of the products that a lot has reached, and under `None` the shop's consumers.
fn possibly_held(book: &Book, source: usize, retailer: Option<usize>) -> i64 {
    let products = BTreeSet::from_iter(book.reach(source).into_iter().map(|lot| book.lots[lot].product));
    let Some(retailer) = retailer else {
        let unknown = products.iter().map(|product| book.shipped_with_lot_unknown(*product));
        return unknown.sum();
    };
    let fits = |Invoice { bill, goods, .. }: &&Invoice| {
        *goods != Whereabouts::Moved && bill.retailer == retailer && products.contains(&bill.product)
    };
    book.invoices.iter().filter(fits).map(|one| one.bill.pieces).sum()
}

impl Firm<'_> {
    /// The lots of a product that the firm has had or has lost on their way to it, each with a subject. A recall
    /// reaches assembled lots through their input.
    pub fn recallable_lots(&self, product: usize) -> Outcome<Vec<(usize, Value)>> {
        let book = self.book;
        let list = self.listed_lots(product, TODAY)?;
        let mut lots = Vec::new();
        for lot in book.lots_of(product).filter(|lot| book.lots[*lot].input.is_none()) {
            if book.moves_of(lot).count() > 0 {
                lots.push((lot, self.row_of(lot, &list)?["lot"].take()));
            } else if book.sent_in(lot, |at| book.is_lost(at)) > 0 {
                lots.push((lot, json!(self.office.subject("lot", lot))));
            }
        }
        Ok(lots)
    }

    pub fn recall(&self, lot: usize, subject: &Value) -> Outcome {
        let impact = self.impact(lot, subject)?;
        self.holders(lot, &impact)?;
        balance(self.book, lot, &impact)
    }

    /// The impact of the supplier's recall of a lot, or else that of recalling this subject.
    pub fn impact(&self, lot: usize, subject: &Value) -> Outcome<Value> {
        let scope = match self.recalls.get(&lot) {
            Some(id) => self.office.call(json!({ "call": "recall-case", "id": id }))?["scope"].take(),
            None => json!({ "subjects": [subject] }),
        };
        self.office.call(json!({ "call": "recall-impact", "scope": scope }))
    }

    /// The pieces of each retailer, and under `None` those of the shop's consumers.
    fn by_retailer(&self, holders: &Value) -> BTreeMap<Option<usize>, i64> {
        let mut shown = BTreeMap::new();
        for holder in any_items(holders).filter(|holder| holder["role"] == "customer") {
            let retailer = self.retailers.iter().position(|subject| holder["id"] == *subject);
            let pieces: i64 = items(&holder["totals"]).map(|total| amount(&total["quantity"])).sum();
            *shown.entry(retailer).or_default() += pieces;
        }
        shown
    }

    /// A recall lists everybody who holds the goods, and everybody who may.
    pub fn holders(&self, source: usize, impact: &Value) -> Outcome {
        let certain = self.by_retailer(&impact["holders"]);
        let possible = self.by_retailer(&impact["possible_holders"]);
        for retailer in (0..self.retailers.len()).map(Some).chain([None]) {
            let place = retailer.map_or(Place::Consumers, Place::Retailer);
            same(
                ("held and possibly held in a recall of lot", source, place),
                [&certain, &possible].map(|shown| shown.get(&retailer).copied().unwrap_or_default()),
                [
                    reached_at(self.book, source, place),
                    possibly_held(self.book, source, retailer),
                ],
            )?;
        }
        Ok(())
    }
}

fn balance(book: &Book, source: usize, impact: &Value) -> Outcome {
    let sum = |name: &str| {
        any_items(&impact["balances"])
            .map(|row| amount(&row[name]))
            .sum::<i64>()
    };
    let at = |place| reached_at(book, source, place);
    let with_retailers: i64 = (0..RETAILERS).map(|retailer| at(Place::Retailer(retailer))).sum();
    let parts = [
        ("on_hand", at(Place::OnHand) + at(Place::Items)),
        ("blocked", at(Place::Rejected)),
        ("processed", at(Place::Processed)),
        ("sent_back", at(Place::SentBack)),
        ("in_transit", book.in_transit(source)),
        ("with_customers", with_retailers + at(Place::Consumers)),
    ];
    for (name, pieces) in parts {
        same(("recall of lot", source, name), sum(name), pieces)?;
    }
    // The book does not say whether a count's surplus lowers what is written off, or raises the total.
    if !book.reach(source).into_iter().any(|lot| book.is_counted(lot)) {
        same(
            ("recall of lot", source, "written_off"),
            sum("written_off"),
            at(Place::Lost),
        )?;
    }
    // A file that comes after its receipt changes no quantity, so nothing of it counts as missing.
    if book.sent_in(source, |at| book.filed_late.contains(&at)) == 0 {
        same(
            ("recall of lot", source, "not_received"),
            sum("not_received"),
            not_received(book, source),
        )?;
    }
    let in_parts: i64 = parts.iter().map(|(_, pieces)| pieces).sum();
    same(
        ("recall of lot adds up", source),
        sum("total"),
        in_parts + sum("written_off"),
    )
}

/// What the supplier has advised of a lot, and is lost or was missing at its receipt.
fn not_received(book: &Book, lot: usize) -> i64 {
    let is_over = |at| book.is_advised(at) && (book.is_received(at) || book.is_lost(at));
    let receipts = (0..book.deliveries.len()).filter(|at| is_over(*at));
    let received = receipts
        .flat_map(|at| book.receipt_of(at))
        .filter(|entry| entry.lot == lot);
    book.sent_in(lot, is_over) - received.map(|entry| entry.pieces).sum::<i64>()
}
