//! The running node: the [`Node`](node::Node) handle, the worker threads, and the driver that owns the chain and obtains
//! blocks in solo, BFT or light mode.

mod archive;
pub mod attest;
pub mod clock_check;
mod credit_files;
pub mod credit_reports;
mod disclosed;
pub mod driver;
pub mod hold;
pub mod light;
pub mod metrics;
pub mod node;
pub mod offline_evidence;
#[cfg(test)]
mod outbox_tests;
mod prepare;
pub mod profiles;
mod queries;
pub mod readers;
pub mod reading;
pub mod receipt;
mod retry;
#[cfg(test)]
mod serving_tests;
mod snapshot;
mod solo;
#[cfg(test)]
mod testing;
mod upgrade;
mod vouching;
mod waiters;
mod wal;
pub mod workers;

pub use driver::Driver;
pub use node::Node;
