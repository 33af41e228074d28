//! Stateless validation and access sets of supply-chain records.

use super::captured;
use super::records::{
    CertificateReference, Confirmed, Corrected, EventCaptured, Inspected, LotMade, Processed, ProductDefined,
    RecallEnded, Recalled, SerialMade,
};
use crate::shared::amendment::{Amendable, Lifecycle};
use crate::shared::check;
use crate::shared::codes::Gtin;
use crate::shared::context::{AccessSet, Violation, require};
use crate::shared::goods::EventTime;
use crate::shared::provenance::Provenance;
use crate::shared::record_body::{RecordBody, encode_part, own_subject, parse_subject};
use ledger::{Party, Subject, SubjectParts};

/// Types of subject that an inspection or recall can be about.
const GOODS_TYPES: [&str; 3] = ["product", "lot", "item"];
/// Maximum mass of a unit or lot in grams: the largest quantity in kilograms.
const MAX_GRAMS: i64 = check::MAX_MILLIONTHS / check::MILLION * 1000;

/// Parses a GTIN written as digits only.
pub(crate) fn parse_gtin(text: &str, field: &str) -> Result<Gtin, Violation> {
    let plain = text.bytes().all(|byte| byte.is_ascii_digit());
    Gtin::parse(text)
        .ok()
        .filter(|_| plain)
        .ok_or_else(|| Violation::new("supply-chain.gtin", field))
}

/// `gs1:01/GTIN`.
fn product_code(text: &str) -> Result<Subject, Violation> {
    parse_subject(&format!("gs1:01/{}", parse_gtin(text, "gtin")?), "gtin")
}

impl RecordBody for ProductDefined {
    fn validate(&self) -> Result<(), Violation> {
        check::text(&self.number, 1, 60, "number")?;
        check::local_text(&self.name, 200, "name")?;
        if let Some(description) = &self.description {
            check::local_text(description, 200, "description")?;
        }
        if let Some(code) = &self.gtin {
            parse_gtin(code, "gtin")?;
        }
        if let Some(grams) = self.net_grams {
            check::range(grams, 1, MAX_GRAMS, "net_grams")?;
            require(self.unit.grams().is_none(), "supply-chain.mass-twice", "net_grams")?;
        }
        let six_digits = |hs: &String| hs.len() == 6 && hs.bytes().all(|byte| byte.is_ascii_digit());
        require(self.hs.as_ref().is_none_or(six_digits), "supply-chain.hs", "hs")?;
        let extends_hs = |tariff: &String| {
            let digits = (8..=13).contains(&tariff.len()) && tariff.bytes().all(|byte| byte.is_ascii_digit());
            digits && self.hs.as_ref().is_some_and(|hs| tariff.starts_with(hs))
        };
        require(
            self.tariff.as_ref().is_none_or(extends_hs),
            "supply-chain.tariff",
            "tariff",
        )
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.creates(own_subject("product", author, &self.number)?);
        if let Some(code) = &self.gtin {
            access.commuting(&product_code(code)?);
        }
        Ok(())
    }

    fn provenance(&self) -> Option<&Provenance> {
        self.brought.as_ref()
    }
}

impl Amendable for ProductDefined {
    const TYPE: &'static str = "product";
    const INACTIVE: Lifecycle = Lifecycle::Archived;

    fn number(&self) -> &str {
        &self.number
    }

    fn codes(&self) -> Vec<Subject> {
        self.gtin.iter().filter_map(|code| product_code(code).ok()).collect()
    }
}

impl RecordBody for LotMade {
    fn validate(&self) -> Result<(), Violation> {
        check::text(&self.number, 1, 60, "number")?;
        check::subject(&self.product, &["product"], "product")?;
        check::positive_quantity(&self.quantity, "quantity")?;
        if let Some(grams) = self.net_grams {
            check::range(grams, 1, MAX_GRAMS, "net_grams")?;
            require(
                self.quantity.unit.grams().is_none(),
                "supply-chain.mass-twice",
                "net_grams",
            )?;
        }
        check::place(&self.place, "place")?;
        check::event_time(&self.at, "at")?;
        check::country(&self.origin, "origin")?;
        if let Some(maker) = &self.maker {
            check::party_ref(maker, "maker")?;
        }
        if let Some(serials) = &self.serials {
            check::range(
                i64::try_from(serials.count).unwrap_or(i64::MAX),
                1,
                1_000_000,
                "serials.count",
            )?;
        }
        Ok(())
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.creates(own_subject("lot", author, &self.number)?);
        access.reads(&self.product);
        if let Some(maker) = &self.maker {
            access.reads_party(maker, author);
        }
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        Some(&self.at)
    }

    fn provenance(&self) -> Option<&Provenance> {
        self.brought.as_ref()
    }
}

impl SerialMade {
    /// `item:AUTHOR:NUMBER.SERIAL`, the number being that of the product.
    pub(crate) fn subject(&self, author: &Party) -> Result<Subject, Violation> {
        let number = match self.product.parts() {
            SubjectParts::Owned { local, .. } => local,
            SubjectParts::Code { code, .. } => code,
        };
        parse_subject(
            &format!("item:{author}:{number}.{}", encode_part(&self.serial)),
            "serial",
        )
    }

    /// `gs1:01/GTIN/21/SERIAL`, when there is a GTIN.
    pub(crate) fn code(&self) -> Result<Option<Subject>, Violation> {
        let Some(code) = &self.gtin else { return Ok(None) };
        let text = format!("gs1:01/{}/21/{}", parse_gtin(code, "gtin")?, encode_part(&self.serial));
        parse_subject(&text, "serial").map(Some)
    }
}

/// GS1 AI encodable character set 82 (General Specifications).
fn is_in_set82(c: char) -> bool {
    c.is_ascii_alphanumeric() || "!\"%&'()*+,-./:;<=>?_".contains(c)
}

impl RecordBody for SerialMade {
    fn validate(&self) -> Result<(), Violation> {
        check::text(&self.serial, 1, 20, "serial")?;
        require(
            self.gtin.is_none() || self.serial.chars().all(is_in_set82),
            "supply-chain.serial-characters",
            "serial",
        )?;
        check::subject(&self.product, &["product"], "product")?;
        check::subject(&self.lot, &["lot"], "lot")?;
        if let Some(code) = &self.gtin {
            parse_gtin(code, "gtin")?;
        }
        check::place(&self.place, "place")?;
        check::event_time(&self.at, "at")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.creates(self.subject(author)?);
        if let Some(code) = self.code()? {
            access.commuting(&code);
        }
        access.commuting(&self.lot);
        access.reads(&self.product);
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        Some(&self.at)
    }
}

impl RecordBody for Processed {
    fn validate(&self) -> Result<(), Violation> {
        check::list(&self.inputs, 1, 30, "inputs")?;
        check::list(&self.outputs, 1, 30, "outputs")?;
        let mut uses = Vec::with_capacity(self.inputs.len());
        for (i, input) in self.inputs.iter().enumerate() {
            let field = |name: &str| format!("inputs.{i}.{name}");
            check::subject(&input.lot, &["lot"], &field("lot"))?;
            check::positive_quantity(&input.quantity, &field("quantity"))?;
            if let Some(shipment) = &input.received_in {
                check::subject(shipment, &["shipment"], &field("received_in"))?;
            }
            uses.push((&input.lot, &input.received_in));
        }
        uses.sort();
        require(
            uses.windows(2).all(|pair| pair[0] != pair[1]),
            "supply-chain.input-twice",
            "inputs",
        )?;
        let mut numbers = Vec::with_capacity(self.outputs.len());
        for (i, output) in self.outputs.iter().enumerate() {
            let field = |name: &str| format!("outputs.{i}.{name}");
            check::text(&output.number, 1, 60, &field("number"))?;
            check::subject(&output.product, &["product"], &field("product"))?;
            check::positive_quantity(&output.quantity, &field("quantity"))?;
            if let Some(grams) = output.net_grams {
                check::range(grams, 1, MAX_GRAMS, &field("net_grams"))?;
                require(
                    output.quantity.unit.grams().is_none(),
                    "supply-chain.mass-twice",
                    &field("net_grams"),
                )?;
            }
            numbers.push(&output.number);
        }
        numbers.sort();
        require(
            numbers.windows(2).all(|pair| pair[0] != pair[1]),
            "supply-chain.output-twice",
            "outputs",
        )?;
        check::place(&self.place, "place")?;
        check::event_time(&self.at, "at")?;
        check::optional_text(self.difference.as_ref(), 1, 1000, "difference")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        for input in &self.inputs {
            access.commuting(&input.lot);
            if let Some(shipment) = &input.received_in {
                access.commuting(shipment);
            }
        }
        for output in &self.outputs {
            let subject = own_subject("lot", author, &output.number)?;
            let is_own_input = self.inputs.iter().any(|input| input.lot == subject);
            require(!is_own_input, "supply-chain.own-input", "outputs")?;
            access.creates(subject);
            access.reads(&output.product);
        }
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        Some(&self.at)
    }

    fn provenance(&self) -> Option<&Provenance> {
        self.brought.as_ref()
    }
}

impl RecordBody for EventCaptured {
    fn validate(&self) -> Result<(), Violation> {
        captured::digest(&self.event_hash)?;
        check::text(&self.event_type, 1, 40, "event_type")?;
        check::event_time(&self.at, "at")?;
        check::list(&self.epcs, 0, captured::MAX_EPCS, "epcs")?;
        check::sorted(&self.epcs, "epcs")?;
        for (i, epc) in self.epcs.iter().enumerate() {
            check::text(epc, 1, 500, &format!("epcs.{i}"))?;
        }
        let size = self.event.len();
        require(size <= captured::MAX_EVENT_BYTES, "supply-chain.event-size", "event")
            .map_err(|violation| violation.with("size", size).with("most", captured::MAX_EVENT_BYTES))?;
        check::text(&self.event, 2, captured::MAX_EVENT_BYTES, "event")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        let event = own_subject("event", author, captured::digest(&self.event_hash)?)?;
        match self.retracts {
            Some(_) => access.commuting(&event),
            None => access.creates(event),
        }
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        Some(&self.at)
    }
}

impl CertificateReference {
    fn validate(&self) -> Result<(), Violation> {
        check::text(&self.standard, 1, 100, "certificate.standard")?;
        check::text(&self.number, 1, 60, "certificate.number")?;
        check::text(&self.issuer, 1, 100, "certificate.issuer")?;
        require(
            self.valid_from < self.valid_until,
            "supply-chain.certificate-dates",
            "certificate.valid_until",
        )
    }
}

impl RecordBody for Inspected {
    fn validate(&self) -> Result<(), Violation> {
        check::subject(&self.about, &GOODS_TYPES, "about")?;
        if let Some(inspector) = &self.inspector {
            check::party_ref(inspector, "inspector")?;
        }
        if let Some(certificate) = &self.certificate {
            certificate.validate()?;
        }
        if let Some(contract) = &self.contract {
            check::subject(contract, &["contract"], "contract")?;
        }
        if let Some(place) = &self.place {
            check::place(place, "place")?;
        }
        check::event_time(&self.at, "at")?;
        check::optional_text(self.note.as_ref(), 1, 1000, "note")?;
        let explained = self.outcome != super::records::Outcome::Conditional || self.note.is_some();
        require(explained, "supply-chain.condition-missing", "note")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&self.about);
        if let Some(inspector) = &self.inspector {
            access.reads_party(inspector, author);
        }
        self.contract.iter().for_each(|contract| access.commuting(contract));
        Ok(())
    }

    fn propagates(&self) -> bool {
        self.contract.is_some()
    }

    fn event_time(&self) -> Option<&EventTime> {
        Some(&self.at)
    }
}

impl RecordBody for Corrected {
    fn validate(&self) -> Result<(), Violation> {
        check::subject(&self.about, &["lot", "item"], "about")?;
        if let Some(quantity) = &self.quantity {
            check::positive_quantity(quantity, "quantity")?;
        }
        if let Some(place) = &self.place {
            check::place(place, "place")?;
        }
        if let Some(at) = &self.at {
            check::event_time(at, "at")?;
        }
        check::text(&self.note, 1, 1000, "note")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.exclusive(&self.about);
        access.refers.push(self.record);
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        self.at.as_ref()
    }
}

fn check_goods_list(about: &[Subject]) -> Result<(), Violation> {
    check::list(about, 1, 32, "about")?;
    check::sorted(about, "about")?;
    about
        .iter()
        .enumerate()
        .try_for_each(|(i, goods)| check::subject(goods, &GOODS_TYPES, &format!("about.{i}")))
}

impl RecordBody for Recalled {
    fn validate(&self) -> Result<(), Violation> {
        check_goods_list(&self.about)?;
        check::local_text(&self.reason, 1000, "reason")?;
        check::local_text(&self.instruction, 1000, "instruction")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        self.about.iter().for_each(|goods| access.commuting(goods));
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}

impl RecordBody for RecallEnded {
    fn validate(&self) -> Result<(), Violation> {
        check_goods_list(&self.about)?;
        check::text(&self.reason, 1, 1000, "reason")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        self.about.iter().for_each(|goods| access.commuting(goods));
        access.refers.push(self.recall);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}

impl RecordBody for Confirmed {
    fn validate(&self) -> Result<(), Violation> {
        check::subject(&self.about, &GOODS_TYPES, "about")?;
        self.partner
            .as_ref()
            .map_or(Ok(()), |partner| check::subject(partner, &["partner"], "partner"))
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&self.about);
        if let Some(partner) = &self.partner {
            access.reads(partner);
        }
        access.refers.push(self.record);
        Ok(())
    }
}
