//! Sends the requests of one desktop over its own connections. It neither verifies nor stores the answers, so that
//! hundreds fit on one machine.

use super::schedule::Schedule;
use crate::network::{BenchNetwork, bench_error, node_key};
use crate::served_chain::VALIDATOR_COUNT;
use crate::traffic::Traffic;
use app::UserError;
use ledger::light::page::{HeadersRequest, HeadersResponse, KEYS, Known, OffersRequest, Page, PageRequest, SUBJECTS};
use ledger::{Hash, Party, PublicKey, SecretKey, Subject};
use node::fuzzing::{MailboxAction, MailboxRequest, MailboxResponse, Position};
use node::transport::{Path, Transport};
use std::time::{Duration, Instant};

/// A desktop syncs with the next validator at this interval, and without recent mail asks one validator for it.
pub const POLL_INTERVAL: Duration = Duration::from_secs(2);
/// A small firm sends this many keys with every scan.
const SMALL_FIRM_KEYS: usize = 64;
/// A large firm sends all its keys with every eighth scan of a validator, once a minute.
const SCANS_PER_FULL_SCAN: usize = 8;
const MAIL_PAGE_BYTES: usize = 512 << 10;

/// The validator that is asked for headers, scans, proved records and mail.
pub const SERVES_ALL: usize = 0;
/// The validator that is asked for headers, scans and proved records.
pub const SERVES_SYNC: usize = 1;
/// The validator that is asked for headers and scans.
pub const SERVES_SCANS: usize = 2;
/// The validator that is asked nothing.
pub const CONTROL: usize = 3;

/// One sync round with a validator.
pub struct Round {
    pub validator: usize,
    /// From the start of the run.
    pub began: Duration,
    pub took: Duration,
    pub head: u64,
    /// The blocks below the head that the scan has not reached.
    pub unscanned_blocks: u64,
    pub proved_subjects: usize,
    pub proved_records: usize,
}

/// The heights up to which a validator has scanned.
#[derive(Clone, Copy)]
struct Scanned {
    for_party: u64,
    for_keys: u64,
}

/// The desktop of one firm. Every second firm is large.
pub struct Poller<'a> {
    firm: usize,
    party: Party,
    schedule: &'a Schedule,
    transport: Transport,
    validators: [PublicKey; VALIDATOR_COUNT],
    keys: String,
    trusted: HeadersRequest,
    scanned: [Option<Scanned>; VALIDATOR_COUNT],
    mailbox: Option<Position>,
}

const fn is_small(firm: usize) -> bool {
    firm.is_multiple_of(2)
}

/// The keys of a firm's trades, filled up with those of subjects that no longer change.
fn watched_keys(schedule: &Schedule, party: Party, count: usize) -> String {
    let finished = (0..count).map(|number| Hash::of(&number.to_be_bytes()));
    let keys = schedule.subjects_of(party).map(Subject::index_key).chain(finished);
    let prefixes = keys.take(count).flat_map(|key| key.0.into_iter().take(4));
    hex::encode(prefixes.collect::<Vec<u8>>())
}

impl<'a> Poller<'a> {
    pub fn new(
        network: &BenchNetwork,
        traffic: &Traffic,
        schedule: &'a Schedule,
        firm: usize,
    ) -> Result<Self, UserError> {
        let key = SecretKey::from_seed(&node::random()?);
        let certificate = traffic.certificate(firm, key.public());
        let transport = network.start_client_with(key)?;
        transport.set_credentials(&certificate.to_bytes());
        let key_count = if is_small(firm) { SMALL_FIRM_KEYS } else { KEYS };
        let mut poller = Self {
            firm,
            party: certificate.party,
            schedule,
            transport,
            validators: std::array::from_fn(|index| node_key(index).public()),
            keys: watched_keys(schedule, certificate.party, key_count),
            trusted: HeadersRequest { from: 0, known: None },
            scanned: [None; VALIDATOR_COUNT],
            mailbox: None,
        };
        // The first request registers the device, which waits for the disk.
        poller.collect_mail()?;
        Ok(poller)
    }

    /// Polls from `offset` after the start of the run until its end.
    pub fn run(&mut self, start: Instant, offset: Duration, end: Duration) -> Result<Vec<Round>, UserError> {
        let mut rounds = Vec::new();
        let mut due = offset;
        // Desktops are at different points of their rotation and of their minute.
        let mut turn = self.firm / 2;
        while due.max(start.elapsed()) < end {
            std::thread::sleep(due.saturating_sub(start.elapsed()));
            let validator = turn % VALIDATOR_COUNT;
            let sends_keys = is_small(self.firm) || (turn / VALIDATOR_COUNT).is_multiple_of(SCANS_PER_FULL_SCAN);
            if validator != CONTROL {
                rounds.push(self.sync(validator, sends_keys, start)?);
            }
            if validator == SERVES_ALL {
                self.collect_mail()?;
            }
            due += POLL_INTERVAL;
            turn += 1;
        }
        Ok(rounds)
    }

    fn sync(&mut self, validator: usize, sends_keys: bool, start: Instant) -> Result<Round, UserError> {
        let began = start.elapsed();
        self.update_head(validator)?;
        let scan = self.scan(validator, sends_keys)?;
        let mut proved = None;
        if validator != SERVES_SCANS && !scan.heard.touched.is_empty() {
            // Older records came from the validator of the previous poll.
            let known = |subject: &Subject| Known {
                have: self.schedule.records_at(subject, began.saturating_sub(POLL_INTERVAL)),
                subject: subject.clone(),
            };
            let request = PageRequest {
                subjects: scan.heard.touched.iter().take(SUBJECTS).map(known).collect(),
                ..PageRequest::default()
            };
            proved = Some(self.request_page(validator, &request)?);
        }
        Ok(Round {
            validator,
            began,
            took: start.elapsed().saturating_sub(began),
            head: scan.head.header.height,
            unscanned_blocks: scan.head.header.height.saturating_sub(scan.heard.until),
            proved_subjects: proved.as_ref().map_or(0, |page| page.subjects.len()),
            proved_records: proved.as_ref().map_or(0, |page| page.records.len()),
        })
    }

    fn update_head(&mut self, validator: usize) -> Result<(), UserError> {
        let body = serde_json::to_vec(&self.trusted).map_err(bench_error)?;
        let reply = self.request(validator, Path::Light, body)?;
        let response: HeadersResponse = serde_json::from_slice(&reply).map_err(bench_error)?;
        if let Some(head) = response.head {
            self.trusted.from = head.header.height;
            self.trusted.known = Some(head.header.id());
        }
        Ok(())
    }

    fn scan(&mut self, validator: usize, sends_keys: bool) -> Result<Page, UserError> {
        let mut scanned = self.scanned[validator].unwrap_or(Scanned {
            for_party: self.trusted.from,
            for_keys: self.trusted.from,
        });
        let mut request = PageRequest {
            from: Some(scanned.for_party),
            offers: Some(OffersRequest {
                above: scanned.for_party,
                after: None,
            }),
            parties: vec![self.party],
            ..PageRequest::default()
        };
        if sends_keys {
            request.from = Some(scanned.for_keys);
            request.keys.clone_from(&self.keys);
        }
        let page = self.request_page(validator, &request)?;
        scanned.for_party = scanned.for_party.max(page.heard.until);
        if sends_keys {
            scanned.for_keys = page.heard.until;
        }
        self.scanned[validator] = Some(scanned);
        Ok(page)
    }

    fn collect_mail(&mut self) -> Result<(), UserError> {
        let request = MailboxRequest {
            action: MailboxAction::Collect {
                after: 0,
                most: MAIL_PAGE_BYTES,
            },
            since: self.mailbox,
        };
        let reply = self.request(SERVES_ALL, Path::Mailbox, request.to_bytes(&[]))?;
        let (response, _) = MailboxResponse::parse(&reply).ok_or_else(|| bench_error("unreadable mail"))?;
        self.mailbox = Some(response.position);
        Ok(())
    }

    fn request_page(&self, validator: usize, request: &PageRequest) -> Result<Page, UserError> {
        let body = serde_json::to_vec(request).map_err(bench_error)?;
        Page::parse(&self.request(validator, Path::Follow, body)?).map_err(bench_error)
    }

    fn request(&self, validator: usize, path: Path, body: Vec<u8>) -> Result<bytes::Bytes, UserError> {
        let peer = self.validators[validator];
        let reply = self.transport.request_blocking(peer, path, "", body.into());
        reply.map_err(bench_error)
    }
}
