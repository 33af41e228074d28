//! Tests which subjects a light node asks for, and when.

use crate::preproposal::{confirm_batches, prepare_validators};
use bench::traffic::Traffic;
use ledger::{Anchor, Hash, Subject, Trusted};
use node::SimulatedClock;
use node::sans_io::{Candidate, Driver, DriverConfig, SyncRequest, SyncRound, Timeouts};
use sealroad_tests::sim_alliance::{self, Alliance, VALIDATOR_COUNT};
use std::path::Path;
use std::sync::Arc;

/// More subjects than are polled on every new block.
const FOLLOWED_SUBJECTS: usize = 70;

/// Runs one sync round of the shipper against the first validator.
fn run_sync_round(sync_round: &mut SyncRound, light: &mut Driver, alliance: &mut Alliance<'_>, millis: u64) {
    let traffic = Traffic::new(Hash::of(b""), sim_alliance::alliance_genesis().created(), 1);
    let validator = alliance.driver_mut(0);
    let shipper = traffic.unwrap().operators(1)[0];
    let mut next = Some(
        sync_round
            .begin(light, sim_alliance::vote_key(0).public(), false)
            .unwrap(),
    );
    while let Some(query) = next {
        let body = match query {
            SyncRequest::Headers(request) => serde_json::to_vec(&validator.headers_for(&request).unwrap()).unwrap(),
            SyncRequest::Page(request) => {
                let page = validator.page_for_reader(Some(&shipper), &request);
                page.unwrap().unwrap().to_bytes().unwrap()
            }
        };
        let response = sync_round.on_response(light, millis, &body).unwrap();
        assert_eq!(response.blame, None);
        next = response.next;
    }
}

fn new_light_node(folder: &Path) -> Driver {
    let genesis = sim_alliance::alliance_genesis();
    let path = folder.join("light");
    std::fs::create_dir_all(&path).unwrap();
    Driver::create_light(&path, &Trusted::from_anchor(&Anchor::of(genesis.clone()))).unwrap();
    Driver::open(DriverConfig {
        folder: path,
        vote_key: None,
        // Later than every block of this test.
        clock: Arc::new(SimulatedClock::new(genesis.created().plus_millis(3_600_000))),
        failpoint: None,
        timeouts: Timeouts::default(),
        follow_only: false,
    })
    .unwrap()
}

#[test]
fn record_between_full_polls_arrives_with_next_poll() {
    let (folder, mut traffic, mut batches) = prepare_validators("watched");
    let mut alliance = Alliance::new(&folder.0, 0, |_| {});
    (0..VALIDATOR_COUNT).for_each(|at| alliance.start(at));
    let mut records = traffic.shipment_records(0).unwrap();
    let last = records.pop().unwrap();
    batches.push(records);
    confirm_batches(&mut alliance, &batches);

    let mut light = new_light_node(&folder.0);
    let containers =
        (0..FOLLOWED_SUBJECTS).map(|number| Subject::code("container", &format!("AAAU{number:07}")).unwrap());
    light
        .follow(containers.chain(last.subjects().iter().cloned()).collect())
        .unwrap();
    let first = sim_alliance::vote_key(0).public();
    let mut sync_round = SyncRound::new(None, [(first, first)].into());
    run_sync_round(&mut sync_round, &mut light, &mut alliance, 0);

    alliance.submit(0, std::slice::from_ref(&last));
    alliance.run_until("the last record is committed", |all| all.has_record(0, &last));
    let synced_id = |light: &Driver| -> Option<Hash> {
        let places = light.record_positions(&last.subjects()[0]).unwrap();
        places.last().map(|(.., id)| *id).filter(|id| *id == last.id())
    };
    run_sync_round(&mut sync_round, &mut light, &mut alliance, 1_000);
    assert_eq!(synced_id(&light), None, "the subject is not polled this soon");
    run_sync_round(&mut sync_round, &mut light, &mut alliance, 61_000);
    assert_eq!(synced_id(&light), Some(last.id()));
}

#[test]
fn pending_record_is_confirmed_in_all_its_subjects_at_once() {
    let (folder, mut traffic, mut batches) = prepare_validators("siblings");
    let mut alliance = Alliance::new(&folder.0, 0, |_| {});
    (0..VALIDATOR_COUNT).for_each(|at| alliance.start(at));
    let records = traffic.shipment_records(0).unwrap()[..3].to_vec();
    let lot = records[0].subjects()[0].clone();
    let packing = records[2].clone();
    assert!(packing.subjects().len() > 1 && packing.subjects().contains(&lot));
    batches.push(records);
    confirm_batches(&mut alliance, &batches);

    let mut light = new_light_node(&folder.0);
    light
        .persist_candidates(&[Arc::new(Candidate::parse(packing.clone()))])
        .unwrap();
    light.follow(vec![lot]).unwrap();
    let first = sim_alliance::vote_key(0).public();
    run_sync_round(
        &mut SyncRound::new(None, [(first, first)].into()),
        &mut light,
        &mut alliance,
        0,
    );
    assert!(light.outbox().unwrap().is_empty());
    for subject in packing.subjects() {
        let newest = light.record_positions(subject).unwrap().pop();
        assert_eq!(newest.map(|(.., id)| id), Some(packing.id()), "{subject}");
    }
}
