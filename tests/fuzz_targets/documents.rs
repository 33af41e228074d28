//! Fuzz targets for the protocol's documents: records, blocks, certificates, evidence and sealed documents.

use super::fixture::FuzzFixture;
use super::{assert_exact_round_trip, assert_stable_round_trip, with_raw_and_canonical};
use ledger::canonical::{self, Reason};
use ledger::light::Checkpoint;
use ledger::mandate::{self, KEY_PREFIX};
use ledger::sealing::{RecipientSecret, open};
use ledger::{
    Anchor, CommitCertificate, DoubleVote, Evidence, Fork, Genesis, Header, Party, PublicKey, Record, SetChange,
    SignedProposal, SignedVote, Time, Trust, Trusted, Verdict,
};
use node::sans_io::Candidate;
use serde_json::Value;

/// Checks that bytes pass as canonical exactly when an independent writer reproduces them, apart from the protocol's
/// extra restrictions.
pub fn fuzz_canonical(bytes: &[u8]) {
    assert_stable_round_trip("a state", bytes, systems::State::parse, systems::State::to_canonical);
    let checked = canonical::check(bytes, ledger::limits::DEPTH);
    let value = serde_json::from_slice::<Value>(bytes);
    let Ok(value) = value else {
        assert!(checked.is_err(), "canonical, and not JSON");
        return;
    };
    check_mandate_table(&value);
    // An independent implementation of RFC 8785.
    let written = serde_json_canonicalizer::to_vec(&value).ok();
    match checked {
        Ok(()) => assert!(written.as_deref() == Some(bytes), "canonical, and written otherwise"),
        Err(error) if written.as_deref() == Some(bytes) => {
            let narrowed = matches!(
                error.reason,
                Reason::TooDeep
                    | Reason::NotInteger
                    | Reason::NumberForm
                    | Reason::NumberRange
                    | Reason::Escape
                    | Reason::Forbidden
                    | Reason::Unassigned
                    | Reason::NotNfc
            );
            assert!(narrowed, "refused though it is what is written: {error}");
        }
        Err(_) => {}
    }
    if let Ok(own_bytes) = canonical::to_bytes(&value) {
        assert!(written == Some(own_bytes), "two writers disagree");
    }
}

/// Reads a state as a verifier does. The first row's key holds no mandate of another party in block 0.
fn check_mandate_table(state: &Value) {
    let key_of = |row: usize| {
        let text = format!("{KEY_PREFIX}{}", state["keys"]["rows"][row][0].as_str()?);
        text.parse::<PublicKey>().ok()
    };
    let Some((key, root)) = key_of(0).zip(key_of(1)).filter(|(key, root)| key != root) else {
        return;
    };
    let kind = "logistics.departed.1".parse().unwrap();
    assert!(!mandate::holds(state, &key, &Party::of(root), &kind, 0, Time::MIN));
}

/// Asserts that the general checker and serde read what the parser of records has read in its single pass.
fn assert_slow_parser_agrees(record: &Record) {
    assert_eq!(ledger::canonical::check(record.bytes(), ledger::limits::DEPTH), Ok(()));
    let parsed = serde_json::json!({
        "claimed": record.claimed(),
        "kind": record.kind(),
        "network": record.network(),
        "party": record.party(),
        "reads": record.reads(),
        "refers": record.refers(),
        "seen": record.seen(),
        "subjects": record.subjects(),
        "until": record.until(),
    });
    for member in ledger::canonical::members(record.text()).unwrap() {
        let text = &record.text()[member.value];
        if member.key == "body" {
            assert_eq!(text, record.body_json());
        } else if let Some(value) = parsed.get(member.key) {
            assert_eq!(*value, serde_json::from_str::<serde_json::Value>(text).unwrap());
        }
    }
}

/// Parses a record and its body.
pub fn fuzz_record(bytes: &[u8]) {
    with_raw_and_canonical(bytes, |bytes| {
        let Some(record) =
            assert_exact_round_trip("record", bytes, Record::parse(bytes), |record| record.bytes().to_vec())
        else {
            return;
        };
        assert_slow_parser_agrees(&record);
        let _verdict = record.verify_signature();
        let candidate = Candidate::parse(record);
        if let Err(violation) = candidate.payload {
            assert!(violation.rule != "node.rule-panicked", "the rules panicked");
        }
    });
}

/// Parses a header and a validator set change.
pub fn fuzz_block(bytes: &[u8]) {
    with_raw_and_canonical(bytes, |bytes| {
        assert_exact_round_trip("header", bytes, Header::parse(bytes), Header::to_bytes);
        if let Some(change) = assert_exact_round_trip("set change", bytes, SetChange::parse(bytes), SetChange::to_bytes)
        {
            let _verdict = change.verify(FuzzFixture::get().genesis.validators());
        }
    });
}

/// Parses the documents that validators sign.
pub fn fuzz_certificate(bytes: &[u8]) {
    let fixture = FuzzFixture::get();
    with_raw_and_canonical(bytes, |bytes| {
        let certificate = CommitCertificate::parse(bytes);
        if let Some(certificate) =
            assert_exact_round_trip("certificate", bytes, certificate, CommitCertificate::to_bytes)
        {
            let good = certificate
                .verify(&fixture.header, fixture.genesis.validators())
                .is_ok();
            let signed = certificate.signatures.iter().map(|one| &one.key);
            let known = signed
                .filter(|key| fixture.genesis.validators().get(key).is_some())
                .count();
            assert!(
                !good || known * 3 > fixture.genesis.validators().validators().len() * 2,
                "good with too few"
            );
        }
        let network = &fixture.genesis.network();
        if let Some(vote) = assert_exact_round_trip("vote", bytes, SignedVote::parse(bytes), SignedVote::to_bytes) {
            let _verdict = vote.verify(network);
        }
        if let Some(proposal) = assert_exact_round_trip(
            "proposal",
            bytes,
            SignedProposal::parse(bytes),
            SignedProposal::to_bytes,
        ) {
            let _verdict = proposal.verify(network);
        }
        if let Some(double) =
            assert_exact_round_trip("double vote", bytes, DoubleVote::parse(bytes), DoubleVote::to_bytes)
        {
            let _verdict = double.verify(network);
        }
    });
}

/// Parses the trust documents: anchor, genesis, trusted state, checkpoint and fork proof.
pub fn trust_documents(bytes: &[u8]) {
    with_raw_and_canonical(bytes, |bytes| {
        assert_exact_round_trip("anchor", bytes, Anchor::parse(bytes), Anchor::to_bytes);
        assert_exact_round_trip("genesis", bytes, Genesis::parse(bytes), Genesis::to_bytes);
        assert_exact_round_trip("trusted", bytes, Trusted::parse(bytes), Trusted::to_bytes);
        if let Some(checkpoint) =
            assert_exact_round_trip("checkpoint", bytes, Checkpoint::parse(bytes), Checkpoint::to_bytes)
        {
            let _trusted = Trusted::from_checkpoint(&checkpoint);
        }
        if let Some(fork) = assert_exact_round_trip("fork", bytes, Fork::parse(bytes), Fork::to_bytes) {
            let _verdict = fork.verify();
        }
    });
}

/// Checks that evidence is never accepted unless it parses.
pub fn fuzz_evidence(bytes: &[u8]) {
    let anchors = &FuzzFixture::get().anchors;
    with_raw_and_canonical(bytes, |bytes| {
        let read = Evidence::parse(bytes);
        let is_read = read.is_ok() || ledger::disclosure::Disclosure::parse(bytes).is_ok();
        let written = |evidence: &Evidence| evidence.to_bytes().unwrap_or_default();
        assert_exact_round_trip("evidence", bytes, read, written);
        for anchor in anchors {
            let report = ledger::verify(bytes, &Trust::Expect(anchor.clone()), None);
            let accepted = matches!(report.verdict(), Verdict::Accepted | Verdict::Consistent);
            assert!(is_read || !accepted, "accepted although it does not parse");
        }
    });
}

/// Checks that a sealed document opens to its original content or not at all.
pub fn fuzz_sealed(bytes: &[u8]) {
    let fixture = FuzzFixture::get();
    let secret = RecipientSecret::from_bytes(&fixture.reader).unwrap();
    if let Ok(content) = open(bytes, &secret) {
        assert!(
            fixture.sealed.iter().any(|(_, sealed)| sealed == &content[..]),
            "opened to content that was never sealed"
        );
    }
}
