//! Finds out what a scanned code is, and adds it to a count. A code may be a package's mark, a pallet's label (which
//! counts all packages on it) or an item's serial number. What does not belong to the shipment is entered as *foreign*.

use super::count::Count;
use super::expected::{Expected, MAX_ENTRIES, split_list};
use super::types::{CountEntry, PackageCondition, ScanAnswer, ScanResult};
use base::error::{ErrorCode, Result};
use formats::gs1;
use formats::gs1::label::Label;
use goods::labels::codes;
use ledger::Subject;
use node::RowQuery;
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::{names, recalls};

/// Maximum code points of a mark.
const MAX_MARK_CHARS: usize = 200;

/// The mark in a scanned or pasted code: its SSCC, or else all of it.
pub(super) fn read_mark(code: &str) -> Result<String> {
    let code = code.trim();
    if code.is_empty() || code.chars().count() > MAX_MARK_CHARS {
        let start: String = code.chars().take(20).collect();
        return Err(ErrorCode::ReceiptMark.with("value", start).with("most", MAX_MARK_CHARS));
    }
    Ok(match codes::parse_query(code).label.as_ref().and_then(Label::sscc) {
        Some(sscc) => sscc.to_owned(),
        None => gs1::without_symbology(code).replace(char::is_control, ""),
    })
}

/// The marks of a pasted list.
pub(super) fn read_list(text: &str) -> Result<Vec<String>> {
    if split_list(text).nth(MAX_ENTRIES).is_some() {
        return Err(ErrorCode::ReceiptTooMany.with("most", MAX_ENTRIES));
    }
    split_list(text).map(read_mark).collect()
}

/// The shipment that an item was last packed in.
pub(super) fn last_shipment(workspace: &Workspace, item: &Subject) -> Result<Option<Subject>> {
    let links = workspace.pending().entry(item)?.map(|entry| entry.state.links());
    Ok(links
        .into_iter()
        .flatten()
        .find(|link| link.is_a(SubjectType::Shipment)))
}

/// What a code names, if that is an item or a shipment.
fn look_up(workspace: &Workspace, expected: &Expected, code: &str) -> Result<Option<Subject>> {
    let resolved = codes::resolve(workspace, code)?;
    if let Some(subject) = resolved.exact_subject() {
        return Ok(
            matches!(subject.subject_type(), SubjectType::Item | SubjectType::Shipment).then(|| subject.clone()),
        );
    }
    // Where any code counts as a package, one like "17" must not be taken for a serial number.
    if !expected.knows_marks() {
        return Ok(None);
    }
    // An item's number is that of its product, a dot and the serial number.
    let query = RowQuery {
        type_filter: vec![SubjectType::Item],
        text: format!(".{code}"),
        limit: u32::MAX,
        ..RowQuery::default()
    };
    let mut rows = workspace.node.rows(&query)?.rows;
    rows.retain(|row| row.number.split_once('.').is_some_and(|(_, serial)| serial == code));
    Ok(match rows.as_slice() {
        // Several products may share a serial number, and then it names none.
        [row] => Some(row.subject.clone()),
        _ => None,
    })
}

/// What a code turned out to be.
#[derive(Default)]
struct Found {
    /// The packages and the item, each with its mark.
    entries: Vec<(String, Option<Subject>)>,
    is_foreign: bool,
    belongs_to: Option<Subject>,
}

/// An item belongs if it is packed in the shipment, or comes back from the customer that it was delivered to.
fn identify_item(workspace: &Workspace, expected: &Expected, item: Subject) -> Result<Found> {
    let package = expected.items.get(&item);
    let belongs_to = last_shipment(workspace, &item)?;
    let last = belongs_to.as_ref().map(|last| workspace.pending().state(last));
    let last = last.transpose()?.flatten();
    let sold = last.as_deref().and_then(systems::State::shipment);
    let is_returned = expected.view.packages.is_empty()
        && sold.is_some_and(|sold| sold.delivered && *sold.consignee == expected.view.consignor);
    // Scanning an item counts its package too.
    let mut entries: Vec<_> = package.iter().map(|mark| ((*mark).clone(), None)).collect();
    entries.push((names::row(workspace, &item)?.number, Some(item)));
    Ok(Found {
        entries,
        is_foreign: package.is_none() && !is_returned,
        belongs_to,
    })
}

fn identify(workspace: &Workspace, expected: &Expected, code: &str, mark: &str) -> Result<Found> {
    let listed = expected.find(mark);
    if !listed.is_empty() {
        return Ok(Found {
            entries: listed.into_iter().map(|mark| (mark.clone(), None)).collect(),
            ..Found::default()
        });
    }
    match look_up(workspace, expected, code.trim())? {
        Some(item) if item.is_a(SubjectType::Item) => identify_item(workspace, expected, item),
        shipment => {
            // An unlisted code counts as a package, unless it names another shipment or all our marks are known.
            let belongs_to = shipment.filter(|shipment| *shipment != expected.shipment);
            Ok(Found {
                entries: vec![(mark.to_owned(), None)],
                is_foreign: belongs_to.is_some() || expected.knows_marks(),
                belongs_to,
            })
        }
    }
}

/// Adds what was found, or moves it to the current pallet.
fn enter(count: &mut Count, found: &Found) -> Result<ScanResult> {
    let earlier = count.entries.len();
    let pallet = count.pallet;
    let scan = count.entries.last().map_or(1, |entry| entry.scan.saturating_add(1));
    let mut result = ScanResult::Repeated;
    for (mark, item) in &found.entries {
        let mut entries = count.entries.iter_mut().take(earlier);
        match entries.find(|entry| entry.mark == *mark && entry.item == *item) {
            Some(entry) if entry.condition == PackageCondition::Foreign => result = ScanResult::Foreign,
            Some(entry) if item.is_none() && entry.pallet != pallet => {
                entry.pallet = pallet;
                result = ScanResult::Moved;
            }
            Some(_) => {}
            None => count.entries.push(CountEntry {
                mark: mark.clone(),
                item: item.clone(),
                condition: if found.is_foreign {
                    PackageCondition::Foreign
                } else {
                    PackageCondition::Good
                },
                pallet,
                scan,
            }),
        }
    }
    match count.entries.len() {
        entries if entries > MAX_ENTRIES => Err(ErrorCode::ReceiptTooMany.with("most", MAX_ENTRIES)),
        entries if entries == earlier => Ok(result),
        _ if found.is_foreign => Ok(ScanResult::Foreign),
        _ => Ok(ScanResult::Counted),
    }
}

pub(super) fn add(workspace: &Workspace, count: &mut Count, expected: &Expected, code: &str) -> Result<ScanAnswer> {
    let mark = read_mark(code)?;
    let found = identify(workspace, expected, code, &mark)?;
    let result = enter(count, &found)?;
    // The answer names the one package or the item that was found; for a pallet, the scanned code itself.
    let (mark, item) = match found.entries.as_slice() {
        [(read, item)] | [.., (read, item @ Some(_))] => (read.clone(), item.clone()),
        _ => (mark, None),
    };
    // Scanning a package again lists it first, so that it can be marked as damaged.
    let mut progress = count.progress(expected);
    let is_read = |entry: &CountEntry| entry.mark == mark && entry.item == item;
    if let Some(entry) = count.entries.iter().find(|entry| is_read(entry)) {
        progress.entries.retain(|entry| !is_read(entry));
        progress.entries.insert(0, entry.clone());
    }
    let other = found.belongs_to.filter(|_| result == ScanResult::Foreign);
    Ok(ScanAnswer {
        result,
        mark,
        belongs_to: other.map(|other| names::row(workspace, &other)).transpose()?,
        is_recalled: !recalls::collect_recalls(workspace, item.as_slice())?.is_empty(),
        progress,
    })
}
