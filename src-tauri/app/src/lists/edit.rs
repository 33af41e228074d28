//! Prepares one change for several products or partners, as an ordinary amendment of each.

use super::types::{RowChange, RowEdit, RowEdits};
use base::error::{ErrorCode, Result};
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::amendment::Lifecycle;
use systems::shared::codes::CountryCode;
use systems::{Payload, Violation};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::{amendment, names};
use workspace::records::compose::PrivateValues;
use workspace::records::details::Change;
use workspace::signing::review::review_changes;

/// As many as one review takes.
const MAX_ROWS: usize = 1_000;
/// The private field in which an import stores a product's country of origin.
const ORIGIN_FIELD: &str = "origin";

enum Outcome {
    /// The amendment, and the value that it replaces.
    Changed(Box<Change>, Option<String>),
    Unchanged,
    PassedOver,
}

/// Previews a change and opens the review that signs it. A value that breaks a rule is the error.
pub(crate) fn review(workspace: &Workspace, subjects: &[Subject], change: &RowChange) -> Result<RowEdits> {
    if subjects.len() > MAX_ROWS {
        let error = ErrorCode::ReviewSize.with("expected", MAX_ROWS);
        return Err(error.with("value", subjects.len()));
    }
    // No rule reads a private field.
    if let RowChange::Origin(code) = change
        && !CountryCode::parse(code).is_ok_and(|parsed| parsed.as_str() == code)
    {
        let violation = Violation {
            rule: "shared.country",
            field: ORIGIN_FIELD.to_owned(),
            values: BTreeMap::new(),
        };
        return Err(violation.into());
    }
    let mut seen = BTreeSet::new();
    let subjects: Vec<&Subject> = subjects.iter().filter(|subject| seen.insert(*subject)).collect();
    let rows = subjects.iter().map(|subject| names::row(workspace, subject));
    let mut rows = rows.collect::<Result<Vec<_>>>()?;
    (workspace.node).with_outbox(|tables| names::refresh_rows(workspace, tables, &mut rows))?;
    let pending = workspace.pending();
    let mut changes = Vec::new();
    let mut edits = RowEdits {
        review: None,
        changed: Vec::new(),
        unchanged: 0,
        passed_over: 0,
    };
    for (subject, row) in subjects.iter().zip(rows) {
        match amend(&pending, subject, change)? {
            Outcome::Changed(amendment, before) => {
                changes.push(*amendment);
                edits.changed.push(RowEdit { row, before });
            }
            Outcome::Unchanged => edits.unchanged += 1,
            Outcome::PassedOver => edits.passed_over += 1,
        }
    }
    if !changes.is_empty() {
        let review = review_changes(workspace, changes)?;
        if let Some(problem) = review.problems.into_iter().next() {
            return Err(problem);
        }
        edits.review = Some(review.review);
    }
    Ok(edits)
}

fn amend(pending: &PendingView<'_>, subject: &Subject, change: &RowChange) -> Result<Outcome> {
    let is_ours = subject.owner() == Some(pending.workspace.party());
    let Some(found) = pending.find(subject)?.filter(|_| is_ours) else {
        return Ok(Outcome::PassedOver);
    };
    let Some(current) = amendment::initial_amendment(&found.entry.state, &found.records) else {
        return Ok(Outcome::PassedOver);
    };
    let mut payload = current.clone();
    let mut private = PrivateValues::new();
    let mut before = None;
    let lifecycle = |archived: bool| {
        if archived {
            Lifecycle::Archived
        } else {
            Lifecycle::Active
        }
    };
    match (change, &mut payload) {
        (RowChange::Hs(code), Payload::ProductAmended(product)) => {
            let product = &mut product.details;
            let digits = code.replace([' ', '.'], "");
            before = product.tariff.clone().or(product.hs.clone());
            product.hs = Some(digits.chars().take(6).collect());
            product.tariff = Some(digits).filter(|digits| digits.len() > 6);
        }
        (RowChange::Origin(code), Payload::ProductAmended(_)) => {
            let stored = amendment::private_fields(pending.workspace, &found.records)?;
            before = stored.get(ORIGIN_FIELD).and_then(|old| old.as_str()).map(str::to_owned);
            if before.as_ref() != Some(code) {
                private.insert(ORIGIN_FIELD.to_owned(), code.as_str().into());
            }
        }
        (RowChange::Country(code), Payload::PartnerAmended(partner)) => {
            let old = std::mem::replace(&mut partner.details.profile.country, code.clone());
            before = Some(old).filter(|old| !old.is_empty());
        }
        (RowChange::Role(role), Payload::PartnerAmended(partner)) => {
            let roles = &mut partner.details.profile.roles;
            if let Err(at) = roles.binary_search(role) {
                roles.insert(at, *role);
            }
        }
        (RowChange::Archived(archived), Payload::ProductAmended(product)) => product.lifecycle = lifecycle(*archived),
        (RowChange::Archived(archived), Payload::PartnerAmended(partner)) => partner.lifecycle = lifecycle(*archived),
        _ => return Ok(Outcome::PassedOver),
    }
    Ok(if payload == current && private.is_empty() {
        Outcome::Unchanged
    } else {
        Outcome::Changed(Box::new((payload, private)), before)
    })
}
