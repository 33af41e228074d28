//! Evidence for one of a lot's 300 customers, attested by four validators: what it withholds, its size, and that no
//! verifier accepts it without the recall of a hidden input.

mod network;
mod trade;

use crate::{VerifyCase, verify_in_python, verify_in_rust, verify_in_typescript, without_checks};
use ledger::attestation::attest;
use ledger::disclosure::{Audience, Disclosure};
use ledger::{Attestation, PublicKey};
use network::{Alliance, Machine, OPERATORS, node_key, party, subject, vote_key};
use node::NodeError;
use node::transport::{Limits, Path, PeerRequest, PeerService, Reply, Role, Transport, TransportConfig};
use serde_json::{Value, json};
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use systems::projection::AttestedFacts;
use test_support::wait_until;
use trade::{CUSTOMERS, MADE, MAKER, SUPPLIER, customer, customer_name, lot, shipment};

/// What the paths of one record add in a full block of a ledger with 2^30 blocks, at 67 bytes a hash.
const DEEPEST_PATHS_BYTES: usize = (12 + 30) * 67;

#[test]
fn one_of_300_customers_learns_the_recall_and_no_other_firm() {
    let alliance = Alliance::start();
    trade::run(&alliance);
    let maker = alliance.desktop(MAKER);
    let buyer = alliance.desktop(&customer_name(0));
    let earlier = Disclosure::parse(&maker.node.disclosure(&lot(), &customer(0), Vec::new()).unwrap()).unwrap();
    let hashes = || {
        buyer
            .node
            .statement_hashes(&[lot(), shipment(1)], &customer(0))
            .unwrap()
    };
    assert_eq!(hashes(), [earlier.statement.hash().ok(), None]);

    // The desktop may not have the newest header yet, but validators sign only current statements.
    trade::recall(&alliance);
    let bytes = maker.node.disclosure(&lot(), &customer(0), Vec::new()).unwrap();
    let file = Disclosure::parse(&bytes).unwrap();
    assert_eq!(hashes(), [file.statement.hash().ok(), None]);
    assert_shows_only_own_trade(&bytes, 0);
    let keyless = maker.node.disclosure(&lot(), &customer(299), Vec::new()).unwrap();
    assert_shows_only_own_trade(&keyless, 299);
    let full = alliance.validators[0].node.evidence(&lot(), Vec::new()).unwrap().len();
    let at_most = bytes.len() + file.records.len() * DEEPEST_PATHS_BYTES;
    println!(
        "{} bytes for one customer, {at_most} with the deepest trees; full evidence has {full}",
        bytes.len()
    );
    assert!(at_most < 30_000);

    assert_who_may_ask(&alliance, &buyer, &file);
    assert_survives_one_faulty_validator(&alliance, &maker, &file);
    assert_forgeries_are_refused(&alliance, &file, &earlier);
}

fn assert_shows_only_own_trade(bytes: &[u8], own: usize) {
    let text = std::str::from_utf8(bytes).unwrap();
    let mut secrets = vec![party(SUPPLIER).root_key().multibase(), format!(":{MADE}")];
    secrets.extend(["Huaxin", "Bale-7", "Combed", "Inbound"].map(str::to_owned));
    for other in (0..CUSTOMERS).filter(|other| *other != own) {
        let name = customer_name(other);
        secrets.extend([party(&name).root_key().multibase(), name, format!("Sale-{other:03}")]);
    }
    let leaked: Vec<&String> = secrets.iter().filter(|secret| text.contains(secret.as_str())).collect();
    assert!(leaked.is_empty(), "{leaked:?} in {text}");

    let facts = AttestedFacts::of(&Disclosure::parse(bytes).unwrap().statement).unwrap();
    let shipments: Vec<_> = facts.shipments.iter().map(|one| one.subject.clone()).collect();
    assert_eq!(shipments, [shipment(own)]);
    assert!(text.contains(MAKER) && text.contains(&customer_name(own)) && text.contains("Duvet cover"));
    let mut notices: Vec<Value> = facts
        .notices
        .iter()
        .map(|one| json!([one.hidden, one.hazard, one.material]))
        .collect();
    notices.sort_by_key(Value::to_string);
    let cotton = json!({"hs": "520100", "origin": "CN", "tier": 1});
    assert_eq!(
        notices,
        [json!([false, "quality", null]), json!([true, "serious", cotton])]
    );
}

fn without_hidden_recall(file: &Disclosure) -> Disclosure {
    let mut forged = file.clone();
    let notices = forged.statement.facts["notices"].as_array_mut().unwrap();
    notices.retain(|notice| notice["hidden"] == false);
    forged
}

fn attested_by(mut file: Disclosure, operators: &[&str]) -> Disclosure {
    let statement = file.statement.hash().unwrap();
    let sign = |name: &&str| attest(&vote_key(name), &file.head, &statement);
    let mut signatures: Vec<_> = operators.iter().map(sign).collect();
    signatures.sort_by_key(|one| one.key);
    file.attestation = Attestation {
        block: file.head.id(),
        signatures,
    };
    file
}

/// `earlier` is the same customer's evidence from before the recall.
fn assert_forgeries_are_refused(alliance: &Alliance, file: &Disclosure, earlier: &Disclosure) {
    let newer_head = Disclosure {
        commit: file.commit.clone(),
        head: file.head.clone(),
        ..earlier.clone()
    };
    let mut relabelled = newer_head.clone();
    relabelled.attestation.block = file.head.id();
    let mut without_record = file.clone();
    without_record.records.clear();
    let cases = [
        (file.clone(), None, None),
        (without_hidden_recall(file), None, Some("attestation")),
        (
            attested_by(without_hidden_recall(file), &OPERATORS[..2]),
            None,
            Some("attestation"),
        ),
        (newer_head, None, Some("attestation")),
        (relabelled, None, Some("attestation")),
        (earlier.clone(), Some(file.head.height), Some("freshness")),
        (without_record, None, Some("completeness")),
    ];
    // With this variable the files are kept, to be looked at.
    let folder =
        std::env::var_os("SEALROAD_EVIDENCE_OUT").map_or_else(|| alliance.folder.path().to_owned(), PathBuf::from);
    let anchor = alliance.validators[0].node.anchor().to_bytes();
    let anchor_path = folder.join("anchor");
    std::fs::write(&anchor_path, &anchor).unwrap();
    let mut files = Vec::new();
    let mut reports = Vec::new();
    for (number, (forged, not_before, first_failed)) in cases.into_iter().enumerate() {
        let bytes = forged.to_bytes().unwrap();
        let path = folder.join(format!("{number}.json"));
        let report = verify_in_rust(&bytes, Some(&anchor), not_before);
        let verdict = first_failed.map_or("accepted", |_| "refused");
        assert_eq!(
            json!([report["verdict"], report["first_failed"]]),
            json!([verdict, first_failed]),
            "{number}"
        );
        std::fs::write(&path, bytes).unwrap();
        reports.push(report);
        files.push(VerifyCase {
            file: path,
            anchor: Some(anchor_path.clone()),
            not_before,
        });
    }
    assert_eq!(verify_in_python(&files), without_checks(&reports));
    assert_eq!(verify_in_typescript(&files), reports);
}

fn assert_who_may_ask(alliance: &Alliance, buyer: &Machine, file: &Disclosure) {
    for asker in [buyer, &alliance.validators[1]] {
        let own = asker.node.disclosure(&lot(), &customer(0), Vec::new()).unwrap();
        assert_eq!(Disclosure::parse(&own).unwrap().statement, file.statement);
    }
    let public = String::from_utf8(buyer.node.disclosure(&lot(), &Audience::Public, Vec::new()).unwrap()).unwrap();
    assert!(public.contains("serious") && !public.contains("Sale-") && !public.contains("Customer-"));
    let supplier = alliance.desktop(SUPPLIER);
    let stranger = Audience::Party(party("nobody"));
    for (asker, about, audience) in [
        (buyer, lot(), customer(1)),
        (buyer, lot(), customer(299)),
        (buyer, lot(), stranger),
        (buyer, shipment(1), customer(0)),
        (buyer, subject("lot", SUPPLIER, "Bale-7"), customer(0)),
        (buyer, subject("lot", MAKER, "never made"), customer(0)),
        (&supplier, lot(), Audience::Public),
    ] {
        let refused = asker
            .node
            .disclosure(&about, &audience, Vec::new())
            .map(|bytes| bytes.len());
        assert!(
            matches!(refused, Err(NodeError::AttestationRefused)),
            "{about} for {audience}: {refused:?}"
        );
    }
}

/// A validator that answers every question with the same file.
struct Liar {
    response: String,
    was_asked: AtomicBool,
}

impl PeerService for Liar {
    fn role(&self, _: &PublicKey) -> Role {
        Role::Member
    }

    fn handle(&self, _: PublicKey, request: PeerRequest) -> Reply {
        if request.path != Path::Attest {
            return Reply::refused(404, "node.unknown", "");
        }
        self.was_asked.store(true, Ordering::Relaxed);
        Reply::whole(self.response.clone())
    }
}

fn assert_survives_one_faulty_validator(alliance: &Alliance, maker: &Machine, file: &Disclosure) {
    let ask = || {
        let bytes = maker.node.disclosure(&lot(), &customer(0), Vec::new())?;
        Ok::<_, NodeError>(Disclosure::parse(&bytes).unwrap().statement)
    };
    alliance.validators[3].network.stop();
    assert_eq!(ask().unwrap(), file.statement, "one is dead");

    let forged = attested_by(without_hidden_recall(file), &OPERATORS[3..])
        .to_bytes()
        .unwrap();
    let forged: Value = serde_json::from_slice(&forged).unwrap();
    let signature = &forged["attestation"]["signatures"][0];
    let liar = Arc::new(Liar {
        response: json!({"signed": {"file": forged, "signature": signature, "statement": forged["statement"]}})
            .to_string(),
        was_asked: AtomicBool::new(false),
    });
    let config = TransportConfig {
        key: Arc::new(node_key(OPERATORS[3])),
        network: alliance.genesis.network(),
        listen: Some(alliance.addresses[3]),
        workers: 1,
        limits: Limits::default(),
    };
    let _transport = Transport::start(config, Arc::clone(&liar) as Arc<dyn PeerService>).unwrap();
    wait_until("the liar is asked", || {
        assert_eq!(ask().unwrap(), file.statement, "one lies");
        std::thread::park_timeout(std::time::Duration::from_millis(200));
        liar.was_asked.load(Ordering::Relaxed)
    });

    alliance.validators[2].network.stop();
    let failed = ask();
    assert!(matches!(failed, Err(NodeError::NotAttested)), "{failed:?}");
}
