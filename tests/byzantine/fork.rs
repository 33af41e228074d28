//! Tests that a light node halts on two certified blocks of one height, which means that more than a third of the
//! weight is Byzantine, and that it can recover.

use crate::byzantine_peer::{ByzantinePeer, certify_header, tamper_headers, tamper_pages};
use crate::testnet::{LightNode, Testnet, wait};
use ledger::light::Certified;
use ledger::{Hash, Header, Record, Subject};
use node::{DataFolder, Halt, Invitation, Node, SystemClock};
use std::sync::Arc;
use test_support::TempFolder;

/// Starts a peer that answers with a block conflicting with the client's trusted one, certified by `signers`.
pub fn start_forking_peer(testnet: &Testnet, signers: &'static [usize]) -> ByzantinePeer {
    let honest = testnet.validator(1);
    let block = move |height: u64| -> Option<Header> { honest.node.block(height).unwrap().map(|block| block.header) };
    ByzantinePeer::start(
        testnet,
        tamper_headers(move |request, response| {
            if let Some(mut header) = block(request.from) {
                header.time = header.time.plus_millis(1);
                response.rival = Some(certify_header(header, signers));
            }
        }),
    )
}

fn fork_proof(node: &Arc<Node>) -> Option<ledger::Fork> {
    node.light_status().unwrap().unwrap().fork
}

fn wait_until_halted(light: &LightNode) {
    let holds = || {
        light.network.notify_outbox();
        light.node.halt_reason() == Some(Halt::Fork)
    };
    wait(holds, || {
        format!("{:?}; {}", light.node.halt_reason(), light.describe_peers())
    });
}

#[test]
fn fork_halts_node_across_restarts() {
    let testnet = Testnet::shared();
    let byzantine = start_forking_peer(&testnet, &[0, 1, 2]);
    let folder = TempFolder::new("fork");
    let light = testnet.start_light(
        &folder,
        vec![byzantine.descriptor.clone(), testnet.descriptors[1].clone()],
    );
    wait_until_halted(&light);
    let head = light.node.head().unwrap();
    let proof = fork_proof(&light.node).unwrap();
    assert_eq!(proof.height(), head.height);
    light.stop();
    // After a restart with only an honest validator, it still reports the fork and stays halted.
    let light = testnet.start_light(&folder, vec![testnet.descriptors[1].clone()]);
    wait_until_halted(&light);
    assert_eq!(fork_proof(&light.node), Some(proof));
    assert_eq!(light.node.head(), Some(head));
    light.stop();
}

/// The operators have determined the valid branch and issue a new invitation.
#[test]
fn new_invitation_recovers_from_fork() {
    let testnet = Testnet::shared();
    let byzantine = start_forking_peer(&testnet, &[0, 1, 2]);
    let folder = TempFolder::new("forked");
    let light = testnet.start_light(
        &folder,
        vec![byzantine.descriptor.clone(), testnet.descriptors[1].clone()],
    );
    wait_until_halted(&light);
    light.stop();
    let invitation = Invitation::new(testnet.genesis.clone(), testnet.descriptors.clone());
    invitation.save(&folder.0).unwrap();
    let data = DataFolder::open(&folder.0).unwrap();
    let old = node::reset_after_fork(&data, None).unwrap().unwrap();
    drop(data);
    assert!(old.join("ledger.db").exists(), "the proof of the fork is in it");
    let light = testnet.start_light(&folder, vec![testnet.descriptors[1].clone()]);
    testnet.assert_converges(&light);
    assert_eq!(fork_proof(&light.node), None);
    light.stop();
}

/// The node had followed the abandoned branch. Our records confirmed there return to the outbox until they are found on
/// the other branch.
#[test]
fn node_on_abandoned_branch_recovers_its_records() {
    let testnet = Testnet::shared();
    let wrong = |head: &Certified| {
        let time = head.header.time.plus_millis(1);
        certify_header(
            Header {
                time,
                ..head.header.clone()
            },
            &[0, 1, 2],
        )
    };
    let newest = tamper_headers(move |_, response| response.head = response.head.as_ref().map(wrong));
    let shown = tamper_pages(move |page| {
        page.head = wrong(&page.head);
        true
    });
    let byzantine = ByzantinePeer::start(
        &testnet,
        Box::new(move |ask, honest| newest(ask, honest).or_else(|| shown(ask, honest))),
    );
    let folder = TempFolder::new("wrong-branch");
    let light = testnet.start_light(&folder, vec![byzantine.descriptor.clone()]);
    let honest = testnet.validator(1);
    let wrong = &light.node;
    let us = &testnet.parties[1];
    let ours = Subject::party(&testnet.parties[1]);
    let misled = || {
        light.network.notify_outbox();
        let heights = [honest.node.head(), wrong.head()].map(|head| head.map(|head| head.height));
        heights[0] == heights[1]
            && wrong.head() != honest.node.head()
            && light.record_ids(&ours) == honest.record_ids(&ours)
    };
    wait(misled, || format!("{:?}; {}", wrong.head(), light.describe_peers()));
    light.stop();
    let light = testnet.start_light(&folder, vec![testnet.descriptors[1].clone()]);
    wait_until_halted(&light);
    light.stop();
    let invitation = Invitation::new(testnet.genesis.clone(), testnet.descriptors.clone());
    invitation.save(&folder.0).unwrap();
    let data = DataFolder::open(&folder.0).unwrap();
    node::reset_after_fork(&data, Some(us)).unwrap().unwrap();
    let again = Node::open(&data, None, Arc::new(SystemClock)).unwrap();
    let waiting: Vec<Hash> = again.outbox().unwrap().iter().map(Record::id).collect();
    let signed = honest.record_ids(&ours);
    assert!(
        !signed.is_empty() && signed.iter().all(|id| waiting.contains(id)),
        "{waiting:?}"
    );
    again.stop();
    drop(data);
    let light = testnet.start_light(&folder, vec![testnet.descriptors[1].clone()]);
    testnet.assert_converges(&light);
    wait(|| light.node.outbox().unwrap().is_empty(), || light.describe_peers());
    light.stop();
}

/// Two of four signing twice is not a fork: without the other two there is no second certificate.
#[test]
fn conflicting_block_without_quorum_does_not_halt() {
    let testnet = Testnet::shared();
    let byzantine = start_forking_peer(&testnet, &[0, 1]);
    let folder = TempFolder::new("no-fork");
    let light = testnet.start_light(
        &folder,
        vec![byzantine.descriptor.clone(), testnet.descriptors[1].clone()],
    );
    testnet.assert_converges(&light);
    let has_refused = || {
        light.network.notify_outbox();
        byzantine.tamper_count() > 0 && !light.peer_stats(&byzantine.descriptor).refused.is_empty()
    };
    wait(has_refused, || light.describe_peers());
    assert_eq!(light.node.halt_reason(), None);
    assert_eq!(fork_proof(&light.node), None);
    light.stop();
}
