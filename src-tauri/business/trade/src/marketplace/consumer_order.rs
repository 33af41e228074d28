//! Lists a consumer's order in the read model, with its total, its net sales and its tasks on Home. Each relation files
//! the order for one list or search: by stage, shop, tracking page, tracking number, words and day of shipping.

use crate::consumers::derive::{UNREADABLE, derived_order, facts_of};
use crate::consumers::roles::{
    PARCEL_PAGE, PARCEL_SHIPPED_ON, PARCEL_SHOP, PARCEL_STAGE, PARCEL_TRACKING, PARCEL_WORDS,
};
use crate::consumers::types::ParcelStage;
use crate::consumers::{net_sales, search, tracking_key};
use crate::dispatches::{excess, unknown};
use crate::orders::roles::{CONSUMER, ORDER_KIND};
use base::error::Result;
use chrono::{Datelike as _, NaiveDate};
use ledger::DAY_MILLIS;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::system::HomeColumn;
use workspace::query::days;
use workspace::read_model::Derivation;

/// For how long after shipping a cancelled parcel may still be stopped.
const STOPPABLE_MILLIS: i64 = 14 * DAY_MILLIS;
/// For how long after shipping a parcel may come back from an outdated address.
const RETURNABLE_MILLIS: i64 = 60 * DAY_MILLIS;

pub(crate) fn order(derivation: &Derivation<'_>) -> Result<()> {
    let relate = |role, target: &str, rank| derivation.relate_ranked(role, target, rank, None);
    relate(ORDER_KIND, CONSUMER, 0);
    // An order that cannot be read is still listed, so that it is not overlooked.
    let read = derived_order(derivation).inspect_err(|_| {
        relate(PARCEL_STAGE, "all", 0);
        relate(PARCEL_STAGE, UNREADABLE, 0);
    });
    let Some(order) = read? else { return Ok(()) };
    let sale = &order.sale;
    let numbers = &order.numbers;
    let day: NaiveDate = days::parse_day(&sale.ordered_on, "ordered")?;
    let rank = i64::from(day.num_days_from_ce());
    relate(PARCEL_STAGE, "all", rank);
    relate(PARCEL_STAGE, order.stage.name(), rank);
    relate(PARCEL_SHOP, order.shop.as_str(), rank);
    for token in order.page_aliases.iter().chain([&sale.page_token]) {
        relate(PARCEL_PAGE, token, 0);
    }
    for number in numbers.tracking.iter().chain(&numbers.last_mile_tracking) {
        relate(PARCEL_TRACKING, &tracking_key(number), -rank);
    }
    relate(PARCEL_WORDS, &search::indexed_text(&order), 0);
    if let Some(at) = order.shipped_at {
        relate(PARCEL_SHIPPED_ON, &days::day_of(at).to_string(), rank);
        let paid = order.paid_sale();
        let is_open = order.stage == ParcelStage::Shipped && !order.is_replaced() && !paid.is_called_off();
        // The consumer has changed the address after the parcel left.
        if is_open && order.new_address().is_some() && !derivation.is_past(at.plus_millis(RETURNABLE_MILLIS)) {
            derivation.add_task(HomeColumn::Now, home_entry("parcel-new-address", None, None, &[]));
        }
        // The consumer has cancelled after the parcel left, and no return is booked yet.
        let is_unwanted = order.stage == ParcelStage::Shipped && paid.is_called_off() && paid.refunded_here == 0;
        if is_unwanted && !derivation.is_past(at.plus_millis(STOPPABLE_MILLIS)) {
            derivation.add_task(HomeColumn::Now, home_entry("parcel-cancelled", None, None, &[]));
        }
    }
    if !order.conflicts.is_empty() {
        derivation.add_task(HomeColumn::Now, home_entry("parcel-conflict", None, None, &[]));
    }
    unknown::derive_order(derivation, &order)?;
    excess::derive_parcels(derivation, order.parcels.len())?;
    derivation.set_facts(facts_of(sale), None);
    net_sales::derive(derivation, &order, day)
}
