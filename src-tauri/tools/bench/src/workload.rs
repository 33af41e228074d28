//! Benchmark workloads: shipments only, or whole trades across all systems. Records are signed in advance on all cores.

use super::network::bench_error;
use super::traffic::{FIRM_COUNT, RECORDS_PER_SHIPMENT, RECORDS_PER_TRADE, Traffic};
use app::UserError;
use bytes::Bytes;
use ledger::Record;
use std::collections::BTreeSet;
use std::num::NonZeroUsize;

/// Records per request. A request holds whole shipments or trades, since their records depend on each other.
pub const RECORDS_PER_REQUEST: usize = FIRM_COUNT * RECORDS_PER_TRADE;
/// Shipments per request.
const SHIPMENTS_PER_REQUEST: usize = RECORDS_PER_REQUEST / RECORDS_PER_SHIPMENT;

/// The kinds of record that a benchmark submits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Workload {
    /// Shipment events that propagate to no other subject.
    Shipments,
    /// Whole trades, with records of all systems.
    Trades,
}

impl Workload {
    /// The workload that the `--rooms` flag selects.
    pub const fn from_flag(whole_trades: bool) -> Self {
        if whole_trades { Self::Trades } else { Self::Shipments }
    }

    /// The workload's name in the JSON result.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Shipments => "shipments",
            Self::Trades => "rooms",
        }
    }

    /// The setup records needed besides firms and products, on a ledger that `operators` firms govern.
    pub fn setup_records(self, traffic: &mut Traffic, operators: usize) -> Result<Option<Vec<Record>>, UserError> {
        match self {
            Self::Shipments => Ok(None),
            Self::Trades => traffic.appoint_authorities(operators).map(Some),
        }
    }

    /// The records of one request.
    pub fn batch(self, traffic: &mut Traffic, number: usize) -> Result<Vec<Record>, UserError> {
        match self {
            Self::Shipments => {
                let first = number * SHIPMENTS_PER_REQUEST;
                let shipments =
                    (first..first + SHIPMENTS_PER_REQUEST).map(|shipment| traffic.shipment_records(shipment));
                Ok(shipments.collect::<Result<Vec<_>, _>>()?.concat())
            }
            Self::Trades => traffic.interleaved_trades(number),
        }
    }

    /// Signs at least `records` records in full batches and converts each batch with `form`.
    pub fn sign<T: Send>(
        self,
        traffic: &Traffic,
        records: usize,
        form: impl Fn(&[Record]) -> T + Sync,
    ) -> Result<Vec<T>, UserError> {
        let batches = records.div_ceil(RECORDS_PER_REQUEST);
        sign_on_all_cores(traffic, batches, |traffic, number| {
            Ok(form(&self.batch(traffic, number)?))
        })
    }
}

/// Signs independent batches, each core with its own copy of `traffic`, and returns them in order.
pub fn sign_on_all_cores<T: Send>(
    traffic: &Traffic,
    batches: usize,
    sign_batch: impl Fn(&mut Traffic, usize) -> Result<T, UserError> + Sync,
) -> Result<Vec<T>, UserError> {
    let cores = std::thread::available_parallelism().map_or(1, NonZeroUsize::get);
    let sign = |core: usize| -> Result<Vec<T>, UserError> {
        let mut traffic = traffic.fresh_copy()?;
        let own = (core..batches).step_by(cores);
        own.map(|number| sign_batch(&mut traffic, number)).collect()
    };
    let sign = &sign;
    let signed = std::thread::scope(|scope| {
        let signing: Vec<_> = (0..cores).map(|core| scope.spawn(move || sign(core))).collect();
        let signed = signing.into_iter().map(|one| one.join());
        let signed = signed.map(|one| one.unwrap_or_else(|_| Err(bench_error("signing stopped"))));
        signed.collect::<Result<Vec<_>, _>>()
    })?;
    let mut signed: Vec<_> = signed.into_iter().map(Vec::into_iter).collect();
    let in_turn = (0..batches).filter_map(|number| signed.get_mut(number % cores)?.next());
    Ok(in_turn.collect())
}

/// Encodes records as a newline-separated request body.
pub fn encode_request(records: &[Record]) -> Bytes {
    let lines: Vec<&[u8]> = records.iter().map(Record::bytes).collect();
    Bytes::from(lines.join(&b'\n'))
}

/// Encodes each record separately.
pub fn encode_each(records: &[Record]) -> Vec<Vec<u8>> {
    records.iter().map(|record| record.bytes().to_vec()).collect()
}

/// Splits request bodies into single records, as [`encode_each`] returns them.
pub fn split_requests(requests: &[Bytes]) -> Vec<Vec<u8>> {
    let lines = requests.iter().flat_map(|request| request.split(|byte| *byte == b'\n'));
    lines.map(<[u8]>::to_vec).collect()
}

/// The number of distinct record kinds in the first request.
pub fn count_kinds(signed: &[Vec<u8>]) -> usize {
    let first = signed
        .iter()
        .take(RECORDS_PER_REQUEST)
        .filter_map(|bytes| Record::parse(bytes).ok());
    first.map(|record| record.kind().clone()).collect::<BTreeSet<_>>().len()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::solo::{create_ledger, ensure_confirmed, set_up_firms};
    use base::files::TempFolder;
    use ledger::Party;

    #[test]
    fn trades_are_confirmed_and_arrival_reaches_five_systems() {
        let folder = TempFolder::create().unwrap();
        let bench = create_ledger(&folder.0).unwrap();
        let mut traffic = set_up_firms(&bench.node, Workload::Trades).unwrap();
        let records = traffic.interleaved_trades(0).unwrap();
        assert_eq!(records.len(), RECORDS_PER_REQUEST);
        for step in records.chunks(FIRM_COUNT) {
            let firms: BTreeSet<&Party> = step.iter().map(Record::party).collect();
            assert_eq!(firms.len(), FIRM_COUNT, "{}", step[0].kind());
        }
        let mut newest = records.iter().rev();
        let arrived = newest.find(|record| record.kind().as_str() == "logistics.arrived.1");
        let moved = arrived.unwrap().subjects().iter();
        let moved: BTreeSet<&str> = moved.filter_map(|subject| subject.as_str().split(':').next()).collect();
        let subject_types = ["contract", "credit", "filing", "order", "shipment"];
        assert_eq!(moved, BTreeSet::from(subject_types));
        ensure_confirmed(bench.node.submit(records).unwrap()).unwrap();
    }
}
