//! The checks that verify an evidence file, one function each, in the order of section 10.

use std::collections::{BTreeMap, BTreeSet};

use super::disclosure::Disclosure;
use super::{AsOf, Evidence, ShownRecord, ShownSubject, Trust};
use crate::anchor::Anchor;
use crate::attestation::Attestation;
use crate::block::DocumentError;
use crate::hash::Hash;
use crate::ids::{Subject, Time};
use crate::{history, mandate, set_change};

mod attested;

/// The verifier's trusted anchors and freshness requirement.
pub(super) struct Requirements<'a> {
    pub(super) trust: &'a Trust,
    pub(super) not_before: Option<u64>,
}

/// The error is English text for logs; the UI translates by the check's name.
pub(super) type CheckResult = Result<(), String>;

type CheckFn = fn(&Evidence, &Requirements<'_>) -> CheckResult;

/// The checks after *canonical bytes*, with their names.
const CHECKS: [(&str, CheckFn); 11] = [
    ("signature", check_signatures),
    ("mandate", check_mandates),
    ("inclusion", check_inclusion),
    ("history", check_history),
    ("quorum", check_quorum),
    ("network", check_network),
    ("completeness", check_completeness),
    ("closure", check_closure),
    ("state", check_states),
    ("freshness", check_freshness),
    ("openings", check_openings),
];

/// An evidence file that has passed every check; only [`run`] can construct one.
pub(super) struct VerifiedEvidence(Evidence, Option<Attestation>);

impl VerifiedEvidence {
    /// The file; of form 3, the members that all forms share.
    pub(super) const fn file(&self) -> &Evidence {
        &self.0
    }

    /// The attestation, if the file is of form 3.
    pub(super) const fn attestation(&self) -> Option<&Attestation> {
        self.1.as_ref()
    }
}

/// The failed check, and those that passed before it.
pub(super) struct CheckFailure {
    pub(super) passed: Vec<&'static str>,
    pub(super) name: &'static str,
    pub(super) reason: String,
    /// The file's head, if it could be parsed.
    pub(super) head: Option<AsOf>,
}

const FIRST_CHECK: &str = "canonical bytes";

/// Runs the checks of the file's form in order until one fails.
pub(super) fn run(
    bytes: &[u8],
    requirements: &Requirements<'_>,
) -> Result<(VerifiedEvidence, Vec<&'static str>), CheckFailure> {
    let malformed = |error: DocumentError| CheckFailure {
        passed: Vec::new(),
        name: FIRST_CHECK,
        reason: error.to_string(),
        head: None,
    };
    if Disclosure::is_form(bytes) {
        let file = Disclosure::parse(bytes).map_err(malformed)?;
        let proofs = file.proofs();
        let passed = run_in_order(&proofs, requirements, &attested::CHECKS, |step| match step {
            attested::Step::Shared(check) => check(&proofs, requirements),
            attested::Step::Stated(check) => check(&file, &proofs, requirements),
        })?;
        return Ok((VerifiedEvidence(proofs, Some(file.attestation)), passed));
    }
    let file = Evidence::parse(bytes).map_err(malformed)?;
    let passed = run_in_order(&file, requirements, &CHECKS, |check| check(&file, requirements))?;
    Ok((VerifiedEvidence(file, None), passed))
}

/// Runs the checks after the first and returns the names of all that passed.
fn run_in_order<C: Copy>(
    file: &Evidence,
    requirements: &Requirements<'_>,
    checks: &[(&'static str, C)],
    run_one: impl Fn(C) -> CheckResult,
) -> Result<Vec<&'static str>, CheckFailure> {
    let mut passed = vec![FIRST_CHECK];
    for &(name, check) in checks {
        if name == "network" && !matches!(requirements.trust, Trust::Expect(_)) {
            continue;
        }
        if let Err(reason) = run_one(check) {
            return Err(CheckFailure {
                passed,
                name,
                reason,
                head: Some(super::report::as_of(file)),
            });
        }
        passed.push(name);
    }
    Ok(passed)
}

/// Returns whether a file without records proves its subjects' current states in the anchor's network.
pub(super) fn proves_states(file: &Evidence, anchor: &Anchor) -> bool {
    let trust = Trust::Expect(anchor.clone());
    let requirements = Requirements {
        trust: &trust,
        not_before: None,
    };
    let checks: [CheckFn; 4] = [check_quorum, check_network, check_index, check_states];
    let is_bare = file.records.is_empty() && file.blocks.is_empty() && file.openings.is_empty();
    is_bare && checks.iter().all(|check| check(file, &requirements).is_ok())
}

fn ensure(good: bool, reason: impl FnOnce() -> String) -> CheckResult {
    if good { Ok(()) } else { Err(reason()) }
}

fn check_signatures(file: &Evidence, _: &Requirements<'_>) -> CheckResult {
    for shown in &file.records {
        shown
            .record
            .verify_signature()
            .map_err(|error| format!("record {}: {error}", shown.record.id()))?;
    }
    Ok(())
}

fn check_mandates(file: &Evidence, _: &Requirements<'_>) -> CheckResult {
    for ShownRecord { height, record, .. } in &file.records {
        let id = record.id();
        let header = file
            .header(*height)
            .ok_or_else(|| format!("no header of height {height} for record {id}"))?;
        let subject = Subject::party(record.party());
        let state = file
            .state(&subject)
            .ok_or_else(|| format!("no state of {subject} for record {id}"))?;
        let holds = mandate::holds(
            state.value(),
            record.key(),
            record.party(),
            record.kind(),
            *height,
            header.time,
        );
        ensure(holds, || format!("the key of record {id} had no mandate"))?;
    }
    Ok(())
}

fn check_inclusion(file: &Evidence, _: &Requirements<'_>) -> CheckResult {
    for shown in &file.records {
        let included = file.header(shown.height).is_some_and(|header| {
            shown
                .inclusion_proof(header.records_count)
                .verify(&shown.record.leaf(), &header.records_root)
        });
        ensure(included, || {
            format!("record {} is not in block {}", shown.record.id(), shown.height)
        })?;
    }
    Ok(())
}

fn check_history(file: &Evidence, _: &Requirements<'_>) -> CheckResult {
    let head = &file.head;
    for block in &file.blocks {
        let height = block.header.height;
        let in_history = height < head.height
            && history::verify(
                &block.header.id(),
                height - 1,
                head.height - 1,
                &block.path,
                &head.history_root,
            );
        ensure(in_history, || format!("block {height} is not before the head"))?;
    }
    Ok(())
}

fn check_quorum(file: &Evidence, _: &Requirements<'_>) -> CheckResult {
    let head = &file.head;
    ensure(file.genesis.network() == head.network, || {
        "the head is of another network than the genesis".into()
    })?;
    let blocks = file.blocks.iter().map(|block| &block.header);
    let mut headers = blocks.chain(file.sets.iter().map(|change| &change.header));
    ensure(headers.all(|header| header.network == head.network), || {
        "a block is of another network".into()
    })?;
    let records = file.records.iter().all(|shown| shown.record.network() == head.network);
    ensure(records, || "a record is of another network".into())?;
    let set = set_change::verify_chain(&file.genesis, &file.sets, head)?;
    file.commit.verify(head, set).map_err(|error| error.to_string())?;
    sets_of_blocks(file)
}

/// Checks that each block names the set implied by the changes. Otherwise a file could withhold a set change together
/// with its reversal.
fn sets_of_blocks(file: &Evidence) -> CheckResult {
    let first = file.genesis.validators().hash();
    for block in &file.blocks {
        let height = block.header.height;
        let named = block.header.validators;
        let change = file.change_below(height);
        // `last_set` has verified that this is the hash of the change's set.
        let expected = change.map_or(first, |change| change.header.next_validators);
        ensure(named == expected, || {
            format!("block {height} names other validators than the changes shown")
        })?;
    }
    Ok(())
}

fn check_network(file: &Evidence, requirements: &Requirements<'_>) -> CheckResult {
    match requirements.trust {
        Trust::Expect(anchor) => ensure(anchor.network() == file.head.network, || {
            "not the network that was expected".into()
        }),
        Trust::Nothing | Trust::Pinned(_) => Ok(()),
    }
}

fn check_index(file: &Evidence, _: &Requirements<'_>) -> CheckResult {
    file.subjects
        .iter()
        .try_for_each(|shown| verify_index_proof(file, shown))
}

/// Verifies a subject's presence or absence proof against the index root.
fn verify_index_proof(file: &Evidence, shown: &ShownSubject) -> CheckResult {
    let subject = &shown.subject;
    let root = &file.head.index_root;
    let key = subject.index_key();
    match &shown.present {
        None => ensure(shown.proof.verify_absence(root, &key), || {
            format!("{subject} is not proved absent")
        }),
        Some((value, _)) => ensure(shown.proof.verify_presence(root, &key, &value.hash()), || {
            format!("{subject} is not in the index")
        }),
    }
}

fn check_completeness(file: &Evidence, _: &Requirements<'_>) -> CheckResult {
    let mut records_by_subject: BTreeMap<&Subject, Vec<&ShownRecord>> =
        file.subjects.iter().map(|shown| (&shown.subject, Vec::new())).collect();
    let mut ids = BTreeSet::new();
    let mut heights = BTreeSet::new();
    for shown in &file.records {
        let id = shown.record.id();
        ensure(ids.insert(id), || format!("record {id} appears twice"))?;
        heights.insert(shown.height);
        let mut listed = false;
        for subject in shown.record.subjects() {
            if let Some(records) = records_by_subject.get_mut(subject) {
                records.push(shown);
                listed = true;
            }
        }
        ensure(listed, || format!("record {id} writes no subject of the file"))?;
    }
    for block in &file.blocks {
        let height = block.header.height;
        ensure(heights.contains(&height), || {
            format!("block {height} holds no record of the file")
        })?;
    }
    for shown in &file.subjects {
        verify_index_proof(file, shown)?;
        let subject = &shown.subject;
        let records = records_by_subject.get(subject).map(Vec::as_slice).unwrap_or_default();
        let Some((value, _)) = &shown.present else {
            ensure(records.is_empty(), || format!("{subject} is absent and has a record"))?;
            continue;
        };
        let ids: Vec<Hash> = records.iter().map(|shown| shown.record.id()).collect();
        let count = u64::try_from(ids.len()) == Ok(value.count);
        ensure(count, || {
            format!("{subject} has {} records, {} are shown", value.count, ids.len())
        })?;
        ensure(history::root(&ids) == value.records, || {
            format!("{subject} has other records")
        })?;
        let last = records.iter().map(|shown| shown.height).max();
        ensure(last == Some(value.changed), || {
            format!("{subject} changed in another block")
        })?;
    }
    Ok(())
}

fn check_closure(file: &Evidence, _: &Requirements<'_>) -> CheckResult {
    let listed: BTreeMap<&Subject, _> = file
        .subjects
        .iter()
        .map(|shown| (&shown.subject, &shown.present))
        .collect();
    let mut authors: BTreeMap<&Subject, BTreeSet<Subject>> = BTreeMap::new();
    for shown in &file.records {
        for subject in shown.record.subjects() {
            authors
                .entry(subject)
                .or_default()
                .insert(Subject::party(shown.record.party()));
        }
    }
    let mut needed = BTreeSet::from([file.about.clone()]);
    let mut waiting = vec![file.about.clone()];
    while let Some(subject) = waiting.pop() {
        let Some(present) = listed.get(&subject) else {
            return Err(format!("{subject} is missing"));
        };
        let Some((_, state)) = present else {
            ensure(subject == file.about, || format!("{subject} is absent"))?;
            continue;
        };
        for next in state.links().iter().chain(authors.get(&subject).into_iter().flatten()) {
            if needed.insert(next.clone()) {
                waiting.push(next.clone());
            }
        }
    }
    let extra = file.subjects.iter().find(|shown| !needed.contains(&shown.subject));
    extra.map_or(Ok(()), |shown| Err(format!("{} does not belong", shown.subject)))
}

fn check_states(file: &Evidence, _: &Requirements<'_>) -> CheckResult {
    for shown in &file.subjects {
        let same = shown
            .present
            .as_ref()
            .is_none_or(|(value, state)| state.hash() == value.state);
        ensure(same, || format!("{} has another state", shown.subject))?;
    }
    Ok(())
}

fn check_freshness(file: &Evidence, requirements: &Requirements<'_>) -> CheckResult {
    let head = &file.head;
    if let Some(height) = requirements.not_before {
        ensure(head.height >= height, || {
            format!("the head is block {}, before {height}", head.height)
        })?;
    }
    let latest: Option<Time> = file.blocks.iter().map(|block| block.header.time).max();
    ensure(latest.is_none_or(|time| head.time >= time), || {
        "a block is later than the head".into()
    })
}

fn check_openings(file: &Evidence, _: &Requirements<'_>) -> CheckResult {
    let records: BTreeMap<Hash, &ShownRecord> = file.records.iter().map(|shown| (shown.record.id(), shown)).collect();
    for opening in &file.openings {
        let commits = records
            .get(&opening.record)
            .map(|shown| shown.record.commits())
            .unwrap_or_default();
        let opens = commits.iter().any(|commitment| opening.opens(commitment));
        ensure(opens, || {
            format!(
                "`{}` does not open a commitment of record {}",
                opening.name, opening.record
            )
        })?;
    }
    Ok(())
}
