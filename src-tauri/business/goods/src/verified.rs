//! Parses evidence only if its verification has passed.

use ledger::Verdict;
use ledger::disclosure::Disclosure;
use ledger::{Evidence, Report};

/// Parses the evidence only if it passed every check; otherwise none of it can be trusted.
pub fn verified_evidence(report: &Report, bytes: &[u8]) -> Option<Evidence> {
    let verdict = report.verdict();
    let passed = matches!(verdict, ledger::Verdict::Accepted | ledger::Verdict::Consistent);
    passed.then(|| Evidence::parse(bytes).ok()).flatten()
}

/// Parses evidence of form 3, only if it passed every check.
#[must_use]
pub fn verified_disclosure(report: &Report, bytes: &[u8]) -> Option<Disclosure> {
    let passed = matches!(report.verdict(), Verdict::Accepted | Verdict::Consistent);
    (passed && Disclosure::is_form(bytes)).then(|| Disclosure::parse(bytes).ok())?
}
