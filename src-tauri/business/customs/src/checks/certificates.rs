//! Checks certificates: those that the goods require, those that the declaration lists, and those that it omits.
//!
//! Two sets of rules require certificates: the conformity rules of the `goods` crate, and those of the EU's customs
//! pack. Only the former allow a firm to exempt a product.

use super::text::{contains_phrase, tokenize};
use super::{Checker, DeclarationContext};
use crate::packs::CertificateNeeded;
use crate::trade_documents::{Certificate, DeclaredLine};
use base::convert::in_language;
use formats::day::Day;
use goods::conformity::query::rules::{Exemption, bundled_pack};
use goods::conformity::types::{ConformityPack, ConformityRule};
use systems::shared::goods::LocalText;
use trade::wording::in_each_language;

/// The market of the EU's regimes.
const EU_MARKET: &str = "EU";
/// Certificate rules that a firm's customs pack may still contain. They give way to the conformity rules, which state
/// the same more exactly.
const SUPERSEDED_RULES: [&str; 3] = ["eu-electrical", "eu-helmets", "eu-toys"];

/// The rules of conformity that a check applies.
#[derive(Clone, Copy, Default)]
pub struct RequiredCertificates<'a> {
    /// The firm's rules; none: the built-in ones.
    pub pack: Option<&'a ConformityPack>,
    /// The rules from which the firm has exempted products.
    pub exemptions: &'a [Exemption],
}

impl<'a> RequiredCertificates<'a> {
    /// The rules in force for an import into the EU. A firm's pack may have a market for one of its countries.
    fn for_import(self, tariff: &str, destination: Option<&String>, day: Day) -> Vec<&'a ConformityRule> {
        // The tests ensure that the bundled pack parses.
        let Ok(bundled) = bundled_pack() else { return Vec::new() };
        let pack = self.pack.unwrap_or(bundled);
        let members = bundled.markets.get(EU_MARKET);
        let country = destination.filter(|country| members.is_some_and(|all| all.contains(*country)));
        let mut rules = Vec::new();
        for (market, countries) in &pack.markets {
            if market == EU_MARKET || country.is_some_and(|country| countries.contains(country)) {
                rules.extend(pack.required_certificates(market, Some(tariff), day));
            }
        }
        // A rule that starts later does not apply yet. One without a start (`None`) always does.
        rules.retain(|rule| rule.from <= Some(day));
        rules
    }

    fn exempts(self, line: &DeclaredLine, rule: &ConformityRule) -> bool {
        let mut exemptions = self.exemptions.iter();
        exemptions.any(|one| one.rule == rule.id && line.item.as_ref() == Some(&one.product))
    }
}

fn is_met(need: &CertificateNeeded, standard: &str) -> bool {
    let words = tokenize(standard);
    need.standards
        .iter()
        .any(|name| contains_phrase(&words, &tokenize(name)))
}

/// A firm's rule may be named in one language only.
fn in_all_languages(name: &LocalText) -> LocalText {
    in_each_language(|language| in_language(name, language).to_owned())
}

/// Reports certificates that a line's tariff code requires and that are missing.
pub(super) fn check_required(
    checker: &mut Checker<'_>,
    DeclarationContext { declaration, day, .. }: DeclarationContext<'_>,
) {
    let Checker {
        documents,
        packs,
        required,
        ..
    } = *checker;
    for (at, line) in declaration.lines.iter().enumerate() {
        let Some(code) = &line.tariff else { continue };
        let valid = documents
            .certificates
            .iter()
            .filter(|one| one.is_valid_on(day) && covers_line(one, line));
        let standards: Vec<&str> = valid.filter_map(|one| one.standard.as_deref()).collect();
        let rules = required.for_import(code, declaration.destination.as_ref(), day);
        let mut missing = Vec::new();
        for rule in &rules {
            if !required.exempts(line, rule) && !standards.iter().any(|standard| rule.accepts(standard)) {
                missing.push((&rule.id, &rule.name));
            }
        }
        for need in &packs.eu.certificates {
            let applies =
                need.rule.is_in_force(day) && need.tariff.iter().any(|prefix| code.starts_with(prefix.as_str()));
            let is_superseded = !rules.is_empty() && SUPERSEDED_RULES.contains(&need.rule.id.as_str());
            if applies && !is_superseded && !standards.iter().any(|standard| is_met(need, standard)) {
                missing.push((&need.rule.id, &need.name));
            }
        }
        for (rule, name) in missing {
            checker
                .report_missing("certificate.missing", format!("declaration.lines.{at}.certificates"))
                .rule_id(rule)
                .with_line(line.number, at)
                .with_text("needed", in_all_languages(name));
        }
    }
}

/// A certificate that names no products covers all, and a line without an item number cannot be ruled out.
fn covers_line(certificate: &Certificate, line: &DeclaredLine) -> bool {
    certificate.covers.is_empty() || line.item.as_ref().is_none_or(|item| certificate.covers.contains(item))
}

/// The message key that says why a certificate is not valid on `day`; `None` if it is valid.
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
            // `coverage` reports a listed certificate that is unknown.
            let Some(which) = known else { continue };
            let certificate = &documents.certificates[which];
            let scope_fault = (!covers_line(certificate, line)).then_some("certificate.scope");
            if let Some(message_key) = invalidity_code(certificate, day).or(scope_fault) {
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

/// Reports certificates that cover a line but are not listed, so that leaving one out cannot hide that it was revoked
/// or has expired. With a valid successor, a revocation is only a warning and an expiry is no finding.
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
