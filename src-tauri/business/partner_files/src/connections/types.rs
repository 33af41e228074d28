//! Types of the calls about connected partners.

use base::error::UserError;
use goods::passport::storage::types::StorageSetting;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::shared::goods::LocalText;
use ts_rs::TS;

/// How far a connection is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ConnectionStage {
    /// We have made a link, which nobody has accepted yet.
    Invited,
    /// Our link is too old, or from before a restore.
    Expired,
    /// A firm has accepted our link, and we must confirm it.
    ToConfirm,
    /// We have accepted the partner's link, and it must confirm us.
    Accepted,
    /// Letters flow.
    Connected,
    /// The partner has disconnected, or has not confirmed us.
    Ended,
}

/// The connection with one partner.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, TS)]
pub struct PartnerConnection {
    /// Our partner's subject.
    pub partner: Subject,
    /// Our name for it.
    pub name: LocalText,
    /// How far it is.
    pub stage: ConnectionStage,
    /// While `invited`, on the main computer: the link to send.
    pub link: Option<String>,
    /// While `invited`: when the link expires.
    pub until: Option<String>,
    /// Once the link is accepted: the code that both firms see, and compare.
    pub code: Option<String>,
    /// While `to-confirm`: the name that the accepting firm gives itself.
    pub accepted_by: Option<LocalText>,
    /// While `to-confirm`: what contradicts the files that we have taken before.
    pub conflict: Option<UserError>,
    /// When the partner's program last wrote to us.
    pub heard: Option<String>,
    /// How many of our letters have not arrived.
    pub waiting: u32,
    /// When the oldest of them was written.
    pub waiting_since: Option<String>,
    /// Likewise, of those with a recall.
    pub recall_since: Option<String>,
    /// Why letters do not flow.
    pub problem: Option<UserError>,
    /// Since when that is so.
    pub problem_since: Option<String>,
}

/// All connections, and what this computer can do about them.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct PartnerConnections {
    /// By partner.
    pub connections: Vec<PartnerConnection>,
    /// Only the firm's main computer connects, and carries letters.
    pub is_main: bool,
    /// Whether it has storage for inviting: `storage`, or else that of the website.
    pub has_storage: bool,
    /// The storage that was connected for letters, without its secret.
    pub storage: Option<StorageSetting>,
}

/// What accepting a link would do.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct LinkPreview {
    /// The name that the inviter gives itself.
    pub inviter: LocalText,
    /// Its name for the firm that it has invited.
    pub invited: Option<LocalText>,
    /// Our partner for the inviter; null if one is added.
    pub partner: Option<Subject>,
    /// What contradicts the files that we have taken before.
    pub conflict: Option<UserError>,
}

/// What has become of a letter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum DeliveryState {
    /// It has not reached the partner yet.
    UnderWay,
    /// It has arrived, and waits for a person there.
    Waiting,
    /// It is in the partner's books.
    Entered,
    /// A person there has ignored it.
    Ignored,
}

/// The newest letter about a document to one partner.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct LetterDelivery {
    /// Our partner's subject.
    pub partner: Subject,
    /// Its name.
    pub name: LocalText,
    /// What has become of it.
    pub state: DeliveryState,
    /// When it was written.
    pub written: String,
    /// Whether the partner has sent another version, which we have not entered.
    pub differs: bool,
}
