//! The contact cards of other firms' desktops.

use crate::open_ledger::Workspace;
use base::error::{ErrorCode, Result};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ledger::{Hash, Party, PublicKey};
use node::Contact;
use node::transport::Address;
use serde::{Deserialize, Serialize};
use systems::shared::goods::LocalText;

/// Local store namespace of the contacts, keyed by node key.
pub const CONTACTS_NAMESPACE: &str = "desks";

/// Prefix of an encoded contact card.
pub const CARD_PREFIX: &str = "sealroad-desk:";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum CardVersion {
    #[serde(rename = "sealroad-desk.1")]
    One,
}

/// A desktop's contact card. The link between node and firm is taken on trust from the sender; the firm's records are
/// trusted only by their signatures.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ContactCard {
    pub addresses: Vec<Address>,
    pub form: CardVersion,
    pub name: LocalText,
    pub network: Hash,
    pub node: PublicKey,
    pub party: Party,
    /// The X25519 key that documents are encrypted to; `None` if it has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reading: Option<Hash>,
}

impl ContactCard {
    pub fn to_text(&self) -> Result<String> {
        let json = serde_json::to_vec(self).map_err(|error| ErrorCode::BadReply.with("what", error))?;
        Ok(format!("{CARD_PREFIX}{}", URL_SAFE_NO_PAD.encode(json)))
    }

    pub fn parse(text: &str) -> Result<Self> {
        let bad = || ErrorCode::DeskBadCard.at("card");
        let coded = text.trim().strip_prefix(CARD_PREFIX).ok_or_else(bad)?;
        let json = URL_SAFE_NO_PAD.decode(coded).map_err(|_| bad())?;
        serde_json::from_slice(&json).map_err(|_| bad())
    }

    pub fn contact(&self) -> Contact {
        Contact {
            addresses: self.addresses.clone(),
            node: self.node,
            party: self.party,
        }
    }
}

/// The cards of all contacts.
pub fn contact_cards(workspace: &Workspace) -> Result<Vec<ContactCard>> {
    let stored = workspace.local_store.list_with_damaged(CONTACTS_NAMESPACE)?;
    // Home counts the damaged ones.
    Ok(stored.into_iter().filter_map(|(_, card)| card).collect())
}
