//! Types of the claims that EU buyers must collect from suppliers: plots of land, embedded emissions and packaging.

use formats::day::Day;
use formats::decimal::Decimal;
use serde::{Deserialize, Serialize};
use systems::shared::goods::LocalText;
use ts_rs::TS;

/// What a claim is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum SupplierClaimKind {
    /// Where a commodity was grown (EUDR).
    Plots,
    /// Embedded emissions (CBAM).
    Emissions,
    /// Packaging (PPWR).
    Packaging,
}

/// A plot of land.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct LandPlot {
    /// Its name; may be empty.
    pub name: String,
    /// Its producer, if its file names one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub producer: Option<String>,
    /// Its area, if stated.
    pub hectares: Option<Decimal>,
    /// Longitude and latitude in millionths of a degree: one point, or a closed ring.
    pub points: Vec<(i32, i32)>,
}

/// Where and when a commodity was produced.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct PlotsClaim {
    /// Who declared it, if not the owner of the goods.
    pub declared_by: Option<String>,
    /// Country of production.
    pub country: String,
    /// First day of production.
    pub from: Day,
    /// Last day of production.
    pub until: Day,
    /// Declared to be legally produced, on land not deforested after 2020.
    pub deforestation_free: bool,
    /// The plots; left out of pages and inputs.
    pub plots: Vec<LandPlot>,
}

/// The emissions of making goods, in tonnes of CO2 equivalent per tonne.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct EmissionsClaim {
    /// Who declared it, if not the owner of the goods.
    pub declared_by: Option<String>,
    /// Name and place of the installation.
    pub installation: String,
    /// The reporting year.
    pub year: u16,
    /// Direct emissions, those of precursors included.
    pub direct: Decimal,
    /// Indirect emissions, from electricity.
    pub indirect: Option<Decimal>,
    /// Whether these are default values, not measured ones.
    pub default_values: bool,
}

/// One material of a unit's packaging.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct PackagingPart {
    /// `paper`, `plastic`, `wood`, `glass`, `steel`, `aluminium`, `composite` or `other`.
    pub material: String,
    /// Its mass.
    pub grams: Decimal,
    /// The share of recycled material.
    pub recycled_percent: Option<Decimal>,
}

/// The packaging of one unit.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct PackagingClaim {
    /// Who declared it, if not the owner of the goods.
    pub declared_by: Option<String>,
    /// Its materials.
    pub parts: Vec<PackagingPart>,
    /// Declared to be within the limits for substances of concern.
    pub within_limits: bool,
    /// The number of its declaration of conformity.
    pub declaration: Option<String>,
}

/// The sealed claims about one product or lot.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct SupplierClaimSet {
    /// Random, so that the published digest confirms no guess.
    pub salt: String,
    /// Plots.
    pub plots: Option<PlotsClaim>,
    /// Emissions.
    pub emissions: Option<EmissionsClaim>,
    /// Packaging.
    pub packaging: Option<PackagingClaim>,
}

/// The public part of a claim: the publication `claim`, which travels with the lot.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum SupplierFigures {
    /// See [`PlotsClaim`].
    Plots {
        /// Country of production.
        country: String,
        /// How many plots.
        count: u32,
        /// As declared.
        deforestation_free: bool,
    },
    /// See [`EmissionsClaim`].
    Emissions {
        /// Direct emissions.
        direct: Decimal,
        /// Indirect emissions.
        indirect: Option<Decimal>,
        /// Whether these are default values.
        default_values: bool,
    },
    /// See [`PackagingClaim`].
    Packaging {
        /// Its materials.
        parts: Vec<PackagingPart>,
        /// As declared.
        within_limits: bool,
    },
}

/// Goods that a claim or a gap is about.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct ClaimedGoods {
    /// The product or lot; null for what lies behind another firm's lot.
    pub subject: Option<String>,
    /// Its number, or that of the other firm's lot.
    pub number: String,
    /// Its product's name; may be empty.
    pub name: LocalText,
    /// Its HS code.
    pub hs: Option<String>,
    /// Whether it is an input of the goods asked about.
    pub is_input: bool,
}

/// The claims about goods or one of their inputs.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct SupplierClaimLine {
    /// The goods.
    pub goods: ClaimedGoods,
    /// What is public.
    pub figures: Vec<SupplierFigures>,
    /// What is sealed, if we have it.
    pub details: Option<SupplierClaimSet>,
}

/// A claim that the rules require and that is missing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct SupplierClaimGap {
    /// The goods that lack it.
    pub goods: ClaimedGoods,
    /// Which claim.
    pub kind: SupplierClaimKind,
    /// It was made, but the supplier has not sent its sealed part.
    pub unsent: bool,
}

/// The claims of a product, or of a lot and all its inputs.
#[derive(Clone, Debug, Default, Serialize, Deserialize, TS)]
pub struct SupplierClaims {
    /// The claims, nearest goods first.
    pub lines: Vec<SupplierClaimLine>,
    /// What is missing.
    pub gaps: Vec<SupplierClaimGap>,
    /// The direct customers with a key, to whom the sealed parts can be sent.
    pub customers: Vec<ClaimRecipient>,
}

/// A direct customer.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ClaimRecipient {
    /// Its did:key.
    pub party: String,
    /// Its name.
    pub name: LocalText,
    /// Whether it has been sent the present claims.
    pub sent: bool,
}

/// A change to the claims of our product or lot.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum SupplierClaimInput {
    /// States the plots.
    Plots {
        /// The claim, without its plots.
        claim: PlotsClaim,
        /// GeoJSON, or a line `latitude, longitude[, hectares]` for each plot; empty keeps the present ones.
        locations: String,
    },
    /// States the emissions.
    Emissions(EmissionsClaim),
    /// States the packaging.
    Packaging(PackagingClaim),
    /// Withdraws a claim.
    Withdraw(SupplierClaimKind),
}

/// The files for a buyer.
#[derive(Clone, Copy, Debug, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum SupplierClaimsFormat {
    /// All claims and gaps as a workbook.
    Xlsx,
    /// All plots as GeoJSON.
    Geojson,
}
