//! Proposes an invoice's due date. With several orders or shipments the latest date counts, so no period is cut short.
//! Three things bear on it: the orders' payment terms, which count from the invoice, the departure or a later
//! milestone; their payment periods, which validators enforce as the earliest date; and the date on the invoice that a
//! correction replaces.

use super::Request;
use super::basis::Basis;
use crate::billing::query::due::{day_of_milestone, days_after_departure, departure};
use crate::billing::types::{DepartureBasis, DueDeparture};
use crate::orders::payment_terms::PaymentTerms;
use crate::orders::query::customer_terms;
use crate::orders::types::PaymentTrigger;
use crate::shipments::stated_route::main_mode;
use base::error::Result;
use chrono::{Days, NaiveDate};
use ledger::Subject;
use systems::marketplace::records::{AfterDeparture, PaymentPeriod};
use systems::shared::goods::PartyRef;
use workspace::query::{days, shipments};

/// Days from an invoice to a departure that has no date yet. The form and the guide state this number.
const DAYS_TO_DEPARTURE: u16 = 14;
/// A period that starts at noon ends on the same day with and without summer time.
const NOON_MILLIS: i64 = 12 * 60 * 60 * 1000;

pub(super) struct DueTerms {
    /// What the payment schedules give, or the replaced invoice stated.
    pub proposed: NaiveDate,
    /// Payment terms in free text that give no date. The user must then enter the due date.
    pub undated: Option<String>,
    /// What the orders' payment periods allow.
    pub earliest: NaiveDate,
    /// The departure that the proposal waits for.
    pub departure: Option<DueDeparture>,
    /// The payment period after departure, so that credit scores follow a departure that is later than expected.
    pub after_departure: Option<AfterDeparture>,
    pub period: Option<PaymentPeriod>,
}

/// A payment that waits for shipping documents.
struct Awaited {
    due: NaiveDate,
    departure: DueDeparture,
    period: Option<AfterDeparture>,
}

fn plus(day: NaiveDate, days: u16) -> NaiveDate {
    day.checked_add_days(Days::new(days.into())).unwrap_or(day)
}

/// The payment that is due `days` after a shipment's departure, for an invoice dated `day`.
fn awaited(request: &Request<'_>, shipment: Option<&Subject>, day: NaiveDate, days: u16) -> Result<Awaited> {
    let view = shipment
        .map(|shipment| shipments::shipment_view(&request.pending, shipment))
        .transpose()?;
    // A planned day that has passed without a departure says nothing about when the goods will leave.
    let known = view
        .as_ref()
        .and_then(departure)
        .filter(|(leaves, basis)| *basis == DepartureBasis::Recorded || *leaves >= day);
    let (leaves, basis) = known.unwrap_or_else(|| (plus(day, DAYS_TO_DEPARTURE), DepartureBasis::Assumed));
    // A recorded departure fixes the due date, so the record needs no period that follows the departure.
    let mode = view
        .as_ref()
        .and_then(main_mode)
        .filter(|_| basis != DepartureBasis::Recorded);
    Ok(Awaited {
        due: plus(leaves, days),
        departure: DueDeparture {
            day: leaves.to_string(),
            basis,
        },
        period: shipment
            .cloned()
            .zip(mode)
            .map(|(shipment, mode)| AfterDeparture { shipment, mode, days }),
    })
}

fn last_awaited(request: &Request<'_>, orders: &[Basis], day: NaiveDate) -> Result<Option<Awaited>> {
    let mut all = Vec::new();
    for basis in orders {
        if let Some(days) = days_after_departure(basis.terms.schedule.as_deref()) {
            if basis.shipments.is_empty() {
                all.push(awaited(request, None, day, days)?);
            }
            for shipment in &basis.shipments {
                all.push(awaited(request, Some(shipment), day, days)?);
            }
        }
    }
    Ok(all.into_iter().max_by_key(|awaited| awaited.due))
}

/// The due date of the replaced invoice, while its date stays and no order is added. An opening invoice, which was
/// issued outside this ledger, always keeps it.
fn former_due(request: &Request<'_>, orders: &[Basis], day: NaiveDate) -> Option<NaiveDate> {
    let kept = request.carried_over()?;
    let record = request.replaced?.invoiced.as_ref()?;
    let stays = kept.day == day.to_string() && orders.iter().all(|basis| basis.former.is_some());
    (stays || kept.opening).then(|| days::day_of(record.due))
}

/// The due date from payment terms in free text. A period after arrival or delivery gives a date only once every
/// shipment has got that far.
fn due_in_words(request: &Request<'_>, text: &str, shipped: &[Subject], day: NaiveDate) -> Result<Option<NaiveDate>> {
    let terms = PaymentTerms::parse(text);
    let Some((milestone, days)) = terms.as_ref().and_then(PaymentTerms::period_after) else {
        return Ok(terms.and_then(|terms| terms.due_day(day)));
    };
    let mut latest = None;
    for shipment in shipped {
        match day_of_milestone(&shipments::shipment_view(&request.pending, shipment)?, milestone) {
            None => return Ok(None),
            reached => latest = latest.max(reached),
        }
    }
    Ok(latest.and_then(|reached| reached.checked_add_days(Days::new(days.into()))))
}

/// The due days that count from the invoice, and terms in words that give none.
fn days_from_invoice(
    request: &Request<'_>,
    orders: &[Basis],
    buyer: &PartyRef,
    day: NaiveDate,
) -> Result<(Vec<NaiveDate>, Option<String>)> {
    // An order has its own copy of the terms, so the customer's usual ones apply only without an order.
    let usual = if orders.is_empty() {
        customer_terms(request.workspace, buyer)?
    } else {
        None
    };
    let agreed = orders
        .iter()
        .map(|basis| (&basis.terms.schedule, &basis.terms.payment_text, &basis.shipments[..]));
    let usual = usual
        .iter()
        .map(|usual| (&usual.schedule, &usual.payment_text, &[][..]));
    let mut days = Vec::new();
    let mut undated = None;
    for (schedule, text, shipped) in agreed.chain(usual) {
        let net = schedule.iter().flatten().filter(|part| part.due == PaymentTrigger::Net);
        days.extend(net.map(|part| plus(day, part.days)));
        if let (None, Some(text)) = (schedule, text) {
            match due_in_words(request, text, shipped, day)? {
                Some(due) => days.push(due),
                None => undated = Some(text.clone()),
            }
        }
    }
    Ok((days, undated))
}

pub(super) fn terms(request: &Request<'_>, orders: &[Basis], buyer: &PartyRef, day: NaiveDate) -> Result<DueTerms> {
    let workspace = request.workspace;
    // The payment period of a backdated invoice starts on its date.
    let start = if day < days::today(workspace) {
        days::start_of(day)?.time.plus_millis(NOON_MILLIS)
    } else {
        workspace.clock.now()
    };
    let periods = orders
        .iter()
        .map(|basis| basis.book.view.periods.map_or(0, |periods| periods.payment));
    let period = periods.max().map(|days| PaymentPeriod { start, days });
    // The rule counts days of 24 hours, which summer time may shift over midnight.
    let earliest = period.map_or(day, |period| days::day_of(period.end()).max(day));
    let (net, undated) = days_from_invoice(request, orders, buyer, day)?;
    let awaited = last_awaited(request, orders, day)?;
    let former = former_due(request, orders, day);
    let scheduled = net.into_iter().chain(awaited.as_ref().map(|awaited| awaited.due)).max();
    Ok(DueTerms {
        proposed: former.or(scheduled).map_or(earliest, |due| due.max(earliest)),
        undated: undated.filter(|_| former.is_none()),
        earliest,
        after_departure: awaited.as_ref().and_then(|awaited| awaited.period.clone()),
        departure: awaited.map(|awaited| awaited.departure).filter(|_| former.is_none()),
        period,
    })
}
