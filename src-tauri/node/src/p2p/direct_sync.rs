//! Schedules and runs direct exchanges with contacts: one session per contact at a time, each on its own thread, so
//! that a slow contact delays no other.

use super::contacts::{BAD_OPENING, Contacts, FORGERY_PENALTY, UNREADABLE_PENALTY, take_disclosures};
use super::poll::WakeReason;
use crate::error::{NodeError, Result};
use crate::exchange::{Contact, ExchangeMessage};
use crate::runtime::Node;
use bytes::Bytes;
use ledger::{PublicKey, Subject};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::mpsc::{Receiver, Sender, channel};
use std::sync::{Arc, Weak};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};
use tracing::warn;
use transport::{Path, Transport};

/// The interval between sessions while a contact still has records to receive.
const BUSY_INTERVAL: Duration = Duration::from_secs(1);
/// The retry delay for an unreachable contact.
const RETRY_DELAY: Duration = Duration::from_secs(5);
/// The idle interval; the contact may have records for us but not know our address.
const IDLE_INTERVAL: Duration = Duration::from_secs(10);
/// Maximum messages per session: records, verdicts, missing dependencies, and the verdicts on those.
const MAX_MESSAGES: usize = 6;
/// Maximum consecutive messages with openings, which keeps a session below the contact's rate limit.
const MAX_OPENING_MESSAGES: usize = 3;
/// A session sends no further message after this time, as others may be waiting for its thread.
const SESSION_TIMEOUT: Duration = Duration::from_secs(20);

/// The contact whose session has ended, and the delay until its next.
type SessionEnd = (PublicKey, Duration);

/// Tracks the running sessions and when each contact is due.
struct Scheduler {
    node: Weak<Node>,
    context: Arc<SessionContext>,
    /// Maximum concurrent sessions.
    max_sessions: usize,
    /// When each contact is next due; at once if absent.
    due: BTreeMap<PublicKey, Instant>,
    /// When each contact's last session started.
    last_started: BTreeMap<PublicKey, Instant>,
    /// The running sessions.
    sessions: BTreeMap<PublicKey, JoinHandle<()>>,
    /// Contacts whose session was running when new work arrived, and which may have missed it.
    rerun: BTreeSet<PublicKey>,
    /// When new work last arrived.
    last_notified: Instant,
    /// The channel on which sessions report their end.
    ended: (Sender<SessionEnd>, Receiver<SessionEnd>),
}

/// The resources that a session needs.
struct SessionContext {
    transport: Arc<Transport>,
    contacts: Arc<Contacts>,
}

/// Starts the scheduler thread, which runs up to `max_sessions` sessions at once.
pub fn start(
    node: Weak<Node>,
    net: Arc<Transport>,
    contacts: Arc<Contacts>,
    max_sessions: usize,
) -> Result<JoinHandle<()>> {
    let mut scheduler = Scheduler {
        node,
        context: Arc::new(SessionContext {
            transport: net,
            contacts: Arc::clone(&contacts),
        }),
        max_sessions,
        due: BTreeMap::new(),
        last_started: BTreeMap::new(),
        sessions: BTreeMap::new(),
        rerun: BTreeSet::new(),
        last_notified: Instant::now(),
        ended: channel(),
    };
    std::thread::Builder::new()
        .name("direct-sync".to_owned())
        .spawn(move || {
            let mut delay = Duration::ZERO;
            loop {
                match contacts.exchange_signal.wait_for_reason(delay) {
                    WakeReason::Stopped => break,
                    WakeReason::NewWork => scheduler.mark_all_due(),
                    WakeReason::Continue => {}
                }
                match scheduler.start_due_sessions() {
                    Some(next) => delay = next,
                    None => break,
                }
            }
            scheduler.join_sessions();
        })
        .map_err(NodeError::io("start the thread direct-sync"))
}

impl Scheduler {
    /// Makes all contacts due, after new work was signalled.
    fn mark_all_due(&mut self) {
        self.last_notified = Instant::now();
        self.due.clear();
        self.rerun.extend(self.sessions.keys());
    }

    /// Starts the sessions that are due; returns the time to wait, or `None` if the node was dropped.
    fn start_due_sessions(&mut self) -> Option<Duration> {
        let node = self.node.upgrade()?;
        self.reap_sessions();
        let contacts = self.context.contacts.all();
        for times in [&mut self.due, &mut self.last_started] {
            times.retain(|key, _| contacts.iter().any(|contact| contact.node == *key));
        }
        let now = Instant::now();
        let mut waiting: Vec<&Contact> = contacts
            .iter()
            .filter(|contact| !contact.addresses.is_empty() && !self.sessions.contains_key(&contact.node))
            .filter(|contact| self.due.get(&contact.node).is_none_or(|due| *due <= now))
            .collect();
        // Least recently contacted first, or slow contacts that are due again could occupy all threads for ever.
        waiting.sort_by_key(|contact| self.last_started.get(&contact.node).copied());
        let free = self.max_sessions.saturating_sub(self.sessions.len());
        for contact in waiting.into_iter().take(free) {
            self.last_started.insert(contact.node, now);
            if !self.start_session(&node, contact) {
                self.due.insert(contact.node, now + RETRY_DELAY);
            }
        }
        // Contacts waiting for a thread start when one becomes free.
        let next = self.due.values().map(|due| due.saturating_duration_since(now));
        let next = next.filter(|wait| !wait.is_zero()).min();
        Some(next.unwrap_or(IDLE_INTERVAL).max(Duration::from_millis(50)))
    }

    fn reap_sessions(&mut self) {
        while let Ok((key, delay)) = self.ended.1.try_recv() {
            if let Some(thread) = self.sessions.remove(&key) {
                // The thread has finished; any panic was already reported.
                let _ended = thread.join();
            }
            if self.rerun.remove(&key) {
                self.due.remove(&key);
            } else {
                self.due.insert(key, Instant::now() + delay);
            };
        }
    }

    /// Starts a session. Returns false if no thread could be spawned.
    fn start_session(&mut self, node: &Arc<Node>, contact: &Contact) -> bool {
        let key = contact.node;
        let node = Arc::clone(node);
        let contact = contact.clone();
        let guard = SessionGuard {
            key,
            delay: RETRY_DELAY,
            ended: self.ended.0.clone(),
            contacts: Arc::clone(&self.context.contacts),
        };
        let context = Arc::clone(&self.context);
        let fresh = self.last_notified.elapsed() < IDLE_INTERVAL;
        let started = std::thread::Builder::new().name("exchange".to_owned()).spawn(move || {
            let mut guard = guard;
            // After a storage error the next session retries.
            guard.delay = match context.run_session(&node, &contact, fresh) {
                Ok(Some(true)) => BUSY_INTERVAL,
                Ok(Some(false)) => IDLE_INTERVAL,
                Ok(None) => RETRY_DELAY,
                Err(error) => {
                    // Only the code: the message could quote a private value.
                    warn!(peer = %contact.node, code = error.code(), "direct exchange failed");
                    RETRY_DELAY
                }
            };
        });
        started.is_ok_and(|thread| self.sessions.insert(key, thread).is_none())
    }

    /// Joins the running sessions, which end as the transport stops.
    fn join_sessions(self) {
        for thread in self.sessions.into_values() {
            let _ended = thread.join();
        }
    }
}

/// Reports a session's end when dropped, however it ends.
struct SessionGuard {
    key: PublicKey,
    delay: Duration,
    ended: Sender<SessionEnd>,
    contacts: Arc<Contacts>,
}

impl Drop for SessionGuard {
    fn drop(&mut self) {
        // The scheduler may have exited already.
        let _over = self.ended.send((self.key, self.delay));
        self.contacts.exchange_signal.notify_task_done();
    }
}

impl SessionContext {
    /// Runs one session. Returns whether anything was new, or `None` if the contact is unreachable. While `fresh`, a
    /// sent opening counts as new, because a reader that its record does not name, such as the lender of a paid
    /// invoice, can verify it only once the block has arrived.
    fn run_session(&self, node: &Node, contact: &Contact, fresh: bool) -> Result<Option<bool>> {
        let mut answer = ExchangeMessage::default();
        let mut wanted: Vec<Subject> = Vec::new();
        let mut any = false;
        let mut has_verdicts = false;
        let started = Instant::now();
        for turn in 0..MAX_MESSAGES {
            // After the first message, resend records only if the peer requested subjects.
            let again = turn == 0 || !wanted.is_empty();
            let mut outgoing = match again {
                true => node.build_exchange(contact, &wanted, self.contacts.send_window(&contact.node))?,
                false => ExchangeMessage::default(),
            };
            // Send further openings once the peer has returned verdicts on some.
            if again || (has_verdicts && turn < MAX_OPENING_MESSAGES) {
                outgoing.openings = self.contacts.openings_to_send(node, contact)?;
            }
            (outgoing.have, outgoing.refused, outgoing.wanted) = (answer.have, answer.refused, answer.wanted);
            (outgoing.opened, outgoing.restored) = (answer.opened, self.contacts.restored_at());
            if turn > 0 && (outgoing.is_empty() || started.elapsed() > SESSION_TIMEOUT) {
                break;
            }
            any |= fresh && !outgoing.openings.is_empty();
            let body = outgoing
                .to_bytes()
                .map_err(|error| NodeError::Unknown(error.to_string()))?;
            let response = match self
                .transport
                .request_blocking(contact.node, Path::Exchange, "", Bytes::from(body))
            {
                Ok(response) => {
                    self.contacts.adjust_send_window(contact.node, true);
                    response
                }
                Err(error) => {
                    if error.is_slow() {
                        self.contacts.adjust_send_window(contact.node, false);
                    }
                    self.contacts.note_failure(contact.node, error.code());
                    return Ok(None);
                }
            };
            let Ok(mut incoming) = ExchangeMessage::parse(&response) else {
                self.transport
                    .book()
                    .penalise(contact.node, "net.unreadable", UNREADABLE_PENALTY, Instant::now());
                return Ok(None);
            };
            self.contacts.update_status(node, contact.node, &incoming)?;
            wanted.clone_from(&incoming.wanted);
            has_verdicts = !incoming.opened.is_empty();
            let openings = take_disclosures(&mut incoming);
            let (mut next, outcome) = node.receive_exchange(contact, incoming)?;
            let (opened, misbehaved) = self.contacts.receive_openings(node, contact, openings)?;
            next.opened = opened;
            if let Some(code) = outcome.fault {
                self.transport
                    .book()
                    .penalise(contact.node, code, FORGERY_PENALTY, Instant::now());
            }
            if misbehaved {
                let now = Instant::now();
                self.transport
                    .book()
                    .penalise(contact.node, BAD_OPENING, UNREADABLE_PENALTY, now);
            }
            if outcome.changed {
                self.contacts.mark_changed();
            }
            any |= outcome.changed || has_verdicts;
            answer = next;
        }
        Ok(Some(any))
    }
}
