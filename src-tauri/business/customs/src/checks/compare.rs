//! Checks that order, payment, waybill and declaration have matching reference numbers and parties.

use super::text::{NameMatch, compare_names, same_number};
use super::{Checker, FindingLevel};
use crate::trade_documents::NamedParty;
use systems::customs::records::Regime;

pub(super) fn check(checker: &mut Checker<'_>) {
    check_references(checker);
    check_parties(checker);
}

fn check_references(checker: &mut Checker<'_>) {
    let documents = checker.documents;
    let waybill = documents.waybill.as_ref();
    let declaration = documents.declaration.as_ref();
    let mut order_references = vec![
        ("waybill.order".to_owned(), waybill.and_then(|it| it.order.as_ref())),
        (
            "declaration.order".to_owned(),
            declaration.and_then(|it| it.order.as_ref()),
        ),
    ];
    let payments = documents.payments.iter().enumerate();
    order_references.extend(payments.map(|(at, payment)| (format!("payments.{at}.order"), payment.order.as_ref())));
    let orders: Vec<&String> = documents.orders.iter().filter_map(|it| it.number.as_ref()).collect();
    for (field, found) in order_references {
        let (Some(found), Some(order)) = (found, orders.first()) else {
            continue;
        };
        if !orders.iter().any(|order| same_number(order, found)) {
            let draft = checker
                .report_contradiction("number.order", field)
                .against("orders.0.number");
            draft.with_arg("order", order).with_arg("found", found);
        }
    }
    let waybill_number = waybill.and_then(|it| it.number.as_ref());
    let declared = declaration.and_then(|it| it.transport_document.as_ref());
    if let (Some(waybill_number), Some(declared)) = (waybill_number, declared)
        && !same_number(waybill_number, declared)
    {
        let draft = checker
            .report_contradiction("number.transport", "declaration.transport_document")
            .against("waybill.number");
        draft.with_arg("waybill", waybill_number).with_arg("declared", declared);
    }
}

/// China's customs matches the parties on all documents; elsewhere third parties may pay and ship.
fn check_parties(checker: &mut Checker<'_>) {
    let documents = checker.documents;
    let order = documents.orders.first();
    let payment = documents.payments.first();
    let waybill = documents.waybill.as_ref();
    let declaration = documents.declaration.as_ref();
    let consignees = [
        ("orders.0.consignee", order.and_then(|it| it.consignee.as_ref())),
        ("waybill.consignee", waybill.and_then(|it| it.consignee.as_ref())),
        (
            "declaration.consignee",
            declaration.and_then(|it| it.consignee.as_ref()),
        ),
    ];
    check_same_party(checker, FindingLevel::Contradiction, "party.consignee", &consignees);
    if declaration.and_then(|it| it.regime).is_some_and(Regime::is_chinese) {
        let sellers = [
            ("orders.0.seller", order.and_then(|it| it.seller.as_ref())),
            ("payments.0.payee", payment.and_then(|it| it.payee.as_ref())),
            ("waybill.sender", waybill.and_then(|it| it.sender.as_ref())),
            ("declaration.exporter", declaration.and_then(|it| it.exporter.as_ref())),
        ];
        check_same_party(checker, FindingLevel::Contradiction, "party.seller", &sellers);
        // Another payer than the buyer only deserves a look.
        let buyers = [
            ("orders.0.buyer", order.and_then(|it| it.buyer.as_ref())),
            ("payments.0.payer", payment.and_then(|it| it.payer.as_ref())),
        ];
        check_same_party(checker, FindingLevel::Look, "party.payer", &buyers);
    }
}

/// Checks that each document names the same party as the previous one.
fn check_same_party(
    checker: &mut Checker<'_>,
    level: FindingLevel,
    code: &'static str,
    parties: &[(&str, Option<&NamedParty>)],
) {
    let named = parties.iter().filter_map(|(field, party)| Some((*field, (*party)?)));
    let next = named.clone().skip(1);
    for ((previous_field, previous_party), (field, this_party)) in named.zip(next) {
        let draft = match compare_parties(previous_party, this_party) {
            NameMatch::Same => continue,
            NameMatch::Partly => checker.report_warning("party.partly", field),
            NameMatch::Different => checker.add_finding(level, code, field),
        };
        let label = |party: &NamedParty| party.name.clone().or_else(|| party.number.clone()).unwrap_or_default();
        draft
            .against(previous_field)
            .with_arg("one", label(previous_party))
            .with_arg("other", label(this_party));
    }
}

/// Whether two documents may mean the same party. Numbers from the same register decide, since names vary in spelling.
pub(super) fn compare_parties(one: &NamedParty, other: &NamedParty) -> NameMatch {
    // Two numbers are taken to be from one register if they agree in length and in whether they begin with a digit.
    let shape = |number: &str| (number.len(), number.starts_with(|c: char| c.is_ascii_digit()));
    if let (Some(one), Some(other)) = (&one.number, &other.number)
        && shape(one) == shape(other)
    {
        return if same_number(one, other) {
            NameMatch::Same
        } else {
            NameMatch::Different
        };
    }
    match (&one.name, &other.name) {
        (Some(one), Some(other)) => compare_names(one, other),
        // A missing name contradicts nothing.
        _ => NameMatch::Same,
    }
}
