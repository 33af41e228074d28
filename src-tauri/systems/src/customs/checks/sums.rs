//! Each paper by itself: does it add up?

use super::Desk;
use super::pairs::number;
use crate::customs::papers::{Decimal, Papers};
use crate::shared::money::minor_digits;

/// What orders and declarations have in common.
struct Account<'a> {
    path: String,
    currency: Option<&'a str>,
    goods: Option<Decimal>,
    discount: Decimal,
    tax: Decimal,
    rows: Vec<Row<'a>>,
    /// Gifts have a value at the border, but none in an order.
    declared: bool,
}

struct Row<'a> {
    number: Option<u32>,
    quantity: Option<Decimal>,
    price: Option<Decimal>,
    total: Option<Decimal>,
    currency: Option<&'a str>,
}

pub(super) fn check(desk: &mut Desk<'_>) {
    for account in accounts(desk.papers) {
        numbering(desk, &account);
        for (at, row) in account.rows.iter().enumerate() {
            line(desk, &account, at, row);
        }
        total(desk, &account);
    }
    for (at, order) in desk.papers.orders.iter().enumerate() {
        let (Some(goods), Some(freight), Some(total)) = (order.goods, order.freight, order.total) else {
            continue;
        };
        let (tax, discount) = (order.tax.unwrap_or_default(), order.discount.unwrap_or_default());
        // Where shops show prices with tax, it is in the goods already.
        let sums = [goods + freight + tax - discount, goods + freight - discount];
        let near = |sum: &Decimal| sum.apart(total) <= smallest(order.currency.as_deref());
        if !sums.iter().any(near) {
            desk.wrong("arithmetic.paid", format!("orders.{at}.total"))
                .with_figure("sum", sums[0])
                .with_figure("total", total);
        }
    }
    not_positive(desk);
}

macro_rules! rows {
    ($lines:expr) => {{
        let rows = $lines.iter().map(|line| Row {
            number: line.number,
            quantity: line.quantity,
            price: line.price,
            total: line.total,
            currency: line.currency.as_deref(),
        });
        rows.collect()
    }};
}

fn accounts(papers: &Papers) -> Vec<Account<'_>> {
    let orders = papers.orders.iter().enumerate().map(|(at, order)| Account {
        path: format!("orders.{at}"),
        currency: order.currency.as_deref(),
        goods: order.goods,
        discount: order.discount.unwrap_or_default(),
        tax: order.tax.unwrap_or_default(),
        rows: rows!(order.lines),
        declared: false,
    });
    let declaration = papers.declaration.iter().map(|paper| Account {
        path: "declaration".to_owned(),
        currency: paper.currency.as_deref(),
        goods: paper.goods,
        discount: Decimal::ZERO,
        tax: Decimal::ZERO,
        rows: rows!(paper.lines),
        declared: true,
    });
    orders.chain(declaration).collect()
}

/// Lines that are numbered are numbered from 1, each once.
fn numbering(desk: &mut Desk<'_>, account: &Account<'_>) {
    let numbers = account.rows.iter().map(|row| row.number);
    let mut sorted: Vec<u32> = numbers.clone().flatten().collect();
    sorted.sort_unstable();
    let complete = sorted.len() == account.rows.len() && (1..).zip(&sorted).all(|(wanted, number)| wanted == *number);
    if !complete && !sorted.is_empty() {
        let found = numbers
            .take(12)
            .map(|number| number.map_or("–".to_owned(), |number| number.to_string()));
        desk.wrong("numbering.gap", format!("{}.lines", account.path))
            .with("found", found.collect::<Vec<_>>().join(", "));
    }
}

fn line(desk: &mut Desk<'_>, account: &Account<'_>, at: usize, row: &Row<'_>) {
    let path = format!("{}.lines.{at}", account.path);
    let number = number(row.number, at);
    let currency = row.currency.or(account.currency);
    if let (Some(line), Some(whole)) = (row.currency, account.currency)
        && coin(line) != coin(whole)
    {
        desk.wrong("currency.line", format!("{path}.currency"))
            .against(format!("{}.currency", account.path))
            .with("line", number)
            .with("one", line)
            .with("other", whole);
    }
    for (name, value) in [("quantity", row.quantity), ("price", row.price), ("total", row.total)] {
        let Some(value) = value else { continue };
        if value < Decimal::ZERO || (value == Decimal::ZERO && name == "quantity") {
            desk.wrong("zero.line", format!("{path}.{name}"))
                .with("line", number)
                .with_figure("value", value);
        } else if value == Decimal::ZERO && name == "total" && account.declared {
            desk.missing("zero.gift", format!("{path}.{name}")).with("line", number);
        }
    }
    if let (Some(quantity), Some(price), Some(total)) = (row.quantity, row.price, row.total) {
        let right = quantity.times(price);
        // A price of 3.33 may stand for a third of 10.00: it is right to half of its last digit, for each piece.
        let rounded = quantity.times(price.finest(smallest(currency))).apart(Decimal::ZERO);
        if right.apart(total) + right.apart(total) > rounded + smallest(currency) {
            desk.wrong("arithmetic.line", format!("{path}.total"))
                .against(format!("{path}.price"))
                .with("line", number)
                .with_figure("quantity", quantity)
                .with_figure("price", price)
                .with_figure("right", right)
                .with_figure("total", total);
        }
    }
}

fn total(desk: &mut Desk<'_>, account: &Account<'_>) {
    let totals: Option<Vec<Decimal>> = account.rows.iter().map(|row| row.total).collect();
    let (Some(totals), Some(goods)) = (totals.filter(|totals| !totals.is_empty()), account.goods) else {
        return;
    };
    let sum: Decimal = totals.iter().copied().sum();
    // Each line may have been rounded by itself.
    let lines = u32::try_from(totals.len()).unwrap_or(u32::MAX);
    let rounded = smallest(account.currency).times(lines.into());
    let near = |goods: Decimal| sum.apart(goods) + sum.apart(goods) <= rounded;
    // Lines may show prices before the discount, and with tax.
    let sums = [Decimal::ZERO, account.discount].map(|more| [goods + more, goods + more + account.tax]);
    if !sums.into_iter().flatten().any(near) {
        desk.wrong("arithmetic.sum", format!("{}.goods", account.path))
            .with_figure("sum", sum)
            .with_figure("total", goods);
    }
}

/// Amounts, masses and payments are more than nothing.
fn not_positive(desk: &mut Desk<'_>) {
    let papers = desk.papers;
    let payments = papers.payments.iter().enumerate();
    let mut cells: Vec<(String, Option<Decimal>)> = payments
        .map(|(at, payment)| (format!("payments.{at}.amount"), payment.amount))
        .collect();
    cells.extend(
        papers
            .waybill
            .iter()
            .map(|waybill| ("waybill.gross".to_owned(), waybill.gross)),
    );
    if let Some(declaration) = &papers.declaration {
        cells.push(("declaration.gross".to_owned(), declaration.gross));
        cells.push(("declaration.net".to_owned(), declaration.net));
        for (at, line) in declaration.lines.iter().enumerate() {
            cells.push((format!("declaration.lines.{at}.net"), line.net));
            cells.push((format!("declaration.lines.{at}.gross"), line.gross));
        }
    }
    for (field, value) in cells {
        if let Some(value) = value.filter(|value| *value <= Decimal::ZERO) {
            desk.wrong("zero.cell", field).with_figure("value", value);
        }
    }
}

/// A currency under its ISO name, however people write it.
pub(super) fn coin(currency: &str) -> String {
    let code = currency.trim().to_uppercase();
    match code.as_str() {
        "RMB" | "CNH" | "人民币" | "元" => "CNY".to_owned(),
        "€" | "EURO" | "EUROS" => "EUR".to_owned(),
        _ => code,
    }
}

/// The smallest amount of a currency; cents where none is named.
pub(super) fn smallest(currency: Option<&str>) -> Decimal {
    let digits = minor_digits(&currency.map(coin).unwrap_or_default());
    Decimal::of_minor(1, digits.into())
}
