//! Proves that the ledger never takes both a record that has not expired and its copy. A refusal is no proof: whoever
//! holds the record can submit it again, when its turn has come or a subscriber has left.

use super::original::Original;
use base::error::Result;
use ledger::Record;
use node::RejectedRecord;
use systems::credit::state::FinanceStage;
use systems::{HasSubjectType, State, SubjectType};
use workspace::keys::party_state;
use workspace::open_ledger::Workspace;

/// Reads confirmed states only, since a pending record may yet fail.
pub(super) fn excludes_both(workspace: &Workspace, original: &Original, copy: &Record) -> Result<bool> {
    let old = original.record();
    Ok(is_only_ours(workspace, original)
        || are_rivals(original, copy)
        || has_missed_turn(workspace, old)?
        || has_outdated_subscribers(workspace, old, copy)?
        || (old.key() != copy.key() && is_key_revoked(workspace, old)?))
}

/// A record that a partner has returned was sealed there, and on a ledger of our own nobody else hands records in.
pub(super) fn is_only_ours(workspace: &Workspace, original: &Original) -> bool {
    original.rejected.violates(RejectedRecord::RETURNED) && !workspace.is_alliance()
}

/// Whether they create the same subject, take the same turn, or answer a record and its copy.
fn are_rivals(original: &Original, copy: &Record) -> bool {
    let old = original.record();
    original.creates.iter().any(|subject| copy.subjects().contains(subject))
        || old
            .seen()
            .iter()
            .any(|(subject, turn)| copy.seen().get(subject) == Some(turn))
        || old.refers() != copy.refers()
}

fn has_missed_turn(workspace: &Workspace, old: &Record) -> Result<bool> {
    for (subject, seen) in old.seen() {
        if workspace.node.entry(subject)?.is_some_and(|entry| entry.turn > *seen) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// An order or a loan never loses a subscriber, and a financing that is over becomes one again only if both sides agree.
fn has_outdated_subscribers(workspace: &Workspace, old: &Record, copy: &Record) -> Result<bool> {
    for subject in old.subjects() {
        let state = workspace.confirmed_state(subject)?;
        let is_outdated = match (subject.subject_type(), state.as_deref()) {
            (SubjectType::Order | SubjectType::Loan, state) => {
                let named = workspace.node.withheld_subscribers(subject, state.is_some())?;
                let subscribers = named.as_deref().or(state.map(State::subscribers)).unwrap_or_default();
                subscribers
                    .iter()
                    .any(|new| copy.subjects().contains(new) && !old.subjects().contains(new))
            }
            (_, Some(State::Finance(finance))) => {
                matches!(finance.stage, FinanceStage::Repaid | FinanceStage::Ended)
                    && !copy.subjects().contains(subject)
            }
            _ => false,
        };
        if is_outdated {
            return Ok(true);
        }
    }
    Ok(false)
}

fn is_key_revoked(workspace: &Workspace, old: &Record) -> Result<bool> {
    Ok(party_state(workspace, old.party())?.is_some_and(|party| {
        let newest = party.keys.iter().rfind(|mandate| mandate.key == *old.key());
        newest.is_some_and(|mandate| mandate.revoked.is_some())
    }))
}
