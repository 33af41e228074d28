//! Finds our positions (the financings, loans and guarantees that we give) whose figures are in doubt, because a
//! correction has been asked for and is not made yet. The result is `None`, never an empty list, if there are none.

use super::book::obligors;
use crate::lending::roles::TYPES;
use base::error::{ErrorCode, Result};
use std::collections::BTreeSet;
use systems::HasSubjectType;
use systems::shared::goods::PartyRef;
use workspace::query::names::{number_of, resolve};
use workspace::query::pending::PendingView;
use workspace::signing::consent::UNDER_CORRECTION;

/// The numbers of the positions under correction, or with `firm` only of those that the firm owes. Closed positions
/// are included, because the mistake may be what closed them.
pub(crate) fn numbers(pending: &PendingView<'_>, firm: Option<&PartyRef>) -> Result<Option<Vec<String>>> {
    let workspace = pending.workspace;
    let mut positions = BTreeSet::new();
    let mut found = BTreeSet::new();
    for (id, _) in UNDER_CORRECTION.targets(workspace, "")? {
        if let Some(record) = workspace
            .node
            .known_record(&id.parse().map_err(|_| ErrorCode::BadRecord)?)?
        {
            let subjects = record.subjects().iter();
            positions.extend(
                subjects
                    .filter(|subject| TYPES.contains(&subject.subject_type()))
                    .cloned(),
            );
        }
    }
    for position in &positions {
        let sides = pending
            .view(position)?
            .and_then(|view| obligors(&view, &workspace.party()));
        let Some((borrower, debtor)) = sides else { continue };
        // A financed invoice is owed by two firms: its seller as the borrower, and its buyer as the debtor.
        for obligor in std::iter::once(borrower).chain(debtor) {
            let obligor = resolve(workspace, &obligor)?;
            if firm.is_none_or(|firm| *firm == obligor) {
                found.insert(number_of(position));
            }
        }
    }
    Ok((!found.is_empty()).then(|| Vec::from_iter(found)))
}
