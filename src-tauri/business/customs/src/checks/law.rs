//! Checks a declaration against the legal requirements in the rule packs for its date and regime.
//!
//! H7 is the EU's reduced declaration for consignments below the low-value limit. An additional procedure code, such as
//! `F48`, claims a special treatment. China's export modes, such as 9610, each have their own requirements.

use super::earlier::value_in_euros;
use super::money::{declared_currency, declared_value};
use super::pairs::line_number;
use super::{Checker, DeclarationContext, certificates};
use crate::packs::{Digits, ProductNumbers, SupportingDocument};
use crate::trade_documents::{DeclarationDocument, DeclaredLine};
use formats::decimal::Decimal;
use systems::customs::records::Regime;
use systems::shared::codes::Gtin;
use trade::consumers::is_ioss_number;

/// The additional procedure code of VAT that is paid with the purchase (Import One-Stop Shop).
const IOSS: &str = "F48";
/// The additional procedure code of VAT that is paid to the carrier.
const VAT_BY_CARRIER: &str = "F49";

pub(super) fn check(checker: &mut Checker<'_>) {
    let Some(case) = checker.declaration_context() else {
        return;
    };
    check_procedures(checker, case);
    check_tariff_digits(checker, case);
    if case.regime.is_chinese() {
        check_export_mode(checker, case);
    } else {
        check_vat(checker, case);
        check_low_value(checker, case);
        check_identifiers(checker, case);
        certificates::check_required(checker, case);
    }
    certificates::check_listed(checker, case);
    certificates::check_omitted(checker, case);
}

/// The procedure codes of a line, including those that apply to all lines.
fn procedure_codes<'a>(
    declaration: &'a DeclarationDocument,
    line: &'a DeclaredLine,
) -> impl Iterator<Item = &'a String> {
    declaration.procedures.iter().chain(&line.procedures)
}

fn has_procedure(declaration: &DeclarationDocument, code: &str) -> bool {
    let lines = declaration.lines.iter().flat_map(|line| &line.procedures);
    lines.chain(&declaration.procedures).any(|other| other == code)
}

/// Reports tariff codes with fewer digits than required.
fn check_tariff_digits(checker: &mut Checker<'_>, case: DeclarationContext<'_>) {
    let packs = checker.packs;
    let holds = |rule: &&Digits| rule.rule.is_in_force(case.day) && rule.regimes.contains(&case.regime);
    let eu: Vec<&Digits> = packs.eu.digits.iter().filter(holds).collect();
    let cn = packs
        .cn
        .iter()
        .find(|mode| mode.rule.is_in_force(case.day) && mode.regime == Some(case.regime));
    for (at, line) in case.declaration.lines.iter().enumerate() {
        let Some(code) = &line.tariff else { continue };
        let coded = |wanted: &String| procedure_codes(case.declaration, line).any(|code| code == wanted);
        // The first rule that fits decides; one that names a procedure applies only to lines with that code.
        let eu = eu.iter().find(|rule| rule.procedure.as_ref().is_none_or(coded));
        let wanted = eu
            .map(|rule| (rule.least, &rule.rule.id))
            .or(cn.map(|mode| (mode.digits, &mode.rule.id)));
        let found = code.bytes().filter(u8::is_ascii_digit).count();
        if let Some((least, rule)) = wanted.filter(|(least, _)| found < usize::from(*least)) {
            checker
                .report_missing("tariff.digits", format!("declaration.lines.{at}.tariff"))
                .rule_id(rule)
                .with_line(line.number, at)
                .with_arg("code", code)
                .with_arg("found", found)
                .with_arg("least", least);
        }
    }
}

/// Checks that additional procedure codes are in force, valid for the regime and mutually compatible. Unknown codes are
/// skipped.
fn check_procedures(checker: &mut Checker<'_>, case: DeclarationContext<'_>) {
    let declaration = case.declaration;
    // Each list of codes with its field, and the declaration's codes that apply beside it.
    let mut places = vec![("declaration.procedures".to_owned(), &declaration.procedures, &[][..])];
    for (at, line) in declaration.lines.iter().enumerate() {
        places.push((
            format!("declaration.lines.{at}.procedures"),
            &line.procedures,
            &declaration.procedures,
        ));
    }
    for (field, own, shared) in places {
        for (at, code) in own.iter().enumerate() {
            let rules = || checker.packs.eu.procedures.iter().filter(|rule| rule.code == *code);
            // Fall back on a rule that is not in force, so that a lapsed code is reported rather than unknown.
            let Some(rule) = rules().find(|rule| rule.rule.is_in_force(case.day)).or(rules().next()) else {
                continue;
            };
            let conflicting = own[..at]
                .iter()
                .chain(shared)
                .find(|other| rule.excludes.contains(other));
            let draft = if !rule.rule.is_in_force(case.day) {
                checker.report_contradiction("procedure.gone", &field)
            } else if !rule.regimes.contains(&case.regime) {
                checker.report_contradiction("procedure.regime", &field)
            } else if let Some(other) = conflicting {
                checker
                    .report_contradiction("procedure.together", &field)
                    .with_arg("other", other)
            } else {
                continue;
            };
            draft.rule_id(&rule.rule.id).with_arg("code", code);
        }
    }
}

/// Checks that an H7 declaration has a code for how VAT is paid, and that IOSS comes with its number.
fn check_vat(checker: &mut Checker<'_>, case: DeclarationContext<'_>) {
    let eu = &checker.packs.eu;
    let declaration = case.declaration;
    let schemes = eu.vat_schemes.iter().filter(|scheme| scheme.rule.is_in_force(case.day));
    let schemes: Vec<&str> = schemes.map(|scheme| scheme.code.as_str()).collect();
    let known = |code: &&str| {
        eu.procedures
            .iter()
            .any(|rule| rule.code == *code && rule.rule.is_in_force(case.day))
    };
    // Ask for a code only on days when the code of every VAT scheme is in force.
    let wanted = case.regime == Regime::EuH7 && schemes.iter().all(known) && !declaration.lines.is_empty();
    if wanted && !schemes.iter().any(|code| has_procedure(declaration, code)) {
        checker
            .report_missing("procedure.missing", "declaration.procedures")
            .with_arg("wanted", schemes.join(", "));
    }
    if !has_procedure(declaration, IOSS) {
        return;
    }
    match &declaration.ioss {
        None => drop(checker.report_missing("procedure.ioss", "declaration.ioss")),
        Some(number) if !is_ioss_number(number) => {
            checker
                .report_contradiction("procedure.ioss-form", "declaration.ioss")
                .with_arg("number", number);
        }
        Some(_) => {}
    }
}

/// Checks the low-value limit for H7, IOSS and VAT paid to the carrier.
fn check_low_value(checker: &mut Checker<'_>, case: DeclarationContext<'_>) {
    let declaration = case.declaration;
    let limit = checker
        .packs
        .eu
        .low_value
        .iter()
        .find(|limit| limit.rule.is_in_force(case.day));
    let needs_low_value =
        case.regime == Regime::EuH7 || has_procedure(declaration, IOSS) || has_procedure(declaration, VAT_BY_CARRIER);
    if !needs_low_value {
        return;
    }
    let Some(limit) = limit else { return };
    let max = Decimal::from_minor(limit.cents, 2);
    // The limit is in euros, so a value in another currency needs an exchange rate.
    let Some(euros) = value_in_euros(declaration) else {
        if let Some(currency) =
            declared_currency(declaration).filter(|currency| currency != "EUR" && declared_value(declaration).is_some())
        {
            let draft = checker
                .report_missing("procedure.rate", "declaration.euro")
                .rule_id(&limit.rule.id);
            draft.with_arg("currency", currency).with_figure("most", max);
        }
        return;
    };
    if euros > max {
        let draft = checker
            .report_contradiction("procedure.value", "declaration.regime")
            .against("declaration.goods");
        draft
            .rule_id(&limit.rule.id)
            .with_text("value", super::figures::number(euros, 2))
            .with_figure("most", max);
    }
}

/// Checks that goods sold to consumers have product identifiers.
fn check_identifiers(checker: &mut Checker<'_>, DeclarationContext { declaration, day, .. }: DeclarationContext<'_>) {
    if !declaration.is_for_consumer() {
        return;
    }
    let mut rules = checker.packs.eu.product_numbers.iter();
    let Some(rule) = rules.find(|rule| rule.rule.is_in_force(day)) else {
        return;
    };
    for (at, line) in declaration.lines.iter().enumerate() {
        let is_exempt = line
            .tariff
            .as_ref()
            .is_some_and(|code| rule.except.iter().any(|prefix| code.starts_with(prefix.as_str())));
        if !is_exempt {
            check_line_identifiers(checker, rule, line, at);
        }
    }
}

/// A line needs the seller's (`merchant`) and the manufacturer's number of the product, and either a standard number
/// such as a GTIN or the statement that it has none.
fn check_line_identifiers(checker: &mut Checker<'_>, rule: &ProductNumbers, line: &DeclaredLine, at: usize) {
    let field = |name: &str| format!("declaration.lines.{at}.{name}");
    let declares_no_standard = line.no_standard == Some(true);
    // Each missing identifier, as its field and the document code under which the EU asks for it.
    let standard = (line.standard.is_none() && !declares_no_standard).then_some(("standard", "C129 / Y081"));
    let merchant = line.merchant.is_none().then_some(("merchant", "C127"));
    let manufacturer = line.manufacturer.is_none().then_some(("manufacturer", "C128"));
    let number = line_number(line.number, at);
    let missing: Vec<(&str, &str)> = [merchant, manufacturer, standard].into_iter().flatten().collect();
    if let Some((name, _)) = missing.first() {
        let codes: Vec<&str> = missing.iter().map(|(_, code)| *code).collect();
        checker
            .report_missing("identifiers.missing", field(name))
            .rule_id(&rule.rule.id)
            .with_arg("line", number)
            .with_arg("codes", codes.join(", "));
    }
    let long = |text: &Option<String>, limit: u8| {
        text.as_ref()
            .is_some_and(|text| text.chars().count() > usize::from(limit))
    };
    for (name, text, limit) in [
        ("merchant", &line.merchant, rule.merchant),
        ("manufacturer", &line.manufacturer, rule.manufacturer),
    ] {
        if long(text, limit) {
            checker
                .report_contradiction("identifiers.long", field(name))
                .rule_id(&rule.rule.id)
                .with_arg("line", number)
                .with_arg("most", limit);
        }
    }
    match &line.standard {
        Some(_) if declares_no_standard => {
            checker
                .report_contradiction("identifiers.both", field("no_standard"))
                .against(field("standard"))
                .rule_id(&rule.rule.id)
                .with_arg("line", number);
        }
        // Standard numbers other than GTINs (for books, say) have letters or other lengths and are not checked.
        Some(code) if is_gtin_like(code) && Gtin::parse(code).is_err() => {
            checker
                .report_contradiction("identifiers.digit", field("standard"))
                .rule_id(&rule.rule.id)
                .with_arg("line", number)
                .with_arg("code", code);
        }
        _ => {}
    }
}

fn is_gtin_like(code: &str) -> bool {
    matches!(code.len(), 8 | 12 | 13 | 14) && code.bytes().all(|byte| byte.is_ascii_digit())
}

/// Checks China's export mode: its code, and the documents that must accompany the declaration.
fn check_export_mode(checker: &mut Checker<'_>, case: DeclarationContext<'_>) {
    let documents = checker.documents;
    let Some(mode) = checker
        .packs
        .cn
        .iter()
        .find(|mode| mode.rule.is_in_force(case.day) && mode.regime == Some(case.regime))
    else {
        return;
    };
    if let Some(written) = case.declaration.mode.as_ref().filter(|written| **written != mode.code) {
        checker
            .report_contradiction("procedure.mode", "declaration.mode")
            .rule_id(&mode.rule.id)
            .with_arg("written", written)
            .with_arg("code", &mode.code);
    }
    let present = [
        (SupportingDocument::Order, !documents.orders.is_empty()),
        (SupportingDocument::Payment, !documents.payments.is_empty()),
        (SupportingDocument::Waybill, documents.waybill.is_some()),
    ];
    // A declaration imported on its own needs no accompanying documents.
    if !present.iter().any(|(_, present)| *present) {
        return;
    }
    for (document, _) in present
        .iter()
        .filter(|(document, present)| !present && mode.needs.contains(document))
    {
        let (message_key, field) = match document {
            SupportingDocument::Order => ("papers.order", "orders"),
            SupportingDocument::Payment => ("papers.payment", "payments"),
            SupportingDocument::Waybill => ("papers.waybill", "waybill"),
        };
        checker
            .report_missing(message_key, field)
            .rule_id(&mode.rule.id)
            .with_arg("code", &mode.code);
    }
}
