//! The costs that a declaration states for its customs value.
//!
//! Articles are those of the Union Customs Code, Regulation (EU) No 952/2013.

use formats::decimal::Decimal;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use systems::shared::order_terms::Incoterm;
use ts_rs::TS;

/// A cost incurred between the seller's premises and the buyer's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
#[ts(rename = "ValuationCost")]
pub enum Cost {
    /// Freight and insurance that the invoice lists beside the goods. It is never entered as a cost.
    InvoicedFreight,
    /// Transport to the place of export, and export clearance.
    PreCarriage,
    /// Loading and handling at the place of export.
    Loading,
    /// Freight from there to the border of the EU.
    Freight,
    /// Transport insurance.
    Insurance,
    /// Transport after entry into the EU (Article 72(a)).
    OnCarriage,
    /// Unloading at the destination.
    Unloading,
    /// Import duties and taxes (Article 72(f)).
    Duties,
    /// Selling commissions, packing, assists and royalties that the price lacks (Article 71(1)(a) to (d)).
    Additions,
    /// Assembly after import, interest and buying commissions in the price (Article 72(b) to (e) and (g)).
    Deductions,
}

impl Cost {
    /// The cost's field path in the trade documents: `declaration.costs.on-carriage`.
    #[must_use]
    pub fn field_path(self) -> String {
        let name = serde_json::json!(self);
        format!("declaration.costs.{}", name.as_str().unwrap_or_default())
    }
}

/// Amounts by cost, in the currency of the declared values.
pub type Costs = BTreeMap<Cost, Decimal>;

/// The private field `valuation` of a declaration.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Terms {
    /// Without it the Incoterm of the orders applies.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub incoterm: Option<Incoterm>,
    /// The costs that were entered.
    pub costs: Costs,
}

/// A signed step, as listed in the declaration's data elements.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "ValueAdjustment")]
pub struct Adjustment {
    /// The kind of cost.
    pub cost: Cost,
    /// Negative if it is subtracted.
    pub amount: Decimal,
}
