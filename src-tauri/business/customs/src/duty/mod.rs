//! Calculates the landed cost of an import into the EU: duty, VAT and fees, each with its legal basis.
//!
//! Only charges in the rule packs are calculated. The user must look up the ordinary duty rate; until then the total is
//! marked incomplete rather than guessed. Some charges are flat amounts per *item*: a group of lines with the same
//! `item_key`, whatever their quantity. IOSS is the scheme under which the seller collects VAT with the purchase.

pub mod modes;
#[cfg(test)]
mod tests;

use crate::packs::{Confidence, Duty, DutyCalculation, Fee, FeeUnit, Packs, RuleInfo, VatRate, VatScheme};
use crate::trade_documents::TradeDocuments;
use crate::trade_documents::costs::Cost;
use formats::day::Day;
use formats::decimal::Decimal;
use formats::tax_numbers::vat_state;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use systems::customs::records::Regime;
use systems::shared::goods::LocalText;
use systems::shared::money::Bps;
use ts_rs::TS;

/// The procedure code of VAT that is paid at the border, as it is unless a declaration states otherwise.
const VAT_AT_BORDER: &str = "F53";
/// The procedure codes of VAT that is paid with the purchase (IOSS), to the carrier, and at the border.
pub(crate) const VAT_PROCEDURES: [&str; 3] = ["F48", "F49", VAT_AT_BORDER];

/// Goods on their way into the European Union. All amounts are euro cents.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Consignment {
    /// Country of destination, ISO 3166-1 alpha-2.
    pub destination: String,
    /// The regime of their declaration, which decides what counts as one item.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub regime: Option<Regime>,
    /// A consumer bought them at a distance.
    pub consumer: bool,
    /// How value added tax is paid, by its procedure code: `F48` with the purchase (IOSS), `F49` to the carrier, `F53` at the border.
    pub vat: String,
    /// Under IOSS: the seller bears the duty, so it is no part of the price on which VAT is charged.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub seller_bears_duty: Option<bool>,
    /// Freight and insurance.
    pub freight: i64,
    /// The part of the freight incurred inside the EU; it bears VAT but no duty.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub inland: Option<i64>,
    /// Packages.
    pub packages: u32,
    /// The goods.
    pub goods: Vec<Goods>,
}

/// A line of goods.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "GoodsToLand", optional_fields)]
pub struct Goods {
    /// Tariff code, digits only.
    pub tariff: String,
    /// The description in the declaration.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    /// Country of origin, where it is declared.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub origin: Option<String>,
    /// The value of the line without freight.
    pub value: i64,
    /// The ordinary rate of duty, if the user knows it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rate: Option<Bps>,
}

/// One duty, tax or fee, with its rule.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
#[ts(optional_fields)]
pub struct Charge {
    /// Its display name.
    pub what: LocalText,
    /// Euro cents; `None` as long as a rate is not known.
    #[ts(type = "number | null")]
    pub amount: Option<i64>,
    /// For how many items or packages, where it is counted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub count: Option<usize>,
    /// At which rate, where it is a share.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rate: Option<Bps>,
    /// It is calculated from the rates of the goods' tariff codes, which can be entered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by_tariff: Option<bool>,
    /// Paid with the purchase, not at the border.
    pub at_sale: bool,
    /// The id of the rule in the rule packs.
    pub rule: String,
    /// The rule's legal source.
    pub source: String,
    /// The day the rule took effect.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub since: Option<Day>,
    /// The day the source was last reviewed.
    pub read: Day,
    /// The confidence in the rule.
    pub confidence: Confidence,
}

/// The landed cost of a consignment. All amounts are euro cents.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct LandedCost {
    /// The goods.
    pub goods: i64,
    /// Freight and insurance.
    pub freight: i64,
    /// Duty, tax, fees.
    pub charges: Vec<Charge>,
    /// The sum of all known amounts.
    pub total: i64,
    /// Whether every amount is known; otherwise the total is a lower bound.
    pub complete: bool,
    /// Fees that may be due but are switched off in the rule packs, if there are any. The total lacks them.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub unconfirmed: Option<Vec<Charge>>,
}

/// Calculates the landed cost of a consignment that arrives on `day`.
#[must_use]
pub fn landed_cost(consignment: &Consignment, day: Day, packs: &Packs) -> LandedCost {
    let goods = saturating_sum(consignment.goods.iter().map(|line| line.value));
    let is_low_value = packs
        .eu
        .low_value
        .iter()
        .any(|limit| limit.rule.is_in_force(day) && goods <= limit.cents);
    let digits = packs.item_digits(consignment.regime, &consignment.vat, day);
    let mut charges = duty_charges(consignment, goods, digits, day, packs);
    let price = goods.saturating_add(consignment.freight);
    let with_duty = saturating_sum(known_amounts(&charges).chain([price]));
    // A scheme for low values is open only to a consumer's purchase within the limit.
    let applies = |scheme: &&VatScheme| {
        scheme.rule.is_in_force(day) && (!scheme.low_value || (is_low_value && consignment.consumer))
    };
    let mut schemes = packs.eu.vat_schemes.iter().filter(applies).rev();
    // If the requested VAT scheme does not apply, use the ordinary one, which is listed last.
    let ordinary = schemes.next();
    let scheme = schemes.find(|scheme| scheme.code == consignment.vat).or(ordinary);
    let levied = fees(consignment, is_low_value, true, day, packs);
    let unconfirmed = fees(consignment, is_low_value, false, day, packs);
    let charge = |fee: &&Fee| fee_charge(fee, consignment, digits);
    if let Some(scheme) = scheme {
        // VAT paid with the purchase is not charged on fees, nor on a duty that the seller bears.
        let is_duty_untaxed = scheme.at_sale && consignment.seller_bears_duty == Some(true);
        let before_tax = if is_duty_untaxed { price } else { with_duty };
        let taxed = levied.iter().filter(|fee| fee.taxed == Some(true) && !scheme.at_sale);
        let taxed = saturating_sum(taxed.filter_map(|fee| charge(fee).amount).chain([before_tax]));
        charges.push(vat_charge(scheme, consignment, taxed, day, packs));
    }
    charges.extend(levied.iter().map(charge));
    let unconfirmed: Vec<Charge> = unconfirmed.iter().map(charge).collect();
    LandedCost {
        goods,
        freight: consignment.freight,
        total: saturating_sum([goods, consignment.freight].into_iter().chain(known_amounts(&charges))),
        complete: charges.iter().all(|charge| charge.amount.is_some()),
        charges,
        unconfirmed: (!unconfirmed.is_empty()).then_some(unconfirmed),
    }
}

fn saturating_sum(cents: impl Iterator<Item = i64>) -> i64 {
    cents.fold(0, i64::saturating_add)
}

fn known_amounts(charges: &[Charge]) -> impl Iterator<Item = i64> {
    charges.iter().filter_map(|charge| charge.amount)
}

impl Charge {
    fn from_rule(rule: &RuleInfo, what: &LocalText, amount: Option<i64>) -> Self {
        Self {
            what: what.clone(),
            amount,
            count: None,
            rate: None,
            by_tariff: None,
            at_sale: false,
            rule: rule.id.clone(),
            source: rule.source.clone(),
            since: rule.from,
            read: rule.read,
            confidence: rule.confidence,
        }
    }
}

/// The key under which lines count as one item: these digits of the code, and description and origin if declared.
fn item_key(digits: usize, line: &Goods) -> (String, String, Option<String>) {
    let description = line.description.as_deref().unwrap_or_default().to_lowercase();
    let description = description.split_whitespace().collect::<Vec<_>>().join(" ");
    (
        line.tariff.chars().take(digits).collect(),
        description,
        line.origin.clone(),
    )
}

fn count_items<'a>(digits: usize, lines: impl Iterator<Item = &'a Goods>) -> usize {
    lines.map(|line| item_key(digits, line)).collect::<BTreeSet<_>>().len()
}

/// Each line takes the first duty that applies; lines with the same duty are calculated together.
fn duty_charges(consignment: &Consignment, goods: i64, digits: usize, day: Day, packs: &Packs) -> Vec<Charge> {
    let mut lines: BTreeMap<usize, Vec<&Goods>> = BTreeMap::new();
    for line in &consignment.goods {
        // A duty may be limited to consignments up to a value or to consumers, and may except tariff codes.
        let fits = |duty: &Duty| {
            duty.rule.is_in_force(day)
                && duty.up_to.is_none_or(|limit| goods <= limit)
                && (consignment.consumer || !duty.consumers)
                && !duty
                    .except
                    .iter()
                    .any(|prefix| line.tariff.starts_with(prefix.as_str()))
        };
        if let Some(which) = packs.eu.duties.iter().position(fits) {
            lines.entry(which).or_default().push(line);
        }
    }
    let dutiable = consignment
        .freight
        .saturating_sub(consignment.inland.unwrap_or_default());
    let charge = |(which, lines): (usize, Vec<&Goods>)| {
        let duty = &packs.eu.duties[which];
        let count = count_items(digits, lines.iter().copied());
        let amount = match duty.reckoning {
            DutyCalculation::Free => Some(0),
            DutyCalculation::PerItem(cents) => Some(per_unit_total(cents, count)),
            DutyCalculation::ByTariff => lines.iter().try_fold(0_i64, |sum, line| {
                Some(sum.saturating_add(ad_valorem_duty(line, dutiable, goods)?))
            }),
        };
        let counted = matches!(duty.reckoning, DutyCalculation::PerItem(_)).then_some(count);
        Charge {
            count: counted,
            by_tariff: matches!(duty.reckoning, DutyCalculation::ByTariff).then_some(true),
            ..Charge::from_rule(&duty.rule, &duty.name, amount)
        }
    };
    lines.into_iter().map(charge).collect()
}

/// Ad valorem duty on a line. The customs value includes its share of the freight (Regulation (EU) No 952/2013, Article
/// 71).
fn ad_valorem_duty(line: &Goods, freight: i64, goods: i64) -> Option<i64> {
    let freight =
        Decimal::from_minor(freight, 0).pro_rata(Decimal::from_minor(line.value, 0), Decimal::from_minor(goods, 0));
    Some(line.rate?.of(line.value.saturating_add(freight.to_minor(0)?)))
}

fn vat_charge(scheme: &VatScheme, consignment: &Consignment, taxed: i64, day: Day, packs: &Packs) -> Charge {
    let known = |rate: &&VatRate| rate.rule.is_in_force(day) && rate.country == vat_state(&consignment.destination);
    let rate = packs.eu.vat_rates.iter().find(known).map(|rate| rate.rate);
    Charge {
        rate,
        at_sale: scheme.at_sale,
        ..Charge::from_rule(&scheme.rule, &scheme.name, rate.map(|rate| rate.of(taxed)))
    }
}

/// The fees that apply to a consignment, of those that the rule pack has switched on (`on`) or off. A fee gives way to
/// the fee that its `unless` names.
fn fees<'a>(consignment: &Consignment, is_low_value: bool, on: bool, day: Day, packs: &'a Packs) -> Vec<&'a Fee> {
    // A fee is either on all distance sales to consumers, or on all low-value consignments.
    let covers = |fee: &Fee| match fee.distance_sales {
        Some(true) => consignment.consumer,
        _ => is_low_value,
    };
    let here = |fee: &Fee| {
        fee.country
            .as_ref()
            .is_none_or(|country| *country == consignment.destination)
    };
    let raised: Vec<&Fee> = packs
        .eu
        .fees
        .iter()
        .filter(|fee| fee.on == on && fee.rule.is_in_force(day) && here(fee) && covers(fee))
        .collect();
    let replaced = |fee: &Fee| raised.iter().any(|other| fee.unless.as_ref() == Some(&other.rule.id));
    raised.iter().copied().filter(|fee| !replaced(fee)).collect()
}

fn fee_charge(fee: &Fee, consignment: &Consignment, digits: usize) -> Charge {
    let count = match fee.per {
        FeeUnit::Item => count_items(digits, consignment.goods.iter()),
        FeeUnit::Package => usize::try_from(consignment.packages).unwrap_or(usize::MAX),
        FeeUnit::Consignment => 1,
    };
    Charge {
        count: Some(count),
        ..Charge::from_rule(&fee.rule, &fee.name, Some(per_unit_total(fee.cents, count)))
    }
}

fn per_unit_total(cents: i64, count: usize) -> i64 {
    cents.saturating_mul(i64::try_from(count).unwrap_or(i64::MAX))
}

impl Consignment {
    /// Whether the destination is an EU member state or Monaco; the rule packs cover no other duties.
    #[must_use]
    pub fn enters_eu(&self, packs: &Packs) -> bool {
        packs
            .eu
            .vat_rates
            .iter()
            .any(|rate| rate.country == vat_state(&self.destination))
    }

    /// Builds a consignment from a declaration in euros. The duty rates must still be supplied.
    #[must_use]
    pub fn from_documents(documents: &TradeDocuments) -> Option<Self> {
        let declaration = documents.declaration.as_ref()?;
        if declaration.currency.as_deref() != Some("EUR") {
            return None;
        }
        let of_lines = declaration.lines.iter().flat_map(|line| &line.procedures);
        let mut procedures = of_lines.chain(&declaration.procedures);
        let vat = procedures.find(|code| VAT_PROCEDURES.contains(&code.as_str()));
        let goods = declaration.lines.iter().map(|line| {
            Some(Goods {
                tariff: line.tariff.clone()?,
                description: line.description.clone(),
                origin: line.origin.clone(),
                value: line.total?.to_minor(2)?,
                rate: None,
            })
        });
        // The customs value deducts costs inside the EU, so their adjustments are negative.
        let inland = declaration.adjustments.iter().flatten();
        let inland = inland.filter(|step| matches!(step.cost, Cost::OnCarriage | Cost::Unloading));
        let inland = Decimal::ZERO - inland.map(|step| step.amount).sum();
        // What the customs value adds to the goods is the freight up to the border.
        let freight = match declaration.customs_value.zip(declaration.goods) {
            Some((value, goods)) => value - goods + inland,
            None => declaration.freight.unwrap_or_default() + declaration.insurance.unwrap_or_default(),
        };
        Some(Self {
            destination: declaration.destination.clone()?,
            regime: declaration.regime,
            consumer: declaration.is_for_consumer(),
            vat: vat.map_or(VAT_AT_BORDER, String::as_str).to_owned(),
            seller_bears_duty: None,
            freight: freight.to_minor(2)?,
            inland: inland.to_minor(2).filter(|inland| *inland != 0),
            packages: declaration.packages.unwrap_or(1),
            goods: goods.collect::<Option<Vec<_>>>().filter(|goods| !goods.is_empty())?,
        })
    }
}
