//! Answers "What is the customs value?": the FOB value in China, and the value at the border in the EU.
//!
//! The calculation starts from the invoice total, whose Incoterm says which costs it includes.
//!
//! - A cost that belongs in the customs value but not in the invoice is added, such as the freight of an FOB sale
//!   that is declared to the EU.
//! - A cost that is in the invoice but does not belong in the customs value is subtracted, such as the import duties
//!   of a DDP sale.
//! - A cost that the Incoterm implies is never assumed to be zero. Until it is entered, there is no customs value.
//! - The value is divided among the lines in proportion to their prices.
//!
//! For example, goods invoiced at 1,000 CIF, of which 80 are freight and 5 insurance, have an FOB value of 915.
//!
//! Sources: Incoterms 2020, articles A9 and B9; Regulation (EU) No 952/2013, Articles 70 to 72; China's
//! e-commerce messages (CEB 202205), `goodsValue` and `price`.

#[cfg(test)]
mod tests;

use crate::trade_documents::DeclarationDocument;
use crate::trade_documents::costs::{Adjustment, Cost, Costs};
use formats::decimal::{Decimal, apportion};
use serde::Serialize;
use systems::customs::records::Regime;
use systems::shared::money::minor_digits;
use systems::shared::order_terms::Incoterm;
use ts_rs::TS;

/// The costs that a user enters, in the order of the journey.
const ENTERED_COSTS: [Cost; 9] = [
    Cost::PreCarriage,
    Cost::Loading,
    Cost::Freight,
    Cost::Insurance,
    Cost::OnCarriage,
    Cost::Unloading,
    Cost::Duties,
    Cost::Additions,
    Cost::Deductions,
];

/// The valuation basis that a customs regime requires.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
#[ts(rename = "ValuationBasis")]
pub enum Basis {
    /// Free on board at the place of export.
    Fob,
    /// At the place where the goods enter the EU.
    EuBorder,
}

/// A cost that is added to the invoice or subtracted from it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
#[ts(rename = "ValuationStep")]
pub struct Step {
    /// The kind of cost.
    pub cost: Cost,
    /// Whether the cost is subtracted rather than added.
    pub subtract: bool,
    /// Null if it was not entered or is not a valid amount in this currency.
    pub amount: Option<Decimal>,
    /// The value cannot be calculated without it.
    pub required: bool,
}

/// The calculation: goods plus invoiced freight, then the steps.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct Valuation {
    /// The valuation basis.
    pub basis: Basis,
    /// The Incoterm of the invoice.
    pub incoterm: Incoterm,
    /// ISO 4217 code of all amounts.
    pub currency: String,
    /// The invoice price of the goods.
    pub goods: Decimal,
    /// Freight and insurance that the invoice lists beside them.
    pub invoiced_freight: Decimal,
    /// Every cost that can change the value under this Incoterm.
    pub steps: Vec<Step>,
    /// Null while a required cost is missing, or if the deductions leave nothing.
    pub value: Option<Decimal>,
    /// The value of each line, in proportion to its price. They add up to the value exactly.
    pub lines: Vec<Decimal>,
}

impl Basis {
    /// `None` for H7, the EU's declaration of low-value consignments, which states the price of the goods alone (their
    /// intrinsic value, Delegated Regulation (EU) 2015/2446, Article 1(48)). All of China's export regimes use FOB.
    #[must_use]
    pub const fn for_regime(regime: Regime) -> Option<Self> {
        match regime {
            Regime::EuH7 => None,
            Regime::EuH1 => Some(Self::EuBorder),
            Regime::Cn9610 | Regime::Cn9710 | Regime::Cn9810 | Regime::Cn0110 | Regime::Cn1210 => Some(Self::Fob),
        }
    }

    /// Whether the cost belongs in the customs value. Both bases cover the way to the ship or other main carrier. Only
    /// the EU's also covers the way to its border, and neither covers what follows.
    fn includes(self, cost: Cost) -> bool {
        match cost {
            Cost::PreCarriage | Cost::Loading => true,
            Cost::Freight | Cost::Insurance | Cost::Additions => self == Self::EuBorder,
            // Only the EU takes these out of the price, so an FOB value keeps them.
            Cost::Deductions => self == Self::Fob,
            // `InvoicedFreight` is never entered: `valuation_steps` decides on it separately.
            Cost::InvoicedFreight | Cost::OnCarriage | Cost::Unloading | Cost::Duties => false,
        }
    }
}

/// Whether the seller bears a cost, so that the invoice includes it.
const fn seller_pays(incoterm: Incoterm, cost: Cost) -> bool {
    use Incoterm::{CIF, CIP, DAP, DDP, DPU, EXW, FAS, FCA, FOB};
    match cost {
        // FCA counts as a handover at the seller's premises.
        Cost::PreCarriage => !matches!(incoterm, EXW | FCA),
        Cost::Loading => !matches!(incoterm, EXW | FCA | FAS),
        Cost::Freight | Cost::OnCarriage => !matches!(incoterm, EXW | FCA | FAS | FOB),
        // CIF and CIP oblige the seller to insure. Under the D terms the seller bears the risk of the journey.
        Cost::Insurance => matches!(incoterm, CIF | CIP | DAP | DPU | DDP),
        Cost::Unloading => matches!(incoterm, DPU),
        Cost::Duties => matches!(incoterm, DDP),
        // By definition, whatever the Incoterm: these are part of the invoice, and additions are what it lacks.
        Cost::InvoicedFreight | Cost::Deductions => true,
        Cost::Additions => false,
    }
}

/// The costs to add or subtract: those that are in either the invoice or the customs value, but not in both.
/// `digits` is the currency's number of decimals.
fn valuation_steps(
    basis: Basis,
    incoterm: Incoterm,
    invoiced_freight: Decimal,
    costs: &Costs,
    digits: u32,
) -> Vec<Step> {
    let has_invoiced_freight = invoiced_freight > Decimal::ZERO;
    let carriage = [Cost::Freight, Cost::Insurance, Cost::OnCarriage];
    let is_carriage_entered = carriage.iter().any(|cost| costs.contains_key(cost));
    // An invoice that itemises freight and insurance gives the amount to subtract for FOB, unless the actual costs are
    // entered.
    let uses_invoiced_freight = basis == Basis::Fob && has_invoiced_freight && !is_carriage_entered;
    // Under EXW, FCA, FAS and FOB the buyer bears the freight, even if the seller advances and invoices it. It is taken
    // out, so that it is not counted twice where the entered freight is added below.
    let is_freight_advanced = has_invoiced_freight && !seller_pays(incoterm, Cost::Freight);

    let mut steps = Vec::new();
    if uses_invoiced_freight || is_freight_advanced {
        steps.push(Step {
            cost: Cost::InvoicedFreight,
            subtract: true,
            amount: Some(invoiced_freight),
            required: true,
        });
    }
    for cost in ENTERED_COSTS {
        let is_in_invoice = seller_pays(incoterm, cost);
        if is_in_invoice == basis.includes(cost) {
            continue;
        }
        let must_be_entered = match cost {
            // No Incoterm implies commissions, royalties and the like.
            Cost::Additions | Cost::Deductions => false,
            // The invoiced amount, subtracted above, stands for both.
            Cost::Freight | Cost::Insurance => !uses_invoiced_freight,
            // Transport within the EU need not be split from the freight for FOB, which excludes both. Under CFR and
            // CIF there is usually none, since the seller pays only to the port of entry.
            Cost::OnCarriage => basis == Basis::EuBorder && !matches!(incoterm, Incoterm::CFR | Incoterm::CIF),
            _ => true,
        };
        let entered = costs.get(&cost).copied();
        // A cost is not negative, and has no more decimals than its currency.
        let is_valid = |amount: &Decimal| *amount >= Decimal::ZERO && amount.rounded(digits) == *amount;
        steps.push(Step {
            cost,
            subtract: is_in_invoice,
            amount: entered.filter(is_valid),
            // An invalid amount blocks the value even for an optional cost, so that it is not silently ignored.
            required: must_be_entered || entered.is_some(),
        });
    }
    steps
}

impl Valuation {
    /// Values a declaration. `None` under H7, or if the Incoterm, the currency or the price of a line is unknown.
    #[must_use]
    pub fn from_declared(declared: &DeclarationDocument) -> Option<Self> {
        let basis = Basis::for_regime(declared.regime?)?;
        let incoterm = declared.incoterm?;
        let currency = declared.currency.clone()?;
        let digits = u32::from(minor_digits(&currency));
        let prices: Vec<Decimal> = declared.lines.iter().map(|line| line.total).collect::<Option<_>>()?;
        let invoiced_freight = declared.freight.unwrap_or_default();
        let costs = declared.costs.clone().unwrap_or_default();
        let mut valuation = Self {
            basis,
            incoterm,
            currency,
            goods: prices.iter().copied().sum(),
            invoiced_freight,
            steps: valuation_steps(basis, incoterm, invoiced_freight, &costs, digits),
            value: None,
            lines: Vec::new(),
        };
        let adjusted: Decimal = valuation.adjustments().iter().map(|step| step.amount).sum();
        let value = valuation.goods + invoiced_freight + adjusted;
        let has_all_costs = valuation.missing_costs().next().is_none();
        // Deductions must leave something. A value of zero is right only for goods that are invoiced at zero.
        let is_plausible = value > Decimal::ZERO || value == valuation.goods;
        if has_all_costs && is_plausible {
            valuation.value = Some(value);
            valuation.lines = apportion(value, &prices, digits);
        }
        Some(valuation)
    }

    /// The required costs that have no amount.
    pub fn missing_costs(&self) -> impl Iterator<Item = Cost> {
        let missing = self.steps.iter().filter(|step| step.required && step.amount.is_none());
        missing.map(|step| step.cost)
    }

    /// The sum of the steps for these costs; none if none of them has an amount.
    #[must_use]
    pub fn sum_of(&self, costs: &[Cost]) -> Option<Decimal> {
        let steps = self.steps.iter().filter(|step| costs.contains(&step.cost));
        steps.filter_map(|step| step.amount).reduce(|sum, amount| sum + amount)
    }

    /// The steps that change the value, with a negative amount for a cost that is subtracted.
    fn adjustments(&self) -> Vec<Adjustment> {
        let signed = |step: &Step| {
            let amount = step.amount.filter(|amount| *amount != Decimal::ZERO)?;
            Some(Adjustment {
                cost: step.cost,
                amount: if step.subtract { Decimal::ZERO - amount } else { amount },
            })
        };
        self.steps.iter().filter_map(signed).collect()
    }
}

impl DeclarationDocument {
    /// Fills in the customs value, if it can be calculated.
    #[must_use]
    pub fn with_customs_value(mut self) -> Self {
        if let Some(valuation) = Valuation::from_declared(&self).filter(|valuation| valuation.value.is_some()) {
            self.customs_value = valuation.value;
            self.adjustments = Some(valuation.adjustments());
            for (line, value) in self.lines.iter_mut().zip(valuation.lines) {
                line.customs_value = Some(value);
            }
        }
        self
    }
}
