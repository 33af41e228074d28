//! The holds of a declarant's other goods, which add to the risk of a case.
//!
//! A hold is any decision of customs that stopped goods, so neither a release nor an inspection. A case is a filing as
//! the officer sees it.

use super::actions::has_ended;
use super::filings::TYPES;
use super::types::CaseHold;
use base::convert::saturating_u32;
use base::error::Result;
use base::sort::IndirectSort;
use ledger::DAY_MILLIS;
use serde_json::json;
use systems::customs::records::Decision;
use systems::customs::view::FilingView;
use workspace::open_ledger::Workspace;
use workspace::read_model::{Derivation, Role, data_of};

/// Holds by declarant: first those with risk points, then the others, each group the newest first.
const HOLDS: Role = Role::new("customs-hold", TYPES);
/// Risk points for each recent hold that was the declarant's fault.
const HOLD_POINTS: u32 = 10;
/// How long such a hold counts: one year.
const HOLD_WINDOW_MILLIS: i64 = 365 * DAY_MILLIS;
/// The most holds that count for a case, so that a declarant's size alone does not decide its rank.
const MAX_HOLDS: usize = 20;

/// Indexes the decisions that stopped a filing's goods, except those that were corrected or overturned on appeal.
pub(super) fn derive(derivation: &Derivation<'_>, view: &FilingView) {
    for decision in &view.decisions {
        let is_overturned = decision
            .appeal
            .as_ref()
            .is_some_and(|appeal| appeal.upheld == Some(true));
        if is_overturned
            || decision.is_corrected.is_some()
            || matches!(decision.decision, Decision::Release | Decision::Inspect)
        {
            continue;
        }
        // A hold is a suspicion until its case is closed.
        let counts = has_ended(view)
            && decision.at_fault
            && !derivation.is_past(decision.at.time.plus_millis(HOLD_WINDOW_MILLIS));
        let hold = CaseHold {
            points: if counts { HOLD_POINTS } else { 0 },
            filing: view.subject.clone(),
            record: decision.record.clone(),
            decision: decision.decision,
            reason: decision.reason.clone(),
            at: decision.at.clone(),
        };
        // Low ranks come first: holds with points get negative ones, so `MAX_HOLDS` cuts off the others first.
        let group = if counts { 0 } else { i64::MAX };
        let rank = group - decision.at.time.millis();
        derivation.relate_ranked(HOLDS, &view.owner, rank, Some(json!(hold).to_string()));
    }
}

/// The holds that count for a filing, the newest first.
pub(super) fn declarant_holds(workspace: &Workspace, view: &FilingView) -> Result<Vec<CaseHold>> {
    // The filing's own holds are left out below, so read enough rows to make up for them.
    let limit = saturating_u32((MAX_HOLDS + view.decisions.len()) as u64);
    let related = HOLDS.page(workspace, &view.owner, 0, limit)?.rows;
    let others = related.iter().filter(|related| related.subject != view.subject);
    let mut holds = others.take(MAX_HOLDS).map(data_of).collect::<Result<Vec<CaseHold>>>()?;
    holds.order_by_key(|hold| std::cmp::Reverse(hold.at.time));
    Ok(holds)
}
