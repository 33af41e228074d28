//! A validator's side of `POST /v1/apply`: takes applications, and shows each to those who decide on it.

use super::queue::{Queue, Queued};
use super::wire::{Applicant, Application, ApplyRequest, ApplyResponse, MAX_LISTED, Purpose};
use crate::clock::{Clock as _, SystemClock};
use crate::error::Result;
use crate::p2p::requester::Device;
use crate::runtime::Node;
use ledger::{DAY_MILLIS, DeviceCertificate, Kind, Party, PublicKey, Subject};
use parking_lot::Mutex;
use serde_json::json;
use systems::alliance::state::is_operator;
use systems::{KindId, State};
use transport::Reply;

/// An application is dropped after 30 days; a desktop that still waits sends it again.
const LIFETIME_MILLIS: i64 = 30 * DAY_MILLIS;

/// A device that asks for the list.
pub struct Reviewer {
    pub party: Party,
    /// Whether it may vote on members for its firm.
    pub may_vote: bool,
    /// Whether it may grant mandates for its firm.
    pub may_grant: bool,
}

impl Reviewer {
    fn of(device: &Device) -> Self {
        let may_sign = |kind: KindId| {
            let covers = |pattern: &String| kind.text().parse::<Kind>().is_ok_and(|kind| kind.matches(pattern));
            let mandate = device.mandate.as_ref();
            mandate.is_none_or(|mandate| mandate.kinds.iter().any(covers))
        };
        Self {
            party: device.certificate.party,
            may_vote: may_sign(KindId::MemberVoted),
            may_grant: may_sign(KindId::MandateGranted),
        }
    }
}

/// The applications that this validator holds.
pub struct Server {
    /// The party that operates it.
    pub operator: Party,
    pub queue: Mutex<Queue>,
}

impl Server {
    /// Answers a request; `None` if it is malformed.
    pub fn handle(&self, node: &Node, from: &PublicKey, credentials: &[u8], body: &[u8]) -> Result<Option<Reply>> {
        let Some(request) = ApplyRequest::parse(body) else {
            return Ok(None);
        };
        let presented = DeviceCertificate::parse(credentials).ok();
        let presented = presented.filter(|one| one.node == *from && one.is_signed_for(&node.network()));
        let Some(certificate) = presented else {
            return Ok(Some(unidentified()));
        };
        let device = Device::verify(node, certificate.clone())?;
        Ok(Some(match (request, device) {
            (ApplyRequest::Submit(application), device) => {
                self.submit(node, &certificate, device.as_ref(), *application)?
            }
            (ApplyRequest::Review(codes), Some(device)) => reply(&self.review(node, &Reviewer::of(&device), &codes)?),
            (ApplyRequest::Review(_), None) => unidentified(),
        }))
    }

    fn submit(
        &self,
        node: &Node,
        certificate: &DeviceCertificate,
        device: Option<&Device>,
        application: Application,
    ) -> Result<Reply> {
        let key = certificate.key;
        let party = certificate.party;
        let is_identified = match &application.purpose {
            // It asks for the very mandate that would make its certificate count.
            Purpose::Device => true,
            Purpose::Member => device.is_some(),
            Purpose::Validator(offered) => {
                let is_own = offered.party == party && offered.node == certificate.node;
                is_own && device.is_some_and(|device| Reviewer::of(device).may_vote)
            }
        };
        if !is_identified {
            return Ok(unidentified());
        }
        let queued = Queued {
            applicant: Applicant {
                application,
                key,
                party,
            },
            is_registered: node.entry(&Subject::party(&party))?.is_some(),
            received: SystemClock.now(),
        };
        let code = queued.applicant.code(&node.network());
        // The answer is the same, so that it does not tell which parties exist.
        let is_void = queued.applicant.application.purpose == Purpose::Device && !queued.is_registered;
        let is_void = is_void || queued.applicant.is_granted(node)?;
        let mut queue = self.queue.lock();
        let mut response = ApplyResponse::default();
        if queue.declined().contains(&code) {
            response.declined.push(code);
        } else if !is_void && !queue.insert(queued, |party| has_votes(node, party))? {
            return Ok(Reply::refused(503, "apply.full", "too many open applications"));
        }
        Ok(reply(&response))
    }

    /// Declines those of `codes` that are the reviewer's to decline here, and lists what it may decide.
    pub fn review(&self, node: &Node, reviewer: &Reviewer, codes: &[String]) -> Result<ApplyResponse> {
        let votes = reviewer.may_vote && is_operator(&reviewer.party, &node.validators_of(u64::MAX)?);
        // A validator tells an applicant only what its own operator has decided.
        let is_ours = votes && reviewer.party == self.operator;
        let is_device = |one: &Queued| one.applicant.application.purpose == Purpose::Device;
        let is_own_device =
            |one: &Queued| is_device(one) && reviewer.may_grant && one.applicant.party == reviewer.party;
        let network = node.network();
        let mut queue = self.queue.lock();
        if !codes.is_empty() {
            let code = |one: &Queued| one.applicant.code(&network);
            let (own, foreign): (Vec<&Queued>, Vec<&Queued>) = {
                let devices = queue.open().iter().filter(|one| is_device(one));
                devices.partition(|one| is_own_device(one))
            };
            let [own, foreign] = [own, foreign].map(|list| list.into_iter().map(code).collect::<Vec<String>>());
            let mut declined = codes.to_vec();
            declined.retain(|one| own.contains(one) || (is_ours && !foreign.contains(one)));
            queue.decline(&declined)?;
            queue.remove(|one| declined.contains(&code(one)))?;
        }
        let visible = |one: &&Queued| is_own_device(one) || (votes && !is_device(one));
        let mut listed: Vec<&Queued> = queue.open().iter().filter(visible).collect();
        listed.sort_by_key(|one| !one.is_registered);
        let applicants = listed.into_iter().take(MAX_LISTED).map(|one| one.applicant.clone());
        Ok(ApplyResponse {
            applicants: applicants.collect(),
            declined: if is_ours { queue.declined().to_vec() } else { Vec::new() },
        })
    }

    /// Deletes the applications that were granted or have expired, and with them their names.
    pub fn prune(&self, node: &Node) -> Result<()> {
        let oldest = SystemClock.now().plus_millis(-LIFETIME_MILLIS);
        // After a read error the next round decides.
        let is_over = |one: &Queued| one.received < oldest || one.applicant.is_granted(node).unwrap_or(false);
        self.queue.lock().remove(is_over)
    }
}

fn has_votes(node: &Node, party: &Party) -> bool {
    let entry = node.entry(&Subject::member(party)).ok().flatten();
    entry.is_some_and(|entry| matches!(&*entry.state, State::Member(member) if !member.votes.is_empty()))
}

fn reply(response: &ApplyResponse) -> Reply {
    Reply::whole(json!(response).to_string())
}

fn unidentified() -> Reply {
    Reply::refused(403, "apply.unidentified", "no device certificate that counts")
}
