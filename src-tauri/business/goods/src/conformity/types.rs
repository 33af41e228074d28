//! Types of conformity: rule packs, certificates, and whether goods have those that a market requires.

use super::claim_types::SupplierClaimKind;
use crate::badges::types::{Badge, CertificateTerms};
use formats::day::Day;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use systems::marketplace::state::Validity;
use systems::shared::goods::LocalText;
use ts_rs::TS;

/// Dated rules that say what a class of goods needs in a market.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ConformityPack {
    /// The day of its last revision.
    pub edition: Day,
    /// The countries of each market.
    pub markets: BTreeMap<String, Vec<String>>,
    /// The rules.
    pub rules: Vec<ConformityRule>,
}

/// One requirement: a certificate, or a supplier's claim.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ConformityRule {
    /// Its identifier, unique in the pack.
    pub id: String,
    /// The market that requires it.
    pub market: String,
    /// What is required.
    pub name: LocalText,
    /// The law.
    pub source: String,
    /// When it was compared with published sources; null if never.
    pub checked: Option<Day>,
    /// First day in force.
    pub from: Option<Day>,
    /// First day no longer in force.
    pub until: Option<Day>,
    /// Prefixes of the HS codes that it covers; an empty one covers all goods that have a code.
    pub hs: Vec<String>,
    /// Prefixes that it leaves out.
    #[serde(default)]
    pub except: Vec<String>,
    /// A certificate meets it if its standard contains one of these. The first is proposed.
    #[serde(default)]
    pub standards: Vec<String>,
    /// The claim that it requires instead of a certificate.
    pub claim: Option<SupplierClaimKind>,
    /// The template of a data sheet that meets it too, once that is complete.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub data_sheet: Option<String>,
}

/// The rules in use.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ConformityRules {
    /// The pack.
    pub pack: ConformityPack,
    /// Whether the firm has loaded it in place of the bundled one.
    pub custom: bool,
    /// The edition of the bundled pack.
    pub bundled: Day,
    /// The markets for which products are assessed.
    pub markets: Vec<String>,
}

/// A certificate of a product or lot.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct GoodsCertificate {
    /// What it says.
    pub terms: CertificateTerms,
    /// The product or lot that it names.
    pub about: Subject,
    /// Whether its issuer signed it; otherwise it was entered from paper.
    pub signed_by_issuer: bool,
    /// What names it in a [`ConformityChange`], if it is a publication.
    pub key: Option<String>,
    /// Whether it holds on the day of the report.
    pub validity: Validity,
    /// Who signed it, and whether it can be relied on. Earlier versions lack it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub badge: Option<Badge>,
}

/// How goods meet one rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum RequirementState {
    /// A certificate is valid.
    Valid,
    /// It is valid, but ends within 90 days without a successor.
    Expiring,
    /// The rule begins within 90 days, and no certificate will be valid then.
    Upcoming,
    /// The firm has stated that the rule does not apply to this product.
    Exempt,
    /// There is no certificate.
    Missing,
    /// It is not valid yet.
    Early,
    /// It has expired.
    Expired,
    /// It was revoked.
    Revoked,
}

/// A rule that covers goods, and how they meet it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct GoodsRequirement {
    /// The rule's id.
    pub rule: String,
    /// What it requires.
    pub name: LocalText,
    /// The standard to propose for a new certificate.
    pub standard: String,
    /// How it is met.
    pub state: RequirementState,
    /// The last day of cover, or the first day of an upcoming rule.
    pub day: Option<Day>,
    /// Why it does not apply.
    pub reason: Option<String>,
    /// A valid certificate for it comes from an inspector that an operator vouches for.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[ts(as = "Option<bool>", optional)]
    pub vouched: bool,
    /// If a data sheet of ours would meet it and no certificate does: the attributes that it lacks, or none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub missing_attributes: Option<Vec<LocalText>>,
}

/// Whether goods have the certificates that the rules require.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ConformityStatus {
    /// Every one is valid.
    Conforming,
    /// At least one is not.
    NotConforming,
    /// No rule covers the goods, or their certificates are not known.
    NotAssessed,
}

/// Goods in one market.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct MarketConformity {
    /// The market, or a country that belongs to none.
    pub market: String,
    /// The result.
    pub status: ConformityStatus,
    /// The rules that cover the goods.
    pub requirements: Vec<GoodsRequirement>,
}

/// The assessment of a product or lot.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct GoodsConformity {
    /// Its subject.
    pub subject: Subject,
    /// Its number.
    pub number: String,
    /// Its product's subject.
    pub product: Subject,
    /// Its product's name.
    pub name: LocalText,
    /// Its product's HS code.
    pub hs: Option<String>,
    /// The result in each market.
    pub markets: Vec<MarketConformity>,
    /// Its certificates and those of its product.
    pub certificates: Vec<GoodsCertificate>,
}

/// What to assess.
#[derive(Clone, Debug, Default, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct ConformityQuery {
    /// Products, lots or items, or one shipment, by id or our own number; none for all our active products.
    pub subjects: Vec<String>,
    /// A market or a country. Default: a shipment's destination, or else the firm's markets.
    pub market: Option<String>,
    /// Default: a shipment's expected arrival, or else today.
    pub day: Option<Day>,
}

/// The assessment of goods on one day.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ConformityReport {
    /// The day.
    pub day: Day,
    /// The edition of the rules.
    pub edition: Day,
    /// The goods.
    pub goods: Vec<GoodsConformity>,
}

/// A change to certificates or rules.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(tag = "change", rename_all = "kebab-case", deny_unknown_fields)]
pub enum ConformityChange {
    /// Publishes a paper certificate.
    Certificate {
        /// Our products or lots that it covers.
        goods: Vec<String>,
        /// What it says.
        terms: CertificateTerms,
        /// The key of an entry that it corrects.
        replaces: Option<String>,
        /// Its scans, which become an internal note on the first of the goods.
        attached: Vec<String>,
        /// Whether readers of the passport can open the scan: the attached one, or else the one that they can already.
        #[serde(default)]
        #[ts(optional)]
        is_file_public: Option<bool>,
    },
    /// Withdraws such an entry.
    Withdraw {
        /// The product or lot.
        goods: String,
        /// The entry.
        key: String,
    },
    /// States that a rule does not apply to a product.
    Exempt {
        /// The product.
        product: String,
        /// The rule's id.
        rule: String,
        /// Why; null makes it apply again.
        reason: Option<String>,
    },
    /// Chooses the firm's markets.
    Markets {
        /// Markets of the pack.
        markets: Vec<String>,
    },
    /// Replaces the rules.
    Pack {
        /// A [`ConformityPack`] as a JSON file, base64; null returns to the bundled one.
        file: Option<String>,
    },
}
