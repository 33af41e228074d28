//! Enters which serial numbers of its lots went into a shipment, typed, pasted or scanned.
//!
//! They are kept as sealed details of the shipment, in runs of consecutive numbers: `("SN001", 50)` is `SN001..SN050`.

use super::series::excerpt;
use super::shipped_query::{ShippedSerials, repeated_elsewhere};
use super::types::ShippedSerialsLine;
use crate::labels::address::LabelData;
use crate::supply_chain::lot_identity::{carton_number, has_number};
use crate::supply_chain::serial_numbers::LotSerials;
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use formats::serial_ranges::{expand, range_from, run_text, runs_of};
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::State;
use systems::logistics::records::Package;
use systems::shared::goods::PartyRef;
use systems::supply_chain::records::MAX_SERIALS;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::records::details;
use workspace::signing::review::sign_changes;

/// The lots with serial numbers in a shipment that we own or send. Each has its number of packed units, or `None` if it
/// is not counted in pieces, pairs or sets.
fn packed_lots(workspace: &Workspace, shipment: &Subject) -> Result<BTreeMap<Subject, Option<u32>>> {
    let Some(View::Shipment(view)) = workspace.pending().view(shipment)? else {
        return Err(ErrorCode::UnknownSubject.at("shipment").with("value", shipment));
    };
    let mut millionths: BTreeMap<Subject, u64> = BTreeMap::new();
    for content in view.packages.iter().flat_map(Package::total_contents) {
        let amount = content.quantity.millionths().unwrap_or_default().unsigned_abs();
        *millionths.entry(content.subject).or_default() += amount;
    }
    let us = workspace.party();
    let mut lots = BTreeMap::new();
    for (lot, amount) in millionths {
        if (lot.owner() == Some(us) || view.consignor == PartyRef::Party(us))
            && let Some(State::Lot(state)) = workspace.pending().state(&lot)?.as_deref()
            && LotSerials::read(workspace, &lot)?.is_some()
        {
            lots.insert(lot, state.units().map(|_| saturating_u32(amount / 1_000_000)));
        }
    }
    Ok(lots)
}

/// Whether no lot has more serial numbers than packed units.
pub fn are_packed(workspace: &Workspace, shipment: &Subject, entered: &ShippedSerials) -> Result<bool> {
    let packed = packed_lots(workspace, shipment)?;
    Ok(entered.lots.iter().all(|(lot, runs)| {
        let count: u32 = runs.iter().map(|(_, count)| count).sum();
        packed.get(lot).copied().flatten().is_none_or(|units| count <= units)
    }))
}

/// What is entered for each lot with serial numbers in a shipment.
pub(crate) fn lines(workspace: &Workspace, shipment: &Subject) -> Result<Vec<ShippedSerialsLine>> {
    let lots = packed_lots(workspace, shipment)?;
    if lots.is_empty() {
        return Ok(Vec::new());
    }
    let entered: ShippedSerials = details::read(workspace, shipment)?.unwrap_or_default();
    let line = |(lot, packed): (Subject, Option<u32>)| {
        let of_lot = entered.lots.iter().filter(|(known, _)| *known == lot);
        let runs: Vec<&(String, u32)> = of_lot.flat_map(|(_, runs)| runs).collect();
        let serials = BTreeSet::from_iter(runs.iter().copied().flat_map(expand));
        Ok(ShippedSerialsLine {
            also_in: repeated_elsewhere(workspace, shipment, &lot, &serials)?,
            number: carton_number(&workspace.pending(), &lot)?,
            lot,
            packed,
            count: runs.iter().map(|(_, count)| count).sum(),
            runs: runs.iter().map(|run| run_text(run, "..")).collect(),
        })
    };
    lots.into_iter().map(line).collect()
}

/// Expands a text such as `SN001..SN050` or `SN001 - SN050` into all its serial numbers; `None` if it is no span.
fn span(text: &str) -> Option<Vec<String>> {
    let mut separators = ["..", "-", "–", "~", "～", "至"]
        .into_iter()
        .flat_map(|separator| text.match_indices(separator));
    separators.find_map(|(at, separator)| {
        let first = text[..at].trim();
        let last = text[at + separator.len()..].trim();
        let count = range_from(first)?.position(last, MAX_SERIALS)? + 1;
        Some(expand(&(first.to_owned(), count)))
    })
}

/// The lots that a line of input names, if any, and its serial numbers. An exact serial number takes precedence, since
/// it may look like a label or a span.
fn parse_line(
    pending: &PendingView<'_>,
    line: &str,
    is_serial: bool,
    lots: &BTreeMap<Subject, Option<u32>>,
) -> Result<(Option<Vec<Subject>>, Vec<String>)> {
    if is_serial {
        return Ok((None, vec![line.to_owned()]));
    }
    if let Some(label) = LabelData::parse(line)
        && label.serial.is_some()
    {
        let named = Vec::from_iter(label.find(pending.workspace)?);
        return Ok((Some(named), Vec::from_iter(label.serial)));
    }
    let serials_in = |text: &str| span(text).unwrap_or_else(|| vec![text.to_owned()]);
    // `LOT: SERIALS` tells apart lots that share a serial number.
    if lots.len() > 1
        && let Some((number, rest)) = line.split_once(": ")
    {
        let mut named = Vec::new();
        for lot in lots.keys() {
            if has_number(pending, lot, number)? {
                named.push(lot.clone());
            }
        }
        return Ok((Some(named), serials_in(rest)));
    }
    Ok((None, serials_in(line)))
}

/// Replaces the serial numbers of a shipment. Each line is a serial number, a scanned label or a span.
pub(crate) fn save(workspace: &Workspace, shipment: &Subject, text: &str) -> Result<Vec<ShippedSerialsLine>> {
    let lots = packed_lots(workspace, shipment)?;
    let pending = workspace.pending();
    // The packed lots that have each serial number. An entered number must lead to exactly one.
    let mut known: BTreeMap<String, Vec<&Subject>> = BTreeMap::new();
    for lot in lots.keys() {
        if let Some(serials) = LotSerials::read(workspace, lot)? {
            for serial in serials.numbers(workspace)? {
                known.entry(serial).or_default().push(lot);
            }
        }
    }
    let mut found: BTreeMap<&Subject, BTreeSet<String>> = BTreeMap::new();
    for line in text.lines().map(str::trim).filter(|line| !line.is_empty()) {
        let (named, list) = parse_line(&pending, line, known.contains_key(line), &lots)?;
        for serial in list {
            let all = known.get(&serial).into_iter().flatten().copied();
            let is_named = |lot: &&Subject| named.as_ref().is_none_or(|named| named.contains(*lot));
            let code = match Vec::from_iter(all.filter(is_named))[..] {
                [lot] => {
                    found.entry(lot).or_default().insert(serial);
                    continue;
                }
                [] => ErrorCode::SerialsNotPacked,
                _ => ErrorCode::SerialsAmbiguous,
            };
            return Err(code.at("text").with("value", excerpt(&serial)));
        }
    }
    let mut entered = ShippedSerials::default();
    for (lot, list) in found {
        if let Some(&Some(packed)) = lots.get(lot)
            && list.len() > packed as usize
        {
            let error = ErrorCode::SerialsMoreThanPacked.at("text").with("serials", list.len());
            return Err(error.with("units", packed).with("lot", carton_number(&pending, lot)?));
        }
        entered.lots.push((lot.clone(), runs_of(Vec::from_iter(list))));
    }
    sign_changes(workspace, vec![details::change(workspace, shipment, &entered)?])?;
    lines(workspace, shipment)
}
