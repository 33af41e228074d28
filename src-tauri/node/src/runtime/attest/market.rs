//! Calculates what everybody may learn of records that only their sides read: the tally of opinions about a seller, and
//! the totals of a group order (protocol section 41).

use super::message::Question;
use crate::error::{NodeError, Result};
use crate::runtime::credit_files::FilesAtHeight;
use crate::runtime::node::Node;
use ledger::{Party, Subject};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;
use systems::alliance::state::MemberStatus;
use systems::credit::score::quorum::{BuyerVoice, OpinionTally, QUORUM, SellerReply, VoiceStatus, count_voices};
use systems::credit::score::{AsOf, TradeGraph};
use systems::marketplace::records::{MAX_PLEDGES, OpinionStance, opinion_subject, pledges_subject};
use systems::marketplace::state::{OpinionState, OrderStage};
use systems::marketplace::view::{GroupPledge, PledgeTotals};
use systems::view::name_of;
use systems::{Payload, State};

/// Maximum records of credit files folded for a peer's request. A repeated request gets further.
const MAX_FOLDED_RECORDS: u64 = 250_000;
/// How long a peer's request waits while another one is calculated.
const QUEUE_TIMEOUT: Duration = Duration::from_secs(2);

/// What validators sign about a party, a listing or a group order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "form", content = "facts")]
pub enum MarketStatement {
    /// About a party or a listing.
    #[serde(rename = "sealroad-opinions.1")]
    Opinions(Box<OpinionTally>),
    /// About a group order.
    #[serde(rename = "sealroad-pledges.1")]
    Pledges(PledgeTotals),
}

impl MarketStatement {
    fn about(&self) -> &Subject {
        match self {
            Self::Opinions(tally) => &tally.about,
            Self::Pledges(totals) => &totals.tender,
        }
    }
}

impl Node {
    /// The statement about a party, a listing or a group order: calculated here, or on a light node by validators with
    /// more than a third of the weight.
    ///
    /// # Errors
    /// [`NodeError::AttestationRefused`] for any other subject; else as [`Node::attest`].
    pub fn market_statement(&self, about: &Subject) -> Result<MarketStatement> {
        if self.is_light()? {
            let attested = self.attest(&Question::Market(about.clone()))?;
            let statement = serde_json::from_slice::<MarketStatement>(&attested.statement).ok();
            return statement
                .filter(|one| one.about() == about)
                .ok_or(NodeError::NotAttested);
        }
        let head = self.head().ok_or(NodeError::AttestationRefused)?;
        let height = head.height;
        let time = head.time;
        let statement = self.calculate_market(about, AsOf { height, time }, u64::MAX)?;
        statement.ok_or(NodeError::AttestationRefused)
    }

    /// The canonical bytes of the statement for a peer. One is calculated at a time, so peers occupy at most one core.
    pub(super) fn answer_market(&self, about: &Subject, as_of: AsOf) -> Result<Option<Vec<u8>>> {
        let _turn = self.credit.market.try_lock_for(QUEUE_TIMEOUT).ok_or(NodeError::Busy)?;
        let statement = self.calculate_market(about, as_of, MAX_FOLDED_RECORDS)?;
        let bytes = statement.map(|statement| ledger::canonical::to_bytes(&statement));
        bytes.transpose().map_err(|error| NodeError::Unknown(error.to_string()))
    }

    fn market_state(&self, subject: &Subject) -> Result<Option<Arc<State>>> {
        Ok(self.entry(subject)?.map(|entry| entry.state))
    }

    fn calculate_market(&self, about: &Subject, as_of: AsOf, budget: u64) -> Result<Option<MarketStatement>> {
        Ok(match (self.market_state(about)?.as_deref(), about.owner()) {
            (Some(State::Party(_) | State::Listing(_)), Some(seller)) => {
                let tally = self.tally(about, &seller, as_of, budget)?;
                Some(MarketStatement::Opinions(Box::new(tally)))
            }
            (Some(State::Tender(tender)), _) if tender.seller().is_some() => {
                let totals = PledgeTotals::new(about, tender, &self.pledges(about)?);
                Some(MarketStatement::Pledges(totals))
            }
            _ => None,
        })
    }

    /// The standing pledges to a group order, oldest first. A light node has them only if its firm is the seller.
    pub fn pledges(&self, tender: &Subject) -> Result<Vec<GroupPledge>> {
        let seller = match self.market_state(tender)?.as_deref() {
            Some(State::Tender(state)) => state.seller(),
            _ => None,
        };
        let Some(subject) = seller.and_then(|seller| pledges_subject(&seller, tender).ok()) else {
            return Ok(Vec::new());
        };
        let mut pledges = Vec::new();
        for stored in self.history(&subject, 0, MAX_PLEDGES)? {
            let record = &stored.record;
            let buyer = *stored.record.party();
            let Ok(Payload::Enquired(mut pledge)) = Payload::parse(record.kind(), record.body_json()) else {
                continue;
            };
            let (Ok(order), Some(line)) = (Subject::owned("order", &buyer, &pledge.number), pledge.lines.pop()) else {
                continue;
            };
            let state = self.market_state(&order)?;
            if matches!(state.as_deref(), Some(State::Order(state)) if state.stage != OrderStage::Declined) {
                let quantity = line.quantity;
                pledges.push(GroupPledge { order, buyer, quantity });
            }
        }
        Ok(pledges)
    }

    /// A firm's confirmed opinion of a party or a listing.
    pub fn opinion_of(&self, author: &Party, about: &Subject) -> Result<Option<OpinionState>> {
        let subject = opinion_subject(author, about).ok();
        let state = subject
            .map(|subject| self.market_state(&subject))
            .transpose()?
            .flatten();
        Ok(match state.as_deref() {
            Some(State::Opinion(opinion)) => Some(OpinionState::clone(opinion)),
            _ => None,
        })
    }

    fn voice(&self, party: Party, opinion: OpinionState) -> Result<BuyerVoice> {
        let firm = Subject::party(&party);
        let member = self.market_state(&Subject::member(&party))?;
        let profile = self.market_state(&firm)?;
        let status = match member.as_deref() {
            Some(State::Member(member)) if member.standing == MemberStatus::Suspended => VoiceStatus::Suspended,
            _ => VoiceStatus::Counts,
        };
        Ok(BuyerVoice {
            party,
            name: name_of(&firm, &|_| profile.clone()),
            text: opinion.text,
            time: opinion.time,
            status,
        })
    }

    /// Only a customer can have an opinion, so the seller's credit file names all authors.
    fn tally(&self, about: &Subject, seller: &Party, as_of: AsOf, budget: u64) -> Result<OpinionTally> {
        let files = FilesAtHeight::new(self, as_of.height, seller, budget)?;
        let mut flags = Vec::new();
        let mut endorsements = Vec::new();
        for buyer in files.file(seller)?.profile.customers() {
            match self.opinion_of(&buyer, about)? {
                Some(one) if one.stance == OpinionStance::Flag => flags.push(self.voice(buyer, one)?),
                Some(one) if one.stance == OpinionStance::Endorse => endorsements.push(self.voice(buyer, one)?),
                _ => {}
            }
        }
        let validators = self.validators_of(as_of.height)?;
        let operators: BTreeSet<Party> = validators.validators().iter().map(|one| one.party).collect();
        let graph = TradeGraph {
            is_operator: &|party| operators.contains(party),
            partners: &|party| files.partners(party),
            vouchers: &|party| files.vouchers(party),
        };
        let count = |voices| count_voices(seller, voices, &operators, &graph, as_of.time, files.model);
        let flags = count(flags);
        let endorsements = count(endorsements);
        // Reports an error in reading a file.
        files.into_missing_subjects()?;
        let reply = self.opinion_of(seller, about)?;
        let reply = reply.filter(|one| one.stance == OpinionStance::Reply);
        Ok(OpinionTally {
            about: about.clone(),
            quorum: QUORUM,
            flags,
            endorsements,
            reply: reply.map(|one| SellerReply {
                text: one.text.unwrap_or_default(),
                time: one.time,
            }),
        })
    }
}
