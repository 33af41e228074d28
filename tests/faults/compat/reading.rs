//! Tests that the validators of the first release check readers before and after they leave rule set 1.

use super::run_json;
use super::upgrade::{alliance_fixture, fresh_invitation, rule_set_history};
use crate::processes::{VALIDATORS, ValidatorProcess, validator_dir, wait_until};
use bench::traffic::Traffic;
use bytes::Bytes;
use ledger::light::page::{Known, PageRequest};
use ledger::{Anchor, DeviceCertificate, Hash, Party, PublicKey, Record, SecretKey, Subject, Trust, Verdict};
use node::transport::{Limits, Path};
use node::{Clock as _, DataFolder, Invitation, Network, NetworkConfig, Node, Options, SystemClock};
use sealroad_tests::peer_client::PeerClient;
use std::sync::Arc;
use systems::RuleSet;
use test_support::TempFolder;

/// The firms, by their index in the generated traffic.
const SHIPPER: usize = 0;
const COMPETITOR: usize = 2;

fn desktop_key() -> SecretKey {
    SecretKey::from_seed(&[42; 32])
}

/// The shipper's light node.
struct LightDesktop {
    network: Network,
    node: Arc<Node>,
    _folder: DataFolder,
}

impl LightDesktop {
    fn start(scratch: &TempFolder, invitation: &Invitation, party: Party, device: DeviceCertificate) -> Self {
        let folder = DataFolder::open(scratch.join("desktop")).unwrap();
        if !folder.has_ledger() {
            Node::prepare_light(&folder, &invitation.trusted_state().unwrap()).unwrap();
        }
        let node = Arc::new(Node::open_with(&folder, Options::new(None, Arc::new(SystemClock))).unwrap());
        let membership = NetworkConfig {
            key: desktop_key(),
            listen: None,
            validators: invitation.seats.clone(),
            party: Some(party),
            device: Some(device),
            proxy: None,
            workers: 1,
            limits: Limits::default(),
        };
        Self {
            network: Network::start(&node, membership).unwrap(),
            node,
            _folder: folder,
        }
    }

    fn wait_until(&self, what: &str, condition: impl Fn(&Node) -> bool) {
        let holds = || {
            self.network.notify_outbox();
            condition(&self.node)
        };
        wait_until(holds, || format!("{what}: {:?}", self.network.status().peers));
    }

    fn submit(&self, records: &[Record]) {
        drop(self.node.submit_batch(records.to_vec()).unwrap());
    }

    fn outbox(&self) -> Vec<Hash> {
        self.node.outbox().unwrap().iter().map(Record::id).collect()
    }

    fn stop(self) {
        self.network.stop();
        self.node.close();
    }
}

fn holds_all(node: &Node, records: &[Record]) -> bool {
    records
        .iter()
        .all(|record| node.record(&record.id()).unwrap().is_some())
}

/// The routes on which a client gets this record.
fn routes_that_serve(client: &PeerClient, record: &Record) -> Vec<Path> {
    let subject: Subject = record.subjects()[0].clone();
    let query = format!("subject={subject}");
    let page = PageRequest {
        subjects: vec![Known { have: 0, subject }],
        ..PageRequest::default()
    };
    let requests = [
        (Path::Blocks, "from=1", Vec::new()),
        (Path::Follow, "", serde_json::to_vec(&page).unwrap()),
        (Path::Evidence, query.as_str(), Vec::new()),
    ];
    let serves = |(path, query, body): (Path, &str, Vec<u8>)| {
        let reply = client.request(path, query, Bytes::from(body)).ok()?;
        String::from_utf8_lossy(&reply).contains(record.text()).then_some(path)
    };
    requests.into_iter().filter_map(serves).collect()
}

/// Admits the first three firms, and registers them and their products.
fn register_firms(scratch: &TempFolder, invitation: &Invitation, traffic: &mut Traffic) {
    for party in traffic.operators(3) {
        for at in 0..2 {
            let data = validator_dir(scratch.path(), at);
            let vote = run_json(
                scratch,
                &format!("network admit {party} --reason known --json --data {data}"),
            );
            assert_eq!(vote["status"], "confirmed");
        }
    }
    let client = PeerClient::connect(invitation.genesis.network(), &invitation.seats[1]);
    for records in traffic.setup_records().unwrap() {
        let lines: Vec<&str> = records[..3].iter().map(Record::text).collect();
        client
            .request(Path::Records, "", Bytes::from(lines.join("\n")))
            .unwrap();
        for (firm, record) in records[..3].iter().enumerate() {
            let status = || {
                let device = PeerClient::as_device(&invitation.seats[1], |key| traffic.certificate(firm, key));
                device.request(Path::RecordStatus, "", Bytes::from(record.id().0.to_vec()))
            };
            let is_confirmed = || status().is_ok_and(|reply| !String::from_utf8_lossy(&reply).contains("null"));
            wait_until(is_confirmed, || format!("{:?}", status()));
        }
    }
}

pub fn switch_to_newest_set(scratch: &TempFolder) {
    let dirs = (0..VALIDATORS).map(|at| validator_dir(scratch.path(), at));
    for data in dirs.clone().take(3) {
        run_json(scratch, &format!("network approve-rules --json --data {data}"));
    }
    for data in dirs {
        let sets = || rule_set_history(std::path::Path::new(&data));
        wait_until(|| sets() == [RuleSet::One, RuleSet::NEWEST], || format!("{:?}", sets()));
    }
}

#[test]
fn readers_are_checked_under_every_rule_set() {
    let scratch = alliance_fixture("released-readers");
    let start = |at: usize| ValidatorProcess::start(&validator_dir(scratch.path(), at));
    let _running: Vec<ValidatorProcess> = (0..VALIDATORS).map(start).collect();
    let invitation = fresh_invitation(&scratch);
    let network = invitation.genesis.network();
    let validator = &invitation.seats[1];
    let mut traffic = Traffic::new(network, SystemClock.now(), 1).unwrap();
    register_firms(&scratch, &invitation, &mut traffic);
    let [old, new] = [0, 16].map(|number| traffic.shipment_records(number).unwrap());
    let shipper = traffic.operators(1)[SHIPPER];
    let lot = &old[0].subjects()[0];
    let device_of = |firm: usize| PeerClient::as_device(validator, |key: PublicKey| traffic.certificate(firm, key));

    let certificate = traffic.certificate(SHIPPER, desktop_key().public());
    let desktop = LightDesktop::start(&scratch, &invitation, shipper, certificate);
    desktop.submit(&old);
    desktop.wait_until("its first shipment", |node| holds_all(node, &old));
    let old_evidence = desktop.node.evidence(lot, Vec::new()).unwrap();
    let assert_only_the_shipper_reads = || {
        let own_routes = || routes_that_serve(&device_of(SHIPPER), &old[0]);
        wait_until(
            || own_routes() == [Path::Follow, Path::Evidence],
            || format!("{:?}", own_routes()),
        );
        assert_eq!(routes_that_serve(&PeerClient::connect(network, validator), &old[0]), []);
        assert_eq!(routes_that_serve(&device_of(COMPETITOR), &old[0]), []);
    };
    assert_only_the_shipper_reads();

    switch_to_newest_set(&scratch);
    assert_only_the_shipper_reads();
    desktop.submit(&new);
    desktop.wait_until("its second shipment", |node| {
        holds_all(node, &new) && desktop.outbox().is_empty()
    });
    assert!(holds_all(&desktop.node, &old) && desktop.node.rejected_records().unwrap().is_empty());
    let trust = Trust::Expect(Anchor::of(invitation.genesis.clone()));
    for evidence in [old_evidence, desktop.node.evidence(lot, Vec::new()).unwrap()] {
        assert_eq!(ledger::verify(&evidence, &trust, None).verdict(), Verdict::Accepted);
    }
    desktop.stop();
    let report = node::fsck(&scratch.join("desktop")).unwrap();
    assert!(report.clean, "{:?}", report.faults);
}
