//! Compares the B/L and booking of a status event with those of a shipment, since containers are used again.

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

/// Sources add or leave out the carrier's code, and number the parts of a split: `-2`.
pub(super) fn is_same_document(left: &str, right: &str) -> bool {
    let extends = |long: &str, short: &str| {
        let whole = long.rsplit_once(['-', '/']).filter(|(_, part)| part.len() <= 2);
        let (series, serial) = series_and_serial(short);
        let mut forms = whole
            .map(|(whole, _)| whole)
            .into_iter()
            .chain([long])
            .map(series_and_serial);
        forms.any(|form| {
            form.1 == serial
                && form
                    .0
                    .strip_suffix(&series)
                    .is_some_and(|code| code.len() <= CARRIER_CODE_CHARS)
        })
    };
    extends(left, right) || extends(right, left)
}

pub(super) fn is_same_series(left: &str, right: &str) -> bool {
    let [left, right] = [left, right].map(series_and_serial);
    let has_code = |long: &str, short: &str| {
        long.get(CARRIER_CODE_CHARS..) == Some(short) && (!short.is_empty() || left.1.len() == right.1.len())
    };
    left.0
        .chars()
        .take(CARRIER_CODE_CHARS)
        .eq(right.0.chars().take(CARRIER_CODE_CHARS))
        || has_code(&left.0, &right.0)
        || has_code(&right.0, &left.0)
}

/// The numbers in a cell. `TBA` is none.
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
        houses.retain(|house| !masters.iter().any(|master| is_same_document(house, master)));
        Self {
            has_house_and_master: !houses.is_empty() && !masters.is_empty(),
            bills: [masters, houses].concat(),
            bookings: listed(fields.text("booking").as_ref()),
            tracking: plan.tracking.clone(),
        }
    }

    /// The event's number and ours that it contradicts. A B/L of another series may be the house or master that we lack.
    pub(super) fn contradiction(&self, event: &StatusEvent) -> Option<(String, String)> {
        let bills = [listed(event.bill_of_lading.as_ref()), listed(event.house_bill.as_ref())].concat();
        let bookings = listed(event.booking.as_ref());
        let mut own = self.bills.iter().chain(&self.bookings).chain(&self.tracking);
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
