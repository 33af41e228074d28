//! Finds the *late holders*: customers whose deliveries have changed since they were told, or since the recall was
//! closed, for example because a shipment was entered late. A checksum of a customer's deliveries is stored with its
//! progress and with the closing, and is compared with the present one.

use super::holdings::holder_ref;
use super::mail::{Answers, Notice};
use super::page;
use base::error::Result;
use goods::supply_chain::recalls::recall_cases::Case;
use goods::supply_chain::recalls::recall_types::{RecallAnswer, RecallStatus};
use std::collections::BTreeMap;
use workspace::open_ledger::Workspace;
use workspace::query::names;

/// One id for merged partners and the member behind them.
fn firm_id(workspace: &Workspace, holder: &str) -> Result<String> {
    match holder_ref(holder) {
        Some(who) => Ok(names::id_of(&names::resolve(workspace, &who)?)),
        None => Ok(holder.to_owned()),
    }
}

/// For each firm, the checksums of the deliveries of which it was told. A checksum is `None` in a case that an earlier
/// version stored.
fn notified_checksums(workspace: &Workspace, case: &Case) -> Result<BTreeMap<String, Vec<Option<u32>>>> {
    let is_closed = case.status() == RecallStatus::Closed;
    let mut by_firm = BTreeMap::<String, Vec<Option<u32>>>::new();
    if is_closed {
        for (at, holder) in case.details.customers.iter().enumerate() {
            let checksum = case.details.deliveries.get(at).copied();
            let known = by_firm.entry(firm_id(workspace, holder)?).or_default();
            // Partners may have been merged since, so the sum of their checksums is accepted too.
            let before = known.last().copied().unwrap_or(Some(0));
            known.extend([checksum, before.zip(checksum).map(|(sum, next)| sum.wrapping_add(next))]);
        }
    }
    for (holder, progress) in &case.progress {
        // In an open recall, a holder whose answer is still awaited does not count as told.
        if is_closed || progress.answer != RecallAnswer::Awaited {
            by_firm
                .entry(firm_id(workspace, holder)?)
                .or_default()
                .push(case.deliveries.get(holder).copied());
        }
    }
    Ok(by_firm)
}

/// The ids of the late holders. A holder stays late until it answers or its progress is entered.
pub(super) fn of_case(
    workspace: &Workspace,
    case: &Case,
    notices: &[Notice],
    answers: &Answers,
) -> Result<Vec<String>> {
    let mut late = Vec::new();
    if case.status() == RecallStatus::Withdrawn {
        return Ok(late);
    }
    let notified = notified_checksums(workspace, case)?;
    for (holder, checksum) in page::present_customers(workspace, case, notices)? {
        let is_late = match notified.get(&firm_id(workspace, &holder)?) {
            // Without any stored checksum, a change cannot be detected.
            Some(known) => known.iter().any(Option::is_some) && !known.contains(&Some(checksum)),
            // In an open recall, a new holder is simply awaited like the others.
            None => {
                case.status() == RecallStatus::Closed && answers.of(workspace, &case.details.id, &holder)?.is_none()
            }
        };
        if is_late {
            late.push(holder);
        }
    }
    Ok(late)
}
