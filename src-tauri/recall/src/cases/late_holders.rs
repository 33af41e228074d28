//! Finds the customers of a closed recall that were entered only after its closing, and so have not been told.

use super::holdings::holder_ref;
use super::mail::{Answers, Notice};
use super::page;
use base::error::Result;
use goods::supply_chain::recall_cases::Case;
use goods::supply_chain::recall_types::RecallStatus;
use std::collections::BTreeSet;
use workspace::open_ledger::Workspace;
use workspace::query::names;

/// One id for merged partners and the member behind them.
fn firm_id(workspace: &Workspace, holder: &str) -> Result<String> {
    match holder_ref(holder) {
        Some(who) => Ok(names::id_of(&names::resolve(workspace, &who)?)),
        None => Ok(holder.to_owned()),
    }
}

/// Their ids, until each has answered or its progress is entered.
pub(super) fn of_case(
    workspace: &Workspace,
    case: &Case,
    notices: &[Notice],
    answers: &Answers,
) -> Result<Vec<String>> {
    let mut late = Vec::new();
    if case.status() != RecallStatus::Closed {
        return Ok(late);
    }
    let mut told = BTreeSet::new();
    for holder in case.details.customers.iter().chain(case.progress.keys()) {
        told.insert(firm_id(workspace, holder)?);
    }
    for holder in page::present_customers(workspace, case, notices)? {
        if !told.contains(&firm_id(workspace, &holder)?) && answers.of(workspace, &case.details.id, &holder)?.is_none()
        {
            late.push(holder);
        }
    }
    Ok(late)
}
