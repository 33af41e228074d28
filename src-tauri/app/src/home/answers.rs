//! Derives the answers that we owe or await on a subject, and the systems' other notes on it.

use base::error::Result;
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, KindId, SubjectType};
use trade::consumers::is_shop_subject;
use trade::payables::owed_on;
use workspace::hooks;
use workspace::hooks::home_entries::entry_with_party;
use workspace::hooks::system::{HomeColumn, Viewer};
use workspace::hooks::traits::DerivationHooks;
use workspace::query::names::display_name;
use workspace::query::view_types::View;
use workspace::read_model::Derivation;
use workspace::reads::Lookups;

/// Asks all systems. Each declares in its own derivation when the time changes what it answers.
pub(crate) struct Answers;

impl DerivationHooks for Answers {
    fn derived_types(&self) -> &'static [SubjectType] {
        &[
            SubjectType::Order,
            SubjectType::Invoice,
            SubjectType::Contract,
            SubjectType::Dispute,
            SubjectType::Filing,
            SubjectType::Inquiry,
            SubjectType::Guarantee,
            SubjectType::Finance,
        ]
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        let Derivation { workspace, row, .. } = *derivation;
        // An invoice that was never written, or a penalty that was never paid, stays due.
        let can_lapse = !matches!(row.subject_type(), SubjectType::Order | SubjectType::Contract);
        if !derivation.is_open()
            || (can_lapse && derivation.is_dormant())
            || is_shop_subject(derivation.pending, derivation.subject)?
        {
            return Ok(());
        }
        let Some(view) = derivation.view()? else { return Ok(()) };
        let us = PartyRef::Party(workspace.party());
        for owed in hooks::pending_actions(workspace, view) {
            derivation.expire_after_each(&owed.until);
            let (code, other, column) = match (owed.by == us, owed.to == us) {
                (true, _) => ("answer-owed", &owed.to, HomeColumn::Now),
                (_, true) => ("answer-awaited", &owed.by, HomeColumn::Waiting),
                // We are involved, but the answer is owed between other parties.
                _ => continue,
            };
            if owed.by == us && is_refused(derivation, view, owed.kind)? {
                continue;
            }
            // A deposit or money on account pays an invoice without a report.
            if owed.kind == KindId::InvoicePaid
                && owed_on(derivation.pending, derivation.subject)?.is_some_and(|open| open <= 0)
            {
                continue;
            }
            let mut entry = entry_with_party(code, row, owed.until, display_name(workspace, other)?);
            entry.values.insert("kind".to_owned(), owed.kind.name().to_owned());
            derivation.add_task(column, entry);
        }
        for note in hooks::home_notes(workspace, view, &workspace.party()) {
            derivation.expire_after_each(&note.until);
            let mut entry = entry_with_party(note.code, row, note.until, display_name(workspace, &note.party)?);
            entry
                .names
                .extend(note.values.into_iter().map(|(name, text)| (name.to_owned(), text)));
            derivation.add_task(note.column, entry);
        }
        Ok(())
    }
}

/// Whether the subject's page refuses us this step for now. What stands in its way is another task.
fn is_refused(derivation: &Derivation<'_>, view: &View, kind: KindId) -> Result<bool> {
    let workspace = derivation.workspace;
    let us = workspace.party();
    let actions = Lookups::run(|lookups| {
        let viewer = Viewer {
            workspace,
            us,
            is_owner: derivation.subject.owner() == Some(us),
            lookups,
        };
        hooks::available_actions(view, &viewer)
    })?;
    let action = actions.into_iter().find(|(offered, _)| *offered == kind);
    Ok(action.is_some_and(|(_, refusal)| refusal.is_some()))
}
