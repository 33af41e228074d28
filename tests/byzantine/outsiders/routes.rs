//! Asks every peer route of a validator about every target.

use super::marks::{Marks, hex};
use super::target::Target;
use bytes::Bytes;
use ledger::light::page::{HeadersRequest, Known, OffersRequest, PageRequest};
use ledger::{DeviceCertificate, Hash, Party, SecretKey, Subject};
use node::ValidatorDescriptor;
use node::fuzzing::{ApplyRequest, ChunkRequest, MailboxAction, MailboxRequest};
use node::transport::{Path, ROUTES, RequestError};
use sealroad_tests::peer_client::PeerClient;
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// Somebody who asks: a party, and the key that signs its devices' certificates.
pub struct Asker {
    pub name: &'static str,
    pub party: Party,
    /// `None` presents no certificate.
    pub key: Option<SecretKey>,
    /// The reading key that its certificates name, which need not be its own.
    pub reading: [u8; 32],
}

impl Asker {
    pub fn connect(&self, network: Hash, validator: &ValidatorDescriptor) -> PeerClient {
        let Some(key) = &self.key else {
            return PeerClient::connect(network, validator);
        };
        PeerClient::as_device(validator, |node| {
            DeviceCertificate::issue(network, self.party, node, self.reading, key)
        })
    }
}

/// Something that a reply gave away.
#[derive(Debug)]
pub struct Finding {
    pub path: Path,
    pub target: Target,
    pub what: String,
}

/// A query and a body.
type Request = (String, Vec<u8>);

fn get(query: String) -> Request {
    (query, Vec::new())
}

fn post(body: Value) -> Request {
    (String::new(), body.to_string().into_bytes())
}

/// The questions of one asker to one validator.
pub struct Survey<'a> {
    pub asker: &'a Asker,
    pub network: Hash,
    pub validator: &'a ValidatorDescriptor,
    /// The newest height.
    pub height: u64,
    /// The audiences for which evidence is requested, besides the public and the asker.
    pub audiences: &'a [Party],
}

impl Survey<'_> {
    /// Everything that the replies give away.
    pub fn run(&self, targets: &[Target], marks: &Marks) -> Vec<Finding> {
        let mut findings = Vec::new();
        let mut asked = BTreeSet::new();
        let mut client = self.asker.connect(self.network, self.validator);
        for (number, target) in targets.iter().enumerate() {
            // Further devices keep the requests within the routes' rates.
            if number.is_multiple_of(4) || subject_of(target).is_some() {
                client = self.asker.connect(self.network, self.validator);
            }
            for path in ROUTES.map(|route| route.path) {
                for at in 0..self.requests(path, target).len() {
                    asked.insert(path);
                    let ask = |target: &Target| send(&client, path, self.requests(path, target).swap_remove(at));
                    findings.extend(target.disclosed_by(marks, ask).map(|what| Finding {
                        path,
                        target: target.clone(),
                        what: format!("request {at} {what}"),
                    }));
                }
            }
        }
        assert_eq!(asked.len(), ROUTES.len(), "a route was not asked: {asked:?}");
        findings
    }

    /// The requests on a route that could bring something about a target. A new route must be added here.
    fn requests(&self, path: Path, target: &Target) -> Vec<Request> {
        let is_general = *target == Target::Any;
        let general = |request: Request| Vec::from_iter(is_general.then_some(request));
        match path {
            Path::Head | Path::Peers => general(get(String::new())),
            // What an outsider gains by submitting records is tested apart.
            Path::Records | Path::Consensus => general((String::new(), Vec::new())),
            Path::Light => general(post(json!(HeadersRequest { from: 0, known: None }))),
            Path::Apply => general(post(json!(ApplyRequest::Review(Vec::new())))),
            Path::Blocks => {
                let heights = (1..=self.height).step_by(16).filter(|_| is_general);
                heights.map(|from| get(format!("from={from}"))).collect()
            }
            Path::RecordStatus | Path::RecordsWanted => match target {
                Target::Record(id) => vec![(String::new(), id.as_bytes().to_vec())],
                _ => Vec::new(),
            },
            Path::Documents => match target {
                Target::Record(id) => vec![get(first_chunk(*id))],
                _ => Vec::new(),
            },
            Path::Follow => {
                let requests =
                    |page: &PageRequest| ["", "reading=1"].map(|query| (query.to_owned(), post(json!(page)).1));
                pages(target).iter().flat_map(requests).collect()
            }
            Path::Evidence => subject_of(target).map_or_else(Vec::new, |subject| {
                ["subject", "standing"]
                    .map(|name| get(format!("{name}={subject}")))
                    .into()
            }),
            Path::Exchange => Vec::from_iter(subject_of(target).map(|subject| {
                post(
                    json!({ "form": "sealroad-exchange.1", "evidence": [], "have": [], "not_kept": [], "records": [],
                    "wanted": [subject] }),
                )
            })),
            Path::Attest => {
                let ask = |question: Value| post(json!({ "height": self.height, "question": question }));
                self.questions(target).into_iter().map(ask).collect()
            }
            Path::Mailbox => {
                let request = |action| MailboxRequest { action, since: None }.to_bytes(&[]);
                Vec::from_iter(mailbox_action(target).map(|action| (String::new(), request(action))))
            }
        }
    }

    fn questions(&self, target: &Target) -> Vec<Value> {
        if let Target::Party(party) = target {
            let binding = "1".repeat(64);
            let blinding = "2".repeat(128);
            let score = json!({ "binding": binding, "blinding": blinding, "firm": party, "role": "overall" });
            return vec![json!({ "credit": { "firm": party } }), json!({ "score": score })];
        }
        let Some(subject) = subject_of(target) else {
            return Vec::new();
        };
        let parties = self.audiences.iter().chain([&self.asker.party]);
        let audiences = parties.map(|party| json!(party)).chain([json!("public")]);
        let questions = |audience: Value| {
            [
                json!({ "disclosure": { "about": subject, "audience": audience } }),
                json!({ "hashes": { "audience": audience, "subjects": [subject] } }),
            ]
        };
        audiences.flat_map(questions).collect()
    }
}

const fn subject_of(target: &Target) -> Option<&Subject> {
    match target {
        Target::Subject(subject) | Target::Published(subject) => Some(subject),
        Target::Any | Target::Record(_) | Target::Party(_) => None,
    }
}

fn mailbox_action(target: &Target) -> Option<MailboxAction> {
    let after = 0;
    let most = 1 << 20;
    let offset = 0;
    let length = 1_024;
    match *target {
        Target::Any => Some(MailboxAction::Collect { after, most }),
        Target::Party(party) => Some(MailboxAction::Devices(vec![party])),
        Target::Record(hash) => Some(MailboxAction::Download { hash, length, offset }),
        Target::Subject(_) | Target::Published(_) => None,
    }
}

fn first_chunk(hash: Hash) -> String {
    let offset = 0;
    let length = 1_024;
    ChunkRequest { hash, offset, length }.to_query()
}

/// A subject by its id and by its key prefix, the records that name a party, and whatever is announced to all.
fn pages(target: &Target) -> Vec<PageRequest> {
    let scan = PageRequest {
        from: Some(0),
        ..PageRequest::default()
    };
    match target {
        Target::Any => vec![PageRequest {
            governing: true,
            offers: Some(OffersRequest { above: 0, after: None }),
            ..scan
        }],
        Target::Party(party) => {
            let naming = |from: Option<u64>| PageRequest {
                from,
                parties: vec![*party],
                ..PageRequest::default()
            };
            vec![naming(Some(0)), naming(None)]
        }
        Target::Subject(subject) | Target::Published(subject) => {
            let keys = hex(&subject.index_key().as_bytes()[..4]);
            let known = |have: u64| PageRequest {
                subjects: vec![Known {
                    have,
                    subject: subject.clone(),
                }],
                ..PageRequest::default()
            };
            vec![known(0), known(1_000), PageRequest { keys, ..scan }]
        }
        Target::Record(_) => Vec::new(),
    }
}

/// The reply or the refusal, as text.
fn send(client: &PeerClient, path: Path, (query, body): Request) -> String {
    match client.request(path, &query, Bytes::from(body)) {
        Ok(reply) if path == Path::Attest => without_signatures(&String::from_utf8_lossy(&reply)),
        Ok(reply) => String::from_utf8_lossy(&reply).into_owned(),
        Err(error) => {
            // A request that was not understood or not looked at would prove nothing.
            let is_ignored = error.is_transient() || error.code() == "net.unreadable";
            assert!(
                matches!(error, RequestError::Refused { .. }) && !is_ignored,
                "{path:?} {query}: {error}"
            );
            format!("{error:?}")
        }
    }
}

/// An attestation's signature covers the question, and so differs for any two subjects.
fn without_signatures(reply: &str) -> String {
    let mut parts = reply.split(r#""signature":""#);
    let first = parts.next();
    let rest = parts.map(|part| part.trim_start_matches(|digit: char| digit.is_ascii_hexdigit()));
    first.into_iter().chain(rest).collect()
}
