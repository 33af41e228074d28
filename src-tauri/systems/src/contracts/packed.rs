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

const PACKED: &str = "packed";
const LISTS: [&str; 4] = ["failed", "holds", "invoices", "shipments"];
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
    pub fn unpacked(&self) -> Value {
        Self::serialize(self, serde_json::value::Serializer).unwrap_or_default()
    }

    fn pack(&self) -> Vec<u8> {
        let mut out = Writer(Vec::new());
        out.flags([self.condensed]);
        out.list(&self.failed, |out, failure| {
            let inspector = self.inspectors().position(|named| *named == failure.by);
            out.count(inspector.unwrap_or_default());
            out.fingerprint(&failure.about);
            out.time(failure.at);
            out.0.extend(failure.record.0);
        });
        out.list(&self.holds, Writer::hold);
        out.list(&self.invoices, Writer::invoice);
        out.list(&self.shipments, Writer::shipment);
        out.0
    }

    /// None unless these are exactly the bytes that [`pack`](Self::pack) writes.
    fn unpack(mut self, bytes: &[u8]) -> Option<Self> {
        let mut from = Reader(bytes);
        [self.condensed] = from.flags()?;
        self.failed = from.list(|from| {
            Some(FailedInspection {
                by: *self.inspectors().nth(from.count()?)?,
                about: from.fingerprint()?,
                at: from.time()?,
                record: Hash(from.bytes()?),
            })
        })?;
        self.holds = from.list(Reader::hold)?;
        self.invoices = from.list(Reader::invoice)?;
        self.shipments = from.list(Reader::shipment)?;
        (self.needs_packing() && self.pack() == bytes).then_some(self)
    }
}

// `Self::serialize` and `Self::deserialize` are the derived functions, which write the lists out.
impl Serialize for ContractState {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        if !self.needs_packing() {
            return Self::serialize(self, to);
        }
        let Value::Object(mut members) = self.unpacked() else {
            return Err(ser::Error::custom("a contract is an object"));
        };
        members.retain(|name, _| !LISTS.contains(&name.as_str()));
        members.insert(PACKED.to_owned(), to_base64(&self.pack()).into());
        members.serialize(to)
    }
}

impl<'de> Deserialize<'de> for ContractState {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let mut members = Map::<String, Value>::deserialize(from)?;
        let packed = members.remove(PACKED);
        for list in LISTS.into_iter().filter(|_| packed.is_some()) {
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
    fn flags<const N: usize>(&mut self, flags: [bool; N]) {
        let bits = flags.into_iter().enumerate();
        self.0.push(bits.map(|(bit, set)| u8::from(set) << bit).sum());
    }

    fn count(&mut self, count: usize) {
        self.0.push(u8::try_from(count).unwrap_or(u8::MAX));
    }

    fn list<T>(&mut self, items: &[T], write: impl Fn(&mut Self, &T)) {
        self.count(items.len());
        items.iter().for_each(|item| write(self, item));
    }

    fn number(&mut self, number: i64, bytes: usize) {
        self.0.extend(&number.to_be_bytes()[8 - bytes..]);
    }

    fn time(&mut self, time: Time) {
        self.number(time.millis(), TIME_BYTES);
    }

    fn fingerprint(&mut self, fingerprint: &str) {
        self.0
            .extend(u128::from_str_radix(fingerprint, 16).unwrap_or_default().to_be_bytes());
    }

    fn hold(&mut self, hold: &Hold) {
        self.flags([hold.apart, hold.until.is_some()]);
        self.time(hold.from);
        self.0.extend(hold.record.0);
        match hold.until {
            Some(until) => self.time(until),
            None => self.fingerprint(&hold.filing),
        }
    }

    fn invoice(&mut self, invoice: &Invoice) {
        let payment = invoice.paid.or(invoice.sent);
        self.flags([invoice.denied, payment.is_some(), invoice.paid.is_some()]);
        self.fingerprint(&invoice.invoice);
        self.time(invoice.due);
        payment.into_iter().for_each(|payment| self.time(payment.at));
    }

    fn shipment(&mut self, tracked: &TrackedShipment) {
        let reports = [tracked.counted, tracked.had, tracked.moved];
        let [counted, had, moved] = reports.map(|report| report.is_some());
        self.flags([
            tracked.here,
            tracked.own,
            tracked.planned,
            tracked.confirmed.is_some(),
            counted,
            had,
            moved,
        ]);
        self.fingerprint(&tracked.shipment);
        self.number(tracked.found, AMOUNT_BYTES);
        tracked.confirmed.into_iter().for_each(|at| self.time(at));
        for report in reports.into_iter().flatten() {
            self.time(report.at);
            self.0.extend(report.record.0);
        }
    }
}

/// Reads packed values. Each method returns `None` if the input is truncated or invalid.
struct Reader<'a>(&'a [u8]);

impl Reader<'_> {
    fn bytes<const N: usize>(&mut self) -> Option<[u8; N]> {
        let (first, rest) = self.0.split_first_chunk()?;
        self.0 = rest;
        Some(*first)
    }

    fn flags<const N: usize>(&mut self) -> Option<[bool; N]> {
        let [bits] = self.bytes::<1>()?;
        Some(std::array::from_fn(|bit| (bits >> bit) & 1 == 1))
    }

    fn count(&mut self) -> Option<usize> {
        self.bytes::<1>().map(|[count]| usize::from(count))
    }

    fn list<T>(&mut self, read: impl Fn(&mut Self) -> Option<T>) -> Option<Vec<T>> {
        (0..self.count()?).map(|_| read(self)).collect()
    }

    fn optional<T>(&mut self, present: bool, read: impl Fn(&mut Self) -> Option<T>) -> Option<Option<T>> {
        if present { read(self).map(Some) } else { Some(None) }
    }

    fn number<const N: usize>(&mut self) -> Option<i64> {
        let bytes = self.bytes::<N>()?.into_iter();
        Some(bytes.fold(0, |number, byte| (number << 8) | i64::from(byte)))
    }

    fn time(&mut self) -> Option<Time> {
        Time::from_millis(self.number::<TIME_BYTES>()?).ok()
    }

    fn fingerprint(&mut self) -> Option<String> {
        Some(format!("{:032x}", u128::from_be_bytes(self.bytes()?)))
    }

    fn report(&mut self) -> Option<EventReport> {
        Some(EventReport {
            at: self.time()?,
            record: Hash(self.bytes()?),
        })
    }

    fn hold(&mut self) -> Option<Hold> {
        let [apart, ended] = self.flags()?;
        Some(Hold {
            apart,
            from: self.time()?,
            record: Hash(self.bytes()?),
            until: self.optional(ended, Self::time)?,
            filing: self.optional(!ended, Self::fingerprint)?.unwrap_or_default(),
        })
    }

    fn invoice(&mut self) -> Option<Invoice> {
        let [denied, has_payment, confirmed] = self.flags()?;
        let (invoice, due) = (self.fingerprint()?, self.time()?);
        let payment = self
            .optional(has_payment, Self::time)?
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

    fn shipment(&mut self) -> Option<TrackedShipment> {
        let [here, own, planned, confirmed, counted, had, moved] = self.flags()?;
        Some(TrackedShipment {
            here,
            own,
            planned,
            shipment: self.fingerprint()?,
            found: self.number::<AMOUNT_BYTES>()?,
            confirmed: self.optional(confirmed, Self::time)?,
            counted: self.optional(counted, Self::report)?,
            had: self.optional(had, Self::report)?,
            moved: self.optional(moved, Self::report)?,
        })
    }
}
