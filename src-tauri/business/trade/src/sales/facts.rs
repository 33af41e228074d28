//! Reads what the list of orders shows beside a row: date, amount, delay and the customer's reference.

use super::deadline::due_day;
use crate::consumers;
use crate::orders::query::{prices_and_terms, terms_record};
use base::error::{ErrorCode, Result};
use ledger::Subject;
use systems::shared::money::Money;
use systems::view::{OrderView, Row};
use systems::{Payload, RowStatus};
use workspace::open_ledger::Workspace;
use workspace::query::list_types::TradeFacts;
use workspace::query::pending::PendingView;
use workspace::query::timeline::DecodedRecord;
use workspace::query::view_types::View;
use workspace::query::{days, views};

/// The other side's number for an order.
pub fn order_reference(pending: &PendingView<'_>, order: &Subject) -> Result<Option<String>> {
    Ok(read(pending, order, &Row::from_subject(order))?.reference)
}

/// The facts of an order; empty if it is not here in full.
pub(crate) fn read(pending: &PendingView<'_>, order: &Subject, row: &Row) -> Result<TradeFacts> {
    let Some(found) = pending.find(order)? else {
        return Ok(TradeFacts::default());
    };
    if let Some(known) = consumers::read_found(pending, order, &found)? {
        return Ok(consumers::derive::facts_of(&known.sale));
    }
    match views::build_view(pending, order, &found.entry, &found.records)? {
        Some(View::Order(view)) => of_view(pending.workspace, &view, &found.records, row),
        _ => Ok(TradeFacts::default()),
    }
}

/// Whether goods were rejected and are not yet replaced. The ledger counts them as received.
pub(crate) fn lacks_rejected_goods(view: &OrderView) -> bool {
    view.lines.iter().any(|line| {
        let unit = line.ordered.unit;
        let rejected = line.rejected.millionths_in(unit);
        let accepted = line.received.millionths_in(unit) - rejected;
        rejected > 0 && accepted < line.ordered.millionths_in(unit)
    })
}

/// The facts of a view and of the records that it was built from.
pub(crate) fn of_view(
    workspace: &Workspace,
    view: &OrderView,
    records: &[DecodedRecord],
    row: &Row,
) -> Result<TradeFacts> {
    // The order dates from the record that placed it. A mere quotation has none, and dates from its first record.
    let is_placing = |record: &&DecodedRecord| matches!(record.payload, Payload::Ordered(_) | Payload::OrderEntered(_));
    let Some(placed) = records.iter().rfind(is_placing).or(records.first()) else {
        return Ok(TradeFacts::default());
    };
    let priced = terms_record(view, records).unwrap_or(placed.stored.record.id());
    let (prices, terms) = prices_and_terms(workspace, &priced, view.lines.len())?;
    // An error is only noted, so that an order with a damaged shipment still shows its amount and date.
    let deadline = due_day(workspace, row, view);
    let due = deadline.as_ref().ok().copied().flatten();
    let days_late = due.and_then(|due| u32::try_from((days::today(workspace) - due).num_days()).ok());
    // The order has prices, but they are encrypted and this device cannot read them.
    let lacks_prices = view.prices.is_some() && prices.is_none();
    let unreadable = if lacks_prices {
        Some(ErrorCode::DetailsNotHere.into())
    } else {
        deadline.err()
    };
    let entered = terms.is_undated.is_none().then(|| days::signed_at(&placed.stored));
    // An order that is opened again has a deadline again.
    let delivery = (view.delivery.as_ref()).filter(|_| terms.is_due_unknown.is_none() || due.is_some());
    Ok(TradeFacts {
        with_rejections: (row.has_status(RowStatus::Received) && lacks_rejected_goods(view)).then_some(true),
        unreadable,
        date: terms.ordered.or(entered).map(|time| days::day_of(time).to_string()),
        amount: prices.filter(|_| !view.void).map(|prices| Money {
            amount: prices.total(),
            currency: prices.currency,
        }),
        days_late: days_late.filter(|days| *days > 0),
        reference: terms.reference,
        due: delivery.map(|delivery| delivery.by.to_string()),
        ..TradeFacts::default()
    })
}
