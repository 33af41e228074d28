//! Tests that a light node syncs its own party's subjects first, then the listings of all sellers.

use crate::preproposal::{confirm_batches, prepare_validators};
use bench::traffic::FIRM_COUNT;
use ledger::light::page::{OFFERS, Offer};
use ledger::{Anchor, Party, Record, SecretKey, Subject, Trusted};
use node::SimulatedClock;
use node::sans_io::{Driver, DriverConfig, SyncRequest, SyncRound, Timeouts};
use sealroad_tests::sim_alliance::{Alliance, VALIDATOR_COUNT, alliance_genesis, vote_key};
use std::collections::BTreeSet;
use std::sync::Arc;

/// More listings than fit in one response or one sync round.
const LISTING_COUNT: usize = 600;

/// Runs one sync round against a validator, optionally injecting a listing that does not exist.
fn run_sync_round(
    sync_round: &mut SyncRound,
    desktop: &mut Driver,
    (validator, reader): (&mut Driver, &Party),
    fake_offer: Option<Offer>,
) {
    let peer = SecretKey::from_seed(&[1; 32]).public();
    let mut next = Some(sync_round.begin(desktop, peer, false).unwrap());
    while let Some(query) = next {
        let body = match query {
            SyncRequest::Headers(request) => serde_json::to_vec(&validator.headers_for(&request).unwrap()).unwrap(),
            SyncRequest::Page(request) => {
                let mut served = validator.page_for_reader(Some(reader), &request).unwrap().unwrap();
                if let Some(fake_offer) = fake_offer.as_ref().filter(|_| request.offers.is_some()) {
                    served.page.heard.offers.insert(0, fake_offer.clone());
                    served.page.heard.offers.truncate(OFFERS);
                }
                served.to_bytes().unwrap()
            }
        };
        let response = sync_round.on_response(desktop, 0, &body).unwrap();
        assert_eq!(response.blame, None);
        next = response.next;
    }
}

/// Counts the records for which the light node has every written subject in full.
fn count_synced(desktop: &Driver, records: &[Record]) -> usize {
    let subjects: BTreeSet<&Subject> = records.iter().flat_map(Record::subjects).collect();
    let lacks = |subject: &Subject| {
        let written = records.iter().filter(|record| record.subjects().contains(subject));
        desktop.record_positions(subject).unwrap().len() < written.count()
    };
    let lacking: BTreeSet<&Subject> = subjects.into_iter().filter(|subject| lacks(subject)).collect();
    let is_complete = |record: &&Record| record.subjects().iter().all(|subject| !lacking.contains(subject));
    records.iter().filter(is_complete).count()
}

#[test]
fn syncs_own_subjects_before_listings() {
    let (folder, mut traffic, founding) = prepare_validators("market");
    let mut alliance = Alliance::new(&folder.0, 0, |_| {});
    (0..VALIDATOR_COUNT).for_each(|at| alliance.start(at));
    confirm_batches(&mut alliance, &founding);
    let offers = (0..LISTING_COUNT).flat_map(|number| traffic.first_firm_listing(number).unwrap());
    let offers: Vec<Record> = offers.collect();
    // Addressed to the light node's party, and older than all listings.
    let shipped = traffic.shipment_records(9).unwrap();
    confirm_batches(&mut alliance, &[shipped.clone(), offers.clone()]);

    let path = folder.0.join("desktop");
    let firms = traffic.operators(FIRM_COUNT);
    std::fs::create_dir_all(&path).unwrap();
    Driver::create_light(&path, &Trusted::from_anchor(&Anchor::of(alliance_genesis()))).unwrap();
    let mut desktop = Driver::open(DriverConfig {
        folder: path.clone(),
        vote_key: None,
        clock: Arc::new(SimulatedClock::new(alliance_genesis().created().plus_millis(3_600_000))),
        failpoint: None,
        timeouts: Timeouts::default(),
        follow_only: false,
    })
    .unwrap();
    desktop.set_party(firms[10]);
    let node = SecretKey::from_seed(&[1; 32]).public();
    let nodes = (0..VALIDATOR_COUNT).map(|at| (vote_key(at).public(), node));
    let mut sync_round = SyncRound::new(Some(firms[10]), nodes.collect());

    let fake_offer = Offer {
        changed: 1,
        subject: Subject::owned("listing", &firms[3], "NONE").unwrap(),
    };
    run_sync_round(
        &mut sync_round,
        &mut desktop,
        (alliance.driver_mut(0), &firms[10]),
        Some(fake_offer.clone()),
    );
    let [lot, shipment] = [0, 1].map(|at| &shipped[at].subjects()[0]);
    let of_shipment = shipped.iter().filter(|record| record.subjects().contains(shipment));
    assert_eq!(desktop.record_positions(shipment).unwrap().len(), of_shipment.count());
    assert_eq!(
        desktop.record_positions(lot).unwrap(),
        [],
        "the consignee does not read the lot whole"
    );
    assert!(
        count_synced(&desktop, &offers) < offers.len() / 2,
        "one response per sync round"
    );
    let mut rounds = 1;
    while count_synced(&desktop, &offers) < offers.len() {
        run_sync_round(
            &mut sync_round,
            &mut desktop,
            (alliance.driver_mut(0), &firms[10]),
            None,
        );
        rounds += 1;
        assert!(rounds < 40, "sync makes no progress");
    }
    let followed = desktop.followed_subjects().unwrap();
    let other = Subject::owned("product", &firms[3], "DUVET-220").unwrap();
    for none in [&other, &fake_offer.subject] {
        assert!(followed.iter().all(|(subject, _)| subject != none), "{none}");
    }
    drop(desktop);
    let report = node::fsck(&path).unwrap();
    assert!(report.clean, "{:?}", report.faults);
}
