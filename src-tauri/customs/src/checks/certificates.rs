//! Checks certificates: those that the goods require, those that the declaration lists, and those that it omits.

use super::text::{contains_phrase, tokenize};
use super::{Checker, DeclarationContext};
use crate::packs::CertificateNeeded;
use crate::trade_documents::{Certificate, DeclaredLine};
use formats::day::Day;

/// Reports certificates that a line's tariff code requires and that are missing.
pub(super) fn check_required(
    checker: &mut Checker<'_>,
    DeclarationContext { declaration, day, .. }: DeclarationContext<'_>,
) {
    let packs = checker.packs;
    for (at, line) in declaration.lines.iter().enumerate() {
        let Some(code) = &line.tariff else { continue };
        let wants = |need: &&CertificateNeeded| {
            need.rule.is_in_force(day) && need.tariff.iter().any(|prefix| code.starts_with(prefix.as_str()))
        };
        for need in packs.eu.certificates.iter().filter(wants) {
            let satisfies = |certificate: &Certificate| {
                let standard = tokenize(certificate.standard.as_deref().unwrap_or_default());
                certificate.is_valid_on(day)
                    && covers_line(certificate, line)
                    && need
                        .standards
                        .iter()
                        .any(|name| contains_phrase(&standard, &tokenize(name)))
            };
            if !checker.documents.certificates.iter().any(satisfies) {
                checker
                    .report_missing("certificate.missing", format!("declaration.lines.{at}.certificates"))
                    .rule_id(&need.rule.id)
                    .with_line(line.number, at)
                    .with_text("needed", need.name.clone());
            }
        }
    }
}

fn covers_line(certificate: &Certificate, line: &DeclaredLine) -> bool {
    certificate.covers.is_empty() || line.item.as_ref().is_none_or(|item| certificate.covers.contains(item))
}

fn invalidity_code(certificate: &Certificate, day: Day) -> Option<&'static str> {
    if certificate.revoked == Some(true) {
        Some("certificate.revoked")
    } else if certificate.until.is_some_and(|until| until < day) {
        Some("certificate.expired")
    } else if certificate.from.is_some_and(|from| day < from) {
        Some("certificate.early")
    } else {
        None
    }
}

/// Checks that the certificates a line lists are valid and cover its goods.
pub(super) fn check_listed(
    checker: &mut Checker<'_>,
    DeclarationContext { declaration, day, .. }: DeclarationContext<'_>,
) {
    let documents = checker.documents;
    for (at, line) in declaration.lines.iter().enumerate() {
        for (place, name) in line.certificates.iter().enumerate() {
            let known = documents
                .certificates
                .iter()
                .position(|certificate| certificate.number.as_ref() == Some(name));
            let Some(which) = known else { continue };
            let certificate = &documents.certificates[which];
            let other = (!covers_line(certificate, line)).then_some("certificate.scope");
            if let Some(message_key) = invalidity_code(certificate, day).or(other) {
                let label = certificate.standard.as_ref().unwrap_or(name);
                checker
                    .report_contradiction(message_key, format!("declaration.lines.{at}.certificates.{place}"))
                    .against(format!("certificates.{which}"))
                    .with_line(line.number, at)
                    .with_arg("certificate", label);
            }
        }
    }
}

/// Reports omitted certificates that were revoked, or expired without a successor.
pub(super) fn check_omitted(
    checker: &mut Checker<'_>,
    DeclarationContext { declaration, day, .. }: DeclarationContext<'_>,
) {
    let certificates = &checker.documents.certificates;
    for (at, line) in declaration.lines.iter().enumerate() {
        for (which, certificate) in certificates.iter().enumerate() {
            let named = certificate
                .number
                .as_ref()
                .is_some_and(|name| line.certificates.contains(name));
            if named || !covers_line(certificate, line) {
                continue;
            }
            let renewed = certificates.iter().any(|other| {
                other.standard == certificate.standard && other.is_valid_on(day) && covers_line(other, line)
            });
            let field = format!("declaration.lines.{at}.certificates");
            let draft = match (invalidity_code(certificate, day), renewed) {
                (Some(message_key @ "certificate.revoked"), true) => checker.report_warning(message_key, field),
                (Some(message_key @ ("certificate.revoked" | "certificate.expired")), false) => {
                    checker.report_missing(message_key, field)
                }
                _ => continue,
            };
            let name = certificate.standard.as_ref().or(certificate.number.as_ref());
            draft
                .against(format!("certificates.{which}"))
                .with_line(line.number, at)
                .with_arg("certificate", name.map_or("", String::as_str));
        }
    }
}
