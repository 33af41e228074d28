//! Types of the calls about applications to join and the votes that are pending.

use serde::{Deserialize, Serialize};
use systems::alliance::records::MemberVote;
use systems::shared::goods::LocalText;
use ts_rs::TS;

/// Our application, and what awaits our firm's decision.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct ApplicationsPage {
    /// Our application; null if there is none, or it was granted.
    pub own: Option<OwnApplication>,
    /// Applicants first, oldest first; then pending votes. Empty while the keystore is locked.
    pub pending: Vec<PendingDecision>,
}

/// What is to be decided.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum DecisionKind {
    /// A firm's admission.
    Member,
    /// A firm's offer to run a validator, with its admission if it is no member yet.
    Validator,
    /// A mandate for another device of our own firm.
    Device,
    /// A member's suspension.
    Suspension,
    /// A member's recognition as an authority.
    Authority,
    /// A proposed change of validators.
    Proposal,
}

impl From<MemberVote> for DecisionKind {
    fn from(vote: MemberVote) -> Self {
        match vote {
            MemberVote::Admitted => Self::Member,
            MemberVote::Suspended => Self::Suspension,
            MemberVote::Authority => Self::Authority,
        }
    }
}

/// Where our application stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ApplicationStage {
    /// No validator has answered yet.
    Sending,
    /// The validators run a version that takes no applications.
    Unsupported,
    /// At least one validator holds it.
    Received,
    /// So many have declined it that it cannot pass.
    Declined,
}

/// Our application.
#[derive(Clone, Debug, Serialize, TS)]
pub struct OwnApplication {
    /// `member`, `validator` or `device`.
    pub kind: DecisionKind,
    /// The code to compare with those who decide.
    pub code: String,
    /// Where it stands.
    pub stage: ApplicationStage,
    /// The contact given in it.
    pub contact: String,
    /// How many validators hold it.
    pub received: u32,
    /// How many validators there are.
    pub validators: u32,
    /// The weight that has voted for it.
    pub votes: u32,
    /// The weight that it needs; 0 for a device.
    pub needed: u32,
    /// The operators that have declined it.
    pub declined_by: Vec<LocalText>,
}

/// An applicant or a pending vote.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PendingDecision {
    /// Names it in the call `decide`.
    pub id: String,
    /// Its number in the list, which no other entry ever gets on this machine.
    pub number: u32,
    /// What is to be decided.
    pub kind: DecisionKind,
    /// The firm or device; an applicant's name is its own claim. For a proposal, its changes.
    pub name: LocalText,
    /// did:key of the firm; for a proposal, of its proposer.
    pub party: String,
    /// did:key of an applicant's signing key.
    pub key: Option<String>,
    /// The code to compare with an applicant; for a proposal, those of its candidates.
    pub code: Option<String>,
    /// An applicant's country; may be empty.
    pub country: String,
    /// An applicant's contact; may be empty.
    pub contact: String,
    /// The addresses of the validators to be added.
    pub addresses: Vec<String>,
    /// When the applicant applied, by its own clock.
    pub since: Option<String>,
    /// Whether the firm may already submit records.
    pub member: bool,
    /// The weight that has voted for it.
    pub votes: u32,
    /// The weight that it needs; 0 for a device.
    pub needed: u32,
    /// Whether we have voted.
    pub voted: bool,
    /// For a proposal that does nothing but add validators as applicants offered them: the codes of these applications.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub offers: Option<Vec<String>>,
    /// For a proposal that we support: the RecordId of our confirmed vote.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub own_approval: Option<String>,
    /// True if an applicant has the public name of another member or operator.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub namesake: Option<bool>,
    /// True if `votes` includes a vote of ours that is signed but not confirmed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub unrecorded: Option<bool>,
    /// The name of our partner whose link an applicant has used. A yes links that partner to it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub invited_as: Option<LocalText>,
}

/// Our firm's answer to a pending decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum DecisionAnswer {
    /// Vote for all that is asked. A device gets its mandate by a record instead, which names its scope.
    Yes,
    /// Vote to admit the firm, and leave its offer of a validator open.
    MemberOnly,
    /// Vote against a proposal; decline an applicant; dismiss a vote on a member.
    No,
}
