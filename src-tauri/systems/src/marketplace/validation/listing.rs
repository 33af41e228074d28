//! Stateless validation and access sets of listing, certificate and review records.

use crate::marketplace::records::{
    CertificateRevoked, Certified, Claim, Identifiers, Listed, ListingChanged, ListingEnded, Material, Operator, Page,
    ReviewAnswered, Reviewed,
};
use crate::shared::check;
use crate::shared::context::{AccessSet, Violation, owned_by, require};
use crate::shared::goods::LocalText;
use crate::shared::record_body::{RecordBody, own_subject};
use crate::shared::state_parts::number;
use ledger::{Hash, Party, Subject};

/// Maximum mass of one unit in grams: a thousand tonnes.
const MAX_GRAMS: i64 = 1_000_000_000;

fn check_long_text(text: Option<&LocalText>, field: &str) -> Result<(), Violation> {
    text.map_or(Ok(()), |text| check::local_text(text, 1000, field))
}

/// Requires the author to own the subject, which the subject's name shows without any state.
fn require_owner(subject: &Subject, author: &Party, field: &str) -> Result<(), Violation> {
    require(owned_by(subject, author), "shared.not-yours", field)
}

impl Identifiers {
    /// Checks the lengths. Customs lines use the same identifiers.
    pub(crate) fn validate(&self) -> Result<(), Violation> {
        check::optional_text(self.merchant.as_ref(), 1, 128, "merchant")?;
        check::optional_text(self.manufacturer.as_ref(), 1, 64, "manufacturer")?;
        check::optional_text(self.standard.as_ref(), 1, 128, "standard")
    }
}

impl Operator {
    fn validate(&self) -> Result<(), Violation> {
        check::text(&self.name, 1, 200, "name")?;
        check::text(&self.address, 1, 300, "address")?;
        check::country(&self.country, "country")?;
        check::text(&self.contact, 3, 200, "contact")
    }
}

fn check_materials(materials: &[Material]) -> Result<(), Violation> {
    check::list(materials, 0, 12, "materials")?;
    for (i, material) in materials.iter().enumerate() {
        check::local_text(&material.name, 50, &format!("materials.{i}.name"))?;
        check::range(material.percent.into(), 1, 100, &format!("materials.{i}.percent"))?;
    }
    let sum: u32 = materials.iter().map(|material| u32::from(material.percent)).sum();
    require(sum <= 100, "marketplace.materials", "materials").map_err(|violation| violation.with("sum", sum))
}

fn check_claims(claims: &[Claim]) -> Result<(), Violation> {
    check::list(claims, 0, 12, "claims")?;
    for (i, claim) in claims.iter().enumerate() {
        check::local_text(&claim.text, 200, &format!("claims.{i}.text"))?;
        if let Some(evidence) = &claim.evidence {
            check::subject(evidence, &["certificate", "lot"], &format!("claims.{i}.evidence"))?;
        }
    }
    Ok(())
}

impl Page {
    fn validate(&self) -> Result<(), Violation> {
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
        check_claims(&self.claims)
    }

    fn declare_access(&self, access: &mut AccessSet) {
        let evidence = self.claims.iter().filter_map(|claim| claim.evidence.as_ref());
        evidence.for_each(|evidence| access.reads(evidence));
    }
}

impl Listed {
    /// `listing:AUTHOR:NUMBER`, the number being that of the product.
    pub(crate) fn subject(&self, author: &Party) -> Result<Subject, Violation> {
        own_subject("listing", author, &number(&self.product))
    }
}

impl RecordBody for Listed {
    fn validate(&self) -> Result<(), Violation> {
        check::subject(&self.product, &["product"], "product")?;
        self.page.validate().map_err(|violation| violation.with_prefix("page"))
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        require_owner(&self.product, author, "product")?;
        access.creates(self.subject(author)?);
        // The product records its listing, so that a recall propagates to it.
        access.commuting(&self.product);
        self.page.declare_access(access);
        Ok(())
    }
}

impl RecordBody for ListingChanged {
    fn validate(&self) -> Result<(), Violation> {
        check::subject(&self.listing, &["listing"], "listing")?;
        self.page.validate().map_err(|violation| violation.with_prefix("page"))
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        require_owner(&self.listing, author, "listing")?;
        access.exclusive(&self.listing);
        access.reads(&own_subject("product", author, &number(&self.listing))?);
        self.page.declare_access(access);
        Ok(())
    }
}

impl RecordBody for ListingEnded {
    fn validate(&self) -> Result<(), Violation> {
        check::subject(&self.listing, &["listing"], "listing")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        require_owner(&self.listing, author, "listing")?;
        access.exclusive(&self.listing);
        Ok(())
    }
}

impl RecordBody for Certified {
    fn validate(&self) -> Result<(), Violation> {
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

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        require(self.holder != *author, "marketplace.certificate-own", "holder")?;
        access.creates(own_subject("certificate", author, &self.number)?);
        // Written like an inspection, so the goods' history shows the certificate.
        self.scope.iter().for_each(|goods| access.commuting(goods));
        Ok(())
    }
}

impl RecordBody for CertificateRevoked {
    fn validate(&self) -> Result<(), Violation> {
        check::subject(&self.certificate, &["certificate"], "certificate")?;
        check::text(&self.reason, 1, 500, "reason")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        require_owner(&self.certificate, author, "certificate")?;
        access.exclusive(&self.certificate);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}

impl Reviewed {
    /// `review:AUTHOR:…`, derived from order and listing, which prevents duplicate reviews.
    pub(crate) fn subject(&self, author: &Party) -> Result<Subject, Violation> {
        let both = format!("{} {}", self.order, self.listing);
        own_subject("review", author, &Hash::of(both.as_bytes()).to_string())
    }
}

impl RecordBody for Reviewed {
    fn validate(&self) -> Result<(), Violation> {
        check::subject(&self.listing, &["listing"], "listing")?;
        check::subject(&self.order, &["order"], "order")?;
        check::range(self.stars.into(), 1, 5, "stars")?;
        check::local_text(&self.text, 1000, "text")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.creates(self.subject(author)?);
        access.commuting(&self.listing);
        access.reads(&self.order);
        Ok(())
    }
}

impl RecordBody for ReviewAnswered {
    fn validate(&self) -> Result<(), Violation> {
        check::subject(&self.review, &["review"], "review")?;
        check::local_text(&self.text, 1000, "text")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&self.review);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}
