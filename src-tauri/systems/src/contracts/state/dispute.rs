//! The ledger state of a dispute.

use crate::Payload;
use crate::contracts::records::{DisputeAnswer, ThirdParty, ThirdPartyRole};
use crate::credit::records::credit_file;
use crate::shared::context::{BlockContext, RecordMeta, type_of};
use crate::shared::money::Bps;
use crate::shared::state_parts::insert_link;
use crate::shared::subject_state::SubjectState;
use ledger::{Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// A dispute: `dispute:…`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DisputeState {
    /// The contract of the claim, or the order of the entry.
    pub about: Subject,
    /// The other side.
    pub against: Party,
    /// The side that opened it.
    pub by: Party,
    /// The claim; `None` if it is about an entry of a credit file.
    pub claim: Option<Hash>,
    /// The answer that ended it.
    pub ended: Option<DisputeAnswer>,
    /// `about`, both sides and the third party.
    pub links: Vec<Subject>,
    /// The third party, unless it has declined.
    pub referral: Option<Referral>,
    /// The newest proposal, or the award.
    pub share: Option<Bps>,
    /// Subscribers: the credit file of a contested entry.
    pub tells: Vec<Subject>,
}

/// The third party of a dispute.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "DisputeReferral")]
pub struct Referral {
    /// The mediator or arbitrator.
    #[ts(type = "string")]
    pub party: Party,
    /// What it may do.
    pub role: ThirdPartyRole,
    /// Last witnessed time at which it may decide.
    #[ts(type = "string")]
    pub until: Time,
}

impl DisputeState {
    fn new(about: &Subject, [by, against]: [Party; 2], third: Option<ThirdParty>, now: Time) -> Self {
        let mut dispute = Self {
            about: about.clone(),
            against,
            by,
            claim: None,
            ended: None,
            links: Vec::new(),
            referral: third.map(|third| Referral {
                party: third.party,
                role: third.role,
                until: third.deadline(now),
            }),
            share: None,
            tells: Vec::new(),
        };
        let mut links = vec![about.clone()];
        for party in dispute.participants() {
            insert_link(&mut links, Subject::party(&party));
        }
        dispute.links = links;
        dispute
    }

    /// Both sides and the third party.
    pub fn participants(&self) -> impl Iterator<Item = Party> {
        let third = self.referral.map(|referral| referral.party);
        [self.by, self.against].into_iter().chain(third)
    }

    /// The answers that are a party's to give.
    #[must_use]
    pub fn answers_of(&self, party: &Party) -> &'static [DisputeAnswer] {
        use DisputeAnswer::{Award, Concede, Decline, Dismiss, Propose, Uphold, Withdraw};
        use ThirdPartyRole::{Arbitrator, Mediator};
        let role = self.referral.map(|referral| referral.role);
        let is_third = self.referral.is_some_and(|referral| referral.party == *party);
        match (self.claim.is_some(), role) {
            (true, Some(Mediator)) if is_third => &[Propose, Decline],
            (true, Some(Arbitrator)) if is_third => &[Award, Decline],
            (true, Some(Mediator)) if [self.by, self.against].contains(party) => &[Withdraw],
            (false, _) if is_third => &[Uphold, Dismiss, Decline],
            (false, _) if *party == self.by => &[Withdraw],
            (false, _) if *party == self.against => &[Concede],
            _ => &[],
        }
    }

    /// Whether its third party may read the trade: until its deadline, unless it declined or was withdrawn from.
    #[must_use]
    pub fn is_referred(&self, now: Time) -> bool {
        self.ended != Some(DisputeAnswer::Withdraw) && self.referral.is_some_and(|referral| now <= referral.until)
    }
}

impl SubjectState for DisputeState {
    fn create(subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Option<Self> {
        let open = |about: &Subject, against, third| Self::new(about, [*meta.party, against], third, at.time);
        match payload {
            _ if type_of(subject) != "dispute" => None,
            Payload::ClaimReferred(record) => Some(Self {
                claim: Some(record.claim),
                ..open(&record.contract, record.against, Some(record.third_party))
            }),
            Payload::EntryContested(record) => Some(Self {
                tells: vec![credit_file(meta.party)],
                ..open(&record.about, record.against, record.third_party)
            }),
            _ => None,
        }
    }

    fn apply(&self, _subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Self {
        let mut next = self.clone();
        if let Payload::DisputeAnswered(record) = payload {
            next.share = record.share.or(self.share);
            next.referral = self.referral.filter(|_| record.answer != DisputeAnswer::Decline);
            next.ended = match record.answer {
                DisputeAnswer::Propose => None,
                // The other side can still concede an entry.
                DisputeAnswer::Decline if self.claim.is_none() => None,
                answer => Some(answer),
            };
        }
        next
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }

    fn subscribers(&self) -> &[Subject] {
        &self.tells
    }
}
