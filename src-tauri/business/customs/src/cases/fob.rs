//! Converts an order and declaration to FOB values, as China's customs messages require.
//!
//! FOB (free on board) is the goods' value at the port of export, without the freight and insurance beyond it. A CIF
//! price of 1,100 with 90 of freight and 10 of insurance is declared as 1,000.

use crate::trade_documents::costs::Cost;
use crate::trade_documents::{DeclarationDocument, Order, TradeDocuments};
use crate::valuation::Valuation;
use base::error::{ErrorCode, UserError};
use formats::decimal::Decimal;
use systems::shared::money::minor_digits;

/// Replaces the invoice prices with FOB values. Returns an error for each entry that the conversion lacks.
pub(super) fn convert_to_fob(documents: &mut TradeDocuments) -> Vec<UserError> {
    // Absent prices are reported by the writer of the messages.
    let Some(declared) = documents
        .declaration
        .as_mut()
        .filter(|declared| declared.goods.is_some())
    else {
        return Vec::new();
    };
    let incomplete = |field: &str| ErrorCode::FobIncomplete.at(field);
    // Without a valuation the prices stay as they are. Only a missing Incoterm is then an error.
    let Some(valuation) = Valuation::from_declared(declared) else {
        if declared.incoterm.is_none() {
            return vec![incomplete("declaration.incoterm")];
        }
        return Vec::new();
    };
    declared.freight = valuation
        .sum_of(&[Cost::Freight, Cost::OnCarriage])
        .or(declared.freight);
    // Invoiced freight has the insurance in it.
    declared.insurance = Some(valuation.sum_of(&[Cost::Insurance]).unwrap_or_default());
    // The value could not be computed: name the missing costs, or the costs as a whole if none is missing.
    if valuation.value.is_none() {
        let mut fields: Vec<String> = valuation.missing_costs().map(Cost::field_path).collect();
        if fields.is_empty() {
            fields.push("declaration.costs".to_owned());
        }
        return fields.iter().map(|field| incomplete(field)).collect();
    }
    for order in &mut documents.orders {
        convert_order(order, declared);
    }
    declared.goods = valuation.value;
    for line in &mut declared.lines {
        line.total = line.customs_value;
    }
    Vec::new()
}

/// An order may be shipped in parts, so its prices change by the same ratio as those of the declared goods.
fn convert_order(order: &mut Order, declared: &DeclarationDocument) {
    let digits = u32::from(minor_digits(order.currency.as_deref().unwrap_or_default()));
    for line in &mut order.lines {
        // An item that is not declared takes the ratio of the whole declaration.
        let is_declared = declared.lines.iter().any(|other| other.item == line.item);
        let lines = || {
            declared
                .lines
                .iter()
                .filter(|other| !is_declared || other.item == line.item)
        };
        let fob: Decimal = lines().filter_map(|other| other.customs_value).sum();
        let invoiced: Decimal = lines().filter_map(|other| other.total).sum();
        line.total = line.total.map(|total| total.pro_rata(fob, invoiced).rounded(digits));
    }
    order.goods = order.goods.and(order.lines.iter().map(|line| line.total).sum());
    // The amount paid beyond the FOB value is the order's freight and charges.
    let rest = order.total.zip(order.goods).map(|(total, goods)| total - goods);
    order.freight = rest.map(|rest| rest.max(Decimal::ZERO));
}
