//! Attests every subject of the sample after its whole tour, and compares the statements with the full evidence.

use crate::testing::{TestFolder, app_with_sample, follow_tour, party_with_role};
use goods::verify::open_recalls;
use ledger::disclosure::{Audience, Disclosure};
use ledger::{Evidence, Opening, Party, Subject};
use std::collections::BTreeMap;
use systems::projection::{AttestedFacts, NoticeKind};
use workspace::open_ledger::Workspace;

/// A few subjects of every type, and all openings.
fn sample_subjects(workspace: &Workspace) -> (Vec<Subject>, Vec<Opening>) {
    let (records, _) = workspace.node.records_between(None, None, None, 0, u32::MAX).unwrap();
    let mut by_type = BTreeMap::<String, Vec<Subject>>::new();
    let mut openings = Vec::new();
    for stored in &records {
        openings.extend(workspace.private.openings(&stored.record.id()).unwrap());
        for subject in stored.record.subjects() {
            let subject_type = subject.as_str().split(':').next().unwrap().to_owned();
            let known = by_type.entry(subject_type).or_default();
            if known.len() < 3 && !known.contains(subject) {
                known.push(subject.clone());
            }
        }
    }
    (by_type.into_values().flatten().collect(), openings)
}

#[test]
fn every_type_of_subject_is_attested_with_the_recalls_of_its_full_evidence() {
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    follow_tour(&app, 100);
    let buyer: Party = party_with_role(&app, "buyer").parse().unwrap();
    let workspace = app.workspace().unwrap();
    let (subjects, openings) = sample_subjects(&workspace);
    let mut recalls = 0;
    let mut opened = 0;
    for subject in &subjects {
        let full = Evidence::parse(&workspace.node.evidence(subject, Vec::new()).unwrap()).unwrap();
        // The full evidence of these also holds goods that are beside them, not behind them.
        let is_comparable = !["item:", "listing:", "filing:", "gs1:", "container:", "tracking:"]
            .iter()
            .any(|prefix| subject.as_str().starts_with(prefix));
        for audience in [Audience::Public, Audience::Party(buyer)] {
            let bytes = workspace.node.disclosure(subject, &audience, openings.clone());
            let file = Disclosure::parse(&bytes.unwrap_or_else(|error| panic!("{subject}: {error}"))).unwrap();
            let notices = AttestedFacts::of(&file.statement).unwrap().notices;
            let stated = notices.iter().filter(|one| one.kind == NoticeKind::Recall).count();
            assert!(
                !is_comparable || stated == open_recalls(&full).len(),
                "{subject}: {notices:#?}"
            );
            for opening in &file.openings {
                let readers = opening.value["readers"].as_array().unwrap();
                assert!(
                    readers.iter().any(|reader| *reader == audience.to_string()),
                    "{subject}"
                );
            }
            (recalls, opened) = (recalls + stated, opened + file.openings.len());
        }
    }
    assert!(
        subjects.len() > 30 && recalls > 0 && opened > 0,
        "{} {recalls} {opened}",
        subjects.len()
    );
}
