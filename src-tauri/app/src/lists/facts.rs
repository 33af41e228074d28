//! Reads what a list shows beside a table's row: its date, amounts, delay and references.

use base::convert::parse_subject;
use base::error::{ErrorCode, Result, UserError};
use chrono::NaiveDate;
use finance::lending::query::figures;
use ledger::Subject;
use systems::Payload;
use systems::shared::money::Money;
use systems::view::Row;
use trade::billing::query::invoice::read_invoice;
use trade::sales::query::prices_and_terms;
use workspace::query::list_types::{Table, TradeFacts};
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::query::{days, names, views};

/// Whether a column is sorted by [`sort_key`].
pub(super) fn sorts(table: Table, column: &str) -> bool {
    (table, column) != (Table::Shipments, "date")
        && matches!(
            (table, column),
            (_, "date" | "amount" | "balance" | "days_late" | "order" | "container")
                | (Table::Orders | Table::Shipments, "reference")
                | (Table::Invoices, "bill_of_lading")
        )
}

/// Amounts are grouped by currency.
pub(super) fn sort_key(column: &str, row: &Row, facts: TradeFacts) -> Option<(String, i64)> {
    let money = |money: Money| (money.currency, money.amount);
    let text = match column {
        "amount" => return facts.amount.map(money),
        "balance" => return facts.balance.map(money),
        "days_late" => return facts.days_late.map(|days| (String::new(), days.into())),
        "order" => facts.order,
        "container" => facts.container,
        "reference" => facts.reference,
        "bill_of_lading" => facts.bill_of_lading,
        _ => facts.date.or_else(|| Some(row.at.clone())),
    };
    text.map(|text| (text, 0))
}

/// The day by which a row belongs to a period; for one without a date of its own, that of its last change.
/// `None` if it cannot be read.
pub(super) fn date_of(pending: &PendingView<'_>, row: &Row) -> Option<NaiveDate> {
    let facts = read(pending, row);
    let date = facts.date.and_then(|date| date.parse().ok());
    date.or_else(|| facts.unreadable.is_none().then(|| days::day_of_text(&row.at)))
}

/// The facts of a row. What this device cannot read is marked, so that one row does not fail the list.
pub(super) fn read(pending: &PendingView<'_>, row: &Row) -> TradeFacts {
    let facts = parse_subject(&row.subject).and_then(|subject| match row.r#type.as_str() {
        "invoice" => of_invoice(pending, &subject),
        "shipment" => of_shipment(pending, row),
        "order" | "lot" => of_view(pending, &subject, row),
        "finance" | "loan" | "guarantee" => of_lending(pending, &subject),
        _ => Ok(TradeFacts::default()),
    });
    facts.unwrap_or_else(|error| TradeFacts {
        unreadable: Some(error),
        ..TradeFacts::default()
    })
}

fn not_here_if(is_missing: bool) -> Option<UserError> {
    is_missing.then(|| ErrorCode::DetailsNotHere.into())
}

/// Days by which an open order or shipment is late, or will be by its ETA.
fn days_late(pending: &PendingView<'_>, row: &Row) -> Option<u32> {
    let is_open = match row.r#type.as_str() {
        "order" => row.status == "agreed",
        _ => !matches!(row.status.as_str(), "delivered" | "cancelled"),
    };
    let [due, expected] = [&row.due, &row.expected].map(|time| time.as_deref().map(days::day_of_text));
    let arrival = days::today(pending.workspace).max(expected.unwrap_or(NaiveDate::MIN));
    let late = u32::try_from((arrival - due.or(expected)?).num_days()).ok();
    late.filter(|days| is_open && *days > 0)
}

fn of_invoice(pending: &PendingView<'_>, subject: &Subject) -> Result<TradeFacts> {
    let (workspace, sheet) = (pending.workspace, read_invoice(pending, subject)?);
    let shipment = sheet
        .billed
        .as_ref()
        .and_then(|billed| billed.shipment.as_ref()?.parse().ok());
    let shipment = shipment.map(|shipment| names::row(workspace, &shipment)).transpose()?;
    let balance = sheet.balance.as_ref();
    let complete = balance.filter(|_| sheet.is_incomplete.is_none());
    let money = |amount: i64, currency: &str| Money {
        amount,
        currency: currency.to_owned(),
    };
    Ok(TradeFacts {
        amount: balance.map(|balance| money(balance.total, &balance.currency)),
        unreadable: not_here_if(sheet.is_incomplete.is_some()),
        balance: complete.map(|balance| money(balance.open, &balance.currency)),
        days_late: complete.map(|balance| balance.days_late).filter(|days| *days > 0),
        order: Some(names::row(workspace, &parse_subject(&sheet.order)?)?.number),
        container: shipment.as_ref().and_then(|shipment| shipment.code.clone()),
        bill_of_lading: shipment.and_then(|shipment| shipment.bill_of_lading),
        date: Some(sheet.day),
        ..TradeFacts::default()
    })
}

fn of_lending(pending: &PendingView<'_>, subject: &Subject) -> Result<TradeFacts> {
    let facts = figures::read(pending, subject)?.map(|figures| TradeFacts {
        // A guarantor need not state a value.
        unreadable: not_here_if(figures.amount.is_none() && !matches!(figures.view, View::Guarantee(_))),
        amount: figures.amount,
        balance: figures.outstanding,
        days_late: Some(figures.days_late).filter(|days| *days > 0),
        ..TradeFacts::default()
    });
    Ok(facts.unwrap_or_default())
}

fn joined(texts: impl Iterator<Item = String>) -> Option<String> {
    Some(texts.collect::<Vec<_>>().join(", ")).filter(|text| !text.is_empty())
}

fn of_shipment(pending: &PendingView<'_>, row: &Row) -> Result<TradeFacts> {
    let Some(transport) = &row.transport else {
        return Ok(TradeFacts::default());
    };
    let orders = transport.orders.iter().flatten();
    let orders: Vec<Subject> = orders.filter_map(|order| order.parse().ok()).collect();
    let mut references = Vec::new();
    if row.reference.is_none() {
        for order in &orders {
            references.extend(of_view(pending, order, &Row::from_subject(order))?.reference);
        }
    }
    Ok(TradeFacts {
        date: Some(transport.date.clone()),
        departed: transport.departed.clone(),
        planned: transport.planned.clone(),
        days_late: days_late(pending, row),
        order: joined(orders.iter().map(|order| Row::from_subject(order).number)),
        reference: (row.reference.clone()).or_else(|| joined(references.into_iter())),
        ..TradeFacts::default()
    })
}

fn of_view(pending: &PendingView<'_>, subject: &Subject, row: &Row) -> Result<TradeFacts> {
    let mut facts = TradeFacts::default();
    let Some(found) = pending.find_with_outbox(subject)? else {
        return Ok(facts);
    };
    let Some(first) = found.records.first() else {
        return Ok(facts);
    };
    let date = match views::build_view(pending, subject, &found.entry, &found.records)? {
        Some(View::Lot(lot)) => days::day_of_event(&lot.at),
        Some(View::Order(order)) => {
            let mut records = found.records.iter();
            let placed = records.rfind(|one| matches!(one.payload, Payload::Ordered(_) | Payload::OrderEntered(_)));
            let placed = &placed.unwrap_or(first).stored;
            let priced = order.prices.as_ref().and_then(|record| record.parse().ok());
            let record = priced.unwrap_or(placed.record.id());
            let (prices, terms) = prices_and_terms(pending.workspace, &record, order.lines.len())?;
            facts.unreadable = not_here_if(order.prices.is_some() && prices.is_none());
            facts.amount = prices.map(|prices| Money {
                amount: prices.total(),
                currency: prices.currency,
            });
            (facts.reference, facts.days_late) = (terms.reference, days_late(pending, row));
            facts.due = order.delivery.map(|delivery| delivery.by.to_string());
            days::day_of(terms.ordered.unwrap_or(days::signed_at(placed)))
        }
        _ => return Ok(facts),
    };
    facts.date = Some(date.to_string());
    Ok(facts)
}
