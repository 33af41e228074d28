//! Tests Byzantine handovers: offers that were never made, conflicting answers, changed offers and goods sold twice.

use super::{BYZANTINE_FIRM, Desktop, ExchangeRequest, HONEST_FIRM, OWN_FIRM, RecordSigner, THIRD_PARTY};
use ledger::{Hash, Record};

/// Submits an offer of the desktop's own shipment to a firm; its records stay in the outbox.
fn submit_own_offer(desktop: &Desktop, author: &mut RecordSigner, to: usize) -> Record {
    let own = author.pack_and_offer(OWN_FIRM, to, &desktop.next_shipment_number());
    desktop.submit(&own);
    own[3].clone()
}

/// Only the addressee can accept an offer, and only one that exists.
#[test]
fn refuses_acceptance_of_offer_never_made() {
    let desktop = Desktop::new("desk-never");
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let mut author = RecordSigner::new(&desktop.world);
    let packed = author.pack_shipment(OWN_FIRM, BYZANTINE_FIRM, &desktop.next_shipment_number());
    desktop.submit(&packed);
    let to_another = submit_own_offer(&desktop, &mut author, HONEST_FIRM);
    let before = desktop.snapshot();
    let shipment = author.shipment(OWN_FIRM, "100");
    let made_up = author.clone().sign_body(
        BYZANTINE_FIRM,
        "logistics.handover-accepted.1",
        &author.acceptance_body(&shipment, Hash::of(b"an offer")),
    );
    let of_another = author.clone().accept_offer(BYZANTINE_FIRM, &to_another);
    let of_no_shipment = author.clone().sign_body(
        BYZANTINE_FIRM,
        "logistics.handover-accepted.1",
        &author.acceptance_body(&author.shipment(OWN_FIRM, "never"), to_another.id()),
    );
    let answer = byzantine
        .send(&ExchangeRequest::from_records(&[made_up, of_another, of_no_shipment]))
        .unwrap();
    println!("{answer:?}");
    assert!(answer.have.is_empty(), "{answer:?}");
    let mut after = desktop.snapshot();
    // Records that conflict with the outbox may be listed for the user.
    after.conflicts.clear();
    assert_eq!(after, before);
    desktop.assert_still_syncs();
}

/// The Byzantine peer both accepts and declines an offer, with valid signatures. The first answer counts and stays.
#[test]
fn first_of_two_conflicting_answers_counts() {
    let mut desktop = Desktop::new("desk-two");
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let mut author = RecordSigner::new(&desktop.world);
    let offer = submit_own_offer(&desktop, &mut author, BYZANTINE_FIRM);
    let accepted = author.clone().accept_offer(BYZANTINE_FIRM, &offer);
    let declined = author.clone().end_offer(BYZANTINE_FIRM, &offer);
    let answer = byzantine
        .send(&ExchangeRequest::from_records(&[accepted.clone(), declined.clone()]))
        .unwrap();
    assert_eq!(answer.have, [accepted.id()], "{answer:?}");
    assert_eq!(answer.not_kept[0].id, declined.id());
    let before = desktop.snapshot();
    for _ in 0..3 {
        let answer = byzantine
            .send(&ExchangeRequest::from_records(std::slice::from_ref(&declined)))
            .unwrap();
        assert!(answer.have.is_empty(), "{answer:?}");
        assert_eq!(desktop.snapshot().outbox, before.outbox);
    }
    desktop.restart();
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    byzantine
        .send(&ExchangeRequest::from_records(&[declined, accepted]))
        .unwrap();
    assert_eq!(desktop.snapshot().outbox, before.outbox);
    desktop.assert_still_syncs();
}

/// After an offer is accepted, the Byzantine peer tries to replace it, change it or withdraw it.
#[test]
fn accepted_offer_cannot_be_changed() {
    let mut desktop = Desktop::new("desk-changed");
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let author = RecordSigner::new(&desktop.world);
    let mut before_offer = author.clone();
    let packed = before_offer.pack_shipment(BYZANTINE_FIRM, OWN_FIRM, "1");
    let mut offering = before_offer.clone();
    let offer = author.offer_body(&author.shipment(BYZANTINE_FIRM, "1"), OWN_FIRM);
    let offered = offering.sign_body(BYZANTINE_FIRM, "logistics.handover-offered.1", &offer);
    let first = [packed, vec![offered.clone()]].concat();
    assert_eq!(
        byzantine
            .send(&ExchangeRequest::from_records(&first))
            .unwrap()
            .have
            .len(),
        4
    );
    let own = offering.accept_offer(OWN_FIRM, &offered);
    desktop.submit(std::slice::from_ref(&own));
    let before = desktop.snapshot();
    // At the first offer's turn: one offer to a third party, and a different one to us.
    let elsewhere = author.offer_body(&author.shipment(BYZANTINE_FIRM, "1"), THIRD_PARTY);
    let elsewhere = before_offer
        .clone()
        .sign_body(BYZANTINE_FIRM, "logistics.handover-offered.1", &elsewhere);
    let again = before_offer
        .clone()
        .sign_body(BYZANTINE_FIRM, "logistics.handover-offered.1", &offer);
    // A withdrawal at the turn of our acceptance.
    let mut on_top = before_offer.clone();
    on_top.sign_body(BYZANTINE_FIRM, "logistics.handover-offered.1", &offer);
    let taken_back = on_top.end_offer(BYZANTINE_FIRM, &offered);
    for conflicting in [&elsewhere, &again, &taken_back] {
        let answer = byzantine
            .send(&ExchangeRequest::from_records(std::slice::from_ref(conflicting)))
            .unwrap();
        assert_eq!((answer.have.len(), answer.not_kept.len()), (0, 1), "{answer:?}");
    }
    let mut whole = ExchangeRequest::from_records(&first[..3]);
    whole.records.push(elsewhere.text().to_owned());
    byzantine.send(&whole).unwrap();
    let after = desktop.snapshot();
    assert_eq!((&after.outbox, &after.rejected), (&before.outbox, &before.rejected));
    desktop.restart();
    assert_eq!(desktop.snapshot().outbox, before.outbox);
    desktop.assert_still_syncs();
}

/// Conflicting records are stored for the user to resolve, but one peer cannot fill the list with them.
#[test]
fn conflict_list_is_bounded_per_peer() {
    let desktop = Desktop::new("desk-contradictions");
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let mut author = RecordSigner::new(&desktop.world);
    let shipment = author.shipment(BYZANTINE_FIRM, "1");
    let first = author.pack_and_offer(BYZANTINE_FIRM, OWN_FIRM, "1");
    byzantine.send(&ExchangeRequest::from_records(&first)).unwrap();
    let own = author.clone().accept_offer(OWN_FIRM, &first[3]);
    desktop.submit(std::slice::from_ref(&own));
    let before = desktop.snapshot();
    for _ in 0..6 {
        let ended: Vec<Record> = (0..200)
            .map(|_| author.clone().end_offer(BYZANTINE_FIRM, &first[3]))
            .collect();
        let answer = byzantine.send(&ExchangeRequest::from_records(&ended)).unwrap();
        assert!(answer.have.is_empty(), "{answer:?}");
    }
    let after = desktop.snapshot();
    println!("{} contradictions of {shipment} are kept", after.conflicts.len());
    assert_eq!(after.outbox, before.outbox);
    // A conflict from another firm is still shown to the user.
    let honest = desktop.new_contact(HONEST_FIRM);
    let peer_records = author.pack_and_offer(HONEST_FIRM, OWN_FIRM, "contradicted");
    honest.send(&ExchangeRequest::from_records(&peer_records)).unwrap();
    let accepted = author.clone().accept_offer(OWN_FIRM, &peer_records[3]);
    desktop.submit(std::slice::from_ref(&accepted));
    let taken_back = author.clone().end_offer(HONEST_FIRM, &peer_records[3]);
    honest
        .send(&ExchangeRequest::from_records(std::slice::from_ref(&taken_back)))
        .unwrap();
    assert!(
        desktop.snapshot().conflicts.contains(&taken_back.id()),
        "an honest contradiction is not shown"
    );
    assert!(
        after.conflicts.len() <= 64,
        "{} contradictions are kept",
        after.conflicts.len()
    );
    desktop.assert_still_syncs();
}

/// Resolving a conflict in favour of the peer rejects our conflicting record and its dependants, and no other record of
/// the shipment.
#[test]
fn yielding_a_conflict_rejects_only_dependent_records() {
    let desktop = Desktop::new("desk-yields");
    let honest = desktop.new_contact(HONEST_FIRM);
    let mut author = RecordSigner::new(&desktop.world);
    let number = desktop.next_shipment_number();
    let offered = author.pack_and_offer(OWN_FIRM, HONEST_FIRM, &number);
    let accepted = author.clone().accept_offer(HONEST_FIRM, &offered[3]);
    let ended = author.end_offer(OWN_FIRM, &offered[3]);
    let shipment = author.shipment(OWN_FIRM, &number);
    let again = author.sign_body(
        OWN_FIRM,
        "logistics.handover-offered.1",
        &author.offer_body(&shipment, THIRD_PARTY),
    );
    desktop.submit(&[offered.clone(), vec![ended.clone(), again.clone()]].concat());
    honest
        .send(&ExchangeRequest::from_records(std::slice::from_ref(&accepted)))
        .unwrap();
    assert_eq!(desktop.snapshot().conflicts, [accepted.id()]);
    assert!(desktop.node().resolve_conflict(accepted.id(), true).unwrap());
    let state = desktop.snapshot();
    let stays: Vec<Hash> = offered.iter().chain([&accepted]).map(Record::id).collect();
    assert_eq!(state.outbox, stays);
    assert!(state.rejected.len() == 2 && state.rejected.contains(&ended.id()) && state.rejected.contains(&again.id()));
    desktop.assert_still_syncs();
}

/// We decline an offer that was already withdrawn, then accept the next one. The rejection of the first answer does not
/// affect the second.
#[test]
fn answer_to_newer_offer_survives_earlier_rejection() {
    let world = std::sync::Arc::new(crate::testnet::Testnet::create("desk-newer"));
    let mut desktop = Desktop::in_world(&world, "desk-newer-desktop");
    let honest = desktop.new_contact(HONEST_FIRM);
    let mut author = RecordSigner::new(&world);
    let offered = author.pack_and_offer(HONEST_FIRM, OWN_FIRM, "1");
    assert_eq!(
        honest.send(&ExchangeRequest::without_lot(&offered)).unwrap().have.len(),
        3
    );
    let declined = author.clone().end_offer(OWN_FIRM, &offered[3]);
    desktop.submit(std::slice::from_ref(&declined));
    let taken_back = author.end_offer(HONEST_FIRM, &offered[3]);
    for record in offered.into_iter().chain([taken_back]) {
        world.submit_and_confirm(1, vec![record]);
    }
    let shipment = author.shipment(HONEST_FIRM, "1");
    let evidence = world.validator(1).node.evidence(&shipment, Vec::new()).unwrap();
    let newer = author.sign_body(
        HONEST_FIRM,
        "logistics.handover-offered.1",
        &author.offer_body(&shipment, OWN_FIRM),
    );
    let message = ExchangeRequest {
        evidence: vec![String::from_utf8(evidence).unwrap()],
        ..ExchangeRequest::from_records(std::slice::from_ref(&newer))
    };
    assert_eq!(honest.send(&message).unwrap().have, [newer.id()]);
    let accepted = author.accept_offer(OWN_FIRM, &newer);
    desktop.submit(std::slice::from_ref(&accepted));
    desktop.close();
    desktop.open_online();
    let settled = || {
        desktop.running().network.notify_outbox();
        desktop.snapshot().outbox.is_empty()
    };
    crate::testnet::wait(settled, || format!("{:?}", desktop.snapshot()));
    assert_eq!(desktop.snapshot().rejected, [declined.id()]);
}

/// Double sale: the Byzantine firm offers one shipment to us and to another firm at the same turn. This is undetectable
/// offline; once validators are reachable, the other offer is confirmed and our records are rejected with a reason.
#[test]
fn double_sale_is_rejected_once_online() {
    let world = std::sync::Arc::new(crate::testnet::Testnet::create("desk-twice"));
    let mut desktop = Desktop::in_world(&world, "desk-twice-desktop");
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let mut author = RecordSigner::new(&world);
    let packed = author.pack_shipment(BYZANTINE_FIRM, OWN_FIRM, "1");
    let shipment = author.shipment(BYZANTINE_FIRM, "1");
    let mut elsewhere = author.clone();
    let to_them = elsewhere.sign_body(
        BYZANTINE_FIRM,
        "logistics.handover-offered.1",
        &author.offer_body(&shipment, THIRD_PARTY),
    );
    let to_us = author.sign_body(
        BYZANTINE_FIRM,
        "logistics.handover-offered.1",
        &author.offer_body(&shipment, OWN_FIRM),
    );
    let records = [packed.clone(), vec![to_us.clone()]].concat();
    assert_eq!(
        byzantine
            .send(&ExchangeRequest::without_lot(&records))
            .unwrap()
            .have
            .len(),
        3
    );
    let own = author.accept_offer(OWN_FIRM, &to_us);
    // Signed on top of our acceptance, at the same turn that the shipment has after the other sale.
    let onward = author.sign_body(
        OWN_FIRM,
        "logistics.handover-offered.1",
        &author.offer_body(&shipment, HONEST_FIRM),
    );
    desktop.submit(&[own.clone(), onward.clone()]);
    let sold = elsewhere.accept_offer(THIRD_PARTY, &to_them);
    for record in packed.into_iter().chain([to_them, sold]) {
        world.submit_and_confirm(1, vec![record]);
    }
    desktop.close();
    desktop.open_online();
    let settled = || {
        desktop.running().network.notify_outbox();
        let state = desktop.snapshot();
        state.outbox.is_empty() && [&own, &onward].iter().all(|one| state.rejected.contains(&one.id()))
    };
    crate::testnet::wait(settled, || format!("{:?}", desktop.snapshot()));
    let rejected = desktop.node().rejected_records().unwrap();
    let rejection = rejected.iter().find(|one| one.record.id() == own.id()).unwrap();
    println!("{}", String::from_utf8_lossy(&rejection.violation));
    desktop.close();
    desktop.open_offline();
    // Resending the offer does not restore it.
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let answer = byzantine.send(&ExchangeRequest::from_records(&[to_us])).unwrap();
    assert!(
        answer.have.is_empty() && desktop.snapshot().outbox.is_empty(),
        "{answer:?}"
    );
    desktop.assert_still_syncs();
}
