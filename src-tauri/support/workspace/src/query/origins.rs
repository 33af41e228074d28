//! Follows the links of goods to the lots and products that they derive from.

use crate::open_ledger::Workspace;
use base::error::Result;
use ledger::Subject;
use std::collections::{BTreeSet, VecDeque};
use systems::shared::reservation::expand;
use systems::{HasSubjectType, SubjectType};

/// Returns at most `limit` origins of a subject, nearest first.
pub fn nearest_origins(workspace: &Workspace, subject: &Subject, limit: usize) -> Result<Vec<Subject>> {
    let goods = |subject: &Subject| {
        matches!(
            subject.subject_type(),
            SubjectType::Lot | SubjectType::Item | SubjectType::Product
        )
    };
    let mut seen = BTreeSet::from([subject.clone()]);
    let mut queue = VecDeque::from([subject.clone()]);
    let mut found = Vec::new();
    while let Some(next) = queue.pop_front() {
        let Some(state) = workspace.confirmed_state(&next)? else {
            continue;
        };
        for link in expand(&state, |subject| workspace.confirmed_state(subject))?.links {
            if goods(&link) && found.len() < limit && seen.insert(link.clone()) {
                found.push(link.clone());
                queue.push_back(link);
            }
        }
    }
    Ok(found)
}
