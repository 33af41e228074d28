//! The calls of `query`.

use super::parties;
use super::party_types::PartyChoices;
use crate::calls;
use crate::open_ledger::Workspace;
use base::error::Result;
use systems::parties::view::PartyView;

calls!(
    /// All parties, and all partners that are not archived.
    fn parties(
        workspace: &Workspace,
        /// Leaves out the partners.
        #[ts(optional)]
        members: Option<bool>,
    ) -> Result<Vec<PartyView>> {
        parties::all(workspace, members == Some(true))
    }

    /// Searches all firms for a picker.
    fn party_choices(
        workspace: &Workspace,
        /// Words of a name or number, a did:key or a subject; empty for the first firms by name.
        text: String,
        /// Leaves out the partners that are linked to no member.
        #[ts(optional)]
        with_key: Option<bool>,
    ) -> Result<PartyChoices> {
        parties::choices(workspace, &text, with_key == Some(true))
    }
);
