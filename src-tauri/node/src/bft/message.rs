//! Wire format of the messages between validators: one tag byte and a payload. Sizes are checked before parsing.

use crate::store::split_records;
use consensus::Message;
use ledger::{CommitCertificate, Hash, Header, Record, Time};

/// Maximum message size: a block with its header and certificate.
pub const MAX_MESSAGE_BYTES: usize = crate::chain::MAX_BLOCK_BYTES + (1 << 20);
/// Maximum leaves per message.
const MAX_LEAVES: usize = crate::chain::MAX_BLOCK_RECORDS;

/// Approximate size of a batch of relayed records, in bytes.
const BATCH_BYTES: usize = 1 << 20;

/// A message exchanged between validators.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PeerMessage {
    /// A message of the consensus engine.
    Engine(Message),
    /// The record list of a proposed block; recipients already have the records or request them.
    Body {
        /// Height of the block.
        height: u64,
        /// BlockId.
        block: Hash,
        /// The leaves of its records, in their order.
        leaves: Vec<Hash>,
    },
    /// The block that the sender is about to build.
    Preproposal(Preproposal),
    /// Mempool records, relayed or requested.
    Records(Vec<Record>),
    /// Requests the records with these leaves.
    GetRecords(Vec<Hash>),
    /// Requests the blocks from this height on.
    GetBlocks(u64),
    /// A decided block.
    Block(Box<DecidedBlock>),
    /// The height of the sender's newest block.
    Height(u64),
}

/// The candidate records of a block, announced before it is built.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Preproposal {
    /// Height of the block.
    pub height: u64,
    pub time: Time,
    /// The leaves of the candidate records, in order. Those that the rules refuse will be omitted.
    pub leaves: Vec<Hash>,
}

/// A block with its certificate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DecidedBlock {
    pub header: Header,
    pub certificate: CommitCertificate,
    /// Records, in order.
    pub records: Vec<Record>,
}

/// The bytes are not a valid [`PeerMessage`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("not a message between validators: {0}")]
pub struct MalformedMessage(pub &'static str);

const TAG_ENGINE: u8 = 1;
const TAG_BODY: u8 = 2;
const TAG_RECORDS: u8 = 3;
const TAG_GET_RECORDS: u8 = 4;
const TAG_GET_BLOCKS: u8 = 5;
const TAG_BLOCK: u8 = 6;
const TAG_HEIGHT: u8 = 7;

impl PeerMessage {
    /// Encodes the message.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        match self {
            Self::Engine(message) => {
                let mut bytes = vec![TAG_ENGINE];
                // Votes, keys and headers always have a JSON form.
                bytes.extend(serde_json::to_vec(message).unwrap_or_default());
                bytes
            }
            Self::Body { height, block, leaves } => encode_body(*height, block, leaves),
            Self::Preproposal(Preproposal { height, time, leaves }) => {
                let mut placeholder_id = Hash([0; 32]);
                placeholder_id.0[PREPROPOSAL_ZERO_BYTES..].copy_from_slice(&time.millis().to_be_bytes());
                encode_body(*height, &placeholder_id, leaves)
            }
            Self::Records(records) => {
                let mut bytes = Vec::with_capacity(1 + encoded_length(records));
                bytes.push(TAG_RECORDS);
                write_records(&mut bytes, records);
                bytes
            }
            Self::GetRecords(leaves) => {
                let mut bytes = vec![TAG_GET_RECORDS];
                bytes.extend(leaves.iter().flat_map(|leaf| leaf.0));
                bytes
            }
            Self::GetBlocks(from) => encode_number(TAG_GET_BLOCKS, *from),
            Self::Block(decided) => {
                let mut bytes = encode_block_start(&decided.header, &decided.certificate);
                if !decided.records.is_empty() {
                    bytes.reserve(1 + encoded_length(&decided.records));
                    bytes.push(b'\n');
                    write_records(&mut bytes, &decided.records);
                }
                bytes
            }
            Self::Height(height) => encode_number(TAG_HEIGHT, *height),
        }
    }

    /// Whether the bytes have the tag of [`Self::Records`].
    pub(crate) fn has_records_tag(bytes: &[u8]) -> bool {
        bytes.first() == Some(&TAG_RECORDS)
    }

    /// Decodes a message.
    ///
    /// # Errors
    /// If it is too long or malformed for its tag. Record signatures are not verified here.
    pub fn parse(bytes: &[u8]) -> Result<Self, MalformedMessage> {
        if bytes.len() > MAX_MESSAGE_BYTES {
            return Err(MalformedMessage("too long"));
        }
        let (tag, rest) = bytes.split_first().ok_or(MalformedMessage("empty"))?;
        match *tag {
            TAG_ENGINE => {
                let message = serde_json::from_slice(rest).map_err(|_| MalformedMessage("engine"))?;
                Ok(Self::Engine(message))
            }
            TAG_BODY => {
                let (height, rest) = rest.split_first_chunk::<8>().ok_or(MalformedMessage("height"))?;
                let (block, rest) = rest.split_first_chunk::<32>().ok_or(MalformedMessage("block"))?;
                let height = u64::from_be_bytes(*height);
                let leaves = parse_hashes(rest)?;
                let block = Hash(*block);
                Ok(match preproposal_time(&block) {
                    Some(time) => Self::Preproposal(Preproposal { height, time, leaves }),
                    None => Self::Body { height, block, leaves },
                })
            }
            TAG_RECORDS => Ok(Self::Records(parse_records(rest)?)),
            TAG_GET_RECORDS => Ok(Self::GetRecords(parse_hashes(rest)?)),
            TAG_GET_BLOCKS => Ok(Self::GetBlocks(parse_number(rest)?)),
            TAG_BLOCK => parse_decided_block(rest),
            TAG_HEIGHT => Ok(Self::Height(parse_number(rest)?)),
            _ => Err(MalformedMessage("tag")),
        }
    }
}

/// A preproposal is encoded as a block body whose id is this many zero bytes followed by the time. Versions without
/// preproposals treat it as a block that is never proposed.
const PREPROPOSAL_ZERO_BYTES: usize = 24;

fn preproposal_time(block: &Hash) -> Option<Time> {
    let (zeros, time) = block.0.split_last_chunk::<8>()?;
    let is_placeholder = zeros.iter().all(|byte| *byte == 0);
    Time::from_millis(i64::from_be_bytes(*time))
        .ok()
        .filter(|_| is_placeholder)
}

fn encode_body(height: u64, block: &Hash, leaves: &[Hash]) -> Vec<u8> {
    let mut bytes = vec![TAG_BODY];
    bytes.extend(height.to_be_bytes());
    bytes.extend(block.as_bytes());
    bytes.extend(leaves.iter().flat_map(|leaf| leaf.0));
    bytes
}

/// Encodes a [`PeerMessage::Block`] up to its records, each of which follows after a line feed.
pub(super) fn encode_block_start(header: &Header, certificate: &CommitCertificate) -> Vec<u8> {
    let mut bytes = vec![TAG_BLOCK];
    bytes.extend(header.to_bytes());
    bytes.push(b'\n');
    bytes.extend(certificate.to_bytes());
    bytes
}

fn encode_number(tag: u8, number: u64) -> Vec<u8> {
    let mut bytes = vec![tag];
    bytes.extend(number.to_be_bytes());
    bytes
}

fn parse_number(bytes: &[u8]) -> Result<u64, MalformedMessage> {
    let bytes = bytes.try_into().map_err(|_| MalformedMessage("number"))?;
    Ok(u64::from_be_bytes(bytes))
}

fn parse_hashes(bytes: &[u8]) -> Result<Vec<Hash>, MalformedMessage> {
    let (hashes, over) = bytes.as_chunks::<32>();
    if !over.is_empty() || hashes.len() > MAX_LEAVES {
        return Err(MalformedMessage("leaves"));
    }
    Ok(hashes.iter().map(|hash| Hash(*hash)).collect())
}

/// Appends records separated by line feeds, which canonical JSON never contains.
fn write_records(bytes: &mut Vec<u8>, records: &[Record]) {
    for (at, record) in records.iter().enumerate() {
        if at > 0 {
            bytes.push(b'\n');
        }
        bytes.extend_from_slice(record.bytes());
    }
}

/// The number of bytes that [`write_records`] writes, plus one.
fn encoded_length(records: &[Record]) -> usize {
    records.iter().map(|record| record.bytes().len() + 1).sum()
}

/// Parses records written by [`write_records`].
pub fn parse_records(bytes: &[u8]) -> Result<Vec<Record>, MalformedMessage> {
    if bytes.is_empty() {
        return Ok(Vec::new());
    }
    split_records(bytes)
        .map(|line| Record::parse(line).map_err(|_| MalformedMessage("record")))
        .collect()
}

/// Encodes records, one per line.
pub fn encode_records(records: &[Record]) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(encoded_length(records));
    write_records(&mut bytes, records);
    bytes
}

fn parse_decided_block(bytes: &[u8]) -> Result<PeerMessage, MalformedMessage> {
    let mut lines = bytes.splitn(3, |byte| *byte == b'\n');
    let mut line = || lines.next().ok_or(MalformedMessage("block"));
    let header = Header::parse(line()?).map_err(|_| MalformedMessage("header"))?;
    let certificate = CommitCertificate::parse(line()?).map_err(|_| MalformedMessage("certificate"))?;
    let records = parse_records(lines.next().unwrap_or_default())?;
    Ok(PeerMessage::Block(Box::new(DecidedBlock {
        header,
        certificate,
        records,
    })))
}

/// Splits records into batches that each fit in one message.
pub fn into_batches(records: Vec<Record>) -> Vec<Vec<Record>> {
    let mut groups: Vec<Vec<Record>> = Vec::new();
    let mut size = BATCH_BYTES;
    for record in records {
        let bytes = record.bytes().len();
        if size + bytes > BATCH_BYTES || groups.last().is_none_or(|group| group.len() >= MAX_LEAVES) {
            groups.push(Vec::new());
            size = 0;
        }
        size += bytes;
        if let Some(group) = groups.last_mut() {
            group.push(record);
        }
    }
    groups
}
