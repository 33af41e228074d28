//! The calls of the move into an alliance.

use super::types::{MovePreview, MoveStatus};
use super::{archive, plan, request};
use base::error::Result;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// Rehearse the move of this ledger into an alliance. Nothing is sent or changed.
    fn move_preview(
        workspace: &Workspace,
        /// The alliance's invitation file, in base64.
        invitation: String,
    ) -> Result<MovePreview> {
        plan::preview(workspace, &request::parse_invitation(&invitation)?)
    }

    /// Apply to an alliance, and move there with all data once admitted. It goes on whenever the keys are unlocked.
    fn move_start(
        workspace: &Workspace,
        /// As in `move-preview`.
        invitation: String,
        /// Whom the operators can call.
        #[ts(optional)]
        contact: Option<String>,
    ) -> Result<MoveStatus> {
        request::start(workspace, invitation, contact)?;
        request::status(workspace)
    }

    /// Where the move into an alliance stands.
    fn move_status(workspace: &Workspace) -> Result<MoveStatus> {
        request::status(workspace)
    }

    /// After a move, give the validators all finished business too. It goes on whenever the keys are unlocked.
    fn move_bring_all(workspace: &Workspace) -> Result<MoveStatus> {
        archive::bring_all(workspace)?;
        request::status(workspace)
    }

    /// Stop a move that has not ended. The validators keep the records that they have.
    fn move_cancel(workspace: &Workspace) -> Result<MoveStatus> {
        request::cancel(workspace)?;
        request::status(workspace)
    }
);
