//! The calls of `sealed`.

use super::types::{ErasureLine, ErasurePreview, FieldId};
use base::error::Result;
use base::logging::run_logged;
use ledger::Subject;
use systems::parties::records::ContactPerson;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// What erasing a person would destroy, and who holds copies.
    fn erase_preview(
        workspace: &Workspace,
        /// Our own party, or one of our partners.
        subject: Subject,
        /// The name of one of its contact persons, present or former; none: the partner itself.
        #[ts(optional)]
        contact: Option<String>,
        /// Which of several contact persons of that name, as the profile has it; none: all of them.
        #[ts(optional)]
        person: Option<ContactPerson>,
    ) -> Result<ErasurePreview> {
        super::preview_erasure(workspace, &subject, contact.as_deref(), person.as_ref())
    }

    /// Erase a person here, and ask all who hold copies to do so. Irreversible.
    fn erase(
        workspace: &Workspace,
        /// As in `erase-preview`.
        subject: Subject,
        /// As in `erase-preview`.
        #[ts(optional)]
        contact: Option<String>,
        /// As in `erase-preview`.
        #[ts(optional)]
        person: Option<ContactPerson>,
        /// Those of the preview's mentions that are destroyed too.
        mentions: Vec<FieldId>,
    ) -> Result<Vec<ErasureLine>> {
        run_logged("erase", || {
            super::erase(workspace, &subject, contact.as_deref(), person.as_ref(), mentions)
        })
    }

    /// All erasures with their receipts, newest first.
    fn erasures(workspace: &Workspace) -> Result<Vec<ErasureLine>> {
        super::erasure_lines(workspace)
    }
);
