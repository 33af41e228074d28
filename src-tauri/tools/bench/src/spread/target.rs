//! The ledgers that take the load: a node in this process, or validator processes.

use super::schedule::Request;
use crate::measure::{cpu_ms, process_written_bytes};
use crate::network::{BenchNetwork, STALL_TIMEOUT, bench_error};
use crate::solo::ensure_confirmed;
use app::UserError;
use bytes::Bytes;
use ledger::Record;
use node::Node;
use node::transport::Transport;
use std::time::{Duration, Instant};

/// What the ledger's processes have used so far.
pub struct Usage {
    pub cpu_ms: f64,
    pub written_bytes: f64,
}

/// A ledger under load.
pub trait Target {
    /// Submits the requests at once, and waits until all their records are committed.
    fn commit(&self, wave: &[Request<'_>]) -> Result<(), UserError>;

    /// Waits for the indexes that follow the ledger, so that work which is put off counts too.
    fn usage_when_idle(&self) -> Result<Usage, UserError>;
}

impl Target for Node {
    fn commit(&self, wave: &[Request<'_>]) -> Result<(), UserError> {
        let mut tickets = Vec::with_capacity(wave.len());
        for request in wave {
            let records: Result<Vec<_>, _> = request.iter().copied().map(Record::parse).collect();
            tickets.push(self.submit_batch(records.map_err(bench_error)?)?);
        }
        tickets
            .into_iter()
            .try_for_each(|ticket| ensure_confirmed(ticket.wait()?))
    }

    fn usage_when_idle(&self) -> Result<Usage, UserError> {
        self.wait_for_views();
        Ok(Usage {
            cpu_ms: cpu_ms(),
            written_bytes: process_written_bytes(std::process::id()),
        })
    }
}

/// A network with one client for each validator.
pub struct Validators<'a> {
    network: &'a BenchNetwork,
    clients: Vec<Transport>,
}

impl<'a> Validators<'a> {
    pub fn connect(network: &'a BenchNetwork, count: usize) -> Result<Self, UserError> {
        let clients = (0..count).map(|_| network.start_client()).collect::<Result<_, _>>()?;
        Ok(Self { network, clients })
    }

    pub fn disconnect(self) {
        for client in self.clients {
            client.stop();
        }
    }

    fn submit_share(&self, index: usize, wave: &[Request<'_>]) -> Result<(), UserError> {
        for request in wave.iter().skip(index).step_by(self.clients.len()) {
            let body = Bytes::from(request.join(&b'\n'));
            self.network.submit(&self.clients[index], index, &body)?;
        }
        Ok(())
    }
}

impl Target for Validators<'_> {
    fn commit(&self, wave: &[Request<'_>]) -> Result<(), UserError> {
        let records: usize = wave.iter().map(Vec::len).sum();
        let expected = self.network.committed_records() + records as u64;
        std::thread::scope(|scope| {
            let mut senders = Vec::new();
            for index in 0..self.clients.len() {
                senders.push(scope.spawn(move || self.submit_share(index, wave)));
            }
            for sender in senders {
                sender.join().map_err(|_| bench_error("a client stopped"))??;
            }
            self.network.wait_for_records(expected)
        })
    }

    fn usage_when_idle(&self) -> Result<Usage, UserError> {
        let started = Instant::now();
        while self.network.indexed_records() < self.network.committed_records() {
            if started.elapsed() > STALL_TIMEOUT {
                return Err(bench_error("the index of readers does not catch up"));
            }
            std::thread::sleep(Duration::from_millis(5));
        }
        Ok(Usage {
            cpu_ms: self.network.cpu_ms(),
            written_bytes: self.network.written_bytes(),
        })
    }
}
