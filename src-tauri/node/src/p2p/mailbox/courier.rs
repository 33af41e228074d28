//! A courier serves one validator's mailbox on its own thread, so that a dead or slow validator delays no other. Each
//! round it collects, updates the directory and deposits.

use super::client::{Failure, Link, MailboxClient, MailboxStatus};
use super::directory::follow_parties;
use super::schedule::{self, IDLE_INTERVAL, QUIET_AFTER};
use super::server::RESET;
use super::wire::{MAX_PAGE_BYTES, MAX_PARTIES, MailboxAction, MailboxRequest, MailboxResponse};
use crate::error::Result;
use crate::p2p::send_window::SendWindows;
use crate::private::mail::letter::Letter;
use crate::private::mail::receive::Received;
use crate::runtime::Node;
use crate::store::mailbox::{Allowance, OVER_QUOTA, Position};
use crate::store::restores::MAIL_PROGRESS_SPACE;
use ledger::{Hash, Party, Subject};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Weak};
use std::time::{Duration, Instant};
use tracing::{debug, info};

/// The pause after a refusal for quota, unless the quota changes.
const QUOTA_INTERVAL: Duration = Duration::from_secs(60);

/// Maximum unknown senders that one validator can make a light node follow.
const MAX_FOLLOWED_SENDERS: usize = 1_024;

/// How far we are with one mailbox.
#[derive(Default, Serialize, Deserialize)]
pub struct Progress {
    /// The rest holds only while the mailbox has not lost this state.
    position: Option<Position>,
    /// The number of the last envelope collected.
    collected: u64,
    /// How many entries of a log the mailbox has, by log and device.
    pub cursors: BTreeMap<String, u64>,
}

/// What a courier has learned from its mailbox since either of them started.
#[derive(Default)]
pub struct Session {
    directory: u64,
    quota: u64,
    /// The parties whose devices it has listed in this version of its directory.
    pub listed: BTreeSet<Party>,
    /// The parties for which it has listed a key that our ledger does not know yet.
    pub doubtful: BTreeSet<Party>,
    /// The items and reading keys that were deposited ahead of their logs.
    pub deposited: BTreeSet<(String, Hash)>,
    /// The file that is being uploaded, and how much of it is stored.
    pub upload: Option<(Hash, u64)>,
    /// When it had all logs, with the sum of their lengths and the number of certificates then.
    pub complete: Option<(Instant, u64, usize)>,
    /// When it refused for quota.
    full: BTreeMap<Allowance, Instant>,
}

/// The state of one courier.
pub struct Courier {
    pub client: Arc<MailboxClient>,
    pub link: Arc<Link>,
    pub progress: Progress,
    pub session: Session,
    windows: SendWindows,
    followed_senders: BTreeSet<Party>,
}

impl Courier {
    pub fn new(client: Arc<MailboxClient>, link: Arc<Link>) -> Result<Self> {
        let stored = client.mail.store.get(MAIL_PROGRESS_SPACE, &link.vote.to_string())?;
        Ok(Self {
            progress: stored
                .and_then(|stored| serde_json::from_value(stored).ok())
                .unwrap_or_default(),
            session: Session::default(),
            windows: SendWindows::default(),
            followed_senders: BTreeSet::new(),
            client,
            link,
        })
    }

    /// Runs rounds until its link is stopped.
    pub fn run(mut self, node: &Weak<Node>) {
        let mut delay = Duration::ZERO;
        let mut last_active = Instant::now();
        while self.link.signal.wait(delay) {
            let Some(node) = node.upgrade() else { return };
            delay = schedule::interval(self.client.links.lock().len());
            let collected = self.collect(&node);
            let online = collected.is_ok();
            let outcome = collected.and_then(|more| Ok(self.send(&node)? | more));
            if !matches!(outcome, Ok(false)) {
                last_active = Instant::now();
            }
            match &outcome {
                Ok(true) => delay = Duration::ZERO,
                Ok(false) if last_active.elapsed() >= QUIET_AFTER => delay = self.until_turn().unwrap_or(delay),
                Ok(false) => {}
                Err(failure) if failure.code == RESET => self.start_over(),
                Err(failure) => debug!(peer = %self.link.peer, code = failure.code.as_str(), "mailbox round failed"),
            }
            self.publish_status(online, outcome);
        }
    }

    fn until_turn(&self) -> Option<Duration> {
        let online = self.client.online_links();
        let position = online.iter().position(|link| link.vote == self.link.vote)?;
        Some(schedule::until_turn(
            position,
            online.len(),
            self.client.started.elapsed(),
        ))
    }

    fn publish_status(&self, online: bool, outcome: Result<bool, Failure>) {
        let is_full = !self.session.full.is_empty();
        let status = MailboxStatus {
            online,
            complete: matches!(outcome, Ok(false)) && !is_full,
            problem: (outcome.err().map(|failure| failure.code)).or_else(|| is_full.then(|| OVER_QUOTA.to_owned())),
        };
        let before = std::mem::replace(&mut *self.link.status.lock(), status.clone());
        if before != status {
            (self.client.endpoint.on_change)();
        }
    }

    /// Forgets what the mailbox had, so that everything is deposited and collected again.
    fn start_over(&mut self) {
        info!(peer = %self.link.peer, "a validator has lost mail; sending it again");
        (self.progress, self.session) = (Progress::default(), Session::default());
        self.client.forget_acknowledgements(&self.link.vote);
    }

    pub fn save_progress(&self) -> Result<()> {
        let store = &self.client.mail.store;
        store.put(MAIL_PROGRESS_SPACE, &self.link.vote.to_string(), &json!(self.progress))
    }

    /// The bytes that this validator can be sent, or can send, in time.
    pub fn window(&self) -> usize {
        self.windows.size_for(&self.link.peer, MAX_PAGE_BYTES)
    }

    pub fn request(&mut self, node: &Node, action: MailboxAction, chunk: &[u8]) -> Result<MailboxResponse, Failure> {
        let since = self.progress.position;
        let answer = (self.client).request(node, &self.link, &MailboxRequest { action, since }, chunk);
        match &answer {
            Ok(_) => self.windows.grow(&self.link.peer),
            Err(failure) if failure.is_slow => self.windows.shrink(self.link.peer, MAX_PAGE_BYTES),
            Err(_) => {}
        }
        let (response, _) = answer?;
        self.progress.position = Some(response.position);
        Ok(response)
    }

    /// Collects a page of envelopes. Returns whether it held letters, so that more may follow.
    fn collect(&mut self, node: &Node) -> Result<bool, Failure> {
        let after = self.progress.collected;
        let most = self.window();
        let response = self.request(node, MailboxAction::Collect { after, most }, &[])?;
        if std::mem::replace(&mut self.session.directory, response.directory) != response.directory {
            self.session.listed.clear();
        }
        if std::mem::replace(&mut self.session.quota, response.quota) != response.quota {
            self.session.full.clear();
        }
        let client = &self.client;
        let network = node.network();
        let mut letters = Vec::new();
        let mut last = after;
        for envelope in response
            .envelopes
            .into_iter()
            .filter(|envelope| envelope.number > after)
        {
            let device = &envelope.device;
            if device.is_signed_for(&network) {
                let mandates = client.directory.mandates(node, device)?;
                if mandates.is_empty() {
                    // An honest validator has checked the mandate, so our ledger is behind.
                    if self.followed_senders.len() < MAX_FOLLOWED_SENDERS && self.followed_senders.insert(device.party)
                    {
                        follow_parties(node, [&device.party])?;
                    }
                    break;
                }
                let opened = ledger::sealing::open(envelope.sealed.as_bytes(), &client.mail.secret).ok();
                let letter = opened.and_then(|bytes| Letter::verify(&bytes, &network, &device.node));
                let is_stolen = mandates.iter().any(|mandate| mandate.suspected_since.is_some());
                let kinds = mandates
                    .into_iter()
                    .filter(|_| !is_stolen)
                    .flat_map(|mandate| mandate.kinds);
                letters.extend(letter.map(|letter| Received {
                    letter,
                    sender: device.party,
                    kinds: kinds.collect(),
                }));
            }
            last = last.max(envelope.number);
        }
        if last == after {
            return Ok(false);
        }
        let more = !letters.is_empty();
        client.on_queued(client.mail.receive(letters)?);
        client.signal.notify();
        self.progress.collected = last;
        self.save_progress()?;
        Ok(more)
    }

    /// Asks for the devices of the parties that we send to, if they may have changed.
    fn list_devices(&mut self, node: &Node) -> Result<(), Failure> {
        let client = Arc::clone(&self.client);
        let mut parties = BTreeSet::from([client.mail.party]);
        // Until our firm has registered, it sends only to itself.
        let is_registered = node.entry(&Subject::party(&client.mail.party))?.is_some();
        if is_registered {
            parties.extend(client.mail.queue.recipients());
            parties.extend(client.watched.lock().keys());
        }
        parties.retain(|party| !self.session.listed.contains(party) || self.session.doubtful.contains(party));
        if is_registered {
            parties.extend(
                client
                    .watched
                    .lock()
                    .iter()
                    .filter(|(_, answered)| !**answered)
                    .map(|(party, _)| *party),
            );
        }
        let parties: Vec<Party> = parties.into_iter().collect();
        let known = client.directory.count();
        for asked in parties.chunks(MAX_PARTIES) {
            let response = self.request(node, MailboxAction::Devices(asked.to_vec()), &[])?;
            let mut doubtful = BTreeSet::new();
            for certificate in response.devices.into_iter().filter(|one| asked.contains(&one.party)) {
                let party = certificate.party;
                if !client.directory.learn(node, certificate)? {
                    doubtful.insert(party);
                }
            }
            follow_parties(node, &doubtful)?;
            for (party, answered) in client.watched.lock().iter_mut() {
                *answered |= asked.contains(party) && !doubtful.contains(party);
            }
            self.session.doubtful.retain(|party| !asked.contains(party));
            self.session.doubtful.extend(doubtful);
            self.session.listed.extend(asked);
        }
        if client.directory.count() != known {
            client.wake();
        }
        Ok(())
    }

    /// Sends a part of each kind of work. Returns whether more may be left.
    fn send(&mut self, node: &Node) -> Result<bool, Failure> {
        let mut busy = self.within_quota(Allowance::Withdrawals, |courier| courier.send_withdrawals(node))?;
        self.list_devices(node)?;
        busy |= self.within_quota(Allowance::Envelopes, |courier| courier.send_unsent(node))?;
        let mark = (
            self.client.mail.queue.lengths().values().sum::<u64>(),
            self.client.directory.count(),
        );
        // Mandates change without notice, so the logs are also compared with the cursors at intervals.
        let is_recent =
            |(at, length, count): (Instant, u64, usize)| (length, count) == mark && at.elapsed() < 2 * IDLE_INTERVAL;
        if !self.session.complete.is_some_and(is_recent) {
            let behind = self.within_quota(Allowance::Envelopes, |courier| courier.send_logs(node, false))?
                | self.within_quota(Allowance::Copies, |courier| courier.send_logs(node, true))?;
            self.session.complete = (!behind).then(|| (Instant::now(), mark.0, mark.1));
            busy |= behind;
        }
        Ok(self.within_quota(Allowance::Files, |courier| courier.send_file(node))? | busy)
    }

    /// Runs a step unless its allowance was full a moment ago. A full allowance stops no other.
    fn within_quota(
        &mut self,
        allowance: Allowance,
        step: impl FnOnce(&mut Self) -> Result<bool, Failure>,
    ) -> Result<bool, Failure> {
        self.session.full.retain(|_, since| since.elapsed() < QUOTA_INTERVAL);
        if self.session.full.contains_key(&allowance) {
            return Ok(false);
        }
        match step(self) {
            Err(failure) if failure.code == OVER_QUOTA => {
                self.session.full.insert(allowance, Instant::now());
                Ok(false)
            }
            other => other,
        }
    }
}
