//! The soak's background load: shipments and whole trades of sixteen firms, each record submitted until a validator
//! reports its place in a block.

use super::alliance::{Alliance, require};
use crate::network::{NullHandler, bench_error};
use crate::traffic::{FIRM_COUNT, Traffic};
use crate::workload::{RECORDS_PER_REQUEST, encode_request};
use app::UserError;
use ledger::{Hash, Party, PublicKey, Record, SecretKey};
use node::transport::{Limits, Path, Transport, TransportConfig};
use node::{Clock as _, SystemClock};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

const SUBMIT_INTERVAL: Duration = Duration::from_millis(500);
/// One request for each firm at this interval stays within the validators' rate limit.
const STATUS_INTERVAL: Duration = Duration::from_secs(2);
const RESUBMIT_DELAY: Duration = Duration::from_secs(5);
/// No more is signed while this many records wait. It is below what one status request may name.
const MAX_WAITING: usize = 2_000;
/// One shipment in this many is a whole trade, whose listing every desktop follows.
const SHIPMENTS_PER_TRADE: usize = 10;

/// A record's height and its index in the block.
pub type Position = (u64, u32);

/// Signs, submits and follows the records.
pub struct Load {
    traffic: Traffic,
    transport: Transport,
    /// The firms and their device certificates for this client.
    authors: Vec<(Party, Vec<u8>)>,
    validators: Vec<PublicKey>,
    /// In signing order, with the time of the last submission.
    waiting: Vec<(Record, Option<Instant>)>,
    last_status: Instant,
    /// Counters that rotate the validators.
    submissions: usize,
    status_rounds: usize,
    /// Where a validator said that each record is.
    pub acknowledged: BTreeMap<Hash, Position>,
}

impl Load {
    /// Has the firms admitted and registered.
    pub fn start(alliance: &Alliance) -> Result<Self, UserError> {
        let network = alliance.invitation.genesis.network();
        let traffic = Traffic::new(network, SystemClock.now(), 1)?;
        let key = SecretKey::from_seed(&node::random()?);
        let parties = traffic.operators(FIRM_COUNT);
        let author = |(at, party): (usize, &Party)| (*party, traffic.certificate(at, key.public()).to_bytes());
        let authors = parties.iter().enumerate().map(author).collect();
        let config = TransportConfig {
            key: Arc::new(key),
            network,
            listen: None,
            workers: 1,
            limits: Limits::default(),
        };
        let transport = Transport::start(config, Arc::new(NullHandler)).map_err(node::NodeError::from)?;
        for validator in &alliance.invitation.seats {
            let invited = transport
                .book()
                .invite(validator.node, &validator.addresses, Instant::now());
            invited.map_err(bench_error)?;
        }
        let mut load = Self {
            traffic,
            transport,
            authors,
            validators: alliance.invitation.seats.iter().map(|one| one.node).collect(),
            waiting: Vec::new(),
            last_status: Instant::now(),
            submissions: 0,
            status_rounds: 0,
            acknowledged: BTreeMap::new(),
        };
        alliance.admit(&parties)?;
        for batch in load.traffic.setup_records()? {
            load.waiting.extend(batch.into_iter().map(|record| (record, None)));
            require("the firms of the load", || load.advance() == 0)?;
        }
        alliance.appoint_authorities(&parties)?;
        Ok(load)
    }

    /// Signs `rate` records a second until `is_over`. What an outage has held back is made up for afterwards.
    pub fn run(&mut self, rate: u32, is_over: &AtomicBool) -> Result<(), UserError> {
        let started = Instant::now();
        let mut signed = 0;
        let mut number = 0;
        while !is_over.load(Ordering::Relaxed) {
            let due = started.elapsed().as_secs_f64() * f64::from(rate);
            while (signed as f64) < due && self.waiting.len() < MAX_WAITING {
                let trade = number / SHIPMENTS_PER_TRADE;
                let records = match number % SHIPMENTS_PER_TRADE {
                    0 => (self.traffic).trade_records(number, trade % FIRM_COUNT, 1 + trade % (FIRM_COUNT - 3))?,
                    _ => self.traffic.shipment_records(number)?,
                };
                (signed, number) = (signed + records.len(), number + 1);
                self.waiting.extend(records.into_iter().map(|record| (record, None)));
            }
            self.advance();
            std::thread::sleep(SUBMIT_INTERVAL);
        }
        Ok(())
    }

    /// Asks about the waiting records and submits those that are due. Returns how many still wait.
    pub fn advance(&mut self) -> usize {
        if self.last_status.elapsed() >= STATUS_INTERVAL {
            self.last_status = Instant::now();
            // If one validator is down, ask the next before the records are due again.
            let _answered = self.collect_positions().or_else(|| self.collect_positions());
            self.waiting
                .retain(|(record, _)| !self.acknowledged.contains_key(&record.id()));
        }
        let _answered = (0..self.validators.len()).any(|_| self.submit_due().is_some());
        self.waiting.len()
    }

    /// Submits to the next validator; `None` if it does not answer.
    fn submit_due(&mut self) -> Option<()> {
        self.submissions += 1;
        let validator = self.validators[self.submissions % self.validators.len()];
        let waiting = self.waiting.iter_mut();
        let mut due: Vec<_> = waiting
            .filter(|(_, at)| at.is_none_or(|at| at.elapsed() >= RESUBMIT_DELAY))
            .collect();
        for batch in due.chunks_mut(RECORDS_PER_REQUEST) {
            let records: Vec<Record> = batch.iter().map(|(record, _)| record.clone()).collect();
            let body = encode_request(&records);
            self.transport
                .request_blocking(validator, Path::Records, "", body)
                .ok()?;
            batch.iter_mut().for_each(|(_, at)| *at = Some(Instant::now()));
        }
        Some(())
    }

    /// Asks the next validator, as each author in turn; `None` if it does not answer.
    fn collect_positions(&mut self) -> Option<()> {
        self.status_rounds += 1;
        let validator = self.validators[self.status_rounds % self.validators.len()];
        for (party, certificate) in &self.authors {
            let own = self.waiting.iter().filter(|(record, _)| record.party() == party);
            let ids: Vec<Hash> = own.map(|(record, _)| record.id()).collect();
            if ids.is_empty() {
                continue;
            }
            self.transport.set_credentials(certificate);
            let body: Vec<u8> = ids.iter().flat_map(|id| id.0).collect();
            let reply = self
                .transport
                .request_blocking(validator, Path::RecordStatus, "", body.into());
            let positions: Vec<Option<Position>> = serde_json::from_slice(&reply.ok()?).ok()?;
            let found = ids.into_iter().zip(positions);
            self.acknowledged
                .extend(found.filter_map(|(id, position)| Some((id, position?))));
        }
        Some(())
    }
}

impl Drop for Load {
    fn drop(&mut self) {
        self.transport.stop();
    }
}
