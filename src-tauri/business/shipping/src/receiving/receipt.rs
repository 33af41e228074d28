//! Builds a goods receipt by comparing a count with what was sent: packages, seals and weight. A scanned package that
//! is not of the shipment (*foreign*) counts as surplus.

use super::count::{Count, tally};
use super::expected::{Expected, split_list};
use super::records::{ITEMS_PER_PACKAGE, likely_place};
use super::types::{GoodsReceipt, PackageCondition, ReceiptInput, SealFinding};
use base::error::{ErrorCode, Result};
use chrono::DateTime;
use formats::gazetteer::possible_zones;
use systems::shared::goods::{EventTime, Place};
use workspace::open_ledger::Workspace;
use workspace::query::days::firm_zone;

/// Marks in each list of a receipt.
const MAX_LISTED: usize = 1_000;
/// Maximum code points of the remarks, and of the seal numbers.
const MAX_TEXT_CHARS: usize = 2_000;
/// Maximum packages counted without scanning, as many as a shipment can have.
const MAX_UNSCANNED: u32 = 1_000_000;
/// Maximum mass: 10,000 tonnes.
const MAX_GRAMS: i64 = 10_000_000_000;
/// Scales differ, so a weight within this many percent of that at departure agrees with it.
const WEIGHT_TOLERANCE_PERCENT: u64 = 1;

fn check(input: &ReceiptInput) -> Result<()> {
    let unscanned = input.unscanned.unwrap_or(0);
    let length = |text: &Option<String>| i64::from(tally(text.iter().flat_map(|text| text.chars())));
    let damaged = input.unscanned_damaged.unwrap_or(0);
    let most_chars = MAX_TEXT_CHARS as i64;
    for (field, value, most, code) in [
        (
            "unscanned",
            unscanned.into(),
            MAX_UNSCANNED.into(),
            ErrorCode::ReceiptNumber,
        ),
        (
            "unscanned_damaged",
            damaged.into(),
            unscanned.into(),
            ErrorCode::ReceiptNumber,
        ),
        ("seals", length(&input.seals), most_chars, ErrorCode::ReceiptText),
        ("remarks", length(&input.remarks), most_chars, ErrorCode::ReceiptText),
    ] {
        if value > most {
            return Err(code.at(field).with("most", most));
        }
    }
    match input.gross_grams {
        Some(grams) if !(0..=MAX_GRAMS).contains(&grams) => Err(ErrorCode::ReceiptNumber
            .at("gross_grams")
            .with("most", MAX_GRAMS / 1_000)),
        _ => Ok(()),
    }
}

/// The present time in the zone of a place, but never before the shipment's latest event: another clock may be ahead.
fn now_at(workspace: &Workspace, expected: &Expected, place: &Place) -> EventTime {
    let view = &expected.view;
    let events = view.movements.iter().map(|one| one.at.time);
    let events = events.chain(view.custody.iter().skip(1).map(|link| link.at.time));
    let events = events.chain(view.offer.iter().map(|offer| offer.at.time));
    let time = events.fold(workspace.clock.now(), Ord::max);
    let utc = DateTime::from_timestamp_millis(time.millis()).unwrap_or_default();
    let zone = match possible_zones(place).first() {
        Some(zone) => utc.with_timezone(zone).format("%:z").to_string(),
        None => utc.with_timezone(&firm_zone()).format("%:z").to_string(),
    };
    EventTime { time, zone }
}

/// Intact if each seal that was found is among those sent, ignoring case and punctuation. Not all need be found.
fn compare_seals(sent: &[String], found: &[String], is_broken: bool) -> SealFinding {
    let key = |seal: &str| seal.to_uppercase().replace(|c: char| !c.is_alphanumeric(), "");
    if is_broken {
        SealFinding::Broken
    } else if sent.is_empty() || found.is_empty() {
        SealFinding::NotCompared
    } else if found.iter().all(|one| sent.iter().any(|other| key(one) == key(other))) {
        SealFinding::Intact
    } else {
        SealFinding::Differs
    }
}

fn listed<'a>(marks: impl IntoIterator<Item = &'a String>) -> Vec<String> {
    marks.into_iter().take(MAX_LISTED).cloned().collect()
}

pub(super) fn build(
    workspace: &Workspace,
    count: &Count,
    expected: &Expected,
    input: &ReceiptInput,
) -> Result<GoodsReceipt> {
    check(input)?;
    let place = input
        .place
        .clone()
        .map_or_else(|| likely_place(workspace, expected), Ok)?;
    // An open return has no recorded contents to fall short of, so the scanned items decide the number of packages.
    let (sent, found) = if expected.is_open_return {
        let packages = tally(count.items().step_by(ITEMS_PER_PACKAGE));
        (packages, packages)
    } else {
        let left = expected.packages.saturating_sub(expected.counted_before);
        (left, tally(count.packages()) + input.unscanned.unwrap_or(0))
    };
    // Packages that are missing while containers are still under way are no shortage: the receipt is a partial one. If
    // all packages are counted, the carrier's reports are outdated.
    let is_part = found < sent && !expected.awaited.is_empty();
    let sent = if is_part { found } else { sent };
    let marks_of = |condition: PackageCondition| {
        let entries = count.entries.iter().filter(move |entry| entry.condition == condition);
        entries.map(|entry| &entry.mark)
    };
    let seals_found: Vec<String> = split_list(input.seals.as_deref().unwrap_or_default())
        .map(str::to_owned)
        .collect();
    // The weight at departure is that of the whole shipment, so a part cannot be compared with it.
    let is_whole = !is_part && expected.counted_before == 0;
    let weights = expected.gross_grams.zip(input.gross_grams).filter(|_| is_whole);
    let remarks = input.remarks.as_deref().unwrap_or_default().trim().lines();
    // Without any scan, the marks say nothing about which packages are missing.
    let names_missing = found < sent && count.packages().next().is_some();
    Ok(GoodsReceipt {
        at: input.at.clone().unwrap_or_else(|| now_at(workspace, expected, &place)),
        place,
        awaited: is_part.then(|| expected.awaited.clone()),
        replaces: None,
        expected: sent,
        counted: found.min(sent),
        short: sent.saturating_sub(found),
        damaged: tally(marks_of(PackageCondition::Damaged)) + input.unscanned_damaged.unwrap_or(0),
        surplus: tally(marks_of(PackageCondition::Foreign)) + found.saturating_sub(sent),
        missing_marks: listed(count.missing(expected).into_iter().filter(|_| names_missing)),
        damaged_marks: listed(marks_of(PackageCondition::Damaged)),
        surplus_marks: listed(marks_of(PackageCondition::Foreign)),
        serials: listed(count.items().map(|entry| &entry.mark)),
        seal: compare_seals(&expected.seals, &seals_found, input.is_seal_broken.unwrap_or_default()),
        seals_sent: expected.seals.clone(),
        seals_found,
        grams_sent: expected.gross_grams,
        grams_found: input.gross_grams,
        weight_differs: weights
            .is_some_and(|(sent, found)| sent.abs_diff(found) > sent.unsigned_abs() / 100 * WEIGHT_TOLERANCE_PERCENT),
        remarks: remarks.map(|line| line.replace(char::is_control, " ")).collect(),
    })
}
