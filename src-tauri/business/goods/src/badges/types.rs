//! Types of badges: what was signed about goods, by whom, and how far that can be relied on.

use formats::day::Day;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::parties::records::Role;
use systems::shared::goods::{LocalText, Outcome};
use ts_rs::TS;

/// What an issuer's word about certain goods is worth.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum IssuerStanding {
    /// An operator that is neither the issuer nor the goods' owner vouches for it as an inspector.
    Vouched,
    /// Only the operator that owns the goods vouches for it.
    VouchedByOwner,
    /// No operator vouches for it as an inspector.
    NotVouched,
    /// The goods are its own.
    Owner,
    /// The issuer is not disclosed, or this computer has yet to learn who vouches for it.
    Unknown,
}

/// The party that signed a certificate or inspection.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct Issuer {
    /// Its did:key; null if it is not disclosed.
    pub party: Option<String>,
    /// Its name; empty if it is not known.
    pub name: LocalText,
    /// The roles that it has given itself.
    pub roles: Vec<Role>,
    /// What its word is worth.
    pub standing: IssuerStanding,
    /// The names of the operators whose word counts.
    pub vouched_by: Vec<LocalText>,
}

/// What a badge rests on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum BadgeKind {
    /// A certificate that its issuer signed.
    Certificate,
    /// An inspection, which may cite a certificate.
    Inspection,
    /// The owner's copy of a paper certificate.
    Copy,
}

/// How a certificate or inspection stands, whoever signed it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum BadgeStatus {
    /// The certificate is in force.
    Valid,
    /// The inspection was passed.
    Passed,
    /// It was passed under conditions.
    Conditional,
    /// It was failed.
    Failed,
    /// The same party has since found otherwise.
    Superseded,
    /// The certificate is not valid yet.
    Early,
    /// It has expired.
    Expired,
    /// It was revoked.
    Revoked,
    /// It may have been revoked without our knowledge.
    Unknown,
}

/// Goods that a badge covers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct BadgeGoods {
    /// The product, lot or item.
    pub subject: Subject,
    /// Its number.
    pub number: String,
    /// Its product's name; empty if it is not known.
    pub name: LocalText,
}

/// A certificate or inspection as it was signed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct Badge {
    /// What it rests on.
    pub kind: BadgeKind,
    /// The subject of a signed certificate.
    pub certificate: Option<Subject>,
    /// The record of an inspection, unless it is withheld.
    pub record: Option<String>,
    /// The key of a copy's publication.
    pub key: Option<String>,
    /// The standard; null for an inspection that names none.
    pub standard: Option<String>,
    /// The certificate's number.
    pub number: Option<String>,
    /// The goods. A reply about certain goods leaves out the others.
    pub goods: Vec<BadgeGoods>,
    /// Who signed it.
    pub issuer: Issuer,
    /// The certifier or inspector that the signer names, which has signed nothing here.
    pub attributed_to: Option<String>,
    /// First day of validity.
    pub valid_from: Option<Day>,
    /// Last day of validity.
    pub valid_until: Option<Day>,
    /// The day of an inspection.
    pub inspected: Option<Day>,
    /// Its outcome.
    pub outcome: Option<Outcome>,
    /// Its note.
    pub note: Option<String>,
    /// How it stands.
    pub status: BadgeStatus,
    /// It is valid or passed, and its issuer is vouched for. Nothing else may be shown in green.
    pub trusted: bool,
}

/// The badges of a subject.
#[derive(Clone, Debug, Serialize, TS)]
pub struct BadgeReport {
    /// Those of goods or of a certificate; of a listing, the trusted ones that its claims cite.
    pub badges: Vec<Badge>,
    /// What each claim of a listing cites, in page order.
    pub claims: Vec<Vec<Badge>>,
}

/// What a certificate says. As the publication `certificate` it is the owner's copy of a paper.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct CertificateTerms {
    /// The standards, directives or scheme.
    pub standard: String,
    /// Its number.
    pub number: String,
    /// Who issued it.
    pub issuer: String,
    /// First day of validity, if it states one.
    pub valid_from: Option<Day>,
    /// Last day of validity; null if it does not expire.
    pub valid_until: Option<Day>,
}
