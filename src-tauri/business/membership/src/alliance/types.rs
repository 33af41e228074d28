//! Reply types of the network page and invitations.

use super::readiness::Readiness;
use super::tally_types::ProposalResult;
use base::replies::GeneratedFile;
use serde::Serialize;
use std::collections::BTreeMap;
use systems::alliance::state::MemberStatus;
use systems::alliance::view::{MemberVoteView, OffenceView, ProposalView, ValidatorView};
use systems::shared::goods::LocalText;
use ts_rs::TS;

/// Network status: validators, members, sync progress and peers.
#[derive(Clone, Debug, Serialize, TS)]
pub struct NetworkPage {
    /// `solo`: operated by one firm; `alliance`: others write once admitted; `open`: anybody writes, with stamps.
    pub profile: String,
    /// Its name.
    pub name: String,
    /// Its id, hex.
    pub network: String,
    /// Height of the newest block here.
    pub height: u32,
    /// Target height of the running sync, as reported by peers; absent when we are up to date.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub catching_up: Option<u32>,
    /// Witnessed time of the newest block; null before the first block.
    pub time: Option<String>,
    /// How long ago that was, in seconds by this machine's clock.
    pub age: Option<u32>,
    /// Our party, did:key.
    pub party: String,
    /// Our node key, did:key; null while networking is off.
    pub node: Option<String>,
    /// Where our node listens, `host:port`; null if it only connects out.
    pub listen: Option<String>,
    /// We run a validator in force: we vote on members and validators.
    pub operator: bool,
    /// Whether a current validator runs on this machine.
    pub seated: bool,
    /// The set in force, sorted by key.
    pub validators: Vec<ValidatorLine>,
    /// Former validators with a proven double vote, sorted by key; their weight is 0.
    pub removed: Vec<ValidatorLine>,
    /// The weight that signed the newest certificate.
    pub quorum: Quorum,
    /// Whether records can be confirmed now.
    pub readiness: Readiness,
    /// A set that was decided and is in force two blocks later.
    pub pending: Option<Vec<ValidatorView>>,
    /// Proposals that can be voted on, oldest first.
    pub proposals: Vec<ProposalView>,
    /// The open proposals and those that ended in the last 30 days, with their outcomes, oldest first.
    pub proposal_results: Vec<ProposalResult>,
    /// Parties that were voted on, sorted by party.
    pub members: Vec<MemberLine>,
    /// Known peers, sorted by key.
    pub peers: Vec<PeerLine>,
    /// Counts of connection errors before a peer was identified, by code.
    pub faults: BTreeMap<String, u32>,
    /// Records signed here and not confirmed.
    pub unsent: u32,
    /// Message code of the reason why the node is halted; null if it is not.
    pub halted: Option<String>,
    /// The proof of a detected fork; null if there is none.
    pub fork: Option<String>,
    /// Light node status; null for a full node.
    pub following: Option<LightNodeStatus>,
    /// The current rule set and upgrade progress.
    pub rules: RuleSetStatus,
    /// What an open network charges; absent in any other, and before the first sync.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub stamps: Option<StampStatus>,
    /// Whether the firm has moved here with finished business that it did not submit then.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub has_archive: Option<bool>,
}

/// The difficulty of an open network's stamps.
#[derive(Clone, Debug, Serialize, TS)]
pub struct StampStatus {
    /// The difficulty in force; each step doubles the work.
    pub difficulty: u32,
    /// The average time that this machine takes to stamp a record of 1 KiB, in milliseconds.
    pub millis: u32,
    /// The operators' votes since the last change, sorted by party.
    pub votes: Vec<DifficultyVoteLine>,
}

/// An operator's vote on the difficulty.
#[derive(Clone, Debug, Serialize, TS)]
pub struct DifficultyVoteLine {
    /// did:key of the operator.
    pub party: String,
    /// Its name.
    pub name: LocalText,
    /// The difficulty voted for.
    pub difficulty: u32,
}

/// The work that is left until all signed records are stamped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
pub struct StampingProgress {
    /// The records without a stamp.
    pub records: u32,
    /// The expected time, in seconds.
    pub seconds: u32,
}

/// The current rule set and upgrade progress.
#[derive(Clone, Debug, Serialize, TS)]
pub struct RuleSetStatus {
    /// Number of the set under which records are validated.
    pub current: u32,
    /// Number of the newest set that this program has.
    pub newest: u32,
    /// Whether the newest is in force or approved here.
    pub approved: bool,
    /// Whether a validator runs here whose operator has not approved it yet.
    pub can_approve: bool,
    /// Weight of the validators known to have approved it; null where no upgrade waits, or approvals are not received.
    pub approving_weight: Option<u32>,
}

/// The status of a light node.
#[derive(Clone, Debug, Serialize, TS)]
pub struct LightNodeStatus {
    /// Subjects that are followed: their records are here, complete up to the newest certified header that a validator has shown.
    pub subjects: u32,
    /// How many of them await their first response.
    pub waiting: u32,
    /// The end of its trusting period, unless it reaches a validator before.
    pub good_until: String,
}

/// A validator.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ValidatorLine {
    /// Its party's name, or the name in its validator file until the party registers; empty if neither is known.
    pub name: LocalText,
    /// did:key of its party.
    pub party: String,
    /// did:key of its vote key.
    pub key: String,
    /// Its weight.
    pub weight: u32,
    /// It is ours.
    pub mine: bool,
    /// It signed the newest certificate.
    pub agreed: bool,
    /// Whether it is believed able to vote: it is reachable or still signing.
    pub reached: bool,
    /// Its double votes on record.
    pub offences: Vec<OffenceView>,
}

/// The voting weights of the newest certificate.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Quorum {
    /// Weight that signed it.
    pub weight: u32,
    /// Total weight.
    pub of: u32,
    /// Weight needed to certify a block: more than two thirds.
    pub needed: u32,
}

/// A party that was voted on.
#[derive(Clone, Debug, Serialize, TS)]
pub struct MemberLine {
    /// did:key.
    pub party: String,
    /// Its name; empty until it registered.
    pub name: LocalText,
    /// Its membership status.
    pub standing: MemberStatus,
    /// Valid votes to change that status.
    pub votes: Vec<MemberVoteView>,
    /// The current operators that vouch for it; absent if none has. Their word counts only while it is a member.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub vouchers: Option<MemberVouchers>,
}

/// The operators that vouch for a member, by did:key.
#[derive(Clone, Debug, Serialize, TS)]
pub struct MemberVouchers {
    /// As a trading member.
    pub trader: Vec<String>,
    /// As an inspector.
    pub inspector: Vec<String>,
}

/// A peer node.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PeerLine {
    /// did:key of its node key.
    pub key: String,
    /// Its validator name; null if it is not a validator.
    pub name: Option<String>,
    /// Its addresses, best first.
    pub addresses: Vec<String>,
    /// Seconds since something last came from it; null: never.
    pub seen: Option<u32>,
    /// `heard`, `slowed` or `dropped`.
    pub standing: String,
    /// For how many seconds it is slowed or dropped, or not tried again.
    pub wait: u32,
    /// Its penalty points.
    pub points: u32,
    /// Counts of its requests that we refused, by code.
    pub refused_by_us: BTreeMap<String, u32>,
    /// Counts of our requests that it refused or failed, by code.
    pub refused_by_them: BTreeMap<String, u32>,
}

/// An invitation for a new member.
#[derive(Clone, Debug, Serialize, TS)]
pub struct InvitationReply {
    /// The file.
    pub file: GeneratedFile,
    /// The invitation as a text to paste. Whatever takes the file takes this too.
    pub link: String,
}
