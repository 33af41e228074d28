//! Finds the certificates of goods that are revoked or expired, or that their destination requires and they lack.
//!
//! The firm's conformity rules say which standards a market requires for an HS code. Other certificates are
//! *voluntary*.

use super::findings::{Findings, concern};
use super::scope::current_state;
use super::types::Concern;
use super::types::ConcernKind::{self, ExpiredCertificate, MissingCertificate, RevokedCertificate};
use crate::conformity::query::rules::Choices;
use crate::conformity::query::{assess_under, day_of};
use crate::conformity::types::{ConformityRules, GoodsCertificate, GoodsConformity, RequirementState};
use base::error::Result;
use chrono::NaiveDate;
use formats::day::Day;
use formats::spelling::spelling_key;
use ledger::Subject;
use systems::marketplace::state::Validity;
use systems::shared::goods::LocalText;
use systems::shared::places::country_name;
use workspace::query::days;
use workspace::query::pending::PendingView;

/// Where goods go, and the day on which they are judged.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Use {
    /// Without a country, the firm's markets say which certificates matter, and none is reported as missing.
    pub(super) country: Option<String>,
    pub(super) day: NaiveDate,
}

/// Checks the certificates of a product or lot. `rules` is `None` while the firm's conformity rules have not reached
/// this computer, and the answer is then unknown.
pub(super) fn check(
    pending: &PendingView<'_>,
    rules: Option<&(ConformityRules, Choices)>,
    subject: &Subject,
    usage: &Use,
) -> Result<Findings> {
    let workspace = pending.workspace;
    let country = usage.country.as_deref().filter(|code| country_name(code).is_some());
    let mut findings = Findings::default();
    findings.checked.extend([RevokedCertificate, ExpiredCertificate]);
    if country.is_some() {
        findings.checked.insert(MissingCertificate);
    }
    // A disclosure is what validators attest of goods whose records we may not read. A stale copy may lack a
    // revocation.
    let is_current = match workspace.node.disclosed_goods(subject)? {
        Some(disclosure) => disclosure.current,
        None => current_state(pending, subject)?.is_some(),
    };
    if !is_current || rules.is_none() {
        findings.unknown.extend(&findings.checked);
    }
    let Some(rules) = rules else { return Ok(findings) };
    let day = day_of(days::start_of(usage.day)?.time);
    let mut report = assess_under(workspace, rules, std::slice::from_ref(subject), country, day)?;
    let Some(goods) = report.goods.pop() else {
        return Ok(findings);
    };
    note_last_days(&rules.0, &goods, &mut findings);
    check_lost(pending, &rules.0, &goods, day, &mut findings)?;
    if country.is_some() && is_current {
        check_missing(pending, &goods, &mut findings)?;
    }
    Ok(findings)
}

/// Notes the days around which a rule or certificate begins or ends, since the answer may change then.
fn note_last_days(rules: &ConformityRules, goods: &GoodsConformity, findings: &mut Findings) {
    let covering = rules.pack.rules.iter().filter(|rule| rule.covers(goods.hs.as_deref()));
    let mut limits: Vec<Option<Day>> = covering.flat_map(|rule| [rule.from, rule.until]).collect();
    for held in &goods.certificates {
        limits.extend([held.terms.valid_from, held.terms.valid_until]);
    }
    for limit in limits.into_iter().flatten() {
        if let Ok(date) = limit.to_string().parse::<NaiveDate>() {
            findings.last_days.insert(date);
            findings.last_days.extend(date.pred_opt());
        }
    }
}

/// Reports revoked and expired certificates. A required certificate is reported until the requirement is met again. A
/// voluntary one is reported only if it was revoked, until it is replaced or would have expired.
fn check_lost(
    pending: &PendingView<'_>,
    rules: &ConformityRules,
    goods: &GoodsConformity,
    day: Day,
    findings: &mut Findings,
) -> Result<()> {
    let mut voluntary: Vec<&GoodsCertificate> = goods.certificates.iter().collect();
    for requirement in goods.markets.iter().flat_map(|market| &market.requirements) {
        let Some(rule) = rules.pack.rules.iter().find(|rule| rule.id == requirement.rule) else {
            continue;
        };
        voluntary.retain(|held| !rule.accepts(&held.terms.standard));
        let kind = match requirement.state {
            RequirementState::Revoked => RevokedCertificate,
            RequirementState::Expired => ExpiredCertificate,
            _ => continue,
        };
        let matching = goods
            .certificates
            .iter()
            .filter(|held| rule.accepts(&held.terms.standard));
        // The warning names the certificate that runs longest; one without an end outlasts all others.
        if let Some(newest) = matching.max_by_key(|held| (held.terms.valid_until.is_none(), held.terms.valid_until)) {
            findings.add(lost(pending, kind, newest)?);
        }
    }
    for revoked in voluntary.iter().filter(|held| held.validity == Validity::Revoked) {
        let standard = spelling_key(&revoked.terms.standard);
        let mut valid = voluntary.iter().filter(|held| held.validity == Validity::Valid);
        let is_replaced = valid.any(|held| spelling_key(&held.terms.standard) == standard);
        let has_expired = revoked.terms.valid_until.is_some_and(|until| until < day);
        // A copy that was entered from paper is skipped, so that only the revoked original is reported.
        if revoked.signed_by_issuer && !is_replaced && !has_expired {
            findings.add(lost(pending, RevokedCertificate, revoked)?);
        }
    }
    Ok(())
}

fn lost(pending: &PendingView<'_>, kind: ConcernKind, certificate: &GoodsCertificate) -> Result<Concern> {
    let terms = &certificate.terms;
    Ok(Concern {
        what: LocalText::in_all_languages(&format!("{} ({})", terms.standard, terms.number)),
        by: (!terms.issuer.is_empty()).then(|| LocalText::in_all_languages(&terms.issuer)),
        since: terms
            .valid_until
            .filter(|_| kind == ExpiredCertificate)
            .map(String::from),
        ..concern(pending, kind, &certificate.about, None)?
    })
}

/// Reports, as one concern, the required standards that have no certificate, or only one that is not valid yet.
fn check_missing(pending: &PendingView<'_>, goods: &GoodsConformity, findings: &mut Findings) -> Result<()> {
    let workspace = pending.workspace;
    let requirements = goods.markets.iter().flat_map(|market| &market.requirements);
    let missing = requirements.filter(|one| matches!(one.state, RequirementState::Missing | RequirementState::Early));
    let standards: Vec<&str> = missing.map(|one| one.standard.as_str()).collect();
    // Rules apply by HS code, so without one nobody can say what is required.
    if goods.hs.is_none() {
        findings.unknown.insert(MissingCertificate);
    }
    if standards.is_empty() {
        return Ok(());
    }
    // A firm outside an alliance that has entered no certificate keeps its certificates elsewhere.
    if goods.certificates.is_empty() && !workspace.is_alliance() && !workspace.is_sample() {
        findings.unknown.insert(MissingCertificate);
        return Ok(());
    }
    findings.add(Concern {
        what: LocalText::in_all_languages(&standards.join(", ")),
        ..concern(pending, MissingCertificate, &goods.product, None)?
    });
    Ok(())
}
