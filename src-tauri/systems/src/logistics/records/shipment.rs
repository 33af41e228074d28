//! Record bodies for planning and packing a shipment.

use super::ranges::validate_ranges;
use super::{MAX_PACKAGE_GRAMS, check_event, same_place};
use crate::rule_set::deserialize_later_member;
use crate::shared::amendment::Amendable;
use crate::shared::check;
use crate::shared::codes::{ContainerNumber, S10, Sscc};
use crate::shared::context::{AccessSet, Result, Violation, require};
use crate::shared::goods::{EventTime, Mode, PartyRef, Place, Quantity, Unit};
use crate::shared::record_body::{RecordBody, own_subject};
use crate::shared::reservation::ReservedPackages;
use crate::shared::void::{Void, void_subject};
use ledger::{Party, Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use ts_rs::TS;

/// Orders per shipment. With their contracts and both sides' credit files they take 48 of a record's 64 subjects.
const MAX_ORDERS: usize = 12;

/// One leg of a planned route.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Leg {
    /// Where it begins.
    pub from: Place,
    /// Where it ends.
    pub to: Place,
    /// Mode of transport.
    pub mode: Mode,
    /// Planned departure (DCSA event classifier PLN).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub departs: Option<Time>,
    /// Planned arrival.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub arrives: Option<Time>,
}

/// `logistics.shipment-planned.1`: goods will go from one party to another. Subject `shipment:<us>:<number>`, and
/// `container:<number>`, `tracking:<number>` when given. The planner holds custody at first.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct ShipmentPlanned {
    /// Our own shipment number, 1–60 code points.
    pub number: String,
    /// The consignor (shipper).
    pub consignor: PartyRef,
    /// The consignee.
    pub consignee: PartyRef,
    /// The route, 1–12 legs, each beginning where the one before ends.
    pub legs: Vec<Leg>,
    /// Container number, ISO 6346.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub container: Option<String>,
    /// Postal or carrier tracking number (UPU S10 when it has that form).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tracking: Option<String>,
    /// Agreed delivery date.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub due: Option<Time>,
    /// The orders whose goods it carries; they subscribe to its events. Sorted, 1–12.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "Array<string>")]
    pub orders: Option<Vec<Subject>>,
    /// Further containers, 1–19. This and the following members exist from rule set 2 on.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    pub more_containers: Option<Vec<String>>,
    /// Number of the bill of lading or waybill, 1–60 code points.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    pub bill_of_lading: Option<String>,
    /// The customer's reference, 1–100 code points.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    pub reference: Option<String>,
    /// Name of the carrier, 1–100 code points.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    pub carrier: Option<String>,
    /// Vessel and voyage, or train; 1–60 code points.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    pub conveyance: Option<String>,
    /// Estimated arrival at the destination (DCSA event classifier EST).
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(optional, type = "string")]
    pub eta: Option<Time>,
    /// Goods that are known only by description.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    pub cargo: Option<Cargo>,
    /// The firm that books and tracks the transport without taking custody; from rule set 6 on.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    pub forwarder: Option<PartyRef>,
}

impl ShipmentPlanned {
    /// The `tracking:NUMBER` subject, if the plan has a tracking number.
    pub(crate) fn tracking_code(&self) -> Result<Option<Subject>> {
        let code = |number: &String| {
            Subject::code("tracking", number).map_err(|_| Violation::new("shared.subject-long", "tracking"))
        };
        self.tracking.as_ref().map(code).transpose()
    }
}

impl RecordBody for ShipmentPlanned {
    fn validate(&self) -> Result<()> {
        check::text(&self.number, 1, 60, "number")?;
        check::party_ref(&self.consignor, "consignor")?;
        check::party_ref(&self.consignee, "consignee")?;
        require(self.consignor != self.consignee, "logistics.same-parties", "consignee")?;
        check::list(&self.legs, 1, 12, "legs")?;
        for (i, leg) in self.legs.iter().enumerate() {
            check::place(&leg.from, &format!("legs.{i}.from"))?;
            check::place(&leg.to, &format!("legs.{i}.to"))?;
            let in_order = leg
                .departs
                .zip(leg.arrives)
                .is_none_or(|(departs, arrives)| departs <= arrives);
            require(in_order, "logistics.leg-times", &format!("legs.{i}.arrives"))?;
        }
        for (i, pair) in self.legs.windows(2).enumerate() {
            let field = format!("legs.{}", i + 1);
            require(
                same_place(&pair[0].to, &pair[1].from),
                "logistics.route",
                &format!("{field}.from"),
            )?;
            let in_order = pair[0]
                .arrives
                .zip(pair[1].departs)
                .is_none_or(|(arrives, departs)| arrives <= departs);
            require(in_order, "logistics.leg-times", &format!("{field}.departs"))?;
        }
        if let Some(number) = &self.container {
            let good = ContainerNumber::parse(number).is_ok_and(|parsed| parsed.as_str() == number);
            require(good, "logistics.container", "container")?;
        }
        if let Some(number) = &self.tracking {
            check::text(number, 1, 40, "tracking")?;
            require(is_valid_tracking_number(number), "logistics.tracking", "tracking")?;
        }
        if let Some(orders) = &self.orders {
            check::list(orders, 1, MAX_ORDERS, "orders")?;
            check::sorted(orders, "orders")?;
            let mut numbered = orders.iter().enumerate();
            numbered.try_for_each(|(i, order)| check::subject(order, &["order"], &format!("orders.{i}")))?;
        }
        self.validate_details()
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        access.creates(own_subject("shipment", author, &self.number)?);
        self.tracking_code()?;
        self.codes().iter().for_each(|code| access.writes_commuting(code));
        access.reads_party(&self.consignor, author);
        access.reads_party(&self.consignee, author);
        if let Some(forwarder) = &self.forwarder {
            access.reads_party(forwarder, author);
        }
        self.orders
            .iter()
            .flatten()
            .for_each(|order| access.writes_commuting(order));
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}

/// A tracking number in UPU S10 form (two letters, nine digits, two letters) must have a valid check digit.
fn is_valid_tracking_number(number: &str) -> bool {
    let bytes = number.as_bytes();
    let s10 = bytes.len() == 13
        && bytes[..2].iter().chain(&bytes[11..]).all(u8::is_ascii_uppercase)
        && bytes[2..11].iter().all(u8::is_ascii_digit);
    !s10 || S10::parse(number).is_ok()
}

/// Goods without lots, as a forwarder knows them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Cargo {
    /// Description of the goods, 1–500 code points.
    pub description: String,
    /// How many packages.
    pub packages: u32,
    /// Gross mass of all of them in grams.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub gross_grams: Option<i64>,
}

/// A lot or item in a package.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Content {
    /// The lot or item.
    #[ts(type = "string")]
    pub subject: Subject,
    /// How much of the lot; for an item one piece.
    pub quantity: Quantity,
    /// For goods of another owner: the shipment that delivered them to the author. The amount is deducted from that
    /// shipment's contents.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub received_in: Option<Subject>,
}

/// A package (carton, pallet, crate), or a range of equal ones.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Package {
    /// Its mark: an SSCC (18 digits) or our own, 1–40 code points; unique in the shipment.
    pub mark: String,
    /// Package type, UN/ECE Recommendation 21 code (`CT` carton, `PX` pallet, `CR` crate, `BX` box, `BG` bag, `RO` roll).
    pub kind: String,
    /// Contents, 1–30.
    pub contents: Vec<Content>,
    /// Gross mass in grams.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub gross_grams: Option<i64>,
    /// How many equal packages it stands for, 1–100,000; from rule set 2 on. Their marks count up from the number that
    /// ends `mark`. `contents` and `gross_grams` are those of each one.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(optional)]
    pub count: Option<u32>,
}

/// `logistics.packed.1`: goods were put into packages (EPCIS AggregationEvent, bizStep packing). Takes the amounts from the lots.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Packed {
    /// The shipment.
    #[ts(type = "string")]
    pub shipment: Subject,
    /// The packages, 1–200 in one record; none if they are in reservations.
    pub packages: Vec<Package>,
    /// Where.
    pub place: Place,
    /// When.
    pub at: EventTime,
    /// The reservations that hold its packages; from rule set 2 on. Only the composer sets it.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(optional)]
    pub reserved: Option<ReservedPackages>,
}

impl Packed {
    /// The last of its lots, items or reservations, if it writes as many subjects as a record can.
    pub(crate) fn last_of_full_record(&self) -> Option<&Subject> {
        let contents = || self.packages.iter().flat_map(|package| &package.contents);
        let reservations = self.reserved.iter().flat_map(|reserved| &reserved.reservations);
        let goods: BTreeSet<&Subject> = contents().map(|content| &content.subject).chain(reservations).collect();
        let sources: BTreeSet<&Subject> = contents().filter_map(|content| content.received_in.as_ref()).collect();
        goods
            .last()
            .copied()
            .filter(|_| 1 + goods.len() + sources.len() == ledger::limits::SUBJECTS)
    }
}

impl RecordBody for Packed {
    fn validate(&self) -> Result<()> {
        check_event(&self.shipment, &self.place, &self.at)?;
        let Some(reserved) = &self.reserved else {
            return validate_packages(&self.packages, 200, &self.shipment);
        };
        check::list(&self.packages, 0, 0, "packages")?;
        reserved.validate()
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_exclusive(&self.shipment);
        let reservations = self.reserved.iter().flat_map(|reserved| &reserved.reservations);
        reservations.for_each(|reservation| access.writes_commuting(reservation));
        for content in self.packages.iter().flat_map(|package| &package.contents) {
            access.writes_commuting(&content.subject);
            if let Some(shipment) = &content.received_in {
                access.writes_commuting(shipment);
            }
        }
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        Some(&self.at)
    }

    fn adjust_void_access(&self, void: &Void, author: &Party, access: &mut AccessSet) -> Result<()> {
        let Some(overflow) = self.last_of_full_record() else {
            return Ok(());
        };
        access
            .writes
            .retain(|write| (write.subject == *overflow) == void.rest.is_some());
        if void.rest.is_some() {
            access.creates(own_subject("void", author, &format!("rest.{}", void.record))?);
            access.reads(&void_subject(author, &void.record)?);
            access.reads(&self.shipment);
        }
        Ok(())
    }
}

/// Checks 1 to `most` packages for a shipment.
pub(crate) fn validate_packages(packages: &[Package], most: usize, shipment: &Subject) -> Result<()> {
    check::list(packages, 1, most, "packages")?;
    let mut marks = Vec::with_capacity(packages.len());
    let mut items = Vec::new();
    for (i, package) in packages.iter().enumerate() {
        let field = |name: &str| format!("packages.{i}.{name}");
        check::text(&package.mark, 1, 40, &field("mark"))?;
        let digits = package.mark.len() == 18 && package.mark.bytes().all(|byte| byte.is_ascii_digit());
        require(
            !digits || Sscc::parse(&package.mark).is_ok(),
            "logistics.sscc",
            &field("mark"),
        )?;
        let code = package.kind.len() == 2
            && package
                .kind
                .bytes()
                .all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit());
        require(code, "logistics.package-kind", &field("kind"))?;
        check::list(&package.contents, 1, 30, &field("contents"))?;
        for (j, inside) in package.contents.iter().enumerate() {
            check_content(inside, shipment, &field(&format!("contents.{j}")))?;
            if crate::shared::context::type_of(&inside.subject) == "item" {
                items.push(&inside.subject);
            }
        }
        if let Some(grams) = package.gross_grams {
            check::range(grams, 1, MAX_PACKAGE_GRAMS, &field("gross_grams"))?;
        }
        package
            .validate_range()
            .map_err(|violation| violation.with_prefix(&format!("packages.{i}")))?;
        marks.push(&package.mark);
    }
    validate_ranges(packages)?;
    marks.sort();
    if let Some(pair) = marks.windows(2).find(|pair| pair[0] == pair[1]) {
        return Err(Violation::new("logistics.mark-twice", "packages").with("mark", pair[0]));
    }
    items.sort();
    require(
        items.windows(2).all(|pair| pair[0] != pair[1]),
        "logistics.item-packed",
        "packages",
    )
}

fn check_content(content: &Content, shipment: &Subject, field: &str) -> Result<()> {
    check::subject(&content.subject, &["lot", "item"], &format!("{field}.subject"))?;
    check::positive_quantity(&content.quantity, &format!("{field}.quantity"))?;
    if crate::shared::context::type_of(&content.subject) == "item" {
        let one = Quantity {
            value: 1,
            scale: 0,
            unit: Unit::H87,
        };
        let is_one = content.quantity.unit == Unit::H87 && content.quantity.millionths() == one.millionths();
        require(is_one, "logistics.item-is-one", &format!("{field}.quantity"))?;
    }
    if let Some(before) = &content.received_in {
        check::subject(before, &["shipment"], &format!("{field}.received_in"))?;
        require(
            before != shipment,
            "logistics.received-in-itself",
            &format!("{field}.received_in"),
        )?;
    }
    Ok(())
}
