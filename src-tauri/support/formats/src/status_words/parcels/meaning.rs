//! Decides what a whole text says of a parcel. Its clauses must agree.

use super::clause::{Clause, Finding, NEUTRAL};
use super::{OTHER, rank};
use crate::status_words::final_status;
use crate::status_words::lexer::{Token, senses_of};
use crate::status_words::senses::*;

/// Whether a text may tell of a status on its way to another, as in `Not at home, taken to a parcel shop`.
fn leads_to(earlier: &str, later: &str) -> bool {
    match (earlier, later) {
        _ if earlier == later => true,
        ("in-transit" | "with-last-mile", _) => !matches!(later, "delivered" | "returned"),
        ("in-customs", "held-by-customs")
        | ("attempt-failed", "at-pickup-point")
        | ("attempt-failed" | "damaged" | "held-by-customs", "returning" | "returned") => true,
        _ => false,
    }
}

/// None if the text is unclear.
pub(super) fn of(text: &str, tokens: &[Token]) -> Option<&'static str> {
    let whole = senses_of(tokens);
    if whole.has(UNKNOWN) || final_status::may_be_present_tense(text, tokens) {
        return None;
    }
    let clauses = tokens.split(|token| token.has(BREAK | BECAUSE) || token.senses & !GERMAN == AND);
    let findings: Vec<Finding> = clauses
        .map(|words| Clause::new(words).finding())
        .collect::<Option<_>>()?;
    let statuses = findings.iter().filter_map(|finding| match finding {
        Finding::Status(status) => Some(*status),
        _ => None,
    });
    let has_reason = findings.contains(&Finding::Reason);
    let Some(status) = statuses.clone().max_by_key(|status| rank(status)) else {
        let is_explained_delay = whole.has(DELAY) && !whole.has(EVENT | FAIL | NOT | BACK | MISSING | CANCEL);
        let is_open = findings.contains(&Finding::Outlook) || (has_reason && !is_explained_delay) || whole.has(POINT);
        return (findings.contains(&Finding::Information) && !is_open).then_some(OTHER);
    };
    let has_only = |senses: Senses| !whole.has(!(senses | NEUTRAL));
    if status == "delivered" && whole.has(POINT) && !whole.has(PICK_UP) {
        return has_only(DELIVER | POINT | AVAILABLE | SIGNER | STORED).then_some("at-pickup-point");
    }
    let is_whole = match status {
        "delivered" | "returning" | "returned" if !final_status::is_plain(text, tokens) => false,
        "delivered" | "returned" if may_count_pieces(text, tokens) => false,
        "returning" if may_revoke_return(&findings) && !whole.has(BECAUSE) => false,
        "delivered" => {
            let agent = if findings.len() == 1 { CARRIER | LAST_MILE } else { 0 };
            !has_reason
                && has_only(
                    DELIVER | RECEIVE | HAND | PICK_UP | ONWARD | POINT | CONSIGNEE | SIGNER | ATTEMPT | STORED | agent,
                )
        }
        "lost" => findings
            .iter()
            .all(|finding| matches!(finding, Finding::Status(_) | Finding::Detail)),
        "returned" if has_reason || whole.has(PENDING) => false,
        "returning" | "returned" => {
            let is_elsewhere = !whole.has(SHIPPER) && whole.has(VAGUE) && findings.len() > 1;
            !is_elsewhere && !whole.has(CANCEL | AGAIN | ESTIMATE | CHANGE) && (whole.has(NOT) || !whole.has(PENDING))
        }
        // A pick-up from the sender can fail for the same reasons.
        "attempt-failed" => !whole.has(PICK_UP | SHIPPER | POINT | CHANGE) || (whole.has(DELIVER) && !whole.has(POINT)),
        "held-by-customs" => !whole.has(BACK | CANCEL | LIFT | DONE),
        "at-pickup-point" => !has_reason,
        "in-transit" | "with-last-mile" => {
            !has_reason && !whole.has(POINT | SIGNER) && !awaits_pick_up(&findings, whole)
        }
        _ => !has_reason && !whole.has(POINT),
    };
    (is_whole && statuses.into_iter().all(|other| leads_to(other, status))).then_some(status)
}

fn awaits_pick_up(findings: &[Finding], whole: Senses) -> bool {
    findings.contains(&Finding::Outlook) && whole.has(PICK_UP)
}

/// `Delivered 1/2`
fn may_count_pieces(text: &str, tokens: &[Token]) -> bool {
    let mut dates = tokens.iter().filter(|token| token.has(DATE));
    dates.any(|token| token.text(text).matches('/').count() == 1)
}

/// What follows a return may be said of the return itself: `Return to sender: stopped`.
fn may_revoke_return(findings: &[Finding]) -> bool {
    let mut from_return = findings
        .iter()
        .skip_while(|finding| **finding != Finding::Status("returning"));
    from_return.any(|finding| *finding == Finding::Reason)
}
