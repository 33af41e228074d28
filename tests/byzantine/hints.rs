//! Tests a light node against excessive or withheld hints, which carry no proof.

use crate::byzantine_peer::{ByzantinePeer, tamper_pages, tamper_reader_pages};
use crate::testnet::{LightNode, Testnet, wait};
use ledger::Subject;
use node::sans_io::WithheldSubject;
use node::transport::{Path, Reply};
use serde_json::json;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};
use test_support::TempFolder;

pub fn fake_subject(number: u64) -> Subject {
    Subject::code("container", &format!("AAAU{number:07}")).unwrap()
}

/// Makes the light node request the shipment repeatedly until the condition holds.
pub fn request_until(light: &LightNode, testnet: &Testnet, holds: impl Fn() -> bool) {
    let poll = || {
        light.node.follow(vec![testnet.shipment.clone()]).unwrap();
        light.network.notify_outbox();
        holds()
    };
    wait(poll, || light.describe_peers());
}

/// Waits until the light node has all records of the lot, without an explicit request.
pub fn wait_for_lot_records(light: &LightNode, testnet: &Testnet) {
    let lot = &testnet.lot;
    let honest = testnet.validator(1);
    let holds = || {
        light.network.notify_outbox();
        light.record_ids(lot) == honest.record_ids(lot)
    };
    wait(holds, || {
        format!(
            "{} of {} records; {}",
            light.record_ids(lot).len(),
            honest.record_ids(lot).len(),
            light.describe_peers()
        )
    });
}

/// Plans a new shipment to the light node's party, which the node does not follow yet.
pub fn plan_new_shipment(testnet: &Testnet) -> Subject {
    let place = |name: &str, country: &str| json!({"name": name, "country": country});
    let leg = json!({"from": place("Xi'an", "CN"), "to": place("Duisburg", "DE"), "mode": "rail"});
    let from = testnet.parties[0];
    let to = testnet.parties[1];
    let body = json!({"number": "S-NEW", "consignor": {"party": from}, "consignee": {"party": to}, "legs": [leg]});
    testnet.submit_and_confirm(1, vec![testnet.sign(0, "logistics.shipment-planned.1", &body)]);
    format!("shipment:{from}:S-NEW").parse().unwrap()
}

/// With honest peers, a new shipment arrives without a request, also after a restart.
#[test]
fn new_shipment_arrives_by_hint() {
    let testnet = Testnet::create("new");
    let folder = TempFolder::new("new-light");
    let descriptors = vec![testnet.descriptors[1].clone(), testnet.descriptors[2].clone()];
    let light = testnet.start_light(&folder, descriptors.clone());
    testnet.assert_converges(&light);
    let new = plan_new_shipment(&testnet);
    light.stop();
    let light = testnet.start_light(&folder, descriptors);
    let synced = || {
        light.network.notify_outbox();
        light.node.entry(&new).unwrap().is_some()
    };
    wait(synced, || light.describe_peers());
    light.stop();
}

/// Control for the tests below: with honest peers, the recall arrives without a request.
#[test]
fn recall_arrives_by_hint() {
    let testnet = Testnet::create("hinted");
    let folder = TempFolder::new("hinted-light");
    let light = testnet.start_light(
        &folder,
        vec![testnet.descriptors[1].clone(), testnet.descriptors[2].clone()],
    );
    testnet.assert_converges(&light);
    for why in ["dyes", "seams", "moths"] {
        testnet.recall_lot(why);
        wait_for_lot_records(&light, &testnet);
    }
    light.stop();
}

/// The peer sends the maximum number of hints in every response.
#[test]
fn maximum_hints_do_not_starve_own_subjects() {
    let testnet = Testnet::shared();
    let next = AtomicU64::new(0);
    let byzantine = ByzantinePeer::start(
        &testnet,
        tamper_pages(move |page| {
            let first = next.fetch_add(2_000, Ordering::SeqCst);
            page.heard.touched = (first..first + 2_000).map(fake_subject).collect();
            true
        }),
    );
    let folder = TempFolder::new("many-hints");
    let light = testnet.start_light(
        &folder,
        vec![byzantine.descriptor.clone(), testnet.descriptors[1].clone()],
    );
    request_until(&light, &testnet, || byzantine.tamper_count() > 5);
    // The user now requests the goods; they arrive however many hints came before.
    testnet.assert_converges(&light);
    let following = light.node.light_status().unwrap().unwrap();
    assert!(
        following.subjects < 20_000,
        "it follows {} subjects; {}",
        following.subjects,
        light.describe_peers()
    );
    light.stop();
}

/// The peer omits every requested subject; the others serve them.
#[test]
fn syncs_despite_peer_with_empty_pages() {
    let testnet = Testnet::create("mute");
    let byzantine = ByzantinePeer::start(
        &testnet,
        tamper_pages(|page| {
            page.subjects.clear();
            page.records.clear();
            page.blocks.clear();
            true
        }),
    );
    let folder = TempFolder::new("mute-light");
    let light = testnet.start_light(
        &folder,
        vec![byzantine.descriptor.clone(), testnet.descriptors[1].clone()],
    );
    testnet.assert_converges(&light);
    testnet.recall_lot("dyes");
    wait_for_lot_records(&light, &testnet);
    light.stop();
}

/// The peer claims that the node may read nothing. That is not taken for absence, and the others are asked.
#[test]
fn syncs_despite_peer_that_withholds_everything() {
    let testnet = Testnet::create("withholding");
    let withhold = tamper_reader_pages(|served| {
        served.page.records.clear();
        let withheld = served.page.subjects.drain(..).map(|shown| WithheldSubject {
            subject: shown.subject,
            subscribers: None,
        });
        served.reading.as_mut().unwrap().withheld.extend(withheld);
        true
    });
    let byzantine = ByzantinePeer::start(&testnet, withhold);
    let folder = TempFolder::new("withholding-light");
    let light = testnet.start_light(&folder, vec![byzantine.descriptor.clone()]);
    light.node.follow(vec![testnet.lot.clone()]).unwrap();
    request_until(&light, &testnet, || light.node.is_withheld(&testnet.lot).unwrap());
    assert_eq!(light.node.synced_height(&testnet.lot).unwrap(), Some(0));
    light.stop();
    let light = testnet.start_light(
        &folder,
        vec![byzantine.descriptor.clone(), testnet.descriptors[1].clone()],
    );
    wait_for_lot_records(&light, &testnet);
    testnet.recall_lot("dyes");
    wait_for_lot_records(&light, &testnet);
    light.stop();
}

/// The peer answers every page request with its first response.
#[test]
fn syncs_despite_peer_repeating_one_page() {
    let testnet = Testnet::create("same-page");
    let first: Mutex<Option<bytes::Bytes>> = Mutex::default();
    let same = move |ask: &node::transport::PeerRequest, honest: &bytes::Bytes| {
        (ask.path == Path::Follow)
            .then(|| Reply::whole(first.lock().unwrap().get_or_insert_with(|| honest.clone()).clone()))
    };
    let byzantine = ByzantinePeer::start(&testnet, Box::new(same));
    let folder = TempFolder::new("same-page-light");
    let light = testnet.start_light(
        &folder,
        vec![byzantine.descriptor.clone(), testnet.descriptors[1].clone()],
    );
    testnet.assert_converges(&light);
    testnet.recall_lot("dyes");
    wait_for_lot_records(&light, &testnet);
    light.stop();
}
