//! Parses a shipment row into a payload, turning its firms into partners and its places into a route. Placeholders
//! stand in for what is missing, so that the rest of a refused row can still be checked.

use crate::files::firms::named::{PartnerCountries, SHIPMENT_SIDES};
use crate::files::report::notes;
use crate::files::rows::parsed::FirmClues;
use crate::files::rows::parser::RowParser;
use crate::files::rows::reader::Importer;
use formats::gazetteer::days::day_ending_at;
use formats::values::stored_decimal;
use formats::{countries, places};
use ledger::{DAY_MILLIS, Time};
use shipping::journey::route::port_of_discharge;
use systems::logistics::records::{Cargo, ShipmentPlanned};
use systems::parties::records::PartnerNamed;
use systems::shared::goods::{PartyRef, Place};
use systems::{Payload, SubjectType};
use workspace::records::compose::PrivateValues;

impl RowParser<'_> {
    /// Parses the shipment and the partners it needs. An unreadable value is replaced by a placeholder and recorded as
    /// an error.
    pub(in crate::files) fn parse_shipment(
        &mut self,
        importer: &Importer,
        countries: &PartnerCountries,
    ) -> Option<(Payload, Vec<(PartnerNamed, FirmClues)>)> {
        let from = self.parse_place("from");
        let to = self.parse_place("to");
        let (consignor, sender) = self.parse_partner(&SHIPMENT_SIDES[0], countries, importer).unzip();
        let (consignee, receiver) = self.parse_partner(&SHIPMENT_SIDES[1], countries, importer).unzip();
        let start = from.unwrap_or_else(placeholder_place);
        let end = to.clone().unwrap_or_else(placeholder_place);
        let mut legs = self.parse_legs(start, end);
        let departs = legs.first().and_then(|leg| leg.departs);
        let due = self.parse_arrival("due", to.as_ref(), departs);
        let eta = self.parse_arrival("eta", to.as_ref(), departs);
        let final_eta = self.parse_arrival("final_eta", to.as_ref(), departs);
        let tracking = self.given_code("tracking");
        let placeholder = |field: &str| {
            SubjectType::Partner
                .subject(&importer.party, field)
                .ok()
                .map(PartyRef::Partner)
        };
        self.split_container_cell();
        let mut containers = self.parse_containers().into_iter();
        self.normalise_freight_cells(containers.len());
        // Beside an ETA at the final destination, the plain ETA is the one at the port of discharge.
        let port = port_of_discharge(&legs).filter(|_| final_eta.is_some()).cloned();
        if let Some(leg) = legs.iter_mut().find(|leg| Some(&leg.to) == port.as_ref()) {
            leg.arrives = eta.filter(|eta| Some(*eta) >= leg.departs);
        }
        let shipment = ShipmentPlanned {
            number: self.parse_code("number").unwrap_or_else(|| "-".to_owned()),
            consignor: consignor.or_else(|| placeholder("consignor"))?,
            consignee: consignee.or_else(|| placeholder("consignee"))?,
            legs,
            container: containers.next(),
            more_containers: Some(containers.collect::<Vec<_>>()).filter(|more| !more.is_empty()),
            bill_of_lading: self.given_code("bill_of_lading"),
            reference: self.given_code("reference"),
            carrier: self.given_text("carrier"),
            conveyance: self.given_text("conveyance"),
            eta: final_eta.or(eta),
            cargo: None,
            tracking: tracking.map(|code| code.replace([' ', '\u{a0}'], "")),
            due,
            orders: None,
            forwarder: None,
        };
        Some((
            Payload::ShipmentPlanned(shipment),
            sender.into_iter().chain(receiver).collect(),
        ))
    }

    /// Parses a date of arrival, and warns if it precedes the departure.
    fn parse_arrival(&mut self, field: &'static str, to: Option<&Place>, departs: Option<Time>) -> Option<Time> {
        let arrival = self.parse_date(field, to)?;
        if departs.is_some_and(|departs| is_before(arrival, departs)) {
            let text = self.text(field).unwrap_or_default();
            self.warn(field, &text, "import.due-before-departure");
        }
        Some(arrival)
    }

    /// Goods with a number of packages are cargo that can depart. `private` holds the row's goods and weight, already read.
    pub(in crate::files) fn parse_cargo(&mut self, private: &PrivateValues) -> Option<Cargo> {
        let text = self.given_text("packages")?;
        let count = self.parse_number("packages")?;
        let unit = 10_i128.pow(count.scale.into());
        let packages = u32::try_from(i128::from(count.digits) / unit).ok();
        let packages = packages.filter(|packages| *packages > 0 && i128::from(count.digits) % unit == 0);
        let (Some(packages), Some(description)) = (packages, self.text("goods")) else {
            self.discard_cell("packages", &text, "import.cargo-incomplete");
            return None;
        };

        Some(Cargo {
            description,
            packages,
            gross_grams: gross_grams(private),
        })
    }

    pub(in crate::files) fn parse_place(&mut self, field: &'static str) -> Option<Place> {
        Some(self.parse_place_text(field, &self.text(field)?))
    }

    /// Parses a place in a field and records its warnings.
    pub(in crate::files) fn parse_place_text(&mut self, field: &'static str, text: &str) -> Place {
        if text.chars().count() > places::MAX_NAME_CHARS {
            self.warn(field, text, "import.cut-short");
        }
        let (place, warning) = self
            .conventions
            .place(text, self.conventions.locode_fields.contains(field));
        if let Some(code) = warning {
            self.warn(field, text, code);
        } else if place.locode.is_none() && place.point.is_none() && countries::parse_exact(text).is_none() {
            self.add_note(field, &place.name, notes::PLACE_UNKNOWN);
        }
        place
    }
}

/// Whether `due` certainly precedes `departs`. A day without a time may be any hour of it, in any zone.
fn is_before(due: Time, departs: Time) -> bool {
    match (day_ending_at(due), day_ending_at(departs)) {
        (Some(due), Some(departs)) => due < departs,
        // A day is stored as its end, so only a time before its start is certainly earlier.
        (None, Some(_)) => due <= departs.plus_millis(-DAY_MILLIS),
        (_, None) => due < departs,
    }
}

fn placeholder_place() -> Place {
    places::unlisted_place("-", None)
}

/// Puts a placeholder at the `path` that a rule refused, so that the next check finds other errors. False if it cannot.
pub(in crate::files) fn replace_invalid(shipment: &mut ShipmentPlanned, path: &str) -> bool {
    let mut parts = path.split('.');
    match (parts.next().unwrap_or_default(), parts.nth(1)) {
        ("number", _) => "-".clone_into(&mut shipment.number),
        ("container", _) => shipment.container = None,
        ("tracking", _) => shipment.tracking = None,
        ("legs", Some("from")) => shipment.legs.iter_mut().for_each(|leg| leg.from = placeholder_place()),
        ("legs", Some("to")) => shipment.legs.iter_mut().for_each(|leg| leg.to = placeholder_place()),
        _ => return false,
    }
    true
}

/// The `weight` of a row, which is in kilograms, as whole grams above zero.
pub(in crate::files) fn gross_grams(private: &PrivateValues) -> Option<i64> {
    let kilograms = stored_decimal(private.get("weight")?.as_str()?)?;
    let grams = i128::from(kilograms.digits) * 1000 / 10_i128.pow(kilograms.scale.into());
    i64::try_from(grams).ok().filter(|grams| *grams > 0)
}
