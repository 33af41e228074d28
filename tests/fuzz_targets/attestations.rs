//! The fuzz target for evidence of form 3 and the messages that obtain it, and its seeds.

use super::fixture::{FuzzFixture, read_vector};
use super::{assert_exact_round_trip, assert_stable_round_trip, with_raw_and_canonical};
use ledger::disclosure::Disclosure;
use ledger::{Trust, Verdict};
use node::fuzzing::{AttestRequest, AttestResponse};
use serde_json::{Value, json};
use systems::projection::AttestedFacts;

fn good_file() -> Vec<u8> {
    read_vector("evidence-audience-good.json")
}

/// Parses a request, a response and a file. Only the statement that the validators of the vectors signed is accepted.
pub fn fuzz_attestation(bytes: &[u8]) {
    let request = |bytes: &[u8]| AttestRequest::parse(bytes).ok_or("malformed");
    assert_stable_round_trip("request", bytes, request, |read| serde_json::to_vec(read).unwrap());
    let response = |bytes: &[u8]| AttestResponse::parse(bytes).ok_or("malformed");
    assert_stable_round_trip("response", bytes, response, |read| serde_json::to_vec(read).unwrap());
    let trust = Trust::Pinned(FuzzFixture::get().anchors.clone());
    with_raw_and_canonical(bytes, |bytes| {
        let written = |file: &Disclosure| file.to_bytes().unwrap();
        let Some(file) = assert_exact_round_trip("form 3", bytes, Disclosure::parse(bytes), written) else {
            return;
        };
        let _facts = AttestedFacts::of(&file.statement);
        let _advice = app::fuzzing::PartnerFile::unverified(&file);
        if ledger::verify(bytes, &trust, None).verdict() == Verdict::Accepted {
            let attested = Disclosure::parse(&good_file()).unwrap().statement;
            assert!(file.statement == attested, "accepted with another statement");
        }
    });
}

/// A valid file, and one valid message of each kind.
pub fn seeds() -> Vec<Vec<u8>> {
    let file: Value = serde_json::from_slice(&good_file()).unwrap();
    let statement = &file["statement"];
    let signature = &file["attestation"]["signatures"][0];
    let about = &statement["about"];
    let audience = &statement["audience"];
    let messages = [
        json!({ "height": 5, "question": { "disclosure": { "about": about, "audience": audience } } }),
        json!({ "height": 5, "question": { "hashes": { "audience": "public", "subjects": [about] } } }),
        json!({ "signed": { "file": file, "signature": signature, "statement": statement } }),
        json!({ "moved": { "commit": file["commit"], "header": file["head"] } }),
    ];
    let messages = messages.iter().map(|message| message.to_string().into_bytes());
    messages.chain([good_file()]).collect()
}
