//! Turns the concerns about a case's goods, such as a recall or a revoked certificate, into risk reasons.

use super::types::{OfficerCase, RiskReason, RiskSource};
use super::wording::{reason, worded};
use crate::cases::concerns::DeskConcerns;
use base::convert::in_language;
use base::i18n::translate;
use goods::concerns::types::{Concern, ConcernKind};
use std::collections::BTreeSet;

/// More than any other reason has.
const RECALL_POINTS: u32 = 200;
/// Any other concern weighs as much as a contradiction between documents.
const OTHER_POINTS: u32 = 20;
/// Lots that a reason names.
const NAMED_LOTS: usize = 3;

/// One reason for all concerns of a kind, so that the number of lots does not decide the rank.
fn reason_for(same: &[Concern], is_reopened: bool) -> Option<RiskReason> {
    let first = same.first()?;
    let points = match first.kind {
        ConcernKind::Recall | ConcernKind::MaterialRecall => RECALL_POINTS,
        // The checks of an open case already give points for these certificates. A reopened case is not checked.
        ConcernKind::RevokedCertificate | ConcernKind::ExpiredCertificate if !is_reopened => 0,
        _ => OTHER_POINTS,
    };
    let numbers = BTreeSet::from_iter(same.iter().map(|concern| concern.number.as_str()));
    let mut named = Vec::from_iter(numbers.iter().copied().take(NAMED_LOTS));
    if numbers.len() > NAMED_LOTS {
        named.push("…");
    }
    let named = named.join(", ");
    Some(worded(RiskSource::Concern, points, |language| {
        let kind = translate(language, &format!("concerns.kinds.{}", first.kind.name()), &[]);
        let values = [
            ("kind", kind.as_str()),
            ("number", named.as_str()),
            ("what", in_language(&first.what, language)),
        ];
        translate(language, "risk.reasons.concern", &values)
            .trim_end()
            .to_owned()
    }))
}

pub(crate) fn reasons(concerns: &DeskConcerns) -> Vec<RiskReason> {
    let by_kind = concerns.found.chunk_by(|one, next| one.kind == next.kind);
    let mut reasons = Vec::from_iter(by_kind.filter_map(|same| reason_for(same, concerns.is_reopened)));
    if concerns.is_recall_unknown {
        reasons.push(reason(RiskSource::Concern, 0, "risk.reasons.recall-unknown", &[]));
    }
    reasons
}

/// Whether a case's goods are recalled. Such a case is listed first, since its goods may harm people.
pub(super) fn is_recalled(case: &OfficerCase) -> bool {
    let mut reasons = case.reasons.iter();
    reasons.any(|reason| reason.source == RiskSource::Concern && reason.points == RECALL_POINTS)
}
