//! Reply types of the mailbox and of conversations.

use base::error::UserError;
use serde::{Deserialize, Serialize};
use systems::shared::goods::LocalText;
use ts_rs::TS;

/// How the validators' mailboxes serve this computer.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct MailboxPage {
    /// The validators in force, by name; empty on a solo ledger and while the keys are locked.
    pub validators: Vec<MailboxLine>,
    /// This validator's own mailbox; null on a desktop.
    pub own: Option<OwnMailbox>,
}

/// One validator's mailbox.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct MailboxLine {
    /// The validator's name.
    pub name: String,
    /// Whether it has everything that this computer has to send.
    pub complete: bool,
    /// Why it does not take our mail now; null if it does.
    pub problem: Option<UserError>,
}

/// The mailbox that this validator keeps.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct OwnMailbox {
    /// What all senders have stored, in MiB, rounded up.
    pub used_mib: u32,
    /// What one firm may store as envelopes, as copies and as files each, in MiB.
    pub quota_mib: u32,
}

/// The messages about an order or a shipment.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Conversation {
    /// The other firms that can be written to.
    pub parties: Vec<Correspondent>,
    /// Oldest first.
    pub messages: Vec<MessageLine>,
}

/// Another firm in a conversation.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Correspondent {
    /// Its did:key.
    pub party: String,
    /// Its name.
    pub name: LocalText,
}

/// A message between our firm and one other.
#[derive(Clone, Debug, Serialize, TS)]
pub struct MessageLine {
    /// Its id.
    pub id: String,
    /// The other firm.
    pub other: Correspondent,
    /// Whether our firm wrote it.
    pub mine: bool,
    /// The sender's clock.
    pub sent: String,
    /// Its text.
    pub text: String,
    /// Of ours: whether too few validators have stored it yet.
    pub unsent: bool,
    /// Of theirs: whether it was neither shown on this computer nor answered.
    pub unread: bool,
}
