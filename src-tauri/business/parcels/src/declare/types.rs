//! Types of the calls that declare parcels.

use base::error::UserError;
use base::replies::GeneratedFile;
use customs::messages::ceb::KnownUnit;
use ledger::{Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;
use workspace::signing::types::SigningEffect;

/// What becomes of parcels that are declared already.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ParcelDeclareMode {
    /// They are passed over.
    New,
    /// The messages that China's customs have rejected are written again.
    Rejected,
    /// Their files are written again under the same references.
    Again,
    /// Likewise, with China's messages marked as changes.
    Amend,
    /// Only the sheet is written from which somebody else declares the open imports.
    Broker,
}

/// One of a parcel's two declarations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ParcelBorder {
    /// From China, under 9610.
    Export,
    /// Into the EU, with the data set H7 or H1.
    Import,
}

/// Where an entry is asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ParcelEntryGroup {
    General,
    Export,
    Import,
    Shop,
    Goods,
}

/// A detail that is entered once, about our firm, a shop or a product.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ParcelCustomsEntry {
    pub group: ParcelEntryGroup,
    pub about: Subject,
    /// The shop's code or the article number; empty for our firm.
    pub owner: String,
    pub name: String,
    pub label: String,
    /// As entered or proposed.
    pub value: String,
    /// The values to choose from, with their labels.
    pub options: Vec<(String, String)>,
    pub problem: Option<UserError>,
}

/// A new value of an entry. An empty one restores the proposal.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ParcelCustomsValue {
    pub about: Subject,
    pub name: String,
    pub value: String,
}

/// Why parcels are listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ParcelCause {
    Details,
    Rejected,
    Held,
    NotShipped,
    LotUnknown,
    Cancelled,
    NoTracking,
    SharedTracking,
    MixedBox,
    DangerousGoods,
    PartOfBox,
    DeclaredApart,
    JoinedOrders,
    Address,
    AboveLimit,
    Excise,
    Territory,
    OtherState,
    Format,
    FullDeclaration,
    Changed,
    NoVat,
    AlikeItems,
    OutsideEu,
    Erased,
    InsideEu,
    PartlyInsideEu,
    Arrived,
}

/// The parcels that have one cause.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ParcelException {
    pub cause: ParcelCause,
    /// The declaration concerned; none for both.
    pub border: Option<ParcelBorder>,
    /// Whether a declaration stays open because of it.
    pub is_blocking: bool,
    /// With the remedy, in the user's language.
    pub reason: String,
    /// Each order with our number of it.
    pub orders: Vec<(Subject, String)>,
}

/// What declaring a selection does, or did.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct ParcelDeclarations {
    pub exports: u32,
    pub imports: u32,
    /// Parcels that had a declaration before.
    pub declared_before: u32,
    pub exceptions: Vec<ParcelException>,
    /// The details that these parcels need.
    pub entries: Vec<ParcelCustomsEntry>,
    /// China's units.
    pub units: Vec<KnownUnit>,
    /// Empty in a preview.
    pub files: Vec<GeneratedFile>,
    /// For `parcels-declare-saved`. Empty in a preview.
    pub written: Vec<ParcelWritten>,
    /// Of a preview: what stands against the goods, as a review warns of it.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<SigningEffect>>", optional)]
    pub concerns: Vec<SigningEffect>,
}

/// A declaration that the files hold.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ParcelWritten {
    pub order: Subject,
    pub border: ParcelBorder,
    pub stated: ParcelStated,
}

/// The details `parcel_declared` of an order. They name no person and no tracking number.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(default)]
pub struct ParcelDeclared {
    pub export: Option<ParcelDeclaration>,
    pub import: Option<ParcelDeclaration>,
    /// The country that it is sent from, if a person has corrected that.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub sent_from: Option<String>,
}

/// One declaration of a parcel.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct ParcelDeclaration {
    #[ts(type = "string")]
    pub at: Time,
    /// None if the carrier or a broker declares.
    pub stated: Option<ParcelStated>,
}

/// What a declaration stated.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct ParcelStated {
    pub reference: String,
    /// The order's number, as China's receipts quote it.
    #[serde(default)]
    pub order: Option<String>,
    /// Whether China's messages were marked as changes.
    #[serde(default)]
    pub is_change: bool,
    pub currency: String,
    /// Tariff code, quantity and value.
    pub lines: Vec<[String; 3]>,
    pub ioss: Option<String>,
    /// Of the order at the time.
    pub checksum: String,
    /// The order in the same box whose declaration covers this one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub under: Option<Subject>,
    /// The orders that the declaration covers beside the one whose number it bears.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<String>>", optional)]
    pub further: Vec<Subject>,
}
