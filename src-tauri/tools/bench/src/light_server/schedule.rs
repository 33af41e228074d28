//! A steady stream of records in the order of real trade: one open trade for each firm, whose steps take turns.

use crate::traffic::{RECORDS_PER_TRADE, Traffic};
use crate::workload::sign_on_all_cores;
use app::UserError;
use ledger::{Party, Record, Subject};
use std::collections::{BTreeSet, HashMap};
use std::time::Duration;

/// The time between two records: 50 a second.
const RECORD_INTERVAL: Duration = Duration::from_millis(20);

/// The records of a run, signed in advance.
#[derive(Default)]
pub struct Schedule {
    /// Batches that bring the trades to different steps before the run.
    pub earlier: Vec<Vec<Record>>,
    /// The records of the run, each with its time from the start.
    pub timed: Vec<(Duration, Record)>,
    /// The times of each subject's records; zero for the earlier ones.
    written: HashMap<Subject, Vec<Duration>>,
    /// The subjects that each party writes, without credit files.
    traded: HashMap<Party, BTreeSet<Subject>>,
}

impl Schedule {
    pub fn sign(traffic: &Traffic, firms: usize, duration: Duration) -> Result<Self, UserError> {
        let count = duration.div_duration_f64(RECORD_INTERVAL) as usize;
        let first_step = |firm: usize| firm % RECORDS_PER_TRADE;
        let streams = sign_on_all_cores(traffic, firms, |traffic, firm| {
            let length = first_step(firm) + count.div_ceil(firms);
            let mut records = Vec::new();
            for trade in 0..length.div_ceil(RECORDS_PER_TRADE) {
                let steps = RECORDS_PER_TRADE.min(length - records.len());
                records.extend(traffic.trade_steps(trade * firms + firm, steps)?);
            }
            Ok(records)
        })?;
        let mut schedule = Self::default();
        for step in 0..RECORDS_PER_TRADE.min(firms) - 1 {
            let ahead = streams.iter().enumerate().filter(|(firm, _)| step < first_step(*firm));
            let batch: Vec<Record> = ahead.map(|(_, records)| records[step].clone()).collect();
            for record in &batch {
                schedule.note(record, Duration::ZERO);
            }
            schedule.earlier.push(batch);
        }
        for position in 0..count {
            let firm = position % firms;
            let record = &streams[firm][first_step(firm) + position / firms];
            let time = RECORD_INTERVAL * position as u32;
            schedule.note(record, time);
            schedule.timed.push((time, record.clone()));
        }
        Ok(schedule)
    }

    fn note(&mut self, record: &Record, time: Duration) {
        for subject in record.subjects() {
            self.written.entry(subject.clone()).or_default().push(time);
            if !systems::is_sink(subject) {
                self.traded.entry(*record.party()).or_default().insert(subject.clone());
            }
        }
    }

    /// How many records a subject has at a time.
    pub fn records_at(&self, subject: &Subject, time: Duration) -> u64 {
        let times = self.written.get(subject).into_iter().flatten();
        times.filter(|written| **written <= time).count() as u64
    }

    /// The subjects of a party's trades.
    pub fn subjects_of(&self, party: Party) -> impl Iterator<Item = &Subject> {
        self.traded.get(&party).into_iter().flatten()
    }
}
