//! Checks the arithmetic and line numbering within each document.
//!
//! Orders and declarations share the checks of lines and totals. Each comparison allows for rounding to the currency's
//! minor unit, such as a cent. A finding names its field by a path such as `orders.0.lines.2.total`.

use super::Checker;
use super::pairs::line_number;
use crate::trade_documents::TradeDocuments;
use formats::decimal::Decimal;
use systems::shared::money::minor_digits;

/// The amounts that orders and declarations have in common.
struct PricedDocument<'a> {
    path: String,
    currency: Option<&'a str>,
    goods: Option<Decimal>,
    discount: Decimal,
    tax: Decimal,
    rows: Vec<PricedLine<'a>>,
    /// Whether this is a declaration: gifts need a customs value, but have no price in an order.
    is_declaration: bool,
}

struct PricedLine<'a> {
    number: Option<u32>,
    quantity: Option<Decimal>,
    price: Option<Decimal>,
    total: Option<Decimal>,
    currency: Option<&'a str>,
}

pub(super) fn check(checker: &mut Checker<'_>) {
    for priced in priced_documents(checker.documents) {
        check_numbering(checker, &priced);
        for (at, row) in priced.rows.iter().enumerate() {
            check_line(checker, &priced, at, row);
        }
        check_total(checker, &priced);
    }
    check_order_totals(checker);
    check_positive(checker);
}

/// Checks that goods, freight, tax and discount add up to each order's total.
fn check_order_totals(checker: &mut Checker<'_>) {
    for (at, order) in checker.documents.orders.iter().enumerate() {
        let (Some(goods), Some(freight), Some(total)) = (order.goods, order.freight, order.total) else {
            continue;
        };
        let tax = order.tax.unwrap_or_default();
        let discount = order.discount.unwrap_or_default();
        // Where shops show prices with tax, it is in the goods already.
        let sums = [goods + freight + tax - discount, goods + freight - discount];
        let near = |sum: &Decimal| sum.abs_diff(total) <= minor_unit(order.currency.as_deref());
        if !sums.iter().any(near) {
            checker
                .report_contradiction("arithmetic.paid", format!("orders.{at}.total"))
                .with_money("sum", sums[0], order.currency.as_deref())
                .with_money("total", total, order.currency.as_deref());
        }
    }
}

/// Converts order lines or declared lines, which are different types with the same fields.
macro_rules! rows {
    ($lines:expr) => {{
        let rows = $lines.iter().map(|line| PricedLine {
            number: line.number,
            quantity: line.quantity,
            price: line.price,
            total: line.total,
            currency: line.currency.as_deref(),
        });
        rows.collect()
    }};
}

fn priced_documents(documents: &TradeDocuments) -> Vec<PricedDocument<'_>> {
    let orders = documents.orders.iter().enumerate().map(|(at, order)| PricedDocument {
        path: format!("orders.{at}"),
        currency: order.currency.as_deref(),
        goods: order.goods,
        discount: order.discount.unwrap_or_default(),
        tax: order.tax.unwrap_or_default(),
        rows: rows!(order.lines),
        is_declaration: false,
    });
    let declaration = documents.declaration.iter().map(|document| PricedDocument {
        path: "declaration".to_owned(),
        currency: document.currency.as_deref(),
        goods: document.goods,
        discount: Decimal::ZERO,
        tax: Decimal::ZERO,
        rows: rows!(document.lines),
        is_declaration: true,
    });
    orders.chain(declaration).collect()
}

/// Checks that numbered lines run from 1 without gaps or duplicates.
fn check_numbering(checker: &mut Checker<'_>, priced: &PricedDocument<'_>) {
    let numbers = priced.rows.iter().map(|row| row.number);
    let mut sorted: Vec<u32> = numbers.clone().flatten().collect();
    sorted.sort_unstable();
    let complete = sorted.len() == priced.rows.len() && (1..).zip(&sorted).all(|(wanted, number)| wanted == *number);
    if !complete && !sorted.is_empty() {
        let found = numbers
            .take(12)
            .map(|number| number.map_or("–".to_owned(), |number| number.to_string()));
        checker
            .report_contradiction("numbering.gap", format!("{}.lines", priced.path))
            .with_arg("found", found.collect::<Vec<_>>().join(", "));
    }
}

/// Checks a line's currency, and that quantity times price gives its total. No figure may be negative, nor the quantity
/// zero. A declared total of zero is a gift that lacks its customs value.
fn check_line(checker: &mut Checker<'_>, priced: &PricedDocument<'_>, at: usize, row: &PricedLine<'_>) {
    let path = format!("{}.lines.{at}", priced.path);
    let number = line_number(row.number, at);
    let currency = row.currency.or(priced.currency);
    if let (Some(line), Some(whole)) = (row.currency, priced.currency)
        && currency_code(line) != currency_code(whole)
    {
        checker
            .report_contradiction("currency.line", format!("{path}.currency"))
            .against(format!("{}.currency", priced.path))
            .with_arg("line", number)
            .with_arg("one", line)
            .with_arg("other", whole);
    }
    for (name, value) in [("quantity", row.quantity), ("price", row.price), ("total", row.total)] {
        let Some(value) = value else { continue };
        if value < Decimal::ZERO || (value == Decimal::ZERO && name == "quantity") {
            checker
                .report_contradiction("zero.line", format!("{path}.{name}"))
                .with_arg("line", number)
                .with_figure("value", value);
        } else if value == Decimal::ZERO && name == "total" && priced.is_declaration {
            checker
                .report_missing("zero.gift", format!("{path}.{name}"))
                .with_arg("line", number);
        }
    }
    if let (Some(quantity), Some(price), Some(total)) = (row.quantity, row.price, row.total) {
        let right = quantity.times(price);
        let error = right.abs_diff(total);
        // A price of 3.33 may be a third of 10.00, so allow half of its last digit per piece.
        let rounded = quantity
            .times(price.last_digit_unit(minor_unit(currency)))
            .abs_diff(Decimal::ZERO);
        // Doubling the error stands for halving the allowance.
        if error + error > rounded + minor_unit(currency) {
            checker
                .report_contradiction("arithmetic.line", format!("{path}.total"))
                .against(format!("{path}.price"))
                .with_arg("line", number)
                .with_figure("quantity", quantity)
                .with_money("price", price, currency)
                .with_money("right", right, currency)
                .with_money("total", total, currency);
        }
    }
}

fn check_total(checker: &mut Checker<'_>, priced: &PricedDocument<'_>) {
    let totals: Option<Vec<Decimal>> = priced.rows.iter().map(|row| row.total).collect();
    let (Some(totals), Some(goods)) = (totals.filter(|totals| !totals.is_empty()), priced.goods) else {
        return;
    };
    let sum: Decimal = totals.iter().copied().sum();
    // Each line may have been rounded by itself, so allow half a minor unit per line.
    let lines = u32::try_from(totals.len()).unwrap_or(u32::MAX);
    let rounded = minor_unit(priced.currency).times(lines.into());
    let near = |goods: Decimal| sum.abs_diff(goods) + sum.abs_diff(goods) <= rounded;
    // Lines may show prices before the discount, and with tax.
    let sums = [Decimal::ZERO, priced.discount].map(|more| [goods + more, goods + more + priced.tax]);
    if !sums.into_iter().flatten().any(near) {
        checker
            .report_contradiction("arithmetic.sum", format!("{}.goods", priced.path))
            .with_money("sum", sum, priced.currency)
            .with_money("total", goods, priced.currency);
    }
}

/// Checks that payments and masses are positive.
fn check_positive(checker: &mut Checker<'_>) {
    let documents = checker.documents;
    let payments = documents.payments.iter().enumerate();
    let mut cells: Vec<(String, Option<Decimal>)> = payments
        .map(|(at, payment)| (format!("payments.{at}.amount"), payment.amount))
        .collect();
    cells.extend(
        documents
            .waybill
            .iter()
            .map(|waybill| ("waybill.gross".to_owned(), waybill.gross)),
    );
    if let Some(declaration) = &documents.declaration {
        cells.push(("declaration.gross".to_owned(), declaration.gross));
        cells.push(("declaration.net".to_owned(), declaration.net));
        for (at, line) in declaration.lines.iter().enumerate() {
            cells.push((format!("declaration.lines.{at}.net"), line.net));
            cells.push((format!("declaration.lines.{at}.gross"), line.gross));
        }
    }
    for (field, value) in cells {
        if let Some(value) = value.filter(|value| *value <= Decimal::ZERO) {
            checker
                .report_contradiction("zero.cell", field)
                .with_figure("value", value);
        }
    }
}

/// Normalises a currency name to its ISO code.
pub(super) fn currency_code(currency: &str) -> String {
    let code = currency.trim().to_uppercase();
    match code.as_str() {
        "RMB" | "CNH" | "人民币" | "元" => "CNY".to_owned(),
        "€" | "EURO" | "EUROS" => "EUR".to_owned(),
        _ => code,
    }
}

/// The smallest amount of a currency; cents where none is named.
pub(super) fn minor_unit(currency: Option<&str>) -> Decimal {
    let digits = minor_digits(&currency.map(currency_code).unwrap_or_default());
    Decimal::from_minor(1, digits.into())
}
