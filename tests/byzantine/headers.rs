//! Tests a light node against a Byzantine peer that forges the newest header.

use crate::byzantine_peer::{ByzantinePeer, Tamper, certify_header, fake_successor, sign_certificate, tamper_headers};
use crate::forgery_tests;
use crate::testnet::{Testnet, vote_key};
use bytes::Bytes;
use ledger::Hash;
use ledger::light::Certified;
use ledger::light::page::HeadersRequest;
use node::transport::{Path, PeerRequest, Reply};
use test_support::TempFolder;

/// Replaces the newest header in a response.
fn tamper_head(tamper: impl Fn(Certified) -> Certified + Send + Sync + 'static) -> Tamper {
    tamper_headers(move |_, response| response.head = response.head.take().map(&tamper))
}

/// Returns pseudo-random bytes that are not a valid signature.
fn invalid_signature(at: u8) -> [u8; 64] {
    let half = Hash::of(&[at]).0;
    let mut both = [0; 64];
    both[..32].copy_from_slice(&half);
    both[40..].copy_from_slice(&half[..24]);
    both
}

forgery_tests! {
    forged_certificate: "light.bad-certificate", tamper_head(|head| {
        let mut forged = certify_header(fake_successor(&head.header), &[0, 1, 2, 3]);
        for (at, one) in (0..).zip(&mut forged.commit.signatures) {
            one.signature = invalid_signature(at);
        }
        forged
    });
    one_forged_signature_among_valid_ones: "light.bad-certificate", tamper_head(|mut head| {
        head.commit = certify_header(head.header.clone(), &[0, 1, 2, 3]).commit;
        head.commit.signatures[3].signature = invalid_signature(0);
        head
    });
    too_few_signers: "light.bad-certificate", tamper_head(|head| certify_header(fake_successor(&head.header), &[0, 1]));
    duplicate_signer: "light.unreadable", tamper_head(|head| {
        let mut forged = certify_header(fake_successor(&head.header), &[0, 1]);
        let twice = forged.commit.signatures[0].clone();
        forged.commit.signatures.insert(0, twice);
        forged
    });
    certificate_without_signatures: "light.unreadable", tamper_head(|head| certify_header(fake_successor(&head.header), &[]));
    signed_by_non_validators: "light.bad-certificate", tamper_head(|head| {
        let header = fake_successor(&head.header);
        let keys: Vec<_> = (20..24).map(vote_key).collect();
        Certified { commit: sign_certificate(&header, &keys), header }
    });
    certificate_of_another_block: "light.bad-certificate", tamper_head(|head| {
        Certified { header: fake_successor(&head.header), commit: head.commit }
    });
    certificate_of_another_round: "light.bad-certificate", tamper_head(|mut head| {
        head.commit.round += 1;
        head
    });
    records_root_of_the_head_altered: "light.bad-certificate", tamper_head(|mut head| {
        head.header.records_root = Hash::of(b"others");
        head
    });
    time_of_the_head_altered: "light.bad-certificate", tamper_head(|mut head| {
        head.header.time = head.header.time.plus_millis(1);
        head
    });
    head_of_another_network: "light.wrong-network", tamper_head(|head| {
        let mut header = fake_successor(&head.header);
        header.network = Hash::of(b"elsewhere");
        certify_header(header, &[0, 1, 2, 3])
    });
    unknown_validator_set: "light.wrong-set", tamper_head(|head| {
        let mut header = fake_successor(&head.header);
        header.validators = Hash::of(b"our friends");
        certify_header(header, &[0, 1, 2, 3])
    });
    set_change_without_next_set: "light.next-set-missing", tamper_head(|head| {
        let mut header = fake_successor(&head.header);
        header.next_validators = Hash::of(b"our friends");
        certify_header(header, &[0, 1, 2, 3])
    });
    malformed_headers_response: "light.unreadable", Box::new(|ask, _| {
        (ask.path == Path::Light).then(|| Reply::whole(&b"{\"changes\":[],\"head\":7}"[..]))
    });
}

/// A header from the future is not accepted, whatever its certificate. Our clock may be wrong, so no peer is penalised;
/// only a quorum of validators can show that it is behind.
#[test]
fn does_not_accept_head_from_the_future() {
    let testnet = Testnet::shared();
    let ahead = |signers: usize| {
        tamper_head(move |head| {
            let mut header = fake_successor(&head.header);
            header.time = header.time.plus_millis(3_600_000);
            certify_header(header, &[0, 1, 2, 3][..signers])
        })
    };
    for (signers, halt) in [(4, Some(node::Halt::ClockBehind)), (2, None)] {
        let byzantine = ByzantinePeer::start(&testnet, ahead(signers));
        let folder = TempFolder::new("future");
        let light = testnet.start_light(&folder, vec![byzantine.descriptor.clone()]);
        let tried = || {
            light.network.notify_outbox();
            byzantine.tamper_count() > 3
        };
        crate::testnet::wait(tried, || light.describe_peers());
        assert_eq!(light.node.head(), None);
        assert_eq!(light.node.halt_reason(), halt);
        light.stop();
    }
    let byzantine = ByzantinePeer::start(&testnet, ahead(2));
    let folder = TempFolder::new("future-honest");
    let light = testnet.start_light(
        &folder,
        vec![byzantine.descriptor.clone(), testnet.descriptors[1].clone()],
    );
    testnet.assert_converges(&light);
    light.stop();
}

/// Responses of a second alliance with the same keys and companies are replayed here.
#[test]
fn refuses_replay_from_another_network() {
    let testnet = Testnet::shared();
    let other = Testnet::create("elsewhere");
    let honest = other.buyer_client(1);
    let byzantine = ByzantinePeer::with_upstream(
        &testnet,
        honest,
        Box::new(|_, honest| Some(Reply::whole(honest.clone()))),
    );
    crate::assert_refused_in(&testnet, "replay", "light.wrong-network", byzantine);
}

/// The headers are ours; the pages come from the second alliance.
#[test]
fn refuses_pages_from_another_network() {
    let testnet = Testnet::shared();
    let other = Testnet::create("elsewhere-pages");
    let honest = other.buyer_client(1);
    let replay = move |ask: &PeerRequest, _: &Bytes| {
        let response = (ask.path == Path::Follow).then(|| honest.request(ask.path, &ask.query, ask.body.clone()));
        response.map(|response| Reply::whole(response.unwrap()))
    };
    let byzantine = ByzantinePeer::start(&testnet, Box::new(replay));
    let folder = TempFolder::new("pages-elsewhere");
    let light = testnet.start_light(&folder, vec![byzantine.descriptor.clone()]);
    light.node.follow(vec![testnet.lot.clone()]).unwrap();
    let tried = || {
        light.network.notify_outbox();
        byzantine.tamper_count() > 3
            || light.peer_stats(&byzantine.descriptor).points > 0
            || !light.peer_stats(&byzantine.descriptor).refused.is_empty()
    };
    crate::testnet::wait(tried, || light.describe_peers());
    assert!(light.record_ids(&testnet.lot).is_empty());
    testnet.assert_consistent(&light);
    light.stop();
    let light = testnet.start_light(
        &folder,
        vec![byzantine.descriptor.clone(), testnet.descriptors[1].clone()],
    );
    testnet.assert_converges(&light);
    light.stop();
}

/// A peer cycles through forgeries until it is banned, alongside two honest ones.
#[test]
fn syncs_despite_rotating_forgeries() {
    let testnet = Testnet::shared();
    let turn = std::sync::atomic::AtomicUsize::new(0);
    let tampers: Vec<Tamper> = vec![
        tamper_head(|head| certify_header(fake_successor(&head.header), &[0, 1])),
        tamper_headers(|_, response| response.head = None),
        Box::new(|_, _| Some(Reply::whole(&b"{}"[..]))),
        crate::byzantine_peer::tamper_pages(|page| page.records.pop().is_some()),
        Box::new(|_, _| Some(Reply::refused(500, "node.damaged", "our disk"))),
    ];
    let any = move |ask: &PeerRequest, honest: &Bytes| {
        let at = turn.fetch_add(1, std::sync::atomic::Ordering::SeqCst);
        tampers[at % tampers.len()](ask, honest)
    };
    let byzantine = ByzantinePeer::start(&testnet, Box::new(any));
    let folder = TempFolder::new("all-lies");
    let descriptors = vec![
        byzantine.descriptor.clone(),
        testnet.descriptors[1].clone(),
        testnet.descriptors[2].clone(),
    ];
    let light = testnet.start_light(&folder, descriptors);
    testnet.assert_converges(&light);
    let has_refused = || {
        light.network.notify_outbox();
        !light.peer_stats(&byzantine.descriptor).refused.is_empty()
    };
    crate::testnet::wait(has_refused, || light.describe_peers());
    for honest in [1, 2] {
        assert!(
            light.peer_stats(&testnet.descriptors[honest]).refused.is_empty(),
            "{}",
            light.describe_peers()
        );
    }
    light.stop();
}

/// A peer that always serves an old head is counted but not penalised: the node never goes back and continues with
/// another peer.
#[test]
fn stale_head_causes_no_rollback() {
    let testnet = Testnet::create("stale");
    let newcomer = HeadersRequest { from: 0, known: None };
    let request = Bytes::from(serde_json::to_vec(&newcomer).unwrap());
    let honest = testnet.buyer_client(1);
    let old = honest.request(Path::Light, "", request).unwrap();
    let tamper = move |ask: &PeerRequest, _: &Bytes| (ask.path == Path::Light).then(|| Reply::whole(old.clone()));
    let byzantine = ByzantinePeer::start(&testnet, Box::new(tamper));
    let folder = TempFolder::new("stale-light");
    let light = testnet.start_light(
        &folder,
        vec![byzantine.descriptor.clone(), testnet.descriptors[1].clone()],
    );
    testnet.assert_converges(&light);
    let before = testnet.wait_for_equal_heights(1);
    testnet.recall_lot("dyes");
    testnet.assert_converges(&light);
    assert!(light.height() > before);
    assert!(
        light.peer_stats(&testnet.descriptors[1]).refused.is_empty(),
        "{}",
        light.describe_peers()
    );
    // With only the stale peer, the node stays at its height.
    light.stop();
    let light = testnet.start_light(&folder, vec![byzantine.descriptor.clone()]);
    let stats = light.wait_for_code(&byzantine.descriptor, "light.old-head");
    assert_eq!((stats.points, stats.status), (0, node::transport::BanStatus::Allowed));
    assert_eq!(light.node.head(), testnet.validator(1).node.head());
    assert_eq!(light.node.halt_reason(), None);
    light.stop();
}

/// Control, with one fault too many: a false block signed by three of four keys is accepted, so the checks above can
/// fail.
#[test]
fn false_block_signed_by_quorum_is_accepted() {
    let testnet = Testnet::create("too-many");
    let byzantine = ByzantinePeer::start(
        &testnet,
        tamper_head(|head| certify_header(fake_successor(&head.header), &[0, 1, 2])),
    );
    let folder = TempFolder::new("too-many-light");
    let light = testnet.start_light(&folder, vec![byzantine.descriptor.clone()]);
    let honest = testnet.wait_for_equal_heights(1);
    crate::testnet::wait(
        || {
            light.network.notify_outbox();
            light.height() > honest
        },
        || light.describe_peers(),
    );
    let accepted = light.node.head().unwrap();
    // The honest validators decide another block at that height; the resulting fork halts the node.
    testnet.recall_lot("dyes");
    let block = testnet.validator(1).node.block(accepted.height).unwrap().unwrap();
    assert_ne!(block.header.id(), accepted.block);
    light.stop();
    let light = testnet.start_light(
        &folder,
        vec![byzantine.descriptor.clone(), testnet.descriptors[1].clone()],
    );
    crate::testnet::wait(
        || {
            light.network.notify_outbox();
            light.node.halt_reason() == Some(node::Halt::Fork)
        },
        || light.describe_peers(),
    );
    light.stop();
}
