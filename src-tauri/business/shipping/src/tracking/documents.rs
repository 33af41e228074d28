//! Compares the B/L and booking of a status event with those of a shipment, since containers are used again.
//!
//! An event that names our container under another bill of lading (B/L) is about another trip. A B/L number is a
//! *series* of letters and a *serial*. The carrier issues the *master* bill, and a forwarder the *house* bill.

use crate::journey::types::StatusEvent;
use systems::logistics::records::ShipmentPlanned;
use workspace::query::plan_fields::PlanFields;
use workspace::query::shipments::number_key;

/// The length of a carrier's code (SCAC).
const CARRIER_CODE_CHARS: usize = 4;

/// The numbers under which a shipment travels.
pub(super) struct Documents {
    bills: Vec<String>,
    bookings: Vec<String>,
    tracking: Option<String>,
    has_house_and_master: bool,
}

/// The letters before the first digit, and the rest without the letter that marks a part of a split B/L.
fn series_and_serial(number: &str) -> (String, String) {
    let mut series = number_key(number);
    let mut serial = series.split_off(series.find(char::is_numeric).unwrap_or(series.len()));
    if serial.ends_with(char::is_alphabetic) {
        serial.pop();
    }
    (series, serial)
}

/// Whether two numbers name one document. Sources add or omit the carrier's code, and append `-2` to a split's part.
pub(super) fn is_same_document(left: &str, right: &str) -> bool {
    let extends = |long: &str, short: &str| {
        let (series, serial) = series_and_serial(short);
        let is_short_with_code = |number: &str| {
            let (long_series, long_serial) = series_and_serial(number);
            let code = long_series.strip_suffix(&series);
            long_serial == serial && code.is_some_and(|code| code.len() <= CARRIER_CODE_CHARS)
        };
        let split = long.rsplit_once(['-', '/']);
        is_short_with_code(long) || split.is_some_and(|(whole, part)| part.len() <= 2 && is_short_with_code(whole))
    };
    extends(left, right) || extends(right, left)
}

/// Whether two numbers begin with the same four letters, or their letters differ only by a carrier's code.
pub(super) fn is_same_series(left: &str, right: &str) -> bool {
    let (left_series, left_serial) = series_and_serial(left);
    let (right_series, right_serial) = series_and_serial(right);
    let has_code = |long: &str, short: &str| {
        long.get(CARRIER_CODE_CHARS..) == Some(short) && (!short.is_empty() || left_serial.len() == right_serial.len())
    };
    let code = |series: &str| String::from_iter(series.chars().take(CARRIER_CODE_CHARS));
    code(&left_series) == code(&right_series)
        || has_code(&left_series, &right_series)
        || has_code(&right_series, &left_series)
}

/// The document numbers in a cell. An entry without a digit, such as `TBA`, is left out.
pub(super) fn listed(text: Option<&String>) -> Vec<String> {
    let parts = text
        .into_iter()
        .flat_map(|text| text.split(" / "))
        .flat_map(|text| text.split([',', ';', '，', '、', '\n']));
    parts
        .filter(|part| part.contains(char::is_numeric))
        .map(|part| part.trim().to_owned())
        .collect()
}

impl Documents {
    pub(super) fn of(plan: &ShipmentPlanned, fields: &PlanFields) -> Self {
        let masters = listed(fields.text("master_bill").as_ref());
        let mut houses = listed(plan.bill_of_lading.as_ref());
        // The plan's B/L is a house bill only if it is not the master entered twice.
        houses.retain(|house| !masters.iter().any(|master| is_same_document(house, master)));
        Self {
            has_house_and_master: !houses.is_empty() && !masters.is_empty(),
            bills: [masters, houses].concat(),
            bookings: listed(fields.text("booking").as_ref()),
            tracking: plan.tracking.clone(),
        }
    }

    /// The event's number and our own numbers, if they contradict each other. A B/L of another series contradicts only
    /// if we know both the house and the master bill, since it may otherwise be the one that we lack.
    pub(super) fn contradiction(&self, event: &StatusEvent) -> Option<(String, String)> {
        let bills = [listed(event.bill_of_lading.as_ref()), listed(event.house_bill.as_ref())].concat();
        let bookings = listed(event.booking.as_ref());
        let mut own = self.bills.iter().chain(&self.bookings).chain(&self.tracking);
        // One shared number is enough, in any column: sources mix up B/L and booking.
        if own.any(|own| bills.iter().chain(&bookings).any(|named| is_same_document(own, named))) {
            return None;
        }
        let is_other =
            |named: &&String| self.has_house_and_master || self.bills.iter().any(|own| is_same_series(own, named));
        let (named, own) = match bills.iter().find(is_other) {
            Some(bill) => (bill, &self.bills),
            None => (bookings.first()?, &self.bookings),
        };
        (!own.is_empty()).then(|| (named.clone(), own.join(", ")))
    }
}
