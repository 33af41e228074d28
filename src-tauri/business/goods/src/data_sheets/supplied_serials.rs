//! Turns the serial numbers that a supplier has named into a series of our lot, so that each unit has a passport page.
//!
//! A *series* is one record that lists many serial numbers of a lot. An *item* is a unit that has a subject of its own.

use super::sheet::StoredSheet;
use super::units;
use crate::serials::{self, series};
use crate::supply_chain::lot_identity::filed_serials;
use crate::supply_chain::serial_numbers;
use base::error::Result;
use base::i18n::{Language, translate};
use formats::serial_ranges::expand;
use ledger::{Hash, Subject};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use systems::Payload;
use systems::shared::annotation::Annotation;
use workspace::open_ledger::Workspace;
use workspace::records::details::{self, Details, Merge};
use workspace::signing::review::sign_changes;

/// Details about our lot: the series that we have made of its supplier's serial numbers.
#[derive(Serialize, Deserialize)]
pub(super) struct ListedSerials {
    /// The hash of the supplier's numbers when the series was made, which shows later corrections.
    digest: Hash,
    /// The id of the series' record; `None` if no number was left to list.
    series: Option<String>,
}

impl Details for ListedSerials {
    const NAME: &'static str = "listed_serials";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::Latest;
}

/// The serial numbers that the supplier has named in its shipment, or for which it has sent values.
fn supplied(workspace: &Workspace, lot: &Subject) -> Result<BTreeSet<String>> {
    let filed = filed_serials(&workspace.pending(), lot)?;
    let units = units::read_all(workspace, lot, &StoredSheet::read(workspace, lot)?)?;
    let described = units.into_iter().filter(|(_, unit)| !unit.supplied.is_empty());
    Ok(filed
        .iter()
        .flat_map(expand)
        .chain(described.map(|(serial, _)| serial))
        .collect())
}

fn digest_of(serials: &BTreeSet<String>) -> Hash {
    Hash::of(serde_json::json!(serials).to_string().as_bytes())
}

/// Whether the supplier has corrected the numbers since we listed them.
pub(crate) fn are_corrected(workspace: &Workspace, lot: &Subject) -> Result<bool> {
    match details::read::<ListedSerials>(workspace, lot)? {
        Some(listed) => Ok(listed.digest != digest_of(&supplied(workspace, lot)?)),
        None => Ok(false),
    }
}

/// Whether [`list`] would give any unit a page that it lacks, or take one away.
pub(super) fn are_unlisted(workspace: &Workspace, lot: &Subject) -> Result<bool> {
    let is_first = serial_numbers::series(workspace, lot)?.is_empty() && !supplied(workspace, lot)?.is_empty();
    Ok(is_first || are_corrected(workspace, lot)?)
}

/// Signs the series, in place of the one that was made of earlier numbers.
pub(crate) fn list(workspace: &Workspace, lot: &Subject) -> Result<()> {
    let standing = serial_numbers::series(workspace, lot)?;
    if let Some(former) = details::read::<ListedSerials>(workspace, lot)?.and_then(|listed| listed.series)
        && standing.iter().any(|one| one.record.to_string() == former)
    {
        let reason = translate(Language::En, "data-sheet.serials-corrected", &[]);
        serials::withdraw(workspace, lot.as_str(), &former, &reason)?;
    }
    let mut serials = supplied(workspace, lot)?;
    let digest = digest_of(&serials);
    // An item has a page of its own.
    for item in serial_numbers::item_numbers(workspace, lot)? {
        serials.remove(&item);
    }
    let series = if serials.is_empty() {
        None
    } else {
        series::issue_list(workspace, lot, Vec::from_iter(serials))?.record
    };
    let change = details::change(workspace, lot, &ListedSerials { digest, series })?;
    sign_changes(workspace, vec![change]).map(drop)
}
