//! Drives the simulated light nodes: their sync rounds, the validators' responses, and their crashes.

use super::byzantine_light::Forger;
use super::event_queue::SimEvent;
use super::invariants::invariant_violation;
use super::light_node::SimLightNode;
use super::machine::{CrashPoint, Machine};
use super::plan::Scenario;
use super::world::{SimAbort, World};
use base::error::UserError;
use ledger::light::page::{HeadersRequest, PageRequest};
use ledger::{Hash, SecretKey};
use node::sans_io::{BftEvent, PeerMessage, SyncRequest};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Request timeout in milliseconds, after which a light node tries another validator.
const REQUEST_TIMEOUT_MILLIS: u64 = 2_000;
/// How long a validator is avoided after a false response, in milliseconds.
const AVOID_MILLIS: u64 = 4_000;

/// Frame tags between a light node and a validator. A frame is a tag, the request number and the body.
const TAG_RECORDS: u8 = 0;
const TAG_HEADERS: u8 = 1;
const TAG_PAGE: u8 = 2;
const TAG_HONEST: u8 = 3;
const TAG_FORGED: u8 = 4;

fn encode_frame(tag: u8, number: u64, body: &[u8]) -> Arc<[u8]> {
    [&[tag], &number.to_be_bytes()[..], body].concat().into()
}

impl World {
    /// Creates the light nodes, assigning firms round-robin. Each also follows some subjects of other firms, which
    /// it may or may not read.
    pub(super) fn create_light_nodes(&mut self) -> Result<(), UserError> {
        // Two thirds of the keys are not a quorum, so light nodes must reject what they sign.
        let max = (2 * self.plan.validators / 3).max(self.faulty.len());
        let others = (0..self.plan.validators).filter(|at| !self.faulty.contains(at));
        self.forgers = self.faulty.iter().copied().chain(others).take(max).collect();
        let keys = |machine: &Machine| [&machine.vote, &machine.next_vote].map(|vote| (vote.public(), machine.name));
        let validators: BTreeMap<_, _> = self.machines.iter().flat_map(keys).collect();
        for at in 0..self.plan.lights {
            let party = self.workload.parties[at % self.workload.parties.len()];
            let mut light_node =
                SimLightNode::create(at, &self.folder.0, &self.genesis, &self.time, party, validators.clone())?;
            let records = self.workload.all_records();
            for _ in 0..3 {
                let record = records[self.rng.below(records.len())];
                light_node.follow(record.subjects().iter().cloned());
            }
            self.light_nodes.push(light_node);
            let soon = self.rng.between(0, 3_000);
            self.queue.schedule(soon, SimEvent::StartLightNode(at));
        }
        Ok(())
    }

    /// Starts a light node.
    pub(super) fn start_light_node(&mut self, at: usize) -> Result<(), SimAbort> {
        if self.light_nodes[at].driver.is_some() {
            return Ok(());
        }
        self.trace_event(b"starts light", &[at], &[]);
        self.light_nodes[at].start(self.now)?;
        self.check_light_head(at)?;
        self.check_light_records(at, None)?;
        self.schedule_sync(at, 50);
        Ok(())
    }

    fn schedule_sync(&mut self, at: usize, max: u64) {
        let next = self.now + self.rng.between(20, max);
        self.light_nodes[at].next_sync = next;
        self.queue.schedule(next, SimEvent::SyncLightNode(at));
    }

    /// Submits a light node's outbox and starts a sync round.
    pub(super) fn sync_light_node(&mut self, at: usize) -> Result<(), SimAbort> {
        let now = self.now;
        let light_node = &mut self.light_nodes[at];
        if light_node.driver.is_none() || light_node.next_sync != now {
            return Ok(());
        }
        let waits = light_node
            .pending_request
            .as_ref()
            .is_some_and(|open| open.since + REQUEST_TIMEOUT_MILLIS > now);
        if waits {
            self.schedule_sync(at, REQUEST_TIMEOUT_MILLIS / 2);
            return Ok(());
        }
        self.trace_event(b"looks", &[at], &[]);
        let outbox = self.light_nodes[at].outbox()?;
        let peer = self.next_peer(at);
        if !outbox.is_empty() && self.rng.one_in(2) {
            let message = PeerMessage::Records(outbox.clone()).to_bytes();
            self.send_frame(at, peer, TAG_RECORDS, 0, &message);
        }
        let request = self.light_nodes[at].begin_sync(now, peer, !outbox.is_empty())?;
        if let Some(request) = request {
            self.send_request(at, &request);
        }
        let rest = if outbox.is_empty() {
            self.plan.sync_interval_millis
        } else {
            600
        };
        self.schedule_sync(at, rest);
        Ok(())
    }

    /// The next validator in rotation, skipping avoided ones if possible.
    fn next_peer(&mut self, at: usize) -> usize {
        let now = self.now;
        let count = self.machines.len();
        let light_node = &mut self.light_nodes[at];
        light_node.avoided.retain(|_, until| *until > now);
        let turns = (1..=count).map(|more| (light_node.current_peer + more) % count);
        let good = turns.into_iter().find(|peer| !light_node.avoided.contains_key(peer));
        light_node.current_peer = good.unwrap_or((light_node.current_peer + 1) % count);
        light_node.current_peer
    }

    fn send_request(&mut self, at: usize, request: &SyncRequest) {
        let Some((number, peer)) = self.light_nodes[at]
            .pending_request
            .as_ref()
            .map(|open| (open.number, open.peer))
        else {
            return;
        };
        let tag = match request {
            SyncRequest::Headers(_) => TAG_HEADERS,
            SyncRequest::Page(_) => TAG_PAGE,
        };
        self.send_frame(at, peer, tag, number, &request.to_bytes());
    }

    fn send_frame(&mut self, light_node: usize, peer: usize, tag: u8, number: u64, body: &[u8]) {
        let name = match tag {
            TAG_RECORDS => "light_records",
            TAG_HEADERS => "light_headers_asked",
            _ => "light_pages_asked",
        };
        self.count_traffic(name, body.len());
        let from = self.machines.len() + light_node;
        let bytes = encode_frame(tag, number, body);
        self.queue.transmit(&mut self.rng, self.now, from, peer, &bytes);
    }

    /// Delivers a frame between a light node and a validator.
    pub(super) fn deliver_light_frame(&mut self, from: usize, to: usize, bytes: &[u8]) -> Result<(), SimAbort> {
        let count = self.machines.len();
        let Some(([tag], rest)) = bytes.split_first_chunk::<1>() else {
            return Ok(());
        };
        let Some((number, body)) = rest.split_first_chunk::<8>() else {
            return Ok(());
        };
        let number = u64::from_be_bytes(*number);
        match (from.checked_sub(count), to.checked_sub(count)) {
            (Some(_), None) if *tag == TAG_RECORDS => self.receive_light_records(to, body),
            (Some(light_node), None) => self.serve_light_request(light_node, to, *tag, number, body),
            (None, Some(light_node)) => self.deliver_light_response(light_node, from, *tag == TAG_FORGED, number, body),
            _ => Ok(()),
        }
    }

    /// Delivers a light node's records to a validator.
    fn receive_light_records(&mut self, at: usize, body: &[u8]) -> Result<(), SimAbort> {
        if self.machines[at].driver.is_none() {
            return Ok(());
        }
        let Ok(PeerMessage::Records(records)) = PeerMessage::parse(body) else {
            return Ok(());
        };
        self.increment_counter("brought_by_light");
        let (candidates, _) = self.verify_signatures(&records);
        self.handle(at, BftEvent::Records { from: None, candidates })
    }

    /// Has a validator respond to a request, honestly or not.
    fn serve_light_request(
        &mut self,
        light_node: usize,
        at: usize,
        tag: u8,
        number: u64,
        body: &[u8],
    ) -> Result<(), SimAbort> {
        let SimLightNode { eclipsed_at, party, .. } = self.light_nodes[light_node];
        // A validator caught forging headers gets no page requests, so forge headers less often.
        let often = match tag {
            TAG_HEADERS => self.rng.one_in(3),
            _ => !self.rng.one_in(4),
        };
        let is_forged = eclipsed_at.is_some() || (self.deceives_light_nodes(at) && often);
        let Some(driver) = &mut self.machines[at].driver else {
            self.queue.lost += 1;
            return Ok(());
        };
        let colluders = self.forgers.iter().map(|at| &*self.vote_keys[*at]);
        let colluders: Vec<&SecretKey> = colluders.collect();
        let forger = Forger {
            colluders: &colluders,
            genesis: &self.genesis,
            eclipsed_at,
            invalid_records: &self.workload.invalid_records,
        };
        let answer = match tag {
            TAG_HEADERS => {
                let Ok(request) = serde_json::from_slice::<HeadersRequest>(body) else {
                    return Ok(());
                };
                let response = driver.headers_for(&request).map_err(UserError::from)?;
                if is_forged {
                    self.light_adversary
                        .forge_headers(&forger, &mut self.rng, &request, response)
                } else {
                    self.light_adversary.remember(&response);
                    serde_json::to_vec(&response).unwrap_or_default()
                }
            }
            _ => {
                let Ok(request) = serde_json::from_slice::<PageRequest>(body) else {
                    return Ok(());
                };
                let Some(page) = driver
                    .page_for_reader(Some(&party), &request)
                    .map_err(UserError::from)?
                else {
                    return Ok(());
                };
                if is_forged {
                    self.light_adversary.forge_page(&forger, &mut self.rng, page)
                } else {
                    page.to_bytes().unwrap_or_default()
                }
            }
        };
        let name = match tag {
            TAG_HEADERS => "light_headers_told",
            _ => "light_pages_told",
        };
        self.count_traffic(name, answer.len());
        let bytes = encode_frame(if is_forged { TAG_FORGED } else { TAG_HONEST }, number, &answer);
        let to = self.machines.len() + light_node;
        self.queue.transmit(&mut self.rng, self.now, at, to, &bytes);
        Ok(())
    }

    /// Whether a validator sends false responses to light nodes while following the consensus protocol.
    fn deceives_light_nodes(&self, at: usize) -> bool {
        self.plan.scenario == Scenario::Light && self.faulty.contains(&at)
    }

    /// Delivers a response to a light node.
    fn deliver_light_response(
        &mut self,
        at: usize,
        from: usize,
        is_forged: bool,
        number: u64,
        body: &[u8],
    ) -> Result<(), SimAbort> {
        let light_node = &mut self.light_nodes[at];
        let open = light_node
            .pending_request
            .take_if(|open| open.number == number && open.peer == from);
        let (Some(open), true) = (open, light_node.driver.is_some()) else {
            return Ok(());
        };
        let answered = light_node.handle_response(self.now, body).map_err(|error| {
            let what = format!("light node {at} cannot store a response: {error:?}");
            SimAbort::from(invariant_violation("light-stopped", what))
        })?;
        if let Some(stop) = light_node.due_crash() {
            return self.stop_light_node(at, stop);
        }
        if let Some((code, points)) = answered.blame {
            self.increment_counter(code);
            if points > 0 {
                self.light_nodes[at].avoided.insert(from, self.now + AVOID_MILLIS);
            }
            if !is_forged {
                return Err(
                    invariant_violation("blame", format!("light node {at} blames an honest one: {code}")).into(),
                );
            }
        }
        if let Some(request) = answered.next {
            let request = self.light_nodes[at].track_request(self.now, from, request);
            self.send_request(at, &request);
        }
        self.check_light_head(at)?;
        match &open.request {
            SyncRequest::Headers(_) => Ok(()),
            SyncRequest::Page(page_request) => self.check_light_records(at, Some(page_request)),
        }?;
        self.check_light_synced(at)
    }

    /// Crashes a light node and schedules its restart.
    fn stop_light_node(&mut self, at: usize, stop: CrashPoint) -> Result<(), SimAbort> {
        self.trace_event(b"stops light", &[at], &[]);
        self.increment_counter("light_stops");
        if stop == CrashPoint::AfterSend {
            self.check_light_head(at)?;
        }
        let torn = self.rng.next_u64();
        if self.light_nodes[at].crash(stop, torn)? {
            self.increment_counter("light_torn");
        }
        let back = self.now + self.rng.between(100, 3_000);
        self.queue.schedule(back, SimEvent::StartLightNode(at));
        Ok(())
    }

    /// Puts an author's records into the outbox of its light node.
    pub(super) fn sign_on_light_node(&mut self) -> Result<(), SimAbort> {
        if self.light_nodes.is_empty() {
            return Ok(());
        }
        let at = self.rng.below(self.light_nodes.len());
        let party = self.light_nodes[at].party;
        let own = self
            .workload
            .pending()
            .filter(|record| *record.party() == party)
            .take(24);
        let own: Vec<_> = own.cloned().collect();
        let (candidates, _) = self.verify_signatures(&own);
        if let Some(driver) = self.light_nodes[at].driver.as_mut().filter(|_| !candidates.is_empty()) {
            driver.persist_candidates(&candidates).map_err(UserError::from)?;
            self.increment_counter("signed_at_light");
        }
        Ok(())
    }

    /// Injects a crash, clock skew or eclipse into a random light node.
    pub(super) fn inject_light_fault(&mut self) {
        if self.light_nodes.is_empty() {
            return;
        }
        let at = self.rng.below(self.light_nodes.len());
        let pick = self.rng.below(4);
        let wrong = [3_600_000, -3_600_000, 1_500, -1_500][self.rng.below(4)];
        let height = self.light_nodes[at].head().0;
        let too_many = self.plan.too_many;
        let light_node = &mut self.light_nodes[at];
        match pick {
            0 | 1 => {
                light_node.planned_crash =
                    Some([CrashPoint::AfterSend, CrashPoint::BeforeSend, CrashPoint::TornWrite][self.rng.below(3)])
            }
            2 => light_node.clock.set_skew(wrong),
            _ if light_node.driver.is_some() && light_node.eclipsed_at.is_none() && !too_many => {
                // Drop any honest response still in flight.
                light_node.pending_request = None;
                light_node.eclipsed_at = Some(height);
            }
            _ => return,
        }
        let name = ["light_dooms", "light_dooms", "light_skews", "light_captives"][pick];
        self.increment_counter(name);
    }

    /// Ends all light node faults.
    pub(super) fn heal_light_nodes(&mut self) {
        for light_node in &mut self.light_nodes {
            light_node.planned_crash = None;
            light_node.eclipsed_at = None;
            light_node.avoided.clear();
            light_node.clock.set_skew(0);
        }
    }

    /// Adds a message to the traffic statistics.
    pub(super) fn count_traffic(&mut self, name: &'static str, bytes: usize) {
        let (messages, sum) = self.traffic.entry(name).or_default();
        *messages += 1;
        *sum += bytes as u64;
    }

    /// Whether every light node was fully synced when last checked.
    pub(super) fn light_nodes_are_synced(&self) -> bool {
        let records = self.invariants.record_count();
        self.light_nodes
            .iter()
            .all(|light_node| light_node.synced_records == Some(records))
    }

    /// Runs `sealroad fsck` on every light node's files.
    pub(super) fn fsck_light_nodes(&mut self) -> Result<(), SimAbort> {
        for (at, light_node) in self.light_nodes.iter_mut().enumerate() {
            light_node.driver = None;
            let report = node::fsck(light_node.folder()).map_err(UserError::from)?;
            if !report.clean {
                return Err(invariant_violation("fsck", format!("light node {at}: {:?}", report.faults)).into());
            }
        }
        Ok(())
    }

    /// Caches the validators' current vote keys for forging light node responses.
    pub(super) fn cache_vote_keys(&mut self) {
        self.vote_keys = self.machines.iter().map(|machine| Arc::clone(&machine.vote)).collect();
    }
}

/// A hash that refers to nothing, derived from a number.
pub fn dummy_hash(number: u64) -> Hash {
    Hash::of(&number.to_be_bytes())
}
