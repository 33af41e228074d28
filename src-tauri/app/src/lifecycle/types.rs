//! Reply types of the session and its settings.

use base::error::UserError;
use membership::alliance::types::StampingProgress;
use membership::parties::types::KeyAuthority;
use serde::{Deserialize, Serialize};
use systems::parties::view::PartyView;
use ts_rs::TS;
use workspace::local::trusted_networks::PinnedNetwork;

/// The data of the status line and the first-run state.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct Session {
    /// `first-run`, `locked`, `ready`. A locked folder answers calls that read, unless `protection` conceals it.
    pub stage: String,
    /// Whether the keystore is locked; calls that sign (`check`, `review`, `sign`, imports) then fail with the code
    /// `locked`.
    pub locked: bool,
    /// Present if the folder is protected.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub protection: Option<Protection>,
    /// Present while an earlier release's data, or a part of it, is not encrypted. Each unlocking tries it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub unencrypted: Option<bool>,
    /// We are in the sample company.
    pub sample: bool,
    /// did:key of the signing party; null before set-up.
    pub party: Option<String>,
    /// That party's profile.
    pub party_view: Option<PartyView>,
    /// Label of the key in use; empty for the root key.
    pub key_label: String,
    /// The letter in the numbers that this computer proposes; absent on that of the root key.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub number_letter: Option<String>,
    /// The IANA name of the time zone in which the firm's days count; absent before set-up.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub time_zone: Option<String>,
    /// True if this computer's role may not change it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub time_zone_fixed: Option<bool>,
    /// did:key of the key in use.
    pub key: Option<String>,
    /// The key's authority for the firm; null while locked.
    pub key_standing: Option<KeyAuthority>,
    /// In the sample: the parties that the user can act as.
    pub shoes: Vec<PartyView>,
    /// Network name and id.
    pub network: Option<PinnedNetwork>,
    /// Height of the newest block.
    pub height: u32,
    /// Its witnessed time, or the present if a solo ledger is ahead of the clock; null before the first block.
    pub time: Option<String>,
    /// The number of reachable validators, and the total.
    pub validators: (u32, u32),
    /// True in an alliance in which at most two thirds of the validators' weight is reachable.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub no_quorum: Option<bool>,
    /// Whether the ledger is an alliance, whatever its validators.
    pub shared: bool,
    /// True if the only validator is another computer of our own firm.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub follows_main: Option<bool>,
    /// True if no other firm is on the ledger. The window then leaves out keys, validators and blocks.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub works_alone: Option<bool>,
    /// Records signed and not confirmed, and private fields, documents and messages that are not stored yet.
    pub unsent: u32,
    /// Our rejected records that await a decision; absent if there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub rejected: Option<u32>,
    /// Present while records are being stamped for an open network.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub stamping: Option<StampingProgress>,
    /// Drafts.
    pub drafts: u32,
    /// The ledger's clock is simulated.
    pub simulated_clock: bool,
    /// Where keys are stored: `keychain`, `file`, `none`; `open-file` while their passphrase lies beside them.
    pub key_store: String,
    /// Language setting: `en`, `zh`, `de`, or `system`.
    pub language: String,
    /// Message code of the reason why the ledger accepts no new records (`halt.votes-missing`, `halt.disk-full`); null
    /// if it is not halted.
    pub halted: Option<String>,
    /// Present while the clock of a solo ledger or of a sole validator is implausible.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub clock_jump: Option<ClockJump>,
    /// The data folder, if all accounts of this computer can open it and the user has not chosen that.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub exposed_folder: Option<String>,
    /// The data folder, if it is in a synchronised folder or on a network drive.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub synchronised_folder: Option<String>,
    /// Present after the firm's main computer was restored from a backup, until the user closes it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub restore_notice: Option<RestoreNotice>,
    /// After a restore, until `last-numbers-confirm`: the time of the backup's newest entry.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub restored_from: Option<String>,
    /// True while a main computer answers that a later one has replaced. Nothing is exchanged with it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub main_replaced: Option<bool>,
    /// Present while another firm's sole validator lacks blocks that it has certified; `trust` rejoins it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub validator_loss: Option<ValidatorLoss>,
}

/// The lock of a folder.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Protection {
    /// Whether calls fail with `window-locked`; the session then tells nothing of the firm.
    pub concealed: bool,
    /// Minutes without input in a window after which it locks; 0 for never.
    pub idle_minutes: u32,
}

/// Whether commands and scripts reach the ledger beside the window.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ScriptAccess {
    /// Whether the user has allowed it.
    pub allowed: bool,
    /// The endpoint's address, while it runs.
    pub url: Option<String>,
    /// Why it has not started.
    pub failed: Option<UserError>,
}

/// A jump of this computer's clock.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ClockJump {
    /// What the clock shows.
    pub now: String,
    /// The time of the newest record.
    pub last: String,
    /// Whether calls that sign fail with `node.clock-jump` until the clock is corrected or confirmed.
    pub stops_signing: bool,
    /// Present if `record-again-today` can end the wait for `last`: how many records that concerns.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub future_records: Option<u32>,
}

/// What has come back to a restored main computer.
#[derive(Clone, Debug, Serialize, TS)]
pub struct RestoreNotice {
    /// One for each colleague's computer that has finished.
    pub returns: Vec<ReturnedWork>,
    /// If other firms are on the ledger: the time from which their entries are missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub others_since: Option<String>,
}

/// The records that this computer holds and its network's only validator has lost.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ValidatorLoss {
    /// When the first was signed; null if there is none.
    pub since: Option<String>,
    /// Those of our firm, which are sent again after rejoining.
    pub own_records: u32,
    /// Those of other firms.
    pub other_records: u32,
}

/// The work since the backup that one computer has handed in again.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ReturnedWork {
    /// The colleague's name, which may be empty; in mail, the key.
    pub colleague: String,
    /// The number of records.
    pub records: u32,
    /// How many of them wait on that computer for a person's decision.
    pub rejected: u32,
}
