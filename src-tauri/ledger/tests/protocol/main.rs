//! Tests the protocol through the crate's public items. As unit tests these would be optimised with the crate, which
//! takes longer than running them.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]
#![allow(clippy::disallowed_methods, reason = "tests read files; the crate does not")]

// With the feature `testing`, every build of the workspace would optimise this module too.
#[path = "../../src/testing/mod.rs"]
pub mod testing;

// `testing` names the crate's items by `crate::`.
use ledger::*;

mod commit_tests;
mod credit_proof_tests;
mod disclosure_tests;
mod evidence_tests;
mod history_tests;
mod index_tests;
mod keys_tests;
mod light_tests;
mod mandate_tests;
mod merkle_tests;
mod record_tests;
mod sealing_tests;
mod validators_tests;
mod vote_tests;
