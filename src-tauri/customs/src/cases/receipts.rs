//! Matches the receipts of China's system with our filings, and keeps them on this computer.

use super::filings::{by_transport_document, find_filing, newest_filings};
use super::trade_documents::shipment_orders;
use crate::filings::data_sets::receipts;
use crate::filings::types::{
    AnsweredMessage, CustomsOutcome, CustomsReceipt, CustomsReceiptFile, CustomsReceiptsRead, FilingReceipts,
};
use base::convert::{decode_base64, parse_subject};
use base::error::Result;
use ledger::Subject;
use serde_json::json;
use std::collections::BTreeMap;
use systems::customs::view::{FilingStatus, FilingView};
use workspace::hooks::home_entries::{MAX_ROWS, home_entry};
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::reads::if_here;

/// The receipts of each filing, and those of them that await the user.
pub(crate) const NAMESPACES: [&str; 2] = [ALL, OPEN];
const ALL: &str = "customs-receipts";
const OPEN: &str = "customs-receipts-open";
/// The newest receipts kept for a filing, and the unmatched ones listed.
const MAX_RECEIPTS: usize = 200;

/// Subject and number of filings.
type Filings = Vec<(String, String)>;

fn load(workspace: &Workspace, namespace: &str, filing: &str) -> Result<Vec<CustomsReceipt>> {
    Ok(workspace.local_store.get_as(namespace, filing)?.unwrap_or_default())
}

fn is_our_export(workspace: &Workspace, filing: &FilingView) -> bool {
    filing.owner == workspace.party().to_string() && filing.declaration.regime.is_chinese()
}

/// The receipts of a filing. `is_handled` takes its rejections and holds off Home.
pub(crate) fn of_filing(workspace: &Workspace, filing: &str, is_handled: bool) -> Result<FilingReceipts> {
    let view = find_filing(workspace, filing)?;
    // All parties of the sample share one local store.
    let key = if is_our_export(workspace, &view) {
        view.subject.as_str()
    } else {
        ""
    };
    if is_handled {
        workspace.local_store.delete(OPEN, key)?;
    }
    Ok(FilingReceipts {
        receipts: load(workspace, ALL, key)?,
        open: load(workspace, OPEN, key)?,
    })
}

/// Our newest export filings by the numbers of their orders.
fn filings_by_order(workspace: &Workspace) -> Result<BTreeMap<String, Filings>> {
    let mut found: BTreeMap<String, Filings> = BTreeMap::new();
    for filing in newest_filings(workspace, &workspace.party().to_string())? {
        if is_our_export(workspace, &filing) && filing.status != FilingStatus::Withdrawn {
            for order in shipment_orders(&PendingView::new(workspace), &parse_subject(&filing.shipment)?)? {
                found
                    .entry(order.number)
                    .or_default()
                    .push((filing.subject.clone(), filing.number.clone()));
            }
        }
    }
    Ok(found)
}

fn matching_filings(
    workspace: &Workspace,
    receipt: &CustomsReceipt,
    by_order: &BTreeMap<String, Filings>,
) -> Result<Filings> {
    let mut views = match receipt.answers {
        AnsweredMessage::Order | AnsweredMessage::Payment => {
            return Ok(by_order.get(&receipt.number).cloned().unwrap_or_default());
        }
        AnsweredMessage::Waybill if !receipt.number.is_empty() => {
            let mut views = by_transport_document(workspace, &receipt.number)?;
            views.retain(|view| view.status != FilingStatus::Withdrawn);
            views
        }
        AnsweredMessage::Declaration | AnsweredMessage::Withdrawal => {
            let subject = Subject::owned("filing", &workspace.party(), &receipt.number).ok();
            let found = subject.map(|subject| if_here(find_filing(workspace, subject.as_str())));
            Vec::from_iter(found.transpose()?.flatten())
        }
        AnsweredMessage::Waybill | AnsweredMessage::Other => Vec::new(),
    };
    views.retain(|view| is_our_export(workspace, view));
    Ok(views.into_iter().map(|view| (view.subject, view.number)).collect())
}

/// Reads files of receipts, in any order and as often as the user likes. An unreadable file does not stop the others.
pub(crate) fn import(workspace: &Workspace, files: &[CustomsReceiptFile]) -> Result<CustomsReceiptsRead> {
    let mut result = CustomsReceiptsRead::default();
    let by_order = filings_by_order(workspace)?;
    let mut matched: BTreeMap<(String, String), Vec<CustomsReceipt>> = BTreeMap::new();
    for file in files {
        let read = receipts::read(&decode_base64(&file.content, "files")?).unwrap_or_else(|error| {
            result.problems.push(error.with("file", &file.name));
            Vec::new()
        });
        for receipt in read {
            let filings = matching_filings(workspace, &receipt, &by_order)?;
            if filings.is_empty() && result.unmatched.len() < MAX_RECEIPTS && !result.unmatched.contains(&receipt) {
                result.unmatched.push(receipt.clone());
            }
            for filing in filings {
                matched.entry(filing).or_default().push(receipt.clone());
            }
        }
    }
    for ((subject, number), read) in matched {
        let mut all = load(workspace, ALL, &subject)?;
        let (before, mut open) = (all.clone(), load(workspace, OPEN, &subject)?);
        for receipt in read {
            if all.contains(&receipt) {
                result.known += 1;
            } else {
                result.added += 1;
                all.push(receipt);
                all.sort_by_key(|one| (one.at, one.outcome, one.status.parse::<i64>().ok(), one.answers));
                all.drain(..all.len().saturating_sub(MAX_RECEIPTS));
            }
        }
        // What the user has marked as handled stays so.
        let standing = standing(&all).into_iter();
        open = standing
            .filter(|one| open.contains(one) || !before.contains(one))
            .collect();
        match open.is_empty() {
            true => workspace.local_store.delete(OPEN, &subject)?,
            false => workspace.local_store.put(OPEN, &subject, &json!(open))?,
        }
        workspace.local_store.put(ALL, &subject, &json!(all))?;
        result.filings.extend(all.pop().map(|newest| (subject, number, newest)));
    }
    Ok(result)
}

/// The rejections and holds that no later receipt for the same message has replaced. Once the goods are released, only
/// a rejected withdrawal matters: other rejections are those of messages sent twice.
fn standing(all: &[CustomsReceipt]) -> Vec<CustomsReceipt> {
    let is_released = all.iter().any(|one| one.outcome == CustomsOutcome::Released);
    let mut newest = BTreeMap::new();
    for receipt in all {
        newest.insert((receipt.answers, &receipt.number), receipt);
    }
    let stands = |one: &&CustomsReceipt| match one.outcome {
        CustomsOutcome::Held => true,
        CustomsOutcome::Rejected => !is_released || one.answers == AnsweredMessage::Withdrawal,
        CustomsOutcome::Pending | CustomsOutcome::Released => false,
    };
    newest.into_values().filter(stands).cloned().collect()
}

/// Lists the filings that China's customs have rejected or hold.
pub fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    for filing in workspace.local_store.newest_keys(OPEN, MAX_ROWS)? {
        let is_active = |view: FilingView| is_our_export(workspace, &view) && view.status != FilingStatus::Withdrawn;
        let newest = load(workspace, OPEN, &filing)?.into_iter().max_by_key(|one| one.at);
        let view = if_here(find_filing(workspace, &filing))?;
        let Some(receipt) = newest.filter(|_| view.is_some_and(is_active)) else {
            continue;
        };
        let row = Some(names::row(workspace, &parse_subject(&filing)?)?);
        let time = Some(receipt.at.to_string());
        let values = [("info", receipt.info.chars().take(120).collect::<String>())];
        home.now.push(match receipt.outcome {
            CustomsOutcome::Held => home_entry("receipt-held", row, time, &values),
            _ => home_entry("receipt-rejected", row, time, &values),
        });
    }
    Ok(())
}
