//! Finds the information that EU law requires on a product listing and that the page lacks.
//!
//! Gaps are flagged rather than rejected: sales to businesses or outside the EU need none of it, and an incomplete page
//! can be fixed later.

use crate::marketplace::records::{Operator, Page};
use crate::shared::facts::ProductFacts;
use serde::Serialize;
use ts_rs::TS;

/// Member states of the European Union.
pub const EU_COUNTRIES: &[&str] = &[
    "AT", "BE", "BG", "CY", "CZ", "DE", "DK", "EE", "ES", "FI", "FR", "GR", "HR", "HU", "IE", "IT", "LT", "LU", "LV",
    "MT", "NL", "PL", "PT", "RO", "SE", "SI", "SK",
];

/// A kind of required information.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum RequiredInfo {
    /// The manufacturer.
    Manufacturer,
    /// The responsible person in the EU, if the manufacturer is not established there.
    Responsible,
    /// A picture.
    Picture,
    /// Warnings, or a statement that none are needed.
    Warnings,
    /// The full fibre composition of a textile.
    Fibres,
    /// The HS code.
    Tariff,
    /// The gross mass.
    GrossMass,
    /// The manufacturer's own number for it.
    ManufacturerNumber,
}

impl RequiredInfo {
    const ALL: [Self; 8] = [
        Self::Manufacturer,
        Self::Responsible,
        Self::Picture,
        Self::Warnings,
        Self::Fibres,
        Self::Tariff,
        Self::GrossMass,
        Self::ManufacturerNumber,
    ];

    /// The legal citation.
    const fn legal_citation(self) -> &'static str {
        match self {
            Self::Manufacturer => "Regulation (EU) 2023/988, Article 19 (a)",
            Self::Responsible => "Regulation (EU) 2023/988, Article 19 (b)",
            Self::Picture => "Regulation (EU) 2023/988, Article 19 (c)",
            Self::Warnings => "Regulation (EU) 2023/988, Article 19 (d)",
            Self::Fibres => "Regulation (EU) No 1007/2011, Article 16",
            Self::Tariff => "Delegated Regulation (EU) 2015/2446, Annex B, 18 09",
            Self::GrossMass => "Delegated Regulation (EU) 2015/2446, Annex B, 18 04",
            Self::ManufacturerNumber => "Delegated Regulation (EU) 2026/1022",
        }
    }

    fn is_missing_from(self, page: &Page, product: Option<&ProductFacts<'_>>) -> bool {
        let in_eu = |operator: &Operator| EU_COUNTRIES.contains(&operator.country.as_str());
        let hs = product.and_then(|product| product.hs);
        match self {
            Self::Manufacturer => page.manufacturer.is_none(),
            Self::Responsible => {
                let abroad = page.manufacturer.as_ref().is_some_and(|maker| !in_eu(maker));
                abroad && !page.responsible.as_ref().is_some_and(in_eu)
            }
            Self::Picture => page.pictures.is_empty(),
            Self::Warnings => page.warnings.is_none(),
            Self::Fibres => {
                // Chapters 50 to 63 of the Harmonized System are textiles.
                let textile = hs.is_some_and(|hs| ("50".."64").contains(&hs));
                let named: u32 = page.materials.iter().map(|material| u32::from(material.percent)).sum();
                textile && named != 100
            }
            Self::Tariff => hs.is_none(),
            Self::GrossMass => page.gross_grams.is_none(),
            Self::ManufacturerNumber => page.identifiers.manufacturer.is_none(),
        }
    }
}

/// A missing piece of information.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
pub struct MissingInfo {
    /// The kind of information.
    pub what: RequiredInfo,
    /// The law that requires it.
    pub law: &'static str,
}

/// Lists the required information that a page lacks.
#[must_use]
pub fn missing_info(page: &Page, product: Option<&ProductFacts<'_>>) -> Vec<MissingInfo> {
    let gaps = RequiredInfo::ALL
        .into_iter()
        .filter(|gap| gap.is_missing_from(page, product));
    gaps.map(|what| MissingInfo {
        what,
        law: what.legal_citation(),
    })
    .collect()
}
