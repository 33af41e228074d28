//! Orders the records of many trades.
//!
//! A *lane* runs one trade after another. The lanes start at different steps, and each advances by one step a round,
//! so every round holds all steps in equal shares.

use crate::traffic::{RECORDS_PER_TRADE, Traffic};
use crate::workload::{RECORDS_PER_REQUEST, sign_on_all_cores};
use app::UserError;
use ledger::{Hash, Party};

/// So many requests fit one block, which then keeps the order within each.
const REQUESTS_PER_BLOCK: usize = ledger::limits::BLOCK_RECORDS / RECORDS_PER_REQUEST;
/// Of any [`RECORDS_PER_TRADE`] consecutive lanes, one is between two trades.
const OPEN_PER_GROUP: usize = RECORDS_PER_TRADE - 1;

/// Encoded records that are submitted together.
pub type Request<'a> = Vec<&'a [u8]>;

/// One record of a trade.
pub struct Step {
    pub trade: usize,
    pub id: Hash,
    pub party: Party,
    pub bytes: Vec<u8>,
}

/// All records of a run, in *waves* of requests. A wave must be committed before the next is submitted.
pub struct Schedule {
    /// For each lane, the steps before the first round.
    openings: Vec<Vec<Step>>,
    rounds: Vec<Vec<Step>>,
}

impl Schedule {
    /// Signs whole rounds with at least `records` records, during which at least `open_trades` trades are open.
    pub fn sign(traffic: &Traffic, open_trades: usize, records: usize) -> Result<Self, UserError> {
        let lane_count = open_trades.div_ceil(OPEN_PER_GROUP).max(1) * RECORDS_PER_TRADE;
        let round_count = records.div_ceil(lane_count).max(1);
        let mut lanes = sign_on_all_cores(traffic, lane_count, |traffic, lane| {
            sign_lane(traffic, lane, lane_count, lane % RECORDS_PER_TRADE + round_count)
        })?;
        let mut rounds = Vec::with_capacity(round_count);
        for number in 0..round_count {
            let mut round: Vec<Step> = lanes.iter_mut().filter_map(Vec::pop).collect();
            // Shuffled alike in every run: trades that began together do not advance together.
            round.sort_by_cached_key(|step| Hash::of(format!("{number} {}", step.trade).as_bytes()));
            rounds.push(round);
        }
        rounds.reverse();
        Ok(Self {
            openings: lanes,
            rounds,
        })
    }

    /// How many trades are open before and after each round.
    pub fn open_trades(&self) -> usize {
        self.openings.iter().filter(|steps| !steps.is_empty()).count()
    }

    /// Brings each lane to its starting step in one request, which is the cheapest order.
    pub fn opening_waves(&self) -> impl Iterator<Item = Vec<Request<'_>>> {
        let waves = self.openings.chunks(REQUESTS_PER_BLOCK * RECORDS_PER_TRADE);
        waves.map(|lanes| {
            let groups = lanes.chunks(RECORDS_PER_TRADE);
            groups.map(|group| request(group.iter().flatten())).collect()
        })
    }

    /// One wave for each round.
    pub fn measured_waves(&self) -> impl Iterator<Item = Vec<Request<'_>>> {
        let rounds = self.rounds.iter();
        rounds.map(|round| round.chunks(RECORDS_PER_REQUEST).map(request).collect())
    }

    /// The measured records in order.
    pub fn steps(&self) -> impl DoubleEndedIterator<Item = &Step> {
        self.rounds.iter().flatten()
    }
}

fn request<'a>(steps: impl IntoIterator<Item = &'a Step>) -> Request<'a> {
    steps.into_iter().map(|step| step.bytes.as_slice()).collect()
}

fn sign_lane(traffic: &mut Traffic, lane: usize, lane_count: usize, length: usize) -> Result<Vec<Step>, UserError> {
    let mut steps = Vec::with_capacity(length);
    let mut trade = lane;
    while steps.len() < length {
        let records = traffic.trade_steps(trade, length - steps.len())?;
        steps.extend(records.iter().map(|record| Step {
            trade,
            id: record.id(),
            party: *record.party(),
            bytes: record.bytes().to_vec(),
        }));
        trade += lane_count;
    }
    Ok(steps)
}
