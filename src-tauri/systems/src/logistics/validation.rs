//! Stateless validation and access sets of logistics records.

use super::records::{
    Arrived, Confirmed, Content, Corrected, CorrectionReason, CustodyStated, Delivered, Departed, ExceptionRaised,
    ExceptionResolved, HandoverAccepted, HandoverEnded, HandoverOffered, Packed, ShipmentPlanned,
};
use crate::shared::amendment::Amendable;
use crate::shared::check;
use crate::shared::codes::{ContainerNumber, S10, Sscc};
use crate::shared::context::{AccessSet, Violation, require};
use crate::shared::goods::{EventTime, PartyRef, Place, Quantity, Unit};
use crate::shared::record_body::{RecordBody, own_subject};
use ledger::{Party, Subject};

/// Packages per shipment.
pub(crate) const MAX_PACKAGES: i64 = 1_000_000;
/// Maximum mass of a package in grams: 100 tonnes.
pub(super) const MAX_PACKAGE_GRAMS: i64 = 100_000_000;
/// Orders per shipment. With their contracts and both sides' credit files they take 48 of a record's 64 subjects.
const MAX_ORDERS: usize = 12;

fn check_shipment(subject: &Subject) -> Result<(), Violation> {
    check::subject(subject, &["shipment"], "shipment")
}

/// Checks the subject, place and time of a shipment event.
fn check_event(subject: &Subject, place: &Place, at: &EventTime) -> Result<(), Violation> {
    check_shipment(subject)?;
    check::place(place, "place")?;
    check::event_time(at, "at")
}

/// Whether two places match: by the most specific code that both have, otherwise by name.
pub(crate) fn same_place(a: &Place, b: &Place) -> bool {
    match ((&a.locode, &b.locode), (&a.gln, &b.gln)) {
        (_, (Some(a), Some(b))) => a == b,
        ((Some(a), Some(b)), _) => a == b,
        _ => a.name == b.name,
    }
}

impl ShipmentPlanned {
    /// The `tracking:NUMBER` subject, if the plan has a tracking number.
    pub(crate) fn tracking_code(&self) -> Result<Option<Subject>, Violation> {
        let code = |number: &String| {
            Subject::code("tracking", number).map_err(|_| Violation::new("shared.subject-long", "tracking"))
        };
        self.tracking.as_ref().map(code).transpose()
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

impl RecordBody for ShipmentPlanned {
    fn validate(&self) -> Result<(), Violation> {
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

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.creates(own_subject("shipment", author, &self.number)?);
        self.tracking_code()?;
        self.codes().iter().for_each(|code| access.commuting(code));
        access.reads_party(&self.consignor, author);
        access.reads_party(&self.consignee, author);
        self.orders.iter().flatten().for_each(|order| access.commuting(order));
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}

fn check_content(content: &Content, shipment: &Subject, field: &str) -> Result<(), Violation> {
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

impl RecordBody for Packed {
    fn validate(&self) -> Result<(), Violation> {
        check_event(&self.shipment, &self.place, &self.at)?;
        check::list(&self.packages, 1, 200, "packages")?;
        let mut marks = Vec::with_capacity(self.packages.len());
        let mut items = Vec::new();
        for (i, package) in self.packages.iter().enumerate() {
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
                check_content(inside, &self.shipment, &field(&format!("contents.{j}")))?;
                if crate::shared::context::type_of(&inside.subject) == "item" {
                    items.push(&inside.subject);
                }
            }
            if let Some(grams) = package.gross_grams {
                check::range(grams, 1, MAX_PACKAGE_GRAMS, &field("gross_grams"))?;
            }
            marks.push(&package.mark);
        }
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

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.exclusive(&self.shipment);
        for content in self.packages.iter().flat_map(|package| &package.contents) {
            access.commuting(&content.subject);
            if let Some(shipment) = &content.received_in {
                access.commuting(shipment);
            }
        }
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        Some(&self.at)
    }
}

impl RecordBody for Departed {
    fn validate(&self) -> Result<(), Violation> {
        check_event(&self.shipment, &self.place, &self.at)?;
        check::optional_text(self.conveyance.as_ref(), 1, 60, "conveyance")?;
        check::list(&self.seals, 0, 10, "seals")?;
        self.seals
            .iter()
            .enumerate()
            .try_for_each(|(i, seal)| check::text(seal, 1, 40, &format!("seals.{i}")))
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.exclusive(&self.shipment);
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        Some(&self.at)
    }

    fn propagates(&self) -> bool {
        true
    }
}

impl RecordBody for Arrived {
    fn validate(&self) -> Result<(), Violation> {
        check_event(&self.shipment, &self.place, &self.at)
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.exclusive(&self.shipment);
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        Some(&self.at)
    }

    fn propagates(&self) -> bool {
        true
    }
}

impl RecordBody for Delivered {
    fn validate(&self) -> Result<(), Violation> {
        check_event(&self.shipment, &self.place, &self.at)?;
        check::range(i64::from(self.packages), 0, MAX_PACKAGES, "packages")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.exclusive(&self.shipment);
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        Some(&self.at)
    }

    fn propagates(&self) -> bool {
        true
    }
}

impl RecordBody for HandoverOffered {
    fn validate(&self) -> Result<(), Violation> {
        check_event(&self.shipment, &self.place, &self.at)?;
        require(matches!(self.to, PartyRef::Party(_)), "logistics.offer-needs-key", "to")?;
        check::range(i64::from(self.packages), 1, MAX_PACKAGES, "packages")?;
        check::optional_text(self.condition.as_ref(), 1, 500, "condition")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.exclusive(&self.shipment);
        access.reads_party(&self.to, author);
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        Some(&self.at)
    }
}

impl RecordBody for HandoverAccepted {
    fn validate(&self) -> Result<(), Violation> {
        check_shipment(&self.shipment)?;
        check::event_time(&self.at, "at")?;
        check::range(i64::from(self.packages), 0, MAX_PACKAGES, "packages")?;
        check::optional_text(self.remark.as_ref(), 1, 500, "remark")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.exclusive(&self.shipment);
        access.refers.push(self.offer);
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        Some(&self.at)
    }
}

impl RecordBody for HandoverEnded {
    fn validate(&self) -> Result<(), Violation> {
        check_shipment(&self.shipment)?;
        check::text(&self.reason, 1, 500, "reason")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.exclusive(&self.shipment);
        access.refers.push(self.offer);
        Ok(())
    }
}

impl RecordBody for CustodyStated {
    fn validate(&self) -> Result<(), Violation> {
        check_event(&self.shipment, &self.place, &self.at)?;
        check::party_ref(&self.from, "from")?;
        check::party_ref(&self.to, "to")?;
        require(self.from != self.to, "logistics.handover-self", "to")?;
        check::range(i64::from(self.packages), 1, MAX_PACKAGES, "packages")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.exclusive(&self.shipment);
        access.reads_party(&self.from, author);
        access.reads_party(&self.to, author);
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        Some(&self.at)
    }
}

impl RecordBody for ExceptionRaised {
    fn validate(&self) -> Result<(), Violation> {
        check_event(&self.shipment, &self.place, &self.at)?;
        check::list(&self.packages, 0, 200, "packages")?;
        for (i, mark) in self.packages.iter().enumerate() {
            check::text(mark, 1, 40, &format!("packages.{i}"))?;
        }
        check::text(&self.note, 1, 1000, "note")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&self.shipment);
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        Some(&self.at)
    }

    fn propagates(&self) -> bool {
        true
    }
}

impl RecordBody for ExceptionResolved {
    fn validate(&self) -> Result<(), Violation> {
        check_shipment(&self.shipment)?;
        check::text(&self.note, 1, 1000, "note")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&self.shipment);
        access.refers.push(self.exception);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}

impl RecordBody for Corrected {
    fn validate(&self) -> Result<(), Violation> {
        check_shipment(&self.shipment)?;
        if let Some(place) = &self.place {
            check::place(place, "place")?;
        }
        if let Some(at) = &self.at {
            check::event_time(at, "at")?;
        }
        check::text(&self.note, 1, 1000, "note")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        // Only undoing a movement affects what may follow. Other corrections commute, so a former holder does not block
        // the current one.
        if self.reason == CorrectionReason::DidNotOccur {
            access.exclusive(&self.shipment);
        } else {
            access.commuting(&self.shipment);
        }
        access.refers.push(self.record);
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        self.at.as_ref()
    }

    fn propagates(&self) -> bool {
        true
    }
}

impl RecordBody for Confirmed {
    fn validate(&self) -> Result<(), Violation> {
        check_shipment(&self.shipment)?;
        self.partner
            .as_ref()
            .map_or(Ok(()), |partner| check::subject(partner, &["partner"], "partner"))
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&self.shipment);
        if let Some(partner) = &self.partner {
            access.reads(partner);
        }
        access.refers.push(self.record);
        Ok(())
    }
}
