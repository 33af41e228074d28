//! Blocks the goods of suppliers' recall notices until someone here releases them. Once we *pass a notice on*, by
//! starting a recall of our own (a case), that case decides instead. Of the lots that a notice reaches, `same` surely
//! hold its goods and `possible` only may.

use super::mail::{self, Notice};
use base::error::{ErrorCode, Result};
use goods::supply_chain::foreign_keys::foreign_key;
use goods::supply_chain::lot_identity::{LotIndex, Matches};
use goods::supply_chain::recalls::recall_cases::{self, Case};
use goods::supply_chain::recalls::recall_types::RecallStatus;
use ledger::{Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use systems::Payload;
use systems::shared::annotation::Annotation;
use workspace::open_ledger::Workspace;
use workspace::reads::if_on_this_device;
use workspace::records::details::{self, Details, Merge};
use workspace::records::shape::Shape;
use workspace::signing::review::sign_changes;
use workspace::signing::types::SignResult;

/// The goods that may be used in spite of a notice. Goods that the notice reaches later are still blocked.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Released(BTreeSet<Subject>);

impl Details for Released {
    const NAME: &'static str = "notice_released";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    // Concurrent changes merge lot by lot.
    const MERGE: Merge = Merge::Fields(&Shape::Set);
}

/// The goods of a notice with their other deliveries, and the lots that may hold them.
fn reached(workspace: &Workspace, notice: &Notice) -> Result<Matches> {
    let mut matches = LotIndex::open(workspace)?.matches(&notice.goods)?;
    matches.possible.extend(&notice.possible - &matches.same);
    Ok(matches)
}

/// The goods that a notice reaches and that nobody has released.
pub(super) fn unreleased(workspace: &Workspace, notice: &Notice) -> Result<Matches> {
    let stored = details::read::<Released>(workspace, &foreign_key(workspace, &notice.id)?);
    let Released(released) = if_on_this_device(stored)?.flatten().unwrap_or_default();
    let matches = reached(workspace, notice)?;
    Ok(Matches {
        same: &matches.same - &released,
        possible: &matches.possible - &released,
    })
}

/// Releases the goods of a notice that we have not passed on, or blocks them again.
pub(super) fn release(workspace: &Workspace, id: &str, is_released: bool) -> Result<SignResult> {
    if let Some(case) = recall_cases::find(workspace, id)? {
        return Err(ErrorCode::RecallPassedOn.with("value", case.details.number));
    }
    let notice = mail::notices(workspace)?.into_iter().find(|notice| notice.id == id);
    let notice = notice.ok_or_else(|| ErrorCode::RecallUnknown.at("notice").with("value", id))?;
    let goods = if is_released {
        reached(workspace, &notice)?
    } else {
        // Storing an empty set blocks everything again.
        Matches::default()
    };
    if goods
        .same
        .iter()
        .any(|subject| subject.owner() != Some(workspace.party()))
    {
        return Err(ErrorCode::RecallReleaseNotOurs.into());
    }
    let change = details::change(
        workspace,
        &foreign_key(workspace, id)?,
        &Released(&goods.same | &goods.possible),
    )?;
    sign_changes(workspace, vec![change])
}

/// The goods that suppliers have recalled and that nobody here has released, each with the time of the recall.
pub fn recalled_by_suppliers(workspace: &Workspace) -> Result<Vec<(Subject, Time)>> {
    let mut notices = mail::notices(workspace)?;
    notices.retain(|notice| notice.status != RecallStatus::Withdrawn);
    let mut found = Vec::new();
    if notices.is_empty() {
        return Ok(found);
    }
    let cases = recall_cases::all(workspace)?;
    for notice in notices {
        let case = cases
            .iter()
            .rfind(|case| case.details.notice.as_ref() == Some(&notice.id));
        let goods = match case.map(Case::status) {
            // Not passed on. The lots that only may hold the goods are left to `suspects`.
            None => unreleased(workspace, &notice)?.same,
            Some(RecallStatus::Withdrawn) => continue,
            // Our own recall does not cover goods that the supplier has added to its notice since.
            Some(_) => notice.goods,
        };
        found.extend(goods.into_iter().map(|subject| (subject, notice.since)));
    }
    Ok(found)
}
