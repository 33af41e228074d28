//! Reply types of the export calls.

use super::GeneratedFile;
use serde::Serialize;
use systems::shared::goods::LocalText;
use ts_rs::TS;

/// An exported file and what it discloses.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ExportReply {
    /// The file.
    #[serde(flatten)]
    pub file: GeneratedFile,
    /// None if it discloses nothing about any party.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub disclosure: Option<Disclosure>,
}

/// Summary of what a file discloses, computed from its content.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Disclosure {
    /// Firms and persons, named ones first.
    pub firms: Vec<DisclosedFirm>,
    /// Products, lots, shipments, orders and so on, by type.
    pub groups: Vec<DisclosedGroup>,
    /// It holds prices or amounts.
    pub prices: bool,
    /// It holds notes or other private fields.
    pub confidential: bool,
}

/// A firm or person that a file mentions.
#[derive(Clone, Debug, Serialize, TS)]
pub struct DisclosedFirm {
    /// Its name; empty if we do not know it either.
    pub name: LocalText,
    /// The file gives the name; otherwise only an identifier.
    pub named: bool,
    /// The file gives its postal address.
    pub address: bool,
}

/// The subjects of one type that a file mentions.
#[derive(Clone, Debug, Serialize, TS)]
pub struct DisclosedGroup {
    /// As the `type` of a row.
    pub r#type: String,
    /// How many there are.
    pub count: u32,
    /// The first 50 by number.
    pub first: Vec<DisclosedSubject>,
}

/// A subject that a file mentions.
#[derive(Clone, Debug, Serialize, TS)]
pub struct DisclosedSubject {
    /// Its number.
    pub number: String,
    /// The name of a product; otherwise empty.
    pub name: LocalText,
}
