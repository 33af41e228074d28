//! Splits a large packing or processing into reservations and a closing record, and joins them again.

use super::record::{MAX_GOODS, MAX_GOODS_BYTES, MAX_LINES, MAX_RESERVATIONS, NUMBER_DIGITS, state_bytes};
use super::rules::require_goods_within;
use super::{
    Expanded, MAX_INPUTS, MAX_LOTS, MAX_PACKAGE_LINES, Reservation, ReservedPackages, ReservedSource, expand,
    is_reservation,
};
use crate::Payload;
use crate::logistics::records::{Package, Packed, count_packages, validate_packages};
use crate::logistics::rules::leaves_room;
use crate::shared::context::{Lookup, Result, Violation, require};
use crate::shared::stock::{self, Use};
use crate::supply_chain::records::{LotUse, Processed, validate_inputs};
use crate::supply_chain::rules::{net_mass, reserved_milligrams};
use ledger::{Hash, Party, Subject, Time};
use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;
use std::slice;

/// Bytes of the packages or inputs in one reservation. Its lists of subjects take the rest of a record.
const MAX_BODY_BYTES: usize = 36_000;
/// What a record needs besides its body and its lists of subjects, with all 32 commitments.
const ENVELOPE_BYTES: usize = 6_000;

/// The shipments in `received_in` that were packed with reservations.
type Sources = BTreeMap<Subject, Expanded>;

/// The records for a packing or processing under rule set 2: its reservations and then the closing record. Empty if the
/// payload is of another kind or is one record. `lookup` returns the states before it; `seed` is random.
///
/// # Errors
/// The rule of the first malformed field, or the limit that the document exceeds.
pub fn split(payload: &Payload, author: &Party, seed: &str, lookup: &Lookup<'_>) -> Result<Vec<Payload>> {
    let is_whole = matches!(payload, Payload::Packed(_) | Payload::Processed(_)) && bound_by(payload).is_empty();
    if !is_whole {
        return Ok(Vec::new());
    }
    let splitter = Splitter {
        author,
        seed,
        lookup,
        sources: find_sources(payload, lookup),
    };
    match payload {
        _ if splitter.sources.is_empty() && is_one_record(payload, author, lookup) => Ok(Vec::new()),
        Payload::Packed(packed) => splitter.split_packing(packed),
        Payload::Processed(processed) => splitter.split_processing(processed),
        _ => Ok(Vec::new()),
    }
}

/// The reservations that a closing record binds, in order; none for any other record.
#[must_use]
pub fn bound_by(payload: &Payload) -> &[Subject] {
    let bound = match payload {
        Payload::Packed(packed) => packed.reserved.as_ref().map(|reserved| &reserved.reservations),
        Payload::Processed(processed) => processed.reservations.as_ref(),
        _ => None,
    };
    bound.map(Vec::as_slice).unwrap_or_default()
}

/// Adds the packages or inputs of a reservation to its closing record, which then no longer names reservations.
pub fn join(closing: &mut Payload, part: &Reservation) {
    match closing {
        Payload::Packed(packed) => {
            packed.reserved = None;
            packed.packages.extend_from_slice(&part.packages);
        }
        Payload::Processed(processed) => {
            processed.reservations = None;
            processed.inputs.extend_from_slice(&part.inputs);
        }
        _ => {}
    }
}

fn find_sources(payload: &Payload, lookup: &Lookup<'_>) -> Sources {
    let uses = stock::uses(payload);
    let shipments: BTreeSet<&Subject> = uses.iter().filter_map(|one| one.received_in).collect();
    let source = |shipment: &Subject| {
        let state = lookup(shipment).filter(|state| state.links().iter().any(is_reservation))?;
        let Ok(expanded) = expand(&state, |subject| Ok::<_, Infallible>(lookup(subject)));
        Some((shipment.clone(), expanded))
    };
    shipments.into_iter().filter_map(source).collect()
}

/// Whether the payload is a valid record in both forms of protocol section 19, and leaves its shipment room for a link
/// to later reservations.
fn is_one_record(payload: &Payload, author: &Party, lookup: &Lookup<'_>) -> bool {
    let Ok(access) = payload.access_set(author) else {
        return false;
    };
    let Ok(from_stock) = stock::take_from_stock(access, author, payload) else {
        return false;
    };
    let named = from_stock.subjects().into_iter().chain(from_stock.reads);
    let lists: usize = named.map(|subject| subject.as_str().len() + 3).sum();
    let fits = payload.body().to_string().len() + lists + ENVELOPE_BYTES <= ledger::limits::RECORD_BYTES;
    let Payload::Packed(packed) = payload else { return fits };
    fits && lookup(&packed.shipment).is_none_or(|state| leaves_room(packed, &state))
}

struct Splitter<'a> {
    author: &'a Party,
    seed: &'a str,
    lookup: &'a Lookup<'a>,
    sources: Sources,
}

impl Splitter<'_> {
    fn split_packing(&self, whole: &Packed) -> Result<Vec<Payload>> {
        validate_packages(&whole.packages, MAX_PACKAGE_LINES, &whole.shipment)?;
        let contents = whole.packages.iter().flat_map(|package| &package.contents);
        require_goods_within(contents.map(|content| &content.subject), MAX_LOTS, "packages")?;
        let chunks = self.chunks(&whole.packages, |package| stock::uses_of(slice::from_ref(package), &[]));
        if chunks.len() > MAX_RESERVATIONS {
            return Err(Violation::new("logistics.shipment-full", "packages"));
        }
        let mut records = Vec::new();
        let mut reservations = Vec::new();
        for (first, packages) in chunks {
            let mut part = self.reservation(first, whole.at.time, packages, &[]);
            part.shipment = Some(whole.shipment.clone());
            reservations.push(part.subject(self.author)?);
            records.push(Payload::PackingReserved(part));
        }
        let links = (self.lookup)(&whole.shipment).map(|state| state.links());
        let reserved = ReservedPackages {
            reservations,
            packages: count_packages(&whole.packages),
            after: links.into_iter().flatten().find(is_reservation),
        };
        records.push(Payload::Packed(Packed {
            packages: Vec::new(),
            reserved: Some(reserved),
            ..whole.clone()
        }));
        Ok(records)
    }

    fn split_processing(&self, whole: &Processed) -> Result<Vec<Payload>> {
        validate_inputs(&whole.inputs, MAX_INPUTS)?;
        for output in &whole.outputs {
            let lot = Subject::owned("lot", self.author, &output.number).ok();
            let is_input = whole.inputs.iter().any(|input| lot.as_ref() == Some(&input.lot));
            require(!is_input, "supply-chain.own-input", "outputs")?;
        }
        let chunks = self.chunks(&whole.inputs, |input| stock::uses_of(&[], slice::from_ref(input)));
        let mut records = Vec::new();
        let mut reservations = Vec::new();
        for (first, inputs) in chunks {
            let mut part = self.reservation(first, whole.at.time, &[], inputs);
            part.milligrams = reserved_milligrams(inputs, |lot| net_mass(&*(self.lookup)(lot)?));
            reservations.push(part.subject(self.author)?);
            records.push(Payload::InputsReserved(part));
        }
        records.push(Payload::Processed(Processed {
            inputs: Vec::new(),
            reservations: Some(reservations),
            ..whole.clone()
        }));
        Ok(records)
    }

    fn reservation(&self, first: usize, time: Time, packages: &[Package], inputs: &[LotUse]) -> Reservation {
        let first = u16::try_from(first).unwrap_or(u16::MAX);
        let number = Hash::of(format!("{} {first}", self.seed).as_bytes()).to_string();
        let mut sources: BTreeMap<&Subject, BTreeSet<&Subject>> = BTreeMap::new();
        for one in stock::uses_of(packages, inputs) {
            if let Some(shipment) = one.received_in.filter(|shipment| self.sources.contains_key(*shipment)) {
                sources.entry(shipment).or_default().extend(self.holders(&one));
            }
        }
        let source = |(shipment, reservations): (&Subject, BTreeSet<&Subject>)| ReservedSource {
            shipment: shipment.clone(),
            reservations: reservations.into_iter().cloned().collect(),
        };
        Reservation {
            number: number.chars().take(NUMBER_DIGITS).collect(),
            first,
            time,
            shipment: None,
            packages: packages.to_vec(),
            inputs: inputs.to_vec(),
            milligrams: None,
            sources: sources.into_iter().map(source).collect(),
        }
    }

    /// The reservations in which the goods were received.
    fn holders(&self, one: &Use<'_>) -> Vec<&Subject> {
        let source = one.received_in.and_then(|shipment| self.sources.get(shipment));
        let reservations = source.into_iter().flat_map(|source| &source.reservations);
        let holding = reservations.filter(|(_, state)| state.amount_held(one.goods).is_some());
        holding.map(|(subject, _)| subject).collect()
    }

    /// The longest runs of lines that each fit in a reservation, with their positions.
    fn chunks<'l, T: serde::Serialize>(
        &self,
        lines: &'l [T],
        uses: impl Fn(&'l T) -> Vec<Use<'l>>,
    ) -> Vec<(usize, &'l [T])> {
        // Each of these costs at most one write and one read.
        let mut named: BTreeSet<(&Subject, Option<&Subject>)> = BTreeSet::new();
        let mut chunks = Vec::new();
        let mut first = 0;
        let mut bytes = 0;
        for (index, line) in lines.iter().enumerate() {
            let mut own = BTreeSet::new();
            for one in uses(line) {
                own.insert((one.goods, one.received_in));
                let shipment_and_holders = self.holders(&one).into_iter().chain(one.received_in);
                own.extend(shipment_and_holders.map(|subject| (subject, None)));
            }
            let size = serde_json::to_string(line).map_or(0, |text| text.len() + 1);
            named.extend(own.iter().copied());
            bytes += size;
            let named_bytes: usize = named.iter().map(|(subject, _)| state_bytes(subject)).sum();
            let fits = named.len() <= MAX_GOODS && named_bytes <= MAX_GOODS_BYTES && bytes <= MAX_BODY_BYTES;
            if index > first && !(fits && index - first < MAX_LINES) {
                chunks.push((first, &lines[first..index]));
                (first, bytes, named) = (index, size, own);
            }
        }
        chunks.push((first, &lines[first..]));
        chunks
    }
}
