//! Record bodies for products, lots, items, captured events and processing.

use super::parse_gtin;
use crate::rule_set::deserialize_later_member;
use crate::shared::amendment::{Amendable, Lifecycle};
use crate::shared::check;
use crate::shared::context::{AccessSet, Result, Violation, require};
use crate::shared::goods::{EventTime, LocalText, PartyRef, Place, Quantity, Unit};
use crate::shared::provenance::Provenance;
use crate::shared::record_body::{RecordBody, encode_part, own_subject, parse_subject};
use crate::shared::reservation::validate_reservations;
use crate::supply_chain::captured;
use ledger::{Hash, Party, Subject, SubjectParts};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Maximum mass of a unit or lot in grams: the largest quantity in kilograms.
const MAX_GRAMS: i64 = check::MAX_MILLIONTHS / check::MILLION * 1000;

/// `supply-chain.product-defined.1`: a kind of goods. Subject `product:<us>:<number>` and, with a GTIN, `gs1:01/<gtin>`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct ProductDefined {
    /// Our own article number, 1–60 code points.
    pub number: String,
    /// GS1 Global Trade Item Number, 8, 12, 13 or 14 digits.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub gtin: Option<String>,
    /// Product name.
    pub name: LocalText,
    /// Material, use and form, for customs and buyers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub description: Option<LocalText>,
    /// The unit it is counted in.
    pub unit: Unit,
    /// Net mass of one unit in grams, when the unit is not a mass; lets the mass balance of processing be checked.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub net_grams: Option<i64>,
    /// Harmonized System code, 6 digits (HS 2022).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hs: Option<String>,
    /// National tariff number, 8 to 13 digits that begin with `hs`. From rule set 2 on.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    pub tariff: Option<String>,
    /// Provenance, if it was migrated from another ledger.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub brought: Option<Provenance>,
}

impl RecordBody for ProductDefined {
    fn validate(&self) -> Result<()> {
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

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        access.creates(own_subject("product", author, &self.number)?);
        if let Some(code) = &self.gtin {
            access.writes_commuting(&product_code(code)?);
        }
        Ok(())
    }

    fn provenance(&self) -> Option<&Provenance> {
        self.brought.as_ref()
    }
}

impl Amendable for ProductDefined {
    const SUBJECT_TYPE: &'static str = "product";
    const INACTIVE: Lifecycle = Lifecycle::Archived;

    fn number(&self) -> &str {
        &self.number
    }

    fn codes(&self) -> Vec<Subject> {
        self.gtin.iter().filter_map(|code| product_code(code).ok()).collect()
    }
}

/// `supply-chain.lot-made.1`: creates a lot that was harvested, produced or bought in. Subject `lot:<us>:<number>`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct LotMade {
    /// Our own lot number, 1–60 code points.
    pub number: String,
    /// The product it is of.
    #[ts(type = "string")]
    pub product: Subject,
    /// How much.
    pub quantity: Quantity,
    /// Net mass of the whole lot in grams, when the quantity is not a mass; lets the mass balance of processing be checked.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub net_grams: Option<i64>,
    /// Where it was made. From rule set 6 on it is left out if nobody knows.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    pub place: Option<Place>,
    /// When it was made. From rule set 6 on it is left out if nobody knows.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    pub at: Option<EventTime>,
    /// In place of `at`: when it was counted or received. The composer sets it to now if both are left out.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    pub counted: Option<EventTime>,
    /// Country of origin, ISO 3166-1 alpha-2 (not the country of dispatch).
    pub origin: String,
    /// The maker, if not the author; the record is then entered on its behalf.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub maker: Option<PartyRef>,
    /// The lot commits to the serial numbers of its pieces.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub serials: Option<Serials>,
    /// Provenance, if it was migrated from another ledger.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub brought: Option<Provenance>,
}

impl LotMade {
    /// When it enters the books. A valid record has that.
    #[must_use]
    pub fn booked(&self) -> Option<&EventTime> {
        self.at.as_ref().or(self.counted.as_ref())
    }
}

impl RecordBody for LotMade {
    fn validate(&self) -> Result<()> {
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
        if let Some(place) = &self.place {
            check::place(place, "place")?;
        }
        match (&self.at, &self.counted) {
            (Some(at), None) => check::event_time(at, "at")?,
            (None, Some(counted)) => check::event_time(counted, "counted")?,
            _ => return Err(Violation::new("supply-chain.made-or-counted", "at")),
        }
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

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        access.creates(own_subject("lot", author, &self.number)?);
        access.reads(&self.product);
        if let Some(maker) = &self.maker {
            access.reads_party(maker, author);
        }
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        self.booked()
    }

    fn provenance(&self) -> Option<&Provenance> {
        self.brought.as_ref()
    }
}

/// A commitment to serial numbers: the RFC 6962 root over them (UTF-8, sorted).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Serials {
    /// How many, 1–1,000,000.
    pub count: u64,
    /// The root.
    #[ts(type = "string")]
    pub root: Hash,
}

/// `supply-chain.serial-made.1`: one piece with its own number. Subject `item:<us>:<product number>.<serial>`, and `gs1:01/<gtin>/21/<serial>` when the product has a GTIN.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct SerialMade {
    /// Serial number, 1–20 characters of GS1 set 82 when the product has a GTIN.
    pub serial: String,
    /// The product it is.
    #[ts(type = "string")]
    pub product: Subject,
    /// The GTIN of that product, repeated so that the public code can be derived; must equal the product's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub gtin: Option<String>,
    /// The lot it comes from; one unit of the lot becomes this piece.
    #[ts(type = "string")]
    pub lot: Subject,
    /// Where.
    pub place: Place,
    /// When.
    pub at: EventTime,
}

impl SerialMade {
    /// `item:AUTHOR:NUMBER.SERIAL`, the number being that of the product.
    pub(crate) fn subject(&self, author: &Party) -> Result<Subject> {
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
    pub(crate) fn code(&self) -> Result<Option<Subject>> {
        let Some(code) = &self.gtin else { return Ok(None) };
        let text = format!("gs1:01/{}/21/{}", parse_gtin(code, "gtin")?, encode_part(&self.serial));
        parse_subject(&text, "serial").map(Some)
    }
}

impl RecordBody for SerialMade {
    fn validate(&self) -> Result<()> {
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

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        access.creates(self.subject(author)?);
        if let Some(code) = self.code()? {
            access.writes_commuting(&code);
        }
        access.writes_commuting(&self.lot);
        access.reads(&self.product);
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        Some(&self.at)
    }
}

/// GS1 AI encodable character set 82 (General Specifications).
fn is_in_set82(c: char) -> bool {
    c.is_ascii_alphanumeric() || "!\"%&'()*+,-./:;<=>?_".contains(c)
}

/// `supply-chain.event-captured.1`: an EPCIS 2.0 event from an external system, stored verbatim. Subject
/// `event:<us>:<64 hex digits of its hash>`, so a party cannot capture an event twice. The other members are derived
/// from `event`, for search.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct EventCaptured {
    /// The event hash, `ni:///sha-256;<64 hex digits>?ver=CBV2.0` (CBV 2.0, section 8.9; RFC 6920).
    pub event_hash: String,
    /// `ObjectEvent`, `AggregationEvent`, `TransactionEvent`, `TransformationEvent` or `AssociationEvent`.
    pub event_type: String,
    /// When it happened.
    pub at: EventTime,
    /// The instances and classes it names, as canonical GS1 Digital Links where they are GS1 keys; sorted, the first
    /// 50, each 1–500 code points.
    pub epcs: Vec<String>,
    /// The event as JSON text without white space, at most 30,000 bytes, with the `@context` it needs. Text, because its
    /// numbers may be fractions, which no record holds; they keep the digits they came with.
    pub event: String,
    /// `true`: the event is captured already, and this is its error declaration (EPCIS 2.0, section 7.4.1.2). From rule set 2 on.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(optional)]
    pub retracts: Option<bool>,
}

impl RecordBody for EventCaptured {
    fn validate(&self) -> Result<()> {
        captured::parse_digest(&self.event_hash)?;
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

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        let event = own_subject("event", author, captured::parse_digest(&self.event_hash)?)?;
        match self.retracts {
            Some(_) => access.writes_commuting(&event),
            None => access.creates(event),
        }
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        Some(&self.at)
    }
}

/// An amount taken from a lot.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct LotUse {
    /// The lot.
    #[ts(type = "string")]
    pub lot: Subject,
    /// How much of it.
    pub quantity: Quantity,
    /// For goods of another owner: the shipment that delivered them to the author. The amount is deducted from that
    /// shipment's contents.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub received_in: Option<Subject>,
}

/// A lot that comes out of processing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct LotOutput {
    /// Its number; the subject is `lot:<us>:<number>`.
    pub number: String,
    /// The product it is of.
    #[ts(type = "string")]
    pub product: Subject,
    /// How much came out.
    pub quantity: Quantity,
    /// Net mass of the whole output in grams, when the quantity is not a mass; without it that of the product counts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub net_grams: Option<i64>,
}

/// `supply-chain.processed.1`: input lots become output lots (EPCIS TransformationEvent).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct Processed {
    /// Inputs, 1–30 in one record; none if they are in reservations.
    pub inputs: Vec<LotUse>,
    /// Outputs, 1–30.
    pub outputs: Vec<LotOutput>,
    /// Where.
    pub place: Place,
    /// When.
    pub at: EventTime,
    /// Explains why the mass out is more than the mass in (water taken up, packaging); without it that is refused.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub difference: Option<String>,
    /// Provenance, if it was migrated from another ledger.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub brought: Option<Provenance>,
    /// The reservations that hold its inputs, in order; from rule set 2 on. Only the composer sets it.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(optional, type = "Array<string>")]
    pub reservations: Option<Vec<Subject>>,
}

/// Checks 1 to `most` inputs.
pub(crate) fn validate_inputs(inputs: &[LotUse], most: usize) -> Result<()> {
    check::list(inputs, 1, most, "inputs")?;
    let mut uses = Vec::with_capacity(inputs.len());
    for (i, input) in inputs.iter().enumerate() {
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
    )
}

impl RecordBody for Processed {
    fn validate(&self) -> Result<()> {
        match &self.reservations {
            None => validate_inputs(&self.inputs, 30)?,
            Some(reservations) => {
                check::list(&self.inputs, 0, 0, "inputs")?;
                validate_reservations(reservations)?;
            }
        }
        check::list(&self.outputs, 1, 30, "outputs")?;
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

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        for reservation in self.reservations.iter().flatten() {
            access.writes_commuting(reservation);
        }
        for input in &self.inputs {
            access.writes_commuting(&input.lot);
            if let Some(shipment) = &input.received_in {
                access.writes_commuting(shipment);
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

/// `gs1:01/GTIN`.
fn product_code(text: &str) -> Result<Subject> {
    parse_subject(&format!("gs1:01/{}", parse_gtin(text, "gtin")?), "gtin")
}
