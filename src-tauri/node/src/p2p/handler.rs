//! Routes peers' requests to the node and builds the responses.

use super::applications::Applications;
use super::contacts::Contacts;
use super::documents;
use super::mailbox::server::{MailboxServer, UNREADABLE};
use super::requester::Requester;
use super::stamp_check::StampCheck;
use super::takeover;
use super::validators::{VALIDATORS_ONLY, ValidatorDirectory};
use super::verified_certificates::VerifiedCertificates;
use crate::bft::message::{MAX_MESSAGE_BYTES, PeerMessage, parse_records};
use crate::error::{NodeError, Result};
use crate::runtime::Node;
use crate::runtime::attest::AttestRequest;
use crate::runtime::reading::Asking;
use crate::store::mailbox::MailboxError;
use bytes::Bytes;
use ledger::light::page::{HeadersRequest, KEYS, PARTIES, PageRequest, SUBJECTS};
use ledger::{Hash, PublicKey, Subject};
use std::sync::atomic::Ordering;
use std::sync::{Arc, Once, Weak};
use tracing::warn;
use transport::{Path, PeerRequest, PeerService, Refusal, Reply, Role, Screening, decode_frames, encode_frames};

/// Penalty for a malformed request, which no honest node sends.
const UNREADABLE_PENALTY: u32 = 20;

/// The handler for peers' requests.
pub struct RequestHandler {
    node: Weak<Node>,
    validators: Arc<ValidatorDirectory>,
    /// The contacts; a desktop serves only these.
    contacts: Arc<Contacts>,
    pub applications: Arc<Applications>,
    pub mailbox: Arc<MailboxServer>,
    stamps: StampCheck,
    certificates: VerifiedCertificates,
    /// Peers repeat their requests, so damage is logged once.
    damage_warning: Once,
}

impl RequestHandler {
    /// Creates a handler that recognises these validators and contacts.
    pub fn new(node: &Arc<Node>, validators: Arc<ValidatorDirectory>, contacts: Arc<Contacts>) -> Self {
        Self {
            applications: Arc::new(Applications::new(Arc::downgrade(node), Arc::clone(&validators))),
            mailbox: Arc::default(),
            stamps: StampCheck::new(Arc::clone(&node.shared.stamp_terms)),
            certificates: VerifiedCertificates::new(node.network()),
            damage_warning: Once::new(),
            node: Arc::downgrade(node),
            validators,
            contacts,
        }
    }

    fn identify(&self, node: &Node, from: &PublicKey, request: &PeerRequest) -> Result<Requester> {
        Requester::identify(node, &self.validators, &self.certificates, from, &request.credentials)
    }

    fn serve_headers(&self, node: &Node, from: &PublicKey, request: &PeerRequest) -> Result<Reply> {
        let Ok(asked) = serde_json::from_slice::<HeadersRequest>(&request.body) else {
            return Ok(malformed_reply("question"));
        };
        if node.future_block_time().is_some() {
            self.note_accepted(node, &self.identify(node, from, request)?, &asked)?;
        }
        let response = crate::runtime::light::server::serve_headers(node, &asked)?;
        let body = serde_json::to_vec(&response).map_err(|error| NodeError::Unknown(error.to_string()))?;
        Ok(Reply::whole(body))
    }

    /// Notes which of our blocks a registered firm without a validator trusts, since that cannot be taken back.
    fn note_accepted(&self, node: &Node, requester: &Requester, asked: &HeadersRequest) -> Result<()> {
        let set = node.validators_of(u64::MAX)?;
        let is_of_member = requester.device.as_ref().is_some_and(|device| {
            device.mandate.is_some() && set.validators().iter().all(|one| one.party != device.certificate.party)
        });
        if is_of_member
            && node
                .block(asked.from)?
                .is_some_and(|block| Some(block.header.id()) == asked.known)
        {
            self.validators.accepted_height.fetch_max(asked.from, Ordering::Relaxed);
        }
        Ok(())
    }

    /// Handles a contact's direct exchange.
    fn handle_exchange(&self, node: &Node, from: &PublicKey, body: &Bytes) -> Result<Reply> {
        let Some(contact) = self.contacts.get(from) else {
            return Ok(Reply::refused(403, "exchange.stranger", "nobody introduced you here"));
        };
        self.contacts.handle_exchange(node, &contact, body)
    }

    fn handle_consensus(&self, node: &Node, from: PublicKey, body: &Bytes) -> Result<Reply> {
        let Ok(frames) = decode_frames(body, MAX_MESSAGE_BYTES) else {
            return Ok(malformed_reply("frames"));
        };
        self.validators.note_inbound();
        for frame in frames {
            // They will come again with their blocks, and would be verified twice.
            if PeerMessage::has_records_tag(&frame) && node.shared.is_catching_up.load(Ordering::Relaxed) {
                continue;
            }
            match PeerMessage::parse(&frame) {
                Ok(message) => {
                    if let PeerMessage::Height(height) = message {
                        let own_height = node.head().map_or(0, |head| head.height);
                        self.validators.note_height(from, height, own_height);
                    }
                    node.receive_message(from, message)?;
                }
                Err(error) => return Ok(malformed_reply(error.0)),
            }
        }
        Ok(Reply::whole(Bytes::new()))
    }

    fn serve_attestation(&self, node: &Node, from: &PublicKey, request: &PeerRequest) -> Result<Reply> {
        let Some(asked) = AttestRequest::parse(&request.body) else {
            return Ok(malformed_reply("question"));
        };
        let requester = self.identify(node, from, request)?;
        super::attest::serve(node, &requester, &asked)
    }

    /// Serves the routes that give records, states, evidence or hints.
    fn serve_reader(&self, node: &Node, from: &PublicKey, request: &PeerRequest) -> Result<Reply> {
        let asking = if self.validators.is_seated(from) {
            Asking::Validator
        } else {
            Asking::Reader(self.identify(node, from, request)?.party())
        };
        match request.path {
            Path::RecordStatus => record_status(node, asking, &request.body),
            Path::Blocks => serve_blocks(node, (asking, self.validators.vote_key(from)), &request.query),
            Path::Evidence => serve_evidence(node, asking, &request.query),
            // A program from before the reading rules would take a withheld subject for one that did not fit.
            _ if asking == Asking::Reader(None) && query_param(&request.query, "reading").is_none() => Ok(
                Reply::refused(403, "reading.update-required", "update Sealroad to read this network"),
            ),
            _ => serve_page(node, asking, &request.body),
        }
    }

    fn serve_mailbox(&self, node: &Node, from: &PublicKey, request: &PeerRequest) -> Result<Reply> {
        let requester = self.identify(node, from, request)?;
        let is_paid = self.stamps.is_paid(&request.query, &request.body);
        match self
            .mailbox
            .handle(node, requester.device.as_ref(), is_paid, &request.body)
        {
            Ok(body) => Ok(Reply::whole(body)),
            Err(MailboxError::Refused(UNREADABLE)) => Ok(malformed_reply("mailbox")),
            Err(MailboxError::Refused(code)) => Ok(Reply::refused(403, code, "")),
            Err(MailboxError::Failed(error)) => Err(error),
        }
    }

    /// Serves a document chunk to a contact.
    fn serve_document(&self, from: &PublicKey, query: &str) -> Result<Reply> {
        match (self.contacts.get(from), self.contacts.attachments()) {
            (Some(contact), Some(attachments)) => documents::serve_chunk(&attachments, &contact, query),
            (None, _) => Ok(Reply::refused(403, "exchange.stranger", "nobody introduced you here")),
            (_, None) => Ok(Reply::refused(404, "net.not-served", "this node does not serve it")),
        }
    }
}

impl PeerService for RequestHandler {
    fn role(&self, peer: &PublicKey) -> Role {
        // A validator treats every key as a member, within the limits: records enter a block only if a member signed
        // them.
        if self.validators.has(peer) {
            Role::Validator
        } else if !self.validators.includes_self() && self.contacts.get(peer).is_none() {
            Role::Unknown
        } else {
            Role::Member
        }
    }

    fn screen(&self, path: Path, query: &str, length: Option<u64>) -> Screening {
        match path {
            Path::Records => self.stamps.screen(query, length),
            _ => Screening::Free,
        }
    }

    fn handle(&self, from: PublicKey, request: PeerRequest) -> Reply {
        let Some(node) = self.node.upgrade() else {
            return Reply::refused(503, "net.stopped", "the node is stopping");
        };
        if !self.validators.includes_self() && !matches!(request.path, Path::Exchange | Path::Documents) {
            return Reply::refused(404, "net.not-served", "this node does not serve it");
        }
        let answered = match request.path {
            // Waiting would take all handlers from records and mail, and keep the peer from the next validator.
            Path::RecordStatus | Path::Evidence | Path::Follow | Path::Attest if node.reader_index.is_rebuilding() => {
                Err(NodeError::Busy)
            }
            Path::Exchange => self.handle_exchange(&node, &from, &request.body),
            Path::Documents => self.serve_document(&from, &request.query),
            Path::Mailbox => self.serve_mailbox(&node, &from, &request),
            Path::Consensus => self.handle_consensus(&node, from, &request.body),
            Path::Records if !self.stamps.matches(&request.query, &request.body) => {
                let status = Refusal::Stamp.status();
                let code = Refusal::Stamp.code();
                Ok(Reply::refused(status, code, "made for another body").with_penalty(code, UNREADABLE_PENALTY))
            }
            Path::Records => submit_records(&node, &request.body),
            Path::RecordStatus | Path::Blocks | Path::Evidence | Path::Follow => {
                self.serve_reader(&node, &from, &request)
            }
            Path::Apply => (self.applications.handle(&node, &from, &request))
                .map(|reply| reply.unwrap_or_else(|| malformed_reply("application"))),
            Path::Attest => self.serve_attestation(&node, &from, &request),
            Path::Head => {
                let announced = takeover::read_notice(&request.query, &self.validators.own, &node.network());
                self.validators.note_takeover(announced);
                serve_head(&node, request.query == takeover::QUESTION)
            }
            Path::Light => self.serve_headers(&node, &from, &request),
            Path::RecordsWanted | Path::Peers => {
                Ok(Reply::refused(404, "net.not-served", "this node does not serve it"))
            }
        };
        if let Err(NodeError::Damaged { file, .. }) = &answered {
            self.damage_warning
                .call_once(|| warn!(%file, "a peer asked for damaged data; run `sealroad fsck`"));
        }
        answered.unwrap_or_else(|error| error_reply(&error))
    }
}

fn error_reply(error: &NodeError) -> Reply {
    let status = match error {
        NodeError::Busy | NodeError::Stopped | NodeError::DiskFull => 503,
        NodeError::Unknown(_) | NodeError::Withheld(_) => 404,
        _ => 500,
    };
    // Do not reveal details of our storage errors.
    Reply::refused(status, error.code(), "")
}

/// Refuses a malformed request and penalises the sender.
pub fn malformed_reply(what: &str) -> Reply {
    Reply::refused(400, "net.unreadable", what).with_penalty("net.unreadable", UNREADABLE_PENALTY)
}

fn submit_records(node: &Node, body: &Bytes) -> Result<Reply> {
    let Ok(records) = parse_records(body) else {
        return Ok(malformed_reply("records"));
    };
    node.submit_remote(records)?;
    Ok(Reply::whole(Bytes::new()))
}

/// Returns each RecordId's height and block index, or null.
fn record_status(node: &Node, asking: Asking, body: &Bytes) -> Result<Reply> {
    let (ids, over) = body.as_chunks::<32>();
    if !over.is_empty() {
        return Ok(malformed_reply("ids"));
    }
    let ids: Vec<Hash> = ids.iter().copied().map(Hash).collect();
    let places = node.record_positions_for(asking, &ids)?;
    let body = serde_json::to_vec(&places).map_err(|error| NodeError::Unknown(error.to_string()))?;
    Ok(Reply::whole(body))
}

fn serve_head(node: &Node, with_takeover: bool) -> Result<Reply> {
    let height = node.head().map_or(0, |head| head.height);
    let Some((header, certificate)) = node
        .block(height)?
        .and_then(|block| Some((block.header, block.certificate?)))
    else {
        return Ok(Reply::refused(503, "net.no-block", "no block yet"));
    };
    let mut body = br#"{"commit":"#.to_vec();
    body.extend(certificate.to_bytes());
    body.extend(br#","header":"#);
    body.extend(header.to_bytes());
    if with_takeover {
        let notice = serde_json::Value::String(takeover::stored_notice(&node.folder)?);
        body.extend(format!(r#","takeover":{notice}"#).into_bytes());
    }
    body.push(b'}');
    Ok(Reply::whole(body))
}

/// The value of a query parameter as it is written. This is no form encoding: the `%20` in a subject is part of its
/// name, and peers send it as it is.
pub fn query_param<'a>(query: &'a str, name: &str) -> Option<&'a str> {
    query
        .split('&')
        .find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))
}

/// Serves whole blocks. `vote`: the peer's vote key, if it is or was a validator.
fn serve_blocks(node: &Node, (asking, vote): (Asking, Option<PublicKey>), query: &str) -> Result<Reply> {
    let Some(from) = query_param(query, "from").and_then(|text| text.parse().ok()) else {
        return Ok(malformed_reply("from"));
    };
    let mut until = u64::MAX;
    if let Asking::Reader(party) = asking {
        // One that was voted out gets the blocks of its term, from which it learns that.
        until = vote.map_or(Ok(0), |vote| node.end_of_term(&vote, from))?;
        if until <= from {
            let set = node.validators_of(u64::MAX)?;
            let is_operator = party.is_some_and(|party| systems::alliance::state::is_operator(&party, &set));
            let code = if is_operator && vote.is_none() {
                "reading.unknown-validator"
            } else {
                VALIDATORS_ONLY
            };
            return Ok(Reply::refused(403, code, "whole blocks are for validators"));
        }
    }
    let blocks = node.read(|store| crate::bft::encode_decided_blocks(store, from..until))?;
    let frames: Vec<Bytes> = blocks.into_iter().map(Bytes::from).collect();
    Ok(Reply::whole(encode_frames(frames.iter())))
}

fn serve_page(node: &Node, asking: Asking, body: &Bytes) -> Result<Reply> {
    let request = serde_json::from_slice::<PageRequest>(body).ok();
    let fits = |request: &PageRequest| {
        request.subjects.len() <= SUBJECTS && request.parties.len() <= PARTIES && request.keys.len() <= 8 * KEYS
    };
    let Some(request) = request.filter(fits) else {
        return Ok(malformed_reply("question"));
    };
    let Some(page) = crate::runtime::light::server::serve_page(node, asking, request)? else {
        return Ok(Reply::refused(503, "net.no-block", "no block yet"));
    };
    Ok(Reply::whole(page.to_bytes()?))
}

fn serve_evidence(node: &Node, asking: Asking, query: &str) -> Result<Reply> {
    let subject_param = |name: &str| query_param(query, name).and_then(|text| text.parse::<Subject>().ok());
    let file = match (subject_param("subject"), subject_param("standing")) {
        (Some(subject), _) => node.evidence_for(asking, &subject, false)?,
        (None, Some(subject)) => node.evidence_for(asking, &subject, true)?,
        (None, None) => return Ok(malformed_reply("subject")),
    };
    Ok(Reply::whole(file))
}
