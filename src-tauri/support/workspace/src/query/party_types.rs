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
    /// The number, country or address that tells it from its namesakes, if it has any.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub mark: Option<String>,
    /// Names and numbers of our linked partners that match the text.
    pub aliases: Vec<String>,
}

/// For each firm in a row that has a namesake, the number, country or address that tells it apart.
#[derive(Clone, Debug, Default, Serialize, TS)]
#[ts(optional_fields)]
pub struct NamesakeMarks {
    /// Of the party or partner whose row it is.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Of the counterparty.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub other: Option<String>,
    /// Of a shipment's consignor.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub consignor: Option<String>,
    /// Of a shipment's consignee.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub consignee: Option<String>,
}
