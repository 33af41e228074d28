//! Dated rule packs: legal requirements as data, each with its validity period, source, review date and confidence.
//!
//! The bundled packs are `assets/rules/*.json`. Law changes faster than releases, so users can edit a copy and pass it
//! to [`check_with_packs`](crate::checks::check_with_packs) and [`landed_cost`](crate::duty::landed_cost).
//!
//! H1 is the EU's full import declaration, and H7 its short one for low-value consignments. IOSS is the scheme under
//! which import VAT is paid with the purchase. An item is the goods that count as one, such as for a duty per item.

use formats::day::Day;
use serde::{Deserialize, Serialize};
use std::sync::LazyLock;
use systems::customs::records::{Decision, Regime};
use systems::shared::goods::LocalText;
use systems::shared::money::Bps;
use ts_rs::TS;

/// The digits of a subheading of the Harmonized System.
pub const HS_DIGITS: usize = 6;
/// The digits of a code in the EU's tariff.
pub const TARIC_DIGITS: usize = 10;

/// The confidence in a rule's accuracy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum Confidence {
    /// One source, or sources that differ.
    Low,
    /// Several sources, none of them the law itself.
    Medium,
    /// The law, or all sources agree.
    High,
}

/// The id, source and validity period of a rule.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(rename = "DatedRule", optional_fields)]
pub struct RuleInfo {
    /// Its stable identifier: `eu-item-duty`.
    pub id: String,
    /// Law or announcement.
    pub source: String,
    /// The day the source was last reviewed.
    pub read: Day,
    /// The confidence in its accuracy.
    pub confidence: Confidence,
    /// First day in force.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<Day>,
    /// First day no longer in force.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Day>,
}

impl RuleInfo {
    /// Whether it is in force on that day.
    #[must_use]
    pub fn is_in_force(&self, day: Day) -> bool {
        self.from.is_none_or(|from| from <= day) && self.until.is_none_or(|until| day < until)
    }
}

/// Defines a type of rule: a struct with these fields and a [`RuleInfo`].
macro_rules! rule {
    ($(#[$about:meta])* $name:ident { $($(#[$doc:meta])* $field:ident: $type:ty,)* }) => {
        #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
        $(#[$about])*
        pub struct $name {
            /// Source and dates.
            #[serde(flatten)]
            pub rule: RuleInfo,
            $($(#[$doc])* pub $field: $type,)*
        }
    };
}

/// How a duty is calculated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum DutyCalculation {
    /// None is due.
    Free,
    /// A fixed amount in cents per distinct item.
    PerItem(#[ts(type = "number")] i64),
    /// By the tariff of each line.
    ByTariff,
}

rule! {
    /// A customs duty. Of those in force the first that fits a line is taken.
    Duty {
        /// Display name.
        name: LocalText,
        /// How it is calculated.
        reckoning: DutyCalculation,
        /// Only for consignments whose goods are worth at most this many euro cents.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[ts(optional, type = "number")]
        up_to: Option<i64>,
        /// Only for sales to consumers.
        consumers: bool,
        /// Tariff code prefixes that it does not apply to.
        except: Vec<String>,
    }
}

rule! {
    /// A scheme for paying import VAT.
    VatScheme {
        /// Display name.
        name: LocalText,
        /// Additional procedure code that declares it.
        code: String,
        /// Only for consumers' consignments of low value.
        low_value: bool,
        /// Paid with the purchase, not at the border.
        at_sale: bool,
    }
}

rule! {
    /// A standard rate of value added tax.
    VatRate {
        /// Country, ISO 3166-1 alpha-2.
        country: String,
        /// The rate.
        rate: Bps,
    }
}

/// The unit by which a fee is charged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
#[ts(rename = "FeePer")]
pub enum FeeUnit {
    /// Each distinct item.
    Item,
    /// Each package.
    Package,
    /// The consignment.
    Consignment,
}

rule! {
    /// A fee on low-value consignments, in addition to duty and tax.
    Fee {
        /// Display name.
        name: LocalText,
        /// Only for goods that go to this country.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[ts(optional)]
        country: Option<String>,
        /// The amount per unit, in euro cents.
        #[ts(type = "number")]
        cents: i64,
        /// The unit charged.
        per: FeeUnit,
        /// Whether it is included in calculations; off if it is uncertain whether it is levied.
        on: bool,
        /// Levied on distance sales of any value. Otherwise it is levied on consignments of low value, to any buyer.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[ts(optional)]
        distance_sales: Option<bool>,
        /// VAT that is paid on import is due on it too.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[ts(optional)]
        taxed: Option<bool>,
        /// The id of another fee that replaces this one once it is levied.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[ts(optional)]
        unless: Option<String>,
    }
}

rule! {
    /// An additional procedure code.
    Procedure {
        /// The code.
        code: String,
        /// The regimes in which it is valid.
        regimes: Vec<Regime>,
        /// Codes that cannot be combined with it.
        excludes: Vec<String>,
    }
}

rule! {
    /// How many digits a tariff code has. Of those in force the first that fits is taken.
    Digits {
        /// Regimes it is for.
        regimes: Vec<Regime>,
        /// Only with this procedure code.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[ts(optional)]
        procedure: Option<String>,
        /// The minimum number of digits.
        least: u8,
    }
}

rule! {
    /// The product identifiers required for goods sold to consumers.
    ProductNumbers {
        /// Maximum length of the merchant's identifier (C127).
        merchant: u8,
        /// Maximum length of the manufacturer's identifier (C128).
        manufacturer: u8,
        /// Tariff code prefixes that it does not apply to.
        except: Vec<String>,
    }
}

rule! {
    /// The low-value limit, above which H7, IOSS and the fees on small consignments do not apply.
    LowValue {
        /// In euro cents.
        #[ts(type = "number")]
        cents: i64,
        /// Consignments to one buyer within this many days are considered together.
        #[ts(type = "number")]
        days: u64,
    }
}

rule! {
    /// Goods that need a certificate to be sold.
    CertificateNeeded {
        /// The name of the required certificate.
        name: LocalText,
        /// The tariff code prefixes of these goods.
        tariff: Vec<String>,
        /// A certificate qualifies if its standard contains one of these phrases.
        standards: Vec<String>,
    }
}

/// The European Union's rules.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct EuRules {
    /// Low-value limits.
    pub low_value: Vec<LowValue>,
    /// Customs duties.
    pub duties: Vec<Duty>,
    /// VAT payment schemes.
    pub vat_schemes: Vec<VatScheme>,
    /// Standard rates.
    pub vat_rates: Vec<VatRate>,
    /// Fees.
    pub fees: Vec<Fee>,
    /// Additional procedure codes.
    pub procedures: Vec<Procedure>,
    /// Digits of tariff codes.
    pub digits: Vec<Digits>,
    /// Product identifiers.
    pub product_numbers: Vec<ProductNumbers>,
    /// Certificates that a firm's own pack requires beyond the rules of conformity.
    pub certificates: Vec<CertificateNeeded>,
}

/// The kind of buyer of an export.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
#[ts(rename = "ExportBuyer")]
pub enum Buyer {
    /// A consumer who ordered online.
    Consumer,
    /// A firm.
    Business,
    /// No buyer yet: the goods go to a warehouse abroad and are sold from there.
    Warehouse,
}

/// A document that must accompany the declaration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
#[ts(rename = "PaperBeside")]
pub enum SupportingDocument {
    /// The order, or the booking of a warehouse abroad.
    Order,
    /// The receipt of the payment.
    Payment,
    /// The waybill.
    Waybill,
}

rule! {
    /// A way of exporting from China (customs supervision mode).
    ExportMode {
        /// The authority's code: `9610`.
        code: String,
        /// Display name.
        name: LocalText,
        /// When it applies, and its benefits.
        about: LocalText,
        /// The regime under which it is declared; without one the mode is only listed.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[ts(optional)]
        regime: Option<Regime>,
        /// The kinds of buyer it is for.
        buyers: Vec<Buyer>,
        /// Only for online sales.
        online: bool,
        /// The documents that must accompany the declaration.
        needs: Vec<SupportingDocument>,
        /// Fewest digits of the tariff code, in the simplified form.
        digits: u8,
        /// The value in fen up to which a simplified list suffices; above it, and for licensed goods, a full
        /// declaration is needed.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[ts(optional, type = "number")]
        list_up_to: Option<i64>,
    }
}

rule! {
    /// A legal basis for decisions; its source is the article.
    #[ts(rename = "DecisionBasis")]
    Basis {
        /// When it applies.
        about: LocalText,
        /// Regimes it is for.
        regimes: Vec<Regime>,
        /// The decisions that it permits.
        decisions: Vec<Decision>,
    }
}

rule! {
    /// Descriptions that are too vague.
    VagueWords {
        /// Words and phrases that do not describe goods, in all languages.
        words: Vec<String>,
        /// Filler words, which are ignored.
        fillers: Vec<String>,
    }
}

rule! {
    /// Names of goods, with their place in the tariff.
    GoodsWords {
        /// The words.
        words: Vec<String>,
        /// The tariff code prefixes of such goods.
        tariff: Vec<String>,
        /// Words that cancel the match.
        unless: Vec<String>,
    }
}

rule! {
    /// Words that exclude goods from a part of the tariff.
    KindWords {
        /// The words.
        words: Vec<String>,
        /// Tariff code prefixes that such goods never have.
        never: Vec<String>,
        /// Exceptions to `never`.
        except: Vec<String>,
        /// The tariff code prefixes of such goods.
        tariff: Vec<String>,
        /// Words that cancel the match.
        unless: Vec<String>,
    }
}

rule! {
    /// Tariff codes for goods of one material.
    MaterialCodes {
        /// Display name.
        name: LocalText,
        /// Words for the material.
        words: Vec<String>,
        /// Codes for goods made mainly of it.
        tariff: Vec<String>,
        /// Codes for the same goods made of any other material.
        others: Vec<String>,
    }
}

/// The keyword rules for goods descriptions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "WordRules")]
pub struct KeywordRules {
    /// Descriptions that are too vague.
    pub vague: Vec<VagueWords>,
    /// Names of goods.
    pub goods: Vec<GoodsWords>,
    /// Kinds of goods.
    pub kinds: Vec<KindWords>,
    /// Materials.
    pub materials: Vec<MaterialCodes>,
    /// Words that indicate a mix of materials.
    pub mixed: Vec<String>,
}

/// All rules.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "RulePacks")]
pub struct Packs {
    /// The European Union's.
    pub eu: EuRules,
    /// China's export modes.
    pub cn: Vec<ExportMode>,
    /// Legal bases for decisions.
    pub bases: Vec<Basis>,
    /// Keyword rules for goods descriptions.
    pub words: KeywordRules,
}

static BUNDLED_PACKS: LazyLock<Packs> = LazyLock::new(|| {
    // An unparsable file fails the tests; at run time its rules are left out.
    Packs {
        eu: serde_json::from_str(EU_IMPORT_JSON).unwrap_or_default(),
        cn: serde_json::from_str(CN_EXPORT_JSON).unwrap_or_default(),
        bases: serde_json::from_str(LEGAL_BASES_JSON).unwrap_or_default(),
        words: serde_json::from_str(KEYWORDS_JSON).unwrap_or_default(),
    }
});

pub(super) const EU_IMPORT_JSON: &str = include_str!("../../../../assets/rules/eu-import.json");
pub(super) const CN_EXPORT_JSON: &str = include_str!("../../../../assets/rules/cn-export.json");
pub(super) const LEGAL_BASES_JSON: &str = include_str!("../../../../assets/rules/decisions.json");
pub(super) const KEYWORDS_JSON: &str = include_str!("../../../../assets/rules/goods-words.json");

impl Packs {
    /// The bundled packs.
    #[must_use]
    pub fn bundled() -> &'static Self {
        &BUNDLED_PACKS
    }

    /// How many leading digits of the tariff code distinguish the items of an import: all ten under H1, and otherwise
    /// as many as H7 requires with this procedure code.
    #[must_use]
    pub fn item_digits(&self, regime: Option<Regime>, procedure: &str, day: Day) -> usize {
        if regime == Some(Regime::EuH1) {
            return TARIC_DIGITS;
        }
        let rule = self.eu.digits.iter().find(|rule| {
            let applies = rule.regimes.contains(&Regime::EuH7) && rule.rule.is_in_force(day);
            applies && rule.procedure.as_deref().is_none_or(|code| code == procedure)
        });
        rule.map_or(HS_DIGITS, |rule| usize::from(rule.least))
    }

    /// The edition name that a declaration cites, such as `eu-2026-11-01`: the area and the day of the last rule
    /// change.
    #[must_use]
    pub fn edition(&self, regime: Regime, day: Day) -> String {
        let eu = &self.eu;
        let (area, rules): (_, Vec<&RuleInfo>) = match regime {
            Regime::EuH7 | Regime::EuH1 => {
                // Only changes of duties, procedure codes and product identifiers begin an edition.
                let duties = eu.duties.iter().map(|duty| &duty.rule);
                let codes = eu.procedures.iter().map(|procedure| &procedure.rule);
                let numbers = eu.product_numbers.iter().map(|numbers| &numbers.rule);
                ("eu", duties.chain(codes).chain(numbers).collect())
            }
            Regime::Cn9610 | Regime::Cn9710 | Regime::Cn9810 | Regime::Cn0110 | Regime::Cn1210 => {
                ("cn", self.cn.iter().map(|mode| &mode.rule).collect())
            }
        };
        let changes = rules.iter().flat_map(|rule| [rule.from, rule.until]).flatten();
        let last = changes.filter(|change| *change <= day).max();
        last.map_or_else(|| area.to_owned(), |last| format!("{area}-{last}"))
    }
}
