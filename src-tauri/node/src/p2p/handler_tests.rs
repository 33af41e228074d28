//! Tests which routes a validator serves while it rebuilds its index of readers.

use super::handler::RequestHandler;
use super::validators::ValidatorDirectory;
use crate::membership::ValidatorDescriptor;
use crate::runtime::Node;
use crate::{DataFolder, SimulatedClock};
use bytes::Bytes;
use ledger::{Clock, Genesis, Party, Profile, SecretKey, Time, Validator, ValidatorSet};
use std::sync::Arc;
use std::time::{Duration, Instant};
use transport::{Path, PeerRequest, PeerService};

const HANG_TIMEOUT: Duration = Duration::from_secs(60);

fn start_validator(folder: &DataFolder) -> (Arc<Node>, RequestHandler) {
    let now: Time = "2026-03-01T12:00:00.000Z".parse().unwrap();
    let vote = SecretKey::from_seed(&[1; 32]);
    let key = vote.public();
    let party = Party::of(SecretKey::from_seed(&[2; 32]).public());
    let set = ValidatorSet::new(vec![Validator { key, party, weight: 1 }]).unwrap();
    let genesis = Genesis::new("Rebuild", Profile::Solo, Clock::System, now, [3; 16], set).unwrap();
    let node = Arc::new(Node::create(folder, &genesis, vote, Arc::new(SimulatedClock::new(now))).unwrap());
    let descriptor = ValidatorDescriptor::new("V".to_owned(), party, key, key, Vec::new());
    let validators = Arc::new(ValidatorDirectory::new(key, vec![descriptor]));
    let handler = RequestHandler::new(&node, validators, Arc::default());
    (node, handler)
}

/// The requests are malformed, so none of them waits for the index.
fn busy_routes(handler: &RequestHandler) -> Vec<Path> {
    let peer = SecretKey::from_seed(&[4; 32]).public();
    let mut routes = vec![
        Path::Records,
        Path::Mailbox,
        Path::Blocks,
        Path::Light,
        Path::RecordStatus,
        Path::Evidence,
        Path::Follow,
        Path::Attest,
    ];
    routes.retain(|&path| {
        let request = PeerRequest {
            path,
            query: String::new(),
            body: Bytes::from_static(b"?"),
            credentials: Bytes::new(),
        };
        handler.handle(peer, request).status == 503
    });
    routes
}

#[test]
fn readers_are_refused_only_while_a_rebuild_runs() {
    let path = std::env::temp_dir().join(format!("sealroad-rebuilding-{}", std::process::id()));
    let folder = DataFolder::open(&path).unwrap();
    let (node, handler) = start_validator(&folder);
    // A row without its records stands for a long ledger, and makes the rebuild fail once it goes on.
    let sql = "INSERT INTO blocks(height, id, time, first, count, header) VALUES(9, zeroblob(32), 0, 0, 100000, x'')";
    node.with_driver(move |driver| Ok(driver.chain.store.connection.execute_batch(sql)?))
        .unwrap();
    assert!(busy_routes(&handler).is_empty());
    std::thread::scope(|scope| {
        let pause = node.reader_index.pause_updates();
        let rebuild = scope.spawn(|| node.read(|store| node.reader_index.update(store)));
        let started = Instant::now();
        while !node.reader_index.is_rebuilding() && started.elapsed() < HANG_TIMEOUT {
            std::thread::sleep(Duration::from_millis(1));
        }
        assert_eq!(
            busy_routes(&handler),
            [Path::RecordStatus, Path::Evidence, Path::Follow, Path::Attest]
        );
        drop(pause);
        assert!(rebuild.join().unwrap().is_err());
    });
    assert!(busy_routes(&handler).is_empty());
    node.interrupt_reader_rebuild();
    let interrupted = node.read(|store| node.reader_index.update(store));
    assert!(matches!(interrupted, Err(crate::NodeError::Stopped)));
    node.close();
    let _still_open = std::fs::remove_dir_all(&path);
}
