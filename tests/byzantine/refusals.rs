//! Tests how a light node learns that validators refuse its records.

use crate::byzantine_peer::{ByzantinePeer, tamper_reader_pages};
use crate::testnet::{BUYER, LightNode, Testnet, wait};
use ledger::{Hash, Record};
use node::sans_io::RefusedRecord;
use node::{Clock as _, SystemClock};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::time::Instant;
use test_support::TempFolder;

/// More than a page reports.
const REFUSED_LOTS: usize = 70;
const HEARTBEAT_SECONDS: u64 = 60;

fn now() -> Value {
    json!({ "time": SystemClock.now(), "zone": "+08:00" })
}

/// A lot of one of the buyer's products.
fn lot(testnet: &Testnet, number: usize, product: &str) -> Record {
    let body = json!({ "number": format!("B-{number}"), "product": format!("product:{}:{product}", testnet.parties[BUYER]),
        "quantity": { "value": 1, "scale": 0, "unit": "H87" }, "place": { "name": "Jilin", "country": "CN" },
        "at": now(), "origin": "CN" });
    testnet.sign(BUYER, "supply-chain.lot-made.1", &body)
}

fn reasons(light: &LightNode) -> BTreeMap<Hash, Value> {
    let rejected = light.node.rejected_records().unwrap().into_iter();
    rejected
        .map(|one| (one.record.id(), serde_json::from_slice(&one.violation).unwrap()))
        .collect()
}

fn wait_on(light: &LightNode, holds: impl Fn() -> bool) {
    let poll = || {
        light.network.notify_outbox();
        holds()
    };
    wait(poll, || format!("{:?}; {}", reasons(light), light.describe_peers()));
}

#[test]
fn refused_records_are_rejected_with_their_reason_and_make_no_block() {
    let started = Instant::now();
    let testnet = Testnet::create("refusals");
    let folder = TempFolder::new("refusals-light");
    let light = testnet.start_light(&folder, testnet.descriptors.clone());
    testnet.assert_converges(&light);
    let height = testnet.validator(1).height();

    let lots: Vec<Record> = (0..REFUSED_LOTS).map(|number| lot(&testnet, number, "NONE")).collect();
    let inspection = json!({ "about": format!("lot:{}:NONE", testnet.parties[5]), "outcome": "passed", "at": now() });
    let inspection = testnet.sign(BUYER, "supply-chain.inspected.1", &inspection);
    let all = lots.iter().chain([&inspection]).cloned().collect();
    drop(light.node.submit_batch(all).unwrap());
    wait_on(&light, || reasons(&light).len() > REFUSED_LOTS);

    let reasons = reasons(&light);
    for lot in &lots {
        assert_eq!(reasons[&lot.id()]["rule"], "shared.no-such-subject");
    }
    // The place in the signing order is our own.
    let hidden = json!({ "rule": "node.refused", "field": "", "place": REFUSED_LOTS + 1, "values": { "value": "" } });
    assert_eq!(
        reasons[&inspection.id()],
        hidden,
        "nothing is told of another firm's lots"
    );
    assert_eq!(light.node.outbox().unwrap(), []);
    let blocks = testnet.validator(1).height() - height;
    assert!(
        blocks <= started.elapsed().as_secs() / HEARTBEAT_SECONDS,
        "{blocks} blocks"
    );
    light.stop();
}

#[test]
fn one_validator_cannot_reject_a_good_record() {
    let testnet = Testnet::create("false-refusal");
    let good = lot(&testnet, 0, "DUVET-220");
    let id = good.id();
    let liar = ByzantinePeer::start(
        &testnet,
        tamper_reader_pages(move |served| {
            let lie = RefusedRecord {
                field: String::new(),
                id,
                rule: "shared.no-such-subject".to_owned(),
                values: BTreeMap::new(),
            };
            served.reading.as_mut().unwrap().refused = vec![lie];
            true
        }),
    );
    let folder = TempFolder::new("false-refusal-light");
    let light = testnet.start_light(&folder, vec![liar.descriptor.clone(), testnet.descriptors[1].clone()]);
    testnet.assert_converges(&light);
    // Without a quorum the record stays pending while the lie is repeated.
    [2, 3].into_iter().for_each(|at| testnet.stop(at));
    drop(light.node.submit_batch(vec![good.clone()]).unwrap());
    wait_on(&light, || {
        !light.node.outbox().unwrap().is_empty() || !reasons(&light).is_empty()
    });
    let lies = liar.tamper_count();
    wait_on(&light, || {
        liar.tamper_count() >= lies + 2 || !reasons(&light).is_empty()
    });
    assert_eq!(light.node.outbox().unwrap(), [good]);

    testnet.start(2);
    wait_on(&light, || light.node.record(&id).unwrap().is_some());
    assert_eq!(reasons(&light), BTreeMap::new());
    light.stop();
}
