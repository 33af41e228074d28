//! The replies for choosing a firm.

use serde::Serialize;
use systems::shared::goods::LocalText;
use ts_rs::TS;

/// The firms that match a text.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PartyChoices {
    /// Each firm once: exact matches first, then by name.
    pub choices: Vec<PartyChoice>,
    /// Whether further firms match.
    pub more: bool,
    /// A number that none of our partners has.
    pub next_number: String,
}

/// A member together with the partners that are linked to it, or a partner without a key.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PartyChoice {
    /// The member's did:key, or the partner's subject.
    pub id: String,
    /// Its name.
    pub name: LocalText,
    /// The number of a partner without a key.
    pub number: Option<String>,
    /// Its country.
    pub country: Option<String>,
    /// Names and numbers of our linked partners that match the text.
    pub aliases: Vec<String>,
}
