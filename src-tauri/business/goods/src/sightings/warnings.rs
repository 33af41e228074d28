//! Shows a lot's alarms to its owner, who publishes them as warnings or dismisses them.
//!
//! An alarm is a private suspicion that a label was copied. A warning is a signed publication, which passports show.

use super::alarms::Source;
use super::store::{self, Unit};
use super::types::{SerialMark, SightingLine, SightingsPage, SuspectSerial};
use crate::labels::codes;
use crate::serials::warnings::SerialWarnings;
use crate::supply_chain::former_labels;
use crate::{publications, serials};
use base::error::{ErrorCode, Result};
use base::replies::Done;
use base::sort::IndirectSort;
use ledger::Subject;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use systems::State;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::signing::review::sign_changes;

/// Maximum warnings of one lot, since each of its passports holds them all.
const MAX_WARNINGS: usize = 3_000;
/// The JSON size of the serials in one publication. A longer list is split into numbered parts.
const PART_BYTES: usize = 15_000;
const MAX_SIGHTINGS_SHOWN: usize = 6;

/// The sightings and warnings of a lot or product.
pub(crate) fn page(workspace: &Workspace, goods: &Subject) -> Result<SightingsPage> {
    let mut suspects = Vec::new();
    for (_, serial, open) in store::open_alarms(workspace, Some(goods))? {
        let unit = Unit {
            workspace,
            goods,
            serial: &serial,
        };
        let newest = unit.sightings()?.into_iter().rev().take(MAX_SIGHTINGS_SHOWN);
        let lines = newest.map(|one| SightingLine {
            act: one.act,
            at: one.until.to_string(),
            country: one.country,
            by_phone: one.source == Source::Page,
        });
        suspects.push(SuspectSerial {
            sightings: lines.collect(),
            serial,
            alarms: open.alarms.into_iter().collect(),
            is_proved: open.is_proved,
        });
    }
    suspects.order_by_key(|one| one.alarms.first().copied());
    let mut countries = Vec::from_iter(store::totals(workspace, goods)?);
    countries.retain(|(_, count)| *count > 0);
    countries.order_by_key(|(country, count)| (country.is_empty(), Reverse(*count)));
    let state = workspace.pending().entry(goods)?.map(|entry| entry.state);
    let has_serials = matches!(state.as_deref(), Some(State::Lot(lot)) if lot.series.is_some() || lot.items > 0)
        || !former_labels::series(workspace, goods)?.is_empty();
    Ok(SightingsPage {
        can_mark: has_serials && goods.owner() == Some(workspace.party()),
        countries,
        suspects,
        warnings: serials::warnings::of_lot(workspace, goods)?,
    })
}

/// Adds an entry for each lot with open alarms.
pub fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let mut counts: BTreeMap<Subject, u32> = BTreeMap::new();
    for (goods, ..) in store::open_alarms(workspace, None)? {
        *counts.entry(goods).or_default() += 1;
    }
    for (goods, count) in counts {
        let row = names::row(workspace, &goods)?;
        let values = [("count", count.to_string())];
        home.now.push(home_entry("serial-alarms", Some(row), None, &values));
    }
    Ok(())
}

/// Applies a decision to serials of one of our lots.
pub(crate) fn mark(workspace: &Workspace, goods: &Subject, serials: &[String], mark: SerialMark) -> Result<Done> {
    if goods.owner() != Some(workspace.party()) || workspace.pending().state(goods)?.is_none() {
        return Err(ErrorCode::SightingsNotOurs.at("subject"));
    }
    let too_many = || ErrorCode::SightingsTooMany.at("serials").with("most", MAX_WARNINGS);
    if serials.len() > MAX_WARNINGS {
        return Err(too_many());
    }
    let mut warnings = serials::warnings::read(workspace, goods)?;
    for serial in serials {
        let is_valid = !serial.is_empty() && codes::is_serial(serial);
        // A serial that this computer cannot rule out counts as made.
        let is_made = is_valid && codes::is_made(workspace, goods, serial)? != Some(false);
        let list = match mark {
            SerialMark::Copied if is_made => &mut warnings.copied,
            SerialMark::Destroyed if is_made => &mut warnings.destroyed,
            // Only what was seen on a label, so that a typing error is not published.
            SerialMark::Copied if is_valid && has_alarm(workspace, goods, serial)? => &mut warnings.never_made,
            SerialMark::Copied | SerialMark::Destroyed => {
                let start: String = serial.chars().take(40).collect();
                return Err(ErrorCode::SightingsNotMade.at("serials").with("value", start));
            }
            SerialMark::Dismissed => continue,
            SerialMark::Withdrawn => {
                for list in lists(&mut warnings) {
                    list.remove(serial);
                }
                continue;
            }
        };
        list.insert(serial.clone());
    }
    if lists(&mut warnings).iter().map(|list| list.len()).sum::<usize>() > MAX_WARNINGS {
        return Err(too_many());
    }
    publish(workspace, goods, warnings)?;
    match mark {
        // A destruction is kept so that a later sale raises an alarm, until its warning is withdrawn.
        SerialMark::Destroyed => store::note_destroyed(workspace, goods, serials)?,
        _ => store::close(workspace, goods, serials, mark != SerialMark::Withdrawn)?,
    }
    workspace.listeners.emit_session_changed();
    Ok(Done {})
}

fn has_alarm(workspace: &Workspace, goods: &Subject, serial: &str) -> Result<bool> {
    let unit = Unit {
        workspace,
        goods,
        serial,
    };
    Ok(!unit.open_alarms()?.alarms.is_empty())
}

fn lists(warnings: &mut SerialWarnings) -> [&mut std::collections::BTreeSet<String>; 3] {
    [&mut warnings.copied, &mut warnings.destroyed, &mut warnings.never_made]
}

/// Splits the warnings into parts that fit a publication, and signs the parts that have changed.
fn publish(workspace: &Workspace, goods: &Subject, mut warnings: SerialWarnings) -> Result<()> {
    let mut parts = BTreeMap::<String, SerialWarnings>::new();
    let mut bytes = 0;
    for (at, list) in lists(&mut warnings).into_iter().enumerate() {
        for serial in std::mem::take(list) {
            bytes += serde_json::json!(serial).to_string().len() + 1;
            let part = parts.entry((bytes / PART_BYTES).to_string()).or_default();
            lists(part)[at].insert(serial);
        }
    }
    let current = publications::read::<SerialWarnings>(workspace, goods)?;
    let keys = parts
        .keys()
        .chain(current.keys().filter(|key| !parts.contains_key(*key)));
    let changed = keys.filter(|key| parts.get(*key) != current.get(*key));
    let changes: Vec<_> = changed
        .map(|key| publications::change(goods, key, parts.get(key)))
        .collect();
    if !changes.is_empty() {
        sign_changes(workspace, changes)?;
    }
    Ok(())
}
