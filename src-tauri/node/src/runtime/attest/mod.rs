//! Attestations: validators compute a statement from states that the requester may not read, and sign it (protocol
//! section 25).

mod client;
mod credit;
mod credit_proof;
mod disclosure;
mod market;
mod message;
mod server;
mod source;

pub use client::Attested;
pub use market::MarketStatement;
pub use message::{AttestRequest, AttestResponse, Question};
pub use server::{Asker, Declined};
