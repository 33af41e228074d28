//! Tests forged and outdated evidence attached to the records that a peer sends.

use super::{BYZANTINE_FIRM, Desktop, ExchangeRequest, HONEST_FIRM, OWN_FIRM, RecordSigner, THIRD_PARTY};
use crate::byzantine_peer::sign_certificate;
use crate::testnet::{Testnet, vote_key};
use ledger::{Evidence, Record, Subject};
use std::sync::{Arc, Mutex, PoisonError, Weak};

/// Shipments unknown to the desktop, with genuine evidence from different times.
struct EvidenceFixture {
    world: Arc<Testnet>,
    /// A shipment that the Byzantine firm packed and still holds.
    held: Subject,
    held_now: String,
    /// A shipment that was sold to a third firm.
    sold: Subject,
    sold_before: String,
    sold_now: String,
    /// Signs on top of `held`, and of `sold` as it was before the sale.
    author: RecordSigner,
    /// Evidence about the recalled lot from before the recall.
    lot_before: String,
}

fn export_evidence(world: &Testnet, subject: &Subject) -> String {
    String::from_utf8(world.validator(1).node.evidence(subject, Vec::new()).unwrap()).unwrap()
}

impl EvidenceFixture {
    /// The fixture that these tests share.
    fn shared() -> Arc<Self> {
        static SHARED: Mutex<Weak<EvidenceFixture>> = Mutex::new(Weak::new());
        let mut shared = SHARED.lock().unwrap_or_else(PoisonError::into_inner);
        shared.upgrade().unwrap_or_else(|| {
            let fixture = Arc::new(Self::build());
            *shared = Arc::downgrade(&fixture);
            fixture
        })
    }

    fn build() -> Self {
        let world = Arc::new(Testnet::create("desk-evidence"));
        let mut author = RecordSigner::new(&world);
        let confirm = |records: Vec<Record>| {
            records
                .into_iter()
                .for_each(|one| world.submit_and_confirm(1, vec![one]))
        };
        confirm(author.pack_shipment(BYZANTINE_FIRM, THIRD_PARTY, "held"));
        confirm(author.pack_shipment(BYZANTINE_FIRM, THIRD_PARTY, "sold"));
        let held = author.shipment(BYZANTINE_FIRM, "held");
        let sold = author.shipment(BYZANTINE_FIRM, "sold");
        let sold_before = export_evidence(&world, &sold);
        let lot_before = export_evidence(&world, &world.lot);
        let mut selling = author.clone();
        let offer = selling.sign_body(
            BYZANTINE_FIRM,
            "logistics.handover-offered.1",
            &author.offer_body(&sold, THIRD_PARTY),
        );
        let accepted = selling.accept_offer(THIRD_PARTY, &offer);
        confirm(vec![offer, accepted]);
        world.recall_lot("moths");
        let held_now = export_evidence(&world, &held);
        let sold_now = export_evidence(&world, &sold);
        Self {
            held,
            held_now,
            sold,
            sold_before,
            sold_now,
            author,
            lot_before,
            world,
        }
    }

    /// Signs the Byzantine firm's offer of a shipment to the desktop's firm.
    fn sign_offer(&self, shipment: &Subject) -> Record {
        let body = self.author.offer_body(shipment, OWN_FIRM);
        self.author
            .clone()
            .sign_body(BYZANTINE_FIRM, "logistics.handover-offered.1", &body)
    }

    fn new_desktop(&self, name: &str) -> Desktop {
        Desktop::in_world(&self.world, name)
    }
}

fn message_with(record: &Record, evidence: &[&String]) -> ExchangeRequest {
    ExchangeRequest {
        evidence: evidence.iter().map(|file| (*file).clone()).collect(),
        ..ExchangeRequest::from_records(std::slice::from_ref(record))
    }
}

/// The offer is accepted only together with genuine evidence.
#[test]
fn accepts_offer_with_genuine_evidence() {
    let fixture = EvidenceFixture::shared();
    let mut desktop = fixture.new_desktop("desk-true");
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let offer = fixture.sign_offer(&fixture.held);
    let answer = byzantine.send(&message_with(&offer, &[])).unwrap();
    assert_eq!((answer.have.len(), answer.wanted), (0, vec![fixture.held.to_string()]));
    let answer = byzantine.send(&message_with(&offer, &[&fixture.held_now])).unwrap();
    assert_eq!(answer.have, [offer.id()], "{answer:?}");
    desktop.restart();
    assert_eq!(desktop.snapshot().outbox, [offer.id()]);
    desktop.assert_still_syncs();
}

/// Asserts that forged evidence supports no record and is not cached.
fn assert_forgery_refused(name: &str, forgery: impl Fn(&EvidenceFixture) -> String) {
    let fixture = EvidenceFixture::shared();
    let desktop = fixture.new_desktop(name);
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let before = desktop.snapshot();
    let offer = fixture.sign_offer(&fixture.held);
    let forgery = forgery(&fixture);
    assert_ne!(forgery, fixture.held_now, "{name}: the evidence was not altered");
    for _ in 0..2 {
        let answer = byzantine.send(&message_with(&offer, &[&forgery])).unwrap();
        assert!(answer.have.is_empty(), "{name}: {answer:?}");
        assert_eq!(desktop.snapshot(), before, "{name}");
        assert_eq!(desktop.node().cached_evidence(&fixture.held), None, "{name}");
    }
    let counted = desktop.refusal_count(&byzantine.key, "exchange.false-evidence");
    assert!(counted > 0, "{name}: {}", desktop.describe_peer(&byzantine.key));
    // Genuine evidence from the same peer is still accepted.
    let answer = byzantine.send(&message_with(&offer, &[&fixture.held_now])).unwrap();
    assert_eq!(answer.have, [offer.id()], "{answer:?}");
    desktop.assert_still_syncs();
}

fn alter_evidence(fixture: &EvidenceFixture, alter: impl Fn(&mut Evidence)) -> String {
    let mut evidence = Evidence::parse(fixture.held_now.as_bytes()).unwrap();
    alter(&mut evidence);
    String::from_utf8(evidence.to_bytes().unwrap()).unwrap()
}

#[test]
fn refuses_too_few_signers() {
    assert_forgery_refused("desk-signers", |fixture| {
        alter_evidence(fixture, |evidence| {
            let keys = [vote_key(0), vote_key(1)];
            evidence.commit = sign_certificate(&evidence.head, &keys);
        })
    });
}

#[test]
fn refuses_repeated_signer() {
    assert_forgery_refused("desk-signer", |fixture| {
        alter_evidence(fixture, |evidence| {
            let one = evidence.commit.signatures[0].clone();
            evidence.commit.signatures = vec![one.clone(), one.clone(), one];
        })
    });
}

#[test]
fn refuses_unknown_signers() {
    assert_forgery_refused("desk-unknown", |fixture| {
        alter_evidence(fixture, |evidence| {
            let keys: Vec<_> = (20..24).map(vote_key).collect();
            evidence.commit = sign_certificate(&evidence.head, &keys);
        })
    });
}

#[test]
fn refuses_altered_state() {
    assert_forgery_refused("desk-state", |fixture| {
        fixture.held_now.replacen("\"packages\":1", "\"packages\":7", 1)
    });
}

#[test]
fn refuses_omitted_record() {
    assert_forgery_refused("desk-left-out", |fixture| {
        alter_evidence(fixture, |evidence| {
            evidence.records.pop();
        })
    });
}

#[test]
fn refuses_evidence_about_another_subject() {
    assert_forgery_refused("desk-about", |fixture| {
        fixture.held_now.replacen(
            &format!("\"about\":\"{}\"", fixture.held),
            &format!("\"about\":\"{}\"", fixture.sold),
            1,
        )
    });
}

#[test]
fn refuses_evidence_of_another_network() {
    let other = Arc::new(Testnet::create("desk-evidence-elsewhere"));
    let mut author = RecordSigner::new(&other);
    for record in author.pack_shipment(BYZANTINE_FIRM, THIRD_PARTY, "held") {
        other.submit_and_confirm(1, vec![record]);
    }
    let file = export_evidence(&other, &author.shipment(BYZANTINE_FIRM, "held"));
    assert_forgery_refused("desk-evidence-network", move |_| file.clone());
}

#[test]
fn refuses_garbage_as_evidence() {
    assert_forgery_refused("desk-noise", |_| {
        format!("{}1{}", "[".repeat(200_000), "]".repeat(200_000))
    });
    assert_forgery_refused("desk-noise-flat", |_| format!("\"{}\"", "x".repeat(3 << 20)));
}

/// Once newer evidence is known, outdated evidence neither replaces it nor supports a record.
#[test]
fn older_evidence_does_not_replace_newer() {
    let fixture = EvidenceFixture::shared();
    let mut desktop = fixture.new_desktop("desk-older");
    let offer = fixture.sign_offer(&fixture.sold);
    // An honest peer has sent the latest evidence.
    let honest = desktop.new_contact(HONEST_FIRM);
    honest
        .send(&ExchangeRequest {
            evidence: vec![fixture.sold_now.clone()],
            ..ExchangeRequest::default()
        })
        .unwrap();
    let cached = desktop.node().cached_evidence(&fixture.sold);
    assert_eq!(cached.as_deref(), Some(fixture.sold_now.as_bytes()));
    let before = desktop.snapshot();
    for _ in 0..2 {
        let byzantine = desktop.new_contact(BYZANTINE_FIRM);
        let answer = byzantine.send(&message_with(&offer, &[&fixture.sold_before])).unwrap();
        assert!(answer.have.is_empty(), "sold goods are taken: {answer:?}");
        assert_eq!(desktop.snapshot(), before);
        let cached = desktop.node().cached_evidence(&fixture.sold);
        assert_eq!(
            cached.as_deref(),
            Some(fixture.sold_now.as_bytes()),
            "the older has replaced the newer"
        );
        desktop.restart();
    }
    desktop.assert_still_syncs();
}

/// Both files in one message, in either order.
#[test]
fn newer_evidence_wins_within_one_message() {
    let fixture = EvidenceFixture::shared();
    for (name, files) in [
        ("desk-together", [&fixture.sold_now, &fixture.sold_before]),
        ("desk-together-too", [&fixture.sold_before, &fixture.sold_now]),
    ] {
        let desktop = fixture.new_desktop(name);
        let byzantine = desktop.new_contact(BYZANTINE_FIRM);
        let answer = byzantine
            .send(&message_with(&fixture.sign_offer(&fixture.sold), &files))
            .unwrap();
        assert!(answer.have.is_empty(), "{name}: sold goods are taken: {answer:?}");
        let cached = desktop.node().cached_evidence(&fixture.sold);
        assert_eq!(cached.as_deref(), Some(fixture.sold_now.as_bytes()), "{name}");
        desktop.assert_still_syncs();
    }
}

/// For a followed lot with a known recall, older evidence must not make the desktop pass on a history without the
/// recall.
#[test]
fn older_evidence_does_not_hide_known_recall() {
    let fixture = EvidenceFixture::shared();
    let mut desktop = fixture.new_desktop("desk-recall");
    let lot = fixture.world.lot.clone();
    desktop.sync_subjects(std::slice::from_ref(&lot));
    let known = desktop.node().entry(&lot).unwrap();
    assert!(known.is_some());
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    byzantine
        .send(&ExchangeRequest {
            evidence: vec![fixture.lot_before.clone()],
            ..ExchangeRequest::default()
        })
        .unwrap();
    assert_eq!(desktop.node().pending_entry(&lot).unwrap(), known);
    let handed_on = desktop.node().evidence(&lot, Vec::new());
    let hides = handed_on.is_ok_and(|file| !String::from_utf8_lossy(&file).contains("moths"));
    assert!(!hides, "evidence without the recall that we know of is handed on");
    desktop.assert_still_syncs();
}

/// Repeatedly sending eight evidence files grows neither the cache nor memory.
#[test]
fn repeated_evidence_is_cached_once() {
    let fixture = EvidenceFixture::shared();
    let desktop = fixture.new_desktop("desk-again");
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let memory = crate::flood::resident_kib();
    let message = ExchangeRequest {
        evidence: vec![fixture.held_now.clone(); 8],
        ..ExchangeRequest::default()
    };
    for _ in 0..25 {
        byzantine.send(&message).unwrap();
    }
    let files = std::fs::read_dir(desktop.folder().join("carried")).unwrap().count();
    assert_eq!(files, 1);
    let grown = crate::flood::resident_kib().saturating_sub(memory);
    assert!(grown < super::MAX_MEMORY_GROWTH_KIB, "{grown} KiB more are held");
    desktop.assert_still_syncs();
}
