//! Tests of the pending state on an offline light node.

use crate::chain::execute::Candidate;
use crate::clock::{Clock, SimulatedClock};
use crate::runtime::driver::{Driver, DriverConfig};
use crate::store::HashedSubject;
use crate::store::SubjectRow;
use ledger::{
    Anchor, Clock as GenesisClock, Genesis, Hash, Party, Profile, Record, RecordDraft, SecretKey, Subject, Time,
    Trusted, Validator, ValidatorSet,
};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;
use systems::{Access, Alliance, BlockContext, Entry, Payload, State};

const SELLER: u8 = 1;
const BUYER: u8 = 2;
const CARRIER: u8 = 3;

fn firm_key(firm: u8) -> SecretKey {
    SecretKey::from_seed(&[firm; 32])
}

fn firm_party(firm: u8) -> Party {
    Party::of(firm_key(firm).public())
}

/// A carrier's offline light node, with the states that the validators hold.
struct OfflineNode {
    alliance: Alliance,
    driver: Driver,
    folder: PathBuf,
    now: Time,
    states: BTreeMap<Subject, State>,
}

impl Drop for OfflineNode {
    fn drop(&mut self) {
        std::fs::remove_dir_all(&self.folder).unwrap();
    }
}

impl OfflineNode {
    /// Starts after the buyer has ordered and the seller has packed the goods.
    fn new(name: &str) -> Self {
        let now: Time = "2026-03-01T12:00:00.000Z".parse().unwrap();
        let validators = ValidatorSet::new(vec![Validator {
            key: firm_key(9).public(),
            party: firm_party(SELLER),
            weight: 1,
        }])
        .unwrap();
        let profile = Profile::Solo;
        let genesis = Genesis::new(name, profile, GenesisClock::System, now, [3; 16], validators.clone()).unwrap();
        let folder = std::env::temp_dir().join(format!("sealroad-{name}-{}", std::process::id()));
        std::fs::create_dir_all(&folder).unwrap();
        Driver::create_light(&folder, &Trusted::from_anchor(&Anchor::of(genesis))).unwrap();
        let driver = Driver::open(DriverConfig {
            folder: folder.clone(),
            vote_key: None,
            clock: Arc::new(SimulatedClock::new(now)) as Arc<dyn Clock>,
            failpoint: None,
            timeouts: consensus::Timeouts::default(),
            follow_only: true,
        })
        .unwrap();
        let mut node = Self {
            alliance: Alliance {
                profile,
                validators,
                rules: systems::RuleSet::NEWEST,
            },
            driver,
            folder,
            now,
            states: BTreeMap::new(),
        };
        node.set_up_trade();
        node
    }

    fn set_up_trade(&mut self) {
        for firm in [SELLER, BUYER, CARRIER] {
            let profile = json!({"name": {"en": "Firm"}, "country": "DE", "identifiers": [], "roles": ["carrier"]});
            self.commit_remotely(firm, "parties.registered.1", &json!({ "profile": profile }));
        }
        let seller = firm_party(SELLER);
        let buyer = firm_party(BUYER);
        let order = self.order();
        let leg = json!({"from": sample_place(), "to": sample_place(), "mode": "rail"});
        let ordered = json!({"number": "A1", "seller": seller, "lines": order_lines(),
            "delivery": {"incoterm": "DAP", "place": sample_place(), "by": "2026-03-20T12:00:00.000Z"}});
        self.commit_remotely(BUYER, "marketplace.ordered.1", &ordered);
        self.commit_remotely(
            SELLER,
            "marketplace.accepted.1",
            &json!({"order": order, "offer": Hash::of(b"")}),
        );
        let plan = json!({"number": "S1", "consignor": {"party": seller}, "consignee": {"party": buyer}, "orders": [order],
            "legs": [leg]});
        self.commit_remotely(SELLER, "logistics.shipment-planned.1", &plan);
        let contents =
            json!([{"subject": format!("lot:{seller}:L"), "quantity": {"value": 1, "scale": 0, "unit": "H87"}}]);
        let packages = json!([{"mark": "1", "kind": "CT", "contents": contents}]);
        self.commit_remotely(SELLER, "logistics.packed.1", &self.shipment_event("packages", packages));
    }

    fn order(&self) -> Subject {
        Subject::owned("order", &firm_party(BUYER), "A1").unwrap()
    }

    fn shipment(&self) -> Subject {
        Subject::owned("shipment", &firm_party(SELLER), "S1").unwrap()
    }

    fn shipment_event(&self, member: &str, value: Value) -> Value {
        let at = json!({"time": self.now, "zone": "+01:00"});
        let mut body = json!({"shipment": self.shipment(), "place": sample_place(), "at": at});
        body[member] = value;
        body
    }

    /// Applies a record to the validators' states only.
    fn commit_remotely(&mut self, firm: u8, kind: &str, body: &Value) {
        let payload = Payload::parse(&kind.parse().unwrap(), &body.to_string()).unwrap();
        let subscribers = |subject: &Subject| Some(self.states.get(subject)?.subscribers().to_vec());
        let access = payload
            .access_set_with_subscribers(&firm_party(firm), subscribers)
            .unwrap();
        let at = BlockContext {
            height: 1,
            time: self.now,
            alliance: &self.alliance,
        };
        for subject in access.subjects() {
            let state = systems::preview(self.states.get(&subject), &subject, &firm_party(firm), &payload, &at);
            self.states.insert(subject, state);
        }
    }

    fn entry(&self, subject: &Subject) -> Entry {
        Entry {
            state: Arc::new(self.states[subject].clone()),
            count: 1,
            turn: 0,
            changed: 1,
        }
    }

    /// Gives the node evidence of the subject's state.
    fn receive_evidence(&mut self, subject: &Subject) {
        let entry = self.entry(subject);
        self.driver.chain.add_proved_state(subject.clone(), entry);
    }

    /// Stores the subject's state as if the node had synced it while online.
    fn sync_subject(&mut self, subject: &Subject) {
        let row = SubjectRow {
            number: self.driver.chain.subject_number(subject).unwrap(),
            entry: self.entry(subject),
            frontier: ledger::history::Frontier::default(),
        };
        let state = row.entry.state.to_canonical();
        let hashed = HashedSubject {
            key: subject.index_key(),
            value: row.index_value(Hash::of(&state)).hash(),
            state: Some(state),
        };
        self.driver.chain.import_records(subject, &row, &hashed, &[]).unwrap();
    }

    /// Signs a record for a firm, with the subscribers that this node knows of.
    fn sign(&mut self, firm: u8, kind: &str, body: &Value) -> Record {
        let payload = Payload::parse(&kind.parse().unwrap(), &body.to_string()).unwrap();
        let driver = std::cell::RefCell::new(&mut self.driver);
        let expected = |subject: &Subject| driver.borrow_mut().pending_entry(subject).unwrap();
        let subscribers = |subject: &Subject| Some(expected(subject)?.state.subscribers().to_vec());
        let access = payload
            .access_set_with_subscribers(&firm_party(firm), subscribers)
            .unwrap();
        let moved = access.writes.iter().filter(|write| write.access == Access::Exclusive);
        let turn = |subject: &Subject| expected(subject).map_or(0, |entry| entry.turn);
        let seen = moved.map(|write| (write.subject.clone(), turn(&write.subject)));
        let draft = RecordDraft {
            seen: seen.collect(),
            network: *driver.borrow().chain.network(),
            kind: payload.kind(),
            party: firm_party(firm),
            subjects: access.subjects(),
            reads: access.reads.clone(),
            refers: access.refers.clone(),
            claimed: self.now,
            until: self.now.plus_millis(1_000_000),
            nonce: [firm; 16],
            body: payload.body(),
            commits: Vec::new(),
        };
        draft.sign(&firm_key(firm)).unwrap()
    }
}

fn sample_place() -> Value {
    json!({"name": "Duisburg", "locode": "DEDUI"})
}

fn order_lines() -> Value {
    json!([{"product": format!("product:{}:P", firm_party(SELLER)), "quantity": {"value": 1, "scale": 0, "unit": "H87"}}])
}

/// Accepting a handover needs the order's state, but no credit file.
#[test]
fn offline_carrier_accepts_handover_and_departs() {
    let mut node = OfflineNode::new("moves-on");
    let now = node.now;
    let seller = firm_party(SELLER);
    let order = node.order();
    let shipment = node.shipment();
    for firm in [SELLER, BUYER, CARRIER] {
        node.receive_evidence(&Subject::party(&firm_party(firm)));
    }
    node.receive_evidence(&shipment);
    let mut offer = node.shipment_event("packages", json!(1));
    offer["to"] = json!({"party": firm_party(CARRIER)});
    let offer = node.sign(SELLER, "logistics.handover-offered.1", &offer);
    let results = node.driver.chain.check(now, &[Candidate::parse(offer.clone())]);
    assert_eq!(results.unwrap(), [Ok(())]);
    node.driver.chain.store.save_pending(&offer).unwrap();
    let unknown = node.driver.chain.unknown_subscribers(now, &seller).unwrap();
    assert_eq!(unknown.into_iter().collect::<Vec<_>>(), std::slice::from_ref(&order));
    node.receive_evidence(&order);
    assert!(node.driver.chain.unknown_subscribers(now, &seller).unwrap().is_empty());
    assert_eq!(node.driver.chain.subscribers_of(&shipment).unwrap(), [order]);
    let accepted =
        json!({"shipment": shipment, "offer": offer.id(), "at": {"time": now, "zone": "+01:00"}, "packages": 1});
    let accepted = node.sign(CARRIER, "logistics.handover-accepted.1", &accepted);
    node.driver.chain.store.save_pending(&accepted).unwrap();
    let departed = node.shipment_event("mode", json!("rail"));
    let departed = node.sign(CARRIER, "logistics.departed.1", &departed);
    // The order and the credit files of both sides.
    assert_eq!(departed.subjects().len(), 4);
    let results = node.driver.chain.check(now, &[Candidate::parse(departed)]).unwrap();
    assert_eq!(results, [Ok(())]);
}

/// A contract concluded after signing subscribes to the order.
#[test]
fn new_subscriber_supersedes_pending_record() {
    let mut node = OfflineNode::new("signed-again");
    let order = node.order();
    let seller = firm_party(SELLER);
    let buyer = firm_party(BUYER);
    node.sync_subject(&order);
    let invoice = json!({"number": "R1", "order": order, "due": "2026-04-01T12:00:00.000Z"});
    let invoice = node.sign(SELLER, "marketplace.invoiced.1", &invoice);
    node.driver.chain.store.save_pending(&invoice).unwrap();
    assert!(node.driver.chain.superseded_records().unwrap().is_empty());
    let clause = json!({"when": {"short": {}}, "owes": {"in-proportion": {"times": 10_000, "cap": 10_000}}});
    let offer = json!({"number": "K1", "order": order, "buyer": buyer, "seller": seller, "lines": order_lines(),
        "incoterm": "DAP", "place": sample_place(), "by": "2026-03-20T12:00:00.000Z", "clauses": [clause], "dispute_days": 10, "law": "DE", "forum": "Duisburg"});
    node.commit_remotely(BUYER, "contracts.offered.1", &offer);
    let contract = Subject::owned("contract", &buyer, "K1").unwrap();
    node.commit_remotely(
        SELLER,
        "contracts.accepted.1",
        &json!({"contract": contract, "order": order}),
    );
    node.sync_subject(&order);
    let superseded = node.driver.chain.superseded_records().unwrap();
    let superseded: Vec<_> = superseded.iter().map(|(record, why)| (record.id(), why.rule)).collect();
    assert_eq!(superseded, [(invoice.id(), "shared.hearers")]);
}
