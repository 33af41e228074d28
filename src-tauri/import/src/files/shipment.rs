//! Parses a shipment row into a payload, turning its firms into partners and its places into a route.

use super::partners::{FirmClues, PartnerCountries, SHIPMENT_SIDES};
use super::questions::MODE_ASSUMED;
use super::rows::{Importer, ParsedSheet, Remark, RowParser};
use super::{notes, route};
use formats::gazetteer::days::day_ending_at;
use formats::values::stored_decimal;
use formats::vocabulary::{self, is_placeholder};
use formats::{countries, places};
use ledger::{Subject, Time};
use std::collections::BTreeMap;
use systems::Payload;
use systems::logistics::records::{Cargo, Leg, ShipmentPlanned};
use systems::parties::records::PartnerNamed;
use systems::shared::goods::{Mode, PartyRef, Place};
use workspace::records::compose::PrivateValues;

/// A day in milliseconds.
const DAY_MILLIS: i64 = 86_400_000;
/// Private fields that are listed container by container.
const PER_CONTAINER_FIELDS: [&str; 2] = ["seal", "container_type"];

impl RowParser<'_> {
    /// Parses the shipment and the partners it needs. An unreadable value is replaced by a placeholder and recorded as
    /// an error.
    pub(super) fn parse_shipment(
        &mut self,
        importer: &Importer,
        countries: &PartnerCountries,
    ) -> Option<(Payload, Vec<(PartnerNamed, FirmClues)>)> {
        let (from, to) = (self.parse_place("from"), self.parse_place("to"));
        let (consignor, sender) = self.parse_partner(&SHIPMENT_SIDES[0], countries, importer).unzip();
        let (consignee, receiver) = self.parse_partner(&SHIPMENT_SIDES[1], countries, importer).unzip();
        let leg_modes = self.modes_by_leg();
        let mode = leg_modes.first().copied().unwrap_or_else(|| self.parse_mode());
        let departs = self.parse_date("departs", from.as_ref());
        let [due, eta] = ["due", "eta"].map(|field| {
            let arrival = self.parse_date(field, to.as_ref());
            if departs
                .zip(arrival)
                .is_some_and(|(departs, due)| is_before(due, departs))
            {
                self.warn(
                    field,
                    &self.text(field).unwrap_or_default(),
                    "import.due-before-departure",
                );
            }
            arrival
        });
        let tracking = self.given_code("tracking");
        let placeholder = |field: &str| {
            Subject::owned("partner", &importer.party, field)
                .ok()
                .map(PartyRef::Partner)
        };
        let mut containers = self.parse_containers().into_iter();
        let direct = Leg {
            from: from.unwrap_or_else(placeholder_place),
            to: to.unwrap_or_else(placeholder_place),
            mode,
            departs,
            arrives: None,
        };
        let legs = self.parse_legs(direct, leg_modes);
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
            eta,
            cargo: None,
            tracking: tracking.map(|code| code.replace([' ', '\u{a0}'], "")),
            due,
            orders: None,
        };
        Some((
            Payload::ShipmentPlanned(shipment),
            sender.into_iter().chain(receiver).collect(),
        ))
    }

    /// Goods with a number of packages are cargo that can depart. `private` holds the row's goods and weight, already read.
    pub(super) fn parse_cargo(&mut self, private: &PrivateValues) -> Option<Cargo> {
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

    pub(super) fn parse_place(&mut self, field: &'static str) -> Option<Place> {
        Some(self.parse_place_text(field, &self.text(field)?))
    }

    /// Parses a place in a field and records its warnings.
    pub(super) fn parse_place_text(&mut self, field: &'static str, text: &str) -> Place {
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

    /// The modes in `Road + Sea + Rail`, as an export writes them; empty for any other text.
    fn modes_by_leg(&self) -> Vec<Mode> {
        let text = self.text("mode").unwrap_or_default();
        let modes: Option<Vec<Mode>> = text.split(" + ").map(vocabulary::parse_mode).collect();
        modes.filter(|modes| modes.len() > 1).unwrap_or_default()
    }

    /// The legs between the stops, each with its own mode if the row lists them.
    fn parse_legs(&mut self, direct: Leg, modes: Vec<Mode>) -> Vec<Leg> {
        let is_by_land = modes
            .iter()
            .chain([&direct.mode])
            .all(|mode| matches!(mode, Mode::Rail | Mode::Truck));
        let stops = self.parse_stops(&direct.from, &direct.to, is_by_land);
        let mut legs = route::split_at_stops(direct, stops);
        if !modes.is_empty() && modes.len() != legs.len() {
            self.add_error("mode", &self.text("mode").unwrap_or_default(), "import.mode-unknown");
        }
        legs.iter_mut().zip(modes).for_each(|(leg, mode)| leg.mode = mode);
        legs
    }

    /// A leg must have a mode. If the sheet gives none, this uses the chosen one or else road, and warns.
    pub(super) fn parse_mode(&mut self) -> Mode {
        let text = self.text("mode").unwrap_or_default();
        vocabulary::parse_mode(&text).unwrap_or_else(|| {
            if is_placeholder(&text) {
                self.warn("mode", &text, MODE_ASSUMED);
            } else {
                self.add_error("mode", &text, "import.mode-unknown");
            }
            self.conventions.mode.unwrap_or(Mode::Truck)
        })
    }
}

/// A day without a time may be any hour of it, in any zone.
fn is_before(due: Time, departs: Time) -> bool {
    match (day_ending_at(due), day_ending_at(departs)) {
        (Some(due), Some(departs)) => due < departs,
        (None, Some(_)) => due <= departs.plus_millis(-DAY_MILLIS),
        (_, None) => due < departs,
    }
}

fn placeholder_place() -> Place {
    places::unlisted_place("-", None)
}

/// Forwarders write one line per container: further lines add their containers and their cargo to the first.
pub(super) fn merge_container_lines(parsed: &mut ParsedSheet) {
    let mut first: BTreeMap<String, usize> = BTreeMap::new();
    for row in std::mem::take(&mut parsed.valid) {
        let Payload::ShipmentPlanned(line) = &row.payload else {
            parsed.valid.push(row);
            continue;
        };
        let place = *first.entry(line.number.clone()).or_insert(parsed.valid.len());
        match parsed
            .valid
            .get_mut(place)
            .map(|first| (&mut first.payload, &mut first.private))
        {
            Some((Payload::ShipmentPlanned(shipment), private)) if is_line_of(line, shipment) => {
                add_line(shipment, line);
                add_container_details(private, &row.private);
                if private.get("package_type") != row.private.get("package_type") {
                    private.remove("package_type");
                }
                let others = row
                    .private
                    .iter()
                    .filter(|(name, _)| !PER_CONTAINER_FIELDS.contains(&name.as_str()) && *name != "package_type");
                let values = others.filter_map(|(_, value)| value.as_str());
                let remark = Remark::new("", &values.collect::<Vec<_>>().join(", "), "import.shipment-line");
                parsed.skipped.push((row.row, row.id, remark));
            }
            _ => parsed.valid.push(row),
        }
    }
}

/// A line that repeats a container is more likely a doubled row, and is refused as one.
fn is_line_of(line: &ShipmentPlanned, shipment: &ShipmentPlanned) -> bool {
    let is_new = |number: &String| shipment.containers().all(|known| known != number);
    let direct = |plan: &ShipmentPlanned| route::direct_leg(&plan.legs);
    (&shipment.consignor, &shipment.consignee, direct(shipment)) == (&line.consignor, &line.consignee, direct(line))
        && line.container.as_ref().is_some_and(is_new)
}

fn add_container_details(all: &mut PrivateValues, line: &PrivateValues) {
    for field in PER_CONTAINER_FIELDS {
        let texts: Vec<&str> = [&*all, line]
            .into_iter()
            .filter_map(|fields| fields.get(field)?.as_str())
            .collect();
        if !texts.is_empty() {
            let joined = texts.join(", ");
            all.insert(field.to_owned(), joined.into());
        }
    }
}

fn add_line(shipment: &mut ShipmentPlanned, line: &ShipmentPlanned) {
    for number in line.containers().cloned() {
        match shipment.container {
            None => shipment.container = Some(number),
            Some(_) => shipment.more_containers.get_or_insert_default().push(number),
        }
    }
    match (&mut shipment.cargo, &line.cargo) {
        (Some(all), Some(more)) => {
            all.packages = all.packages.saturating_add(more.packages);
            all.gross_grams = all.gross_grams.zip(more.gross_grams).map(|(a, b)| a.saturating_add(b));
            if all.description.split("; ").all(|goods| goods != more.description) {
                all.description = format!("{}; {}", all.description, more.description);
            }
        }
        (all @ None, more) => all.clone_from(more),
        (Some(_), None) => {}
    }
}

/// Like [`super::product::replace_invalid`], for a shipment.
pub(super) fn replace_invalid(shipment: &mut ShipmentPlanned, path: &str) -> bool {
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
pub(super) fn gross_grams(private: &PrivateValues) -> Option<i64> {
    let kilograms = stored_decimal(private.get("weight")?.as_str()?)?;
    let grams = i128::from(kilograms.digits) * 1000 / 10_i128.pow(kilograms.scale.into());
    i64::try_from(grams).ok().filter(|grams| *grams > 0)
}
