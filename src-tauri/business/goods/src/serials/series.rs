//! Checks serial numbers and signs them as one series of a lot (protocol section 35).
//!
//! Consecutive numbers are signed as a range. Of any others the record holds only a Merkle root, and the list itself is
//! an encrypted attachment.

use super::duplicates;
use super::types::SeriesLine;
use crate::labels::address::{Address, is_gs1_value};
use crate::supply_chain::serial_numbers::list::SerialList;
use crate::supply_chain::{links, serial_numbers};
use base::convert::encode_base64;
use base::error::{ErrorCode, Result};
use formats::serial_ranges::range_of;
use ledger::{Hash, Subject};
use parking_lot::Mutex;
use std::collections::HashSet;
use systems::Payload;
use systems::supply_chain::records::{MAX_SERIAL_LENGTH, MAX_SERIALS, SerialSeries, SeriesMade};
use workspace::attachments::attach;
use workspace::open_ledger::Workspace;
use workspace::records::compose::PrivateValues;
use workspace::records::details;
use workspace::signing::review;
use workspace::signing::types::SignResult;

/// Held from checking new serial numbers until they are signed, so that two calls cannot issue the same ones.
#[derive(Default)]
struct Issuing(Mutex<()>);

pub(super) fn line_of(series: &SerialSeries, record: Option<Hash>) -> SeriesLine {
    let serial = |position: u32| series.range.as_ref().map(|range| range.serial(position));
    SeriesLine {
        record: record.map(|record| record.to_string()),
        count: series.count,
        first: serial(0),
        last: serial(series.count.saturating_sub(1)),
        can_withdraw: record.is_some(),
    }
}

pub(super) fn check_count(count: usize) -> Result<u32> {
    let valid = u32::try_from(count)
        .ok()
        .filter(|count| (1..=MAX_SERIALS).contains(count));
    valid.ok_or_else(|| ErrorCode::SerialsCount.at("count").with("most", MAX_SERIALS))
}

/// As much of a user's text as an error shows.
pub(crate) fn excerpt(text: &str) -> String {
    text.chars().take(60).collect()
}

/// Refuses what cannot be a serial number of this lot, and any that would occur twice.
fn check_serials(workspace: &Workspace, lot: &Subject, list: &[String]) -> Result<()> {
    // With a GTIN the label is a GS1 code, which allows only certain characters.
    let has_gtin = Address::of(workspace, lot)?.gtin.is_some();
    let mut seen = HashSet::with_capacity(list.len());
    for serial in list {
        let is_text = (1..=MAX_SERIAL_LENGTH).contains(&serial.chars().count())
            && serial.trim() == serial
            && !serial.contains(char::is_control);
        let code = if !is_text {
            ErrorCode::SerialsInvalid
        } else if has_gtin && !is_gs1_value(serial) {
            ErrorCode::SerialsNotGs1
        } else if !seen.insert(serial.as_str()) {
            ErrorCode::SerialsTwice
        } else {
            continue;
        };
        return Err(code.at("list").with("value", excerpt(serial)));
    }
    let product = links::product_of(workspace, lot)?;
    product.map_or(Ok(()), |product| {
        serial_numbers::require_unused(workspace, &product, &seen, true)
    })
}

/// Signs these serial numbers as one series of our lot: a range if they are one, and otherwise a list.
pub fn issue_list(workspace: &Workspace, lot: &Subject, list: Vec<String>) -> Result<SeriesLine> {
    add_series(workspace, lot, &list, false)
}

/// Serial numbers as a series of a lot, with the text of their list unless they are a range.
pub fn series_of(lot: &Subject, list: &[String]) -> Result<(SerialSeries, Option<String>)> {
    let count = check_count(list.len())?;
    let range = range_of(list);
    let text = range.is_none().then(|| list.join("\n") + "\n");
    let root = text.clone().map(|text| SerialList::new(lot, text).root());
    Ok((SerialSeries { count, range, root }, text))
}

pub(super) fn add_series(workspace: &Workspace, lot: &Subject, list: &[String], dry_run: bool) -> Result<SeriesLine> {
    let issuing = workspace.extension::<Issuing>();
    let _guard = issuing.0.lock();
    check_count(list.len())?;
    check_serials(workspace, lot, list)?;
    let (series, text) = series_of(lot, list)?;
    let payload = Payload::SeriesMade(SeriesMade {
        lot: lot.clone(),
        series: series.clone(),
    });
    let problems = review::check(workspace, payload.clone(), PrivateValues::new())?.problems;
    if let Some(problem) = problems.into_iter().next() {
        return Err(problem);
    }
    let mut record = None;
    if !dry_run {
        duplicates::watch(workspace, lot)?;
        let signed = match series.root.zip(text) {
            Some((root, text)) => sign_with_list(workspace, lot, payload, &root, &text)?,
            None => review::sign_changes(workspace, vec![(payload, PrivateValues::new())])?,
        };
        record = signed.records.first().and_then(|first| first.0.parse().ok());
    }
    let mut line = line_of(&series, record);
    line.first = line.first.or_else(|| list.first().cloned());
    Ok(line)
}

/// Signs the record of a series, and attaches its list to the lot.
pub fn sign_with_list(
    workspace: &Workspace,
    lot: &Subject,
    series: Payload,
    root: &Hash,
    text: &str,
) -> Result<SignResult> {
    if workspace.is_sample() {
        return Err(ErrorCode::SerialsSample.into());
    }
    // An empty annotation of the lot carries the attachment.
    let carrier = Payload::SupplyChainAnnotated(details::annotation(workspace, lot, false)?);
    let name = serial_numbers::list_file_name(root);
    let content = encode_base64(text.as_bytes());
    let file = attach::attach(workspace, &name, "text/plain", &content)?;
    let private = [PrivateValues::new(), PrivateValues::new()];
    let prepared = review::review(workspace, &[series, carrier], vec![file.id], &private)?;
    review::sign(workspace, &prepared.review, None)
}
