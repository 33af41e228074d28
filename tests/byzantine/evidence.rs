//! Tests that a light node verifies evidence fetched from peers before it passes it on.

use crate::byzantine_peer::{ByzantinePeer, Tamper};
use crate::testnet::Testnet;
use ledger::{Anchor, Subject, Trust, Verdict};
use node::transport::{Path, Reply};
use std::sync::{Arc, Mutex};
use test_support::TempFolder;

/// Tampers with the text of evidence responses.
fn tamper_evidence(tamper: impl Fn(String) -> String + Send + Sync + 'static) -> Tamper {
    Box::new(move |ask, honest| {
        let text = String::from_utf8(honest.to_vec())
            .ok()
            .filter(|_| ask.path == Path::Evidence)?;
        Some(Reply::whole(tamper(text).into_bytes()))
    })
}

/// Returns whether evidence is valid for this network and is about this subject.
fn is_accepted(testnet: &Testnet, file: &[u8], about: &Subject) -> bool {
    let anchor = Anchor::of(testnet.genesis.clone());
    let parsed: serde_json::Value = serde_json::from_slice(file).unwrap();
    ledger::verify(file, &Trust::Expect(anchor), None).verdict() == Verdict::Accepted
        && parsed["about"] == about.as_str()
}

/// Asserts that the light node gets an error from the Byzantine peer alone, and valid evidence once an honest validator
/// is added.
fn assert_evidence_refused(name: &str, tamper: Tamper) {
    let testnet = Testnet::shared();
    let byzantine = ByzantinePeer::start(&testnet, tamper);
    let folder = TempFolder::new(name);
    let light = testnet.start_light(&folder, vec![byzantine.descriptor.clone()]);
    testnet.assert_converges(&light);
    let alone = light.node.evidence(&testnet.lot, Vec::new());
    assert!(alone.is_err(), "{name}: it passes on the forged evidence");
    let stats = light.peer_stats(&byzantine.descriptor);
    assert!(!stats.refused.is_empty(), "{name}: {stats:?}");
    assert!(byzantine.tamper_count() > 0);
    light.stop();
    let light = testnet.start_light(
        &folder,
        vec![byzantine.descriptor.clone(), testnet.descriptors[1].clone()],
    );
    testnet.assert_converges(&light);
    let file = light.node.evidence(&testnet.lot, Vec::new()).unwrap();
    assert!(is_accepted(&testnet, &file, &testnet.lot));
    light.stop();
}

#[test]
fn refuses_forged_evidence() {
    assert_evidence_refused(
        "evidence-forged",
        tamper_evidence(|text| text.replace("loose threads", "loose thread5")),
    );
}

#[test]
fn refuses_evidence_with_altered_root() {
    assert_evidence_refused(
        "evidence-root",
        tamper_evidence(|text| text.replacen("\"index_root\":\"", "\"index_root\":\"0", 1)),
    );
}

#[test]
fn refuses_evidence_of_another_subject() {
    let testnet = Testnet::shared();
    let other = testnet
        .validator(1)
        .node
        .evidence(&testnet.shipment, Vec::new())
        .unwrap();
    let other = String::from_utf8(other).unwrap();
    assert_evidence_refused("evidence-other", tamper_evidence(move |_| other.clone()));
}

#[test]
fn refuses_evidence_of_another_network() {
    let other = Testnet::create("evidence-elsewhere");
    let file = other.validator(1).node.evidence(&other.lot, Vec::new()).unwrap();
    let file = String::from_utf8(file).unwrap();
    assert_evidence_refused("evidence-network", tamper_evidence(move |_| file.clone()));
}

#[test]
fn refuses_empty_evidence() {
    assert_evidence_refused("evidence-none", tamper_evidence(|_| "{}".to_owned()));
}

/// Evidence from before the newest recall, valid at the time.
#[test]
fn refuses_stale_evidence() {
    let testnet = Testnet::create("evidence-older");
    let old: Arc<Mutex<String>> = Arc::default();
    let stale = Arc::clone(&old);
    *old.lock().unwrap() =
        String::from_utf8(testnet.validator(1).node.evidence(&testnet.lot, Vec::new()).unwrap()).unwrap();
    let byzantine = ByzantinePeer::start(&testnet, tamper_evidence(move |_| stale.lock().unwrap().clone()));
    testnet.recall_lot("dyes");
    let folder = TempFolder::new("evidence-older-light");
    let light = testnet.start_light(&folder, vec![byzantine.descriptor.clone()]);
    testnet.assert_converges(&light);
    assert!(
        light.node.evidence(&testnet.lot, Vec::new()).is_err(),
        "it hands on evidence without the newest recall"
    );
    let stats = light.peer_stats(&byzantine.descriptor);
    assert!(
        stats.refused.contains_key("light.old-evidence") && stats.points == 0,
        "{}",
        light.describe_peers()
    );
    light.stop();
    let light = testnet.start_light(
        &folder,
        vec![byzantine.descriptor.clone(), testnet.descriptors[1].clone()],
    );
    testnet.assert_converges(&light);
    let file = light.node.evidence(&testnet.lot, Vec::new()).unwrap();
    assert!(is_accepted(&testnet, &file, &testnet.lot));
    assert!(String::from_utf8(file).unwrap().contains("dyes"));
    light.stop();
}
