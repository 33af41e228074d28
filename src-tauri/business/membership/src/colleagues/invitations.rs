//! Invitations that admit one colleague's computer without a further step (`docs/protocol.md`, section 28). The file
//! holds a secret, its *ticket*. A computer that applies with proof of it gets a *mandate*: the right to sign, for our
//! firm, the record kinds of the colleague's role.

use crate::alliance::page::current_invitation;
use crate::alliance::tickets::{self, LIFETIME_MILLIS};
use crate::parties::invited::{NAMESPACE, open, used_labels};
use crate::parties::mandates::require_root;
use crate::parties::types::ColleagueInvitation;
use base::error::Result;
use base::replies::GeneratedFile;
use ledger::{Hash, PublicKey, SecretKey};
use node::{Applicant, DeviceTicket, Purpose};
use parking_lot::Mutex;
use serde_json::json;
use systems::Payload;
use systems::parties::records::{Holder, MandateGranted};
use workspace::local::settings;
use workspace::open_ledger::Workspace;
use workspace::query::clerks::{self, numbered_label, translated_label};
use workspace::records::compose::PrivateValues;
use workspace::records::details::Change;
use workspace::roles::ColleagueRole;
use workspace::signing::review;

/// Serialises the making, withdrawing and using of invitations.
#[derive(Default)]
struct Exclusive(Mutex<()>);

impl ColleagueInvitation {
    fn is_held_by(&self, workspace: &Workspace, applicant: &Applicant) -> bool {
        applicant.party == workspace.party()
            && applicant.application.purpose == Purpose::Device
            && tickets::is_held_by(workspace, &self.ticket, applicant)
    }

    fn grant(&self, key: PublicKey) -> Change {
        let granted = Payload::MandateGranted(MandateGranted {
            key,
            label: self.label.clone(),
            holder: Holder::Clerk,
            kinds: self.role.kinds(),
            until: None,
        });
        (granted, PrivateValues::new())
    }

    fn changes(&self, workspace: &Workspace, key: PublicKey) -> Result<Vec<Change>> {
        let mut changes = Vec::from_iter(clerks::rename(workspace, key, &self.name)?);
        changes.push(self.grant(key));
        Ok(changes)
    }
}

/// Checks that the rules would grant the mandate, and returns the invitation's file.
pub fn create(workspace: &Workspace, name: String, role: ColleagueRole) -> Result<GeneratedFile> {
    let exclusive = workspace.extension::<Exclusive>();
    let _exclusive = exclusive.0.lock();
    let mut taken = used_labels(workspace)?;
    let language = settings::language(&workspace.local_store)?;
    taken.extend(open(workspace)?.into_iter().map(|invitation| invitation.label));
    // Labels are shown translated, so "Computer 2" in any language takes the number 2.
    let taken: Vec<String> = taken
        .iter()
        .filter_map(|label| translated_label(language, label))
        .collect();
    let label = |number: usize| numbered_label(language, number);
    // The main computer is number 1.
    let number = (2..taken.len() + 2).find(|number| !taken.contains(&label(*number)));
    let number = number.unwrap_or(taken.len() + 2);
    let secret = Hash(node::random()?);
    let stored = ColleagueInvitation {
        label: label(number),
        name,
        role,
        ticket: SecretKey::from_seed(&secret.0).public(),
        until: workspace.clock.now().plus_millis(LIFETIME_MILLIS),
    };
    // A dry run, with tickets in place of keys. It includes the open invitations, since the firm's state is limited.
    let mut changes = Vec::from_iter(open(workspace)?.iter().map(|other| other.grant(other.ticket)));
    changes.extend(stored.changes(workspace, stored.ticket)?);
    if let Some(mut problem) = review::review_changes(workspace, changes)?.problems.pop() {
        // The user has not seen the dry run's records, so the error points to none.
        problem.values.remove("record");
        return Err(problem);
    }
    let mut invitation = current_invitation(workspace, true)?;
    if let Some(firm) = &mut invitation.firm {
        let label = stored.label.clone();
        firm.ticket = Some(DeviceTicket { label, secret });
    }
    workspace.local_store.put(NAMESPACE, &stored.label, &json!(stored))?;
    workspace.listeners.emit_session_changed();
    let file_name = format!("invitation-computer-{number}.json");
    Ok(GeneratedFile::inline(file_name, invitation.to_text().as_bytes()))
}

pub(super) fn withdraw(workspace: &Workspace, label: &str) -> Result<()> {
    require_root(workspace)?;
    let exclusive = workspace.extension::<Exclusive>();
    let _exclusive = exclusive.0.lock();
    Ok(workspace.local_store.delete(NAMESPACE, label)?)
}

/// Grants their mandates to the computers that hold an open invitation. Any other waits for a person's decision.
pub fn admit(workspace: &Workspace) -> Result<()> {
    let Some(network) = workspace.network() else {
        return Ok(());
    };
    let exclusive = workspace.extension::<Exclusive>();
    let _exclusive = exclusive.0.lock();
    for invitation in open(workspace)? {
        let applicants = network.applications().pending()?.applicants;
        if let Some(holder) = applicants.iter().find(|one| invitation.is_held_by(workspace, one)) {
            review::sign_changes(workspace, invitation.changes(workspace, holder.key)?)?;
            workspace.local_store.delete(NAMESPACE, &invitation.label)?;
            workspace.listeners.emit_session_changed();
        }
    }
    Ok(())
}
