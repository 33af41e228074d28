//! Reply types of the move into an alliance.

use base::error::UserError;
use serde::Serialize;
use std::collections::BTreeMap;
use ts_rs::TS;

/// What a move would show the validators, and what stops it.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct MovePreview {
    /// The alliance's name.
    pub network: String,
    /// The names of its validators.
    pub validators: Vec<String>,
    /// Whether this is a colleague's computer, which only follows its firm.
    pub follows: bool,
    /// The number of records to copy, by kind without its version.
    pub kinds: BTreeMap<String, u32>,
    /// How many of them have a partner's name in clear.
    pub clear_names: u32,
    /// The firm's ID in the alliance, if it changes because the root key was replaced.
    pub new_party: Option<String>,
    /// How many records a key signed after it was stolen. They stay marked.
    pub suspect: u32,
    /// The number of finished deals that the validators do not get.
    pub archived: u32,
    /// What cannot be moved faithfully. Nothing starts unless this is empty.
    pub obstacles: Vec<MoveObstacle>,
}

/// Something that stops a move.
#[derive(Clone, Debug, Serialize, TS)]
pub struct MoveObstacle {
    /// The record that it is about, if any.
    pub record: Option<String>,
    /// That record's day and the number of its subject.
    pub name: Option<String>,
    /// The reason.
    pub why: UserError,
}

/// How far a move has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum MoveStage {
    /// None was started.
    #[default]
    None,
    /// No validator has answered yet.
    Connecting,
    /// The operators have not admitted the firm yet.
    Applying,
    /// An operator has declined the application; the others may still admit it.
    Declined,
    /// The records are being submitted.
    Copying,
    /// A colleague's computer waits for its firm.
    Following,
    /// The folder works in the alliance.
    Done,
}

/// Where a move stands.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct MoveStatus {
    /// How far it has come.
    pub stage: MoveStage,
    /// The alliance's name.
    pub network: String,
    /// The application's code, to compare by telephone.
    pub code: Option<String>,
    /// The records that the alliance has confirmed.
    pub copied: u32,
    /// All records to copy.
    pub total: u32,
    /// After the move: the number of finished deals that the validators do not have.
    pub archived: u32,
    /// Whether all of them are being brought.
    pub bringing: bool,
    /// Why the last attempt stopped. It is repeated.
    pub obstacle: Option<MoveObstacle>,
}
