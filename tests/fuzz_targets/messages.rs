//! Fuzz targets for network messages.

use super::fixture::{FuzzFixture, RECEIVING_VALIDATOR};
use super::{assert_stable_round_trip, with_raw_and_canonical};
use crate::sim_alliance;
use bytes::Bytes;
use consensus::{Effect, Engine, Input, Message, Timeouts, Timer};
use ledger::Header;
use ledger::light::page::{self, Follower, HeadersRequest, HeadersResponse, Page, PageRequest};
use node::fuzzing::{ChunkRequest, ExchangeMessage, parse_records};
use node::sans_io::{MAX_MESSAGE_BYTES, PeerMessage};
use node::transport::{decode_frames, encode_frames};
use rand::SeedableRng as _;
use rand::rngs::StdRng;
use std::collections::VecDeque;
use std::sync::Arc;

/// Decodes several frames from one body.
pub fn fuzz_frames(bytes: &[u8]) {
    let body = Bytes::copy_from_slice(bytes);
    for max_len in [64, MAX_MESSAGE_BYTES] {
        if let Ok(frames) = decode_frames(&body, max_len) {
            assert!(frames.iter().all(|frame| (1..=max_len).contains(&frame.len())));
            assert!(
                encode_frames(frames.iter()) == body,
                "written otherwise than it was read"
            );
        }
    }
}

/// Parses validators' messages and submitted records.
pub fn peer_message(bytes: &[u8]) {
    assert_stable_round_trip("said", bytes, PeerMessage::parse, PeerMessage::to_bytes);
    let _read = parse_records(bytes);
}

/// Feeds one engine of four with a message per line; an empty line fires a timer.
pub fn fuzz_consensus(bytes: &[u8]) {
    let fixture = FuzzFixture::get();
    let set = fixture.genesis.validators();
    let network = fixture.genesis.network();
    let key = Arc::new(sim_alliance::vote_key(RECEIVING_VALIDATOR));
    let mut engine = Engine::new(network, key, set.clone(), Timeouts::default());
    let mut timers: Vec<Timer> = Vec::new();
    let mut next = VecDeque::from([Input::Start {
        height: 1,
        validators: set.clone(),
        log: Vec::new(),
    }]);
    let lines = bytes.split(|byte| *byte == b'\n').take(64);
    // A line is processed on the next iteration, so append one more for the last.
    for line in lines.chain([&[][..]]) {
        while let Some(input) = next.pop_front() {
            for effect in engine.step(input) {
                next.extend(execute_effect(effect, &mut timers, fixture));
            }
        }
        if line.is_empty() {
            timers.sort_unstable();
            next.extend(timers.pop().map(Input::Elapsed));
        } else if let Some(message) = parse_consensus_message(line) {
            next.push_back(Input::Received(message));
        }
    }
}

fn parse_consensus_message(line: &[u8]) -> Option<Message> {
    let read = |bytes: &[u8]| serde_json::from_slice::<Message>(bytes);
    let write = |message: &Message| serde_json::to_vec(message).unwrap();
    assert_stable_round_trip("message", line, read, write)
}

/// Executes an effect and returns the resulting input. Offence proofs and certificates must verify.
fn execute_effect(effect: Effect, timers: &mut Vec<Timer>, fixture: &FuzzFixture) -> Option<Input> {
    match effect {
        Effect::Build { round, .. } => {
            return Some(Input::Built {
                round,
                header: fixture.header.clone(),
            });
        }
        Effect::Validate(check) => {
            let good = check.header == fixture.header;
            return Some(Input::Validated { check, valid: good });
        }
        Effect::Schedule(timer, _) => timers.push(timer),
        Effect::Cancel(timer) => timers.retain(|other| *other != timer),
        Effect::CancelAll => timers.clear(),
        Effect::Offence(proof) => {
            let verdict = proof.verify(&fixture.genesis.network());
            assert!(
                verdict.is_ok(),
                "reports a double vote that does not verify: {verdict:?}"
            );
        }
        Effect::Commit { header, certificate } => {
            let verdict = certificate.verify(&header, fixture.genesis.validators());
            assert!(verdict.is_ok(), "decides without a certificate: {verdict:?}");
        }
        Effect::Halted(reason) => panic!("the engine broke: {reason}"),
        Effect::Save(_) | Effect::Send(_) | Effect::RestreamRecords(_) | Effect::PeerAhead(_) => {}
    }
    None
}

/// Parses and applies light-client header requests and responses.
pub fn fuzz_headers(bytes: &[u8]) {
    let fixture = FuzzFixture::get();
    let request = |bytes: &[u8]| serde_json::from_slice::<HeadersRequest>(bytes);
    assert_stable_round_trip("question", bytes, request, |request| {
        serde_json::to_vec(request).unwrap()
    });
    with_raw_and_canonical(bytes, |bytes| {
        let read = |bytes: &[u8]| serde_json::from_slice::<HeadersResponse>(bytes);
        let Some(response) =
            assert_stable_round_trip("answer", bytes, read, |response| serde_json::to_vec(response).unwrap())
        else {
            return;
        };
        let mut trusted = fixture.trusted_genesis.clone();
        if let Some(rival) = &response.rival {
            let _why = fixture.trusted.refuse(rival);
        }
        for change in &response.changes {
            if let Ok(next) = trusted.change(change, fixture.now) {
                trusted = next;
            }
        }
        if let Some(head) = &response.head
            && let Ok(next) = trusted.advance(&head.header, &head.commit, fixture.now)
        {
            assert!(
                next.header().map(Header::id) == Some(head.commit.block),
                "trusts another header"
            );
            assert!(next.height() > trusted.height(), "goes back");
        }
    });
}

/// Parses and verifies light-client page requests and responses.
pub fn fuzz_page(bytes: &[u8]) {
    let fixture = FuzzFixture::get();
    let request = |bytes: &[u8]| serde_json::from_slice::<PageRequest>(bytes);
    assert_stable_round_trip("question", bytes, request, |request| {
        serde_json::to_vec(request).unwrap()
    });
    if let Ok(Some(notices)) = node::sans_io::ReadingNotices::parse(bytes) {
        assert!(
            notices.withheld.len() <= page::SUBJECTS,
            "accepts more notices than subjects"
        );
    }
    with_raw_and_canonical(bytes, |bytes| {
        let Some(page) = assert_stable_round_trip("page", bytes, Page::parse, |page| page.to_bytes().unwrap()) else {
            return;
        };
        let followers = page.subjects.iter().map(|shown| Follower {
            subject: shown.subject.clone(),
            frontier: ledger::history::Frontier::default(),
        });
        let followers: Vec<Follower> = followers.collect();
        let mut random = StdRng::from_seed([7; 32]);
        if let Ok(updates) = page::verify(&page, &fixture.trusted, &followers, &mut random) {
            let shown = updates.iter().flat_map(|updates| &updates.records);
            assert!(
                shown.copied().all(|at| fixture.is_committed(&page.records[at].record)),
                "accepts a record that is in no block"
            );
        }
    });
}

/// Parses a direct exchange message between desktops.
pub fn fuzz_exchange(bytes: &[u8]) {
    with_raw_and_canonical(bytes, |bytes| {
        assert_stable_round_trip("exchange", bytes, ExchangeMessage::parse, |message| {
            message.to_bytes().unwrap()
        });
    });
}

/// Parses a request for a document chunk.
pub fn fuzz_chunk_request(bytes: &[u8]) {
    let read = |bytes: &[u8]| ChunkRequest::parse(std::str::from_utf8(bytes).map_err(|_| "text")?);
    assert_stable_round_trip("piece", bytes, read, |piece| piece.to_query().into_bytes());
}
