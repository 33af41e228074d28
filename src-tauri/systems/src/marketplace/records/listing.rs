//! Record bodies for listings, product claims and certificates.

use crate::rule_set::deserialize_later_member;
use crate::shared::check;
use crate::shared::context::{AccessSet, Result, owned_by, require};
use crate::shared::goods::LocalText;
use crate::shared::money::Money;
use crate::shared::record_body::{RecordBody, own_subject};
use crate::shared::state_parts::subject_number;
use ledger::{Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Maximum mass of one unit in grams: a thousand tonnes.
const MAX_GRAMS: i64 = 1_000_000_000;

/// An economic operator that must be contactable about a product (Regulation (EU) 2023/988, Article 19).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Operator {
    /// Name, 1–200 code points.
    pub name: String,
    /// Postal address, 1–300 code points.
    pub address: String,
    /// Country of establishment, ISO 3166-1 alpha-2. Whether it is in the EU determines which operators must be named.
    pub country: String,
    /// Electronic address: mail or web page, 3–200 code points.
    pub contact: String,
}

impl Operator {
    fn validate(&self) -> Result<()> {
        check::text(&self.name, 1, 200, "name")?;
        check::text(&self.address, 1, 300, "address")?;
        check::country(&self.country, "country")?;
        check::text(&self.contact, 3, 200, "contact")
    }
}

/// Product identifiers that EU customs requires on each line from 1 November 2026 (Delegated Regulation (EU)
/// 2026/1022).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct Identifiers {
    /// The merchant's identifier (M-PID, document code C127), 1–128 code points. On a listing, given only if it differs
    /// from the product's number.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub merchant: Option<String>,
    /// The manufacturer's own (NS-PID, C128), 1–64 code points.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub manufacturer: Option<String>,
    /// A standard identifier such as a GTIN (S-PID, C129), 1–128 code points; without it Y081 (none exists) is
    /// declared. On a listing, given only if it differs from the product's GTIN.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub standard: Option<String>,
}

impl Identifiers {
    /// Checks the lengths. Customs lines use the same identifiers.
    pub(crate) fn validate(&self) -> Result<()> {
        check::optional_text(self.merchant.as_ref(), 1, 128, "merchant")?;
        check::optional_text(self.manufacturer.as_ref(), 1, 64, "manufacturer")?;
        check::optional_text(self.standard.as_ref(), 1, 128, "standard")
    }
}

/// A material in the composition of a product.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Material {
    /// Name, such as "cotton"; at most 50 code points per language.
    pub name: LocalText,
    /// Its share of the mass, 1–100.
    pub percent: u8,
}

/// A picture; the file is stored off-ledger and referenced by hash.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Picture {
    /// SHA-256 of the file.
    #[ts(type = "string")]
    pub hash: Hash,
    /// Alt text; at most 200 code points per language.
    pub shows: LocalText,
}

/// The topic of a claim.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ClaimAbout {
    /// Origin of the goods.
    Origin,
    /// Quality.
    Quality,
    /// Product safety.
    Safety,
    /// Material composition.
    Material,
    /// Environmental impact of production and use.
    Environment,
}

/// A seller's marketing claim about its goods.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Claim {
    /// The topic.
    pub about: ClaimAbout,
    /// Text; at most 200 code points per language.
    pub text: LocalText,
    /// Supporting evidence: a certificate, or a lot with a matching origin or inspection. Views evaluate it at read
    /// time; a claim with missing or expired evidence is shown as unbacked.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub evidence: Option<Subject>,
}

/// The content of a listing, in addition to the product's own data (name, number, GTIN, HS code, net mass). Missing
/// legal information is flagged rather than rejected, because the applicable law depends on the buyer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct Page {
    /// Description; at most 1,000 code points per language.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub text: Option<LocalText>,
    /// Brand, 1–60 code points.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub brand: Option<String>,
    /// Brand owner, 1–200 code points.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub brand_owner: Option<String>,
    /// Country of origin, ISO 3166-1 alpha-2.
    pub origin: String,
    /// Materials, 0–12; together at most 100 percent.
    pub materials: Vec<Material>,
    /// Gross mass of one unit in grams, packing included; not less than its net mass.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub gross_grams: Option<i64>,
    /// Pictures, 0–8.
    pub pictures: Vec<Picture>,
    /// Manufacturer (Article 19, letter a).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub manufacturer: Option<Operator>,
    /// Responsible person in the EU (letter b); required if the manufacturer is not established there.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub responsible: Option<Operator>,
    /// Warnings and safety information (letter d), each at most 1,000 code points.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub warnings: Option<LocalText>,
    /// Identifiers for customs.
    pub identifiers: Identifiers,
    /// Claims, 0–12.
    pub claims: Vec<Claim>,
    /// From rule set 2 on: the list price. It is public, and binds nobody.
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        deserialize_with = "deserialize_later_member"
    )]
    pub price: Option<Money>,
    /// From rule set 2 on: the units that the list price is for, 1–1,000,000; without it, one.
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        deserialize_with = "deserialize_later_member"
    )]
    pub price_per: Option<u32>,
}

impl Page {
    /// Whether it has a member that came with rule set 2.
    pub(crate) const fn needs_set_2(&self) -> bool {
        self.price.is_some() || self.price_per.is_some()
    }

    /// Everything that it says in words, for searching.
    pub fn search_terms(&self) -> impl Iterator<Item = &str> {
        let claims = self.claims.iter().map(|claim| &claim.text);
        let captions = self.pictures.iter().map(|picture| &picture.shows);
        let texts = self.text.iter().chain(&self.warnings).chain(claims).chain(captions);
        let operators = self.manufacturer.iter().chain(&self.responsible);
        let own = &self.identifiers;
        let names = [&self.brand_owner, &own.merchant, &own.manufacturer, &own.standard];
        let names = names.into_iter().flatten();
        let names = names.chain(operators.flat_map(|one| [&one.name, &one.address, &one.contact]));
        texts.flat_map(LocalText::texts).chain(names.map(String::as_str))
    }

    fn validate(&self) -> Result<()> {
        check_long_text(self.text.as_ref(), "text")?;
        check::optional_text(self.brand.as_ref(), 1, 60, "brand")?;
        check::optional_text(self.brand_owner.as_ref(), 1, 200, "brand_owner")?;
        check::country(&self.origin, "origin")?;
        check_materials(&self.materials)?;
        if let Some(grams) = self.gross_grams {
            check::range(grams, 1, MAX_GRAMS, "gross_grams")?;
        }
        check::list(&self.pictures, 0, 8, "pictures")?;
        for (i, picture) in self.pictures.iter().enumerate() {
            check::local_text(&picture.shows, 200, &format!("pictures.{i}.shows"))?;
        }
        for (operator, field) in [(&self.manufacturer, "manufacturer"), (&self.responsible, "responsible")] {
            if let Some(operator) = operator {
                operator.validate().map_err(|violation| violation.with_prefix(field))?;
            }
        }
        check_long_text(self.warnings.as_ref(), "warnings")?;
        let identifiers = self.identifiers.validate();
        identifiers.map_err(|violation| violation.with_prefix("identifiers"))?;
        if let Some(Money { amount, currency }) = &self.price {
            check::range(*amount, 1, check::MAX_MILLIONTHS, "price")?;
            let is_code = currency.len() == 3 && currency.bytes().all(|byte| byte.is_ascii_uppercase());
            require(is_code, "marketplace.prices", "price")?;
        }
        check::range(self.price_per.unwrap_or(1).into(), 1, 1_000_000, "price_per")?;
        check_claims(&self.claims)
    }

    fn declare_access(&self, access: &mut AccessSet) {
        let evidence = self.claims.iter().filter_map(|claim| claim.evidence.as_ref());
        evidence.for_each(|evidence| access.reads(evidence));
    }
}

fn check_claims(claims: &[Claim]) -> Result<()> {
    check::list(claims, 0, 12, "claims")?;
    for (i, claim) in claims.iter().enumerate() {
        check::local_text(&claim.text, 200, &format!("claims.{i}.text"))?;
        if let Some(evidence) = &claim.evidence {
            check::subject(evidence, &["certificate", "lot"], &format!("claims.{i}.evidence"))?;
        }
    }
    Ok(())
}

fn check_materials(materials: &[Material]) -> Result<()> {
    check::list(materials, 0, 12, "materials")?;
    for (i, material) in materials.iter().enumerate() {
        check::local_text(&material.name, 50, &format!("materials.{i}.name"))?;
        check::range(material.percent.into(), 1, 100, &format!("materials.{i}.percent"))?;
    }
    let sum: u32 = materials.iter().map(|material| u32::from(material.percent)).sum();
    require(sum <= 100, "marketplace.materials", "materials").map_err(|violation| violation.with("sum", sum))
}

fn check_long_text(text: Option<&LocalText>, field: &str) -> Result<()> {
    text.map_or(Ok(()), |text| check::local_text(text, 1000, field))
}

/// `marketplace.listed.1`: goods are on offer. Subject `listing:<us>:<number of the product>`: a product has one page, and its reviews stay
/// with it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Listed {
    /// The product, our own.
    #[ts(type = "string")]
    pub product: Subject,
    /// The page.
    pub page: Page,
}

impl Listed {
    /// `listing:AUTHOR:NUMBER`, the number being that of the product.
    pub(crate) fn subject(&self, author: &Party) -> Result<Subject> {
        own_subject("listing", author, &subject_number(&self.product))
    }
}

impl RecordBody for Listed {
    fn validate(&self) -> Result<()> {
        check::subject(&self.product, &["product"], "product")?;
        self.page.validate().map_err(|violation| violation.with_prefix("page"))
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        require_owner(&self.product, author, "product")?;
        access.creates(self.subject(author)?);
        // The product records its listing, so that a recall propagates to it.
        access.writes_commuting(&self.product);
        self.page.declare_access(access);
        Ok(())
    }
}

/// `marketplace.listing-changed.1`: replaces the whole page and reactivates an ended listing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ListingChanged {
    /// The listing.
    #[ts(type = "string")]
    pub listing: Subject,
    /// The page.
    pub page: Page,
}

impl RecordBody for ListingChanged {
    fn validate(&self) -> Result<()> {
        check::subject(&self.listing, &["listing"], "listing")?;
        self.page.validate().map_err(|violation| violation.with_prefix("page"))
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        require_owner(&self.listing, author, "listing")?;
        access.writes_exclusive(&self.listing);
        access.reads(&own_subject("product", author, &subject_number(&self.listing))?);
        self.page.declare_access(access);
        Ok(())
    }
}

/// `marketplace.listing-ended.1`: no longer on offer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ListingEnded {
    /// The listing.
    #[ts(type = "string")]
    pub listing: Subject,
}

impl RecordBody for ListingEnded {
    fn validate(&self) -> Result<()> {
        check::subject(&self.listing, &["listing"], "listing")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        require_owner(&self.listing, author, "listing")?;
        access.writes_exclusive(&self.listing);
        Ok(())
    }
}

/// `marketplace.certified.1`: a third party certifies products or lots of another. Subject `certificate:<us>:<number>`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Certified {
    /// Its number, 1–60 code points.
    pub number: String,
    /// The standard or scheme: "OEKO-TEX Standard 100", "EN 71-3:2019"; 1–100 code points.
    pub standard: String,
    /// The party whose goods are certified.
    #[ts(type = "string")]
    pub holder: Party,
    /// The claim topics it supports, sorted. Without any it serves only trade partners and customs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub about: Option<Vec<ClaimAbout>>,
    /// Products and lots it covers; sorted, 1–16. One of a product covers its lots too.
    #[ts(type = "Array<string>")]
    pub scope: Vec<Subject>,
    /// First moment of validity.
    #[ts(type = "string")]
    pub valid_from: Time,
    /// Last moment of validity.
    #[ts(type = "string")]
    pub valid_until: Time,
    /// SHA-256 of the document.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub document: Option<Hash>,
}

impl RecordBody for Certified {
    fn validate(&self) -> Result<()> {
        check::text(&self.number, 1, 60, "number")?;
        check::text(&self.standard, 1, 100, "standard")?;
        check::list(&self.scope, 1, 16, "scope")?;
        check::sorted(&self.scope, "scope")?;
        for (i, goods) in self.scope.iter().enumerate() {
            let field = format!("scope.{i}");
            check::subject(goods, &["product", "lot"], &field)?;
            require(owned_by(goods, &self.holder), "marketplace.certificate-scope", &field)?;
        }
        if let Some(about) = &self.about {
            check::list(about, 1, 5, "about")?;
            check::sorted(about, "about")?;
        }
        require(
            self.valid_from < self.valid_until,
            "marketplace.certificate-dates",
            "valid_until",
        )
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        require(self.holder != *author, "marketplace.certificate-own", "holder")?;
        access.creates(own_subject("certificate", author, &self.number)?);
        // Written like an inspection, so the goods' history shows the certificate.
        self.scope.iter().for_each(|goods| access.writes_commuting(goods));
        Ok(())
    }
}

/// `marketplace.certificate-revoked.1`: the issuer revokes a certificate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct CertificateRevoked {
    /// The certificate.
    #[ts(type = "string")]
    pub certificate: Subject,
    /// Why, 1–500 code points.
    pub reason: String,
}

impl RecordBody for CertificateRevoked {
    fn validate(&self) -> Result<()> {
        check::subject(&self.certificate, &["certificate"], "certificate")?;
        check::text(&self.reason, 1, 500, "reason")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        require_owner(&self.certificate, author, "certificate")?;
        access.writes_exclusive(&self.certificate);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}

/// Requires the author to own the subject, which the subject's name shows without any state.
fn require_owner(subject: &Subject, author: &Party, field: &str) -> Result<()> {
    require(owned_by(subject, author), "shared.not-yours", field)
}
