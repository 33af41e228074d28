//! Writes the legs of a shipment in the EU as a consignment of the eFTI common data set (schema 0.8). Elements stand
//! in the schema's order; what is not known is left out.

use base::convert::any_language;
use base::error::{ErrorCode, Result};
use chrono::{DateTime, FixedOffset};
use customs::packs::Packs;
use formats::gazetteer::days::day_ending_at;
use ledger::Time;
use print::letterhead::Letterhead;
use quick_xml::escape::escape;
use shipping::waybills::render::model::Waybill;
use systems::logistics::records::Leg;
use systems::logistics::view::MovementKind;
use systems::logistics::view::MovementView;
use systems::shared::goods::{Mode, Place};
use workspace::query::plan_fields::{Measures, PackedContainer};

/// Kosovo has no code in ISO 3166-1, and so none in the schema.
const UNLISTED_COUNTRY: &str = "XK";

/// The legs that begin or end in a member state. Regulation (EU) 2020/1056 does not cover carriage by sea.
pub(super) fn eu_legs(legs: &[Leg]) -> Vec<&Leg> {
    let members = &Packs::bundled().eu.vat_rates;
    let in_eu = |place: &Place| country_of(place).is_some_and(|code| members.iter().any(|one| one.country == code));
    let covered = |leg: &&Leg| leg.mode != Mode::Vessel && (in_eu(&leg.from) || in_eu(&leg.to));
    legs.iter().filter(covered).collect()
}

/// The XML document.
pub(super) fn consignment(waybill: &Waybill) -> Result<String> {
    let legs = eu_legs(&waybill.view.legs);
    let (Some(first), Some(last)) = (legs.first(), legs.last()) else {
        return Err(ErrorCode::FeedsNoEuLeg.with("value", &waybill.view.number));
    };
    let ends_here = waybill.view.legs.last() == Some(*last);
    let delivery = waybill.delivery().filter(|_| ends_here);
    let totals = &waybill.totals;
    let goods = waybill
        .goods
        .iter()
        .map(|goods| any_language(&goods.name))
        .chain(waybill.dangerous_goods.iter().map(String::as_str))
        .map(|text| wrapped("identificationText", text, 512));
    let numbered = waybill.containers.iter().filter(|container| container.number.is_some());
    let only_container = numbered.clone().count() == 1;
    let loose_seals: &[String] = if only_container { &waybill.seals } else { &[] };
    let document = waybill.document.as_deref().unwrap_or_default();
    let notes = [&waybill.view.number]
        .into_iter()
        .chain(&waybill.references)
        .map(String::as_str);
    let notes = notes.chain(Some(document).filter(|number| number.chars().count() > 35));
    let movements = (1..).zip(&legs).map(|(number, leg)| movement(waybill, leg, number));
    let body = [
        group(
            "carrier",
            [wrapped("name", waybill.carrier.as_deref().unwrap_or_default(), 70)],
        ),
        actual(
            "carrierAcceptanceDateTime",
            moved(waybill, MovementKind::Departed, &first.from),
        ),
        location("carrierAcceptanceLocation", &first.from),
        party("consignee", &waybill.consignee),
        location("consigneeReceiptLocation", &last.to),
        party("consignor", &waybill.consignor),
        group("deliveryEvent", [actual("actualOccurrenceDateTime", delivery)]),
        measure("grossVolume", "MTQ", totals.volume_mm3.map(|mm3| mm3 / 1_000_000)),
        measure("grossWeight", "KGM", totals.gross_grams),
        notes.map(|note| wrapped("information", note, 256)).collect(),
        movements.collect(),
        group("natureIdentificationCargo", goods),
        measure("netWeight", "KGM", totals.net_grams),
        packages(totals),
        group("transportContractDocument", [identifier(document, 35)]),
        numbered
            .zip(1..)
            .map(|(one, number)| equipment(one, loose_seals, number))
            .collect(),
    ];
    Ok(format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
         <consignment xmlns=\"http://efti.eu/v1/consignment/common\">\n{}</consignment>\n",
        indented(&body.concat())
    ))
}

fn indented(lines: &str) -> String {
    lines.lines().flat_map(|line| ["  ", line, "\n"]).collect()
}

/// An element with text; nothing if that is empty.
fn leaf(name: &str, text: &str) -> String {
    // XML 1.0 cannot hold these.
    let text = text.replace(|c: char| c.is_control() || matches!(c, '\u{fffe}' | '\u{ffff}'), " ");
    match text.trim() {
        "" => String::new(),
        text => format!("<{name}>{}</{name}>\n", escape(text)),
    }
}

/// An element with children; nothing if it has none.
fn group(name: &str, children: impl IntoIterator<Item = String>) -> String {
    match children.into_iter().collect::<String>().as_str() {
        "" => String::new(),
        children => format!("<{name}>\n{}</{name}>\n", indented(children)),
    }
}

/// As many elements of at most `max` characters as the text needs, divided between words where possible.
fn wrapped(name: &str, text: &str, max: usize) -> String {
    let mut rest = text.trim();
    let mut elements = String::new();
    while let Some((end, _)) = rest.char_indices().nth(max) {
        let (line, after) = rest.split_at(rest[..end].rfind(' ').unwrap_or(end));
        elements.push_str(&leaf(name, line));
        rest = after.trim_start();
    }
    elements + &leaf(name, rest)
}

/// Nothing if it is too long, since a shortened identifier would be another one.
fn identifier(id: &str, max: usize) -> String {
    leaf("id", if id.chars().count() <= max { id } else { "" })
}

fn measure(name: &str, unit: &str, thousandths: Option<i64>) -> String {
    let element = |value: i64| {
        format!(
            "<{name} unitId=\"{unit}\">{}.{:03}</{name}>\n",
            value / 1000,
            value % 1000
        )
    };
    thousandths.filter(|value| *value > 0).map(element).unwrap_or_default()
}

fn packages(totals: &Measures) -> String {
    match totals.packages {
        0 => String::new(),
        count => leaf("numberOfPackages", &count.to_string()),
    }
}

/// In the formats of UN/EDIFACT 2379: a day, or a time with its offset.
fn time(name: &str, time: Time, zone: &str) -> String {
    let moment = DateTime::from_timestamp_millis(time.millis()).zip(zone.parse::<FixedOffset>().ok());
    let (format, text) = match (day_ending_at(time), moment) {
        (Some(day), _) => (102, day.format("%Y%m%d").to_string()),
        (None, Some((moment, zone))) => (205, moment.with_timezone(&zone).format("%Y%m%d%H%M%z").to_string()),
        (None, None) => return String::new(),
    };
    format!("<{name} formatId=\"{format}\">{text}</{name}>\n")
}

fn actual(name: &str, moved: Option<&MovementView>) -> String {
    moved
        .map(|moved| time(name, moved.at.time, &moved.at.zone))
        .unwrap_or_default()
}

fn moved<'a>(waybill: &'a Waybill, event: MovementKind, place: &Place) -> Option<&'a MovementView> {
    let is_there = |other: &Place| other.name == place.name || (place.locode.is_some() && other.locode == place.locode);
    let mut movements = waybill.view.movements.iter();
    movements.find(|moved| moved.event == event && is_there(&moved.place))
}

fn country_of(place: &Place) -> Option<&str> {
    place.country.as_deref().or_else(|| place.locode.as_deref()?.get(..2))
}

fn address(country: &str, lines: &str) -> String {
    let country = if country == UNLISTED_COUNTRY { "" } else { country };
    group(
        "postalAddress",
        [leaf("countryCode", country), wrapped("streetName", lines, 35)],
    )
}

fn party(name: &str, firm: &Letterhead) -> String {
    let address = address(&firm.country, firm.address.as_deref().unwrap_or_default());
    group(name, [wrapped("name", any_language(&firm.name), 70), address])
}

fn location(name: &str, place: &Place) -> String {
    let id = identifier(place.locode.as_deref().unwrap_or_default(), 17);
    let address = address(country_of(place).unwrap_or_default(), "");
    group(name, [id, leaf("name", &place.name), address])
}

fn movement(waybill: &Waybill, leg: &Leg, number: u32) -> String {
    let event = |name: &str, moved: Option<&MovementView>, place: &Place, planned: Option<Time>| {
        let planned = planned.map(|planned| time("scheduledOccurrenceDateTime", planned, "+00:00"));
        let actual = actual("actualOccurrenceDateTime", moved);
        group(
            name,
            [
                actual,
                location("occurrenceLocation", place),
                planned.unwrap_or_default(),
            ],
        )
    };
    let departed = moved(waybill, MovementKind::Departed, &leg.from);
    // The plan names the conveyance of the main carriage, which need not be this leg's.
    let is_one_mode = waybill.view.legs.iter().all(|other| other.mode == leg.mode);
    let means = departed.and_then(|departed| departed.conveyance.as_deref());
    let means = means
        .or(waybill.conveyance.as_deref().filter(|_| is_one_mode))
        .unwrap_or_default();
    // UN/ECE Recommendation 19.
    let mode = match leg.mode {
        Mode::Vessel => "1",
        Mode::Rail => "2",
        Mode::Truck => "3",
        Mode::Air => "4",
        Mode::Barge => "8",
    };
    let name: String = means.chars().take(70).collect();
    let children = [
        event(
            "arrivalEvent",
            moved(waybill, MovementKind::Arrived, &leg.to),
            &leg.to,
            leg.arrives,
        ),
        event("departureEvent", departed, &leg.from, leg.departs),
        leaf("modeCode", mode),
        leaf("sequenceNumber", &number.to_string()),
        group("usedTransportMeans", [identifier(means, 17), leaf("name", &name)]),
    ];
    group("mainCarriageTransportMovement", children)
}

fn equipment(container: &PackedContainer, more_seals: &[String], number: u32) -> String {
    let seals = container.seal.iter().chain(more_seals);
    let children = [
        seals.map(|seal| group("affixedSeal", [identifier(seal, 70)])).collect(),
        leaf("categoryCode", "CN"),
        measure("grossGoodsWeightMeasure", "KGM", container.totals.gross_grams),
        identifier(container.number.as_deref().unwrap_or_default(), 17),
        leaf("sequenceNumber", &number.to_string()),
    ];
    group("usedTransportEquipment", children)
}
