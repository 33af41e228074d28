//! Binary encoding for contracts whose lists are longer than rule set 1 allows (protocol section 22).
//!
//! As JSON the four lists would exceed the state size limit, so they become one binary member, `packed`. All other
//! contracts are plain JSON.

use super::holds::{Hold, hold_limit};
use super::invoices::{Invoice, Payment, invoice_limit};
use super::observations::{EventReport, FailedInspection, TrackedShipment, failure_limit};
use super::state::ContractState;
use crate::RuleSet;
use ledger::bytes::{from_base64, to_base64};
use ledger::{Hash, Party, Time};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de, ser};
use serde_json::{Map, Value};

const PACKED_FIELD: &str = "packed";
const PACKED_LISTS: [&str; 4] = ["failed", "holds", "invoices", "shipments"];
/// Bytes of a time: milliseconds until the year 9999.
const TIME_BYTES: usize = 6;
/// Bytes of an amount below 2^53.
const AMOUNT_BYTES: usize = 7;

impl ContractState {
    fn needs_packing(&self) -> bool {
        let failures = |inspector: &Party| self.failed.iter().filter(|known| known.by == *inspector).count();
        self.condensed
            || self.invoices.len() > invoice_limit(RuleSet::One)
            || self.holds.len() > hold_limit(RuleSet::One)
            || self
                .inspectors()
                .any(|inspector| failures(inspector) > failure_limit(RuleSet::One))
    }

    /// Drops the details that the packed form cannot hold. No penalty depends on them.
    pub(super) fn compact(&mut self) {
        if !self.needs_packing() {
            return;
        }
        for invoice in &mut self.invoices {
            if invoice.paid.is_some() && invoice.sent.take().is_some() {
                invoice.denied = false;
            }
            invoice.record = None;
            for payment in invoice.paid.iter_mut().chain(&mut invoice.sent) {
                payment.record = None;
            }
        }
        let ended = self.holds.iter_mut().filter(|hold| hold.until.is_some());
        ended.for_each(|hold| hold.filing.clear());
    }

    /// The state as JSON with the lists expanded, for display.
    #[must_use]
    pub fn to_unpacked_json(&self) -> Value {
        Self::serialize(self, serde_json::value::Serializer).unwrap_or_default()
    }

    fn pack(&self) -> Vec<u8> {
        let mut out = Writer(Vec::new());
        out.write_flags([self.condensed]);
        out.write_list(&self.failed, |out, failure| {
            let inspector = self.inspectors().position(|named| *named == failure.by);
            out.write_count(inspector.unwrap_or_default());
            out.write_fingerprint(&failure.about);
            out.write_time(failure.at);
            out.0.extend(failure.record.0);
        });
        out.write_list(&self.holds, Writer::write_hold);
        out.write_list(&self.invoices, Writer::write_invoice);
        out.write_list(&self.shipments, Writer::write_shipment);
        out.0
    }

    /// None unless these are exactly the bytes that [`pack`](Self::pack) writes.
    fn unpack(mut self, bytes: &[u8]) -> Option<Self> {
        let mut from = Reader(bytes);
        [self.condensed] = from.read_flags()?;
        self.failed = from.read_list(|from| {
            Some(FailedInspection {
                by: *self.inspectors().nth(from.read_count()?)?,
                about: from.read_fingerprint()?,
                at: from.read_time()?,
                record: Hash(from.read_bytes()?),
            })
        })?;
        self.holds = from.read_list(Reader::read_hold)?;
        self.invoices = from.read_list(Reader::read_invoice)?;
        self.shipments = from.read_list(Reader::read_shipment)?;
        (self.needs_packing() && self.pack() == bytes).then_some(self)
    }
}

// `Self::serialize` and `Self::deserialize` are the derived functions, which write the lists out.
impl Serialize for ContractState {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        if !self.needs_packing() {
            return Self::serialize(self, to);
        }
        let Value::Object(mut members) = self.to_unpacked_json() else {
            return Err(ser::Error::custom("a contract is an object"));
        };
        members.retain(|name, _| !PACKED_LISTS.contains(&name.as_str()));
        members.insert(PACKED_FIELD.to_owned(), to_base64(&self.pack()).into());
        members.serialize(to)
    }
}

impl<'de> Deserialize<'de> for ContractState {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let mut members = Map::<String, Value>::deserialize(from)?;
        let packed = members.remove(PACKED_FIELD);
        for list in PACKED_LISTS.into_iter().filter(|_| packed.is_some()) {
            if members.insert(list.to_owned(), Value::Array(Vec::new())).is_some() {
                return Err(de::Error::duplicate_field(list));
            }
        }
        let contract = Self::deserialize(Value::Object(members)).map_err(de::Error::custom)?;
        let contract = match packed {
            Some(packed) => packed
                .as_str()
                .and_then(from_base64)
                .and_then(|bytes| contract.unpack(&bytes)),
            None => Some(contract).filter(|contract| !contract.needs_packing()),
        };
        contract.ok_or_else(|| de::Error::custom("the lists of a contract are not packed as the protocol says"))
    }
}

struct Writer(Vec<u8>);

impl Writer {
    fn write_flags<const N: usize>(&mut self, flags: [bool; N]) {
        let bits = flags.into_iter().enumerate();
        self.0.push(bits.map(|(bit, set)| u8::from(set) << bit).sum());
    }

    fn write_count(&mut self, count: usize) {
        self.0.push(u8::try_from(count).unwrap_or(u8::MAX));
    }

    fn write_list<T>(&mut self, items: &[T], write: impl Fn(&mut Self, &T)) {
        self.write_count(items.len());
        items.iter().for_each(|item| write(self, item));
    }

    fn write_number(&mut self, number: i64, bytes: usize) {
        self.0.extend(&number.to_be_bytes()[8 - bytes..]);
    }

    fn write_time(&mut self, time: Time) {
        self.write_number(time.millis(), TIME_BYTES);
    }

    fn write_fingerprint(&mut self, fingerprint: &str) {
        self.0
            .extend(u128::from_str_radix(fingerprint, 16).unwrap_or_default().to_be_bytes());
    }

    fn write_hold(&mut self, hold: &Hold) {
        self.write_flags([hold.apart, hold.until.is_some()]);
        self.write_time(hold.from);
        self.0.extend(hold.record.0);
        match hold.until {
            Some(until) => self.write_time(until),
            None => self.write_fingerprint(&hold.filing),
        }
    }

    fn write_invoice(&mut self, invoice: &Invoice) {
        let payment = invoice.paid.or(invoice.sent);
        self.write_flags([invoice.denied, payment.is_some(), invoice.paid.is_some()]);
        self.write_fingerprint(&invoice.invoice);
        self.write_time(invoice.due);
        payment.into_iter().for_each(|payment| self.write_time(payment.at));
    }

    fn write_shipment(&mut self, tracked: &TrackedShipment) {
        let reports = [tracked.counted, tracked.had, tracked.moved];
        let [counted, had, moved] = reports.map(|report| report.is_some());
        self.write_flags([
            tracked.here,
            tracked.own,
            tracked.planned,
            tracked.confirmed.is_some(),
            counted,
            had,
            moved,
        ]);
        self.write_fingerprint(&tracked.shipment);
        self.write_number(tracked.found, AMOUNT_BYTES);
        tracked.confirmed.into_iter().for_each(|at| self.write_time(at));
        for report in reports.into_iter().flatten() {
            self.write_time(report.at);
            self.0.extend(report.record.0);
        }
    }
}

/// Reads packed values. Each method returns `None` if the input is truncated or invalid.
struct Reader<'a>(&'a [u8]);

impl Reader<'_> {
    fn read_bytes<const N: usize>(&mut self) -> Option<[u8; N]> {
        let (first, rest) = self.0.split_first_chunk()?;
        self.0 = rest;
        Some(*first)
    }

    fn read_flags<const N: usize>(&mut self) -> Option<[bool; N]> {
        let [bits] = self.read_bytes::<1>()?;
        Some(std::array::from_fn(|bit| (bits >> bit) & 1 == 1))
    }

    fn read_count(&mut self) -> Option<usize> {
        self.read_bytes::<1>().map(|[count]| usize::from(count))
    }

    fn read_list<T>(&mut self, read: impl Fn(&mut Self) -> Option<T>) -> Option<Vec<T>> {
        (0..self.read_count()?).map(|_| read(self)).collect()
    }

    fn read_optional<T>(&mut self, present: bool, read: impl Fn(&mut Self) -> Option<T>) -> Option<Option<T>> {
        if present { read(self).map(Some) } else { Some(None) }
    }

    fn read_number<const N: usize>(&mut self) -> Option<i64> {
        let bytes = self.read_bytes::<N>()?.into_iter();
        Some(bytes.fold(0, |number, byte| (number << 8) | i64::from(byte)))
    }

    fn read_time(&mut self) -> Option<Time> {
        Time::from_millis(self.read_number::<TIME_BYTES>()?).ok()
    }

    fn read_fingerprint(&mut self) -> Option<String> {
        Some(format!("{:032x}", u128::from_be_bytes(self.read_bytes()?)))
    }

    fn read_report(&mut self) -> Option<EventReport> {
        Some(EventReport {
            at: self.read_time()?,
            record: Hash(self.read_bytes()?),
        })
    }

    fn read_hold(&mut self) -> Option<Hold> {
        let [apart, ended] = self.read_flags()?;
        Some(Hold {
            apart,
            from: self.read_time()?,
            record: Hash(self.read_bytes()?),
            until: self.read_optional(ended, Self::read_time)?,
            filing: self.read_optional(!ended, Self::read_fingerprint)?.unwrap_or_default(),
        })
    }

    fn read_invoice(&mut self) -> Option<Invoice> {
        let [denied, has_payment, confirmed] = self.read_flags()?;
        let (invoice, due) = (self.read_fingerprint()?, self.read_time()?);
        let payment = self
            .read_optional(has_payment, Self::read_time)?
            .map(|at| Payment { at, record: None });
        Some(Invoice {
            denied,
            due,
            invoice,
            paid: payment.filter(|_| confirmed),
            record: None,
            sent: payment.filter(|_| !confirmed),
        })
    }

    fn read_shipment(&mut self) -> Option<TrackedShipment> {
        let [here, own, planned, confirmed, counted, had, moved] = self.read_flags()?;
        Some(TrackedShipment {
            here,
            own,
            planned,
            shipment: self.read_fingerprint()?,
            found: self.read_number::<AMOUNT_BYTES>()?,
            confirmed: self.read_optional(confirmed, Self::read_time)?,
            counted: self.read_optional(counted, Self::read_report)?,
            had: self.read_optional(had, Self::read_report)?,
            moved: self.read_optional(moved, Self::read_report)?,
        })
    }
}
