//! Tests evidence of form 3 against its vectors and against single changed bytes.

use serde_json::json;

use crate::testing::lies::other_anchor;
use crate::testing::vectors::audience::{file_of, good, vectors};
use ledger::disclosure::*;
use ledger::{Anchor, Trust, Verdict, verify};

#[test]
fn every_vector_has_its_report() {
    for case in vectors()["cases"].as_array().unwrap() {
        let trust = match case["anchor"].as_str() {
            None => Trust::Nothing,
            Some("anchor.json") => Trust::Expect(Anchor::of(good().genesis)),
            Some(_) => Trust::Expect(other_anchor()),
        };
        let report = json!(verify(&file_of(case), &trust, case["not_before"].as_u64()));
        for member in ["verdict", "first_failed", "not_proved"] {
            assert_eq!(report[member], case[member], "{}: {report:#}", case["name"]);
        }
    }
}

#[test]
fn no_changed_byte_is_accepted() {
    let file = good();
    let trust = Trust::Expect(Anchor::of(good().genesis));
    let bytes = file.to_bytes().unwrap();
    assert_eq!(Disclosure::parse(&bytes).unwrap(), file);
    assert_eq!(verify(&bytes, &trust, None).verdict(), Verdict::Accepted);
    for at in 0..bytes.len() {
        let mut changed = bytes.clone();
        changed[at] ^= 1;
        assert_eq!(verify(&changed, &trust, None).verdict(), Verdict::Refused, "byte {at}");
    }
}
