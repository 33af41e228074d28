//! A competitor signs records about subjects that it has guessed, to learn from their fate whether those exist.

use super::routes::Asker;
use super::target::Target;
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

/// A record that names the subject, and that any member could sign under rule set 1.
fn record_about(subject: &Subject, number: &str, competitor: &Asker, trade: &Trade, network: Hash) -> Record {
    let (kind, body) = match subject.as_str().split(':').next().unwrap() {
        "lot" => (
            "supply-chain.inspected.1",
            json!({ "about": subject, "outcome": "passed", "at": now() }),
        ),
        "contract" => (
            "credit.guarantee-offered.1",
            json!({ "number": number, "contract": subject, "debtor": trade.seller, "creditor": trade.buyer,
                "cap": 500, "until": in_days(30) }),
        ),
        _ => {
            let mut plan = own_shipment(competitor, trade, number);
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

/// Submits a record about some of the trade's subjects and about their absent twins, and ships in the trade's container.
/// Returns the subjects whose record fared otherwise than their twin's.
pub fn intrude(
    competitor: &Asker,
    desktop: &Desktop,
    client: &PeerClient,
    trade: &Trade,
    network: Hash,
) -> Vec<Subject> {
    let submit = |subject: &Subject, number: String| {
        let record = record_about(subject, &number, competitor, trade, network);
        client
            .request(Path::Records, "", Bytes::from(record.text().to_owned()))
            .unwrap();
        record.id()
    };
    let pairs = ["lot", "contract", "order"].map(|subject_type| {
        let subject = trade.subject(subject_type);
        let Some(Target::Subject(twin)) = Target::Subject(subject.clone()).absent_twin() else {
            panic!("{subject} has no twin");
        };
        let ids = [(&subject, "A"), (&twin, "B")].map(|(one, letter)| submit(one, format!("{letter}-{subject_type}")));
        (subject, ids)
    });
    // Once this later record is confirmed, the validators have judged the others.
    let mut plan = own_shipment(competitor, trade, "C-1");
    plan["container"] = json!(CONTAINER);
    let later = desktop.sign("logistics.shipment-planned", plan);
    desktop.wait_until_sent();
    let is_confirmed = |id: Hash| {
        let status = client.request(Path::RecordStatus, "", Bytes::from(id.0.to_vec()));
        status.unwrap() != "[null]"
    };
    crate::testnet::wait(
        || is_confirmed(later),
        || "its own shipment is not confirmed".to_owned(),
    );
    let differs = |(subject, [present, absent]): (Subject, [Hash; 2])| {
        (is_confirmed(present) != is_confirmed(absent)).then_some(subject)
    };
    pairs.into_iter().filter_map(differs).collect()
}
