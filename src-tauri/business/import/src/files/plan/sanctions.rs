//! Warns in the report of an import that a firm in it resembles an entry of a sanctions list.

use super::ImportPlan;
use crate::files::documents::signing::changes_of;
use crate::files::types::ImportNote;
use base::error::Result;
use base::i18n::{Language, translate};
use customs::sanctions::concerned::add_concerned;
use customs::sanctions::query::screen_firms;
use std::collections::BTreeSet;
use systems::Payload;
use workspace::open_ledger::Workspace;
use workspace::query::names::subject_of;
use workspace::records::compose::PrivateValues;

/// Screens the firms of every document that the plan will sign, and puts a note first for each name with an open hit.
/// These are the hits that stop nothing, such as that of a new partner: the guard has refused the other rows.
pub(super) fn with_warnings(workspace: &Workspace, mut plan: ImportPlan, language: Language) -> Result<ImportPlan> {
    let screening = screen_firms(workspace, |firms, pending| {
        let mut add = |payload: &Payload, private: Option<&PrivateValues>| -> Result<()> {
            if let Some(partner) = payload.partner() {
                firms.stated.extend(partner.profile.name.texts().map(str::to_owned));
            }
            if let Payload::LotMade(lot) = payload
                && let Some(maker) = &lot.maker
            {
                firms.add(pending, &subject_of(maker))?;
            }
            add_concerned(firms, pending, payload, private)
        };
        for document in plan.documents.iter().flat_map(|documents| &documents.ready) {
            for (payload, private) in changes_of(workspace, std::slice::from_ref(document))? {
                add(&payload, Some(&private))?;
            }
        }
        Ok(())
    })?;
    let mut seen = BTreeSet::new();
    let hits = screening
        .open_hits()
        .into_iter()
        .filter(|hit| seen.insert(hit.name.clone()));
    let notes = hits.map(|hit| ImportNote {
        code: "import.sanctions-hit".to_owned(),
        reason: translate(
            language,
            "import.sanctions-hit",
            &[("screened", &hit.name), ("listed", &hit.listed), ("list", &hit.list)],
        ),
        value: hit.name,
    });
    plan.report.notes.splice(..0, notes);
    Ok(plan)
}
