//! Names the firms and goods of other ledgers in our own subjects and sealed details.
//!
//! A firm gets a new party id when it moves to another ledger. Our notes about it stay under the first id that we knew.

use base::error::{ErrorCode, Result};
use ledger::{Hash, Party, Subject};
use systems::SubjectType;
use workspace::alias::{Alias, as_before};
use workspace::open_ledger::Workspace;
use workspace::records::details::{self, Change};

/// One of our subjects.
pub fn own_subject(workspace: &Workspace, subject_type: SubjectType, number: &str) -> Result<Subject> {
    subject_type
        .subject(&workspace.party(), number)
        .map_err(|_| ErrorCode::BadSubject.with("value", number))
}

/// The subject under which we keep details about an id of another ledger. It is a hash, so that it does not reveal the
/// id.
pub fn foreign_key(workspace: &Workspace, id: &str) -> Result<Subject> {
    let hash = Hash::of(as_before(workspace, &format!("{} {id}", workspace.party()))?.as_bytes());
    own_subject(workspace, SubjectType::Foreign, &hash.to_string())
}

/// The party id under which we first received a firm's files, if the firm has changed its party since.
pub fn first_party(workspace: &Workspace, party: &Party) -> Result<Option<Party>> {
    let alias = details::read::<Alias>(workspace, &foreign_key(workspace, &party.to_string())?)?;
    Ok(alias.map(|alias| alias.party))
}

/// The record that notes `first` as the [`first_party`] of `party`.
pub fn first_party_change(workspace: &Workspace, party: &Party, first: Party) -> Result<Change> {
    details::change(
        workspace,
        &foreign_key(workspace, &party.to_string())?,
        &Alias { party: first },
    )
}

/// Another firm's subject under its [`first_party`].
pub fn as_first_known(workspace: &Workspace, theirs: &Subject) -> Result<String> {
    if let Some(owner) = theirs.owner()
        && let Some(first) = first_party(workspace, &owner)?
    {
        return Ok(theirs.as_str().replace(&owner.to_string(), &first.to_string()));
    }
    Ok(theirs.to_string())
}
