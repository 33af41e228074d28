//! Carries over what the making of a lot cannot state: the corrected origin of a processed lot, and the lot whose recalls
//! a counted surplus shares.

use super::source::SourceLedger;
use super::types::MigrationRefusal;
use super::{migration_refusal, rewrite};
use base::error::{Result, UserError};
use ledger::Subject;
use serde_json::json;
use systems::shared::goods::Quantity;
use systems::supply_chain::state::LotState;
use systems::{KindId, State};
use workspace::open_ledger::Workspace;
use workspace::signing::sign::submit_if_valid;

fn migrated(workspace: &Workspace, source: &SourceLedger, old: &Subject) -> Result<Option<(Subject, LotState)>> {
    let lot = rewrite::map_subject(workspace, source, old)?;
    Ok(match workspace.pending().state(&lot)?.as_deref() {
        Some(State::Lot(state)) => Some((lot, state.clone())),
        _ => None,
    })
}

/// Returns the number of records that it has signed.
pub(super) fn carry_over(
    workspace: &Workspace,
    source: &SourceLedger,
    refused: &mut Vec<MigrationRefusal>,
) -> Result<usize> {
    let mut signed = 0;
    for (old, former) in &source.lots {
        let Some((lot, state)) = migrated(workspace, source, old)? else {
            continue;
        };
        let (kind, body) = if former.origin.is_some() && state.origin.is_none() {
            let note = source.ledger.node.genesis().name().to_owned();
            let body = json!({ "about": lot, "record": state.founded, "reason": "incorrect-entry",
                "origin": former.origin, "note": note });
            (KindId::GoodsCorrected, body)
        } else if let Some(counted) = former.found_with.as_ref().filter(|_| state.found_with.is_none())
            && let Some((counted, _)) = migrated(workspace, source, counted)?
        {
            let body = json!({ "lot": counted, "reason": "count", "change": Quantity::from_millionths(0, state.unit),
                "surplus": lot, "at": { "time": state.at, "zone": "+00:00" } });
            (KindId::StockAdjusted, body)
        } else {
            continue;
        };
        let payload =
            base::json::from_value(json!({ "kind": kind.text(), "body": body })).map_err(UserError::bad_reply)?;
        match submit_if_valid(workspace, payload) {
            Ok(_) => signed += 1,
            Err(why) => refused.push(migration_refusal(old, why)),
        }
    }
    Ok(signed)
}
