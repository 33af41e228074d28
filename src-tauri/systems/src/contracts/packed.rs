//! Binary encoding for contracts whose lists are longer than rule set 1 allows (protocol section 22).
//!
//! As JSON the four lists would exceed the state size limit, so they become one binary member, `packed`. All other
//! contracts are plain JSON. With more than 12 shipments the form is *dense*: it shortens ids to make room for them.

use super::holds::{Hold, hold_limit};
use super::invoices::{Invoice, Payment, invoice_limit};
use super::observations::{EventReport, FailedInspection, TrackedShipment, failure_limit};
use super::state::ContractState;
use crate::RuleSet;
use crate::shared::binary::{Reader, Writer, shorten};
use crate::shared::order_terms::{MARK_BYTES, MAX_LISTED_SHIPMENTS};
use ledger::bytes::{from_base64, to_base64};
use ledger::{Hash, Party, Time};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de, ser};
use serde_json::{Map, Value};

const PACKED_FIELD: &str = "packed";
const PACKED_LISTS: [&str; 4] = ["failed", "holds", "invoices", "shipments"];
const FINGERPRINT_BYTES: usize = 16;
const RECORD_BYTES: usize = 32;
/// What a dense state holds in place of the id of a goods receipt.
pub(super) const ANY_RECEIPT: Hash = Hash([0; 32]);
/// Characters of `packed` with 24 holds, 126 invoices and 12 shipments at their largest, which every contract has room
/// for.
const RESERVED_CHARACTERS: usize = 8_944;
/// Bytes of the dense form with 24 holds and 126 invoices at their largest.
const DENSE_BYTES: usize = 3_395;
/// Bytes of a shipment in the dense form, at most.
const DENSE_SHIPMENT_BYTES: usize = 43;

/// The bytes that a state needs for this many shipments, beyond what every contract has room for.
pub(super) const fn extra_bytes(shipments: usize) -> usize {
    ((DENSE_BYTES + shipments * DENSE_SHIPMENT_BYTES).div_ceil(3) * 4).saturating_sub(RESERVED_CHARACTERS)
}

impl TrackedShipment {
    /// Drops the details that the dense form cannot hold. Once goods are counted, only the buyer's earliest date
    /// matters; an empty count has no date.
    fn make_dense(&mut self) {
        self.shipment.truncate(2 * MARK_BYTES);
        if let Some(counted) = &mut self.counted {
            counted.record = ANY_RECEIPT;
            counted.at = if self.found > 0 {
                self.had.take().map_or(counted.at, |had| had.at.min(counted.at))
            } else {
                Time::MIN
            };
        }
        for report in self.had.iter_mut().chain(&mut self.moved) {
            report.record = shorten::<MARK_BYTES>(report.record);
        }
    }
}

impl ContractState {
    fn is_dense(&self) -> bool {
        self.shipments.len() > MAX_LISTED_SHIPMENTS
    }

    fn needs_packing(&self) -> bool {
        let failures = |inspector: &Party| self.failed.iter().filter(|known| known.by == *inspector).count();
        self.condensed
            || self.is_dense()
            || self.invoices.len() > invoice_limit(RuleSet::One)
            || self.holds.len() > hold_limit(RuleSet::One)
            || self
                .inspectors()
                .any(|inspector| failures(inspector) > failure_limit(RuleSet::One))
    }

    /// Drops the details that the packed form cannot hold. No penalty depends on them.
    pub(super) fn compact(&mut self) {
        if self.needs_packing() {
            self.drop_details();
        }
    }

    /// Like [`compact`](Self::compact), for lists of any length.
    pub(super) fn drop_details(&mut self) {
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
        if self.is_dense() {
            self.shipments.iter_mut().for_each(TrackedShipment::make_dense);
            for invoice in &mut self.invoices {
                invoice.invoice.truncate(2 * MARK_BYTES);
            }
            for hold in &mut self.holds {
                hold.record = shorten::<MARK_BYTES>(hold.record);
            }
        }
    }

    /// The state as JSON with the lists expanded, for display.
    #[must_use]
    pub fn to_unpacked_json(&self) -> Value {
        Self::serialize(self, serde_json::value::Serializer).unwrap_or_default()
    }

    pub(super) fn pack(&self) -> Vec<u8> {
        let mut out = Writer(Vec::new());
        let dense = self.is_dense();
        out.write_flags([self.condensed, dense]);
        out.write_list(&self.failed, |out, failure| {
            let inspector = self.inspectors().position(|named| *named == failure.by);
            out.write_count(inspector.unwrap_or_default());
            out.write_fingerprint(&failure.about, FINGERPRINT_BYTES);
            out.write_time(failure.at);
            out.write_hash(failure.record, RECORD_BYTES);
        });
        out.write_list(&self.holds, |out, hold| out.write_hold(hold, dense));
        out.write_list(&self.invoices, |out, invoice| out.write_invoice(invoice, dense));
        if dense {
            out.write_list(&self.shipments, Writer::write_dense_shipment);
        } else {
            out.write_list(&self.shipments, Writer::write_shipment);
        }
        out.0
    }

    fn unpack(self, bytes: &[u8]) -> Option<Self> {
        self.read_lists(bytes).filter(Self::needs_packing)
    }

    /// None unless these are exactly the bytes that [`pack`](Self::pack) writes.
    pub(super) fn read_lists(mut self, bytes: &[u8]) -> Option<Self> {
        let mut from = Reader(bytes);
        let [condensed, dense] = from.read_flags()?;
        self.condensed = condensed;
        self.failed = from.read_list(|from| {
            Some(FailedInspection {
                by: *self.inspectors().nth(from.read_count()?)?,
                about: from.read_fingerprint(FINGERPRINT_BYTES)?,
                at: from.read_time()?,
                record: from.read_hash(RECORD_BYTES)?,
            })
        })?;
        self.holds = from.read_list(|from| from.read_hold(dense))?;
        self.invoices = from.read_list(|from| from.read_invoice(dense))?;
        self.shipments = if dense {
            from.read_list(Reader::read_dense_shipment)?
        } else {
            from.read_list(Reader::read_shipment)?
        };
        (self.pack() == bytes).then_some(self)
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

/// Bytes of an id that has `whole` of them outside the dense form.
const fn id_bytes(whole: usize, dense: bool) -> usize {
    if dense { MARK_BYTES } else { whole }
}

impl Writer {
    fn write_fingerprint(&mut self, fingerprint: &str, bytes: usize) {
        let number = u128::from_str_radix(fingerprint, 16).unwrap_or_default();
        self.0.extend(&number.to_be_bytes()[FINGERPRINT_BYTES - bytes..]);
    }

    fn write_dense_shipment(&mut self, tracked: &TrackedShipment) {
        let found = tracked.counted.filter(|_| tracked.found > 0);
        self.write_flags([
            tracked.here,
            tracked.own,
            tracked.planned,
            tracked.confirmed.is_some(),
            tracked.counted.is_some(),
            tracked.had.is_some(),
            tracked.moved.is_some(),
            found.is_some(),
        ]);
        self.write_fingerprint(&tracked.shipment, MARK_BYTES);
        if let Some(counted) = found {
            self.write_amount(tracked.found);
            self.write_time(counted.at);
        }
        tracked.confirmed.into_iter().for_each(|at| self.write_time(at));
        for report in tracked.had.into_iter().chain(tracked.moved) {
            self.write_time(report.at);
            self.write_hash(report.record, MARK_BYTES);
        }
    }

    fn write_hold(&mut self, hold: &Hold, dense: bool) {
        self.write_flags([hold.apart, hold.until.is_some()]);
        self.write_time(hold.from);
        self.write_hash(hold.record, id_bytes(RECORD_BYTES, dense));
        match hold.until {
            Some(until) => self.write_time(until),
            None => self.write_fingerprint(&hold.filing, FINGERPRINT_BYTES),
        }
    }

    fn write_invoice(&mut self, invoice: &Invoice, dense: bool) {
        let payment = invoice.paid.or(invoice.sent);
        self.write_flags([invoice.denied, payment.is_some(), invoice.paid.is_some()]);
        self.write_fingerprint(&invoice.invoice, id_bytes(FINGERPRINT_BYTES, dense));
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
        self.write_fingerprint(&tracked.shipment, FINGERPRINT_BYTES);
        self.write_amount(tracked.found);
        tracked.confirmed.into_iter().for_each(|at| self.write_time(at));
        for report in reports.into_iter().flatten() {
            self.write_time(report.at);
            self.write_hash(report.record, RECORD_BYTES);
        }
    }
}

impl Reader<'_> {
    fn read_fingerprint(&mut self, bytes: usize) -> Option<String> {
        let mut digits = self.read_hash(bytes)?.to_string();
        digits.truncate(2 * bytes);
        Some(digits)
    }

    fn read_report(&mut self, id_bytes: usize) -> Option<EventReport> {
        Some(EventReport {
            at: self.read_time()?,
            record: self.read_hash(id_bytes)?,
        })
    }

    fn read_dense_shipment(&mut self) -> Option<TrackedShipment> {
        let [here, own, planned, confirmed, counted, had, moved, found] = self.read_flags()?;
        let shipment = self.read_fingerprint(MARK_BYTES)?;
        let found = self.read_optional(found, |from| from.read_amount().zip(from.read_time()))?;
        let (found, at) = found.unwrap_or((0, Time::MIN));
        let record = ANY_RECEIPT;
        Some(TrackedShipment {
            here,
            own,
            planned,
            shipment,
            found,
            counted: counted.then_some(EventReport { at, record }),
            confirmed: self.read_optional(confirmed, Self::read_time)?,
            had: self.read_optional(had, |from| from.read_report(MARK_BYTES))?,
            moved: self.read_optional(moved, |from| from.read_report(MARK_BYTES))?,
        })
    }

    fn read_hold(&mut self, dense: bool) -> Option<Hold> {
        let [apart, ended] = self.read_flags()?;
        Some(Hold {
            apart,
            from: self.read_time()?,
            record: self.read_hash(id_bytes(RECORD_BYTES, dense))?,
            until: self.read_optional(ended, Self::read_time)?,
            filing: self
                .read_optional(!ended, |from| from.read_fingerprint(FINGERPRINT_BYTES))?
                .unwrap_or_default(),
        })
    }

    fn read_invoice(&mut self, dense: bool) -> Option<Invoice> {
        let [denied, has_payment, confirmed] = self.read_flags()?;
        let invoice = self.read_fingerprint(id_bytes(FINGERPRINT_BYTES, dense))?;
        let due = self.read_time()?;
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
            shipment: self.read_fingerprint(FINGERPRINT_BYTES)?,
            found: self.read_amount()?,
            confirmed: self.read_optional(confirmed, Self::read_time)?,
            counted: self.read_optional(counted, |from| from.read_report(RECORD_BYTES))?,
            had: self.read_optional(had, |from| from.read_report(RECORD_BYTES))?,
            moved: self.read_optional(moved, |from| from.read_report(RECORD_BYTES))?,
        })
    }
}
