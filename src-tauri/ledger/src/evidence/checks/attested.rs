//! The checks of evidence for an audience, in the order of section 25.

use std::collections::BTreeSet;

use serde::Deserialize;

use super::{CheckFn, CheckResult, Requirements, ensure};
use crate::evidence::disclosure::Disclosure;
use crate::evidence::{Evidence, ShownRecord};
use crate::hash::Hash;
use crate::mandate::Entry;

/// A check of form 3.
#[derive(Clone, Copy)]
pub(super) enum Step {
    /// The same as in section 10.
    Shared(CheckFn),
    /// It reads the statement.
    Stated(fn(&Disclosure, &Evidence, &Requirements<'_>) -> CheckResult),
}

/// The checks after *canonical bytes*, with their names.
pub(super) const CHECKS: [(&str, Step); 10] = [
    ("signature", Step::Shared(super::check_signatures)),
    ("mandate", Step::Stated(check_mandates)),
    ("inclusion", Step::Shared(super::check_inclusion)),
    ("history", Step::Shared(super::check_history)),
    ("quorum", Step::Shared(super::check_quorum)),
    ("network", Step::Shared(super::check_network)),
    ("attestation", Step::Stated(check_attestation)),
    ("completeness", Step::Stated(check_completeness)),
    ("freshness", Step::Stated(check_freshness)),
    ("openings", Step::Shared(super::check_openings)),
];

fn check_mandates(file: &Disclosure, proofs: &Evidence, _: &Requirements<'_>) -> CheckResult {
    let mandates = &file.statement.mandates;
    for ShownRecord { height, record, .. } in &file.records {
        let id = record.id();
        let header = proofs
            .header(*height)
            .ok_or_else(|| format!("no header of height {height} for record {id}"))?;
        let found = mandates.binary_search_by_key(record.party(), |one| one.party);
        let keys = found.ok().into_iter().flat_map(|at| &mandates[at].keys);
        let holds = keys
            .filter_map(|entry| Entry::deserialize(entry).ok())
            .any(|entry| entry.holds(record.key(), record.party(), record.kind(), *height, header.time));
        ensure(holds, || format!("the key of record {id} had no mandate"))?;
    }
    Ok(())
}

fn check_attestation(file: &Disclosure, proofs: &Evidence, _: &Requirements<'_>) -> CheckResult {
    let set = proofs.validators(file.head.height);
    let statement = file.statement.hash().map_err(|error| error.to_string())?;
    let weight = file.attestation.weight(&file.head, set, &statement);
    let weight = weight.map_err(|error| format!("the statement is not the attested one: {error}"))?;
    ensure(set.is_quorum(weight), || {
        "the statement's signers have not more than two thirds of the weight".into()
    })
}

fn check_completeness(file: &Disclosure, _: &Evidence, _: &Requirements<'_>) -> CheckResult {
    let mut ids: Vec<Hash> = file.records.iter().map(|shown| shown.record.id()).collect();
    ids.sort_unstable();
    ensure(ids == file.statement.records, || {
        "the records are not those that the statement lists".into()
    })?;
    let heights: BTreeSet<u64> = file.records.iter().map(|shown| shown.height).collect();
    file.blocks.iter().try_for_each(|block| {
        let height = block.header.height;
        ensure(heights.contains(&height), || {
            format!("block {height} holds no record of the file")
        })
    })
}

fn check_freshness(file: &Disclosure, proofs: &Evidence, requirements: &Requirements<'_>) -> CheckResult {
    super::check_freshness(proofs, requirements)?;
    let changed = file.statement.changed;
    ensure(changed <= file.head.height, || {
        format!("the statement reflects block {changed}, which is after the head")
    })
}
