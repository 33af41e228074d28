//! Applications to join: sends ours to the validators until it is decided, and collects those on which our firm
//! decides.

mod queue;
mod server;
mod wire;

pub use wire::{Applicant, Application, ApplyRequest, ApplyResponse, Purpose, short_code};

use super::poll::WakeSignal;
use super::validators::ValidatorDirectory;
use crate::error::{NodeError, Result, warn_on_error};
use crate::membership::ValidatorDescriptor;
use crate::runtime::Node;
use crate::store::local_store::LocalStore;
use bytes::Bytes;
use ledger::sealing::RecipientSecret;
use ledger::{Party, PublicKey, Subject};
use parking_lot::Mutex;
use queue::Queue;
use serde_json::json;
use server::{Reviewer, Server};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock, Weak};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};
use transport::{Path, PeerRequest, Refusal, Reply, RequestError, Transport};

/// Interval between rounds while nobody looks.
const ROUND_INTERVAL: Duration = Duration::from_secs(10);
/// Minimum interval between rounds, which keeps them within the route's rate limit.
const MIN_ROUND_INTERVAL: Duration = Duration::from_secs(2);
/// How long a validator without the route is left alone, since it penalises each attempt.
const UNSUPPORTED_PAUSE: Duration = Duration::from_secs(60 * 60);
/// Maximum codes declined in one request, which then fits the route's limit.
const MAX_DECLINED_AT_ONCE: usize = 500;

/// What a validator has answered to our application.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ApplicationAnswer {
    /// It has saved it.
    Received,
    /// Its operator, or for a device our own firm, has declined it.
    Declined,
    /// It runs a version that takes no applications.
    Unsupported,
}

#[derive(Default)]
struct Progress {
    own: Option<Application>,
    /// The answers to `own`, by vote key.
    answers: BTreeMap<PublicKey, ApplicationAnswer>,
    /// Each validator's last list, by vote key.
    lists: BTreeMap<PublicKey, ApplyResponse>,
    /// When each validator, by vote key, was found to lack the route.
    unsupported: BTreeMap<PublicKey, Instant>,
    /// Whether the next round asks every validator for its list.
    is_watched: bool,
    last_round: Option<Instant>,
}

/// Our application, and those of others.
pub struct Applications {
    node: Weak<Node>,
    validators: Arc<ValidatorDirectory>,
    enabled: OnceLock<(Server, Weak<Transport>)>,
    progress: Mutex<Progress>,
    pub(super) signal: WakeSignal,
}

impl Applications {
    pub(super) fn new(node: Weak<Node>, validators: Arc<ValidatorDirectory>) -> Self {
        Self {
            node,
            validators,
            enabled: OnceLock::new(),
            progress: Mutex::default(),
            signal: WakeSignal::default(),
        }
    }

    /// Loads the queue and starts the thread.
    pub(super) fn start(
        self: &Arc<Self>,
        transport: &Arc<Transport>,
        us: Party,
        store: Arc<LocalStore>,
        secret: &RecipientSecret,
    ) -> Result<JoinHandle<()>> {
        let server = Server {
            operator: us,
            queue: Mutex::new(Queue::load(store, secret)?),
        };
        // A network is enabled once.
        let _set_already = self.enabled.set((server, Arc::downgrade(transport)));
        let this = Arc::clone(self);
        let run = move || {
            let mut round = 0_usize;
            while this.signal.wait(ROUND_INTERVAL) {
                warn_on_error("exchange applications", this.run_round(round));
                round = round.wrapping_add(1);
            }
        };
        let thread = std::thread::Builder::new().name("applications".to_owned()).spawn(run);
        thread.map_err(NodeError::io("start the thread applications"))
    }

    /// Serves the route; `None` if the request is malformed.
    pub(super) fn handle(&self, node: &Node, from: &PublicKey, request: &PeerRequest) -> Result<Option<Reply>> {
        match self.enabled.get() {
            Some((server, _)) => server.handle(node, from, &request.credentials, &request.body),
            None => Ok(Some(Reply::refused(
                503,
                "apply.not-served",
                "it takes no applications",
            ))),
        }
    }

    /// Sets the application that is sent until it is replaced; `None` once it is granted.
    pub fn set_own(&self, application: Option<Application>) {
        let mut progress = self.progress.lock();
        if progress.own != application {
            (progress.own, progress.answers) = (application, BTreeMap::new());
            self.signal.notify();
        }
    }

    /// The validators' answers to our application, by vote key.
    #[must_use]
    pub fn answers(&self) -> BTreeMap<PublicKey, ApplicationAnswer> {
        self.progress.lock().answers.clone()
    }

    /// Has all validators asked soon, because a person is looking at the answers.
    pub fn watch(&self) {
        let mut progress = self.progress.lock();
        progress.is_watched = true;
        if progress.last_round.is_none_or(|at| at.elapsed() >= MIN_ROUND_INTERVAL) {
            progress.last_round = Some(Instant::now());
            self.signal.notify();
        }
    }

    /// The applicants on whom our firm decides, oldest first, and the codes that it has declined. Does not wait for the
    /// network.
    ///
    /// # Errors
    /// On storage errors, or if the node has stopped.
    pub fn pending(&self) -> Result<ApplyResponse> {
        let (node, server) = self.parts()?;
        let ApplyResponse {
            mut applicants,
            mut declined,
        } = server.review(&node, &local_reviewer(server), &[])?;
        let set = node.validators_of(u64::MAX)?;
        let lists = self.progress.lock().lists.clone();
        for (vote, list) in lists {
            let Some(validator) = set.get(&vote) else { continue };
            // Another firm's validator must not be able to hide an applicant from us.
            if validator.party == server.operator {
                declined.extend(list.declined);
            }
            applicants.extend(list.applicants);
        }
        let network = node.network();
        let mut seen: BTreeSet<String> = declined.iter().cloned().collect();
        applicants.retain(|one| seen.insert(one.code(&network)) && !one.is_granted(&node).unwrap_or(false));
        applicants.sort_by_key(|one| (one.application.made, one.key));
        Ok(ApplyResponse { applicants, declined })
    }

    /// Declines the applications with these codes, if any, and waits for every validator's list.
    ///
    /// # Errors
    /// [`NodeError::Unreachable`] if we are no validator and none answers; on storage errors.
    pub fn review(&self, declined: &[String]) -> Result<()> {
        let (node, server) = self.parts()?;
        let mut batches: Vec<&[String]> = declined.chunks(MAX_DECLINED_AT_ONCE).collect();
        if batches.is_empty() {
            batches.push(&[]);
        }
        for codes in batches {
            let is_validator = self.validators.includes_self();
            if is_validator {
                server.review(&node, &local_reviewer(server), codes)?;
            }
            if self.fetch_lists(self.peers(), codes) == 0 && !is_validator {
                return Err(NodeError::Unreachable);
            }
        }
        Ok(())
    }

    /// Whether the holder of a candidate's node key answers at its address.
    #[must_use]
    pub fn can_reach(&self, candidate: &ValidatorDescriptor) -> bool {
        let Some(transport) = self.transport() else {
            return false;
        };
        let book = transport.book();
        let node = candidate.node;
        let was_known = !book.addresses(&node).is_empty();
        if book.invite(node, &candidate.addresses, Instant::now()).is_err() {
            return false;
        }
        // It serves nothing yet; a refusal over TLS proves the key as well.
        let answer = transport.request_blocking(node, Path::Head, "", Bytes::new());
        if !was_known {
            book.forget(&node);
        }
        matches!(answer, Ok(_) | Err(RequestError::Refused { status: 1.., .. }))
    }

    fn parts(&self) -> Result<(Arc<Node>, &Server)> {
        let server = self.enabled.get().map(|(server, _)| server);
        self.node.upgrade().zip(server).ok_or(NodeError::Stopped)
    }

    fn transport(&self) -> Option<Arc<Transport>> {
        self.enabled.get()?.1.upgrade()
    }

    fn run_round(&self, round: usize) -> Result<()> {
        let (node, server) = self.parts()?;
        server.prune(&node)?;
        let (own, is_watched) = {
            let mut progress = self.progress.lock();
            progress.last_round = Some(Instant::now());
            (progress.own.clone(), std::mem::take(&mut progress.is_watched))
        };
        let peers = self.peers();
        if let Some(own) = own {
            self.submit(peers.clone(), own);
        }
        if node.entry(&Subject::party(&server.operator))?.is_none() {
            return Ok(());
        }
        if is_watched {
            self.fetch_lists(peers, &[]);
        } else if !peers.is_empty() {
            // An application goes to every validator, so one a round will do.
            self.fetch_lists(vec![peers[round % peers.len()]], &[]);
        }
        Ok(())
    }

    /// The vote and node keys of the other validators that may have the route.
    fn peers(&self) -> Vec<(PublicKey, PublicKey)> {
        let mut progress = self.progress.lock();
        progress.unsupported.retain(|_, at| at.elapsed() < UNSUPPORTED_PAUSE);
        let all = self.validators.node_keys().into_iter();
        all.filter(|(vote, node)| self.validators.has(node) && !progress.unsupported.contains_key(vote))
            .collect()
    }

    fn submit(&self, peers: Vec<(PublicKey, PublicKey)>, own: Application) {
        let responses = self.ask(peers, &ApplyRequest::Submit(Box::new(own.clone())));
        let progress = &mut *self.progress.lock();
        if progress.own != Some(own) {
            return;
        }
        let unsupported = progress.unsupported.keys();
        let unsupported = unsupported.map(|vote| (*vote, ApplicationAnswer::Unsupported));
        progress.answers.extend(unsupported);
        for (vote, response) in responses {
            let answer = if response.declined.is_empty() {
                ApplicationAnswer::Received
            } else {
                ApplicationAnswer::Declined
            };
            progress.answers.insert(vote, answer);
        }
    }

    /// Returns how many validators answered. The last list of one that did not is dropped, as it may be outdated.
    fn fetch_lists(&self, peers: Vec<(PublicKey, PublicKey)>, declined: &[String]) -> usize {
        let responses = self.ask(peers.clone(), &ApplyRequest::Review(declined.to_vec()));
        let answered = responses.len();
        let mut progress = self.progress.lock();
        progress
            .lists
            .retain(|vote, _| peers.iter().all(|(asked, _)| asked != vote));
        progress.lists.extend(responses);
        answered
    }

    /// Asks validators in parallel, so that one that is down delays no other. Returns the responses by vote key.
    fn ask(&self, peers: Vec<(PublicKey, PublicKey)>, request: &ApplyRequest) -> Vec<(PublicKey, ApplyResponse)> {
        let Some(transport) = self.transport() else {
            return Vec::new();
        };
        let body = Bytes::from(json!(request).to_string());
        let ask_one = |vote: PublicKey, node: PublicKey| {
            let answer = transport.request_blocking(node, Path::Apply, "", body.clone());
            let lacks_route = |error: &RequestError| error.code() == Refusal::UnknownPath.code();
            if answer.as_ref().is_err_and(lacks_route) {
                self.progress.lock().unsupported.insert(vote, Instant::now());
            }
            Some((vote, ApplyResponse::parse(&answer.ok()?)?))
        };
        std::thread::scope(|scope| {
            let ask_one = &ask_one;
            let mut threads = Vec::new();
            for (vote, node) in peers {
                threads.extend(std::thread::Builder::new().spawn_scoped(scope, move || ask_one(vote, node)));
            }
            let answers = threads.into_iter().filter_map(|thread| thread.join().ok());
            answers.flatten().collect()
        })
    }
}

/// Whoever has unlocked a validator's keys can open its queue anyway.
fn local_reviewer(server: &Server) -> Reviewer {
    Reviewer {
        party: server.operator,
        may_vote: true,
        may_grant: true,
    }
}
