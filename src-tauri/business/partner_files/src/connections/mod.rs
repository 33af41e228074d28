//! Exchanges partner files automatically, as encrypted *letters* in the inviting firm's S3 storage (decision 0102).

pub mod background;
pub mod calls;
mod channel;
mod documents;
mod envelope;
mod erasure;
mod exchange;
mod gaps;
pub mod home;
pub(crate) mod inbox;
mod invitations;
mod letter_order;
mod link;
mod mailbag;
mod notes;
mod outbox;
mod post;
mod reclaim;
mod review;
mod sheets;
mod status;
mod storage;
mod transfers;
pub mod types;
mod writers;

pub use channel::poll_soon;
pub(crate) use documents::derive;

use base::error::Result;
use ledger::{Hash, Subject};
use serde::de::DeserializeOwned;
use workspace::firm_data::{EVERYONE, Shared};
use workspace::hooks::traits::StorageHooks;
use workspace::open_ledger::Workspace;

const HOUR_MILLIS: i64 = 60 * 60 * 1000;
/// Entries of the local store that are read at a time.
const PAGE_SIZE: u32 = 128;

/// The connections with partners.
pub struct Connections;

impl StorageHooks for Connections {
    /// Colleagues see how things stand. A channel's keys stay on the main computer.
    fn shared_namespaces(&self) -> Vec<Shared> {
        let namespaces = [status::NAMESPACE, status::CONNECTED_NAMESPACE, outbox::SENT_NAMESPACE];
        namespaces.map(|namespace| Shared::new(namespace, EVERYONE)).into()
    }

    fn unfinished_with(&self, workspace: &Workspace, partner: &Subject) -> Result<Vec<(&'static str, String)>> {
        erasure::connection_with(workspace, partner)
    }

    fn forget_partner(&self, workspace: &Workspace, partner: &Subject) -> Result<()> {
        erasure::end_connection(workspace, partner)
    }
}

/// The key in the local store of what we hold about a partner and a topic, which is a document or a recall.
fn key_of(partner: &Subject, topic: &str) -> String {
    format!("{partner} {topic}")
}

/// A partner's entries in a namespace, by topic.
fn entries_of<T: DeserializeOwned>(workspace: &Workspace, space: &str, partner: &Subject) -> Result<Vec<(String, T)>> {
    let prefix = key_of(partner, "");
    let mut after = prefix.clone();
    let mut entries = Vec::new();
    loop {
        let page = workspace.local_store.page_as::<T>(space, &after, PAGE_SIZE)?;
        if page.is_empty() {
            return Ok(entries);
        }
        for (key, value) in page {
            let Some(topic) = key.strip_prefix(&prefix) else {
                return Ok(entries);
            };
            entries.push((topic.to_owned(), value));
            after = key;
        }
    }
}

fn delete_entries(workspace: &Workspace, space: &str, partner: &Subject) -> Result<()> {
    let prefix = key_of(partner, "");
    let keys = workspace.local_store.newest_keys(space, u32::MAX)?.into_iter();
    Ok((workspace.local_store).delete_all(space, keys.filter(|key| key.starts_with(&prefix)))?)
}

/// Reads bytes as a link and as everything that a storage may hold, for fuzzing. A fuzzer can neither seal nor sign,
/// though a partner can, so they are also read as the content. Returns whether they are any of these.
#[must_use]
pub fn parse_untrusted(bytes: &[u8]) -> bool {
    let is_link = link::InvitationLink::parse(&String::from_utf8_lossy(bytes)).is_ok();
    let is_sealed = envelope::KeyPair::from_seed(&Hash::of(b""))
        .is_ok_and(|keys| envelope::open::<mailbag::Mailbag>(bytes, &keys.reading, |_| None).is_some());
    let is_mailbag = serde_json::from_slice::<mailbag::Mailbag>(bytes).is_ok_and(|bag| bag.is_within_limits());
    let is_handshake = serde_json::from_slice::<invitations::Invitation>(bytes).is_ok()
        || serde_json::from_slice::<invitations::Acceptance>(bytes).is_ok();
    let is_sheets = crate::packed::unpack::<Vec<goods::data_sheets::travel::DeliveredSheet>>(bytes).is_ok();
    is_link || is_sealed || is_mailbag || is_handshake || is_sheets
}
