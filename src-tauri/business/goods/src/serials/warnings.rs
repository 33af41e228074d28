//! The warnings about serials that the owner of a lot publishes for buyers and customs (protocol section 34).

use super::types::LotWarnings;
use crate::publications::{self, Publication};
use crate::supply_chain::links;
use base::error::Result;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeSet;
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::records::details::{Merge, MergeRules};
use workspace::records::shape::Shape;

/// Serials of a lot that a buyer should not accept as they are. A long list is split over several keys.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct SerialWarnings {
    /// Made, and found on more than one label.
    pub copied: BTreeSet<String>,
    /// Made, and destroyed since.
    pub destroyed: BTreeSet<String>,
    /// Found on a label, but never made.
    pub never_made: BTreeSet<String>,
}

impl Publication for SerialWarnings {
    const TOPIC: &'static str = "serial-warnings";
    // Colleagues' concurrent edits merge serial by serial in each set. A withdrawn part (null) counts as empty sets.
    const MERGE: Merge = Merge::Custom(&MergeRules {
        to_fields: |value| if value.is_null() { json!({}) } else { value },
        ..MergeRules::of(Shape::Group(&[
            ("copied", Shape::Set),
            ("destroyed", Shape::Set),
            ("never_made", Shape::Set),
        ]))
    });
}

impl FromIterator<Self> for SerialWarnings {
    fn from_iter<I: IntoIterator<Item = Self>>(parts: I) -> Self {
        let mut all = Self::default();
        for part in parts {
            all.copied.extend(part.copied);
            all.destroyed.extend(part.destroyed);
            all.never_made.extend(part.never_made);
        }
        all
    }
}

/// All current warnings of a lot, or of an item that we know only from its disclosure.
pub fn read(workspace: &Workspace, lot: &Subject) -> Result<SerialWarnings> {
    let parts = publications::read::<SerialWarnings>(workspace, lot)?;
    Ok(parts.into_values().collect())
}

/// The warnings of a lot as the screens show them; none if we do not know it.
pub(crate) fn of_lot(workspace: &Workspace, lot: &Subject) -> Result<LotWarnings> {
    let warnings = match workspace.confirmed_state(lot)? {
        Some(_) => read(workspace, lot)?,
        None => SerialWarnings::default(),
    };
    Ok(LotWarnings {
        lot: lot.clone(),
        copied: warnings.copied.into_iter().collect(),
        destroyed: warnings.destroyed.into_iter().collect(),
        never_made: warnings.never_made.into_iter().collect(),
    })
}

/// The warnings of these lots, and of the lots of these items. Lots without warnings are left out.
pub fn of_goods<'a>(workspace: &Workspace, goods: impl Iterator<Item = &'a Subject>) -> Result<Vec<LotWarnings>> {
    let mut lots = BTreeSet::new();
    for subject in goods {
        if subject.is_a(SubjectType::Item)
            && let Some((lot, _)) = links::unit_of(workspace, subject)?
        {
            lots.insert(lot);
        } else {
            lots.insert(subject.clone());
        }
    }
    let all = lots.iter().map(|lot| of_lot(workspace, lot));
    let mut all = all.collect::<Result<Vec<_>>>()?;
    all.retain(|lot| !(lot.copied.is_empty() && lot.destroyed.is_empty() && lot.never_made.is_empty()));
    Ok(all)
}
