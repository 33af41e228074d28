//! Tests the order in which a validator's own records leave its outbox.

use super::hold::SubmissionGate;
use super::testing::Firm;
use crate::error::Result;
use ledger::{Commitment, Hash, Profile, Record, Subject};
use serde_json::json;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// Holds the first record that it is asked about, that one time.
#[derive(Default)]
struct HoldOnce(AtomicBool);

impl SubmissionGate for HoldOnce {
    fn holds(&self, _record: &Record) -> Result<bool> {
        Ok(!self.0.swap(true, Ordering::SeqCst))
    }
}

#[test]
fn a_correction_does_not_overtake_the_version_that_was_held() {
    let firm = Firm::new(Profile::Alliance, "outbox-order");
    assert!(firm.node.shared.gate.set(Arc::new(HoldOnce::default())).is_ok());
    let about = Subject::party(&firm.party);
    let [first, correction] = [28, 33].map(|pieces| {
        let field = Commitment::to("received", &json!(pieces), &Hash([0; 32])).unwrap();
        firm.sign("supply-chain.annotated.1", &json!({ "about": about }), vec![field])
    });
    let signed = [first.id(), correction.id()];
    let notes = first.subjects()[0].clone();

    let _waiting = firm.node.submit_later(first).unwrap();
    firm.submit(correction);

    let history = firm.node.history(&notes, 0, 10).unwrap();
    assert_eq!(Vec::from_iter(history.iter().map(|stored| stored.record.id())), signed);
}
