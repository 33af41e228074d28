//! Reports the data that a filing could not be compared with, so that a check without findings means both sides were
//! present and agree.

use super::pairs::{amounts, convert_quantity, sum_quantities};
use super::{Checker, Finding};
use crate::trade_documents::{DeclarationDocument, TradeDocuments};

/// Each compared aspect, with the checks that compare it.
const ASPECTS: [(&str, &[&str]); 6] = [
    ("value", &["amount", "currency"]),
    ("quantity", &["quantity"]),
    ("origin", &["origin"]),
    ("mass", &["mass"]),
    ("packages", &["packages"]),
    ("transport", &["number", "transport"]),
];

/// The aspects that were compared and agree, given the findings of [`check_filing`](super::check_filing).
#[must_use]
pub fn verified_aspects<'a>(
    documents: &TradeDocuments,
    findings: impl Iterator<Item = &'a Finding> + Clone,
) -> Vec<&'static str> {
    let declared = documents
        .declaration
        .as_ref()
        .is_some_and(|document| !document.lines.is_empty());
    let clean = |checks: &[&str]| !findings.clone().any(|finding| checks.contains(&finding.check));
    let aspects = ASPECTS.iter().filter(|(_, checks)| declared && clean(checks));
    aspects.map(|(aspect, _)| *aspect).collect()
}

pub(super) fn check(checker: &mut Checker<'_>) {
    let documents = checker.documents;
    let Some(declaration) = &documents.declaration else {
        return;
    };
    check_value_coverage(checker, declaration);
    check_goods_coverage(checker, declaration);
    let waybill = documents.waybill.clone().unwrap_or_default();
    if waybill.gross.is_none() || declaration.gross.is_none() {
        checker.report_warning("mass.uncompared", "declaration.gross");
    }
    if waybill.packages.is_none() || declaration.packages.is_none() {
        checker.report_warning("packages.uncompared", "declaration.packages");
    }
    if waybill.number.is_none() {
        checker.report_warning("number.uncompared", "declaration.transport_document");
    }
    for (at, line) in declaration.lines.iter().enumerate() {
        let known = |name: &String| {
            documents
                .certificates
                .iter()
                .any(|document| document.number.as_ref() == Some(name))
        };
        if let Some(place) = line.certificates.iter().position(|name| !known(name)) {
            checker
                .report_missing(
                    "certificate.unknown",
                    format!("declaration.lines.{at}.certificates.{place}"),
                )
                .with_line(line.number, at);
        }
    }
}

/// Reports the first reason why declared values cannot be compared with the orders' prices, or else each such line.
fn check_value_coverage(checker: &mut Checker<'_>, declaration: &DeclarationDocument) {
    let orders = &checker.documents.orders;
    if orders.is_empty() {
        checker.report_missing("amount.no-order", "declaration.goods");
    } else if declaration.goods.is_none() {
        checker.report_missing("amount.no-values", "declaration.goods");
    } else if let Some(at) = orders.iter().position(|order| order.goods.is_none()) {
        checker
            .report_missing("amount.no-prices", "declaration.goods")
            .against(format!("orders.{at}.goods"));
    } else {
        for (at, line) in declaration.lines.iter().enumerate() {
            let mut ordered = orders.iter().flat_map(|order| &order.lines);
            let priced = ordered.any(|other| other.item == line.item && other.total.is_some());
            if !priced || line.total.is_none() {
                checker
                    .report_missing("amount.no-line", format!("declaration.lines.{at}.total"))
                    .with_line(line.number, at);
            }
        }
    }
}

/// Warns where a line's quantity or origin cannot be compared with the packed goods.
fn check_goods_coverage(checker: &mut Checker<'_>, declaration: &DeclarationDocument) {
    let packed = &checker.documents.packed;
    if packed.is_empty() {
        checker.report_warning("quantity.unpacked", "declaration.lines");
        checker.report_warning("origin.unpacked", "declaration.lines");
        return;
    }
    for (at, line) in declaration.lines.iter().enumerate() {
        let same = || packed.iter().filter(|goods| goods.item == line.item);
        let is_convertible = sum_quantities(amounts!(same()))
            .is_some_and(|(quantity, unit)| convert_quantity(quantity, unit, line.unit.as_deref()).is_some());
        if line.quantity.is_none() || !is_convertible {
            checker
                .report_warning("quantity.uncompared", format!("declaration.lines.{at}.quantity"))
                .with_line(line.number, at);
        }
        let is_origin_traced = || same().next().is_some() && same().all(|goods| goods.origin.is_some());
        if line.origin.is_none() || !is_origin_traced() {
            checker
                .report_warning("origin.uncompared", format!("declaration.lines.{at}.origin"))
                .with_line(line.number, at);
        }
    }
}
