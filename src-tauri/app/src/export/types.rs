//! Types of the export calls.

use base::replies::GeneratedFile;
use serde::Serialize;
use systems::shared::goods::{LocalText, Quantity};
use trade::papers::types::PaperWarning;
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
    /// Of evidence, EPCIS events and the credential of a subject: the audience that it was made for.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub made_for: Option<AudienceParty>,
    /// Of a PDF: the firm for which its embedded evidence was made.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub addressee: Option<LocalText>,
    /// Of a PDF: true if evidence was requested and could not be obtained.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub evidence_omitted: Option<bool>,
    /// Of a trade document: its revision, if it is issued.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub revision: Option<String>,
    /// True if it shows a new revision that is not issued: ask again without `dry_run` for the file to send.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub unissued: Option<bool>,
    /// Of a trade document: what to know before it is sent.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<PaperWarning>>", optional)]
    pub warnings: Vec<PaperWarning>,
}

/// The audiences for which evidence about a subject can be exported, besides `full`.
#[derive(Clone, Debug, Serialize, TS)]
pub struct AudienceChoices {
    /// The likely one: `public`, `full` or the `id` of one of `parties`.
    pub suggested: String,
    /// The subject has a public disclosure.
    pub public: bool,
    /// The parties and partners that have to do with the subject, likeliest first.
    pub parties: Vec<AudienceParty>,
}

/// An audience that evidence can be made for.
#[derive(Clone, Debug, Serialize, TS)]
pub struct AudienceParty {
    /// A did:key, the subject of a partner, `public` or `full`.
    pub id: String,
    /// The name of a party or partner; otherwise empty.
    pub name: LocalText,
}

/// Summary of what a file discloses, computed from its content.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Disclosure {
    /// Firms and persons, named ones first.
    pub firms: Vec<DisclosedFirm>,
    /// Products, lots, shipments, orders and so on, by type.
    pub groups: Vec<DisclosedGroup>,
    /// The first 50 quantities of goods.
    pub quantities: Vec<DisclosedQuantity>,
    /// How many quantities there are.
    pub quantity_count: u32,
    /// The first 50 places.
    pub places: Vec<LocalText>,
    /// How many places there are.
    pub place_count: u32,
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

/// A quantity of goods that a file states.
#[derive(Clone, Debug, Serialize, TS)]
pub struct DisclosedQuantity {
    /// The number of the lot or product.
    pub number: String,
    /// How much.
    pub quantity: Quantity,
}

/// The file for a partner.
#[derive(Clone, Debug, Serialize, TS)]
pub struct SentFile {
    /// The file.
    #[serde(flatten)]
    pub file: GeneratedFile,
    /// The numbers of the lots whose serial numbers did not fit.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<String>>", optional)]
    pub lots_without_serials: Vec<String>,
}
