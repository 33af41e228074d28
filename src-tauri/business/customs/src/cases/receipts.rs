//! Matches the receipts of China's system with our filings and parcels, and keeps them in the local store.
//!
//! A receipt is customs' answer to one message (order, payment, waybill, declaration or withdrawal). A hold or
//! rejection *stands* until a later receipt replaces it, and is *open* while it stands and the user has not marked it
//! as handled. A parcel is a consumer's order, and its receipts are kept under that order.

pub mod parcels;

use super::filings::{TYPES, find_filing, order_numbers};
use super::types::{CustomsReceiptFile, CustomsReceiptsRead, FilingReceipts};
use crate::data_sets::receipts;
use crate::data_sets::types::{AnsweredMessage, CustomsOutcome, CustomsReceipt};
use base::convert::{decode_base64, parse_subject};
use base::error::Result;
use base::sort::IndirectSort;
use ledger::{Subject, Time};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use systems::customs::view::{FilingStatus, FilingView};
use systems::logistics::state::Stage;
use systems::{HasSubjectType, State, SubjectType};
use trade::consumers;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::system::HomeColumn;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::read_model::{Derivation, Role};
use workspace::reads::if_on_this_device;

/// The receipts of each filing, and those of them that await the user.
pub(crate) const NAMESPACES: [&str; 2] = [ALL, OPEN];
const ALL: &str = "customs-receipts";
const OPEN: &str = "customs-receipts-open";
/// Our export filings that are not withdrawn, by the numbers that receipts quote.
const BY_ORDER: Role = Role::new("exported-order", TYPES);
const BY_WAYBILL: Role = Role::new("exported-waybill", TYPES);

/// Parcels declared under 9610 (China's mode for retail exports), by the list's reference and its order number.
pub const QUOTED_AS: Role = Role::new("parcel-quoted-as", &[SubjectType::Order]);

fn load(workspace: &Workspace, namespace: &str, filing: &str) -> Result<Vec<CustomsReceipt>> {
    Ok(workspace.local_store.get_as(namespace, filing)?.unwrap_or_default())
}

fn is_our_export(workspace: &Workspace, filing: &FilingView) -> bool {
    filing.owner == workspace.party().to_string() && filing.declaration.regime.is_chinese()
}

/// The receipts of a filing or parcel. `is_handled` takes its rejections and holds off Home; `mistaken` deletes a
/// receipt that was imported by mistake.
pub(crate) fn of_filing(
    workspace: &Workspace,
    filing: &str,
    is_handled: bool,
    mistaken: Option<&CustomsReceipt>,
) -> Result<FilingReceipts> {
    // The parties of the sample data share one local store, so another firm's filing gets a key without receipts.
    let is_ours = filing.starts_with(&format!("order:{}:", workspace.party()))
        || is_our_export(workspace, &find_filing(workspace, &parse_subject(filing)?)?);
    let key = if is_ours { filing } else { "" };
    if let Some(mistaken) = mistaken {
        let mut all = load(workspace, ALL, key)?;
        let open = load(workspace, OPEN, key)?;
        let before = standing(&all);
        all.retain(|receipt| receipt != mistaken);
        // A hold that the deleted receipt had ended is open again.
        let mut stands = standing(&all);
        stands.retain(|receipt| open.contains(receipt) || !before.contains(receipt));
        workspace.local_store.put(OPEN, key, &json!(stands))?;
        workspace.local_store.put(ALL, key, &json!(all))?;
    }
    if is_handled {
        workspace.local_store.delete(OPEN, key)?;
    }
    Ok(FilingReceipts {
        receipts: load(workspace, ALL, key)?,
        open: load(workspace, OPEN, key)?,
    })
}

/// The text and time of the newest receipt that holds the goods of a filing, until it is ended or marked as handled.
pub fn open_hold(workspace: &Workspace, filing: &Subject) -> Result<Option<(String, Time)>> {
    if filing.owner() != Some(workspace.party()) {
        return Ok(None);
    }
    let mut open = load(workspace, OPEN, filing.as_str())?;
    open.retain(|receipt| matches!(receipt.outcome, CustomsOutcome::Held));
    let newest = open.into_iter().max_by_key(|receipt| receipt.at);
    Ok(newest.map(|receipt| (receipt.info, receipt.at)))
}

fn matching_filings(workspace: &Workspace, receipt: &CustomsReceipt) -> Result<Vec<Subject>> {
    match receipt.answers {
        AnsweredMessage::Order | AnsweredMessage::Payment => BY_ORDER.subjects(workspace, &receipt.number),
        AnsweredMessage::Waybill => BY_WAYBILL.subjects(workspace, &receipt.number.to_ascii_uppercase()),
        AnsweredMessage::Declaration | AnsweredMessage::Withdrawal => {
            let Ok(subject) = SubjectType::Filing.subject(&workspace.party(), &receipt.number) else {
                return Ok(Vec::new());
            };
            let view = if_on_this_device(find_filing(workspace, &subject))?;
            let is_ours = view.is_some_and(|view| is_our_export(workspace, &view));
            Ok(if is_ours { vec![subject] } else { Vec::new() })
        }
        AnsweredMessage::Other => Ok(Vec::new()),
    }
}

/// The one parcel that a receipt answers, and the receipt without the tracking number, which must stay erasable.
fn matching_parcel(workspace: &Workspace, receipt: &CustomsReceipt) -> Result<Option<(Subject, CustomsReceipt)>> {
    let mut kept = receipt.clone();
    let found = match receipt.answers {
        AnsweredMessage::Other => Vec::new(),
        AnsweredMessage::Waybill => {
            Vec::from_iter(consumers::by_tracking(workspace, &std::mem::take(&mut kept.number))?)
        }
        _ => QUOTED_AS.subjects(workspace, &receipt.number)?,
    };
    // A number that fits several parcels answers none of them.
    let [order] = found.as_slice() else {
        return Ok(None);
    };
    // The remark may quote the tracking number too. One without digits cannot, and needs no look at the order.
    if kept.info.contains(|c: char| c.is_ascii_digit()) {
        let parcel = consumers::require(&workspace.pending(), order)?;
        // An erased tracking number cannot be found in the remark.
        if parcel.consumer.is_none() {
            kept.info.clear();
        }
        let numbers = parcel.numbers;
        for number in numbers.tracking.iter().chain(&numbers.last_mile_tracking) {
            kept.info = kept.info.replace(number.as_str(), "…");
        }
    }
    Ok(Some((order.clone(), kept)))
}

/// Reads files of receipts, in any order and as often as the user likes. An unreadable file does not stop the others.
pub(crate) fn import(workspace: &Workspace, files: &[CustomsReceiptFile]) -> Result<CustomsReceiptsRead> {
    let mut result = CustomsReceiptsRead::default();
    let mut unmatched = BTreeSet::new();
    let mut matched: BTreeMap<Subject, Vec<CustomsReceipt>> = BTreeMap::new();
    for file in files {
        let read = receipts::read(&decode_base64(&file.content, "files")?).unwrap_or_else(|error| {
            result.problems.push(error.with("file", &file.name));
            Vec::new()
        });
        for receipt in read {
            let filings = matching_filings(workspace, &receipt)?;
            if let Some((order, kept)) = matching_parcel(workspace, &receipt)? {
                matched.entry(order).or_default().push(kept);
            } else if filings.is_empty() && unmatched.insert(json!(receipt).to_string()) {
                result.unmatched.push(receipt.clone());
            }
            for filing in filings {
                matched.entry(filing).or_default().push(receipt.clone());
            }
        }
    }
    keep(workspace, matched, &mut result)?;
    Ok(result)
}

/// Stores the new receipts of each filing or parcel, updates which are open, and counts them in `result`.
fn keep(
    workspace: &Workspace,
    matched: BTreeMap<Subject, Vec<CustomsReceipt>>,
    result: &mut CustomsReceiptsRead,
) -> Result<()> {
    let mut all_rows = Vec::new();
    let mut open_rows = Vec::new();
    for (filing, read) in matched {
        let number = names::number_of(&filing);
        let mut all = load(workspace, ALL, filing.as_str())?;
        let before = all.clone();
        let was_open = load(workspace, OPEN, filing.as_str())?;
        for receipt in read {
            // A parcel's remark is not compared, because what is cut from it depends on the present tracking number.
            let is_same = |one: &CustomsReceipt| match filing.subject_type() {
                SubjectType::Order => {
                    (one.answers, one.at, &one.status) == (receipt.answers, receipt.at, &receipt.status)
                }
                _ => *one == receipt,
            };
            if all.iter().any(is_same) {
                result.known += 1;
            } else {
                result.added += 1;
                all.push(receipt);
            }
        }
        sort(&mut all);
        // What the user has marked as handled stays so.
        let standing = standing(&all).into_iter();
        let mut open = Vec::from_iter(standing.filter(|one| was_open.contains(one) || !before.contains(one)));
        if open != was_open {
            open_rows.push((filing.to_string(), json!(open)));
        }
        if all != before {
            all_rows.push((filing.to_string(), json!(all)));
        }
        // The result shows a filing's newest receipt, but a parcel only if it needs attention.
        let shown = if filing.is_a(SubjectType::Order) {
            open.pop()
        } else {
            all.pop()
        };
        result.filings.extend(shown.map(|receipt| (filing, number, receipt)));
    }
    workspace.local_store.put_all(OPEN, open_rows.into_iter())?;
    Ok(workspace.local_store.put_all(ALL, all_rows.into_iter())?)
}

/// Oldest first. The further keys order receipts of one time alike on every computer.
pub(super) fn sort(all: &mut [CustomsReceipt]) {
    all.order_by_key(|receipt| {
        (
            receipt.at,
            receipt.outcome,
            receipt.status.parse::<i64>().ok(),
            receipt.answers,
        )
    });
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

/// Lists our export under the numbers that receipts quote, and on Home if China's customs have rejected or hold it.
pub(super) fn derive(derivation: &Derivation<'_>, view: &FilingView) -> Result<()> {
    if !is_our_export(derivation.workspace, view) || view.status == FilingStatus::Withdrawn {
        return Ok(());
    }
    derivation.relate(BY_WAYBILL, &view.declaration.transport_document.to_ascii_uppercase());
    for number in order_numbers(derivation.pending, view)? {
        derivation.relate(BY_ORDER, &number);
    }
    let mut open = load(derivation.workspace, OPEN, view.subject.as_str())?;
    // The delivery implies the release, whose receipt may never be imported.
    if !open.is_empty()
        && let Some(State::Shipment(shipment)) = derivation.pending.state(&view.shipment)?.as_deref()
        && shipment.stage == Stage::Delivered
    {
        open.retain(|receipt| receipt.outcome != CustomsOutcome::Held);
    }
    if let Some(receipt) = open.iter().max_by_key(|receipt| receipt.at) {
        let time = Some(receipt.at.to_string());
        let values = [("info", receipt.info.chars().take(120).collect::<String>())];
        let entry = match receipt.outcome {
            CustomsOutcome::Held => home_entry("receipt-held", None, time, &values),
            _ => home_entry("receipt-rejected", None, time, &values),
        };
        derivation.add_news(HomeColumn::Now, entry);
    }
    Ok(())
}
