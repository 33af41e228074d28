//! Tests a light node against forged records, states and proofs under authentic headers.

use crate::byzantine_peer::{
    ByzantinePeer, Tamper, certify_header, fake_successor, tamper_headers, tamper_page_json, tamper_pages,
};
use crate::forgery_tests;
use crate::testnet::{Testnet, wait};
use ledger::light::page::{Page, Proved, Shown};
use ledger::{Hash, IndexProof, RecordDraft, SecretKey, State, Subject};
use serde_json::Value;
use std::sync::{Arc, Mutex};
use test_support::TempFolder;

fn flip_bit(hash: &mut Hash) {
    hash.0[7] ^= 1;
}

/// Returns the lot's entry in the page, if it has records.
fn lot_entry(page: &mut Page) -> Option<&mut Shown> {
    let is_lot = |shown: &&mut Shown| shown.subject.as_str().starts_with("lot:") && !shown.records.is_empty();
    page.subjects.iter_mut().find(is_lot)
}

/// Returns the page index of the lot's last record, the recall.
fn recall_index(page: &mut Page) -> Option<usize> {
    lot_entry(page).and_then(|shown| shown.records.last().copied())
}

/// Tampers with the lot's proof.
fn tamper_proof(tamper: impl Fn(&mut Proved) + Send + Sync + 'static) -> Tamper {
    tamper_pages(move |page| {
        lot_entry(page)
            .and_then(|shown| shown.proved.as_mut())
            .map(&tamper)
            .is_some()
    })
}

/// Tampers with the block of the lot's first record.
fn tamper_block(tamper: impl Fn(&mut ledger::evidence::ShownBlock) + Send + Sync + 'static) -> Tamper {
    tamper_pages(move |page| {
        let first = lot_entry(page).map(|shown| shown.records[0]);
        let height = first.map(|at| page.records[at].height);
        let block = page.blocks.iter_mut().find(|block| Some(block.header.height) == height);
        block.map(&tamper).is_some()
    })
}

/// Tampers with the recall record.
fn tamper_recall(tamper: impl Fn(&mut ledger::light::page::PlacedRecord) + Send + Sync + 'static) -> Tamper {
    tamper_pages(move |page| recall_index(page).map(|at| tamper(&mut page.records[at])).is_some())
}

/// Returns the record with another nonce, signed again by its author.
fn sign_again(record: &ledger::Record) -> ledger::Record {
    let draft = RecordDraft {
        network: record.network(),
        kind: record.kind().clone(),
        party: *record.party(),
        subjects: record.subjects().to_vec(),
        reads: record.reads().to_vec(),
        seen: record.seen().clone(),
        refers: record.refers().to_vec(),
        claimed: record.claimed(),
        until: record.until(),
        nonce: [9; 16],
        body: serde_json::from_str(record.body_json()).unwrap(),
        commits: record.commits().to_vec(),
    };
    let key = SecretKey::from_seed(Hash::of(b"sealroad-bench 1 0").as_bytes());
    draft.sign(&key).unwrap()
}

/// Returns the state with its quantity changed.
fn altered_state(state: &State) -> State {
    let text = String::from_utf8(state.bytes().to_vec()).unwrap();
    let altered = text.replace("480", "481");
    assert_ne!(text, altered);
    State::parse(altered.as_bytes()).unwrap()
}

forgery_tests! {
    dropped_recall: "light.withheld", tamper_pages(|page| lot_entry(page).and_then(|shown| shown.records.pop()).is_some());
    dropped_recall_with_a_smaller_count: "light.bad-index-proof", tamper_pages(|page| {
        let Some(shown) = lot_entry(page) else { return false };
        shown.records.pop();
        let present = shown.proved.as_mut().and_then(|proved| proved.present.as_mut());
        present.map(|(value, _)| value.count -= 1).is_some()
    });
    first_record_dropped: "light.withheld", tamper_pages(|page| lot_entry(page).map(|shown| shown.records.remove(0)).is_some());
    records_in_another_order: "light.other-records", tamper_pages(|page| lot_entry(page).map(|shown| shown.records.reverse()).is_some());
    duplicate_record: "light.other-records", tamper_pages(|page| {
        lot_entry(page).map(|shown| shown.records.push(*shown.records.last().unwrap())).is_some()
    });
    record_of_another_subject: "light.other-records", tamper_pages(|page| {
        let of_lot = |record: &ledger::Record| record.subjects().iter().any(|one| one.as_str().starts_with("lot:"));
        let other = page.records.iter().position(|placed| !of_lot(&placed.record));
        let Some(other) = other else { return false };
        lot_entry(page).map(|shown| *shown.records.last_mut().unwrap() = other).is_some()
    });
    record_index_out_of_range: "light.other-records", tamper_pages(|page| {
        lot_entry(page).map(|shown| *shown.records.last_mut().unwrap() = usize::MAX).is_some()
    });
    false_absence: "light.bad-index-proof", tamper_proof(|proved| proved.present = None);
    false_absence_with_other_leaf: "light.bad-index-proof", tamper_proof(|proved| {
        let (key, value) = (Hash::of(b"another"), Hash::of(b"its value"));
        *proved = Proved { present: None, proof: IndexProof { leaf: Some(ledger::index::OtherLeaf { key, value }), ..proved.proof.clone() } };
    });
    wrong_index_proof: "light.bad-index-proof", tamper_proof(|proved| flip_bit(&mut proved.proof.siblings[0]));
    short_index_proof: "light.bad-index-proof", tamper_proof(|proved| proved.proof.siblings.truncate(proved.proof.siblings.len() - 1));
    index_proof_of_another_subject: "light.bad-index-proof", tamper_pages(|page| {
        let proofs: Vec<_> = page.subjects.iter().map(|one| (one.subject.clone(), one.proved.clone())).collect();
        let Some(shown) = lot_entry(page) else { return false };
        let other = proofs.into_iter().find(|(subject, proved)| *subject != shown.subject && proved.as_ref().is_some_and(|one| one.present.is_some()));
        other.map(|(_, proved)| shown.proved = proved).is_some()
    });
    thousands_of_siblings: "light.bad-index-proof", tamper_proof(|proved| proved.proof.siblings.resize(5_000, Hash::of(b""))) ;
    state_altered: "light.other-state", tamper_proof(|proved| {
        let Some((_, state)) = &mut proved.present else { return };
        *state = altered_state(state);
    });
    state_and_value_altered: "light.bad-index-proof", tamper_proof(|proved| {
        let Some((value, state)) = &mut proved.present else { return };
        *state = altered_state(state);
        value.state = state.hash();
    });
    record_altered: "light.not-in-block", tamper_page_json(|page| {
        let text = page.to_string();
        let altered = text.replace("loose threads", "loose thread5");
        *page = serde_json::from_str::<Value>(&altered).unwrap();
        text != altered
    });
    record_signed_again: "light.not-in-block", tamper_recall(|placed| placed.record = sign_again(&placed.record));
    record_at_another_index: "light.not-in-block", tamper_recall(|placed| placed.index += 1);
    record_in_another_block: "light.not-in-block", tamper_recall(|placed| placed.height -= 1);
    record_above_the_head: "light.not-in-block", tamper_recall(|placed| placed.height += 1_000);
    record_with_another_path: "light.not-in-block", tamper_pages(|page| {
        let with_path = page.records.iter_mut().find(|placed| !placed.path.is_empty());
        with_path.map(|placed| flip_bit(&mut placed.path[0])).is_some()
    });
    records_root_of_a_block_altered: "light.not-in-history", tamper_block(|block| flip_bit(&mut block.header.records_root));
    time_of_a_block_altered: "light.not-in-history", tamper_block(|block| block.header.time = block.header.time.plus_millis(1));
    path_of_a_block_altered: "light.not-in-history", tamper_block(|block| flip_bit(&mut block.path[0]));
    block_withheld: "light.not-in-block", tamper_pages(|page| lot_entry(page).is_some() && page.blocks.pop().is_some());
    unrequested_subject: "light.not-asked", tamper_pages(|page| {
        let Some(shown) = lot_entry(page).map(|shown| shown.clone()) else { return false };
        page.subjects.push(Shown { subject: Subject::code("tracking", "RB123456785CN").unwrap(), ..shown });
        true
    });
    malformed_page: "light.unreadable", tamper_page_json(|page| {
        *page = Value::from("nothing happened");
        true
    });
}

/// A duplicate block states nothing false and is harmless.
#[test]
fn tolerates_duplicate_block() {
    let testnet = Testnet::shared();
    let twice = tamper_pages(|page| {
        let last = page.blocks.last().cloned();
        lot_entry(page).is_some() && last.map(|block| page.blocks.push(block)).is_some()
    });
    let byzantine = ByzantinePeer::start(&testnet, twice);
    let folder = TempFolder::new("block-twice");
    let light = testnet.start_light(&folder, vec![byzantine.descriptor.clone()]);
    testnet.assert_converges(&light);
    assert!(byzantine.tamper_count() > 0);
    light.stop();
}

/// A page under a head without a quorum is refused and does not stop the node from asking others.
#[test]
fn refuses_page_under_uncertified_head() {
    let testnet = Testnet::shared();
    let byzantine = ByzantinePeer::start(
        &testnet,
        tamper_pages(|page| {
            page.head = certify_header(fake_successor(&page.head.header), &[0, 1]);
            true
        }),
    );
    let folder = TempFolder::new("page-head");
    let light = testnet.start_light(&folder, vec![byzantine.descriptor.clone()]);
    light.node.follow(vec![testnet.lot.clone()]).unwrap();
    let tried = || {
        light.network.notify_outbox();
        byzantine.tamper_count() > 0 && !light.peer_stats(&byzantine.descriptor).refused.is_empty()
    };
    wait(tried, || light.describe_peers());
    testnet.assert_consistent(&light);
    assert!(light.record_ids(&testnet.lot).is_empty());
    light.stop();
    let light = testnet.start_light(
        &folder,
        vec![byzantine.descriptor.clone(), testnet.descriptors[1].clone()],
    );
    testnet.assert_converges(&light);
    light.stop();
}

/// A page from before the recall is replayed under the newest head.
#[test]
fn refuses_stale_state_under_new_head() {
    let testnet = Testnet::create("withheld");
    let cached: Arc<Mutex<Vec<Shown>>> = Arc::default();
    let memory = Arc::clone(&cached);
    let byzantine = ByzantinePeer::start(
        &testnet,
        tamper_pages(move |page| {
            let mut memory = memory.lock().unwrap();
            let have = memory
                .iter()
                .find(|old| old.subject.as_str().starts_with("lot:"))
                .cloned();
            let Some(shown) = page
                .subjects
                .iter_mut()
                .find(|shown| shown.subject.as_str().starts_with("lot:"))
            else {
                return false;
            };
            match have {
                None => memory.push(shown.clone()),
                Some(old) => {
                    *shown = Shown {
                        records: Vec::new(),
                        ..old
                    }
                }
            }
            true
        }),
    );
    let folder = TempFolder::new("withheld-light");
    let light = testnet.start_light(&folder, vec![byzantine.descriptor.clone()]);
    light.node.follow(vec![testnet.lot.clone()]).unwrap();
    wait(
        || light.record_ids(&testnet.lot) == testnet.validator(1).record_ids(&testnet.lot),
        || light.describe_peers(),
    );
    testnet.recall_lot("dyes");
    let has_refused = || {
        light.node.follow(vec![testnet.lot.clone()]).unwrap();
        light.network.notify_outbox();
        light.peer_stats(&byzantine.descriptor).count("light.bad-index-proof") > 0
    };
    wait(has_refused, || light.describe_peers());
    testnet.assert_consistent(&light);
    light.stop();
    let light = testnet.start_light(
        &folder,
        vec![byzantine.descriptor.clone(), testnet.descriptors[1].clone()],
    );
    testnet.assert_converges(&light);
    light.stop();
}

/// Control, with one fault too many: three of four certify a false index, and a page under it is accepted.
#[test]
fn false_page_signed_by_quorum_is_accepted() {
    let testnet = Testnet::create("false-page");
    let subject = testnet.lot.clone();
    let forged: Arc<Mutex<Option<ledger::light::Certified>>> = Arc::default();
    let shared_head = Arc::clone(&forged);
    let page_head = forged;
    let heads = tamper_headers(move |_, response| {
        let Some(head) = &response.head else { return };
        let mut header = fake_successor(&head.header);
        header.index_root = ledger::index::EMPTY;
        let head = shared_head
            .lock()
            .unwrap()
            .get_or_insert_with(|| certify_header(header, &[0, 1, 2]))
            .clone();
        response.head = Some(head);
    });
    let absent = tamper_pages(move |page| {
        let Some(head) = page_head.lock().unwrap().clone() else {
            return false;
        };
        page.head = head;
        page.records.clear();
        page.blocks.clear();
        for shown in &mut page.subjects {
            shown.records.clear();
            let proof = IndexProof {
                leaf: None,
                siblings: Vec::new(),
            };
            shown.proved = Some(Proved { present: None, proof });
        }
        true
    });
    let byzantine = ByzantinePeer::start(
        &testnet,
        Box::new(move |ask, honest| heads(ask, honest).or_else(|| absent(ask, honest))),
    );
    let folder = TempFolder::new("false-page-light");
    let light = testnet.start_light(&folder, vec![byzantine.descriptor.clone()]);
    light.node.follow(vec![subject]).unwrap();
    let accepted = || {
        light.network.notify_outbox();
        light
            .node
            .light_status()
            .unwrap()
            .is_some_and(|following| following.waiting == 0)
    };
    wait(accepted, || light.describe_peers());
    assert!(light.height() > testnet.wait_for_equal_heights(1));
    light.stop();
}
