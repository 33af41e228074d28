//! Reads what the list shows beside a shipment's row: its dates, delay, orders and references.

use base::error::Result;
use chrono::NaiveDate;
use ledger::Subject;
use systems::view::Row;
use trade::sales::facts::order_reference;
use workspace::query::list_types::TradeFacts;
use workspace::query::pending::PendingView;
use workspace::query::{days, names};

/// The later of an open shipment's agreed date and its ETA.
pub(super) fn delay_grows_after(row: &Row) -> Option<NaiveDate> {
    let is_open = !matches!(row.status.as_str(), "delivered" | "cancelled");
    let times = row.due.iter().chain(&row.expected).filter(|_| is_open);
    times.map(|time| days::day_of_text(time)).max()
}

/// Days by which an open shipment is late, or will be by its ETA.
fn days_late(row: &Row, today: NaiveDate) -> Option<u32> {
    let arrival = delay_grows_after(row)?.max(today);
    let deadline = days::day_of_text(row.due.as_ref().or(row.expected.as_ref())?);
    u32::try_from((arrival - deadline).num_days())
        .ok()
        .filter(|days| *days > 0)
}

fn joined(texts: &[String]) -> Option<String> {
    Some(texts.join(", ")).filter(|text| !text.is_empty())
}

pub(super) fn read(pending: &PendingView<'_>, row: &Row) -> Result<TradeFacts> {
    let Some(transport) = &row.transport else {
        return Ok(TradeFacts::default());
    };
    let orders = transport.orders.iter().flatten();
    let orders: Vec<Subject> = orders.filter_map(|order| order.parse().ok()).collect();
    let mut references = Vec::from_iter(row.reference.clone());
    if references.is_empty() {
        for order in &orders {
            references.extend(order_reference(pending, order)?);
        }
    }
    Ok(TradeFacts {
        date: Some(transport.date.clone()),
        departed: transport.departed.clone(),
        planned: transport.planned.clone(),
        days_late: days_late(row, days::today(pending.workspace)),
        order: joined(&Vec::from_iter(orders.iter().map(names::number_of))),
        reference: joined(&references),
        ..TradeFacts::default()
    })
}
