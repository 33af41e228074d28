//! Finds the departure from which terms against a B/L copy or a letter of credit count.

use crate::billing::types::{DepartureBasis, InvoiceSheet};
use crate::orders::payment_terms::Milestone;
use crate::orders::query::prices_and_terms;
use crate::orders::types::{Instalment, PaymentTrigger};
use crate::shipments::stated_route::main_mode;
use base::error::Result;
use chrono::{Days, NaiveDate};
use formats::gazetteer::is_same_place;
use ledger::Subject;
use systems::logistics::view::MovementKind;
use systems::view::ShipmentView;
use workspace::query::days::{day_of, day_of_event};
use workspace::query::pending::PendingView;
use workspace::query::shipments;
use workspace::query::view_types::View;
use workspace::reads::{Lookups, if_on_this_device};

/// The longest period that an order allows after the shipping documents; `None` if no instalment waits for them.
pub(crate) fn days_after_departure(schedule: Option<&[Instalment]>) -> Option<u16> {
    let instalments = schedule?.iter();
    instalments
        .filter(|instalment| matches!(instalment.due, PaymentTrigger::BlCopy | PaymentTrigger::LetterOfCredit))
        .map(|instalment| instalment.days)
        .max()
}

/// The recorded or else the planned departure of the main carriage.
pub(crate) fn departure(view: &ShipmentView) -> Option<(NaiveDate, DepartureBasis)> {
    let mode = main_mode(view)?;
    let main = view.legs.iter().find(|leg| leg.mode == mode)?;
    let departed = view.movements.iter().find(|movement| {
        movement.event == MovementKind::Departed && movement.mode.is_none_or(|mode| mode == main.mode)
    });
    match departed {
        Some(movement) => Some((day_of_event(&movement.at), DepartureBasis::Recorded)),
        None => Some((day_of(main.departs?), DepartureBasis::Planned)),
    }
}

/// The recorded day of the delivery, or of the arrival at the end of the main carriage.
pub(crate) fn day_of_milestone(view: &ShipmentView, milestone: Milestone) -> Option<NaiveDate> {
    let mode = main_mode(view)?;
    let port = &view.legs.iter().rfind(|leg| leg.mode == mode)?.to;
    let reached = view.movements.iter().rfind(|movement| match milestone {
        Milestone::Arrival => movement.event == MovementKind::Arrived && is_same_place(&movement.place, port),
        Milestone::Delivery => movement.event == MovementKind::Delivered,
    });
    reached.map(|movement| day_of_event(&movement.at))
}

/// An invoice's due date, counted from the departure of its goods, which may be later than the invoice expected.
/// `None` if the payment terms do not count from the departure, or if we cannot read the terms or the shipment.
pub fn due_by_departure(pending: &PendingView<'_>, invoice: &InvoiceSheet) -> Result<Option<NaiveDate>> {
    invoice.orders().try_fold(None, |latest: Option<NaiveDate>, order| {
        Ok(latest.max(due_of_order(pending, invoice, order)?))
    })
}

fn due_of_order(pending: &PendingView<'_>, invoice: &InvoiceSheet, order: &Subject) -> Result<Option<NaiveDate>> {
    Lookups::run(|lookups| {
        let part = invoice.billed.as_ref()?.part_of(order)?;
        // Not the order's sheet, whose products would become inputs of every invoice that was paid late.
        let View::Order(order) = lookups.value(pending.view(order))? else {
            return None;
        };
        let priced = order.prices.as_ref()?.parse().ok()?;
        let (_, terms) = lookups.value(if_on_this_device(prices_and_terms(
            pending.workspace,
            &priced,
            order.lines.len(),
        )))?;
        let days = days_after_departure(terms.schedule.as_deref())?;
        // The period counts from the last shipment that the invoice names, or else from the order's first.
        let shipment = match part.shipments.last() {
            Some(named) => named.shipment.parse().ok()?,
            None => order.shipments.first()?.subject.clone(),
        };
        let (day, _) = departure(&lookups.value(if_on_this_device(shipments::shipment_view(pending, &shipment)))?)?;
        day.checked_add_days(Days::new(days.into()))
    })
}
