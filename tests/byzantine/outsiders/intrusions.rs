//! A competitor signs records about subjects that it has guessed, in the hope of becoming one of their readers.
//!
//! The confirmation of such a record shows that its guess was right (`SECURITY.md`). It must bring nothing more.

use super::routes::Asker;
use super::trade::{CONTAINER, Trade, in_days, now};
use bench::traffic::build_payload;
use bytes::Bytes;
use ledger::{Hash, Record, RecordDraft, Subject};
use node::transport::Path;
use sealroad_tests::desktop::Desktop;
use sealroad_tests::peer_client::PeerClient;
use serde_json::{Value, json};
use systems::Access;

/// The body of a shipment from the competitor to the buyer.
fn own_shipment(competitor: &Asker, trade: &Trade, number: &str) -> Value {
    let leg = json!({ "from": { "name": "Xi'an" }, "to": { "name": "Hamburg" }, "mode": "rail" });
    json!({ "number": number, "consignor": { "party": competitor.party }, "consignee": { "party": trade.buyer },
        "legs": [leg] })
}

/// A record by the competitor that names the subject.
fn record_about(subject: &Subject, competitor: &Asker, trade: &Trade, network: Hash) -> Record {
    let (kind, body) = match subject.as_str().split(':').next().unwrap() {
        "lot" => (
            "supply-chain.inspected.1",
            json!({ "about": subject, "outcome": "passed", "at": now() }),
        ),
        "contract" => (
            "credit.guarantee-offered.1",
            json!({ "number": "G-1", "contract": subject, "debtor": trade.seller, "creditor": trade.buyer,
                "cap": 500, "until": in_days(30) }),
        ),
        _ => {
            let mut plan = own_shipment(competitor, trade, "C-1");
            plan["orders"] = json!([subject]);
            ("logistics.shipment-planned.1", plan)
        }
    };
    let payload = build_payload(kind, body).unwrap();
    let access = payload.access_set(&competitor.party).unwrap();
    let exclusive = access.writes.iter().filter(|write| write.access == Access::Exclusive);
    let draft = RecordDraft {
        network,
        kind: payload.kind(),
        party: competitor.party,
        seen: exclusive.map(|write| (write.subject.clone(), 0)).collect(),
        subjects: access.subjects(),
        reads: access.reads,
        refers: access.refers,
        claimed: in_days(0),
        until: in_days(1),
        nonce: node::random().unwrap(),
        body: payload.body(),
        commits: Vec::new(),
    };
    draft.sign(competitor.key.as_ref().unwrap()).unwrap()
}

/// Inspects the trade's lot, offers a guarantee on its contract, plans a shipment for its order, and ships in its
/// container. Returns once the validators have judged all that.
pub fn intrude(competitor: &Asker, desktop: &Desktop, client: &PeerClient, trade: &Trade, network: Hash) {
    let [inspection, _, plan] = ["lot", "contract", "order"].map(|subject_type| {
        let record = record_about(&trade.subject(subject_type), competitor, trade, network);
        let body = Bytes::from(record.text().to_owned());
        client.request(Path::Records, "", body).unwrap();
        record.id()
    });
    let mut shipment = own_shipment(competitor, trade, "C-2");
    shipment["container"] = json!(CONTAINER);
    let shipment = desktop.sign("logistics.shipment-planned", shipment);
    let is_confirmed = |id: Hash| {
        let status = client.request(Path::RecordStatus, "", Bytes::from(id.0.to_vec()));
        status.is_ok_and(|status| status != "[null]")
    };
    desktop.wait_until_sent();
    let describe = || "the competitor's valid records are not confirmed".to_owned();
    crate::testnet::wait(|| is_confirmed(shipment) && is_confirmed(inspection), describe);
    assert!(!is_confirmed(plan), "a stranger ships for the order");
}
