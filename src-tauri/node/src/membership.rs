//! The membership files with which firms found and join a network: validator descriptors and invitations.

use crate::error::{NodeError, Result};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ledger::{Anchor, Checkpoint, Genesis, Party, PublicKey, Trusted};
use serde::{Deserialize, Serialize};
use std::path::Path;
use transport::Address;

/// The file in the data folder that identifies its network and lists the validators.
pub const INVITATION_FILE: &str = "network.json";
/// The file in the data folder with this node's own validator descriptor.
pub const VALIDATOR_FILE: &str = "seat.json";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum DescriptorForm {
    #[serde(rename = "sealroad-seat.1")]
    One,
}

/// A validator's keys, name and addresses, as handed to the founders and listed in invitations.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ValidatorDescriptor {
    form: DescriptorForm,
    /// Its listen addresses; at least one.
    pub addresses: Vec<Address>,
    /// Its display name.
    pub name: String,
    /// Its node key, which authenticates its connections.
    pub node: PublicKey,
    /// The party that operates it.
    pub party: Party,
    /// Its vote key.
    pub vote: PublicKey,
}

impl ValidatorDescriptor {
    /// Creates a descriptor.
    #[must_use]
    pub const fn new(name: String, party: Party, vote: PublicKey, node: PublicKey, addresses: Vec<Address>) -> Self {
        Self {
            form: DescriptorForm::One,
            addresses,
            name,
            node,
            party,
            vote,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum InvitationForm {
    #[serde(rename = "sealroad-invitation.1")]
    One,
}

/// Everything needed to join a network: the trust root and the validators' addresses. Like an anchor, it is only as
/// trustworthy as its source.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Invitation {
    form: InvitationForm,
    /// A certified header to start from. Without it a new node starts at the genesis, which must be within the trusting
    /// period.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub checkpoint: Option<Checkpoint>,
    /// The member that another of its devices is invited to join.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub firm: Option<InvitedFirm>,
    /// The network's genesis document.
    pub genesis: Genesis,
    /// Whether the network is open, so that the recipient need not apply. Only the ledger proves it. Programs that
    /// make no stamps refuse an invitation with this member.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub open: bool,
    /// The number of the rule set in force, from 2 on, which tells the recipient who will see its records.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rules: Option<u32>,
    /// The validators' descriptors.
    pub seats: Vec<ValidatorDescriptor>,
    /// In an operator's link for one partner: the secret by which that operator recognises the application.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ticket: Option<ledger::Hash>,
}

/// The firm that an invitation for another device names.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct InvitedFirm {
    /// Its name, for display.
    pub name: String,
    pub party: Party,
    /// Present if the firm has agreed in advance to the device that holds this invitation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ticket: Option<DeviceTicket>,
}

/// The right of one device to a mandate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeviceTicket {
    /// The label of that mandate.
    pub label: String,
    /// The seed of the key with which the device signs its own.
    pub secret: ledger::Hash,
}

/// Why an invitation is invalid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BadInvitation {
    /// It cannot be parsed: not an invitation, truncated, or of a newer form.
    #[error("not an invitation: {0}")]
    Unreadable(String),
    /// It lists this many validators; the limit is [`ledger::limits::VALIDATORS`].
    #[error("{0} validators, at most {MAX_VALIDATORS}")]
    TooMany(usize),
    /// The named validator has no address.
    #[error("{0} has no address")]
    NoAddress(String),
    /// Its checkpoint is not certified by the validators of that height.
    #[error("its checkpoint does not hold: {0}")]
    Uncertified(String),
    /// It is for another network, or its checkpoint and genesis disagree.
    #[error("its checkpoint is of another network")]
    OtherNetwork,
    /// Its checkpoint is older than a block already seen here.
    #[error("its checkpoint is below what was seen here")]
    Older,
}

impl BadInvitation {
    /// The stable code, such as `node.invitation-other-network`, used as the translation key.
    #[must_use]
    pub const fn code(&self) -> &'static str {
        match self {
            Self::Unreadable(_) => "node.invitation-unreadable",
            Self::TooMany(_) => "node.invitation-too-many",
            Self::NoAddress(_) => "node.invitation-no-address",
            Self::Uncertified(_) => "node.invitation-uncertified",
            Self::OtherNetwork => "node.invitation-other-network",
            Self::Older => "node.invitation-older",
        }
    }

    /// The values for the translated message. Parser messages are omitted, as they are not translated.
    pub(crate) fn values(&self) -> Vec<(&'static str, String)> {
        match self {
            Self::TooMany(count) => vec![("value", count.to_string()), ("expected", MAX_VALIDATORS.to_string())],
            Self::NoAddress(name) => vec![("value", name.clone())],
            Self::Unreadable(_) | Self::Uncertified(_) | Self::OtherNetwork | Self::Older => Vec::new(),
        }
    }
}

/// Maximum validators per invitation, as in a validator set.
const MAX_VALIDATORS: usize = ledger::limits::VALIDATORS;
/// Maximum size of an invitation, in bytes.
const MAX_INVITATION_BYTES: u64 = 256 * 1024;

/// The file that a link holds, if a message has one. A mail program may have broken and quoted its lines.
fn content_of_link(message: &[u8]) -> Option<Result<Vec<u8>, BadInvitation>> {
    let (_, rest) = std::str::from_utf8(message).ok()?.split_once(Invitation::LINK_PREFIX)?;
    let encoded: String = rest
        .split('.')
        .next()?
        .split(|one: char| one.is_whitespace() || one == '>')
        .collect();
    let decoded = URL_SAFE_NO_PAD.decode(encoded);
    Some(decoded.map_err(|error| BadInvitation::Unreadable(error.to_string())))
}

impl Invitation {
    /// What the invitation begins with as a link.
    pub const LINK_PREFIX: &str = "sealroad-alliance:";

    /// The invitation as a text to paste, which [`Self::parse`] reads too.
    #[must_use]
    pub fn to_link(&self) -> String {
        // Serialising keys, names and addresses cannot fail.
        let content = serde_json::to_vec(self).unwrap_or_default();
        format!("{}{}.end", Self::LINK_PREFIX, URL_SAFE_NO_PAD.encode(content))
    }

    /// Creates an invitation without a checkpoint.
    #[must_use]
    pub const fn new(genesis: Genesis, validators: Vec<ValidatorDescriptor>) -> Self {
        Self {
            form: InvitationForm::One,
            checkpoint: None,
            firm: None,
            genesis,
            open: false,
            rules: None,
            seats: validators,
            ticket: None,
        }
    }

    /// Whether this folder holds the only listed validator, so that no other node has all blocks.
    #[must_use]
    pub fn is_sole_local_validator(&self, folder: &Path) -> bool {
        self.local_seats(folder) == Some(self.seats.len())
    }

    /// Whether the folder is that of one of its validators, and there are others.
    #[must_use]
    pub fn is_one_of_several_validators(&self, folder: &Path) -> bool {
        self.local_seats(folder) == Some(1) && self.seats.len() > 1
    }

    /// How many of the seats are the folder's; `None` if it has no validator file.
    fn local_seats(&self, folder: &Path) -> Option<usize> {
        let own: ValidatorDescriptor =
            serde_json::from_slice(&std::fs::read(folder.join(VALIDATOR_FILE)).ok()?).ok()?;
        Some(self.seats.iter().filter(|validator| validator.vote == own.vote).count())
    }

    /// The trusted state that a new node starts from.
    ///
    /// # Errors
    /// [`BadInvitation`] if its checkpoint is invalid or of another network.
    pub fn trusted_state(&self) -> Result<Trusted> {
        match &self.checkpoint {
            None => Ok(Trusted::from_anchor(&Anchor::of(self.genesis.clone()))),
            Some(checkpoint) if *checkpoint.genesis() != self.genesis => Err(BadInvitation::OtherNetwork.into()),
            Some(checkpoint) => Trusted::from_checkpoint(checkpoint)
                .map_err(|error| BadInvitation::Uncertified(error.to_string()).into()),
        }
    }

    /// Parses an invitation.
    ///
    /// # Errors
    /// [`BadInvitation`] with the reason.
    pub fn parse(bytes: &[u8]) -> Result<Self> {
        let linked = content_of_link(bytes).transpose()?;
        let invitation: Self = serde_json::from_slice(linked.as_deref().unwrap_or(bytes))
            .map_err(|error| BadInvitation::Unreadable(error.to_string()))?;
        if invitation.seats.len() > MAX_VALIDATORS {
            return Err(BadInvitation::TooMany(invitation.seats.len()).into());
        }
        if let Some(validator) = invitation.seats.iter().find(|validator| validator.addresses.is_empty()) {
            return Err(BadInvitation::NoAddress(validator.name.clone()).into());
        }
        Ok(invitation)
    }

    /// Encodes it as pretty-printed JSON.
    #[must_use]
    pub fn to_text(&self) -> String {
        // Serialising keys, names and addresses cannot fail.
        serde_json::to_string_pretty(self).unwrap_or_default()
    }

    /// Loads a data folder's invitation; `None` if the ledger is not networked.
    ///
    /// # Errors
    /// If the file cannot be read or parsed.
    pub fn load(folder: &Path) -> Result<Option<Self>> {
        use std::io::Read;
        let path = folder.join(INVITATION_FILE);
        let file = match std::fs::File::open(&path) {
            Ok(file) => file,
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => return Ok(None),
            Err(error) => return Err(NodeError::io_at("open", &path)(error)),
        };
        let mut bytes = Vec::new();
        file.take(MAX_INVITATION_BYTES)
            .read_to_end(&mut bytes)
            .map_err(NodeError::io_at("read", &path))?;
        let damaged = |bad: NodeError| NodeError::Damaged {
            file: INVITATION_FILE,
            what: bad.to_string(),
        };
        Self::parse(&bytes).map(Some).map_err(damaged)
    }

    /// Saves it in a data folder, without the members that are meant only for its recipient.
    ///
    /// # Errors
    /// The file cannot be written.
    pub fn save(&self, folder: &Path) -> Result<()> {
        let stored = Self {
            firm: None,
            rules: None,
            ticket: None,
            ..self.clone()
        };
        crate::folder::write_atomic(&folder.join(INVITATION_FILE), stored.to_text().as_bytes())
    }
}
