//! Routes peers' requests to the node and builds the responses.

use super::applications::Applications;
use super::contacts::Contacts;
use super::documents;
use super::validators::ValidatorDirectory;
use crate::bft::message::{MAX_MESSAGE_BYTES, PeerMessage, parse_records};
use crate::error::{NodeError, Result};
use crate::runtime::Node;
use crate::runtime::attest::AttestRequest;
use bytes::Bytes;
use ledger::light::page::{HeadersRequest, KEYS, PARTIES, PageRequest, SUBJECTS};
use ledger::{Hash, PublicKey, Subject};
use std::sync::{Arc, Weak};
use transport::{Path, PeerRequest, PeerService, Reply, Role, decode_frames, encode_frames};

/// Penalty for a malformed request, which no honest node sends.
const UNREADABLE_PENALTY: u32 = 20;

/// The handler for peers' requests.
pub struct RequestHandler {
    node: Weak<Node>,
    validators: Arc<ValidatorDirectory>,
    /// The contacts; a desktop serves only these.
    contacts: Arc<Contacts>,
    pub applications: Arc<Applications>,
}

impl RequestHandler {
    /// Creates a handler that recognises these validators and contacts.
    pub fn new(node: Weak<Node>, validators: Arc<ValidatorDirectory>, contacts: Arc<Contacts>) -> Self {
        Self {
            applications: Arc::new(Applications::new(Weak::clone(&node), Arc::clone(&validators))),
            node,
            validators,
            contacts,
        }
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
        let requester = super::requester::Requester::identify(node, &self.validators, from, &request.credentials)?;
        super::attest::serve(node, &requester, &asked)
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

    fn handle(&self, from: PublicKey, request: PeerRequest) -> Reply {
        let Some(node) = self.node.upgrade() else {
            return Reply::refused(503, "net.stopped", "the node is stopping");
        };
        if !self.validators.includes_self() && !matches!(request.path, Path::Exchange | Path::Documents) {
            return Reply::refused(404, "net.not-served", "this node does not serve it");
        }
        let answered = match request.path {
            Path::Exchange => self.handle_exchange(&node, &from, &request.body),
            Path::Documents => self.serve_document(&from, &request.query),
            Path::Consensus => self.handle_consensus(&node, from, &request.body),
            Path::Records => submit_records(&node, &request.body),
            Path::RecordStatus => record_status(&node, &request.body),
            Path::Apply => (self.applications.handle(&node, &from, &request))
                .map(|reply| reply.unwrap_or_else(|| malformed_reply("application"))),
            Path::Attest => self.serve_attestation(&node, &from, &request),
            Path::Head => serve_head(&node),
            Path::Blocks => serve_blocks(&node, &request.query),
            Path::Evidence => serve_evidence(&node, &request.query),
            Path::Light => serve_headers(&node, &request.body),
            Path::Follow => serve_page(&node, &request.body),
            Path::RecordsWanted | Path::Peers | Path::Mailbox => {
                Ok(Reply::refused(404, "net.not-served", "this node does not serve it"))
            }
        };
        answered.unwrap_or_else(|error| error_reply(&error))
    }
}

fn error_reply(error: &NodeError) -> Reply {
    let status = match error {
        NodeError::Busy | NodeError::Stopped | NodeError::DiskFull => 503,
        NodeError::Unknown(_) => 404,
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
fn record_status(node: &Node, body: &Bytes) -> Result<Reply> {
    let (ids, over) = body.as_chunks::<32>();
    if !over.is_empty() {
        return Ok(malformed_reply("ids"));
    }
    let mut places = Vec::with_capacity(ids.len());
    for id in ids {
        places.push(node.record_position(&Hash(*id))?);
    }
    let body = serde_json::to_vec(&places).map_err(|error| NodeError::Unknown(error.to_string()))?;
    Ok(Reply::whole(body))
}

fn serve_head(node: &Node) -> Result<Reply> {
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
    body.push(b'}');
    Ok(Reply::whole(body))
}

/// The value of a query parameter, not unescaped: numbers and subjects need no escaping.
pub fn query_param<'a>(query: &'a str, name: &str) -> Option<&'a str> {
    query
        .split('&')
        .find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))
}

fn serve_blocks(node: &Node, query: &str) -> Result<Reply> {
    let Some(from) = query_param(query, "from").and_then(|text| text.parse().ok()) else {
        return Ok(malformed_reply("from"));
    };
    let decided = node.read(|store| crate::bft::decided_blocks(store, from))?;
    let frames: Vec<Bytes> = decided
        .into_iter()
        .map(|one| Bytes::from(PeerMessage::Block(Box::new(one)).to_bytes()))
        .collect();
    Ok(Reply::whole(encode_frames(frames.iter())))
}

fn serve_headers(node: &Node, body: &Bytes) -> Result<Reply> {
    let Ok(request) = serde_json::from_slice::<HeadersRequest>(body) else {
        return Ok(malformed_reply("question"));
    };
    let response = crate::runtime::light::server::serve_headers(node, &request)?;
    let body = serde_json::to_vec(&response).map_err(|error| NodeError::Unknown(error.to_string()))?;
    Ok(Reply::whole(body))
}

fn serve_page(node: &Node, body: &Bytes) -> Result<Reply> {
    let request = serde_json::from_slice::<PageRequest>(body).ok();
    let fits = |request: &PageRequest| {
        request.subjects.len() <= SUBJECTS && request.parties.len() <= PARTIES && request.keys.len() <= 8 * KEYS
    };
    let Some(request) = request.filter(fits) else {
        return Ok(malformed_reply("question"));
    };
    let Some(page) = crate::runtime::light::server::serve_page(node, request)? else {
        return Ok(Reply::refused(503, "net.no-block", "no block yet"));
    };
    let body = page.to_bytes().map_err(|error| NodeError::Unknown(error.to_string()))?;
    Ok(Reply::whole(body))
}

fn serve_evidence(node: &Node, query: &str) -> Result<Reply> {
    let subject_param = |name: &str| query_param(query, name).and_then(|text| text.parse::<Subject>().ok());
    let file = match (subject_param("subject"), subject_param("standing")) {
        (Some(subject), _) => node.evidence(&subject, Vec::new())?,
        (None, Some(subject)) => node.state_proof(&subject)?,
        (None, None) => return Ok(malformed_reply("subject")),
    };
    Ok(Reply::whole(file))
}
