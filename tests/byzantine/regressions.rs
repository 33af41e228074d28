//! Regression tests for attacks on light nodes, and for forgeries that must be counted under an error code.

use crate::byzantine_peer::{ByzantinePeer, certify_header, fake_successor, tamper_pages};
use crate::fork::start_forking_peer;
use crate::hints::{fake_subject, plan_new_shipment, request_until, wait_for_lot_records};
use crate::testnet::{LightNode, Testnet, wait};
use node::transport::Reply;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use test_support::TempFolder;

/// Waits until the light node has counted a refusal against the peer.
fn wait_for_refusal(light: LightNode, byzantine: &ByzantinePeer) {
    let has_refused = || {
        light.network.notify_outbox();
        !light.peer_stats(&byzantine.descriptor).refused.is_empty()
    };
    wait(has_refused, || {
        format!("{} lies; {}", byzantine.tamper_count(), light.describe_peers())
    });
    light.stop();
}

/// A conflicting block without a quorum is counted as a forgery.
#[test]
fn forged_conflicting_block_is_counted() {
    let testnet = Testnet::shared();
    let byzantine = start_forking_peer(&testnet, &[0, 1]);
    let folder = TempFolder::new("forged-rival");
    let light = testnet.start_light(
        &folder,
        vec![byzantine.descriptor.clone(), testnet.descriptors[1].clone()],
    );
    testnet.assert_converges(&light);
    wait_for_refusal(light, &byzantine);
}

/// A page under a head without a quorum is counted as a forgery.
#[test]
fn page_under_forged_head_is_counted() {
    let testnet = Testnet::shared();
    let forged = tamper_pages(|page| {
        page.head = certify_header(fake_successor(&page.head.header), &[0, 1]);
        true
    });
    let byzantine = ByzantinePeer::start(&testnet, forged);
    let folder = TempFolder::new("forged-head");
    let light = testnet.start_light(&folder, vec![byzantine.descriptor.clone()]);
    light.node.follow(vec![testnet.lot.clone()]).unwrap();
    wait_for_refusal(light, &byzantine);
}

/// The peer floods each response with thousands of hints; the user's own subject still syncs promptly.
#[test]
fn excess_hints_do_not_starve_own_subjects() {
    let testnet = Testnet::shared();
    let next = AtomicU64::new(0);
    let byzantine = ByzantinePeer::start(
        &testnet,
        tamper_pages(move |page| {
            let first = next.fetch_add(30_000, Ordering::SeqCst);
            page.heard.touched = (first..first + 30_000).map(fake_subject).collect();
            true
        }),
    );
    let folder = TempFolder::new("hints");
    let light = testnet.start_light(
        &folder,
        vec![byzantine.descriptor.clone(), testnet.descriptors[1].clone()],
    );
    request_until(&light, &testnet, || byzantine.tamper_count() > 3);
    testnet.assert_converges(&light);
    let following = light.node.light_status().unwrap().unwrap();
    assert!(
        following.subjects < 10_000,
        "it follows {} subjects; {}",
        following.subjects,
        light.describe_peers()
    );
    light.stop();
}

/// The peer claims to have scanned all blocks and found nothing; the recall still arrives from the others.
#[test]
fn recall_arrives_despite_withheld_hints() {
    let testnet = Testnet::create("silence");
    let byzantine = ByzantinePeer::start(
        &testnet,
        tamper_pages(|page| {
            page.heard.touched.clear();
            page.heard.until = page.head.header.height;
            true
        }),
    );
    let folder = TempFolder::new("silence-light");
    let light = testnet.start_light(
        &folder,
        vec![byzantine.descriptor.clone(), testnet.descriptors[1].clone()],
    );
    testnet.assert_converges(&light);
    for why in ["dyes", "seams", "moths"] {
        testnet.recall_lot(why);
        wait_for_lot_records(&light, &testnet);
    }
    light.stop();
}

/// The peer claims to have scanned blocks that do not exist yet.
#[test]
fn scan_height_beyond_head_does_not_hide_recall() {
    let testnet = Testnet::create("beyond");
    let byzantine = ByzantinePeer::start(
        &testnet,
        tamper_pages(|page| {
            page.heard.touched.clear();
            page.heard.until = u64::MAX >> 12;
            true
        }),
    );
    let folder = TempFolder::new("beyond-light");
    let light = testnet.start_light(
        &folder,
        vec![byzantine.descriptor.clone(), testnet.descriptors[1].clone()],
    );
    testnet.assert_converges(&light);
    testnet.recall_lot("dyes");
    wait_for_lot_records(&light, &testnet);
    light.stop();
}

/// A partial page omits the lot's first record. The honest peer that serves the rest is not penalised, and the lot ends
/// up complete.
#[test]
fn incomplete_partial_page_does_not_blame_honest_peer() {
    let testnet = Testnet::create("part");
    let part = tamper_pages(|page| {
        let lot = page
            .subjects
            .iter_mut()
            .find(|shown| shown.subject.as_str().starts_with("lot:") && shown.records.len() > 2);
        let Some(shown) = lot else { return false };
        shown.records.remove(0);
        shown.records.truncate(1);
        shown.proved = None;
        true
    });
    let byzantine = ByzantinePeer::start(&testnet, part);
    // The honest peers answer nothing until the Byzantine one has tampered.
    let open = Arc::new(AtomicBool::new(false));
    let closed = Arc::clone(&open);
    let gated = |at: usize| {
        let closed = Arc::clone(&closed);
        let gate = move |_: &_, _: &_| (!closed.load(Ordering::SeqCst)).then(|| Reply::refused(503, "node.busy", ""));
        let upstream = testnet.buyer_client(at);
        ByzantinePeer::as_validator(&testnet, at, upstream, Box::new(gate))
    };
    let honest = [1, 2, 3].map(gated);
    let folder = TempFolder::new("part-light");
    let light = testnet.start_light(
        &folder,
        std::iter::once(&byzantine)
            .chain(&honest)
            .map(|one| one.descriptor.clone())
            .collect(),
    );
    light.node.follow(vec![testnet.lot.clone()]).unwrap();
    let has_tampered = || {
        light.network.notify_outbox();
        byzantine.tamper_count() > 0
    };
    wait(has_tampered, || light.describe_peers());
    testnet.assert_consistent(&light);
    open.store(true, Ordering::SeqCst);
    testnet.assert_converges(&light);
    for one in &honest {
        assert!(
            light.peer_stats(&one.descriptor).refused.is_empty(),
            "an honest validator is blamed: {}",
            light.describe_peers()
        );
    }
    light.stop();
}

/// The peer sends the maximum of new hints in every response until the follow limit is reached; later hints from honest
/// peers must still be followed.
#[test]
fn hint_flood_does_not_block_later_hints() {
    let testnet = Testnet::create("deaf");
    let next = AtomicU64::new(0);
    let byzantine = ByzantinePeer::start(
        &testnet,
        tamper_pages(move |page| {
            let first = next.fetch_add(2_000, Ordering::SeqCst);
            page.heard.touched = (first..first + 2_000).map(fake_subject).collect();
            true
        }),
    );
    let folder = TempFolder::new("deaf-light");
    let light = testnet.start_light(
        &folder,
        vec![byzantine.descriptor.clone(), testnet.descriptors[1].clone()],
    );
    request_until(&light, &testnet, || byzantine.tamper_count() > 55);
    let new = plan_new_shipment(&testnet);
    light.stop();
    // Even with the Byzantine peer gone.
    let light = testnet.start_light(
        &folder,
        vec![testnet.descriptors[1].clone(), testnet.descriptors[2].clone()],
    );
    let synced = || {
        light.network.notify_outbox();
        light.node.entry(&new).unwrap().is_some()
    };
    let following = || light.node.light_status().unwrap().unwrap();
    wait(synced, || {
        format!(
            "{} followed, {} wait; {}",
            following().subjects,
            following().waiting,
            light.describe_peers()
        )
    });
    light.stop();
}
