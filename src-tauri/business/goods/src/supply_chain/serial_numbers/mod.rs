//! Reads the serial numbers of lots (protocol section 35). A *unit* is a lot and a serial number, whether that is part
//! of a series or an item of its own.

pub(crate) mod list;

use super::former_labels;
use super::links::{item_subject, lots_of, product_of, unit_of};
use super::lot_identity::{carton_number, filed_serials};
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use formats::serial_ranges::{expand, range_from};
use ledger::{Hash, Subject};
use list::SerialList;
use node::RejectedRecord;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeSet, HashSet};
use std::sync::Arc;
use systems::projection::AttestedSeries;
use systems::shared::annotation::Annotation;
use systems::supply_chain::records::{MAX_SERIALS, SerialRange, SerialSeries};
use systems::{KindId, Payload, State};
use workspace::open_ledger::Workspace;
use workspace::query::searches;
use workspace::records::details::{Details, DetailsReader, Merge};
use workspace::records::documents;
use workspace::records::private::read_private_field;
use workspace::records::subjects::created_subjects;

/// Crockford's base 32, which has no I, L, O or U to misread.
pub(crate) const CODE_ALPHABET: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";
/// Characters of a hidden code: 40 bits.
const CODE_LENGTH: usize = 8;

/// The series of a lot that are not withdrawn, oldest first, our unconfirmed ones included.
pub fn series(workspace: &Workspace, lot: &Subject) -> Result<Vec<AttestedSeries>> {
    if let Some(goods) = workspace.node.disclosed_goods(lot)? {
        return Ok(goods
            .facts
            .map(|facts| former_labels::attested_series(&facts))
            .unwrap_or_default());
    }
    let mut found = former_labels::series(workspace, lot)?;
    let has_series = |state: &State| matches!(state, State::Lot(lot) if lot.series.is_some());
    if !workspace
        .pending()
        .entry(lot)?
        .is_some_and(|entry| has_series(&entry.state))
    {
        return Ok(found);
    }
    let kinds = [KindId::SeriesMade, KindId::GoodsCorrected, KindId::SupplyChainVoided];
    let confirmed = searches::of_kinds(workspace, lot, &kinds)?;
    let mut pending = workspace.node.outbox()?;
    pending.retain(|record| record.subjects().contains(lot));
    for record in confirmed.into_iter().map(|stored| stored.record).chain(pending) {
        match Payload::parse(record.kind(), record.body_json())? {
            Payload::SeriesMade(made) if found.iter().all(|known| known.record != record.id()) => {
                found.push(AttestedSeries {
                    record: record.id(),
                    series: made.series,
                });
            }
            Payload::SupplyChainVoided(void) => found.retain(|known| known.record != void.record),
            // The only correction of a series withdraws it.
            Payload::GoodsCorrected(correction) => found.retain(|known| known.record != correction.record),
            _ => {}
        }
    }
    Ok(found)
}

/// The errors that mean that this computer lacks a list or its key, not that the list is damaged.
const LIST_UNAVAILABLE: [ErrorCode; 3] = [
    ErrorCode::DocumentsNotHere,
    ErrorCode::DocumentsOtherKey,
    ErrorCode::DocumentsFormerKey,
];

/// The lists that were read last, the newest at the end.
#[derive(Default)]
struct ListCache(Mutex<Vec<Arc<SerialList>>>);

/// The name of the attachment that holds a list, one serial number on each line.
pub(crate) fn list_file_name(root: &Hash) -> String {
    format!("serials-{}.txt", hex::encode(&root.as_bytes()[..8]))
}

/// The list with this root. `None` if this computer lacks the list or its key, as for any other firm's list.
pub(crate) fn list(workspace: &Workspace, lot: &Subject, root: &Hash) -> Result<Option<Arc<SerialList>>> {
    match require_list(workspace, lot, root) {
        Err(error) if LIST_UNAVAILABLE.iter().any(|code| error.code == *code) => Ok(None),
        list => list.map(Some),
    }
}

/// Like [`list`], with an error that says why it cannot be read.
pub(crate) fn require_list(workspace: &Workspace, lot: &Subject, root: &Hash) -> Result<Arc<SerialList>> {
    let cache = workspace.extension::<ListCache>();
    let mut cached = cache.0.lock();
    if let Some(known) = cached.iter().find(|known| known.root() == *root) {
        return Ok(Arc::clone(known));
    }
    let name = list_file_name(root);
    let attached = workspace.attachments().into_iter().flat_map(|index| index.all());
    for file in attached.filter(|file| file.document.name == name && Some(file.author) == lot.owner()) {
        let content = match documents::decrypt(workspace, &file.document.hash, &name) {
            Err(error) if error.code == ErrorCode::DocumentsNotHere => continue,
            content => content?,
        };
        let list = Arc::new(SerialList::new(lot, String::from_utf8_lossy(&content).into_owned()));
        if list.root() == *root {
            while cached.iter().map(|known| known.count()).sum::<u32>() > MAX_SERIALS {
                cached.remove(0);
            }
            cached.push(Arc::clone(&list));
            return Ok(list);
        }
    }
    Err(ErrorCode::DocumentsNotHere.with("value", name))
}

/// The serial numbers of a series, in the order of their labels.
pub fn numbers(workspace: &Workspace, lot: &Subject, series: &SerialSeries) -> Result<Vec<String>> {
    Ok(match (&series.range, &series.root) {
        (Some(range), _) => (0..series.count).map(|position| range.serial(position)).collect(),
        (None, Some(root)) => Vec::from_iter(require_list(workspace, lot, root)?.serials().map(str::to_owned)),
        (None, None) => Vec::new(),
    })
}

/// The serial numbers of a lot's units from all sources: its series, and the files of its supplier.
pub(crate) struct LotSerials {
    lot: Subject,
    series: Vec<AttestedSeries>,
    filed: Vec<(String, u32)>,
}

impl LotSerials {
    /// `None` if the lot has no serial numbers that we can know. A member's lists stay on that member's computers.
    pub fn read(workspace: &Workspace, lot: &Subject) -> Result<Option<Self>> {
        let mut series = series(workspace, lot)?;
        series.retain(|attested| attested.series.range.is_some() || lot.owner() == Some(workspace.party()));
        let filed = filed_serials(&workspace.pending(), lot)?;
        let has_any = !series.is_empty() || !filed.is_empty();
        Ok(has_any.then(|| Self {
            lot: lot.clone(),
            series,
            filed,
        }))
    }

    /// The serial numbers, without those that a recall has turned into items, because items are packed by themselves.
    pub fn numbers(&self, workspace: &Workspace) -> Result<BTreeSet<String>> {
        let mut all = BTreeSet::from_iter(self.filed.iter().flat_map(expand));
        if !all.is_empty() {
            for item in item_numbers(workspace, &self.lot)? {
                all.remove(&item);
            }
        }
        for attested in &self.series {
            all.extend(numbers(workspace, &self.lot, &attested.series)?);
        }
        Ok(all)
    }
}

/// Whether a lot has a unit with some serial number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Made {
    /// Yes, in the series that this record made.
    InSeries(Hash),
    /// Yes, as an item that is not void.
    AsItem(Subject),
    /// No, though the lot may have others.
    Never,
    /// Only the lot's owner can tell: a list is not here, or it may be an item that we cannot read.
    Undecided,
}

impl Made {
    /// Whether the unit is known to exist.
    pub fn is_made(&self) -> bool {
        matches!(self, Self::InSeries(_) | Self::AsItem(_))
    }
}

/// Looks for a serial number among a lot's series and items.
pub fn made(workspace: &Workspace, lot: &Subject, serial: &str) -> Result<Made> {
    let mut is_decided = workspace.node.disclosed_goods(lot)?.is_none();
    let mut is_locked = false;
    for attested in series(workspace, lot)? {
        let is_in_it = match (&attested.series.range, &attested.series.root) {
            (Some(range), _) => Some(range.position(serial, attested.series.count).is_some()),
            (None, Some(root)) => match list(workspace, lot, root) {
                // It may yet be in a range or an item, which need no key.
                Err(error) if error.code == ErrorCode::Locked => {
                    is_locked = true;
                    None
                }
                list => list?.map(|list| list.contains(serial)),
            },
            (None, None) => None,
        };
        match is_in_it {
            Some(true) => return Ok(Made::InSeries(attested.record)),
            Some(false) => {}
            None => is_decided = false,
        }
    }
    if let Some(item) = product_of(workspace, lot)?.and_then(|product| item_subject(lot, &product, serial))
        && let Some(State::Serial(state)) = workspace.pending().state(&item)?.as_deref()
        && !state.void
        && state.links.contains(lot)
    {
        return Ok(Made::AsItem(item));
    }
    if is_locked {
        return Err(ErrorCode::Locked.into());
    }
    Ok(if is_decided { Made::Never } else { Made::Undecided })
}

/// The secret from which the hidden codes of a lot's units derive.
#[derive(Clone, Serialize, Deserialize)]
pub struct CodeSecret {
    pub secret: Hash,
}

impl Details for CodeSecret {
    const NAME: &'static str = "code_secret";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::EveryVersion;
}

impl CodeSecret {
    /// The hidden code of a unit, as it is printed: `7K2M-9QXD`.
    pub fn code(&self, serial: &str) -> String {
        // Only 40 bits of the hash are shown, so it cannot be extended.
        let hash = Hash::of_parts(&[b"sealroad/hidden-code\n", self.secret.as_bytes(), serial.as_bytes()]);
        let bytes = hash.as_bytes().iter().take(CODE_LENGTH);
        let mut code: String = bytes
            .map(|byte| char::from(CODE_ALPHABET[usize::from(byte % 32)]))
            .collect();
        code.insert(CODE_LENGTH / 2, '-');
        code
    }
}

/// The secrets of one of our lots: none if no label has a hidden code, several if two computers made one at once.
pub fn code_secrets(workspace: &Workspace, lot: &Subject) -> Result<Vec<CodeSecret>> {
    let versions = DetailsReader::new(workspace)?.versions::<CodeSecret>(lot)?;
    let read = |record: &Hash| -> Result<CodeSecret> {
        let secret = read_private_field::<CodeSecret>(workspace, record, CodeSecret::NAME)?;
        secret.ok_or_else(|| ErrorCode::DetailsNotHere.into())
    };
    versions.iter().map(read).collect()
}

/// Whether a typed text is the hidden code of a unit of ours. Case, spaces, hyphens and look-alikes do not matter.
pub fn is_hidden_code(workspace: &Workspace, lot: &Subject, serial: &str, typed: &str) -> Result<bool> {
    // Hashes are compared, so that the time taken tells nothing of the code.
    let digest = |text: &str| {
        let plain: String = unicode_normalization::UnicodeNormalization::nfkc(text)
            .filter(|letter| letter.is_alphanumeric())
            .collect();
        let unambiguous = plain.to_uppercase().replace('O', "0").replace(['I', 'L'], "1");
        Hash::of(unambiguous.as_bytes())
    };
    let typed = digest(typed);
    let secrets = code_secrets(workspace, lot)?;
    Ok(secrets.iter().any(|secret| digest(&secret.code(serial)) == typed))
}

/// The serial numbers of a lot's items that are not void, in order.
pub fn item_numbers(workspace: &Workspace, lot: &Subject) -> Result<Vec<String>> {
    let mut found = Vec::new();
    if matches!(workspace.pending().state(lot)?.as_deref(), Some(State::Lot(lot)) if lot.items > 0) {
        for item in workspace.node.derived_from(lot)? {
            if matches!(workspace.pending().state(&item)?.as_deref(), Some(State::Serial(item)) if !item.void) {
                found.extend(unit_of(workspace, &item)?.map(|(_, serial)| serial));
            }
        }
    }
    found.order_by(|one, other| (one.len(), one).cmp(&(other.len(), other)));
    Ok(found)
}

/// The first serial number of a range that is among `new`. It goes through whichever of the two is smaller.
fn first_in_range(range: &SerialRange, count: u32, new: &HashSet<&str>) -> Option<String> {
    if count as usize > new.len() {
        let first = new.iter().filter_map(|serial| range.position(serial, count)).min();
        return first.map(|position| range.serial(position));
    }
    (0..count)
        .map(|position| range.serial(position))
        .find(|serial| new.contains(serial.as_str()))
}

/// A serial number among `new` that the product already has, and the number of the lot that has it. Lists that are not
/// on this computer are not compared.
fn first_taken(
    workspace: &Workspace,
    product: &Subject,
    new: &HashSet<&str>,
    with_items: bool,
) -> Result<Option<(String, String)>> {
    let is_new = |serial: &String| new.contains(serial.as_str());
    for (lot, runs) in former_labels::read(workspace, product)?.serials {
        let taken = runs.into_iter().find_map(|(first, count)| match range_from(&first) {
            Some(range) => first_in_range(&range, count, new),
            None => Some(first).filter(is_new),
        });
        if let Some(serial) = taken {
            return Ok(Some((serial, lot)));
        }
    }
    if with_items {
        // Lots and items that have just left the outbox are found only through the views.
        workspace.node.wait_for_views();
    }
    for lot in lots_of(workspace, product)? {
        if lot.owner() != Some(workspace.party()) {
            continue;
        }
        let mut taken = None;
        if with_items {
            taken = item_numbers(workspace, &lot)?.into_iter().find(is_new);
        }
        for made in series(workspace, &lot)? {
            if taken.is_none() {
                taken = first_in_series(workspace, &lot, made.series, new)?;
            }
        }
        if let Some(serial) = taken
            && !matches!(workspace.confirmed_state(&lot)?.as_deref(), Some(State::Lot(lot)) if lot.void)
        {
            return Ok(Some((serial, carton_number(&workspace.pending(), &lot)?)));
        }
    }
    for (lot, series) in rejected_series(workspace, product)? {
        if let Some(serial) = first_in_series(workspace, &lot, series, new)? {
            return Ok(Some((serial, carton_number(&workspace.pending(), &lot)?)));
        }
    }
    Ok(None)
}

pub(crate) fn first_in_series(
    workspace: &Workspace,
    lot: &Subject,
    series: SerialSeries,
    new: &HashSet<&str>,
) -> Result<Option<String>> {
    let SerialSeries { count, range, root } = series;
    Ok(match (range, root) {
        (Some(range), _) => first_in_range(&range, count, new),
        (None, Some(root)) => list(workspace, lot, &root)?
            .and_then(|list| list.serials().find(|serial| new.contains(*serial)).map(str::to_owned)),
        (None, None) => None,
    })
}

/// A product's series that the validators rejected, with their lots. Labels may be printed, so the numbers stay
/// reserved.
pub(crate) fn rejected_series(workspace: &Workspace, product: &Subject) -> Result<Vec<(Subject, SerialSeries)>> {
    let mut rejected_lots = HashSet::new();
    let mut found = Vec::new();
    for RejectedRecord { record, .. } in workspace.node.rejected_records()? {
        if record.kind().as_str() == KindId::SeriesMade.text()
            && let Payload::SeriesMade(made) = Payload::parse(record.kind(), record.body_json())?
        {
            if rejected_lots.contains(&made.lot) || product_of(workspace, &made.lot)?.as_ref() == Some(product) {
                found.push((made.lot, made.series));
            }
        } else if record.reads().contains(product) || record.subjects().contains(product) {
            let payload = Payload::parse(record.kind(), record.body_json())?;
            rejected_lots.extend(created_subjects(&payload, record.party()));
        }
    }
    Ok(found)
}

/// Refuses serial numbers that the product has already.
pub fn require_unused(workspace: &Workspace, product: &Subject, new: &HashSet<&str>, with_items: bool) -> Result<()> {
    let Some((serial, lot)) = first_taken(workspace, product, new, with_items)? else {
        return Ok(());
    };
    let error = ErrorCode::SerialsTaken.at("serial").with("value", serial);
    Err(error.with("lot", lot))
}

/// Notes that labels of a product or lot have been made, so that its address is in strangers' hands.
#[derive(Serialize, Deserialize)]
pub struct Labelled {}

impl Details for Labelled {
    const NAME: &'static str = "labelled";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::EveryVersion;
}

/// Whether we have made labels of a product or lot.
pub fn is_labelled(workspace: &Workspace, goods: &Subject) -> Result<bool> {
    Ok(!DetailsReader::new(workspace)?.versions::<Labelled>(goods)?.is_empty())
}
