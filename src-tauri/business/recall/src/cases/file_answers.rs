//! Answers to the recall of a firm on another ledger. Like those by mail, they hold only totals.

use super::mail::{self, AnswerBody, Notice};
use super::page;
use super::types::RecallTotals;
use base::error::Result;
use goods::supply_chain::recalls::recall_cases::Case;
use goods::supply_chain::recalls::recall_types::RecallStatus;
use ledger::{Hash, Subject};
use serde_json::{Value, json};
use systems::shared::goods::PartyRef;
use workspace::open_ledger::Workspace;
use workspace::query::names;

/// The partner to which we answer a notice by file. A notice read from plain evidence cannot be answered: it has only a
/// hash in place of the recall's id.
pub(super) fn addressee(workspace: &Workspace, notice: &Notice) -> Result<Option<Subject>> {
    Ok(match names::survivor(workspace, &notice.from)? {
        PartyRef::Partner(partner) if notice.recall.parse::<Hash>().is_err() => Some(partner),
        _ => None,
    })
}

/// Our answer, if the recall passes on a notice of this partner.
pub fn to_supplier(workspace: &Workspace, case: &Case, partner: &Subject) -> Result<Option<Value>> {
    for notice in mail::notices(workspace)? {
        if Some(&notice.id) == case.details.notice.as_ref() && addressee(workspace, &notice)?.as_ref() == Some(partner)
        {
            let holdings = page::read(workspace, &case.details.id)?.holdings;
            let totals = mail::totals(&holdings, case.status() != RecallStatus::Open);
            return Ok(Some(json!({ "recall": notice.recall, "totals": totals })));
        }
    }
    Ok(None)
}

/// The totals that a customer has reported by file; `None` if it has sent none or they cannot be read.
pub(super) fn of(case: &Case, holder: &str) -> Option<RecallTotals> {
    Some(AnswerBody::parse(&case.filed.get(holder)?.body)?.totals)
}
