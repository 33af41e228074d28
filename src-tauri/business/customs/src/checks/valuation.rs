//! Checks that the customs value can be calculated from the invoice, its Incoterm and the stated costs.
//!
//! The customs value is the price at the border. The Incoterm says which costs the price includes, and so which must be
//! added or deducted.

use super::Checker;
use crate::trade_documents::DeclarationDocument;
use crate::trade_documents::costs::Cost;
use crate::valuation::{Basis, Valuation};

pub(super) fn check(checker: &mut Checker<'_>) {
    let documents = checker.documents;
    let Some(declaration) = &documents.declaration else {
        return;
    };
    let has_customs_value = declaration.regime.and_then(Basis::for_regime).is_some();
    if !has_customs_value || declaration.goods.is_none() {
        return;
    }
    let Some(incoterm) = declaration.incoterm else {
        checker.report_missing("valuation.no-incoterm", "declaration.incoterm");
        return;
    };
    for (at, order) in documents.orders.iter().enumerate() {
        if let Some(ordered) = order.incoterm.filter(|ordered| *ordered != incoterm) {
            checker
                .report_contradiction("valuation.incoterm", "declaration.incoterm")
                .against(format!("orders.{at}.incoterm"))
                .with_arg("declared", format!("{incoterm:?}"))
                .with_arg("ordered", format!("{ordered:?}"));
        }
    }
    if let Some(valuation) = Valuation::from_declared(declaration) {
        check_costs(checker, declaration, &valuation);
    }
}

fn check_costs(checker: &mut Checker<'_>, declaration: &DeclarationDocument, valuation: &Valuation) {
    // A cost that is stated and still counts as missing is negative or has too many decimals.
    for cost in valuation.missing_costs() {
        if let Some(amount) = declaration.costs.as_ref().and_then(|costs| costs.get(&cost)) {
            checker
                .report_contradiction("valuation.amount", cost.field_path())
                .with_figure("amount", *amount)
                .with_arg("currency", &valuation.currency);
        } else if let Some(message_key) = missing_cost_key(cost) {
            checker
                .report_missing(message_key, cost.field_path())
                .with_arg("incoterm", format!("{:?}", valuation.incoterm));
        }
    }
    if valuation.missing_costs().next().is_some() {
        return;
    }
    // With all costs known, a missing value means that the deductions use up the whole price.
    if valuation.value.is_none() {
        checker.report_contradiction("valuation.exceeded", "declaration.costs");
    }
    // Warn if less is added for transport to the EU's border than the seller has invoiced as freight.
    if matches!(valuation.basis, Basis::EuBorder)
        && let Some(invoiced) = valuation.sum_of(&[Cost::InvoicedFreight])
        && let Some(added) = valuation.sum_of(&[Cost::PreCarriage, Cost::Loading, Cost::Freight, Cost::Insurance])
        && added < invoiced
    {
        checker
            .report_warning("valuation.invoiced", Cost::Freight.field_path())
            .with_money("invoiced", invoiced, Some(valuation.currency.as_str()))
            .with_money("added", added, Some(valuation.currency.as_str()));
    }
}

/// The message key that asks for a cost; `None` for costs that no Incoterm implies.
const fn missing_cost_key(cost: Cost) -> Option<&'static str> {
    Some(match cost {
        Cost::PreCarriage => "valuation.pre-carriage",
        Cost::Loading => "valuation.loading",
        Cost::Freight => "valuation.freight",
        Cost::Insurance => "valuation.insurance",
        Cost::OnCarriage => "valuation.on-carriage",
        Cost::Unloading => "valuation.unloading",
        Cost::Duties => "valuation.duties",
        Cost::InvoicedFreight | Cost::Additions | Cost::Deductions => return None,
    })
}
