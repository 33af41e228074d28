//! BFT consensus: Tendermint (Malachite's core) behind [`Engine::step`], and the mempool of records that wait for a
//! block.
//!
//! The crate is sans-I/O: no clock, sockets or files. Saving, sending and timers come out as an [`Effect`]; `node`
//! executes the effects in order and saves before it sends. The same inputs give the same effects on every machine, so
//! a whole network can be simulated from a seed.

mod context;
mod effect_interpreter;
mod engine;
mod mempool;
mod message;
mod validation_queue;

pub use context::Timeouts;
pub use engine::{Effect, Engine, Input, Timer, ValidationRequest};
pub use mempool::{Mempool, MempoolError, MempoolLimits};
pub use message::{Message, Polka, PolkaVote, ProposedHeader, RoundVotes, Step, WalEntry};
