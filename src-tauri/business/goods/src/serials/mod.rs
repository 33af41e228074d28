//! Issues, lists, checks and withdraws the serial numbers of a lot (protocol section 35).
//!
//! One record issues a whole "series": a range such as `SN001..SN500`, or a list of which the record holds only the
//! hash (`root`). A unit may instead be an "item", which is a subject of its own.

pub mod calls;
pub mod duplicates;
pub mod search;
pub mod series;
pub mod shipped;
pub mod shipped_query;
pub mod types;
pub mod warnings;

use crate::labels;
use crate::labels::address::Address;
use crate::supply_chain::lot_identity::own_lot;
use crate::supply_chain::serial_numbers::{self, CODE_ALPHABET, CodeSecret, Made};
use crate::supply_chain::{former_labels, links};
use base::convert::{decode_base64, saturating_u32};
use base::error::{ErrorCode, Result};
use formats::serial_list;
use formats::serial_ranges::range_from;
use ledger::{Subject, Time};
use serde_json::json;
use series::{add_series, check_count, excerpt, line_of};
use std::collections::HashSet;
use systems::supply_chain::records::{MAX_SERIAL_LENGTH, SerialRange, SerialSeries, serial_id};
use systems::supply_chain::state::LotState;
use systems::{HasSubjectType, KindId, State, SubjectType};
use types::{SerialCheck, SerialSource, SerialsPage, SeriesLine};
use workspace::open_ledger::Workspace;
use workspace::query::numbering;
use workspace::reads::if_on_this_device;
use workspace::records::compose::PrivateValues;
use workspace::records::details::{Declaration, DetailsReader};
use workspace::signing::review;
use workspace::signing::types::SignResult;

/// The types of sealed details and publications that are declared here.
pub const DETAILS: &[Declaration] = &[
    Declaration::of::<serial_numbers::CodeSecret>(),
    Declaration::of::<serial_numbers::Labelled>(),
    Declaration::of::<shipped_query::ShippedSerials>(),
    crate::publications::declaration::<warnings::SerialWarnings>(),
];

/// Characters of a random serial number: 60 bits.
const RANDOM_LENGTH: usize = 12;
/// Proposed for a product's first range. The letters keep a spreadsheet from dropping the zeros.
const FIRST_SERIAL: &str = "SN000001";

/// The product, lot or item with this subject, or our lot or else product with this number.
pub fn find_goods(workspace: &Workspace, text: &str) -> Result<Subject> {
    let ours = [
        own_lot(workspace, text)?,
        SubjectType::Product.subject(&workspace.party(), text).ok(),
    ];
    let typed = text.parse::<Subject>().ok();
    for goods in typed.into_iter().chain(ours.into_iter().flatten()) {
        let is_goods = matches!(
            goods.subject_type(),
            SubjectType::Product | SubjectType::Lot | SubjectType::Item
        );
        if is_goods && workspace.pending().state(&goods)?.is_some() {
            return Ok(goods);
        }
    }
    Err(ErrorCode::UnknownSubject.at("subject").with("value", text))
}

fn lot_state(workspace: &Workspace, lot: &Subject) -> Result<LotState> {
    match workspace.pending().state(lot)?.as_deref() {
        Some(State::Lot(state)) => Ok(state.clone()),
        _ => Err(ErrorCode::SerialsNeedLot.at("subject")),
    }
}

/// The serial numbers of goods. A draft also proposes the next range, which reads all lots of the product.
pub(crate) fn page(workspace: &Workspace, subject: &str, is_draft: bool) -> Result<SerialsPage> {
    let goods = find_goods(workspace, subject)?;
    let lot_of_item = links::unit_of(workspace, &goods)?.filter(|_| goods.is_a(SubjectType::Item));
    let address = Address::of(workspace, lot_of_item.as_ref().map_or(&goods, |(lot, _)| lot))?;
    let is_ours = goods.owner() == Some(workspace.party());
    let secrets = DetailsReader::new(workspace)?.versions::<CodeSecret>(&address.goods)?;
    let mut page = SerialsPage {
        subject: goods.clone(),
        is_digital_link: address.is_gs1(),
        gtin: address.gtin,
        base_url: if_on_this_device(labels::address::base_url(workspace))?.flatten(),
        hidden_codes: !secrets.is_empty(),
        series: Vec::new(),
        serials: 0,
        free: None,
        can_issue: false,
        next: None,
    };
    if !goods.is_a(SubjectType::Lot) {
        return Ok(page);
    }
    let state = lot_state(workspace, &goods)?;
    for one in serial_numbers::series(workspace, &goods)? {
        let mut line = line_of(&one.series, Some(one.record));
        line.can_withdraw = is_ours && state.series.as_ref().is_some_and(|all| all.can_withdraw(&one.record));
        page.series.push(line);
    }
    let in_series: u64 = page.series.iter().map(|line| u64::from(line.count)).sum();
    page.serials = saturating_u32(in_series + state.items);
    page.can_issue = is_ours;
    // A migrated lot's quantity lacks the units that had left it, whereas its series still cover them.
    let units_gone = match former_labels::read(workspace, &goods) {
        Err(error) if error.code == ErrorCode::DetailsNotHere => None,
        past => Some(past?.units_gone),
    };
    if is_ours
        && let Some(units) = state.units()
        && let Some(gone) = units_gone
    {
        // `free` is how many units still lack a number. It stays unknown if `units_gone` cannot be read here.
        let numbered = u64::from(page.serials).saturating_sub(gone).max(state.serials());
        page.free = Some(saturating_u32(units.saturating_sub(numbered)));
    }
    if is_draft {
        page.next = Some(next_serial(workspace, &goods)?);
    }
    Ok(page)
}

/// Consecutive serial numbers that a lot of the product has used.
struct UsedRange {
    range: SerialRange,
    count: u32,
    is_of_this_lot: bool,
    /// The time of its lot; `Time::MIN` for a range of an old ledger or a rejected record.
    time: Time,
}

/// The ranges of a product: those of old ledgers, of rejected records, and of its lots' series and last items.
fn used_ranges(workspace: &Workspace, product: &Subject, lot: &Subject) -> Result<Vec<UsedRange>> {
    let mut used = Vec::new();
    let mut add = |range: Option<SerialRange>, count: u32, of: Option<&Subject>, time: Time| {
        used.extend(range.map(|range| UsedRange {
            range,
            count,
            is_of_this_lot: of == Some(lot),
            time,
        }));
    };
    let former = former_labels::read(workspace, product)?;
    for (first, count) in former.serials.into_values().flatten() {
        add(range_from(&first), count, None, Time::MIN);
    }
    for (other, series) in serial_numbers::rejected_series(workspace, product)? {
        add(series.range, series.count, Some(&other), Time::MIN);
    }
    workspace.node.wait_for_views();
    let lots = links::lots_of(workspace, product)?;
    for other in lots.into_iter().filter(|other| other.owner() == lot.owner()) {
        let time = lot_state(workspace, &other)?.at;
        if let Some(last) = serial_numbers::item_numbers(workspace, &other)?.last() {
            add(range_from(last), 1, Some(&other), time);
        }
        for made in serial_numbers::series(workspace, &other)? {
            add(made.series.range, made.series.count, Some(&other), time);
        }
    }
    Ok(used)
}

/// Proposes the next unused serial number with the prefix of the lot's last range, or else of the product's newest.
/// A colleague's computer adds its own letter to the prefix, so that two computers do not propose the same number.
fn next_serial(workspace: &Workspace, lot: &Subject) -> Result<String> {
    let Some(product) = links::product_of(workspace, lot)? else {
        return Ok(FIRST_SERIAL.to_owned());
    };
    let mut ranges = used_ranges(workspace, &product, lot)?;
    // Ranges with a colleague's letter are for that colleague to continue.
    let others = numbering::other_letters(workspace)?;
    ranges.retain(|used| {
        !others
            .iter()
            .any(|letter| numbering::has_letter(&used.range.prefix, letter))
    });
    let last = ranges.iter().max_by_key(|used| (used.is_of_this_lot, used.time));
    let mut newest = match last {
        Some(used) => used.range.clone(),
        None => range_from(FIRST_SERIAL).ok_or(ErrorCode::SerialsFirst)?,
    };
    // A firm that has never numbered the product's items has no labels that a restore could have lost count of.
    newest.prefix = match last {
        Some(used) => numbering::unasked_stem(workspace, &newest.prefix, used.time)?,
        None => numbering::own_stem(workspace, &newest.prefix)?,
    };
    let alike = ranges.iter().filter(|used| used.range.prefix == newest.prefix);
    let ends = alike.map(|used| used.range.first + u64::from(used.count));
    let first = ends.max().unwrap_or(1);
    Ok(SerialRange { first, ..newest }.serial(0))
}

fn random_serials(count: usize) -> Result<Vec<String>> {
    let mut seen = HashSet::new();
    let mut serials = Vec::with_capacity(count);
    while serials.len() < count {
        for bytes in node::random::<{ 256 * RANDOM_LENGTH }>()?.chunks(RANDOM_LENGTH) {
            let serial: String = bytes
                .iter()
                .map(|byte| char::from(CODE_ALPHABET[usize::from(byte % 32)]))
                .collect();
            // A spreadsheet would round one that reads as a number.
            if serial.parse::<f64>().is_err() && seen.insert(serial.clone()) {
                serials.push(serial);
            }
        }
    }
    serials.truncate(count);
    Ok(serials)
}

fn read_source(workspace: &Workspace, lot: &Subject, source: &SerialSource) -> Result<Vec<String>> {
    match source {
        SerialSource::Range { first, count } => {
            let count = check_count(*count as usize)?;
            let first = first.clone().map_or_else(|| next_serial(workspace, lot), Ok)?;
            let range = range_from(first.trim()).filter(|_| first.trim().chars().count() <= MAX_SERIAL_LENGTH);
            let range = range.ok_or_else(|| ErrorCode::SerialsFirst.at("first").with("value", excerpt(&first)))?;
            Ok((0..count).map(|position| range.serial(position)).collect())
        }
        SerialSource::Random(count) => random_serials(check_count(*count as usize)? as usize),
        SerialSource::Text(text) => serial_list::from_text(text),
        SerialSource::File(file) => serial_list::from_file(&decode_base64(file, "file")?),
    }
}

/// Signs one new series of a lot; a dry run only checks it.
pub(crate) fn issue(workspace: &Workspace, subject: &str, source: &SerialSource, dry_run: bool) -> Result<SeriesLine> {
    let lot = find_goods(workspace, subject)?;
    lot_state(workspace, &lot)?;
    add_series(workspace, &lot, &read_source(workspace, &lot, source)?, dry_run)
}

/// Withdraws a series: its serial numbers were never made, and may be issued again.
pub(crate) fn withdraw(workspace: &Workspace, subject: &str, record: &str, reason: &str) -> Result<SignResult> {
    let lot = find_goods(workspace, subject)?;
    // The same correction of another record would void the lot.
    require_series(workspace, &lot, record)?;
    let body = json!({ "about": lot, "record": record, "reason": "did-not-occur", "note": reason.trim() });
    let payload = json!({ "kind": KindId::GoodsCorrected.text(), "body": body });
    let payload = base::json::from_value(payload).map_err(|error| ErrorCode::BadCall.with("what", error))?;
    review::sign_changes(workspace, vec![(payload, PrivateValues::new())])
}

/// The series of a lot that this record made.
pub(crate) fn require_series(workspace: &Workspace, lot: &Subject, record: &str) -> Result<SerialSeries> {
    let mut all = serial_numbers::series(workspace, lot)?.into_iter();
    let found = all.find(|one| one.record.to_string() == record).map(|one| one.series);
    found.ok_or_else(|| ErrorCode::SerialsNoSeries.at("series").with("value", excerpt(record)))
}

/// Whether a lot has a serial number, with the proofs of that.
pub(crate) fn check(workspace: &Workspace, subject: &str, serial: &str) -> Result<SerialCheck> {
    let lot = find_goods(workspace, subject)?;
    let serial = serial.trim();
    lot_state(workspace, &lot)?;
    let made = serial_numbers::made(workspace, &lot, serial)?;
    let mut check = SerialCheck {
        made: (made != Made::Undecided).then(|| made.is_made()),
        ..SerialCheck::default()
    };
    match made {
        Made::InSeries(record) => check.series = Some(record.to_string()),
        Made::AsItem(item) => check.item = Some(item),
        Made::Never | Made::Undecided => {}
    }
    for one in serial_numbers::series(workspace, &lot)? {
        let Some(root) = one.series.root else { continue };
        let Some(list) = serial_numbers::list(workspace, &lot, &root)? else {
            continue;
        };
        let leaves = list.prove(serial);
        // A list whose length is not the signed count proves nothing.
        if serial_numbers::list::verify(&root, one.series.count, &serial_id(&lot, serial), &leaves).is_some() {
            check.proofs.insert(one.record.to_string(), json!(leaves));
        }
    }
    check.shipments = shipped_query::shipments_of(workspace, &lot, serial)?;
    Ok(check)
}
