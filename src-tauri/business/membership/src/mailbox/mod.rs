//! Connects a workspace to the validators' mailboxes, reports how they serve it, and sets a validator's quota. A
//! *mailbox* holds encrypted mail, such as the values of private fields, until its recipient collects it. The *quota*
//! limits what one firm may store there.

pub mod calls;
pub mod messages;
pub mod types;

use base::convert::saturating_u32;
use base::error::{ErrorCode, Result, UserError};
use base::sort::IndirectSort;
use node::Invitation;
use std::sync::Arc;
use types::{MailboxLine, MailboxPage, OwnMailbox};
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::keys::DECRYPTION_KEY;
use workspace::open_ledger::Workspace;

const MIB: u64 = 1 << 20;

/// Starts sending and collecting, after the ledger is opened with its keys.
pub fn open(workspace: &Workspace) -> Result<()> {
    let reading = workspace
        .keys()
        .as_ref()
        .and_then(|keys| keys.recipient_secret(DECRYPTION_KEY));
    let (Some(network), Some(attachments), Some(reading)) = (workspace.network(), workspace.attachments(), reading)
    else {
        return Ok(());
    };
    let private = (Arc::clone(attachments), Arc::clone(&workspace.private));
    Ok(network.enable_mailbox(workspace.party(), Arc::clone(&workspace.local_store), private, reading)?)
}

/// Translates a failure into what the user can do about it. The code may come from a validator, which may lie.
fn problem(code: &str, validator: &str) -> UserError {
    let known = [ErrorCode::MailboxQuota, ErrorCode::MailboxNotAMember];
    let code = known.into_iter().find(|known| known.as_str() == code);
    code.unwrap_or(ErrorCode::MailboxUnavailable).with("name", validator)
}

fn validator_lines(workspace: &Workspace) -> Result<Vec<MailboxLine>> {
    let statuses = workspace
        .network()
        .map(node::Network::mailbox_statuses)
        .unwrap_or_default();
    let descriptors = Invitation::load(&workspace.path)?.map_or_else(Vec::new, |invitation| invitation.seats);
    let lines = descriptors.into_iter().filter_map(|descriptor| {
        let status = statuses.get(&descriptor.vote)?;
        Some(MailboxLine {
            complete: status.complete,
            problem: status.problem.as_deref().map(|code| problem(code, &descriptor.name)),
            name: descriptor.name,
        })
    });
    let mut lines: Vec<MailboxLine> = lines.collect();
    lines.order_by(|one, other| one.name.cmp(&other.name));
    Ok(lines)
}

/// The status of all mailboxes.
pub(crate) fn page(workspace: &Workspace) -> Result<MailboxPage> {
    let usage = workspace.network().map(node::Network::mailbox_usage).transpose()?;
    Ok(MailboxPage {
        validators: validator_lines(workspace)?,
        own: usage.flatten().map(|(used, quota)| OwnMailbox {
            used_mib: saturating_u32(used.div_ceil(MIB)),
            quota_mib: saturating_u32(quota / MIB),
        }),
    })
}

/// Sets what each firm may store at this validator.
pub(crate) fn set_quota(workspace: &Workspace, mib: u32) -> Result<MailboxPage> {
    if workspace.is_locked() {
        return Err(ErrorCode::Locked.into());
    }
    let network = workspace.network().ok_or(ErrorCode::NotInAnAlliance)?;
    if network.set_mailbox_quota(u64::from(mib) * MIB)? {
        page(workspace)
    } else {
        Err(ErrorCode::MailboxNotAValidator.into())
    }
}

/// Names on Home the validators that refuse our mail because our quota is used up.
pub fn add_home_entry(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let mut lines = validator_lines(workspace)?;
    lines.retain(|line| {
        line.problem
            .as_ref()
            .is_some_and(|problem| problem.code == ErrorCode::MailboxQuota)
    });
    if !lines.is_empty() {
        let names: Vec<String> = lines.into_iter().map(|line| line.name).collect();
        let values = [("validators", names.join(", "))];
        home.now.push(home_entry("mailbox-full", None, None, &values));
    }
    Ok(())
}
