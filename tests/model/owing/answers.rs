//! Compares lists, pages, statements, exports and Home with the book.

use super::book::{Book, CURRENCIES, Holder, PURCHASES};
use super::clerk::Clerk;
use super::link::{Link, reference};
use crate::answers::{figures, same, same_rows, whole};
use crate::calendar::{Day, date, due_date};
use crate::clerk::{cents, first_sheet};
use crate::goods::book::Channel;
use crate::office::{Office, Outcome, items};
use serde_json::{Value, json};

type Check = fn(&Link<'_>, &Book) -> Outcome;

const OF_ONE_SUPPLIER: [Check; 4] = [invoice_list, purchase_pages, supplier_page, statement];

pub fn compare(clerk: &Clerk, book: &Book) -> Vec<Outcome> {
    let office = &clerk.importer.office;
    let links = clerk.links();
    // Home comes first, so that no other call has brought its figures up to date.
    let mut outcomes = vec![
        home(office, &links, book),
        balances(office, &links, book),
        released_list(office, &links, book),
        export(office, &links, book),
    ];
    for link in &links {
        outcomes.extend(OF_ONE_SUPPLIER.map(|check| link.named(check(link, book))));
    }
    outcomes
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

fn in_currency<'a>(list: &'a Value, currency: &str) -> &'a Value {
    items(list)
        .find(|row| row["currency"] == currency)
        .unwrap_or(&Value::Null)
}

fn unsettled(book: &Book) -> Vec<(String, i64)> {
    let all = (0..book.invoices.len()).map(|at| (book.number(at), book.open(at)));
    all.filter(|(_, open)| *open != 0).collect()
}

fn same_invoices(place: &str, rows: &Value, invoices: impl Iterator<Item = usize>, book: &Book) -> Outcome {
    let shown = items(rows).map(|row| {
        let amounts = ["total", "credited", "deposit", "open"].map(|name| whole(&row[name]));
        (text(&row["number"]), text(&row["due"]), amounts)
    });
    let modelled = invoices.map(|at| {
        let invoice = &book.invoices[at];
        let amounts = [invoice.total(), book.credited(at), invoice.set_off(), book.open(at)];
        (book.number(at), due_date(invoice.age), amounts)
    });
    same_rows((place, "total, credited, deposit, open"), shown, modelled)
}

fn invoice_list(link: &Link<'_>, book: &Book) -> Outcome {
    let list = link.invoices()?;
    same_invoices("list", &list["rows"], 0..book.invoices.len(), book)?;
    for currency in CURRENCIES {
        let to_pay: i64 = book.invoices_in(currency).iter().map(|at| book.open(*at).max(0)).sum();
        same(
            ("sum of the list", currency),
            whole(&in_currency(&list["open"], currency)["amount"]),
            to_pay,
        )?;
    }
    Ok(())
}

fn purchase_pages(link: &Link<'_>, book: &Book) -> Outcome {
    for (purchase, subject) in link.purchases.iter().enumerate() {
        let page = link
            .office
            .call(json!({ "call": "payable-book", "subject": subject }))?;
        let invoices = (0..book.invoices.len()).filter(|at| book.invoices[*at].purchase == purchase);
        let open: i64 = invoices.clone().map(|at| book.open(at)).sum();
        same(
            ("open on purchase", purchase),
            whole(&page["settlement"]["open"][0]["amount"]),
            open,
        )?;
        same_invoices("purchase", &page["invoices"], invoices, book)?;
        let shown = ["paid", "free"].map(|name| whole(&page["advances"][0][name]));
        let modelled = [book.paid(Holder::Deposit(purchase)), book.unused_deposit(purchase)];
        same(("deposit paid and unused", purchase), shown, modelled)?;
    }
    Ok(())
}

/// `shown` is the sum over this many suppliers.
fn same_balances(place: &str, shown: &Value, suppliers: i64, book: &Book) -> Outcome {
    for currency in CURRENCIES {
        let balance = in_currency(shown, currency);
        let ageing = book.ageing(currency);
        let purchases = (0..PURCHASES.len()).filter(|at| PURCHASES[*at] == currency);
        let sums: [i64; 3] = [
            ageing.iter().sum(),
            purchases.map(|at| book.unused_deposit(at)).sum(),
            book.paid(Holder::Account(currency)),
        ];
        same(
            (place, currency, "open, deposits, on account"),
            ["open", "deposits", "on_account"].map(|name| whole(&balance[name])),
            sums.map(|sum| sum * suppliers),
        )?;
        same(
            (place, currency, "ageing"),
            std::array::from_fn(|age| whole(&balance["ageing"][age])),
            ageing.map(|sum| sum * suppliers),
        )?;
    }
    Ok(())
}

fn supplier_page(link: &Link<'_>, book: &Book) -> Outcome {
    let page = link.account()?;
    same_balances("supplier", &page["balances"], 1, book)?;
    let shown = page["payments"].as_array().into_iter().flatten().map(|row| {
        let transfer = &row["line"]["transfer"];
        let settled = whole(&row["line"]["amount"]) + whole(&transfer["discount"]);
        (text(&transfer["reference"]), text(&transfer["day"]), settled)
    });
    let mut modelled = Vec::new();
    for payment in book.payments.values() {
        modelled.extend(
            payment
                .parts
                .iter()
                .map(|part| (reference(payment.id), date(payment.day), part.1)),
        );
    }
    same_rows("payments", shown, modelled)
}

/// From 1 January, so that it opens with the balance at the year's end.
fn statement(link: &Link<'_>, book: &Book) -> Outcome {
    let file = link.office.call(
        json!({ "call": "statement-export", "customer": link.supplier(), "side": "supplier",
        "from": date(0), "format": "xlsx", "language": "en" }),
    )?;
    let sheet = first_sheet(&file);
    let rows = Vec::from_iter(sheet.rows());
    let find = |from: usize, label: &str| {
        (from..rows.len()).find(|at| rows[*at].iter().any(|cell| cell.to_string().starts_with(label)))
    };
    for currency in CURRENCIES {
        let heading = find(0, &format!("Account in {currency}"));
        let amount = |label: &str| -> Option<i64> { rows[find(heading?, label)?].iter().find_map(cents) };
        let shown = ["Opening balance", "Closing balance"].map(|label| amount(label).unwrap_or(0));
        same(
            ("statement", currency),
            shown,
            [0, Day::MAX].map(|day| book.debt_before(day, currency)),
        )?;
    }
    Ok(())
}

pub fn balances(office: &Office, links: &[Link<'_>], book: &Book) -> Outcome {
    let list = office.call(json!({ "call": "account-balances", "side": "supplier" }))?;
    for link in links {
        let rows = items(&list["rows"]).filter(|row| row["subject"] == link.supplier());
        let shown: Value = rows.map(|row| row["balance"].clone()).collect();
        link.named(same_balances("balances", &shown, 1, book))?;
        let in_list = figures(office, "parties", &link.supplier())?;
        for currency in CURRENCIES {
            let owed = items(&in_list["payable"]).find(|money| money["currency"] == currency);
            let owed = owed.map_or(0, |money| whole(&money["amount"]));
            link.named(same(
                ("list of partners", currency),
                owed,
                book.debt_before(Day::MAX, currency),
            ))?;
        }
    }
    same_balances(
        "all suppliers",
        &list["totals"],
        i64::try_from(links.len()).unwrap(),
        book,
    )
}

/// The invoices and sums of this many suppliers together, of which nothing may be on its way.
pub fn all_suppliers(office: &Office, suppliers: usize, book: &Book) -> Outcome {
    let sums = office.call(json!({ "call": "account-balances", "side": "supplier" }))?;
    same("amounts are missing", sums["is_incomplete"].as_bool(), Some(false))?;
    same_balances(
        "all suppliers",
        &sums["totals"],
        i64::try_from(suppliers).unwrap(),
        book,
    )?;
    let list = office.call(json!({ "call": "payables", "unpaid": false, "text": "", "offset": 0, "limit": 500 }))?;
    let invoices = (0..suppliers).flat_map(|_| 0..book.invoices.len());
    same_invoices("all suppliers", &list["rows"], invoices, book)
}

/// It leaves out the invoices of members.
fn released_list(office: &Office, links: &[Link<'_>], book: &Book) -> Outcome {
    let list =
        office.call(json!({ "call": "supplier-invoices", "unpaid": true, "text": "", "offset": 0, "limit": 500 }))?;
    let shown = items(&list["rows"]).map(|row| (text(&row["invoice"]["number"]), whole(&row["invoice"]["open"])));
    let modelled = links
        .iter()
        .filter(|link| !link.is_member)
        .flat_map(|_| unsettled(book));
    same_rows("supplier-invoices", shown.filter(|(_, open)| *open != 0), modelled)
}

fn export(office: &Office, links: &[Link<'_>], book: &Book) -> Outcome {
    let file = office
        .call(json!({ "call": "payables-export", "unpaid": true, "text": "", "format": "xlsx", "language": "en" }))?;
    let sheet = first_sheet(&file);
    let column = sheet
        .headers()
        .unwrap_or_default()
        .iter()
        .position(|header| header == "Balance");
    let column = column.ok_or("the export has no open amounts")?;
    let shown = sheet.rows().filter_map(|row| {
        let number = row
            .iter()
            .map(ToString::to_string)
            .find(|cell| cell.starts_with("INV-"))?;
        Some((number, cents(&row[column]).filter(|open| *open != 0)?))
    });
    same_rows("export", shown, links.iter().flat_map(|_| unsettled(book)))
}

fn home(office: &Office, links: &[Link<'_>], book: &Book) -> Outcome {
    const CODES: [&str; 3] = ["supplier-refund", "supplier-invoice", "supplier-invoice-overdue"];
    let home = office.call(json!({ "call": "home" }))?;
    let entries = Vec::from_iter(
        ["now", "waiting", "watch"]
            .into_iter()
            .flat_map(|column| items(&home[column])),
    );
    let is_reminder = |entry: &Value| CODES.into_iter().any(|code| entry["code"] == code);
    let shown = entries.iter().filter(|entry| is_reminder(entry)).map(|entry| {
        let digits = text(&entry["names"]["amount"]["en"]).replace(|sign: char| !sign.is_ascii_digit(), "");
        (
            text(&entry["code"]),
            text(&entry["values"]["invoice"]),
            digits.parse::<i64>().ok(),
        )
    });
    let mut modelled = Vec::new();
    for link in links {
        for (at, invoice) in book.invoices.iter().enumerate() {
            let open = book.open(at);
            // A member's invoice may ask for its answer or first payment in place of a reminder.
            let is_asked = link
                .seller
                .filter(|_| link.channel == Channel::Member)
                .is_some_and(|seller| {
                    let subject = seller.numbered("invoice", &book.number(at));
                    let about = Vec::from_iter(entries.iter().filter(|entry| entry["subject"] == subject));
                    !about.is_empty() && !about.iter().any(|entry| is_reminder(entry))
                });
            if open < 0 || (open > 0 && !is_asked) {
                let code = CODES[if open < 0 { 0 } else { 1 + invoice.age.min(1) }];
                modelled.push((code.to_owned(), book.number(at), Some(open.abs())));
            }
        }
    }
    same_rows("Home", shown, modelled)
}
