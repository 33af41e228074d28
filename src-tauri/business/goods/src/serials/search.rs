//! Finds the lots that have a serial number in a series. Such a unit is no subject, and so not in the search index.
//!
//! A series is either a range such as `SN001..SN500`, or a list in an encrypted attachment whose hash is its `root`.

use crate::supply_chain::serial_numbers;
use base::error::{ErrorCode, Result, UserError};
use ledger::{Hash, Subject};
use serde_json::json;
use std::collections::BTreeMap;
use systems::supply_chain::records::SerialSeries;
use systems::supply_chain::state::LotState;
use systems::{KindId, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::searches;
use workspace::read_model::{Derivation, Role};
use workspace::records::documents;

/// Lists a lot under the [`stem`] of each of its ranges, with the series as data.
const RANGES: Role = Role::new("serial-range", &[SubjectType::Lot]);
/// Lists our lot under the empty target once for each series that is a list, with the series as data.
const LISTS: Role = Role::new("serial-list", &[SubjectType::Lot]);

/// What all serial numbers of a range have in common: `SN` for `sn000123`.
pub fn stem(serial: &str) -> String {
    serial
        .trim_end_matches(|one: char| one.is_ascii_digit())
        .to_ascii_uppercase()
}

/// Lists the series of a lot in the read model.
pub(crate) fn derive(derivation: &Derivation<'_>, lot: Option<&LotState>) -> Result<()> {
    let Derivation { workspace, subject, .. } = *derivation;
    // Reading series is skipped where there can be none. The state of a disclosed lot does not count them, nor does
    // that of a lot migrated into an alliance, which keeps its old series as publications.
    let may_have = lot.is_some_and(|lot| lot.series.is_some())
        || workspace.node.disclosed_goods(subject)?.is_some()
        || (workspace.is_alliance() && !searches::of_kinds(workspace, subject, &[KindId::Published])?.is_empty());
    if !may_have {
        return Ok(());
    }
    for one in serial_numbers::series(workspace, subject)? {
        let data = Some(json!(one.series).to_string());
        match &one.series.range {
            Some(range) => derivation.relate_ranked(RANGES, &stem(&range.prefix), 0, data),
            None if derivation.is_ours() => derivation.relate_ranked(LISTS, "", 0, data),
            None => {}
        }
    }
    Ok(())
}

fn related_series(workspace: &Workspace, role: Role, target: &str) -> Result<Vec<(Subject, SerialSeries)>> {
    let mut all = Vec::new();
    for related in role.page(workspace, target, 0, u32::MAX)?.rows {
        let series = serde_json::from_str(&related.data.unwrap_or_default()).map_err(UserError::bad_reply)?;
        all.push((related.subject, series));
    }
    Ok(all)
}

/// The lots that have a serial number in a range, in upper or lower case.
pub fn in_ranges(workspace: &Workspace, serial: &str) -> Result<Vec<Subject>> {
    let serial = serial.to_ascii_uppercase();
    let mut found = Vec::new();
    if !serial.ends_with(|one: char| one.is_ascii_digit()) {
        return Ok(found);
    }
    for (lot, SerialSeries { count, range, .. }) in related_series(workspace, RANGES, &stem(&serial))? {
        let Some(mut range) = range else { continue };
        range.prefix.make_ascii_uppercase();
        if range.position(&serial, count).is_some() {
            found.push(lot);
        }
    }
    Ok(found)
}

/// Our lots that have a serial number in a list that this computer can open. It decrypts all of them.
pub fn in_lists(workspace: &Workspace, serial: &str) -> Result<Vec<Subject>> {
    let mut lists = BTreeMap::<String, (Subject, Hash)>::new();
    let mut found = Vec::new();
    for (lot, series) in related_series(workspace, LISTS, "")? {
        if let Some(root) = series.root {
            lists.insert(serial_numbers::list_file_name(&root), (lot, root));
        }
    }
    if lists.is_empty() {
        return Ok(found);
    }
    let is_wanted = |line: &str| line.eq_ignore_ascii_case(serial);
    for attached in workspace.attachments().into_iter().flat_map(|index| index.all()) {
        let file = &attached.document;
        let Some((lot, root)) = lists.get(&file.name).filter(|_| attached.author == workspace.party()) else {
            continue;
        };
        let content = match documents::decrypt(workspace, &file.hash, &file.name) {
            Err(error) if error.code == ErrorCode::DocumentsNotHere || error.code == ErrorCode::Locked => continue,
            content => content?,
        };
        // Checking a list against its root hashes every line, so only a match is checked.
        if String::from_utf8_lossy(&content).lines().any(is_wanted)
            && serial_numbers::list(workspace, lot, root)?.is_some_and(|list| list.serials().any(is_wanted))
        {
            found.push(lot.clone());
        }
    }
    Ok(found)
}
