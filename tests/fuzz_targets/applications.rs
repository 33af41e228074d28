//! The fuzz target for applications to join, and its seeds.

use super::assert_stable_round_trip;
use ledger::{Hash, SecretKey, Time};
use node::ApplyResponse;
use node::fuzzing::ApplyRequest;
use serde_json::json;

/// Parses a request to `/v1/apply` and its response.
pub fn fuzz_application(bytes: &[u8]) {
    let request = |bytes: &[u8]| ApplyRequest::parse(bytes).ok_or("malformed");
    assert_stable_round_trip("request", bytes, request, |read| json!(read).to_string().into_bytes());
    let response = |bytes: &[u8]| ApplyResponse::parse(bytes).ok_or("malformed");
    let read = assert_stable_round_trip("response", bytes, response, |read| json!(read).to_string().into_bytes());
    for applicant in read.into_iter().flat_map(|read| read.applicants) {
        assert_eq!(applicant.code(&Hash([0; 32])).len(), 19);
    }
}

/// One valid message of each kind.
pub fn seeds() -> Vec<Vec<u8>> {
    let key = SecretKey::from_seed(&[1; 32]).public();
    let validator = json!({ "form": "sealroad-seat.1", "addresses": ["wien.example:4747"], "name": "Wien", "node": key,
        "party": key, "vote": key });
    let application = json!({ "contact": "+43 1 234", "country": "AT", "made": Time::MIN, "name": { "en": "Wien" },
        "purpose": { "validator": validator } });
    let codes = ["0123 4567 89ab cdef"];
    let messages = [
        json!({ "submit": application }),
        json!({ "review": codes }),
        json!({ "applicants": [{ "application": application, "key": key, "party": key }], "declined": codes }),
    ];
    messages.map(|message| message.to_string().into_bytes()).into()
}
