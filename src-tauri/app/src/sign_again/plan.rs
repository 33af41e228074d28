//! Decides which rejected records can be replaced: those that pass all checks, and build on none that does not.

use super::copy::{Copier, Replacement};
use super::original::Original;
use super::references::Successors;
use base::error::{ErrorCode, Result, UserError};
use ledger::{Hash, Record, Subject};
use std::collections::{BTreeMap, BTreeSet};
use systems::parts::is_part_kind;
use trade::marketplace::dates::OFFER_OVER;
use workspace::hooks;
use workspace::open_ledger::Workspace;
use workspace::roles::guard::check_with_role;
use workspace::signing::guards;

/// Why records stay rejected, by their ids.
pub(super) type Problems = BTreeMap<Hash, UserError>;

/// The replacements in order. All other records get an entry in `problems`.
pub(super) fn replacements<'a>(
    workspace: &'a Workspace,
    originals: &'a [Original],
    successors: &Successors,
    problems: &mut Problems,
) -> Result<Vec<Replacement<'a>>> {
    // A draft counts on those before it, so all are made anew until none fails.
    loop {
        hold_back_parts(originals, problems);
        let known = problems.len();
        let mut copier = Copier::new(workspace, successors);
        let mut replacements = Vec::new();
        for original in originals {
            let replacement = match original.needs.iter().any(|id| problems.contains_key(id)) {
                _ if problems.contains_key(&original.id()) => continue,
                true => Err(ErrorCode::RejectedDepends.into()),
                false => copier.replace(original),
            };
            match replacement {
                Ok(replacement) => replacements.push(replacement),
                Err(problem) => problems.extend([(original.id(), problem)]),
            }
        }
        check(workspace, &replacements, problems)?;
        if problems.len() == known {
            return Ok(replacements);
        }
    }
}

/// The parts of a large document are signed only with a record that uses them.
fn hold_back_parts(originals: &[Original], problems: &mut Problems) {
    let mut needed: BTreeSet<&Hash> = BTreeSet::new();
    for original in originals.iter().rev() {
        if is_part_kind(original.record().kind()) && !needed.contains(&original.id()) {
            problems
                .entry(original.id())
                .or_insert_with(|| ErrorCode::RejectedDepends.into());
        }
        if !problems.contains_key(&original.id()) {
            needed.extend(&original.needs);
        }
    }
}

/// Adds the problems that do not merely follow from an earlier one.
fn check(workspace: &Workspace, replacements: &[Replacement<'_>], problems: &mut Problems) -> Result<()> {
    let records: Vec<Record> = replacements.iter().map(|new| new.record.clone()).collect();
    let fields = Vec::from_iter(replacements.iter().map(|new| new.fields.clone()));
    let mut refusals = guards::refusals(workspace, &records, &fields)?;
    let mut unsettled: BTreeSet<&Subject> = BTreeSet::new();
    for (at, (replacement, outcome)) in replacements
        .iter()
        .zip(check_with_role(workspace, &records)?)
        .enumerate()
    {
        let Replacement { original, record, .. } = replacement;
        let problem = match outcome {
            Err(violation) => Some(UserError::from(violation)),
            Ok(()) if is_part_kind(record.kind()) => None,
            // A quotation was still open when it was first signed. Home names a credit note whose number is taken.
            Ok(()) => hooks::check(workspace, record, &records[..at])?
                .filter(|problem| problem.code != OFFER_OVER && problem.code != ErrorCode::BillingNumberTaken),
        };
        let Some(problem) = problem.or_else(|| refusals.remove(&at)) else {
            continue;
        };
        if !record
            .subjects()
            .iter()
            .chain(record.reads())
            .any(|subject| unsettled.contains(subject))
        {
            problems.insert(original.id(), problem);
        }
        unsettled.extend(original.creates.iter().chain(record.seen().keys()));
    }
    Ok(())
}
