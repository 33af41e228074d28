//! Colleagues' computers: their invitations, roles and names (decision 0089). Each signs with its own key under a
//! *mandate* from the firm's root key. A *role* is a set of record kinds that a mandate allows.

pub mod calls;
pub mod invitations;
pub mod readmission;

use crate::alliance::application::{MAX_LABEL_CHARS, checked_text};
use crate::alliance::validators::current_validators;
use crate::parties::mandates::require_root;
use base::error::{Result, UserError};
use base::i18n;
use ledger::PublicKey;
use systems::Payload;
use systems::parties::records::{MandateGranted, MandateRevoked};
use workspace::local::settings;
use workspace::open_ledger::Workspace;
use workspace::query::clerks;
use workspace::records::compose::PrivateValues;
use workspace::roles::ColleagueRole;
use workspace::signing::review::sign_changes;

/// Whether the only validator is another computer of our own firm.
pub fn follows_main_computer(workspace: &Workspace) -> Result<bool> {
    let set = current_validators(&workspace.node)?;
    Ok(matches!(set.validators(), [only] if only.party == workspace.party()) && workspace.node.is_light()?)
}

/// Names the person who works with a key, and gives the key a role.
fn save(workspace: &Workspace, key: &str, name: &str, role: Option<ColleagueRole>) -> Result<()> {
    let firm = require_root(workspace)?;
    let name = checked_text(name, MAX_LABEL_CHARS, "name")?;
    let unknown = || UserError::relayed("parties.key-unknown").at("key");
    let key: PublicKey = key.parse().map_err(|_| unknown())?;
    // A key may have had several mandates; the newest counts.
    let mandate = firm.keys.iter().rfind(|one| one.key == key).ok_or_else(unknown)?;
    let mut changes = Vec::from_iter(clerks::rename(workspace, key, &name)?);
    if let Some(kinds) = role.map(ColleagueRole::kinds).filter(|kinds| *kinds != mandate.kinds) {
        // Only a root key has no holder, and it cannot be limited to a role.
        let holder = mandate.holder.ok_or_else(|| UserError::relayed("parties.root-stays"))?;
        // The rules give a key another scope only after a revocation.
        let revoked = Payload::MandateRevoked(MandateRevoked {
            key,
            reason: i18n::translate(
                settings::language(&workspace.local_store)?,
                "colleagues.role-changed",
                &[],
            ),
            suspected_since: None,
        });
        let granted = Payload::MandateGranted(MandateGranted {
            key,
            label: mandate.label.clone(),
            holder,
            kinds,
            until: mandate.until,
        });
        changes.extend([revoked, granted].map(|payload| (payload, PrivateValues::new())));
    }
    if !changes.is_empty() {
        sign_changes(workspace, changes)?;
    }
    Ok(())
}
