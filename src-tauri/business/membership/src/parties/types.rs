//! Reply types of the key management calls.

use base::replies::GeneratedFile;
use ledger::{PublicKey, Time};
use serde::{Deserialize, Serialize};
use systems::parties::records::Holder;
use ts_rs::TS;
use workspace::roles::ColleagueRole;

/// The status of a key's mandate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum MandateStatus {
    /// Valid.
    InForce,
    /// Valid, but expires within 30 days.
    Expiring,
    /// Expired.
    Expired,
    /// Revoked or replaced.
    Revoked,
}

/// The authority of this installation's key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum KeyAuthority {
    /// The root key.
    Root,
    /// A clerk's or device's key with a valid mandate.
    Granted,
    /// It had a mandate, which has ended or was revoked.
    Ended,
    /// It never had a mandate: the root key can grant one, the recovery kit can make it the root key.
    Waiting,
}

/// A key that has or had a mandate of the firm.
#[derive(Clone, Debug, Serialize, TS)]
pub struct KeyLine {
    /// did:key.
    pub key: String,
    /// Four groups of four hex digits, for two people to compare.
    pub fingerprint: String,
    /// Clerk or device; null for a root key.
    pub holder: Option<Holder>,
    /// Its display name; empty for root keys.
    pub label: String,
    /// A numbered label, such as "Computer 2", in the user's language.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub translated_label: Option<String>,
    /// The person who works with it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub name: Option<String>,
    /// The role that has exactly its kinds.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub role: Option<ColleagueRole>,
    /// Kinds it may sign.
    pub kinds: Vec<String>,
    /// Block of the record that granted it; it is valid from the next block.
    pub height: u32,
    /// Witnessed time of that block.
    pub since: Option<String>,
    /// Last witnessed time at which it is valid; null: until revoked.
    pub until: Option<String>,
    /// The status of its mandate.
    pub standing: MandateStatus,
    /// Block of the record that ended it; it was valid up to that block.
    pub revoked_height: Option<u32>,
    /// Witnessed time of that block.
    pub revoked: Option<String>,
    /// Records that it signed since this time are suspect.
    pub suspected_since: Option<String>,
    /// It is not revoked, and was granted or extended while the root key may have been stolen.
    pub doubtful: bool,
    /// Whether it is stored on this machine.
    pub here: bool,
}

/// A printed recovery kit.
#[derive(Clone, Debug, Serialize, TS)]
pub struct KitLine {
    /// did:key.
    pub key: String,
    /// As printed on it.
    pub fingerprint: String,
    /// When it was registered on the ledger (witnessed time); null if it is not yet.
    pub named: Option<String>,
    /// It was registered while the root key may have been stolen.
    pub doubtful: bool,
    /// When it was made here; null if elsewhere.
    pub made: Option<String>,
    /// When its phrase was last tested successfully here; null if never.
    pub tried: Option<String>,
    /// The path of the recovery sheet, while that file exists.
    pub file: Option<String>,
}

/// A record about keys that is signed and not confirmed yet.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PendingKey {
    /// RecordId.
    pub record: String,
    /// Kind without form: `parties.mandate-granted`.
    pub kind: String,
    /// The key it is about.
    pub key: String,
}

/// The key this installation signs with.
#[derive(Clone, Debug, Serialize, TS)]
pub struct OwnKey {
    /// did:key.
    pub key: String,
    /// Four groups of four hex digits.
    pub fingerprint: String,
    /// Its authority for the firm.
    pub standing: KeyAuthority,
}

/// An invitation that no computer has used yet.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ColleagueInvitation {
    /// The public label of the mandate that it grants. It is used up once a mandate has that label.
    pub label: String,
    /// The colleague's name; may be empty.
    pub name: String,
    /// The colleague's role.
    pub role: ColleagueRole,
    /// The public key of its secret, which is only in the file.
    #[ts(type = "string")]
    pub ticket: PublicKey,
    /// When it expires.
    #[ts(type = "string")]
    pub until: Time,
}

/// The keys of our firm.
#[derive(Clone, Debug, Serialize, TS)]
pub struct KeysPage {
    /// did:key of the firm, which never changes.
    pub party: String,
    /// The current root key; null until the firm is registered and synced.
    pub root: Option<KeyLine>,
    /// The current recovery kit.
    pub kit: Option<KitLine>,
    /// A kit that was created here and is not registered yet.
    pub new_kit: Option<KitLine>,
    /// Clerks' and devices' keys and former root keys, newest first.
    pub keys: Vec<KeyLine>,
    /// The key this installation signs with; null while locked.
    pub ours: Option<OwnKey>,
    /// Unconfirmed records about keys.
    pub pending: Vec<PendingKey>,
    /// The open invitations to colleagues that were made here.
    pub invitations: Vec<ColleagueInvitation>,
    /// The default folder for recovery sheets.
    pub folder: String,
}

/// A newly created recovery kit.
#[derive(Clone, Debug, Serialize, TS)]
pub struct CreatedKit {
    /// did:key, to be named by `parties.recovery-named`.
    pub key: String,
    /// As printed on it.
    pub fingerprint: String,
    /// The recovery sheet; it is written to disk and its content is never returned.
    pub file: GeneratedFile,
}

/// The result of a successful test of a recovery phrase.
#[derive(Clone, Debug, Serialize, TS)]
pub struct KitTestResult {
    /// did:key derived from the phrase.
    pub key: String,
    /// As printed on the kit.
    pub fingerprint: String,
    /// True if the kit is on the ledger; false if it was created here and is not registered yet.
    pub named: bool,
}

/// A key that was made here to become the root key.
#[derive(Clone, Debug, Serialize, TS)]
pub struct NextKey {
    /// did:key.
    pub key: String,
    /// Four groups of four hex digits.
    pub fingerprint: String,
}
