//! Request and reply types of product passports.

use crate::supply_chain::recalls::recall_types::RecallTerms;
use base::replies::GeneratedFile;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use systems::shared::goods::LocalText;
use ts_rs::TS;

/// Paragraphs in each language.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(default)]
pub struct PassportText {
    /// English.
    pub en: Vec<String>,
    /// Simplified Chinese.
    pub zh: Vec<String>,
    /// German.
    pub de: Vec<String>,
}

/// A firm that consumers can turn to. Any member may be empty.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(default)]
pub struct PassportContact {
    /// Its name.
    pub name: String,
    /// Its postal address.
    pub address: String,
    /// An e-mail address or a website.
    pub online: String,
}

/// What the owner of a product adds to its passport.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(default)]
pub struct PassportContent {
    /// What it is, and how to use and care for it.
    pub about: PassportText,
    /// Warnings and safety information.
    pub warnings: PassportText,
    /// The manufacturer.
    pub maker: PassportContact,
    /// The responsible person in the EU.
    pub responsible: PassportContact,
}

/// The passport of one of our products or lots.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PassportStatus {
    /// The product that has the content; null if it is another firm's.
    pub product: Option<Subject>,
    /// The content; until it is saved, a proposal.
    pub content: PassportContent,
    /// The buyer whose recall of this product is published without a decision of ours.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub responsible_firm: Option<systems::shared::goods::PartyRef>,
    /// Whether the content was saved.
    pub is_saved: bool,
    /// The picture, base64; empty if there is none.
    pub picture: String,
    /// The base URL of its last publication, or else the firm's.
    pub base_url: Option<String>,
    /// The folder into which a site was last published from this computer.
    pub folder: Option<String>,
    /// Its last publication from this computer.
    pub published: Option<PublishedPassport>,
    /// The shipments of a lot that its journey can show.
    pub shipments: Vec<PassportShipment>,
    /// The firms that have signed statements about a lot or its shipments.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<PassportWitness>>", optional)]
    pub witnesses: Vec<PassportWitness>,
    /// The keys of the certificates whose files readers can open.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<String>>", optional)]
    pub public_files: Vec<String>,
}

/// A firm that vouches for a step of our goods.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PassportWitness {
    /// The member or partner.
    pub firm: systems::shared::goods::PartyRef,
    /// Its name.
    pub name: LocalText,
    /// Whether we have agreed to show it.
    pub is_shown: bool,
}

/// What we allow one partner or member. A choice that was never made is absent, and allows nothing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(default)]
#[ts(optional_fields)]
pub struct PassportPermissions {
    /// We sign statements for its passports, and show its statements in ours.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub witnesses: Option<bool>,
    /// The data sheets of the goods that we ship to it include their restricted values.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub restricted_values: Option<bool>,
}

/// Where a text stands in a passport.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum PassportPhraseKind {
    /// The instruction or reason of a recall.
    Recall,
    /// A paragraph of the safety information.
    Warning,
    /// The name of the goods.
    Name,
    /// The name of a material.
    Material,
    /// A paragraph about the product.
    About,
    /// A label or text of the data sheet.
    DataSheet,
}

/// One of our texts in a passport.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PassportPhrase {
    /// It changes with the text.
    pub id: String,
    /// Where it stands.
    pub kind: PassportPhraseKind,
    /// The text as it was signed.
    pub text: LocalText,
    /// By language.
    pub translations: BTreeMap<String, String>,
}

/// Texts that readers of some languages get in another. Of the data sheet, only Chinese ones count.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct Untranslated {
    /// The languages, as ISO 639 codes.
    pub languages: Vec<String>,
    /// The texts, the most important first.
    pub texts: Vec<LocalText>,
}

/// Our texts in a passport.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PassportTranslations {
    /// All of them, the most important first.
    pub phrases: Vec<PassportPhrase>,
    /// What is missing in the page's languages, and in those with any translation.
    pub untranslated: Vec<Untranslated>,
}

/// A passport on a static site.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PublishedPassport {
    /// Its address.
    pub url: String,
    /// When it was written.
    pub time: String,
    /// What has changed since; null if nothing.
    pub outdated: Option<PassportChange>,
}

/// Why a published passport is out of date.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum PassportChange {
    /// A recall began or ended.
    Recall,
    /// Its content, serial numbers, certificates or warnings changed.
    Content,
}

/// A shipment of a lot.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PassportShipment {
    /// The subject.
    pub subject: Subject,
    /// Its number.
    pub number: String,
    /// Where it begins.
    pub from: LocalText,
    /// Where it ends.
    pub to: LocalText,
    /// Whether the passport shows its route.
    pub is_shown: bool,
}

/// What to write as a static site.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct PassportSiteRequest {
    /// A product, a lot, or an item for its lot; also the number of a lot or product.
    pub subject: Option<String>,
    /// Also write all published passports that are out of date.
    pub outdated: Option<bool>,
    /// The address of the site; by default the firm's.
    pub base_url: Option<String>,
    /// The folder to write into, absolute. Without it the reply holds a ZIP archive.
    pub out: Option<String>,
}

/// A static site that was written.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct PassportSite {
    /// The addresses of its passports.
    pub urls: Vec<String>,
    /// The number of files.
    pub files: u32,
    /// Whether a lot has too many serial numbers for a file each, so that the host must serve `404.html`.
    pub needs_error_page: bool,
    /// Other base URLs under which pages still lack a recall or its end.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub other_sites: Option<Vec<String>>,
    /// The numbers of the goods whose pages were not written, because they show a recall that the ledger lacks.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub kept: Option<Vec<String>>,
    /// Present if the website did not answer when it was asked for such recalls after a restore.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub is_unchecked: Option<bool>,
    /// The archive, if no folder was given.
    #[serde(skip_deserializing)]
    pub archive: Option<GeneratedFile>,
}

/// A recall that a published page shows and the ledger lacks. The page stays until it is entered again.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct LostRecall {
    /// The id of its record; null if it concerns an input of the goods, which their page does not name.
    pub record: Option<String>,
    /// When it was signed.
    pub since: String,
    /// The products, lots and items to recall.
    pub about: Vec<Subject>,
    /// Their numbers.
    pub numbers: Vec<String>,
    /// What it says; null if it concerns an input. It is recognised by its reason.
    pub terms: Option<RecallTerms>,
}

/// Whether a passport file is as Sealroad wrote it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum PageMatch {
    /// This version writes it so.
    Same,
    /// Neither this version nor an earlier release does: it was changed, or a later release wrote it. It is refused.
    Edited,
    /// An earlier release wrote it so.
    OtherProgram,
}
