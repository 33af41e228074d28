//! Checks a declaration against earlier ones, for reused transport documents and split consignments.

use super::Checker;
use super::compare::compare_parties;
use super::money::{declared_currency, declared_value};
use super::text::{NameMatch, compare_names, same_number};
use crate::trade_documents::{DeclarationDocument, EarlierDeclaration, NamedParty};
use formats::decimal::Decimal;

/// A transport document number may be reused after half a year (China: six months; postal numbers: a year).
const REUSE_AFTER_DAYS: u64 = 183;

pub(super) fn check(checker: &mut Checker<'_>) {
    let documents = checker.documents;
    let Some(declaration) = &documents.declaration else {
        return;
    };
    // An earlier version of the same declaration is neither a reuse nor a split.
    let is_own = |earlier: &EarlierDeclaration| earlier.number.is_some() && earlier.number == declaration.number;
    let indexed = documents.earlier.iter().enumerate();
    let others: Vec<(usize, &EarlierDeclaration)> = indexed.filter(|(_, earlier)| !is_own(earlier)).collect();
    check_reuse(checker, declaration, &others);
    check_split(checker, declaration, &others);
}

/// Reports a transport document that is missing, or that a recent declaration has used.
fn check_reuse(checker: &mut Checker<'_>, declaration: &DeclarationDocument, earlier: &[(usize, &EarlierDeclaration)]) {
    let Some(document) = &declaration.transport_document else {
        checker.report_missing("transport.missing", "declaration.transport_document");
        return;
    };
    let reuse = earlier.iter().find(|(_, earlier)| {
        // Without dates, nothing shows that the number is free again.
        let is_recent = days_apart(declaration, earlier).is_none_or(|days| days < REUSE_AFTER_DAYS);
        let number = earlier.transport_document.as_deref();
        is_recent && number.is_some_and(|number| normalise_number(number) == normalise_number(document))
    });
    if let Some((at, used)) = reuse {
        checker
            .report_contradiction("transport.used", "declaration.transport_document")
            .against(format!("earlier.{at}.transport_document"))
            .with_arg("document", document)
            .with_arg("earlier", used.number.as_deref().unwrap_or("?"));
    }
}

fn normalise_number(number: &str) -> String {
    number
        .chars()
        .filter(char::is_ascii_alphanumeric)
        .collect::<String>()
        .to_ascii_uppercase()
}

fn days_apart(declaration: &DeclarationDocument, earlier: &EarlierDeclaration) -> Option<u64> {
    Some(declaration.date?.days_between(earlier.date?))
}

/// Warns of consignments to one buyer that are each below the low-value limit but together above it. This may be
/// innocent: people order twice.
fn check_split(checker: &mut Checker<'_>, declaration: &DeclarationDocument, earlier: &[(usize, &EarlierDeclaration)]) {
    let Some(case) = checker.declaration_context().filter(|case| !case.regime.is_chinese()) else {
        return;
    };
    let limit = checker
        .packs
        .eu
        .low_value
        .iter()
        .find(|limit| limit.rule.is_in_force(case.day));
    let (Some(limit), Some(euros), Some(consignee)) = (limit, value_in_euros(declaration), &declaration.consignee)
    else {
        return;
    };
    let threshold = Decimal::from_minor(limit.cents, 2);
    // The buyer's other low-value consignments within the rule's number of days.
    let near: Vec<&(usize, &EarlierDeclaration)> = earlier
        .iter()
        .filter(|(_, earlier)| earlier.euros.is_some_and(|euros| euros <= threshold))
        .filter(|(_, earlier)| days_apart(declaration, earlier).is_some_and(|days| days <= limit.days))
        .filter(|(_, earlier)| {
            earlier
                .consignee
                .as_ref()
                .is_some_and(|other| same_buyer(consignee, other))
        })
        .collect();
    let sum = euros + near.iter().filter_map(|(_, earlier)| earlier.euros).sum::<Decimal>();
    let is_split = euros <= threshold && sum > threshold;
    if is_split && let Some((at, first)) = near.first() {
        let orders = declaration.order.as_deref().zip(first.order.as_deref());
        // One order in several consignments is the stronger sign, and has its own message.
        let code = if orders.is_some_and(|(one, other)| same_number(one, other)) {
            "split.order"
        } else {
            "split.buyer"
        };
        checker
            .report_warning(code, "declaration.goods")
            .against(format!("earlier.{at}.euros"))
            .rule_id(&limit.rule.id)
            .with_arg("count", near.len() + 1)
            .with_text("sum", super::figures::number(sum, 2))
            .with_figure("most", threshold)
            .with_arg("days", limit.days);
    }
}

/// Names are not unique, so the address or telephone must match too, where both are known.
pub(crate) fn same_buyer(one: &NamedParty, other: &NamedParty) -> bool {
    let is_identified = one.name.is_some() || one.number.is_some();
    let addresses = one.address.as_ref().zip(other.address.as_ref());
    let has_other_address = addresses.is_some_and(|(one, other)| compare_names(one, other) != NameMatch::Same);
    let phones = one.phone.as_ref().zip(other.phone.as_ref());
    let has_same_phone = phones.is_some_and(|(one, other)| normalise_number(one) == normalise_number(other));
    is_identified && compare_parties(one, other) == NameMatch::Same && (has_same_phone || !has_other_address)
}

/// The value of all goods in euros, if declared in euros or with an exchange rate.
pub(super) fn value_in_euros(declaration: &DeclarationDocument) -> Option<Decimal> {
    match declared_currency(declaration).as_deref() {
        Some("EUR") => declared_value(declaration),
        _ => declaration.in_euros(declared_value(declaration)?),
    }
}
