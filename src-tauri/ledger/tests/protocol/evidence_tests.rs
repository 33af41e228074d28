//! Tests that evidence verification accepts valid files and refuses each kind of forgery at the expected check.

use serde_json::json;

use crate::testing::lies::{self, Lie, sets};
use crate::testing::{MemoryLedger, Sample, alliance, changed_alliance, sample};
use ledger::anchor::Anchor;
use ledger::evidence::*;
use ledger::limits::EVIDENCE_BYTES;
use ledger::validators::Clock;
use ledger::{SetChange, Subject};

fn expect_anchor(ledger: &MemoryLedger) -> Trust {
    Trust::Expect(Anchor::of(ledger.genesis.clone()))
}

#[test]
fn valid_evidence_is_accepted_with_anchor_consistent_without() {
    let sample = alliance();
    let bytes = lies::good(&sample).to_bytes().unwrap();
    let report = verify(&bytes, &expect_anchor(&sample.ledger), Some(5));
    assert_eq!(report.verdict(), Verdict::Accepted, "{report:?}");
    assert_eq!(report.checks().len(), 12);
    assert_eq!(report.network(), Some("样本 Sample"));
    assert_eq!(report.as_of().map(|as_of| as_of.height), Some(5));
    assert_eq!(
        report.not_proved(),
        [NotProved::SignedIsNotTrue, NotProved::LaterThanAsOf]
    );
    let report = verify(&bytes, &Trust::Nothing, None);
    assert_eq!(
        (report.verdict(), report.checks().len(), report.network()),
        (Verdict::Consistent, 11, None)
    );
    let pinned = Trust::Pinned(vec![lies::other_anchor(), Anchor::of(sample.ledger.genesis.clone())]);
    assert_eq!(verify(&bytes, &pinned, None).verdict(), Verdict::Accepted);
    let pinned = Trust::Pinned(vec![lies::other_anchor()]);
    assert_eq!(verify(&bytes, &pinned, None).verdict(), Verdict::Consistent);
}

#[test]
fn evidence_round_trips() {
    let evidence = lies::good(&alliance());
    let bytes = evidence.to_bytes().unwrap();
    assert_eq!(Evidence::parse(&bytes).unwrap(), evidence);
}

/// A file without records proves states but is not evidence for a third party; a forged one proves nothing.
#[test]
fn states_are_provable_without_records() {
    for sample in [alliance(), changed_alliance()] {
        let anchor = Anchor::of(sample.ledger.genesis.clone());
        let whole = lies::good(&sample);
        let bare = Evidence {
            blocks: Vec::new(),
            openings: Vec::new(),
            records: Vec::new(),
            ..whole.clone()
        };
        assert!(bare.stands(&anchor) && !whole.stands(&anchor));
        let report = verify(&bare.to_bytes().unwrap(), &expect_anchor(&sample.ledger), None);
        assert_eq!(report.first_failed(), Some("completeness"));
        assert!(!bare.stands(&lies::other_anchor()));
        let mut unsigned = bare.clone();
        unsigned.commit.signatures.clear();
        let mut swapped = bare.clone();
        swapped.subjects[0].present = bare.subjects[1].present.clone();
        let mut state = bare.clone();
        let other = bare.subjects[1].present.as_ref().unwrap().1.clone();
        state.subjects[0].present.as_mut().unwrap().1 = other;
        for forgery in [unsigned, swapped, state] {
            assert!(!forgery.stands(&anchor));
        }
    }
}

#[test]
fn absence_is_accepted_and_reported() {
    let sample = alliance();
    let absent = Subject::code("tracking", "RB123456785CN").unwrap();
    let bytes = sample.ledger.evidence(&absent).to_bytes().unwrap();
    let report = verify(&bytes, &expect_anchor(&sample.ledger), None);
    assert_eq!(report.verdict(), Verdict::Accepted, "{report:?}");
    assert_eq!(
        report.not_proved(),
        [
            NotProved::SignedIsNotTrue,
            NotProved::LaterThanAsOf,
            NotProved::NotRecorded
        ]
    );
}

#[test]
fn solo_ledger_reports_self_certified_order_and_time() {
    let sample = sample(&["exporter"], Clock::Simulated, [10, 20, 30, 40, 50]);
    let bytes = sample.ledger.evidence(&sample.lot).to_bytes().unwrap();
    let report = verify(&bytes, &Trust::Nothing, None);
    assert_eq!(report.verdict(), Verdict::Consistent, "{report:?}");
    let codes = serde_json::to_value(report.not_proved()).unwrap();
    let all = [
        "signed-is-not-true",
        "network-unknown",
        "order-and-time-own-word",
        "simulated-clock",
        "later-than-as-of",
    ];
    assert_eq!(codes, json!(all));
}

fn assert_all_refused(sample: &Sample, all: Vec<Lie>) {
    let good = lies::good(sample).to_bytes().unwrap();
    for forgery in all {
        let bytes = sets::apply_change(&good, &forgery.change);
        let trust = if forgery.other_network {
            Trust::Expect(lies::other_anchor())
        } else {
            expect_anchor(&sample.ledger)
        };
        let report = verify(&bytes, &trust, forgery.not_before);
        assert_eq!(report.verdict(), Verdict::Refused, "{}", forgery.name);
        assert_eq!(
            report.first_failed(),
            Some(forgery.first_failed),
            "{}: {:?}",
            forgery.name,
            report.checks().last()
        );
        assert_eq!(report.not_proved(), []);
        let head_certified = report
            .checks()
            .iter()
            .any(|check| check.name == "quorum" && check.passed);
        assert_eq!(report.as_of().is_some(), head_certified, "{}", forgery.name);
    }
}

#[test]
fn each_forgery_fails_its_expected_check() {
    let all = lies::all();
    assert!(all.len() >= 40, "{}", all.len());
    assert_all_refused(&alliance(), all);
}

#[test]
fn each_set_change_forgery_fails_its_expected_check() {
    let all = sets::all();
    assert!(all.len() >= 40, "{}", all.len());
    assert_all_refused(&changed_alliance(), all);
}

#[test]
fn valid_evidence_across_set_changes_passes() {
    let sample = changed_alliance();
    let good = lies::good(&sample).to_bytes().unwrap();
    for case in sets::truths() {
        let (trust, verdict) = if case.anchor {
            (expect_anchor(&sample.ledger), Verdict::Accepted)
        } else {
            (Trust::Nothing, Verdict::Consistent)
        };
        let report = verify(&sets::apply_change(&good, &case.change), &trust, None);
        assert_eq!(report.verdict(), verdict, "{}: {:?}", case.name, report.checks().last());
        let codes = serde_json::to_value(report.not_proved()).unwrap();
        assert_eq!(codes, json!(case.not_proved), "{}", case.name);
    }
}

#[test]
fn evidence_with_set_changes_round_trips() {
    let evidence = lies::good(&changed_alliance());
    assert_eq!(evidence.sets.len(), 2);
    let bytes = evidence.to_bytes().unwrap();
    assert_eq!(Evidence::parse(&bytes).unwrap(), evidence);
    for change in &evidence.sets {
        assert_eq!(SetChange::parse(&change.to_bytes()).as_ref(), Ok(change));
        let canonical = ledger::canonical::to_bytes(&serde_json::to_value(change).unwrap());
        assert_eq!(canonical.unwrap(), change.to_bytes());
    }
}

#[test]
fn any_flipped_bit_is_refused() {
    let sample = alliance();
    let good = sample.ledger.evidence(&sample.lot).to_bytes().unwrap();
    let trust = expect_anchor(&sample.ledger);
    assert_eq!(verify(&good, &trust, None).verdict(), Verdict::Accepted);
    for at in 0..good.len() {
        let mut bytes = good.clone();
        // A different bit for each byte, the same at every run.
        bytes[at] ^= 1 << (at * 7 % 8);
        let verdict = verify(&bytes, &trust, None).verdict();
        assert!(
            matches!(verdict, Verdict::Refused | Verdict::Unreadable),
            "byte {at}: {verdict:?}"
        );
        let verdict = verify(&bytes, &Trust::Nothing, None).verdict();
        assert!(
            matches!(verdict, Verdict::Refused | Verdict::Unreadable),
            "byte {at} without anchor: {verdict:?}"
        );
    }
}

#[test]
fn empty_oversized_or_non_json_input_is_unreadable() {
    for bytes in [&b""[..], b"hello", &vec![b' '; EVIDENCE_BYTES + 1]] {
        let report = verify(bytes, &Trust::Nothing, None);
        assert_eq!((report.verdict(), report.checks().len()), (Verdict::Unreadable, 0));
    }
    assert_eq!(
        verify(b"{", &Trust::Nothing, None).first_failed(),
        Some("canonical bytes")
    );
}

#[test]
fn committed_vectors_match_generated_ones() {
    let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/vectors");
    let mut differing = Vec::new();
    for (name, generated) in crate::testing::vectors::files() {
        let committed = std::fs::read(folder.join(name)).unwrap_or_default();
        if committed != generated {
            std::fs::write(
                std::env::temp_dir().join(format!("sealroad-generated-{name}")),
                &generated,
            )
            .unwrap();
            differing.push(name);
        }
    }
    assert!(
        differing.is_empty(),
        "{differing:?} in docs/vectors differ from sealroad-generated-* in the temporary folder"
    );
}
