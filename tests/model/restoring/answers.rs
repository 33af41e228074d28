//! Compares the firm's files, the customer's debts and the website with the book.

use super::book::{Book, LOTS};
use super::clerk::Clerk;
use crate::answers::{same, same_rows};
use crate::office::{Outcome, items};
use serde_json::{Value, json};

pub fn compare(clerk: &Clerk, book: &Book) -> Vec<Outcome> {
    let mut outcomes = vec![files(clerk, book), debts(clerk, book), lost_recalls(clerk, book)];
    for lot in 0..LOTS {
        outcomes.push(page(clerk, book, lot));
        outcomes.extend(book.firm.is_labelled[lot].then(|| clerk.print_labels(lot)));
    }
    outcomes
}

fn files(clerk: &Clerk, book: &Book) -> Outcome {
    let listed = clerk.office.call(json!({ "call": "documents" }))?;
    let is_report = |line: &&Value| line["name"].as_str().unwrap().starts_with("report-");
    let mut contents = Vec::new();
    for line in items(&listed["documents"]).filter(is_report) {
        let to = clerk.drive.path().join("saved.txt");
        let save = json!({ "call": "document-save", "record": line["record"], "place": line["place"], "to": to });
        clerk.office.call(save)?;
        contents.push(std::fs::read_to_string(&to).unwrap());
        std::fs::remove_file(to).unwrap();
    }
    same_rows("the files", contents, book.firm.files.clone())
}

fn debts(clerk: &Clerk, book: &Book) -> Outcome {
    let request = json!({ "call": "payables", "unpaid": true, "text": "", "offset": 0, "limit": 500 });
    let list = clerk.customer.call(request)?;
    let owed = items(&list["rows"]).map(|row| json!([row["number"], row["open"]]));
    let sent = book.sent.iter().flat_map(|sale| &sale.invoices);
    same_rows(
        "the customer's debts",
        owed,
        sent.map(|one| json!([one.number, one.total])),
    )
}

fn page(clerk: &Clerk, book: &Book, lot: usize) -> Outcome {
    let page = clerk.page(lot);
    same(("has a page", lot), page.is_some(), book.pages[lot].is_some())?;
    let page = page.unwrap_or_default();
    let faults = (1..=book.entries).filter(|fault| page.contains(&format!("Fault {fault} of lot")));
    let modelled = book.pages[lot].iter().flatten().map(|recall| recall.fault);
    same_rows(("the recalls on the page", lot), faults, modelled)
}

fn lost_recalls(clerk: &Clerk, book: &Book) -> Outcome {
    let offered = clerk.office.call(json!({ "call": "website-lost-recalls" }))?;
    let offered = items(&offered).map(|recall| json!([recall["about"], recall["terms"]["reason"]["en"]]));
    let lost = (0..LOTS).flat_map(|lot| book.lost_recalls(lot));
    let modelled = lost.map(|recall| json!([[clerk.office.subject("lot", recall.lot)], recall.reason()]));
    same_rows("the recalls to enter again", offered, modelled)
}
