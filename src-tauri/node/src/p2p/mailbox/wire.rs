//! The requests and responses of `POST /v1/mailbox`: a line of JSON, followed by the bytes of a chunk if there is one
//! (`docs/protocol.md`, section 24).

use crate::store::mailbox::{Deposit, Envelope, MAX_ENVELOPES, Position, Upload, Withdrawal};
use ledger::{DeviceCertificate, Hash, Party};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use transport::{MAX_CHUNK_BYTES, MAX_DOCUMENT_BYTES};

/// Maximum parties whose devices one request asks for.
pub const MAX_PARTIES: usize = 32;
/// Maximum devices that one envelope is sealed to.
pub const MAX_RECIPIENTS: usize = 256;
/// Maximum bytes of envelopes in a request or response, unless a single one is longer.
pub const MAX_PAGE_BYTES: usize = 512 << 10;
/// Maximum size of a sealed letter, in bytes.
const MAX_SEALED_BYTES: usize = 256 << 10;
/// Minimum size of a chunk other than a file's last, in bytes.
const MIN_CHUNK_BYTES: u64 = 1 << 10;

/// What a device asks of a mailbox.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum MailboxAction {
    /// Lists the device in the directory and returns its envelopes.
    Collect {
        /// The number of the last envelope that it has.
        after: u64,
        /// The bytes that it can receive in time.
        most: usize,
    },
    /// Returns the certificates of these parties.
    Devices(Vec<Party>),
    /// Stores envelopes.
    Deposit {
        /// Whether they are other firms' letters for the sender's own devices.
        copies: bool,
        envelopes: Vec<Deposit>,
    },
    /// Destroys the sender's envelopes and files.
    Withdraw(Vec<Withdrawal>),
    /// Stores a chunk of a file, or without one asks how much is stored.
    Upload(Upload),
    /// Returns a chunk of a file.
    Download {
        /// SHA-256 of the file.
        hash: Hash,
        /// The chunk's maximum length.
        length: u64,
        /// The chunk's offset.
        offset: u64,
    },
}

/// A request to a mailbox.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MailboxRequest {
    /// What is asked.
    pub action: MailboxAction,
    /// The position of the mailbox's last response. If the mailbox has lost that state, it refuses the request.
    pub since: Option<Position>,
}

/// A mailbox's response.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MailboxResponse {
    /// The certificates asked for.
    pub devices: Vec<DeviceCertificate>,
    /// Changes whenever a certificate is added.
    pub directory: u64,
    /// The envelopes collected.
    pub envelopes: Vec<Envelope>,
    /// The stored bytes of the file that is being uploaded.
    pub have: u64,
    /// The mailbox's position after the request.
    pub position: Position,
    /// Each sender's quota in bytes.
    pub quota: u64,
}

fn encode(head: &impl Serialize, chunk: &[u8]) -> Vec<u8> {
    let mut bytes = serde_json::to_vec(head).unwrap_or_default();
    bytes.push(b'\n');
    bytes.extend_from_slice(chunk);
    bytes
}

fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Option<(T, &[u8])> {
    let (head, rest) = bytes.split_at(memchr::memchr(b'\n', bytes)?);
    Some((serde_json::from_slice(head).ok()?, rest.get(1..)?))
}

fn is_valid_deposit(deposit: &Deposit) -> bool {
    // Other characters could grow sixfold in JSON, beyond the size of a response.
    let is_printable = deposit.sealed.bytes().all(|byte| byte.is_ascii_graphic());
    is_printable && deposit.sealed.len() <= MAX_SEALED_BYTES && (1..=MAX_RECIPIENTS).contains(&deposit.keys.len())
}

fn is_valid_upload(upload: &Upload, length: u64) -> bool {
    let limit = if upload.public {
        MAX_CHUNK_BYTES
    } else {
        MAX_DOCUMENT_BYTES
    };
    let end = upload.offset.saturating_add(length);
    (1..=limit).contains(&upload.size)
        && end <= upload.size
        && length <= MAX_CHUNK_BYTES
        && (length == 0 || length >= MIN_CHUNK_BYTES || end == upload.size)
}

impl MailboxRequest {
    /// Parses a request and its chunk; `None` if it is malformed or exceeds a limit.
    #[must_use]
    pub fn parse(bytes: &[u8]) -> Option<(Self, &[u8])> {
        let (request, chunk): (Self, _) = decode(bytes)?;
        let is_valid = match &request.action {
            MailboxAction::Upload(upload) => is_valid_upload(upload, chunk.len() as u64),
            _ if !chunk.is_empty() => false,
            MailboxAction::Collect { .. } => true,
            MailboxAction::Devices(parties) => parties.len() <= MAX_PARTIES,
            MailboxAction::Deposit { envelopes, .. } => {
                envelopes.len() <= MAX_ENVELOPES && envelopes.iter().all(is_valid_deposit)
            }
            MailboxAction::Withdraw(withdrawals) => withdrawals.len() <= MAX_ENVELOPES,
            MailboxAction::Download { length, .. } => (1..=MAX_CHUNK_BYTES).contains(length),
        };
        is_valid.then_some((request, chunk))
    }

    /// Encodes the request with its chunk.
    #[must_use]
    pub fn to_bytes(&self, chunk: &[u8]) -> Vec<u8> {
        encode(self, chunk)
    }
}

impl MailboxResponse {
    /// Parses a response and its chunk; `None` if it is malformed or exceeds a limit.
    #[must_use]
    pub fn parse(bytes: &[u8]) -> Option<(Self, &[u8])> {
        decode::<Self>(bytes).filter(|(response, _)| response.envelopes.len() <= MAX_ENVELOPES)
    }

    /// Encodes the response with its chunk.
    #[must_use]
    pub fn to_bytes(&self, chunk: &[u8]) -> Vec<u8> {
        encode(self, chunk)
    }
}
