//! Types that say where the operators' votes stand.

use super::joining_types::DecisionKind;
use super::readiness::Readiness;
use base::error::UserError;
use serde::Serialize;
use std::collections::BTreeMap;
use systems::alliance::records::ValidatorChange;
use systems::shared::goods::LocalText;
use ts_rs::TS;

/// What has become of a vote. One on a member is only ever open or passed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum VoteOutcome {
    /// It needs more votes.
    Open,
    /// It has reached the weight that it needs.
    Passed,
    /// So many voted against it that it cannot pass.
    Rejected,
    /// Its proposer voted against it.
    Withdrawn,
    /// It lapsed after 14 days.
    Expired,
    /// It lapsed because another proposal passed.
    Superseded,
}

/// The confirmed votes on a member or a proposal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct VoteTally {
    /// What is voted on.
    pub kind: DecisionKind,
    /// The firm; for a proposal, its changes.
    pub name: LocalText,
    /// What has become of it.
    pub outcome: VoteOutcome,
    /// The weight for it; null once it is no longer open.
    pub votes: Option<u32>,
    /// The weight that it needs.
    pub needed: u32,
    /// Whether it is an open proposal after which the validators that are reachable from here would be no quorum.
    pub endangers_quorum: bool,
    /// Whether it is an open proposal that raises the largest share of one operator, to a third or more.
    pub concentrates_weight: bool,
}

/// A proposed change of validators and what has become of it.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ProposalResult {
    /// RecordId.
    pub id: String,
    /// The reason that the proposer gave.
    pub reason: String,
    /// Its votes and outcome.
    pub tally: VoteTally,
    /// When it ended; while it is open, when it expires.
    pub until: String,
    /// If it lapsed and was not dismissed: its changes that have been neither made nor proposed again.
    pub outstanding: Vec<ValidatorChange>,
}

/// What an operator needs to know after voting.
#[derive(Clone, Debug, Serialize, TS)]
pub struct VoteResults {
    /// One for each vote asked about, except for a proposal that is not confirmed.
    pub tallies: Vec<VoteTally>,
    /// The votes asked about that were rejected after signing, by RecordId, with the reason.
    pub rejected: BTreeMap<String, UserError>,
    /// The proposals that lapsed in the last 30 days and have outstanding changes, oldest first.
    pub lapsed: Vec<ProposalResult>,
    /// Whether votes can be confirmed.
    pub readiness: Readiness,
}
