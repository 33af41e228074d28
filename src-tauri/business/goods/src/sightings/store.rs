//! Keeps the sightings of our own units and their open alarms in the local store.
//!
//! A sighting is one use of a label, such as a scan or a claim (a buyer enters its hidden code). Sightings that one
//! real unit cannot have caused raise an alarm, which is open until the owner publishes or dismisses it.

use super::alarms::{HOUR_MILLIS, Sighting, Source, alarms};
use super::types::{SerialAlarm, SightingAct as Act};
use crate::serials;
use base::error::Result;
use ledger::{Subject, Time};
use parking_lot::Mutex;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use workspace::open_ledger::Workspace;

/// The namespace that holds a unit's sightings under `LOT SERIAL`, and a lot's totals by country under `LOT`.
const SIGHTINGS: &str = "sightings";
/// The open alarms by unit.
const ALARMS: &str = "serial-alarms";
/// Sightings kept for a unit, of each act and source, so that strangers cannot push out the others.
const MAX_KEPT: usize = 24;
/// Once a lot has this many open alarms, anonymous visitors of its page raise no more.
const MAX_UNPROVED: usize = 100;
/// Open alarms that are read at once.
const PAGE_SIZE: u32 = 128;

/// Held while a unit is read and written back.
#[derive(Default)]
struct WriteLock(Mutex<()>);

/// The alarms of a unit that nobody has decided on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct OpenAlarms {
    pub(super) alarms: BTreeSet<SerialAlarm>,
    /// Whether trusted sightings alone raise an alarm. Buyers then see it before the owner publishes it.
    pub(super) is_proved: bool,
}

/// One unit of our goods. `goods` is a lot, or a product if the label names no lot. `serial` is empty for the label of
/// a whole lot.
#[derive(Clone, Copy)]
pub(super) struct Unit<'a> {
    pub(super) workspace: &'a Workspace,
    pub(super) goods: &'a Subject,
    pub(super) serial: &'a str,
}

fn read<T: DeserializeOwned + Default>(workspace: &Workspace, space: &str, key: &str) -> Result<T> {
    Ok(workspace.local_store.get_as(space, key)?.unwrap_or_default())
}

/// The number of a lot's sightings by country. An unknown country has the empty key.
pub(super) fn totals(workspace: &Workspace, goods: &Subject) -> Result<BTreeMap<String, u32>> {
    read(workspace, SIGHTINGS, goods.as_str())
}

/// The open alarms of a lot, or of all, each with its lot and serial.
pub(super) fn open_alarms(
    workspace: &Workspace,
    goods: Option<&Subject>,
) -> Result<Vec<(Subject, String, OpenAlarms)>> {
    let prefix = goods.map(|goods| format!("{goods} ")).unwrap_or_default();
    let mut stored: Vec<(String, OpenAlarms)> = Vec::new();
    loop {
        let after = stored.last().map_or(&prefix, |(key, _)| key);
        let mut page = workspace.local_store.page_as::<OpenAlarms>(ALARMS, after, PAGE_SIZE)?;
        page.retain(|(key, _)| key.starts_with(&prefix));
        if page.is_empty() {
            break;
        }
        stored.extend(page);
    }
    let parsed = stored.into_iter().filter_map(|(key, alarms)| {
        let (goods, serial) = key.split_once(' ')?;
        Some((goods.parse().ok()?, serial.to_owned(), alarms))
    });
    Ok(parsed.collect())
}

/// Adds a sighting and counts it. Returns false if it only repeats a recent one.
fn add(kept: &mut Vec<Sighting>, totals: &mut BTreeMap<String, u32>, new: Sighting) -> bool {
    let is_alike = |one: &Sighting| (one.act, one.source) == (new.act, new.source);
    let is_recent = |one: &Sighting| is_alike(one) && one.until.plus_millis(HOUR_MILLIS) > new.until;
    let is_repeat = |one: &Sighting| is_recent(one) && (new.country.is_none() || one.country == new.country);
    // A claim is never a repeat, since a second claim is itself the sign of a copy.
    if new.act != Act::Claim && kept.iter().any(is_repeat) {
        return false;
    }
    // A phone first requests the page, whose script then reports the time zone. The second scan replaces the first.
    let unplaced = kept
        .iter()
        .position(|known| is_recent(known) && known.country.is_none());
    if new.act == Act::Scan
        && let Some(at) = unplaced
    {
        kept.remove(at);
        totals
            .entry(String::new())
            .and_modify(|count| *count = count.saturating_sub(1));
    }
    let alike: Vec<usize> = (0..kept.len()).filter(|at| is_alike(&kept[*at])).collect();
    if alike.len() >= MAX_KEPT {
        // The first stays, as it dates the first sale.
        kept.remove(alike[1]);
    }
    let count = totals.entry(new.country.clone().unwrap_or_default()).or_default();
    *count = count.saturating_add(1);
    kept.push(new);
    true
}

impl Unit<'_> {
    fn key(&self) -> String {
        format!("{} {}", self.goods, self.serial)
    }

    /// Its sightings, oldest first.
    pub(super) fn sightings(&self) -> Result<Vec<Sighting>> {
        read(self.workspace, SIGHTINGS, &self.key())
    }

    pub(super) fn open_alarms(&self) -> Result<OpenAlarms> {
        read(self.workspace, ALARMS, &self.key())
    }

    /// The time of its first sighting with one of these acts.
    pub(super) fn first(&self, acts: &[Act]) -> Result<Option<Time>> {
        let mut all = self.sightings()?.into_iter();
        Ok(all.find(|one| acts.contains(&one.act)).map(|one| one.until))
    }

    /// Stores a sighting and the alarms that it raises.
    pub(super) fn record(&self, is_made: bool, sighting: Sighting) -> Result<()> {
        let workspace = self.workspace;
        let lock = self.workspace.extension::<WriteLock>();
        let _guard = lock.0.lock();
        let is_from_stranger = sighting.source == Source::Page && !sighting.is_trusted();
        let mut kept = self.sightings()?;
        let mut totals = totals(workspace, self.goods)?;
        if !add(&mut kept, &mut totals, sighting) {
            return Ok(());
        }
        let before = self.open_alarms()?;
        let mut open = before.clone();
        // The label of a whole lot is on many units, so its sightings raise no alarm.
        if !self.serial.is_empty() {
            let trusted: Vec<Sighting> = kept.iter().filter(|one| one.is_trusted()).cloned().collect();
            open.alarms.extend(alarms(is_made, &kept));
            open.is_proved |= is_made && !alarms(is_made, &trusted).is_empty();
        }
        if open != before {
            let published = serials::warnings::read(workspace, self.goods)?;
            // A serial with a published warning needs no further decision.
            let is_known = published.copied.contains(self.serial) || published.never_made.contains(self.serial);
            let has_room = !is_from_stranger || open_alarms(workspace, Some(self.goods))?.len() < MAX_UNPROVED;
            if has_room && !is_known {
                workspace.local_store.put(ALARMS, &self.key(), &json!(open))?;
                workspace.listeners.emit_session_changed();
            } else if !is_made {
                // Anybody can invent serials without end.
                return Ok(());
            }
        }
        let entries = [(self.key(), json!(kept)), (self.goods.to_string(), json!(totals))];
        Ok(workspace.local_store.put_all(SIGHTINGS, entries.into_iter())?)
    }
}

/// Closes the alarms of units, and forgets what would raise them again. The first claim stays, and a destruction if
/// `keeps_destruction`.
pub(super) fn close(workspace: &Workspace, goods: &Subject, serials: &[String], keeps_destruction: bool) -> Result<()> {
    let lock = workspace.extension::<WriteLock>();
    let _guard = lock.0.lock();
    let mut changed = Vec::new();
    let mut keys = Vec::new();
    for serial in serials {
        let unit = Unit {
            workspace,
            goods,
            serial,
        };
        let all = unit.sightings()?;
        let first = |act: Act| all.iter().find(|one| one.act == act);
        let destruction = first(Act::Destruction).filter(|_| keeps_destruction);
        // A claim after the destruction would raise the alarm again.
        let claim = first(Act::Claim).filter(|claim| destruction.is_none_or(|end| claim.from <= end.until));
        let kept: Vec<&Sighting> = claim.into_iter().chain(destruction).collect();
        if kept.len() != all.len() {
            changed.push((unit.key(), json!(kept)));
        }
        keys.push(unit.key());
    }
    workspace.local_store.put_all(SIGHTINGS, changed.into_iter())?;
    Ok(workspace.local_store.delete_all(ALARMS, keys.into_iter())?)
}

/// Notes that we have destroyed units, in one write.
pub(super) fn note_destroyed(workspace: &Workspace, goods: &Subject, serials: &[String]) -> Result<()> {
    let lock = workspace.extension::<WriteLock>();
    let mut changed = Vec::new();
    let _guard = lock.0.lock();
    for serial in serials {
        let unit = Unit {
            workspace,
            goods,
            serial,
        };
        let mut kept = unit.sightings()?;
        let destruction = Sighting::now(workspace, Act::Destruction, Source::Own, None);
        add(&mut kept, &mut BTreeMap::new(), destruction);
        changed.push((unit.key(), json!(kept)));
    }
    Ok(workspace.local_store.put_all(SIGHTINGS, changed.into_iter())?)
}

impl Sighting {
    /// A sighting at this moment.
    pub fn now(workspace: &Workspace, act: Act, source: Source, country: Option<&str>) -> Self {
        let now = workspace.clock.now();
        Self {
            act,
            from: now,
            until: now,
            country: country.map(str::to_owned),
            source,
        }
    }
}
