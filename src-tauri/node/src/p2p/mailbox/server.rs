//! A validator's side of the mailbox: decides who may do what, and answers from `mailbox.db`.

use super::wire::{MAX_PAGE_BYTES, MailboxAction, MailboxRequest, MailboxResponse};
use crate::error::{NodeError, Result};
use crate::failpoint::SaveCountdown;
use crate::folder::remove_database;
use crate::p2p::requester::Device;
use crate::runtime::Node;
use crate::store::mailbox::{Allowance, MAILBOX_FILE, MailboxError, MailboxStore, Share};
use ledger::{Party, Subject};
use parking_lot::Mutex;
use std::path::Path;
use systems::State;
use systems::alliance::state::is_operator;
use tracing::warn;

/// The refusal of a device that may not use the mailbox in this way.
pub const NOT_A_MEMBER: &str = "mailbox.not-a-member";
/// The refusal of a request that builds on a state which the mailbox has lost.
pub const RESET: &str = "mailbox.reset";
/// The refusal of a malformed request.
pub const UNREADABLE: &str = "net.unreadable";

/// The mailbox of this node, which is opened by the first request.
#[derive(Default)]
pub struct MailboxServer {
    store: Mutex<Option<MailboxStore>>,
    pub countdown: SaveCountdown,
}

fn is_admitted(node: &Node, party: &Party) -> Result<bool> {
    let entry = node.entry(&Subject::member(party))?;
    let is_member = matches!(entry.as_ref().map(|entry| &*entry.state), Some(State::Member(member)) if member.standing.may_submit());
    Ok(is_member || is_operator(party, &node.validators_of(u64::MAX)?))
}

/// Whether a device is served as a member's, and its firm's share of the quota. In an open network a firm that has not
/// registered pays for each request, because its key has cost nothing.
fn standing(node: &Node, device: &Device, is_paid: bool) -> Result<(bool, Share)> {
    let party = &device.certificate.party;
    let admitted = is_admitted(node, party)?;
    if admitted || node.stamp_terms()?.is_none() {
        return Ok((admitted, Share::Full));
    }
    let is_open = node.read(|store| store.is_open_to(party))?;
    Ok(match device.mandate {
        Some(_) => (is_open, Share::Registered),
        None => (is_open && is_paid, Share::Least),
    })
}

/// A suspended firm still collects and withdraws. A firm that is about to register sends only to itself.
fn is_allowed(action: &MailboxAction, device: &Device, admitted: bool) -> bool {
    let registered = device.mandate.is_some();
    match action {
        MailboxAction::Collect { .. } | MailboxAction::Download { .. } | MailboxAction::Withdraw(_) => {
            admitted || registered
        }
        MailboxAction::Devices(_) | MailboxAction::Upload(_) => admitted,
        MailboxAction::Deposit { copies, envelopes } => {
            let to_itself = envelopes.iter().all(|one| one.party == device.certificate.party);
            admitted && (to_itself || (registered && !copies))
        }
    }
}

fn is_damage(error: &NodeError) -> bool {
    match error {
        NodeError::Database(error) => error.sqlite_error_code() == Some(rusqlite::ErrorCode::DatabaseCorrupt),
        other => matches!(other, NodeError::Damaged { .. }),
    }
}

impl MailboxServer {
    /// Runs an operation on the mailbox in `folder`.
    pub fn with_store<T>(
        &self,
        folder: &Path,
        operation: impl FnOnce(&MailboxStore) -> Result<T, MailboxError>,
    ) -> Result<T, MailboxError> {
        let mut slot = self.store.lock();
        let opened = slot.take().map_or_else(|| MailboxStore::open(folder), Ok);
        let result = opened.map_err(MailboxError::from).and_then(|store| {
            let result = operation(&store);
            // After a failed write the state on disk is unknown, so the next request begins a new session.
            *slot = (!matches!(result, Err(MailboxError::Failed(_)))).then_some(store);
            result
        });
        if matches!(&result, Err(MailboxError::Failed(error)) if is_damage(error)) {
            warn!("the mailbox is damaged; its senders will fill a new one");
            let aside = folder.join(format!("{MAILBOX_FILE}.damaged"));
            crate::folder::rename_durably(&folder.join(MAILBOX_FILE), &aside)?;
            remove_database(folder, MAILBOX_FILE)?;
        }
        result
    }

    /// Closes the file.
    pub fn close(&self) {
        self.store.lock().take();
    }

    /// Answers a request of a device whose certificate counts, or of anybody else. `is_paid`: it had a stamp.
    pub fn handle(
        &self,
        node: &Node,
        device: Option<&Device>,
        is_paid: bool,
        body: &[u8],
    ) -> Result<Vec<u8>, MailboxError> {
        let device = device.ok_or(MailboxError::Refused(NOT_A_MEMBER))?;
        let (request, chunk) = MailboxRequest::parse(body).ok_or(MailboxError::Refused(UNREADABLE))?;
        let (admitted, share) = standing(node, device, is_paid)?;
        if !is_allowed(&request.action, device, admitted) {
            return Err(MailboxError::Refused(NOT_A_MEMBER));
        }
        self.with_store(&node.folder, |store| {
            if let Some(since) = &request.since
                && !store.has_reached(since)?
            {
                return Err(MailboxError::Refused(RESET));
            }
            store.set_share(share);
            self.answer(store, device, admitted, &request.action, chunk)
        })
    }

    fn answer(
        &self,
        store: &MailboxStore,
        device: &Device,
        admitted: bool,
        action: &MailboxAction,
        chunk: &[u8],
    ) -> Result<Vec<u8>, MailboxError> {
        let certificate = &device.certificate;
        let mut devices = Vec::new();
        let mut envelopes = Vec::new();
        let mut have = 0;
        let mut bytes = Vec::new();
        match action {
            MailboxAction::Collect { after, most } => {
                store.register(certificate)?;
                envelopes = store.collect(certificate, *after, MAX_PAGE_BYTES.min(*most))?;
            }
            MailboxAction::Devices(parties) => {
                for party in parties {
                    devices.extend(store.devices(party)?);
                }
            }
            MailboxAction::Deposit { copies, envelopes } => {
                let allowance = if *copies {
                    Allowance::Copies
                } else {
                    Allowance::Envelopes
                };
                self.save(|| store.deposit(certificate, allowance, envelopes))?;
            }
            MailboxAction::Withdraw(withdrawals) => self.save(|| store.withdraw(&certificate.party, withdrawals))?,
            MailboxAction::Upload(upload) => have = self.save(|| store.upload(&certificate.party, upload, chunk))?,
            MailboxAction::Download { hash, length, offset } => {
                bytes = store.download(&certificate.party, admitted, hash, *offset, *length)?;
            }
        }
        let response = MailboxResponse {
            devices,
            directory: store.directory_version()?,
            envelopes,
            have,
            position: store.position()?,
            quota: store.quota()?,
        };
        Ok(response.to_bytes(&bytes))
    }

    /// Writes between two save points: a test can stop the validator before the write, or before its acknowledgement.
    fn save<T>(&self, write: impl FnOnce() -> Result<T, MailboxError>) -> Result<T, MailboxError> {
        self.countdown.pass()?;
        let written = write()?;
        self.countdown.pass()?;
        Ok(written)
    }

    /// Truncates the write-ahead log if it is large.
    pub fn shrink_log(&self) -> Result<()> {
        self.store.lock().as_ref().map_or(Ok(()), MailboxStore::shrink_log)
    }
}
