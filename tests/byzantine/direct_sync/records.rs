//! Tests that a desktop rejects forged, foreign, replayed or irrelevant records from a Byzantine peer.

use super::{
    BYZANTINE_FIRM, Desktop, ExchangeRequest, HONEST_FIRM, OWN_FIRM, RecordSigner, THIRD_PARTY, assert_refused,
};
use crate::testnet::{Testnet, company_key};
use ledger::{Record, SecretKey};
use node::Clock as _;
use serde_json::json;

fn handover_records(desktop: &Desktop) -> Vec<Record> {
    RecordSigner::new(&desktop.world).pack_and_offer(BYZANTINE_FIRM, OWN_FIRM, "1")
}

/// One character of each signature is changed.
#[test]
fn rejects_forged_signatures() {
    assert_refused("desk-forged", "node.bad-signature", |desktop| {
        let mut message = ExchangeRequest::from_records(&handover_records(desktop));
        for record in &mut message.records {
            let from = record.find("\"proofValue\":\"z").unwrap() + 40;
            let other = if &record[from..=from] == "2" { "3" } else { "2" };
            record.replace_range(from..=from, other);
        }
        message
    });
}

/// The records' contents are changed after signing.
#[test]
fn rejects_records_altered_after_signing() {
    assert_refused("desk-altered", "node.bad-signature", |desktop| {
        let mut message = ExchangeRequest::from_records(&handover_records(desktop));
        for record in &mut message.records {
            *record = record
                .replace("\"value\":480", "\"value\":481")
                .replace("\"zone\":\"+08:00\"", "\"zone\":\"+07:00\"")
                .replace("DEDUI", "DEHAM");
        }
        message
    });
}

/// A key without a mandate signs for the company.
#[test]
fn rejects_records_signed_by_foreign_key() {
    for key in [company_key(THIRD_PARTY), SecretKey::from_seed(&[77; 32])] {
        assert_refused("desk-foreign-key", "shared.mandate", |desktop| {
            let mut author = RecordSigner::new(&desktop.world);
            let records = author.clone().pack_and_offer(BYZANTINE_FIRM, OWN_FIRM, "1");
            let body = serde_json::from_str(records[0].body_json()).unwrap();
            let draft = author.draft(BYZANTINE_FIRM, "supply-chain.lot-made.1", &body);
            ExchangeRequest::from_records(&[author.sign(draft, &key)])
        });
    }
}

/// Valid records of other companies are not accepted from this peer.
#[test]
fn rejects_records_of_third_parties() {
    assert_refused("desk-third", "exchange.not-theirs", |desktop| {
        let mut author = RecordSigner::new(&desktop.world);
        ExchangeRequest::from_records(
            &[
                author.pack_and_offer(THIRD_PARTY, OWN_FIRM, "1"),
                author.pack_and_offer(HONEST_FIRM, OWN_FIRM, "1"),
            ]
            .concat(),
        )
    });
}

/// The peer registered under another company's contact card: it cannot sign for that company, and its own records are
/// not accepted.
#[test]
fn rejects_peer_using_another_companys_card() {
    let desktop = Desktop::new("desk-card");
    let byzantine = desktop.new_contact(THIRD_PARTY);
    let before = desktop.snapshot();
    let mut author = RecordSigner::new(&desktop.world);
    let own = author.pack_and_offer(BYZANTINE_FIRM, OWN_FIRM, "1");
    let mut claimed = Vec::new();
    for record in author.clone().pack_and_offer(THIRD_PARTY, OWN_FIRM, "1").iter().take(1) {
        let body = serde_json::from_str(record.body_json()).unwrap();
        let draft = author.draft(THIRD_PARTY, "supply-chain.lot-made.1", &body);
        claimed.push(author.sign(draft, &company_key(BYZANTINE_FIRM)));
    }
    let response = byzantine
        .send(&ExchangeRequest::from_records(&[own, claimed].concat()))
        .unwrap();
    assert!(response.have.is_empty() && response.not_kept.len() == 5, "{response:?}");
    assert_eq!(desktop.snapshot(), before);
    // That company's real desktop is not locked out.
    let genuine = desktop.new_contact(THIRD_PARTY);
    let response = genuine
        .send(&ExchangeRequest::from_records(&author.pack_and_offer(
            THIRD_PARTY,
            OWN_FIRM,
            "2",
        )))
        .unwrap();
    assert_eq!(response.have.len(), 4, "{response:?}");
    desktop.assert_still_syncs();
}

/// The peer sends back our own records; they must not enter our outbox.
#[test]
fn own_records_sent_back_do_not_enter_outbox() {
    let desktop = Desktop::new("desk-own");
    let mut author = RecordSigner::new(&desktop.world);
    let own_records = author.pack_and_offer(OWN_FIRM, BYZANTINE_FIRM, "1");
    desktop.submit(&own_records[..3]);
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let before = desktop.snapshot();
    // The last record was never handed over; it was copied from a clerk's disk.
    let response = byzantine.send(&ExchangeRequest::from_records(&own_records)).unwrap();
    assert_eq!(
        (response.have.len(), response.rejection_rules()),
        (3, vec!["exchange.not-theirs"]),
        "{response:?}"
    );
    assert_eq!(desktop.snapshot(), before);
    desktop.assert_still_syncs();
}

/// Records of the same companies in another network.
#[test]
fn rejects_records_of_another_network() {
    let other = std::sync::Arc::new(Testnet::create("desk-elsewhere"));
    assert_refused("desk-network", "node.wrong-network", |_| {
        ExchangeRequest::from_records(&RecordSigner::new(&other).pack_and_offer(BYZANTINE_FIRM, OWN_FIRM, "1"))
    });
}

/// The records have expired.
#[test]
fn rejects_expired_records() {
    assert_refused("desk-late", "node.too-late", |desktop| {
        let mut author = RecordSigner::new(&desktop.world);
        let body = serde_json::from_str(handover_records(desktop)[0].body_json()).unwrap();
        let mut draft = author.draft(BYZANTINE_FIRM, "supply-chain.lot-made.1", &body);
        draft.claimed = draft.claimed.plus_millis(-3_600_000);
        draft.until = draft.claimed.plus_millis(1);
        ExchangeRequest::from_records(&[author.sign(draft, &company_key(BYZANTINE_FIRM))])
    });
}

/// Replayed messages whose records were all confirmed long ago.
#[test]
fn ignores_replayed_confirmed_records() {
    let mut desktop = Desktop::new("desk-old");
    let shipment = desktop.world.shipment.clone();
    desktop.sync_subjects(&[shipment.clone(), desktop.world.lot.clone()]);
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let before = desktop.snapshot();
    let old = |subject| {
        let history = desktop.world.validator(1).node.history(subject, 0, 100).unwrap();
        history.into_iter().map(|stored| stored.record).collect::<Vec<_>>()
    };
    let old = [old(&desktop.world.lot), old(&shipment)].concat();
    for _ in 0..3 {
        byzantine.send(&ExchangeRequest::from_records(&old)).unwrap();
        assert_eq!(desktop.snapshot(), before);
    }
    desktop.assert_still_syncs();
}

/// One record appears two hundred times in a message, and the message is repeated.
#[test]
fn deduplicates_repeated_records() {
    let desktop = Desktop::new("desk-same");
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let records = handover_records(&desktop);
    let mut batch = records.clone();
    batch.extend(std::iter::repeat_n(records[0].clone(), 200));
    for _ in 0..3 {
        let response = byzantine.send(&ExchangeRequest::from_records(&batch)).unwrap();
        assert!(response.not_kept.is_empty(), "{response:?}");
        assert_eq!(
            desktop.snapshot().outbox,
            records.iter().map(Record::id).collect::<Vec<_>>()
        );
    }
    desktop.assert_still_syncs();
}

/// The same content under a second signature is the same record, whatever that signature is.
#[test]
fn second_signature_does_not_replace_stored_record() {
    let desktop = Desktop::new("desk-second");
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let records = handover_records(&desktop);
    byzantine.send(&ExchangeRequest::from_records(&records)).unwrap();
    let before = desktop.snapshot();
    let mut message = ExchangeRequest::from_records(&records[..1]);
    let from = message.records[0].find("\"proofValue\":\"z").unwrap() + 40;
    let other = if &message.records[0][from..=from] == "2" {
        "3"
    } else {
        "2"
    };
    message.records[0].replace_range(from..=from, other);
    let response = byzantine.send(&message).unwrap();
    assert!(
        response.have.is_empty() && response.rejection_rules() == ["node.bad-signature"],
        "{response:?}"
    );
    assert_eq!(desktop.snapshot(), before);
    let stored = desktop.node().outbox().unwrap();
    assert!(stored.iter().all(|record| record.verify_signature().is_ok()));
    desktop.assert_still_syncs();
}

/// The records arrive in reverse order: those with missing dependencies are not stored, and everything stored is valid.
#[test]
fn stores_only_valid_records_of_reversed_batch() {
    let desktop = Desktop::new("desk-order");
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let mut records = handover_records(&desktop);
    records.reverse();
    let response = byzantine.send(&ExchangeRequest::from_records(&records)).unwrap();
    assert!(
        !response.not_kept.is_empty() || !response.wanted.is_empty(),
        "{response:?}"
    );
    let outbox = desktop.node().outbox().unwrap();
    for checked in desktop.node().check(&[]).unwrap() {
        assert!(checked.is_ok());
    }
    assert!(outbox.len() <= 2, "{outbox:?}");
    // In the right order they are accepted.
    records.reverse();
    let response = byzantine.send(&ExchangeRequest::from_records(&records)).unwrap();
    assert_eq!(response.have.len(), 4, "{response:?}");
    desktop.assert_still_syncs();
}

/// Turns far beyond the subject's: the desktop may be behind, so it requests the subject and stores nothing yet.
#[test]
fn defers_records_with_future_turns() {
    let desktop = Desktop::new("desk-turns");
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let before = desktop.snapshot();
    for turn in [1_000, (1 << 53) - 2] {
        let mut author = RecordSigner::new(&desktop.world);
        let profile =
            json!({"profile": {"country": "CN", "identifiers": [], "name": {"en": "Other"}, "roles": ["exporter"]}});
        let mut draft = author.draft(BYZANTINE_FIRM, "parties.updated.1", &profile);
        assert!(!draft.seen.is_empty());
        draft.seen.values_mut().for_each(|seen| *seen = turn);
        let response = byzantine
            .send(&ExchangeRequest::from_records(&[
                author.sign(draft, &company_key(BYZANTINE_FIRM))
            ]))
            .unwrap();
        assert!(response.have.is_empty() && response.wanted.len() == 1, "{response:?}");
        assert_eq!(desktop.snapshot(), before);
    }
    desktop.assert_still_syncs();
}

/// A flood of valid records that do not involve us must not fill the outbox.
#[test]
fn irrelevant_records_do_not_fill_outbox() {
    const MESSAGE_COUNT: usize = 24;
    let desktop = Desktop::new("desk-thousands");
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let mut author = RecordSigner::new(&desktop.world);
    let mut stored = 0;
    for message in 0..MESSAGE_COUNT {
        let product = |at: usize| {
            let number = format!("N-{message}-{at}");
            json!({"number": number, "name": {"en": "x".repeat(100)}, "unit": "H87", "net_grams": 1, "hs": "630221"})
        };
        let records: Vec<Record> = (0..256)
            .map(|at| author.sign_body(BYZANTINE_FIRM, "supply-chain.product-defined.1", &product(at)))
            .collect();
        stored += byzantine
            .send(&ExchangeRequest::from_records(&records))
            .unwrap()
            .have
            .len();
    }
    println!("{stored} of {} are kept", MESSAGE_COUNT * 256);
    assert!(stored <= 4_096, "{stored} irrelevant records are stored");
    desktop.assert_still_syncs();
    assert!(desktop.node().outbox().unwrap().len() <= stored + 5);
    let now = node::SystemClock.now();
    assert!(
        desktop
            .node()
            .outbox()
            .unwrap()
            .iter()
            .all(|record| record.until() > now)
    );
}
