//! Tests a Byzantine peer's false claims in an exchange: acknowledgements, rejections and requests for evidence.

use super::{
    BYZANTINE_FIRM, Desktop, ExchangeRequest, HONEST_FIRM, MAX_MEMORY_GROWTH_KIB, OWN_FIRM, RecordSigner, THIRD_PARTY,
};
use crate::flood::resident_kib;
use ledger::Hash;
use serde_json::json;

fn fake_id(number: u64) -> Hash {
    Hash::of(&number.to_be_bytes())
}

/// The peer acknowledges records that never existed.
#[test]
fn ignores_acknowledgements_of_unknown_records() {
    let desktop = Desktop::new("desk-have");
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let before = desktop.snapshot();
    for turn in 0..20 {
        let have = (turn * 1_024..(turn + 1) * 1_024).map(fake_id).collect();
        byzantine
            .send(&ExchangeRequest {
                have,
                ..ExchangeRequest::default()
            })
            .unwrap();
    }
    assert_eq!(desktop.snapshot(), before);
    desktop.assert_still_syncs();
}

/// A third company acknowledges records offered to another. That counts only for itself and does not get it the
/// records.
#[test]
fn third_party_acknowledgement_does_not_affect_recipient() {
    let desktop = Desktop::new("desk-have-other");
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let honest = desktop.new_contact(HONEST_FIRM);
    let mut author = RecordSigner::new(&desktop.world);
    let own_records = author.pack_and_offer(OWN_FIRM, HONEST_FIRM, &desktop.next_shipment_number());
    desktop.submit(&own_records);
    let have = own_records.iter().map(ledger::Record::id).collect();
    let response = byzantine
        .send(&ExchangeRequest {
            have,
            ..ExchangeRequest::default()
        })
        .unwrap();
    assert!(response.records.is_empty(), "{response:?}");
    let held = desktop.snapshot().held_by_peers;
    assert!(held.iter().all(|(_, node)| *node == byzantine.key), "{held:?}");
    // The intended recipient still gets all records of the shipment.
    let response = honest.send(&ExchangeRequest::default()).unwrap();
    let of_shipment: Vec<_> = own_records[1..].iter().map(ledger::Record::id).collect();
    assert_eq!(response.record_ids(), of_shipment, "{response:?}");
    desktop.assert_still_syncs();
}

/// A flood of rejections for unknown records: none is stored.
#[test]
fn rejections_of_unknown_records_are_not_stored() {
    let desktop = Desktop::new("desk-complaints");
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let before = desktop.snapshot();
    let memory = resident_kib();
    let mut author = RecordSigner::new(&desktop.world);
    let own_records = author.pack_and_offer(OWN_FIRM, BYZANTINE_FIRM, &desktop.next_shipment_number());
    desktop.submit(&own_records);
    for turn in 0..28_u64 {
        let complaint = |number: u64| {
            let id = fake_id(turn * 1_024 + number);
            json!({"against": [fake_id(number)], "field": "f", "id": id, "rule": "r".repeat(3_000), "values": {"v": "w".repeat(500)}})
        };
        let rejections = (0..1_024).map(complaint).collect();
        byzantine
            .send(&ExchangeRequest {
                rejected: rejections,
                ..ExchangeRequest::default()
            })
            .unwrap();
    }
    let status = desktop
        .running()
        .network
        .contact_statuses()
        .remove(&byzantine.key)
        .unwrap();
    assert!(
        status.refused.is_empty(),
        "{} complaints are kept",
        status.refused.len()
    );
    let grown = resident_kib().saturating_sub(memory);
    println!("{grown} KiB more are held");
    assert!(grown < MAX_MEMORY_GROWTH_KIB, "{grown} KiB more are held");
    assert_eq!(desktop.snapshot().held_by_peers, before.held_by_peers);
    desktop.assert_still_syncs();
}

/// Rejections of a pending record: only the newest is stored, and its size is bounded.
#[test]
fn rejections_of_pending_record_are_bounded() {
    let desktop = Desktop::new("desk-complains");
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let mut author = RecordSigner::new(&desktop.world);
    let own_records = author.pack_and_offer(OWN_FIRM, BYZANTINE_FIRM, &desktop.next_shipment_number());
    desktop.submit(&own_records);
    let complain = |rule: String, values: serde_json::Value| {
        let one = json!({"against": [], "field": "", "id": own_records[3].id(), "rule": rule, "values": values});
        let rejections = vec![one; 500];
        byzantine
            .send(&ExchangeRequest {
                rejected: rejections,
                ..ExchangeRequest::default()
            })
            .map(|_| ())
    };
    complain("logistics.custody".to_owned(), json!({})).unwrap();
    let stored = || {
        desktop
            .running()
            .network
            .contact_statuses()
            .remove(&byzantine.key)
            .unwrap()
            .refused
    };
    assert_eq!((stored().len(), stored()[0].rule.as_str()), (1, "logistics.custody"));
    let large: serde_json::Map<_, _> = (0..50).map(|at| (format!("{at}"), json!("w".repeat(100)))).collect();
    // Whether refused or truncated, it is not stored in full.
    let _result = complain("r".repeat(2_000), json!(large));
    let bytes: usize = stored().iter().map(|one| one.rule.len() + one.values.len() * 100).sum();
    println!("{bytes} bytes of complaints are kept");
    assert!(bytes < 4_096, "{bytes} bytes of a complaint are kept");
    desktop.assert_still_syncs();
}

/// The peer repeatedly requests evidence of subjects that do not exist or that we have no evidence for.
#[test]
fn requests_for_unknown_subjects_return_nothing() {
    let desktop = Desktop::new("desk-wants");
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let before = desktop.snapshot();
    let wanted: Vec<String> = (0..1_024)
        .map(|number| format!("shipment:{}:S-{number}", desktop.world.parties[THIRD_PARTY]))
        .collect();
    for _ in 0..20 {
        let response = byzantine
            .send(&ExchangeRequest {
                wanted: wanted.clone(),
                ..ExchangeRequest::default()
            })
            .unwrap();
        assert!(response.evidence.is_empty(), "{response:?}");
    }
    assert_eq!(desktop.snapshot(), before);
    desktop.assert_still_syncs();
}

/// The desktop's own request list stays bounded when a message depends on more subjects than it may request.
#[test]
fn wanted_list_is_bounded_for_many_dependencies() {
    let desktop = Desktop::new("desk-rests");
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let before = desktop.snapshot();
    let mut author = RecordSigner::new(&desktop.world);
    let place = json!({"name": "Xi'an International Port", "country": "CN", "locode": "CNXIA"});
    let at = json!({"time": desktop.world.genesis.created(), "zone": "+08:00"});
    let record = |message: usize| {
        let body = json!({"shipment": author.shipment(BYZANTINE_FIRM, &format!("none-{message}")), "place": place, "at": at, "mode": "rail"});
        author.clone().sign_body(BYZANTINE_FIRM, "logistics.arrived.1", &body)
    };
    let records: Vec<_> = (0..256).map(record).collect();
    let response = byzantine.send(&ExchangeRequest::from_records(&records)).unwrap();
    assert!(
        response.have.is_empty() && response.wanted.len() <= 1_024,
        "{response:?}"
    );
    println!("{} wanted, {} not kept", response.wanted.len(), response.not_kept.len());
    assert_eq!(desktop.snapshot(), before);
    author.pack_shipment(BYZANTINE_FIRM, OWN_FIRM, "after");
    desktop.assert_still_syncs();
}
