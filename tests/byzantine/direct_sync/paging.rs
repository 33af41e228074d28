//! Tests direct exchanges that exceed the size of one message.

use super::{BYZANTINE_FIRM, Desktop, ExchangeRequest, HONEST_FIRM, OWN_FIRM, RecordSigner};
use ledger::{Hash, Record};
use serde_json::json;

/// More records wait for a peer than fit in one response: it gets the rest once it acknowledges the first batch.
#[test]
fn remaining_records_follow_the_first_batch() {
    let desktop = Desktop::new("desk-rest");
    let honest = desktop.new_contact(HONEST_FIRM);
    let mut author = RecordSigner::new(&desktop.world);
    let own_records: Vec<Record> = (0..90)
        .flat_map(|_| author.pack_and_offer(OWN_FIRM, HONEST_FIRM, &desktop.next_shipment_number()))
        .collect();
    desktop.submit(&own_records);
    let first = honest.send(&ExchangeRequest::default()).unwrap().record_ids();
    assert_eq!(first.len(), 256);
    let have = ExchangeRequest {
        have: first.clone(),
        ..ExchangeRequest::default()
    };
    let rest = honest.send(&have).unwrap().record_ids();
    // The first of each four makes the lot, which the consignee does not read.
    let all: Vec<Hash> = own_records
        .chunks(4)
        .flat_map(|four| &four[1..])
        .map(Record::id)
        .collect();
    assert_eq!([first, rest].concat(), all);
    desktop.assert_still_syncs_with(&honest);
}

/// A message depends on more unknown subjects than a response may request: the request list is capped at the reader's
/// limit.
#[test]
fn response_caps_the_wanted_subjects() {
    let desktop = Desktop::new("desk-unknown-lots");
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let mut author = RecordSigner::new(&desktop.world);
    let party = desktop.world.parties[BYZANTINE_FIRM];
    let text = json!({"en": "Moths."});
    let recalls: Vec<Record> = (10..50)
        .map(|recall| {
            let about: Vec<String> = (10..42).map(|lot| format!("lot:{party}:L-{recall}-{lot}")).collect();
            let body = json!({"about": about, "hazard": "serious", "reason": text, "instruction": text});
            author.sign_body(BYZANTINE_FIRM, "supply-chain.recalled.1", &body)
        })
        .collect();
    let response = byzantine.send(&ExchangeRequest::from_records(&recalls)).unwrap();
    assert_eq!(response.wanted.len(), 1_024);
    desktop.assert_still_syncs();
}
